#!/bin/sh
# Finds what ordinary accounts would gain if the data in $place were put at $path, for backup.sh.
#
# A snapshot has the owners and modes of its files, but it does not prove where they were. Whoever
# can write to a directory can lead the backup job from there to the files of others, with a link or by
# winning a race. So the tree is judged as it will be after the replacement, wherever it has come from.
#
# An entry is a line "UID GID MODE STAMP NAME". The mode is octal. The stamp is "directory", or the size
# and time of a file. A gain is a line "REASON ACCOUNT NAME", with a UID or "several" for the account:
#
#   foreign   the account can write to a directory above this entry, which is not its own and
#             not there now; the owner follows the account after a colon
#   owner     the entry at the path has another owner now
#   mode      the entry at the path has another group now, or gives fewer rights to that or to everybody
#   acl       the entry has an ACL in the data or at the path
#   sticky    the account can take any name in this sticky directory that is free, even for a moment
#   link      the account can write to this directory, and the job would have followed a link in it

# Only so many owners and groups are looked up. All others count as ordinary accounts.
lookup_limit=50

# In a name that begins like this, the kernel follows no link.
here=$no_links/cwd/.

# for_saved COMMAND...: run it with the names of all saved files but links, which have no rights. Parents come first.
for_saved() (
	enter_dir "${place%/*}" && find "./${place##*/}" ! -type l -exec "$@" {} +
)

# for_present COMMAND...: run it with the same names at the path, of which any may be missing. The present
# tree is not walked, since its users could make that fail or last for ever.
for_present() (
	enter_dir "${path%/*}/" && "$@" "./${path##*/}" || exit 0
	enter_dir "$path" || exit 0
	(enter_dir "$place" && find "$here" -mindepth 1 ! -type l -print0) | xargs -0r "$@" || true
)

# entries_of for_saved|for_present: print the entries, named as they are at the path.
entries_of() {
	{
		# No name has two slashes in a row, so a name with a line break cannot forge an entry.
		"$1" stat -c '//%u %g %a %A %s@%.9Y %n' && echo //end
	} 2>/dev/null | path=$path awk -v here="$here" '
		!/^\/\// {
			name = name "?" $0
			next
		}
		NR > 1 {
			gsub(/[\001-\037\177]/, "?", name)
			print about, ENVIRON["path"] name
		}
		{
			is_complete = $0 == "//end"
			about = substr($1, 3) " " $2 " " $3 " " ($4 ~ /^d/ ? "directory" : $5)
			name = $0
			sub(/^[^@]*@[^ ]* /, "", name)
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

# has_other_members GID UID: true unless only this account and administrators can have the group.
has_other_members() {
	local member
	if [ "$1" != 0 ] && [ "$1" != "$2" ] && ! account_entries passwd "$2" | grep -q "^[^:]*:[^:]*:$2:$1:"; then
		# Units and containers can be given a group that lists no members.
		return 0
	fi
	for member in $(
		account_entries group "$1" | awk -F : -v gid="$1" '$3 == gid { print $4 }' | tr , ' '
		account_entries passwd | awk -F : -v gid="$1" '$4 == gid { print $1 }'
	); do
		member=$(id -u -- "$member" 2>/dev/null) || continue
		if [ "$member" != "$2" ] && ! is_trusted_account "$member"; then
			return 0
		fi
	done
	return 1
}

# Print "UID GID", and "acl" if it has one, for each directory of the data that its group can write to.
# The ls of BusyBox fails here, so that no group passes for private.
group_writable() {
	enter_dir "${place%/*}" && find "${place##*/}" -type d -perm -020 -exec ls -ldnq {} + 2>/dev/null |
		awk '{ print $3, $4, ($1 ~ /[+]$/ ? "acl" : "") }'
}

# harmless_writers ENTRIES_FILE PARENTS: print "admin UID" for the owners that can become root anyway,
# and "private UID GID" if no other account can write to directories by way of this group.
harmless_writers() {
	# shellcheck disable=SC2034 # for is_trusted_account
	local admin_groups uid gid
	read_admin_groups
	awk -v limit=$lookup_limit '!seen[$1]++ && count++ < limit { print $1 }' "$1" | while read -r uid; do
		if is_trusted_account "$uid"; then
			echo "admin $uid"
		fi
	done
	{
		echo "$2" | awk '$2 ~ /[2367].$/ { sub(/:/, " ", $1); print $1, $4 }'
		group_writable
	} | awk -v limit=$lookup_limit '
		{ acls[$1 " " $2] += $3 == "acl" }
		END { for (owners in acls) if (!acls[owners] && count++ < limit) print owners }' |
		while read -r uid gid; do
			has_other_members "$gid" "$uid" || echo "private $uid $gid"
		done
}

# mark_saved NAMED_DEPTH: read the harmless writers, and then the entries of the parents and the data. Print
# "NAME saved UID GID MODE STAMP FOREIGN LINK STICKY" with tabs. The last three are the accounts for these reasons, if any.
mark_saved() {
	awk -v OFS='\t' -v named_depth="$1" -v top="$(printf %s "$path" | tr -cd / | wc -c)" '
		function own_writer() {
			if ($3 ~ /[2367]$/ || ($3 ~ /[2367].$/ && !(("private " $1 " " $2) in harmless)))
				return "several"
			return (("admin " $1) in harmless) ? "" : $1
		}
		function both(one, other) {
			return one == "" || one == other ? other : other == "" ? one : "several"
		}
		/^[a-z]/ {
			harmless[$0]
			next
		}
		{
			name = substr($0, index($0, "/"))
			depth = gsub(/\//, "/", name)
			# A closed entry counts too, since many services give all of their files to their account when they start.
			outer = writer[depth - 1]
			writer[depth] = both(outer, own_writer())
			foreign = depth >= top + 0 && outer != $1 ? outer : ""
			# Neither restic nor borg follows a link at the very end of a path.
			link = $4 == "directory" && depth <= named_depth - 2 ? own_writer() : ""
			sticky = $4 == "directory" && depth >= top - 1 && int($3 / 1000) % 2 ? own_writer() : ""
			print name, "saved", $1, $2, $3, $4, foreign, link, sticky
		}'
}

# compare_entries HARMLESS_WRITERS: read the sorted lines for the present and the saved data, and print the gains.
compare_entries() {
	harmless="$newline$1$newline" awk -F '\t' '
		function digit(mode, place) { return int(mode / place) % 10 }
		function exceeds(new, old,    bit) {
			for (bit = 1; bit <= 4; bit *= 2)
				if (int(new / bit) % 2 > int(old / bit) % 2)
					return 1
			return 0
		}
		function is_more_open() {
			return $4 != gid || exceeds(digit($5, 1), digit(mode, 1)) || exceeds(digit($5, 10), digit(mode, 10)) ||
				digit($5, 1000) % 2 < digit(mode, 1000) % 2
		}
		$2 == "present" { name = $1; uid = $3; gid = $4; mode = $5; stamp = $6 }
		$7 != "" && !($1 == name && $3 == uid && $6 == stamp) { print "foreign", $7 ":" $3, $1 }
		$8 != "" { print "link", $8, $1 }
		$9 != "" { print "sticky", $9, $1 }
		$2 == "saved" && $1 == name {
			if ($3 != uid && !index(ENVIRON["harmless"], "\nadmin " $3 "\n"))
				print "owner", $3, name
			if (is_more_open())
				print "mode several", name
		}'
}

# list_gains PARENTS NAMED_DEPTH WORK_DIRECTORY: print the gains, or fail if the data cannot be read.
# PARENTS has a line "UID:GID MODE PATH [acl]" for each directory above the path, from the top down.
# NAMED_DEPTH is the number of names in the longest path of the job that concerns the data, or 0.
list_gains() {
	local harmless
	{
		echo "$1" | awk 'NF { sub(/:/, " ", $1); print $1, $2, "directory", $3 }'
		entries_of for_saved
	} >"$3/saved" || return
	harmless=$(harmless_writers "$3/saved" "$1")
	echo "${harmless:-none}" | cat - "$3/saved" | mark_saved "$2" >"$3/both" || return
	if exists "$path"; then
		entries_of for_present | awk -v OFS='\t' '{ print substr($0, index($0, "/")), "present", $1, $2, $3, $4 }' >>"$3/both" &&
			acl_gains || return
	fi
	TMPDIR=$3 sort -o "$3/both" "$3/both" && compare_entries "$harmless" <"$3/both"
}
