#!/bin/sh
# The phases of checkout.yml; see opsdeck-step(5).

need_root
text_budget=600000

# Only a checkout that has a running project may be named, or a proposer could learn about any other.
need_checkout() {
	! is_barred "$object" || refuse checkout-barred
	[ "$(readlink -f "$object")" = "$object" ] || refuse no-checkout
	[ -n "$(running_projects 2>/dev/null)" ] || refuse no-checkout
	may_use_checkout "$object" || refuse "$distrust"
}

# ask COMMAND [ARGUMENT...]: print the answer of opsdeck-checkout, or refuse.
ask() {
	local said
	said=$(in_checkout "$object" "$@" 2>&1) || refuse git-failed why="$(fact git-says error="$(git_error "$said")")"
	[ -z "$said" ] || printf '%s\n' "$said"
}

# need_way FROM TO
need_way() {
	local found word path
	found=$(ask check "$1" "$2")
	read -r word path <<-END
		$found
	END
	case $word in
	'') ;;
	busy) refuse not-ready why="$(fact git-busy checkout="$object")" ;;
	detached) refuse not-ready why="$(fact git-detached checkout="$object")" ;;
	foreign) refuse foreign-commit ;;
	moved) refuse branch-moved ;;
	submodule) refuse submodule-changes path="$path" ;;
	filtered) refuse file-filtered path="$path" ;;
	changed) refuse file-in-the-way path="$path" ;;
	unwritable) refuse directory-unwritable path="$path" ;;
	owned) refuse file-of-another path="$path" ;;
	*) refuse name-unusual path="$path" ;;
	esac
}

# The state does not have the present commit, since earlier proposals of the same approval may still move it.
do_state() {
	among '?*' "$p_from" "$p_to" || refuse commits-missing
	need_checkout
	need_way "$p_from" "$p_to"
	if [ -d "$dir" ] && [ "$(ask head)" != "$p_from" ]; then
		refuse earlier-commits-missing
	fi
	[ "$(ask direction "$p_from" "$p_to")" = "$verb" ] || refuse wrong-direction
	echo "owner $(owner_of_checkout "$object")"
}

# access_of PATH: print "public" if every account could read the file, or "listed" if the boundary opens it. Fail otherwise.
access_of() {
	local there="$1"
	! is_barred "$1" || return
	until [ -e "$there" ]; do
		there=$(dirname "$there")
	done
	if as_nobody test -r "$there"; then
		echo public
	else
		may_read "$1" && echo listed
	fi
}

# encoded COMMIT PATH: print "=" and the file in base64, or "-" if there is none. Fail if it must stay on the host.
encoded() {
	local checkout="$object" object="$object/$2"
	if ! in_checkout "$checkout" text "$1" "$2" >"$scratch/text"; then
		[ ! -s "$scratch/text" ] && echo -
	elif [ "$(wc -c <"$scratch/text")" -lt "$text_budget" ] && ! is_sealed "$(name_content <"$scratch/text")"; then
		echo "=$(encode <"$scratch/text")"
	else
		false
	fi
}

# The server redacts the texts, and makes the diff. The files of Compose come first.
show_texts() {
	local path access old new count=0
	awk 'sub(/^link /, "") { sub(/ -> .*/, ""); is_link[$0] } sub(/^changed /, "") && !($0 in is_link) { print $0 !~ /[.]ya?ml$/, $0 }' "$scratch/described" |
		sort -s -k 1,1 | cut -d ' ' -f 2- >"$scratch/paths"
	head -n 100 "$scratch/paths" | while IFS= read -r path; do
		if ! access=$(access_of "$object/$path"); then
			fact text-closed file="$path"
		elif old=$(encoded "$p_from" "$path") && new=$(encoded "$p_to" "$path") && [ $((${#old} + ${#new})) -lt $text_budget ]; then
			text_budget=$((text_budget - ${#old} - ${#new}))
			printf 'text %s %s %s %s\n' "$access" "$old" "$new" "$path"
		else
			fact text-left-out file="$path"
		fi
	done
	count=$(wc -l <"$scratch/paths")
	[ "$count" -le 100 ] || fact more-files count=$((count - 100))
}

show_projects() {
	local word directory first rest
	while read -r word directory first rest; do
		directory=${directory##*/}
		case $word:$first in
		service:added) fact service-added project="$directory" service="$rest" ;;
		service:changed) fact service-changed project="$directory" service="$rest" ;;
		service:removed) fact service-removed project="$directory" service="$rest" ;;
		gains:*) fact new-right project="$directory" service="$first" right="$rest" ;;
		loses:*) fact lost-restraint project="$directory" service="$first" restraint="$rest" ;;
		mounts:*) fact mounted-file-changes container="$first" ;;
		builds:*) fact not-built project="$directory" service="$first" ;;
		unlisted:) fact env-files-unlisted project="$directory" ;;
		gone:) fact project-gone project="$directory" ;;
		unresolved:) fact project-unresolved project="$directory" ;;
		esac
	done
}

do_show() {
	open_scratch
	ask describe "$p_from" "$p_to" >"$scratch/described"
	if [ "$verb" = pull ]; then
		sed -n 's/^commit //p' "$scratch/described" | facts new-commit commit
		echo "revert reset $object from=$p_to to=$p_from"
	else
		sed -n 's/^commit //p' "$scratch/described" | facts dropped-commit commit
		echo "revert pull $object from=$p_to to=$p_from"
	fi
	sed -n 's/^link //p' "$scratch/described" | facts new-link link
	sed -En 's/^deleted ((.*\/)?[.]env[^/]*|.*[.]env)$/\1/p' "$scratch/described" | facts env-deleted file
	compare_commits "$p_from" "$p_to" >"$scratch/compared"
	show_projects <"$scratch/compared"
	show_texts
	fact whole-diff from="$(echo "$p_from" | cut -c -12)" to="$(echo "$p_to" | cut -c -12)"
	fact checkout-back
}

# For the check compose-commits: fetch, and print the lines of print_pending in opsdeck-checkout. Each line "commit ID" is followed by
# "subject TEXT" and by those of compare_commits, with only the images that the host lacks. One that cannot be taken counts as part of the next.
do_foresee() {
	local pending before id refusal='' word directory image
	open_scratch
	need_checkout
	pending=$(ask pending)
	printf '%s\n' "$pending" | grep -E '^(head|ahead|behind|history|dropped) ' || return 0
	! echo "$pending" | grep -q '^error ' || echo "error $(git_error "$(echo "$pending" | sed -n 's/^error //p')")"
	before=$(echo "$pending" | sed -n 's/^head //p')
	for id in $(echo "$pending" | sed -n 's/^commit //p'); do
		refusal=$(need_way "$before" "$id" 2>&1) || continue
		ask describe "$before" "$id" >"$scratch/described"
		compare_commits "$before" "$id" >"$scratch/compared"
		echo "commit $id"
		sed -n 's/^commit [^:]*: /subject /p' "$scratch/described" | tail -n 1
		while read -r word directory image; do
			case $word in
			image) docker image inspect -- "$image" >/dev/null 2>&1 || echo "$word $directory $image" ;;
			changed | gone | unresolved | mounts | drops) echo "$word $directory $image" ;;
			esac
		done <"$scratch/compared"
		before=$id
	done
	[ -z "$refusal" ] || printf '%s\n' "$refusal"
}

# content_id PATH: keep a copy as the file step does, and print its ID. Print nothing for what is no file of a usual size.
content_id() {
	local object="$1" content
	if [ -f "$1" ] && [ ! -h "$1" ] && [ "$(stat -c %s "$1")" -lt 1048576 ] && may_obey "$1"; then
		content=$(name_content <"$1")
		keep_copy "$content" limited <"$1"
		echo "$content"
	fi
}

# $dir/watched has "PATH:ID" for the changed files that the server could watch, so that their references can follow.
do_save() {
	local path
	ask describe "$p_from" "$p_to" >"$dir/described"
	sed -n 's/^changed //p' "$dir/described" | grep -v '[^A-Za-z0-9_./@+-]' | head -n 60 | while read -r path; do
		path=$object/$path
		if access_of "$path" >/dev/null || { ! is_barred "$path" && listed hash "$path"; }; then
			echo "$path:$(content_id "$path")"
		fi
	done >"$dir/watched"
}

print_result() {
	local path old new access
	while IFS=: read -r path old; do
		new=$(content_id "$path")
		access=$(access_of "$path") || access=closed
		if [ -n "$new" ]; then
			printf ' %s' "$path:$old:$(stat -c file:%a:%u:%g "$path"):$new:$access"
		elif is_absent "$path"; then
			printf ' %s' "$path:$old:absent"
		fi
	done <"$dir/watched"
}

do_apply() {
	need_checkout
	need_way "$p_from" "$p_to"
	[ "$(ask head)" = "$p_from" ] || refuse earlier-commits-missing
	true >"$dir/moving"
	sync "$dir/moving" "$dir"
	ask move "$p_from" "$p_to"
	sync -f "$object"
	fact checkout-at commit="$(echo "$p_to" | cut -c -7)"
	echo "result$(print_result)"
}

# Docker makes directories of root where a mounted file or directory is missing, and the owner could not put the files back.
remove_empty_directories() {
	local path
	sed -n 's/^changed //p' "$dir/described" | awk '{ print; while (sub("/[^/]*$", "")) print }' | sort -ru | while IFS= read -r path; do
		path=$object/$path
		[ ! -d "$path" ] || (enter_dir "${path%/*}" && rmdir "./${path##*/}") 2>/dev/null || true
	done
}

do_undo() {
	local job="${dir%/*}" suffix said status=0
	[ -e "$dir/moving" ] || return 0
	may_use_checkout "$object" || refuse "$distrust"
	remove_empty_directories
	suffix=.before-rollback.${job##*/}
	said=$(in_checkout "$object" undo "$p_from" "$p_to" "$suffix" 2>&1) || status=$?
	[ $status != 3 ] || refuse moved-since commit="$p_from"
	[ $status = 0 ] || refuse git-failed why="$(fact git-says error="$(git_error "$said")")"
	printf '%s\n' "$said" | while IFS= read -r path; do
		[ -z "$path" ] || fact set-aside file="$path" suffix="$suffix"
	done
	fact checkout-at commit="$(echo "$p_from" | cut -c -7)"
}
