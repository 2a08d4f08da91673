#!/usr/bin/env bats
# silence.script, against a real server: web1 and web2 have a full disk, db1 and db2 are behind a dead switch.

load ../tools/case.sh

clean_up() { "$opsdeck" --repo "$tmp/ops" --state "$tmp/state" server stop >/dev/null 2>&1 || true; }

setup()
{
	start_case
	export LC_ALL=C.UTF-8

	mkdir "$tmp/data/checks" "$tmp/web" "$tmp/db"
	cp -R "$src/checks/disk" "$src/checks/reachable" "$tmp/data/checks"
	cp -R "$src/themes" "$tmp/data"
	echo "/dev/sda1 ext4 1000 990 10 99% /srv" >"$tmp/web/disk.df.out"
	echo "/dev/sda1 ext4 1000 10 990 1% /srv" >"$tmp/web/disk.inodes.out"
	echo "timed out" >"$tmp/db/unreachable"
	"$opsdeck" init "$tmp/ops" >/dev/null
	cd "$tmp/ops"
	{
		printf 'estate: test\nhosts:\n'
		for n in 1 2; do
			echo "  web$n: {transport: replay, replay: $tmp/web, tags: [linux]}"
			echo "  db$n: {transport: replay, replay: $tmp/db, behind: switch}"
		done
	} >fleet.yml
	echo "rules: []" >policy.yml
	git commit -qam "fleet: recordings"
	"$opsdeck" --state "$tmp/state" sweep >/dev/null
}

@test "the key m silences findings and adds exceptions" {
	"$opsdeck" --state "$tmp/state" --script "$src/tests/screens/silence.script" --size 80x24 || fail "the script failed"
	is "$(git log -2 --format=%s | paste -sd/)" "end the exception for web1, web2: disk/add an exception for web1, web2: disk"
}

@test "a finding that has changed is not silenced unseen" {
	refused 5 "has changed" "$opsdeck" --state "$tmp/state" silence web1 "disk warn-0" -m "it was only a warning"
}

@test "an outage is silenced from the command line" {
	has "$("$opsdeck" --state "$tmp/state" silence switch reachable -m "no power" --json)" '"count": 2'
}
