#!/bin/sh
# shellcheck disable=SC3043,SC3067 # dash and BusyBox ash have local and -O
# embed: verbatim
# opsdeck-checkout TOP COMMAND [ARGUMENT...]: work in the git checkout that has a Compose project. The steps run it as the
# checkout's owner; see steps/checkouts.sh.
#
# Git runs whatever the settings of a checkout name: hooks, filters, monitors and more with each release. So it gets a
# directory of ours as the common part of the repository, with the real objects and refs, and only the settings below.
set -efu
cd "$1"
command=$2
shift 2

storage='core[.](repositoryformatversion|filemode|symlinks|ignorecase|autocrlf|eol|sharedrepository|sparsecheckout)|extensions[.](objectformat|refstorage)'
network='core[.]sshcommand|(credential|http|url)[.].*|remote[.].*[.](url|pushurl|fetch)|branch[.].*[.](remote|merge)'
trailer='Made-by: opsdeck'

open_repository() {
	local common name key value
	real_home=$HOME
	GIT_DIR=$(git rev-parse --absolute-git-dir)
	common=$(cd "$(git rev-parse --git-common-dir)" && pwd)
	tmp=$(mktemp -d)
	trap 'rm -rf "$tmp"' EXIT
	trap 'exit 143' HUP INT TERM
	for name in objects refs packed-refs reftable shallow logs info; do
		ln -s "$common/$name" "$tmp/$name"
	done
	printf '[%s]\n%s\n' core hooksPath=/dev/null core quotePath=false gc auto=0 maintenance auto=false diff ignoreSubmodules=all \
		diff renames=false fetch recurseSubmodules=no user name=opsdeck user email=opsdeck@localhost >"$tmp/config"
	git config --get-regexp "^($storage|$network|user[.](name|email))\$" | while read -r key value; do
		git config --file "$tmp/config" --add -- "$key" "$value"
	done
	export GIT_DIR GIT_COMMON_DIR="$tmp" GIT_WORK_TREE="$PWD" HOME="$tmp" GIT_CONFIG_NOSYSTEM=1 GIT_CONFIG_GLOBAL=/dev/null GIT_LITERAL_PATHSPECS=1
	branch=$(git symbolic-ref -q --short HEAD) || true
	upstream=$(git rev-parse -q --verify '@{upstream}' 2>/dev/null) || true
}

# with_remote fetch|push OPTION REFSPEC: only these need the owner's keys and passwords. The refspec is followed by the remote's branch.
with_remote() {
	HOME=$real_home GIT_TERMINAL_PROMPT=0 GIT_ALLOW_PROTOCOL=file:git:http:https:ssh \
		GIT_SSH_COMMAND="$(git config core.sshCommand || echo ssh) -o BatchMode=yes" \
		timeout 60 git "$1" -q "$2" -- "$(git config "branch.$branch.remote")" "$3$(git config "branch.$branch.merge")"
}

is_ancestor() {
	git merge-base --is-ancestor "$1" "$2"
}

# Print the IDs that git could give to what the work tree has there. No filter is run, so a file that needs one has other IDs.
ids_in_tree() {
	if [ -h "$1" ]; then
		readlink -n -- "$1" | git hash-object --stdin
	elif [ -f "$1" ]; then
		git hash-object -- "$1" 2>/dev/null && git hash-object --no-filters -- "$1"
	elif [ -e "$1" ]; then
		echo other
	fi
}

blob_in() {
	git rev-parse -q --verify "$1:$2" | while read -r id; do [ "$(git cat-file -t "$id")" != blob ] || echo "$id"; done
}

# is_committed PATH: true if the index and the work tree have nothing there that the last commit lacks.
is_committed() {
	local blob
	blob=$(blob_in HEAD "$1")
	if [ -d "$1" ] && [ ! -h "$1" ]; then
		[ -z "$blob$(git ls-files -o -- "$1")" ] && [ -n "$(git ls-files -- "$1")" ]
	elif [ "$(blob_in :0 "$1")" != "$blob" ]; then
		false
	elif [ -z "$(ids_in_tree "$1")" ]; then
		# A sparse checkout leaves files out.
		[ -z "$blob" ] || git ls-files -t -- "$1" | grep -q ^S
	else
		[ -n "$blob" ] && ids_in_tree "$1" | grep -qx "$blob"
	fi
}

# uncommitted PATH...: print those that are untracked, ignored or changed.
uncommitted() {
	local path
	for path; do
		is_committed "$path" || printf '%s\n' "$path"
	done
}

# Print why the branch cannot get a new commit, or nothing.
find_obstacle() {
	if [ -n "$(cd "$GIT_DIR" && ls -d MERGE_HEAD CHERRY_PICK_HEAD REVERT_HEAD rebase-merge rebase-apply 2>/dev/null)" ]; then
		echo busy
	elif [ -z "$branch" ]; then
		echo detached
	fi
}

# status FILE: print what becomes of an edit: "commit", "untracked", or why it stays uncommitted.
print_status() {
	if ! git rev-parse -q --verify "HEAD:$1" >/dev/null; then
		echo untracked
	elif find_obstacle | grep .; then
		return
	elif ! is_committed "$1"; then
		echo changed
	elif [ -n "$upstream" ] && ! is_ancestor "$upstream" HEAD && { is_ancestor HEAD "$upstream" || pending_merge >/dev/null; }; then
		echo behind
	else
		echo commit
	fi
}

# commit SUBJECT JOB FILE...: other staged work stays staged.
commit() {
	local subject="$1" job="$2"
	shift 2
	# With nothing to commit, git would ask the submodules for their status.
	[ -z "$(uncommitted "$@")" ] || GIT_AUTHOR_NAME=opsdeck git commit -q --only -m "$subject" -m "$(printf '%s\n' "Proposal: $job" "$trailer")" -- "$@"
	git rev-parse --short HEAD
}

# The owner's own commits may not be meant for others yet. The status is 3 if one is in the way, and 4 without an upstream.
push() {
	[ -n "$upstream" ] || exit 4
	[ -z "$(git rev-list --invert-grep --grep "^$trailer\$" "$upstream..HEAD")" ] && [ "$(count_dropped)" = 0 ] || exit 3
	# One that was amended keeps its author's time.
	git log --format='%at %ct' "$upstream..HEAD" | awk '$1 != $2 { exit 1 }' || exit 3
	with_remote push --no-follow-tags HEAD: || exit 1
}

# ---- the commits of the remote

# count_unshared COMMIT...: print how many commits of the branch none of these has. With wrong dates in the history,
# rev-list alone also counts shared ones.
count_unshared() {
	# shellcheck disable=SC2046 # a list of words
	git rev-list --count HEAD --not "$@" $(git merge-base --all HEAD "$@") --
}

# True if a fetch with --depth has cut the history between the branch and its remote.
is_cut() {
	[ -s "$tmp/shallow" ] && ! git merge-base HEAD "$upstream" >/dev/null
}

# Print how many commits of the branch the remote once had, and has lost by a forced push. The oldest tip is no entry of the log.
# shellcheck disable=SC2086 # a list of words
count_dropped() {
	local ref tips
	ref=$(git rev-parse --symbolic-full-name '@{upstream}')
	tips=$(git rev-list -g "$ref" --)
	tips="$tips $(git rev-parse -q --verify "$ref@{$(echo $tips | wc -w)}^{commit}" 2>/dev/null || true)"
	echo $(($(count_unshared "$upstream") - $(count_unshared "$upstream" $tips)))
}

# merged_tree OURS THEIRS: git before 2.38 lacks this command, and can only merge changes of different files.
merged_tree() {
	local status=0 index="$tmp/merged"
	git -c merge.renames=true merge-tree --write-tree "$1" "$2" || status=$?
	[ $status -gt 1 ] || return $status
	rm -f "$index"
	GIT_INDEX_FILE=$index git read-tree -im --aggressive "$(git merge-base "$1" "$2")" "$1" "$2" && GIT_INDEX_FILE=$index git write-tree
}

# merge_of OURS THEIRS: print the commit that merges them, or fail if they conflict. It has the same ID each time, and is on no branch.
merge_of() {
	local tree date
	tree=$(merged_tree "$1" "$2" 2>/dev/null) && date=$(git log -1 --format='%ct +0000' "$2") &&
		GIT_AUTHOR_NAME=opsdeck GIT_AUTHOR_DATE=$date GIT_COMMITTER_DATE=$date \
			git commit-tree -p "$1" -p "$2" -m "Merge: $(git log -1 --format=%s "$2")" -m "$trailer" "$tree"
}

# Print the merge of the branch and its remote, if both have new commits. It must not keep what the remote has dropped.
pending_merge() {
	! is_ancestor HEAD "$upstream" && ! is_ancestor "$upstream" HEAD && [ "$(count_dropped)" = 0 ] && merge_of HEAD "$upstream"
}

# adds_remote OURS MERGE: true if the merge has nothing but our commit and one of the remote.
adds_remote() {
	is_ancestor "$2^2" "$upstream" && [ "$(merge_of "$1" "$2^2")" = "$2" ]
}

# is_known_way FROM TO: true if only commits of the remote lie between them, so that going back loses nothing.
is_known_way() {
	{ is_ancestor "$1" "$upstream" && is_ancestor "$2" "$upstream"; } || adds_remote "$1" "$2" || adds_remote "$2" "$1"
}

# Print "FIELD VALUE" about the branch, and "commit ID" for the last commits that it can be fast-forwarded to, the oldest first.
# If it has commits of its own, as after an update that was not pushed, that is their merge with the remote's.
print_pending() {
	local said id
	[ -n "$upstream" ] || return 0
	said=$(with_remote fetch --no-tags '' 2>&1) || printf '%s\n' "${said:-timeout}" | sed 's/^/error /'
	upstream=$(git rev-parse '@{upstream}')
	echo "head $(git rev-parse HEAD)"
	if is_cut; then
		printf '%s\n' "behind $(git rev-list --count "$upstream")" 'history cut'
		return
	fi
	printf '%s\n' "ahead $(count_unshared "$upstream")" "behind $(git rev-list --count "HEAD..$upstream")"
	count_dropped | sed -n 's/^[1-9]/dropped &/p'
	for id in $(git rev-list --first-parent --reverse -n 10 "HEAD..$upstream"); do
		! is_ancestor HEAD "$id" || echo "commit $id"
	done
	if id=$(pending_merge); then
		echo "commit $id"
	fi
}

changed_paths() {
	git diff-tree -r --name-only "$1" "$2"
}

# is_in_the_way PATH: true if the work tree has other changes there, or git could only do a part of its work.
is_in_the_way() {
	local parent="./$1"
	is_committed "$1" || return 0
	until parent=${parent%/*} && { [ -e "$parent" ] || [ -h "$parent" ]; }; do :; done
	{ [ -h "$parent" ] || [ ! -d "$parent" ]; } && ! is_committed "${parent#./}"
}

# is_foreign PATH: true if a new file of ours would take rights from its owner or its group.
is_foreign() {
	local mode owner group
	if [ "$(id -u)" = 0 ] || [ -h "$1" ] || [ ! -f "$1" ]; then
		return 1
	fi
	read -r mode owner group <<-END
		$(stat -c '%A %u %g' -- "$1")
	END
	[ "$owner" = 0 ] || [ "$owner" = "$(id -u)" ] || return 0
	[ "$(echo "$mode" | cut -c 5-7)" != "$(echo "$mode" | cut -c 8-)" ] && ! id -G | tr ' ' '\n' | grep -qx "$group"
}

is_writable() {
	local parent="./$1"
	until parent=${parent%/*} && [ -d "$parent" ]; do :; done
	[ -w "$parent" ]
}

# check FROM TO: print "WORD [PATH]" if the branch cannot go from the one commit to the other. It may still be before the first.
check() {
	local path
	if find_obstacle | grep .; then
		return
	elif [ -z "$upstream" ] || ! is_known_way "$1" "$2" 2>/dev/null; then
		echo foreign
	elif ! is_ancestor HEAD "$1" || { ! is_ancestor "$1" "$2" && ! is_ancestor "$2" "$1"; }; then
		echo moved
	else
		git diff-tree -r --ignore-submodules=none "$1" "$2" | awk -F '\t' '$2 ~ /^"/ { print "unusual", $2 } $1 ~ /^:(...... )?160000/ { print "submodule", $2 }'
		GIT_INDEX_FILE=$tmp/index git read-tree "$2"
		changed_paths "$1" "$2" | GIT_INDEX_FILE=$tmp/index git check-attr --stdin --cached filter | sed -n '/: \(unspecified\|unset\)$/!s/^\(.*\): filter: .*/filtered \1/p'
		changed_paths "$1" "$2" | while IFS= read -r path; do
			if is_in_the_way "$path"; then
				printf 'changed %s\n' "$path"
			elif ! is_writable "$path"; then
				printf 'unwritable %s\n' "$path"
			elif is_foreign "$path"; then
				printf 'owned %s\n' "$path"
			fi
		done
	fi
}

# describe FROM TO: print "commit AUTHOR: SUBJECT", "link PATH -> TARGET", "deleted PATH" and "changed PATH".
describe() {
	local path
	git log --reverse -n 50 --format='commit %h %<(40,trunc)%an: %<(200,trunc)%s' --abbrev=7 "$1...$2" -- | sed 's/  *:/:/; s/ *$//'
	git diff-tree -r "$1" "$2" | awk -F '\t' '$1 ~ /^:...... 120000/ { print $2 }' | while IFS= read -r path; do
		printf 'link %s -> %s\n' "$path" "$(git cat-file blob "$2:$path" | head -c 300 | tr '\n' '?')"
	done
	git diff-tree -r --name-only --diff-filter=D "$1" "$2" | sed 's/^/deleted /'
	changed_paths "$1" "$2" | sed 's/^/changed /'
}

# text COMMIT PATH: print the file, or fail if the commit has none.
text() {
	git cat-file blob "$1:$2" 2>/dev/null
}

# unpack COMMIT DIRECTORY: the files that are there already stay. `git archive` would let the commit's attributes hide files.
unpack() {
	local path
	export GIT_INDEX_FILE="$tmp/index"
	git read-tree "$1"
	git ls-files | while IFS= read -r path; do
		[ -e "$2/$path" ] || [ -h "$2/$path" ] || printf '%s\n' "$path"
	done | git checkout-index --stdin --prefix="$2/"
}

# save_modes FROM TO: write "MODE OWNER PATH" for the files that a move replaces, under their old and their new names. Git would make
# them with the usual mode.
save_modes() {
	local old new
	git diff-tree -r -M --name-status --diff-filter=MDR "$1" "$2" | while IFS=$(printf '\t') read -r _ old new; do
		if [ -f "$old" ] && [ ! -h "$old" ]; then
			printf '%s ./%s\n' "$(stat -c '%a %u:%g' -- "$old")" "$old" "$(stat -c '%a %u:%g' -- "$old")" "${new:-$old}"
		fi
	done | uniq >"$GIT_DIR/opsdeck-modes"
}

# If git has changed whether a file is a program, that holds for all who may read it.
restore_modes() {
	local mode owner path
	[ -e "$GIT_DIR/opsdeck-modes" ] || return 0
	while read -r mode owner path; do
		if [ -h "$path" ] || [ ! -f "$path" ] || [ ! -O "$path" ]; then
			continue
		elif [ ! -x "$path" ]; then
			mode=$((0$mode & 0666))
		elif [ $((0$mode & 0100)) = 0 ]; then
			mode=$((0$mode & 0666 | (0$mode & 0444) >> 2))
		else
			mode=$((0$mode & 0777))
		fi
		chown "$owner" "$path" 2>/dev/null || chgrp "${owner#*:}" "$path" 2>/dev/null || true
		chmod "$(printf %o "$mode")" "$path"
	done <"$GIT_DIR/opsdeck-modes"
}

# move FROM TO: call check first.
move() {
	[ "$(git rev-parse HEAD)" = "$1" ] || exit 3
	save_modes "$1" "$2"
	git update-index -q --refresh >/dev/null || true
	if is_ancestor "$1" "$2"; then
		git merge -q --ff-only --no-overwrite-ignore "$2"
	else
		# `git reset --keep` would drop what is staged.
		git read-tree -m -u "$1" "$2"
		git update-ref -m 'opsdeck: reset' HEAD "$2" "$1"
	fi
	restore_modes
}

# undo FROM TO SUFFIX: take back a move, or any part of it. Print the paths that had changed again, and now have this suffix.
# The status is 3 if the branch has moved on.
undo() {
	local head path
	head=$(git rev-parse HEAD)
	[ "$head" = "$1" ] || [ "$head" = "$2" ] || exit 3
	changed_paths "$1" "$2" >"$tmp/paths"
	while IFS= read -r path; do
		# A container may have put a link in place of a directory.
		if [ "${path%/*}" != "$path" ] && [ "$(readlink -f -- "${path%/*}")" != "$(pwd -P)/${path%/*}" ]; then
			continue
		elif [ -h "$path" ] || ids_in_tree "$path" | grep -qxF -e "$(blob_in "$1" "$path")" -e "$(blob_in "$2" "$path")"; then
			rm -- "$path"
			[ "${path%/*}" = "$path" ] || [ -n "$(git ls-tree "$1" -- "${path%/*}/")" ] || rmdir -p -- "${path%/*}" 2>/dev/null || true
		elif [ -f "$path" ] || { [ -d "$path" ] && [ -n "$(blob_in "$1" "$path")" ] && [ -n "$(git ls-files -o -- "$path")" ]; }; then
			mv -T -- "$path" "$path$3"
			printf '%s\n' "$path"
		fi
	done <"$tmp/paths"
	if [ -s "$tmp/paths" ]; then
		git reset -q "$1" --pathspec-from-file="$tmp/paths"
		git diff-tree -r --name-only --diff-filter=a "$1" "$2" | git checkout-index -fu --stdin
	fi
	git update-ref -m 'opsdeck: undo' HEAD "$1" "$head"
	restore_modes
}

open_repository
case $command in
status | pending) "print_$command" "$@" ;;
head) git rev-parse HEAD ;;
direction) if is_ancestor "$1" "$2"; then echo pull; else echo reset; fi ;;
commit | push | uncommitted | check | describe | text | unpack | move | undo) "$command" "$@" ;;
*) exit 2 ;;
esac
