#!/bin/sh
# The git checkouts that have Compose projects. Only opsdeck-checkout runs git in them, and never with root's rights
# unless the checkout is root's.

# git_directories TOP: print the directories of its repository. A worktree or a submodule has a file that names them.
git_directories() {
	local directory="$1/.git"
	if [ -f "$directory" ]; then
		directory=$(cd "$1" && readlink -f "$(sed -n '1s/^gitdir: //p' .git)") || return
	fi
	echo "$directory"
	[ ! -f "$directory/commondir" ] || (cd "$directory" && readlink -f "$(head -n 1 commondir)")
}

owner_of_checkout() {
	{ echo "$1" && git_directories "$1"; } | xargs -d '\n' stat -Lc %u | sort -n | tail -n 1
}

# confined_containers ENGINE: leave out those that are as good as root anyway, as Dockge is: they run as root, with the engine's socket.
# An image chooses the name of its user, so that is encoded as one word. For Podman, $ is the list of all containers.
# shellcheck disable=SC3013,SC2086,SC2016 # dash and BusyBox ash have -ef; a list of words; a template
confined_containers() {
	local all mounts id user source
	all=$(all_containers "$1") || return
	mounts=$(inspect_all "$1" container '{{$it := .}}{{range .Mounts}}{{println $it.ID (urlquery (or $it.Config.User "root")) .Source}}{{end}}' $all) || return
	printf '%s\n' "$all" | grep -vxF -e "$(printf '%s\n' "$mounts" | while read -r id user source; do
		case $user in
		0 | 0%3A* | root | root%3A*) [ ! "$source" -ef /run/docker.sock ] || echo "$id" ;;
		esac
	done)" || true
}

# lies_in PATH OTHER: true if the path is the other one, or lies in it.
# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
lies_in() {
	local above="${1%/}/"
	while [ -n "$above" ]; do
		above=${above%/*}
		[ ! "${above:-/}" -ef "${2%/}" ] && [ "$2" != / ] || return 0
	done
	return 1
}

# overlapping 'PATH...' 'SOURCE...': print a source that has one of the paths, or a part of it.
overlapping() {
	local path source IFS="$newline"
	for source in $2; do
		for path in $1; do
			if lies_in "$path" "$source" || lies_in "$source" "$path"; then
				echo "$source"
				return
			fi
		done
	done
}

# may_use_checkout TOP: true if no ordinary account and no container can choose what git reads, writes and runs there. Otherwise
# $distrust says why.
may_use_checkout() {
	local directories directory part writable shared
	may_obey "$1/.git" || return
	directories=$(git_directories "$1")
	while IFS= read -r directory; do
		for part in config objects refs logs commondir; do
			may_obey "$directory/$part" || return
		done
	done <<-END
		$directories
	END
	distrust=$(fact git-mounts-unlisted)
	writable=$(writable_sources confined_containers 2>/dev/null) || return
	shared=$(overlapping "$(printf '%s\n' "$1/.git" "$directories" | with_aliases)" "$writable")
	distrust=$(fact git-mounted shared="$shared" checkout="$1")
	[ -z "$shared" ]
}

# in_checkout TOP COMMAND [ARGUMENT...]: call may_use_checkout first.
in_checkout() {
	"$lib/opsdeck-as" "$(owner_of_checkout "$1")" "$lib/opsdeck-checkout" "$@"
}

# git_error TEXT: print the line that says why git has failed, without a login that its URL may have.
git_error() {
	printf '%s\n' "$1" | sed -E 's,://[^/ ]*@,://,g' | awk '/rejected|^(fatal|error):/ && !found++ { first = $0 } { last = $0 } END { print found ? first : last }'
}
