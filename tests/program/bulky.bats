#!/usr/bin/env bats
# An agent sends few proposals, but large ones. They must not fill the disk.

load ../tools/case.sh

large() # NAME
{
	printf 'title: %s\nreason: r\nsteps:\n- reference: runbooks/%s.md\n  content: |\n' "$1" "$1"
	seq -f "    %g $(seq -s ' ' 100)" 1500
}

is_listed() { "$opsdeck" proposal list --json | grep -qF "$1"; }

setup()
{
	start_case

	"$opsdeck" init "$tmp/ops" >/dev/null
	cd "$tmp/ops"
	mkdir -p runbooks
	perl -e 'print "\t" x 99, "\n" for 1 .. 4500' | tee runbooks/a.md >runbooks/b.md
	git add -A
	git commit -qm "files whose view is ten times their size"
	"$opsdeck" sweep >/dev/null
}

@test "a review that is too large is not stored" {
	"$src/tests/tools/mcp-call" propose '{"title": "t", "reason": "r", "steps": [
		{"reference": "runbooks/a.md", "content": "a"}, {"reference": "runbooks/b.md", "content": "b"}]}' \
		"$opsdeck" mcp >"$tmp/mcp.log"
	wait_for is_listed "may take up 8 MiB"
}

@test "withdrawing makes no room at once, nor does another name" {
	n=0
	while said=$(large "a$n" | "$opsdeck" proposal new - --agent "name$n" 2>&1); do
		"$opsdeck" proposal withdraw "${said%% *}" -m again >/dev/null
		n=$((n + 1))
		[ $n -lt 20 ] || fail "all were taken"
	done
	has "$said" "may take up 8 MiB"
	[ $n -gt 3 ] || fail "only $n were taken"

	step="the operator can still propose"
	has "$(large mine | "$opsdeck" proposal new -)" waiting
}
