#!/bin/sh
# Has the enrolment ask for directories that seem to hold dumps. It opens no dump and no
# script. A suggestion has no effect until an operator declares it.

# The input is the paths of dumps and archives. A directory counts if it is named like one for backups,
# or has an SQL dump with a date: an archive alone is more often a download. Of a path, the part up to
# the first such name is suggested, so that subdirectories for days or databases are one suggestion.
# It is printed with the directory of the file, for one file in each of its subdirectories.
# shellcheck disable=SC2016 # for awk
print_directories='
/[^A-Za-z0-9_.\/:@+-].*\// { next }
{
	directory = ""
	parent = $0
	sub(/\/[^\/]*$/, "", parent)
	kind = parent
	gsub(/[0-9]/, "", kind)
}
match(tolower($0), /^\/var\/backups\/[a-z][^\/]*\//) || match(tolower($0), /(backup|dump)[^\/]*\//) {
	directory = substr($0, 1, RSTART + RLENGTH - 2)
}
directory == "" && /20[0-9][0-9]-?[01][0-9]-?[0-3][0-9][^\/]*[.](sql|dump)[^\/]*$/ && !/migrat/ {
	directory = parent
}
directory != "" && !seen[kind]++ { print directory, parent }'

# find_directories ROOT...: a large tree or a hung mount gets only a few seconds.
find_directories() {
	local root
	for root; do
		timeout 2 find "$root" -maxdepth 4 \( -name '.*' -o -name "*$line_break*" -o -name node_modules -o -name overlay2 \
			-o -name pve-cluster \) -prune -o -type f -mtime -62 -print |
			grep -aE "$dump_name" | grep -aEv "$other_name" | awk "$print_directories" | head -n 24
	done
}

# writers_of DIRECTORY: print the accounts that can write to it, with nobody for those that are unknown.
# The check accepts a group only if it is named after an account.
writers_of() {
	local mode owner group
	stat -c '%A %U %G' "$1" | while read -r mode owner group; do
		echo "$owner"
		case $mode in
		????????w*) echo nobody ;;
		?????w*)
			id -un -- "$group" 2>/dev/null || echo nobody
			awk -F : -v group="$group" '$1 == group { print $4 }' /etc/group | tr , '\n'
			;;
		esac
	done
}

# reader_of DIRECTORY: print the account that controls it, or nobody if several do.
reader_of() {
	local path="$1" reader=root writer
	while [ -n "$path" ]; do
		for writer in $(writers_of "$path"); do
			case $reader:$writer in
			*:root | "$writer:$writer") ;;
			*:UNKNOWN) reader=nobody ;;
			root:*) reader=$writer ;;
			*) reader=nobody ;;
			esac
		done
		path=${path%/*}
	done
	echo "$reader"
}

# suggest_directories ROOT...: where a subdirectory belongs to another account, suggest that instead.
suggest_directories() {
	local top directory reader suggested=' '
	find_directories "$@" | while read -r top directory; do
		reader=$(reader_of "$directory")
		while [ "$directory" != "$top" ] && [ "$(reader_of "${directory%/*}")" = "$reader" ]; do
			directory=${directory%/*}
		done
		if [ "${suggested#* "$directory" }" = "$suggested" ]; then
			words repository "$directory" "name=$directory" "user=$reader"
			suggested="$suggested$directory "
		fi
	done
}

# Succeed if the host has a program that makes dumps, or a job whose name or line suggests them.
may_make_dumps() {
	command -v pg_dump || command -v mysqldump || command -v mariadb-dump || {
		ls /etc/cron.*
		find /etc/systemd/system -maxdepth 1 -type f
		find /etc/crontab /etc/cron.d /var/spool/cron -maxdepth 2 -type f ! -path '*/at*/*' -exec timeout 2 head -c 65536 {} +
	} | grep -aEi '^[^#]*(dump|backup|[ /]tar )'
}

if [ "$(id -u)" = 0 ]; then
	say repository
	if may_make_dumps >/dev/null 2>&1; then
		words repository unknown user=root
	fi
	suggest_directories /var/backups /backup /backups /srv /opt /root /var/lib /var/opt /data /mnt /home
fi
