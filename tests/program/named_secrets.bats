#!/usr/bin/env bats
# Secrets by name are moved, generated, rotated and fetched, and never shown.
# shellcheck disable=SC2119 # arguments are optional

load ../tools/case.sh
load ../tools/files.sh
load ../tools/terminal.sh

setup()
{
	start_case
	make_files_estate

	token=$(sed -n 's/DB_PASSWORD: //p' "refs/a/files$box/compose")
}

@test "a password is moved into an env file and rotated" {
	step="a password moves into an env file, without anybody seeing it"
	change "{secret: db, do: take, from: $box/compose, variable: DB_PASSWORD, host: a},
		{file: $box/app.env, do: set, host: a, content: \"DB_PASSWORD=[secret:db]\nTZ=UTC\n\"},
		$(edit compose "$token" "\${DB_PASSWORD}")"
	is "$(stat -c %a "$box/app.env") $(xargs <"$box/app.env")" "600 DB_PASSWORD=hunter2 TZ=UTC"
	is_ok

	step="a secret is rotated, and the other variables stay"
	rotate="{secret: db, do: rotate, host: a}, {file: $box/app.env, do: set, host: a, content: \"DB_PASSWORD=[secret:db]\n\"}"
	id=$(propose "{title: t, reason: r, steps: [$rotate], verify: [{command: [/bin/false], host: a}]}")
	approve "$id" a >/dev/null 2>&1 || true
	has "$view" "it was written into $box/app.env"
	has "$view" "it has the variables DB_PASSWORD TZ"
	is "$(cat "$tmp"/.local/state/opsdeck/*/runner/a/var/secrets/db; head -n 1 "$box/app.env")" hunter2DB_PASSWORD=hunter2
	change "$rotate"
	generated=$(sed -n 's/^DB_PASSWORD=//p' "$box/app.env")
	is "${#generated} $(tail -n 1 "$box/app.env")" "32 TZ=UTC"
	change "{file: $box/app.env, do: set, host: a, content: \"TZ\nNEW=1\"}"
	is "$(xargs <"$box/app.env")" "DB_PASSWORD=$generated NEW=1"

	step="a file stays sealed when another variable is set"
	runner=$(echo "$tmp"/.local/state/opsdeck/*/runner/a)
	has "$(printf '1 preview\nfile set %s\n' "$box/app.env" | sh "$runner/opsdeck-host" -C "$runner" look |
		sed -n 's/^state //p' | base64 -d)" hidden

	step="set cannot open a file to others, and warns of drift"
	id=$(propose "{title: t, reason: r, steps: [{file: $box/app.env, do: set, host: a, content: A=1, mode: \"0644\"}]}")
	refused 5 "lets others in" "$opsdeck" proposal review "$id"
	printf 'KEY="one\nTZ=inner\nend"\n' >>"$box/app.env"
	change "{file: $box/app.env, do: set, host: a, content: TZ=UTC}"
	has "$view" "a change of its private content"
	is "$(grep ^TZ= "$box/app.env" | xargs)" "TZ=inner TZ=UTC"

	step="a file cannot have a secret that the boundary does not give it"
	id=$(propose "{title: t, reason: r, steps: [{file: $box/leak, host: a, content: \"[secret:db]\"}]}")
	review "$id"
	has "$view" "Boundary  outside"

	secrets_are_nowhere hunter
	secrets_are_nowhere "$generated"
}

@test "a secret comes from the approver's own command" {
	fetch="{secret: mail, do: fetch, host: a}, {file: $box/mail, host: a, content: \"max [secret:mail]\n\", mode: \"0644\"}"
	id=$(propose "{title: t, reason: r, steps: [$fetch]}")
	refused 2 "has no command for the secret mail" approve "$id" a
	mkdir -p "$tmp/.config/opsdeck"
	echo 'mail: [echo, "hunter &*"]' >"$tmp/.config/opsdeck/secrets.yml"
	must_commit "$id" a
	has "$view" "EVERYBODY"
	is "$(cat "$box/mail")" "max hunter &*"
	refused 3 "is private" change "$(edit mail max vera)"
	is_ok

	step="a named secret is hidden while its change runs"
	id=$(propose "{title: t, reason: r, steps: [{file: $box/plain, host: a, content: \"max [secret:mail]\"}],
		verify: [{command: [/usr/bin/test, -e, $tmp/gate], host: a, within: 5m}]}")
	review "$id"
	approve_reviewed "$id" a >/dev/null &
	wait_for grep -q hunter "$box/plain"
	lacks "$(drift; tool propose "{\"try\": true, \"title\": \"t\", \"reason\": \"r\",
		\"steps\": [{\"file\": \"$box/plain\", \"host\": \"a\", \"content\": \"x\"}]}")" hunter
	touch "$tmp/gate"
	wait $!
	secrets_are_nowhere hunter
}

@test "a secret without a command is typed on the terminal" {
	id=$(propose "{title: t, reason: r, steps: [{secret: mail, do: fetch, host: a},
		{file: $box/mail, host: a, content: \"<[secret:mail]>\"}]}")
	review "$id"
	terminal new-session -d "$opsdeck proposal approve $id --review-hash $shown --confirm a -m why; cat"
	shows "Value of the secret mail"
	enter "hunter 6"
	shows committed
	lacks "$(terminal capture-pane -p)" hunter
	terminal kill-server
	is "$(cat "$box/mail")" "<hunter 6>"
	secrets_are_nowhere hunter
}
