#!/bin/sh
# shellcheck disable=SC3043 # dash and BusyBox ash have local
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

# Print the blobs of a file in the index and in the work tree. A filter makes them differ, since none is run.
blobs_of() {
	git rev-parse -q --verify ":0:$1" || true
	if [ -h "$1" ]; then
		readlink -n -- "$1" | git hash-object --stdin
	elif [ -e "$1" ]; then
		git hash-object -- "$1"
	fi
}

# is_as_in COMMIT FILE: true if the index and the work tree have the file as that commit has it, or all lack it.
is_as_in() {
	[ "$(blobs_of "$2")" = "$(git rev-parse -q --verify "$1:$2" | sed p)" ]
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
	elif ! is_as_in HEAD "$1"; then
		echo changed
	elif [ -n "$upstream" ] && ! is_ancestor "$upstream" HEAD && is_ancestor HEAD "$upstream"; then
		echo behind
	else
		echo commit
	fi
}

# commit SUBJECT JOB FILE...: other staged work stays staged.
commit() {
	local subject="$1" job="$2"
	shift 2
	GIT_AUTHOR_NAME=opsdeck git commit -q --only -m "$subject" -m "$(printf '%s\n' "Proposal: $job" "$trailer")" -- "$@"
	git rev-parse --short HEAD
}

# The owner's own commits may not be meant for others yet. The status is 3 if one is in the way, and 4 without an upstream.
push() {
	[ -n "$upstream" ] || exit 4
	[ -z "$(git rev-list --invert-grep --grep "^$trailer\$" "$upstream..HEAD")" ] || exit 3
	with_remote push --no-follow-tags HEAD: || exit 1
}

# ---- the commits of the remote

# Print "FIELD VALUE" about the branch, and "commit ID" for the last commits that it can be fast-forwarded to, the oldest first.
print_pending() {
	local said id
	[ -n "$upstream" ] || return 0
	said=$(with_remote fetch --no-tags '' 2>&1) || printf '%s\n' "${said:-timeout}" | sed 's/^/error /'
	upstream=$(git rev-parse '@{upstream}')
	printf '%s\n' "head $(git rev-parse HEAD)" "ahead $(git rev-list --count "$upstream..HEAD")" "behind $(git rev-list --count "HEAD..$upstream")"
	for id in $(git rev-list --first-parent --reverse -n 10 "HEAD..$upstream"); do
		! is_ancestor HEAD "$id" || echo "commit $id"
	done
}

changed_paths() {
	git diff-tree -r --name-only "$1" "$2"
}

# is_in_the_way PATH: true if the work tree has other changes there, or git could only do a part of its work.
is_in_the_way() {
	local parent="./$1"
	[ ! -d "$1" ] || [ -h "$1" ] || return 0
	is_as_in HEAD "$1" || return 0
	until parent=${parent%/*} && { [ -e "$parent" ] || [ -h "$parent" ]; }; do :; done
	[ -h "$parent" ] || [ ! -d "$parent" ]
}

is_writable() {
	local parent="./$1"
	until parent=${parent%/*} && [ -e "$parent" ]; do :; done
	[ -w "$parent" ]
}

# check FROM TO: print "WORD [PATH]" if the branch cannot go from the one commit to the other. It may still be before the first.
# Both must be the remote's, so that going back loses nothing.
check() {
	local path
	if find_obstacle | grep .; then
		return
	elif [ -z "$upstream" ] || ! is_ancestor "$1" "$upstream" 2>/dev/null || ! is_ancestor "$2" "$upstream" 2>/dev/null; then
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
			fi
		done
	fi
}

# describe FROM TO: print "commit AUTHOR: SUBJECT", "link PATH -> TARGET" and "changed PATH".
describe() {
	local path
	git log --reverse -n 50 --format='commit %h %<(40,trunc)%an: %<(200,trunc)%s' --abbrev=7 "$1...$2" -- | sed 's/  *:/:/; s/ *$//'
	git diff-tree -r "$1" "$2" | awk -F '\t' '$1 ~ /^:...... 120000/ { print $2 }' | while IFS= read -r path; do
		printf 'link %s -> %s\n' "$path" "$(git cat-file blob "$2:$path" | head -c 300 | tr '\n' '?')"
	done
	changed_paths "$1" "$2" | sed 's/^/changed /'
}

# text COMMIT PATH: print the file, or fail if the commit has none.
text() {
	git cat-file blob "$1:$2" 2>/dev/null
}

# unpack COMMIT DIRECTORY: `git archive` would let the commit's attributes hide files.
unpack() {
	export GIT_INDEX_FILE="$tmp/index"
	git read-tree "$1"
	git checkout-index -af --prefix="$2/"
}

# Print "MODE OWNER PATH" for the files that a move replaces. Git would make new ones with the usual mode.
print_modes() {
	git diff-tree -r --name-only --diff-filter=M "$1" "$2" | sed 's|^|./|' | tr '\n' '\0' |
		xargs -r0 sh -c 'find "$@" -prune -type f -exec stat -c "%a %u:%g %n" {} +' sh 2>/dev/null || true
}

restore_modes() {
	local mode owner path execute
	while read -r mode owner path; do
		[ -f "$path" ] && [ ! -h "$path" ] || continue
		execute=a-x
		[ ! -x "$path" ] || execute=u+x
		chown "$owner" "$path" 2>/dev/null || true
		chmod "$mode" "$path"
		chmod "ug-s,$execute" "$path"
	done <"$tmp/modes"
}

# move FROM TO: call check first.
move() {
	[ "$(git rev-parse HEAD)" = "$1" ] || exit 3
	print_modes "$1" "$2" >"$tmp/modes"
	git update-index -q --refresh >/dev/null || true
	if is_ancestor "$1" "$2"; then
		git merge -q --ff-only --no-overwrite-ignore "$2"
	else
		git reset -q --keep "$2"
	fi
	restore_modes
}

# undo FROM TO SUFFIX: take back a move, or any part of it. Print the paths that had changed again, and now have this suffix.
# The status is 3 if the branch has moved on.
undo() {
	local head path
	head=$(git rev-parse HEAD)
	[ "$head" = "$1" ] || [ "$head" = "$2" ] || exit 3
	print_modes "$1" "$2" >"$tmp/modes"
	changed_paths "$1" "$2" >"$tmp/paths"
	while IFS= read -r path; do
		# Docker makes a directory where a mounted file is missing.
		rmdir -- "$path" 2>/dev/null || true
		if [ -e "$path" ] && [ ! -h "$path" ] && ! { git rev-parse -q --verify "$1:$path" || true; git rev-parse -q --verify "$2:$path"; } |
			grep -qxF "$(git hash-object -- "$path" 2>/dev/null || echo none)"; then
			mv -T -- "$path" "$path$3"
			printf '%s\n' "$path"
		fi
	done <"$tmp/paths"
	if [ -s "$tmp/paths" ]; then
		git reset -q "$2" --pathspec-from-file="$tmp/paths"
		git restore --source="$1" --staged --worktree --pathspec-from-file="$tmp/paths"
	fi
	git update-ref -m 'opsdeck: undo' HEAD "$1" "$head"
	restore_modes
}

open_repository
case $command in
status | pending) "print_$command" "$@" ;;
head) git rev-parse HEAD ;;
direction) if is_ancestor "$1" "$2"; then echo pull; else echo reset; fi ;;
commit | push | check | describe | text | unpack | move | undo) "$command" "$@" ;;
*) exit 2 ;;
esac
