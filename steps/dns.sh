#!/bin/sh
# The phases of dns.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.
#
# The account pihole controls /etc/pihole, so root opens nothing there. `pihole-FTL --config` can
# change a setting only as root, and the API only with the operator's password. So the account edits
# pihole.toml itself, and FTL notices that within seconds.

settings=/etc/pihole/pihole.toml
# The entries are passed as one argument, which Linux limits to 128 KiB.
bytes_max=120000

as_pihole() {
	timeout 20 "$lib/opsdeck-as" pihole "$@"
}

# This awk program prints the entries of dns.hosts, one on each line. With `replace` set, it prints
# the whole file with $ENTRIES in their place. It accepts only the layout that FTL writes. Its
# exit status is 3 for any other layout, and 4 if FTL is not meant to take a change.
# shellcheck disable=SC2016
hosts_program='
function print_array(    n, entries, i) {
	n = split(ENVIRON["ENTRIES"], entries, "\n")
	print n ? "  hosts = [" : "  hosts = []"
	for (i = 1; i <= n; i++)
		print "    \"" entries[i] "\"" (i < n ? "," : "\n  ] ### CHANGED, default = []")
}
inside && /^ *\]/ { inside = 0; locked += /CHANGED \(env\)/; next }
inside {
	if (!sub(/^ *"/, "") || !sub(/",?$/, "") || /(^|[^\\])"/)
		strange = 1
	else if (!replace)
		print
	next
}
/^ *\[/ { table = $1 }
table == "[misc]" && /^ *readOnly = true/ { locked = 1 }
table == "[dns]" && /^ *hosts = \[(\].*)?$/ {
	found++
	inside = !/\]/
	if (replace)
		print_array()
	next
}
replace { print }
END { exit locked ? 4 : (found != 1 || inside || strange) ? 3 : 0 }'

# Set $entries to the lines of dns.hosts.
# shellcheck disable=SC2016
read_entries() {
	entries=$({
		as_pihole sh -c 'test -f "$2" && awk "$1" "$2"' sh "$hosts_program" "$settings" 2>/dev/null && printf 0 || printf %s $?
	} | head -c $bytes_max)
	if [ ${#entries} -ge $bytes_max ]; then
		refuse too-many-entries
	fi
	# The last line is the exit status.
	case $(printf '%s\n' "$entries" | tail -n 1) in
	0) entries=$(printf '%s\n' "$entries" | sed '$d') ;;
	3) refuse unknown-layout file="$settings" ;;
	4) refuse names-locked ;;
	*) refuse unreadable file="$settings" ;;
	esac
}

# write_entries ENTRIES: replace the file in one step, so that FTL never reads a part of it. Once
# FTL has passed the entries on to custom.list, flush its cache. Otherwise it would go on serving
# the upstream's answer for a new name, together with the new address. FTL may also have rewritten
# the file, and made its secrets readable for everybody, so set the mode again.
# shellcheck disable=SC2016
write_entries() {
	as_pihole sh -ec '
		new=$(mktemp "$2.XXXXXX")
		trap "rm -f $new" EXIT
		cp -p "$2" "$new"
		ENTRIES=$3 awk -v replace=1 "$1" "$2" >"$new"
		sync "$new"
		list_sum() { cksum "${1%/*}/hosts/custom.list" 2>&1 || true; }
		before=$(list_sum "$2") mode=$(stat -c %a "$new")
		mv "$new" "$2"
		for second in 1 2 3 4 5; do
			[ "$(list_sum "$2")" != "$before" ] || sleep 1
		done
		chmod "$mode" "$2"
		pkill -HUP -o -x -u pihole pihole-FTL || true' sh "$hosts_program" "$settings" "$1" >/dev/null
}

# filter_entries addresses|others: print the addresses of the step's name, or $entries without that
# name. An entry is an address, one or more names, and perhaps a comment.
filter_entries() {
	printf '%s\n' "$entries" | NAME=$object awk -v wanted="$1" 'NF {
		entry = $0
		comment = match($0, /#.*/) ? " " substr($0, RSTART) : ""
		gsub(/#.*|\\t/, " ")
		others = found = ""
		for (i = 2; i <= NF; i++)
			if (tolower($i) == ENVIRON["NAME"])
				found = 1
			else
				others = others " " $i
		if (wanted == "addresses" && found)
			print $1
		if (wanted == "others" && (!found || others != ""))
			print found ? $1 others comment : entry
	}'
}

# Print the valid addresses on standard input as dig writes them, sorted and with commas between them.
address_list() {
	perl -MSocket=:all -nle '
		$family = /:/ ? AF_INET6 : AF_INET;
		print inet_ntop($family, inet_pton($family, $_) // next)' | sort -u | paste -sd , -
}

# split_list LIST: print each address on a line.
split_list() {
	printf '%s\n' "$1" | tr , '\n'
}

new_addresses() {
	split_list "$p_address" | address_list
}

# entries_with LIST: print $entries, changed so that the step's name has these addresses.
entries_with() {
	local address
	filter_entries others
	for address in $(split_list "$1"); do
		echo "$address $object"
	done
}

# ask NAME TYPE: print the answer of the Pi-hole on this host.
# shellcheck disable=SC2016
ask() {
	as_pihole sh -c '
		port=$(sed -n "s/^port=//p" /etc/pihole/dnsmasq.conf)
		dig -r @127.0.0.1 -p "${port:-53}" -q "$1" -t "$2" +time=2 +tries=1 +noall +comments +answer' sh "$@" 2>/dev/null
}

# Print the addresses that Pi-hole gives for the step's name with authority, as it does for its own.
served_addresses() {
	local type
	for type in A AAAA; do
		ask "$object" $type | head -c $bytes_max | awk '/^;; flags:[a-z ]* aa/ { is_own = 1 } is_own && $4 ~ /^A+$/ { print $5 }'
	done | address_list
}

# serves WANTED FORMER: true if Pi-hole answers with all addresses of the first list, and with no
# other of the second. It passes a name that it lacks to its upstream, which may answer anything.
serves() {
	local address
	served=$(served_addresses)
	for address in $(split_list "$1,$2"); do
		case ,$1,/,$served, in
		*,"$address",*/*,"$address",*) ;;
		*,"$address",*) return 1 ;;
		esac
	done
	ask pi.hole A >/dev/null
}

check_params() {
	local address
	case $verb:$p_address in
	set:) refuse set-params ;;
	remove:?*) refuse remove-params ;;
	esac
	for address in $(split_list "$p_address"); do
		[ -n "$(echo "$address" | address_list)" ] || refuse invalid-address address="$address"
	done
}

# shellcheck disable=SC2016
is_alias() {
	as_pihole awk -F '[=,]' -v name="$object" '$1 == "cname" {
		sub(/,[0-9]+$/, "")
		for (i = 2; i < NF; i++)
			found += tolower($i) == name
	} END { exit !found }' /etc/pihole/dnsmasq.conf >/dev/null 2>&1
}

# ---- phases

do_state() {
	need_root
	if ! command -v perl >/dev/null || ! command -v dig >/dev/null; then
		refuse no-pihole
	fi
	check_params
	read_entries
	echo "addresses $(filter_entries addresses | address_list)"
}

do_show() {
	local before after
	before=$(old addresses) after=$(new_addresses)
	! is_alias || refuse cname name="$object"
	if [ "$before" = "$after" ]; then
		if [ -n "$before" ]; then
			fact unchanged name="$object" addresses="$before"
		else
			fact stays-absent name="$object"
		fi
		fact nothing-to-undo
		echo revert
		return
	fi
	if [ -n "$before" ]; then
		echo "remove $object $before"
		fact addresses-back name="$object" addresses="$before"
		echo "revert set $object address=$before"
	else
		fact name-removed name="$object"
		echo "revert remove $object"
	fi
	if [ -n "$after" ]; then
		echo "add $object $after"
	fi
	fact cache-flushed
}

do_save() {
	read_entries
	printf '%s\n' "$entries" >"$dir/entries"
	entries_with "$(new_addresses)" >"$dir/after"
}

do_apply() {
	read_entries
	if [ "$(filter_entries addresses | address_list)" != "$(new_addresses)" ]; then
		write_entries "$(entries_with "$(new_addresses)")"
	fi
}

do_healthy() {
	ask pi.hole A >/dev/null || refuse no-answer
	if ! serves "$(new_addresses)" "$(old addresses)"; then
		[ -n "$served" ] || served=$(fact nothing)
		refuse wrong-answer answer="$served" name="$object"
	fi
}

do_undo() {
	local attempt
	read_entries
	if [ "$(filter_entries addresses | address_list)" = "$(old addresses)" ]; then
		return
	fi
	# Restore the order and the comments too, unless somebody has changed another name meanwhile.
	if [ "$entries" = "$(cat "$dir/after")" ]; then
		write_entries "$(cat "$dir/entries")"
	else
		write_entries "$(entries_with "$(old addresses)")"
	fi
	for attempt in 1 2 3; do
		if serves "$(old addresses)" "$(new_addresses)"; then
			fact answer-back
			return
		fi
		sleep 1
	done
	fact answer-not-back tries="$attempt"
}
