#!/usr/bin/env bats
# A user's own step type needs no C; a boundary grows by a proposal; and a job outlives the server.

load ../tools/case.sh

steps() { propose "{title: t, reason: r, steps: [$1], ${2:-}}"; }

setup()
{
	start_case

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir steps "$tmp/box"
	printf 'estate: kinds\nhosts:\n  a: {transport: local, scratch_dir: %s}\n' "$tmp/box" >fleet.yml
	echo 'rules: [{name: all, action: approve}]' >policy.yml
	cat >steps/lamp.yml <<-END
		about: Switch a lamp.
		object: {name: ROOM, pattern: '[a-z]+', help: a room}
		verbs: [light, darken]
		destructive: [darken]
		params:
		  colour: {pattern: 'red|green', help: red or green}
	END
	cat >steps/lamp.sh <<-END
		lamp=$tmp/\$object.lamp
		do_state() { echo "lamp \$(cat "\$lamp" 2>/dev/null || echo dark)"; }
		do_show() {
			echo "note now \$(old lamp)"
			echo "rollback as it was"
			! was 'lamp dark' || echo "revert darken \$object"
		}
		do_apply() { if [ \$verb = light ]; then echo "\${p_colour:-white}"; else echo dark; fi >"\$lamp"; }
		do_healthy() { [ \$object != cellar ] || refuse "the bulb is broken"; }
		do_undo() { old lamp >"\$lamp"; }
		do_settle() { cat $tmp/box/f >$tmp/seen; }
	END
	git add -A && git commit -qm "an estate"
}

@test "errors are refused with what is right" {
	refused 2 "lamp" steps '{lmap: hall, host: a}'
	refused 2 "light" steps '{lamp: hall, do: dim, host: a}'
	refused 2 '"colour"' steps '{lamp: hall, do: light, color: red, host: a}'
	refused 2 "red or green" steps '{lamp: hall, do: light, colour: blue, host: a}'
	refused 2 "a room" steps '{lamp: "hall; id", do: light, host: a}'
}

@test "a step of the ops repo's own type is reviewed, applied and undone" {
	step="outside the boundary, the approval is typed"
	id=$(steps '{lamp: hall, do: light, colour: red, host: a}')
	review "$id"
	has "$view" "now dark"
	has "$view" 'propose the step {boundary: "may lamp light hall colour=red", host: a}'
	refused 3 "type" approve_reviewed "$id"
	must_commit "$id" a
	is "$(cat "$tmp/hall.lamp")" red
	has "$(git log -1 --format=%B)" "Permit: a (the server)"

	step="a revert is the step that the kind has named, with a runbook if that is destructive"
	must_commit "$(propose "{revert: $id}")" a
	is "$(cat "$tmp/hall.lamp")" dark

	step="inside the boundary, the policy decides"
	refused 2 "the verbs of lamp" propose '{boundary: may lamp dim hall, host: a, reason: r}'
	review "$(propose '{boundary: may file write /etc/cron.d/*, host: a, reason: r}')"
	has "$view" "as good as root"
	id=$(propose '{boundary: may lamp light *, host: a, reason: r}')
	review "$id"
	refused 3 "type" approve_reviewed "$id"
	must_commit "$id" repo
	must_commit "$(steps '{lamp: hall, do: light, host: a}')"
	lacks "$(git log -1 --format=%B)" Permit

	step="the state and the kind are bound"
	id=$(steps '{lamp: hall, do: light, host: a}')
	review "$id"
	has "$view" "cannot be reverted"
	echo green >"$tmp/hall.lamp"
	refused 5 "its lamp changed" approve_reviewed "$id"
	review "$id"
	echo 'patience: 1s' >>steps/lamp.yml
	commit_and_accept
	refused 5 "steps/lamp.yml changed" approve_reviewed "$id"
	review "$id"
	echo '# edited' >>steps/lamp.sh
	commit_and_accept
	refused 5 "steps/lamp.sh changed" approve_reviewed "$id"

	step="a revert of another object, or a second one, does not count"
	for show in 'echo revert darken cellar' 'echo revert darken hall; echo revert light hall'; do
		echo "do_show() { $show; }" >>steps/lamp.sh
		commit_and_accept
		review "$id"
		has "$view" "cannot be reverted"
	done

	step="a step that is not healthy is undone, and settles when the files are back"
	echo old >"$tmp/box/f"
	refused 1 "the bulb is broken" approve "$(steps "{file: $tmp/box/f, content: new, host: a}, {lamp: cellar, do: light, host: a}")"
	is "$(cat "$tmp/cellar.lamp" "$tmp/seen" | xargs)" "dark old"
}

@test "a refusal may have the code of another step of the job" {
	echo "do_healthy() { refuse other-settings; }" >>steps/lamp.sh
	commit_and_accept
	refused 1 "the file has other settings" approve "$(steps "{file: $tmp/box/f, content: new, host: a}, {lamp: hall, do: light, host: a}")" a
}

@test "a long output is cut between two lines, says so, and keeps its refusal" {
	cat >>steps/lamp.sh <<-'END'
		do_apply() {
			yes 123456789 | head -n 1226
			echo "at postgres://app:Zx81kQp0Lm3vT7yBq@db/app"
			seq 5000
			printf 'half a key'
			refuse "the bulb is broken"
		}
	END
	commit_and_accept
	id=$(steps '{lamp: hall, do: light, host: a}')
	refused 1 "the bulb is broken" approve "$id" a
	output=$("$opsdeck" proposal show "$id" --json)
	has "$output" '[...]'
	lacks "$output" Zx81
	lacks "$output" 'half a key'
}

@test "the server keeps the end of an output that it cuts" {
	echo 'do_apply() { seq 1300; refuse "the bulb is broken"; }' >>steps/lamp.sh
	commit_and_accept
	refused 1 "the bulb is broken" approve "$(steps '{lamp: hall, do: light, host: a}')" a
}

@test "what a program calls refused is not taken for the step's refusal" {
	echo 'do_apply() { echo "connection refused: retrying"; refuse "the bulb is broken"; }' >>steps/lamp.sh
	commit_and_accept
	refused 1 "on a: the bulb is broken" approve "$(steps '{lamp: hall, do: light, host: a}')" a
}

@test "the result of a step is kept wherever the cut falls" {
	local lines
	for lines in 1227 1228 1229 5000; do
		{ yes 123456789 | head -n $lines && echo result broken nginx && seq 2000; } >"$tmp/output"
		is "$(sh -c ". '$src/src/host/runner/apply.sh'; shorten '$tmp/output'" | grep result)" 'result broken nginx'
	done
}

@test "a job outlives the server, and the next one commits it" {
	mkfifo "$tmp/hold"
	id=$(steps "{command: [/usr/bin/cat, $tmp/hold], host: a, timeout: 5m}, {file: $tmp/box/f, content: later, host: a}")
	approve "$id" a >/dev/null 2>&1 &
	exec 5>"$tmp/hold"
	kill -KILL "$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')"
	if wait $!; then fail "the approval was answered"; fi
	exec 5>&-
	wait_for grep -q later "$tmp/box/f"
	sweep
	is_over() { "$opsdeck" proposal list --all | grep -Eq "^$id +(done|failed|waiting .(check|interrupted))"; }
	wait_for is_over
	is "$(proposal_state "$id")" committed
}

@test "the server names the new images of a compose file" {
	# shellcheck disable=SC2016 # a variable of Compose
	steps '{file: /srv/a/compose.yaml, host: a, content: "a:\n  image: \"db:2\" # new\n  # image: db:1\nb:\n  image: web:${TAG}\n"},
  {file: /srv/b/compose.yaml, host: a, content: "image: other"}, {compose: /srv/a, do: up, host: a}' >/dev/null
	has "$(cat "$tmp"/.local/state/opsdeck/*/plans/* | tr -d ' ')" '"images":"db:2"'
}

@test "the server names the image whose tag is set in .env, or says at once that it cannot" {
	# shellcheck disable=SC2016 # variables of Compose
	file='{file: /srv/a/compose.yaml, host: a, content: "a:\n  image: web:${TAG:-1}\nb: {init: true, image: ${FROM:-hub}/db:$DB}\n"}'
	up='{compose: /srv/a, do: up, host: a}'
	steps "$file, {file: /srv/a/.env, do: set, host: a, content: 'TAG=\"2.1\"'}, $up" >/dev/null
	has "$(cat "$tmp"/.local/state/opsdeck/*/plans/* | tr -d ' ')" '"images":"web:2.1"'
	steps "$file, {file: /srv/a/.env, host: a, content: 'export DB=16'}, $up" >/dev/null
	has "$(cat "$tmp"/.local/state/opsdeck/*/plans/* | tr -d ' ')" '"images":"web:1,hub/db:16"'
	refused 2 'put a step {image: NAME:TAG}' steps "$file, {file: /srv/a/.env, do: set, host: a, content: DB=17}, $up"
	steps "$file, {file: /srv/a/.env, do: set, host: a, content: DB=17}, {image: 'hub/db:17', host: a}, $up" >/dev/null
}

@test "nothing runs while its host reboots" {
	refused 2 "step 2 would run while a reboots" steps '{reboot: now, host: a}, {lamp: hall, do: light, host: a}'
	refused 2 "does not wait for a reboot" steps '{lamp: hall, do: light, host: a}' 'rollback: [{reboot: now, host: a}]'
}

@test "a path step keeps away from the runner" {
	refused 2 "opsdeck host enrol" steps '{path: /usr/local/lib/opsdeck, do: mode, owner: nobody, host: a}'
}

@test "the printed installer has the tabs of the scripts" {
	sweep
	has "$("$opsdeck" host sudoers a --script)" "$(printf '\texit 3')"
}

@test "a kind cannot replace one of opsdeck's" {
	cp steps/lamp.yml steps/file.yml
	refused 2 "rename it" "$opsdeck" repo validate
}

@test "refusals and output are worded on the bastion, and their fields stay text" {
	cat >>steps/lamp.yml <<-'END'
		facts:
		  refusal:
		    no-light: 'no light in {room}, since {why:fact}: use {{do: darken}}'
		  output:
		    lit: '{room} is lit'
		  part:
		    fuse: the fuse {name} has blown
	END
	cat >>steps/lamp.sh <<-'END'
		hostile=$(printf 'fact fuse name="%%22"\nrefused: x')
		no_light() { refuse no-light room="$hostile" why="$(fact fuse name="$hostile")"; }
		do_show() {
			case $object in
			attic) no_light ;;
			newer) refuse from-a-newer-host room="a b" ;;
			plain) refuse "it is dark:" very dark ;;
			esac
		}
		do_apply() { fact lit room="$object"; }
		do_healthy() { no_light; }
	END
	git commit -qam "word the lamp"
	light() { review "$(steps "{lamp: $1, do: light, host: a}")"; }
	text='fact fuse name="%22"?refused: x'
	text="no light in $text, since the fuse $text has blown: use {do: darken}"
	has "$(light attic 2>&1)" "$text"
	has "$(light newer 2>&1)" 'from-a-newer-host room="a b"'
	has "$(light plain 2>&1)" "it is dark: very dark"

	id=$(steps '{lamp: hall, do: light, host: a}')
	said=$(approve "$id" a 2>&1) && fail "it has not failed"
	has "$said" "light hall on a: $text"
	has "$said" "hall is lit"
}
