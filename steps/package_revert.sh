#!/bin/sh
# The verb revert of package.yml, which takes back what package_files.sh has recorded of an earlier step.

# Print the simulation that would take the whole update back.
reversed_update() {
	awk '{ print $1, $3, $2 }' "$kept/updates/$p_update"
}

# Print "WORD NAME FROM TO" for the named packages and the others of their sources, unless they have their old version. The word is
# "later" if the package has changed again, "missing" if its source lacks an old file, and otherwise "wanted".
sort_update() {
	{
		installed_versions | sed 's/^/installed /; s/=/ /'
		reversed_update | awk '$3 != "-" { print $1 "=" $3 }' | not_kept | not_offered | sed 's/^/missing /; s/=/ /'
		reversed_update | sed 's/^/move /'
	} | names=$names awk 'function source_of(name) { return name in source ? source[name] : name }
		$1 == "installed" { version[$2] = $3; source[$2] = $4 }
		$1 == "missing" && version[$2] != $3 { missing[source_of($2)] }
		$1 == "move" {
			for (i = split(ENVIRON["names"], names); i > 0; i--)
				if (names[i] == "all" || source_of(names[i]) == source_of($2))
					break
			now = version[$2] == "" ? "-" : version[$2]
			if (i > 0 && now != $4 "")
				print now != $3 "" ? "later" : source_of($2) in missing ? "missing" : "wanted", $2, $3, $4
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
	(try_revert "$wanted") 2>/dev/null || try_revert "$(echo "$wanted" | grep -v ' -$')"
}

# Say what stays as it is, and what may not work with the old version.
# shellcheck disable=SC2046 # lists of words
show_reverted() {
	local sorted
	sorted=$(sort_update)
	list_fact changed-since packages $(echo "$sorted" | awk '$1 == "later" { print $2 }')
	list_fact files-missing packages $(echo "$sorted" | awk '$1 == "missing" { print $2 }')
	list_fact additions-stay packages \
		$(echo "$sorted" | awk '$1 == "wanted" { print $2 }' | grep -vxF "$(old simulation | cut -d ' ' -f 1)")
	list_fact data-converted packages $(old simulation | grep -v ' -$' | migrating)
}
