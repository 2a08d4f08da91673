#!/bin/sh
# shellcheck disable=SC3043 # dash and BusyBox ash have local
# embed: verbatim
# Usage: compare.sh CHECKOUT BRANCH REMOTE URL
#
# Compare a checkout with a branch of its remote, and print lines of the form "key: value". If
# BRANCH, REMOTE or URL is "-", it is taken from the checkout. Hosts have this file as opsdeck-git.
#
# Other accounts may be able to write to the checkout, and a repository's configuration can make
# git run any program. So git never opens the checkout's .git directory as a repository. It works
# in a temporary repository, called a view, that links to the data and has no hooks or remotes.
# Even commands that only read can write objects, so the view has its own place for those.
set -u

die() {
	printf '%s\n' "$*" >&2
	exit 1
}

# Run git without the configuration of the system and the account: a .gitattributes file could
# start the filters that are defined there. Error messages are dropped because they quote files,
# and any file of the checkout may be a link to a secret.
plain_git() {
	env -i PATH="$PATH" GIT_CONFIG_NOSYSTEM=1 GIT_DIR="$view" git "$@" 2>/dev/null
}

# setting KEY: print one value of the repository's configuration, which is read as data.
setting() {
	plain_git config --file "$common/config" --no-includes --get "$@"
}

# make_view PATH: set $view to a new view of the repository, $git_dir to its real directory, and
# $common to the directory that all of its working trees share.
make_view() {
	local dir name key value
	view=$(mktemp -d "$tmp/XXXXXX") || exit
	for name in "$1/.git" "$1" "$1.git"; do
		if dir=$(plain_git rev-parse --resolve-git-dir "$name"); then
			break
		fi
	done
	if [ -z "$dir" ]; then
		die "$1 is not the top directory of a git repository that $(id -un) can read"
	fi
	common=$dir
	if [ -f "$dir/commondir" ]; then # made by git worktree add
		common=$dir/../..
	fi

	git_dir=$dir
	mkdir -p "$view/info" "$view/objects/info"
	ln -s "$common/objects" "$view/borrowed"
	echo "$view/borrowed" >"$view/objects/info/alternates"
	for name in refs packed-refs reftable shallow info/exclude; do
		ln -s "$common/$name" "$view/$name"
	done
	# These settings only say how the data is stored. None of them names a program or a file.
	for key in core.repositoryFormatVersion core.fileMode core.symlinks core.autocrlf \
		status.showUntrackedFiles extensions.objectFormat extensions.refStorage; do
		if value=$(setting "$key"); then
			plain_git config --file "$view/config" -- "$key" "$value"
		fi
	done
	head -c 1024 "$dir/HEAD" >"$view/HEAD" 2>/dev/null
}

# commit_of REF: print its commit, or nothing if there is no such ref. The commit must exist, or a
# link in place of the ref would reveal any secret that looks like a hash.
commit_of() {
	if plain_git rev-parse --verify "$1" >/dev/null; then
		plain_git rev-parse --verify "$1^{commit}" || die "cannot read the commit of $1"
	fi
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

is_shared() {
	! is_private "$checkout/.git" || ! is_private "$common/config" || ! is_private "$common/objects"
}

print_changes() {
	local file ignored changes
	# Use copies, which nobody can replace after the test below, and whose times git may change.
	for file in "$git_dir/index" "$git_dir"/sharedindex.*; do
		if [ -f "$file" ]; then
			head -c 100000000 "$file" >"$view/${file##*/}"
			touch -r "$file" "$view/${file##*/}"
		fi
		if [ "$(du -sk "$view" | cut -f 1)" -gt 200000 ]; then
			die 'its index is too large'
		fi
	done
	# To expand a sparse index, git sets the times of object files, and follows links to them.
	if is_shared && cat "$view"/*index* 2>/dev/null | tr '\000' '\001' | grep -aq "$(printf 'sdir\001')"; then
		die 'other accounts can change its sparse index: run git sparse-checkout reapply --no-sparse-index'
	fi

	# The limit keeps git from writing a byte to any file. For a submodule, git would start another
	# git that loads the submodule's configuration. Files of Git LFS cannot be compared without its filter.
	ignored=$(git config --global --path core.excludesFile 2>/dev/null)
	changes=$(
		ulimit -f 0
		trap '' XFSZ
		plain_git -c core.excludesFile="${ignored:-${HOME:-}/.config/git/ignore}" -C "$checkout" --work-tree=. \
			--no-optional-locks status --porcelain --no-renames --ignore-submodules=all \
			-- . ':(exclude,attr:filter=lfs)'
	) || die 'cannot compare the files with the index'
	echo "changes: $(printf '%s' "$changes" | grep -c '')"
}

print_commits() {
	local head tracked counts
	head=$(commit_of HEAD) || exit
	tracked=$(commit_of "refs/remotes/$remote/$branch") || exit
	printf '%s\n' "branch: $current" "remote: $remote" "head: ${head:-none}" "tracked: ${tracked:-none}"
	if [ -n "$head" ] && [ -n "$tracked" ]; then
		counts=$(plain_git rev-list --count --left-right "$head...$tracked") || die 'cannot read the history'
		printf '%s\n' "ahead: ${counts%%[!0-9]*}" "behind: ${counts##*[!0-9]}"
	fi
}

# Set $url if the operator has declared none. Set $trusted to false if others may have chosen it.
choose_url() {
	local configured login
	configured=$(plain_git config --file "$common/config" --no-includes --get-all "remote.$remote.url" | head -n 1)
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
		if is_shared; then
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
		http://* | https://* | git://*) export HOME="$tmp" XDG_CONFIG_HOME="$tmp" ;;
		*) die 'other accounts can change the URL of its remote: declare it as url in fleet.yml' ;;
		esac
		set -- -c credential.helper=
	fi
	GIT_SSH_COMMAND="$(git config --global core.sshCommand || echo ssh) -o BatchMode=yes"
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
	# A remote on this host gets a view too, because git-upload-pack would load its configuration.
	case $url in
	'') die "it has no remote named $remote" ;;
	/* | file:///*) make_view "${url#file://}" ;;
	./* | ../*) make_view "$checkout/$url" ;;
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
# The home of a service is often the checkout itself. Ignore it if others can configure git there.
for file in '' /.gitconfig /.config /.config/git /.config/git/config; do
	if { [ -e "${HOME:-}$file" ] || [ -h "${HOME:-}$file" ]; } && ! is_private "${HOME:-}$file"; then
		export HOME="$tmp"
	fi
done

# Only the enrolment's search leaves out the branch. No operator has chosen the account then, and
# whoever can replace the checkout could have made it seem to belong to any account.
if [ "$branch" = - ] && [ "$(id -un)" != nobody ] && ! is_private "$checkout/.git"; then
	echo 'shared: true'
	exit
fi

make_view "$checkout"
current=$(plain_git symbolic-ref HEAD) || current='(detached)'
current=${current#refs/heads/}
if [ "$branch" = - ]; then
	branch=$current
fi
if [ "$remote" = - ]; then
	remote=$(setting "branch.$branch.remote" | head -n 1)
	if [ "$(setting "branch.$branch.merge")" != "refs/heads/$branch" ]; then
		die "$branch follows no branch of the same name"
	fi
fi
print_commits
print_changes

choose_url
if latest=$(ask_remote 2>"$tmp/errors"); then
	echo "latest: ${latest:-none}"
else
	printf 'error: %s\n' "$(head -n 1 "$tmp/errors")"
fi
# The enrolment suggests this URL. Leave out any that may still contain a secret.
case $trusted:$url in
false:* | *://*:*@* | *[!A-Za-z0-9_./:@+-]*) ;;
*) echo "url: $url" ;;
esac
