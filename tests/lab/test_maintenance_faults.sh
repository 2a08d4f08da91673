#!/usr/bin/env bash
# The night of test_maintenance.sh, with a tag that moves, a host that is down, a killed server and clock jumps.
# shellcheck source=tests/lab/maintenance.sh
. "$(dirname -- "$0")/maintenance.sh" "$@"

move_clock() { on bastion sh -c "echo $1 >/run/clock.new; chmod 644 /run/clock.new; mv /run/clock.new /run/clock"; }
kill_server() { on bastion sh -c 'systemctl kill -s KILL opsdeck; systemctl restart opsdeck'; }
has_migrated() { on docker1 grep -r migrated /srv; }

"$lab_dir/../packages" libfaketime
make_week
"$lab" put bastion /usr/lib/*/faketime/libfaketimeMT.so.1 /usr/lib/faketime.so
printf '%s\n' '[Service]' 'Environment=LD_PRELOAD=/usr/lib/faketime.so FAKETIME_TIMESTAMP_FILE=/run/clock' \
	'Environment=FAKETIME_NO_CACHE=1 FAKETIME_DONT_FAKE_MONOTONIC=1 NO_FAKE_STAT=1' |
	put_file bastion /etc/systemd/system/opsdeck.service.d/clock.conf
move_clock +0
set_local_time 12:00
until_true 60 "the server" server_answers

say "the bastion's clock jumps from noon into the window, and the hosts refuse"
approve_the_week
move_clock +15h
until_true 300 "the end of the queue" has_proposals 0 'queued|running'
proposals
same "$(count_proposals outdated)" 11 "the changes that wait for a new decision"
holds "$(deck max briefing)" 'outside the maintenance window' "the reason"
for host in "${all_hosts[@]}"; do same "$(upgrades_on "$host")" 0 "the upgrades of $host"; done
move_clock +0

say "after the next approval a tag moves, a resolver goes down, and the server is killed"
sweep
set_local_time 01:57
until_true 60 "the server" server_answers
approve_the_week
deck max freeze
publish wiki:1.0.1 moved
"$lab" down web1
sweep
kill_server
until_true 60 "the server" deck max freeze --off
watch_the_night

say "it is killed after the migration, and during a reboot"
until_true 600 "the migration" has_migrated
kill_server
until_true 600 "the second reboot" grep node2 "$tmp/boots"
kill_server
until_true 1800 "the end of all other changes" has_proposals 2 'queued|running'

say "the clock jumps past the window, the host returns, and the clock jumps back"
move_clock +4h
until_true 120 "the end of the queue" has_proposals 0 'queued|running'
"$lab" up web1
move_clock +0
sweep
proposals
deck max briefing
check_the_services
same "$(for host in "${all_hosts[@]}"; do upgrades_on "$host"; done | xargs)" '1 1 1 0 0 1' "the upgrades of ${all_hosts[*]}"
same "$(count_proposals 'done \(committed\)')" 8 "the committed changes"
was_sent 'web1' >/dev/null || fail "the outage of web1 was not reported"
holds "$(deck max briefing)" 'missed its window .*web1 is broken' "the reason why the other resolver was left alone"
say "done"
