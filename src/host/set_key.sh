#!/bin/sh
# set_key.sh LINES KEYS: make LINES the server's only lines in the authorized_keys of the account
# that runs this. A line is the server's, whatever its options, if it ends with one of the server's
# comments or contains one of KEYS. Both arguments have one item on each line, and may be empty.
# shellcheck disable=SC3043 # dash and BusyBox ash have local
umask 077
keys=${2:-no line has this text}

other_lines() {
	grep -avE ' opsdeck-(read|apply)[[:space:]]*$' "$1" | grep -avF -e "$keys"
}

# replace_lines FILE LINES
replace_lines() {
	local ours others
	ours=$(
		grep -asE ' opsdeck-(read|apply)[[:space:]]*$' "$1"
		grep -asF -e "$keys" "$1" | grep -avE ' opsdeck-(read|apply)[[:space:]]*$'
	)
	if [ "$ours" = "$2" ]; then
		return 0
	fi
	mkdir -p "${1%/*}" || return
	# Append first: on a full disk this fails before the other keys are at risk.
	printf '\n%s\n' "$2" >>"$1" || return
	if [ ! -r "$1" ]; then
		echo "cannot read $1" >&2
		return 1
	fi
	others=$(other_lines "$1")
	# Write in place, because on Proxmox the file is a link.
	printf "%s${others:+\\n}%s${2:+\\n}" "$others" "$2" >"$1"
}

# OpenWrt keeps root's keys here.
if [ -w /etc/dropbear/authorized_keys ]; then
	replace_lines /etc/dropbear/authorized_keys "$1" || exit
	replace_lines "$HOME/.ssh/authorized_keys" '' || exit
else
	replace_lines "$HOME/.ssh/authorized_keys" "$1" || exit
fi
replace_lines "$HOME/.ssh/authorized_keys2" ''
