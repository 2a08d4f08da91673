#!/bin/sh
# Restores all that a Compose project needs into a data set, for backup.sh; see RECOVERING A PROJECT in opsdeck-proposal(5).
# parts.sh describes the data set, and the verb start of compose puts it in place. Its file "notes" has these lines, with tabs:
#
#   part NAME SAVED TIME HOST REPOSITORY KIB       where a part is from
#   dump SERVICE ENGINE DATABASE NUMBER SAVED TIME the part with this number is loaded
#   roles SERVICE NAMED NUMBER SAVED TIME          this one has roles for the server
#   initial NAME                                   the part is empty, and a server makes its files there
#   spare NAME                                     the part is used only if the host lacks it
#   WORD TEXT                                      anything else that the review says; see show_origins in compose_start.sh

listing=${dir%/*}/listing
stale_dump_seconds=172800

# Print "PROGRAM ACCOUNT NAME ENV-FILE PASSWORD-FILE" for each repository. Its secret is a password, or an env file.
repository_words() {
	local program name secret file
	list_sources | while read -r program name secret; do
		file=$var/secrets/$secret
		if [ "$secret" = - ] && find_repository "$name"; then
			echo "$backup_program $backup_user $name $backup_env_file $backup_password_file"
		elif [ ! -f "$file" ]; then
			echo "$program root $name - -"
		elif grep -Eq '(^|[[:blank:]])(RESTIC_PASSWORD|BORG_PASSPHRASE)=' "$file"; then
			echo "$program root $name $file -"
		else
			echo "$program root $name - $file"
		fi
	done
}

# The host needs the passwords no longer than the job does.
forget_repositories() {
	local name step
	rm -f "$listing" "$listing.taken"
	for name in $(list_param "$p_secrets"); do
		rm -f "$var/secrets/$name"
		for step in $(set +f && grep -lx "secret fetch $name" "${dir%/*}"/*/words); do
			rm -f "${step%/*}/data" "${step%/*}/new"
		done
	done
}

recover_state() {
	p_engine=docker choose_engine
	docker compose version >/dev/null 2>&1 || refuse no-compose
	if [ -z "$p_restic$p_borg" ] || [ -n "$repository$p_data$p_stop$p_accept" ]; then
		refuse recover-params
	fi
	command -v perl >/dev/null || refuse recover-needs-perl
	storages_state
}

# What holds for all projects is said for the first.
recover_show() {
	local name secret
	if [ -n "$p_public" ] || ! among '*backup*' "$earlier"; then
		list_sources | while read -r _ name secret; do
			[ "$secret" = - ] || fact password-of secret="$secret" repository="$name"
		done
		show_storages
		fact files-then-shown
	fi
	fact recovered-privately free="$(size_text "$(free_kib "$(volumes_directory)")")"
	fact delete-restored
}

add_note() {
	(IFS=$tab && printf '%s\n' "$*") >>"$index/notes"
}

# why_unread PROGRAM ACCOUNT NAME ENV-FILE PASSWORD-FILE: print the cause as a fact.
why_unread() {
	"$lib/opsdeck-as" "$2" "$lib/opsdeck-backup" "$3" "$4" "$5" "$1" describe-snapshot 00000000 >"$dir/said" 2>&1 || true
	cat "$dir/said" >>"$dir/messages"
	fact repository-closed repository="$3" why="$(why_closed "$dir/said" "$3")"
	rm "$dir/said"
}

# All projects of the job share one list of the saved files.
# shellcheck disable=SC2046,SC2086 # lists of lines and of words
list_saved_files() {
	local words causes IFS="$IFS"
	[ ! -e "$listing" ] || return 0
	meet_storages
	words=$(repository_words) IFS=$newline
	"$lib/opsdeck-coverage" files "${p_from:--}" "${p_snapshot:--}" $words >"$listing"
	IFS=" $tab$newline"
	causes=$(sed -n 's/^unread.//p' "$listing" | while read -r words; do why_unread $words; done)
	if grep -q ^snapshot "$listing"; then
		[ -z "$causes" ] || printf '%s\n' "$causes"
		return 0
	fi
	rm "$listing"
	[ -n "$causes" ] || refuse no-saved-host host="${p_from:-$(cat "$lib/name")}"
	refuse "$(printf '%s\n' "$causes" | paste -sd ';')"
}

# old_path NAME: print where the old host had this path or volume.
old_path() {
	local volume="$1"
	case $1 in
	/*) echo "$1" && return ;;
	*:*) volume=$(list_param "$p_volumes" | mount=$1= awk 'index($0, ENVIRON["mount"]) == 1 { sub(/.*=/, ""); print }') ;;
	esac
	echo "$(list_param "$p_volumes" | grep -m 1 '^/' || volumes_directory)/${volume:--}/_data"
}

# find_saved_part NAME: set $found to the answer of find_copy in opsdeck-recover.
find_saved_part() {
	set -- "$(old_path "$1")"
	case $1 in
	"$object" | "$object"/*) set -- "$1" "/${object##*/}${1#"$object"}" ;;
	*) set -- "$1" "$(printf '%s\n' "$1" | grep -Eo '(/[^/]+){1,2}$')" ;;
	esac
	found=$("$lib/opsdeck-recover" find "$listing" "$1" "$2") || exit
}

# find_saved_mount NAME MOUNT: the same for a mount that links lead to NAME. A job that was given the mount's path has saved it there,
# so take the newer of the two.
find_saved_mount() {
	local real
	find_saved_part "$1"
	[ "$1" != "$2" ] || return 0
	real=$found
	find_saved_part "$2"
	found=$(printf '%s\n' "$real" "$found" | sort -s -t "$tab" -k 3,3nr | sed 1q)
}

# inner_place PATH: print where a part has it or would have it, or nothing. A link there would give a container what it leads to.
inner_place() {
	local place original
	while IFS=$tab read -r place original; do
		if [ "$original" != - ] && is_within "$1" "$original"; then
			place=$place${1#"$original"}
			[ "$(readlink -m "$place")" = "$place" ] || refuse saved-link source="$1"
			echo "$place"
			return
		fi
	done <"$index/parts"
}

# drop_parts_in PATH: a file that Compose reads may have come before its directory. Parts must not overlap, or a rollback would mix them.
drop_parts_in() {
	local file
	among '/*' "$1" || return 0
	for file in parts names; do
		record "$index/$file.new" "$(path=$1/ awk -F '\t' -v OFS='\t' 'index($NF, ENVIRON["path"]) == 1 { $NF = "-" } 1' "$index/$file")"
		[ ! -s "$index/$file" ] || mv "$index/$file.new" "$index/$file"
	done
}

# need_no_link NAME: the start puts nothing behind a link of this host.
need_no_link() {
	if among '/*' "$1" && [ "$(readlink -m "$1")" != "$1" ]; then
		[ "$1" != "$object" ] || refuse directory-behind-link target="$(readlink -m "$1")"
		refuse link-not-followed source="$1"
	fi
}

# choose_place NAME: set $place, in a part or as a new one, and $stage.
choose_place() {
	place=$(inner_place "$1")
	if [ -z "$place" ]; then
		need_no_link "$1"
		drop_parts_in "$1"
		add_part "$1"
	fi
	mkdir -p "${place%/*}"
	stage=$(echo "$place" | sed "s|\(/${id}[.][0-9]*\).*|\1|").stage
}

# restore_found NAME: restore what $found describes, and set $place, $saved and $time.
restore_found() {
	local words snapshot host kib stage repository uid
	IFS=$tab read -r words snapshot time host saved kib <<-END
		$found
	END
	read -r backup_program backup_user repository backup_env_file backup_password_file <<-END
		$words
	END
	uid=$(id -u -- "${backup_user%%:*}")
	choose_place "$1"
	need_room "$stage"
	extract "$stage" "$uid" "$snapshot" "$saved"
	[ ! -e "$dir/failure" ] || refuse restore-failed program="$backup_program" how="$(how_to_read messages)"
	[ "$saved" != / ] || chmod 755 "$stage/files"
	rmdir "$direct$place" 2>/dev/null || true
	if [ ! -e "$direct$stage/files${saved%/}" ] || ! mv -T "$direct$stage/files${saved%/}" "$direct$place" 2>/dev/null; then
		refuse nothing-restored program="$backup_program" path="$saved"
	fi
	rm -rf "$direct${stage:?}"
	[ "$1" != - ] || return 0
	add_note part "$1" "$saved" "$time" "$host" "$repository" "$kib"
	if [ "$uid" != 0 ]; then
		chown -hR "$(stat -c %u:%g "$(source_path "$1")" 2>/dev/null || echo 0:0)" "$direct$place"
		add_note owners "$backup_user"
	fi
}

source_path() {
	case $1 in
	/*) echo "$1" ;;
	*) echo "$(volumes_directory)/$1/_data" ;;
	esac
}

has_data() {
	[ -n "$(find "$1" -maxdepth 0 ! -empty 2>/dev/null)" ]
}

# ---- the project's files

# link_target PATH TARGET: print where such a link leads. Fail if it has a name before "..", which may be a link too.
link_target() {
	! among '*[!A-Za-z0-9_.@+/-]* *[!./]*/..* *...*' "$2" || return 1
	among '/*' "$2" || set -- "$1" "${1%/*}/$2"
	realpath -ms -- "$2"
}

# add_saved_link PATH TARGET: a link leads only to another file of the backup.
add_saved_link() {
	local target
	mkdir -p "$root${1%/*}"
	if ! target=$(link_target "$1" "$2") || ! ln -sT -- "$2" "$root$1" 2>/dev/null; then
		refuse saved-file-unusable file="$1"
	fi
	add_saved_file "$target"
	[ -n "$place" ] || refuse not-saved file="$target"
}

# add_saved_file PATH: put it into the sandbox, and restore it first unless a part has it. Leave $place empty if no backup does.
add_saved_file() {
	local found saved time
	place=$(inner_place "${1%/*}")
	if [ -n "$place" ] && [ -h "$place/${1##*/}" ]; then
		add_saved_link "$1" "$(readlink "$place/${1##*/}")"
		return
	fi
	place=$(inner_place "$1")
	if [ -z "$place" ] || [ ! -e "$place" ]; then
		find_saved_part "$1"
		place=''
		[ -n "$found" ] && ! is_system_path "$1" || return 0
		restore_found "$1"
		is_within "$1" "$object" || add_note spare "$1"
	fi
	[ -n "$(find "$place" -maxdepth 0 -type f -size -200k)" ] || refuse saved-file-unusable file="$1"
	install -D -m 644 "$place" "$root$1"
	echo "$1" >>"$index/files"
}

print_options() {
	echo "--project-name=${p_project:-$(echo "${object##*/}" | tr '[:upper:]' '[:lower:]' | tr -cd 'a-z0-9_-')}"
	list_param "$p_env" | sed 's/^/--env-file=/'
	list_param "$p_files" | sed 's/^/--file=/'
}

# with_options OPTION COMMAND...: run it with the project's options as further arguments, and this one unless it is empty.
with_options() {
	local option="$1" line
	shift
	while IFS= read -r line; do
		set -- "$@" "$line"
	done <"$index/options"
	"$@" ${option:+"$option"}
}

# Print the last path that Compose's messages say is missing. Only the project's directory may have a blank.
missing_file() {
	decode_path "$(grep -E 'no such file|not found' | directory=$object word=$object_word awk '{
		for (rest = $0; (at = index(rest, ENVIRON["directory"])); rest = substr(rest, at + length(ENVIRON["directory"])))
			printf "%s%s", substr(rest, 1, at - 1), ENVIRON["word"]
		print rest }' |
		grep -Eo '(/[.]?[A-Za-z0-9_@+-]([A-Za-z0-9_.@+-]|%20)*)+' | tail -n 1)"
}

# resolve_saved [OPTION]: write the project's JSON. Compose names one missing file at a time.
# shellcheck disable=SC2034,SC2120 # confined reads $home; find_definition calls this by a variable
resolve_saved() {
	local missing home
	home=$(usual_home)
	for _ in $(seq 50); do
		# shellcheck disable=SC2016 # a script
		! with_options "${1-}" confined sh -c 'cd "$0" && exec docker compose "$@" config --format json' "$object" \
			>"$scratch/config" 2>"$dir/messages" || return 0
		missing=$(missing_file <"$dir/messages")
		[ ! -e "$root$missing" ] || break
		add_saved_file "$missing"
		[ -n "$place" ] || refuse not-saved file="$missing"
		! among '*.yml *.yaml' "$missing" || [ -e "$root${missing%/*}/.env" ] || add_saved_file "${missing%/*}/.env"
	done
	refuse saved-files-rejected how="$(how_to_read messages)"
}

restore_definition() {
	local found place saved time file
	find_saved_part "$object"
	if [ -n "$found" ]; then
		restore_found "$object"
	else
		choose_place "$object"
		mkdir -m 755 "$place"
	fi
	mount_root
	add_programs
	for file in $(echo "$p_files,$p_env" | tr , ' '); do
		file=$(decode_path "$file")
		add_saved_file "$file"
		[ -n "$place" ] || refuse not-saved file="$file"
	done
	[ -n "$p_env" ] || add_saved_file "$object/.env"
	[ -n "$p_files" ] || for file in compose docker-compose compose.override docker-compose.override; do
		add_saved_file "$object/$file.yaml"
		[ -n "$place" ] || add_saved_file "$object/$file.yml"
	done
	grep -qs 'ya\{0,1\}ml$' "$index/files" || refuse not-saved file="$object/compose.yaml"
}

# resolve_own [OPTION]: the same for the files of this host. Fail if they are incomplete.
# shellcheck disable=SC2034,SC2120,SC2154 # try_compose reads $home, and sets the variables
resolve_own() {
	local status=0 home
	[ -n "$(find "$object" -maxdepth 1 -name '*.y*ml' 2>/dev/null)$p_files" ] && [ -d "$object" ] || return 1
	home=$(usual_home)
	with_options "${1-}" try_compose /dev/null '' "$object" || status=$?
	[ $status != 1 ] || refuse "$distrust"
	printf '%s\n' "$compose_config" >"$scratch/config"
	[ $status = 0 ] && [ -z "$compose_lacks_variable" ]
}

# described WORD: print these lines of `describe` in opsdeck-recover, for the services that are started.
# shellcheck disable=SC2086 # a list of words
described() {
	"$lib/opsdeck-recover" describe "$scratch/config" $service_images >"$scratch/described"
	awk -F '\t' -v word="$1" 'FILENAME ~ /services$/ { wanted[$0]; next } $1 == word && $2 in wanted' "$index/services" "$scratch/described" | cut -f 2-
}

all_services() {
	"$lib/opsdeck-recover" describe "$scratch/config" | awk -F '\t' '$1 == "image" { print $2 }'
}

# The host's own files count, unless it lacks some, or the project keeps its data among them. Compose leaves out the services of a profile.
# shellcheck disable=SC2046,SC2119 # a list of words
find_definition() {
	local resolve=resolve_own
	print_options >"$index/options"
	: >"$index/files"
	if ! resolve_own || "$lib/opsdeck-recover" describe "$scratch/config" | cut -f 1,3,4 | grep -qxF "mount$tab$object${tab}true"; then
		resolve=resolve_saved
		restore_definition
		resolve_saved
	fi
	all_services >"$index/services"
	if ! among "$(cat "$index/services")" $(list_param "$p_services"); then
		$resolve '--profile=*'
		list_param "$p_services" | grep -xF "$(all_services)" | sort -u - "$index/services" -o "$index/services"
	fi
	[ $resolve = resolve_own ] || cp "$scratch/config" "$index/config"
}

# Pull the images that ran, or else what their names stand for. Set $service_images to "SERVICE=ID ...".
find_images() {
	local service name pinned image
	: >"$index/images"
	described image >"$scratch/images"
	while IFS=$tab read -r service name; do
		pinned=$(list_param "$p_images" | name=$name@ awk 'index($0, ENVIRON["name"]) == 1 { sub(/.*@/, ""); print; exit }') image=''
		if [ -n "$pinned" ]; then
			[ -n "$(image_id "$(repository_of "$name")@$pinned")" ] || (pull_digest "$name" "$pinned") 2>>"$dir/messages" || add_note other-image "$name"
			image=$(image_id "$(repository_of "$name")@$pinned")
		fi
		[ -n "$image" ] || [ -n "$(image_id "$name")" ] || (pull_patiently "$name" "$name") 2>>"$dir/messages" || true
		image=${image:-$(image_id "$name")}
		if [ -z "$image" ]; then
			add_note no-image "$name"
		else
			echo "$image $name" >>"$index/images"
			service_images="$service_images $service=$image"
		fi
	done <"$scratch/images"
}

# ---- its data

# behind_own_links NAME: print where the links of this host lead a path, if only root can change them and they stay out of the system.
# The directory at their end may belong to anybody.
behind_own_links() {
	local real admin_groups untrusted unresolved
	if among '/*' "$1" && real=$(readlink -m "$1") && [ "$real" != "$1" ] && [ -z "$(inner_place "$1")" ] &&
		! is_declared_media "$1" && ! is_system_path "$1" && ! is_system_path "$real"; then
		read_admin_groups
		if is_trusted "$1" "$admin_groups" || { [ "$untrusted" = "$real" ] && ! among '*[!/]*' "$unresolved"; }; then
			add_note own-link "$1" "$real"
			set -- "$real"
		fi
	fi
	echo "$1"
}

# behind_links NAME: print where the links among the restored files, and then those of this host, lead a mount.
# A container may have made them, so none may lead into the system.
behind_links() {
	local above='' rest="${1#/}/" place links=''
	among '/*' "$1" || above=$1 rest=''
	while [ -n "$rest" ]; do
		place=$(inner_place "$above") || exit
		above=$above/${rest%%/*} rest=${rest#*/}
		if [ -n "$place" ] && [ -h "$place/${above##*/}" ]; then
			above=$(link_target "$above" "$(readlink "$place/${above##*/}")") || refuse saved-link source="$1"
			[ ${#links} -lt 8 ] || refuse saved-link source="$1"
			rest=${above%/}/$rest rest=${rest#/} above='' links=$links.
		fi
	done
	if [ -n "$links" ] && { is_system_path "${above:-/}" || is_barred "$above" || is_login_home "$above"; }; then
		refuse saved-link source="$1"
	fi
	behind_own_links "$above"
}

# Docker makes a missing directory, but not the one behind a link.
note_links() {
	local name target place stage
	cut -f 1 "$scratch/mounts" | while IFS= read -r name; do
		name=${name%/}
		target=$(behind_links "$name")
		[ "$target" != "$name" ] || continue
		add_note link "$name" "$target"
		place=$(inner_place "$target")
		[ -e "${place:-$target}" ] || make_initial "$target" -
	done
}

# is_wanted NAME WRITTEN: false for what belongs to the system or to others, and for what the project only reads and still has.
is_wanted() {
	local place
	place=$(inner_place "$1") || exit
	if [ -n "$place" ]; then
		! has_data "$place"
	elif is_of_host "$1" || grep -qxF -- "$1" "$index/names"; then
		false
	elif is_declared_media "$1" || grep -qsxF -- "$1" "$listing.taken" || { has_data "$(source_path "$1")" && ! may_replace "$1" "$2"; }; then
		[ "$2" = false ] || add_note own "$1"
		false
	fi
}

# A path such as /etc/pihole is the project's if this host lacks it.
is_of_host() {
	is_system_path "$1" && { [ -e "$1" ] || among '/dev/* /proc/* /run/* /sys/* /tmp/* /var/log/* /var/run/* /etc/timezone' "$1"; }
}

may_replace() {
	if [ "$2" = false ]; then
		false
	elif among '/*' "$1" && ! is_within "$1" "$object" && ! is_within "$1" "$(readlink -m "$object")"; then
		[ ! -e "$index/config" ] && ! has_mount_point "$1" && ! echo "$1" | has_media_name
	fi
}

# is_open_to_dump DATABASE NAMED: true if it has no dump yet. Only the operator can add one to those that the server had.
is_open_to_dump() {
	[ "$1" != - ] && ! echo " $loaded " | grep -qF -e " $1 " && { [ "$2" = 2 ] || among "${known:-*} [*]" "$1"; }
}

# try_dump SERVICE ENGINE DATABASE NAMED: restore the dump in $found, and keep it if it is whole and its database has none yet. Set $verdict.
try_dump() {
	local place saved time database="$3" several
	restore_found -
	# If the operator has named further dumps, they are of further databases.
	if [ "$4" = 2 ] && [ -n "$loaded" ] && ! is_open_to_dump "$3" 2; then
		database=$(echo "${saved##*/}" | sed 's/[.].*//')
	fi
	read -r verdict database several <<-END
		$("$lib/opsdeck-recover" examine "$place" "$2" "$database" 2>>"$dir/messages")
	END
	if [ "$verdict" = whole ] && ! is_open_to_dump "$database" "$4"; then
		verdict=unused
	elif [ "$verdict" = whole ]; then
		add_note dump "$1" "$2" "$database" "$(wc -l <"$index/parts")" "$saved" "$time"
		loaded="$loaded $database $several"
		return
	fi
	rm -f "$direct$place"
	! among 'cut unused' "$verdict" || add_note "$verdict" "$saved"
}

# restore_roles SERVICE ENGINE
# shellcheck disable=SC2086 # a list of words
restore_roles() {
	local named found place saved time
	"$lib/opsdeck-recover" roles "$listing" "$object" "$1" "$(list_param "$p_dumps")" "$scratch/config" $service_images >"$scratch/dumps"
	while IFS=$tab read -r named _ _ found <&5; do
		restore_found -
		if [ "$("$lib/opsdeck-recover" examine "$place" "$2" - 2>>"$dir/messages")" = roles ]; then
			add_note roles "$1" "$named" "$(wc -l <"$index/parts")" "$saved" "$time"
			[ "$named" = 0 ] || break
		else
			rm -f "$direct$place"
		fi
	done 5<"$scratch/dumps"
}

# restore_dumps SERVICE ENGINE PART USER MOUNT: as in a drill, a dump that is surely the project's is preferred to the server's
# files. But not if it is much older. An older dump of a series is tried only if the newer ones are cut off.
# shellcheck disable=SC2086 # a list of words
restore_dumps() {
	local loaded='' found files_time=0 name named series database time verdict='' tried='' known
	known=$(list_param "$p_databases" | path=$(old_path "$3") mount=$5 awk -F = '
		{ names = $NF; sub(/=[^=]*$/, "") } $0 == ENVIRON["path"] || $0 == ENVIRON["mount"] { print names; exit }' | tr + ' ')
	"$lib/opsdeck-recover" dumps "$known" "$listing" "$object" "$1" "$(list_param "$p_dumps")" "$scratch/config" $service_images >"$scratch/dumps"
	find_saved_mount "$3" "$5"
	[ -z "$found" ] || files_time=$(echo "$found" | cut -f 3)
	while IFS=$tab read -r named series database found <&5; do
		[ "$series" != "$tried" ] || [ "$verdict" = cut ] || continue
		tried=$series verdict='' time=$(echo "$found" | cut -f 3)
		if [ "$named" = - ]; then
			add_note doubted "$(echo "$found" | cut -f 5)"
		elif [ "$named" = 2 ] || [ "$files_time" = 0 ] || { [ "$named" = 1 ] && [ $((files_time - time)) -lt $stale_dump_seconds ]; }; then
			try_dump "$1" "$2" "$database" "$named"
		fi
	done 5<"$scratch/dumps"
	if [ -z "$loaded" ]; then
		[ "$files_time" = 0 ] || add_note files-only "$1"
		return
	fi
	if among '*+roles*' "$loaded"; then add_note has-roles "$1"; else restore_roles "$1" "$2"; fi
	for name in $known; do
		! is_open_to_dump "$name" 2 || add_note no-database "$1" "$name"
	done
	add_note initial "$3"
	printf '%s\t%s\n' "$3" "$4" >>"$scratch/initial"
}

# make_initial NAME USER
make_initial() {
	local place stage
	choose_place "$1"
	rm -rf "$direct${place:?}"
	mkdir -m 755 "$direct$place"
	! among '[0-9]*' "$2" || chown -- "$2" "$direct$place"
}

restore_data() {
	local service engine name mount user written found place saved time
	list_param "${p_dumps#none}" | sed '\|/\*$|d' | while IFS= read -r name; do
		cut -f 3 "$listing" | grep -qxF -- "$name" || refuse dump-not-saved file="$name"
	done
	: >"$scratch/initial"
	described server >"$scratch/servers"
	while IFS=$tab read -r service engine mount user <&4; do
		! is_declared_media "$mount" || continue
		name=$(behind_links "$mount")
		is_declared_media "$name" || restore_dumps "$service" "$engine" "$name" "$user" "$mount"
	done 4<"$scratch/servers"
	# A directory comes before what is in it, also by way of a link.
	described mount | awk -F '\t' '{ written[$2 "/"] += $3 == "true" } END { for (name in written) print name "\t" (written[name] ? "true" : "false") }' |
		while IFS=$tab read -r name written; do
			printf '%s/\t%s\t%s\n' "$(behind_own_links "${name%/}")" "$name" "$written"
		done | sort | cut -f 2- >"$scratch/mounts"
	while IFS=$tab read -r name written <&4; do
		mount=${name%/} name=$(behind_links "${name%/}")
		user=$(name=$name awk -F '\t' '$1 == ENVIRON["name"] { print $2; exit }' "$scratch/initial")
		[ -z "$user" ] || make_initial "$name" "$user"
		if [ -n "$user" ] || ! is_wanted "$name" "$written"; then
			continue
		fi
		[ "$written" = false ] || [ -n "$(inner_place "$name")" ] || need_no_link "$name"
		find_saved_mount "$name" "$mount"
		if [ -n "$found" ]; then
			restore_found "$name"
			[ "$written" = true ] || is_within "$name" "$object" || add_note spare "$name"
		elif has_data "$(source_path "$name")" && [ -z "$(inner_place "$name")" ]; then
			add_note own "$name"
		else
			add_note absent "$name"
		fi
	done 4<"$scratch/mounts"
	note_links
}

fetch_project() {
	local service_images='' place count=0 engine=docker
	[ "$path" = "$object" ] || refuse unusual-directory
	[ -z "$p_from" ] || add_note from "$p_from"
	sed -n 's/^unread.[^ ]* [^ ]* \([^ ]*\).*/unread\t\1/p' "$listing" >>"$index/notes"
	find_definition
	find_images
	restore_data
	[ -s "$index/names" ] || ! place=$(grep -m 1 ^doubted "$index/notes") || refuse only-doubted-dumps file="${place#*"$tab"}"
	[ -s "$index/names" ] || refuse nothing-saved
	for place in $(places "$id"); do
		! exists "$place" || count=$((count + $(list_privileged 2>/dev/null | wc -l)))
		sync -f "${place%/*}"
	done
	[ $count = 0 ] || add_note setuid $count
	sync -f "$index"
	describe_set "$id" fetched
	grep -v '^-$' "$index/names" >>"$listing.taken"
}

# True if another project of the job has been restored, or still may be.
has_other_project() {
	local job="${dir%/*}"
	[ -e "$listing.taken" ] || grep -qs '^backup recover ' "$job/$((${dir##*/} + 1))/words"
}

# One project that is in no backup must not keep the others away. Only in the background does a failure end just the function.
recover_apply() {
	local id index why status=0
	open_scratch
	list_saved_files
	new_fetched_set
	fetch_project 2>"$dir/why" &
	wait $! || status=$?
	if [ $status != 0 ]; then
		why=$(sed -n 's/^refused: \(fact \)\{0,1\}/fact /p' "$dir/why" | tail -n 1)
		if [ -z "$why" ] || ! has_other_project; then
			cat "$dir/why" >&2
			exit $status
		fi
		remove_data "$id"
		fact not-recovered why="$why"
		echo 'result missing'
	elif grep -q ^no-image "$index/notes"; then
		sed -n 's/^no-image.//p' "$index/notes" | facts image-unavailable image
		echo 'result missing'
	else
		fact recovered size="$(size_text "$(cut -d ' ' -f 4 "$index/about")")" data="$id"
		echo "result data=$id"
	fi
}

recover_keep() {
	forget_keys "$listing"
	forget_repositories
}

recover_undo() {
	forget_keys /nonexistent
	forget_repositories
	if [ -e "$dir/fetched" ] && [ ! -e "$data_index/$(cat "$dir/fetched")/in-use" ]; then
		remove_data "$(cat "$dir/fetched")"
		fact restored-deleted
	fi
}
