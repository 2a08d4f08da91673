#!/usr/bin/env bash
# Small systems: node1 has only BusyBox and dropbear, and the logins of web1 have tcsh. Both are judged and changed.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/small.sh
. "$lab_dir/small.sh"
# shellcheck source=tests/lab/agent.sh
. "$lab_dir/agent.sh"

fleet_yml()
{
	cat <<-END
		estate: lab
		sweep: {every: 10m, deadline: 2m}
		hosts:
		  bastion: {transport: local}
		  node1: {address: $("$lab" addr node1), tags: [linux], read: root, apply: root}
		  web1: {address: $("$lab" addr web1), tags: [linux], without: [suid, units]}
	END
}
boundary_of() { printf '%s\n' 'may file write /etc/motd' 'inspect *' 'inspect size /*'; }

# add_check NAME TIMEOUT <script: its finding is the first line that the script prints.
add_check()
{
	local dir=/usr/local/share/opsdeck/checks/$1
	on bastion sh -c "mkdir $dir && cat >$dir/run.sh"
	on bastion sh -c "cat >$dir/check.yml" <<-END
		title: $1
		about: For the test.
		system: Linux
		runbook: disk
		applies: {tags: [linux]}
		every: 10m
		commands: {run: {script: run.sh, read: lines, timeout: $2}}
		facts: '{line: .run.value[0]}'
		rules: [{when: .line == null, state: unknown, say: '"no line"'}]
		ok: .line
	END
}

propose_step() { propose <<<$'title: A change\nreason: To try it.\n'"steps: [$1]"; }
change() # HOST STEP
{
	id=$(propose_step "$2")
	review "$id"
	approve_reviewed "$id" "$1$([[ $2 = */etc/motd* ]] || echo ' as myself')" >/dev/null || fail "approve $id"
}

all_hosts=(bastion node1 web1) checks=(disk memory units sudoers suid)
lab_up
make_busybox node1
make_tcsh web1 opsdeck-read
make_tcsh web1 opsdeck-apply
install_build
# shellcheck disable=SC2016 # no shell may expand it
odd='it'\''s !! $HOME `id` \n \\ "100%" é'
add_check odd 60s <<<"cat <<'END'"$'\n'"$odd"$'\nEND'
add_check long 60s <<<"$(seq -f 'n=%g' 2000)"$'\necho "$n lines"' # more than dropbear takes as a command
add_check slow 1s <<<'exec sleep 600'
estate_repo
estate_setup
all_hosts=(node1 web1)
estate_trust
give_max_his_key
sweep # the server now sends scripts, and must notice the gate
refused 0 "the enrolment of node1" deck max host enrol node1 --yes
holds "$(finding node1 reachable)" '^ok answers' "a forced command with dropbear"
all_hosts=(web1)
estate_sudoers
sweep
estate_adopt
sweep

for host in node1 web1; do
	say "$host is judged"
	holds "$(finding $host disk)" '^(ok|warn|crit) .*%' "the disk" # they are the machine's
	holds "$(finding $host memory)" '^(ok|warn|crit) ' "the memory"
	same "$(finding $host long)" 'ok 2000 lines' "a long script"
	holds "$(finding $host slow)" '^unknown .*time limit' "a command that hangs"
	same "$(deck max check run $host odd --json | json "d['finding']['summary']")" "$odd" "a short script"
done
holds "$(finding web1 sudoers)" '^ok' "sudo from tcsh"

say "what BusyBox cannot do is unknown, with the reason"
holds "$(finding node1 suid)" '^unknown .*BusyBox cannot do this: find' "an option that is missing"
holds "$(finding node1 units)" '^unknown .*systemctl.*not found' "a tool that is missing"

say "changes"
motd='file: /etc/motd, content: "Hello!\n"'
change web1 "{host: web1, $motd}"
same "$(on web1 cat /etc/motd)" 'Hello!' "the file on web1"
change node1 '{host: node1, command: [/bin/mkdir, /made]}'
on node1 test -d /small/made || fail "the command did not run on node1"
change node1 "{host: node1, $motd}"
same "$(on node1 cat /small/etc/motd)" 'Hello!' "the file on node1"

say "BusyBox checks the folded lines"
on node1 sh -ec 'cd /small/etc; seq -f "line %g;" 20 >long; chmod 0644 long; echo nobody:x:65534:65534::/:/bin/false >>passwd'
change node1 "{host: node1, file: /etc/long, edit: [{old: 'line 7;', new: seven}]}"
change node1 '{host: node1, file: /etc/long, edit: [{old: seven, new: "seven\nmore"}]}'
same "$(on node1 sed -n 6,9p /small/etc/long | xargs)" 'line 6; seven more line 8;' "the edited file"

say "an agent inspects with BusyBox"
for case in 'file /etc/long:seven' 'directory /etc: long$' 'size /etc: /etc/long$' 'process :dropbear' 'account :^\| nobody'; do
	words=${case%%:*}
	tool inspect "{\"host\": \"node1\", \"topic\": \"${words% *}\", \"name\": \"${words#* }\"}"
	holds "$said" "${case#*:}" "$words"
done

say "a rollback with BusyBox"
on node1 chown 7:8 /small/etc/motd
id=$(propose_step '{host: node1, file: /etc/motd, content: other, mode: "0600"}, {host: node1, command: [/bin/false]}')
refused 1 "a change that fails" approve "$id" 'node1 as myself'
same "$(proposal_state "$id") $(on node1 sh -c 'stat -c %u:%g:%a /small/etc/motd; cat /small/etc/motd' | xargs)" \
	'rolled-back 7:8:644 Hello!' "the file after the rollback"
say "a time limit with BusyBox"
on node1 sh -c 'cat >/small/bin/stubborn; chmod 0755 /small/bin/stubborn' <<-'END'
	#!/bin/sh
	trap 'echo TERM >>/signals' TERM
	while true; do sleep 1; done
END
id=$(propose_step '{host: node1, command: [/bin/stubborn], timeout: 5s}')
refused 1 "a step that hangs" approve "$id" 'node1 as myself'
same "$(on node1 cat /small/signals)" TERM "the signals"
! on node1 pgrep -fx '/bin/sh /bin/stubborn' || fail "the step is still running"
say "the timer with BusyBox"
job=$(printf '%s\n' 'job alone node1' 'confirm 1 0' 'step file write /etc/motd' "data $(base64 <<<late)")
hash=$(sha256sum <<<"$job" | cut -c -64)
runner() { on node1 chroot /small /usr/local/lib/opsdeck/opsdeck-host "$@"; }
runner permit "$hash" 600 node1
runner apply <<<"1 start alone 0 $hash"$'\n'"$job" >/dev/null
until_true 10 "the undo" on node1 grep -qx 'end undone' /small/var/lib/opsdeck-host/jobs/alone/log
same "$(on node1 sh -c 'cat /small/etc/motd; grep -c ^expired /small/var/lib/opsdeck-host/jobs/alone/log' | xargs)" 'Hello! 1' "the file"
say "done"
