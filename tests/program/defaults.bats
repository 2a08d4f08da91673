#!/usr/bin/env bats
# Settings for the fleet, a group and a host; a host that is usually off; `opsdeck repo edit`.

load ../tools/case.sh

fleet() # DEFAULTS
{
	cat >fleet.yml <<END
estate: home
defaults: $1
groups: {x: [b, c, d], y: [c, d], empty: []}
hosts:
  a: {transport: local, tags: [polite]}
  b: {transport: local, tags: [polite]}
  c: {transport: local, tags: [polite]}
  d: {transport: local, tags: [polite], params: {word: own}, with: [greet], every: {greet: 3h}}
  e: {transport: local}
END
}

# of HOST CHECK KEY: a value of the finding.
of()
{
	"$opsdeck" status --all --json | /usr/bin/python3 -c 'import json, sys
print(*[f[sys.argv[3]] for f in json.load(sys.stdin)["findings"] if [f["host"], f["check"]] == sys.argv[1:3]])' "$@"
}

# edit SED-SCRIPT [ARGUMENT...]
edit()
{
	echo "$1" >"$tmp/script.sed"
	shift
	VISUAL="sed -i -f $tmp/script.sed" "$opsdeck" repo edit "$@" </dev/null
}

make_estate()
{
	fleet '{x: {params: {word: ex}, every: {greet: 2h}}, all: {params: {word: all}}, y: {without: [greet]}}'
	git add -A && git commit -qm 'an estate'
	sweep
}

setup()
{
	start_case

	mkdir -p "$tmp/data/checks/greet"
	cp -R "$src/checks/reachable" "$tmp/data/checks"
	cat >"$tmp/data/checks/greet/check.yml" <<-'END'
		title: Greeting
		about: It greets.
		applies: {tags: [polite]}
		params:
		  word: {type: text, required: true, help: what to say}
		  loud_warn: {type: number, default: 5, help: h}
		  loud_crit: {type: number, default: 9, help: h}
		commands: {a: {argv: [/bin/echo, "{word}"], read: lines}}
		facts: .a.value[0]
		rules: [{when: '$params.loud_warn > $params.loud_crit', state: warn, say: '""'}]
		ok: .
	END
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
}

@test "errors in the defaults are reported" {
	while IFS='|' read -r step says; do
		fleet "$step"
		refused 2 "$says" "$opsdeck" repo validate
		has "$said" fleet.yml:
	done <<-'END'
		{}|needs the param word
		{params: {word: hi}}|names "params", which is not a group
		{z: {}}|names "z", which is not a group
		[all]|must be a map of groups
		{empty: {wihtout: [greet]}}|did you mean "without"
		{all: {params: {word: hi, wrod: hi}}}|unknown param "wrod" of the defaults for all
		{all: {params: {word: hi, loud_warn: high}}}|loud_warn of the defaults for all must be a number
		{all: {params: {word: hi, loud_crit: 6}}, x: {params: {loud_warn: 7}}}|is above loud_crit (6)
		{all: {params: {word: hi}, every: {greed: 1h}}}|did you mean "greet"
		{all: {params: {word: hi}, every: {greet: 1s}}}|greet in the defaults for all
		{all: {params: {word: hi}, every: 1h}}|a map of checks and times
		{all: {params: {word: hi}, with: [greed]}}|did you mean "greet"
		{all: {params: {word: hi}, with: [greet], without: [greet]}}|in both
	END
}

@test "a host comes before its groups, and these before all" {
	make_estate
	is "$(of a greet summary) $(of b greet summary) $(of c greet summary) $(of d greet summary)" 'all ex  own'
	is "$(of a greet every_seconds) $(of b greet every_seconds) $(of d greet every_seconds)" '60 7200 10800'
}

@test "a proposal turns a check on against the defaults, and off again" {
	make_estate
	must_commit "$(propose '{title: t, reason: r, steps: [{check: greet, do: enable, host: c}]}')" repo
	has "$(grep '^  c:' fleet.yml)" 'with: [greet]'
	must_commit "$(propose '{title: t, reason: r, steps: [{check: greet, do: disable, host: c}]}')" repo
	is "$(grep '^  c:' fleet.yml)" '  c: {transport: local, tags: [polite]}'
}

@test "an edit is validated, committed and accepted" {
	make_estate
	before=$(git rev-parse HEAD)
	refused 2 'give -m REASON and --yes' edit ''
	refused 0 'nothing was changed' edit '' notify.yml -m no --yes
	refused 2 'cannot be edited' edit '' ../x -m no --yes
	refused 2 'fleet.yml:2:' edit 's/word: all/wrod: all/' -m no --yes
	is "$(git rev-parse HEAD; git status --short)" "$before
 M fleet.yml"
	refused 0 'committed and accepted' edit 's/wrod: all/word: new/' -m 'a nicer word' --yes
	has "$said" '+defaults:'
	has "$(git log -1)" 'a nicer word'
	is "$(git status --short)" ''
	sweep
	is "$(of a greet summary)" new
	refused 0 'committed and accepted' edit "\$a confirm_after: 5m" notify.yml -m later --yes
	refused 2 'exceptions.yml:' edit "\$a - {check: greet}" exceptions.yml -m no --yes
	rm exceptions.yml
	has "$(request edit '{"parent":"'"$(git rev-parse HEAD)"'","files":{"changes/P-1.md":""},"title":"t","reason":"r"}')" \
		'cannot be edited'
}

@test "a host that is usually off is no problem" {
	make_estate
	refused 0 'opsdeck host enrol pi' edit "\$a \  pi: {address: 127.0.0.1, port: 1, tags: [polite], usually_off: true}" -m new --yes
	sweep
	is "$(of pi reachable state) $(of pi greet state)" 'excepted excepted'
	has "$(of pi reachable summary)" 'off, as usual'
	"$opsdeck" sweep --fail-on unknown >/dev/null || fail "it counts as a problem"
	refused 0 'oldest check' "$opsdeck" status
	lacks "$said" never
	edit 's/usually_off: true/usually_off: false/' -m 'it should be on' --yes >/dev/null
	sweep
	is "$(of pi reachable state) $(of pi greet state)" 'unreachable unknown'
}
