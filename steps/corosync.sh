#!/bin/sh
# What file.sh does for the corosync.conf of a Proxmox VE cluster. Proxmox copies that file to all nodes and
# makes corosync load it as soon as it is written, even if it is broken. It ignores a file whose
# config_version is lower than the present one.

is_corosync() {
	[ "$object" = /etc/pve/corosync.conf ]
}

# config_version FILE: print it, or 0 unless the file has exactly one. Proxmox would also take it from a comment.
config_version() {
	awk '/config_version/ { count++; sub(/^[ \t]*config_version[ \t]*:[ \t]*/, ""); version = $0 }
		END { print (count == 1 && version ~ /^[1-9][0-9]*[ \t]*$/ && version + 0 < 1e9 ? version + 0 : 0) }' "$1"
}

# Print the config_version with which each present member of the cluster runs.
member_versions() {
	corosync-cmapctl runtime.members. | awk -F '[. ]' '
		$4 == "config_version" { version[$3] = $NF }
		$4 == "status" && $NF == "joined" { print version[$3] }'
}

# corosync_settings FILE: print "SECTION.KEY VALUE" for each setting. Nodes, and keys that are repeated, get
# numbers. A line that corosync and Proxmox might read differently is printed after the word "unclear".
corosync_settings() {
	tr '\0' '\1' <"$1" | awk '
		length($0) > 500 { print "unclear", $0; next }
		/^[ \t]*(#|$)/ { next }
		/^[ \t]*[a-z0-9_]+[ \t]+[{][ \t]*$/ { path = path $1 ($1 == "node" ? "-" (++nodes) : "") "."; next }
		/^[ \t]*[}][ \t]*$/ { sub(/[^.]*[.]$/, "", path); next }
		/^[ \t]*[a-z0-9_]+:[ \t]+[!-~]+[ \t]*$/ && !/[#{}]/ {
			key = path substr($1, 1, length($1) - 1)
			print key, $2, ++seen[key]
			next
		}
		{ print "unclear", path, $0 }'
}

# vital_settings FILE: print what corosync accepts in a test, although a change could split the cluster, either
# at once or when the next node restarts.
vital_settings() {
	corosync_settings "$1" | awk '
		$1 == "totem.config_version" { print $1 }
		$1 ~ /^totem[.](cluster_name|secauth|crypto_.*|key|keyfile|transport|ip_version|nodeid)$/
		$1 ~ /^totem[.]interface[.](mcastport|knet_transport)$/
		$1 ~ /^nodelist[.]/ && $1 !~ /[.]ring[0-7]_addr$/
		$1 ~ /^quorum[.]/ && $1 !~ /^quorum[.]device[.](net[.]|.*timeout$)/' | sort
}

unclear_lines() {
	corosync_settings "$1" | sed -n '/^unclear /p'
}

# link_addresses FILE LINK
link_addresses() {
	corosync_settings "$1" | sed -n "/^nodelist[.].*[.]ring$2_addr /p"
}

# keeps_working_link FILE: true if it leaves a link alone that now connects this node with all other members.
keeps_working_link() {
	local link
	for link in $(corosync-cfgtool -s | awk -v members="$(member_versions | wc -l)" '
		$2 == "ID" { link = $3; reached = 0 }
		$1 == "status" || ($NF ~ /^(localhost|connected|connected:1)$/ && ++reached == members + 0) { print link }'); do
		if [ "$(link_addresses "$1" "$link")" = "$(link_addresses "$object" "$link")" ]; then
			return 0
		fi
	done
	return 1
}

# Proxmox has a stricter parser of its own.
proxmox_parses() {
	[ ! -e /usr/share/perl5/PVE/Corosync.pm ] || perl -MPVE::Corosync -0777 -ne 'PVE::Corosync::parse_conf("new", $_)' <"$1"
}

is_quorate() {
	corosync-quorumtool -s | grep '^Quorate: *Yes' >/dev/null
}

# True if the cluster has its quorum only with the vote of its quorum device.
needs_device() {
	corosync-quorumtool -s | awk '/^Total votes:/ { votes += $3 } /^Quorum:/ { votes -= $2 }
		$1 ~ /^(0|0x0+)$/ && $3 == "Qdevice" { votes -= $2 } END { exit votes >= 0 }'
}

device_settings() {
	corosync_settings "$1" | sed -n '/^quorum[.]device[.]/p' | sort
}

# Print the timeouts that are so short that a busy node would drop out. corosync accepts a token of 30 ms.
short_timeouts() {
	corosync_settings "$1" | awk '$1 ~ /^totem[.](token|consensus)$/ && $2 < 1000 { print $1, $2 }'
}

show_corosync() {
	if [ "$verb" != write ] || was absent; then
		refuse corosync-edit-only
	fi
	fact corosync-everywhere
	fact corosync-quorum
	fact corosync-version version="$(config_version "$object")"
	fact corosync-members
}

check_corosync() {
	local version
	version=$(config_version "$object")
	if [ "$(config_version "$dir/new")" -le "$version" ]; then
		refuse corosync-low-version version="$((version + 1))"
	elif ! corosync -t -c "$dir/new" >"$dir/validator" 2>&1; then
		refuse corosync-invalid how="$(how_to_read validator)"
	elif ! proxmox_parses "$dir/new" >"$dir/validator" 2>&1; then
		refuse corosync-unparsable how="$(how_to_read validator)"
	elif [ -n "$(unclear_lines "$dir/new")" ] && [ "$(unclear_lines "$dir/new")" != "$(unclear_lines "$object")" ]; then
		refuse corosync-ambiguous
	elif [ "$(vital_settings "$object")" != "$(vital_settings "$dir/new")" ]; then
		refuse corosync-identity
	elif ! keeps_working_link "$dir/new"; then
		refuse corosync-no-link
	elif [ "$(device_settings "$object")" != "$(device_settings "$dir/new")" ] && needs_device; then
		refuse corosync-device
	elif short_timeouts "$dir/new" | grep -qvxFe "$(short_timeouts "$object")"; then
		refuse corosync-timeout
	fi
	member_versions >"$dir/members"
}

# Wait until all former members have run with the present file for five seconds, which is longer than
# corosync needs to notice a lost member.
await_corosync() {
	local good=0 version
	version=$(config_version "$object")
	for _ in $(seq 18); do
		if is_quorate && [ "$(member_versions | grep -cx "$version")" -ge "$(wc -l <"$dir/members")" ]; then
			good=$((good + 1))
		else
			good=0
		fi
		[ $good -le 5 ] || return 0
		sleep 1
	done
	refuse corosync-not-running version="$version"
}

# The old settings return under a new version.
undo_corosync() {
	local version
	is_quorate || refuse corosync-no-quorum dir="$dir"
	if ! cmp -s "$object" "$dir/new" && ! cmp -s "$object" "$dir/renumbered"; then
		refuse corosync-changed-again
	fi
	version=$(($(config_version "$object") + 1))
	sed "/^[[:blank:]]*config_version[[:blank:]]*:/s/:.*/: $version/" "$dir/old" >"$dir/renumbered"
	put "$dir/renumbered"
	await_corosync
	fact corosync-back version="$version"
}
