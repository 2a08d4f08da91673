#!/usr/bin/env bats
# The gate in a login's home, and the proposals that concern a gate. See also gate_root.bats.

load ../tools/case.sh
load ../tools/gate.sh

run_entries() { run_request "$@" | "$lib/gate-read" 2>&1; }

# send ROLE LINE...
send()
{
	role=$1
	shift
	printf '%s\n' "$@" | "$lib/gate-$role"
}

# propose_steps STEPS [YAML]
propose_steps() { propose "$(printf '%s\n' 'title: t' 'reason: r' "steps: [$1]" "${2-}")"; }

# last_files: the path and content of each file that the last proposal writes on a host.
last_files()
{
	/usr/bin/python3 - "$tmp"/.local/state/opsdeck/*/store.db <<-END
		import json, sqlite3, sys
		source, = sqlite3.connect(sys.argv[1]).execute("SELECT source FROM proposal_text ORDER BY n DESC").fetchone()
		print(*(step["file"] + " " + step["content"] for step in json.loads(source)["steps"] if "file" in step))
	END
}

setup()
{
	start_case
	make_gate_estate

	lib=$tmp/.local/lib/opsdeck
	"$opsdeck" host sudoers home --script --worktree >"$tmp/installer"
}

@test "no gate is installed where others could replace it" {
	mkdir -p "${lib%/*}"
	chmod go-w "$tmp/.local"
	chmod 777 "${lib%/*}"
	refused 1 'could replace the gate' sh "$tmp/installer"
	chmod 755 "${lib%/*}"
	sh "$tmp/installer" || fail 'the installer'
}

@test "only a listed name runs" {
	sh "$tmp/installer" || fail 'the installer'
	step='a listed name runs'
	has "$(run_entries "$(name_of /usr/bin/id)")" "$(printf '%s\n\n%s' "$(id -un)" "$marker e 0 0")"

	step='an unlisted name does not'
	has "$(run_entries "$marker$marker")" "$marker u 0 -"
	refused 3 'invalid request' run_entries "touch $tmp/ran"
	[ ! -e "$tmp/ran" ] || fail 'a refused command has run'
}

@test "input reaches only an entry that takes it" {
	sh "$tmp/installer" || fail 'the installer'
	said=$(run_entries "$(name_of run_with_input) first" "$(name_of /usr/bin/cat) second")
	has "$said" "$marker e 1 0"
	lacks "$said" first
	lacks "$said" second
	echo a >"$tmp/watched"
	watch=$(name_of run_with_input)
	has "$(run_entries "$watch")" "data YQo= $tmp/watched"
	lacks "$(run_entries "$watch known $(echo a | sha256sum | cut -c -16) $tmp/watched\\n")" 'data YQo='

	step='a request cannot add paths to watch'
	echo b >"$tmp/private"
	said=$(run_entries "$watch path $tmp/private\\nknown x y\\npath $tmp/private\\n")
	has "$said" "$tmp/watched"
	lacks "$said" "$tmp/private"

	step='a link in the place of a watched file is not followed'
	ln -s "$tmp/private" "$tmp/swapped"
	chmod 600 "$tmp/private"
	# The file was plain and public when it was listed.
	for object in "$tmp/swapped" "$tmp/private"; do
		said=$({ cat "$src/src/host/no_links.sh" "$src/src/host/watch_alone.sh" "$src/src/host/watch.sh" &&
			echo 'describe_content 2; true'; } | env object="$object" access=public sh)
		is "$said" ''
	done
}

@test "arguments and variables are ignored" {
	sh "$tmp/installer" || fail 'the installer'
	said=$(run_request "$(name_of /usr/bin/env)" |
		SSH_ORIGINAL_COMMAND="touch $tmp/ran" "$lib/gate-read" -c "touch $tmp/ran" 2>&1)
	has "$said" TZ=UTC
	lacks "$said" SSH_ORIGINAL_COMMAND
	[ ! -e "$tmp/ran" ] || fail 'a refused command has run'
}

@test "a role has only its own requests, and only with a runner" {
	sh "$tmp/installer" || fail 'the installer'
	step='without a runner, there are no other requests'
	for role in read apply; do
		is "$(send $role '1 hello')" 'opsdeck-host 1'
		refused 3 'only watched' send $role '1 exec 9' "touch $tmp/ran"
	done

	step='each role has its own requests'
	copy_runner "$tmp/runner"
	printf '#!/bin/sh\nexec sh %s/opsdeck-host -C %s "$@"\n' "$tmp/runner" "$tmp/runner" >"$lib/opsdeck-host"
	chmod +x "$lib/opsdeck-host"
	touch "$lib/boundary"
	has "$(send read '1 program' /bin/sh)" 'sum '
	ln -s '/bin
' "$tmp/odd"
	refused 3 distrust-special send read '1 program' "$tmp/odd/sh"
	has "$(send apply '1 exec 9' 'exit 7')" 'exit 7'
	for request in 'exec 9' ask 'start a 0 0' 'keep a 0' 'undo a 0' 'permit a 0'; do
		refused 3 invalid send read "1 $request" "touch $tmp/ran"
	done
	for request in "run $marker" preview watch inspect 'permit a 0'; do
		refused 3 invalid send apply "1 $request" end
	done

	step='the host runs a script only if its boundary allows that'
	echo 'inspect journal' >"$tmp/runner/boundary"
	refused 3 'inspect command' send apply '1 exec 9' "touch $tmp/ran"
	[ ! -e "$tmp/ran" ] || fail 'a refused command has run'
}

@test "a verify command needs a line of the boundary" {
	restart='{unit: a.service, do: restart, host: web1}'
	verify='verify: [{command: [/usr/bin/mktemp], host: web1}]'
	refused 2 'inspect command' propose_steps "$restart" "$verify"
	echo 'inspect command' >>boundary/web1
	commit_and_accept
	propose_steps "$restart" "$verify" >/dev/null
}

@test "turning on a check of root writes its list, and nothing else" {
	turn_on='{check: mighty, do: enable, host: web1}'
	propose_steps "$turn_on" >/dev/null
	written=$(last_files)
	has "$written" 'run root 10 / /usr/bin/whoami'
	sed -i '/web1/s/plain/plain, mighty/' fleet.yml
	has "$("$opsdeck" host sudoers web1 --script --worktree)" "list-root '${written#/usr/local/lib/opsdeck/list-root }
'"
	git checkout -q fleet.yml

	step='no other text or list is accepted'
	forge() { echo "{file: /usr/local/lib/opsdeck/$1, host: web1, content: forged}"; }
	for steps in "$(forge list-root)" "$turn_on, $(forge list)" "$turn_on, $(forge opsdeck-gate)" \
		"{check: plain, do: disable, host: web1}, $(forge list-root)"; do
		refused 2 'host enrol' propose_steps "$steps"
	done
	propose_steps "$turn_on, $(forge list-root)" >/dev/null
	lacks "$(last_files)" forged
}
