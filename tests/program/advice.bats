#!/usr/bin/env bats
# Every step that a menu or an answer suggests can be proposed as it stands, by an operator and by the agent.

load ../tools/case.sh

tool() { "$src/tests/tools/mcp-call" "$1" "$2" "$opsdeck" agent mcp; }

setup()
{
	start_case
	export LC_ALL=C.UTF-8
	cp -r "$src/themes" "$tmp/data"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks "$tmp/box" boundary
	cp -r "$src/checks/files" checks
	echo "{estate: e, hosts: {a: {transport: local, scratch_dir: $tmp/box}}}" >fleet.yml
	echo old >"$tmp/box/file"
	mkdir runbooks
	echo '# Units' >runbooks/units.md
}

# replay CHECK COMMAND FILE...: add a shipped check, in which each COMMAND prints a FILE, and no other runs.
replay()
{
	mkdir "checks/$1"
	/usr/bin/python3 - "$src/checks/$1/check.yml" "${@:2}" >"checks/$1/check.yml" <<-'END'
		import json, sys, yaml
		check, outputs = yaml.safe_load(open(sys.argv[1])), dict(zip(sys.argv[2::2], sys.argv[3::2]))
		for name, command in check["commands"].items():
		    check["commands"][name] = {key: command[key] for key in ("read", "each") if key in command}
		    check["commands"][name]["argv"] = ["/bin/sed", "-n", "-e", "p", "-e", "#{each}" if "each" in command else "", outputs.get(name, "/absent")]
		    check["commands"][name]["present"] = outputs.get(name, "/absent")
		del check["detect"]
		print(json.dumps({**check, "applies": "everywhere"}))
	END
}

@test "the steps in messages and in the menus of checks are accepted" {
	for check in image-updates updates services; do
		replay "$check"
	done
	sed -i 's/transport: local/&, without: [files]/' fleet.yml
	git add -A && git commit -qm "an estate"
	sweep
	"$src/tests/tools/suggested-steps" >"$tmp/steps"
	[ "$(wc -l <"$tmp/steps")" -gt 30 ] || fail "too few steps were found"
	while read -r step; do
		said=$(request propose "{\"agent\": \"luna\", \"proposal\": {\"reason\": \"r\", \"runbook\": \"units\", $step}}")
		has "$said" '"ok":true'
		has "$(request withdraw "{\"agent\": \"luna\", \"id\": \"$(grep -o 'P-[0-9]*' <<<"$said" | head -n 1)\"}")" '"ok":true'
	done <"$tmp/steps"
}

@test "the agent can send back what an answer suggests" {
	printf '%s\n' "may file write $tmp/box/file" >boundary/a
	git add -A && git commit -qm "an estate"
	adopt >/dev/null
	echo edited >"$tmp/box/file"
	sweep
	{ tool finding '{"host": "a", "check": "files"}' && tool boundary '{"host": "a"}'; } | sed -n 's/^may propose //p' >"$tmp/steps"
	has "$(cat "$tmp/steps")" restore
	while read -r step; do
		refused 0 "call proposals" tool propose "{\"reason\": \"r\", \"steps\": [$step]}"
	done <"$tmp/steps"

	step="a lone step"
	id=$(propose "{file: $tmp/box/file, host: a, content: new, reason: r}")
	must_commit "$id" a

	step="a revert, with and without a title"
	refused 0 "+ | edited" tool propose "{\"try\": true, \"reason\": \"r\", \"title\": \"t\", \"steps\": [{\"revert\": \"$id\"}]}"
	refused 1 "only step" tool propose "{\"reason\": \"r\", \"steps\": [{\"revert\": \"$id\"}, {\"adopt\": \"files\", \"host\": \"a\"}]}"
	refused 0 "call proposals" tool propose "{\"reason\": \"it broke\", \"steps\": [{\"revert\": \"$id\"}]}"
	must_commit "${said%% *}" a
	is "$(cat "$tmp/box/file")" edited
}

@test "a running container has logs and steps, and so has its project" {
	export OPSDECK_STATE="$tmp/state"
	echo '[{"Name": "shop", "Status": "running(1)", "ConfigFiles": "/srv/shop/compose.yaml"}]' >"$tmp/projects"
	echo '{"Name": "shop-db-1", "State": "running", "Project": "shop", "Service": "db", "Image": "db:1"}' >"$tmp/of-project"
	echo '{"Id": "1", "Names": ["shop-db-1"], "Image": "db:1", "State": "running", "Status": "Up 2 hours"}' >"$tmp/all"
	replay compose projects "$tmp/projects" containers "$tmp/of-project"
	replay containers podman "$tmp/all"
	sed -i 's/transport: local/&, params: {compose_projects: [shop]}/' fleet.yml
	git add -A && git commit -qm "an estate"
	sweep
	row="wait-for operator;command;type containers /shop-db;key enter;wait-for shop-db-1"
	run_cockpit 80x24 "$row;propose;wait-for container shop-db-1 on a;wait-for the project /srv/shop on a"
	run_cockpit 80x24 "$row;logs;wait-for ── shop-db-1"
	has "$("$opsdeck" logs a compose shop)" "container-log shop-db-1"
}

@test "a new login is offered for adoption, not to be restored" {
	export OPSDECK_STATE="$tmp/state"
	echo 'max pts/0 192.0.2.1 Sun Nov 22 05:12 - 05:13 (00:01)' | tee "$tmp/last" >"$tmp/who"
	replay logins last "$tmp/last" who "$tmp/who"
	git add -A && git commit -qm "an estate"
	adopt >/dev/null
	sed -i s/max/eve/ "$tmp/last"
	sweep
	run_cockpit 80x24 "wait-for operator;wait-for eve 192;propose;wait-for as the reference of logins;key a;wait-for refs/a/logins"
}

# failing CHECK [KEY]: add a check that fails while the file $tmp/CHECK has a line.
failing()
{
	mkdir "checks/$1"
	touch "$tmp/$1"
	echo "{title: t, about: a, runbook: units, applies: everywhere, facts: .a.value, ok: '\"fine\"', items: 'map({name: .} + crit(.))',
  commands: {a: {argv: [/bin/cat, $tmp/$1], read: {type: lines, empty: true}}}, ${2:-}}" >"checks/$1/check.yml"
}

@test "a change is blamed only for what it could have caused" {
	blamed() { tool findings "{\"check\": \"$1\"}" | grep -c "soon after" || true; }
	rm "$tmp/data/steps"
	cp -r "$src/steps" "$tmp/data"
	sed -i '/^include:/d' "$tmp/data/steps/container.yml"
	printf '%s\n' 'do_show() { true; }' 'do_apply() { true; }' >"$tmp/data/steps/container.sh"
	echo 'may container restart web' >boundary/a
	failing http
	failing accounts 'roles: [system]'
	failing smart 'roles: [independent]'
	failing ports 'fail_after: 2'
	git add -A && git commit -qm "an estate"
	sweep
	echo early >"$tmp/ports"
	sweep
	must_commit "$(propose '{container: web, do: restart, host: a, reason: r}')" a
	echo late | tee "$tmp/http" "$tmp/accounts" >"$tmp/smart"
	sweep
	has "$(tool findings '{}')" "early"
	is "$(blamed http) $(blamed accounts) $(blamed smart) $(blamed ports)" "1 0 0 0"

	step="a change of the system"
	must_commit "$(propose "{file: $tmp/box/file, host: a, content: new, reason: r}")" a
	echo later | tee "$tmp/accounts" >"$tmp/smart"
	sweep
	is "$(blamed accounts) $(blamed smart)" "1 0"
}
