#!/usr/bin/env bash
# The type reboot: two cluster nodes that take 20 s to shut down keep their quorum, and a service that stays away stops
# the change.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"

host_keys() { [[ $1 != node* ]] || echo 'tags: [linux, cluster]'; }
boundary_of() { printf 'may %s\n' 'reboot * *' 'file * /etc/motd'; }
prepare_hosts()
{
	for h in node1 node2; do
		on $h sh -e <<-'END'
			printf '%s\n' '[Unit]' After=multi-user.target '[Service]' RemainAfterExit=yes TimeoutStopSec=5m \
				ExecStart=/bin/true 'ExecStop=/bin/sleep 20' >/run/systemd/system/guest.service
			systemctl start guest.service
			touch /run/not-rebooted
		END
	done
}
was_rebooted() { on "$1" test ! -e /run/not-rebooted; }
lost_quorum() { on "$1" journalctl -u corosync -o cat --since "@$2" | grep -c 'non-primary component' || true; }

all_hosts=(bastion node1 node2 store1) checks=(quorum units) host=node1
estate_make
keep_logins

say "if-needed, where nothing asks for it, and an earlier reboot was stopped"
on node1 touch -d '1 hour ago' /run/opsdeck-reboot
change committed 'reboot: if-needed'
holds "$said" 'not rebooted' "the record"
holds "$view" 'NO WAY BACK: it is not undone' "the review"
on bastion systemctl -q disable opsdeck.service
host=bastion refuses 'enable opsdeck.service first' 'reboot: now'
refused 2 "a step after the reboot" propose_steps 'reboot: now' 'file: /etc/motd, content: x'
holds "$said" 'step 2 would run while node1 reboots' "the reason"

say "both nodes, one of them with a file that must survive it, and with a backup that must end first"
on node1 sh -ec 'cp /bin/sleep /srv/restic; systemd-run -q -u backup -p Type=exec /srv/restic infinity'
on node2 touch /run/reboot-required
since=$(date +%s)
start_change '2 hosts' <<<'steps: [{file: /etc/motd, content: new, host: node1}, {reboot: now, host: node1}, {reboot: if-needed, host: node2}]'
holds "$view" 'On node1.*: quorum must be ok' "the checks that the server adds"
holds "$view" 'restic is running, and the reboot waits' "the review"
until_true 60 "the reboot step waits" on node1 pgrep -fx 'sleep 2'
on node1 sh -ec 'test /run/opsdeck-reboot -ot /srv/restic; systemctl stop backup' || fail "the reboot has not waited"
boot node1
same "$(lost_quorum node2 "$since")" 0 "node2 while node1 was away"
since=$(date +%s)
until_true 90 "node2 is down" is_down node2
same "$(lost_quorum node1 "$since")" 0 "node1 while node2 is away"
boot node2
ends committed
was_rebooted node1 || fail "node1 was not rebooted"
same "$(on node1 cat /etc/motd)" new "the file"

say "a service of the first node does not come back"
on node1 ln -s /dev/null /etc/systemd/system/cron.service
on node2 touch /run/not-rebooted
start_change '2 hosts' <<<'steps: [{reboot: now, hosts: [node1, node2]}]'
boot node1
ends held 'STILL DOWN on node1, cron'
holds "$said" 'check units on node1: .*cron' "the reason"
! was_rebooted node2 || fail "node2 was rebooted"
deck max proposal approve "$id" --keep -m "It needs no cron." >/dev/null

say "while one node has no vote, the other is refused, and the broken one can be repaired"
on node1 systemctl stop corosync.service
until_true 30 "node2 misses it" on node2 sh -c 'corosync-quorumtool -s | grep "^Total votes: *2"'
sweep
host=node2 && propose_steps 'reboot: now'
review "$id"
holds "$view" 'without node2 its cluster would stop' "the review"
host=node1 && change committed 'file: /etc/motd, content: repaired'
say "done"
