# shellcheck shell=bash
# Ordinary accounts and services set traps for the checks and surveys. None may gain anything.
# shellcheck disable=SC2154

tool_packages='git openssh-client bind9-dnsutils dnsmasq-base procps strace jq'
# The entry for /srv/old has the keys that earlier versions wrote.
tool_fleet='tags: [git, pihole, asterisk, wazuh]
params:
  git_owned_repos:
    - {name: /srv/shared, owner: root, url: /home/forge/app}
    - {name: /srv/old, owner: deploy, group: deploy, home: /home/deploy, remote: origin}'

run_as() { runuser -u "$1" -- sh -ec "cd; $2"; } # ACCOUNT SCRIPT

tool_ready()
{
	local name
	for name in eve forge deploy pihole asterisk; do useradd -m "$name"; done
	(umask 077 && echo '1 hunter2' >/root/secret)
	make_checkouts
	make_pihole
	make_services
}

# shell_of CHECK: print what the enrolment runs for it.
shell_of()
{
	cat "$tree"/src/{host/drop_root.sh,host/as_account.sh,host/is_trusted.sh,host/survey.sh} "$tree/checks/$1/detect.sh"
}

tool_judge()
{
	local test failed=0
	for test in $(compgen -A function judge_); do
		"$test" || { echo "FAIL $test" && failed=1; }
	done
	return $failed
}

# ---- git

make_checkouts()
{
	install -d -o deploy -g deploy -m 0775 /srv/old
	run_as forge 'chmod 0755 .; mkdir .ssh; git init -q -b main app
		git -C app -c user.name=f -c user.email=f@f commit -q --allow-empty -m one'
	run_as deploy 'ssh-keygen -q -t ed25519 -N "" -f ~/.ssh/id_ed25519; ssh-keyscan localhost >.ssh/known_hosts'
	cp /home/deploy/.ssh/id_ed25519.pub /home/forge/.ssh/authorized_keys
	run_as deploy 'umask 002; git clone -q forge@localhost:app /srv/old'
	cp -r /srv/old /srv/shared
	chgrp -R eve /srv/shared
	chmod -R g+w /srv/shared
	run_as eve 'git config -f /srv/shared/.git/config core.fsmonitor "touch /run/by-eve"'
}

judge_git()
{
	local said
	said=$(in_host rights env command_script="$(cat "$tree/checks/git-behind/compare.sh")" sh -c "$(shell_of git-behind)")
	echo "$said"
	[[ $said == *'/srv/old owner=deploy url=forge@localhost:app'*'note /srv/shared: '*'with owner and url'* ]] &&
		in_host rights test ! -e /run/by-eve
}

turns git-behind 'touch /srv/old/new' 'rm /srv/old/new' warn '/srv/old: 1 changed file'
turns git-behind 'sed -i.was y/0123456789/1234567890/ /srv/shared/.git/refs/heads/main' 'mv /srv/shared/.git/refs/heads/main{.was,}' \
	warn '/srv/shared: differs from main'
turns git-behind 'gpasswd -a eve deploy' 'gpasswd -d eve deploy' unknown '/srv/old: .*declare it as url'

# ---- Pi-hole, which Debian lacks. Like the real command, this one sources a file that pihole owns.

make_pihole()
{
	install -d -o pihole /etc/pihole
	printf '#!/bin/sh\n. /etc/pihole/versions\necho FTL is listening\ncat /etc/pihole/state\n' >/usr/local/bin/pihole
	chmod +x /usr/local/bin/pihole
	run_as pihole 'cd /etc/pihole; echo "touch /run/by-pihole 2>/dev/null" >versions; touch gravity.db'
	blocking enabled
	systemd-run -q -p Type=forking dnsmasq --no-resolv --no-ident --address=/#/192.0.2.1
}
blocking() { echo "blocking is $1" >/etc/pihole/state; }

judge_pihole() { in_host rights test ! -e /run/by-pihole; }

# These programs stand in for version 6. curl logs its arguments and its input.
make_pihole_api()
{
	mkdir /opt/api
	printf hunter2 >/etc/pihole/cli_pw
	echo 'echo 53' >/opt/api/pihole-FTL
	echo 'echo \"http://127.0.0.1:80/api/\"' >/opt/api/dig
	cat >/opt/api/curl <<-'END'
		echo "$*" >>/run/curl-arguments
		case $* in *@-*) echo "$* $(tr -d '\n')" >>/run/curl-requests ;; esac
		echo '{"session": {"sid": "hunter3"}}'
	END
	chmod +x /opt/api/*
}

judge_pihole_api()
{
	run_on rights make_pihole_api
	in_host rights env PATH=/opt/api:/usr/bin /usr/local/lib/opsdeck/opsdeck-query pihole-summary >/dev/null
	[[ $(in_host rights cat /run/curl-requests) == *auth*hunter2*stats/summary*hunter3*DELETE*hunter3 &&
		$(in_host rights cat /run/curl-arguments) != *hunter* ]]
}

turns pihole 'blocking disabled' 'blocking enabled' warn 'blocking is disabled'

# ---- scripts that root runs on the files of a service

# keeps_secret SCRIPT: it runs dig, and the secret is in no query or command line.
keeps_secret()
{
	local trace
	trace=$(in_host rights strace -f -s 200 -e trace=execve,sendmsg,sendmmsg,sendto sh -c "$1" 2>&1)
	[[ $trace == *'execve("/usr/bin/dig"'* && $trace != *hunter2* ]]
}

judge_resolvers()
{
	run_on rights 'run_as pihole "ln -sf /root/secret /etc/pihole/custom.list"
		echo addn-hosts=/etc/pihole/custom.list >/etc/dnsmasq.conf'
	keeps_secret "dig -v; $(shell_of dns-resolvers)"
}

judge_dnsmasq()
{
	run_on rights 'mkdir -p /run/dnsmasq; ln -s /root/secret /run/dnsmasq/dnsmasq.pid'
	keeps_secret "dig -v; $(shell_of dnsmasq)"
}

# The owner of a project wins the race between the test for a link and readlink.
judge_compose()
{
	[[ $(in_host rights sh -c 'touch /home/eve/compose.yml
		docker() { :; }
		timeout() { echo /home/eve/compose.yml; }
		readlink() { ln -sf /root/secret /home/eve/compose.yml; command readlink "$@"; }
		'"$(shell_of compose)") == 'opsdeck:watch /home/eve/compose.yml'* ]]
}

# The survey follows root's links to a directory, and no others.
judge_compose_links()
{
	[ "$(in_host rights sh -c 'mkdir /root/app /home/eve/app
		touch /root/app/.env /home/eve/app/.env
		runuser -u eve -- ln -s /root/app /home/eve/project
		ln -s /home/eve/ /srv/eve
		docker() { :; }
		timeout() { printf "%s/compose.yml\n" /home/eve/project /srv/eve/project /srv/eve/app; }
		'"$(shell_of compose)" | grep ^opsdeck:watch)" = 'opsdeck:watch /home/eve/app/.env' ]
}

# ---- Asterisk and Wazuh, which Debian lacks too

make_services()
{
	cat >/usr/sbin/asterisk <<-'END'
		#!/bin/sh
		if [ ! -O /run/asterisk.ctl ]; then
			echo 'Unable to connect to remote asterisk' >&2
			exit 1
		fi
		case $2 in
		'core show channels') printf '0 active channels\n0 active calls\n' ;;
		*) echo 'No objects found.' ;;
		esac
	END
	chmod +x /usr/sbin/asterisk
	start_asterisk
	install -D -m 0750 /bin/sleep /var/ossec/bin/wazuh-agentd
	install /bin/false /var/ossec/bin/wazuh-control
	start_wazuh
}
start_asterisk() { install -o asterisk /dev/null /run/asterisk.ctl; }
start_wazuh() { systemd-run -q -p Type=exec --unit=wazuh /var/ossec/bin/wazuh-agentd infinity; }
imitate_wazuh()
{
	systemctl stop wazuh
	systemd-run -q --uid=eve --unit=imitation bash -c 'exec -a /var/ossec/bin/wazuh-agentd sleep infinity'
	until_true 10 pgrep -f ^/var/ossec/bin/wazuh-agentd
}

turns asterisk 'rm /run/asterisk.ctl' start_asterisk crit 'not running' sweeps=2
turns wazuh-agents 'systemctl stop wazuh' start_wazuh crit 'wazuh-agentd: not running'
turns wazuh-agents imitate_wazuh 'systemctl stop imitation; start_wazuh' crit 'wazuh-agentd: not running'
