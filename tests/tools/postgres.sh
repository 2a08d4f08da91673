# shellcheck shell=sh disable=SC2154,SC2120 # the test sets $tmp; some arguments are optional
# A PostgreSQL server of the test's own, in $tmp/pg. The test defines fail, and calls postgres_kill at its end.
# POSTGRES_BIN names the directory of its programs; by default it is Debian's newest.

postgres_bin=${POSTGRES_BIN:-$(printf '%s\n' /usr/lib/postgresql/*/bin | tail -n 1)}
[ -x "$postgres_bin/initdb" ] || { echo "PostgreSQL is not installed: tests/packages postgresql" && exit 77; }
postgres_port=5433 # only names its socket, unless the test lets it listen; then not that of the machine's own server
postgres_admin="host=$tmp/pg port=$postgres_port dbname=opsdeck user=postgres"

# It refuses to run as root.
as_postgres()
(
	cd / || exit
	if [ "$(id -u)" = 0 ]; then exec setpriv --reuid=nobody --regid=nogroup --clear-groups "$@"; else exec "$@"; fi
)

# postgres_make [SETTING...]: the administrator needs no password, and all others do.
postgres_make()
{
	mkdir "$tmp/pg"
	[ "$(id -u)" != 0 ] || { chmod o+x "$tmp" && chown nobody "$tmp/pg"; }
	as_postgres "$postgres_bin/initdb" -D "$tmp/pg/data" -U postgres --locale=C --no-sync >"$tmp/pg/log" 2>&1 ||
		fail "initdb: $(cat "$tmp/pg/log")"
	printf '%s\n' 'local all postgres trust' 'local all all scram-sha-256' 'hostssl all all all scram-sha-256' \
		>"$tmp/pg/data/pg_hba.conf"
	printf '%s\n' "unix_socket_directories = '$tmp/pg'" "port = $postgres_port" "listen_addresses = ''" 'fsync = off' "$@" \
		>>"$tmp/pg/data/postgresql.conf"
}

postgres_start()
{
	as_postgres "$postgres_bin/pg_ctl" -D "$tmp/pg/data" -l "$tmp/pg/data/log" -w -s start 7>&- 8>&- 9>&- ||
		fail "pg_ctl: $(cat "$tmp/pg/data/log")"
}

# As in a crash: no checkpoint, and no goodbye to its clients.
postgres_kill() { as_postgres "$postgres_bin/pg_ctl" -D "$tmp/pg/data" -m immediate -w -s stop 2>/dev/null || true; }

# sql STATEMENTS [SETTINGS]: print their rows. SETTINGS may name another login.
sql() { "$postgres_bin/psql" -XAtq -v ON_ERROR_STOP=1 -d "$postgres_admin ${2:-}" -c "$1"; }
postgres_dump() { "$postgres_bin/pg_dump" -d "$postgres_admin" "$@"; }

# password_of LOGIN: the last one in the output of `opsdeck site add` on standard input.
password_of() { sed -n "/user=$1'\|^$1 /{n;s/^ *password: \([0-9a-f]*\)$/\1/p;}" | tail -n 1; }
