#!/bin/sh
# Takes the data of a PostgreSQL container to another major version, as a stage of an update; for image_updates.sh. See
# A MAJOR VERSION OF POSTGRESQL in opsdeck-proposal(5).
#
# By then the project is stopped, its data is copied, and the new container exists but has not run. Two containers without
# a network get its mounts. One serves the old files, and the other a new cluster in a directory among them. Only if both have
# the same content does the new cluster take the place of the old one. A rollback brings back the copy, as after any update.
#
#   $dir/conversions   "CONTAINER FROM TO OWNER OLD_IMAGE OLD_PGDATA NEW_PGDATA OLD_PATH NEW_PATH", with tabs between the
#                      fields. The paths are those of the two directories on the host.
#   $dir/converted     the new servers may have had clients

new_cluster=opsdeck-new
oldest_major=12 # older servers print some values differently, so their rows cannot be compared
versioned_major=18 # from here on, the images have their major version in PGDATA
load_reserve_kib=524288 # for the write-ahead log of the load

# ---- which servers change their major version

# variable_of container|image OBJECT NAME
variable_of() {
	docker "$1" inspect -f '{{range .Config.Env}}{{println .}}{{end}}' -- "$2" | sed -n "s/^$3=//p" | tail -n 1
}

# major_in_tag IMAGE: print 17 for the tags 17, 17.2-alpine, 17-3.5 and 0.8.0-pg17.
major_in_tag() {
	echo "${1%@*}" | sed -nE 's/.*:([^/]*-)?pg([1-9][0-9])([.-][^/]*)?$/\2/p; t
		s/.*:([1-9][0-9])([.-][^/]*)?$/\1/p'
}

starts_postgres() {
	among 'docker-entrypoint.sh */docker-entrypoint.sh postgres' "$(fact_of "$1" '{{.Path}}')" && ! server_options "$1" | head -n 1 | grep -q '^[^-]'
}

# servers_with IMAGE: print the containers of this image that start a server of the version in its tag, or have its cluster.
# Such an image may also run as a client.
servers_with() {
	local major container
	major=$(major_in_tag "$1")
	[ -n "$major" ] || return 0
	for container in $(containers | awk -v image="$1" '$4 == image { print $2 }'); do
		if [ "$(variable_of container "$container" PG_MAJOR)" = "$major" ] &&
			{ starts_postgres "$container" || has_path "$container" "$(pgdata_of "$container")/PG_VERSION"; }; then
			echo "$container"
		fi
	done
}

pgdata_of() {
	variable_of container "$1" PGDATA | sed 's|/*$||'
}

# Print "postgres CONTAINER FROM TO NEW_IMAGE DIGEST" for each. Older data already fits the image that it goes back to.
conversion_state() {
	local old new digest was will server
	[ -z "$p_data" ] || return 0
	image_changes | while read -r old new digest; do
		was=$(major_in_tag "$old") will=$(major_in_tag "$new")
		if [ -n "$will" ] && [ "$will" != "$was" ]; then
			for server in $(servers_with "$old" </dev/null); do
				echo "postgres $server $was $will ${new%@*} $digest"
			done
		fi
	done
}

is_converting() {
	[ -n "$(old postgres)" ]
}

# ---- what cannot be converted

# server_options CONTAINER: print the arguments of its server, one on each line.
server_options() {
	fact_of "$1" '{{range .Args}}{{println .}}{{end}}' | sed '1{/^postgres$/d;}; /^$/d'
}

# setting_of CONTAINER NAME: print it as the server's files and arguments have it. That needs no login.
# shellcheck disable=SC2046 # a list of lines
setting_of() {
	local IFS="$newline"
	timeout 20 docker exec "$1" postgres -C "$2" $(server_options "$1") 2>/dev/null </dev/null | head -c 4096
}

# ask_running CONTAINER DATABASE <SQL: print nothing if the server does not let its first role in. The load then finds the obstacles.
# shellcheck disable=SC2016 # for the container's shell
ask_running() {
	timeout 20 docker exec -i -e PGOPTIONS=--search_path=pg_catalog "$1" sh -c 'user=${POSTGRES_USER:-$(cat "$POSTGRES_USER_FILE")}
		PGPASSWORD=${POSTGRES_PASSWORD:-$(cat "$POSTGRES_PASSWORD_FILE")} psql -XAtqw -U "${user:-postgres}" -d "$0"' "$2" 2>/dev/null | head -c 65536
}

# databases_by ASKING_COMMAND...: print URIs, so that any character can be in the names.
databases_by() {
	"$@" template1 <<-'END'
		SELECT 'postgresql:///' || regexp_replace(encode(textsend(datname::text), 'hex'), '..', '%\&', 'g')
			FROM pg_database WHERE datallowconn ORDER BY datname;
	END
}

# left_out ASKING_COMMAND...: print the first thing that pg_dumpall would leave out or turn off without a word.
left_out() {
	"$@" template1 <<-'END'
		SELECT 'prepared' FROM pg_prepared_xacts UNION ALL SELECT 'replicates' FROM pg_subscription
			UNION ALL SELECT 'replicates' FROM pg_stat_replication WHERE state = 'streaming'
			UNION ALL SELECT 'closed' FROM pg_database WHERE NOT datallowconn AND datname <> 'template0' LIMIT 1;
	END
}

# refuse_left_out CONTAINER WORD
refuse_left_out() {
	case $2 in
	prepared) refuse postgres-prepared container="$1" ;;
	replicates) refuse postgres-replicates container="$1" ;;
	closed) refuse postgres-closed-database container="$1" ;;
	esac
}

# mount_with CONTAINER PATH: print "SOURCE TARGET", with a tab, for the mount that has this path.
mount_with() {
	mounts_of "$1" | path=$2/ awk -F '\t' -v OFS='\t' '
		index(ENVIRON["path"], $3 "/") == 1 && length($3) > length(target) { source = $2; target = $3 }
		END { if (target) print source, target }'
}

# host_path CONTAINER PATH
host_path() {
	local mount
	mount=$(mount_with "$1" "$2")
	echo "$(path_of "${mount%"$tab"*}")${2#"${mount#*"$tab"}"}"
}

# check_server CONTAINER FROM: refuse if a dump would not carry all that the server has, or does.
check_server() {
	local pgdata found
	pgdata=$(pgdata_of "$1")
	[ "$2" -ge $oldest_major ] || refuse postgres-too-old major="$oldest_major"
	containers | awk -v name="$1" '$2 == name && $3 != "running" { exit 1 }' || refuse postgres-not-running container="$1"
	if ! starts_postgres "$1" || ! echo "$pgdata" | grep -Eqx '(/[A-Za-z0-9_][A-Za-z0-9_.-]*)+' ||
		[ "$(setting_of "$1" data_directory)" != "$pgdata" ]; then
		refuse postgres-unusual-start container="$1"
	fi
	found=$({ timeout 20 docker exec -w "$pgdata" "$1" find . -maxdepth 2 \( -path './pg_tblspc/*' -o -path ./pg_wal -type l \
		-o -path './pg_replslot/*' -o -path ./standby.signal \) 2>/dev/null </dev/null || echo failed; } | head -c 4096)
	if [ "${found##*"$newline"}" = failed ]; then
		refuse postgres-unusual-start container="$1"
	elif echo "$found" | grep -Eq '^./pg_(tblspc|wal)' || [ -z "$(mount_with "$1" "$pgdata")" ] ||
		mounts_of "$1" | cut -f 3 | grep -Eq "^$pgdata/(base|global|pg_[a-z_]+)(/|\$)"; then
		refuse postgres-scattered container="$1"
	elif [ -n "$found" ]; then
		refuse postgres-replicates container="$1"
	elif [ "$(setting_of "$1" archive_mode)" != off ]; then
		refuse postgres-archives container="$1"
	fi
	found=$(setting_of "$1" shared_preload_libraries | grep -Eo 'timescaledb|citus' | head -n 1)
	[ -z "$found" ] || refuse postgres-own-procedure extension="$found"
	refuse_left_out "$1" "$(left_out ask_running "$1")"
}

# check_extensions CONTAINER IMAGE_ID TO
# shellcheck disable=SC2016 # for the container's shell
check_extensions() {
	local available database extension
	available=$(timeout 60 docker run --rm --pull never --network none --user 65534 --cap-drop ALL --volumes-from "$1:ro" \
		--entrypoint sh "$2" -c 'ls "$(pg_config --sharedir)/extension"' 2>/dev/null | grep '[.]control$') || return 0
	for database in $(databases_by ask_running "$1"); do
		for extension in $(echo 'TABLE pg_extension' | ask_running "$1" "$database" | cut -d '|' -f 2 | grep -Ex '[a-z0-9_-]{1,63}'); do
			if ! echo "$available" | grep -qxF -- "$extension.control"; then
				refuse postgres-lacks-extension major="$3" extension="$extension"
			fi
		done
	done
}

# future_pgdata CONTAINER TO: print the service's own PGDATA, or else that of the official image. It needs $compose_config.
future_pgdata() {
	if printf '%s\n' "${compose_config-}" | awk -F '"' -v wanted="$(echo "$1" | services_of)" '
		/^    "/ { service = $2 } service == wanted && /^        "PGDATA": "/ { found = 1 } END { exit !found }'; then
		pgdata_of "$1"
	elif [ "$2" -ge $versioned_major ]; then
		echo "/var/lib/postgresql/$2/docker"
	else
		echo /var/lib/postgresql/data
	fi
}

# check_pgdata CONTAINER TO: a server that does not find its data in its mount makes an empty cluster elsewhere.
check_pgdata() {
	local pgdata future
	pgdata=$(pgdata_of "$1") future=$(future_pgdata "$1" "$2")
	if [ "$future" != "$pgdata" ] && { [ "$2" -lt $versioned_major ] || [ "$(mount_with "$1" "$future")" != "$(mount_with "$1" "$pgdata")" ]; }; then
		refuse postgres-path-moves major="$2" path="$pgdata"
	fi
}

# check_copy_and_room CONTAINER: the copy is the way back. The new cluster needs room beside the old one.
# shellcheck disable=SC2154 # datasets.sh sets $direct
check_copy_and_room() {
	local path copied kib free
	path=$(host_path "$1" "$(pgdata_of "$1")")
	copied=$(paths_to_copy "$(data_plan "$(present_mounts)")" | while IFS= read -r copied; do
		! is_within "$path" "$copied" || echo "$copied"
	done)
	if [ -z "$copied" ] || [ "$p_backup" = none ] || [ ! -d "$direct$path" ]; then
		refuse postgres-not-copied container="$1"
	fi
	kib=$(size_kib "$path") free=$(free_kib "$direct$path/.")
	among 'btrfs xfs' "$(stat -fc %T "$direct$path")" || kib=$((kib * 2))
	kib=$((kib + load_reserve_kib))
	[ "$free" -ge $kib ] || refuse postgres-needs-space container="$1" size="$(size_text $kib)" free="$(size_text "$free")"
}

# check_conversion CONTAINER FROM TO
check_conversion() {
	check_server "$1" "$(($2 < $3 ? $2 : $3))"
	check_pgdata "$1" "$3"
	check_copy_and_room "$1"
}

# each_conversion FUNCTION: call it with the words of each line of conversion_state.
each_conversion() {
	local line
	old postgres | while read -r line; do
		# shellcheck disable=SC2086 # a list of words
		"$1" $line </dev/null
	done
}

# show_conversion CONTAINER FROM TO
show_conversion() {
	# This reads the project's files, for future_pgdata.
	find_update_losses
	check_conversion "$@"
	fact postgres-converted container="$1" from="$2" to="$3"
	fact postgres-downtime size="$(size_text "$(size_kib "$(host_path "$1" "$(pgdata_of "$1")")")")"
	[ "$3" -gt "$2" ] || fact postgres-goes-down from="$2" to="$3"
	fact postgres-later-rows container="$1"
}

# foresee_conversion IMAGE: if it runs as a server, print "loads IMAGE MAJOR [WHY]". Its data can go up to that major version.
foresee_conversion() {
	local major server why
	major=$(major_in_tag "$1")
	for server in $(servers_with "$1"); do
		if ! why=$(check_server "$server" "$major" 2>&1); then
			echo "loads $1 0 ${why#refused: }"
		elif ! why=$(check_pgdata "$server" $((major + 1)) 2>&1); then
			echo "loads $1 $major ${why#refused: }"
		elif [ "$major" -lt $versioned_major ] && ! why=$(check_pgdata "$server" $versioned_major 2>&1); then
			echo "loads $1 $((versioned_major - 1)) ${why#refused: }"
		else
			echo "loads $1 99"
		fi
	done | sort -k 3,3n | head -n 1
}

# plan_conversion CONTAINER FROM TO NEW_IMAGE DIGEST: print its line of $dir/conversions. The image has been pulled, and
# nothing is stopped yet.
plan_conversion() {
	local id pgdata future path
	check_conversion "$@"
	id=$(local_id "$(repository_of "$4")" "$5")
	[ "$(variable_of image "$id" PG_MAJOR)" = "$3" ] || refuse postgres-other-version image="$4" major="$3"
	check_extensions "$1" "$id" "$3"
	pgdata=$(pgdata_of "$1") future=$(future_pgdata "$1" "$3")
	path=$(host_path "$1" "$pgdata")
	printf '%s\t' "$1" "$2" "$3" "$(stat -c %u:%g "$direct$path/PG_VERSION")" "$(fact_of "$1" '{{.Image}}')" "$pgdata" "$future" "$path"
	host_path "$1" "$future"
}

# ---- the two servers
#
# They are called old and new, and share a loopback interface that nothing else can reach. The programs that dump and compare
# are those of the higher version, $tools.

helper() {
	echo "${helper_prefix:-opsdeck}-postgres-$1"
}

port_of() {
	if [ "$1" = old ]; then echo 5001; else echo 5002; fi
}

# start_helper old|new IMAGE NETWORK: the owner of the files may have no account in the image, and initdb needs one.
start_helper() {
	docker run -d --name "$(helper "$1")" --label "opsdeck.step=$dir" --pull never --network "$3" --no-healthcheck \
		--user "$owner" --cap-drop ALL --security-opt no-new-privileges --volumes-from "$container" \
		-v "$dir/passwd:/etc/passwd:ro" -v "$dir/hba:/opsdeck-hba:ro" --entrypoint sleep "$2" 86400 >/dev/null
}

remove_helpers() {
	docker ps -aq -f "label=opsdeck.step${1:+=$1}" -f "name=$(helper '')" | xargs -r docker rm -fv >/dev/null
}

# run_in old|new PROGRAM...: no setting of a role or a database may stop the load, or change what a query means.
run_in() {
	local side="$1"
	shift
	docker exec -i -e PGHOST=127.0.0.1 -e "PGUSER=${superuser-}" -e PGOPTIONS="$(printf -- '-c %s ' search_path=pg_catalog \
		statement_timeout=0 default_transaction_read_only=off synchronous_commit=off role=none extra_float_digits=3)" "$(helper "$side")" "$@"
}

# ask old|new DATABASE <SQL
ask() {
	run_in "$tools" psql -XAtq -v ON_ERROR_STOP=1 -p "$(port_of "$1")" -d "$2"
}

# Print the arguments of the container's server, quoted for pg_ctl.
quoted_options() {
	server_options "$container" | sed "s/'/'\\\\''/g; s/.*/'&'/" | tr '\n' ' '
}

# start_server old|new DIRECTORY: both have the old settings, but no socket in a mount, and no worker that writes by itself.
start_server() {
	local own
	own=$(printf -- '-c %s ' "data_directory=$2" "port=$(port_of "$1")" listen_addresses=127.0.0.1 unix_socket_directories= \
		hba_file=/opsdeck-hba ssl=off max_worker_processes=0 autovacuum=off logging_collector=off log_destination=stderr \
		log_statement=none max_wal_size=256MB)
	run_in "$1" pg_ctl -D "$2" -l /tmp/log -t 3600 -w -o "-c config_file=$pgdata/postgresql.conf $(quoted_options) $own" start </dev/null >&2 && return
	run_in "$1" cat /tmp/log </dev/null >&2
	return 1
}

# stop_server old|new DIRECTORY
stop_server() {
	run_in "$1" pg_ctl -D "$2" -m fast -t 3600 -w stop </dev/null >&2
}

# Print the name of the role that initdb has made. POSTGRES_USER may be in a file, or may have changed since.
# shellcheck disable=SC2046 # a list of lines
first_role() {
	local IFS="$newline"
	echo 'SELECT rolname FROM pg_catalog.pg_authid WHERE oid = 10' |
		run_in old postgres --single -D "$pgdata" $(server_options "$container") template1 | sed -n 's/.*1: rolname = "\(.*\)".(typeid.*/\1/p' | grep .
}

# Print the options with which initdb makes the same template0, one on each line.
initdb_options() {
	ask old template1 <<-'END'
		SELECT unnest(array_remove(ARRAY['--encoding=' || pg_encoding_to_char(encoding), '--lc-collate=' || datcollate, '--lc-ctype=' || datctype,
			'--locale-provider=' || provider, '--' || provider || '-locale=' || coalesce(j->>'datlocale', j->>'daticulocale'),
			CASE current_setting('data_checksums') WHEN 'on' THEN '--data-checksums' END], NULL))
		FROM pg_database d, to_jsonb(d) j, LATERAL (SELECT CASE j->>'datlocprovider' WHEN 'i' THEN 'icu' WHEN 'b' THEN 'builtin' END) p(provider)
		WHERE datname = 'template0';
	END
}

# The entrypoint does not run, and neither do the scripts in /docker-entrypoint-initdb.d.
# shellcheck disable=SC2086 # a list of lines
make_cluster() {
	local options IFS="$newline"
	options=$(initdb_options) || return
	run_in new initdb -D "$pgdata/$new_cluster" -U "$superuser" -A reject $options </dev/null >&2 &&
		run_in new cp "$pgdata/postgresql.auto.conf" "$pgdata/$new_cluster" </dev/null
}

# ---- dumping, loading and comparing

# without_first_role QUOTED_NAME: copy a dump, except for the statements that drop and create this role. They precede all data.
without_first_role() {
	local line
	while IFS= read -r line && [ "$line" != "CREATE ROLE $1;" ]; do
		[ "$line" = "DROP ROLE IF EXISTS $1;" ] || printf '%s\n' "$line"
	done
	cat
}

# Copy a dump, without the words that an older server does not know, and can do without.
for_version() {
	if [ "$to" -gt "$from" ]; then
		cat
	else
		LC_ALL=C sed -E '/^SET transaction_timeout = 0;$/d; s/^(GRANT .* TO .*) WITH INHERIT TRUE( GRANTED BY .*;)$/\1\2/'
	fi
}

# psql takes a dump that is cut for a whole one, so pg_dumpall must have succeeded too.
load_dump() {
	local role
	role=$(echo 'SELECT quote_ident(current_user)' | ask old template1) || return
	rm -f "$dir/dumped"
	{ run_in "$tools" pg_dumpall -p "$(port_of old)" --clean --if-exists </dev/null && : >"$dir/dumped"; } |
		without_first_role "$role" | for_version | ask new postgres >/dev/null && [ -e "$dir/dumped" ] || return
	# initdb has made this database, but the old cluster may be without it.
	echo "SELECT 'DROP DATABASE postgres' WHERE 'postgres' NOT IN (SELECT datname FROM pg_database)" | ask old template1 | ask new template1
}

# describe_database old|new DATABASE: print a line for each relation, with the number and a hash of its rows. A load computes
# generated columns and materialized views anew. An extension brings its own tables, except for the rows that it has a dump keep.
describe_database() {
	local own="(SELECT c.oid, c.oid::regclass::text AS name, c.relkind, c.relowner, e.condition
		FROM pg_class c LEFT JOIN (SELECT unnest(extconfig) AS oid, unnest(extcondition) AS condition FROM pg_extension) e USING (oid)
		WHERE c.oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
			AND (e.oid IS NOT NULL OR NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = ('pg_class'::regclass, c.oid, 'e')))) own"
	ask "$1" "$2" <<-END
		SET timezone = 'UTC';
		SELECT 'database', current_database();
		SELECT 'extension', extname FROM pg_extension ORDER BY 2;
		SELECT 'relation', name, relkind, CASE WHEN condition IS NULL THEN relowner::regrole END,
			(SELECT count(*) FROM pg_index WHERE indrelid = own.oid AND indisvalid AND condition IS NULL) FROM $own ORDER BY name COLLATE "C";
		SELECT CASE relkind WHEN 'S' THEN format('SELECT ''sequence'', %L, last_value, is_called FROM %s', name, name)
			ELSE format('SELECT ''rows'', %L, count(*), sum(hashtextextended(ROW(%s)::text COLLATE "C", 0)) FROM ONLY %s %s', name,
				(SELECT string_agg(quote_ident(attname), ', ' ORDER BY attname) FROM pg_attribute
					WHERE attrelid = own.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''), name, condition) END
			FROM $own WHERE relkind IN ('r', 'S') ORDER BY name COLLATE "C" \\gexec
		SELECT 'large objects', count(*), sum(hashtextextended(oid || encode(sha256(lo_get(oid)), 'hex'), 0)) FROM pg_largeobject_metadata;
	END
}

# describe_cluster old|new
describe_cluster() {
	local databases database
	ask "$1" template1 <<-'END' || return
		SELECT 'role', rolname, rolsuper, rolcanlogin, hashtextextended(rolpassword, 0) FROM pg_authid WHERE rolname !~ '^pg_' ORDER BY 2;
		SELECT DISTINCT 'member', pg_get_userbyid(member), pg_get_userbyid(roleid) FROM pg_auth_members
			WHERE pg_get_userbyid(member) !~ '^pg_' ORDER BY 2, 3;
		SELECT 'database', datname, encoding, datcollate, datctype FROM pg_database ORDER BY 2;
	END
	databases=$(databases_by ask "$1") || return
	for database in $databases; do
		describe_database "$1" "$database" || return
	done
}

# Print "<" and ">" before the lines that only the old or the new cluster has. Fail unless there are none.
compare_clusters() {
	describe_cluster old >"$dir/cluster.old" && describe_cluster new >"$dir/cluster.new" || return
	! cmp -s "$dir/cluster.old" "$dir/cluster.new" || return 0
	not_in "$dir/cluster.new" <"$dir/cluster.old" | sed 's/^/< /' >&2
	not_in "$dir/cluster.old" <"$dir/cluster.new" | sed 's/^/> /' >&2
	return 1
}

# A dump leaves out the tables of an extension, unless that has marked them. Fail if a transaction other than the extension's own
# has written to such a table, and the new cluster has other rows there.
compare_extension_tables() {
	local databases database queries
	databases=$(databases_by ask old) || return
	for database in $databases; do
		queries=$(ask old "$database" <<-'END'
			SELECT format('SELECT %L WHERE EXISTS (SELECT FROM ONLY %s WHERE xmin::text <> ALL (%L))',
				format('SELECT %L, count(*), sum(hashtextextended(t::text COLLATE "C", 0)) FROM ONLY %1$s t;', c.oid::regclass),
				c.oid::regclass, ARRAY(SELECT xmin::text FROM pg_depend WHERE refobjid = e.oid UNION SELECT e.xmin::text))
			FROM pg_extension e JOIN pg_depend d ON (refobjid, classid, deptype) = (e.oid, 'pg_class'::regclass, 'e') JOIN pg_class c ON c.oid = objid
			WHERE relkind = 'r' AND c.oid <> ALL (coalesce(extconfig, '{}')) \gexec
		END
		) || return
		[ -n "$queries" ] || continue
		printf '%s\n' "$queries" | ask old "$database" >"$dir/extensions.old" || return
		printf '%s\n' "$queries" | ask new "$database" >"$dir/extensions.new" || return
		! not_in "$dir/extensions.new" <"$dir/extensions.old" >&2 || return
	done
}

# stage FACT COMMAND...: refuse with this fact if the command fails. What it says may quote rows, and so stays on the host.
stage() {
	local what="$1"
	shift
	"$@" 2>"$dir/postgres.err" && return
	if grep -q 'No space left on device' "$dir/postgres.err"; then
		what=$(fact postgres-disk-full)
	fi
	refuse_quietly "$dir/postgres.err" "$what"
}

# Fill the new cluster, and refuse unless it has all that the old one has.
load_cluster() {
	local superuser='' tools=new unread found
	[ "$to" -gt "$from" ] || tools=old
	unread=$(fact postgres-unread container="$container")
	superuser=$(stage "$unread" first_role) || exit
	stage "$unread" start_server old "$pgdata"
	found=$(stage "$unread" left_out ask old) || exit
	refuse_left_out "$container" "$found"
	stage "$(fact postgres-not-made major="$to")" make_cluster
	stage "$(fact postgres-not-started major="$to")" start_server new "$pgdata/$new_cluster"
	stage "$(fact postgres-not-loaded major="$to")" load_dump
	stage "$(fact postgres-differs major="$to")" compare_clusters
	stage "$(fact postgres-extension-rows)" compare_extension_tables
	stage "$(fact postgres-not-loaded major="$to")" run_in new vacuumdb -p "$(port_of new)" -q --all --analyze-only </dev/null
	stage "$unread" stop_server old "$pgdata"
	stage "$(fact postgres-not-loaded major="$to")" stop_server new "$pgdata/$new_cluster"
	found=$(awk -F '|' '$1 == "rows" { tables++; rows += $(NF - 1) } END { printf "%d %.0f", tables, rows }' "$dir/cluster.new")
	fact postgres-same container="$container" major="$to" tables="${found% *}" rows="${found#* }"
}

# Move the new cluster into the place of the old one. Settings, certificates and other files stay. Until PG_VERSION
# is replaced, the new container refuses to start.
replace_files() {
	# shellcheck disable=SC2016 # for the container's shell
	run_in new sh -ec 'cd "$0/$1"
		for name in *; do
			case $name in *.conf | PG_VERSION) continue ;; esac
			rm -rf "../$name"
			mv "$name" ..
		done
		sync -f .
		mv PG_VERSION ..
		cd ..
		rm -r "$1"' "$pgdata" $new_cluster </dev/null >&2
}

switch_cluster() {
	replace_files || return
	if [ "$new_path" != "$path" ]; then
		mkdir -p "$direct${new_path%/*}" && mv -T "$direct$path" "$direct$new_path" || return
	fi
	sync -f "$direct$new_path"
}

# Stop the old servers, however long that takes. Compose would kill them after ten seconds, and the recovery would
# empty their unlogged tables. SIGINT ends the sessions, and lets the server write all that it has.
stop_old_servers() {
	local container
	while read -r container _ <&3; do
		docker kill -s INT "$container" >/dev/null 2>&1 || true
		[ "$(docker wait "$container")" = 0 ] || refuse postgres-not-stopped container="$container"
	done 3<"$dir/conversions"
}

# Call this between the creation of the new containers and their start.
convert_databases() {
	local container from to owner image pgdata future path new_path
	is_converting || return 0
	enable_restarts
	printf '%s\t' host all all 127.0.0.1/32 trust >"$dir/hba"
	while IFS=$tab read -r container from to owner image pgdata future path new_path <&3; do
		[ -n "$(place_in "$(cat "$dir/previous")" "$path")" ] || refuse postgres-not-copied container="$container"
		[ "$(pgdata_of "$container")" = "$future" ] || refuse postgres-path-moves major="$to" path="$pgdata"
		echo "postgres:x:$owner::/:/bin/sh" >"$dir/passwd"
		remove_helpers
		# Its server is gone, but its process ID may be in use again.
		rm -f "$direct$path/postmaster.pid"
		stage "$(fact postgres-unread container="$container")" start_helper old "$image" none
		stage "$(fact postgres-not-made major="$to")" start_helper new "$(fact_of "$container" '{{.Image}}')" "container:$(helper old)"
		load_cluster
		record "$dir/converted" yes
		stage "$(fact postgres-not-made major="$to")" switch_cluster
		remove_helpers
	done 3<"$dir/conversions"
	hold_if_uncopied
}

# opsdeck-drill calls this for a rehearsal. It has started the two containers on its copy of the data, and keeps $dir/postgres.err.
do_rehearse() {
	local container from to pgdata helper_prefix=opsdeck-drill
	read -r container from to pgdata <"$dir/conversion"
	# shellcheck disable=SC2317 # stage calls it
	refuse_quietly() { refuse "$2"; }
	load_cluster
	stage "$(fact postgres-not-made major="$to")" replace_files
}

# Call this before undo_data. Half a cluster is of no use, and may have filled the disk. Once the switch has begun,
# it may have files that the old cluster has lost, and is set aside with the rest.
undo_conversions() {
	local path
	[ -s "$dir/conversions" ] || return 0
	remove_helpers "$dir"
	[ -e "$dir/touched" ] && [ ! -e "$dir/converted" ] && [ ! -e "$dir/restored" ] && [ ! -e "$dir/aside" ] || return 0
	cut -f 8 "$dir/conversions" | while IFS= read -r path; do
		rm -rf "$direct$path/${new_cluster:?}"
	done
}

# Call this after undo_data. The server repeats the result in its message about the rollback.
report_later_rows() {
	if [ -e "$dir/converted" ] && [ -e "$dir/aside" ]; then
		cut -f 1 "$dir/conversions" | while read -r container; do
			fact postgres-rows-aside container="$container" data="$(cat "$dir/aside")"
			echo "result rows-aside=$container"
		done
	fi
}
