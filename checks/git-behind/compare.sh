#!/bin/sh
# shellcheck disable=SC3043,SC2016 # dash and BusyBox ash have local
# embed: verbatim
# Usage: compare.sh CHECKOUT BRANCH REMOTE URL
#
# Compare a checkout with a branch of its remote, and print lines of the form "key: value". If
# BRANCH, REMOTE or URL is "-", it is taken from the checkout. Hosts have this file as opsdeck-git.
#
# Whoever can write to a repository can make git run programs, and read or write any file. So git
# sees a repository only if no other account can change it, or if we are the account nobody. Of any
# other repository, only the refs and the configuration are read, as text.
#
# Even then, git loads no configuration from the checkout. It works in a temporary repository,
# called a view, that links to the data and has no hooks or remotes.
set -u

die() {
	printf '%s\n' "$*" >&2
	exit 1
}

# Run git without the configuration of the system and the account: a .gitattributes file could
# start the filters that are defined there. Error messages are dropped because they quote files.
plain_git() {
	env -i PATH="$PATH" GIT_CONFIG_NOSYSTEM=1 GIT_DIR="$view" git "$@" 2>/dev/null
}

# is_own_group GID: true if this account is the only member, as is usual with a umask of 002.
is_own_group() {
	[ "$(getent group "$1" | cut -d : -f 1,4)" = "$(id -un):" ] &&
		[ "$(getent passwd | cut -d : -f 4 | grep -cx "$1")" = 1 ]
}

# is_private PATH: true if only this account and root can change it, the directories above it,
# and whatever the links among them lead to.
is_private() {
	local path="$1" mode uid gid target
	while [ -n "$path" ]; do
		read -r mode _ uid gid _ <<-END
			$(ls -ldn "$path" 2>/dev/null)
		END
		if [ "$uid" != 0 ] && [ "$uid" != "$(id -u)" ]; then
			return 1
		fi
		case $mode in
		l*)
			target=$(readlink "$path")
			if [ "${target#/}" = "$target" ]; then
				target=${path%/*}/$target
			fi
			if [ ! -e "$path" ] || ! is_private "$target"; then
				return 1
			fi
			;;
		d????????t*) [ "$path" != "$1" ] || return 1 ;; # others can add entries, but not replace them
		????????w* | ?????w????+) return 1 ;; # writable for everybody, or through an ACL
		?????w*) is_own_group "$gid" || return 1 ;;
		esac
		path=${path%/*}
	done
}

# list_shared DIRECTORY TEST...: of the entries below it that pass this test of find, print the
# topmost ones that others can change. Print / if there is an ACL, or if the search takes too long.
list_shared() {
	local directory="$1" group=2147483647
	shift
	if is_own_group "$(id -g)"; then
		group=$(id -g)
	fi
	timeout 20 find "$directory/." "$@" \( \
		\( ! -user 0 ! -user "$(id -u)" -o -perm -0002 -o -perm -0020 ! -group "$group" \) -print -prune \
		-o -perm -0020 -exec sh -c 'ls -ldq "$@" | sed -n "s,^..........+.*,/,p"' sh {} + \) 2>/dev/null
	if [ $? -gt 1 ]; then
		echo /
	fi
}

is_nobody() {
	[ "$(id -un)" = nobody ]
}

# read_file PATH: print a file of a repository. It must not be a link, which could lead to a secret
# or a device. Nor may its directory be in another mount namespace, where any account can mount any
# file in its place. So a link among its directories can only lead to a file of the same name.
read_file() (
	if [ ! -h "$1" ] && is_private "$1"; then
		exec cat "$1"
	fi
	cd -P "${1%/*}" || exit
	mount=$(sed -n 's/^mnt_id:[[:blank:]]*//p' /proc/self/fdinfo/3 3<.)
	if grep -q "^$mount " /proc/self/mountinfo; then
		dd if="./${1##*/}" iflag=nofollow,nonblock bs=1M count=16
	fi
) 2>/dev/null

# setting KEY: print a value of the repository's configuration, which is read as data.
setting() {
	plain_git config --file "$view/settings" --no-includes --get-all "$1" | head -n 1
}

# open_repository PATH: set $git_dir to its directory, $common to the directory that all of its
# working trees share, $private to whether only we can change them, and $view to a new view.
open_repository() {
	local entry
	view=$(mktemp -d "$tmp/XXXXXX") || exit
	for entry in "$1/.git" "$1" "$1.git" ''; do
		if [ -z "$entry" ]; then
			die "$1 is not a git repository that $(id -un) can read, or not its top directory"
		fi
		git_dir=$entry
		if [ "$entry" = "$1/.git" ] && [ -f "$entry" ]; then
			git_dir=$(read_file "$entry" | sed -n '1s/^gitdir: //p')
			if [ "${git_dir#/}" = "$git_dir" ]; then
				git_dir=$1/$git_dir
			fi
		fi
		if [ -r "$git_dir/HEAD" ]; then
			break
		fi
	done
	common=$git_dir
	if [ -f "$git_dir/commondir" ]; then # made by git worktree add
		common=$git_dir/../..
	fi
	read_file "$common/config" >"$view/settings"
	read_file "$git_dir/HEAD" >"$view/HEAD"

	# A link counts as shared, by its mode. Links and alternates lead to places that were not tested.
	private=false
	if is_private "$entry" && is_private "$common" && [ ! -e "$common/objects/info/alternates" ] &&
		[ -z "$(list_shared "$common" ! -path '*/./hooks/*')" ]; then
		private=true
	fi
	if may_use_git; then
		link_view
	fi
}

may_use_git() {
	[ "$private" = true ] || is_nobody
}

link_view() {
	local name key value
	# Even git status can write objects, so the view has its own directory for them.
	mkdir -p "$view/info" "$view/objects/info"
	ln -s "$common/objects" "$view/borrowed"
	echo "$view/borrowed" >"$view/objects/info/alternates"
	for name in refs packed-refs reftable shallow info/exclude; do
		ln -s "$common/$name" "$view/$name"
	done
	ln -s "$git_dir/index" "$git_dir"/sharedindex.* "$view"
	# These settings only say how the data is stored. None of them names a program or a file.
	for key in core.repositoryFormatVersion core.fileMode core.symlinks core.autocrlf \
		status.showUntrackedFiles extensions.objectFormat extensions.refStorage; do
		value=$(setting "$key")
		if [ -n "$value" ]; then
			plain_git config --file "$view/config" -- "$key" "$value"
		fi
	done
}

# commit_of REF: print its commit, or nothing if there is no such ref.
commit_of() {
	if ! may_use_git; then
		{
			read_file "$common/$1"
			read_file "$common/packed-refs" | awk -v ref="$1" '$2 == ref { print $1 }'
		} | grep -Ex -m 1 '[0-9a-f]{40,64}' || true
	elif plain_git rev-parse --verify "$1" >/dev/null; then
		plain_git rev-parse --verify "$1^{commit}" || die "cannot read the commit of $1"
	fi
}

print_commits() {
	local head tracked counts
	# Do not follow HEAD: that would let the repository choose the name of a file to read.
	head=$(commit_of "refs/heads/$branch") || exit
	tracked=$(commit_of "refs/remotes/$remote/$branch") || exit
	printf '%s\n' "branch: $current" "remote: $remote" "head: ${head:-none}" "tracked: ${tracked:-none}"
	if may_use_git && [ -n "$head" ] && [ -n "$tracked" ]; then
		counts=$(plain_git rev-list --count --left-right "$head...$tracked") || die 'cannot read the history'
		printf '%s\n' "ahead: ${counts%%[!0-9]*}" "behind: ${counts##*[!0-9]}"
		echo "by_opsdeck: $(plain_git rev-list --count --basic-regexp --author='^opsdeck <' "$tracked..$head")"
	fi
}

# Print the latest commits, for the timeline.
print_log() {
	if may_use_git; then
		plain_git log --max-count=20 --format='%H %ct %an: %s' "refs/heads/$branch" -- | tr -d '\001-\011\013-\037' |
			awk '{ print "commit" NR ": " substr($0, 1, 1000) }'
	fi
}

tree_git() {
	plain_git -c core.excludesFile="$ignore_file" -C "$checkout" --work-tree=. --no-optional-locks "$@"
}

# has_no_tracked_files PATHS: true if the index has nothing below any of these lines.
has_no_tracked_files() {
	printf '%s\n' "$1" | while IFS= read -r path; do
		if ! files=$(tree_git --literal-pathspecs ls-files -- "${path#"$checkout"/}") || [ -n "$files" ]; then
			exit 1
		fi
	done
}

print_changes() {
	local shared=''
	if [ "$private" = true ] && ! is_nobody; then
		shared=$(list_shared "$checkout" \( -type d -o -name .git \))
	fi
	if ! may_use_git || { [ -n "$shared" ] && ! has_no_tracked_files "$shared"; }; then
		echo 'changes: shared'
		return
	fi
	# git would open a nested repository in a shared directory, so it must not look for new files.
	if [ -n "$shared" ]; then
		set -- --untracked-files=no
	fi
	# For a submodule, git would start another git that loads the submodule's configuration. Files
	# of Git LFS cannot be compared without its filter.
	tree_git status "$@" --porcelain --no-renames --ignore-submodules=all -- . ':(exclude,attr:filter=lfs)' \
		>"$tmp/changes" || die 'cannot compare the files with the index'
	echo "changes: $(wc -l <"$tmp/changes")"
}

# The home of a service is often the checkout itself. Set $own_home to false, and ignore the home,
# if others can configure git or ssh there. Included files are left out, since they can be anywhere.
load_home() {
	local file key value
	own_home=true
	for file in '' /.gitconfig /.config /.config/git /.config/git/config /.ssh /.ssh/config; do
		# A missing file is safe, since its directory has passed. A missing home is not.
		if [ -n "$file" ] && [ ! -e "${HOME:-}$file" ] && [ ! -h "${HOME:-}$file" ]; then
			continue
		elif ! is_private "${HOME:-}$file"; then
			own_home=false
			export HOME="$tmp"
		fi
	done
	git config --global --no-includes --get-regexp '^(core|credential|http|url)[.]' 2>/dev/null |
		while read -r key value; do
			git config --file "$tmp/global" --add -- "$key" "$value"
		done
	export GIT_CONFIG_GLOBAL="$tmp/global"
	ignore_file=$(git config --global --path core.excludesFile) || ignore_file=${HOME:-}/.config/git/ignore
	if [ "${ignore_file#/}" = "$ignore_file" ] || ! is_private "$ignore_file"; then
		ignore_file=/dev/null
	fi
}

# Set $url if the operator has declared none. Set $trusted to false if others may have chosen it.
choose_url() {
	local configured login
	configured=$(setting "remote.$remote.url")
	# A password in the URL goes into a file, so that it is neither printed nor seen by ps. git
	# sends it only to the host that the file names.
	login=$(printf '%s\n' "$configured" | sed -En '1s,^https?://([^/]*)@.*,\1,p')
	if [ -n "$login" ]; then
		configured=${configured%%://*}://${configured#*://"$login"@}
		case $login in
		*:*) ;;
		*) login=$login: ;;
		esac
		printf '%s\n' "${configured%%://*}://$login@${configured#*://}" >"$tmp/credentials"
	fi

	trusted=true
	if [ "$url" = - ]; then
		url=$configured
		if ! is_private "$checkout/.git" || ! is_private "$common/config"; then
			trusted=false
		fi
	fi
}

# ls_remote [GIT-OPTION...]: print the remote's commit, or nothing if it has no such branch.
ls_remote() {
	git "$@" ls-remote -- "$url" "refs/heads/$branch" >"$tmp/refs" || return
	awk -v ref="refs/heads/$branch" '$2 == ref { print $1; exit }' "$tmp/refs"
}

ask_server() {
	# Other protocols, such as ext, run programs.
	export GIT_ALLOW_PROTOCOL=http:https:ssh:git GIT_TERMINAL_PROMPT=0
	if [ "$trusted" = false ]; then
		# Another account must not choose where this one's keys and passwords are used.
		case $url in
		http://* | https://* | git://*) export HOME="$tmp" XDG_CONFIG_HOME="$tmp" GIT_CONFIG_GLOBAL=/dev/null ;;
		*) die 'other accounts can change the URL of its remote: declare it as url in fleet.yml' ;;
		esac
		set -- -c credential.helper=
	fi
	GIT_SSH_COMMAND="$(git config --global core.sshCommand || echo ssh) -o BatchMode=yes"
	if [ "$own_home" = false ]; then
		# ssh finds the home in passwd, whatever $HOME says.
		GIT_SSH_COMMAND="$GIT_SSH_COMMAND -F /dev/null"
	fi
	export GIT_SSH_COMMAND
	if [ -f "$tmp/credentials" ]; then
		# The empty value turns off the account's own helpers, which would save the password.
		if ls_remote -c credential.helper= -c credential.helper="store --file=$tmp/credentials" 2>/dev/null; then
			return
		fi
	fi
	ls_remote "$@"
}

ask_remote() {
	# A remote on this host is read like the checkout, because git-upload-pack would trust it.
	case $url in
	'') die "it has no remote named $remote" ;;
	/* | file:///*) open_repository "${url#file://}" ;;
	./* | ../*) open_repository "$checkout/$url" ;;
	*)
		ask_server
		return
		;;
	esac
	commit_of "refs/heads/$branch"
}

if [ $# != 4 ] || [ "${1#/}" = "$1" ]; then
	die 'usage: opsdeck-git /PATH/OF/CHECKOUT BRANCH REMOTE URL'
fi
checkout=$1 branch=$2 remote=$3 url=$4
command -v git >/dev/null || die 'git is not installed'
tmp=$(mktemp -d) || exit
trap 'rm -rf "$tmp"' EXIT
trap 'exit 143' HUP INT PIPE TERM
# Keep git from finding a repository around the working directory.
cd / || exit
export GIT_DIR="$tmp/none"
load_home

# Only the enrolment's search leaves out the branch. No operator has chosen the account then, and
# whoever can replace the checkout could have made it seem to belong to any account.
if [ "$branch" = - ] && ! is_nobody && { ! is_private "$checkout/.git/HEAD" || ! is_private "$checkout/.git/config"; }; then
	echo 'shared: true'
	exit
fi

open_repository "$checkout"
if may_use_git; then
	current=$(plain_git symbolic-ref HEAD)
else
	current=$(sed -n '1s/^ref: //p' "$view/HEAD" | cut -c -200)
fi
current=${current:-(detached)}
current=${current#refs/heads/}
if [ "$branch" = - ]; then
	branch=$current
fi
if [ "$remote" = - ]; then
	remote=$(setting "branch.$branch.remote")
	if [ "$(setting "branch.$branch.merge")" != "refs/heads/$branch" ]; then
		die "$branch follows no branch of the same name"
	fi
fi
print_commits
print_changes

choose_url
if latest=$(ask_remote 2>"$tmp/errors"); then
	printf 'latest: %s\n' "${latest:-none}"
else
	printf 'error: %s\n' "$(head -n 1 "$tmp/errors")"
fi
# The enrolment suggests this URL. Leave out any that may still contain a secret.
case $trusted:$url in
false:* | *://*:*@* | *[!A-Za-z0-9_./:@+-]*) ;;
*) echo "url: $url" ;;
esac
# This comes last, because a subject that looks like the start of a key hides the lines after it.
if [ "$2" != - ]; then
	print_log
fi
