#!/bin/bash
# Guests come back from their backups: in place, as a copy, after their loss, and in drills, also across a crash of the node.
# shellcheck source=tests/lab/proxmox.sh
. "$(dirname -- "$0")/proxmox.sh" "$@"

all_hosts=(bastion "${nodes[@]}" store1)
guests=('100 bastion node1 lxc 1' '102 shop node2 lxc 1' '200 pbx node2 qemu-server 1')
checks+=(files drills vzdump proxmox-backup-jobs)
volumes=/srv/volumes/tank/102

config_of() { cat "$pve"/etc/nodes/node2/*/"$1.conf"; }
copies() { find "$pve/etc/nodes" -name '99*.conf' -printf '%f\n' | cut -d . -f 1; }
leftovers() { copies && on node2 find /srv/volumes /etc/pve/priv -name '99*'; }
has_copy() { [ -n "$(copies)" ]; }
copy_runs() { [ -e "$pve/running/$(copies)" ] && has_copy; }
in_shop() { on node2 sh -ec "cd /proc/$(<"$pve/running/102")/root; $1"; }
orders() { in_shop 'ls data' | xargs; }
row_of() { sweep && deck max get backups --csv | grep "drill of guest $1"; }
has_ended() { on node2 test ! -e /var/lib/opsdeck-drill/current; }
is_later_than() { (($(date +%s) > $1)); }

# A drill expects only the files from before the second in which the backup began.
back_up()
{
	until_true 10 "the next second" is_later_than "$(date +%s)"
	on node2 vzdump "$1" >/dev/null
	archive=$(on node2 sh -c "ls -d /srv/archives/*-$1-* | tail -n 1")
}

start_drill() { on node2 /usr/local/lib/opsdeck/opsdeck-drill request "$1" && sweep; }

ends_as() # GUEST PATTERN
{
	until_true 200 "the end of the drill" has_ended
	holds "$(row_of "$1")" "$2" "the drill ($(on node2 cat "/var/lib/opsdeck-drill/log$1"))"
	same "$(leftovers)" '' "what is left"
}

drill() { start_drill "$1" && ends_as "$@"; }

no_alarm()
{
	sweep
	lacks "$(deck max status | grep -v drills || true)" '99[0-9]{4}|jobs.cfg' "the findings"
}

crash_node()
{
	machine stop node2
	rm -f "$pve"/*.slow
	machine start node2
	until_true 90 "the guests run again" test -e "$pve/running/200"
	until_true 60 "node2" answers_ssh node2
	! copy_runs || fail "the copy has started at boot"
	sweep
}

prepare()
{
	cluster_up
	sed -i 's/^\tvmid .*//; s/^\tcompress/\tall 1\n&/' "$pve/etc/jobs.cfg"
	sed -i '/^$/d' "$pve/etc/jobs.cfg"
	on node2 sh -e <<-END
		mkdir -p $volumes/vm-102-disk-0.raw/etc/services $volumes/vm-102-disk-1.raw /srv/volumes/local/200/vm-200-disk-0.qcow2
		touch /srv/volumes/local/200/vm-200-disk-0.qcow2/agent $volumes/vm-102-disk-1.raw/first
		echo /etc/shop.conf >$volumes/vm-102-disk-0.raw/etc/services/shop.service
		echo good >$volumes/vm-102-disk-0.raw/etc/shop.conf
		pct set 102 --mp0 tank:102/vm-102-disk-1.raw,mp=/data,backup=1,size=8G
		qm set 200 --agent 1 --hostpci0 0000:01:00.0
		pct stop 102
		pct start 102
	END
	back_up 102
	back_up 200
	enrol_hosts
	hurry_checks
	approve "$(propose "{title: No window, reason: r, steps: [{reference: policy.yml, content: $(ops_git show main:policy.yml |
		sed "/^maintenance:/d; 1i maintenance: [$(LC_ALL=C date -d '3 days' +%a | tr '[:upper:]' '[:lower:]') 02:00-05:00]" |
		/usr/bin/python3 -c 'import json, sys; print(json.dumps(sys.stdin.read()))')}]}")" repo >/dev/null
	change committed . '{check: drills, do: enable, host: node2}'
}

restores()
{
	local jobs restore='{guest: 102, do: restore, host: node2}' restored
	jobs=$(<"$pve/etc/jobs.cfg")
	say "a restore in place keeps the replaced data, for a rollback and for a revert"
	in_shop 'rm data/first; touch data/second'
	change rolled-back 'has its old disks again' "$restore, {command: [/usr/bin/false], host: node2}"
	same "$(orders)" second "after the rollback"
	change committed 'replaced data stays in' "$restore"
	restored=$id
	same "$(orders)" first "after the restore"
	id=$(deck max proposal revert "$restored" | grep -Eo 'P-[0-9]+' | sed -n 1p)
	decide committed .
	same "$(orders)" second "after the revert"

	say "a backup that is cut off costs the guest nothing"
	back_up 102
	on node2 rm -r "$archive/mp0"
	local process
	process=$(<"$pve/running/102")
	change rolled-back 'unable to restore' "$restore"
	same "$(<"$pve/running/102") $(leftovers) $(<"$pve/etc/jobs.cfg")" "$process  $jobs" "the guest, the leftovers and the jobs"

	say "a copy has nothing of the original, and is in no job"
	change rolled-back 'is removed' '{guest: 200, do: copy, host: node2}, {command: [/usr/bin/false], host: node2}'
	same "$(leftovers) $(<"$pve/etc/jobs.cfg")" " $jobs" "the leftovers and the jobs"
	change committed 'the copy is guest 99' '{guest: 200, do: copy, host: node2}'
	holds "$(config_of "$(copies)" | xargs)" 'net0: [^ ]*link_down=1 .*onboot: 0' "the copy"
	lacks "$(config_of "$(copies)")" 'hostpci|BC:24:11:00:02:00' "the copy"
	holds "$(<"$pve/etc/jobs.cfg")" "exclude $(copies)\$" "the job"
	no_alarm
	holds "$(deck max get guests)" 'a copy of 200' "the guests"
	on node2 sh -c "qm destroy $(copies); rm /etc/pve/priv/opsdeck-copies/*"

	say "a guest that is gone comes back as it was"
	back_up 102
	on node2 sh -c 'pct stop 102; pct destroy 102'
	change committed 'restored local:backup' "$restore"
	same "$(orders)" second "the data"
	holds "$(config_of 102 | xargs)" 'BC:24:11:00:01:02.*onboot: 1' "the guest"
	lacks "$(config_of 102)" opsdeck "the guest"
}

drills()
{
	local jobs
	jobs=$(<"$pve/etc/jobs.cfg")
	say "good backups come back"
	back_up 102
	change committed . '{drill: 102, host: node2}'
	sweep
	ends_as 102 'restored in .* files, 1 service'
	drill 200 'restored in .* 1 file system'
	holds "$(deck max briefing)" 'drill of guest 102 \(shop\): restored' "the briefing"

	say "hollow ones do not"
	on node2 rm "$archive/mp0/second"
	drill 102 'failed on .* lacks 1 of the 1 file in /data'
	in_shop 'echo bad >etc/shop.conf'
	back_up 102
	in_shop 'echo good >etc/shop.conf'
	drill 102 'failed on .* shop.service does not run'
	on node2 rm -r "$archive/rootfs"
	drill 102 'failed on .* cannot be restored'
	back_up 102

	say "the node crashes during the restore, and while the copy runs"
	on node2 pct set 102 --hookscript local:snippets/hook --dev0 /dev/null --mp1 /srv,mp=/films
	back_up 102
	touch "$pve/restore.slow"
	start_drill 102
	until_true 60 "the restore" on node2 sh -c 'ls -d /srv/volumes/tank/99*/*-1.raw'
	no_alarm
	crash_node
	ends_as 102 'not testable: it was interrupted'
	touch "$pve/boot.slow"
	start_drill 102
	until_true 60 "the copy" copy_runs
	lacks "$(config_of "$(copies)")" '^(net|dev|hookscript|mp1)' "the copy"
	holds "$(<"$pve/etc/jobs.cfg")" "exclude .*$(copies)\$" "the job"
	echo "$jobs" >"$pve/etc/jobs.cfg"
	until_true 30 "a job that was written anew excludes the copy" grep -q "exclude .*$(copies)\$" "$pve/etc/jobs.cfg"
	no_alarm
	crash_node
	ends_as 102 'not testable: it was interrupted'
	same "$(<"$pve/etc/jobs.cfg")" "$jobs" "the jobs"

	say "a privileged container is drilled only on request"
	on node2 pct set 102 --unprivileged 0
	back_up 102
	drill 102 'privileged container is drilled only on request'
	change committed . '{drill: 102, host: node2}'
	sweep
	ends_as 102 '"restored in .* without /films'
}

prepare
restores
drills
