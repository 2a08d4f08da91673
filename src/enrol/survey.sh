#!/bin/sh
# The functions for the scripts under `detect`; see opsdeck-check(5). survey.c appends those scripts.
# shellcheck disable=SC2016
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin LC_ALL=C
export PATH LC_ALL
cd / || exit

# Any account may have named a file, and could add lines of its own with a line break.
say() { case $* in *[[:cntrl:]]*) ;; *) printf 'opsdeck:%s\n' "$*" ;; esac }
words() {
	for word; do case $word in '' | *[[:space:]]*) return ;; esac done
	say "$@"
}
param() { words param "$@"; }
item() { words item "$@"; }
watch() { words watch "$1"; }
note() { say note "$@"; }

# is_roots FILE: only root can change it, or the folders above it.
is_roots() {
	at=$(readlink -f -- "$1") || return
	while [ "$at" ]; do
		# cron's own folder is writable for its group, but sticky.
		[ "$(find "$at" -maxdepth 0 -user root \( ! -perm -0020 ! -perm -0002 -o -type d -perm -1000 ! -perm -0002 \))" ] || return
		at=${at%/*}
	done
} 2>/dev/null

# job_text FILE READER DEPTH: print a small text file, and those that it names. Each is read with the rights of the
# owner of the file before it. One that others than root can change is preceded by a mark.
job_text() (
	file=$1 reader=$2 depth=$3
	[ -f "$file" ] && [ ! -h "$file" ] && [ "$(wc -c <"$file")" -lt 65536 ] && [ "$(head -c 4 "$file" | tr -dc ELF)" != ELF ] || exit 0
	set -- cat "$file"
	[ "$reader" = 0 ] || [ "$(id -u)" != 0 ] || set -- setpriv --reuid="$reader" --regid=65534 --clear-groups "$@"
	text=$("$@") || exit 0
	is_roots "$file" || echo OPSDECK_OTHERS=yes
	printf '%s\n' "$text"
	[ "$reader" != 0 ] || reader=$(stat -c %u "$file")
	[ "$depth" -gt 0 ] || exit 0
	printf '%s\n' "$text" | grep -v '^[[:space:]]*#' | tr -cs 'A-Za-z0-9_./+-' '\n' | sed 's/^-//' | grep '^/' |
		grep -Ev '^/(proc|sys|dev|var/log)/' | sort -u | head -n 40 | while read -r named; do
		job_text "$named" "$reader" $((depth - 1))
	done
) 2>/dev/null

# job_values PROGRAM NAMES...: print a line for each cron table or unit that runs the program, itself or by a script. It
# begins with "root" if nobody else can change the job, and otherwise with "others". For each of NAMES, such as
# "-r --repo REPO", the value of the first such option or variable follows, or "-".
job_values() {
	program=$1
	shift
	for job in /etc/crontab /etc/cron.d/* /etc/cron.hourly/* /etc/cron.daily/* /etc/cron.weekly/* \
		/var/spool/cron/crontabs/* /var/spool/cron/* /etc/crontabs/* /etc/systemd/system/*.service; do
		for part in "$job" "$job".d/*.conf; do job_text "$part" 0 2; done |
			sed -e '/^[[:space:]]*#/d' -e :a -e '/\\$/{N;s/\\\n/ /;ba' -e '}' |
			tr -d "\"'" | awk -v program="$program" -v wanted="$(printf '%s,' "$@")" '
			function expand(s,    depth, at, braces, name) {
				for (depth = 0; depth < 8 && (at = index(s, "$")); depth++) {
					braces = substr(s, at + 1, 1) == "{"
					name = substr(s, at + 1 + braces)
					sub(/[^A-Za-z0-9_].*/, "", name)
					if (!(name in set)) break
					s = substr(s, 1, at - 1) set[name] substr(s, at + 1 + length(name) + 2 * braces)
				}
				return s
			}
			function keep(name, value) { sub(/;$/, "", value); if (!(name in set) && value != "") set[name] = value }
			{
				runs = 0
				for (i = 1; i <= NF; i++) {
					word = $i
					sub(/^(Environment|ExecStart[A-Za-z]*)=-?/, "", word)
					if (word !~ /=/ && expand(word) ~ "(^|/)" program "$" && (word !~ /^\// || word ~ /bin\//)) runs = found = 1
					else if (word ~ /^[A-Za-z_][A-Za-z0-9_]*=/ || (runs && word ~ /^--[a-z-]*=/))
						keep(substr(word, 1, index(word, "=") - 1), substr(word, index(word, "=") + 1))
					else if (runs && word ~ /^-/) keep(word, $(i + 1))
					else if (runs && word ~ /.::/) keep("::", substr(word, 1, index(word, "::") - 1))
				}
			}
			END {
				if (found) printf "%s ", ("OPSDECK_OTHERS" in set) ? "others" : "root"
				for (g = 1; found && g < split(wanted, groups, ","); g++) {
					value = "-"
					for (k = split(groups[g], names, " "); k > 0; k--) if (names[k] in set) value = expand(set[names[k]])
					printf "%s%s", value, groups[g + 1] == "" ? "\n" : " "
				}
			}'
	done | awk '!seen[$0]++'
}
