#!/usr/bin/env bats
# Saving views as files, and what a read-only cockpit refuses.

load ../tools/case.sh

cockpit() { cat >../script && "$bin/screen" --script ../script --now 2026-11-22T12:02:00Z "$@" ../store; }

setup()
{
	start_case

	bin=$build/tests/screens
	export LC_ALL=C.UTF-8 TZ=UTC
	"$bin/fill_store" "$tmp/store"
	mkdir "$tmp/out"
	cd "$tmp/out"
}

@test "a read-only cockpit writes no file" {
	printf '%s\n' save 'key enter' 'type :save csv' 'key enter' | cockpit --read-only
	is "$(ls)" ""
}

@test "lists, marked rows, texts and the screen are saved" {
	cockpit <<-END
		save
		type c
		key tab
		key enter
		type vjv:save json
		key enter
		type 2jw:save csv
		key enter
		wait-for save this view as text or screen
		save
		key enter
		type :save screen
		key enter
	END
	name="opsdeck-20261122-120200"
	is "$(wc -l <$name.csv)" 32
	has "$(cat $name.csv)" '"crit","media",0.91,"/","","containers  jellyfin restarts"'
	is "$(grep -c '"host"' $name.json)" 2
	has "$(cat $name.txt)" '<U+001B>[31mred'
	lacks "$(cat $name.txt)" ┃
	is "$(wc -l <$name-2.txt)" 24
	is "$(stat -c %a $name.csv)" 600
}
