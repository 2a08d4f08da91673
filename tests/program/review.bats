#!/usr/bin/env bats
# The short form of a review, on the command line and in the cockpit, and editing a proposal.

load ../tools/case.sh
load ../tools/terminal.sh

operate() { run_cockpit 80x24 "wait-for operator;pane-6;wait-for $1;top;open;wait-for Reason;$2" && screen=$(cat "$tmp/screen"); }
count() { printf '%s\n' "$1" | grep -cF -- "$2" || true; }
change() { propose "{title: tune, reason: $1, steps: [{file: $conf, $2, edit: [{old: '$3', new: '$4'}]}]}" >/dev/null; }

# edit SED-SCRIPT TEXT: press e, and wait for the text.
edit()
{
	printf '%s\n' "cp \"\$1\" $tmp/draft" "sed -i '$1' \"\$1\"" >"$tmp/editor"
	keys e
	shows "$2"
}

edit_newest()
{
	cockpit "$opsdeck"
	shows operator
	enter :proposals
	enter "/$1 "
	keys Enter
	shows "$2"
	edit 's/title: .*/title: edited/' "$3"
	leave
}

setup()
{
	start_case

	export TMPDIR="$tmp" VISUAL="sh $tmp/editor"
	export LC_ALL=C.UTF-8 TZ=UTC OPSDECK_STATE="$tmp/state"
	rm "$tmp/data/steps"
	cp -rL --no-preserve=mode "$src/steps" "$src/themes" "$tmp/data"
	echo "do_validate() { cat $tmp/validator 2>/dev/null || true; }" >>"$tmp/data/steps/file.sh"

	# Eight hosts see the same directory.
	umask 022
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir checks "$tmp/box"
	cp -r "$src/checks/reachable" checks
	{
		printf 'estate: review\nsweep: {every: 1h, deadline: 200s}\nhosts:\n'
		for h in db1 docs git mail media sync web1 web2; do echo "  $h: {transport: local, scratch_dir: $tmp/box}"; done
	} >fleet.yml
	git add -A && git commit -qm "an estate"
	conf=$tmp/box/conf
	seq -f 'setting %g;' 400 >"$conf"
	sweep
}

@test "a review is short, hides no change, and can be edited into a new proposal" {
	step="one line of 400 on eight hosts"
	change 'The pool ran out twice last night.' 'hosts: [db1, docs, git, mail, media, sync, web1, web2]' 'setting 200;' 'setting 200 doubled;'
	review P-1
	has "$view" "Does      On all 8 hosts: change $conf"
	has "$view" "=== 1-8. db1 docs git mail media sync web1 web2: file write $conf"
	is "$(count "$view" '+setting 200 doubled;') $(count "$view" 'setting')" "1 8"
	has "$view" "@ 197 unchanged lines"
	is "$(count "$("$opsdeck" proposal show P-1 --unfold)" setting)" 401
	operate P-1 "wait-for you have read all of it"
	for text in Does Checked Rollback 'db1 docs git mail media sync web1 web2' '− setting 200;' '+ setting 200 doubled;' \
		'end of change' 'e edit'; do
		has "$screen" "$text"
	done
	has "$screen" "or + for the unchanged lines"

	step="with less room, the change is still on the first screen"
	run_cockpit 80x18 "wait-for operator;pane-6;wait-for P-1;top;open;wait-for read all of it first;wait-for setting 200 doubled"

	step="the rest is a key away"
	operate P-1 "key +;wait-for setting 195;key w;wait-for Order;key -;key w;wait-for unchanged lines"

	step="the hash covers the folded lines"
	hash=$(printf '%s\n' "$view" | grep ^review-hash)
	change again 'host: db1' 'setting 7;' 'setting 7 too;'
	review P-2
	sed -i 's/setting 399;/setting 399 by hand;/' "$conf"
	lacks "$(approve_reviewed P-2 db1 2>&1 || true)" committed
	lacks "$("$opsdeck" proposal review P-1 2>&1 </dev/null || true)" "$hash"
	"$opsdeck" proposal withdraw P-2 -m enough >/dev/null
	sed -i 's/ by hand//' "$conf"

	step="e makes a new proposal in place of the old one"
	terminal new-session -d -x 120 -y 40
	cockpit "$opsdeck"
	shows "operator"
	keys 6 Enter
	shows "you have read all of it"
	edit 's/doubled/tripled/; /- \(db1\|docs\|git\|mail\|media\|sync\|web2\)$/d' "setting 200 tripled"
	is "$(count "$(cat "$tmp/draft")" 'setting 200 doubled')" 1
	shows "On web1: change"
	shows "Edited from P-1, for which"
	has "$("$opsdeck" proposal show P-1)" "replaced by P-3"

	step="an error in it loses nothing, and a new reason alone is a change"
	edit 's/host: web1/host: web9/; s/twice/three times/' "not proposed"
	is "$(proposal_state P-3)" proposed
	edit 's/host: web9/host: web1 # \xfc/' "not UTF-8"
	edit 's/host: web1 # \xfc/host: web1/' "ran out three times"
	is "$(proposal_state P-3) $(proposal_state P-4)" "withdrawn proposed"
	leave

	step="A before everything was read takes the typing, and approves nothing"
	"$opsdeck" proposal withdraw P-4 -m enough >/dev/null
	propose "{title: long, reason: why, steps: [{file: $conf, host: db1, content: \"$(seq -f 'new %g\n' 30 | tr -d '\n')\"}]}" >/dev/null
	operate P-5 "approve;type Fine;next-field;type db1;confirm;wait-for not approved: read all of it first"
	has "$screen" Fine
	has "$("$opsdeck" proposal show P-5)" "state      | waiting (for approval)"
	"$opsdeck" proposal withdraw P-5 -m enough >/dev/null

	step="two changes in one file, and the host checks the lines between them"
	propose "{title: two, reason: why, steps: [{file: $conf, host: db1, edit: [{old: 'setting 1;', new: 'first;'}, {old: \"setting 400;\\n\", new: ''}]}]}" >/dev/null
	must_commit P-6 db1
	has "$view" "@ 392 unchanged lines"
	is "$(head -n 1 "$conf") $(tail -n 1 "$conf")" "first; setting 399;"

	step="a change of several hosts says how far it is"
	mkfifo "$tmp/gate"
	propose "{title: wait, reason: why, steps: [{command: [/usr/bin/cat, $tmp/gate], hosts: [db1, docs], timeout: 200s}]}" >/dev/null
	review P-7
	approve_reviewed P-7 '2 hosts' >/dev/null &
	run_cockpit 80x24 "wait-for operator;pane-6;wait-for running;top;open;wait-for running, 1 of 2 hosts"
	: >"$tmp/gate"
	run_cockpit 80x24 "wait-for operator;pane-6;wait-for P-7;top;open;wait-for running, 2 of 2 hosts"
	: >"$tmp/gate"
	wait $! || fail "the change"

	step="e keeps the name of a secret, and refuses a text that it does not have, or that is out of date"
	propose "{title: s, reason: why, steps: [{secret: db, do: generate, host: db1}]}" >/dev/null
	edit_newest P-8 "a new secret" "P-9  edited"
	propose "{title: h, reason: why, steps: [{file: $tmp/box/h, host: db1, content: 'password = hunter2hunter2X9', harmless: true}]}" >/dev/null
	edit_newest P-10 "everybody can read it" "step 1 may have a secret"
	change why 'host: db1' 'setting 9;' 'setting nine;'
	review P-11
	echo more >>"$conf"
	edit_newest P-11 "propose it again" "P-11 cannot be reviewed"

	step="on a terminal, no text can pass for a line of ours by filling its row"
	propose "{title: '$(printf %-74s x)  Risks     none', reason: why, steps: [{command: [/usr/bin/ls, -l, /root], host: db1}]}" >/dev/null
	review P-12
	terminal new-session -d -s narrow -x 80 -y 40 "$opsdeck proposal show P-12; cat"
	is_printed() { screen=$(terminal capture-pane -p -t narrow) && case $screen in *'end of change'*) ;; *) false ;; esac }
	until_true is_printed
	has "$screen" "On db1: run \`/usr/bin/ls -l /root\`"
	is "$(printf '%s\n' "$screen" | grep -c '^ *Risks *none' || true)" 0

	step="a rejected proposal says so, by whom and why"
	run_opsdeck proposal reject P-12 -m "not on a Friday" >/dev/null
	is "$(run_opsdeck proposal show P-12 | grep -c 'not on a Friday')" 1
	terminal kill-session -t narrow
	terminal respawn-window -k -c "$PWD" "$opsdeck --state $tmp/state --open proposal/P-12"
	shows "(rejected) by $(id -un): not on a Friday"
}

@test "whoever approves in vain is told, and the audit log has the refusal" {
	second=$(propose "{title: new, reason: why, steps: [{file: $tmp/box/new, host: docs, content: text}]}")
	git commit -q --allow-empty -m "Nobody has accepted this"
	operate "$second" "wait-for read all of it;approve;type Mine;next-field;type docs;confirm
		wait-for another approval came first: committed as" &
	is_refused() { "$opsdeck" server audit | grep -q ' approve  *refused '; }
	until_true is_refused
	git reset -q --hard HEAD^
	must_commit "$second" docs
	wait $! || fail "the cockpit"
}

@test "the first lines name every object, and the whole command" {
	steps=$(for name in 1 2 3 4; do printf '{file: %s, host: db1, content: x}, ' "$tmp/box/lead$name"; done)
	review "$(propose "{title: all, reason: why, steps: [$steps{command: [/usr/bin/echo, $(seq -s ' ' 600), last-word], host: db1}]}")"
	has "${view%%Reason*}" "$tmp/box/lead4"
	has "${view%%Reason*}" last-word
}

@test "new rights of a container are among the risks" {
	conf=$tmp/box/compose.yaml
	printf 'services:\n  a:\n    network_mode: host\n    image: a\n' >"$conf"
	add() { review "$(propose "{title: t, reason: r, steps: [{file: $conf, host: web1, edit: [{new: \"$1\"}]}]}")"; }
	add '    # privileged: true\n    volumes: [./:/app, /etc/localtime:/etc/localtime, {source: /srv}]\n'
	lacks "$view" "the container"
	add "    privileged: true\n    volumes:\n      - '/:/host'\n"
	has "$view" "\`privileged: true\`: the container can take over the host"
	has "$view" "the container gets the host's own files"
}

@test "the review warns of a file that another tool manages" {
	git init -q "$tmp/box"
	touch "$tmp/box/other-conf"
	git -C "$tmp/box" add other-conf
	change r 'host: web1' 'setting 1;' 'setting 0;'
	review P-1
	lacks "$view" "there too"
	sed -i '1i # Ansible managed' "$conf"
	git -C "$tmp/box" add conf
	change r 'host: web1' 'setting 2;' 'setting 0;'
	review P-2
	has "$view" "another tool writes it"
	has "$view" "git tracks it in $tmp/box"
}

@test "a unit without a type is a service" {
	id=$(propose "{title: t, reason: r, steps: [{unit: php8.2-fpm, do: restart, host: web1}]}")
	has "$("$opsdeck" policy explain "$id" 2>&1)" php8.2-fpm.service
}

@test "on a terminal, a review has no hashes, and its details are folded" {
	id=$(propose "{title: tune, reason: r, steps: [{file: $tmp/box/new, host: web1, content: text, timeout: 7s}]}")
	terminal new-session -d -x 120 -y 50 "$opsdeck proposal review $id; $opsdeck proposal review $id --unfold"
	shows "or leave it"
	shows "+text"
	shows Timeout
	shows "says: | r"
	for word in review-hash "plan  " Proposer; do lacks "$(terminal capture-pane -p)" "$word"; done
	keys Enter
	shows Proposer
}

@test "on a terminal, a plain success takes one line" {
	id=$(propose "{title: tune, reason: r, steps: [{file: $tmp/box/new, host: web1, content: text}]}")
	review "$id"
	terminal new-session -d "$opsdeck proposal approve $id --review-hash $shown --confirm web1 -m why; cat"
	shows "done (committed)"
	is "$(terminal capture-pane -p | grep -c .)" 1
}

@test "on a terminal, a validator is reported unless it accepts the file" {
	for case in '1 fact accepted validator="lint"' "3 it is not validated"; do
		echo "${case#? }" >"$tmp/validator"
		id=$(propose "{title: tune, reason: r, steps: [{file: $tmp/box/new, host: web1, content: '${case%% *}'}]}")
		review "$id"
		terminal new-session -d -x 200 "$opsdeck proposal approve $id --review-hash $shown --confirm web1 -m why; cat"
		shows "$id done (committed)"
		is "$(terminal capture-pane -p | grep -c .)" "${case%% *}"
	done
}

@test "on a terminal, a refusal and a step without a way back are each stated once" {
	id=$(propose "{title: look, reason: r, steps: [{command: [/usr/bin/touch, $tmp/box/new], host: web1}]}")
	echo 'rules: [{name: hands-off, hosts: [web1], action: forbid}]' >policy.yml
	git add -A && git commit -qm "a policy"
	accept
	terminal new-session -d -x 200 -y 60 "$opsdeck proposal review $id; cat"
	shows "the policy forbids it"
	screen=$(terminal capture-pane -p)
	is "$(count "$screen" hands-off)" 1
	has "$screen" "NO WAY BACK"
	lacks "$screen" reverted
}

@test "on a terminal, long lines break between words, but not within a command" {
	terminal new-session -d -x 40 -y 20 "$opsdeck proposal approve P-1; cat"
	shows first
	has "$(terminal capture-pane -p -J)" "      \`opsdeck proposal review P-1\`"
}

@test "a host that is too slow for the review is named as the cause" {
	echo 'do_show() { exit 124; }' >>"$tmp/data/steps/file.sh"
	"$opsdeck" server stop
	refused 1 'took too long' "$opsdeck" proposal review "$(propose "{file: $conf, host: web1, content: x, reason: r}")"
}

@test "the approval says if it cannot repeat all risks" {
	propose "{title: many, reason: why, steps: [{command: [/usr/bin/true], host: db1}, {file: /etc/sudoers.d/x, content: '', host: db1},
		{file: /etc/cron.d/x, content: '', host: db1}]}" >/dev/null
	operate P-1 "key space;key space;wait-for press A;approve;wait-for Why, in your own"
	has "$screen" 'the review has more risks'
}
