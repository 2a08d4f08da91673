#!/bin/sh
# Finds the resolvers that the host uses, and a name that its own resolver serves.
own=$(ss -Hlun 'sport = :53' | awk '{ print $4 }' | sed -E 's/:53$//; s/%.*//; s/^(0.0.0.0|[*]|.::.)$/127.0.0.1/' |
	grep -E '^[0-9.]+$' | grep -Ev '^127.0.0.5[34]$' | sort -u | head -n 1)

added_hosts() {
	cat /etc/dnsmasq.conf /etc/dnsmasq.d/* | sed -n 's,^addn-hosts=\(/[A-Za-z0-9_./-]*\)$,\1,p' | head -n 8
}

for file in $(added_hosts); do
	case $file in
	/etc/*) watch "$file" ;;
	esac
done

# read_as ACCOUNT FILE...: print the files without root's rights. A service can replace such a file
# with a link to a secret, and would then see its words in our queries.
read_as() (
	reader=$1
	shift
	if [ "$(id -u)" = 0 ]; then
		as_account "$reader" 5 head -q -c 100000 "$@"
	else
		# An ordinary login cannot change its account, so it follows no link.
		for file; do
			timeout 5 dd if="$file" iflag=nofollow bs=100000 count=1
		done
	fi
)

hosts_files() {
	local file
	for file in $(added_hosts); do
		read_as nobody "$file"
	done
}

# Some names that unbound, dnsmasq or BIND serve from their own configuration, each with a type.
# The check pihole reads the names of a Pi-hole at each run, so that removing one raises no alarm.
own_names() {
	{
		cat /etc/unbound/unbound.conf /etc/unbound/unbound.conf.d/*.conf /etc/dnsmasq.conf /etc/dnsmasq.d/* |
			sed -En "s/^[[:blank:]]*local-data: *[\"']([^ ]+) .*/\1 A/p; s@^(host-record=|address=/)([^,/]+).*@\2 A@p"
		hosts_files | awk '/^[0-9]/ { print $2, "A" }'
		sed -n 's/^[[:blank:]]*zone *"\([^"]*\)".*/\1 SOA/p' /etc/bind/named.conf.local
	} | sed 's/[.] / /' | grep -E '^[A-Za-z0-9][A-Za-z0-9.-]* [A-Z]+$' | head -n 5
}

if [ ! -x /usr/bin/dig ]; then
	exit 0
fi

# answers SERVER NAME TYPE. After a timeout, dig prints the question in a comment, which is no answer.
answers() {
	dig "@$1" -q "$2" -t "$3" +time=2 +tries=1 +noall +answer | grep -q "^[^;].*[[:blank:]]$3[[:blank:]]"
}

if [ -n "$own" ]; then
	own_names | while read -r name type; do
		if answers "$own" "$name" "$type"; then
			item dns "$name" "server=$own" "query=$name" "type=$type"
			break
		fi
	done
fi

# Questions for a resolver that does not resolve the Internet's names, the most telling first, each with the status
# that shows that it works. A name "invalid" is not expected to exist in any domain.
local_questions=$(
	domains=$(awk '$1 == "search" || $1 == "domain" { found = $2 "\n" $3 "\n" $4 } END { print found }' /etc/resolv.conf)
	{
		# A resolver may know the host's name only from a DHCP lease, which it can forget.
		if [ -n "$(ip -4 address show dynamic)" ]; then
			echo 'localhost NOERROR'
		fi
		echo "$(timeout 2 hostname -f) NOERROR"
		echo "$domains" | awk -v host="$(hostname -s)" 'NF { print host "." $1, "NOERROR" }'
		echo 'localhost NOERROR'
		echo "$domains" | awk 'NF { print "invalid." $1, "NXDOMAIN" }'
		echo 'invalid NXDOMAIN'
	} | sed 's/[.]* / /' | grep -E '^[A-Za-z0-9][A-Za-z0-9.-]* [A-Z]+$' | uniq
)

# first_local_question SERVER: print the first of these that the server answers as expected.
first_local_question() {
	local name status
	echo "$local_questions" | while read -r name status; do
		case $status,$(dig "@$1" -q "$name" -t A +time=1 +tries=1 +noall +comments +answer) in
		NOERROR,*[[:blank:]]IN[[:blank:]]A[[:blank:]]* | NXDOMAIN,*'status: NXDOMAIN'*)
			echo "$name $status"
			break
			;;
		esac
	done
}

suggest_query() { # SERVER
	local question
	if ! answers "$1" . NS && question=$(first_local_question "$1") && [ -n "$question" ]; then
		# Healthy resolvers may give a local name different addresses, such as 127.0.1.1 for their own.
		item dns "$1" "server=$1" "query=${question% *}" "status=${question#* }" compare=false
		note "$1 resolves no name on the Internet now, so it is only asked for ${question% *}"
	else
		item dns "$1" "server=$1" query=. type=NS
	fi
}

# The check services already asks the host's own resolver for a name on the Internet.
# Ask all the others at once, so that those that are down do not use up the time limit.
awk -v own="$own" '$1 == "nameserver" && $2 != own { print $2 }' /etc/resolv.conf | sort -u | while read -r server; do
	suggest_query "$server" &
done | sort
