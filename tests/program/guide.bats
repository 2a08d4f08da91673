#!/usr/bin/env bats
# The documents are true: every command in them parses, the guide's commands work when they are typed in order,
# and the program accepts every YAML example.

load ../tools/case.sh

parse() { "${opsdeck%/*}/tests/tools/parse_command" "$@"; }
clean_up() { "$opsdeck" --repo "$tmp/examples" server stop >/dev/null 2>&1 || true; }

# parses SUFFIX: each line of standard input, followed by SUFFIX, is a command line of opsdeck.
parses()
{
	while read -r line; do
		eval "parse ${line#opsdeck} $1" || fail "$line"
	done
}

# Without a terminal, a review only prints. Answer as the reader would.
opsdeck()
{
	"$opsdeck" "$@" || return
	case "$1 ${2:-}" in
	"drift adopt") shift 2 && adopt "$@" ;;
	"proposal review") [ "$3" = updates ] || must_commit "$3" ;;
	esac
}

# example BLOCK: its text, with a date that is still to come, and paths and addresses that a test may use.
example()
{
	sed -e 1d -e "s/2027-03-18/$(date -d '+30 days' +%F)/" -e 's/192\.0\.2\./127.0.0./' \
		-e "s|/home/max/|$tmp/|" "$1"
}

# Print the blocks of the tutorial and the guide that need nothing else, in the order of the guide's index.
guide_blocks()
{
	local page
	grep -Eo '(tutorial|guide/.*)[.]md' "$src/docs/guide.md" | tr / - | while read -r page; do
		find "$tmp/blocks" -name "docs-$page:????" | sort
	done
}

# fits_schema FILE: true also if it has none.
fits_schema()
{
	case $1 in
	*/*) return 0 ;;
	*) schema=${1%.yml} ;;
	esac
	/usr/bin/python3 -c 'import json, jsonschema, sys, yaml
jsonschema.validate(json.loads(json.dumps(yaml.safe_load(open(sys.argv[1])), default=str)), json.load(open(sys.argv[2])))' \
		"$1" ".schemas/$schema.json"
}

setup()
{
	start_case

	# Only the checks that the documents name: some others search the whole machine.
	mkdir "$tmp/data/checks"
	for check in dns-resolvers drills restic reachable disk files load quorum restarts services units; do
		cp -R "$src/checks/$check" "$tmp/data/checks"
	done
	cp -R "$src/checks/schema.json" "$tmp/data/checks"
	mkdir "$tmp/data/data"
	cp "$src/data/schemas.yml" "$tmp/data/data"
	cp -RL "$src/runbooks" "$src/themes" "$tmp/data"
	chmod -R u+w "$tmp/data" # make distcheck write-protects the source

	# Each fenced block becomes a file blocks/DOCUMENT:LINE. If a comment says that it needs something, so does its name.
	mkdir "$tmp/blocks"
	cd "$src"
	documents=(README.md CONTRIBUTING.md ARCHITECTURE.md checks/README.md refs/README.md docs/*.md docs/guide/*.md man/*.scd)
	awk -v dir="$tmp/blocks" '
		/^\t*```/ && out { close(out); out = ""; next }
		/^\t*```/ {
			name = FILENAME
			gsub("/", "-", name)
			out = sprintf("%s/%s:%04d%s", dir, name, FNR, before ~ /^<!-- needs / ? ".needs" : "")
			next
		}
		out && FILENAME ~ /scd$/ { sub(/^\t*/, ""); gsub(/\\\\/, "\\") }
		out { print >out }
		{ before = $0 }' "${documents[@]}"
}

@test "every command in the documents parses" {
	for document in "${documents[@]}"; do
		step=$document
		# A command that is named in a sentence may lack its arguments; --help allows that.
		# shellcheck disable=SC2016 # backticks of Markdown
		tr '\n\t' '  ' <"$document" | grep -oE '[`*]opsdeck [^`*]+[`*]' | tr -d '`*' | sed 's| --help||' | parses --help
	done
	for block in "$tmp"/blocks/*; do
		step=${block##*/}
		sed -nE 's/^(sudo |.* (--|\||&&) )?(opsdeck( [^#]*)?)(#.*)?$/\3/p' "$block" | parses ''
	done
}

@test "the commands of the guide work in their order" {
	cd "$tmp"
	"$opsdeck" init "$tmp/name" >/dev/null
	myhost=$(sed -n 's/^estate: //p' "$tmp/name/fleet.yml")
	for block in $(guide_blocks); do
		! grep -q '^# ' "$block" || continue
		while read -r line; do
			step="${block##*/}: $line"
			[ "$line" != "opsdeck proposal review commits" ] || line=accept
			eval "$(printf '%s\n' "$line" | sed "s/myhost/$myhost/g")" >"$tmp/guide.log" 2>&1 </dev/null || fail "status $?"
		done <"$block"
	done

	step="what the guide promises"
	is "$(proposal_state P-1) $(proposal_state P-2) $(proposal_state P-3)" "committed committed rejected"
	has "$(cat scratch/motd)" "edited by hand"
	has "$("$opsdeck" status "$myhost" files)" excepted
	sweep
	has "$("$opsdeck" status "$myhost" open-files)" "enough file handles left"
}

@test "the program accepts every YAML example" {
	validate() { said=$("$opsdeck" repo validate "$@" 2>&1) || fail "$said"; }

	# All examples are about the fleet of opsdeck-fleet(5). Its local host has drift, and P-1 is committed.
	step="the estate of the examples"
	"$opsdeck" init "$tmp/examples" >/dev/null
	cd "$tmp/examples"
	example "$(grep -l '^# fleet.yml$' "$tmp"/blocks/man-opsdeck-fleet*)" >fleet.yml
	sed -i 's/^hosts:$/&\n  dns1: {address: 192.0.2.53}\n  dns2: {address: 192.0.2.54}\n  pve1: {address: 192.0.2.55}/' fleet.yml # the guide's Pi-holes and its node
	echo 'rules: [{name: all, action: approve}]' >policy.yml
	mkdir -p boundary "$tmp/scratch" "$tmp/.config/opsdeck"
	example "$(grep -l '^# boundary/web1$' "$tmp"/blocks/man-opsdeck-runner*)" | tee boundary/dns1 boundary/dns2 boundary/pve1 >boundary/web1
	chmod go-w "$tmp/scratch"
	validate
	commit_and_accept
	must_commit "$(propose_file myhost "$tmp/scratch/motd" hello)"
	(umask 022 && echo "image: mariadb:10.6" >"$tmp/scratch/compose.yaml")
	adopt myhost files >/dev/null
	echo "edited by hand" >>"$tmp/scratch/motd"
	"$opsdeck" sweep myhost >/dev/null

	step="a check that cannot run on its host is noticed"
	refused 2 "does not apply to web2" propose "title: t
reason: r
steps: [{unit: nginx.service, do: reload, host: web1}]
verify: [{check: files, host: web2}]"

	for block in "$tmp"/blocks/*; do
		step=${block##*/}
		name=$(sed -n '1s/^# //p' "$block")
		case $name in
		"") ! grep -qE '^([a-z_]+:( |$)|- |\{)' "$block" || fail "begin a YAML example with a comment that names its file" ;;
		proposal.yml)
			# No host here has a Compose project, so of a move or a recovery only the keys are read.
			said=$(example "$block" | "$opsdeck" proposal new - 2>&1) || [[ $said =~ 'the step '(move|recover)': web2 is only watched' ]] || fail "$said"
			;;
		serve.yml)
			(umask 077 && example "$block" >"$tmp/serve.yml")
			validate --config "$tmp/serve.yml"
			;;
		keys.yml | config.yml) example "$block" >"$tmp/.config/opsdeck/$name" && validate ;;
		steps/*.yml) mkdir -p steps && example "$block" >"$name" ;; # its script comes next
		*", continued") example "$block" >>"${name%,*}" && validate ;;
		fleet.yml | policy.yml | notify.yml | exceptions.yml | memory/* | refs/* | checks/* | boundary/* | steps/*)
			mkdir -p "$(dirname "$name")" && example "$block" >"$name"
			echo "# Open files" >runbooks/open-files.md
			validate
			fits_schema "$name" || fail "its schema refuses it"
			;;
		*) fail "how is $name validated?" ;;
		esac
	done

	step="an editor finds the schema, which knows the params"
	"$opsdeck" init "$tmp/name" >/dev/null
	has "$(head -n 1 "$tmp/name/fleet.yml")" 'schema=.schemas/fleet.json'
	cp fleet.yml right.yml
	sed -i 's/^    labels:/    params: {disk_wran: 1}\n&/' fleet.yml
	refused 1 disk_wran fits_schema fleet.yml
	mv right.yml fleet.yml

	step="examples that only a run can judge"
	has "$("$opsdeck" check test open-files)" "1 of 1 samples as expected"
	commit_and_accept
	"$opsdeck" sweep myhost >/dev/null
	has "$("$opsdeck" diff myhost files)" "edited by hand"
}
