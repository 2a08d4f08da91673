#!/bin/sh
# The verb revert of package.yml, which takes back what package_files.sh has recorded of an earlier step.

# Print the simulation that would take the whole update back.
reversed_update() {
	awk '{ print $1, $3, $2 }' "$kept/updates/$p_update"
}

# Print "WORD NAME FROM TO" for the named packages and the others of their sources, unless they have their old version, or were
# removed since. A source stays as a whole, and the word says why: one of its packages has changed "later", is "held", or its old
# file is "missing". Otherwise the word is "wanted".
sort_update() {
	{
		installed_versions | sed 's/^/installed /; s/=/ /'
		reversed_update | awk '$3 != "-" { print $1 "=" $3 }' | not_kept | not_offered | sed 's/^/missing /; s/=/ /'
		apt-mark showhold | sed 's/^/held /'
		reversed_update | sed 's/^/move /'
	} | names=$names awk 'function source_of(name) { return name in source ? source[name] : name }
		BEGIN { split(ENVIRON["names"], names) }
		$1 == "installed" { version[$2] = $3; source[$2] = $4; next }
		$1 != "move" { obstacle[$2] = $1; next }
		{ now = $2 in version ? version[$2] : "-" }
		now == $4 "" || now == "-" && $3 != "-" { next }
		now != $3 "" { obstacle[$2] = "later" }
		$2 in obstacle { stays[source_of($2)] = obstacle[$2] }
		{ moves[++count] = $2 " " $3 " " $4; sources[count] = source_of($2) }
		END {
			for (i in names)
				named[source_of(names[i])]
			for (i = 1; i <= count; i++)
				if ("all" in named || sources[i] in named)
					print (sources[i] in stays ? stays[sources[i]] : "wanted"), moves[i]
		}'
}

# try_revert MOVES: print apt's simulation of these moves, or refuse if it would do more than take the update back.
try_revert() {
	local state moves name
	state=$(echo "$1" | sed 's/^/simulation /')
	# shellcheck disable=SC2046 # a list of words
	moves=$(simulate install $(exact 3)) || exit
	# apt may also remove a package that the update has added, if that is in the way.
	name=$(echo "$moves" | grep -vxF -e "$1" -e "$(reversed_update | grep ' -$')" | sed 's/ .*//; 1q')
	[ -z "$name" ] || refuse revert-changes-more package="$name"
	echo "$moves"
}

simulate_revert() {
	local name wanted
	[ -f "$kept/updates/$p_update" ] || refuse unknown-update
	for name in $names; do
		[ "$object" = all ] || reversed_update | cut -d ' ' -f 1 | grep -qxF "$name" || refuse not-in-update package="$name"
	done
	wanted=$(sort_update | sed -n 's/^wanted //p')
	wanted=$(echo "$wanted" | grep -vxF "$(echo "$wanted" | grep ' -$' | of_kernels "$(uname -r && pinned_kernels)")") || true
	if [ -z "$wanted" ]; then
		name=$(sort_update | awk '$1 == "missing" && $4 != "-" { print $2, $4; exit }')
		[ -z "$name" ] || refuse old-version-missing package="${name% *}" version="${name#* }"
		return 0
	fi
	# The packages that the update has added stay if something else needs them by now.
	(try_revert "$wanted") 2>/dev/null && return
	wanted=$(echo "$wanted" | grep -v ' -$') || return 0
	try_revert "$wanted"
}

# Say what stays as it is, and what may not work with the old version.
# shellcheck disable=SC2046 # lists of words
show_reverted() {
	local sorted
	sorted=$(sort_update)
	list_fact changed-since packages $(echo "$sorted" | awk '$1 == "later" { print $2 }')
	list_fact on-hold packages $(echo "$sorted" | awk '$1 == "held" { print $2 }')
	list_fact files-missing packages $(echo "$sorted" | awk '$1 == "missing" { print $2 }')
	list_fact additions-stay packages \
		$(echo "$sorted" | awk '$1 == "wanted" { print $2 }' | grep -vxF "$(old simulation | cut -d ' ' -f 1)")
	list_fact data-converted packages $(old simulation | grep -v ' -$' | migrating)
}

# dpkg gives an old version no file that a newer package has taken over. The file then goes with that package, so install those again.
regain_files() {
	local versions
	versions=$(tr -d '\r' <"$dir/apt" | awk '$1 == "Unpacking" { gsub(/[()]/, ""); version = $2 "=" $3 }
		/^Replaced by files in installed package/ { print version }' | sed "s/:$(dpkg --print-architecture)=/=/" | sort -u)
	# shellcheck disable=SC2046 # a list of words
	[ -z "$versions" ] || keeping_stopped run_apt --reinstall install $(echo "$versions" | prefer_kept again)
}

# unattended-upgrades would install the new versions again within a day. So bar it from each reverted package, until a step finds
# that at another version.
bar_reverted() {
	local file=/etc/apt/apt.conf.d/51opsdeck-reverted lines
	lines=$({
		installed_versions
		cat $file 2>/dev/null || true
		[ "$verb" != revert ] || old simulation | awk '{ name = $1; sub(/:.*/, "", name); gsub(/[.+]/, "[&]", name)
			print "Unattended-Upgrade::Package-Blacklist:: \"" name "$\"; // " $1 "=" $3 }'
	} | awk 'NF == 2 { installed[$1] } $4 in installed && !seen[$4]++')
	if [ -z "$lines" ]; then
		rm -f $file
		return
	fi
	# apt ignores this name, and could not work at all with half a line.
	echo "$lines" >$file.bak
	sync $file.bak
	mv $file.bak $file
}
