#!/usr/bin/env bats
# What happens to the store behind the server's back, with the real program: deleted, damaged, of a newer
# schema, written by a second server. Waits for answers, never for time.

load ../tools/case.sh

# The server that is told to stop may end a moment after its answer: the lock says when it has.
stop()
{
	"$opsdeck" server stop >/dev/null
	flock "$state/store.lock" true
}

lose_store()
{
	stop
	rm -r "$state"
	"$opsdeck" sweep >/dev/null
	accept
}

setup()
{
	start_case

	cd "$tmp"
	"$opsdeck" init ops >/dev/null
	cd ops
	"$opsdeck" sweep >/dev/null
	state=$(echo "$tmp"/.local/state/opsdeck/*)
}

@test "keys, plans and locks are the server's alone" {
	is "$(stat -c '%n %a' "$state"/estate.key "$state"/plans "$state"/sock "$state"/store.lock | sed "s|$state/||")" \
		"$(printf 'estate.key 600\nplans 700\nsock 600\nstore.lock 600')"
}

@test "a second server is refused" {
	refused 6 "uses the store" "$opsdeck" server run --state "$state" --socket "$tmp/other"
}

@test "a store that is deleted, damaged or too new is reported" {
	step="a store that was deleted is told, and the server can be stopped"
	mkdir "$tmp/keep"
	mv "$state"/store.db* "$tmp/keep"
	refused 1 "was deleted or replaced" "$opsdeck" sweep
	stop
	has "$("$opsdeck" sweep)" "1 host"
	audit_is_intact
	stop

	step="a damaged store is told, with what to do"
	rm -f "$state"/store.db*
	printf 'this is no database, and long enough to be taken for one: %0200d' 0 >"$state/store.db"
	refused 1 "Move it away" "$opsdeck" sweep
	refused 2 "Move it away" "$opsdeck" status

	step="a store of a newer program is left alone"
	rm -f "$state"/store.db*
	cp -p "$tmp"/keep/* "$state"
	# Bytes 60 to 63 of the first page are the user version (sqlite.org/fileformat.html).
	rm -f "$state"/store.db-wal "$state"/store.db-shm
	has "$("$opsdeck" sweep)" "1 host"
	stop
	rm -f "$state"/store.db-shm
	[ ! -s "$state/store.db-wal" ] || cp "$state/store.db-wal" "$tmp/wal"
	rm -f "$state/store.db-wal"
	printf '\000\000\047\017' | dd of="$state/store.db" bs=1 seek=60 conv=notrunc 2>/dev/null
	chmod 640 "$state/store.db"
	before=$(stat -c "%a %z" "$state/store.db")
	refused 1 "(schema 9999" "$opsdeck" sweep
	refused 5 "(schema 9999" "$opsdeck" status
	is "$(stat -c "%a %z" "$state/store.db")" "$before"

	step="its backup is refused before anything is restored"
	"$opsdeck" server backup "$tmp/newer.tgz" >/dev/null
	refused 5 "(schema 9999" "$opsdeck" server restore "$tmp/newer.tgz" --state "$tmp/restored"
	[ ! -e "$tmp/restored/store.db" ] || fail "it was restored"
}

@test "an older store that was restored is told" {
	stop
	rm -f "$state"/store.db*
	"$opsdeck" sweep >/dev/null
	accept >/dev/null
	stop
	mkdir "$tmp/older"
	cp -p "$state"/store.db* "$tmp/older"
	"$opsdeck" proposal new - >/dev/null <<-END
		title: a note
		reason: the test wants it
		steps: [{reference: memory/note.md, content: "new\n"}]
	END
	must_commit P-1
	has "$("$opsdeck" server audit verify)" "1 commits match"
	stop
	rm -f "$state"/store.db*
	cp -p "$tmp/older"/* "$state"
	accept >/dev/null
	refused 5 "an older store was restored" "$opsdeck" server audit verify
}

@test "recent audit rows cannot pass for expired ones" {
	sweep
	sweep
	stop
	python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' "$state/store.db" "
		INSERT INTO meta SELECT 'audit_base', hash FROM audit WHERE seq=1;
		INSERT INTO counter VALUES('audit_base', 1);
		DELETE FROM audit WHERE seq=1"
	refused 5 "before they were two years old" "$opsdeck" server audit verify
	step="that does not hide a commit whose row is missing"
	later=$(date -Rd tomorrow)
	GIT_COMMITTER_DATE=$later git commit -q --allow-empty --date "$later" -m later -m "Audit: $(printf %064d 0)"
	accept >/dev/null
	refused 5 "not in the chain" "$opsdeck" server audit verify
}

@test "a freeze survives the loss of the store" {
	"$opsdeck" freeze -m "the rack is moving" >/dev/null
	git gc -q --prune=now
	lose_store
	has "$("$opsdeck" status)" "stopped all changes: the rack is moving"
	id=$(echo '{title: t, reason: r, steps: [{reference: memory/a.md, content: a}]}' | "$opsdeck" proposal new -)
	has "$("$opsdeck" policy explain "${id%% *}")" "freeze: nothing is applied"

	step="so does its end"
	"$opsdeck" freeze --off >/dev/null
	lose_store
	lacks "$("$opsdeck" status)" "stopped all changes"
	"$opsdeck" freeze --off >/dev/null
}

@test "a lock of git does not prevent a freeze" {
	mkdir -p .git/refs/opsdeck
	: >.git/refs/opsdeck/frozen.lock
	refused 6 "could not also be saved in the ops repo" "$opsdeck" freeze
	has "$("$opsdeck" status)" "stopped all changes"
}

@test "while the store takes no writes, status says so and a freeze holds" {
	sql() { /usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' "$state/store.db" "$1"; }
	id=$(propose '{note: first, text: It must wait.}')
	for table in audit meta; do
		sql "CREATE TRIGGER full_$table BEFORE INSERT ON $table BEGIN SELECT raise(ABORT, 'full'); END"
	done
	mkdir -p .git/refs/opsdeck
	: >.git/refs/opsdeck/frozen.lock
	refused 6 "changes are frozen" "$opsdeck" freeze
	rm .git/refs/opsdeck/frozen.lock
	has "$("$opsdeck" status)" "! results are out of date"
	refused 1 "audit log" "$opsdeck" freeze --off
	sql "DROP TRIGGER full_audit; DROP TRIGGER full_meta"
	sweep
	lacks "$("$opsdeck" status)" "out of date"
	has "$("$opsdeck" policy explain "$id")" "freeze: nothing is applied"
}
