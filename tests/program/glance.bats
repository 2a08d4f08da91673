#!/usr/bin/env bats
# The tables of updates and backups answer one question at a glance, and scripts still get every row.

load ../tools/case.sh
load ../tools/terminal.sh
load ../tools/updates.sh

setup() { start_case; }
clean_up() { terminal kill-server 2>/dev/null || true; }

get() { "$opsdeck" get "$@" | tr -s ' '; }

# screen TABLE COMMAND...: print the screen of 80x24 after these commands of a script.
screen()
{
	printf '%s\n' 'wait-for operator' 'resize 80x24' "type :$1" 'key enter' "${@:2}" "save-screen $tmp/screen" >"$tmp/script"
	LC_ALL=C.UTF-8 "$opsdeck" --script "$tmp/script" --size 120x30 && tr -s ' ' <"$tmp/screen"
}

is_withdrawn() { [ "$(proposal_state "$1")" = withdrawn ]; }

two_hosts_wait()
{
	make_updates_estate
	echo 'groups: {web: [a, b]}' >>fleet.yml
	git commit -qam "a group"
	publish a lib tool
	publish b lib
	sweep
}

@test "hosts that get the same update share a row, which is not green" {
	two_hosts_wait
	has "$(get updates)" "warn | lib a, b 1 2 security"
	has "$(get updates)" "lib waiting"
	has "$(get updates)" "tool P-1 waiting"
	is "$(get updates | grep -c ' lib ')" 1

	step="another version is another update"
	echo 'Inst lib [1] (3 Debian-Security:12/stable-security [all])' >"$tmp/b/apt"
	sweep
	is "$(get updates | grep -c ' lib ')" 2
}

@test "scripts get a row for each host and update" {
	two_hosts_wait
	has "$(get updates --csv)" '"state","host","name","from","to","class","notes","status"'
	is "$(get updates --csv | grep -c '^"ok","[ab]","lib"')" 2
	is "$(get updates --sort host | grep -c ' lib ')" 2
}

@test "a shared row opens its hosts, and its keys work" {
	two_hosts_wait
	terminal new-session -d -x 80 -y 24
	cockpit "$opsdeck"
	shows operator
	enter :updates
	shows "▲ lib   a b    1     → 2  security  waiting"

	step="a silence is for all of its hosts"
	terminal send-keys m
	shows "Why?"
	has "$(terminal capture-pane -p | grep -A 2 Targets | xargs)" "│ a │ │ b │"
	terminal send-keys Escape
	shows "> sort"

	step="a rule asks for which hosts, and the server judges it"
	terminal send-keys T
	shows "w  web  the group: a, b"
	shows "b  b    only this host"
	terminal send-keys w
	shows "security cannot be automatically changed"

	step="a skip is for all of its hosts"
	terminal send-keys p
	shows "lib 2 on a, b"
	terminal send-keys s
	shows "updates_skip"
	is "$("$opsdeck" proposal show P-3 | grep -c '+.*updates_skip')" 2

	step="the answer to its withdrawal does not cover the status line of a later key"
	terminal send-keys q j
	wait_for is_withdrawn P-3
	shows "> sort"
	lacks "$(terminal capture-pane -p)" "is withdrawn"
	terminal send-keys g

	step="the marked hosts skip it together"
	terminal send-keys Enter
	shows "▲ b     lib   1     → 2  security  P-2 waiting"
	terminal send-keys Space Space p
	shows "lib 2 on a, lib 2 on b"
	terminal send-keys s
	shows updates_skip
}

# stand_in CHECK COLUMNS ITEMS: a check of the table backups on the host a, with these items in JSON.
stand_in()
{
	mkdir -p "checks/$1"
	cat >"checks/$1/check.yml" <<-END
		title: A stand-in
		about: It repeats what the host says.
		applies: everywhere
		view: ${view:-backups}
		commands:
		  list: {argv: [/bin/cat, /run/list], read: json}
		facts: .list.value
		items: 'map({state: "ok", text: "fine"} + .)'
		columns: [$2]
	END
	echo "$3" >"$tmp/a/$1.list.out"
}

make_estate()
{
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir "$tmp/a"
	echo "{estate: e, hosts: {a: {transport: replay, replay: $tmp/a}}}" >fleet.yml
}

commit_and_sweep() { git add -A && git commit -qm "an estate" && sweep; }

@test "a backup's row says when it was saved, where, and when it came back" {
	make_estate
	now=$(date +%s)
	stand_in restic '{name: last, unit: time, help: h}, {name: owner, help: h}' "[
		{\"name\": \"photos\", \"last\": $((now - 7300)), \"owner\": \"kim\", \"hidden\": {\"repository\": \"/one\"}},
		$(printf '{"name": "%s", "last": '$((now - 7300))', "hidden": {"repository": "/dumps"}},' '/dumps/'{shop-\*,blog}.sql 'volume shop_db')
		{\"name\": \"mail in /two\", \"last\": $((now - 7300)), \"hidden\": {\"repository\": \"/two\"}}]"
	stand_in backup-test '{name: tested, unit: time, help: h}' "[{\"name\": \"/one\", \"tested\": $((now - 3 * 86400 - 100))},
		{\"name\": \"/unseen\", \"tested\": $((now - 7300))}, {\"name\": \"/two\", \"state\": \"crit\", \"text\": \"damaged\"}]"
	stand_in backup-coverage '{name: backed_up, help: h}' \
		'[{"name": "wiki", "backed_up": "no", "state": "suggestion", "text": "in no backup"}]'
	stand_in drills '{name: tested, unit: time, help: h}' \
		"[{\"name\": \"drill of shop\", \"tested\": $((now - 5 * 86400 - 100)), \"hidden\": {\"places\": \"/dumps/shop-*.sql /dumps/blog.sql.old shop_db /two/old\"}}]"
	commit_and_sweep
	rows=$(screen backups)
	has "$rows" "shop-*.sql 2h /dumps 5d"
	has "$rows" "shop_db 2h /dumps 5d"
	has "$rows" "blog.sql 2h /dumps untested"
	has "$rows" "● a photos 2h /one 3d"
	has "$rows" "● a mail 2h /two untested"
	has "$rows" "◇ a wiki no in no backup"
	has "$rows" "1 in no backup"
	has "$(get backups)" kim

	step="a test has its own row only if it fails, or tests what has no row"
	lacks "$rows" "a /one"
	has "$rows" "✖ a /two"
	has "$rows" "● a /unseen 2h"

	step="scripts get every row and field"
	has "$(get backups --csv)" '"ok","a","/one"'
	has "$(get backups --json)" '"backed_up": "no"'
	has "$(get backups --sort last)" "a | /one"
}

@test "no status is cut beside an empty column" {
	make_estate
	view=queues stand_in queues '{name: jobs, unit: count, help: h}, {name: owner, help: h}, {name: note, help: h}' '[
		{"name": "print", "state": "warn", "text": "the paper tray of the printer in the hall is empty again"},
		{"name": "mail", "jobs": 1, "owner": "postmaster@example", "note": "moves in May"},
		{"name": "fax", "jobs": 2, "owner": "hylafax"}, {"name": "news", "jobs": 3, "owner": "inn"}]'
	commit_and_sweep
	has "$(screen queues)" "print the paper tray of the printer in the hall is empty again"
	has "$(screen queues)" "fine · note moves in May"
}

@test "the name of a shared update stays text" {
	make_estate
	view=updates stand_in updates '{name: to, help: h}' '[{"name": "a\u202eb\u001b[2J", "to": "2"}]'
	echo "{estate: e, hosts: {a: {transport: replay, replay: $tmp/a}, b: {transport: replay, replay: $tmp/a}}}" >fleet.yml
	commit_and_sweep
	for shown in "$(screen updates)" "$(screen updates 'key enter')" "$(get updates)"; do
		has "$shown" '[2J'
		lacks "$shown" $'\e'
		lacks "$shown" $'\xe2\x80\xae'
	done
}
