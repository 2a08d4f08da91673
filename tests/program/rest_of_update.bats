#!/usr/bin/env bats
# After a version has failed in the maintenance window, the other approved versions are installed, and nothing else.
# The window is open at the real time, and the server's clock begins three hours earlier.

load ../tools/case.sh
load ../tools/updates.sh

setup()
{
	start_case
	opsdeck=$build/tests/tools/moved_clock
	export TZ=UTC OPSDECK_STATE="$tmp/state"
	set_clock -3
	make_updates_estate
	cat >>"$tmp/data/steps/package.sh" <<-END
		host=$tmp/\$(basename "\${var%/*}")
		do_show() { old simulation | sed 's/^/add /'; [ -e \$host/lost ] || echo undoable; }
		do_apply() {
			if [ -p \$host/hold ]; then cat \$host/hold && rm \$host/hold; fi
			if was 'simulation bad 1 2' && [ ! -e \$host/tolerant ]; then echo 'result broken bad' && return 1; fi
			old simulation | cut -d ' ' -f 1 >>\$host/installed
		}
	END
	echo 'kernel unchanged' | tee "$tmp/a/state" >"$tmp/b/state"
	touch "$tmp"/{a,b}/{installed,readable}
	sed -i 's|"{scratch_dir}/apt"|"{scratch_dir}/readable", &|' checks/updates/check.yml
	mkdir boundary
	echo 'may package upgrade * offer=* except=*' | tee boundary/a >boundary/b
	echo 'sweep: {every: 24h, deadline: 240s}' >>fleet.yml
	echo "maintenance: [$(date -d '-1 hour' +%R)-$(date -d '+1 hour' +%R)]" >policy.yml
	git add -A && git commit -qm "an open window"
	publish a bad lib
	publish b bad lib tool
	sweep
}

set_clock() { echo $(($1 * 3600)) >"$tmp/new" && mv "$tmp/new" "$tmp/clock"; } # HOURS
is_in() { [ "$(proposal_state "$1")" = "$2" ]; }
has_installed() { [ "$(xargs <"$tmp/$1/installed")" = "$2" ]; }
approve_set() # SET CONFIRMATION OPTION...
{
	set_clock "${approval_hour:-0}"
	view=$("$opsdeck" proposal review "$1" </dev/null)
	"$opsdeck" proposal approve "$1" --review-hash "$(field review-hash <<<"$view")" -m "the week" --confirm "${@:2}" </dev/null
}
accept_commits()
{
	"$opsdeck" proposal approve commits --review-hash "$("$opsdeck" proposal review commits </dev/null | field review-hash)" -m r
}
# The check of b cannot look, so that its offer is not replaced until the case is ready.
fail_at_night()
{
	rm "$tmp/b/readable"
	approve_set updates "2 changes" --window
	wait_for is_in P-1 rolled-back
	wait_for is_in P-2 outdated
}
# The first sweep finds the failure, and the second one the new offers. The server stops only after their reviews.
rest_of_b_waits()
{
	touch "$tmp/b/readable"
	sweep && sweep
	wait_for "$opsdeck" server stop
	has "$("$opsdeck" proposal list --all | grep 'Upgrade lib.*' | grep -E '\sb\s')" waiting
	has_installed b ""
}

@test "the other updates go on without the version that has failed" {
	fail_at_night
	has "$view" "the others go on"
	touch "$tmp/b/readable"
	sweep && sweep
	wait_for has_installed a lib
	wait_for has_installed b "lib tool"
	wait_for is_in P-3 committed
	wait_for is_in P-4 committed
	has "$(git log -1 --grep 'Host: b')" "Approved-as-part-of: P-2"
	has "$("$opsdeck" proposal show P-3)" "part of    | P-"
	said=$("$opsdeck" briefing)
	has "$said" "probably caused by bad=2"
	has "$said" "done on b"
	lacks "$said" "not run"
}

@test "a version that has appeared since the approval is not installed" {
	fail_at_night
	publish b bad lib tool unseen
	rest_of_b_waits
}

@test "a later review does not widen the approval" {
	rm "$tmp/b/readable"
	review P-2
	"$opsdeck" proposal approve P-2 --review-hash "$shown" -m r --confirm b --window
	publish b bad lib tool unseen
	set_clock 0
	wait_for is_in P-2 outdated
	review P-2
	review P-1
	refused 1 "rolled back" approve_reviewed P-1 a
	rest_of_b_waits
}

@test "the rest waits if it could no longer be rolled back" {
	fail_at_night
	touch "$tmp/b/lost"
	rest_of_b_waits
}

@test "the rest waits if the policy has changed" {
	fail_at_night
	wait_for is_in P-3 committed
	echo '# Edited.' >>policy.yml
	git commit -qam "another policy" && wait_for accept_commits
	rest_of_b_waits
}

@test "the rest waits if it needs a permit" {
	git rm -q boundary/b && git commit -qm "a narrower boundary" && accept_commits
	fail_at_night
	rest_of_b_waits
}

@test "an approval for now does not cover the rest" {
	rm "$tmp/b/readable"
	refused 1 "did not succeed" approve_set updates "2 changes"
	wait_for is_in P-2 outdated
	rest_of_b_waits
}

@test "an approval that was taken back does not cover the rest" {
	mkfifo "$tmp/a/hold"
	approve_set updates "2 changes" --window
	"$opsdeck" proposal cancel P-2
	echo >"$tmp/a/hold"
	wait_for is_in P-1 rolled-back
	rest_of_b_waits
	has_installed a ""
}

@test "nor does one that was taken back before the window" {
	approval_hour=-3 approve_set updates "2 changes" --window
	"$opsdeck" proposal cancel P-2
	set_clock 0
	wait_for is_in P-1 rolled-back
	sweep && sweep
	wait_for has_installed a lib
	rest_of_b_waits
}

@test "the rest can be cancelled before it is queued" {
	fail_at_night
	wait_for is_in P-3 committed
	has "$("$opsdeck" proposal cancel updates)" "no routine updates are queued"
	rest_of_b_waits
}

@test "nothing is queued during a freeze" {
	fail_at_night
	wait_for is_in P-3 committed
	"$opsdeck" freeze -m "I want to look first."
	rest_of_b_waits
}

@test "an approval covers a smaller update only after a failure" {
	rm "$tmp/b/readable"
	mkfifo "$tmp/a/hold"
	touch "$tmp/a/tolerant"
	approve_set updates "2 changes" --window
	publish b lib
	echo >"$tmp/a/hold"
	wait_for is_in P-2 outdated
	rest_of_b_waits
}
