#!/bin/sh
# Finds what ordinary accounts would gain if the data in $place were put at $path, for backup.sh.
#
# A snapshot has the owners and modes of its files, but it does not prove where they were. Whoever
# can write to a directory can lead the backup job from there to the files of others, with a link or by
# winning a race. So the tree is judged as it will be after the replacement, wherever it has come from.
#
# An entry is a line "UID GID MODE TYPE NAME". The mode is octal, and the type is as in ls(1). A gain is
# a line "REASON ACCOUNT NAME", with a UID or "several" for the account:
#
#   foreign   the account can write to a directory above this entry, whose other owner follows after a colon
#   owner     the entry at the path has another owner now
#   mode      the entry at the path has another type or group now, or gives fewer rights to its group or to everybody
#   acl       the entry has an ACL in the data or at the path
#   sticky    the account can take any name in this sticky directory that is free, even for a moment
#   writer    the account can write to this directory, and so could have misled the backup job
#
# Nothing that an ordinary account can arrange may lessen the gains. So a foreign entry counts even if it
# seems to be there already, and a group counts whatever members it has today.

# Only so many owners are looked up. All others count as ordinary accounts.
lookup_limit=50

# In a name that begins like this, the kernel follows no link.
here=$no_links/cwd/.

# for_saved COMMAND...: run it with the names of all saved files. Parents come first.
for_saved() (
	enter_dir "${place%/*}" && find "./${place##*/}" -exec "$@" {} +
)

# for_present COMMAND...: run it with the same names at the path, of which any may be missing. The present
# tree is not walked, since its users could make that fail or last for ever.
for_present() (
	enter_dir "${path%/*}/" && "$@" "./${path##*/}" || exit 0
	enter_dir "$path" || exit 0
	(enter_dir "$place" && find "$here" -mindepth 1 -print0) | xargs -0r "$@" || true
)

# entries_of for_saved|for_present: print the entries, named as they are at the path, with %XX for control characters.
entries_of() {
	{
		# No name has two slashes in a row, so a name with a line break cannot forge an entry.
		"$1" stat -c '//%u %g %a %A %n' && echo //end
	} 2>/dev/null | path=$path awk -v here="$here" '
		!/^\/\// {
			name = name "\n" $0
			next
		}
		NR > 1 {
			gsub(/%/, "%25", name)
			for (code = 1; code < 32 && name ~ /[\001-\037]/; code++)
				gsub(sprintf("%c", code), sprintf("%%%02X", code), name)
			print about, ENVIRON["path"] name
		}
		{
			is_complete = $0 == "//end"
			about = substr($1, 3) " " $2 " " $3 " " substr($4, 1, 1)
			name = $0
			sub(/^[^ ]* [^ ]* [^ ]* [^ ]* /, "", name)
			if (!sub(/^[.]\/[^\/]*/, "", name))
				name = substr(name, length(here) + 1)
		}
		END { exit !is_complete }'
}

# Only ls shows whether there is an ACL, and not what it says.
acl_gains() {
	{
		for_saved ls -ldnq
		for_present ls -ldnq
	} 2>/dev/null | sed -n "s|$here|./top|; s|^[^ ]*+ [^/]*/[^/]*||p" | sort -u |
		path=$path awk '{ print "acl several", ENVIRON["path"] $0 }'
}

# administrators ENTRIES_FILE: print the owners that can become root anyway, with a blank around each.
administrators() {
	# shellcheck disable=SC2034 # for is_trusted_account
	local admin_groups uid
	read_admin_groups
	awk -v limit=$lookup_limit '!seen[$1]++ && count++ < limit { print $1 }' "$1" | while read -r uid; do
		if is_trusted_account "$uid"; then
			printf ' %s ' "$uid"
		fi
	done
}

# gains_from_writers ADMINISTRATORS IS_RESTORED: read the entries of the parents and the data.
gains_from_writers() {
	awk -v administrators="$1" -v is_restored="$2" -v top="$(printf %s "$path" | tr -cd / | wc -c)" '
		function both(one, other) {
			return one == "" || one == other ? other : other == "" ? one : "several"
		}
		{
			name = substr($0, index($0, "/"))
			depth = gsub(/\//, "/", name)
			# With an ACL, the rights of the group stand for those of any account.
			own = $3 ~ /[2367].?$/ ? "several" : index(administrators, " " $1 " ") ? "" : $1
			outer = writer[depth - 1]
			writer[depth] = both(outer, own)
		}
		# A closed entry counts too, since many services give all of their files to their account when they start.
		depth >= top + 0 && outer != "" && outer != $1 { print "foreign", outer ":" $1, name }
		$4 != "d" || own == "" { next }
		is_restored == "true" && writer[depth] != outer { print "writer", own, name }
		depth >= top - 1 && int($3 / 1000) % 2 { print "sticky", own, name }'
}

# by_name present|saved: turn entries into lines "NAME SIDE UID GID MODE TYPE" with tabs, for sorting.
by_name() {
	awk -v side="$1" -v OFS='\t' '{ print substr($0, index($0, "/")), side, $1, $2, $3, $4 }'
}

# gains_over_present ADMINISTRATORS: read the sorted lines of by_name for both sides.
gains_over_present() {
	awk -F '\t' -v administrators="$1" '
		function digit(mode, place) { return int(mode / place) % 10 }
		function exceeds(new, old,    bit) {
			for (bit = 1; bit <= 4; bit *= 2)
				if (int(new / bit) % 2 > int(old / bit) % 2)
					return 1
			return 0
		}
		function is_more_open() {
			return $4 != gid || exceeds(digit($5, 1), digit(mode, 1)) || exceeds(digit($5, 10), digit(mode, 10)) ||
				digit($5, 1000) % 2 < digit(mode, 1000) % 2 || $6 != type
		}
		$2 == "present" { name = $1; uid = $3; gid = $4; mode = $5; type = $6 }
		$2 == "saved" && $1 == name {
			if ($3 != uid && !index(administrators, " " $3 " "))
				print "owner", $3, name
			if (is_more_open())
				print "mode several", name
		}'
}

# list_gains PARENTS IS_RESTORED WORK_DIRECTORY: print the gains, or fail if the data cannot be read.
# PARENTS has a line "UID:GID MODE PATH" for each directory above the path, from the top down.
# IS_RESTORED is true if the data has come from a backup.
list_gains() {
	local administrators
	{
		echo "$1" | awk 'NF { sub(/:/, " ", $1); print $1, $2, "d", $3 }'
		entries_of for_saved
	} >"$3/saved" || return
	administrators=$(administrators "$3/saved")
	gains_from_writers "$administrators" "$2" <"$3/saved" || return

	exists "$path" || return 0
	acl_gains || return
	{ entries_of for_present | by_name present && by_name saved <"$3/saved"; } >"$3/both" || return
	TMPDIR=$3 sort -o "$3/both" "$3/both" && gains_over_present "$administrators" <"$3/both"
}
