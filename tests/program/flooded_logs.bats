#!/usr/bin/env bats
# A check of failed logins is not ok if a line limit has cut its period short. These samples are too long to ship.

load ../tools/case.sh

# flood ssh|sudo COMMAND LINES
flood() {
	check=$dir/$1-failures
	mkdir -p "$check/samples" "$check/expected"
	cp -f "$src/checks/$1-failures/check.yml" "$check"
	{
		printf 'about: a flood\norigin: written\nnow: "2026-11-22T06:40:00Z"\nsamples:\n'
		sed -n "/^commands:/,/^facts:/s/^  [a-z_]*:$/& {status: absent}/p" "$check/check.yml" | grep -v " $2:"
		printf '  %s:\n    exit: 0\n    stdout: |\n' "$2"
		seq -f '      2026-11-22T06:39:01+00:00 web1 sudo[901]: %g' "$3"
	} >"$check/samples/$2.yml"
	cat >"$check/expected/$2.yml" <<-EOF
		state: unknown
		summary: "too many log lines to read all 24 hours: see what floods the log, or lower $1_failures_hours"
	EOF
}

setup()
{
	start_case
	dir=$tmp/checks
	unset OPSDECK_DATADIR
}

@test "a flooded log makes sudo-failures unknown" {
	flood sudo denied 1000
	flood sudo pam 1000
	flood sudo authlog 2000
	"$opsdeck" check test --dir "$dir"
}

@test "a flooded log makes ssh-failures unknown" {
	flood ssh preauth 1000
	flood ssh accepted 200
	flood ssh secure 2000
	"$opsdeck" check test --dir "$dir"
}
