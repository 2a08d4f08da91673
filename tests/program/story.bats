#!/usr/bin/env bats
# From init to a committed change, with the real program on the local transport, in a temporary home:
# find a drift, propose a change, approve, apply, verify and commit it. Needs no network and no root,
# and never sleeps.

load ../tools/case.sh

setup()
{
	start_case

	mkdir -p "$tmp/data/checks" "$tmp/data/runbooks"
	cp -r "$src/checks/files" "$tmp/data/checks/"
	cp "$src/runbooks/files.md" "$tmp/data/runbooks/"
}

@test "a drift is found, and its fix is proposed, approved and committed" {
	step="init makes an ops repo, once"
	cd "$tmp"
	refused 4 "there is no ops repo here" "$opsdeck" sweep
	has "$("$opsdeck" init ops)" "made an ops repo"
	cd ops
	first=$(git rev-parse HEAD)
	echo "# mine" >>fleet.yml
	has "$("$opsdeck" init .)" "already"
	is "$(tail -n 1 fleet.yml)" "# mine"
	git checkout -q fleet.yml
	is "$(git rev-parse HEAD)" "$first"
	host=$("$opsdeck" repo validate --json | grep -c '"ok": true')
	is "$host" 1
	host=$(sed -n 's/^estate: //p' fleet.yml)

	step="two clients at once start one server"
	"$opsdeck" sweep >"$tmp/a" &
	one=$!
	"$opsdeck" sweep >"$tmp/b" &
	two=$!
	wait $one || fail "the first sweep failed"
	wait $two || fail "the second sweep failed"
	is "$(grep -c 'listens on' "$tmp"/.local/state/opsdeck/*/serve.log)" 1
	has "$("$opsdeck" status)" "no reference yet"

	step="adopt makes the present state the reference"
	shown=$("$opsdeck" drift adopt | field review-hash)
	refused 5 "not what was shown" "$opsdeck" drift adopt --review-hash 0000 -m x
	refused 2 "the reason is missing" "$opsdeck" drift adopt --review-hash "$shown" -m " "
	has "$("$opsdeck" drift adopt --review-hash "$shown" -m 'first look')" "commit"
	is "$(cat "refs/$host/files$tmp/ops/scratch/motd")" "$(cat scratch/motd)"
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" status --only ok)" "1 file as in the reference"

	step="drift is found"
	echo changed by hand >scratch/motd
	"$opsdeck" sweep >/dev/null
	diff=$("$opsdeck" diff "$host" files)
	has "$diff" "+ | changed by hand"
	has "$diff" "- | Welcome to $host."
	has "$("$opsdeck" history)" "drift"

	step="a change is proposed"
	cat >"$tmp/change.yml" <<-END
		title: put motd back to its reference
		reason: somebody edited it by hand
		runbook: files
		steps:
		  - {file: $tmp/ops/scratch/motd, host: $host, from_reference: refs/$host/files$tmp/ops/scratch/motd,
		     owner: $(id -un), group: $(id -gn), mode: "$(stat -c 0%a scratch/motd)"}
		verify:
		  - {check: files, host: $host}
	END
	has "$("$opsdeck" proposal new "$tmp/change.yml")" "P-1 waiting"
	has "$("$opsdeck" proposal list)" "put motd back"
	refused 2 "-:1:1: unknown key" "$opsdeck" proposal new - <<-END
		titel: x
	END

	step="only what was shown can be approved"
	review=$("$opsdeck" proposal review P-1)
	has "$review" "+Welcome to $host."
	has "$review" "(end of change)"
	plan=$(printf '%s\n' "$review" | field plan)
	shown=$(printf '%s\n' "$review" | field review-hash)
	zero=0000000000000000000000000000000000000000000000000000000000000000
	refused 2 "--review-hash is missing" "$opsdeck" proposal approve P-1
	has "$(request approve '{"id":"P-1","plan":"'$zero'","review_hash":"'"$shown"'","reason":"x"}')" "differ from the plan"
	refused 5 "" "$opsdeck" proposal approve P-1 --review-hash "$zero" -m x
	refused 3 "--read-only" "$opsdeck" proposal review P-1 --read-only
	is "$(cat scratch/motd)" "changed by hand"

	step="a file that changed since the review is not overwritten"
	echo changed again >scratch/motd
	refused 5 "its content changed" "$opsdeck" proposal approve P-1 --review-hash "$shown" -m x
	is "$(cat scratch/motd)" "changed again"
	has "$("$opsdeck" proposal list)" "outdated"

	step="after another review it is applied, verified and committed"
	review=$("$opsdeck" proposal review P-1)
	has "$review" "-changed again"
	plan=$(printf '%s\n' "$review" | field plan)
	shown=$(printf '%s\n' "$review" | field review-hash)
	echo mine >README.md
	git add README.md
	has "$("$opsdeck" proposal approve P-1 --review-hash "$shown" \
		-m 'the reference is right')" "P-1 done"
	is "$(cat scratch/motd)" "Welcome to $host."
	is "$(ls -A scratch)" motd
	message=$(git log -1 --format=%B)
	has "$message" "the reference is right"
	for trailer in "Proposal: P-1" "Plan: $plan" "Proposed-by: " "Approved-by: " "Host: $host" \
		"Runbook: files" "Verified: 1 of 1" "Audit: "; do
		has "$message" "$trailer"
	done
	has "$(git show --stat --format= HEAD)" "P-1.yml"
	is "$(git status --porcelain)" "A  README.md"
	git commit -qam "notes"
	has "$("$opsdeck" status --all)" "1 file as in the reference"
	refused 5 "" "$opsdeck" proposal approve P-1 --review-hash "$shown" -m again

	step="commits of others are incoming until they are accepted"
	incoming=$("$opsdeck" proposal review commits)
	has "$incoming" "README.md"
	cp "$tmp/change.yml" "$tmp/second.yml"
	echo drift >scratch/motd
	"$opsdeck" proposal new "$tmp/second.yml" >/dev/null
	review=$("$opsdeck" proposal review P-2)
	refused 5 "opsdeck proposal review commits" "$opsdeck" proposal approve P-2 -m x \
		 \
		--review-hash "$(printf '%s\n' "$review" | field review-hash)"
	is "$(cat scratch/motd)" drift
	refused 5 "not what was shown" "$opsdeck" proposal approve commits --review-hash "$zero"
	has "$("$opsdeck" proposal approve commits --review-hash "$(printf '%s\n' "$incoming" | field review-hash)")" accepted

	step="a broken fleet.yml is not accepted, the old one stays in force"
	printf 'hosts: {\n' >fleet.yml
	git commit -qam "break it"
	shown=$("$opsdeck" proposal review commits | field review-hash)
	refused 2 "fleet.yml:" "$opsdeck" proposal approve commits --review-hash "$shown"
	has "$("$opsdeck" sweep)" "1 host "

	step="the audit chain is intact"
	"$opsdeck" proposal withdraw P-2 -m "not needed" >/dev/null
	sed 's/mode: ".*"/mode: "0600"/' "$tmp/change.yml" >"$tmp/third.yml"
	"$opsdeck" proposal new "$tmp/third.yml" >/dev/null
	"$opsdeck" proposal withdraw P-3 -m "not needed either" >/dev/null
	has "$("$opsdeck" server audit verify)" "commits match them"

	step="the server stops when asked, and starts again after a kill"
	pid=$("$opsdeck" server info --json | sed -n 's/^ *"pid": \([0-9]*\),*$/\1/p')
	kill -9 "$pid"
	plans=$(echo "$tmp"/.local/state/opsdeck/*/plans)
	is "$(find "$plans" -type f | wc -l)" 3 # two plans, and what the first one replaced
	echo half >"$plans/.half-written"
	has "$("$opsdeck" sweep)" "1 host "

	step="the plans of withdrawn proposals are deleted, the others stay"
	is "$(LC_ALL=C ls -A "$plans")" "$(printf '%s\n' "$plan" "$plan.P-1-1")"
	refused 5 "P-3 is closed (withdrawn)" "$opsdeck" proposal review P-3
	"$opsdeck" server stop
	[ ! -S "$(echo "$tmp"/.local/state/opsdeck/*/sock)" ] || fail "the socket was left behind"
	if grep -q 'Sanitizer\|runtime error' "$tmp"/.local/state/opsdeck/*/serve.log; then
		fail "serve.log has a sanitizer report"
	fi
}
