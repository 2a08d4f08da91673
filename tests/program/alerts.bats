#!/usr/bin/env bats
# notify.yml, `notify explain`, an alarm after a single sweep, and a proposal as the cause of a change of state.

load ../tools/case.sh

sent() { wait_for grep -qF "$1" "$tmp/sent"; }

error()
{
	echo "$1" >notify.yml
	refused 2 "$2" "$opsdeck" repo validate
	has "$said" notify.yml:1:
}

setup()
{
	start_case

	OPSDECK_STATE=$tmp/state
	export OPSDECK_STATE
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir checks runbooks "$tmp/box" "$tmp/web" "$tmp/state"
	for check in files reachable quorum; do
		mkdir checks/$check
		find "$src/checks/$check" -maxdepth 1 -type f -exec cp -t checks/$check {} +
		cp "$src/runbooks/$check.md" runbooks
	done
	cat >fleet.yml <<-END
		estate: alerts
		sweep: {every: 1d}
		hosts:
		  a: {transport: local, scratch_dir: $tmp/box}
		  web: {transport: replay, replay: $tmp/web, tags: [cluster]}
	END
	echo "channels: {phone: {type: program, run: [/usr/bin/tee, -a, $tmp/sent]}}" >"$tmp/state/serve.yml"
	: >"$tmp/sent"

	cat >notify.yml <<-END
		confirm_after: 1s
		group_wait: 0s
		group_every: 0s
		briefing: never
		rules:
		  - {name: noise, states: warn, notify: never}
		  - {checks: reachable, notify: now, channels: [phone, pager]}
	END
	git add -A && git commit -qm "an estate"
}

@test "an error in notify.yml is reported with its place" {
	error 'rules: [{hosts: wbe}]' 'not in fleet.yml'
	error 'rules: [{checks: fils}]' 'does not exist'
	error 'rules: [{hosts: [], notify: never}]' hosts
	error 'rules: [{states: ok}]' 'crit, unreachable'
	error 'rules: [{notify: soon}]' emergency
	error 'rules: [{notify: emergency, channels: phone}]' 'can choose channels'
	error 'quiet_hour: 22:00-07:00' quiet_hours
	error 'briefing: 24:00' 'time of day'
	error '{briefing: never, quiet_hours: sun}' 'need a briefing'
}

@test "one sweep is enough for an alarm, and one for its resolve" {
	echo "no route" >"$tmp/web/unreachable"
	"$opsdeck" sweep >/dev/null
	sent "unreachable: web"
	has "$("$opsdeck" server notify explain web reachable)" "> unreachable: an alarm after 1s to phone, by rule 2"
	rm "$tmp/web/unreachable"
	"$opsdeck" sweep >/dev/null
	sent "resolved: web"
}

@test "notify explain says who hears of each state, and by which rule" {
	sweep
	said=$("$opsdeck" server notify explain web quorum)
	has "$said" 'crit that says "*NO QUORUM*": an emergency, every 15m to phone, by built-in rule (quorum lost)'
	has "$said" "warn: not reported, by rule 1 (noise)"
	has "$said" "unknown: in the briefing"
	has "$said" "serve.yml has no channel pager"
	has "$("$opsdeck" server notify explain web quorum --json)" '"notify": "emergency"'
	has "$("$opsdeck" server notify explain wbe quorum 2>&1 || true)" "no host wbe"
}

@test "a change of state is blamed on a proposal only while that runs" {
	step="a change of state after a proposal is not blamed on it"
	echo right >"$tmp/box/conf"
	"$opsdeck" sweep >/dev/null
	adopt >/dev/null
	echo wrong >"$tmp/box/conf"
	"$opsdeck" sweep >/dev/null
	echo '{restore: files, host: a}' | "$opsdeck" proposal new - >/dev/null
	review P-1
	has "$(approve_reviewed P-1 a)" committed
	echo wrong >"$tmp/box/conf"
	"$opsdeck" sweep >/dev/null
	lacks "$("$opsdeck" history | grep drift)" "(P-1)"
	sent box/conf

	step="a change of state during a proposal carries its cause"
	mkfifo "$tmp/hold"
	echo "{steps: [{restore: files, host: a}], reason: again, verify: [{command: [/usr/bin/cat, $tmp/hold], host: a}]}" |
		"$opsdeck" proposal new - >/dev/null
	review P-2
	approve_reviewed P-2 a >/dev/null 2>&1 &
	"$opsdeck" sweep >/dev/null 5>"$tmp/hold"
	wait $!
	has "$("$opsdeck" history)" "(P-2)"
	sent "resolved: files" # or the next drift would belong to this alarm

	step="a further drift is reported while the first is open"
	echo "[{check: files, hosts: [a], items: [$tmp/box/noisy], state: drift, until: $(date -d '9 days' +%F), reason: r}]" >exceptions.yml
	git add -A && git commit -qm "an exception"
	accept >/dev/null
	touch "$tmp/box/first"
	"$opsdeck" sweep >/dev/null
	sent box/first
	touch "$tmp/box/noisy" "$tmp/box/second"
	"$opsdeck" sweep >/dev/null
	sent "(new: "
	has "$(cat "$tmp/sent")" "(new: $tmp/box/second)"
}

@test "a new name is no new alarm" {
	echo "no route" >"$tmp/web/unreachable"
	: >"$tmp/sent"
	"$opsdeck" sweep >/dev/null
	sent "unreachable: web"
	"$opsdeck" host rename web shop --yes >/dev/null
	"$opsdeck" sweep >/dev/null
	rm "$tmp/web/unreachable"
	"$opsdeck" sweep >/dev/null
	sent "resolved: shop"
	lacks "$(cat "$tmp/sent")" "unreachable: shop"
}
