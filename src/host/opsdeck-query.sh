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

# Pi-hole's certificate is self-signed, and its addresses are on this host.
pihole_curl() {
	curl -q -sS --max-time 5 --proto =http,https --globoff --insecure "$@"
}

# Print the first address of Pi-hole's API that answers. FTL publishes those that it listens on.
pihole_url() {
	local port url
	port=$(pihole-FTL --config -q dns.port)
	dig @127.0.0.1 -p "$port" +short +time=2 +tries=2 local.api.ftl CH TXT | grep -oE 'https?://[^" ]+' |
		while read -r url; do
			if pihole_curl --url "${url}auth" | grep -q '"session"'; then
				echo "$url"
				break
			fi
		done
}

# pihole_get ENDPOINT: "pihole api" puts the password and the session ID into curl's arguments,
# which every account can see. Here they go through pipes, and printf is built into the shell.
pihole_get() {
	local url session='' status
	url=$(pihole_url)
	if [ -z "$url" ]; then
		echo "Pi-hole's API does not answer" >&2
		return 1
	fi
	# Log in only if that is required. Otherwise FTL opens a session that stays until it expires.
	if [ -r /etc/pihole/cli_pw ] && [ "$(pihole_curl --url "${url}auth" | jq .session.valid)" != true ]; then
		session=$(jq -R '{password: .}' /etc/pihole/cli_pw |
			pihole_curl --data-binary @- --url "${url}auth" | jq -r '.session.sid // empty')
	fi
	# A Pi-hole without a password needs no session. Any other answers with an error.
	if [ -z "$session" ]; then
		pihole_curl --url "$url$1"
		return
	fi
	printf 'X-FTL-SID: %s\n' "$session" | pihole_curl -H @- --url "$url$1"
	status=$?
	# The number of sessions is limited, so ours would soon lock the operator out.
	printf 'X-FTL-SID: %s\n' "$session" | pihole_curl -H @- -X DELETE --url "${url}auth" >/dev/null
	return $status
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
pihole-messages) pihole_get info/messages ;;
pihole-summary) pihole_get stats/summary ;;
repository) list_repository "$2" ;;
restic-data) exec find "$2/data/" ! -type d -exec echo found \; -quit ;;
wazuh-daemons) wazuh_daemons ;;
*)
	echo 'opsdeck-query: unknown query: enrol the host again' >&2
	exit 125
	;;
esac
