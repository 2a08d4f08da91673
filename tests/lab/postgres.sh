# shellcheck shell=bash disable=SC2034
# The PostgreSQL 15, 17 and 18 of conda-forge in containers on docker1, and a client on this machine that keeps writing.
# Sourced in place of common.sh.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"
# shellcheck source=tests/lab/postgres_images.sh
. "$lab_dir/postgres_images.sh"

all_hosts=(bastion docker1) checks=(files image-updates saved-data) host=docker1
host_keys() { [ "$1" != docker1 ] || echo 'tags: [compose], watch: [/srv/shop/compose.yaml], params: {image_wait_days: 0}'; }
boundary_of() { printf '%s\n' 'inspect command' 'may compose update /srv/* from=* to=* in=* data=* stays=* mounts=* backup=*'; }

# The programs are mounted, since the lab's Docker copies each layer.
start_lab()
{
	[ -n "${OPSDECK_LAB:-}" ] || lab_take
	mkdir -p "$("$lab" dir)"
	echo "--bind-ro=$programs" >"$("$lab" dir)/docker1.options"
	lab_up
	address=$("$lab" addr docker1)
	copy_entrypoint
}

# start_database PROJECT IMAGE PORT MOUNT: the service `client` has the same image, and no server.
start_database()
{
	on docker1 sh -ec "umask 022; mkdir -p /srv/$1; cd /srv/$1; echo boss >user; cat >compose.yaml; docker compose --progress quiet up -d" <<-END
		services:
		  db:
		    image: $registry/$2
		    restart: always
		    command: [postgres, -c, "cluster_name=the shop's"]
		    environment:
		      POSTGRES_USER_FILE: /run/secrets/user
		    secrets: [user]
		    ports: ["$3:5432"]
		    volumes: ["$4", "$programs:$programs:ro", "/opt/postgres:/docker-entrypoint-initdb.d:ro"]
		  client:
		    image: $registry/$2
		    entrypoint: [sleep, "99999"]
		    stop_signal: SIGKILL
		    network_mode: none
		secrets: {user: {file: ./user}}
		volumes: {db: {}}
	END
}

project=shop port=5432
# sql STATEMENT: as a client outside the project, with a password.
sql() { PGPASSWORD=old-style PGCONNECT_TIMEOUT=2 "$programs/18/bin/psql" -XAtq -h "$address" -p "$port" -U clerk -c "$1" shop; }
admin_sql() { on docker1 docker exec "$project-db-1" psql -XAtq -U boss -c "$1" "${2:-shop}"; }

# The client notes each row that the server has acknowledged.
start_writer()
{
	: >"$tmp/acknowledged"
	(
		for ((n = 1; ; n++)); do
			! sql "INSERT INTO orders (mark) VALUES ('$BASHPID-$n')" 2>/dev/null || echo "$BASHPID-$n" >>"$tmp/acknowledged"
			sleep 0.1
		done
	) &
	writer=$!
	await_a_row
}
stop_writer() { [ -z "${writer-}" ] || { kill "$writer" && wait "$writer"; } || true; writer=''; }
clean_up() { stop_writer; }
acknowledged() { wc -l <"$tmp/acknowledged"; }
has_more_than() { [ "$(acknowledged)" -gt "$1" ]; }
await_a_row() { until_true 30 "the client can write" has_more_than "$(acknowledged)"; }

missing_rows()
{
	sort "$tmp/acknowledged" >"$tmp/expected"
	sql 'SELECT mark FROM orders' | sort | comm -13 - "$tmp/expected" | wc -l
}

# serves MAJOR WHEN: that version takes rows, and has all that were acknowledged. Nothing is left of the load.
serves()
{
	await_a_row
	same "$(sql "SELECT current_setting('server_version_num')::int / 10000")" "$1" "the version $2"
	same "$(missing_rows)" 0 "the number of lost rows $2"
	same "$(on docker1 docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' "$project-db-1")" always "the restart policy $2"
	same "$(on docker1 sh -c 'docker ps -aqf name=opsdeck; find /srv /var/lib/docker/volumes /var/lib/opsdeck-data -name opsdeck-new')" '' "what is left $2"
	say "PostgreSQL $1 has all $(acknowledged) acknowledged rows $2"
}

# to_major REPOSITORY FROM TO: print the step.
to_major() { echo "compose: /srv/$project, do: update, in: compose.yaml, stays: 1s, from: '$registry/$1:$2', to: '$registry/$1:$3@$(digest_of "$1:$3")'"; }

# stall_at PATTERN: the runner's next call of Docker with such arguments waits until /run/stalled is gone.
stall_at()
{
	on docker1 install /dev/stdin /usr/sbin/docker <<-END
		#!/bin/sh
		case "\$*" in
		$1)
			rm "\$0"
			ln -s /usr/bin/docker "\$0"
			touch /run/stalled
			while [ -e /run/stalled ]; do sleep 0.2; done
		esac
		exec /usr/bin/docker "\$@"
	END
}
await_stall() { until_true 90 "the runner reaches the stage" on docker1 test -e /run/stalled; }
