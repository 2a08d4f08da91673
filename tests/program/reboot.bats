#!/usr/bin/env bats
# What happens around a reboot. The steps are stand-ins; tests/lab/test_proxmox_nodes.sh has the real ones.

load ../tools/case.sh

setup()
{
	start_case

	opsdeck=$build/tests/tools/moved_clock
	export TZ=UTC
	set_clock 12:00
	# An ops repo cannot override these types, and the real ones would change this machine.
	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" .
	mkdir "$tmp/a" "$tmp/b"
	mkfifo "$tmp/hold"
	for type in reboot package; do sed '/^include:/d; /^destructive:/d' "$src/steps/$type.yml" >steps/$type.yml; done
	echo "do_apply() { cat $tmp/hold; }" >steps/reboot.sh
	printf '%s\n' "do_apply() { echo new >$tmp/version; }" "do_undo() { echo old >$tmp/version; }" >steps/package.sh
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	echo "{estate: e, hosts: {a: {transport: local, scratch_dir: $tmp/a}, b: {transport: local, scratch_dir: $tmp/b}}}" >fleet.yml
	cat >policy.yml <<-END
		rules: [{name: lunch, hours: [12:30-12:50], action: forbid}]
		limits: [{name: by day, window: [11:00-13:00, 14:00-18:00]}]
	END
	git add -A && git commit -qm "an estate"
}

set_clock() { echo $(($(date -d "${day:=$(date +%F)} $1" +%s) - $(date +%s))) >"$tmp/clock"; }
has_ended() { "$opsdeck" sweep >/dev/null && git log -1 | grep "Proposal: $id" >/dev/null; }

# come_back_at TIME [STEP]: stop the server while the bastion reboots. $said is what the next server makes of the change.
come_back_at()
{
	id=$(propose "{title: t, reason: r, steps: [{reboot: if-needed, host: a}, ${2:+$2,} {file: $tmp/b/f, host: b, content: x}]}")
	approve "$id" '2 hosts' >/dev/null 2>&1 &
	exec 5>"$tmp/hold"
	kill "$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')"
	wait $! || true
	exec 5>&-
	set_clock "$1"
	wait_for has_ended
	said=$("$opsdeck" proposal show "$id")
}

# with_step TYPE: run the standard input with the functions of a real step.
with_step() { sh -efc "is_node() { true; }; fact() { echo \"\$*\"; }; . $src/steps/$1.sh; running_backup() { :; }; $(cat)"; }

@test "a check with the role resolver must be ok after a reboot" {
	mkdir -p checks/adguard
	printf '%s\n' 'title: t' 'about: a' 'applies: everywhere' 'roles: [resolver]' 'facts: .' 'ok: .' \
		"rules: [{when: 'false', state: warn, say: .}]" 'commands: {x: {argv: [/bin/echo, x], read: lines}}' >checks/adguard/check.yml
	git add -A && git commit -qm "a resolver"
	sweep
	review "$(propose '{title: t, reason: r, steps: [{reboot: now, host: b}]}')"
	has "$view" 'adguard must be ok'
}

@test "the server goes on after its own reboot" {
	come_back_at 12:10
	is "$(cat "$tmp/b/f")" x
}

@test "it does not go on outside the policy's window" {
	come_back_at 13:10
	has "$said" "allowed only during"
}

@test "it does not go on in forbidden hours" {
	come_back_at 12:40
	has "$said" lunch
}

@test "it does not go on after two hours" {
	come_back_at 14:10
	has "$said" "stopped before the next wave"
}

@test "it does not go on without the approver's secret" {
	mkdir -p "$tmp/.config/opsdeck"
	echo 'mail: [echo, hunter2]' >"$tmp/.config/opsdeck/secrets.yml"
	come_back_at 12:10 '{secret: mail, do: fetch, host: b}'
	has "$said" "need the approver's session"
}

@test "only an operator downgrades a host that has rebooted" {
	ln -sf /dev/null "$tmp/hold"
	id=$(propose '{title: t, reason: r, steps: [{package: all, do: upgrade, host: a}, {reboot: if-needed, host: a}],
		verify: [{command: [/usr/bin/false], host: a}]}')
	has "$(approve "$id" a 2>&1 || true)" "NOT ROLLED BACK"
	is "$(cat "$tmp/version")" new
	has "$("$opsdeck" briefing)" "1 change failed"
	"$opsdeck" proposal reject "$id" -m "It was better before." --roll-back
	is "$(cat "$tmp/version")" old
}

# reboot_after EVENTS: begin a job on a node with three votes, run these commands, and print the guests that
# the reboot would start again.
reboot_after()
{
	install /dev/stdin "$tmp/corosync-quorumtool" <<<$'#!/bin/sh\necho "Total votes:      $total"'
	install /dev/stdin "$tmp/corosync-qnetd-tool" <<<$'#!/bin/sh\necho Cluster lab; printf "Node ID %s\n" $clients'
	PATH=$tmp:$PATH with_step reboot <<-END
		export total=3 clients='1 2' now=0
		for name in need_root need_idle_node qm sleep refuse; do eval "\$name() { true; }"; done
		systemctl() { false; }
		among() { false; }
		state=\$(do_state)
		old() { echo "\$state" | sed -n "s/^\$1 //p"; }
		pct() { [ -z "\$is_restarting" ] && echo 103 running; }
		copying_task() { echo "\$task"; }
		read_clock() { now=\$((now + 100000)); }
		refuse() { echo "\$1" >&2; exit 1; }
		$1
		await_safe_moment
		echo "\$guests"
	END
}

@test "a host does not reboot if a vote was lost during its upgrade or a backup" {
	for events in total=2 clients=1 'task=vzdump; sleep() { total=2 task=; }'; do
		refused 1 vote-missing reboot_after "$events"
	done
}

@test "a reboot waits for the services that an upgrade has restarted" {
	is "$(reboot_after 'total=0; sleep() { total=3; }')" 103
	is "$(reboot_after 'is_restarting=1; sleep() { is_restarting=; }')" 103
}

@test "a reboot waits for a snapshot, but an upgrade does not" {
	echo 'UPID:pve1:00000010:00000020:6B37C000:vzdelsnapshot:101:root@pam: 0' >"$tmp/active"
	sed "s#/var/log/pve/tasks#$tmp#; s#/usr/bin/pveversion#/bin/sh#" "$src/steps/node.sh" >"$tmp/node.sh"
	said=$(with_step reboot <<<". $tmp/node.sh; identify() { identity=16:32:x; }; need_idle_node; find_obstacle; echo \$obstacle")
	has "$said" "task-still-running task=vzdelsnapshot"
}

@test "a reboot waits for the tasks of a backup server" {
	sed "s#/var/log/proxmox-backup/tasks#$tmp#" "$src/steps/node.sh" >"$tmp/node.sh"
	obstacle() { with_step reboot <<<". $tmp/node.sh; identify() { identity=16:32:x; }; has_lost_vote() { false; }; find_obstacle; echo \$obstacle"; }
	printf 'UPID:pbs:%s:00000020:00000001:6B37C000:%s\n' 00000010 'termproxy::root@pam:' 00000011 'syncjob:died:root@pam:' \
		00000010 'verify:store:root@pam: 6B37C001 OK' >"$tmp/active"
	is "$(obstacle)" ""
	printf '%s\n' 'UPID:pbs:00000010:00000020:00000002:6B37C000:backup:store\x3avm-100:pve@pbs!token:' >>"$tmp/active"
	has "$(obstacle)" "task-still-running task=backup"
}

@test "the daemons of Proxmox that run tasks are reloaded, not restarted" {
	is "$(with_step services <<<'refuse_barred_unit() { true; }; remedy proxmox-backup.service; remedy proxmox-backup-proxy.service; remedy pvescheduler.service' | xargs)" \
		'reload reload reload'
}

@test "the review of a reboot says what high availability does with the guests" {
	sed "s#/etc/pve/ha#$tmp#; s#/etc/pve#$tmp#" "$src/steps/reboot.sh" >"$tmp/reboot.sh"
	shown() { echo "ha: shutdown_policy=$1" >"$tmp/datacenter.cfg" && with_step reboot <<<". $tmp/reboot.sh; show_guests"; }
	lacks "$(shown migrate)" ha-migrates
	echo 'vm: 100' >"$tmp/resources.cfg"
	has "$(shown migrate)" ha-migrates
	has "$(shown failover)" ha-fails-over
	is "$(shown conditional | xargs)" 'guests-restart onboot-guests'
}

@test "an upgrade that removes sudo can lock people out" {
	said=$(
		with_step package <<-'END'
			for name in list_fact show_extent show_revert show_side_effects not_kept not_offered not_cached; do eval "$name() { true; }"; done
			old() { echo "$state"; }
			names_access() { [ "$1" = sudo ]; }
			show_access() { echo "access $state"; }
			verb=upgrade
			for state in 'sudo 1 2' 'sudo 1 -'; do do_show; done
		END
	)
	is "$(grep ^access <<<"$said")" "access sudo 1 -"
}

@test "only a package with its old version counts as rolled back" {
	said=$(
		with_step package <<-'END'
			old() { printf '%s\n' 'back 1 2' 'stuck 1 2' 'added - 2'; }
			installed() { case $1 in back) echo 1 ;; stuck) echo 2 ;; *) echo - ;; esac; }
			rolled_back
		END
	)
	is "$said" back
}

@test "after a failed rollback, no service is said to run the old version" {
	echo app.service >"$tmp/restarted"
	settle() # INSTALLED_VERSION
	{
		with_step package <<-END
			dir=$tmp
			old() { echo 'app 1 2'; }
			installed() { echo $1; }
			for name in systemctl control_alone stopped_services; do eval "\$name() { :; }"; done
			for name in booted_since_save stays_stopped grep; do eval "\$name() { false; }"; done
			do_settle
		END
	}
	is "$(settle 1)" 'runs-old-version unit=app.service'
	is "$(settle 2)" 'service-restarted unit=app.service'
}

@test "a disk that needs a passphrase is recognized, by the step and the check alike" {
	function_of() { sed -n "s|/etc/|$tmp/|g; s|/sys/module/zfs|$tmp|; s|/sys/block|$tmp|; s|/dev/mapper|$tmp|; /^boot_passphrase/,/^}/p" "$src/$1"; }
	without_wording() { function_of "$1" | sed -E 's/^(\s*)(echo "|fact ).*/\1report/'; }
	facts() { PATH=$tmp:$PATH sh -efuc "fact() { echo \"\$*\"; }; $(function_of steps/reboot.sh); boot_passphrase"; }
	ask() { facts | sed 's/^disk-passphrase disk=//' | xargs; }
	program() { printf '#!/bin/sh\n%s\n' "$2" | install /dev/stdin "$tmp/$1"; }
	is "$(without_wording checks/updates/passphrase.sh)" "$(without_wording steps/reboot.sh)"
	printf '%s\n' '# old /dev/a' 'bare /dev/a' ' root UUID=1 none luks' 'dash /dev/a - luks' 'file /dev/a /key luks' \
		'tpm /dev/a none tpm2-device=auto' 'pin /dev/a - tpm2-device=auto,tpm2-pin=yes' 'usb /dev/a none luks,noauto' \
		'cached /dev/a group keyscript=decrypt_keyctl' >"$tmp/crypttab"
	program zfs "printf 'prompt\tunavailable\nfile:///key\tavailable\n'"
	command -v clevis || is "$(ask)" "bare root dash pin cached"
	for name in clevis clevis-luks-list findfs; do program $name 'echo 1: tang'; done
	program zfs "printf 'prompt\tavailable\n'"
	is "$(ask)" zfs-passphrase

	step='a disk that no crypttab names'
	program zfs true
	mkdir -p "$tmp/dm-0/dm"
	echo CRYPT-LUKS2-0123-root >"$tmp/dm-0/dm/uuid"
	echo root >"$tmp/dm-0/dm/name"
	touch "$tmp/root"
	is "$(ask)" ''
	rm "$tmp/crypttab"
	is "$(facts)" 'disk-not-in-crypttab disk=root'
	step='the disk of the host, seen from a container'
	rm "$tmp/root"
	is "$(ask)" ''
}

@test "a kernel needs room on each EFI partition that gets a copy" {
	program() { printf '#!/bin/sh\n%s\n' "$2" | install /dev/stdin "$tmp/$1"; }
	sed "s#/boot#$tmp&#g; s# /efi # #; s#/etc/kernel#$tmp#" "$src"/steps/package{_kernels,}.sh >"$tmp/package.sh"
	room()
	{
		PATH=$tmp:$PATH object=all sh -efuc "fact() { echo \"\$*\"; }; refuse() { fact \"\$@\"; exit 3; }; . $tmp/package.sh; apt() { true; }
			need_boot_room 'linux-image-6.1.0-9-amd64 - 6.1.9'"
	}
	mkdir -p "$tmp/boot/efi/loader/entries"
	head -c 2M /dev/urandom >"$tmp/boot/vmlinuz-6.1.0-8-amd64"
	# shellcheck disable=SC2016 # code for the stand-in
	program df 'case $2 in */efi) echo esp 9 8 1024 ;; *) echo boot 99999 0 99999 ;; esac'
	step='GRUB keeps no kernel there'
	room
	step=systemd-boot
	touch "$tmp/boot/efi/loader/entries/debian.conf"
	refused 3 "/boot/efi free=1 " room
	step=proxmox-boot-tool
	rm -r "$tmp/boot/efi"
	printf '%s\n' 0A1B-2C3D 4E5F-6A7B >"$tmp/proxmox-boot-uuids"
	# shellcheck disable=SC2016 # code for the stand-in
	program fsck.fat 'echo "      4096 bytes per cluster"; echo "$2: 20 files, $(cat "${0%/*}/${2##*/}")/130811 clusters"'
	echo 60000 | tee "$tmp/0A1B-2C3D" >"$tmp/4E5F-6A7B"
	room
	echo 130500 >"$tmp/4E5F-6A7B"
	refused 3 "efi-partition uuid=4E5F-6A7B free=1 " room
}
