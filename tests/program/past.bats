#!/usr/bin/env bats
# The timeline searches all of git and the store, for `get`, the cockpit and the agent. Lists that
# are cut say so.

load ../tools/case.sh

tool() { "$src/tests/tools/mcp-call" "$1" "$2" "$opsdeck" mcp; }
search() { "$opsdeck" get timeline --filter "$1" | tr -s ' '; }
finds() { search "$1" | grep -qF -- "$2"; }

# runs ID IMAGE: the container wiki. Without arguments, it is gone.
runs()
{
	printf '%-14s %-14s %-14s %-7s %s\n' 'CONTAINER ID' IMAGE STATUS PORTS NAMES b1 redis:8 'Up 3 weeks' '' cache \
		${1:+"$1" "$2" 'Up 3 weeks' '' wiki} >"$tmp/web1/containers.docker.out"
	sweep
}

# checkout: let web1 report the repository app.
checkout()
{
	sh "$src/checks/git-behind/compare.sh" "$tmp/app" main origin - >"$tmp/web1/git-behind.compare@%2Fsrv%2Fapp.out"
	sweep
}

# old_commits COUNT: add one for each day from 2 January 2020 on.
old_commits()
{
	for day in $(seq "$1"); do
		printf 'commit refs/heads/main\ncommitter Max <max@example.org> %s +0000\ndata <<END\nwork\nEND\n' $((1577880000 + day * 86400))
		[ "$day" != 1 ] || echo 'from refs/heads/main^0'
		printf 'M 644 inline notes/day-%s.md\ndata 0\n' "$day"
	done | git fast-import --quiet
	git reset -q --hard
}

# store SQL: change the store while no server runs.
store()
{
	state=$(dirname "$(find "$tmp" -name store.db)")
	"$opsdeck" server stop
	flock "$state/store.lock" python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' "$state/store.db" "$1"
}

setup()
{
	start_case
	umask 022
	mkdir -p "$tmp/web1" "$tmp/ops/checks"
	cd "$tmp/ops"
	git init -q -b main
	for name in containers git-behind reachable; do cp -r "$src/checks/$name" checks; done
	chmod -R u+w .
	cat >fleet.yml <<-END
		estate: past
		sweep: {every: 1d}
		hosts:
		  web1: {transport: replay, replay: $tmp/web1, tags: [containers, git], params: {git_repos: [/srv/app]}}
	END
	git add -A
	git commit -qm past
	for name in containers.{podman,died,restarted,podman_inspect,docker_inspect,usage}; do echo absent >"$tmp/web1/$name.rc"; done
	: >"$tmp/web1/containers.ended.out"
}

@test "the oldest of many commits is found by its file and its day" {
	old_commits 1200
	sweep
	wait_for finds notes/day-1.md 2020-01-02T12:00:00Z
	is "$(search '2020-01-03 max' | wc -l)" 1
	has "$(tool view '{"view": "timeline", "filter": "3 January 2020 work"}')" 2020-01-03T12:00:00Z
	has "$(tool commits '{"match": "day-2.md"}')" "$(git rev-parse --short=12 HEAD~1198)"
	has "$(tool commits "{\"id\": \"$(git rev-parse --short HEAD~1199)\"}")" notes/day-1.md
	printf '%s\n' 'wait-for operator' timeline 'type /notes/day-1.md' 'key enter' 'wait-for 1 found' open 'wait-for committed' >"$tmp/script"
	"$opsdeck" --script "$tmp/script" --size 80x24

	step="a cut list says how to go on"
	note='for older rows, add to the filter: before 2020-07-20T12:00:00Z'
	has "$(search work 2>&1)" "$note"
	has "$("$opsdeck" get timeline --filter work --json)" "$note"
	has "$(tool view '{"view": "timeline", "filter": "work"}')" "$note"
	printf '%s\n' 'wait-for operator' timeline 'type /work' 'key enter' "wait-for $note" >"$tmp/script"
	"$opsdeck" --script "$tmp/script" --size 80x24
	is "$(search 'work before 2020-07-20T12:00:00Z' 2>&1 | wc -l)" 200
	# shellcheck disable=SC2016 # backticks of the message
	has "$(tool commits '{"match": "work 2020-01"}')" '10 older commits are omitted: add to `match`: before 2020-01-12T12:00:00Z'

	step="a new commit is added, and a rewritten history replaces the old one"
	git commit -q --allow-empty -m newest
	accept >/dev/null
	is "$(search 'newest|day-1[.]md' | wc -l)" 2
	git reset -q --hard HEAD~1201
	git commit -q --allow-empty -m instead
	accept >/dev/null
	has "$(search '')" instead
	lacks "$(search '')" work
}

@test "times, patterns and letters find changes of state" {
	sweep
	store "INSERT INTO transition(at_ms, host, check_name, was, became, summary) SELECT (strftime('%s') / 86400 * 86400 - column1) * 1000,
		'web1', 'containers', 'ok', 'warn', column2 FROM (VALUES (3000, 'größe 123456'), (2940, 'xyz'), (60, 'last'))"
	for pair in 23:10/größe 23:11/xyz 23:59/last '[x-z]{3}/xyz' 'gr..e [0-9]+/größe' 23456/größe '-f 6g/none' '-f cg16/größe'; do
		is "$(search "${pair%/*}" 2>/dev/null | grep -o 'größe\|xyz\|last' || echo none)" "${pair#*/}"
	done
}

@test "a store of an older version gets the commits that it lacks" {
	old_commits 5
	sweep
	store "DELETE FROM log WHERE pos>1; DELETE FROM meta WHERE name='log_writer'; DROP TABLE event; DROP INDEX log_id;
		DROP INDEX log_unlisted; PRAGMA user_version=23"
	runs a1 wiki:1
	runs a2 wiki:2
	has "$(search day-1.md)" 2020-01-02
	has "$(search wiki)" 'wiki:1 → wiki:2'
}

@test "an image that was changed by hand is in the timeline, once" {
	runs a1 wiki:1
	runs a2 wiki:2
	step="a pull takes the tag from the running image"
	runs a2 0123456789ab
	runs a3 wiki:2
	runs a4 wiki:2
	step="the container is gone for a while"
	runs
	runs a5 wiki:3
	sweep
	sweep
	is "$("$opsdeck" get timeline --csv --filter 'since yesterday image of|recreated' | sed 1d | cut -d '"' -f 6)" "$(
		printf '%s\n' 'image of wiki: wiki:2 → wiki:3' 'container wiki recreated from wiki:2' \
			'image of wiki: 0123456789ab → wiki:2' 'image of wiki: wiki:1 → wiki:2')"
	has "$(tool view '{"view": "timeline", "host": "web1", "filter": "wiki:3"}')" '| web1 · image of wiki: wiki:2 → wiki:3'
}

@test "the commits of a watched checkout are in the timeline, as text" {
	git init -q -b main "$tmp/origin"
	GIT_COMMITTER_DATE=2020-03-01T12:00:00Z git -C "$tmp/origin" commit -q --allow-empty -m 'first words'
	git clone -q "$tmp/origin" "$tmp/app"
	checkout
	has "$(search 2020-03-01)" "/srv/app: commit $(git -C "$tmp/app" rev-parse --short=7 HEAD) by"
	lacks "$(search '')" moved

	for subject in $'clear \e[2J \u202e\rchanges: 9' 'password=hunter2hunter2' '-----BEGIN PRIVATE KEY-----'; do
		GIT_COMMITTER_DATE=2020-03-02T12:00:00Z git -C "$tmp/origin" commit -q --allow-empty -m "$subject"
		git -C "$tmp/app" pull -q
		checkout
	done
	said=$(search /srv/app)
	has "$said" 'the checkout moved from'
	has "$said" 'password=[secret-'
	has "$said" 'clear [2J'
	lacks "$said" hunter2
	lacks "$said" $'\e'
	has "$("$opsdeck" get findings --filter git-behind)" 'up to date'

	step="git does not read a repository that others can change"
	chmod o+w "$tmp/app/.git"
	lacks "$(sh "$src/checks/git-behind/compare.sh" "$tmp/app" main origin - 2>&1)" commit1
}

@test "a host cannot put an event into the future, or push out those of other checks" {
	runs a1 wiki:1
	runs a2 wiki:2
	for round in 1 2 3 4 5 6; do
		{
			printf '%s\n' 'branch: main' "head: $round" 'commit0: f 4000000000 eve: from the future'
			seq 99 | awk -v round="$round" '{ print "commit" $1 ": c" round, 1600000000 + round * 100 + $1, "eve: flood" }'
		} >"$tmp/web1/git-behind.compare@%2Fsrv%2Fapp.out"
		sweep
	done
	step="no event is in the future"
	lacks "$(search '')" future
	step="a flood of events is bounded"
	is "$(search /srv/app: | grep -c 'flood\|moved')" 500
	has "$(search wiki)" 'wiki:1 → wiki:2'
}

@test "lists of proposals, changes of state and requests say what they leave out" {
	sweep
	store "WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i<250)
		INSERT INTO proposal(n, title, proposer, plan, state, hosts, created_ms, expires_ms, moved_ms, commit_id, question, proposer_uid)
		SELECT i, 'wish ' || i || ';', 'max', '', 'committed', 'web1', i * 1000, 0, i * 1000, 'abc', 0, 0 FROM c;
		INSERT INTO proposal_text(n) SELECT n FROM proposal;
		INSERT INTO transition SELECT NULL, strftime('%s') * 1000, 'web1', 'containers', 'ok', 'warn', 'bad', NULL FROM proposal"
	sweep
	is "$("$opsdeck" proposal list --all | grep -c wish)" 250
	has "$("$opsdeck" get proposals 2>&1)" '50 older proposals: search the timeline'
	has "$(tool proposals '{}')" '240 older proposals are omitted'
	has "$(tool finding '{"host": "web1", "check": "containers"}')" 'older changes of state'
	has "$("$opsdeck" history 2>&1 >/dev/null)" 'raise --limit'
	is "$("$opsdeck" history --limit 1000 2>&1 >/dev/null)" ''
	has "$("$opsdeck" server audit --limit 1 2>&1 >/dev/null)" 'raise --limit'
	is "$("$opsdeck" server audit --limit 1000 2>&1 >/dev/null)" ''

	step="an old proposal opens from the timeline"
	printf '%s\n' 'wait-for operator' timeline 'type /"wish 1;"' 'key enter' 'wait-for 1 found' open 'wait-for committed as abc' >"$tmp/script"
	"$opsdeck" --script "$tmp/script" --size 80x24
}
