#!/usr/bin/env bats
# The cockpit with the real server and git: adopt and restore on several hosts, revert both, and watch read-only.

load ../tools/case.sh

cockpit() { run_cockpit 110x90 "$@"; }
operate() { cockpit "wait-for operator;$1"; }
files() { cat "$@" | paste -sd' '; }
write() { propose "{title: write, reason: why, steps: [{file: $1, host: a, content: \"$2\\n\", $owner}$3]}" >/dev/null; }

setup()
{
	start_case

	state=$tmp/state
	export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_STATE="$state"
	cp -r "$src/themes" "$tmp/data"
	owner="owner: '$(id -u)', group: '$(id -g)', mode: '0600'"

	# Three hosts see the same directory. Their check waits while the test holds the gate.
	umask 022
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/files "$tmp/box"
	cp -r "$src/checks/reachable" checks
	sed "s|\[/usr/bin/tar|[/usr/bin/flock, -s, $tmp/gate, /usr/bin/tar|; s|DIR|$tmp/box|" \
		"$src/tests/tools/tar_check.yml" >checks/files/check.yml
	{
		printf 'estate: fix\nsweep: {every: 1h, deadline: 200s}\nhosts:\n'
		for h in a b c; do echo "  $h: {transport: local, scratch_dir: $tmp/box}"; done
	} >fleet.yml
	mkdir -p runbooks
	printf '%s\n' '- [ ] Ask around.' '- [ ] Wait.' '- [ ] Leave a note:' '' '~~~' "touch $tmp/NAME" '~~~' >runbooks/files.md
	git add -A && git commit -qm "an estate"
	conf=$tmp/box/conf
	echo old >"$conf"
	adopt >/dev/null
	echo new >"$conf"
	chmod 0600 "$conf"
	sweep
	exec 9>"$tmp/gate"
	adopt="adopt;wait-for end of change;adopt;type right;confirm;wait-for adopted and committed"
}

@test "adoptions and changes are made, shown and reverted" {
	step="adopt on the marked hosts"
	operate "pane-2;open;down;mark;down;mark;$adopt"
	is "$(files refs/*/files"$conf")" "new old new"

	step="revert an adoption"
	operate "command;type log /adopt;key enter;open;revert;wait-for end of change"
	must_commit P-1 repo
	is "$(files refs/*/files"$conf")" "old old old"
	sweep

	step="restore on one host, and revert that"
	operate "pane-2;open;down;propose;wait-for end of change"
	must_commit P-2 a
	is "$(cat "$conf") $(stat -c %a "$conf")" "old 644"
	"$opsdeck" server stop >/dev/null
	sweep 9>&-
	operate "pane-6;revert;wait-for end of change;wait-for Revert P-2"
	refused 2 "only a change that is done" propose '{revert: P-3}'
	must_commit P-3 a
	lacks "$view" "later;"
	is "$(cat "$conf") $(stat -c %a "$conf")" "new 600"
	is "$(files refs/*/files"$conf")" "new old old"

	step="a changed file is being checked"
	echo stray >"$conf"
	sweep
	write "$conf" new ""
	flock 9
	must_commit P-4 a
	operate "wait-for applied, checking"
	flock -u 9
	sweep

	step="adopt on all hosts"
	operate "pane-2;wait-for 2 hosts  files;runbook;tick;back;$adopt"
	is "$(files refs/*/files"$conf")" "new new new"
	adoption=$(git rev-parse HEAD)
	has "$(git log -1)" "Runbook-step: 1. Ask around."

	step="a commit is shown with its patch, also the first, and also read-only"
	cockpit "command;type log /fleet.yml|refs/;key enter;open;wait-for − old;wait-for + new
		back;bottom;open;wait-for checks/files/check.yml  new" --read-only

	step="an adopted drift is being checked"
	echo newer >"$conf"
	sweep
	shown=$("$opsdeck" drift adopt </dev/null | field review-hash)
	flock 9
	"$opsdeck" drift adopt --review-hash "$shown" -m right >/dev/null
	operate "pane-2;zoom;wait-for files  adopted, checking"
	flock -u 9
	operate "wait-for everything matches"

	step="a revert names later changes of the same file"
	propose '{revert: P-2}' >/dev/null
	has "$("$opsdeck" proposal review P-5)" "P-4 changed a:$conf later"
	propose "{revert: '$adoption'}" >/dev/null
	has "$("$opsdeck" proposal review P-6)" "Commit $(git rev-parse HEAD | cut -c-7) changed refs/b/files$conf later"

	step="a new file is removed, and a command is not reverted"
	write "$tmp/box/added" text ", {command: [/usr/bin/true], host: a}"
	must_commit P-7 a
	propose '{revert: P-7}' >/dev/null
	must_commit P-8 a
	has "$view" "/usr/bin/true on a is not reverted"
	[ ! -e "$tmp/box/added" ] || fail "the file is still there"

	step="only the host keeps a secret"
	echo password=hunter2hunter2 >"$conf"
	write "$conf" plain ""
	must_commit P-9 a
	lacks "$(cat "$state"/plans/*)" hunter2
	must_commit "$(propose '{revert: P-9}')" a
	is "$(cat "$conf")" password=hunter2hunter2
	lacks "$(cat "$state"/plans/*)" hunter2

	step="the command of a runbook step is proposed, and the commit has the ticks"
	echo newer >"$conf"
	adopt a >/dev/null
	echo plain >"$conf"
	sweep
	operate "pane-2;wait-for 3 hosts  files;top;open;down;runbook;tick;next-step;next-step;tick
		propose-step;type .done;confirm;wait-for fill in the placeholder NAME;confirm
		wait-for end of change;approve;wait-for 2 runbook steps ticked
		type as the runbook says;next-field;type a;confirm;wait-for committed as"
	[ -e "$tmp/NAME.done" ] || fail "the command did not run"
	is "$(git log -1 --format=%B | grep ^Runbook | paste -sd'|')" \
		"Runbook: files|Runbook-step: 1. Ask around.|Runbook-step: 3. Leave a note:"
	has "$(git show --format= HEAD)" runbook_steps

	step="old data counts no host as ok"
	echo newer >"$conf"
	chmod 0600 "$conf"
	sweep
	cockpit "wait-for ● 3" --read-only --now "$(date -d '2 hours' +%FT%TZ)"
	lacks "$(cat "$tmp/screen")" "no server"
	lacks "$(cat "$tmp/screen")" "o adopt"
	cockpit "wait-for NO DATA SINCE;wait-for 3 hosts  ? 3;wait-for last seen ok" --read-only --now "$(date -d '4 hours' +%FT%TZ)"
}

@test "what cannot be reverted is refused" {
	refused 2 "git revert" propose "{revert: '$(git rev-list --max-parents=0 HEAD)'}"
	refused 2 "not among" propose '{revert: ""}'
	refused 2 "must be a proposal" propose '{revert: [P-1]}'
}

@test "repo validate reads the settings of the cockpit" {
	mkdir -p "$tmp/config/opsdeck"
	echo 'zom: z' >"$tmp/config/opsdeck/keys.yml"
	refused 2 "keys.yml:1:" env XDG_CONFIG_HOME="$tmp/config" "$opsdeck" repo validate
}

@test "a read-only cockpit finds a restarted server" {
	cockpit "wait-for viewer $(id -un);save-screen $tmp/1;wait-for no server;save-screen $tmp/2
		wait-for connected to the server again" --read-only &
	watcher=$!
	reached() { while [ ! -e "$tmp/$1" ] && kill -0 "$watcher"; do sleep 0.05; done; }
	reached 1
	"$opsdeck" server stop >/dev/null
	reached 2
	sweep 9>&-
	wait "$watcher"
	lacks "$(cat "$tmp/screen")" "no server"
}

@test "a change that was rolled back is proposed again with one key" {
	propose "{title: write, reason: why, steps: [{file: $conf, host: a, content: \"again\\n\", $owner}],
		verify: [{command: [/usr/bin/test, -e, $tmp/cure], host: a}]}" >/dev/null
	review P-1
	has "$(approve_reviewed P-1 a 2>&1)" "rolled back"
	touch "$tmp/cure"
	operate "pane-6;open;wait-for p try again;propose;wait-for Repeats P-1"
	must_commit P-2 a
	is "$(cat "$conf")" again
	operate "pane-6;open;wait-for P-2"
	lacks "$(cat "$tmp/screen")" "try again"
}
