#!/usr/bin/env bash
# Package updates arrive as proposals, and exactly the reviewed versions are installed, with the restarts that they
# need. The host has the boundary lines that the enrolment offers. Its only archive is built here.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

fleet_yml()
{
	cat <<-END
		estate: lab
		sweep: {every: 10m, deadline: 2m}
		hosts:
		  bastion: {address: $("$lab" addr bastion)}
		  web1: {address: $("$lab" addr web1), tags: [linux], params: {updates_skip: [lab-skip=2]}}
	END
}
boundary_of() { printf '%s\n' 'may package upgrade * offer=* except=*' 'may package refresh all daily=true' 'may reboot * *' 'never barred' 'never barred-dav'; }

release() { deb_source=$1 pack "$@"; } # NAME VERSION [DEPENDS [FIELD]]
list_only() { on web1 sh -ec "cd /srv/archive; cat index-$1 >Packages; rm -rf /var/lib/apt/lists/*; apt-get -qq update"; } # PATTERN
forget_files() { on web1 sh -ec 'rm -r /var/lib/opsdeck-host/packages; apt-get clean'; }
versions() { on web1 dpkg-query -W "$@" | cut -f 2 | paste -sd ' '; }
pids() { on web1 systemctl show -p MainPID --value "$@"; }
preview() { printf '1 preview\n%s\n' "$1" | on web1 /usr/local/lib/opsdeck/opsdeck-host look 2>&1 || true; } # STEP
state_of() { preview "$1" | sed -n 's/^state //p' | base64 -d; }

next_offer() # sweep, and review the newest proposal
{
	sweep
	id=$(deck max proposal list --all | grep -o 'P-[0-9]*' | sort -V | tail -n 1)
	review "$id"
}
ends_as() # STATE WHAT [TYPED]
{
	said=$(approve_reviewed "$id" "${3:-web1}" 2>&1) || true
	same "$(proposal_state "$id")" "$1" "$2 ($said)"
}

all_hosts=(bastion web1) checks=(sudoers units updates)
estate_make

mkdir -m 755 "$tmp/archive"
for version in 1 2; do
	on web1 cat /usr/bin/sleep | add_file 755 usr/sbin/lab-web
	release lab-web $version '' $'Homepage: https://web.example/\n'"Recommends: postgresql (>= $version)"
	for name in lab-held lab-skip postgresql; do release $name $version; done
done
release lab-late 1
release lab-old 1
add_file 644 lib/systemd/system/lab-db.service </dev/null
release lab-db 1
printf '%s\n' '#!/bin/sh' false | add_file 755 DEBIAN/postinst
release lab-db 8
printf '%s\n' '#!/bin/sh' false | add_file 755 DEBIAN/postinst
release lab-db 8.1
release lab-late 3
release lab-late 4
add_file 755 usr/sbin/lab-web <<<broken
release lab-web 5
printf '%s\n' '#!/bin/sh' 'systemctl kill -s KILL lxcfs' | add_file 755 DEBIAN/postinst
release lab-late 7
release lab-new 6 '' 'Conflicts: lab-old'
printf '%s\n' '#!/bin/sh' 'systemctl restart lxcfs' | add_file 755 DEBIAN/postinst
release lab-late 6 lab-new
release linux-image-lab 1
add_file 644 usr/lib/lab-broken </dev/null
on web1 cat /usr/bin/sleep | add_file 755 usr/sbin/lab-web
release lab-web 9
add_file 644 usr/lib/lab-broken </dev/null
release linux-image-lab 10
printf '%s\n' '#!/bin/sh' 'systemctl kill -s KILL site' | add_file 755 DEBIAN/postinst
release lab-db 1+really11
for version in 1 1-12 1-13; do
	add_file 644 lib/systemd/system/lab-app.service <<<$'[Service]\nExecStart=sleep infinity'
	case $version in
	1) script='systemctl daemon-reload; systemctl restart lab-app' ;;
	1-12) script='systemctl kill -s KILL lab-app' ;;
	1-13) script=false ;;
	esac
	printf '%s\n' '#!/bin/sh' "$script" | add_file 755 DEBIAN/postinst
	release lab-app $version
	printf '%s\n' '#!/bin/sh' 'if false; then touch /run/reboot-required; fi' | add_file 755 DEBIAN/postinst
	release lab-tool $version
done
# Like radicale, this package stops its services, and leaves it to the administrator to start them.
# Like a Java program, lab-dav counts as failed once it is stopped.
for version in 1 1-14 1-15 1-16 1-17 20; do
	program="sh -c 'trap \"exit 143\" TERM; sleep infinity & wait'" script=true
	case $version in
	1-15) program=/missing ;;
	1-16 | 20) script=false ;;
	1-17) script='systemctl restart lab-once; systemctl kill lab-once; systemctl disable --now lab-retired; systemctl start lab-heir' ;;
	esac
	add_file 644 lib/systemd/system/lab-dav.service <<<$'[Service]\nType=exec\n'"ExecStart=$program"
	for unit in lab-idle lab-once lab-task lab-retired lab-replaced barred-dav; do
		add_file 644 lib/systemd/system/$unit.service <<<$'[Service]\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target'
	done
	add_file 644 lib/systemd/system/lab-heir.service <<<$'[Unit]\nConflicts=lab-replaced.service\n[Service]\nExecStart=sleep infinity'
	add_file 644 lib/systemd/system/lab-task.timer <<<$'[Timer]\nOnActiveSec=1d'
	printf '%s\n' '#!/bin/sh' 'systemctl stop lab-dav barred-dav lab-task; true' | add_file 755 DEBIAN/preinst
	printf '%s\n' '#!/bin/sh' 'systemctl daemon-reload' "$script" | add_file 755 DEBIAN/postinst
	release lab-dav $version
done
for version in 1 20; do
	add_file 644 lib/systemd/system/lab-cal.service <<<$'[Service]\nExecStart=sleep infinity'
	printf '%s\n' '#!/bin/sh' 'systemctl stop lab-cal; true' | add_file 755 DEBIAN/preinst
	release lab-cal $version
done
for version in 1 1-18; do
	on web1 cat /usr/bin/sleep | add_file 755 usr/sbin/lab-module
	deb_source=lab-dav pack lab-dav-module $version
done
tar -C "$tmp" --mode=a+r -cf - archive | on web1 tar -C /srv -xf -
on web1 sh -ec 'rm -f /etc/apt/sources.list.d/*; echo "deb [trusted=yes] copy:/srv/archive ./" >/etc/apt/sources.list'
list_only 1
on web1 sh -ec 'apt-get -qqy install lab-web lab-held lab-skip lab-late lab-old lab-db postgresql linux-image-lab; apt-mark hold lab-held' >/dev/null </dev/null
for unit in site barred lxcfs; do
	on web1 sh -ec "cat >/lib/systemd/system/$unit.service; systemctl -q add-wants multi-user.target $unit; systemctl start $unit" <<<$'[Service]\nType=exec\nRestart=on-abort\nRestartPreventExitStatus=SIGKILL\nExecStart=/usr/sbin/lab-web infinity'
done
on web1 systemd-run -q --service-type=exec -u job /usr/sbin/lab-web infinity

say "old lists are refreshed, from now on by apt itself"
on web1 sh -ec 'cd /srv/archive; cat index-[12] >Packages; find /var/lib/apt -exec touch -d "4 days ago" {} +'
next_offer
ends_as committed "the refresh"
holds "$(on web1 apt-config dump)" 'Update-Package-Lists "1"' "apt's settings"

say "what is left out is shown"
next_offer
say "$view"
table=$(deck max get updates)
say "$table"
for row in 'lab-web +web1 +1 +2 .*https://web.example/' 'lab-held .*on hold' 'lab-skip.*skipped' 'postgresql .*major'; do
	holds "$table" "$row" "the table"
done
holds "$view" 'KEPT BACK.*lab-held lab-skip postgresql' "the review"
lacks "$view" 'reboot host' "the review"
holds "$(deck max proposal review updates </dev/null)" 'Restarts +site' "the review of the set"
lacks "$(state_of 'package upgrade all offer=1')" postgresql "the host itself keeps a database back"

say "the name of a package cannot pass for an upgrade of all"
holds "$(preview 'package install x-upgrade:all')" 'Unable to locate' "a name that ends like the verb"
holds "$(preview 'package upgrade libupgrade:all offer=1')" upgrade-only-params "such a name in an offer"

say "a file that the archive has lost makes the change outdated"
on web1 mv /srv/archive/lab-web_2.deb /srv
ends_as outdated "a lost file"
holds "$(deck max proposal review "$id" 2>&1 </dev/null || true)" 'archive no longer has' "the next review"
on web1 mv /srv/lab-web_2.deb /srv/archive
next_offer
holds "$view" 'package refresh all' "the proposal after that review"
ends_as committed "the second refresh"

say "an update that appears after the review is not installed"
next_offer
list_only '[1-3]'
site=$(pids site) others=$(pids barred lxcfs job)
cached=$(on web1 ls /var/cache/apt/archives)
holds "$cached" lab-web_1_all.deb "what somebody else has downloaded"
ends_as committed "an unrelated update"
same "$(on web1 ls /var/cache/apt/archives)" "$cached" "apt's cache"
same "$(versions lab-held lab-late lab-skip lab-web postgresql)" '1 1 1 2 1' "the versions"
holds "$(on web1 cat /var/log/apt/history.log)" ' --no-remove ' "the arguments of apt"
[ "$(pids site)" != "$site" ] || fail "the service was not restarted"
same "$(pids barred lxcfs job)" "$others" "the services that must not be restarted"

say "one of them calls for a reboot, which is left out if it needs a passphrase"
next_offer
holds "$view" 'reboot host if-needed' "a pending reboot"
on web1 sh -c 'echo "vault /dev/sdz none luks" >/etc/crypttab'
next_offer
lacks "$view" 'reboot host' "a passphrase"
holds "$view" 'Reboot the host yourself' "a passphrase"
holds "$(state_of 'reboot host if-needed')" '^attended .*vault' "the state of a reboot"

say "a version that has left the lists, a new hold or pin, and another installed version make the change outdated"
list_only '[124]'
ends_as outdated "a version that is gone"
review "$id"
on web1 apt-mark hold lab-late
ends_as outdated "a hold"
on web1 apt-mark unhold lab-late
review "$id"
on web1 tee /etc/apt/preferences.d/ban <<<$'Package: lab-late\nPin: version 4\nPin-Priority: -1' >/dev/null
ends_as outdated "a pin"
on web1 rm /etc/apt/preferences.d/ban
review "$id"
on web1 sh -ec 'cd /var/lib/dpkg; cp -p status /tmp; dpkg -i /srv/archive/lab-late_3.deb; touch -r /tmp/status status' >/dev/null
ends_as outdated "another installed version"

say "a service that does not start gets its old version back"
on web1 sh -ec 'rm /run/reboot-required; systemctl restart lxcfs'
list_only '[1-5]'
next_offer
ends_as rolled-back "a broken service"
on web1 systemctl -q is-active site || fail "the service does not run after the rollback"
on web1 test ! -e /run/reboot-required || fail "the rollback has left a request for a reboot"

say "the rest of that change is installed once the bad version is skipped"
sweep && sweep
holds "$(deck max get updates)" "lab-late .*$id failed on web1" "the table"
id=$(as_user max propose '{param: updates_skip, add: lab-web=5, host: web1}')
review "$id"
ends_as committed "the skip" repo
next_offer
ends_as committed "the rest"
same "$(versions lab-late lab-web)" '4 2' "the versions"

say "a removal is destructive, and outside the boundary"
list_only '[1236]'
lacks "$(state_of 'package upgrade all offer=2')" lab-old "an upgrade removes nothing"
on web1 ln -s true /usr/bin/pveversion
holds "$(preview 'package upgrade all')" 'removes-package package="lab-old"' "an upgrade removes nothing on a node"
on web1 rm /usr/bin/pveversion
next_offer
holds "$view" 'apt REMOVES lab-old' "a removal"
holds "$view" destructive "a removal"
give_max_his_key
ends_as committed "a removal" 'web1 as myself'
same "$(versions lab-late lab-new)" '6 6' "the versions"

say "an update that breaks another service is rolled back without an operator"
list_only '[12367]'
on web1 touch /run/reboot-required
next_offer
holds "$view" 'are restarted.*lxcfs' "a service that the package's script restarts"
ends_as rolled-back "a regression"
on web1 test -e /run/reboot-required || fail "an older request for a reboot is lost"
on web1 systemctl -q is-active lxcfs || fail "the service does not run after the rollback"

say "a service that may have converted its data is downgraded only by an operator"
list_only '[12368]'
next_offer
holds "$(deck max get updates)" 'lab-db +web1 +1 +8 .*minor' "the class"
holds "$(deck max proposal review updates </dev/null)" 'rolled back only by your decision' "the review of the set"
ends_as held "a failure in another series"
same "$(versions lab-db)" 8 "the version"
deck max proposal reject "$id" --roll-back -m 'Its data is as it was.'
same "$(versions lab-db)" 1 "the version after the decision"

say "or at once, if the approver has allowed that"
list_only '[1236] index-8.1'
next_offer
screen_open set max "proposal review updates; echo ended with \$?; read -r _"
tmux -L "$screen_of" resize-window -x 80 -y 200
enter 'Type r to have it rolled back' r
enter 'Type r again' a
enter 'own words' 'It keeps no data.'
enter 'type 1 change' '1 change'
screen_wait '^ended with' 300
screen_close
same "$(proposal_state "$id")" rolled-back "a failure in another series"
same "$(versions lab-db)" 1 "the version"

say "a pending reboot does not keep an update from being rolled back"
on web1 sh -ec 'rm /etc/crypttab; systemctl stop job
	echo "ExecStartPre=test ! -e /usr/lib/lab-broken" >>/lib/systemd/system/lxcfs.service'
on web1 sh -ec 'cat >/lib/systemd/system/lxc-backup.service; cd /etc/systemd/system
	printf "[Timer]\nOnActiveSec=0\nAccuracySec=1ms\n" >lxc-backup.timer
	systemctl -q add-wants timers.target lxc-backup.timer; systemctl start lxc-backup.timer lxc-backup' <<-'END'
	[Service]
	Type=exec
	ExecStartPre=sh -c 'echo >>/run/backups; test ! -e /usr/lib/lab-broken'
	ExecStart=/usr/sbin/lab-web infinity
END
on web1 sh -ec 'cat >/lib/systemd/system/lxc-net.service; systemctl -q add-wants multi-user.target lxc-net; systemctl start lxc-net' <<-'END'
	[Service]
	Type=oneshot
	RemainAfterExit=yes
	ExecStart=sh -ec 'test ! -e /usr/lib/lab-broken; setsid -f /usr/sbin/lab-web infinity'
END
on web1 sh -ec 'sed s/backups/dumps/ /lib/systemd/system/lxc-backup.service >/lib/systemd/system/lxc-dump.service
	printf "Restart=on-failure\n[Unit]\nStartLimitBurst=1\nStartLimitIntervalSec=1h\n" >>/lib/systemd/system/lxc-dump.service
	systemctl -q add-wants multi-user.target lxc-dump; systemctl start lxc-dump'
on web1 sh -ec 'grep -v ExecStartPre /lib/systemd/system/lxc-backup.service >/lib/systemd/system/lxc-sync.service
	cd /etc/systemd/system; mkdir lxc-sync.service.d
	sed -n "/Service/p; s/backups/syncs/p" /lib/systemd/system/lxc-backup.service >lxc-sync.service.d/job.conf
	systemctl -q add-wants multi-user.target lxc-sync; systemctl start lxc-sync'
# A package owns all of these units, but not the drop-in. lxc-dump is edited afterwards.
for file in lib/systemd/system/{lxcfs,lxc-backup,lxc-dump,lxc-sync}.service usr/lib/systemd/system/lxc-net.service; do
	on web1 cat "/$file" | add_file 644 "$file"
done
release lab-units 0
on web1 sh -ec 'cat >/tmp/units.deb; dpkg -i /tmp/units.deb' <"$tmp/archive/lab-units_0.deb" >/dev/null
on web1 sh -ec 'echo "Description=edited" >>/lib/systemd/system/lxc-dump.service; systemctl daemon-reload'
list_only '[12369]'
next_offer
lacks "$view" 'only by your decision' "the review"
start_approval web1
boot web1
wait "$approval" || true
same "$(versions lab-web)" 2 "the version after the reboot and the rollback"
on web1 systemctl -q is-active lxcfs || fail "the service does not run after the reboot and the rollback"
on web1 systemctl -q is-active lxc-net || fail "a oneshot unit with a daemon is not started again"
same "$(on web1 grep -c '' /run/backups)" 1 "the runs of a job since the boot"
same "$(on web1 grep -c '' /run/dumps)" 1 "the runs of a local job since the boot"
same "$(on web1 grep -c '' /run/syncs)" 1 "the runs of a drop-in's job since the boot"
holds "$(cat "$tmp/said")" 'STILL DOWN on web1, lxc-backup' "the job is left to the operator"
on web1 sh -ec 'systemctl stop lxc-backup.timer; systemctl reset-failed
	find /etc/systemd /lib/systemd -regex ".*/lxc-\(backup\|dump\|sync\)[.].*" -delete'
deck max proposal approve "$id" --keep -m 'The job is gone.' >/dev/null

say "a kernel that the host has booted with stays"
list_only '[1236] index-10'
on web1 touch /run/reboot-required # as the script of a real kernel does
next_offer
summary=$(deck max proposal review updates </dev/null | tr -s ' \n' ' ')
start_approval web1
boot web1
wait "$approval" || true
same "$(versions linux-image-lab)" 10 "the kernel after a failure"
holds "$(cat "$tmp/said")" 'may have booted with these packages' "the reason"
holds "$summary" 'rolled back only by your decision after the reboot' "the review of the set"
holds "$summary" 'the reboot: NO WAY BACK' "what cannot be undone"

say "the alarm says if the old version is gone"
deck max proposal approve "$id" --keep -m 'The kernel stays.' >/dev/null
on web1 sh -ec 'rm -f /usr/lib/lab-broken /run/reboot-required; systemctl start lxcfs lxc-net'
list_only 1+really11
forget_files
next_offer
ends_as held "a failure without the old version"
holds "$view" 'data may be converted by.*lab-db' "the review"
holds "$said" 'converted data, and the archive no longer has the old versions' "the reasons"
holds "$(deck max proposal review "$id" 2>&1 </dev/null)" 'rollback will fail until' "the review"
refused 1 "the rollback" deck max proposal reject "$id" --roll-back -m 'Try it anyway.'
holds "$(deck max proposal approve "$id" --keep -m 'It is repaired.')" 'after a failed rollback' "keeping it"
same "$(versions lab-db)" 1+really11 "the version that was kept"

say "a package whose own service or script fails is the only suspect"
list_only 1
on web1 apt-get -qqy install lab-app lab-tool >/dev/null </dev/null
for version in 1-12 1-13; do
	list_only "1 index-$version"
	next_offer
	holds "$view" 'reboot host if-needed' "a script that can ask for a reboot"
	ends_as rolled-back "the broken version $version of lab-app"
	holds "$said" "probably caused by lab-app=$version; " "the reason"
	sweep && sweep
	holds "$(deck max get updates)" "lab-app .*$id failed on web1" "the table"
	lacks "$(deck max get updates | grep lab-tool)" failed "the table"
done
next_offer
ends_as committed "the rest"
same "$(versions lab-app lab-tool)" '1 1-13' "the versions"

say "a service that its package has stopped is started again"
list_only 1
on web1 apt-get -qqy install lab-dav >/dev/null </dev/null
on web1 systemctl start lab-dav
for version in 1-15 1-16; do
	list_only "1 index-$version"
	next_offer
	ends_as rolled-back "lab-dav $version"
	[ $version != 1-15 ] || holds "$said" 'lab-dav.service does not start' "the reason"
	on web1 systemctl -q is-active lab-dav || fail "the service does not run after the rollback from $version"
done
list_only "1 index-1-14"
next_offer
ends_as committed "a package that does not start its service"
on web1 systemctl -q is-active lab-dav || fail "the service does not run after the update"

say "a rollback that fails starts only the services that have their old version"
on web1 sh -ec 'dpkg -i /srv/archive/lab-cal_1.deb; systemctl start lab-cal' >/dev/null
list_only "1 index-1-14 index-20"
next_offer
ends_as held "a failure in another series"
list_only "1 index-20"
forget_files
on web1 dpkg -i /srv/archive/lab-cal_1.deb >/dev/null 2>&1
refused 1 "the rollback without the old version" deck max proposal reject "$id" --roll-back -m 'Try it anyway.'
same "$(on web1 systemctl is-active lab-dav)" failed "the service after a failed rollback"
same "$(on web1 systemctl is-active lab-cal)" active "the service that has its old version"
list_only "1 index-1-14 index-20"
deck max proposal reject "$id" --roll-back -m 'The old version is back in the archive.'
same "$(on web1 systemctl is-active lab-dav)" active "the service after the rollback"

say "nor does an update start a job, or a service that is barred, disabled, replaced, finished or idle"
list_only "1 index-1-14 index-1-17"
next_offer
on web1 systemctl -q enable --now barred-dav lab-idle lab-once lab-retired lab-replaced lab-task
on web1 sh -ec 'systemctl start lab-task.timer; systemctl stop lab-idle'
approve_reviewed "$id" web1 >/dev/null 2>&1 || true
holds "$(on web1 cat /var/log/dpkg.log)" 'installed lab-dav:all 1-17' "dpkg's log"
same "$(on web1 systemctl is-active lab-task)" inactive "the job that the package has stopped"
same "$(on web1 systemctl is-active barred-dav)" inactive "the barred service that the package has stopped"
same "$(on web1 systemctl is-active lab-once)" inactive "the service that has ended without being stopped"
same "$(on web1 systemctl is-active lab-retired)" inactive "the service that the package has disabled"
same "$(on web1 systemctl is-active lab-heir)" active "the service that has replaced another"
same "$(on web1 systemctl is-active lab-idle)" inactive "the service that did not run"

say "the review of a module names the service that may load it"
list_only 1
on web1 apt-get -qqy install lab-dav-module >/dev/null </dev/null
on web1 sh -ec 'sed -i s/sleep/lab-module/ /lib/systemd/system/barred-dav.service; systemctl daemon-reload; systemctl start barred-dav'
list_only "1 index-1-18"
view=$(preview 'package upgrade all offer=18' | sed -n 's/^show //p' | base64 -d)
holds "$view" 'fact related units="barred-dav.service lab-dav.service ' "the review of a module"
say "done"
