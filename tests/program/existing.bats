#!/usr/bin/env bats
# `opsdeck init` in a repository that is older than opsdeck, and the runbooks that it has.

load ../tools/case.sh

tool() { "$src/tests/tools/mcp-call" "$1" "$2" "$opsdeck" agent mcp; }

make_room()
{
	git rm -q policy.yml && git commit -qm "make room"
}

init_here()
{
	make_room
	"$opsdeck" init . >/dev/null
	sweep
	host=$(sed -n 's/^estate: //p' fleet.yml)
}

setup()
{
	start_case

	export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_STATE="$tmp/state"
	cp -r "$src/themes" "$tmp/data"
	mkdir "$tmp/data/checks"
	cp -r "$src/checks/memory" "$src/checks/reachable" "$tmp/data/checks"
	git init -q -b trunk "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p docs/runbooks/Mail memory
	echo "Look before you act." | tee CLAUDE.md >AGENTS.md
	echo "password=hunter2" >docs/plan.md
	echo "*.tmp" >.gitignore
	printf -- '---\nname: taste\ntype: user\n---\nLikes short answers.\n' >memory/taste.md
	echo "See [the queue](./Mail/Flush_Queue.md#steps)." >docs/runbooks/index.md
	cat >docs/runbooks/Mail/Flush_Queue.md <<-END
		---
		owner: somebody
		---
		# Flush the queue

		1. Count the mails.

		   \`\`\`bash
		   cd $tmp
		   echo "it's QUEUE" | tr a-z A-Z >counted
		   \`\`\`
		2. Go [back](../index.md).
	END
	echo "rules: of another tool" >policy.yml
	git add -A && git commit -qm "before opsdeck"
}

@test "a name that is taken changes nothing" {
	refused 2 "move that file" "$opsdeck" init .
	has "$said" policy.yml
	is "$(git status --porcelain)$(git rev-list --count HEAD)" 1
}

@test "it adds its files, and keeps the rest" {
	make_room
	echo "not finished" >>docs/plan.md
	refused 0 "your runbooks stay in docs/runbooks" "$opsdeck" init .
	is "$(git diff --name-status HEAD~ HEAD | xargs)" "A fleet.yml A policy.yml"
	is "$(git status --porcelain)" " M docs/plan.md"
	refused 0 "nothing was changed" "$opsdeck" init .
	"$opsdeck" repo validate >/dev/null
	sweep
}

@test "the agent reads the rules and the runbooks, and nothing else" {
	init_here
	refused 0 "> Look before you act." tool read '{"path": "CLAUDE.md"}'
	refused 0 "> # Flush the queue" tool read '{"path": "docs/runbooks/Mail/Flush_Queue.md"}'
	refused 0 "docs/runbooks/index.md" tool grep '{"text": "See [the queue]"}'
	is "$(echo "$said" | grep -c ^file)" 1
	refused 0 "| root" tool inspect "{\"host\": \"$host\", \"topic\": \"account\"}"
	refused 1 "there is no" tool read '{"path": "docs/plan.md"}'
}

@test "a shell block of a runbook is proposed and run, and the runbook is changed" {
	init_here
	step="links, numbered steps, and a shell block, by keys"
	run_cockpit 100x30 "wait-for operator;command;type runbooks;key enter;wait-for index;filter;type index;key enter;open
		wait-for links to the runbook Mail/Flush_Queue;open;wait-for Count the mails"
	lacks "$(cat "$tmp/screen")" somebody
	run_cockpit 80x24 "wait-for operator;command;type runbooks;key enter;wait-for index;filter;type Flush;key enter;open
		wait-for Count the mails;key p;wait-for fill in QUEUE;key tab;key ctrl-u;confirm;wait-for name the hosts;type all;confirm
		wait-for confirm again;confirm
		wait-for a script can do anything"
	"$opsdeck" proposal withdraw P-1 -m "only to see it" >/dev/null

	step="no other script"
	script() { printf '{"title": "Count", "reason": "why", "runbook": "%s", "steps": [{"command": ["/bin/bash", "-ec", "%s"], "host": "%s"}]}' "$@" "$host"; }
	block="cd $tmp\\necho \\\"it's mail\\\" | tr a-z A-Z >counted"
	refused 1 "only its placeholders" tool propose "$(script Mail/Flush_Queue "$block; id")"
	refused 1 "only its placeholders" tool propose "$(script index "$block")"

	step="a block is shown whole, and runs"
	refused 0 "P-2 waiting" tool propose "$(script Mail/Flush_Queue "$block")"
	review P-2
	has "$view" "cd $tmp"
	has "$view" "| tr a-z A-Z >counted"
	has "$(approve_reviewed P-2 "$host")" committed
	is "$(cat "$tmp/counted")" "IT'S MAIL"
	has "$(git log -1 --format=%B)" "Runbook: Mail/Flush_Queue"

	step="a runbook is changed where it is"
	refused 0 "P-3 waiting" tool propose '{"reason": "why", "title": "t", "steps": [{"append": "runbooks/index.md", "text": "More."}, {"append": "runbooks/new.md", "text": "New."}]}'
	has "$(approve P-3 repo)" committed
	is "$(git diff --name-only HEAD~ HEAD -- docs runbooks | xargs)" "docs/runbooks/index.md docs/runbooks/new.md"
}
