# shellcheck shell=bash disable=SC2154 # common.sh sets $tmp and $ssh_config
# For the benchmarks against Ansible: run a playbook with and without Mitogen, and compare the times. Sourced after common.sh.

"$lab_dir/../packages" ansible-core ansible-mitogen

now_ms() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }
median() { sort -n "$tmp/$1.ms" | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }

# timed NAME COMMAND...: add its time to those of this name.
timed()
{
	local began
	began=$(now_ms)
	"${@:2}"
	echo $(($(now_ms) - began)) >>"$tmp/$1.ms"
}

forget_times() { rm "$tmp"/*.ms; }

# play ansible|mitogen [OPTION...]: run $tmp/play.yml. The connections stay open between the runs, as opsdeck's do.
play()
{
	local strategy=linear
	[ "$1" = ansible ] || strategy=mitogen_linear
	ANSIBLE_STRATEGY=$strategy ANSIBLE_STRATEGY_PLUGINS=/usr/lib/python3/dist-packages/ansible_mitogen/plugins/strategy \
		ANSIBLE_PIPELINING=1 ANSIBLE_SSH_ARGS="-F $ssh_config -o ControlMaster=auto -o ControlPersist=10m -o ControlPath=$tmp/max@%h.ansible" \
		ansible-playbook -f 16 -i "$tmp/inventory" -u max -e ansible_python_interpreter=/usr/bin/python3 "${@:2}" \
		"$tmp/play.yml" >"$tmp/said" 2>&1 </dev/null || fail "$(cat "$tmp/said")"
}

write_inventory() # HOST...
{
	local host
	for host; do echo "$host address=$("$lab" addr "$host")"; done >"$tmp/inventory"
}

clean_up()
{
	local socket
	for socket in "$tmp"/*.ansible; do ssh -F /dev/null -S "$socket" -O exit host 2>/dev/null; done
}

# print_ratios TITLE: print the medians, and opsdeck's share of the faster peer's time.
print_ratios()
{
	awk -v title="$1" -v review="$(median review)" -v rest="$(median opsdeck)" -v ansible="$(median ansible)" -v mitogen="$(median mitogen)" '{
		peer = ansible < mitogen ? ansible : mitogen
		printf "%s, at a load of %s\n", title, $1
		printf "  %-38s %6d ms\n  %-38s %6d ms\n", "Ansible", ansible, "Ansible with Mitogen", mitogen
		printf "  %-38s %6d ms  ratio %.2f\n", "opsdeck, from approval to commit", rest, rest / peer
		printf "  %-38s %6d ms  ratio %.2f\n", "opsdeck, with the review", review + rest, (review + rest) / peer
	}' /proc/loadavg
}
