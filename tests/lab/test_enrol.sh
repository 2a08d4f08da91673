#!/usr/bin/env bash
# From an ssh_config and a sudo password to a judged estate and its first change, with the server on demand.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

untouched_hosts
keep_logins
for h in "${all_hosts[@]}"; do on "$h" rm /usr/bin/restic; done # test_declare.sh has its questions
on store1 sh -c 'echo "max ALL=(ALL) NOPASSWD:ALL" >/etc/sudoers.d/max'
began=$SECONDS
enrol_start --all
answer 'to trust them' yes
screen_wait 'sudo password' 600
# shellcheck disable=SC2016 # for the shell there
same "$(on bastion sh -c 'stat -c %U /proc/$(pgrep -nf "^[^ ]*opsdeck .*enrol")/mem')" root "who may read enrol's memory"
answer 'sudo password' "$password"
answer 'to make the changes' yes
answer 'Type adopt' adopt
enrol_end
say "enrolled in $((SECONDS - began)) s, with $answers answers"
all_are_judged
same "$(as max git rev-list --count HEAD)" 3 "commits: init, enrol, adopt"
holds "$(as max cat fleet.yml | tr -s '\n ' ' ')" 'apply: max.muster jump: web1 behind: web1 personal: max.muster' "node1"
holds "$(finding node2 quorum)" '^(ok|warn|crit)' "what node2 runs"
holds "$(finding store1 qnetd)" '^(ok|warn|crit)' "what store1 runs"
lacks "$(finding store1 containers)" '^none' "what store1 runs"
lacks "$(deck max status --all)" '^web1 +(qnetd|quorum|corosync-links|containers|image-age) ' "what is only installed"
lacks "$(as max cat fleet.yml)" 'sudo: all' "fleet.yml"
holds "$(finding web1 reachable)" 'not confined' "a host before setup"
holds "$(deck max host sudoers bastion)" '^max ALL=' "the login of this machine"
lacks "$(deck max host sudoers bastion)" 'opsdeck-gate apply' "what max may do here"

say "the first change"
stray_file_is_removed node1 "$password"
stray_file_is_removed store1

say "later sweeps, also by a new server"
every_check_runs_again
deck max server stop >/dev/null
every_check_runs_again

say "again: it renews the file, and needs no password where sudo wants none"
on web1 sh -c 'echo "# by hand" >>/etc/sudoers.d/zz-opsdeck; echo "max ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/max'
refused 0 "a second run" deck max enrol web1 store1 --yes
same "$(on web1 cat /etc/sudoers.d/zz-opsdeck)" "$(deck max host sudoers web1)" "the renewed file"
holds "$(finding web1 sudoers)" '^drift' "the line that was changed by hand"

for h in "${all_hosts[@]}"; do same "$(failed_sudos "$h")" 0 "failed sudo on $h"; done
