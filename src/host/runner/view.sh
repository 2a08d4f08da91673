#!/bin/sh
# embed: verbatim
# The trusted view: a chroot for Docker Compose.
#
# A compose file can make Compose read or run other files in many ways, and only Compose knows them
# all. So Compose runs in a root directory of its own, $view, which has only files that root may obey.
# Every other name there is a placeholder: a link to itself, whose access time shows that Compose has
# wanted it. Those files are tested and added, and Compose runs again.


# add_placeholders DIRECTORY: add a placeholder link to the view for each entry, with timestamps of
# 0.
add_placeholders() (
	cd "$1" || exit
	find . -mindepth 1 -maxdepth 1 -exec sh -ec 'cd "$0"; ln -s "$@" .; touch -hd @0 "$@"' "$view$1" {} +
)

bind_file() {
	rm "$view$1" || exit
	touch "$view$1" || exit
	mount --bind "$1" "$view$1" || exit
}

add_directory() {
	rm "$view$1" || exit
	mkdir "$view$1" || exit
	case $1 in
	# Mount system directories whole. Adding their files one by one would take many runs.
	/bin | /lib | /usr/bin | /usr/lib | /usr/lib64 | /usr/libexec) mount --rbind "$1" "$view$1" || exit ;;
	*) add_placeholders "$1" || exit ;;
	esac
}

# includes_of FILE: print the paths of the plain entries under its key `include`, and of the .env beside each, unless an
# entry may have another.
includes_of() {
	top=${1%/*}/ awk '
		/^[^ #\r-]/ { inside = sub(/^include:/, "") }
		inside {
			sub(/(^|[ \t])#.*|\r$/, "")
			has_other_env += /env_file|project_directory|path: *(\[|$)/
			for (i = split($0, entry, /\[|\]|,/); i > 0; i--) {
				sub(/^ *(- +)?(path: +)?["\047]?/, "", entry[i])
				sub(/["\047]?[ \t]*$/, "", entry[i])
				if (entry[i] ~ "^[A-Za-z0-9_./-]+[.]ya?ml$")
					path[++n] = (entry[i] ~ /^\// ? "" : ENVIRON["top"]) entry[i]
			}
		}
		END {
			for (i = 1; i <= n; i++) {
				print path[i]
				if (!has_other_env && sub("[^/]*$", ".env", path[i]))
					print path[i]
			}
		}' <"$1"
}

# add_file PATH: $on_file is empty while Docker's own files are added.
add_file() {
	if [ ! -f "$1" ] && [ ! -S "$1" ] || is_kernel "$1"; then
		refuse view-not-plain path="$1"
	fi
	if [ -n "$on_file" ]; then
		"$on_file" "$1"
		# Compose reads a file into memory, and anybody who proposes can name a huge one.
		if ! [ "$(stat -c %s "$1")" -lt $request_max_bytes ]; then
			refuse view-too-large path="$1"
		fi
		! among '*.yml *.yaml' "$1" || included=$included$(includes_of "$1")$newline
	fi
	bind_file "$1"
}

# add_to_view PATH: replace this placeholder, or refuse if root may not obey the path. The
# directories above it have passed already. Files that $viewer cannot see are left out, so that
# nothing about them is revealed.
add_to_view() {
	local untrusted="$1" remedy=''
	touch -h "$view$1" || exit
	# The links in /proc lead out of the view.
	if among '/proc /sys' "$1" || ! $viewer test -x "${1%/*}/"; then
		return 0
	elif [ -h "$1" ]; then
		rm "$view$1" || exit
		cp -P "$1" "$view$1" || exit
	elif [ "$1" = /dev/null ] || { [ -S "$1" ] && [ -z "$on_file" ]; }; then
		bind_file "$1"
	elif [ -c "$1" ]; then
		return 0
	elif ! has_no_other_writer "$1"; then
		refuse "$(explain_distrust)"
	elif [ -d "$1" ] && $viewer test -x "$1"; then
		add_directory "$1"
	elif [ ! -d "$1" ] && $viewer test -r "$1"; then
		add_file "$1"
	fi
}

# add_used FUNCTION: call it for each placeholder that was accessed since the last call, or fail if
# there is none. A name with a line break could pass for two, so it is never added.
add_used() {
	local times used path
	times=$(cd "$view" && find . -xdev -type l -mtime +9999 ! -name '*[[:cntrl:]]*' -exec stat -c '%X %n' {} +) || exit
	used=$(printf '%s\n' "$times" | sed -n 's/^[1-9][0-9]* [.]//p') || exit
	[ -n "$used" ] || return
	while IFS= read -r path; do
		"$1" "$path"
	done <<-END
		$used
	END
}

# run_in_view COMMAND...: its output goes to $view.out and $view.err. Compose prefers the environment
# to .env, so it gets next to none. Only a step decides whether orphans are removed.
run_in_view() {
	env -i PATH="$PATH" HOME="${home:-$HOME}" DOCKER_CONFIG="$HOME/.docker" COMPOSE_REMOVE_ORPHANS=false chroot "$view" "$@" >"$view.out" 2>"$view.err"
}

# compose_in_view DIRECTORY ARGUMENT...
compose_in_view() {
	run_in_view sh -c 'cd "$0" && unset OLDPWD && exec docker compose "$@"' "$@"
}

list_in_view() {
	local IFS="$newline"
	# shellcheck disable=SC2086 # a list of lines
	run_in_view ls -dL -- $1
}

# Compose stops at the first file that it misses, so each included file would cost two runs. ls wants them all at once.
add_included() {
	local paths="$included"
	included=''
	case $paths in
	*/*) fill_view list_in_view "$paths" || true ;;
	esac
}

# fill_view COMMAND...: run it in a loop, adding the files that it tries to open to the view, until
# it needs no more. Return its last status.
fill_view() {
	local status
	while true; do
		status=0
		"$@" || status=$?
		add_used add_to_view || return $status
		add_included
	done
}

# Make a view in which Compose can start. The caller must have a mount namespace of its own. Afterwards
# it sets $on_file to a function that gets each further file, and may set $viewer.
open_view() {
	view=$var/view/root viewer='' on_file='' included=''
	read_admin_groups
	mkdir -p "$var/view" || exit
	mount -t tmpfs -o mode=700,strictatime,nr_inodes=200k view "$var/view" || exit
	mkdir "$view" || exit
	has_no_other_writer / || exit
	add_placeholders / || exit
	# Add the usual paths with ls first, since it starts much faster than Compose.
	fill_view run_in_view ls -dL /dev/null /proc /sys /sbin /usr/libexec /usr/local/lib /usr/local/libexec \
		/var/run/docker.sock "$HOME/.docker" || true
	fill_view run_in_view docker compose version || refuse "$(fact no-chroot)"
}

# Begin the present phase again, in a mount namespace of its own.
need_namespace() {
	if [ -z "${has_namespace-}" ]; then
		export has_namespace=yes
		exec unshare -m /bin/sh "$self" ${own_dir:+-C} ${own_dir:+"$own_dir"} phase $phase_words
	fi
}

report_file() {
	one_line "file $1"
}

# serve_view VIEWER DIRECTORY OPTION...: the part of try_compose that runs in new namespaces.
serve_view() {
	ulimit -d 1048576
	open_view
	viewer=$1 on_file=report_file
	shift
	if fill_view compose_in_view "$@" config --format json; then
		awk '{ print "config", $0 }' "$view.out"
		! grep -q 'variable is not set' "$view.err" || echo unset
		echo accepted
	elif grep -Eq 'dial tcp|failed to access repository' "$view.err"; then
		refuse "$(fact view-remote-file)"
	else
		cat "$view.err" >&3
		echo rejected
	fi
}

# try_compose ERROR_FILE VIEWER DIRECTORY OPTION...: run `docker compose config` in a new view, without
# a network. Set $compose_files to the files that it has read, and $compose_config to its JSON, which
# has secrets. $compose_lacks_variable is empty unless they use one that is not set. The status is 0 if it
# accepts the files, 2 if it rejects them, and 1 if root may not obey them. $distrust then has the reason.
try_compose() {
	local errors="$1" answer
	shift
	answer=$(unshare -mn /bin/sh "$self" ${own_dir:+-C} ${own_dir:+"$own_dir"} view "$@" 3>"$errors" 2>&1) || true
	compose_files=$(printf '%s\n' "$answer" | sed -n 's/^file //p')
	compose_config=$(printf '%s\n' "$answer" | sed -n 's/^config //p')
	compose_lacks_variable=$(printf '%s\n' "$answer" | sed -n '/^unset$/p')
	answer=${answer##*"$newline"}
	case $answer in
	accepted) return 0 ;;
	rejected)
		distrust=$(fact compose-rejects)
		return 2
		;;
	refused:*) distrust=${answer#* } ;;
	*) distrust=$(fact no-chroot) ;;
	esac
	return 1
}
