#!/usr/bin/env bats
# The exit status of the commands and what they say, row by row, with the real program; and that what was
# adopted or accepted is checked again by itself. Needs no network and no root.

load ../tools/case.sh

# One row a line: STATUS|what it says|arguments of opsdeck.
rows()
{
	while IFS='|' read -r want text args; do
		[ -n "$want" ] || continue
		rc=0
		# shellcheck disable=SC2086 # words
		said=$("$opsdeck" $args </dev/null 2>&1) || rc=$?
		[ "$rc" = "$want" ] || fail "opsdeck $args: status $rc, not $want: $said"
		case $said in *"$text"*) ;; *) fail "opsdeck $args: no \"$text\" in: $said" ;; esac
	done
}

settles()
{
	for _ in $(seq 300); do
		case $("$opsdeck" status "$here" files) in *"$1"*) return 0 ;; esac
		sleep 0.1
	done
	fail "the finding never said $1"
}

make_estate()
{
	"$opsdeck" init ops >/dev/null
	cd ops
	cat >>fleet.yml <<-END
		  gone:
		    address: 127.0.0.1
		    port: 1
		    without: [files]
	END
	git commit -qam "a host that nobody answers for"
	here=$(sed -n 's/^estate: //p' fleet.yml)
}

setup()
{
	start_case

	export OPSDECK_STATE="$tmp/state"
	mkdir "$tmp/data/checks" "$tmp/data/runbooks"
	cp -r "$src/checks/files" "$tmp/data/checks/"
	cp "$src/runbooks/files.md" "$tmp/data/runbooks/"

	cd "$tmp"
}

@test "where there is nothing yet, each message says what to do" {
	rows <<-END
		0|usage: opsdeck|--help
		0|opsdeck|--version
		2|there is no command|nonsense
		2|takes no option --bogus|sweep --bogus
		2|usage: opsdeck init|init
		2|needs a value|history --limit
		2|takes no value|status --all --json=yes
		4|opsdeck init DIR|status
		4|opsdeck init DIR|sweep
		0|made an ops repo|init ops
	END
}

@test "each kind of failure has its exit status" {
	make_estate
	rows <<-END
		4|run \`opsdeck sweep\`|status
		4|run \`opsdeck sweep\`|status --all
		4|--worktree|host sudoers $here
		0|zz-opsdeck|host sudoers $here --script --worktree
		3|--read-only|sweep --read-only
		3|--read-only|server run --read-only
		0|2 hosts|sweep
		0|zz-opsdeck|host sudoers $here --script
		2|usage: opsdeck host sudoers|host sudoers
		4|no host nope|host sudoers nope
		4|no host nope|sweep nope
		4|no check "nope"|check run $here nope
		4|P-99|proposal review P-99
		4|P-99|proposal withdraw P-99 -m why
		4|P-99|proposal retry P-99
		4||diff $here nope
		2|--only must be|status --only bad
		5|not what was shown|drift adopt --review-hash 00 -m x
		5||proposal approve commits --review-hash 00
		6||proposal review key:gone
		6|another server|server run
	END
}

@test "what was adopted or accepted is checked again without a sweep" {
	make_estate
	sweep
	has "$("$opsdeck" status '*' files 2>&1)" "opsdeck drift adopt"
	shown=$("$opsdeck" drift adopt | field review-hash)
	"$opsdeck" drift adopt --review-hash "$shown" -m "as it stands" >/dev/null
	settles "as in the reference"
	printf 'Another text.\n' >"refs/$here/files$tmp/ops/scratch/motd"
	git commit -qam "another text"
	shown=$("$opsdeck" proposal review commits | field review-hash)
	"$opsdeck" proposal approve commits --review-hash "$shown" >/dev/null
	settles "drift"
}

@test "a broken commit is refused, and shown until another is accepted" {
	make_estate
	sweep
	cp fleet.yml "$tmp/fleet.yml"
	echo "sweeep: {}" >>fleet.yml
	git commit -qam "broken"
	shown=$("$opsdeck" proposal review commits | field review-hash)
	line=$(grep -n sweeep fleet.yml | cut -d: -f1)
	rows <<-END
		2|fleet.yml:$line:1: unknown key|proposal approve commits --review-hash $shown
		0|the previous commit stays in force: fleet.yml:$line:1|status
		2|fleet.yml:$line:1: unknown key|repo validate
	END
	cp "$tmp/fleet.yml" fleet.yml
	git commit -qam "fixed"
	shown=$("$opsdeck" proposal review commits | field review-hash)
	"$opsdeck" proposal approve commits --review-hash "$shown" >/dev/null
	if "$opsdeck" status | grep -q "stays in force"; then fail "the fixed fleet.yml still counts as broken"; fi
}

@test "a proposal of an agent is marked, also after a restart" {
	make_estate
	sweep
	adopt >/dev/null
	cat >"$tmp/p.yml" <<-END
		title: put motd back
		reason: it is another
		runbook: files
		steps:
		  - {file: $tmp/ops/scratch/motd, host: $here, content: "hello\n", owner: $(id -un), group: $(id -gn), mode: "0644"}
	END
	head -c 1000000 /dev/zero | tr '\0' 'x' >"$tmp/big.yml"
	rows <<-END
		7||proposal new $tmp/big.yml
		2|needs a name|proposal new $tmp/p.yml --agent a/b
		0|P-1 waiting|proposal new $tmp/p.yml --agent luna
		5|P-1 already proposes exactly this|proposal new $tmp/p.yml
		0|luna (by |proposal list
		0|AGENT NOT SEPARATED|status
		0|"agent_separated": false|status --json
		2|--review-hash is missing|proposal approve P-1 -m x
		3|--read-only|proposal review P-1 --read-only
		3|--read-only|server stop --read-only
	END

	# A start right after a stop works, a stop without a server does too, and the log stays bounded.
	for _ in 1 2 3; do
		rows <<-END
			0||server stop
			0|2 hosts|sweep
		END
	done
	rows <<-END
		0|AGENT NOT SEPARATED|status
		0||server stop
		0||server stop
	END
	head -c 1100000 /dev/zero | tr '\0' 'x' >"$tmp/state/serve.log"
	"$opsdeck" sweep >/dev/null
	[ "$(stat -c %s "$tmp/state/serve.log")" -lt 100000 ] || fail "serve.log was not turned"
	[ -f "$tmp/state/serve.log.1" ] || fail "the old log is gone"

	# Data commands print one JSON value.
	for args in status "status --all" history "proposal list" "proposal review P-1" "proposal review commits" "drift adopt" \
		"server info" "server audit" "server audit verify" "repo validate" \
		diff briefing "check list" "proposal show P-1" "policy auto list" "host sudoers $here" \
		"diff $here files" "check run $here files" "sweep $here"; do
		# shellcheck disable=SC2086
		"$opsdeck" $args --json >"$tmp/json" || fail "$args --json: status $?"
		if command -v jq >/dev/null; then
			jq -e 'type == "object"' "$tmp/json" >/dev/null || fail "$args --json is no object"
		fi
	done
}

@test "clients that come at once share one new server" {
	make_estate
	sweep
	"$opsdeck" server stop
	: >"$tmp/state/serve.log"
	pids=
	for i in 1 2 3 4; do
		"$opsdeck" sweep "$here" >"$tmp/out.$i" 2>&1 &
		pids="$pids $!"
	done
	for pid in $pids; do
		wait "$pid" || fail "a client was not answered: $(cat "$tmp"/out.?)"
	done
	[ "$(grep -c 'listens on' "$tmp/state/serve.log")" = 1 ] || fail "more than one server"
}
