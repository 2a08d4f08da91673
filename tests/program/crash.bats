#!/usr/bin/env bats
# The server is killed while it commits, or cannot commit. tests/unit/io/git/test_repo.c tries every moment of a commit.

load ../tools/case.sh

# serve_until NAME: start a server that dies when it renames a file whose path ends with NAME.
serve_until()
{
	cat >"$tmp/die.c" <<-END
		#define _GNU_SOURCE
		#include <fcntl.h>
		#include <fnmatch.h>
		#include <signal.h>
		#include <stdio.h>
		int rename(const char *from, const char *to)
		{
			if (!fnmatch("*/$1", from, 0))
				raise(SIGKILL);
			return renameat(AT_FDCWD, from, AT_FDCWD, to);
		}
	END
	${CC:-cc} -shared -fPIC -o "$tmp/die.so" "$tmp/die.c"
	mkfifo "$tmp/ready"
	LD_PRELOAD=$tmp/die.so ASAN_OPTIONS=verify_asan_link_order=0 \
		"$opsdeck" server run --on-demand --linger 2m --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	server=$!
	is "$(cat "$tmp/ready")" ready
}

# crash COMMAND...: run a command during which the server dies.
crash()
{
	if "$@" >/dev/null 2>&1; then fail "the server did not die"; fi
	wait $server || true
}

add_policy() { request edit "{\"parent\":\"$(git rev-parse HEAD)\",\"files\":{\"policy.yml\":\"expires: 1d\"},\"title\":\"t\",\"reason\":\"r\"}" | grep -q .; }
accepted() { "$opsdeck" server info --json | json_field accepted; }

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	echo '{estate: home, hosts: {a: {transport: local}}}' >fleet.yml
	git add -A && git commit -qm 'an estate'
}

@test "the record of a change is committed after a crash while the branch moves" {
	serve_until main.lock
	id=$(propose '{note: first, text: It survives.}')
	review "$id"
	crash approve_reviewed "$id" repo
	[ -e .git/refs/heads/main.lock ] || fail "there is no lock"
	sweep
	is "$(proposal_state "$id") $(accepted)" "committed $(git rev-parse HEAD)"
	is "$(git status --porcelain && find .git -name '*.lock')" ""
}

@test "an edit is checked out and accepted after a crash" {
	serve_until index.opsdeck
	crash add_policy
	sweep
	is "$(cat policy.yml) $(accepted)" "expires: 1d $(git rev-parse HEAD)"
	is "$(git status --porcelain)" ""
}

@test "only the server's own commit is accepted after a crash" {
	serve_until main.lock
	before=$(git rev-parse HEAD)
	crash add_policy
	rm .git/index.lock .git/refs/heads/main.lock
	git commit -q --allow-empty -m 'not approved'
	sweep
	is "$(accepted)" "$before"
}

@test "a missing commit is shown with its cause" {
	id=$(propose '{note: first, text: It waits for git.}')
	: >.git/refs/heads/main.lock
	approve "$id" repo >/dev/null 2>&1 || true
	for command in status briefing doctor; do
		said=$("$opsdeck" $command 2>&1) || true
		has "$said" "$id: not in git yet"
		has "$said" main.lock
	done
	has "$said" "FAILED ops repo"

	step="a lock that nobody releases is removed"
	touch -d '1 hour ago' .git/refs/heads/main.lock
	has "$("$opsdeck" proposal retry "$id")" committed
	lacks "$("$opsdeck" status)" "not in git"
}
