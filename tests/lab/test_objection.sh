#!/usr/bin/env bash
# A probe's objection alone downgrades no package and runs no rollback command, not even through the host's timer.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

# With this deadline, web1 waits 30 seconds for a confirmation.
all_hosts=(bastion web1) checks=(services) deadline=10s

release() # VERSION HTTP_STATUS
{
	add_file 644 etc/nginx/conf.d/site.conf <<<"server { listen 80; server_name site.example; return $2; }"
	add_file 755 DEBIAN/postinst <<<$'#!/bin/sh\nsystemctl restart nginx'
	pack lab-site "$1"
}
prepare_hosts()
{
	mkdir "$tmp/archive"
	release 1 200
	release 2 500
	tar -C "$tmp" --mode=a+rX -cf - archive | on web1 tar -C /srv -xf -
	on web1 sh -ec 'cd /srv/archive; cat index-* >Packages; dpkg -i lab-site_1.deb
		echo "deb [trusted=yes] file:/srv/archive ./" >/etc/apt/sources.list; apt-get -qq update' >/dev/null
}
# Print the status that a client gets, and the file that the rollback command makes.
outcome()
{
	curl -s --noproxy '*' -o /dev/null -w '%{http_code}' -H 'Host: site.example' "http://$("$lab" addr web1)/"
	on web1 find /srv -name undone -printf ' %f'
}
timer_has_ended() { ! on web1 pgrep -f "opsdeck-host timer $id"; }

estate_make
give_max_his_key

say "an upgrade breaks the site"
start_change 'web1 as myself' <<-END
	steps: [{package: lab-site, do: upgrade, host: web1}, {command: [/usr/bin/id], host: web1}]
	rollback: [{command: [/usr/bin/touch, /srv/undone], host: web1, undoes: /usr/bin/id}]
END
until_true 60 "the timer starts" on web1 pgrep -f "opsdeck-host timer $id"
ends held 'site.example/: HTTP 500.*NOT ROLLED BACK'
until_true 60 "the timer ends" timer_has_ended
same "$(outcome)" 500 "after the timer has ended"

say "the operator rolls back"
said=$(deck max proposal reject "$id" --roll-back -m "Go back." 2>&1) || fail "$said"
same "$(outcome)" '200 undone' "after the operator's rollback"
say "done"
