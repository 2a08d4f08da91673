#!/usr/bin/env bash
# A drill's copy sends no packet, writes to no live file, and gets no request from Traefik. Links and set-ID files in its backup do
# no harm, and nothing is left after a full disk, kill -9, the time limit or a crash of the host.
# shellcheck source=tests/lab/drills.sh
. "$(dirname -- "$0")/drills.sh" "$@"

copy='opsdeck-drill-caller-app-1'
proxies=${OPSDECK_LAB_DIR:-/var/tmp/opsdeck-lab}/proxies
(
	flock 9
	[ -x "$proxies/bin/traefik" ] || micromamba create -qy -p "$proxies" -c conda-forge traefik caddy >/dev/null
) 9>/run/lock/opsdeck-lab-proxies || skip "this story needs micromamba, to get Traefik from conda-forge"

prepare()
{
	start_lab
	make_images
	make_repositories
	on_docker <<<'save_restic; borg create ::first /root/pw'
	watch_hosts
}

# The copy says "copy" wherever the live container says "live". Its backup also has a link to live data, a set-ID program and a device.
start_caller()
{
	local host
	for host in bastion docker1; do
		put_file $host /opt/listener.pl <"$lab_dir/drills/listener.pl"
		on $host systemd-run -q --unit listener perl /opt/listener.pl
	done
	put_file docker1 /opt/traefik 0755 <"$proxies/bin/traefik"
	on_docker <<-END
		make_caller $("$lab" addr docker1) $("$lab" addr bastion) 198.18.77.1 198.18.77.255 255.255.255.255
		systemd-run -q --unit traefik /opt/traefik --providers.docker --entrypoints.web.address=127.0.0.1:8088 --global.checknewversion=false
		await test -e data/inner/written
		ln -s /srv/caller/data/inner data/link
		install -m 4755 /usr/bin/id data/id
		mknod data/zero c 1 5
		echo copy >data/word
		save_restic
		echo live >data/word
	END
	until_true 60 "the live container's packets" on bastion grep live /run/heard
	until_true 60 "the live container's packets" on docker1 grep live /run/heard
	until_true 60 "Traefik's route" ask_proxy
}

ask_proxy() { on docker1 php -r 'exit(!print(file_get_contents("http://127.0.0.1:8088/") ?: exit(1)));'; }
in_copy() { on docker1 docker exec "${@:1:$#-1}" $copy sh -c "${!#}"; }

# The copy is not healthy until the story says so, and the drill waits for that.
hold_copy()
{
	start_drill caller
	until_true 300 "the copy's first calls" in_copy 'test -e /tmp/called'
}

isolated()
{
	say "no packet and no write leaves the copy, and no request reaches it"
	hold_copy
	holds "$(in_copy 'cat /data/written /inner/written')" copy "what the copy has written"
	same "$(for _ in $(seq 10); do ask_proxy; done | sort | uniq -c | xargs)" '10 live' "Traefik's answers"
	same "$(in_copy -u www-data '/data/id -u')" 33 "the account of a set-ID program"
	! in_copy 'ln -s a /tmp/b' || fail "the copy has lost its seccomp profile"
	! in_copy 'head -c 1 /data/zero' || fail "a restored device works"
	! on docker1 runuser -u max -- ls /run/opsdeck-drill/data || fail "an account can see the restored files"
	sweep_docker
	lacks "$(for table in containers services backups; do deck max get $table --csv; done)" opsdeck-drill "the other checks"
	in_copy 'touch /tmp/go'
	ends_as caller 'restored in'
	lacks "$(on bastion cat /run/heard && on docker1 sh -c 'cat /run/heard; find /srv/caller -name written -exec cat {} +')" copy "what has left"
}

linked_mount()
{
	say "a link in the place of a mount is not followed"
	on_docker <<-'END'
		cd /srv/caller/data
		mv inner real
		ln -s /srv/caller/data/real inner
		echo copy >word
		save_restic
		echo live >word
		rm inner
		mv real inner
	END
	drill caller 'failed on'
	lacks "$(on docker1 cat /srv/caller/data/inner/written)" copy "the live data"
	on_docker <<<'cd /srv/caller/data; echo copy >word; save_restic; echo live >word'
}

interrupted()
{
	say "a copy that fills its disk"
	hold_copy
	in_copy 'cat /dev/zero >/data/large; touch /tmp/go'
	ends_as caller 'restored in'

	say "kill -9"
	hold_copy
	on docker1 systemctl kill -s KILL opsdeck-drill
	ends_as caller 'not testable: it was interrupted'

	say "a reload of the firewall"
	hold_copy
	on docker1 iptables -D INPUT -i opsdeck-drill -j DROP
	ends_as caller 'not testable: the firewall rules'

	say "the time limit"
	change committed committed '{param: drill_minutes, host: docker1, value: 1}'
	drill caller 'not testable: it needs more than 1 minute'
	change committed committed '{param: drill_minutes, host: docker1, value: 60}'
}

crashed()
{
	say "a crash of the host"
	hold_copy
	"$lab" down --now docker1
	"$lab" up docker1
	on_docker <<<add_loop_devices
	until_true 120 "the live container" on docker1 docker exec caller-app-1 true
	! in_copy true || fail "the copy has started again"
	sweep_docker
	ends_as caller 'not testable: it was interrupted'
}

prepare
start_caller
isolated
linked_mount
interrupted
crashed
