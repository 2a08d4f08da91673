#!/usr/bin/env bats
# `opsdeck doctor` with a server that runs on demand and a real sshd.
# tests/lab/test_doctor.sh has the faults that need sudo or the systemd unit.

load ../tools/case.sh

clean_up()
{
	[ -z "$sshd_pid" ] || kill -CONT "$sshd_pid"
	"$src/tests/lab/loopback" stop "$tmp/sshd"
}

# write_fleet PORT DEADLINE
write_fleet()
{
	cat >fleet.yml <<END
estate: e
sweep: {deadline: $2, parallel: 1}
identities: {read: $(id -un), apply: $(id -un)}
hosts:
  here: {transport: local, sudo: none}
  web1: {address: 127.0.0.1, port: $1, sudo: none}
END
}

setup()
{
	start_case

	sshd_pid=

	export OPSDECK_STATE="$tmp/state"
	LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 1 "$tmp/sshd"
	port=$(cut -f 3 "$tmp/sshd/hosts.tsv")
	mkdir "$tmp/state"
	cp "$tmp/sshd/key" "$tmp/key"
	install -m 600 /dev/stdin "$tmp/state/serve.yml" <<-END
		keys: {read: $tmp/key, apply: $tmp/key}
		channels: {pager: {type: program, run: [/bin/cat, $tmp/pager]}}
	END
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	write_fleet 1 2m
	git add -A
	git commit -qm 'an estate'
}

@test "doctor leads from one fault to the next, until all works" {
	step="a wrong port is fixed before a dead channel"
	refused 1 "port 1: Connection refused" "$opsdeck" doctor
	has "$said" "FAILED channel pager"
	has "$said" "To fix host web1"
	has "$said" "port in fleet.yml"
	refused 0 "host here" "$opsdeck" doctor here
	lacks "$said" web1
	refused 4 "no host web2" "$opsdeck" doctor web2

	step="a correction that is not in force"
	write_fleet "$port" 2m
	refused 1 "edits are not in force" "$opsdeck" doctor web1
	commit_and_accept

	step="an unknown host key"
	refused 1 "opsdeck proposal review key:web1" "$opsdeck" doctor web1
	cp "$tmp/sshd/known_hosts" "$tmp/state"

	step="a dead channel"
	refused 1 "To fix channel pager" "$opsdeck" doctor
	touch "$tmp/pager"
	refused 0 "logged in with" "$opsdeck" doctor -v

	step="a missing and a refused key, although a session is open"
	"$opsdeck" sweep >/dev/null
	rm "$tmp/key"
	refused 1 "Check the server's read key" "$opsdeck" doctor web1
	ssh-keygen -q -t ed25519 -N '' -f "$tmp/key"
	refused 1 "read login: the host refuses" "$opsdeck" doctor web1
	has "$said" "opsdeck host enrol web1"
}

@test "a hanging sshd is recognized" {
	cp "$tmp/sshd/known_hosts" "$tmp/state"
	sweep
	write_fleet "$port" 2s
	commit_and_accept
	sshd_pid=$(cat "$tmp/sshd/h000/pid")
	kill -STOP "$sshd_pid"
	refused 1 "before the deadline" "$opsdeck" doctor web1
	has "$said" "sshd hangs"
}
