#!/usr/bin/env bats
# Files with secrets are adopted as tokens, which confirm no guess and never reach a host.

load ../tools/case.sh

tool() { "$src/tests/tools/mcp-call" "$1" "$2" "$opsdeck" mcp; }
drift() { "$opsdeck" sweep >/dev/null; "$opsdeck" diff a "${1:-files}" || true; }

setup()
{
	start_case

	umask 022
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir checks "$tmp/box"
	cp -r "$src/checks/files" "$src/checks/reachable" checks
	cat >fleet.yml <<-END
		estate: secrets
		hosts:
		  a:
		    transport: local
		    scratch_dir: $tmp/box
		    secret_files: [$tmp/box/safe]
	END
	git add -A && git commit -qm "an estate"
	echo hunter2 >"$tmp/box/safe"
	echo password=hunter2 >"$tmp/box/known"
	cp "$tmp/box/known" "$tmp/box/guess"
	printf 'hunter2\n# since May\n' >"$tmp/box/restic-pass"
	printf '\0hunter2' >"$tmp/box/disk.key"
	echo "the key is hunter2Xq7LmZ4vB9KdW3" >"$tmp/box/random"
	echo "data: $(echo db_password=hunter2-too | base64)" >"$tmp/box/encoded"
	printf '\0\npassword=hunter2\n' >"$tmp/box/binary"
	echo right >"$tmp/box/plain"
	mkdir "$tmp/box/.git"
	drift >/dev/null
}

@test "files with secrets are adopted as tokens, and restored" {
	step="a trial adoption shows tokens"
	refused 0 "+ | [secret-" tool propose '{"try": true, "reason": "r", "steps": [{"adopt": "files", "host": "a"}]}'
	lacks "$said" hunter
	lacks "$said" password=

	step="a file that git cannot keep stops no other"
	view=$("$opsdeck" drift adopt </dev/null)
	"$opsdeck" drift adopt --review-hash "$(printf '%s\n' "$view" | field review-hash)" -m right >/dev/null
	said=$(drift)
	has "$said" "add its path to exceptions.yml"
	for f in known random encoded safe restic-pass disk.key binary; do
		has "$(cat "refs/a/files$tmp/box/$f")" "[secret-"
		lacks "$said" "box/$f"
	done
	rm -r "$tmp/box/binary" "$tmp/box/.git"
	adopt >/dev/null

	step="a guess in one file says nothing about another"
	lacks "$(cat "refs/a/files$tmp/box/guess")" "$(cat "refs/a/files$tmp/box/known")"

	step="a changed secret is drift, and is restored"
	for f in known safe; do
		sed -i s/hunter2/hunter3/ "$tmp/box/$f"
		has "$(drift)" "box/$f"
		must_commit "$(propose '{restore: files, host: a}')" a
		has "$(cat "$tmp/box/$f")" hunter2
	done

	step="a token in place of the secret is drift"
	for f in known restic-pass; do
		cp "$tmp/box/$f" "$tmp/right"
		cat "refs/a/files$tmp/box/$f" >"$tmp/box/$f"
		has "$(drift)" "box/$f"
		cat "$tmp/right" >"$tmp/box/$f"
	done

	step="the secret is nowhere"
	lacks "$(git log -p --text -- refs)" hunter
	is "$(grep -rl --exclude-dir=runner hunter "$tmp/.local/state")" ""
}

@test "the audit log confirms no guess" {
	refused 3 "looks like a secret" propose "{title: t, reason: r,
  steps: [{file: $tmp/box/password=hunter2, host: a, content: token=guess}]}"
	has "$("$opsdeck" server audit --json)" "password=[secret-xxxxxxxxxxxx]"
}

@test "the checks see a job and a rule between the markers of a key" {
	rm -r "$tmp/box/binary" "$tmp/box/.git"
	between() { printf '%s\n' "# -----BEGIN PRIVATE KEY----- " "$1" "# -----END"; }
	mkdir -p "$tmp/etc/sudoers.d"
	echo "root ALL=(ALL) ALL" >"$tmp/etc/sudoers"
	printf '@daily root %s\n' "job --password hunter2" "other Yx8vQ2mZp7LwR4tN9sB1cAa3Kx9vQ2" >"$tmp/etc/crontab"
	cp -r "$src/checks/cron" "$src/checks/sudoers" checks
	sed -i -e '/sudo: true/d; /present:/d; s/{tags: .linux.}/everywhere/' \
		-e "s|/etc/crontab, .*/var/spool.*|-H, $tmp/etc/crontab]|; s|-C, /etc|--owner=0, -C, $tmp/etc|" \
		checks/cron/check.yml checks/sudoers/check.yml
	git add -A && git commit -qm "more checks"
	accept >/dev/null
	adopt >/dev/null
	has "$(cat refs/a/cron)" "job --password [secret-"
	lacks "$(drift cron)" password
	between '* * * * * root /tmp/job' >>"$tmp/etc/crontab"
	between 'eve ALL=(ALL) ALL' >>"$tmp/etc/sudoers"
	has "$(drift cron)" "* root /tmp/job"
	has "$(drift sudoers)" "eve ALL=(ALL) ALL"

	step="a token in place of a job's secret is drift"
	echo "@daily root job --password $(grep -o '\[secret-.*]' refs/a/cron)" >"$tmp/etc/crontab"
	has "$(drift cron)" "root job --password"
}

# In the files of secrets/, words with FAKE are secrets, and words with KEEP are harmless.
@test "an adoption hides unusual secrets, and keeps the settings beside them" {
	install -m 644 "$src"/tests/program/secrets/* "$tmp/box"
	lacks "$(drift; tool propose '{"try": true, "reason": "r", "steps": [{"adopt": "files", "host": "a"}]}')" FAKE
	adopt a files >/dev/null
	is "$(grep -rho 'KEEP[a-z]*' refs | sort)" "$(grep -rho 'KEEP[a-z]*' "$tmp/box" | sort)"
	cmp "$tmp/box/guard-harmless" "refs/a/files$tmp/box/guard-harmless"
	lacks "$(drift; git log -p --text)" FAKE
	is "$(grep -rl --exclude-dir=runner FAKE "$tmp/.local/state")" ''
}
