# shellcheck shell=sh disable=SC2154 # program.sh comes first
# For tests of SSH agents: an sshd on loopback that logs each login, and an ops repo with that host, web1.

agents=
clean_up()
{
	# shellcheck disable=SC2086 # words
	kill $agents 2>/dev/null || true
	"$src/tests/lab/loopback" stop "$tmp/sshd"
}

# new_agent NAME [KEY...]: start an agent with these keys and make it ours. Its pid is $agent.
new_agent()
{
	export SSH_AUTH_SOCK="$tmp/$1.sock"
	agent=$(ssh-agent -s -a "$SSH_AUTH_SOCK" | sed -n 's/.*PID=\([0-9]*\);.*/\1/p')
	agents="$agents $agent"
	shift
	[ $# = 0 ] || ssh-add -q "$@"
}
new_key() { ssh-keygen -q -t ed25519 -N "${2:-}" -f "$tmp/$1"; } # NAME [PASSPHRASE]
logged() { grep -c "$1" "$tmp/sshd/h000/log" || true; }

# make_estate YAML [YAML]: with more keys of web1, and those of web2, the same sshd.
make_estate()
{
	LOOPBACK_EXTRA="SetEnv HOME=$tmp
		Match all
		LogLevel VERBOSE" "$src/tests/lab/loopback" 1 "$tmp/sshd"
	mkdir "$tmp/data/checks" "$tmp/.ssh" "$tmp/box"
	cp -r "$src/checks/files" "$src/checks/reachable" "$tmp/data/checks"
	ln -s "$src/runbooks" "$tmp/data"
	"$opsdeck" init "$tmp/ops" >/dev/null
	cd "$tmp/ops" || exit
	sshd="address: 127.0.0.1, port: $(cut -f 3 "$tmp/sshd/hosts.tsv"), read: $(id -un), deadline: 2m"
	cat >fleet.yml <<-END
		estate: loopback
		sweep: {every: 24h}
		hosts:
		  here: {transport: local}
		  web1: {$sshd, params: {scratch_dir: $tmp/box}, $1}
	END
	[ $# = 1 ] || echo "  web2: {$sshd, $2}" >>fleet.yml
	echo "rules: [{name: all, action: approve}]" >policy.yml
	git commit -qam "fleet: a host on loopback"
	"$opsdeck" sweep >/dev/null
	"$opsdeck" proposal approve key:web1 --fingerprint "$(ssh-keygen -lf "$tmp/sshd/h000/key.pub" | cut -d ' ' -f 2)" >/dev/null
}
