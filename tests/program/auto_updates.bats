#!/usr/bin/env bats
# Auto rules for updates. The checks and steps are stand-ins; tests/lab/test_auto_updates.sh has the real ones.
# The window is open at the real time, and the server's clock begins 29 hours earlier.

load ../tools/case.sh

stand_in() # CHECK MORE: its facts on a host are the file HOST.CHECK
{
	mkdir -p "checks/$1"
	cat >"checks/$1/check.yml" <<-END
		title: $1
		about: It believes whatever the host says.
		runbook: updates
		applies: everywhere
		commands: {all: {argv: [/bin/cat, "$tmp/{name}.$1"], read: yaml}}
		facts: .all.value
		items: .items // []
		ok: '"fine"'
		$2
	END
	echo '{offers: []}' | tee "$tmp/"{a,b,c}".$1" >/dev/null
}

setup()
{
	start_case

	opsdeck=$build/tests/tools/moved_clock
	export TZ=UTC OPSDECK_STATE="$tmp/state"
	set_clock -29
	cd "$tmp/data"
	rm steps
	cp -rL --no-preserve=mode "$src/steps" "$src/themes" .
	sed -i '/^include:/d' steps/{package,compose}.yml
	tee steps/package.sh >steps/compose.sh <<-END
		do_state() { cat $tmp/bound; }
		do_apply() { echo "\$verb \$object" >>$tmp/applied; grep -q good $tmp/result; }
		do_undo() { true; }
	END
	printf '%s() { true; }\n' do_state do_apply >steps/reboot.sh
	printf '%s\n' 'simulation ssl 1 2' 'unchecked shop-app-1' >"$tmp/bound"
	echo good >"$tmp/result"
	mkfifo "$tmp/hold"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir runbooks
	cp "$src/runbooks/updates.md" runbooks
	stand_in updates $'view: updates\ncolumns: [{name: to, help: version}]\nparams: {updates_skip: {type: list, help: versions}}'
	stand_in image-updates 'view: updates'
	stand_in services 'columns: [{name: ms, unit: count, help: time}, {name: container, help: owner}]'
	stand_in quorum $'roles: [voter]\nmetrics: [{name: spare, unit: count, value: .spare // 1}]'
	printf '%s\n' 'estate: e' 'sweep: {every: 24h, deadline: 240s}' 'groups: {web: [a, b]}' 'hosts:' >fleet.yml
	for host in a b c; do
		mkdir "$tmp/$host"
		echo "  $host: {transport: local, scratch_dir: $tmp/$host}" >>fleet.yml
		serve $host 'ms: 1'
		offer_packages $host
	done
	offer_image
	printf '%s\n' "maintenance: [$(date -d '-1 hour' +%R)-$(date -d '+1 hour' +%R)]" 'rules:' '  - {name: all, action: typed}' >policy.yml
	git add -A && git commit -qm "an estate"
	sweep
}

set_clock() { echo $(($1 * 3600)) >"$tmp/new" && mv "$tmp/new" "$tmp/clock"; }
night() { set_clock $((${1:-0} * 24)) && sweep; }
serve() { echo "{items: [{name: site, state: ok, text: up, $2}]}" >"$tmp/$1.services"; }
offer_packages() # HOST [AUTOMATIC_STEPS]
{
	local steps='{package: security, do: upgrade, offer: "1"}'
	cat >"$tmp/$1.updates" <<-END
		offers: [{name: packages, title: all-of-$1, reason: r, steps: [{package: all, do: upgrade}]}]
		automatic: {security: {name: packages, title: part-of-$1, reason: r, steps: [${2:-$steps}]}}
		items: [{name: ssl-of-$1, state: ok, text: new, hidden: {rule: security}}]
	END
}
offer_image() # [TAG]
{
	local offer
	offer="name: shop, title: shop, reason: r, steps: [{compose: /srv/shop, do: patch, in: c.yml, from: 'app:1.2.3',
	  to: 'app:${1:-1.2.4}@sha256:$(printf %064d 0)'}]"
	cat >"$tmp/a.image-updates" <<-END
		offers: [{${offer//$'\n\t'/}}]
		automatic: {"patch:/srv/shop": {${offer//$'\n\t'/}, files: [c.yml, "x backup=none"], series: ["app:1.2.", "app:1.", "*:1.2.", "reg:5000/a1.2.", "x\nmay:1.2."]}}
	END
}
propose_rule() { "$opsdeck" policy auto add "$@" | sed 's/ .*//'; }
start_rule() { must_commit "$(propose_rule "$@")" auto; }
id_of() { "$opsdeck" proposal list --all | grep -F "$1" | grep -o '^P-[0-9]*' | sort -V | tail -n 1; }
is_in() { [ "$(proposal_state "$1")" = "$2" ]; }
is_decided() { ! is_in "$1" proposed; }
explains() { [[ $("$opsdeck" policy explain "$1") == *"$2"* ]]; }
runs() { [ "$(wc -l <"$tmp/applied")" = "$1" ]; }
parts() { for host in a b; do proposal_state "$(id_of part-of-$host)"; done | sort | xargs; }
parts_are() { [[ $(parts) =~ $1 ]]; }
has_ended() { ! "$opsdeck" proposal list --all | grep -F '(auto' | grep -E 'approval|queued|running' >/dev/null; }
declines() # DAY REASON
{
	night "$1"
	step="it is queued despite: $2" wait_for has_ended
	[ ! -e "$tmp/applied" ] || fail "it acts despite: $2"
	has "$("$opsdeck" policy explain a)" "$2"
}

@test "a rule installs its part, on its hosts, in the window" {
	step="the word auto is typed"
	id=$(propose_rule web security)
	refused 3 "type \`auto\`" approve "$id" repo
	must_commit "$id" auto
	is "$(cat boundary/b)" 'may package upgrade security offer=* except=*'
	step="another rule's line and a skipped version stop nothing"
	start_rule a /srv/shop
	must_commit "$(propose '{param: updates_skip, add: x=1, host: a}')" repo
	step="by day"
	own=$(propose '{title: mine, reason: r, steps: [{package: security, do: upgrade, offer: "2", host: a}]}')
	sweep
	has "$("$opsdeck" policy explain a)" "in the maintenance window: part-of-a"
	step="at night"
	night
	wait_for parts_are 'committed committed'
	sweep
	wait_for has_ended
	is "$(xargs <"$tmp/applied")" 'upgrade security upgrade security'
	is_in "$own" proposed
	is_in "$(id_of all-of-a)" proposed
	has "$(git log -1)" 'Approved-by: policy'
	has "$("$opsdeck" briefing | sed -n '/Ran unattended/,$p')" part-of-b
}

@test "some updates of packages are left to a person" {
	start_rule a security
	serve a ''
	declines 0 "no probed service"
	serve a 'ms: 1'
	offer_packages a '{package: security, do: upgrade}, {package: all, do: upgrade}'
	declines 0 "more than the rule covers"
	offer_packages a
	echo 'simulation old 1 -' >"$tmp/bound"
	declines 0 "removes a package"
	printf '%s\n' 'simulation ssl 1 2' 'attended it needs a passphrase' >"$tmp/bound"
	declines 1 "needs a passphrase"
	"$opsdeck" proposal reject "$(id_of all-of-a)" -m no
	declines 2 "stopped: rejected"
	start_rule a security
	declines 3 "a person has decided"
}

@test "a project's rule has a narrow line, and needs a test of that project" {
	step="a hostile host cannot widen the line"
	start_rule a /srv/shop
	is "$(cat boundary/a)" 'may compose patch /srv/shop in=c.yml from=app:1.2.* to=app:1.2.*'
	step=
	offer_image 1.3.0
	declines -1 "outside the boundary"
	offer_image
	printf '%s\n' 'container db shop-db-1 db:1 id' 'unchecked shop-app-1' >"$tmp/bound"
	serve a 'ms: 1, container: shop-db-1'
	declines -1 "no health check"
	sweep
	serve a 'ms: 1, container: shop-app-1'
	night
	wait_for is_in "$(id_of '(auto')" committed
}

@test "a failure stops the rule, and its version goes nowhere else" {
	start_rule web security
	echo bad >"$tmp/result"
	night
	wait_for parts_are 'outdated rolled-back|rolled-back withdrawn'
	runs 1
	sweep
	explains a 'stopped: failed'
	rm "$tmp/applied"
	start_rule web security
	declines 1 "a change that has FAILED"
}

@test "an operator ends the automatic changes, and no others" {
	start_rule web security
	own=$(propose "{title: mine, reason: r, steps: [{file: $tmp/c/x, host: c, content: x}],
  verify: [{command: [/usr/bin/grep, -q, good, $tmp/hold], host: c, timeout: 200s}]}")
	approve "$own" c >/dev/null &
	wait_for is_in "$own" applied
	night
	wait_for parts_are 'approved approved'
	"$opsdeck" policy auto stop
	echo good >"$tmp/hold"
	wait $! || fail "the person's change was stopped"
	is_in "$own" committed
	parts_are '(outdated|withdrawn) (outdated|withdrawn)' || fail "the queued change is not taken back"
}

@test "an automatic update that is running is rolled back" {
	start_rule a security
	ln -f "$tmp/hold" "$tmp/result"
	night
	wait_for test -e "$tmp/applied"
	"$opsdeck" policy auto stop
	echo good >"$tmp/result"
	wait_for is_in "$(id_of part-of-a)" rolled-back
}

@test "an automatic update whose services are being tested is rolled back" {
	start_rule a security
	ln -f "$tmp/hold" "$tmp/result"
	night
	wait_for test -e "$tmp/applied"
	mv "$tmp/a.services" "$tmp/services"
	mkfifo "$tmp/a.services"
	echo good >"$tmp/result"
	# shellcheck disable=SC2094 # opening the pipe waits for the check, and later checks get the file
	{
		"$opsdeck" policy auto stop >/dev/null
		cat "$tmp/services"
		mv "$tmp/services" "$tmp/a.services"
	} >"$tmp/a.services"
	wait_for parts_are 'rolled-back|committed'
	parts_are rolled-back || fail "the stopped change was kept"
}

@test "a crash does not undo the end of the automatic changes" {
	start_rule a security
	ln -f "$tmp/hold" "$tmp/result"
	night
	wait_for test -e "$tmp/applied"
	rm "$tmp/a.services" && mkfifo "$tmp/a.services"
	echo good >"$tmp/result"
	pid=$("$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p')
	# The pipe opens when the verification reads it.
	{ "$opsdeck" policy auto stop && kill -9 "$pid"; } 8>"$tmp/a.services"
	wait_for test ! -e "/proc/$pid/exe"
	rm "$tmp/a.services" && serve a 'ms: 1'
	sweep
	wait_for is_in "$(id_of part-of-a)" rolled-back
}

@test "the outage of an approved reboot only makes the rules wait" {
	start_rule a security
	must_commit "$(propose '{title: t, reason: r, runbook: updates, steps: [{reboot: if-needed, host: c}]}')" c
	echo '{spare: 0}' >"$tmp/b.quorum"
	sweep
	has "$("$opsdeck" policy explain a)" 'on a: too much is broken'
	declines 0 'stopped: too much is broken'
}

# Leave the update of a in the queue, behind a person's change, until release is called.
queue_update()
{
	start_rule a security
	own=$(propose "{title: mine, reason: r, steps: [{file: $tmp/a/x, host: a, content: x}],
  verify: [{command: [/usr/bin/grep, -q, good, $tmp/hold], host: a, timeout: 200s}]}")
	approve "$own" a >/dev/null &
	wait_for is_in "$own" applied
	night
	wait_for is_in "$(id_of part-of-a)" approved
}
release() # REASON
{
	echo good >"$tmp/hold"
	wait $!
	declines 0 "$1"
}

@test "a silence takes back a queued update" {
	queue_update
	"$opsdeck" silence a updates -m no
	release "has a silence"
}

@test "a skip takes back a queued update" {
	queue_update
	skip=$(propose '{param: updates_skip, add: ssl=2, host: a}')
	approve "$skip" repo >/dev/null &
	wait_for is_decided "$skip"
	release "skipped versions have changed"
}

@test "a cancellation stops the rule" {
	queue_update
	"$opsdeck" proposal cancel "$(id_of part-of-a)"
	release "stopped: rejected"
}

@test "an update does not start without its probe" {
	queue_update
	serve a ''
	release "no probed service"
}

@test "an update that was not verified stops the rule" {
	start_rule a security
	ln -f "$tmp/hold" "$tmp/result"
	night
	wait_for test -e "$tmp/applied"
	serve a ''
	echo good >"$tmp/result"
	wait_for has_ended
	serve a 'ms: 1'
	sweep
	explains a 'stopped: not verified'
}

@test "no rule covers a Proxmox node, countless series or a change of series" {
	sed -i 's/{security: {/&proxmox: true, /' "$tmp/b.updates"
	sed "s/series: ./&$(seq -s ' ' -f '"app:1.%g.",' 40) /" "$tmp/a.image-updates" >"$tmp/b.image-updates"
	offer_image 1.3.0
	sed -i 's/series: ./&"app:1.3.", /' "$tmp/a.image-updates"
	sweep
	refused 3 "needs full upgrades" "$opsdeck" policy auto add b security
	refused 3 "too many" "$opsdeck" policy auto add b /srv/shop
	start_rule a /srv/shop
	declines 0 "leaves the series"
}

@test "one key on an update proposes its rule" {
	run_cockpit 200x70 'wait-for operator;command;type updates;key enter;filter;type ssl-of-b;key enter;automate;wait-for may package'
	has "$(cat "$tmp/screen")" 'security@host:b'
}

@test "an offered upgrade shares its host with no rollback timer" {
	with() { propose "{title: t, reason: r, steps: [{package: all, do: upgrade, offer: '2', host: a}$1]${2-}}"; }
	refused 2 "timer of step 2 could downgrade" with ', {package: vim, do: install, host: a}'
	refused 2 "timer of step 2 could downgrade" with ", {file: $tmp/a/f, content: x, host: a}"
	refused 2 "timer of step 1 could downgrade" with '' ', rollback: [{command: [/bin/true], host: a}]'
	with ', {reboot: if-needed, host: a}'
}
