#!/usr/bin/env bats
# Tags and params that do not fit the checks are refused at every gate, but never stop the watching.

load ../tools/case.sh

fleet() { printf 'estate: home\nhosts:\n  a: {transport: local,\n    %s}\n' "$1" >fleet.yml; }

greeter() # PARAMS
{
	mkdir -p "$tmp/data/checks/greet"
	cat >"$tmp/data/checks/greet/check.yml" <<END
title: Greeting
about: It greets.
applies: everywhere
params: {word: {type: text, default: hello, help: h}, $1}
commands: {a: {argv: [/bin/echo, "{word}"], read: lines}}
facts: .a.value[0]
rules: [{when: 'false', state: warn, say: '""'}]
ok: '"\(.) \(\$params.word) \(\$params.whom)"'
END
}

lint() { "$opsdeck" check lint --dir "$tmp/data/checks" greet; }

propose_fleet() # HOST-KEYS MORE
{
	cat >"$tmp/p.yml" <<END
title: Change the fleet
reason: To try it.
steps: [{reference: fleet.yml, content: "{estate: home, hosts: {a: {transport: local, $1}}}"}]
$2
END
	"$opsdeck" proposal new "$tmp/p.yml"
}

make_estate()
{
	fleet 'params: {whom: vera}'
	greeter 'whom: {type: text, help: h}'
	git add -A && git commit -qm "an estate"
	"$opsdeck" sweep >/dev/null
}

setup()
{
	start_case

	mkdir "$tmp/data/checks"
	for name in reachable disk firewall http load restic smart sudoers tls-endpoints tls-files zpool; do
		cp -r "$src/checks/$name" "$tmp/data/checks"
	done
	chmod -R u+w "$tmp/data"
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
}

@test "tags and params that do not fit the checks are reported" {
	while IFS='|' read -r step says; do
		fleet "$step"
		if [ -z "$says" ]; then
			has "$("$opsdeck" repo validate)" "all good"
		else
			refused 2 "$says" "$opsdeck" repo validate
			has "$said" fleet.yml:4:
		fi
	done <<-'END'
		tags: [linux], params: {disk_warn: 70.5, disk_limits: {/srv: 99}, firewall: off}|
		tags: [linux], params: {disk_wran: 10}|4:29: unknown param "disk_wran" of host a: did you mean "disk_warn"?
		tags: [linux], params: {disk_warn: 80%}|disk_warn of host a must be a number (percent:
		tags: [linux], params: {disk_warn: -1}|must be 0 or more
		tags: [linux], params: {load_warn: -1}|must be 0 or more
		tags: [linux], params: {disk_warn: 900}|must be 100 or less
		tags: [linux], params: {disk_limits: {/srv: 101}}|must be 100 or less
		tags: [linux], params: {disk_warn: 97}|is above disk_crit (95)
		tags: [linux], params: {load_warn: 3, load_crit: 2.5}|is above load_crit (2.5)
		tags: [linux], params: {disk_warn: 100, disk_crit: 100, load_crit: 1}|
		tags: [tls], params: {tls_files: [/a.pem], tls_warn_days: 3}|is below tls_crit_days (7)
		tags: [linux], params: {disk_warn: null}|must be a number
		tags: [linux], params: {disk_limits: /srv}|must be a map
		tags: [linux], params: {disk_limits: {/srv: full}}|an entry of disk_limits of host a must be a number
		tags: [linux], params: {firewall: none}|must be one of
		tags: [linux], params: {opsdeck_kept: [/etc]}|unknown param
		tags: [linux], params: {zpools: [tank]}|give the host the tag zfs
		tags: [zfs], params: {zpools: tank}, without: [zpool]|
		tags: [linux], disk_warn: 70|move it under `params:`
		tags: [linxu]|did you mean "linux"?
		tags: [zpool]|did you mean "zfs"?
		tags: [production]|labels: [production]
		labels: [production, restic]|
		tags: [restic]|needs the param restic_repos
		tags: [restic], params: {restic_repos: []}|needs the param restic_repos
		tags: [restic], params: {restic_repos: ["/my backups"]}|is passed to a root command
		tags: [restic], params: {restic_repos: [{name: /r, password_file: "/my password"}]}|is passed to a root command
		tags: [smart], params: {disks: ["/dev/sd*"]}|is passed to a root command
		tags: [http], params: {http: []}|needs the param http
		tags: [tls], params: {tls_files: []}|or tls_files
		tags: [restic], without: [restic]|
		tags: [tls]|or tls_files
		tags: [tls], params: {tls_files: [/a.pem]}|
		tags: [http], params: {http: [{name: x, url: u, status: 204}]}|
		tags: [http], params: {http: [{name: x, url: u, contians: y}]}|did you mean "contains"?
		tags: [http], params: {http: [{name: x, url: u, status: [ok]}]}|must be a whole number
		tags: [http], params: {http: [{url: u}]}|needs name
		tags: [http], params: {http: [example.org]}|must be a map with name, url
		tags: [smart], params: {disks: /dev/sda}|must be a list
		tags: [smart], params: {disks: [/dev/sda, {name: /dev/sda}]}|without duplicates
		without: [dsik]|did you mean "disk"?
	END
}

@test "the demo is valid" {
	has "$(OPSDECK_DATADIR=$src "$opsdeck" repo validate "$src/demo/ops")" "all good"
}

@test "the lint compares the declared params with the used ones" {
	fleet 'params: {whom: vera}'
	greeter 'whom: {type: number, default: many, help: h}'
	refused 2 "the default of whom must be a number" lint
	greeter 'who: {type: text, help: h}'
	refused 1 "whom is used but not declared" lint
	has "$said" "who is declared but not used"
}

@test "a default reaches argv and jq" {
	make_estate
	has "$("$opsdeck" status --all)" "hello hello vera"
}

@test "a misspelt name is refused in a proposal and in a commit" {
	make_estate
	step=proposals
	refused 2 'did you mean "whom"?' propose_fleet 'params: {whon: max}' ''
	refused 2 'p.yml:4:18: verify 1: the check disk does not apply to a' propose_fleet 'labels: [x]' 'verify: [{check: disk, host: a}]'
	refused 2 'did you mean "greet"?' propose_fleet 'labels: [x]' 'verify: [{check: gret, host: a}]'

	step=accept
	fleet 'params: {whon: max}'
	git commit -qam "an error"
	refused 2 'did you mean "whom"?' accept
	has "$("$opsdeck" status 2>&1)" "was not accepted"
	git reset -q --hard HEAD^
	"$opsdeck" sweep >/dev/null
	lacks "$("$opsdeck" status 2>&1)" "was not accepted"

	step="a broken check is not accepted"
	mkdir -p checks/greet
	echo 'evry: 5s' >checks/greet/check.yml
	git add -A && git commit -qm "an error"
	refused 2 'did you mean "every"?' accept
	git reset -q --hard HEAD^
}

@test "a file with a misspelt name is refused" {
	make_estate
	for step in notify.yaml notfy.yml Policy.yml exception.yml fleet.yaml checks/greet/check.yaml \
		checks/mine.yml checks/mine/mine.yml checks/Mine/check.yml policy.yml.txt boundary/a.txt boundary/A; do
		mkdir -p "$(dirname "$step")"
		touch "$step"
		git add -A && git commit -qm "an error"
		refused 2 "$step is not read: did you mean" "$opsdeck" repo validate
		refused 2 "$step is not read" accept
		git reset -q --hard HEAD^
	done

	step="other files are left alone"
	mkdir -p checks boundary
	touch boundary/ab boundary/a.example checks/.yamllint.yml notes.yml notify.sh servers.yml main.yml fleet2.yml fleet.yml.bak
	has "$("$opsdeck" repo validate)" "all good"
	git clean -qf
}

@test "a proposal or an edit that is not UTF-8 is refused" {
	make_estate
	printf 'title: t\nreason: r\nsteps: [{reference: note.md, content: gr\xfc}]\n' >"$tmp/p.yml"
	refused 2 "p.yml:3: this is not UTF-8" "$opsdeck" proposal new "$tmp/p.yml"
	VISUAL="cp $tmp/p.yml" refused 2 "note.md:3: this is not UTF-8" "$opsdeck" repo edit note.md -m r --yes </dev/null
	iconv -f latin1 -t UTF-8 "$tmp/p.yml" >"$tmp/q.yml"
	has "$("$opsdeck" proposal new "$tmp/q.yml")" P-1
}

@test "the checks of the ops repo are validated" {
	make_estate
	step="a check of the ops repo reads a misspelt param"
	mkdir -p checks/greet
	sed s/params.whom/params.whon/ "$tmp/data/checks/greet/check.yml" >checks/greet/check.yml
	refused 2 'check.yml:8: unknown param "whon": did you mean "whom"?' "$opsdeck" repo validate

	step="but not in a comment"
	sed "s/^facts: .*/& # was \$params.old/" "$tmp/data/checks/greet/check.yml" >checks/greet/check.yml
	has "$("$opsdeck" repo validate)" "all good"

	step="a check of the ops repo runs nowhere"
	sed 's/everywhere/{tags: [linxu]}/' "$tmp/data/checks/greet/check.yml" >checks/greet/check.yml
	refused 2 'checks/greet/check.yml applies to no host' "$opsdeck" repo validate
	rm -r checks
}

@test "a rule with an unknown tag is refused" {
	make_estate
	fleet 'labels: [production], params: {whom: vera}'
	echo 'rules: [{name: never, tags: [production, zfs], action: forbid}]' >policy.yml
	has "$("$opsdeck" repo validate)" "all good"
	sed -i s/production/prodution/ policy.yml
	echo 'rules: [{tags: attic, notify: emergency}]' >notify.yml
	refused 2 'policy.yml:1:30: unknown tag "prodution": did you mean "production"?' "$opsdeck" repo validate
	has "$said" 'notify.yml:1:16: unknown tag "attic"'
	git add -A && git commit -qm "an error"
	refused 2 'unknown tag' accept
	git reset -q --hard HEAD^
	refused 2 'did you mean "linux"?' \
		propose '{title: t, reason: r, steps: [{reference: policy.yml, content: "limits: [{name: n, tags: [linxu], keep_quorum: 0}]"}]}'

	step="validation finds the ops repo as other commands do"
	has "$(repo=$PWD && cd / && OPSDECK_REPO=$repo "$opsdeck" repo validate)" "all good"
}

@test "an ops repo may still name the checks that backup-test has replaced" {
	cp -r "$src/checks/backup-test" "$tmp/data/checks"
	fleet 'tags: [restic-check, restore-drill], every: {restic-check: 12h}, without: [restore-drill],
    params: {restic_repos: [/srv/restic], restore_drill_days: 30}'
	echo 'rules: [{checks: [restic-check, restore-drill], tags: [restore-drill], notify: emergency}]' >notify.yml
	echo '- {check: restore-drill, hosts: [a], state: warn, reason: nobody has the time}' >exceptions.yml
	has "$("$opsdeck" repo validate 2>&1)" "all good"
}

@test "serve.yml and the channels of rules are validated" {
	make_estate
	step=serve.yml
	state=$(echo "$tmp"/.local/state/opsdeck/*/)
	(umask 077 && echo 'chanels: {}' >"$state/serve.yml")
	refused 2 'did you mean "channels"?' "$opsdeck" repo validate
	mv "$state/serve.yml" "$state/serve.yaml"
	refused 2 'did you mean "serve.yml"?' "$opsdeck" repo validate
	refused 2 'did you mean "channels"?' "$opsdeck" repo validate --config "$state/serve.yaml"
	rm "$state/serve.yaml"

	step="a rule names a channel that serve.yml lacks"
	(umask 077 && echo 'channels: {phone: {type: program, run: [/bin/true]}}' >"$state/serve.yml")
	echo 'rules: [{states: crit, channels: phnoe}]' >notify.yml
	refused 2 'names the channel phnoe, but serve.yml has only phone' "$opsdeck" repo validate
	sed -i s/phnoe/phone/ notify.yml
	has "$("$opsdeck" repo validate)" "all good"
	rm notify.yml "$state/serve.yml"
}

@test "an upgrade that breaks a param or a check does not stop the watching" {
	make_estate
	step="an upgrade drops the param"
	"$opsdeck" server stop >/dev/null
	greeter 'other: {type: text, help: h}'
	sed -i s/hello/welcome/ "$tmp/data/checks/greet/check.yml"
	"$opsdeck" sweep >/dev/null
	has "$("$opsdeck" status --all)" "welcome welcome"
	has "$("$opsdeck" status 2>&1 || true)" 'unknown param "whom"'

	step="a check that breaks all the same is reported"
	"$opsdeck" server stop >/dev/null
	echo 'evry: 5s' >>"$tmp/data/checks/greet/check.yml"
	for state in "$tmp"/.local/state/opsdeck/*/; do
		echo "channels: {phone: {type: program, run: [/usr/bin/tee, -a, $tmp/sent]}}" >"$state/serve.yml"
	done
	"$opsdeck" sweep >/dev/null
	wait_for grep -qs 'cannot be loaded' "$tmp/sent"
}
