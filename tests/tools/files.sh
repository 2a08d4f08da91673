# shellcheck shell=sh disable=SC2120 # arguments are optional
# An estate with watched files, some of them with secrets, all adopted.

tool() { "$src/tests/tools/mcp-call" "$1" "$2" "$opsdeck" mcp; }
drift() { sweep && { "$opsdeck" diff "${2:-a}" "${1:-files}" 2>&1 || true; }; }
is_ok() { has "$("$opsdeck" check run "${2:-a}" "${1:-files}")" "as in the reference"; }
change() { id=$(propose "{title: t, reason: r, steps: [$1]${2:+, $2}}") && must_commit "$id" "${typed:-a}"; }
edit() { printf '{file: %s, host: a, edit: [{old: "%s", new: "%s"}]}' "$box/$1" "$2" "$3"; }
restore() { sweep && must_commit "$(propose '{restore: files, host: a}')" a; }

secrets_are_nowhere() # PATTERN
{
	step="no secret is in git or the store"
	lacks "$(git log -p --text -- refs changes)" "$1"
	is "$(grep -rl --exclude-dir=runner "$1" "$tmp/.local/state")" ""
}

make_files_estate()
{
	umask 022
	box=$tmp/box
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir checks boundary "$box" "$tmp/both"
	cp -r "$src/checks/files" "$src/checks/reachable" checks
	mkdir checks/settings
	cat >checks/settings/check.yml <<-END
		title: Settings
		about: The lines of two files.
		applies: everywhere
		commands: {all: {argv: [/bin/cat, $tmp/settings, $tmp/listeners], read: lines}}
		facts: '{lines: .all.value}'
		ok: '"as in the reference"'
		baseline: {type: lines, from: .lines, follows: {"file * $tmp/settings": "*"}}
	END
	cat >fleet.yml <<-END
		estate: files
		groups: {pair: [a, b]}
		defaults: {pair: {watch: ["$tmp/both/*.conf"]}}
		hosts:
		  a: {transport: local, scratch_dir: $box}
		  b: {transport: local}
	END
	echo "read $tmp/both/*" | tee boundary/a >boundary/b
	git add -A && git commit -qm "an estate"
	echo "size 1" >"$tmp/settings"
	echo "tcp 22" >"$tmp/listeners"
	echo one | tee "$tmp/both/x.conf" "$tmp/both/x.log" "$box/plain" >/dev/null
	printf 'image: db:10.6\nDB_PASSWORD: hunter2\nurl: https://u:hunter3@db/\n' >"$box/compose"
	echo TOKEN=hunter4 >"$box/.env"
	printf 'vera\nhunter5\n' >"$box/login"
	chmod 600 "$box/login"
	sweep
	adopt >/dev/null
}
