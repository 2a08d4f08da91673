#!/usr/bin/env bash
# "Verified" means that it works: a lock-out, a container that dies, a rolling reboot, and a correct change of sshd.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

all_hosts=(bastion node1 node2 store1) checks=(sshd sudoers containers quorum)
conf=/etc/ssh/sshd_config.d/01-ops.conf

fleet_yml()
{
	local h
	printf 'estate: lab\nsweep: {every: 10m}\nhosts:\n'
	for h in "${all_hosts[@]}"; do
		printf '  %s:\n    address: %s\n' "$h" "$("$lab" addr "$h")"
		case $h in
		node*) printf '    tags: [linux, cluster]\n' ;;
		store1) printf '    tags: [linux, containers]\n' ;;
		esac
	done
}
boundary_of() { printf 'may %s\n' "file write $conf" 'unit reload ssh.service' 'unit restart app.service'; }

prepare() # HOST
{
	on "$1" sh -e <<-'END'
		printf '%s\n' '#!/bin/sh' '/usr/sbin/shutdown -r +9' >/usr/local/sbin/patch-day
		printf '%s\n' '#!/bin/sh' 'echo AllowUsers max >/etc/ssh/sshd_config.d/01-ops.conf; systemctl reload ssh' >/usr/local/sbin/lock-again
		# It returns only when the shutdown has reached its job.
		printf '%s\n' '#!/bin/sh' 'systemctl reboot' \
			'until systemctl list-units --state=deactivating --full | grep opsdeck-host; do sleep 0.1; done' >/usr/local/sbin/reboot
		chmod 0755 /usr/local/sbin/patch-day /usr/local/sbin/lock-again /usr/local/sbin/reboot
		cd /etc/systemd/system
		printf '%s\n' '[Service]' Type=oneshot KillMode=process \
			'ExecStart=/usr/bin/podman run -d --name app localhost/lab/busybox:1 /bin/sh -c "sleep 8; exit 1"' >app.service
		# Like a guest that takes its time to stop, while sshd and corosync still run.
		printf '%s\n' '[Unit]' 'After=multi-user.target' '[Service]' RemainAfterExit=yes TimeoutStopSec=5m \
			ExecStart=/bin/true 'ExecStop=/bin/sh -c "until [ -e /run/go ]; do sleep 0.1; done"' >guest.service
		systemctl daemon-reload
		systemctl start guest.service
	END
}
prepare_hosts() { for h in node1 node2 store1; do prepare $h; done; }

sshd_change() # SETTING HOSTS
{
	cat <<-END
		steps:
		  - {file: $conf, hosts: [$2], content: "$1\n"}
		  - {unit: ssh.service, do: reload, hosts: [$2]}
	END
}

system_is() { [ "$(on "$1" systemctl is-system-running)" = "$2" ]; }
logins() { on "$1" journalctl -u ssh -o cat | grep -Ec '(Accepted .*|denied for user) opsdeck-'; }
logins_reach() { [ "$(logins "$1")" -ge "$2" ]; }
# The shutdown may end the connection before the server hears that the job is applied.
is_under_way() { [[ $(proposal_state "$id") =~ ^appl(ying|ied)$ ]]; }

# Let HOST finish its reboot, once the server has twice found it shutting down.
reboot_ends() # HOST OTHER
{
	until_true 30 "$1 shuts down" system_is "$1" stopping
	until_true 30 "the server waits for $1" logins_reach "$1" $(($(logins "$1") + 2))
	on "$1" touch /run/go
	until_true 30 "$1 is down" is_down "$1"
	on "$2" systemctl -q is-active multi-user.target corosync.service || fail "$2 is down with $1"
	! system_is "$2" stopping || fail "$2 shuts down while $1 is away"
	is_under_way || fail "$id is $(proposal_state "$id") while $1 is away"
	boot "$1"
}

estate_make
give_max_his_key

say "the reference follows an sshd fix"
start_change node1 <<<"$(sshd_change 'AllowTcpForwarding no' node1)
verify: [{check: sshd, host: node1, within: 0s}]"
ends committed
holds "$said" '[+]allowtcpforwarding no' "what has followed"
sweep
holds "$(finding node1 sshd)" '^ok' "sshd after the fix"

for login in opsdeck-read opsdeck-apply; do
	say "a lock-out of $login"
	start_change '2 hosts' <<<"$(sshd_change "DenyUsers $login" 'node1, node2')"
	ends rolled-back
	holds "$said" "new login on node1: as $login" "the reason"
	holds "$said" 'node2: not touched' "the second host"
done

say "a lock-out that the rollback does not end"
start_change '2 hosts as myself' <<<"$(sshd_change 'AllowUsers max' 'node1, node2')
rollback: [{command: [/usr/local/sbin/lock-again], host: node1, undoes: reload}]"
ends held
holds "$said" 'rollback failed: new login on node1' "the reason"
on node2 test ! -e $conf || fail "node2 was changed"
on node1 sh -ec "echo 'AllowTcpForwarding no' >$conf; systemctl reload ssh.service"
deck max proposal approve "$id" --keep -m "Reloaded by hand." >/dev/null

say "a container that dies after eight seconds"
holds "$(finding store1 containers)" '^ok' "the containers before"
start_change '2 hosts' <<END
steps: [{unit: app.service, do: restart, hosts: [store1, node2]}]
verify: [{check: containers, host: store1, within: 5s}]
END
ends rolled-back
holds "$said" 'app: exited with status 1' "the reason"
holds "$said" 'node2: not touched' "the second host"

say "a rolling reboot, which a script only schedules on the first node"
start_change '2 hosts as myself' <<END
steps: [{command: [/usr/local/sbin/patch-day], host: node1}, {command: [/usr/local/sbin/reboot], host: node2}]
verify: [{check: quorum, hosts: [node1, node2], stays: 2s}]
END
until_true 30 "the reboot is scheduled" on node1 test -e /run/systemd/shutdown/scheduled
until_true 60 "the server waits for it" logins_reach node1 $(($(logins node1) + 3))
! system_is node2 stopping || fail "node2 shuts down before node1 has rebooted"
on node1 systemctl reboot
reboot_ends node1 node2

say "the server crashes while it waits for the second node"
until_true 90 "node2 shuts down" system_is node2 stopping
# shellcheck disable=SC2016 # the host's shell expands it
until_true 30 "the step has ended" on node2 sh -c 'grep -qx applied /var/lib/opsdeck-host/jobs/"$1"-*/log' sh "$id"
on bastion systemctl kill --kill-whom=main --signal=KILL opsdeck.service
until_true 30 "the server is back" server_answers
reboot_ends node2 node1
until_true 90 "the new server commits" proposal_is "$id" committed
ends committed
say "verify: as it should be"
