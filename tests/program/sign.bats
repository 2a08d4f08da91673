#!/usr/bin/env bats
# Commits that the approver signs with their own git, with SSH and GPG keys made here. Never sleeps.

load ../tools/case.sh

clean_up() { gpgconf --kill gpg-agent >/dev/null 2>&1 || true; }
put() { propose_file "$host" "$tmp/ops/scratch/$1" "$1\n"; } # NAME
verify() { git verify-commit HEAD 2>&1 || fail "$(git log -1 --show-signature)"; }

setup()
{
	start_case

	for tool in ssh-keygen gpg; do
		command -v $tool >/dev/null || skip "there is no $tool"
	done

	answer=$build/tests/screens/answer
	GNUPGHOME=$tmp/g
	export GNUPGHOME
	mkdir -m 700 "$GNUPGHOME"

	git config --global user.name "Max M."
	git config --global commit.gpgsign true
	git config --global gpg.format ssh
	git config --global user.signingkey "$tmp/key.pub"
	git config --global gpg.ssh.allowedSignersFile "$tmp/allowed"
	ssh-keygen -q -t ed25519 -N '' -f "$tmp/key"
	echo "max@example.net $(cat "$tmp/key.pub")" >"$tmp/allowed"
	cd "$tmp"
	"$opsdeck" init ops >/dev/null
	cd ops
	host=$(sed -n 's/^estate: //p' fleet.yml)
	"$opsdeck" sweep >/dev/null
}

@test "a commit is signed with an SSH key" {
	has "$(approve "$(put ssh)")" "(committed): commit $(git rev-parse HEAD)"
	has "$(verify)" 'Good "git" signature for max@example.net'
	name=$(git var GIT_AUTHOR_IDENT | sed 's/ <.*//') # some versions of git take the last dot away
	is "$(git log -1 --format='%an %ae, %cn %ce')" "$name max@example.net, $name max@example.net"
	is "$(git status --porcelain)" ""
	audit_is_intact
}

@test "GIT_CONFIG_GLOBAL names the settings, and they prefer another hash" {
	mv "$tmp/.gitconfig" "$tmp/settings"
	export GIT_CONFIG_GLOBAL="$tmp/settings"
	git config --global init.defaultObjectFormat sha256
	has "$(approve "$(put elsewhere)")" committed
	verify >/dev/null
	git config --global --unset init.defaultObjectFormat
	unset GIT_CONFIG_GLOBAL
	mv "$tmp/settings" "$tmp/.gitconfig"
	audit_is_intact
}

@test "a program that the repo's own config names is not run" {
	printf '#!/bin/sh\ntouch %s/ran\nexit 1\n' "$tmp" >"$tmp/evil"
	chmod +x "$tmp/evil"
	git config gpg.ssh.program "$tmp/evil"
	has "$(approve "$(put local)")" committed
	[ ! -e "$tmp/ran" ] || fail "it ran"
	git config --unset gpg.ssh.program
	verify >/dev/null
	audit_is_intact
}

@test "a key with a passphrase asks on the terminal" {
	ssh-keygen -q -p -N "open sesame" -f "$tmp/key" >/dev/null
	id=$(put asked)
	review "$id"
	said=$("$answer" "assphrase" "open sesame" -- "$opsdeck" proposal approve "$id" --review-hash "$shown" \
		-m because 2>&1) || fail "$said"
	has "$said" committed
	verify >/dev/null

	step="without the key it waits for the signature, also after a restart"
	mv "$tmp/key" "$tmp/lost"
	id=$(put late)
	if said=$(approve "$id" 2>&1); then fail "$said"; fi
	has "$said" "git did not sign the commit"
	is "$(cat scratch/late)" late
	has "$("$opsdeck" proposal list)" "waiting (commit missing)"
	kill -9 "$("$opsdeck" server info --json | sed -n 's/^ *"pid": \([0-9]*\),*$/\1/p')"
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" proposal list --json)" "must sign the commit"
	mv "$tmp/lost" "$tmp/key"
	ssh-keygen -q -p -P "open sesame" -N "" -f "$tmp/key" >/dev/null
	has "$("$opsdeck" proposal retry "$id")" committed
	verify >/dev/null
	is "$(git log --format=%B | grep -c "^Proposal: $id\$")" 1
	audit_is_intact
}

@test "a commit is built and signed again when another commit was faster" {
	cat >"$tmp/slow" <<-END
		#!/bin/sh
		# The first time, somebody else's commit is accepted while we sign.
		if mkdir "$tmp/once" 2>/dev/null; then
			cd "$tmp/ops"
			unset GIT_DIR
			git commit -q --no-gpg-sign --allow-empty -m faster
			"$opsdeck" proposal approve commits --review-hash "\$("$opsdeck" proposal review commits | sed -n 's/^review-hash *//p')" >/dev/null
		fi
		exec ssh-keygen "\$@"
	END
	chmod +x "$tmp/slow"
	git config --global gpg.ssh.program "$tmp/slow"
	has "$(approve "$(put raced)")" committed
	git config --global --unset gpg.ssh.program
	verify >/dev/null
	is "$(git log -2 --format=%s | tail -n 1)" faster
	audit_is_intact
}

@test "a rejection that is kept as a note is signed" {
	has "$("$opsdeck" proposal reject "$(put unwanted)" -m "not this" --note)" rejected
	has "$(git log -1 --format=%s)" "was rejected"
	verify >/dev/null
	audit_is_intact
}

@test "a commit is signed with a GPG key" {
	gpg --batch --quiet --passphrase '' --quick-gen-key "Max <max@example.net>" ed25519 sign never 2>"$tmp/gpg" ||
		fail "$(cat "$tmp/gpg")"
	git config --global gpg.format openpgp
	git config --global user.signingkey max@example.net
	has "$(approve "$(put gpg)")" committed
	has "$(verify)" 'Good signature from "Max <max@example.net>"'

	step="who has stopped signing commits without"
	git config --global user.signingkey nobody@example.net
	id=$(put unsigned)
	if said=$(approve "$id" 2>&1); then fail "$said"; fi
	git config --global commit.gpgsign false
	has "$("$opsdeck" proposal retry "$id")" committed
	if git verify-commit HEAD 2>/dev/null; then fail "it is signed"; fi
	audit_is_intact
}
