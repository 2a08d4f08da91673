#!/usr/bin/env bash
# The everyday changes of a home lab, on hosts that were only enrolled, with stand-in applications. Each is one proposal
# by the agent and one approval, is committed, and leaves no drift. It is then reverted and made again, unless its
# review has said that it cannot be. qm and pvesh are stand-ins too.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/../lab/common.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

all_hosts=(bastion web1 docker1 node1 node2 store1)
four='[web1, docker1, node1, store1]'

put() { on "$1" install -D -m "${3:-0644}" /dev/stdin "$2"; } # HOST PATH [MODE] <content
stack() # NAME TEXT
{
	printf 'services:\n%b' "$2" | put docker1 "/srv/$1/compose.yaml"
	on docker1 docker compose -f "/srv/$1/compose.yaml" up -d --quiet-pull 2>/dev/null
}
version() { on docker1 docker exec "$1" cat /version; }

make_archive()
{
	local installed
	mkdir -m 755 "$tmp/archive"
	add_file 644 usr/lib/systemd/system/exporter.service \
		<<<$'[Service]\nExecStart=/bin/busybox httpd -f -p 9100\n[Install]\nWantedBy=multi-user.target'
	add_file 755 DEBIAN/postinst <<<$'#!/bin/sh\nsystemctl enable --now exporter.service'
	add_file 755 DEBIAN/prerm <<<$'#!/bin/sh\nsystemctl disable --now exporter.service'
	pack exporter 1
	pack shim 1
	add_file 755 DEBIAN/postinst <<<$'#!/bin/sh\ngroupadd -fr engine'
	pack engine 2 '' 'Conflicts: shim'
	# The real openssh-server, with a higher version, and a pause in which the link is cut.
	installed=$(on web1 dpkg-query -W -f "\${Version}" openssh-server)
	(cd "$tmp" && apt-get -qq download "openssh-server=$installed" 2>/dev/null && dpkg-deb -R openssh-server_*.deb root)
	sed -i 's/^Version: .*/&+lab1/' "$tmp/root/DEBIAN/control"
	sed -i '1a touch /run/upgrading; until [ -e /run/go ]; do sleep 0.1; done' "$tmp/root/DEBIAN/postinst"
	pack_root openssh-server 1
	for h in "${all_hosts[@]}"; do
		tar -C "$tmp" --mode=a+r -cf - archive | on "$h" tar -C /srv -xf -
		on "$h" sh -ec 'rm -f /etc/apt/sources.list.d/*; cd /srv/archive; cp index-1 Packages; mkdir /srv/vendor
			cp index-2 /srv/vendor/Packages; cp engine_2.deb /srv/vendor
			echo "deb [trusted=yes] file:/srv/archive ./" >/etc/apt/sources.list; apt-get -qq update'
	done
	on web1 apt-get -qqy install shim >/dev/null </dev/null
}

make_applications()
{
	for image in db:1 front:latest proxy:1 filter:1 marks:1 sso:1 bot:1; do publish $image one; done
	publish db:2 two
	put docker1 /srv/proxy/routes/public.yml <<<$'routers:\n  public:\n    middlewares: [headers]'
	put docker1 /srv/proxy/links.yml <<<$'- photos\n- marks'
	put docker1 /srv/sso/.env 0600 <<<'STORAGE_KEY=lab-only-7Hq2Zp9Xw4'
	stack share "$(service db db:1)    environment: {DB_PASSWORD: lab-only-Vb8Kd3Lm6}\n    healthcheck: {test: [CMD, /bin/healthy], interval: 1s}\n"
	stack front "$(service web front:latest)"
	stack proxy "$(service proxy proxy:1)    volumes: [./routes:/routes]\n$(service filter filter:1)"
	stack marks "$(service marks marks:1)"
	stack sso "$(service sso sso:1)    env_file: .env\n"
	publish front:latest two
	put web1 /etc/nginx/conf.d/photos.conf <<<'server { listen 81; location / { proxy_pass http://192.0.2.7; } }'
	on web1 systemctl reload nginx
	put web1 /etc/cron.d/prune <<<'0 4 1 * * root /usr/bin/true prune'
	for h in web1 docker1 node1 store1; do
		put $h /usr/local/sbin/backup 0755 <<<$'#!/bin/sh\nrestic forget --keep-daily 7 --keep-monthly 4'
	done
}

# It answers as qm 9.2 does: a running guest takes new values when it is rebooted.
make_hypervisor()
{
	put node2 /usr/local/sbin/qm 0755 <<-'END'
		#!/bin/sh -e
		conf=/etc/pve/qemu-server/$2.conf run=/run/guest-$2
		settings() { sed '/^\[/,$d' $conf | grep :; }
		case $1:${3-} in
		status:) [ -e $run ] && echo 'status: running' || echo 'status: stopped' ;;
		status:--verbose) [ ! -e $run ] || grep ^pid $run ;;
		config:) settings ;;
		config:--current) grep -v ^pid $run || settings ;;
		set:--delete) sed -i "/^$4:/d" $conf ;;
		set:*) while [ $# -gt 2 ]; do sed -i "/^${3#--}:/d" $conf; sed -i "1i ${3#--}: $4" $conf; shift 2; done ;;
		start: | reboot:--timeout) { settings; echo "pid: $$"; } >$run ;;
		shutdown:--timeout) rm $run ;;
		snapshot:?*) printf '\n[%s]\n#%s\nsnaptime: %s\n' "$3" "$5" "$(date +%s)" >>$conf ;;
		migrate:?*) mv $conf /etc/pve/nodes/$3/qemu-server ;;
		*) exit 255 ;;
		esac
	END
	put node2 /usr/local/sbin/pvesh 0755 <<-'END'
		#!/bin/sh
		case $2 in
		*/feature) echo '{"hasFeature":1}' ;;
		*) echo '[]' ;;
		esac
	END
	on node2 sh -ec 'mkdir -p /etc/pve/nodes/node1/qemu-server /etc/pve/nodes/node2/qemu-server; cd /etc/pve
		ln -s nodes/node2/qemu-server .; printf "memory: 8192\nname: game\n" >qemu-server/120.conf; qm start 120'
}

# ---- changes

approve_typed() # in the background
{
	review "$id"
	# shellcheck disable=SC2016 # backquotes of the review
	start_approval "$(sed -n 's/.*confirm by typing `\([^`]*\)`.*/\1/p' <<<"$view")"
}
ends_clean() # STATE
{
	ends "$1"
	sweep
	lacks "$(deck max status --all)" '^\S+ +\S+ +drift ' "after $id"
}
begin() # TITLE <steps
{
	say "$1"
	yaml=$(printf 'title: %s\nreason: It is needed.\nrunbook: units\n' "$1" && cat)
	id=$(as_user luna propose "$yaml")
	approve_typed
}
change() # TITLE <steps
{
	begin "$1"
	ends_clean committed
	if [[ $view == *'cannot be reverted'* ]]; then
		say "  cannot be reverted"
		return
	fi
	id=$(propose "{revert: $id}")
	approve_typed
	ends_clean committed
	id=$(as_user luna propose "$yaml")
	approve_typed
	ends_clean committed
}

lab_up
install_build
make_archive
make_applications
give_max_his_key
for h in "${all_hosts[@]}"; do on "$h" sh -c 'userdel -r opsdeck-read; userdel -r opsdeck-apply' 2>/dev/null; done
printf 'Host %s\n' "${all_hosts[@]:1}" | as max install -m 0600 /dev/stdin .ssh/config
as max opsdeck init ops --from-ssh-config >/dev/null
as max sudo opsdeck setup --agent luna --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
deck max host enrol --all --yes >"$tmp/enrol" 2>&1 </dev/null || fail "enrol: $(tail "$tmp/enrol")"
lacks "$(ops_git grep -h '^may' main -- boundary)" 'docker|container|podman' "the offered lines"
keep_logins
make_hypervisor

change "Another version of a database" <<END
steps:
  - {file: /srv/share/compose.yaml, host: docker1, edit: [{old: "db:1", new: "db:2"}]}
  - {compose: /srv/share, do: up, host: docker1}
END
same "$(version share-db-1)" two "the database"

change "The newest image of an application" <<END
steps: [{image: "$registry/front:latest", host: docker1}, {compose: /srv/front, do: up, host: docker1}]
END
same "$(version front-web-1)" two "the application"

change "Labels for a container" <<END
steps:
  - {file: /srv/proxy/compose.yaml, host: docker1, edit: [{new: "    labels: {proxy.enable: 'true'}\n"}]}
  - {compose: /srv/proxy, do: up, services: filter, host: docker1}
END
same "$(on docker1 docker ps -f label=proxy.enable --format '{{.Names}}')" proxy-filter-1 "the label"

change "A new file for a proxy" <<END
steps:
  - {file: /srv/proxy/routes/limit.yml, host: docker1, content: "limit: {average: 50}\n"}
  - {file: /srv/proxy/routes/public.yml, host: docker1, edit: [{old: headers, new: "headers, limit"}]}
  - {container: proxy-proxy-1, do: restart, host: docker1}
END
holds "$(on docker1 docker exec proxy-proxy-1 cat /routes/limit.yml)" average "the file"

bot="  bot:\n    image: $registry/bot:1\n    ports: ['8000:80']\n"
change "A new application with a data directory and a port" <<END
steps:
  - {path: /srv/bot, do: directory, host: docker1}
  - {path: /srv/bot/data, do: directory, owner: luna, host: docker1}
  - {file: /srv/bot/compose.yaml, host: docker1, content: "services:\n$bot    volumes: [./data:/data]\n"}
  - {compose: /srv/bot, do: up, host: docker1}
END
same "$(version bot-bot-1) $(on docker1 stat -c %U /srv/bot/data)" 'one luna' "the application"

change "Retire an application" <<END
steps:
  - {compose: /srv/marks, do: down, host: docker1}
  - {file: /srv/proxy/links.yml, host: docker1, edit: [{old: "- marks\n", new: ""}]}
END
same "$(on docker1 docker ps -aq -f name=marks)" '' "its container"

on docker1 systemd-run -q -u watcher sh -c 'while :; do ps axww -o args >>/run/arguments; sleep 0.01; done'
change "A new key for an application" <<END
steps:
  - {secret: storage, do: generate, host: docker1}
  - {file: /srv/sso/.env, do: set, host: docker1, content: "STORAGE_KEY=[secret:storage]"}
  - {compose: /srv/sso, do: up, host: docker1}
END
key=$(on docker1 cat /var/lib/opsdeck-host/secrets/storage)
holds "$(on docker1 docker inspect sso-sso-1)" "STORAGE_KEY=$key" "the container"
on docker1 systemctl stop watcher
for secret in "$key" lab-only-7Hq2Zp9Xw4 lab-only-Vb8Kd3Lm6; do
	same "$(on docker1 grep -cFf - /run/arguments <<<"$secret")" 0 "a secret in the list of processes"
	same "$(on bastion grep -rlFf - /var/lib/opsdeck <<<"$secret"; ops_git log -p main | grep -F "$secret")" '' "a secret on the bastion"
done

change "Another address in a web server" <<END
steps:
  - {file: /etc/nginx/conf.d/photos.conf, host: web1, edit: [{old: 192.0.2.7, new: 192.0.2.8}]}
  - {unit: nginx.service, do: reload, host: web1}
END

change "One setting on four hosts" <<END
steps: [{file: /usr/local/sbin/backup, hosts: $four, edit: [{old: monthly 4, new: monthly 3}]}]
END

change "A cron job more often" <<END
steps: [{file: /etc/cron.d/prune, host: web1, edit: [{old: "0 4 1 * *", new: "0 4 * * 0"}]}]
END

change "A package with a service on all hosts" <<END
steps: [{package: exporter, do: install, hosts: all}]
verify: [{check: ports, hosts: all, announce: "9100", stays: 0s}]
END

change "A vendor's repository" <<END
steps:
  - {file: /etc/apt/sources.list.d/vendor.list, host: web1, content: "deb [trusted=yes] file:/srv/vendor ./\n"}
  - {package: all, do: refresh, host: web1}
END
change "Its package in place of another, and a user in its group" <<END
steps: [{package: engine, do: install, host: web1}, {user: luna, do: join, groups: engine, host: web1}]
END
holds "$(on web1 id luna)" engine "the user"

change "More memory for a guest" <<END
steps: [{guest: 120, do: set, memory: 16384, host: node2}, {guest: 120, do: reboot, host: node2}]
END
holds "$(on node2 cat /run/guest-120)" 'memory: 16384' "the guest"
begin "A guest comes back as it was" <<END
steps:
  - {guest: 120, do: shutdown, host: node2}
  - {guest: 120, do: snapshot, name: before, host: node2}
  - {guest: 120, do: set, cores: 4, memory: 512, host: node2}
verify: [{command: [/bin/false], host: node2}]
END
ends_clean rolled-back
same "$(on node2 grep -v ^pid /run/guest-120 | sort | xargs)" 'memory: 16384 name: game' "the guest"
change "A guest moves" <<<'steps: [{guest: 120, do: migrate, to: node1, host: node2}]'

on web1 touch /run/reboot-required
begin "A reboot that a package has asked for" <<<'steps: [{reboot: if-needed, host: web1}]'
boot web1
ends_clean committed
holds "$said" 'check units' "the verification"

begin "An upgrade of sshd, while the link is cut" <<<'steps: [{package: openssh-server, do: upgrade, host: web1}]'
until_true 60 "the upgrade" on web1 test -e /run/upgrading
break_it network
on web1 touch /run/go
# shellcheck disable=SC2016 # the host's shell expands it
until_true 60 "its end" on web1 sh -c 'grep -qx applied /var/lib/opsdeck-host/jobs/"$1"-*/log' sh "$id"
heal_it network
ends_clean committed
holds "$(on web1 dpkg-query -W openssh-server)" lab1 "the package"
say "done"
