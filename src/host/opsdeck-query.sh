#!/bin/sh
# shellcheck disable=SC3043,SC2154 # dash and BusyBox ash have local
# embed: verbatim

# opsdeck-query QUERY [ARGUMENT...]: ask a service one fixed question.
#
# These services have no read-only access, so opsdeck-check must not get their sockets or keys.
# Checks call this program through opsdeck-as, which sets the account and the environment.
# The installed file begins with is_trusted.sh.
set -u

# listener_uids ADDRESS PORT: print the owners of the sockets that accept connections there.
listener_uids() {
	local exact="$1" any=0.0.0.0
	case $1 in
	*:*) any='[::]' ;;
	esac
	# ss prints * for a socket that accepts both IPv4 and IPv6, and no uid for root.
	ss -Htlne "sport = :$2" | awk -v exact="$exact" -v any="$any" '
		{ sub(/(%.*)?:[0-9]+$/, "", $4) }
		$4 == exact || $4 == "[::ffff:" exact "]" || $4 == any || $4 == "*" {
			print match($0, / uid:[0-9]+/) ? substr($0, RSTART + 5, RLENGTH - 5) : 0
		}' | sort -u
}

# require_listener ACCOUNT ADDRESS PORT: exit if the address is on this host, and the port belongs
# to neither root nor the account. Any account can take the port while the service is down.
require_listener() {
	local route owner
	if ! route=$(ip route get "$(echo "$2" | tr -d '[]')"); then
		exit 126
	fi
	if [ "${route%% *}" != local ]; then
		return
	fi
	owner=$(listener_uids "$2" "$3")
	# The listener may have closed its socket to hide, and could open it again.
	if [ -z "$owner" ]; then
		echo "the key was not sent: ss shows no listener on port $3" >&2
		exit 126
	fi
	if [ "$owner" != 0 ] && [ "$owner" != "$1" ] && [ "$owner" != "$(id -u -- "$1" 2>/dev/null)" ]; then
		echo "the key was not sent: port $3 belongs to uid $owner, not to $1" >&2
		exit 126
	fi
}

json_curl() {
	curl -q -sS --max-time 10 --proto =http,https -H 'Accept: application/json' "$@"
}

# keyless_curl CURL-CONFIG ARGUMENT...: use only the lines of the file that say how to connect.
keyless_curl() {
	local config="$1"
	shift
	grep -E '^[[:blank:]]*-*(cacert|capath|cert|key|insecure|k|pinnedpubkey|resolve)([[:space:]=:]|$)' "$config" |
		json_curl -K - "$@"
}

# http_get ACCOUNT CURL-CONFIG URL [QUERY-STRING]: ACCOUNT is the name or number of the service's account.
http_get() {
	local account="$1" config="$2" url="$3${4:+?$4}" probe code address port
	# A curl config file can make curl read and write any file.
	if [ "$config" != /dev/null ] && ! is_trusted "$config"; then
		echo "$untrusted must belong to root, and be writable only for root" >&2
		exit 126
	fi
	# The API key gives full control, so first find out whether it is needed, and who would get
	# it.
	probe=$(keyless_curl "$config" -o /dev/null -w '%{http_code} %{remote_ip} %{remote_port}' --url "$url") || exit
	read -r code address port <<-END
		$probe
	END
	if [ "$config" = /dev/null ] || { [ "$code" != 401 ] && [ "$code" != 403 ]; }; then
		keyless_curl "$config" -w '\n%{json}' --url "$url"
		return
	fi
	case $address in
	*:*) address="[$address]" ;;
	esac
	require_listener "$account" "$address" "$port"
	# A name such as localhost has several addresses. Use only the address that was tested.
	json_curl --connect-to "::$address:$port" -K "$config" -w '\n%{json}' --url "$url"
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
				printf '%s\n' "$url"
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
	# A Pi-hole without a password needs no session. If it has one, this request returns an
	# error.
	if [ -z "$session" ]; then
		pihole_curl --url "$url$1"
		return
	fi
	printf 'X-FTL-SID: %s\n' "$session" | pihole_curl -H @- --url "$url$1"
	status=$?
	# Log out: Pi-hole limits the number of sessions, so ours would soon lock the operator out.
	printf 'X-FTL-SID: %s\n' "$session" | pihole_curl -H @- -X DELETE --url "${url}auth" >/dev/null
	return $status
}

# Print "record NAME TYPE VALUE" for each local name. Versions 5 and 6 use different files.
pihole_records() {
	cat /etc/pihole/hosts/custom.list /etc/pihole/custom.list /etc/pihole/dnsmasq.conf \
		/etc/dnsmasq.d/05-pihole-custom-cname.conf 2>/dev/null | awk '
		function record(name, type, value) {
			if (name ~ /^[a-z0-9_][a-z0-9_.-]*$/)
				print "record", name, type, value
		}
		{ sub(/#.*/, ""); $0 = tolower($0) }
		$1 ~ /^[0-9a-f]*[.:][0-9a-f.:]+$/ {
			for (i = 2; i <= NF; i++)
				record($i, index($1, ":") ? "AAAA" : "A", $1)
		}
		sub(/^cname=/, "") {
			sub(/,[0-9]+$/, "")
			n = split($0, names, ",")
			for (i = 1; i < n; i++)
				record(names[i], "CNAME", names[n])
		}'
}

# pihole_ask PORT NAME: print the answer of the Pi-hole on this host.
pihole_ask() {
	dig -r @127.0.0.1 -p "$1" -q "$2" -t A +time=3 +tries=2 +noall +comments +answer
}

# pihole_status PORT NAME: print the status of that answer, or "silent".
pihole_status() {
	pihole_ask "$@" | awk -F 'status: |, id' '/HEADER/ { status = $2 } END { print status ? status : "silent" }'
}

pihole_sql() {
	pihole-FTL sqlite3 -batch -readonly /etc/pihole/gravity.db "$1" 2>/dev/null
}

# pihole_blocking PORT: count the block lists in use, and ask for names from those of the group
# Default. One blocked name is enough, since a rule may allow the others.
pihole_blocking() {
	local lists='FROM adlist JOIN adlist_by_group ON adlist_id = id WHERE enabled' name result=''
	pihole_sql "SELECT 'lists ' || count(*) $lists AND group_id IN (SELECT id FROM [group] WHERE enabled)"
	for name in $(pihole_sql "SELECT trim(domain, '|^') FROM gravity WHERE adlist_id IN (SELECT id $lists AND group_id = 0)
		AND domain NOT IN (SELECT domain FROM domainlist) LIMIT 5"); do
		result="unblocked $name"
		# The form of a blocked answer depends on the version and on dns.blocking.mode.
		if pihole_ask "$1" "$name" | grep -Eq 'EDE: 15|[[:blank:]](0\.0\.0\.0|127\.0\.0\.1)$|ANSWER: 0, AUTHORITY: 0'; then
			result="blocked $name"
			break
		fi
	done
	printf '%s\n' "$result"
}

# Test Pi-hole as a client would. Only the account pihole can read the names to ask for.
pihole_dns() {
	local port status
	if ! command -v dig >/dev/null; then
		echo 'dig is not installed (package bind9-dnsutils)' >&2
		return 127
	fi
	port=$(sed -n 's/^port=\([0-9]*\)$/\1/p' /etc/pihole/dnsmasq.conf 2>/dev/null)
	port=${port:-53}
	status=$(pihole_status "$port" pi.hole)
	printf 'port %s\nlocal %s\n' "$port" "$status"
	if [ "$status" = silent ]; then
		return 0
	fi
	# FTL serves expired answers for an hour, so only a new name shows that the upstream is gone.
	status=$(pihole_status "$port" "opsdeck-$(date +%s)-$$.example.com")
	echo "upstream $status"
	if [ "$status" != silent ]; then
		pihole_blocking "$port"
	fi
	pihole_records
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

# describe_containers ENGINE: print lines "container ID KEY VALUE". Other labels than these can hold
# secrets, and so can a rule of Traefik that matches a header or a query.
describe_containers() {
	local ids labels='traefik[.](enable|http[.]routers[.]|http[.]services[.][^.]*[.]loadbalancer[.]server[.](port|scheme)")'
	labels="$labels"'|com[.]docker[.]compose[.](project|service|oneoff|depends_on|project[.]working_dir)"'
	ids=$("$1" ps -q && "$1" ps -qn 100 -f status=exited) || return
	[ -n "$ids" ] || return
	# shellcheck disable=SC2016,SC2086 # a Go template, and a word for each container
	"$1" container inspect --format '{{$start := printf "\ncontainer %.12s" .ID}}
		{{if ne (printf "%.15s" .Name) "/opsdeck-drill-"}}
		{{$start}} name {{.Name}}{{$start}} pid {{.State.Pid}}{{$start}} state {{.State.Status}}
		{{$start}} image {{.Config.Image}}{{$start}} image_id {{printf "%.19s" .Image}}
		{{with .HostConfig}}{{$start}} mode {{.NetworkMode}}{{$start}} restart {{.RestartPolicy.Name}}
		{{$start}} devices {{len .Devices}} {{.Privileged}}
		{{range $port, $all := .PortBindings}}{{range $all}}{{$start}} port {{$port}} {{.HostPort}} {{.HostIP}}
		{{end}}{{end}}{{end}}
		{{range $port, $_ := .NetworkSettings.Ports}}{{$start}} exposed {{printf "%q" $port}}
		{{end}}
		{{range $name, $_ := .NetworkSettings.Networks}}{{$start}} network {{printf "%q %q %q" $name .IPAddress .Aliases}}
		{{end}}
		{{range .Mounts}}{{$start}} mount {{printf "%q %q" .Destination .Source}}
		{{end}}
		{{range $key, $value := .Config.Labels}}{{$start}} label {{printf "%q %q" $key $value}}
		{{end}}{{end}}' $ids |
		grep -iE "^container [0-9a-f]+ ([^l]|label \"($labels))" |
		sed -E '/ label /s/(Header|Query)[a-z]*[(].*/\1()"/I' | add_proxies
}

# Copy the description of the containers, and add the sites of the proxies that have a port on the host.
add_proxies() {
	local described programs program id pid
	described=$(cat)
	printf '%s\n' "$described"
	programs=$(grep -lsxE 'nginx|caddy|traefik' /proc/[0-9]*/comm)
	printf '%s\n' "$described" | awk '$3 == "pid" { pid = $4 } pid && ($3 == "port" || $3 $4 == "modehost") && !seen[$2]++ { print $2, pid }' |
		while read -r id pid; do
			for program in $programs; do
				# shellcheck disable=SC3013 # dash and BusyBox ash have -ef
				[ "${program%comm}ns/mnt" -ef "/proc/$pid/ns/mnt" ] || continue
				# shellcheck disable=SC3045 # and ulimit -v
				{ ulimit -v 300000 && timeout 5 nsenter -t "$pid" -n "${0%/*}/opsdeck-proxy" "$pid" 2>/dev/null </dev/null ||
					echo '{"unreadable":"1"}'; } |
					awk -v id="$id" 'NR <= 1500 { print "container", id, "found", $0 }'
				break
			done
		done
}

# list_listeners SOCKETS: print this output of ss, the containers and the Unix sockets, and exit.
list_listeners() {
	printf '%s\n' "$1"
	# Ask an engine only while it runs: the question would start Docker, and create Podman's storage.
	if [ -e /run/docker.pid ]; then
		describe_containers docker
	fi
	if [ -d /run/libpod ]; then
		case $1 in
		*'("conmon",'*) describe_containers podman ;;
		esac
	fi
	# The name of a process is too short to forge this line.
	echo 'the Unix sockets follow'
	exec ss -xlpnH
}

# Any account can open many sockets, and an image can have huge labels. Give each section 256 KiB, so
# that it cannot displace another, and print "incomplete" if a service may be missing. Then exit.
limit_listeners() {
	LC_ALL=C exec awk '
		$0 == "the Unix sockets follow" { in_unix = 1 }
		# Any account can put line breaks into the name of a Unix socket, and so forge other lines.
		in_unix && !/^u_str / { next }
		# The name of a process can have line breaks too, but it is too short for these beginnings.
		!/^(tcp|udp|u_str) +(LISTEN|UNCONN) +[0-9]+ +[0-9]+ |^container [0-9a-f]+ [a-z_]+ / { next }
		{ section = $1; port = $5; sub(/.*:/, "", port) }
		/^udp/ && port + 0 >= 32768 { next }
		/^(tcp|udp)/ && port + 0 < 1024 { section = "privileged" }
		# A range of ports has a line for each.
		/^container/ && $3 ~ /^(port|exposed)$/ && ++lines[$2, $3, $4 ~ /udp/] > 32 { next }
		/^container/ && $3 ~ /^(exposed|label|mount|found)$/ { section = $3 ($4 ~ /^"traefik/) }
		# Only the process with the lowest ID matters, and ss prints it last.
		!/^container/ {
			gsub(/  +/, " ")
			if (length($0) > 300)
				$0 = $1 " " $2 " " $3 " " $4 " " $5 " ... " substr($0, length($0) - 150)
		}
		length($0) < 8192 && (bytes[section] += length($0) + 1) <= 262144 { print; next }
		section != "u_str" { incomplete = 1 }
		END { if (incomplete) print "incomplete" }'
}

# Write what only root can find out about the host's services to a file. The check `services` parses
# it without privileges, and takes the targets of its probes from it, so that no key can choose them.
write_listeners() {
	# Only root can write in /run.
	local new="/run/opsdeck-listeners.$$" sockets
	umask 022
	# shellcheck disable=SC2064 # the name is known by now
	trap "rm -f $new" EXIT
	trap 'exit 143' TERM
	sockets=$(ss -tulpnH) || exit
	list_listeners "$sockets" | limit_listeners >"$new" || exit
	echo /run/opsdeck-listeners
	exec mv "$new" /run/opsdeck-listeners
}

case ${1:-} in
asterisk-channels) exec /usr/sbin/asterisk -rx 'core show channels' ;;
asterisk-contacts) exec /usr/sbin/asterisk -rx 'pjsip show contacts' ;;
asterisk-registrations) exec /usr/sbin/asterisk -rx 'pjsip show registrations' ;;
asterisk-sip) exec /usr/sbin/asterisk -rx 'sip show registry' ;;
gvm-tasks) exec /usr/bin/gvm-cli --config "$2" socket --xml "<get_tasks filter='rows=-1 apply_overrides=1'/>" ;;
http) http_get "$2" "$3" "$4" "${5:-}" ;;
listeners) write_listeners ;;
pihole-dns) pihole_dns ;;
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
