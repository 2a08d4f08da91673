#!/usr/bin/env bats
# The shipped check `updates` judges here, but apt is a stand-in: each host has a file of the packages that wait.
# tests/lab/test_updates.sh has the real apt.

load ../tools/case.sh

setup()
{
	start_case

	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" .
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p "$tmp/a" "$tmp/b" checks/updates
	touch "$tmp"/{a,b}/{apt,lists}
	sed '/^commands:/,/^facts:/{/^facts:/!d}; s/^applies:.*/applies: everywhere/' "$src/checks/updates/check.yml" \
		>checks/updates/check.yml
	cat >>checks/updates/check.yml <<-'END'
		commands:
		  apt: {argv: [/bin/cat, "{scratch_dir}/apt"], read: {type: lines, empty: true}}
		  lists: {argv: [/usr/bin/stat, -c, "%Y:%n", "{scratch_dir}/lists"], read: lines}
	END
	printf '%s\n' 'estate: e' 'hosts:' >fleet.yml
	for host in a b; do echo "  $host: {transport: local, scratch_dir: $tmp/$host}"; done >>fleet.yml
	git add -A && git commit -qm "an estate"
}

publish() { printf 'Inst %s [1] (2 Debian-Security:12/stable-security [all])\n' "${@:2}" >"$tmp/$1/apt"; } # HOST PACKAGE...
briefing() { sweep && "$opsdeck" briefing; }

@test "an update that was reported as missing stays so until it is installed" {
	publish a lib
	echo Unenrolled >>"$tmp/a/apt"
	has "$(briefing)" "1 warn"
	publish a lib
	has "$(briefing)" "1 warn"
	publish a tool
	lacks "$(briefing)" "1 warn"
}
