# shellcheck shell=sh
# What the tests of automatic changes share: three hosts with one file that may drift, and a clock that they move.
# The server decides before it answers a sweep, so after `sweep` it has either proposed something or not.

later() { echo $(($(cat "$tmp/clock") + $1)) >"$tmp/new" && mv "$tmp/new" "$tmp/clock"; }
drift() { echo "${1:-wrong}" >"$file"; }
page() { "$opsdeck" policy auto list; }
highest() { sed -n 's/^P-\([0-9]*\) .*/\1/p' | sort -n | sed -n '$s/^/P-/p'; }
newest() { "$opsdeck" proposal list --all | highest; }
last_by_policy() { "$opsdeck" proposal list --all | grep -F '(policy)' | highest; }
accept_edits() { commit_and_accept && sweep; }
confirm_and_sweep() { has "$(approve "$@")" committed && sweep; }
propose_rule() { "$opsdeck" policy auto add web "$file" | sed 's/ .*//'; }
start_rule() { confirm_and_sweep "$(propose_rule)" auto; }
by_policy() { "$opsdeck" proposal list --all | grep -cF '(policy)' || true; }

acts() # the next sweep starts a change; wait for its record
{
	before=$(by_policy)
	sweep
	[ "$(by_policy)" -gt "$before" ] || fail "it does not act: $("$opsdeck" policy explain a)"
	wait_for_record
}

wait_for_record()
{
	id=$(last_by_policy)
	until [ "$(git log -1 --format=%h --grep "^Proposal: $id\$")" ]; do
		lacks "$("$opsdeck" proposal list --all | grep "^$id ")" withdrawn
		sleep 0.1
	done
	sweep
}

does_not_act() # REASON
{
	before=$(by_policy)
	sweep
	[ "$(by_policy)" = "$before" ] || fail "it acts"
	has "$("$opsdeck" policy explain a)" "$1"
}

stopped() # REASON
{
	sweep
	has "$("$opsdeck" status || true)" "auto stopped: $1"
	echo right >"$tmp/flag"
	"$opsdeck" server stop >/dev/null
	drift wrong
	does_not_act "stopped: $1"
}

make_auto_estate()
{
	opsdeck=$build/tests/tools/moved_clock
	export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_STATE="$tmp/state"
	day=86400 file=$tmp/box/motd
	echo 0 >"$tmp/clock"
	umask 022

	git init -q -b main "$tmp/ops"
	cd "$tmp/ops" || exit
	mkdir -p checks/files checks/quorum "$tmp/box"
	echo right | tee "$file" "$tmp/box/other" >"$tmp/flag"
	# While there is a file "hold", the verification of a change waits.
	cat >"$tmp/wait" <<-END
		[ -e $tmp/hold ] && grep -q right $file || exit 0
		echo waiting >$tmp/hold
		while [ -e $tmp/hold ]; do sleep 0.1; done
	END
	# Both checks also do what the flag says.
	cat >checks/files/check.yml <<-END
		title: Files
		about: The scratch directory.
		applies: everywhere
		commands:
		  tree: {argv: [/usr/bin/tar, --numeric-owner, -cf, "-", -C, "{scratch_dir}", .], read: tar, timeout: 120s}
		  wait: {argv: [/bin/sh, $tmp/wait], read: exit, timeout: 120s}
		  flag: {argv: [/bin/cat, $tmp/flag], read: lines, timeout: 120s}
		facts: "{flag: .flag.value[0]}"
		rules: [{when: '.flag == "fails"', state: warn, say: '"fails"'}]
		baseline: {type: tree, from: tree, root: "{scratch_dir}"}
	END
	cat >checks/quorum/check.yml <<-END
		title: Quorum
		about: Votes.
		roles: [voter]
		every: 24h
		applies: {tags: [cluster]}
		commands:
		  flag: {argv: [/bin/cat, $tmp/flag], read: lines, timeout: 120s}
		facts: "{flag: .flag.value[0]}"
		rules: [{when: '.flag == "crit"', state: crit, say: '"crit"'}]
		metrics: [{name: spare, unit: count, value: 'if .flag == "weak" then 0 else 1 end'}]
	END
	cat >fleet.yml <<-END
		estate: auto
		sweep: {every: 1h, deadline: 240s}
		groups: {web: [a]}
		hosts:
		  a: {transport: local, tags: [cluster], scratch_dir: $tmp/box}
		  b: {transport: local, tags: [cluster]}
		  c: {transport: local, tags: [cluster]}
	END
	printf 'rules:\n  # a comment\n  - {name: all, action: approve}\n' >policy.yml
	git add -A && git commit -qm "an estate"
	sweep
	adopt >/dev/null
	sweep
}
