#!/bin/sh
# What replacing a container would lose, for compose.sh: settings that its files do not have, and files
# that are in no mount. See WHAT A NEW CONTAINER KEEPS in opsdeck-proposal(5).

startup_copy_bytes=67108864

# losses CONTAINER...: print "WORD CONTAINER DETAIL", by $compose_config; see print_losses in opsdeck-images.
losses() {
	local found
	if ! command -v perl >/dev/null; then
		[ $# = 0 ] || [ -n "$p_mounts" ] || [ "$verb" = down ] ||
			refuse no-perl
	elif [ $# != 0 ]; then
		found=$(printf '%s\n' "${compose_config-}" | "$lib/opsdeck-images" "${listing:-losses}" ${listing:+"$dir"} "$@" 2>&1) ||
			refuse losses-unknown error="${found##*"$newline"}"
		printf '%s\n' "$found"
	fi
}

# find_losses OPTIONS CONTAINER...: set $lost to their losses. Call may_use with these options first. That
# leaves out the services of a profile.
find_losses() {
	local options="$1"
	shift
	lost=$(losses "$@")
	if echo "$lost" | grep -q '^orphan ' && may_use "$options$newline--profile=*"; then
		lost=$(losses "$@")
	fi
}

# lost_as 'WORD|...': print "CONTAINER FACT", which lists the details, for the lines of $lost with these words.
lost_as() {
	local container more list
	echo "$lost" | awk -v word="$1" '
		$1 ~ "^(" word ")$" { name = $2; sub(/^[^ ]* [^ ]* /, ""); if (++count[name] <= 4) list[name] = list[name] ", " $0 }
		END { for (name in list) print name, count[name] - 4, substr(list[name], 3) }' | sort |
		while read -r container more list; do
			printf '%s ' "$container"
			if [ "$more" -gt 0 ]; then
				fact partial-list list="$list" count="$more"
			else
				fact whole-list list="$list"
			fi
		done
}

# True if the step accepts the loss of files. Going back to older data must be possible whatever the newer image has written.
may_lose_files() {
	[ -n "$p_mounts$p_data" ]
}

# Print a refusal for the containers in $lost whose files would be lost.
explain_lost_files() {
	local container paths
	may_lose_files || lost_as data | while read -r container paths; do
		fact would-lose-files container="$container" list="$paths"
	done
}

# The same, and for those that an update would change in more than their image.
explain_losses() {
	local container settings env
	env=$(labelled environment_file | without_dir)
	explain_lost_files
	lost_as differs | while read -r container settings; do
		fact differs-from-files container="$container" list="$settings" env="${env:-.env}"
	done
	lost_as deleted | while read -r container settings; do
		fact deleted-files container="$container" list="$settings"
	done
	lost_as orphan | while read -r container _; do
		fact service-gone container="$container"
	done
}

# refuse_first LINES
refuse_first() {
	[ -z "$1" ] || refuse "${1%%"$newline"*}"
}

# show_lost 'WORD|...' CODE
show_lost() {
	local container list
	lost_as "$1" | while read -r container list; do
		fact "$2" container="$container" list="$list"
	done
}

# show_losses CODE: describe $lost. That fact says what becomes of a container's data.
show_losses() {
	show_lost differs settings-differ
	show_lost deleted files-come-back
	show_lost data "$1"
	show_lost 'startup|changed|state' startup-files
}

# save_path CONTAINER PATH FILE BYTES: Docker reads it, and root never unpacks it. Fail if the copy is not whole.
save_path() {
	{ docker cp "$1:$2" - 2>/dev/null && : >"$3.whole"; } | head -c "$4" >"$3" &&
		rm "$3.whole" 2>/dev/null && [ "$(wc -c <"$3")" -lt "$4" ]
}

# Keep a copy of what is in $lost. Only `mounts: change` says that the operator has seen to the rest.
save_losses() {
	local word container path archive bytes
	lost_as differs | while read -r container _; do
		docker container inspect "$container" >"$dir/$container.json"
		fact settings-saved container="$container" dir="$dir"
	done
	while read -r word container path; do
		case $word in
		data) bytes=$(df -Pk "$dir" | awk 'END { printf "%.0f", $4 * 512 }') ;; # half of what is free
		parent | startup | changed | state) bytes=$startup_copy_bytes ;;
		*) continue ;;
		esac
		archive=$(mktemp -d "$dir/lost.XXXXXX")/files.tar
		if ! save_path "$container" "$path" "$archive" "$bytes"; then
			rm "$archive"
			[ "$word" != data ] || [ -n "$p_mounts" ] ||
				refuse cannot-save container="$container" path="$path"
		elif [ "$word" = data ]; then
			fact file-saved path="$path" container="$container" archive="$archive"
		else
			# What a start has made of the former settings must not undo the new ones.
			! echo "$lost" | grep -Eq "^differs $container (variable|mount|config|command|entrypoint)" || word=former-$word
			echo "$word $archive $container $(fact_of "$container" '{{.Id}} {{.Image}}') $path" >>"${dir%/other.*}/startup"
		fi
	done <<-END
		$lost
	END
}

# note_paths CONTAINER...: for stop_writing, which compares them and the time.
note_paths() {
	local container
	for container; do
		docker diff "$container" >"$dir/diff.$container"
	done
}

# stop_writing CONTAINER...: stop them, and set $lost to what they have written since note_paths. Forget the saved files
# that they have removed, such as a sign that they are running.
stop_writing() {
	local list="${dir%/other.*}/startup" class archive container id image path
	docker stop "$@" >/dev/null
	[ ! -e "$list" ] || record "$list" "$(while read -r class archive container id image path; do
		if ! among "$*" "$container" || has_path "$container" "$path"; then
			echo "$class $archive $container $id $image $path"
		fi
	done <"$list")"
	lost=$(listing=written losses "$@")
}

# explain_old_copy CONTAINER PATH COPY 'MOUNT...': print a refusal if the copy lacks a file that the container has there, or
# has one that is older or of another size. What is in a mount below the path does not count. Each mount has a line.
explain_old_copy() {
	local file
	TZ=UTC find -H "$3" -type f -printf '%s %TF %.8TT %P\n' >"$dir/copied" 2>/dev/null || true
	file=$(docker cp "$1:$2" - 2>/dev/null | TZ=UTC tar --numeric-owner --full-time --quoting-style=literal -tvf - | top=$2 mounts=$4 awk '
		function name_after(fields,   name) {
			name = $0
			while (fields--)
				sub(/^ *[^ ]+/, "", name)
			return substr(name, 2)
		}
		BEGIN { n = split(ENVIRON["mounts"], mounts, "\n") }
		FILENAME != "-" { time[name_after(3)] = $2 " " $3; size[name_after(3)] = $1; next }
		/^-/ && !found {
			name = name_after(5)
			sub(/^[^\/]*\/?/, "", name)
			path = ENVIRON["top"] (name == "" ? "" : "/" name)
			for (i = 1; i <= n; i++)
				if (index(mounts[i], ENVIRON["top"] "/") == 1 && index(path "/", mounts[i] "/") == 1)
					next
			if (time[name] < $4 " " $5 || size[name] != $3)
				found = path
		}
		END { print found }' "$dir/copied" -)
	[ -z "$file" ] || fact copy-is-old container="$1" file="$file"
}

# The same for each new mount that takes the place of the data in $unsaved or $lost.
explain_old_copies() {
	local container path service mounts source target
	printf '%s\n' "${unsaved-}" "$lost" | grep '^data ' | while read -r _ container path; do
		service=$(echo "$container" | services_of)
		mounts=$(cat "$dir/old-mounts" "$dir/new-mounts" | grep "^$service$tab" | cut -f 3)
		# Of several mounts above a path, the deepest counts.
		grep "^$service$tab" "$dir/new-mounts" | not_in "$dir/old-mounts" | sort -rt "$tab" -k 3,3 | while IFS=$tab read -r _ source target _; do
			! among '- /dev/shm' "$source" || continue
			source=$(path_of "$source" | grep . || echo /nonexistent)
			if is_within "$path" "$target"; then
				explain_old_copy "$container" "$path" "$source${path#"$target"}" "$mounts"
				break
			elif is_within "$target" "$path"; then
				explain_old_copy "$container" "$target" "$source" "$mounts"
			fi
		done
	done
}

# Stop the containers in $leaving, and refuse if they write data as they end. keep_files has prepared that.
# shellcheck disable=SC2086 # a list of words
stop_leaving() {
	local lost
	[ -n "$leaving" ] || return 0
	[ -e "$dir/ran" ] || record "$dir/ran" "$(running_ids | grep -xF "$(docker container inspect -f '{{.Id}}' $leaving)")"
	stop_writing $leaving
	refuse_first "$(explain_lost_files)"
	[ -z "$p_mounts" ] || refuse_first "$(explain_old_copies)"
	save_losses
}

# save_newer_files CONTAINER...: not even a full disk may keep a rollback from going on.
save_newer_files() {
	local lost p_mounts=''
	losses "$@" 2>/dev/null | grep '^data ' | while read -r lost; do
		(save_losses 2>/dev/null) || fact not-saved file="${lost#data }"
	done
}
