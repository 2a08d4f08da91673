#!/bin/sh
# Puts a project's data set in place and starts the project, for compose.sh; parts.sh describes the data set.
#
# The paths are exchanged first, since Compose needs its files to make the containers and their volumes. Then the volumes are.
# These files in $dir tell a rollback how far the step has come:
#
#   taken     the ID of the project's data set
#   former    the ID of the data set that takes what was here. A missing path is made first, so that it has each part.
#   made      "TYPE NAME" for the paths, volumes and networks that the step makes
#   served    the containers have been started, and may have taken data

# Set $id and $index for the data set that the step names, or that an earlier job of the change has received.
find_fetched() {
	local step type='' its_object='' its_verb
	id=$p_data
	[ -n "$id" ] || for step in $(earlier_steps); do
		read -r _ its_verb its_object _ <"$step/words"
		[ "$its_verb $its_object" != "receive $object_word" ] || [ ! -e "$step/complete" ] || read -r id <"$step/fetched"
	done
	index=$data_index/$id
	[ -z "$id" ] || [ ! -e "$index/about" ] || read -r _ type _ _ _ its_object <"$index/about"
	[ -n "$p_data" ] || [ -n "$id" ] || refuse not-received
	[ -z "$p_data" ] || [ "$type $its_object" = "fetched $object_word" ] || refuse unknown-data-set days="$copy_days" advice=''
}

# notes WORD: print the rest of these lines.
notes() {
	sed -n "s/^$1$tab//p" "$index/notes" 2>/dev/null || true
}

# Print the names of the parts, with "-" for those that are only needed if the host lacks them, and that it has.
wanted_names() {
	local name
	while IFS= read -r name; do
		if notes spare | grep -qxF -- "$name" && has_content "$name"; then echo -; else printf '%s\n' "$name"; fi
	done <"$index/names"
}

start_state() {
	local id index image name target
	check_project
	containers | cut -d ' ' -f 1,2,4,5 | sed 's/^/container /'
	[ -n "$p_data" ] || return 0
	find_fetched
	echo "data $(cut -d ' ' -f 2-4 "$index/about")"
	notes from | sed 's/^/origin /'
	refuse_shared_name "$(sed -n 's/^--project-name=//p' "$index/options")"
	notes no-image | while read -r image; do
		[ -n "$(image_id "$image")" ] || refuse image-missing image="$image"
	done
	notes own-link | while IFS=$tab read -r name target; do
		[ "$(readlink -m "$name")" = "$target" ] || refuse link-changed source="$name" target="$target"
	done
	placing_state "$(wanted_names)"
}

show_origins() {
	local name saved time host repository kib database named
	notes part | while IFS=$tab read -r name saved time host repository kib; do
		fact part-restored source="$name" size="$(size_text "$kib")" time="$time" host="$host" repository="$repository"
		[ "$saved" = "$name" ] || ! among '/*' "$name" || fact saved-elsewhere source="$name" saved="$saved"
	done
	notes dump | while IFS=$tab read -r name _ database _ saved time; do
		if [ "$database" = '*' ]; then
			fact server-loaded service="$name" file="$saved" time="$time"
		else
			fact dump-loaded service="$name" database="$database" file="$saved" time="$time"
		fi
	done
	notes roles | while IFS=$tab read -r name named _ saved time; do
		if [ "$named" = 0 ]; then
			fact roles-if-needed service="$name" file="$saved" time="$time"
		else
			fact roles-loaded service="$name" file="$saved" time="$time"
		fi
	done
	notes dump | cut -f 1 | uniq | grep -vxF -- "$(notes has-roles)" | facts roles-made service
	notes no-database | while IFS=$tab read -r name database; do
		fact database-absent service="$name" database="$database"
	done
	notes link | while IFS=$tab read -r name saved; do
		fact mount-behind-link source="$name" target="$saved"
	done
	notes cut | facts dump-cut file
	notes doubted | facts dump-doubted file
	notes unused | facts dump-unused file
	notes files-only | facts database-from-files service
	notes absent | facts part-absent source
	notes own | facts part-stays source
	notes unread | facts repository-unread repository
	notes owners | facts owners-lost account
	notes other-image | facts other-image image
	notes setuid | facts has-setuid count
}

# saved_place PATH: print where the data set has it.
saved_place() {
	place_in "$id" "$1" | tail -n 1
}

is_own_right() {
	case $1 in
	*..*) false ;;
	volumes?"$object" | volumes?"$object"[/,]* | user?*) true ;;
	*) false ;;
	esac
}

# is_definition PATH: true for a Compose file. An env file can have any name, and lines like `NAME: VALUE`.
is_definition() {
	among '*/compose.y*ml */docker-compose.y*ml */*compose.override.y*ml' "$1" ||
		grep -Eaq "(^|[{,]|^$(printf '\357\273\277'))[[:blank:]]*[\"']?(services|include)[\"']?[[:blank:]]*:[[:space:]]*(\$|[[{&#])" "$direct$(saved_place "$1")"
}

# The server hides the secrets in the texts, but knows where they are only in a Compose file.
show_definition() {
	local file word service right
	while IFS= read -r file; do
		if among '*.yml *.yaml' "$file" && is_definition "$file" && ! is_barred "$file"; then
			printf 'text released - =%s %s\n' "$(encode <"$direct$(saved_place "$file")")" "${file#"$object"/}"
		else
			fact saved-env-file file="${file#"$object"/}"
		fi
	done <"$index/files"
	"$lib/opsdeck-images" changes /dev/null "$index/config" | while read -r word service right; do
		if [ "$word" = gains ] && ! is_own_right "$right"; then
			fact saved-right service="$service" right="$right"
		fi
	done
}

# The other verbs take no directory with a blank.
show_revert() {
	[ "$object" != "$object_word" ] || echo "revert $1 $object"
}

start_show() {
	local id index
	if [ -z "$p_data" ]; then
		fact started-here
		fact taken-away
		return
	fi
	find_fetched
	old replaces | facts present-set-aside source
	show_origins
	[ ! -e "$index/served" ] || fact served-before
	[ ! -e "$index/config" ] || show_definition
	if [ -n "$(old container)" ]; then
		fact stopped-meanwhile
		fact present-data-back
		if [ -e "$index/config" ]; then fact containers-stay; else show_revert up; fi
	else
		fact taken-away
		show_revert down
	fi
}

note_made() {
	printf '%s %s\n' "$1" "$2" >>"$dir/made"
	sync "$dir/made"
}

# make_path PATH PLACE: make it, empty, and like the saved data a file or a directory.
make_path() {
	local above
	while above=$(nearest_directory "${1%/*}") && [ "$above" != "${1%/*}" ]; do
		above=$above/$(printf %s "${1#"$above"/}" | cut -d / -f 1)
		note_made path "$above"
		mkdir -m 755 "$direct$above"
	done
	note_made path "$1"
	if [ -d "$direct$2" ]; then mkdir -m 755 "$direct$1"; else touch "$direct$1"; fi
}

# volume_path NAME: print the directory of a part that is a volume, or "-" if no container has it.
volume_path() {
	local volume
	volume=$(source_of "$1")
	if [ -n "$volume" ] && ! grep -qxF -- "$volume" "$dir/old-volumes"; then
		note_made volume "$volume"
	fi
	{ [ -z "$volume" ] || path_of "$volume"; } | grep . || echo -
}

# put_in_place paths|volumes
put_in_place() {
	local place name path set
	places "$id" | paste - "$dir/names" | while IFS=$tab read -r place name; do
		case $name:$1 in
		/*) path=$name ;;
		-:* | *:paths) path=- ;;
		*) path=$(volume_path "$name") ;;
		esac
		if [ "$path" != - ] && exists "$place"; then
			exists "$path" || make_path "$path" "$place"
			# The server that loads a dump must be able to write where it could before.
			if notes initial | grep -qxF -- "$name" && [ "$(stat -c %u "$direct$place")" = 0 ]; then
				chown --reference="$direct$path" "$direct$place"
				chmod --reference="$direct$path" "$direct$place"
			fi
		fi
		printf '%s\n' "$path"
	done >"$dir/originals"
	for set in "$id" "$(cat "$dir/former")"; do
		record "$data_index/$set/parts" "$(places "$set" | paste - "$dir/originals")"
	done
	[ "$1" = volumes ] || trust_files
	exchange "$id" "$set"
}

# The owner's number may belong to an ordinary account here, which must not choose what root starts. So the files get their
# new owner while that account cannot yet open them.
trust_files() {
	local path place
	{ echo "$object" && cat "$index/files"; } | while IFS= read -r path; do
		while [ -n "$(saved_place "$path")" ]; do
			printf '%s\n' "$path"
			path=${path%/*}
		done
	done | sort -u | while IFS= read -r path; do
		place=$(saved_place "$path")
		if ! may_obey "$place"; then
			chown root "$direct$place"
			chmod go-w "$direct$place"
			fact given-to-root path="$path"
		fi
	done
}

# Give each name the image that the project had. The trap moves a tag back that this host had.
lend_tags() {
	local image name present
	trap 'restore_tags "$dir/lent"' EXIT
	: >>"$dir/lent"
	grep -v @ "$index/images" | while read -r image name; do
		present=$(image_id "$name")
		[ "$present" != "$image" ] || continue
		[ -z "$present" ] || echo "$present $name" >>"$dir/lent"
		docker tag "$image" "$name"
	done
}

# shellcheck disable=SC2046,SC2086 # lists of words
create_containers() {
	local type name all gains
	all=$(cut -d = -f 1 "$index/scales" 2>/dev/null || echo "$wanted")
	compose config --format json $all >"$view.json"
	if [ -e "$index/config" ]; then
		gains=$("$lib/opsdeck-images" changes "$index/config" "$view.json" | sed -En 's/^(gains|loses|service added) //p' | head -n 1)
		[ -z "$gains" ] || refuse_quietly "$view.json" "$(fact not-as-reviewed)"
	fi
	"$lib/opsdeck-recover" describe "$view.json" | grep -E '^(network|volume)' | while IFS=$tab read -r type name; do
		if ! docker "$type" inspect -- "$name" >/dev/null 2>&1; then
			note_made "$type" "$name"
			docker "$type" create -- "$name" >/dev/null
			[ "$type" = volume ] || fact network-made network="$name"
		fi
	done
	compose up --no-start --no-recreate --pull never --no-build $scale $all >/dev/null
}

# A container that got another directory than on the old host would start as a new installation.
need_same_mounts() {
	local service source target
	[ -e "$index/mounts" ] || return 0
	present_mounts | sed -E "s/${tab}[0-9a-f]{64}$tab/$tab-$tab/" >"$dir/new-mounts"
	not_in "$dir/new-mounts" <"$index/mounts" | while IFS=$tab read -r service source target _; do
		refuse mount-differs service="$service" source="$source" target="$target"
	done
}

place_of_part() {
	places "$id" | sed -n "$1p"
}

# load_into SERVICE ENGINE DATABASE NUMBER
# shellcheck disable=SC2046 # a list of words
load_into() {
	local service="$1" container name named number word source
	container=$(names "$service" | cut -d ' ' -f 1)
	docker start "$container" >/dev/null
	set -- "$(place_of_part "$4")" "$2" "$3" "$container" "$dir/errors"
	while IFS=$tab read -r name named number _; do
		[ "$name" != "$service" ] || set -- "$@" "$named=$(place_of_part "$number")"
	done <<-END
		$(notes roles)
	END
	docker inspect $(container_ids) | "$lib/opsdeck-recover" load "$@" >"$dir/load" 2>"$dir/messages" || {
		docker logs --tail 50 "$container" >>"$dir/messages" 2>&1
		refuse cannot-load-dump service="$service" how="$(how_to_read messages)"
	}
	while IFS=$tab read -r word name source; do
		case $word:$source in
		tables:) fact tables-loaded service="$service" count="$name" ;;
		taken:) fact roles-taken service="$service" ;;
		made:-) fact role-without-password service="$service" role="$name" ;;
		made:*) fact role-made service="$service" role="$name" source="$source" ;;
		heir:*) fact role-gets-database service="$service" role="$name" database="$source" ;;
		idle:*) fact role-without-rights service="$service" role="$name" ;;
		*) fact role-absent service="$service" role="$name" ;;
		esac
	done <"$dir/load"
}

# The servers start alone, or the application would make tables that keep those of the dump out. A dump of the whole server,
# "*", replaces all databases, and so comes first.
load_dumps() {
	local service engine database number
	[ ! -e "$index/loaded" ] || return 0
	notes dump | sort -s -t "$tab" -k 3,3 | while IFS=$tab read -r service engine database number _; do
		load_into "$service" "$engine" "$database" "$number"
	done
	running_ids | xargs -r docker stop -t 120 >/dev/null
	record "$index/loaded" yes
}

# shellcheck disable=SC2046,SC2086,SC2034 # lists of words; run_in_view reads $home
start_apply() {
	local id index wanted scale home former type=used
	need_namespace
	find_fetched
	wanted_names >"$dir/names"
	placing_state "$(cat "$dir/names")" >"$dir/replaces"
	[ ! -s "$dir/replaces" ] || type=aside
	docker volume ls -q >"$dir/old-volumes"
	docker network ls -q >"$dir/old-networks"
	if [ -s "$dir/before" ]; then
		record "$dir/ran" "$(running_ids)"
		disable_restarts
		stop_project
	fi
	record "$dir/taken" "$id"
	record "$index/in-use" yes
	new_set "$dir/former" $type "$(originals "$id")" "$id"
	read -r former <"$dir/former"
	put_in_place paths
	cp "$index/options" "$options_file"
	home=$(usual_home) wanted=$(xargs <"$index/services") scale=$(sed -n '/=1$/! s/^/--scale=/p' "$index/scales" 2>/dev/null || true)
	need_trusted_files
	lend_tags
	create_containers
	need_same_mounts
	put_in_place volumes
	describe_set "$former" $type
	load_dumps
	enable_restarts
	record "$dir/served" yes
	start_services "$wanted" $scale
	start_again
	# Whatever ran on the old host must not end here.
	jobs=${p_data:+$(find_jobs)} revivable=$(names "$wanted") stay_up $(names "$wanted")
	mend_dependents
	containers | pick "$wanted" | grep -q '^\S* \S* running' || refuse none-running
	containers | pick "$wanted" | awk '{ print $2 ": " $3 ", " $4 }'
	describe_set "$id" used
	[ $type = used ] || fact former-data-aside data="$former"
	echo "result project=$(each "$(label project)")$([ $type = used ] || echo " data=$former")$(notes from | sed 's/^/ origin=/')"
}

# Remove what the step has made. Only empty paths go, and only volumes whose data is back in the data set.
remove_made() {
	local type name
	container_ids | not_in "$dir/ids" | xargs -r docker rm -f >/dev/null
	docker network ls -q -f "label=com.docker.compose.project=$(sed -n 's/^--project-name=//p' "$index/options")" | not_in "$dir/old-networks" |
		xargs -r docker network rm >/dev/null 2>&1 || true
	tac "$dir/made" 2>/dev/null | while read -r type name; do
		if [ "$type" != path ]; then
			docker "$type" rm -- "$name" >/dev/null 2>&1 || true
		else
			find "$direct$name" -maxdepth 0 -empty -delete 2>/dev/null || true
		fi
	done
}

start_undo() {
	local id index former added
	if [ -e "$dir/former" ] && [ ! -e "$dir/undone" ]; then
		read -r former <"$dir/former"
		read -r id <"$dir/taken"
		index=$data_index/$id
		[ -e "$index/about" ] || refuse copy-discarded data="$id"
		[ -e "$data_index/$former/about" ] || refuse copy-discarded data="$former"
		added=$(containers | awk 'FILENAME != "-" { had[$2]; next } !($2 in had) { printf " undone=%s", $2 }' "$dir/before" -)
		disable_restarts
		stop_project
		exchange "$former" "$id"
		remove_made
		finish_undo
		[ ! -e "$dir/served" ] || added="$added rows-aside=${object_word##*/}"
		[ -z "$added" ] || echo "result$added"
	fi
	enable_restarts
}

finish_undo() {
	[ ! -e "$dir/served" ] || touch "$index/served"
	if [ -n "$p_data" ]; then
		describe_set "$id" fetched
		fact fetched-stays data="$id"
	elif [ -e "$dir/served" ]; then
		describe_set "$id" aside
		fact newer-set-aside data="$id"
	fi
	rm "$index/in-use"
	record "$dir/undone" yes
	# Only the index is removed, so that no error can delete the former data.
	rm -r "${data_index:?}/$former"
}

# A revert copies each part of the former data, so leave out those that had no place.
start_keep() {
	local parts
	parts=$data_index/$(cat "$dir/former")/parts
	record "$parts" "$(grep -v "$tab-\$" "$parts" || head -n 1 "$parts")"
	remove_data "$(cat "$dir/taken")"
}
