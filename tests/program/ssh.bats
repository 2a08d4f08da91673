#!/usr/bin/env bats
# A real sshd on loopback: trust the host, adopt its file, and find the drift. Changes over SSH need the runner, so
# the lab tests them.

load ../tools/case.sh

clean_up() { "$src/tests/lab/loopback" stop "$tmp/sshd"; }

setup()
{
	start_case

	unset OPSDECK_DATADIR

	# A HOME of its own keeps the shell's start-up files out.
	LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 1 "$tmp/sshd"
	port=$(cut -f 3 "$tmp/sshd/hosts.tsv")
	mkdir "$tmp/.ssh" "$tmp/box"
	cp "$tmp/sshd/key" "$tmp/.ssh/id_ed25519"
	echo hello >"$tmp/box/motd"
	"$opsdeck" init "$tmp/ops" >/dev/null
	cd "$tmp/ops"
	cat >fleet.yml <<-END
		estate: loopback
		identities: {read: $(id -un), apply: $(id -un)}
		hosts:
		  web1:
		    address: 127.0.0.1
		    port: $port
		    sudo: none
		    watch: [$tmp/box]
	END
	echo "rules: []" >policy.yml
	git commit -qam "fleet: a host on loopback"

	"$opsdeck" sweep >/dev/null
}

@test "only the key that the host showed can be trusted" {
	has "$("$opsdeck" status)" "opsdeck proposal review key:web1"
	# Only the key that the host showed can be trusted, also by a request that the command itself would not send.
	if "$opsdeck" proposal approve key:web1 --fingerprint SHA256:other 2>/dev/null; then fail "another key was trusted"; fi
	has "$(perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(shift) or die; print $s shift, "\n"; print scalar <$s>' \
		"$tmp"/.local/state/opsdeck/*/sock \
		'{"id":1,"request":"trust","args":{"host":"web1","fingerprint":"SHA256:other"}}')" "not the key that web1 showed last"
}

@test "a key is trusted only if the host's name is typed" {
	has "$("$opsdeck" proposal list)" key:web1
	OPSDECK_STATE=$(dirname "$tmp"/.local/state/opsdeck/*/sock)
	LC_ALL=C.UTF-8 run_cockpit 80x24 "wait-for operator;wait-for key:web1;pane-6;top;open;wait-for press A to trust
		approve;confirm;wait-for not approved: type the name;type web1;confirm;wait-for the key is trusted"

	step="drift over SSH"
	"$opsdeck" sweep >/dev/null
	adopt >/dev/null
	echo bye >"$tmp/box/motd"
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" diff web1 files)" "+ | bye"
	refused 2 "only watched" propose '{restore: files, host: web1}'
}

@test "a host that dies during a sweep keeps its last findings" {
	mkdir -p checks/last
	# The command ends the sshd of its own connection, which is the first among its parents.
	cat >"$tmp/command" <<-END
		pid=\$\$
		[ -e "$tmp/dies" ] || exec echo wiki
		until grep -q ^sshd /proc/\$pid/comm; do pid=\$(awk '/^PPid/ { print \$2 }' /proc/\$pid/status); done
		kill -KILL \$pid
	END
	cat >checks/last/check.yml <<-END
		title: Last
		about: What the host runs.
		applies: {tags: [last]}
		fail_after: 1
		commands: {names: {argv: [/bin/sh, $tmp/command], read: lines}}
		facts: '{name: .names.value[0]}'
		items: '[{name} + ok("up")]'
		ok: '"runs \(.name)"'
	END
	echo '    tags: [last]' >>fleet.yml
	commit_and_accept
	"$opsdeck" proposal approve key:web1 --fingerprint "$(ssh-keyscan -p "$port" 127.0.0.1 2>/dev/null | ssh-keygen -lf - | cut -d ' ' -f 2 | sed 1q)"
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" status web1 --all)" 'runs wiki'
	touch "$tmp/dies"
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" status web1 --all)" 'runs wiki'
}
