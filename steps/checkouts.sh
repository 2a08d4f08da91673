#!/bin/sh
# The git checkouts that have Compose projects. Only opsdeck-checkout runs git in them, and never with root's rights
# unless the checkout is root's.

# checkout_of PATH: print the top of the checkout above it, or fail. etckeeper only records what happens in /etc.
checkout_of() {
	local top="$1"
	while top=${top%/*} && [ -n "$top" ] && [ "$top" != /etc ]; do
		if [ -e "$top/.git" ]; then
			echo "$top"
			return
		fi
	done
	return 1
}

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

# Print "CONTAINER PATH" for the writable mounts, except those of containers that are as good as root anyway.
writable_mounts() {
	docker ps -aq | xargs -r docker container inspect \
		-f '{{if not .HostConfig.Privileged}}{{range .Mounts}}{{println (slice $.Name 1) .RW .Source}}{{end}}{{end}}' 2>/dev/null |
		awk '/docker[.]sock$/ { is_root[$1] } $2 == "true" { name[NR] = $1; sub(/ true/, ""); line[NR] = $0 }
			END { for (i in line) if (!(name[i] in is_root)) print line[i] }' | sort
}

# container_writing DIRECTORY: print a container that can write in there.
# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
container_writing() {
	local container source above
	writable_mounts | while read -r container source; do
		above=$1/
		[ "${source#"$above"}" = "$source" ] || echo "$container"
		while [ -n "$above" ]; do
			above=${above%/*}
			[ ! "$above/" -ef "$source" ] || echo "$container"
		done
	done | head -n 1
}

# may_use_checkout TOP: true if no ordinary account and no container can choose what git reads, writes and runs there. Otherwise
# $distrust says why.
may_use_checkout() {
	local directory part container
	may_obey "$1/.git" || return
	while IFS= read -r directory; do
		for part in config objects refs logs commondir; do
			may_obey "$directory/$part" || return
		done
		container=$(container_writing "$directory")
		distrust=$(fact git-mounted container="$container" directory="$directory")
		[ -z "$container" ] || return
	done <<-END
		$(git_directories "$1")
	END
}

# in_checkout TOP COMMAND [ARGUMENT...]: call may_use_checkout first.
in_checkout() {
	"$lib/opsdeck-as" "$(owner_of_checkout "$1")" "$lib/opsdeck-checkout" "$@"
}

# git_error TEXT: print the line that says why git has failed, without a login that its URL may have.
git_error() {
	printf '%s\n' "$1" | sed -E 's,://[^/ ]*@,://,g' | awk '/rejected|^(fatal|error):/ && !found++ { first = $0 } { last = $0 } END { print found ? first : last }'
}
