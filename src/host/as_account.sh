#!/bin/sh
# shellcheck disable=SC2016
# embed: verbatim
# Defines as_account, the only way in which checks and surveys change to another account.
# It follows drop_root.sh.

# This script runs its arguments with pipes of their own, and copies what comes out of them. The
# account can take over any descriptor of its processes. If it got ours, it could write into the
# output of later commands. Descriptor 3 carries the errors, 4 the output, and 5 the exit status.
# A shell cannot close descriptors above 9, but sshd and sudo have closed them already.
relay_output='
trap "trap \"\" TERM; kill -TERM 0; sleep 1; kill -KILL 0" TERM
exec 4>&1
{
	{
		{
			"$@" </dev/null 2>&3 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
			echo $? >&5
		} | cat >&4
	} 3>&1 | {
		head -c 65536 >&2
		cat >/dev/null
	}
} 5>&1 | {
	status=$(cat)
	exit "${status:-125}"
} &
wait $!
'

# as_account ACCOUNT[:GROUP] SECONDS PROGRAM [ARGUMENT...]
#
# Run the program with the rights of the account, and with nothing of the caller's: no variable,
# working directory, descriptor or terminal. Assume that the account chooses what the program does
# and prints. Only root can name an account other than its own. With a GROUP, the program has that
# group instead of the account's groups, and ACCOUNT can be a number without an entry in passwd.
#
# This function ends the shell, so call it last or in a subshell. The exit status is that of the
# program, 125 if the account cannot be used, or 124 or 137 if the time is up. A process that starts
# its own session can outlive the time limit, but keeps only its own pipes.
as_account() {
	account=${1%%:*} group='' seconds=$2
	case $1 in
	*:*) group=${1#*:} ;;
	esac
	shift 2
	cd / || exit 125

	if command -v getent >/dev/null; then
		entry=$(getent passwd -- "$account") || entry=
	else
		entry=$(awk -F : -v name="$account" '$1 == name' /etc/passwd)
	fi
	IFS=: read -r name _ uid gid _ home _ <<-END
		$entry
	END
	if [ -n "$group" ]; then
		rights=alone ids=$account:$group
	elif [ -z "$uid" ]; then
		echo "opsdeck: there is no account $account" >&2
		exit 125
	elif [ "$uid" != "$(id -u)" ]; then
		rights=member ids=$uid:$gid
	else
		rights=same ids=-
	fi

	# A new session has no terminal to type into. timeout keeps the caller's rights, so the
	# account cannot stop it.
	drop_root $rights "$ids" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin LC_ALL=C TZ=UTC \
		HOME="$home" USER="$name" LOGNAME="$name" \
		setsid timeout "$seconds" sh -c "$relay_output" sh -- "$@" &
	trap 'kill $!; wait; exit 143' HUP INT TERM
	wait $!
	exit
}
