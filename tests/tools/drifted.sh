# shellcheck shell=sh
# An estate in which the motd has drifted on the hosts a and b. On b, the check `broken` is crit.

# cockpit 'LINE;LINE' [SIZE]: run a script; its last screen is in $said.
cockpit()
{
	run_cockpit "${2:-80x24}" "wait-for operator;$1"
	said=$(cat "$tmp/screen")
	printf '%s\n' "$said"
}

# await STATE COUNT: a sweep that was already running may have missed the last change.
await()
{
	for _ in $(seq 60); do
		"$opsdeck" sweep >/dev/null
		[ "$("$opsdeck" status --only "$1" | grep -c ' | ')" != "$2" ] || return 0
	done
	fail "not $2 findings are $1: $("$opsdeck" status --all)"
}

make_drifted_estate()
{
	state=$tmp/state
	export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_STATE="$state"

	umask 022
	cp -r "$src/themes" "$tmp/data"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops" || exit
	mkdir -p checks/broken memory "$tmp/a" "$tmp/b"
	cp -r "$src/checks/files" "$src/checks/reachable" checks
	cat >checks/broken/check.yml <<-'END'
		title: Broken
		about: Always fails.
		applies: {tags: [broken]}
		commands: {nothing: {argv: [/usr/bin/echo, x], read: lines}}
		facts: "{}"
		rules: [{when: "true", state: crit, say: '"the disk is on fire"'}]
		ok: '"fine"'
	END
	cat >fleet.yml <<-END
		estate: drifted
		sweep: {every: 1h, deadline: 200s}
		groups: {web: [a]}
		hosts:
		  a: {transport: local, scratch_dir: $tmp/a}
		  b: {transport: local, tags: [broken], scratch_dir: $tmp/b}
	END
	git add -A && git commit -qm "an estate"
	echo Welcome | tee "$tmp/a/motd" >"$tmp/b/motd"
	await crit 1
	adopt >/dev/null
	echo "By hand." | tee -a "$tmp/a/motd" >>"$tmp/b/motd"
	await drift 2
}
