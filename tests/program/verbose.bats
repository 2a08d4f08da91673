#!/usr/bin/env bats
# -v and log_level show what the server does, but no secrets and no control characters.

load ../tools/case.sh

setup()
{
	start_case

	export OPSDECK_STATE="$tmp/state"
	log=$tmp/state/serve.log
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/quote "$tmp/box"
	cat >checks/quote/check.yml <<-END
		title: t
		about: a
		applies: everywhere
		commands: {text: {argv: [/bin/cat, $tmp/text], read: lines}}
		facts: .text.value[0]
		rules: [{when: '. != "fine"', state: warn, say: .}]
		ok: .
	END
	echo "{estate: e, hosts: {here: {transport: local, scratch_dir: $tmp/box}}}" >fleet.yml
	git add -A
	git commit -qm 'an estate'
	echo fine >"$tmp/text"
}

@test "-v works with a running server, and leaves its log alone" {
	lacks "$("$opsdeck" sweep 2>&1)" debug
	said=$("$opsdeck" -v sweep 2>&1 >/dev/null)
	has "$said" "debug: here (read): checks: exit status 0 after"
	has "$said" "debug: here: command quote/text exited with 0 after"
	lacks "$(cat "$log")" debug:
	refused 2 "needs a command" "$opsdeck" -v
}

@test "with log_level debug, the log has no secrets and no control characters" {
	sweep
	step="log_level"
	"$opsdeck" server stop >/dev/null
	install -m 600 /dev/null "$tmp/state/serve.yml"
	echo 'log_level: loud' >"$tmp/state/serve.yml"
	refused 1 debug "$opsdeck" sweep
	echo 'log_level: debug' >"$tmp/state/serve.yml"

	step="a host's text is redacted and escaped, and its other output is left out"
	printf '\033[2J password=hunter2hunter2\nunrecognised\n' >"$tmp/text"
	said=$("$opsdeck" -v sweep 2>&1 >/dev/null)
	for text in "$said" "$(cat "$log")"; do
		has "$text" "finding quote changes from ok to warn: <U+001B>[2J password=[secret-"
		lacks "$text" "$(printf '\033')"
		lacks "$text" hunter2
		lacks "$text" unrecognised
	done

	step="a change logs its states, but not what is sent to the runner"
	id=$(propose_file here "$tmp/box/file" unrecognised)
	must_commit "$id" here
	has "$(cat "$log")" "info: proposal $id is now committed"
	has "$(cat "$log")" "here (apply): runner start: exit status 0"
	lacks "$(cat "$log")" unrecognised
}
