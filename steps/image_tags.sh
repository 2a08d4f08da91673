#!/bin/sh
# Changes the tags of an update where they are written, and commits that; for image_updates.sh. A NAME is the path of a
# file, without the project's directory if it is in there.
#
#   $dir/edited            the NAMEs of the files that the step has begun to edit
#   $dir/old.N, new.N      such a file before and after; see saved_as
#   $dir/commits           "NAME TOP" for the files that are to be committed
#   $dir/values            "VARIABLE OLD NEW" for the variables that have changed

path_named() {
	case $1 in
	/*) echo "$1" ;;
	*) echo "$object/$1" ;;
	esac
}

# saved_as old|new|found NAME
saved_as() {
	echo "$dir/$1.$(echo "$2" | tr / %)"
}

# ask_for_edits OLD NEW...: print the lines of print_tag_edits in opsdeck-images. Call may_use first.
ask_for_edits() {
	{
		printf '%s\n' "$compose_files" | sed 's/^/file /'
		containers | awk '$3 == "running" { print "runs", $4 }'
		echo "project $p_project"
	} | "$lib/opsdeck-images" edits "$object" "$(labelled environment_file | paste -sd ,)" "$@" || refuse tags-unknown
}

# Turn these lines in $edits into "NAME OFFSET OLD NEW [VARIABLE]" for each setting that changes, or refuse. The texts are for `printf %b`.
parse_edits() {
	local word detail
	read -r word word detail <<-END
		$(printf '%s\n' "$edits" | grep '^fixed ')
	END
	case $word in
	unwritten) refuse tag-not-found image="$detail" ;;
	split) refuse tag-in-pieces image="$detail" ;;
	sibling) refuse tag-moves-another image="$detail" ;;
	shared) refuse tag-shared project="$detail" ;;
	reused) refuse tag-variable-reused variable="$detail" ;;
	esac
	edits=$(printf '%s\n' "$edits" | top="$object/" awk 'sub(/^edit /, "") { print index($0, ENVIRON["top"]) == 1 ? substr($0, length(ENVIRON["top"]) + 1) : $0 }')
	! printf '%s\n' "$edits" | awk 'NF && ($1 ~ /[^A-Za-z0-9_.\/@+-]/ || $2 !~ /^[0-9]+$/)' | grep -q . || refuse tag-file-unusual
}

edited_files() {
	printf '%s\n' "$edits" | cut -d ' ' -f 1 | sort -u
}

# need_editable NAME: no ordinary account can change a file that passes, or the way to it.
need_editable() {
	local file
	file=$(path_named "$1")
	refuse_barred "$file"
	may_obey "$file" || refuse "$distrust"
	[ "$(stat -c '%F %h' "$file")" = 'regular file 1' ] || refuse file-not-plain file="$1"
}

# git_status NAME...: print "STATUS NAME TOP" for the files that are in a checkout; see print_status in opsdeck-checkout.
# Among many containers it takes seconds to test a checkout, so that is not repeated for each file.
git_status() {
	local name file top status usable=''
	for name; do
		file=$(path_named "$name") status=distrusted
		top=$(checkout_of "$file") || continue
		if [ "$top" = "$usable" ] || may_use_checkout "$top"; then
			usable=$top
			status=$(in_checkout "$top" status "${file#"$top"/}" 2>/dev/null) || status=unreadable
		fi
		! among 'commit busy detached changed behind distrusted unreadable' "$status" || echo "$status $name $top"
	done
}

# Set $edits for the step, whose param `in` must name their files.
# shellcheck disable=SC2046 # a list of words
need_edits() {
	local name
	edits=''
	[ -n "$(image_changes | awk '$1 != $2')" ] || return 0
	edits=$(ask_for_edits $(image_changes | cut -d ' ' -f 1,2)) || exit
	parse_edits
	for name in $(edited_files); do
		echo "$p_in" | tr , '\n' | grep -qxF -- "$name" || refuse file-not-named file="$name"
		need_editable "$name"
	done
}

edits_state() {
	need_edits
	# A checkout that is behind gets no offer, but a revert cannot wait. Its edit would be in the way of the remote's commits.
	# shellcheck disable=SC2046 # a list of words
	git_status $(edited_files) | sed 's/^behind /commit /; s/^/git /'
}

show_commits() {
	local status name top
	old git | while read -r status name top; do
		case $status in
		commit) if [ -n "$p_push" ]; then fact tag-pushed file="$name" checkout="$top"; else fact tag-committed file="$name" checkout="$top"; fi ;;
		busy) fact stays-uncommitted file="$name" why="$(fact git-busy checkout="$top")" ;;
		detached) fact stays-uncommitted file="$name" why="$(fact git-detached checkout="$top")" ;;
		changed) fact stays-uncommitted file="$name" why="$(fact git-changed)" ;;
		distrusted) may_use_checkout "$top" || fact stays-uncommitted file="$name" why="$distrust" ;;
		unreadable) fact stays-uncommitted file="$name" why="$(fact git-unreadable checkout="$top")" ;;
		esac
	done
}

# foresee_edits IMAGE 'NAME...': print "in IMAGE NAME" for the files in which $edits change its tag, or refuse. Print
# "current TOP" for a checkout that is not behind. The named files and checkouts have passed for another image.
foresee_edits() {
	local name file top
	[ -n "$edits" ] || return 0
	parse_edits
	for name in $(edited_files); do
		if among "$2" "$name"; then
			echo "in $1 $name"
			continue
		fi
		need_editable "$name"
		file=$(path_named "$name")
		if head -c 1024 "$file" | grep -Eiq '#.*(ansible.managed|(managed|generated) by|auto-?generated|automatically generated|will be overwritten)'; then
			refuse tag-file-generated file="$name"
		fi
		# A commit would make the branches diverge.
		if top=$(checkout_of "$file") && ! among "$2" "$top"; then
			case $(git_status "$name") in
			behind*) refuse take-commits-first checkout="$top" ;;
			commit*) echo "current $top" ;;
			esac
		fi
		echo "in $1 $name"
	done
}

# ---- applying

# put_file NAME SOURCE: replace the file by a rename, and keep its owner, mode and ACL.
put_file() (
	file=$(path_named "$1")
	may_obey "$file" || refuse "$distrust"
	staged=${file%/*}/.opsdeck-new.${file##*/}
	umask 077
	rm -f "$staged"
	cp -a "$2" "$staged"
	sync "$staged"
	mv -T "$staged" "$file"
	sync "${file%/*}/"
)

# keep_content NAME SOURCE: keep a copy as the file step does, and print its content ID.
keep_content() {
	local object="$object" content
	object=$(path_named "$1")
	content=$(name_content <"$2")
	keep_copy "$content" <"$2"
	echo "$content"
}

edit_file() {
	local saved name offset was is old new
	saved=$(saved_as old "$1")
	cp -a "$(path_named "$1")" "$saved"
	cp -a "$saved" "$dir/edit"
	printf '%s\n' "$edits" | while read -r name offset was is _; do
		[ "$name" = "$1" ] || continue
		cp "$dir/edit" "$dir/unedited"
		{ head -c "$offset" "$dir/unedited" && printf %b "$is" && tail -c +$((offset + $(printf %b "$was" | wc -c) + 1)) "$dir/unedited"; } >"$dir/edit"
		printf ' setting:%s:%s:%s' "$1" "$was" "$is" >>"$dir/result"
	done
	rm "$dir/unedited"
	old=$(keep_content "$1" "$saved")
	new=$(keep_content "$1" "$dir/edit")
	if is_sealed "$old"; then
		true >"$var/sealed/$new"
	fi
	mv "$dir/edit" "$(saved_as new "$1")"
	echo "$1" >>"$dir/edited"
	sync "$saved" "$(saved_as new "$1")" "$dir/edited" "$var/sealed" "$dir"
	put_file "$1" "$(saved_as new "$1")"
	# Only tags have changed, so the new copy has all the secrets of the old one.
	release_copy "$old"
	printf ' edited:%s:%s:%s' "$1" "$old" "$new" >>"$dir/result"
}

# effective_config CHANGES: print the last output of `compose config` with these changes to the images of its services.
# The extensions have no effect, and an env_file may pass on the variable of a tag. This tests the edits, and so cannot use them.
effective_config() {
	changes=$1 variables=" $(cut -d ' ' -f 1 "$dir/values" | sed 's/$/:/' | xargs) " awk '
		BEGIN { for (i = split(ENVIRON["changes"], words); i > 0; i -= 3) new[words[i - 2]] = words[i - 1] }
		/^[^ ]/ { section = $1 }
		/^    [^ ]/ { key = $1 }
		section == "services:" && /^    image: / { $2 = ($2 in new) ? new[$2] : $2 }
		section !~ /^x-/ && !(key == "environment:" && index(ENVIRON["variables"], " " $1 " "))' "$view.out"
}

# edit_files 'SERVICE...': Compose must then see the new names of the images, and no other change.
# shellcheck disable=SC2086,SC2046 # lists of words
edit_files() {
	local name was is variable expected
	[ -n "$edits" ] || return 0
	printf '%s\n' "$edits" | while read -r _ _ was is variable; do
		[ -z "$variable" ] || printf '%b\n' "$was" "$is" | sed -E "s/^[^=:]*[=:] *[\"']?//" | xargs echo "$variable"
	done >"$dir/values"
	old git | sed -n 's/^commit //p' >"$dir/commits"
	compose config $1 >/dev/null
	expected=$(effective_config "$(image_changes)" | sum)
	for name in $(edited_files); do
		edit_file "$name"
	done
	# The view still has the files that were replaced.
	need_trusted_files
	compose config $1 >/dev/null
	[ "$(effective_config '' | sum)" = "$expected" ] || refuse tag-used-elsewhere
	[ ! -s "$dir/values" ] || "$lib/opsdeck-images" tag-values $(awk '{ print $1 "=" $2, $1 "=" $3 }' "$dir/values")
}

undo_edits() {
	local name file
	[ -e "$dir/edited" ] || return 0
	while read -r name; do
		file=$(path_named "$name")
		if cmp -s "$file" "$(saved_as old "$name")"; then
			continue
		elif may_obey "$file" && ! cmp -s "$file" "$(saved_as new "$name")" && cp -a "$file" "$(saved_as found "$name")"; then
			fact file-changed-again file="$name" copy="$(saved_as found "$name")"
		fi
		put_file "$name" "$(saved_as old "$name")"
		fact old-tags-back file="$name"
	done <"$dir/edited"
}

# ---- committing

commit_subject() {
	image_changes | awk -v project="${object##*/}" '
		function tag(name) { sub(/@.*/, "", name); return match(name, /:[^:\/]*$/) ? substr(name, RSTART + 1) : "latest" }
		function version(name) { return tag(name) (tag($1) == tag($2) ? "@" substr(name, length(name) - 63, 12) : "") }
		$1 != $2 {
			name = $1
			sub(/@.*/, "", name); sub(/.*\//, "", name); sub(/:.*/, "", name)
			text = text (text ? ", " : project ": ") name " " version($1) " to " version($2)
		}
		END { print text }'
}

push_commit() {
	local said status=0
	said=$(in_checkout "$1" push 2>&1) || status=$?
	case $status in
	0) fact pushed ;;
	3) refuse not-pushed why="$(fact git-other-commits)" ;;
	4) refuse not-pushed why="$(fact git-no-upstream)" ;;
	*) refuse not-pushed why="$(fact git-says error="$(git_error "$said")")" ;;
	esac
}

# commit_edits TOP: commit the files that had no other changes at the review, and have none now.
commit_edits() {
	local top="$1" job="${dir%/*}" name checkout file said
	shift
	while read -r name checkout; do
		[ "$checkout" = "$top" ] || continue
		file=$(path_named "$name")
		cmp -s "$file" "$(saved_as new "$name")" || refuse not-committed why="$(fact git-changed)"
		set -- "$@" "${file#"$top"/}"
	done <"$dir/commits"
	may_use_checkout "$top" || refuse not-committed why="$distrust"
	job=${job##*/}
	said=$(in_checkout "$top" commit "$(commit_subject)" "$(echo "$job" | cut -d - -f 1,2)" "$@" 2>&1) ||
		refuse not-committed why="$(fact git-says error="$(git_error "$said")")"
	fact committed files="$*" commit="${said##*"$newline"}" checkout="$top"
	[ -z "$p_push" ] || push_commit "$top"
}
