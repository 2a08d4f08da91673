# shellcheck shell=bash disable=SC2034
# A Proxmox VE cluster; see README.md. Sourced in place of common.sh. A story sets `checks`, and perhaps `guests`, and
# then calls cluster_up and enrol_hosts. services.sh has the functions that make changes.
#   node1, node2  have root logins with a shared authorized_keys, and no sudo
#   store1        is the quorum device
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/services.sh" "$@"

export OPSDECK_LAB_MORE_HOSTS=web2
nodes=(node1 node2)
all_hosts=(bastion "${nodes[@]}" store1 web1)
checks=(quorum qnetd proxmox-guests proxmox-nodes backup-coverage)
# NUMBER NAME NODE TYPE ONBOOT. A guest is a real host if all_hosts has its name; any other only has a state.
guests=('100 bastion node1 lxc 1' '101 web1 node2 lxc 1' '102 web2 node2 lxc 0' '200 pbx node2 qemu-server 0')

ssh_config_of_max()
{
	printf 'Host %s\n' "${all_hosts[@]:1}"
	printf 'Host %s\n  User root\n' "${nodes[*]}"
}

# ---- what clients see

answers_ssh() { ssh -n -F "$ssh_config" -o BatchMode=yes -o ConnectTimeout=3 "max@$1" true 2>/dev/null; } # HOST
has_votes() { on "$1" corosync-quorumtool -s | grep -E "^Total votes: +$2\$" >/dev/null; }                 # NODE COUNT

cluster_is_whole()
{
	local node
	for node in "${nodes[@]}"; do
		has_votes "$node" 3 && on "$node" test -w /etc/pve || return
	done
}

# ---- the machine below the hosts

# machine VERB WORD...: let the supervisor run machine_VERB, and wait for that. The stand-ins have the same function.
machine()
{
	local reply=reply.$BASHPID.$RANDOM
	echo "$reply $*" >"$pve/requests"
	until_true 60 "the answer to: $*" test -s "$pve/$reply"
	return "$(<"$pve/$reply")"
}

machine_start() { "$lab" start "$1"; } # HOST

machine_shutdown() # HOST: begin a clean shutdown.
{
	until_true 60 "systemd on $1" on "$1" systemctl show --property=Version
	on "$1" bash -c 'kill -s RTMIN+4 1' || true
}

machine_stop() # HOST: pull the plug. A node takes its guests with it.
{
	local config id
	"$lab" down --now "$1"
	for config in "$pve"/etc/nodes/*/{lxc,qemu-server}/*.conf; do
		id=$(basename "$config" .conf)
		[[ $config = */nodes/$1/* || $(cat "$pve/hosts/$id" 2>/dev/null) = "$1" ]] || continue
		[ ! -e "$pve/hosts/$id" ] || "$lab" down --now "$(<"$pve/hosts/$id")"
		rm -f "$pve/running/$id"
	done
}

# Clean up after a host that has shut itself down, and start it again if that was a reboot.
tend_host() # HOST
{
	local dir=$pve/../hosts/$1 pid
	read -r pid _ 2>/dev/null <"$dir/pid" && [ ! -e "/proc/$pid/exe" ] || return 0
	if grep -aq '^Rebooting' "$dir/console.log"; then
		"$lab" down --now "$1"
		machine_start "$1"
	else
		machine_stop "$1"
	fi
}

supervise()
{
	local words host
	set +e
	while [ -p "$pve/requests" ] && [ -e /proc/$$ ]; do
		for host in "${all_hosts[@]}"; do tend_host "$host"; done
		if read -r -t 0 -u 3 && read -ra words -u 3; then
			("machine_${words[1]}" "${words[@]:2}") 3>&-
			echo $? >"$pve/${words[0]}"
		else
			sleep 0.2
		fi
	done 3<>"$pve/requests"
}

clean_up()
{
	[ -n "${supervisor:-}" ] || return 0
	rm "$pve/requests"
	wait "$supervisor"
}

# ---- the cluster

# The nodes see the lab's directory as /run/lab. Each has its own .members, and its own target for the links.
make_shared_files()
{
	local node
	mkdir -p "$pve"/{running,hosts,etc/priv}
	mkfifo "$pve/requests"
	cp -r "$lab_dir/pve" "$pve/bin"
	cp "$lab_dir"/pve/*.cfg "$pve/etc/"
	echo 'keyboard: en-us' >"$pve/etc/datacenter.cfg"
	echo 'user:root@pam:1:0::::::' >"$pve/etc/user.cfg"
	echo "$pve" >"$pve/etc/pve-root-ca.pem"
	ln -s /var/lib/pve-cluster/local local/lxc local/qemu-server "$pve/etc/"
	for node in "${nodes[@]}"; do
		mkdir -p "$pve/etc/nodes/$node"/{lxc,qemu-server}
		touch "$pve/$node.members" "$pve/etc/.members"
		printf -- '--bind=%s\n' "${pve%/*}:/run/lab:norbind" "$pve/etc:/etc/pve" \
			"$pve/$node.members:/etc/pve/.members" >"$pve/../$node.options"
	done
}

add_guest() # NUMBER NAME NODE TYPE ONBOOT: a running guest.
{
	local mac=bc:24:11:00:0${1:0:1}:${1:1:2} address=dhcp
	if [[ " ${all_hosts[*]} " = *" $2 "* ]]; then
		mac=$(on "$2" cat /sys/class/net/host0/address) address=$("$lab" addr "$2")/24
		echo "$2" >"$pve/hosts/$1"
	fi
	if [ "$4" = lxc ]; then
		printf '%s\n' 'arch: amd64' "hostname: $2" 'memory: 512' \
			"net0: name=eth0,bridge=vmbr0,hwaddr=${mac^^},ip=$address,type=veth" "onboot: $5" 'ostype: debian' \
			"rootfs: tank:$1/vm-$1-disk-0.raw,size=8G" 'swap: 512' 'unprivileged: 1'
	else
		printf '%s\n' 'memory: 512' "name: $2" "net0: virtio=${mac^^},bridge=vmbr0" "onboot: $5" \
			"scsi0: local:$1/vm-$1-disk-0.qcow2,size=8G"
	fi | sed "/^memory:/a meta: ctime=1700000000,rtime=1700000000000,uid=abcdefghijklmnopq$(tr 0-9 q-z <<<"$1")" \
		>"$pve/etc/nodes/$3/$4/$1.conf"
	echo "1$1" >"$pve/running/$1"
}

make_node() # NODE
{
	on "$1" sh -e <<-'END'
		{ userdel -r opsdeck-read; userdel -r opsdeck-apply; } 2>/dev/null
		rm -r /usr/bin/sudo /etc/sudoers*
		mkdir -p /root/.ssh /var/lib/pve-cluster /var/lib/vz/dump /var/log/vzdump /var/log/pve/tasks
		ln -s "/etc/pve/nodes/$(hostname)" /var/lib/pve-cluster/local
		ln -s /etc/pve/priv/authorized_keys /root/.ssh/
		cp /home/max/.ssh/authorized_keys /etc/pve/priv/
		echo 'PermitRootLogin prohibit-password' >/etc/ssh/sshd_config.d/05-root.conf

		sed -i 's/    /  /g; s/^  cluster_name: .*/&\n  config_version: 3/' /etc/corosync/corosync.conf
		cp /etc/corosync/corosync.conf /etc/pve/
		chgrp -R www-data /etc/pve
		find /etc/pve -type f -exec chmod 640 {} + -o -type d -exec chmod 2755 {} + -exec setfacl -dm o::- {} +
		chmod -R go= /etc/pve/priv

		for program in sbin/pct sbin/qm sbin/pvesm bin/pvesh bin/pvecm bin/pvenode bin/pveversion bin/vzdump bin/pmxcfs; do
			install /run/lab/pve/bin/main "/usr/$program"
		done
		cp /run/lab/pve/bin/*.service /etc/systemd/system/
		systemctl -q enable --now pve-cluster.service pve-guests.service
		systemctl restart ssh.service
	END
}

cluster_up()
{
	local guest node
	if [ -n "${OPSDECK_LAB:-}" ]; then "$lab" clean; else lab_take; fi
	[ "$(id -u)" = 0 ] || skip "hosts need root"
	pve=$("$lab" dir)/pve
	make_shared_files
	lab_up
	# shellcheck disable=SC2086 # a list of words
	for guest in "${guests[@]}"; do add_guest $guest; done
	supervise </dev/null 8>&- &
	supervisor=$!
	for node in "${nodes[@]}"; do make_node "$node"; done
	on node1 corosync-cfgtool -R >/dev/null
	until_true 60 "all three votes" cluster_is_whole
}

# Confirm which guest each host is, as an operator does after the enrolment.
confirm_guests()
{
	sweep
	id=$(propose '{confirm: guests}')
	decide committed
	sweep
}

# Shorten the times for which checks must stay ok after a change, and for which guests may stay away.
hurry_checks()
{
	on bastion sh -ec 'cd /usr/local/share/opsdeck/checks
		sed -i "s/stays: [0-9]*s/stays: 1s/" */check.yml
		sed -i "s/within: 5m/within: 45s/" proxmox-guests/check.yml
		systemctl restart opsdeck.service'
	until_true 60 "the server" server_answers
}

# look_at STEPS [MORE-YAML]: propose them as $id, in place of the last. $view has the review or its refusal, on one line.
look_at()
{
	[ -z "${looked_at:-}" ] || deck max proposal withdraw "$looked_at" -m Seen. >/dev/null 2>&1 || true
	id=$(propose "{title: A change, reason: To be verified., runbook: quorum, steps: [$1], ${2:-}}")
	looked_at=$id
	view=$(deck max proposal review "$id" 2>&1 </dev/null | tr -s ' \n' ' ') || true
}

# Review $id, and set $shown and $typed to what its approval needs.
prepare_approval()
{
	local answer
	answer=$(deck max proposal review "$id" --json </dev/null)
	shown=$(json_field review_hash <<<"$answer") typed=$(json_field confirm <<<"$answer")
}
