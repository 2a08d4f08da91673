#!/usr/bin/env bats
# Hosts behind jump hosts, with real sshds on loopback: `opsdeck proposal review key:HOST` hop by hop, a jump host that reboots,
# changes its key, or stays down.

load ../tools/case.sh

clean_up() { for name in gate far; do "$src/tests/lab/loopback" stop "$tmp/$name"; done; }
up() { LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 1 "$tmp/$1"; }
port() { cut -f 3 "$tmp/$1/hosts.tsv"; }
fingerprint() { ssh-keygen -lf "$tmp/$1/h000/key.pub" | cut -d ' ' -f 2; }

# A sweep that meets a connection as it ends reports that; a later one must find the text.
sweeps_find()
{
	for _ in 1 2 3; do
		"$opsdeck" sweep >/dev/null
		said=$("$opsdeck" status --json)
		case $said in *"$1"*) return ;; esac
	done
	has "$said" "$1"
}

descendants() { for pid in $(ps -o pid= --ppid "$1"); do echo "$pid" && descendants "$pid"; done; }

cut_connections()
{
	for pid in $(descendants "$(cat "$tmp/gate/h000/pid")"); do kill -9 "$pid" 2>/dev/null || true; done
}

setup()
{
	start_case

	umask 077
	up gate
	up far
	mkdir "$tmp/.ssh" "$tmp/box"
	cp "$tmp/far/key" "$tmp/.ssh/id_ed25519"
	printf 'Host gate\n\tIdentityFile %s\n' "$tmp/gate/key" >"$tmp/.ssh/config"
	unset OPSDECK_DATADIR
	"$opsdeck" init "$tmp/ops" >/dev/null
	cd "$tmp/ops"
	cat >fleet.yml <<-END
		estate: loopback
		sweep: {every: 24h, deadline: 2m}
		identities: {read: $(id -un), apply: $(id -un)}
		hosts:
		  gate: {address: 127.0.0.1, port: $(port gate)}
		  far: {address: 127.0.0.1, port: $(port far), jump: gate, params: {scratch_dir: $tmp/box}}
	END
	echo "rules: []" >policy.yml
	git commit -qam "fleet: a host behind a jump host"
}

@test "a host behind a jump host is trusted hop by hop, and follows its failures" {
	step="the jump host's key comes first"
	sweeps_find "jump host gate: no host key is known"
	has "$("$opsdeck" proposal review key:far </dev/null)" "first the jump host gate (127.0.0.1 port $(port gate))"
	has "$("$opsdeck" proposal review key:far 2>&1 </dev/null)" "not trusted yet"
	refused 5 "gate shows the host key $(fingerprint gate), not the" "$opsdeck" proposal approve key:far --fingerprint "$(fingerprint far)"
	has "$("$opsdeck" proposal approve key:far --fingerprint "$(fingerprint gate)")" "the jump host gate is trusted"
	is "$("$opsdeck" proposal approve key:far --fingerprint "$(fingerprint far)")" "far is trusted"
	has "$(cat "$tmp"/.local/state/opsdeck/*/known_hosts)" "[127.0.0.1/via/127.0.0.1:$(port gate)]:$(port far) "
	sweeps_find '"unreachable": 0'

	step="the jump host reboots"
	cut_connections
	sweeps_find '"unreachable": 0'

	step="it comes back with another key than the trusted one"
	sed -i "s|$(cut -d ' ' -f 2 ../gate/h000/key.pub)|$(cut -d ' ' -f 2 ../gate/key.pub)|" "$tmp"/.local/state/opsdeck/*/known_hosts
	cut_connections
	sweeps_find "jump host gate: THE HOST KEY CHANGED: the host offers $(fingerprint gate),"
	has "$said" "opsdeck proposal review key:far"
	has "$("$opsdeck" proposal list)" key:far
	has "$("$opsdeck" proposal review key:far </dev/null)" "ANOTHER key is trusted"
	"$opsdeck" proposal approve key:far --fingerprint "$(fingerprint gate)" >/dev/null
	sweeps_find '"unreachable": 0'

	step="it stays down"
	cut_connections
	"$src/tests/lab/loopback" stop "$tmp/gate"
	sweeps_find "jump host gate: ssh: connect to host 127.0.0.1 port $(port gate): Connection refused"
}
