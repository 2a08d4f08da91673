# shellcheck shell=sh disable=SC2154 # program.sh sets the variables
# Sites on this machine, for tests that have read program.sh. Each has a directory $tmp/SITE with an ops repo, a store, a
# mirror and a file for each of its hosts, web1 and web2. The steps of operator.sh act at the site $site.

prepare_sites()
{
	# shellcheck source=tests/tools/postgres.sh
	reason=$(. "$src/tests/tools/postgres.sh") || skip "$reason"
	# shellcheck source=tests/tools/postgres.sh
	. "$src/tests/tools/postgres.sh"
	ln -s "$src/themes" "$tmp/data"
}

run_opsdeck() { "$opsdeck" --repo "$tmp/$site/ops" --state "$tmp/$site/state" "$@"; }
at() { site=$1 && cd "$tmp/$site/ops" || exit; }
# all_sites ARG...: run opsdeck on the mirror of $site.
all_sites() { "$opsdeck" "$@" --sites --state "$tmp/$site/mirror"; }
login() { echo "user=opsdeck_$1 password=$(password_of "opsdeck_$1" <"$tmp/added")"; }

site_make()
{
	git init -q -b main "$tmp/$1/ops"
	at "$1"
	mkdir -p checks/word checks/lines
	cat >checks/word/check.yml <<-END
		title: Word
		about: Critical if the file begins with "bad".
		applies: everywhere
		commands: {file: {argv: [/bin/cat, '$tmp/$1/{name}'], read: lines}}
		facts: '{lines: .file.value}'
		rules: [{when: '.lines[0] == "bad"', state: crit, say: '"it is bad"'}]
		ok: '"it is good"'
		metrics: [{name: size, unit: count, value: '.lines[0] | length'}]
	END
	cat >checks/lines/check.yml <<-END
		title: Lines
		about: The rest of the file is compared.
		applies: everywhere
		commands: {file: {argv: [/bin/cat, '$tmp/$1/{name}'], read: lines}}
		facts: '{lines: .file.value[1:]}'
		baseline: {type: lines, from: .lines}
		ok: '"as it was"'
	END
	printf '%s\n' "estate: $1" 'sweep: {every: 1h}' hosts: '  web1: {transport: local}' '  web2: {transport: local}' >fleet.yml
	printf 'good\nfirst\n' | tee "$tmp/$1/web1" >"$tmp/$1/web2"
	git add -A && git commit -qm "an estate"
	sweep && adopt >/dev/null 2>&1 && sweep
}

publisher_start()
{
	rm -f "$tmp/$site/status"
	"$opsdeck" site run --state "$tmp/$site/state" --mirror "$tmp/$site/mirror" --status "$tmp/$site/status" \
		--database "$postgres_admin $(login "$site")" 2>>"$tmp/publisher-$site.log" &
	echo $! >"$tmp/$site/pid"
}
publisher_kill() { kill -9 "$(cat "$tmp/$site/pid")" && ! wait "$(cat "$tmp/$site/pid")" 2>/dev/null; }
publisher_says() { grep -qF "$1" "$tmp/$site/status"; }

rows() { "$src/tests/tools/site_rows" "$tmp/$1/store.db" "$2"; }
# mirrors SITE: the mirror of $site has exactly what the store of SITE has.
mirrors() { theirs=$(rows "$1/state" "$1") && [ "$(rows "$site/mirror" "$1")" = "$theirs" ]; }

clean_up()
{
	for directory in "$tmp"/*/state; do
		kill -9 "$(cat "${directory%/*}/pid" 2>/dev/null)" 2>/dev/null || true
		"$opsdeck" --state "$directory" server stop >/dev/null 2>&1 || true
	done
	postgres_kill
}
