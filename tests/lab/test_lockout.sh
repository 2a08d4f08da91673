#!/usr/bin/env bash
# Lock-outs by sudoers, nftables and sshd that leave the server no way in. The host heals itself, also after a crash.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/lockout.sh
. "$lab_dir/lockout.sh"

prepare_hosts()
{
	on web1 sh -ec 'systemctl -q enable --now nftables.service
		mkdir /var/lib/opsdeck-host; mount -t tmpfs -o size=24m,mode=0700 small /var/lib/opsdeck-host'
	on web1 tee /etc/systemd/system/slow.service >/dev/null <<<$'[Service]\nExecStartPre=sleep 3\nExecStart=sleep infinity'
}
is_watched()
{
	sweep
	holds "$(finding web1 sudoers)" '^ok' "web1 after $1 ($(finding web1 reachable))"
}
no_timer() { ! on web1 pgrep -f opsdeck-host && [ -z "$(on web1 ls /var/lib/opsdeck-host/waiting)" ]; }
no_sudo='{file: /etc/sudoers.d/tty, host: web1, mode: "0440", content: "Defaults requiretty\n"}'

estate_make
give_max_his_key

say "sudoers in the middle of a job, and the disk fills up"
start web1 "$no_sudo, {unit: slow.service, do: start, host: web1}"
holds "$view" 'lock-out on web1: rolls back by itself after 30 s, unless opsdeck can log in again' "the review"
until_true 30 "the job is applied" job_has applied
sweep
on web1 sh -c 'cat /dev/zero >/var/lib/opsdeck-host/filler' 2>/dev/null || true
holds "$(finding web1 reachable)" 'sudo refuses the login' "the sweep"
wait "$approval" || true
! job_has 'end held' || fail "the full disk has stopped the rollback"
ends rolled-back 'out of reach'
job_has expired || fail "the timer did not run out"
is_watched sudoers
on web1 sh -ec 'cd /var/lib; rm opsdeck-host/filler; cp -a opsdeck-host moved; umount -l opsdeck-host; mv -T moved opsdeck-host'

say "the host is killed while it waits"
start web1 "$no_sudo"
until_true 30 "the job is applied" job_has applied
on web1 systemctl poweroff --force --force 2>/dev/null || true
boot web1
ends rolled-back
job_has rebooted || fail "it was not undone at the boot"
is_watched "the boot"

say "nftables, with a chain and a table that the old rules do not remove"
on web1 sh -c 'echo "table inet filter {}" >/etc/nftables.conf'
rules=$(on web1 nft list ruleset)
drop='{\nchain wall {\ntype filter hook input priority 0; policy drop;\n}\n}\n'
start web1 "{file: /etc/nftables.conf, host: web1, content: \"table inet filter ${drop}table ip new $drop\"},
	{unit: nftables.service, do: reload, host: web1}"
until_true 30 "the job is applied" job_has applied
on web1 nft add table inet theirs
until_true 10 "the warning" grep 'if it goes silent, wait' "$tmp/said"
! job_has 'end undone' || fail "the warning has come too late"
until_true 40 "the job is undone" job_has 'end undone'
on web1 nft delete table inet theirs || fail "another program's table is gone"
same "$(on web1 nft list ruleset)" "$rules" "the rules"
ends rolled-back 'no new login confirmed it in time'
lacks "$said" 'verify +ok' "the verification"
is_watched nftables

say "sshd, and the server is gone for good"
start 'web1 as myself' "$(sshd_says 'AllowUsers nobody'), $reload_ssh"
until_true 30 "the file is written" on web1 test -e "$sshd_conf"
on bastion systemctl kill --kill-whom=main --signal=STOP opsdeck.service
until_true 30 "the job is applied" job_has applied
until_true 40 "the job is undone" job_has 'end undone'
as max ssh -o BatchMode=yes "$("$lab" addr web1)" true || fail "max is still locked out"
on bastion systemctl kill --kill-whom=main --signal=KILL opsdeck.service
until_true 60 "the next server learns of it" proposal_is "$id" rolled-back
until_true 10 "no timer is left" no_timer
say "lock-outs: healed"
