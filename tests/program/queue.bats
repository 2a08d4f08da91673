#!/usr/bin/env bats
# Approved changes wait for their turn and for their window. The hosts are local, and keep the real time, which is
# inside the window. The server's clock begins five hours earlier.

load ../tools/case.sh

setup()
{
	start_case

	opsdeck=$build/tests/tools/moved_clock
	export TZ=UTC
	set_clock -5
	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" .
	sed '/^include:/d' "$src/steps/package.yml" >steps/package.yml
	cat >steps/package.sh <<-'END'
		do_state() { echo "simulation $object 1 2"; [ "$object" != luks ] || echo "attended it needs a passphrase"; }
		do_apply() { true; }
		do_undo() { [ "$object" != stuck ]; }
	END
	echo "[ ! -e $tmp/busy ] || refuse 'a backup is running'" >>steps/package.sh
	echo "[ ! -e $tmp/slow ] || { rm $tmp/slow; cat $tmp/a.hold >/dev/null; }" >>steps/package.sh
	sed '/^include:/d' "$src/steps/compose.yml" >steps/compose.yml
	echo 'do_apply() { true; }' >steps/compose.sh
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	printf '%s\n' 'estate: e' 'groups: {pair: [c, d]}' 'hosts:' >fleet.yml
	for host in a b c d 'e behind: a'; do
		read -r name more <<<"$host"
		mkdir "$tmp/$name"
		mkfifo "$tmp/$name.hold"
		echo "  $name: {transport: local, scratch_dir: $tmp/$name, $more}" >>fleet.yml
	done
	hours=$(date -d '-1 hour' +%R)-$(date -d '+1 hour' +%R)
	echo "maintenance: [$hours]" >policy.yml
	git add -A && git commit -qm "an estate"
}

set_clock() { echo $(($1 * 3600)) >"$tmp/new" && mv "$tmp/new" "$tmp/clock"; }
is_in() { [ "$(proposal_state "$1")" = "$2" ]; }
says() { [[ $("$opsdeck" proposal show "$1" --json | json_field note) == *"$2"* ]] || (fail "$1 does not say: $2"); }
kill_server()
{
	pid=$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')
	kill -9 "$pid"
	wait_for test ! -e "/proc/$pid/exe"
}

# write HOST NAME [MORE], upgrade HOST PACKAGE [MORE]: propose a change.
write() { propose "{title: write $2, reason: r, steps: [{file: $tmp/$1/$2, host: $1, content: x}], ${3-}}"; }
upgrade() { propose "{title: upgrade $2, reason: r, steps: [{package: $2, do: upgrade, host: $1}], ${3-}}"; }
# held HOST: a verification that lasts until `release HOST good|bad`.
held() { echo "verify: [{command: [/usr/bin/grep, -q, good, $tmp/$1.hold], host: $1, timeout: 200s}]"; }
release() { echo "$2" >"$tmp/$1.hold"; }

# approval ID [ARGUMENT]: review the change, and print the arguments that approve it, by default for the window.
approval()
{
	local answer
	answer=$(request review "{\"id\":\"$1\",\"brief\":true}")
	printf '{"id":"%s","reason":"r",%s,%s,%s}' "$1" "$(grep -o '"review_hash":"[^"]*"' <<<"$answer")" \
		"$(sed 's/.*"confirm":\("[^"]*"\).*/"typed":\1/' <<<"$answer")" "${2:-$(grep -o '"window":{[^}]*}' <<<"$answer")}"
}
schedule() { has "$(request approve "$(approval "$1")")" "scheduled for"; }
detach() { for each; do has "$(request approve "$(approval "$each" '"detach":true')")" '"state":"approved"'; done; }

@test "changes run together unless they share a host, a pair or a route" {
	first=$(write a one "$(held a)") same=$(write a two) behind=$(write e one)
	left=$(write c one "$(held c)") right=$(write d one) other=$(write b one)
	detach "$first" "$same" "$behind" "$left" "$right" "$other"
	wait_for is_in "$other" committed
	says "$same" "waits for $first"
	says "$behind" "waits for $first"
	says "$right" "waits for $left"
	release a good
	release c good
	for id in "$same" "$behind" "$right"; do wait_for is_in "$id" committed; done
	is "$(git log | grep -c 'Proposal: P-')" 6
	audit_is_intact
}

@test "an approver waits for the turn of their change" {
	first=$(write a one "$(held a)") second=$(write a two)
	detach "$first"
	wait_for is_in "$first" applied
	approve "$second" a >"$tmp/said" &
	wait_for grep -q "waits for $first" "$tmp/said"
	release a good
	wait $!
	is_in "$second" committed
}

@test "a scheduled change waits for its window, across a restart" {
	id=$(write a one) now=$(write a two)
	schedule "$id"
	kill_server
	sweep
	detach "$now"
	wait_for is_in "$now" committed
	says "$id" "$hours"
	set_clock 0 && sweep
	wait_for is_in "$id" committed
	has "$("$opsdeck" briefing)" "$id done (committed) on a"
}

@test "an edit of the policy returns a scheduled change before its window" {
	id=$(write a one)
	schedule "$id"
	echo '# edited' >>policy.yml
	commit_and_accept
	wait_for says "$id" "policy.yml has changed"
}

@test "a freeze holds the queue, and a missed window is not made up" {
	id=$(write a one)
	schedule "$id"
	"$opsdeck" freeze
	set_clock 0 && sweep
	wait_for says "$id" "stopped all changes"
	is_in "$id" approved
	set_clock 2
	"$opsdeck" freeze --off
	wait_for is_in "$id" outdated
	says "$id" "missed its window"
	[ ! -e "$tmp/a/one" ]
}

@test "a freeze also holds a change that is about to start" {
	id=$(upgrade a lib)
	schedule "$id"
	touch "$tmp/slow"
	set_clock 0 && sweep
	wait_for test ! -e "$tmp/slow"
	"$opsdeck" freeze
	release a good
	wait_for says "$id" "stopped all changes"
	is_in "$id" approved
	"$opsdeck" freeze --off
	kill_server
	echo 600 >"$tmp/clock"
	sweep
	wait_for is_in "$id" committed
}

@test "the host refuses a job outside its window, whatever the server's clock says" {
	for day in -24 24; do
		set_clock "$day"
		id=$(write a "at$day")
		schedule "$id"
		wait_for says "$id" "outside the maintenance window"
		is_in "$id" outdated
	done
	is "$(ls "$tmp/a")" ""
}

@test "a host that is not ready is tried again in the window" {
	id=$(upgrade a lib)
	schedule "$id"
	touch "$tmp/busy"
	set_clock 0 && sweep
	wait_for says "$id" "a backup is running"
	rm "$tmp/busy"
	kill_server # a running server takes up to a minute to look at it again
	echo 600 >"$tmp/clock"
	sweep
	wait_for is_in "$id" committed
}

@test "no wave starts after the window" {
	set_clock 0
	id=$(propose "{title: t, reason: r, steps: [{file: $tmp/a/f, host: a, content: x}, {file: $tmp/b/f, host: b, content: x}], $(held a)}")
	schedule "$id"
	wait_for is_in "$id" applied
	set_clock 2
	release a good
	wait_for says "$id" "window has ended"
	[ ! -e "$tmp/b/f" ]
}

@test "a cancelled or outdated change waits for a new decision, and the others go on" {
	cancelled=$(write a one) outdated=$(write a two) good=$(write a three)
	for id in "$cancelled" "$outdated" "$good"; do schedule "$id"; done
	has "$(request unqueue "{\"id\":\"$cancelled\"}")" "cancelled by"
	has "$("$opsdeck" proposal list)" "waiting (cancelled)"
	has "$("$opsdeck" proposal show "$cancelled")" "waiting (cancelled)"
	echo edited >"$tmp/a/two"
	set_clock 0 && sweep
	wait_for is_in "$good" committed
	is_in "$outdated" outdated
	is "$(cat "$tmp/a/two")" edited
	must_commit "$cancelled" a
}

@test "a version goes to one host first, and after a failure nowhere else" {
	first=$(upgrade a lib "$(held a)") second=$(upgrade b lib) late=$(upgrade c lib) other=$(upgrade d tool)
	reviewed=$(approval "$late" '"detach":true')
	detach "$first" "$second" "$other"
	wait_for is_in "$other" committed
	says "$second" "works on other hosts"
	release a bad
	wait_for says "$second" "a change that has FAILED on a ($first)"
	request approve "$reviewed"
	wait_for says "$late" "a change that has FAILED"
	must_commit "$second" b
	has "$view" "a change that has FAILED on a"
}

@test "a change that could not be rolled back stops the other host of its pair" {
	first=$(upgrade c stuck "$(held c)") second=$(write d one)
	detach "$first" "$second"
	release c bad
	wait_for says "$second" "is not rolled back"
	is_in "$second" outdated
	other=$(write a one "$(held a)")
	detach "$second" "$other"
	wait_for says "$second" "while c is broken"
	"$opsdeck" proposal approve "$first" --keep -m "It works."
	wait_for is_in "$second" committed
	release a good
}

@test "the hosts of a pair are never in one wave" {
	review "$(propose '{title: t, reason: r, steps: [{package: lib, do: upgrade, hosts: [b, c, d]}]}')"
	has "$view" "b, then c, then d"
}

@test "changes that are due together keep to the budget" {
	echo "limits: [{name: slowly, budget: {all: 1/1d}}]" >>policy.yml
	git commit -qam "a budget"
	first=$(write a one) second=$(write b one)
	schedule "$first" && schedule "$second"
	set_clock 0 && sweep
	wait_for says "$second" "1 is allowed"
}

@test "an approver who leaves before the start takes the approval along" {
	first=$(write a one "$(held a)") second=$(upgrade a luks)
	detach "$first"
	wait_for is_in "$first" applied
	approve "$second" a >"$tmp/said" &
	wait_for grep -q "waits for $first" "$tmp/said"
	kill_tree $!
	release a good
	wait_for says "$second" "session ended"
}

@test "only the offered window can be chosen, and only for a change that nobody must attend" {
	id=$(write a one)
	has "$(request approve "$(approval "$id" '"window":{"start_ms":60000,"end_ms":9000000000000}')")" "next maintenance window"
	id=$(upgrade a luks)
	has "$(request review "{\"id\":\"$id\"}")" '"unschedulable":"it needs a passphrase"'
	has "$(request approve "$(approval "$id" '"detach":true')")" "cannot run unattended"
}

@test "what the policy allows only at night can be approved by day" {
	echo "limits: [{name: at night, window: [$hours]}]" >>policy.yml
	git commit -qam "only at night"
	id=$(write a one)
	has "$(approve "$id" a 2>&1 || true)" "allowed only during"
	schedule "$id"
	set_clock 0 && sweep
	wait_for is_in "$id" committed
}

@test "only one change of a Compose project can be queued" {
	for place in 'wiki, host: a' 'wiki, host: b' 'blog, host: a' 'wiki, host: a, stays: 5s'; do
		propose "{title: t, reason: r, steps: [{do: up, compose: /srv/$place}]}"
	done
	for id in P-1 P-2 P-3; do schedule $id; done
	has "$(request approve "$(approval P-4)")" "opsdeck proposal cancel P-1"
	"$opsdeck" proposal cancel P-1
	schedule P-4
}

@test "a set has only one change of a project, but those of all projects in a directory" {
	for more in 'project: wiki' 'project: blog' 'project: wiki, stays: 5s'; do
		propose "{title: t, reason: r, steps: [{do: update, compose: /srv, host: a, $more}]}"
	done
	view=$("$opsdeck" proposal review P-1 P-2 P-3 </dev/null)
	has "$view" 'P-3 a: P-1 changes the same project'
	is "$(field proposals <<<"$view")" 'P-1 P-2'
	schedule P-1
	schedule P-2
}
