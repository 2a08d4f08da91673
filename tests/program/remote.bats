#!/usr/bin/env bats
# The ops repo's remote: pushed after each commit, what others push comes in, forks are merged, and nothing
# is lost. With real git over a bare repository. Never sleeps.

load ../tools/case.sh

clean_up() { [ ! -d "$tmp/sshd" ] || "$src/tests/lab/loopback" stop "$tmp/sshd" >/dev/null; }
put() { propose_file "$host" "$tmp/ops/scratch/$1" "$1\n" "${2:-}"; } # NAME [YAML]

# The server pushes in the background: wait until the remote has our commit.
pushed()
{
	until [ "$(git -C "$tmp/forge.git" rev-parse -q --verify main)" = "$(git rev-parse HEAD)" ]; do
		"$opsdeck" server info >/dev/null || fail "no server"
	done
}

colleague() # FILE TEXT: push a commit from another clone
{
	git -C "$tmp/vera" pull -q --no-rebase
	printf '%s\n' "$2" >"$tmp/vera/$1"
	git -C "$tmp/vera" add "$1"
	git -C "$tmp/vera" commit -qm "vera: $1"
	git -C "$tmp/vera" push -q
}

seen() # TEXT: wait until the server has fetched it; it does not fetch at every request
{
	until "$opsdeck" proposal review commits | grep -qF -- "$1"; do :; done
}

share()
{
	has "$(approve "$(put first)" "$host")" committed
	pushed
	git clone -q "$tmp/forge.git" "$tmp/vera"
}

setup()
{
	start_case

	git config --global init.defaultBranch main
	cd "$tmp"
	git init -q --bare forge.git
	"$opsdeck" init ops >/dev/null
	cd ops
	git remote add origin "$tmp/forge.git"
	host=$(sed -n 's/^estate: //p' fleet.yml)
	# Hooks of the clone belong to nobody who is here.
	printf '#!/bin/sh\ntouch %s/hook\n' "$tmp" >.git/hooks/pre-push
	chmod +x .git/hooks/pre-push
	"$opsdeck" sweep >/dev/null
}

@test "each commit is pushed" {
	has "$(approve "$(put first)" "$host")" committed
	pushed
	[ ! -e "$tmp/hook" ] || fail "a hook ran"
}

@test "what others push comes in, and takes effect when it is accepted" {
	share
	colleague notes.md "from vera"
	seen "+from vera"
	id=$(put second)
	refused 5 "at the remote, but" approve "$id" "$host"
	[ ! -e notes.md ] || fail "it is in the work tree already"
	has "$("$opsdeck" proposal review commits)" "+from vera"
	has "$(accept)" accepted
	is "$(cat notes.md)" "from vera"
	is "$(git status --porcelain)" ""
	has "$(approve "$id" "$host")" committed
	pushed

	step="the note of a rejection makes no fork"
	id=$(put unwanted)
	colleague notes.md "before the note"
	refused 5 "at the remote, but" "$opsdeck" proposal reject "$id" -m "not now" --note
	has "$(accept)" accepted
	has "$("$opsdeck" proposal reject "$id" -m "not now" --note)" rejected
	pushed
	is "$(git log --merges --oneline)" ""

	step="a rejection without a note does not ask the remote"
	id=$(put unasked)
	git config remote.origin.uploadpack "touch $tmp/asked; git-upload-pack"
	has "$("$opsdeck" proposal reject "$id" -m no)" rejected
	[ ! -e "$tmp/asked" ] || fail "it fetched"
	git config --unset remote.origin.uploadpack

	step="work that is not committed is not overwritten"
	colleague notes.md "hers"
	seen "+hers"
	echo mine >notes.md
	refused 5 "notes.md" accept
	is "$(cat notes.md)" mine
	git checkout -q notes.md
	has "$(accept)" accepted
	is "$(cat notes.md)" hers
}

@test "a push while a change is applied makes no fork" {
	share
	mkfifo "$tmp/hold"
	id=$(put held "verify: [{command: [/usr/bin/cat, $tmp/hold], host: $host}]")
	approve "$id" "$host" >"$tmp/answer" 2>&1 &
	pid=$!
	exec 5>"$tmp/hold"
	colleague notes.md "meanwhile"
	exec 5>&-
	if wait $pid; then fail "it was committed"; fi
	has "$(cat "$tmp/answer")" "the remote has new commits"
	has "$(accept)" accepted
	"$opsdeck" proposal retry "$id" >/dev/null 2>&1 || true # the server may have tried it by itself
	has "$(git log -1 --format=%s)" "put held"
	pushed
	is "$(git log --merges --oneline)" ""

	step="a change that failed meanwhile is recorded later"
	id=$(put failed "verify: [{command: [/usr/bin/grep, -q, yes, $tmp/hold], host: $host}]")
	approve "$id" "$host" >"$tmp/answer" 2>&1 &
	pid=$!
	exec 5>"$tmp/hold"
	colleague notes.md "meanwhile again"
	exec 5>&-
	if wait $pid; then fail "it was committed"; fi
	has "$(cat "$tmp/answer")" "the remote has new commits"
	has "$(accept)" accepted
	"$opsdeck" server stop # what it does every minute, it does at startup too
	"$opsdeck" sweep >/dev/null
	has "$(git log -1 --format=%s)" "put failed"
	pushed
}

@test "a remote that is gone is told, and nothing is lost" {
	share
	mv "$tmp/forge.git" "$tmp/gone.git"
	has "$(approve "$(put fourth)" "$host")" committed
	until "$opsdeck" status --json | grep -q '"unpushed": "2'; do "$opsdeck" server info >/dev/null; done
	has "$("$opsdeck" status)" "not pushed since"
	mv "$tmp/gone.git" "$tmp/forge.git"

	step="a fork is merged after a review"
	colleague other.md "beside it"
	"$opsdeck" server stop
	"$opsdeck" sweep >/dev/null
	said=$("$opsdeck" proposal review commits)
	has "$said" "+beside it"
	lacks "$said" "fourth"
	has "$(accept)" accepted
	is "$(git log -1 --format='%s, %an' --merges)" "Merge the commits of the remote, max"
	is "$(cat other.md scratch/fourth)" "beside it
fourth"
	pushed
	# The remote has the commit a moment before git tells the server.
	while "$opsdeck" status | grep -q "not pushed"; do "$opsdeck" server info >/dev/null || fail "no server"; done
	git -C "$tmp/vera" pull -q --no-rebase
	git -C "$tmp/vera" log --format=%s | grep -q "put fourth" || fail "the forge lacks a commit"
}

@test "the server uses the deploy key that serve.yml names" {
	[ -x /usr/sbin/sshd ] || skip "sshd is not installed"
	"$opsdeck" server stop
	LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 1 "$tmp/sshd" >/dev/null
	port=$(cut -f 3 "$tmp/sshd/hosts.tsv")
	mkdir "$tmp/state"
	echo "[127.0.0.1]:$port $(cut -d ' ' -f 1,2 "$tmp/sshd/h000/key.pub")" >"$tmp/state/known_hosts"
	cat >"$tmp/serve.yml" <<-END
		repo: $tmp/ops
		state: $tmp/state
		socket: $tmp/sock
		roles: {operators: [$(id -un)]}
		keys: {deploy: $tmp/sshd/key}
	END
	# ssh ignores $HOME and would read the real ~/.ssh/config, so add -F to the server's ssh command.
	cat >"$tmp/connect" <<-END
		eval "\$GIT_SSH_COMMAND -F none -p $port 127.0.0.1 \$1 $tmp/forge.git"
	END
	git config protocol.ext.allow always
	git remote set-url origin "ext::sh $tmp/connect %S"
	git commit -q --allow-empty -m "over ssh"
	mkfifo "$tmp/ready"
	"$opsdeck" server run --on-demand --config "$tmp/serve.yml" --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	server=$!
	is "$(cat "$tmp/ready")" ready
	view=$("$opsdeck" --config "$tmp/serve.yml" proposal review commits)
	"$opsdeck" --config "$tmp/serve.yml" proposal approve commits --review-hash "$(printf '%s\n' "$view" | field review-hash)" >/dev/null
	until [ "$(git -C "$tmp/forge.git" rev-parse main)" = "$(git rev-parse HEAD)" ]; do
		"$opsdeck" --config "$tmp/serve.yml" server info >/dev/null || fail "$(cat "$tmp/serve.log")"
	done
	kill $server
	wait $server || true
}
