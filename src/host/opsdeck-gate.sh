#!/bin/sh
# shellcheck disable=SC3043,SC2154,SC2034,SC1091 # see entries.sh
# embed: verbatim

# opsdeck-gate read|apply: the one entry point for the server's two keys. See opsdeck-runner(7).
# The installed file sets $lib, and begins with entries.sh.
#
# The request is on standard input, and nothing in it is trusted. Its first line is
# "VERSION REQUEST [ARGUMENT...]". The gate answers two requests, and passes others to the runner:
#
#   hello        print a greeting
#   run MARKER   run entries of the list. Each further line is "NAME [INPUT]"; the last is "end".
set -fu
umask 022
cd / || exit 2

request_max_bytes=4000000
entries_max=2048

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

# Set the variables with which entries.sh changes accounts. The checks' account is not that of a
# login, so no key can trace its processes or take over their descriptors.
choose_accounts() {
	# A gate in a login's home has only the rights of that login.
	if [ "$lib" != /usr/local/lib/opsdeck ]; then
		return
	fi
	as_root='' check_account=opsdeck-check check_home=/var/lib/opsdeck-check
	# The setpriv of BusyBox cannot change the account.
	if setpriv --version >/dev/null 2>&1; then
		as_check="setpriv --reuid=$check_account --regid=$check_account --init-groups --"
	elif command -v su >/dev/null; then
		as_check="su -s /usr/bin/env -- $check_account"
	else
		as_check="start-stop-daemon -S -q -p /nonexistent -c $check_account -x /usr/bin/env --"
	fi
}

# Each list defines a function entry_NAME for each command. NAME is the SHA-256 of the command with
# its account and arguments, so a name never stands for an older version of a command.
run_entries() {
	local line name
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

	. "$lib/list"
	. "$lib/list-root"
	echo "opsdeck-gate $list_sum$root_sum"
	choose_accounts
	begin_entries
	for line; do
		name=${line%% *}
		offered_input=${line#"$name"}
		# Only a function counts, not a program of that name.
		if PATH=/nonexistent command -v "entry_$name" >/dev/null; then
			"entry_$name"
		else
			end_entry u -
		fi
	done
}

# call_runner look|apply LINE: the runner decides which requests each of these modes may make.
call_runner() {
	if [ ! -e "$lib/boundary" ]; then
		refuse "this host is only watched: run \`opsdeck host enrol\`"
	fi
	# With its usual path, a request that is held open would look like a hung check to find_hung.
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
	'read:1 run '*)
		marker=${line#1 run }
		run_entries
		;;
	read:*) call_runner look "$line" ;;
	apply:*) call_runner apply "$line" ;;
	*) refuse 'usage: opsdeck-gate read|apply' ;;
	esac
}

# A shell drops NUL bytes silently, which would make an invalid request valid.
head -c $request_max_bytes | tr '\000' '\001' | serve "${1-}"
status=$?
# The status 1 is left to sudo: see gate-read.
if [ $status = 1 ]; then
	exit 2
fi
exit $status
