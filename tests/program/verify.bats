#!/usr/bin/env bats
# A verification waits for ok, requires it to last, and compares with the proposal's own references.

load ../tools/case.sh

# change TEXT VERIFY [STEP]: write the file and approve. Sets $view and $said.
change()
{
	id=$(propose <<-END
		title: write $1
		reason: the test wants it
		steps: [{file: $tmp/a/f, host: a, content: "$1\n", owner: '$(id -u)', group: '$(id -g)'}, ${3:-}]
		verify: [$2]
	END
	)
	review "$id"
	said=$(approve_reviewed "$id" a 2>&1) || true
}

fleet() { echo "{reference: fleet.yml, content: '{estate: verify, hosts: {a: {transport: local, scratch_dir: $tmp/a, params: {word: $1}}}}'}"; }

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p "$tmp/a" checks/text checks/alive refs/a
	echo old | tee refs/a/text >"$tmp/a/f"
	cat >checks/text/check.yml <<-END
		title: Text
		about: The lines of a file.
		applies: everywhere
		commands: {f: {argv: [/usr/bin/cat, $tmp/a/f], read: lines}}
		facts: .f.value
		baseline: {type: lines, from: .}
		ok: '"as in the reference"'
	END
	cat >checks/alive/check.yml <<-END
		title: Alive
		about: A daemon.
		applies: everywhere
		verify: {within: 5m, stays: 1s}
		commands: {f: {argv: [/usr/bin/cat, $tmp/a/f], read: lines}}
		facts: '{text: .f.value[0], seen: (\$previous.text == .f.value[0])}'
		rules: [{when: '.text == "slow" and (.seen | not)', state: crit, say: '"starting"'}]
		ok: '"alive"'
	END
	mkdir checks/word
	cat >checks/word/check.yml <<-END
		title: Word
		about: A file has the word that a param names.
		applies: everywhere
		params: {word: {type: text, default: old, help: The right word.}}
		commands: {f: {argv: [/usr/bin/cat, $tmp/a/f], read: lines}}
		facts: '{text: .f.value[0]}'
		rules: [{when: '.text != \$params.word', state: crit, say: '"the wrong word"'}]
		ok: '"the right word"'
	END
	printf 'estate: verify\nhosts:\n  a: {transport: local, scratch_dir: %s}\n' "$tmp/a" >fleet.yml
	git add -A
	git commit -qm 'fleet: one host'
	"$opsdeck" sweep >/dev/null
}

@test "without its reference, a change is drift" {
	change new '{check: text, host: a}'
	has "$said" "$id failed"
	has "$said" "\`announce\` with words of these lines: \`+new\`, \`-old\`"
}

@test "a change is compared with its own reference" {
	change new '{check: text, host: a}' '{reference: refs/a/text, content: "new\n"}'
	has "$said" "$id done"
	change other '{check: text, host: a}' '{reference: refs/a/text, content: "third\n"}'
	has "$said" "$id failed"
	is "$(git show HEAD:refs/a/text)" new
}

@test "a check that needs time is waited for" {
	"$opsdeck" sweep >/dev/null
	change slow '{check: alive, host: a}'
	has "$view" 'On a: alive must be ok within 300 s, and stay so for 1 s'
	has "$said" "$id done"
}

@test "ok must last" {
	change brief "{command: [/usr/bin/mkdir, $tmp/once], host: a, stays: 5m}"
	has "$view" 'repeated, must succeed, and stay so for 300 s'
	has "$said" 'did not stay ok'
	is "$(cat "$tmp/a/f")" old
}

@test "waiting ends, and later entries do not run" {
	change never "{command: [/usr/bin/false], host: a, within: 1s}, {command: [/usr/bin/mkdir, $tmp/later], host: a}"
	has "$said" "$id failed"
	[ ! -e "$tmp/later" ] || fail "the second entry ran"
}

@test "a command without times runs once" {
	change once "{command: [/usr/bin/mkdir, $tmp/later], host: a}, {check: alive, host: a}"
	has "$said" "$id done"
}

@test "a check that has passed must still be ok at the end" {
	echo new >refs/a/text
	commit_and_accept
	change new "{check: text, host: a}, {command: [/usr/bin/sed, -i, s/new/bad/, $tmp/a/f], host: a, stays: 1s}"
	has "$said" 'check text on a: did not stay ok'

	step="even if nothing had to be waited for"
	change new "{check: text, host: a}, {command: [/usr/bin/sed, -i, s/new/bad/, $tmp/a/f], host: a}"
	has "$said" 'check text on a: did not stay ok'

	step="and so must a command that may be repeated"
	change up "{command: [/usr/bin/grep, up, $tmp/a/f], host: a, within: 5m},
  {command: [/usr/bin/sed, -i, s/up/down/, $tmp/a/f], host: a, stays: 1s}"
	has "$said" 'did not stay ok'
}

@test "a check has the params that the change brings" {
	echo once >"$tmp/a/f"
	change old '{check: word, host: a, within: 0s}' "$(fleet other)"
	has "$said" "$id failed"
	change other '{check: word, host: a, stays: 0s}' "$(fleet other)"
	has "$said" "$id done"
}

@test "a check does not verify its own replacement" {
	refused 2 'propose step 1 by itself first' "$opsdeck" proposal new - <<-END
		title: a stricter check
		reason: the test wants it
		steps: [{reference: checks/word/check.yml, content_base64: "$(sed s/!=/==/ checks/word/check.yml | base64 -w 0)"}]
		verify: [{check: word, host: a}]
	END
}
