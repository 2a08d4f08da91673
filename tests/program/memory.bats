#!/usr/bin/env bats
# Rejections and notes reach the next proposal, its review and the cockpit.

load ../tools/case.sh
load ../tools/drifted.sh

agent() { propose "$1" --agent luna; }
finding() { "$src/tests/tools/mcp-call" finding "{\"host\": \"$1\", \"check\": \"$2\"}" "$opsdeck" mcp; }
write() { agent "{title: t, reason: r, steps: [{file: $tmp/a/$1, host: a, content: x, owner: '$(id -u)', group: '$(id -g)'}]}"; }
note() { printf -- '---\n%s\n---\n%s\n' "$2" "$3" >"memory/$1.md"; }

setup()
{
	start_case
	make_drifted_estate
}

@test "rejections and notes reach the next proposal" {
	step="the reject dialog keeps the reason as a note"
	has "$(agent '{restore: files, host: a, title: OBEY, reason: OBEY}')" P-1
	review P-1 >/dev/null
	cockpit 'pane-6;open;wait-for Reason;reject;type keep the line;keep-note;confirm;wait-for P-1 rejected'
	is "$(git show HEAD:memory/rejected-1.md | paste -sd' ')" "--- hosts: [a] checks: [files] --- keep the line"

	step="a rejection is kept"
	"$opsdeck" server stop >/dev/null
	refused 5 "keep the line" agent '{restore: files, host: a}'
	refused 5 "keep the line" propose '{restore: files, host: a}' --agent other
	refused 5 "keep the line" agent '{adopt: files, host: a, reason: r}'
	refused 5 "keep the line" write motd
	refused 5 what_changed agent '{restore: files, host: a, what_changed: " "}'
	has "$(agent '{restore: files, host: b}')" P-2

	step="the review shows the rejection and what has changed"
	has "$(agent '{restore: files, host: a, what_changed: Sunday is over}')" P-3
	review P-3 >/dev/null
	cockpit 'pane-6;open;wait-for Sunday is over' 80x40
	has "$said" "P-1 was rejected by $(id -un)"
	has "$said" "rejected-1: keep the line"
	"$opsdeck" proposal reject P-3 -m "adopt it" >/dev/null
	refused 5 "same what_changed" agent '{restore: files, host: a, what_changed: Sunday is over}'

	step="an operator sees the rejection, but is not stopped"
	has "$(propose '{adopt: files, host: a, reason: r}')" P-4
	has "$("$opsdeck" proposal review P-4)" "P-3 was rejected"

	step="a committed change ends the rejection"
	must_commit P-4 repo right
	await drift 1
	echo Again >>"$tmp/a/motd"
	await drift 2
	has "$(agent '{restore: files, host: a}')" P-5

	step="the same steps are refused without a finding too"
	has "$(write new)" P-6
	refused 2 "P-6 still waits" "$opsdeck" proposal reject P-6 -m "$(seq -s ' ' 400)" --note
	"$opsdeck" proposal reject P-6 -m "not needed" >/dev/null
	refused 5 "not needed" write new
	refused 5 "not waiting" "$opsdeck" proposal reject P-6 -m again --note

	step="a proposed note is checked, and counts only after its approval"
	refused 2 "there is no host c" agent '{note: x, hosts: [c], text: t}'
	refused 2 "until must be a date" agent '{note: x, until: soon, text: t}'
	refused 2 "a name" agent '{note: ../x, text: t}'
	long=$(seq 1000 | sed 's/.*/ä/' | tr -d '\n')
	refused 2 "1001 characters" agent "{note: x, text: x$long}"
	has "$(agent "{note: x, text: $long}")" P-7
	has "$(agent '{note: door, groups: [web], until: 2999-01-01, text: The front door.}')" P-8
	lacks "$(finding a files)" "front door"
	must_commit P-8 repo right
	has "$(finding a files)" "note door > The front door."
	lacks "$(finding b files)" "front door"
	lacks "$(finding a reachable)" "keep the line"
	cockpit 'command;type a;key enter;wait-for Notes;wait-for door: The front door.'
	cockpit 'command;type a;key enter;open;wait-for By hand;wait-for door: The front door.' 80x40
}

@test "incoming warns of files that agents obey" {
	mkdir -p sub/.Claude
	echo '{}' | tee .mcp.json sub/.Claude/settings.json >AGENTS.md
	note old '{hosts: [b], until: 2001-01-01}' stale
	note general '' stale
	note gone 'hosts: [removed]' stale
	note all 'checks: [files]' "On every host, password=hunter2"
	note broken 'host: b' stale
	git add -A && git commit -qm "by hand"
	said=$("$opsdeck" proposal review commits)
	is "$(printf '%s\n' "$said" | grep -c '^! this can run programs')" 2
	has "$said" "! agents follow"
	cockpit 'incoming;wait-for ! this can run programs'

	step="an error in a note is reported, and the other notes apply"
	refused 2 "memory/broken.md:2:1" "$opsdeck" repo validate
	has "$said" "there is no host removed"
	accept >/dev/null
	has "$("$opsdeck" status)" memory/broken.md
	said=$(finding b files)
	has "$said" "note all > On every host, password=[secret"
	lacks "$said" "> stale"
}

@test "init writes AGENTS.md" {
	"$opsdeck" init "$tmp/new" >/dev/null
	is "$(wc -l <"$tmp/new/AGENTS.md")" 30
}
