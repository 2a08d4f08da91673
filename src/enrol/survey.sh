#!/bin/sh
# The functions for the scripts under `detect`; see opsdeck-check(5). survey.c puts them before each script.
# shellcheck disable=SC2016
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin LC_ALL=C
export PATH LC_ALL
cd / || exit

# Any account may have named a file, and could add lines of its own with a line break.
say() { case $* in *[[:cntrl:]]*) ;; *) printf 'opsdeck:%s\n' "$*" ;; esac }
note() { say note "$@"; }
# words VERB NAME WORDS...: one odd word must not spoil the whole list.
words() {
	for word; do
		case $word in '' | *[!A-Za-z0-9_./:@+=-]*) note "$(shown "$3") is left out: it has unusual characters" && return ;; esac
	done
	say "$@"
}
param() { words param "$@"; }
item() { words item "$@"; }
watch() { case $1 in *[[:space:]]*) ;; *) say watch "$1" ;; esac }

# shown PLACE: a path as it is. The rest of a URL may have a secret.
shown() { case $1 in /*) printf %s "$1" ;; *) printf '%s...' "${1%%[!A-Za-z0-9.-]*}" ;; esac }

# is_roots FILE: only root can change it, or the way to it.
is_roots() {
	real=$(readlink -f -- "$1") || return
	for at in "$1" "$real"; do
		case $at in /*) ;; *) return 1 ;; esac
		while [ "$at" ]; do
			# cron's own folder is writable for its group, but sticky.
			[ "$(find "$at" -maxdepth 0 -user root \( -type l -o ! -perm -0020 ! -perm -0002 -o \
				-type d -perm -1000 ! -perm -0002 \))" ] || return
			at=${at%/*}
		done
	done
} 2>/dev/null

# Copy a job's text, and after each line the files that it names: "\001PATH" if the line reads it as a script or as
# settings, and otherwise "\002PATH".
mark_files='{
	print
	if ($0 ~ /^[ \t]*#/) next
	line = $0
	gsub(/\$HOME|\$[{]HOME[}]|~|%h/, home, line)
	gsub(/[<>]+[ \t]*[^ \t]+/, " ", line)
	n = split(line, word, /[^A-Za-z0-9_.\/+-]+/)
	for (i = 1; i <= n; i++) {
		sub(/^-\//, "/", word[i])
		if (word[i] ~ /^\// && ++files <= 60)
			print (word[i - 1] ~ /^(\.|source|EnvironmentFile|(.*\/)?(ba|da)?sh)$/ ? "\001" : "\002") word[i]
	}
}'

# job_text FILE READER DEPTH: print a small text file, with the scripts and settings that it uses in their places. A file
# that others than root can change is marked, and what it names is read with the rights of its owner.
job_text() (
	file=$1 reader=$2 depth=$3
	[ -f "$file" ] || exit 0
	opener=$reader
	if [ "$reader" = 0 ] && ! is_roots "$file"; then
		echo OPSDECK_OTHERS=yes
		reader=$(stat -c %u "$file")
		[ "${reader:-0}" != 0 ] || reader=65534
		# Nobody can open their own cron table, nor put a link in its place.
		is_roots "${file%/*}" && [ ! -h "$file" ] || opener=$reader
	fi
	set -- timeout 2 head -c 65536 "$file"
	[ "$opener" = 0 ] || [ "$(id -u)" != 0 ] || set -- setpriv --reuid="$opener" --regid=65534 --clear-groups "$@"
	text=$("$@" | tr -d '\000-\002') || exit 0
	case $text in ?ELF*) exit 0 ;; esac
	script=$(printf '\001') other=$(printf '\002')
	printf '%s\n' "$text" | sed -e :a -e '/\\$/{N;s/\\\n/ /;ba' -e '}' -e "s/%[iI]/${instance:-&}/g" |
		awk -v home="$home" "$mark_files" |
		while IFS= read -r line; do
			case $line in
			"$script"*) [ "$depth" = 0 ] || job_text "${line#?}" "$reader" $((depth - 1)) ;;
			# Not a log, which may quote anybody.
			"$other"*) [ "$depth" = 0 ] || [ ! -x "${line#?}" ] || job_text "${line#?}" "$reader" $((depth - 1)) ;;
			*) printf '%s\n' "$line" ;;
			esac
		done
) 2>/dev/null

# Read a job's text roughly as a shell does, and print the values for each call of the program.
find_calls='
function expand(s,    depth, at, braces, name) {
	sub(/^(~|%h)\//, set["HOME"] "/", s)
	gsub(/%H/, set["HOSTNAME"], s)
	for (depth = 0; depth < 8 && (at = index(s, "$")); depth++) {
		braces = substr(s, at + 1, 1) == "{"
		name = substr(s, at + 1 + braces)
		sub(/[^A-Za-z0-9_].*/, "", name)
		if (!(name in set) || (braces && substr(s, at + 2 + length(name), 1) != "}")) break
		s = substr(s, 1, at - 1) set[name] substr(s, at + 1 + length(name) + 2 * braces)
	}
	return s
}
function first_of(group, values,    names, n, k) {
	n = split(group, names, " ")
	for (k = 1; k <= n; k++) if (names[k] in values && values[names[k]] != "") return values[names[k]]
	return ""
}
function end_word(    at, name) {
	if (word == "" || redirect) { redirect = redirect && word == ""; word = ""; return }
	sub(/^(Environment|Exec[A-Za-z]*)=[-+]?/, "", word)
	word = expand(word)
	at = index(word, "=")
	name = substr(word, 1, at - 1)
	if (last ~ /^-[a-z]*c$/ && word ~ / /) queue[++queued] = word
	else if (!runs && word ~ /^[A-Za-z_][A-Za-z0-9_]*=/) set[name] = substr(word, at + 1)
	else if (!runs) runs = word ~ "^(/.*bin/)?" program "$" && last !~ /^(echo|logger|which|-v)$/
	else if (word ~ /^--[a-z-]*=/) option[name] = substr(word, at + 1)
	else if (word ~ /.::/ && last != "-r") option["::"] = substr(word, 1, index(word, "::") - 1)
	else if (last ~ /^-/) option[last] = word
	last = word
	word = ""
}
function end_command(    g, v) {
	end_word()
	calls += runs
	for (g = 1; runs && g <= count; g++) {
		v = first_of(groups[g], option)
		value[calls, g] = v != "" ? v : first_of(groups[g], set)
	}
	runs = redirect = 0
	last = ""
	split("", option)
}
# $(...) or `...`, which begins at `at`. Return where it ends.
function substitute(s, at,    ticks, size, inner) {
	ticks = substr(s, at, 1) == "`"
	inner = substr(s, at + 2 - ticks)
	size = index(inner, ticks ? "`" : ")")
	if (size) inner = substr(inner, 1, size - 1)
	if (inner == "hostname -s") word = word short
	else if (inner == "hostname" || inner == "uname -n") word = word set["HOSTNAME"]
	else { word = word "$?"; queue[++queued] = inner }
	return at + 2 - ticks + length(inner)
}
function read_line(s,    i, c, quote) {
	for (i = 1; i <= length(s); i++) {
		c = substr(s, i, 1)
		if (quote != "\047" && (c == "`" || substr(s, i, 2) == "$(")) i = substitute(s, i)
		else if (c == quote) quote = ""
		else if (quote != "") word = word c
		else if (c == "\"" || c == "\047") quote = c
		else if (c == "#" && word == "") break
		else if (c == " " || c == "\t") end_word()
		else if (c == "<" || c == ">") { end_word(); redirect = 1 }
		else if (index(";&|()", c)) end_command()
		else word = word c
	}
	end_command()
}
BEGIN { count = split(wanted, groups, ",") - 1; set["HOME"] = home; set["HOSTNAME"] = short = host; sub(/\..*/, "", short) }
# cron and systemd need no quotes.
/^[A-Z_]*COMMAND=[^"\047$;]*$/ { set[substr($0, 1, index($0, "=") - 1)] = substr($0, index($0, "=") + 1); next }
length($0) < 2000 {
	queue[queued = 1] = $0
	for (q = 1; q <= queued && q <= 8; q++) read_line(queue[q])
}
END {
	# A unit may set its variables after the command.
	for (c = 1; c <= calls; c++)
		for (g = 1; g <= count; g++) {
			v = expand(value[c, g] != "" ? value[c, g] : first_of(groups[g], set))
			row[c] = row[c] "\t" (v == "" ? "-" : v)
			known += g == 1 && v != ""
		}
	for (c = 1; c <= calls; c++)
		if (!known || row[c] !~ /^\t-(\t|$)/) print ("OPSDECK_OTHERS" in set ? "others" : "root") "\t" job row[c]
}'
tab=$(printf '\t')

# job_values PROGRAM NAMES...: see opsdeck-check(5).
job_values() {
	program=$1
	shift
	for job in /etc/crontab /etc/cron.d/* /etc/cron.hourly/* /etc/cron.daily/* /etc/cron.weekly/* \
		/var/spool/cron/crontabs/* /var/spool/cron/* /etc/crontabs/* /etc/systemd/system/*.service \
		/etc/systemd/system/timers.target.wants/*.timer; do
		instance=''
		case $job in
		*.dpkg-* | *.bak | *.old | *.orig | *@.service | *[!A-Za-z0-9_./@-]*) continue ;;
		*.timer)
			unit=${job##*/} && unit=${unit%.timer}
			case $unit in *@*) instance=${unit#*@} unit=${unit%%@*}@ ;; esac
			job=/etc/systemd/system/$unit.service
			[ -f "$job" ] || job=/lib/systemd/system/$unit.service
			;;
		esac
		[ -f "$job" ] || continue
		home=$(getent passwd "$(stat -c %u "$job")" | cut -d: -f6)
		for part in "$job" "$job".d/*.conf; do job_text "$part" 0 2; done |
			awk -v program="$program" -v wanted="$(printf '%s,' "$@")" -v job="$job" -v home="${home:-/root}" \
				-v host="$(uname -n)" "$find_calls"
	done | sort -s -r -k1,1 | awk -F "$tab" '!seen[$3]++'
}

restic_jobs() { job_values restic '-r --repo RESTIC_REPOSITORY' '-p --password-file RESTIC_PASSWORD_FILE'; }
borg_jobs() { job_values borg ':: BORG_REPO' BORG_PASSCOMMAND; }

# is_repository JOB REPO: false, with a note, if the job does not tell it or has a secret in it.
is_repository() {
	case $2 in
	- | *'$'* | *=* | *://*:*@* | *http*://*@*) note "$1 runs it, but opsdeck cannot tell with which repository" ;;
	/*) if [ -f "$2/config" ]; then return; else note "$2, the repository of $1, does not exist"; fi ;;
	*) return 0 ;;
	esac
	return 1
}

# not_opened REPO WHY
not_opened() {
	case $1 in /*) note "$1: only its last write is watched, since $2" ;; *) note "$(shown "$1"): $2" ;; esac
}
