#!/usr/bin/env bash
# What a change that could lock people out needs before it is kept: its reload, and the approver's new login. A slow
# verification and an announced reboot do not make the host roll back a good change.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/lockout.sh
. "$lab_dir/lockout.sh"

is_refused() # STEPS PATTERN
{
	propose_steps "$1"
	holds "$(deck max proposal review "$id" 2>&1 </dev/null || true)" "could lock you out later.*$2" "$1"
	deck max proposal withdraw "$id" -m Incomplete. >/dev/null
}
reboot='{command: [/usr/bin/systemctl, reboot], host: web1}'

estate_make
give_max_his_key

say "a step that would take effect later"
file=$(sshd_says 'MaxAuthTries 4')
is_refused "$file" "add .unit: ssh.service, do: reload, host: web1."
is_refused "$reload_ssh, $file" ssh.service
is_refused "$file, ${reload_ssh/reload/start}" ssh.service
is_refused "$file, $reboot" ssh.service
is_refused '{unit: nftables.service, do: enable, host: web1}' 'do: start'
is_refused "$file, ${reload_ssh/reload/stop}" ssh.service
is_refused "{file: /etc/default/ssh, host: web1, content: x}, $reload_ssh" 'do: restart'
is_refused '{unit: nftables.service, do: start, host: web1}, {file: /etc/nftables.conf, host: web1, content: x}' nftables.service
is_refused '{file: /etc/systemd/network/00.network, host: web1, content: x}' systemd-networkd

say "the approver alone is locked out"
start 'web1 as myself' "$(sshd_says 'DenyUsers max'), $reload_ssh"
holds "$view" 'lock-out .* unless opsdeck and you can log in again' "the review"
ends rolled-back "the approver's new login on web1: .*Permission denied"
start 'web1 as myself' '{file: /etc/sudoers.d/not-max, host: web1, owner: root, mode: "0440", content: "max ALL=(ALL) !ALL\n"}'
ends rolled-back "the approver's new login on web1"

say "the same by a command that nothing takes back"
start 'web1 as myself' '{file: /etc/motd, host: web1, content: x}, {command: [/usr/sbin/usermod, -e, "1", max], host: web1}'
holds "$view" 'lock-out on web1: NOTHING ROLLS BACK /usr/sbin/usermod' "the review"
ends held "rollback failed: the approver's new login"
on web1 usermod -e '' max
holds "$(deck max proposal approve "$id" --keep -m 'Keep it.')" 'NOT KEPT' "the answer"

say "the approver has left"
start 'web1 as myself' "$file, $reload_ssh"
until_true 30 "the file is written" on web1 test -e "$sshd_conf"
on bastion pkill -u max -x opsdeck
until_true 30 "the rollback" proposal_is "$id" rolled-back
holds "$(deck max proposal show "$id")" 'client is no longer connected' "the reason"

say "a good change, whose verification takes longer than the host waits, and its revert"
start 'web1 as myself' "$file, $reload_ssh" 'verify: [{check: sudoers, host: web1, stays: 35s}]'
ends committed "ok +web1: the approver's new login"
id=$(propose "{revert: $id}")
approve "$id" 'web1 as myself' >"$tmp/said" || fail "the revert: $(cat "$tmp/said")"
on web1 test ! -e "$sshd_conf" || fail "the file is still there"

say "after a power failure, only the steps that have begun are rolled back"
start 'web1 as myself' '{command: [/usr/bin/sleep, "300"], host: web1, timeout: 6m}, {command: [/usr/bin/id], host: web1}' \
	'rollback: [{command: [/usr/bin/touch, /srv/undone.2], host: web1, undoes: /usr/bin/id},
	{command: [/usr/bin/touch, /srv/undone.1], host: web1, undoes: sleep}]'
holds "$view" 'if the change fails: run, as root, `/usr/bin/touch' "the review"
until_true 60 "the first step" on web1 pgrep -fx '/usr/bin/sleep 300'
on web1 systemctl poweroff --force --force 2>/dev/null || true
boot web1
ends rolled-back 'rollback skipped'
same "$(on web1 find /srv -name 'undone.*')" /srv/undone.1 "the rollback steps that ran"

say "a reboot that the change asks for"
start 'web1 as myself' "{file: /etc/motd, host: web1, content: new}, $reboot"
boot web1
ends committed
same "$(on web1 cat /etc/motd)" new "the file"

say "the same, but nobody can log in afterwards"
start 'web1 as myself' "$(sshd_says 'AllowUsers nobody'), $reload_ssh, $reboot"
boot web1
ends rolled-back 'no new login confirmed it in time'

say "a rollback step that locks the server out is no successful rollback"
start 'web1 as myself' '{command: [/usr/bin/false], host: web1}' 'rollback: [{unit: ssh.service, do: stop, host: web1}]'
holds "$view" 'NOTHING ROLLS BACK the rollback step ssh.service' "the review"
ends held 'rollback failed'
say "confirmations: as they should be"
