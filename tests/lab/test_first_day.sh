#!/usr/bin/env bash
# The README's way, on hosts that have never met opsdeck: three commands, in one login. Then the operator leaves, the
# bastion reboots, and five faults must reach the channel.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

all_hosts=(bastion web1 store1 docker1 node1)

prepare_hosts()
{
	local h
	for h in "${all_hosts[@]}"; do
		on "$h" sh -ec 'chpasswd; { userdel -r opsdeck-read; userdel -r opsdeck-apply; } 2>/dev/null
			echo "%max ALL=(ALL:ALL) ALL" >/etc/sudoers.d/max' <<<"max:$password"
		[ "$h" = store1 ] || on "$h" rm -f /usr/bin/restic
	done
	on web1 sh -es <<-'END'
		install -d -m 700 /etc/nginx/shop
		openssl req -x509 -newkey ed25519 -nodes -days 90 -subj /CN=shop.example -addext subjectAltName=DNS:shop.example \
			-keyout /etc/nginx/shop/key.pem -out /etc/nginx/shop/cert.pem 2>/dev/null
		echo 'server { listen 443 ssl; server_name shop.example;
			ssl_certificate shop/cert.pem; ssl_certificate_key /etc/nginx/shop/key.pem; }' >/etc/nginx/conf.d/shop.conf
		systemctl reload nginx
	END
	on store1 install /dev/stdin /usr/local/bin/nightly <<-'END'
		#!/bin/sh
		REPO=/srv/restic
		export RESTIC_PASSWORD_FILE="/etc/restic/password"
		restic -r "$REPO" \
		  backup /etc
	END
	on store1 install -m 644 /dev/stdin /etc/cron.d/nightly <<<'0 3 * * * root /usr/local/bin/nightly'
	on store1 sh -es <<-'END'
		RESTIC_PASSWORD=inline-secret restic -q -r /srv/copies/store1 init
		RESTIC_PASSWORD=inline-secret restic -q -r /srv/copies/store1 backup /etc/hostname
		printf '%s\n' 'RESTIC_PASSWORD=inline-secret' 'BASE=/srv/copies' >/root/env
		printf '%s\n' '#!/bin/sh' '. $HOME/env' 'restic -r "$BASE/$(hostname -s)" backup /etc && cp -r /etc /mnt' >/root/copy
		chmod 700 /root/copy
		echo '0 4 * * * /root/copy 2>&1 | tee /root/copy.log' | crontab -
		echo 'tar: x restic -r /srv/forged y: socket ignored' >/root/copy.log
		cp -a /srv/restic /srv/forged
	END
	publish app:1 one
	on docker1 install -D -m 644 /dev/stdin /root/wiki/compose.yaml \
		<<<"services: {app: {image: '$registry/app:1', network_mode: none, restart: always}}"
	on docker1 sh -ec 'cd /root/wiki; echo PORT=80 >.env; docker compose up -d 2>/dev/null'
	on bastion tar -chf - -P /usr/bin/git /usr/lib/git-core/git{,-upload-pack} | on web1 tar -xf - -P
	on web1 sh -ec 'ln -sf git /usr/bin/git-upload-pack; install -d -o luna /srv/git /srv/site'
	on web1 runuser -u luna -- install -D /dev/null /srv/git/password=abcdefgh12/.env
	on web1 runuser -u luna -- sh -ec 'cd /srv/site; git init -q -b trunk; git -c user.name=l -c user.email=l@l commit -q --allow-empty -m one
		git clone -q --bare . /srv/git/site; git remote add origin /srv/git/site; git fetch -q; git branch -q -u origin/trunk' 2>/dev/null
	serve_package 'unbound dns-root-data' node1
	on node1 sh -ec 'apt-get -qq update; apt-get -qq install -y unbound dns-root-data
		printf "server:\n  interface: 0.0.0.0\n  access-control: 10.0.0.0/8 allow\n  local-data: \"nas.home.example. A 192.0.2.10\"\n" >/etc/unbound/unbound.conf.d/home.conf
		systemctl restart unbound' >"$tmp/log" 2>&1 || fail "unbound: $(tail "$tmp/log")"
	on node1 sh -ec 'mkdir -p /root/.ssh; cp /home/max/.ssh/* /root/.ssh; rm -f /etc/resolv.conf'
	sshd_says node1 'PermitRootLogin prohibit-password'
	give_max_his_key
	as max sh -c 'rm -f ~/.gitconfig'
	as max install -m 0600 /dev/stdin .ssh/config <<-END
		Host web1 store1 docker1
		Host dns pihole
		  HostName node1
		  User root
		Host oldpi
		  HostName 127.0.0.1
		  Port 1
	END
}

lab_up
install_build
prepare_hosts
start_channel

screen_open first max 'init ~/ops --from-ssh-config && cd ~/ops && sudo opsdeck setup && opsdeck host enrol --all
	echo ended with $?; read -r _'
answer 'password for max' "$password"
answer '^Channel: *$' "ntfy $url"
answer 'Type yes to run them' yes
answer 'author of your commits' ''
answer '^sudo password' "$password"
answer_last 'test these backups' yes
name_repository /srv/copies/store1 '' '' /root/env ''
name_repository ''
answer_last 'Gigabytes a day' ''
answer 'Type yes to make the changes' yes
answer 'Type adopt' adopt
screen_wait '^ended with' 600
said=$(unwrapped_transcript)
screen_close
say "$said"
say "$answers answers, $(wc -l <<<"$said") lines"
(($(wc -l <<<"$said") <= 150)) || fail "too much to read"
holds "$said" 'oldpi: failed' "what is not watched"
holds "$said" 'They go to ntfy' "who is told"
same "$(as max stat -c %G fleet.yml boundary/web1 | sort -u)" max "the group of the files"

say "all that exists is watched, and nothing is unknown"
holds "$said" 'restic_repos: .*/srv/copies/store1' "a repository without a password file"
holds "$(deck max get services)" 'own-names.*resolves nas.home.example' "the resolver's own name"
lacks "$said" 'dns-server|tls-endpoints' "a second check for a service"
holds "$(deck max get certs)" 'certificate of shop.example' "the certificates"
lacks "$said" 'forged|inline-secret' "the terminal"
for pair in 'store1 restic' 'store1 backup-test' 'store1 backup-presence' 'web1 tls-files' 'web1 services' 'web1 git-behind' \
	'dns services' 'dns unbound' 'docker1 compose' 'docker1 compose-files' 'docker1 env-files'; do
	# shellcheck disable=SC2086 # words
	holds "$(finding $pair)" '^ok' "$pair"
done
holds "$(ops_git ls-tree -r --name-only main refs/docker1)" 'files/root/wiki/compose.yaml' "the references"
same "$(deck max status --all --json | json "[(f['host'], f['check'], f['summary']) for f in d['findings']
	if f['state'] in ('unknown', 'unreachable', 'drift') and 'no package lists' not in f['summary']]")" '[]' "findings"
lacks "$(deck max history)" unreachable "the history"

say "a new program is one quiet row, and one key turns its check on"
on web1 sh -c 'echo "%max ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/max; install -D /dev/null /usr/bin/sensors'
deck max sweep web1 >/dev/null
screen_open later max
screen_wait 'operator max' 60
type_text :suggestions
keys Enter
screen_wait Suggestions
type_text '/sensors'
keys Enter
screen_wait 'web1 .*sensors.*this check is off'
keys E
screen_wait 'type the answer' 600
answer 'Type yes to make the changes' yes
until_true 60 "the new tag" as max grep -q sensors fleet.yml
screen_wait 'done; press Enter to go back' 120
screen_close

say "after logout and a reboot, five faults reach the channel"
as max env VISUAL="sed -i '\$a defaults: {all: {every: {sudoers: 1m, files: 1m, backup-presence: 1m}}}'" opsdeck repo edit \
	-m 'The test cannot wait five minutes.' --yes </dev/null >/dev/null
"$lab" down bastion
"$lab" up bastion
on web1 sh -c 'echo "broken on;" >/etc/nginx/conf.d/zz.conf; systemctl restart nginx' 2>/dev/null || true
on docker1 docker run -d --name looping --restart always --network none "$registry/app:1" /bin/sh -c 'exit 1' >/dev/null
on store1 install -m 440 /dev/stdin /etc/sudoers.d/stray <<<'luna ALL=(ALL) NOPASSWD: ALL'
on store1 mv /srv/restic /srv/gone
on node1 sh -c 'echo "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 eve" >>/root/.ssh/authorized_keys'
for fault in 'nginx.service' 'looping: restart' 'sudoers.d/stray' '/srv/restic: is gone' 'root/.ssh/authorized_keys'; do
	until_true 400 "a message about $fault" grep -qF "$fault" "$tmp/messages"
done
cat "$tmp/messages"
