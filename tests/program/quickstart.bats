#!/usr/bin/env bats
# What a newcomer gets: quickstart's proposal, approved, really changes the file, is verified and
# committed with all trailers, the operator's own dirty work stays, and the audit chain fits.

load ../tools/case.sh
load ../tools/dotfiles.sh

setup()
{
	start_case
	export OPSDECK_QUICKSTART=$tmp/ops
	unset OPSDECK_DATADIR GIT_AUTHOR_NAME GIT_AUTHOR_EMAIL
	set -o pipefail
	quickstart="$src/quickstart --check --build $build"
}

@test "the proposal of quickstart is applied, verified and committed" {
	# The newcomer has settings of their own, and their signing key is not at hand at first.
	umask 077
	write_dotfiles "$HOME"
	mv "$HOME/.ssh/signing" "$tmp/signing"
	out=$($quickstart) || fail "quickstart --check: $out"
	mv "$tmp/signing" "$HOME/.ssh/signing"
	id=$(printf '%s\n' "$out" | sed -n 's/^waiting proposal: //p')
	[ -n "$id" ] || fail "no proposal waits: $out"
	printf '%s\n' "$out" | grep ' reachable ' >/dev/null || fail "no finding about this machine: $out"

	cd "$OPSDECK_QUICKSTART"
	again=$($quickstart | sed -n 's/^waiting proposal: //p')
	[ "$again" = "$id" ] || fail "run again it made '$again' beside $id"

	"$opsdeck" repo validate >/dev/null || fail "$("$opsdeck" repo validate)"
	grep -q 'by hand' scratch/motd || fail "nothing is wrong with the scratch directory file"
	echo '# mine' >>policy.yml
	before=$(git rev-parse HEAD)
	shown=$("$opsdeck" proposal review "$id")
	hash() { printf '%s\n' "$shown" | sed -n "s/^$1 *\\([0-9a-f]\\{64\\}\\)\$/\\1/p" | tail -n 1; }

	# Not what was shown: refused, and nothing is done.
	if "$opsdeck" proposal approve "$id" --review-hash "$(printf '%064d' 0)" \
		-m 'unread' >/dev/null 2>&1; then
		fail "an approval of what was not shown was taken"
	fi
	grep -q 'by hand' scratch/motd || fail "the refused approval changed the file"

	"$opsdeck" proposal approve "$id" --review-hash "$(hash review-hash)" \
		-m 'nobody asked for that line' >"$tmp/approve" 2>&1 || fail "$(cat "$tmp/approve")"
	if grep -q 'by hand' scratch/motd; then fail "the scratch directory file is as before"; fi
	cmp -s scratch/motd "$(find refs -path '*/files/*' -name motd)" || fail "the file is not its reference"
	left=$(find scratch -name '.opsdeck-*')
	[ -z "$left" ] || fail "left behind: $left"

	[ "$(git rev-parse HEAD^)" = "$before" ] || fail "not one commit on top of what was there"
	message=$(git log -1 --format=%B)
	for trailer in "Proposal: $id" "Plan: $(hash plan)" 'Proposed-by: ' 'Approved-by: ' 'Host: ' \
		'Runbook: files' 'Verified: 1 of 1' 'Audit: '; do
		printf '%s\n' "$message" | grep "^$trailer" >/dev/null || fail "no trailer '$trailer' in: $message"
	done
	printf '%s\n' "$message" | grep '^nobody asked for that line$' >/dev/null || fail "the reason is not in: $message"
	[ "$(git log -1 --format=%an)" = "$(git config user.name)" ] || fail "the author is not the approver"
	git cat-file commit HEAD | grep ^gpgsig >/dev/null || fail "the commit is not signed"
	git show --stat --format= HEAD | grep "changes/.*$id" >/dev/null || fail "the commit holds no record"
	[ "$(git status --porcelain)" = ' M policy.yml' ] || fail "the operator's work: $(git status --porcelain)"
	git checkout -q policy.yml
	"$opsdeck" server audit verify || fail "the audit chain"
	"$opsdeck" status '*' files | grep ' ok ' >/dev/null || fail "still drift: $("$opsdeck" status --all)"
}
