#!/usr/bin/env bats
# A check of the ops repo adds a table. `opsdeck get` prints it, and a short step changes its limit.

load ../tools/case.sh

get() { "$opsdeck" get "$@" | tr -s ' '; }

# names [OPTION...]: the names of the queues, in the order of the table.
names() { "$opsdeck" get queues --csv "$@" | sed 1d | cut -d '"' -f 6 | paste -s -d ' '; }

# limit VALUE HOST: propose it.
limit() { propose "{param: queue_warn, value: $1, host: $2}"; }

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/queues "$tmp/a" "$tmp/b"
	cp -r "$src/checks/reachable" checks
	cat >checks/queues/check.yml <<-'END'
		title: Queues
		about: How many jobs wait.
		applies: everywhere
		params:
		  queue_warn: {type: number, default: 100, help: warn from this many jobs}
		commands:
		  list: {argv: [/bin/cat, /run/queues], read: json}
		facts: .list.value
		items: |
		  map(.text = "open" | .state = (if (.jobs // 0) >= $params.queue_warn then "warn" else "ok" end))
		columns:
		  - {name: owner, help: who reads the queue}
		  - {name: jobs, unit: count, help: the jobs that wait}
		  - {name: size, unit: bytes, help: their size}
		  - {name: oldest, unit: time, help: when the first one came}
		  - {name: queues, unit: count, view: fleet, help: the number of queues, value: length}
		  - {name: longest, unit: count, view: fleet, help: the longest queue, value: 'max_by(.jobs) | {value: .jobs, text: .name}'}
		  - {name: broken, unit: count, view: fleet, help: an error, value: error("no")}
		  - {name: nan, unit: count, view: fleet, help: not a number, value: nan}
	END
	cat >fleet.yml <<-END
		# Two hosts.
		estate: tables
		sweep: {every: 1d}
		hosts:
		  a: # the first
		    transport: replay
		    replay: $tmp/a
		  b: {transport: replay, replay: $tmp/b, params: {queue_warn: 50}} # the second
	END
	cp fleet.yml "$tmp/fleet.yml"
	git add -A && git commit -qm "an estate"
	echo '[{"name": "mail", "owner": "postfix", "jobs": 7, "size": 2048, "oldest": 1700000000},
		{"name": "print", "jobs": 120}, {"name": "fax", "id": "shared", "jobs": 30}]' >"$tmp/a/queues.list.out"
	echo '[{"name": "fax", "id": "shared", "owner": "hylafax"}]' >"$tmp/b/queues.list.out"
	sweep
}

@test "a new table needs no C" {
	has "$(get queues)" "ok a | mail postfix 7 2.0K"
	has "$(get queues)" "warn a | print - 120 - - open"
	has "$(get queues)" "fax hylafax 30"
	has "$(get queues --json | tr -d '\n')" '"size": 2048, "oldest": "2023-11-14T22:13:20Z"'
	has "$(get queues --json)" '"owner": null'
	has "$(get queues --csv)" '"state","host","name","owner","jobs","size","oldest","status"'
	has "$(get queues --csv)" '"ok","a","mail","postfix",7,2048,"2023-11-14T22:13:20Z","open"'
	has "$(get fleet)" "warn a | 3 120 print queues print: open"
}

@test "a figure keeps its text" {
	has "$(get fleet --json | tr -d '\n')" '"longest": 120, "longest_text": "print"'
	has "$(get fleet --csv)" '"longest","longest_text"'
	has "$(get fleet --csv)" ',120,"print",'
}

@test "a table is sorted and filtered" {
	is "$(names --sort jobs)" "print fax mail"
	is "$(names --sort jobs --reverse)" "mail fax print"
	is "$(names --filter mail)" mail
	is "$(names --filter nothing)" ""
}

@test "an error gets one line" {
	one_line() { refused 2 "$@" && is "$(echo "$said" | grep -c '')" 1; }
	one_line 'no view is called "queus"' "$opsdeck" get queus
	has "$said" queues
	one_line 'no column is called "jbos": choose from state, host' "$opsdeck" get queues --sort jbos
	one_line "bad pattern" "$opsdeck" get queues --filter '('
	one_line "either --json or --csv" "$opsdeck" get queues --json --csv
}

@test "an entry is added to a param that is a list" {
	sed -i 's/^params:/&\n  queue_names: {type: list, help: some queues}/' checks/queues/check.yml
	commit_and_accept
	must_commit "$(propose '{param: queue_names, add: mail, host: a}')" repo
	must_commit "$(propose '{param: queue_names, add: print, host: a}')" repo
	has "$(cat fleet.yml)" '[mail, print]'
	refused 2 "not a list" propose '{param: queue_warn, add: mail, host: b}'
}

@test "a param that does not fit is refused" {
	refused 2 "there is no host c" limit 5 c
	refused 2 'did you mean "queue_warn"?' propose "{param: queue_wran, value: 5, host: a}"
	refused 2 "must be a number" limit many a
	refused 2 "needs a value" propose "{param: queue_warn, host: a}"
	refused 2 "both host and hosts" limit 5 "a, hosts: [b]"
	refused 2 "nothing to change" limit 50 b
	refused 2 "nothing to change" limit null a
}

@test "an agent's param waits for approval" {
	has "$("$src/tests/tools/mcp-call" propose \
		'{"reason": "r", "steps": [{"param": "queue_warn", "value": 200, "host": "a"}]}' "$opsdeck" mcp)" "P-1 waiting"
	is "$(proposal_state P-1)" proposed
	cmp fleet.yml "$tmp/fleet.yml" || fail "fleet.yml has changed"

	step="a param changes only its own lines"
	must_commit P-1 repo
	is "$(git show HEAD:fleet.yml | diff "$tmp/fleet.yml" - | grep '^[<>]')" ">     params:
>       queue_warn: 200"
	sweep
	has "$(get queues)" "ok a | print"

	step="null removes a param"
	must_commit "$(limit null b)" repo
	is "$(git show HEAD:fleet.yml | grep queue_warn)" "      queue_warn: 200"
	has "$(git show HEAD:fleet.yml)" "# the second"

	step="a param does not undo what was approved before it"
	first=$(limit 300 a)
	second=$(limit 400 b)
	must_commit "$first" repo
	refused 5 "fleet.yml has changed since this was proposed" "$opsdeck" proposal review "$second"

	step="a commit from the future does not stay on top of the timeline"
	for date in 2090 2020; do
		at=$date-01-01T00:00:00Z
		GIT_AUTHOR_DATE=$at GIT_COMMITTER_DATE=$at git commit -q --allow-empty -m "made in $date"
	done
	accept >/dev/null
	has "$(get timeline --filter 'made in 2090' --csv)" 2020-01-01T00:00:00Z

	step="the timeline survives a huge tree, and hides a secret in a message"
	tree=$(git mktree </dev/null)
	for _ in 1 2 3 4 5 6 7 8 9 10 11 12; do
		tree=$(printf "040000 tree $tree\t%s\n" 0 1 2 3 4 5 6 7 8 9 | git mktree)
	done
	huge=$(git commit-tree -p HEAD -m password=hunter2hunter2 "$tree")
	git update-ref HEAD "$(git commit-tree -p "$huge" -m back "HEAD^{tree}")"
	# A server that walked the whole tree would never answer again.
	prlimit --cpu=100 --pid "$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')"
	accept >/dev/null || fail "the server did not survive"
	has "$(get timeline)" "password=[secret-"
	has "$(get timeline --filter fleet.yml)" "set queue_warn to 300 on a"
}

@test "values cannot forge others, and are safe to show" {
	cat >"$tmp/b/queues.list.out" <<-END
		[{"name": "forged", "owner": "x\njobs\t666\t", "jobs": 1},
		 {"name": "escape", "owner": "\u001b[2J\u202e"},
		 {"name": "secret", "owner": "password=hunter2hunter2"},
		 {"name": "formula", "owner": "=1+1"},
		 {"name": "huge", "size": -1e308, "oldest": 1e300},
		 {"name": "long", "owner": "$(printf '%05000d' 0)"}]
	END
	sweep

	step="a value cannot forge another"
	has "$(get queues --csv)" '"forged","x jobs 666 ",1,'

	step="values are safe to show"
	for format in "" --json --csv; do
		said=$(get queues $format)
		has "$said" "<U+001B>[2J<U+202E>"
		has "$said" "password=[secret-"
		lacks "$said" hunter2
		lacks "$said" "$(printf '%0401d' 0)"
	done
	has "$said" "\"'=1+1\""
	has "$(get queues)" "huge - - -8.88e+292P"
}

@test "the timeline says 'still' only of what is known to hold" {
	echo '[{"name": "slow", "jobs": 999}]' >"$tmp/b/queues.list.out"
	sweep
	has "$(get timeline --filter slow)" still
	OPSDECK_STATE=$(echo "$HOME"/.local/state/opsdeck/*/)
	run_cockpit 80x24 'timeline;wait-for slow' --now 2080-01-01T00:00:00Z
	lacks "$(cat "$tmp/screen")" still
}
