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

compose_file() {
	printf '%s\n' services: '  ftp:' '    image: ftp:1' '    environment:' "      - FTP_ACCOUNTS=anna:$1" \
		'      - PORT=21' >"$tmp/box/compose.yaml"
}

@test "the values of a compose file are hidden, and the file can still be changed" {
	rm -r "$tmp/box/binary" "$tmp/box/.git"
	compose_file sunshine
	ref=refs/a/files$tmp/box/compose.yaml
	lacks "$(drift)" sunshine
	adopt >/dev/null
	has "$(cat "$ref")" "FTP_ACCOUNTS=[secret-"
	has "$(tool read "{\"path\": \"$ref\"}")" PORT=21

	cp -r "$src/checks/compose-files" checks
	sed -i 's/{tags: .compose.}/everywhere/; /^  projects:/,/^facts:/{/^facts:/!d}' checks/compose-files/check.yml
	echo "    watch: [$tmp/box/compose.yaml]" >>fleet.yml
	commit_and_accept >/dev/null
	said=$("$opsdeck" check run a compose-files --explain || true)
	has "$said" box/compose.yaml
	lacks "$said" sunshine

	step="a changed value is drift, and is restored"
	compose_file moonshine
	has "$(drift)" "FTP_ACCOUNTS=[secret-"
	must_commit "$(propose '{restore: files, host: a}')" a
	has "$(cat "$tmp/box/compose.yaml")" anna:sunshine

	step="the review shows what the proposer wrote"
	id=$(propose "{file: $tmp/box/compose.yaml, host: a, reason: r, edit: [{new: '      - GREETING=starshine'}]}")
	has "$("$opsdeck" proposal review "$id" </dev/null)" GREETING=starshine
	must_commit "$id" a
	has "$(cat "$tmp/box/compose.yaml")" anna:sunshine
	has "$(cat "$tmp/box/compose.yaml")" GREETING=starshine
	lacks "$(drift)" compose.yaml
	lacks "$(git log -p --text)" shine

	step="and is reverted"
	must_commit "$(propose "{revert: $id}")" a
	lacks "$(cat "$tmp/box/compose.yaml")" GREETING
	lacks "$(drift)" compose.yaml
}

# Add the check cron, for the table $tmp/table, which has lines as grep prints them.
add_cron() {
	cp -r "$src/checks/cron" checks
	sed -i -e '/sudo: true/d; /present:/d; s/{tags: .linux.}/everywhere/' \
		-e "s|/usr/bin/grep, .*|/bin/cat, $tmp/table]|; s|/usr/bin/find, -H.*|/bin/echo, /etc/cron.d/open]|" checks/cron/check.yml
	git add -A && git commit -qm cron
	accept >/dev/null
}

@test "old references lose their values without drift, and the operator is told once" {
	rm -r "$tmp/box/binary" "$tmp/box/.git"
	compose_file sunshine
	ref=refs/a/files$tmp/box/compose.yaml
	printf '%s\n' '/var/spool/cron/crontabs/eve:0 3 * * *  printf  "sunshine" | zfs load-key /dev/x --password=sunshine' \
		'/etc/cron.d/closed:@daily root unrar x -pmoonshine' '/etc/cron.d/open:@daily root zfs list tank' >"$tmp/table"
	add_cron
	adopt >/dev/null
	lacks "$(git log -p --text; grep -ra --exclude-dir=runner shine "$tmp/.local/state")" shine
	has "$(cat refs/a/cron)" "zfs list tank"
	new=$(git rev-parse HEAD)

	step="make the references of an older version"
	cp "$tmp/box/compose.yaml" "$ref"
	sed -i 's/printf "[^"]*"/printf "sunshine"/; s/ -p\[.*/ -pmoonshine/' refs/a/cron
	echo "/var/spool/cron/crontabs/bob @daily unlock starshine  # except: only in summer" >>refs/a/cron
	git commit -qam old
	sed -i /starshine/d refs/a/cron
	git commit -qam "bob has left"
	accept >/dev/null
	"$opsdeck" server stop
	/usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' \
		"$(find "$tmp/.local/state" -name store.db)" "DELETE FROM meta WHERE name='exposed_files'"

	step="they are no drift, and the agent does not get the values"
	lacks "$(drift)" compose.yaml
	lacks "$(drift cron)" @daily
	lacks "$(drift cron)" load-key
	lacks "$(tool read "{\"path\": \"$ref\"}"; tool read '{"path": "refs/a/cron"}')" sunshine
	echo "# edited" >>"$tmp/box/compose.yaml"
	drift >/dev/null
	refused 0 FTP_ACCOUNTS= tool propose '{"try": true, "reason": "r", "steps": [{"restore": "files", "host": "a"}]}'
	lacks "$said" shine
	compose_file sunshine

	step="the adoption names the files, and commits the tokens"
	has "$("$opsdeck" status)" "history may have passwords"
	said=$("$opsdeck" drift adopt </dev/null | tr -d ' \n')
	for file in "$tmp/box/compose.yaml" /var/spool/cron/crontabs/{eve,bob} /etc/cron.d/closed; do
		has "$said" "a:$file"
	done
	has "$(request review-adopt '{"missing": true}')" '"files":2'
	adopt >/dev/null
	is "$(git diff "$new" -- refs)" ""
	"$opsdeck" server stop
	drift >/dev/null
	lacks "$("$opsdeck" status)" "history may"
}

is_told() { "$opsdeck" status | grep -q "history may have passwords"; }

@test "a password deep in a long history is found too" {
	rm -r "$tmp/box/binary" "$tmp/box/.git"
	compose_file sunshine
	adopt >/dev/null
	cp "$tmp/box/compose.yaml" "refs/a/files$tmp/box/compose.yaml"
	git commit -qam old
	git revert --no-edit HEAD >/dev/null
	for n in $(seq 150); do git commit -q --allow-empty -m "work $n"; done
	accept >/dev/null
	"$opsdeck" server stop
	step="as if a server had stopped during the search"
	/usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' \
		"$(find "$tmp/.local/state" -name store.db)" "INSERT INTO meta(name, value) VALUES('exposed_search', '1')"
	sweep
	wait_for is_told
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
