#!/bin/sh
# shellcheck disable=SC3043,SC2154 # dash and BusyBox ash have local
# embed: verbatim

# opsdeck-query QUERY [ARGUMENT...]: ask a service one fixed question.
#
# These services have no read-only access, so the read login must not get their sockets or keys.
# The commands are here because a sudoers line cannot have arguments with blanks or wildcards.
# Checks call this program through opsdeck-as, which sets the account and the environment.
# The installed file begins with is_trusted.sh.
set -u

# http_get CURL-CONFIG URL [QUERY-STRING]
http_get() {
	# A curl config file can make curl read and write any file.
	if [ "$1" != /dev/null ] && ! is_trusted "$1"; then
		echo "$untrusted must belong to root, and be writable only for root" >&2
		exit 126
	fi
	exec curl -q -sS --max-time 10 --proto =http,https -K "$1" -H 'Accept: application/json' \
		-w '\n%{json}' --url "$2${3:+?$3}"
}

# is_running PROGRAM: any account can give its process any name, so compare the file that it runs.
is_running() {
	local executable
	for executable in /proc/[0-9]*/exe; do
		# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
		if [ "$executable" -ef "$1" ]; then
			return 0
		fi
	done
	return 1
}

# Print what "wazuh-control status" would. That script needs root, but follows links among the PID
# files, which the account wazuh controls, and removes files that they name.
wazuh_daemons() {
	local program
	for program in /var/ossec/bin/wazuh-*d /var/ossec/bin/wazuh-db /var/ossec/bin/wazuh-logcollector; do
		if [ ! -x "$program" ]; then
			continue
		fi
		if is_running "$program"; then
			echo "${program##*/} is running..."
		else
			echo "${program##*/} not running..."
		fi
	done
}

# list_repository DIRECTORY: another account may have replaced it with a link, so print only the
# entries that a repository of restic or borg has.
list_repository() {
	# shellcheck disable=SC2010 # the check reads the times that ls prints
	ls -lnq --full-time -- "$1/" | grep -E '^total | [+-][0-9]{4} (config|snapshots|index[.][0-9]+)$'
}

case ${1:-} in
asterisk-channels) exec /usr/sbin/asterisk -rx 'core show channels' ;;
asterisk-contacts) exec /usr/sbin/asterisk -rx 'pjsip show contacts' ;;
asterisk-registrations) exec /usr/sbin/asterisk -rx 'pjsip show registrations' ;;
asterisk-sip) exec /usr/sbin/asterisk -rx 'sip show registry' ;;
gvm-tasks) exec /usr/bin/gvm-cli --config "$2" socket --xml "<get_tasks filter='rows=-1'/>" ;;
http) http_get "$2" "$3" "${4:-}" ;;
repository) list_repository "$2" ;;
restic-data) exec find "$2/data/" ! -type d -exec echo found \; -quit ;;
wazuh-daemons) wazuh_daemons ;;
*)
	echo 'opsdeck-query: unknown query: enrol the host again' >&2
	exit 125
	;;
esac
