#!/bin/sh
# shellcheck disable=SC3043,SC2154,SC2034,SC1091 # see entries.sh
# embed: verbatim

# opsdeck-gate read|apply: the one entry point for the server's two keys. See opsdeck-runner(7).
# The installed file sets $lib, and begins with drop_root.sh, entries.sh and never.sh.
#
# The request is on standard input, and nothing in it is trusted. Its first line is
# "VERSION REQUEST [ARGUMENT...]". The gate answers three requests, and passes others to the runner:
#
#   hello        print a greeting
#   sums         print the greeting, and the SHA-256 of each installed file
#   run MARKER   run entries of the list. Each further line is "NAME [INPUT]"; the last is "end".
set -fu
umask 022
cd / || exit 2

request_max_bytes=4000000
entries_max=2048
can_kill=yes

refuse() {
	printf 'refused: %s\n' "$*" >&2
	exit 3
}

# require_hex DIGITS TEXT
require_hex() {
	case $2 in
	*[!0-9a-f]*) refuse 'invalid request' ;;
	esac
	if [ ${#2} != "$1" ]; then
		refuse 'invalid request'
	fi
}

# as_check COMMAND...: the checks' account is not that of a login, so no key can trace its
# processes or take over their descriptors.
as_check() {
	local name=opsdeck-check
	# A gate in a login's home has only the rights of that login.
	if [ "$as_root" = none ]; then
		"$@"
		return
	fi
	export HOME=/var/lib/$name USER=$name LOGNAME=$name
	drop_root login $name:$name -- "$@"
}

# is_listed LINE: true if the loaded list defines this entry. A program of that name does not count.
is_listed() {
	PATH=/nonexistent command -v "entry_${1%% *}" >/dev/null
}

# run_line LINE
run_line() {
	local name="${1%% *}"
	offered_input=${1#"$name"}
	if is_listed "$1"; then
		"entry_$name"
	else
		end_entry u -
	fi
}

# Hand the $batch_size lines of $batch to the checks' account. Changing the account for each command
# would cost more than most commands do. Every account can see arguments, so the marker goes through
# the pipe. So does the news that no process hangs.
run_batch() {
	local none=''
	if [ "$processes" = . ]; then
		none=.
	fi
	if [ "$batch_size" != 0 ]; then
		printf '%s %s %s\n%s' "$marker" "$index" "$none" "$batch" | as_check "$lib/opsdeck-gate" batch || exit 2
		index=$((index + batch_size)) batch='' batch_size=0
	fi
}

# Run the entries that run_batch has sent, as opsdeck-check. Sudo does not allow this mode.
serve_batch() {
	local line
	read -r marker index processes
	. "$lib/list"
	while IFS= read -r line; do
		run_line "$line"
	done
}

# Print the checksums of both command lists, so that the server sees if one is outdated or was
# edited.
greet() {
	if [ ! -f "$lib/list" ]; then
		refuse 'the gate has no command list'
	fi
	# shellcheck disable=SC2046 # a sum and a name for each file
	set -- $(cd "$lib" && sha256sum list list-root)
	printf 'opsdeck-gate %.16s%.16s\n' "${1-unknown}" "${3-}"
}

# A gate in a login's home runs the checks as that login.
require_check_account() {
	if [ "$lib" = /usr/local/lib/opsdeck ] && ! id -u opsdeck-check >/dev/null 2>&1; then
		refuse 'the account opsdeck-check is missing'
	fi
}

# Print the checksums of the installed files, for `opsdeck doctor`. The request cannot choose the
# files, and every account can read them.
print_sums() {
	echo 'opsdeck-host 1'
	require_check_account
	cd "$lib" || exit 2
	find . -maxdepth 2 -type f -perm -004 -exec sha256sum {} +
}

# Each list defines a function entry_NAME for each command. NAME is the SHA-256 of the command with
# its account and arguments, so a name never stands for an older version of a command.
run_entries() {
	local line batch='' batch_size=0
	require_hex 32 "$marker"
	# Read the whole request first, so that nothing runs if it is invalid or incomplete.
	while IFS= read -r line && [ "$line" != end ]; do
		require_hex 64 "${line%% *}"
		if [ $# -ge $entries_max ]; then
			refuse 'too many entries'
		fi
		set -- "$@" "$line"
	done
	if [ "$line" != end ] || IFS= read -r line || [ -n "$line" ]; then
		refuse 'invalid request'
	fi

	if [ "$lib" = /usr/local/lib/opsdeck ]; then
		as_root=''
	fi
	require_check_account
	# Root has only its own entries defined, so it cannot run another by mistake.
	. "$lib/list-root"
	greet
	mark s
	find_timeout
	find_processes
	for line; do
		if is_listed "$line"; then
			run_batch
			run_line "$line"
		else
			batch="$batch$line
"
			batch_size=$((batch_size + 1))
		fi
	done
	run_batch
}

# call_runner look|apply LINE: the runner decides which requests each of these modes may make.
call_runner() {
	if [ ! -e "$lib/boundary" ]; then
		refuse "this host is only watched: run \`opsdeck host enrol\`"
	fi
	# Add "/./" to the path, or find_hung would mistake a long request for a hung check.
	{
		printf '%s\n' "$2"
		cat
	} | "$lib/./opsdeck-host" "$1"
}

serve() {
	local line
	if ! IFS= read -r line; then
		refuse 'invalid request'
	fi
	case $1:$line in
	'read:1 hello' | 'apply:1 hello') echo 'opsdeck-host 1' ;;
	'read:1 sums' | 'apply:1 sums') print_sums ;;
	'read:1 run '*)
		marker=${line#1 run }
		run_entries
		;;
	read:*) call_runner look "$line" ;;
	apply:*) call_runner apply "$line" ;;
	*) refuse 'usage: opsdeck-gate read|apply' ;;
	esac
}

if [ "${1-}" = batch ]; then
	serve_batch
	exit 0
fi
# A shell drops NUL bytes silently, which would make an invalid request valid.
start=.
if [ "${1-}" = apply ]; then
	start=$(dd bs=1 count=9 2>/dev/null | tr '\000' '\001' && echo .)
fi
# Only a stream has no limit, and it needs a job.
if [ "$start" = '1 stream .' ] && [ -e "$lib/boundary" ]; then
	setsid "$lib/./opsdeck-host" stream
else
	{ printf %s "${start%.}" && exec head -c $request_max_bytes; } | tr '\000' '\001' | serve "${1-}"
fi
status=$?
# Never exit with 1: gate-read takes that status as a refusal by sudo.
if [ $status = 1 ]; then
	exit 2
fi
exit $status
