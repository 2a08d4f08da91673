#!/bin/sh
# Starts PostgreSQL in the lab's images. As in the official ones, only an empty directory is initialised, and gets the scripts.
set -eu
if [ "$(id -u)" = 0 ]; then
	mkdir -p "$PGDATA"
	chown -R postgres "$PGDATA"
	exec /usr/bin/setpriv --reuid 999 --regid 999 --clear-groups "$0" "$@"
fi
chmod 700 "$PGDATA"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
	PGUSER=$(cat "$POSTGRES_USER_FILE")
	export PGUSER
	initdb -N -U "$PGUSER" -A trust
	printf '%s\n' "listen_addresses = '*'" 'shared_buffers = 16MB' >>"$PGDATA/postgresql.conf"
	pg_ctl -w -o '-c listen_addresses=' start
	cat /docker-entrypoint-initdb.d/*.sql | psql -v ON_ERROR_STOP=1 postgres
	pg_ctl -w stop
	echo 'host shop clerk all md5' >>"$PGDATA/pg_hba.conf"
fi
exec "$@"
