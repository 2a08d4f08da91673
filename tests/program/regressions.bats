#!/usr/bin/env bats
# What worked before a change must work after it. The shipped check `services` judges here, but reads the results of
# its probes from a file that the change writes. tests/lab/test_services.sh does the same with real services.

load ../tools/case.sh

up() { printf '{"name": "%s", "result": "answered", "text": "HTTP 200", "ms": "1"%s}\n' "$1" "${2:+, $2}"; }
down() { printf '{"name": "%s", "result": "error", "text": "HTTP 500"}\n' "$1"; }

# propose_results TEXT [STEP [MORE-YAML]]: propose that the probes of the host a give this text.
propose_results()
{
	id=$(propose "{title: t, reason: r, steps: [{file: $tmp/a/results, host: a,
  content_base64: '$(echo "$1" | base64 -w 0)'}, ${2:-}], ${3:-}}")
	review "$id"
}

# change STATE TEXT [STEP [MORE-YAML]]: approve that too, and expect this state. Sets $said.
change()
{
	propose_results "${@:2}"
	said=$(approve_reviewed "$id" a 2>&1) || true
	[ "$(proposal_state "$id")" = "$1" ] || fail "not $1: $said"
}

setup()
{
	start_case
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p "$tmp/a" "$tmp/b" checks/services refs/a refs/b
	sed '/^commands:/,/^logs:/d; /^verify:/d; s/^applies:.*/applies: everywhere/' "$src/checks/services/check.yml" \
		>checks/services/check.yml
	cat >>checks/services/check.yml <<-END
		commands:
		  listeners: {argv: [/usr/bin/echo, /run/opsdeck-listeners], read: lines}
		  host: {argv: [/usr/bin/cat, "{scratch_dir}/results"], read: {type: json-lines, empty: true}}
	END
	up app:80 >"$tmp/a/results"
	up http://shop/ '"upstream": "a:80"' >"$tmp/b/results"
	echo 'app:80 ok loopback' >refs/a/services
	echo 'http://shop/ ok loopback upstream=a:80' >refs/b/services
	echo "{estate: test, hosts: {a: {transport: local, scratch_dir: $tmp/a}, b: {transport: local, scratch_dir: $tmp/b}}}" >fleet.yml
	git add -A
	git commit -qm 'fleet: two hosts'
}

@test "a service that fails or vanishes rolls the change back" {
	change rolled-back "$(down app:80)"
	has "$view" "On a, b: all services must pass their checks as before"
	has "$said" "on a, app:80: HTTP 500"
	is "$(cat "$tmp/a/results")" "$(up app:80)"

	step="a service that was never adopted"
	up new:81 >>"$tmp/a/results"
	change rolled-back "$(up app:80)"
	has "$said" "new:81: no longer listens"

	step="a site on another host"
	change rolled-back "$(up app:80; up new:81)" "{file: $tmp/b/results, host: a, content: '$(down http://shop/)'}"
	has "$said" "on b, http://shop/: HTTP 500"
}

@test "a server that rejects the request verifies nothing, but must not get worse" {
	for status in 400 405 501; do
		up app:80 "\"flaws\": \"$status\"" >"$tmp/a/results"
		change committed "$(up app:80 "\"flaws\":\"$status\"")"
		has "$said" "applied, not verified"
		change rolled-back "$(down app:80)"
	done
}

@test "what was broken does not block a change, and what is announced may go" {
	down app:80 >"$tmp/a/results"
	change committed "$(down app:80; up new:81)"
	has "$(git log -1)" "Verified: the services still answer"
	has "$(cat refs/a/services)" "new:81 ok"

	change rolled-back "$(down new:81)" '' 'verify: [{check: services, host: a, announce: "-app:80"}]'
	change committed "$(up new:81)"
	change committed "$(up app:80)" '' 'verify: [{check: services, host: a, announce: "-new:81"}]'
	lacks "$(cat refs/a/services)" new:81

	step="a revert may remove the service that its change has added"
	change committed "$(up app:80; up other:82)"
	must_commit "$(propose "{revert: $id}")" a
	lacks "$(cat refs/a/services)" other:82
}

@test "neither an announcement nor a reference hides an error" {
	change rolled-back "$(up app:80; down new:81)" '' 'verify: [{check: services, host: a, announce: "+new:81"}]'
	up app:80 '"flaws": "404"' >"$tmp/a/results"
	change rolled-back "$(down app:80)"
	{ up app:80 && up new:81; } >"$tmp/a/results"
	change rolled-back "$(up app:80)" '{reference: refs/a/services, content: "# checked\napp:80 ok loopback\n"}'
}

@test "a URL with an untrusted certificate still verifies a change" {
	echo "  bastion: {argv: [/usr/bin/cat, '{scratch_dir}/remote'], read: json-lines}" >>checks/services/check.yml
	git commit -qam 'services: probe from the bastion'
	up https://safe/ '"external": "1", "flaws": "untrusted"' | tee "$tmp/a/remote" >"$tmp/b/remote"
	change committed "$(up app:80; up new:81)"
	broken=$(down https://safe/ | sed 's/}/, "external": "1"}/')
	change rolled-back "$(up new:81; up app:80)" "{file: $tmp/a/remote, host: a, content: '$broken'}"
	has "$said" "https://safe/: HTTP 500"
}

@test "a certificate that expires soon is listed, and fails no change" {
	site() { up https://shop/ "\"ends\": \"$(date -ud "$1 days" '+%b %e %T %Y GMT')\""; }
	site 80 >"$tmp/a/results"
	echo 'https://shop/ ok loopback' >refs/a/services
	git commit -qam 'refs: a site'
	"$opsdeck" sweep
	has "$("$opsdeck" get certs)" "certificate of shop"
	lacks "$("$opsdeck" get certs)" "://"
	lacks "$("$opsdeck" get services)" certificate

	change committed "$(site 3)" '' 'verify: [{check: services, host: a}]'
	has "$("$opsdeck" get services)" "expires on"

	step="it hides no other problem"
	change rolled-back "$(down https://shop/)"
	change rolled-back "$(site 3; down new:81)"
	change rolled-back "$(site 3; up new:81)" '' 'verify: [{check: services, host: a}]'
}

@test "a change that no probe has tested says so" {
	change committed '{"name": "app:80"}'
	has "$said" "applied, not verified"
	has "$(git log -1)" "Verified: no: applied, not verified"
}

@test "a change does not start without a test that its review has promised" {
	sweep
	rm "$tmp/b/results"
	propose_results "$(up app:80; up new:81)"
	lacks "$view" UNTESTED
	said=$(approve_reviewed "$id" a 2>&1) && fail "the change has run untested"
	has "$said" "not started, since the check services, which must test the change, fails on b (host: "
	is "$(cat "$tmp/a/results")" "$(up app:80)"

	step="the way forward"
	sweep
	review "$id"
	has "$view" "b: services may go UNTESTED: host: "
	said=$(approve_reviewed "$id" a)
	has "$said" "the services of b could not be tested (host: "
}

@test "a check that fails once before a change is tried again" {
	# shellcheck disable=SC2016 # code for the probe
	printf '#!/bin/sh\nif rm "$1.busy" 2>/dev/null; then exit 1; fi\ncat "$1"\n' >"$tmp/probe"
	sed -i "s|/usr/bin/cat,|/bin/sh, $tmp/probe,|" checks/services/check.yml
	git commit -qam 'checks: a probe that can fail'
	sweep
	propose_results "$(down app:80)"
	touch "$tmp/a/results.busy"
	said=$(approve_reviewed "$id" a 2>&1) || true
	[ ! -e "$tmp/a/results.busy" ] || fail "the probe has not failed"
	has "$said" "on a, app:80: HTTP 500"
}

@test "a probe alone runs no rollback step, and raises an alarm" {
	export OPSDECK_STATE=$tmp/state
	mkdir -m 0700 "$OPSDECK_STATE"
	echo "channels: {phone: {type: program, run: [/usr/bin/tee, -a, $tmp/sent]}}" >"$OPSDECK_STATE/serve.yml"
	change held "$(down app:80)" '' "rollback: [{command: [/usr/bin/touch, $tmp/restored], host: a}]"
	has "$view" "or the change waits for you"
	[ ! -e "$tmp/restored" ] || fail "the rollback step has run"
	wait_for grep -q "$id has failed.*app:80: HTTP 500" "$tmp/sent"
	"$opsdeck" proposal reject "$id" --roll-back -m "go back"
	[ -e "$tmp/restored" ] || fail "the rollback step has not run"
}

@test "a rollback that does not bring the service back waits for an operator" {
	down http://shop/ >"$tmp/broken"
	change held "$(up app:80)" "{command: [/usr/bin/cp, $tmp/broken, $tmp/b/results], host: a}"
	has "$said" "STILL DOWN on b, http://shop/: HTTP 500"
	refused 1 "rolled back, but on b" "$opsdeck" proposal reject "$id" --roll-back -m again
}

@test "an approver at a terminal can keep the change" {
	propose_results "$(up new:81)"
	# shellcheck disable=SC2094 # the answer waits for the question
	{ wait_for grep -q 'type keep:' "$tmp/said" && echo keep; } |
		script -qec "$opsdeck proposal approve $id --review-hash $shown --confirm a -m why" /dev/null >"$tmp/said"
	has "$(git log -1)" "Verified: no: kept by the approver, although on a, app:80: no longer listens"
	is "$(cat refs/a/services)" "new:81 ok loopback"
}

@test "a problem names only a change of its own host, and advises only a revert that is possible" {
	findings() { sweep && "$src/tests/tools/mcp-call" findings '{}' "$opsdeck" agent mcp; }
	sweep
	propose_results "$(up app:80; up new:81)" '' 'verify: [{check: services, host: b}]'
	approve_reviewed "$id" "2 hosts"
	down http://shop/ >"$tmp/b/results"
	lacks "$(findings)" "soon after"
	(down app:80 && up new:81) >"$tmp/a/results"
	has "$(findings)" "propose {revert: $id}"

	step="a certificate that grows old"
	(down app:80 && up new:81 "\"ends\": \"$(date -ud tomorrow '+%b %e %T %Y GMT')\"") >"$tmp/a/results"
	said=$(findings)
	has "$said" "certificate of new:81"
	lacks "$said" "soon after"

	step="a command"
	id=$(propose "{title: t, reason: r, steps: [{command: [/usr/bin/true], host: a}]}")
	review "$id"
	approve_reviewed "$id" a
	(down app:80 && down new:81) >"$tmp/a/results"
	has "$(findings)" "soon after $id |"
}

@test "a repaired finding is ok as soon as the change is done" {
	down app:80 >"$tmp/a/results"
	down http://shop/ >"$tmp/b/results"
	sweep
	up http://shop/ '"upstream": "a:80"' >"$tmp/b/results"
	change committed "$(up app:80)"
	lacks "$("$opsdeck" status a services)" crit
	step="a site on another host"
	lacks "$("$opsdeck" status b services)" crit
}

@test "nobody is told to type keep in an unattended change" {
	propose_results "$(up new:81)"
	request approve "{\"id\":\"$id\",\"reason\":\"r\",\"review_hash\":\"$shown\",\"typed\":\"a\",\"detach\":true,\"last\":true}"
	is_rolled_back() { [ "$(proposal_state "$id")" = rolled-back ]; }
	wait_for is_rolled_back
	lacks "$("$opsdeck" proposal show "$id")" "type keep"
}

# stand_in_for_compose: a project in the directory NAME has the container NAME-1, and its steps do nothing.
stand_in_for_compose()
{
	rm "$tmp/data/steps"
	cp -rL --no-preserve=mode "$src/steps" "$src/themes" "$tmp/data"
	sed -i '/^include:/d' "$tmp/data/steps/compose.yml"
	# shellcheck disable=SC2016 # code of the stand-in
	printf '%s\n' 'do_state() { echo "container web ${object##*/}-1 app:1 id"; }' 'do_show() { echo "note a project"; }' \
		'do_apply() { true; }' 'do_undo() { true; }' >"$tmp/data/steps/compose.sh"
}
inside() { up "$1-1:$2/inside" "\"container\": \"$1-1\", \"project\": \"$1\""; }

@test "a port that is drift may go only if its own project is brought up" {
	stand_in_for_compose
	memos='{compose: /srv/memos, host: a, do: up}'
	inside memos 5230 >"$tmp/a/results"
	git rm -q refs/a/services
	git commit -qm 'refs: none for a'
	step="no reference"
	change rolled-back "$(inside memos 80)" "$memos"
	has "$said" "memos-1:5230/inside: no longer listens"

	step="a reference that does not know the container"
	mkdir -p refs/a
	echo 'other-1:80/inside ok loopback container=other-1 project=other' >refs/a/services
	commit_and_accept
	change rolled-back "$(inside memos 80)" "$memos"
	has "$said" "memos-1:5230/inside: no longer listens"

	echo 'memos-1:80/inside ok loopback container=memos-1 project=memos' | tee "$tmp/reference" >refs/a/services
	commit_and_accept
	for step in '{compose: /srv/other, host: a, do: up}' '{compose: /srv/memos, host: a, do: up, services: db}' \
		"$memos, {command: [/usr/bin/true], host: a}"; do
		propose_results "$(inside memos 80)" "$step"
		has "$(approve_reviewed "$id" a 2>&1 || true)" "memos-1:5230/inside: no longer listens"
		inside memos 5230 >"$tmp/a/results"
	done

	step="the repair"
	change committed "$(inside memos 80)" "$memos"
	is "$(cat refs/a/services)" "$(cat "$tmp/reference")"

	step="a port of the reference"
	change rolled-back "$(inside memos 5230)" "$memos"
	has "$said" "memos-1:80/inside: no longer listens"
}

@test "a change of one application is not blamed for the problems of another" {
	findings() { sweep && "$src/tests/tools/mcp-call" findings '{}' "$opsdeck" agent mcp; }
	# results BROKEN: this container's site fails.
	results()
	{
		for name in memos paperless; do
			site="\"container\": \"front-1\", \"proxy\": \"front-1\", \"backend\": \"$name-1\""
			if [ "$1" = $name ]; then down "http://$name/" | sed "s/}/, $site}/"; else up "http://$name/" "$site"; fi
			inside $name 80
		done >"$tmp/a/results"
		{ inside front 80 && echo '{"name": "db-1:5432/inside", "container": "db-1", "project": "db"}'; } >>"$tmp/a/results"
	}
	bring_up() { results none && sweep && id=$(propose "{title: t, reason: r, steps: [{compose: $tmp/$1, host: a, do: up}]}") && must_commit "$id" a; }
	stand_in_for_compose
	mkdir -p checks/projects "$tmp"/{memos,paperless}
	cat >checks/projects/check.yml <<-END
		title: Projects
		about: Four projects, and files that are changed.
		runbook: services
		applies: everywhere
		commands: {edited: {argv: [/usr/bin/cat, "{scratch_dir}/edited"], read: {type: lines, empty: true}}}
		facts: '{edited: .edited.value}'
		items: >-
		  [(("memos", "paperless", "front", "db") | {name: ., state: "ok", text: "up", view: "containers", project: ., hidden: {whole: "$tmp/\\(.)"}},
		  {name: "\\(.)-1", id: ., state: "ok", text: "up", view: "containers", project: .}),
		  (.edited[] | {name: ., state: "warn", text: "edited"})]
		ok: '"fine"'
		columns: [{name: project, help: its project}]
	END
	touch "$tmp"/{a,b}/edited
	git rm -q refs/a/services
	git add -A && git commit -qm 'checks: projects'

	bring_up paperless
	results memos
	echo "$tmp/memos/compose.yaml" >"$tmp/a/edited"
	said=$(findings)
	has "$said" "http://memos/: HTTP 500"
	has "$said" "compose.yaml: edited"
	lacks "$said" "soon after"

	step="its own file"
	echo "$tmp/paperless/compose.yaml" >>"$tmp/a/edited"
	has "$(findings)" "soon after $id"
	: >"$tmp/a/edited"
	step="its own site"
	results paperless
	has "$(findings)" "soon after $id"

	for step in front db; do
		bring_up $step
		results memos
		has "$(findings)" "soon after $id"
	done

	step="an earlier change that may be the cause"
	earlier=$id
	bring_up paperless
	results memos
	has "$(findings)" "soon after $earlier"

	step="an earlier change, after a rollback"
	results none && sweep
	propose_results "$(down app:80)"
	approve_reviewed "$id" a >/dev/null 2>&1 || true
	is "$(proposal_state "$id")" rolled-back
	results memos
	lacks "$(findings)" "soon after"
}

# shipped CHECK COMMAND READ: use the shipped check without podman, and with this command, whose output is in the file of that name.
shipped()
{
	local check=$1
	mkdir "checks/$check"
	{
		sed '/^commands:/,/^facts:/{/^facts:/!d}; /^verify:/d; s/^applies:.*/applies: everywhere/' "$src/checks/$check/check.yml"
		printf 'commands:\n  podman: {argv: [/absent], present: /absent, read: lines}\n'
		echo "  $2: {argv: [/usr/bin/cat, \"{scratch_dir}/$2\"], read: $3}"
	} >"checks/$check/check.yml"
	touch "$tmp"/{a,b}/"$2"
	git add -A && git commit -qm "checks: $check"
}

@test "what a rollback removes is not missed" {
	stand_in_for_compose
	shipped containers docker '{type: table, separator: columns}'
	row() { printf '%-15s%-8s%-14s%-9s%s\n' "$@"; }
	{ row 'CONTAINER ID' IMAGE STATUS PORTS NAMES && row a1 app 'Up 3 days' 80/tcp wiki; } | tee "$tmp/old" "$tmp/b/docker" >"$tmp/a/docker"
	{
		sed -n '/^print_undone()/,/^}/p' "$src/steps/compose.sh"
		echo "containers() { echo 'wiki wiki running'; echo 'paste paste running'; }"
		echo "do_undo() { echo 'wiki wiki running' >\"\$dir/before\"; echo result uncopied=/data rows-aside=db; print_undone; cp $tmp/old $tmp/a/docker; }"
	} >>"$tmp/data/steps/compose.sh"
	sweep
	# A sweep has seen the new container while the change was tested.
	row a2 app 'Up 2 minutes' 80/tcp paste >>"$tmp/a/docker"
	sweep
	change rolled-back "$(down app:80)" '{compose: /srv/paste, host: a, do: up}'
	lacks "$said" undone=
	has "$said" 'SET ASIDE: the rows written to the new db on a'
	sweep
	has "$("$opsdeck" status --all a containers)" "1 container, none unhealthy"

	step="a container that was there before"
	head -n 1 "$tmp/old" >"$tmp/a/docker"
	sweep
	has "$("$opsdeck" status a containers || true)" "wiki: was running, and has been removed"
}

@test "drift from the files of a project is blamed only on a change that can touch them" {
	findings() { sweep && "$src/tests/tools/mcp-call" findings '{}' "$opsdeck" agent mcp; }
	differs() { echo "{\"directory\": \"/srv/shop\", \"name\": \"shop\", \"lines\": [\"differs $1 variable GREETING\"]}" >"$tmp/a/projects"; }
	shipped compose-drift projects '{type: json-lines, empty: true}'
	mkdir checks/projects
	cat >checks/projects/check.yml <<-END
		{title: t, about: a, runbook: services, applies: everywhere, commands: {a: {argv: [/usr/bin/echo, a], read: lines}}, facts: '{}',
		 items: '[{name: "shop", state: "ok", text: "up", view: "containers", project: "shop", hidden: {whole: "/srv/shop"}}]',
		 ok: '"fine"', columns: [{name: project, help: its project}]}
	END
	git add -A && git commit -qm 'checks: projects'
	sweep
	change committed "$(up app:80 '"ms": "2"')"
	differs web
	said=$(findings)
	has "$said" "differs from its files"
	lacks "$said" "soon after"

	step="a command"
	change committed "$(up app:80)" '{command: [/usr/bin/true], host: a}'
	differs db
	has "$(findings)" "soon after $id"
}
