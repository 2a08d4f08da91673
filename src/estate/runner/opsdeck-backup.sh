#!/bin/sh
# shellcheck disable=SC2016
# embed: verbatim
# opsdeck-backup: opens a restic or borg repository the way its backup job does, so that no password
# is copied and none leaves the host. `opsdeck host enrol` installs it, and uses the same functions
# to find the repositories.
#
#   opsdeck-backup REPOSITORY ACCOUNT PASSWORD-FILE PROGRAM ARGUMENT...
#
# It reads the cron tables and units that run as ACCOUNT, and their scripts, without running them.
# Then it runs PROGRAM as ACCOUNT, with the variables that the job sets for it. PASSWORD-FILE is "-"
# unless it shall replace the job's password.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin LC_ALL=C
export PATH LC_ALL
cd / || exit
tab=$(printf '\t')
# No file can forge these marks, because read_text removes them.
script_mark=$(printf '\001') settings_mark=$(printf '\002') path_mark=$(printf '\003')

# ---- reading a job

# is_roots FILE: only root can change it, or the way to it.
is_roots() {
	real=$(readlink -f -- "$1") || return
	given=$1
	set --
	for at in "$given" "$real"; do
		case $at in /*) ;; *) return 1 ;; esac
		while [ "$at" ]; do
			set -- "$@" "$at"
			at=${at%/*}
		done
	done
	# cron's own folder is writable for its group, but sticky.
	open=$(find "$@" -maxdepth 0 ! \( -user root \( -type l -o ! -perm -0020 ! -perm -0002 -o \
		-type d -perm -1000 ! -perm -0002 \) \)) && [ -z "$open" ]
} 2>/dev/null

# read_text FILE: set $text to a small text file, as the user number $reader can read it. If others
# than root can change the file, its owner becomes the reader, and a line "\004NUMBER" says so.
read_text() {
	[ -f "$1" ] || return
	opener=$reader
	if [ "$reader" = 0 ] && ! is_roots "$1"; then
		reader=$(stat -c %u "$1")
		[ "${reader:-0}" != 0 ] || reader=65534
		printf '\004%s\n' "$reader"
		# Nobody can open their own cron table, nor put a link in its place.
		is_roots "${1%/*}" && [ ! -h "$1" ] || opener=$reader
	fi
	set -- timeout 2 head -c 65536 "$1"
	[ "$opener" = 0 ] || [ "$(id -u)" != 0 ] || set -- setpriv --reuid="$opener" --regid=65534 --clear-groups "$@"
	text=$("$@" | tr -d '\000-\007')
	case $text in '' | ?ELF*) return 1 ;; esac
} 2>/dev/null

# Copy a job's text, and after each line the files that it names, with the mark for how it uses them.
mark_files='{
	print
	if ($0 ~ /^[ \t]*#/) next
	line = $0
	gsub(/\$HOME|\$[{]HOME[}]|~/, home, line)
	gsub(/[<>]+[ \t]*[^ \t]+/, " ", line)
	n = split(line, word, /[^A-Za-z0-9_.\/+-]+/)
	for (i = 1; i <= n; i++) {
		sub(/^-\//, "/", word[i])
		mark = word[i - 1] ~ /^(\.|source|(.*\/)?(ba|da)?sh)$/ ? "\001" : word[i - 1] == "EnvironmentFile" ? "\002" : "\003"
		if (word[i] ~ /^\// && ++files <= 60) print mark word[i]
	}
}'

# cron and systemd take a value as it stands, also without quotes.
quote_values() { sed -E "s/^([A-Za-z0-9_]+) *= *([^\"' ][^']*)\$/\\1='\\2'/"; }

# follow DEPTH: copy a job's text, with the scripts and settings that it uses in their places.
follow() {
	sed -e :a -e '/\\$/{N;s/\\\n/ /;ba' -e '}' | awk -v home="$home" "$mark_files" | while IFS= read -r line; do
		case $line in
		"$script_mark"*) include "${line#?}" "$1" cat ;;
		"$settings_mark"*) include "${line#?}" "$1" quote_values ;;
		# Not a log, which may quote anybody.
		"$path_mark"*) [ ! -x "${line#?}" ] || include "${line#?}" "$1" cat ;;
		*) printf '%s\n' "$line" ;;
		esac
	done
}

# include FILE DEPTH FILTER
include() (
	[ "$2" != 0 ] && read_text "$1" && printf '%s\n' "$text" | $3 | follow $(($2 - 1))
)

# Read a job's text roughly as a shell does, and print the line of backup_jobs for each call of the
# program. In a word, \001 is a dollar sign that stands for itself, and \002 and \003 enclose a command.
find_calls='
function expand(s,    depth, at, rest, name, value) {
	sub(/^~\//, set["HOME"] "/", s)
	for (depth = 0; depth < 8 && (at = index(s, "$")); depth++) {
		rest = substr(s, at + 1)
		if (!match(rest, /^([A-Za-z0-9_]+|[{][A-Za-z0-9_]+(:?[-=][^}]*)?[}])/)) break
		name = value = substr(rest, 1, RLENGTH)
		sub(/^[{]/, "", name)
		sub(/[^A-Za-z0-9_].*/, "", name)
		if (name in set) value = set[name]
		else if (!sub(/^[{][A-Za-z0-9_]+:?[-=]/, "", value) || !sub(/[}]$/, "", value)) break
		s = substr(s, 1, at - 1) value substr(rest, RLENGTH + 1)
	}
	return s
}
# The variables for the password exclude each other.
function assign(values, name, value) {
	values[name] = value
	if (name ~ /^(RESTIC_PASSWORD|BORG_PASS)/) values[" password"] = name
}
function end_word(    at, name, value) {
	if (word == "" || redirect) { redirect = redirect && word == ""; word = ""; return }
	sub(/^(Environment|Exec[A-Za-z]*)=[-+]?/, "", word)
	word = expand(word)
	at = index(word, "=")
	name = substr(word, 1, at - 1)
	value = substr(word, at + 1)
	if (last ~ /^-[a-z]*c$/ && word ~ / /) { gsub(/\001/, "$", word); queue[++queued] = word }
	else if (!runs && word ~ /^[A-Za-z_][A-Za-z0-9_]*=/) assign(set, name, value)
	else if (!runs) runs = word ~ "^(/.*bin/)?" program "$" && last !~ /^(echo|logger|which|-v)$/
	else if ((program " " last) in variable) assign(option, variable[program " " last], word)
	else if ((program " " name) in variable) assign(option, variable[program " " name], value)
	else if (program == "borg" && word ~ /.::/) option[repo] = substr(word, 1, index(word, "::") - 1)
	last = word
	word = ""
}
function end_command(    name) {
	end_word()
	if (runs && calls < 64) {
		calls++
		for (name in set) call[calls, name] = set[name]
		for (name in option) call[calls, name] = option[name]
		for (name in option) by_option[name] = 1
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
	else { word = word "\002" inner "\003"; queue[++queued] = inner }
	return at + 2 - ticks + length(inner)
}
function read_line(s,    i, c, quote) {
	for (i = 1; i <= length(s); i++) {
		c = substr(s, i, 1)
		if (c == quote) quote = ""
		else if (quote == "\047") word = word (c == "$" ? "\001" : c)
		else if (c == "`" || substr(s, i, 2) == "$(") i = substitute(s, i)
		else if (c == "\\" && (quote == "" || index("$`\"\\", substr(s, i + 1, 1)))) {
			c = substr(s, ++i, 1)
			word = word (c == "$" ? "\001" : c)
		}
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
# A unit, or a script with functions, may set a variable after the command.
function value_of(c, name) { return (c, name) in call ? call[c, name] : name in set ? set[name] : "" }
# "\tNAME=VALUE", or nothing if the value is not known.
function setting(name, value) {
	value = expand(value)
	if (name ~ /^(RESTIC_PASSWORD|BORG_PASSPHRASE)$/ && value ~ /^\002[^\002|;&]*\003$/) {
		name = program == "borg" ? "BORG_PASSCOMMAND" : "RESTIC_PASSWORD_COMMAND"
		value = substr(value, 2, length(value) - 2)
		sub(/^ *</, "cat ", value)
		sub(/ ~\//, " " set["HOME"] "/", value)
		sub(/ 2> *\/dev\/null/, "", value)
	}
	gsub(/\001/, "$", value)
	return value == "" || value ~ /[\002\t]/ ? "" : "\t" name "=" value
}
# What fleet.yml calls a repository: without a password, and in characters that sudoers allows.
function name_of(place) {
	if (place == "" || place ~ /[$\002\t]/) return "-"
	gsub(/[{]hostname[}]/, short, place)
	if (place ~ /^\//) return place
	if (place ~ /http/ || place ~ /:\/\/[^\/]*:.*@/) sub(/:\/\/.*@/, "://", place)
	sub(/[?].*/, "", place)
	gsub(/[^A-Za-z0-9_.\/:@+-]/, "_", place)
	return place ~ /^[A-Za-z].*:/ ? place : "-"
}
function settings_of(c,    name, all) {
	for (name in set) by_option[name] = 1
	for (name in by_option)
		if (name ~ passed && name !~ /^(RESTIC_PASSWORD|BORG_PASS)/) all = all setting(name, value_of(c, name))
	name = value_of(c, " password")
	return all setting(name, value_of(c, name))
}
BEGIN {
	repo = program == "borg" ? "BORG_REPO" : "RESTIC_REPOSITORY"
	passed = "^(" repo "|BORG_(RSH|REMOTE_PATH|BASE_DIR|CONFIG_DIR|KEYS_DIR|KEY_FILE)|"
	passed = passed "RESTIC_(CACERT|KEY_HINT|TLS_CLIENT_CERT)|(RESTIC_REST|AWS|AZURE|B2|GOOGLE|OS|RCLONE|ST)_[A-Z0-9_]+)$"
	variable["restic -r"] = variable["restic --repo"] = repo
	variable["restic -p"] = variable["restic --password-file"] = "RESTIC_PASSWORD_FILE"
	variable["restic --password-command"] = "RESTIC_PASSWORD_COMMAND"
	variable["restic --cacert"] = "RESTIC_CACERT"
	variable["borg --rsh"] = "BORG_RSH"
	variable["borg --remote-path"] = "BORG_REMOTE_PATH"
	set["HOME"] = home
	set["HOSTNAME"] = short = host
	sub(/\..*/, "", short)
}
/^\004/ { if (substr($0, 2) != uid) account = "-"; next }
length($0) < 2000 {
	queue[queued = 1] = $0
	for (q = 1; q <= queued && q <= 8; q++) read_line(queue[q])
}
END {
	for (c = 1; c <= calls; c++) known += (named[c] = name_of(expand(value_of(c, repo)))) != "-"
	for (c = 1; c <= calls; c++)
		if (!known || value_of(c, repo) != "") print account "\t" job "\t" named[c] settings_of(c)
}'

# The job that borgmatic makes of its configuration.
from_borgmatic='
function value_after(pattern,    s) {
	s = $0
	sub(pattern "[ \t]*", "", s)
	if (s ~ /^["\047]/) return s
	sub(/[ \t]+(#.*)?$/, "", s)
	return "\047" s "\047"
}
/^[ \t]*(#|$)/ { next }
$1 == "encryption_passphrase:" { print "BORG_PASSPHRASE=" value_after("^[^:]*:") }
$1 == "encryption_passcommand:" { print "BORG_PASSCOMMAND=" value_after("^[^:]*:") }
$1 == "ssh_command:" { print "BORG_RSH=" value_after("^[^:]*:") }
$1 == "remote_path:" { print "BORG_REMOTE_PATH=" value_after("^[^:]*:") }
$1 ~ /:$/ && $1 !~ /^(path|label|encryption|append_only|storage_quota|make_parent_dir.*):$/ { lists = $1 == "repositories:" }
lists && ($1 == "path:" || $2 == "path:") { print "BORG_REPO=" value_after("^[^:]*:") "\nborg create" }
lists && $1 == "-" && $2 !~ /:$/ { print "BORG_REPO=" value_after("^[^-]*-") "\nborg create" }'

# ---- finding the jobs

# run_by ACCOUNT: set $account, $uid, $gid and $home. False if its jobs are not wanted.
run_by() {
	case $1 in '' | -* | *[!A-Za-z0-9_.-]*) return 1 ;; esac
	IFS=: read -r account _ uid gid _ home _ <<-END
		$(getent passwd "$1")
	END
	[ "$account" ] && [ "$account" = "${wanted:-$account}" ]
}

print_calls() {
	awk -v program="$program" -v job="$job" -v account="$account" -v uid="$uid" -v home="$home" -v host="$host" "$find_calls"
}

# table_jobs [ACCOUNT]: each line is a job of its own, which may name its account.
table_jobs() {
	[ -z "$1" ] || run_by "$1" || return
	read_text "$job" >/dev/null || return
	printf '%s\n' "$text" | quote_values | grep -Ev '^[[:blank:]]*(#|$)' | head -n 200 | {
		head=''
		while read -r first second third fourth fifth sixth rest; do
			line="$first $second $third $fourth $fifth $sixth $rest"
			case $first in
			*=*) head=$(printf '%s\n' "$head" "$line") && continue ;;
			@*) run_by "${1:-$second}" || continue ;;
			*) run_by "${1:-$sixth}" || continue ;;
			esac
			{
				[ "$reader" = 0 ] || printf '\004%s\n' "$reader"
				printf '%s\n' "$head" "$line" | follow 2
			} | print_calls
		done
	}
}

fill_unit() { sed -e "s/%[iI]/${instance:-&}/g" -e "s/%H/$host/g" -e "s|%h|$home|g"; }

unit_jobs() {
	instance=''
	case $job in *.timer)
		unit=${job##*/} && unit=${unit%.timer}
		case $unit in *@*) instance=${unit#*@} unit=${unit%%@*}@ ;; esac
		job=/etc/systemd/system/$unit.service
		[ -f "$job" ] || job=/lib/systemd/system/$unit.service
		;;
	esac
	[ -f "$job" ] || return
	user=$(timeout 2 grep -hs ^User= "$job" "$job".d/*.conf | fill_unit | tail -n 1)
	user=${user#User=}
	run_by "${user:-root}" || return
	for part in "$job" "$job".d/*.conf; do include "$part" 3 fill_unit; done | print_calls
}

borgmatic_jobs() {
	[ "$program" = borg ] && run_by root || return
	{ read_text "$job" && printf '%s\n' "$text" | awk "$from_borgmatic" | follow 1; } | print_calls
}

# backup_jobs PROGRAM [ACCOUNT]: print a line for each repository that a job gives to restic or borg. Its fields, between
# tabs, are: the job's account, or "-" if a third account can change the job; the job's file; the repository's name, or "-"
# if it is not known; and any number of VARIABLE=VALUE, which include secrets. Root's jobs take precedence.
backup_jobs() {
	program=$1 wanted=${2-} host=$(uname -n)
	for job in /etc/crontab /etc/cron.d/* /etc/cron.hourly/* /etc/cron.daily/* /etc/cron.weekly/* \
		/var/spool/cron/crontabs/* /var/spool/cron/* /etc/crontabs/* /etc/systemd/system/*.service \
		/etc/systemd/system/timers.target.wants/*.timer /etc/borgmatic/config.yaml /etc/borgmatic.d/*.y*ml; do
		(
			reader=0
			case $job in
			*.dpkg-* | *.bak | *.old | *.orig | *@.service | *[!A-Za-z0-9_./@-]*) ;;
			/etc/crontab | /etc/cron.d/*) table_jobs '' ;;
			/etc/cron.*) run_by root && include "$job" 3 cat | print_calls ;;
			/etc/systemd/*) unit_jobs ;;
			/etc/borgmatic*) borgmatic_jobs ;;
			*) table_jobs "${job##*/}" ;;
			esac
		)
	done | awk -F "$tab" '
		{ rank = ($1 == "root") * 4 + ($1 != "-") * 2 + /\t(RESTIC_PASSWORD|BORG_PASS)/ }
		!($3 in best) { order[++n] = $3; best[$3] = -1 }
		rank > best[$3] { best[$3] = rank; line[$3] = $0 }
		END { for (i = 1; i <= n; i++) print line[order[i]] }'
}

# ---- opening a repository

# run_job ACCOUNT SETTINGS COMMAND...: run the command with the variables of a line of backup_jobs, and exit with its status.
run_job() {
	wanted=''
	run_by "$1" || { echo "opsdeck-backup: there is no account $1" >&2 && exit 125; }
	export HOME="$home" TZ=UTC
	set -f
	IFS=$tab
	# Not through env, whose arguments every account can see.
	for setting in $2; do export "${setting?}"; done
	shift 2

	# borg locks its cache even to list archives, and so would fail during a backup, or make one fail.
	cache=$(mktemp -d) && trap 'rm -rf "$cache"' EXIT && chown "$uid" "$cache" || exit 125
	export BORG_CACHE_DIR="$cache/cache" BORG_SECURITY_DIR="$cache/security" BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes
	[ "${BORG_PASSPHRASE-}" ] || export BORG_PASSCOMMAND="${BORG_PASSCOMMAND:-/bin/false}"

	# The account chooses what runs, so it must not get root's terminal.
	[ "$uid" = "$(id -u)" ] || set -- setsid setpriv --reuid="$uid" --regid="$gid" --init-groups "$@"
	"$@" </dev/null &
	trap 'kill $!; exit 143' HUP INT TERM
	wait $!
	exit
}

opsdeck_backup() {
	# sudo also lets through two of its words that are joined by a blank.
	case ${4-}:$(printf %s "$@") in
	*[[:space:]]*) false ;;
	restic:* | borg:*) ;;
	*) false ;;
	esac || { echo 'usage: opsdeck-backup REPOSITORY ACCOUNT PASSWORD-FILE restic|borg ARGUMENT...' >&2 && exit 125; }
	command -v "$4" >/dev/null || { echo "$4 is not installed" >&2 && exit 127; }
	settings=$(backup_jobs "$4" "$2" | awk -F "$tab" -v name="$1" '$1 != "-" && $3 == name' | cut -f 4-)
	settings=${settings:-RESTIC_REPOSITORY=$1${tab}BORG_REPO=$1}
	if [ "$3" != - ]; then
		settings=$(printf '%s\n' "$settings" | tr '\t' '\n' | grep -Ev '^(RESTIC_PASSWORD|BORG_PASS)' | tr '\n' '\t')
		settings="${settings}RESTIC_PASSWORD_FILE=$3${tab}BORG_PASSCOMMAND=cat $3"
	fi
	account=$2
	shift 3
	run_job "$account" "$settings" "$@"
}
