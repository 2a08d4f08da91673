#!/usr/bin/env bats
# Hosts and the Proxmox guests that they are. opsdeck-guests and the step type guest run on a directory that stands for
# /etc/pve, with configurations and logs as Proxmox VE 8.4 writes them. pvesh and pct are stand-ins.

load ../tools/case.sh

web_mac=bc:24:11:00:00:01
other_mac=bc:24:11:00:00:02

# container NODE VMID NAME MAC: create a running container.
container()
{
	printf '%s\n' "hostname: $3" 'memory: 512' 'mp0: /tank/films,mp=/films' \
		"net0: name=eth0,bridge=vmbr0,hwaddr=${4^^},ip=10.0.0.$2/24,type=veth" 'onboot: 1' \
		"rootfs: tank:$2/vm-$2-disk-0.raw,size=102M" '' '[before]' 'rootfs: tank:disk' 'snaptime: 900' 'net0: name=eth0,hwaddr=BC:24:11:00:00:99' \
		>"$tmp/$1/etc/pve/lxc/$2.conf"
	echo running >"$tmp/$1/$2.status"
}

# back_up NODE VMID NAME: log a backup of two hours ago.
back_up()
{
	local log=$tmp/$1/var/log/vzdump/lxc-$2.log
	printf '2026-12-30 22:35:32 INFO: %s\n' "Starting Backup of VM $2 (lxc)" "CT Name: $3" \
		"including mount point rootfs ('/') in backup" "excluding bind mount point mp0 ('/films') from backup (not a volume)" \
		"creating Proxmox Backup Server archive 'ct/$2/2026-12-30T22:35:32Z'" "Finished Backup of VM $2 (00:00:49)" >"$log"
	touch -d '2 hours ago' "$log"
}

# has_mac HOST MAC: let a host report this address, and data on two mounts.
has_mac()
{
	printf 'type=data\nname=%s\npaths=%s\nmounts=%s\nfiles=9\nsearched=1\noldest=1700000000\n\n' shop /srv/shop / films /films /films
	printf 'type=host\nguest=lxc\nmacs=%s\n' "$2"
} >"$tmp/$1/backup-coverage.data.out"

list_containers() # NODE
{
	local file id
	for file in "$tmp/$1"/etc/pve/lxc/*.conf; do
		[ -e "$file" ] || continue
		id=$(basename "$file" .conf)
		echo "{\"vmid\": $id, \"name\": \"$(field hostname: <"$file")\", \"status\": \"$(<"$tmp/$1/$id.status")\"}"
	done | paste -sd ,
}

read_configs() # NODE
{
	local paths="s#/(etc|var|proc)/#$tmp/$1/\1/#g; s#/usr/local/lib/opsdeck/#$tmp/#"
	# The child without rights must reach its file, and the stand-ins.
	chmod 711 "$tmp"
	sed -E "$paths" "$src/src/host/unprivileged/guests.pl" | install -m 644 /dev/stdin "$tmp/unprivileged-guests.pl"
	cat "$src"/src/host/{guests/common,without_rights,guests/records,guests/main}.pl | sed -E "$paths" | perl
}

# Let the nodes answer. The second sweep gives the hosts' checks what the first has learned from the nodes.
look()
{
	local node out
	for node in pve1 pve2 far; do
		out=$tmp/$node/proxmox-guests
		read_configs $node >"$out.configs.out"
		echo "[$(list_containers $node)]" >"$out.containers.out"
		echo '[]' >"$out.machines.out"
		grep -r onboot: "$tmp/$node/etc/pve/lxc/" >"$out.onboot.out" || true
	done
	sweep
	sweep
}

down() { for host; do echo "no route to $host" >"$tmp/$host/unreachable"; done; }
stop() { echo stopped >"$tmp/$1/$2.status"; }
migrate() { mv "$tmp/$1/etc/pve/lxc/$3.conf" "$tmp/$2/etc/pve/lxc/" && mv "$tmp/$1/$3.status" "$tmp/$2/"; }
confirm() { must_commit "$(propose "{confirm: guests, ${1:-}}")" repo && sweep; }
table() { "$opsdeck" get "$1" | tr -s '| ' ' '; }
coverage() { table backups | grep " $1 ${2:-shop} "; }
problems() { "$opsdeck" status | tr -s ' ' | grep -E '^\w+ \S+ (unreachable|warn|crit) '; }
steps() { propose "{title: t, reason: r, runbook: proxmox-guests, steps: [$1], ${2:-}}"; }

# menu HOST [ACTION...]: print the screen after p on that host.
menu()
{
	printf '%s\n' "wait-for operator" 'key /' "type $1" 'key enter' 'key p' "${@:2}" "save-screen $tmp/screen" >"$tmp/script"
	"$opsdeck" --script "$tmp/script" --size 120x30 && cat "$tmp/screen"
}

gets_nothing() # HOST
{
	local seen
	seen=$(coverage "$1" && table fleet | grep " $1 " && menu "$1")
	lacks "$seen" "in PBS"
	lacks "$seen" "$1 2h"
	lacks "$(tr -s " " <<<"$seen")" "start $1, which is CT"
}

make_node() # NAME CLUSTER
{
	mkdir -p "$tmp/$1"/{etc/pve,var/log/{vzdump,pve/tasks}} "$tmp/$2/$1/lxc"
	ln -s "$tmp/$2" "$tmp/$1/etc/pve/nodes"
	ln -s "nodes/$1/lxc" "$tmp/$1/etc/pve/lxc"
	echo "$2" >"$tmp/$1/etc/pve/pve-root-ca.pem"
	printf 'pbs: vault\n\tserver 198.51.100.9\n' >"$tmp/$1/etc/pve/storage.cfg"
	printf '{\n"nodename": "%s",\n"cluster": { "name": "homelab", "version": 3 }\n}\n' "$1" >"$tmp/$1/etc/pve/.members"
}

# Steps run only on the local host, but the cockpit takes a script only if all hosts are replayed.
make_pve1_local()
{
	sed -i "/pve1:/s#replay, replay: [^,]*#local, scratch_dir: $tmp/box#" fleet.yml
	commit_and_accept
}

forbidden() # REASON STEP [KEYS]
{
	review "$(steps "${@:2}" | tee "$tmp/id")"
	refused 3 "$1" approve_reviewed "$(<"$tmp/id")" pve1
}

# On a local pve1, the check reads the same files as a replay would.
make_data()
{
	export OPSDECK_DATADIR=$tmp/share
	mkdir -p "$tmp/share/checks"
	ln -s "$src"/{runbooks,themes,data} "$tmp/share/"
	cp -r "$src/steps" "$tmp/share/"
	cp -r "$src"/checks/{reachable,backup-coverage,proxmox-guests,pbs-backups,unbound,qnetd} "$tmp/share/checks/"
	chmod -R u+w "$tmp"/share/{steps,checks}
	awk -v out="$tmp/pve1/proxmox-guests" '/^  [a-z]+:$/ { name = $1; sub(":", "", name) } /^    (sudo|present):/ { next }
		/^    argv:/ { $0 = "    argv: [/bin/cat, " out "." name ".out]" } 1' \
		"$src/checks/proxmox-guests/check.yml" >"$tmp/share/checks/proxmox-guests/check.yml"
	sed -i "/need_root/d; s#/etc/pve#$tmp/pve1&#g; s#tool=pct#PATH=$tmp:\$PATH &#" "$tmp"/share/steps/guest*.sh
	echo 'do_apply() { false; }' >"$tmp/share/steps/reboot.sh"
	install /dev/stdin "$tmp/pct" <<-END
		#!/bin/sh
		case \$1 in
		status) echo "status: \$(cat $tmp/pve1/\$2.status)" ;;
		config) cat $tmp/pve1/etc/pve/lxc/\$2.conf ;;
		start) echo running >$tmp/pve1/\$2.status ;;
		shutdown) echo 'container did not stop' >&2 && exit 255 ;;
		snapshot) printf '\\n[%s]\\n#%s\\nsnaptime: 1000\\n' "\$3" "\$5" >>$tmp/pve1/etc/pve/lxc/\$2.conf ;;
		delsnapshot) sed -i "/^.\$3]/,/^snaptime/d" $tmp/pve1/etc/pve/lxc/\$2.conf ;;
		esac
	END
	printf '#!/bin/sh\ncat %s\n' "$tmp/feature" | install /dev/stdin "$tmp/pvesh"
	echo '{"hasFeature":1}' >"$tmp/feature"
}

constant_check() # NAME VIEW METRIC
{
	mkdir -p "checks/$1"
	echo "{title: t, about: a, applies: {tags: [proxmox]}, view: $2, commands: {a: {argv: [/bin/echo, a], read: lines}},
  facts: '{}', rules: [{when: 'false', state: warn, say: '\"bad\"'}], ok: '\"fine\"', metrics: [$3]}" >"checks/$1/check.yml"
}

add_host() # NAME KEYS
{
	mkdir -p "$tmp/$1"
	echo "  $1: {transport: replay, replay: $tmp/$1, $2}" >>fleet.yml
}

setup()
{
	start_case
	export OPSDECK_STATE=$tmp/state
	mkdir "$tmp/state" "$tmp/box"
	make_data
	make_node pve1 home
	make_node pve2 home
	make_node far away
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	echo 'rules: [{name: all, action: approve}]' >policy.yml
	echo '{confirm_after: 1s, group_wait: 1s, group_every: 0s, briefing: never}' >notify.yml
	echo "channels: {log: {type: program, run: [/usr/bin/tee, -a, $tmp/sent]}}" >"$tmp/state/serve.yml"
	printf '%s\n' 'estate: guests' 'sweep: {every: 1d}' hosts: >fleet.yml
	add_host pve1 'tags: [proxmox]'
	mkdir boundary
	echo 'may guest start * mac=*' >boundary/pve1
	add_host pve2 'tags: [proxmox]'
	add_host far 'tags: [proxmox]'
	add_host web 'tags: [linux]'
	add_host evil 'tags: [linux]'
	git add -A
	git commit -qm guests
	container pve1 101 web $web_mac
	back_up pve1 101 web
	has_mac web $web_mac
	has_mac evil bc:24:11:00:00:99
}

@test "a backup server on the node or in one of its guests is not elsewhere" {
	mkdir -p "$tmp/bin" "$tmp/pve1/proc/net"
	printf '%s\n' '#!/bin/sh' 'echo 192.0.2.1' | install /dev/stdin "$tmp/bin/hostname"
	# shellcheck disable=SC2016 # code for the stand-in
	printf '%s\n' '#!/bin/sh' 'case $3 in alias) echo 10.0.0.102 STREAM ;; *.lan) echo 192.0.2.9 STREAM ;; esac' | install /dev/stdin "$tmp/bin/getent"
	echo "192.0.2.7        0x1         0x2         $other_mac     *        vmbr0" >"$tmp/pve1/proc/net/arp"
	container pve1 102 pbs $other_mac
	container pve2 103 neighbour bc:24:11:00:00:03
	is_elsewhere() # TYPE SERVER
	{
		printf 'dir: local\n\tpath /srv\n\n%s: vault\n\tserver %s\n\npbs: old\n\tdisable\n\tserver ::1\n' "$@" >"$tmp/pve1/etc/pve/storage.cfg"
		PATH=$tmp/bin:$PATH read_configs pve1 | grep -c ^elsewhere=1 || true
	}
	for step in 127.0.0.1 ::1 192.0.2.1 pve1.lan PBS.lan 10.0.0.102 alias 192.0.2.7 unresolved; do is "$(is_elsewhere pbs $step)" 0; done
	for step in 192.0.2.9 far.lan 10.0.0.103; do is "$(is_elsewhere pbs $step)" 1; done
	step="no such storage, and a file server"
	is "$(is_elsewhere nfs far.lan)" 0
	sed -i "s,Proxmox Backup Server archive .*,vzdump archive '/mnt/pve/vault/dump/a.tar'," "$tmp/pve1/var/log/vzdump/lxc-101.log"
	is "$(is_elsewhere nfs far.lan) $(is_elsewhere nfs 192.0.2.7)" '1 0'
}

@test "a match counts once it is confirmed, and survives a migration" {
	cp -r --no-preserve=mode "$src/checks/proxmox-nodes" "$tmp/share/checks/"
	look
	has "$(table tree)" "CT 101 web not confirmed"
	gets_nothing web
	menu web 'key c' 'wait-for web is CT 101 (web) on pve1'
	must_commit P-1 repo
	sweep
	has "$(coverage web)" "in PBS with the whole guest"
	has "$(coverage web films)" "leaves out this mount"
	has "$(table fleet)" "web 2h"
	has "$(menu web 'key esc' 'resize 200x60')" "last 2h"

	migrate pve1 pve2 101
	look
	has "$(table tree | grep -A1 pve2)" "CT 101 web 2h"
	is "$(table guests | grep -c 101)" 1
	has "$(coverage web)" "in PBS"

	step="a dead node is one finding, even if its last answer was an error"
	echo 255 | tee "$tmp"/pve2/proxmox-guests.{configs,containers,machines}.rc
	look
	down pve2 web
	echo '[{"type": "node", "name": "pve2", "online": 0}]' >"$tmp/pve1/proxmox-nodes.cluster.out"
	look
	has "$("$opsdeck" status pve1)" "pve2: offline"
	has "$(table fleet)" "ok pve1"
	lacks "$(table fleet)" "offline"
	is "$(problems | wc -l)" 1
	has "$(problems)" "down with 1 host behind it"
	wait_for grep -qF "pve2 and 1 host behind it" "$tmp/sent"

	step="a node of the same name in another cluster keeps its alarm"
	cp "$tmp"/{pve1,far}/proxmox-nodes.cluster.out
	look
	has "$(problems)" "far proxmox-nodes"

	step="another node takes over"
	migrate pve2 pve1 101
	rm "$tmp/web/unreachable"
	look
	has "$(table tree | grep -A1 pve1)" "CT 101 web 2h"
}

@test "a stopped guest is one finding, and p starts it" {
	look
	confirm
	stop pve1 101
	down web
	look
	is "$(problems | wc -l)" 1
	has "$(problems)" "CT 101 on pve1: stopped"
	wait_for grep -qF "CT 101 on pve1: stopped" "$tmp/sent"
	lacks "$(cat "$tmp/sent")" proxmox-guests
	has "$(menu web)" "which is CT 101 on pve1"
	menu web 'key t' 'wait-for P-2'
	make_pve1_local
	review P-2
	has "$view" "mac=$web_mac"
	must_commit P-2
	is "$(cat "$tmp/pve1/101.status")" running

	step="a guest that is no host keeps its alarm"
	stop pve1 101
	container pve1 102 cache $other_mac
	stop pve1 102
	look
	has "$(problems)" "102 cache: stopped"
}

@test "a clone of the same name, and the same number in another cluster, are other guests" {
	rm "$tmp"/pve1/var/log/vzdump/*
	container pve1 102 web $other_mac
	back_up pve1 102 web
	container far 101 web bc:24:11:00:00:03
	back_up far 101 web
	stop pve1 102
	stop far 101
	look
	confirm
	has "$(cat fleet.yml)" "/101/$web_mac"
	down web
	look
	gets_nothing web

	step="the host is now the clone"
	rm "$tmp/web/unreachable"
	back_up pve1 101 web
	has_mac web bc:24:11:00:00:04
	look
	has "$(table tree)" "no longer has the MAC address"
	gets_nothing web
}

@test "a copy with the same MAC address suspends the match" {
	look
	confirm
	container far 101 web $web_mac
	look
	has "$(table tree)" "several guests have its MAC address"
	gets_nothing web
	refused 2 "several guests" propose '{confirm: guests, host: web}'

	step="only the copy is left"
	rm "$tmp/pve1/etc/pve/lxc/101.conf"
	stop far 101
	down web
	look
	gets_nothing web
}

@test "a reused number inherits neither backups nor steps" {
	look
	confirm
	container pve1 101 web bc:24:11:00:00:03
	has_mac web bc:24:11:00:00:03
	look
	confirm 'host: web'
	gets_nothing web

	make_pve1_local
	stop pve1 101
	id=$(steps '{guest: 101, do: start, host: pve1}')
	review "$id"
	container pve1 101 web $other_mac
	stop pve1 101
	approve_reviewed "$id" pve1 || true
	is "$(proposal_state "$id")" outdated
	id=$(steps "{guest: 101, do: start, mac: '$web_mac', host: pve1}")
	has "$("$opsdeck" proposal review "$id" 2>&1)" "another guest has this number"
}

@test "a number that was reused before the first look inherits no backup" {
	printf 'UPID:pve1:00000A1B:000C3D4E:%08X:vzdestroy:101:root@pam: 0 OK\n' "$(date +%s)" >"$tmp/pve1/var/log/pve/tasks/index"
	container pve1 102 evil bc:24:11:00:00:99
	back_up pve1 102 former
	look
	confirm
	gets_nothing web
	gets_nothing evil
}

@test "a host that claims another's MAC address gains nothing" {
	has_mac evil $web_mac
	look
	refused 2 "another host claims" propose '{confirm: guests, host: evil}'

	step="a guest that is no host"
	container pve1 102 vault $other_mac
	back_up pve1 102 vault
	has_mac evil $other_mac
	look
	confirm
	lacks "$(cat fleet.yml)" /102/
	has "$(menu evil)" "CT 102 (vault) on pve1"
	gets_nothing evil

	step="a confirmed match stays"
	has_mac evil $web_mac
	look
	gets_nothing evil
	has "$(coverage web)" "in PBS"
}

@test "a backup that fails its verification does not count" {
	add_host pbs 'tags: [pbs-client], params: {pbs_repository: main, pbs_password_file: /none}'
	git commit -qam pbs
	echo "[{\"backup-type\": \"ct\", \"backup-id\": \"101\", \"backup-time\": $(date +%s), \"size\": 9000,
		\"verification\": {\"state\": \"failed\"}}]" >"$tmp/pbs/pbs-backups.snapshots.out"
	look
	confirm
	gets_nothing web

	step="a virtual machine with the same number is another guest"
	sed -i 's/"ct"/"vm"/' "$tmp/pbs/pbs-backups.snapshots.out"
	look
	has "$(coverage web)" "in PBS"
	lacks "$(table backups | grep vm/101)" web
}

@test "a backup does not count if the node's tasks cannot show a replacement" {
	task() { printf 'UPID:pve1:00000A1B:000C3D4E:%08X:%s:root@pam: %08X OK\n' "$(date -d "$1" +%s)" "$2" "$(date -d "$1" +%s)"; }
	tasks=$tmp/pve1/var/log/pve/tasks
	task '3 hours ago' vzstart:101 >"$tasks/index.1"
	lacks "$(read_configs pve1)" untracked
	task '1 hour ago' vzmigrate:101 >"$tasks/index"
	has "$(read_configs pve1)" untracked
	rm "$tasks/index"
	task '1 hour ago' vzstart:101 >"$tasks/index.1"
	look
	confirm
	gets_nothing web
}

@test "a number that was reused on another node inherits no backup, even with the same MAC address" {
	look
	confirm
	migrate pve1 pve2 101
	printf 'UPID:pve2:00000A1B:000C3D4E:%08X:vzcreate:101:root@pam: 0 OK\n' "$(date +%s)" >"$tmp/pve2/var/log/pve/tasks/index"
	look
	gets_nothing web
}

@test "a backup is not whole beside a .pxarexclude, or after an exclude-path is removed" {
	sed -i /^mp0/d "$tmp/pve1/etc/pve/lxc/101.conf"
	sed -i '/^name=shop/a excludes=/srv/.pxarexclude' "$tmp/web/backup-coverage.data.out"
	make_pve1_local
	look
	confirm
	has "$(coverage web)" "may leave it out: see /srv/.pxarexclude"
	review "$(steps '{guest: 101, do: shutdown, host: pve1}')"
	has "$view" "which leaves out some data"

	has_mac web $web_mac
	echo 'exclude-path: /srv' >"$tmp/pve1/etc/vzdump.conf"
	look
	rm "$tmp/pve1/etc/vzdump.conf"
	look
	has "$(coverage web)" "leaves out a disk or path"
}

@test "a review names the guest's own backup, and what goes down" {
	add_host dns 'address: 10.0.0.102, tags: [unbound, qnetd]'
	add_host inner 'behind: web'
	echo 'limits: [{name: saved, fresh_backup: 1d}]' >>policy.yml
	sweep
	make_pve1_local
	container pve1 102 resolver $other_mac
	sed -i /onboot/d "$tmp/pve1/etc/pve/lxc/102.conf"
	look
	confirm 'host: web'
	review "$(steps '{reboot: now, host: pve1}')"
	has "$view" "going down on pve1: web, CT 102 (resolver), probably dns"
	lacks "$view" "not set to start at boot"
	has "$view" "LAST RESOLVER goes down: dns"
	has "$view" "LOSES THE VOTE of: dns"
	has "$view" "loses its route to: inner"
	review "$(steps "{command: [$tmp/reboot], host: pve1}")"
	has "$view" "not set to start at boot: CT 102 (resolver)"

	review "$(steps '{guest: 102, do: set, cores: 2, host: pve1}')"
	has "$view" "guest 102 on pve1: in no known backup"
	has "$view" "cannot be approved"
	lacks "$view" "going down"

	id=$(steps '{guest: 101, do: shutdown, host: pve1}')
	review "$id"
	has "$view" "in a backup of the guest, under 3h old, which leaves out some data"
	lacks "$view" RESOLVER

	step="a shutdown that times out"
	said=$(approve_reviewed "$id" pve1 2>&1) || true
	has "$said" "may still be stopping"
	lacks "$said" "runs again"
}

@test "a node is not rebooted unattended if its guest needs a passphrase" {
	cp -r "$src/checks/updates" "$tmp/share/checks/"
	chmod -R u+w "$tmp/share/checks"
	sweep
	make_pve1_local
	look
	id=$(steps '{reboot: now, host: pve1}')
	lacks "$("$opsdeck" proposal review "$id" --json)" "passphrase at boot"
	printf '%s\n' '0 upgraded, 0 newly installed' 'Attended the encrypted disk root needs a passphrase at boot' >"$tmp/web/updates.apt.out"
	sweep
	is "$("$opsdeck" proposal review "$id" --json | json_field unschedulable)" "web needs a passphrase at boot"

	step='without apt'
	rm "$tmp/web/updates.apt.out"
	echo 'bash 5.2-1 -> 5.2-2' >"$tmp/web/updates.pacman.out"
	echo 'the encrypted disk root needs a passphrase at boot' >"$tmp/web/updates.boot.out"
	sweep
	is "$("$opsdeck" proposal review "$id" --json | json_field unschedulable)" "web needs a passphrase at boot"
}

@test "a node's votes and backups are not those of its guests" {
	constant_check quorum quorum '{name: spare, unit: count, value: "1"}'
	sed -i 's/view:/roles: [voter], &/' checks/quorum/check.yml
	constant_check vzdump backups '{name: age, unit: seconds, value: "60"}'
	echo 'limits: [{name: saved, fresh_backup: 1d}]' >>policy.yml
	container pve1 102 cache $other_mac
	sweep
	make_pve1_local
	look
	forbidden "backups of pve1" '{guest: 102, do: set, cores: 2, host: pve1}'
	lacks "$view" "quorum margin"
	forbidden "backups of pve1" '{command: [/bin/true], host: pve1}'
	review "$(steps '{reboot: now, host: pve1}')"
	has "$view" "quorum margin"
	lacks "$view" "cannot be approved"
}

@test "a step that would stop the bastion is refused" {
	sweep
	make_pve1_local
	container pve1 100 deck "$(cat /sys/class/net/lo/address)"
	look
	for words in shutdown reboot 'migrate, to: pve2' 'set, onboot: 0' 'set, memory: 16' 'rollback, name: before' \
		'restore, from: "rootfs=tank:disk"'; do
		forbidden "is the bastion" "{guest: 100, do: $words, host: pve1}"
	done
	for words in "pct, stop, '100'" "pct, shutdown, --timeout, '9', '100'" "lxc-stop, -n, '100'" 'pvenode, stopall' \
		'pvesh, create, /nodes/pve1/lxc/100/status/stop' "ha-manager, set, 'ct:100', --state=stopped" \
		"pct, shut, '100'" "pct, ro, '100', before" "pct, set, '100', --onboot, '0'" "pct, set, '100', -onb=no" \
		"pct, set, '100', --delete, onboot" "pct, set, '100', --mem, '16'" "pct, exec, '100', --, poweroff" 'pvenode, stopa' \
		'systemctl, stop, pve-container@100.service' 'systemctl, restart, pve-guests'; do
		forbidden "is the bastion" "{command: [$tmp/$words], host: pve1}"
	done
	review "$(steps "{command: [$tmp/pct, stop, '1000'], host: pve1}, {command: [$tmp/pct, status, '100'], host: pve1},
		{command: [$tmp/pct, set, '100', --onboot, '1', --memory, '2048'], host: pve1}")"
	lacks "$view" "is the bastion"
	forbidden "is the bastion" '{command: [/bin/true], host: pve1}' 'rollback: [{guest: 100, do: shutdown, host: pve1}]'
	forbidden "migrate it" "{command: [$tmp/poweroff], host: pve1}"
	review "$(steps '{guest: 100, do: set, cores: 2, host: pve1}')"
	lacks "$view" "cannot be approved"
	review "$(steps '{reboot: now, host: pve1}')"
	has "$view" "THE BASTION"

	sed -i /onboot/d "$tmp/pve1/etc/pve/lxc/100.conf"
	look
	forbidden "onboot: 1" '{reboot: if-needed, host: pve1}'
}

# Confirm the guest of web, and let it have snapshots.
prepare_snapshots()
{
	config=$tmp/pve1/etc/pve/lxc/101.conf runner=$tmp/state/runner/pve1
	sed -i /^mp0/d "$config"
	echo 'zfspool: tank' >"$tmp/pve1/etc/pve/storage.cfg"
	look
	confirm
	make_pve1_local
}

review_says() { has "$("$opsdeck" proposal review "$(steps "$2")" 2>&1)" "$1"; } # TEXT STEP

expire() # NAME
{
	kinds=$runner/steps sh "$runner/opsdeck-host" -C "$runner" phase expire guest discard 101 "name=$1" || true
}

@test "only an own snapshot of a change that has succeeded expires" {
	prepare_snapshots
	id=$(steps '{guest: web, do: snapshot}, {command: [/bin/false], host: pve1}')
	has "$(approve "$id" pve1 2>&1)" "to go back to it"
	must_commit "$(steps '{guest: web, do: snapshot}, {command: [/bin/true], host: pve1}')" pve1
	read -r failed name < <(grep -o 'opsdeck-P[^]]*' "$config" | xargs)
	records=$runner/etc/pve/priv/opsdeck-snapshots
	expire "$name"
	has "$(<"$config")" "[$name]"
	sed -i '2s/.*/1/' "$records"/*
	expire "$failed"
	has "$(<"$config")" "[$failed]"

	step="another snapshot has the same name"
	cp "$config" "$records/101.$name" "$tmp/"
	for edit in 's/^snaptime: 1000/snaptime: 1001/' '/^#/d' '1i lock: backup'; do
		sed -i "$edit" "$config"
		expire "$name"
		has "$(<"$config")" "[$name]"
		cp "$tmp/101.conf" "$config"
		cp "$tmp/101.$name" "$records/"
	done

	step="it is due"
	expire "$name"
	lacks "$(<"$config")" "[$name]"
	review_says "first remove $failed" '{guest: web, do: rollback, name: before}'
}

@test "a rollback names the settings that go back, but not the identity that Proxmox VE 9 has added" {
	prepare_snapshots
	sed -i '1i meta: rtime=1799433600000,uid=abcdefghijklmnopqrst' "$config"
	review "$(steps '{guest: web, do: rollback, name: before}')"
	has "$(tr -s ' \n' ' ' <<<"$view")" "hostname memory"
	lacks "$view" meta
}

@test "a review refuses a snapshot or a rollback that cannot work" {
	prepare_snapshots
	review_says "remove it in Proxmox" '{guest: web, do: discard, name: before}'
	review_says "reserves the name" '{guest: web, do: snapshot, name: vzdump}'
	review_says "it has before" '{guest: web, do: rollback}'
	refused 2 "before all other steps" steps '{guest: web, do: start}, {guest: web, do: snapshot}'
	forbidden "its own approval" '{command: [/bin/true], host: pve1}' 'rollback: [{guest: web, do: rollback, name: before}]'
	printf '#!/bin/sh\necho disk@before; echo disk@__replicate_101-0_1__; echo disk@hourly\n' | install /dev/stdin "$tmp/zfs"
	review_says "first remove disk@hourly" '{guest: web, do: rollback, name: before}'
	echo '{"hasFeature":0}' >"$tmp/feature"
	review_says "storage has no snapshots" '{guest: web, do: snapshot}'
	sed -i '1i mp0: /tank/films,mp=/media=cdrom' "$config"
	review_says "device (mp0)" '{guest: web, do: snapshot, name: other}'
	sed -i '1i lock: backup' "$config"
	review_says "pct unlock 101" '{guest: web, do: snapshot, name: now}'
}

@test "a step for a host never reaches another guest" {
	container pve1 102 web $other_mac
	has_mac evil $other_mac
	prepare_snapshots
	refused 2 "not a host with a confirmed guest" steps '{guest: evil, do: snapshot}'

	step="the guest is replaced while the job runs"
	id=$(steps "{command: [/bin/cp, -b, ${config/101.conf/102.conf}, $config], host: pve1}, {guest: web, do: snapshot, name: now}")
	has "$(approve "$id" pve1 2>&1)" "another has taken its number"
	mv "$config~" "$config"

	step="a restored copy appears after the review"
	look
	id=$(steps '{guest: web, do: rollback, name: before}')
	review "$id"
	container pve2 103 web $web_mac
	look
	refused 3 "may be another guest" approve_reviewed "$id" pve1
}

@test "a step for a host is refused once the host is a clone" {
	container pve1 102 web $other_mac
	prepare_snapshots
	id=$(steps '{guest: web, do: rollback, name: before}')
	has_mac web $other_mac
	look
	review "$id"
	has "$view" "may be another guest"

	step="the new match is confirmed"
	confirm 'host: web'
	review "$id"
	refused 3 "may be another guest" approve_reviewed "$id" pve1
}

@test "no command goes back to a snapshot or removes one in passing" {
	prepare_snapshots
	path=/nodes/pve1/lxc/101/snapshot/before harmless='{command: [/bin/true], host: pve1}'
	forbidden "its own approval" "$harmless" "rollback: [{command: [$tmp/pvesh, create, $path/rollback], host: pve1}]"
	for words in "pvesh, cr, $path/rollback/" "pvesh, del, $path" "pct, dels, '101', before"; do
		forbidden "is destructive" "$harmless" "verify: [{command: [$tmp/$words], host: pve1}]"
	done
}

@test "a failure does not remove a snapshot" {
	prepare_snapshots
	approve "$(steps '{guest: web, do: snapshot}, {command: [/bin/false], host: pve1}')" pve1 || true
	discard="{guest: web, do: discard, name: $(grep -o 'opsdeck-P[^]]*' "$config")}"
	forbidden "a failure must not" '{command: [/bin/false], host: pve1}' "rollback: [$discard]"
	review_says "has not succeeded" "$discard"
}

@test "a rollback step never belongs to a snapshot" {
	prepare_snapshots
	both='{guest: web, do: snapshot}, {command: [/bin/true], host: pve1}'
	refused 2 "undoes no step" steps "$both" 'rollback: [{command: [/bin/true], host: pve1, undoes: snapshot}]'
	steps "$both" 'rollback: [{command: [/bin/true], host: pve1}]'
}

@test "a review names the changed guests that get no snapshot" {
	container pve1 102 web $other_mac
	sed -i /^mp0/d "$tmp/pve1/etc/pve/lxc/102.conf"
	has_mac evil $other_mac
	prepare_snapshots
	confirm 'host: evil'
	review_says "no snapshot is taken first of: web" '{guest: evil, do: snapshot}, {guest: web, do: set, cores: 2}'
	review "$(steps '{guest: web, do: snapshot}, {guest: web, do: set, cores: 2}')"
	lacks "$view" "no snapshot is taken"
	lacks "$view" "NOT THAT HOST"
	review_says "CT 102 is called web, but is NOT THAT HOST" '{guest: 102, do: set, cores: 2, host: pve1}'
	sed -i -E "/  web:/s#replay, replay: [^,]*#local, scratch_dir: $tmp/box#; /  web:/s/linux//" fleet.yml
	commit_and_accept
	review_says "no snapshot is taken first of: web" '{guest: evil, do: snapshot}, {command: [/bin/true], host: web}'
}

@test "the rest of a partial change takes its snapshots again" {
	echo "  box: {transport: local, scratch_dir: $tmp/box}" >>fleet.yml
	git commit -qam box
	prepare_snapshots
	id=$(steps '{guest: web, do: snapshot}, {command: [/bin/true], host: box}, {command: [/bin/false], host: pve1}')
	review "$id"
	approve_reviewed "$id" "$(sed -n 's/.*by typing .\(.*\). (.*/\1/p' <<<"$view")" || true
	is "$(proposal_state "$id")" partial
	review "P-$((${id#P-} + 1))"
	has "$view" "1. pve1: guest snapshot 101"
}

is_being_kept() { [ "$(readlink "$runner"/var/jobs/"$1"-*-1/verdict)" = keep ]; }
has_ended() { [[ $(proposal_state "$1") =~ committed|held ]]; }

@test "a snapshot's time starts only when a restart can no longer fail its change" {
	prepare_snapshots
	# With a pipe in place of the record, the runner waits just before it writes the expiry.
	install /dev/stdin "$tmp/block" <<-END
		#!/bin/sh
		set -- $runner/etc/pve/priv/opsdeck-snapshots/*
		mkfifo $tmp/record && ln -sf $tmp/record "\$1"
	END
	id=$(steps "{guest: web, do: snapshot}, {command: [$tmp/block], host: pve1}" 'verify: [{command: [/bin/true], host: pve1}]')
	approve "$id" pve1 3>&- &
	wait_for is_being_kept "$id"
	kill -9 "$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')"
	rm "$tmp/record"
	wait $! || true
	sweep
	wait_for has_ended "$id"
	is "$(proposal_state "$id")" committed
	test -s "$tmp/record"
}

@test "p offers a backup, a job and a larger disk for the right guest" {
	cp -r --no-preserve=mode "$src"/checks/{disk,proxmox-backup-jobs} "$tmp/share/checks/"
	printf '%s\n' Filesystem '/dev/loop0 ext4 1000 990 10 99% /' | tee "$tmp"/{web,evil}/disk.df.out
	printf '%s\n' Filesystem '/dev/loop0 ext4 1000 10 990 1% /' | tee "$tmp"/{web,evil}/disk.inodes.out
	container pve1 102 vault $other_mac
	container far 102 vault bc:24:11:00:00:03
	has_mac evil $other_mac
	echo '[]' >"$tmp/pve2/proxmox-backup-jobs.jobs.out"
	echo '[{"name": "vault", "type": "lxc", "vmid": 102}]' >"$tmp/pve2/proxmox-backup-jobs.uncovered.out"
	look
	confirm
	lacks "$(menu evil)" resize
	lacks "$(menu evil)" "which is CT"
	has "$(menu web | tr -s ' ')" "backup web, which is CT 101"
	menu web 'key z' 'wait-for resize guest 101 on pve1'
	has "$(menu pve2 | tr -s ' ')" "schedule guest 102 on pve1"
}

@test "the bastion is not switched off from within" {
	sed -i "/  web:/s#replay, replay: .*#local, scratch_dir: $tmp/box}#" fleet.yml
	git commit -qam local
	container pve1 100 deck "$(cat /sys/class/net/lo/address)"
	look
	review "$(steps "{command: [$tmp/poweroff], host: web}")"
	has "$view" "is the bastion"
}

@test "a review says what a match is, whatever the proposer says" {
	container pve1 102 vault $other_mac
	has_mac evil $other_mac
	look
	review "$(propose '{confirm: guests, host: evil, reason: evil is CT 102 (evil) on pve1.}')"
	has "$view" "DOUBTFUL MATCH: evil is CT 102 (vault) on pve1"

	identity=$(read_configs pve1 | sed -n 's/^cluster=//p')/101/$web_mac
	content=$(sed "s#far: {#&guest: '$identity', #; s#pve2: {#&guest: a/1/0, #; s/$/\\\\n/" fleet.yml | tr -d '\n')
	review "$(steps "{reference: fleet.yml, content: \"$content\"}")"
	has "$view" "DOUBTFUL MATCH: far is CT 101 (web) on pve1"
	has "$view" "DOUBTFUL MATCH: pve2 is a guest that no node has"
}

@test "a foreign node cannot take over a confirmed host" {
	add_host dns 'address: 10.0.0.102'
	git commit -qam dns
	container pve1 102 dns $other_mac
	look
	confirm
	container far 103 copy $other_mac
	container far 102 dns bc:24:11:00:00:03
	look
	refused 2 "several guests" propose '{confirm: guests, host: dns}'
	rm "$tmp/pve1/etc/pve/lxc/102.conf"
	look
	refused 2 "name a host" propose '{confirm: guests}'
}

# votes NODE OWN_ID DEVICE_VOTES [OTHER_ID]: let corosync on a node of a cluster of two report its members.
votes()
{
	local total=$(($# - 2 + $3)) link=${4:+connected}
	printf '%s\n' "Nodes: $(($# - 2))" "Quorate: $([ $total -ge 2 ] && echo Yes || echo No)" 'Expected votes: 3' "Total votes: $total" \
		'Quorum: 2' "0x$2 1 A,V,NMW 10.0.0.$2 (local)" ${4:+"0x$4 1 A,V,NMW 10.0.0.$4"} "0x0 $3 Qdevice" >"$tmp/$1/quorum.quorumtool.out"
	printf 'nodelist.node.%s = %s\n' '0.name (str)' a '0.nodeid (u32)' 1 '1.name (str)' b '1.nodeid (u32)' 2 >"$tmp/$1/quorum.nodes.out"
	printf '%s\n' "Local node ID $2," 'LINK ID 0' "nodeid: $((3 - $2)): ${link:-disconnected}" >"$tmp/$1/corosync-links.links.out"
}

# Let pve1 and pve2 run corosync. web is their quorum device, and misses pve2.
add_corosync()
{
	cp -r --no-preserve=mode "$src"/checks/{quorum,corosync-links} "$tmp/share/checks/"
	sed -i 's/\[proxmox/&, cluster/; /web:/s/linux/qnetd/' fleet.yml
	sed -i s/homelab/other/ "$tmp/far/etc/pve/.members"
	git commit -qam cluster
	printf '%s\n' 'Cluster "homelab":' '    Node ID 1:' 'Configured node list: 1, 2' 'Membership node list: 1' 'Vote: ACK (ACK)' \
		>"$tmp/web/qnetd.list.out"
	printf 'Connected %s: 1\n' clients clusters >"$tmp/web/qnetd.status.out"
	votes pve1 1 1 2
	votes pve2 2 1 1
	votes far 2 1 1
}

@test "a dead node's vote gets no message of its own" {
	add_corosync
	look
	down pve2
	look
	votes pve1 1 1
	look
	stop pve1 101
	look
	wait_for grep -qF "101 web: stopped" "$tmp/sent"
	lacks "$(<"$tmp/sent")" "of 3 votes"
	lacks "$(<"$tmp/sent")" "no link"
}

@test "a node that dies during its checks is still one finding" {
	add_corosync
	container pve2 102 evil $other_mac
	has_mac evil $other_mac
	look
	confirm
	rm "$tmp"/pve2/*.out
	sweep
	sweep
	has "$(table findings | grep 'pve2 quorum')" unknown
	votes pve1 1 1
	down pve2 evil
	look
	is "$(problems | cut -d ' ' -f 1)" pve2
}

@test "the cluster's checks do not repeat that a node is dead" {
	add_corosync
	votes pve1 1 1
	look
	down far
	look
	is "$(problems | grep -cE '^(pve1|web) ')" 3
	down pve2
	look
	is "$(problems | cut -d ' ' -f 1 | sort | xargs)" "far pve2"
	votes pve1 1 0
	look
	has "$(problems)" "NO QUORUM"
}

@test "a node behind its own guest is one finding with it" {
	sed -i 's/pve1: {/&behind: web, /' fleet.yml
	git commit -qam router
	look
	confirm
	down pve1 web
	look
	is "$(problems | wc -l)" 1
	has "$(problems)" "down with 1 host behind it"
}

@test "opsdeck-guests knows what a backup leaves out, and prints no secret" {
	has "$(read_configs pve1)" "mounts=/"
	echo '#exclude-path: PATHLIST' >"$tmp/pve1/etc/vzdump.conf"
	lacks "$(read_configs pve1)" partial
	printf 'vzdump: nightly\n\texclude-path /srv\n' >"$tmp/pve1/etc/pve/jobs.cfg"
	has "$(read_configs pve1)" partial=1

	step="a virtual machine"
	rm "$tmp/home/pve1/lxc/101.conf"
	config=$tmp/home/pve1/qemu-server/200.conf log=$tmp/pve1/var/log/vzdump/qemu-200.log
	install -Dm 644 /dev/stdin "$config" <<-END
		#name: SECRET
		cipassword: SECRET
		ide2: local:200/vm-200-cloudinit.qcow2,media=cdrom
		ipconfig0: gw=10.0.0.1,ip=10.0.0.200/24
		meta: creation-qemu=7.2.22,ctime=1798669509
		name: pbx
		net0: virtio=BC:24:11:76:ED:47,bridge=vmbr0
		scsi0: local:200/vm-200-disk-0.qcow2,size=52429K

		[PENDING]
		net1: virtio=BC:24:11:76:ED:48,bridge=vmbr0
	END
	printf '2026-12-30 22:35:32 INFO: %s\n' 'VM Name: pbx' "include disk 'scsi0' 'local:200/vm-200-disk-0.qcow2' 52429K" \
		"creating vzdump archive '/var/lib/vz/dump/a.vma'" 'Finished Backup of VM 200 (00:00:49)' >"$log"
	is "$(read_configs pve1 | grep -Ev '^(cluster|saved)=' | xargs)" \
		'by=vzdump created=1798669509 here=1 id=200 ips=10.0.0.200 kind=VM macs=bc:24:11:76:ed:47 name=pbx saved_name=pbx whole=1'

	step="a disk that is newer than the backup"
	sed -i '1a scsi1: local:200/vm-200-disk-1.qcow2,size=1G' "$config"
	has "$(read_configs pve1)" partial=1
}

@test "a cluster stays the same when Proxmox renews the certificate of its authority" {
	enrol() { sed "s#/etc/pve#$tmp/pve1&#g; \$a remember_cluster" "$src/src/host/install.sh" | sh; }
	before=$(read_configs pve1 | field cluster=)
	mkdir -p "$tmp/pve1/etc/pve/priv"
	enrol
	echo renewed >"$tmp/pve1/etc/pve/pve-root-ca.pem"
	is "$(read_configs pve1 | field cluster=)" "$before"
	enrol
	is "$(read_configs pve1 | field cluster=)" "$before"
}

@test "opsdeck-guests reads no link, pipe or endless log" {
	log=$tmp/pve1/var/log/vzdump/lxc-101.log
	last=$(tail -n 1 "$log")
	sed -i '$d' "$log"
	truncate -s 1G "$log"
	printf '\n%s\n' "$last" >>"$log"
	has "$(ulimit -v 200000 && read_configs pve1)" saved=

	mkfifo "$tmp/pve1/var/log/pve/tasks/index"
	mv "$log" "$tmp/other"
	ln -s "$tmp/other" "$log"
	lacks "$(read_configs pve1)" saved=
}

@test "a node that is not enrolled again keeps its alarms" {
	cp "$src/checks/proxmox-guests/check.yml" "$tmp/share/checks/proxmox-guests/"
	cp -r --no-preserve=mode "$src/checks/proxmox-nodes" "$tmp/share/checks/"
	stop pve1 101
	look
	for command in "$tmp"/pve1/proxmox-{guests.configs,nodes.cluster}; do
		: >"$command.out"
		echo 1 >"$command.rc"
		echo 'sudo: a password is required' >"$command.err"
	done
	sweep
	has "$(problems)" "101 web: stopped"
}
