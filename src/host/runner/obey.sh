#!/bin/sh
# embed: verbatim
# Says which files root may run or use as configuration.

# is_login_home PATH: true for the home of an account that has a shell.
is_login_home() {
	account_entries passwd | grep -Ev '/(nologin|false)$' | cut -d : -f 6 | grep -qxF -- "$1"
}

# may_obey PATH [VIEWER]: true if only root and accounts that can become root anyway can change it.
# Otherwise $distrust has the reason and the fix. A review passes the VIEWER as_anybody, so that it
# reveals nothing about closed directories. Call it again without one right before the path is used.
may_obey() {
	local admin_groups untrusted unresolved remedy=''
	read_admin_groups
	if ! is_trusted "$1" "$admin_groups" "${2-}"; then
		distrust=$(explain_distrust)
		return 1
	fi
}

# obeys PATH...: may_obey for the helpers of checks.
obeys() {
	local kinds="$lib/steps" path
	for path; do
		if ! may_obey "$path"; then
			one_line "$distrust"
			return 1
		fi
	done
}

# Set $admin_groups to the groups whose members can become root, in the format of is_trusted.
read_admin_groups() {
	admin_groups=$(awk '$1 == "group" && $2 == "admins" { for (i = 4; i <= NF; i++) printf "%s%s", n++ ? "|" : "", $i }' \
		"${kinds%/*}/risks.txt")
}

# Print a fact about the $untrusted and $remedy of is_trusted.
explain_distrust() {
	if [ -z "$remedy" ] && [ ! -h "$untrusted" ] && is_absent "$untrusted"; then
		fact distrust-absent path="$untrusted"
	elif [ -z "$remedy" ]; then
		fact distrust-special path="$untrusted"
	elif [ -k "$untrusted" ]; then
		fact distrust-sticky path="$untrusted"
	elif [ "$remedy" = 'chown root' ] && is_login_home "$untrusted"; then
		# Do not advise chown for a home directory: that could lock its account out.
		fact distrust-home path="$untrusted"
	elif [ -d "$untrusted" ]; then
		fact distrust-directory path="$untrusted" remedy="$remedy"
	else
		fact distrust-file path="$untrusted" remedy="$remedy"
	fi
}
