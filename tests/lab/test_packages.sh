#!/usr/bin/env bash
# A package is upgraded on web1 and its service restarted, by keys; the commit is signed with GPG and pushed. Around
# that: what is refused, outdated, rolled back, and cannot be rolled back. The host's only archive is built here.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

release() # VERSION POSTINST [MORE_DEPENDS]
{
	pack lab-data "$1"
	add_file 755 usr/sbin/lab-web <"$tmp/sleep"
	add_file 644 usr/lib/systemd/system/lab-web.service <<<$'[Service]\nType=exec\nExecStart=/usr/sbin/lab-web infinity'
	add_file 644 etc/lab-web.conf <<<"release $1"
	add_file 644 DEBIAN/conffiles <<</etc/lab-web.conf
	add_file 755 DEBIAN/postinst <<<$'#!/bin/sh\n'"$2"
	pack lab-web "$1" "lab-data (= $1)${3:-}"
}

publish() # VERSION...
{
	on web1 sh -ec "cd /srv/archive; cat ${*/#/index-} >Packages; rm -rf /var/lib/apt/lists/*; apt-get -qq update"
}

# shellcheck disable=SC2016 # dpkg-query and the package's script expand these
{
	versions() { on web1 dpkg-query -W -f '${db:Status-Abbrev}${Version} ' lab-data lab-web; }
	asks='echo "$DEBIAN_FRONTEND:$(cat)" >/run/answer; touch /run/reboot-required'
}
main_pid() { on web1 systemctl show -p MainPID --value lab-web.service; }

upgrade() # NAME[, KEY: VALUE]
{
	as_user luna propose <<-END
		title: Upgrade the web service
		reason: The new version closes a hole.
		runbook: updates
		steps:
		  - {package: $1, do: upgrade, host: web1}
		  - {unit: lab-web.service, do: restart, host: web1}
		verify:
		  - {command: [/usr/bin/systemctl, is-active, lab-web.service], host: web1}
	END
}
view() { deck max proposal review "$id" </dev/null 2>&1 || true; }
ends_as() # STATE: approve what was reviewed last; the output is in $said
{
	said=$(approve_reviewed "$id" web1 2>&1) || true
	say "$said"
	same "$(proposal_state "$id")" "$1" "the state of $id"
}

fleet_yml()
{
	cat <<-END
		estate: lab
		sweep: {every: 10m, deadline: 2m}
		hosts:
		  bastion: {address: $("$lab" addr bastion), tags: [linux]}
		  web1: {address: $("$lab" addr web1), tags: [linux]}
	END
}
boundary_of() { echo 'inspect command' && printf 'may %s\n' 'package * lab-* version=*' 'package * all' 'unit restart lab-web.service'; }

all_hosts=(bastion web1) checks=(sudoers)
estate_make
remote_make

mkdir -m 755 "$tmp/archive"
on web1 cat /usr/bin/sleep >"$tmp/sleep"
release 1.0 true
pack lab-extra 2.0
release 2.0 "$asks" ', lab-extra'
release 3.0 'exit 1'
tar -C "$tmp" --mode=a+r -cf - archive | on web1 tar -C /srv -xf -
on web1 sh -ec 'rm -f /etc/apt/sources.list.d/*; echo "deb [trusted=yes] file:/srv/archive ./" >/etc/apt/sources.list'
publish 1.0
on web1 sh -ec 'apt-get -qqy install lab-web >/dev/null; echo mine >/etc/lab-web.conf
	systemctl daemon-reload; systemctl start lab-web.service
	systemd-run -q --service-type=exec -u borrower /usr/sbin/lab-web infinity' </dev/null

say "nothing to do"
id=$(upgrade lab-web)
holds "$(view)" 'apt has nothing to do' "the newest version"
publish 1.0 2.0
on web1 apt-mark hold lab-web cron
holds "$(view)" '[Hh]eld packages' "a held package"
on web1 apt-mark unhold lab-web

say "a version that arrives after the review is not installed"
review "$id"
publish 1.0 2.0 3.0
ends_as outdated
holds "$said" 'simulation' "the reason"
same "$(versions)" 'ii 1.0 ii 1.0 ' "the versions"

say "an upgrade that fails is rolled back"
review "$id"
ends_as rolled-back
holds "$said" 'lab-web is half-configured 3.0' "the report"
same "$(versions)" 'ii 1.0 ii 1.0 ' "the versions after the rollback"

say "the view, while another process holds the lock"
sign_with gpg
# shellcheck disable=SC2016 # Perl
on web1 systemd-run -q -u locker perl -MFcntl -e 'open L, ">", "/var/lib/dpkg/lock-frontend";
	fcntl L, F_SETLKW, my $all = pack "s x62", F_WRLCK or die; mkdir "/run/locked"; sleep'
until_true 60 "the lock" on web1 test -e /run/locked
id=$(upgrade 'lab-web, version: "2.0"')
text=$(view)
say "$text"
for line in '^-lab-web 1.0' '^\+lab-web 2.0' '^\+lab-data 2.0' '^\+lab-extra 2.0' '^ *Boundary +inside' \
	'dpkg lock, held by .*perl' 'held packages.*cron' 'edited configuration.*/etc/lab-web.conf' \
	'may need a restart.*borrower.service' '^ *Rollback .*the old versions are installed'; do
	holds "$text" "$line" "the view"
done
lacks "$text" 'AS GOOD AS ROOT|reboot' "the view"

say "max approves it in the cockpit"
pid=$(main_pid)
screen_open max max
screen_wait 'operator' 60 # until it has joined the server, it cannot review
screen_wait "$id" 60
keys 6 Enter
screen_wait "$id +Upgrade the web service" 60
screen_approve web1 'The advisory applies to us.'
until_true 60 "apt, waiting for the lock" on web1 pgrep -f '^apt-get .*Lock::Timeout.* --mark-auto'
on web1 systemctl stop locker
screen_wait 'committed as' 120
screen_print
screen_close
same "$(versions)" 'ii 2.0 ii 2.0 ' "the versions"
[ "$(main_pid)" != "$pid" ] || fail "the service was not restarted"
same "$(on web1 cat /etc/lab-web.conf)" mine "the edited configuration"
same "$(on web1 cat /run/answer)" noninteractive: "what the package's script could read"
signed_and_pushed "$id"
record=$(remote_git show main)
for line in 'lab-web is 2.0 \(was 1.0\)' 'A REBOOT IS NEEDED' 'borrower.service was not restarted' \
	'/etc/lab-web.conf was kept'; do
	holds "$record" "$line" "the record"
done

say "without the old version there is no rollback, until the archive has it again"
publish 3.0
on web1 rm -r /var/lib/opsdeck-host/packages
id=$(upgrade lab-web)
text=$(view)
for line in 'NO ROLLBACK: neither the host nor the archive .*lab-web=2.0' 'already needs a reboot' 'reboot may be needed for lab-web'; do
	holds "$text" "$line" "the view"
done
review "$id"
ends_as held
holds "$said" 'rollback failed: .*the archive no longer has lab-.* 2.0' "the reason"
publish 2.0 3.0
deck max proposal reject "$id" --roll-back -m "The archive has it again." </dev/null || true
same "$(versions)" 'ii 2.0 ii 2.0 ' "the versions after resolving"

packages() { on web1 sh -c 'dpkg -l | grep -v ^rc; apt-mark showauto'; }
change() # STEP [STATE]: with the state rolled-back, its verification fails
{
	local failing='verify: [{command: [/bin/false], host: web1}]'
	id=$(propose "{title: t, reason: r, runbook: updates, steps: [{host: web1, $1}], ${2:+$failing}}")
	review "$id"
	ends_as "${2:-committed}"
}
# Each verb is first rolled back, which must leave all as it was, and then kept.
on web1 sh -ec 'cd /srv/archive; cat index-1.0 index-2.0 >Packages'
change 'package: all, do: refresh'
holds "$view" 'the lists stay refreshed' "what a refresh says of its rollback"
for step in 'package: [lab-web, lab-data, lab-extra], do: remove' 'package: lab-web, do: install, version: "1.0"' \
	'package: all, do: upgrade'; do
	say "$step"
	before=$(packages)
	change "$step" rolled-back
	same "$(packages)" "$before" "the packages after the rollback"
	change "$step"
	[ "$(packages)" != "$before" ] || fail "nothing has changed"
done
same "$(versions)" 'ii 2.0 ii 2.0 ' "the versions in the end"

say "a package is installed, configured and restarted; that is reverted, and done again"
add_file 644 usr/lib/systemd/system/lab-new.service <<<$'[Service]\nExecStart=/usr/bin/sleep infinity'
add_file 644 etc/lab-new.conf <<<shipped
add_file 644 etc/lab-early.conf <<<shipped
add_file 644 DEBIAN/conffiles <<<$'/etc/lab-new.conf\n/etc/lab-early.conf'
add_file 755 DEBIAN/postinst <<<$'#!/bin/sh\n[ -n "$2" ] || touch /etc/lab-made.conf\nchmod 0640 /etc/lab-new.conf /etc/lab-early.conf /etc/lab-made.conf'
pack lab-new 4.0
tar -C "$tmp" --mode=a+r -cf - archive | on web1 tar -C /srv -xf -
publish 2.0 4.0
give_max_his_key
own() { review "$id" && said=$(approve_reviewed "$id" 'web1 as myself' 2>&1 || true) && same "$(proposal_state "$id")" "$1" "$id ($said)"; }
steps='{file: /etc/lab-early.conf, content: early, mode: "0640", host: web1}, {package: lab-new, do: install, host: web1},
	{file: /etc/lab-new.conf, content: mine, host: web1}, {file: /etc/lab-own.conf, content: own, host: web1},
	{file: /etc/lab-made.conf, content: made, host: web1}, {unit: lab-new.service, do: restart, host: web1}'
id=$(propose "{title: t, reason: r, steps: [$steps]}")
own committed
holds "$view" 'if a package brings this file' "the review"
new=$id
id=$(propose "{title: t, reason: r, runbook: updates, verify: [{command: [/bin/false], host: web1}],
	steps: [{file: /etc/lab-new.conf, do: remove, host: web1}, {package: lab-new, do: remove, host: web1}]}")
own rolled-back
holds "$view" 'apt does not bring it back' "the review"
same "$(on web1 cat /etc/lab-new.conf)" mine "the configuration after a rollback"
id=$(propose "{revert: $new}")
own committed
refused 3 "the service after the revert" on web1 systemctl -q is-active lab-new.service
holds "$view" 'lab-new.conf on web1 stays' "the review"
same "$(on web1 sh -c 'cat /etc/lab-early.conf /etc/lab-new.conf /etc/lab-own.conf /etc/lab-made.conf 2>/dev/null || true')" earlyminemade "the files after the revert"
on web1 apt-get -qy install lab-new >/dev/null

say "a package is installed again without its configuration file"
on web1 sh -c 'apt-get -qy remove lab-new && rm /etc/lab-new.conf' >/dev/null
change 'package: lab-new, do: install'

say "a line that removes one package does not remove those that depend on it"
on web1 sh -ec 'cd /usr/local/lib/opsdeck; cp boundary /root; echo may package remove lab-data >boundary'
holds "$(on web1 /usr/local/lib/opsdeck/opsdeck-host look <<<$'1 preview\npackage remove lab-data' 2>&1)" 'removes-unnamed package="lab-web"' "the runner"
on web1 cp /root/boundary /usr/local/lib/opsdeck

say "a package that the boundary has as never is not changed along with another"
on web1 sh -c 'echo never lab-data >>/usr/local/lib/opsdeck/boundary'
publish 2.0 3.0
for name in all lab-web lab-data+; do
	holds "$(printf '1 preview\npackage upgrade %s\n' $name | on web1 /usr/local/lib/opsdeck/opsdeck-host look 2>&1 || true)" \
		'changes-barred package="lab-data"' $name
done
say "done"
