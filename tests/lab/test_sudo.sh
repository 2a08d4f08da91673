#!/usr/bin/env bash
# opsdeck does not try sudo where it would be refused: not on a host of an older version, not with lines that are out of
# date, not on a host without sudo. Each is one line with its remedy.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

own=/etc/sudoers.d/zz-opsdeck
calls() { on web1 sh -c 'cat /var/log/sudo.log; : >/var/log/sudo.log'; } # since the last time
edit_web1()                                                              # LINE for its entry in fleet.yml
{
	as max git pull -q
	as max sed -i "/^  web1:/,\$ {/^    ${1%%:*}:/d}; /^  web1:/a\\    $1" fleet.yml
	as max sh -ec 'git commit -qam "fleet: web1" && git push -q'
	accept >/dev/null
	sweep
}

all_hosts=(bastion web1) checks=(sudoers sudo-rights ports disk)
estate_make
on web1 sh -c 'umask 227; echo "Defaults logfile=/var/log/sudo.log, loglinelen=0" >/etc/sudoers.d/log'
estate_adopt
lacks "$(ops_git ls-tree -r --name-only main)" zz-opsdeck "the references"
lacks "$(ops_git show main:refs/web1/sudo-rights)" opsdeck-read "the rights in git"

say "a host of an older version has no stamp"
on web1 rm -r /var/lib/opsdeck-sudo
sweep # one that began earlier ends first
calls >/dev/null
sweep
same "$(calls)" "" "sudo without the stamp"
holds "$(finding web1 sudoers)" '^unknown .*older version: run .opsdeck host enrol web1' "the remedy"
holds "$(deck max status web1 2>&1)" 'web1 +3 checks +unknown .*sudo lines missing' "one line"

say "lines that are out of date go on working"
edit_web1 'without: [ports]'
estate_sudoers
edit_web1 'without: []'
holds "$(finding web1 sudoers)" '^ok sudo lines to renew' "an older file"
holds "$(finding web1 ports)" '^unknown .*lack this command' "a check without its line"
log=$(calls)
holds "$log" 'COMMAND=/usr/bin/tar' "a command with a line"
lacks "$log" 'bin/ss|password|not allowed' "a command without a line"

say "one key installs the new lines, and they need no adoption"
give_max_his_key
screen_open max max
screen_wait 'operator max'
keys 2 G
screen_wait 'sudo lines to renew: E installs'
keys E
screen_wait 'to make the changes'
type_text yes
keys Enter
screen_wait 'Press Enter to go back'
keys Enter
screen_wait 'everything matches'

say "the enrol page, left with Ctrl-C"
type_text :enrol
keys Enter G
screen_wait 'runs .opsdeck host enrol web1'
keys E
screen_wait 'to make the changes.*: *$'
keys C-c
screen_wait 'Press Enter to go back'
keys Enter
screen_wait 'web1 +enrolled'
keys Escape
screen_wait 'Drift'
screen_close
sweep
holds "$(finding web1 sudoers)" '^ok [0-9]+ files' "the new file"
holds "$(finding web1 ports)" '^ok' "the check with its line"

say "an edited file is drift, and cannot be adopted"
on web1 sh -c "echo 'luna ALL=(root) NOPASSWD: /usr/bin/id' >>$own"
sweep
holds "$(finding web1 sudoers)" '^drift .*zz-opsdeck.*opsdeck host enrol' "an edited file"
holds "$(deck max drift adopt '*' sudoers </dev/null)" ' 0 reference files' "adopting it"
refused 2 "putting it back" as max sh -c 'echo "{restore: sudoers, host: web1}" | opsdeck proposal new -'
holds "$said" 'opsdeck host enrol' "putting it back"

say "a host without sudo is one quiet line"
edit_web1 'sudo: none'
calls >/dev/null
sweep
same "$(calls)" "" "sudo on a host without it"
same "$(finding web1 reachable)" "ok without sudo, not checked: ports, sudo-rights, sudoers" "the line"
lacks "$(deck max status web1 2>&1)" unknown "its findings"
holds "$(deck max host enrol web1 </dev/null 2>&1 || true)" 'gives up .sudo: none' "enrolling it again"
say "done"
