#!/bin/sh
# shellcheck disable=SC2016,SC2030,SC2031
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
#
# Reading a script is guesswork, so safety must not depend on it. A job consists only of text that
# nobody but root and its account can change. Any other file that it names is a job of its owner.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin LC_ALL=C
export PATH LC_ALL
cd / || exit
tab=$(printf '\t') no_group=65535

# ---- reading a job

# is_trusted FILE [UID GID]: only root and this account can change the file, or the way to it. GID must have no other members.
is_trusted() (
	case $1 in /*) ;; *) exit 1 ;; esac
	rest=$1/ at='' owner=${2:-0} group=${3:-$no_group}
	set -- /
	while [ "$rest" ]; do
		[ $# -lt 64 ] && [ ${#rest} -lt 512 ] || exit
		name=${rest%%/*} rest=${rest#*/}
		case $name in '' | .) continue ;; ..) at=${at%/*} && continue ;; esac
		set -- "$@" "$at/$name"
		[ -h "$at/$name" ] || { at=$at/$name && continue; }
		target=$(readlink "$at/$name") || exit
		case $target in /*) at='' ;; esac
		rest=$target/$rest
	done
	# cron's own folder is writable for its group, but sticky. With an ACL, the group's rights stand for those of anybody.
	# shellcheck disable=SC2010 # only ls shows an ACL
	open=$(find "$@" -maxdepth 0 ! \( \( -user 0 -o -user "$owner" \) \( -type l -o ! -perm -0002 \
		\( ! -perm -0020 -o -group "$group" -o -type d -perm -1000 \) \) \)) && [ -z "$open" ] &&
		{ [ "$group" = $no_group ] || ! ls -ldq "$@" | grep -q '^.....w....+'; }
) 2>/dev/null

# run_by ACCOUNT: set $account, $uid, $gid, $own_gid and $home. False if its jobs are not wanted; root's can lead to any.
run_by() {
	case $1 in '' | -* | *[!A-Za-z0-9_.-]*) return 1 ;; esac
	IFS=: read -r account _ uid gid _ home _ <<-END
		$(getent passwd "$1")
	END
	own_gid=$no_group
	[ "$uid" = 0 ] || [ "$(getent group "$gid" | cut -d: -f1,4)" != "$account:" ] || own_gid=$gid
	[ "$account" ] && { [ "$uid" = 0 ] || [ "$account" = "${wanted:-$account}" ]; }
}

# read_text FILE UID: print a small text file with the rights of that user. No account can use up root's time.
read_text() {
	[ -f "$1" ] && { [ "$uid" = 0 ] || [ "$(date +%s)" -lt "$deadline" ]; } || return
	[ "$2" = "$(id -u)" ] && drop='' || drop="setpriv --reuid=$2 --regid=$gid --clear-groups"
	# shellcheck disable=SC2086 # words
	timeout -s KILL 2 $drop head -c 65536 "$1" | tr -d '\000-\007' | sed -e '1{/^.ELF/{s/.*//;q;}' -e '}'
} 2>/dev/null

# Copy a job's text, one command on each line. After a command come the files that it uses, as "\001PATH" for a script
# and "\002PATH" for settings. A command for another account becomes "\004ACCOUNT COMMAND". One for another machine is left out.
mark_files='
function fill_paths(s,    done, name) {
	gsub(/[$][(]dirname "?[$](0|[{]?BASH_SOURCE[^)]*)"?[)]/, folder, s)
	while (length(done) < 4000 && match(s, /[$]([A-Za-z0-9_]+|[{][A-Za-z0-9_]+[}])/)) {
		name = substr(s, RSTART, RLENGTH)
		gsub(/[${}]/, "", name)
		done = done substr(s, 1, RSTART - 1) (name in path ? path[name] : substr(s, RSTART, RLENGTH))
		s = substr(s, RSTART + RLENGTH)
	}
	return done s
}
function mark(how, file) { if (file ~ /^\/[A-Za-z0-9_.\/@+-]*$/ && !seen[file]++ && ++files <= 60) print how file }
# Only what the command runs or reads as settings. Any other file may be a log, or a copy of what anybody wrote.
function mark_paths(line,    word, n, i, name, locks) {
	line = fill_paths(line)
	gsub(/[$]HOME|[$][{]HOME[}]|~/, home, line)
	if (line ~ /^[A-Za-z0-9_]+="?\/[A-Za-z0-9_.\/-]*"? *$/ && length(line) < 200 && ++paths <= 32 && split(line, word, /[ ="]+/))
		path[word[1]] = word[2]
	if (sub(/^EnvironmentFile=-?|^export +"?[$][(](cat|grep|xargs) /, "", line)) {
		for (n = split(line, word, /[ \t"\047<|)]+/); i++ < n;) mark("\002", word[i])
		return
	}
	sub(/^Exec[A-Za-z]*=[-+]?/, "", line)
	gsub(/=("[^"]*"|\047[^\047]*\047|[$][(][^)]*[)])/, "=", line)
	gsub(/["\047(){}]/, " ", line)
	n = split(line, word, " ")
	# The wrapper of a script of the administrator may be unknown.
	for (i = 1; i <= n; i++) if (word[i] ~ /^\/usr\/local\/s?bin\/[^\/]*$/) mark("\001", word[i])
	for (i = 1; i <= n; i++) {
		name = word[i]
		sub(/.*bin\//, "", name)
		if (name == "flock") locks = 1
		else if (name ~ /^(-[A-Za-z]*u|--user|-[got])$/) i++
		else if (name ~ /^([A-Za-z0-9_]+=|-|[0-9.]+[smhd]?$)/ || name ~ wrappers) continue
		else if (locks) locks = 0
		else return mark("\001", word[i])
	}
}
# What a command for elsewhere gets on the following lines is left out too.
function skip_input(s, quote) {
	if (quote != "") until = quote
	else if (match(s, /<<-? *["\047]?[A-Za-z_][A-Za-z0-9_]*/)) { until = substr(s, RSTART, RLENGTH); sub(/^<<-? *["\047]?/, "", until) }
}
function put_command(s, quote,    before, inner) {
	sub(/^[ \t]+/, "", s)
	before = " " s " "
	gsub(/\t/, " ", before)
	if (match(s, /-[a-z]*c +("([^"\\]|\\.)*"|\047[^\047]*\047)/)) {
		inner = substr(s, RSTART, RLENGTH - 1)
		sub(/^-[a-z]*c +/, "", inner)
		if (inner ~ /^"/) { gsub(/\\"/, "\"", inner); gsub(/\\[$]/, "$", inner) }
		before = " " substr(s, 1, RSTART - 1)
	}
	if (s ~ /^(export +|Environment=)?"?[A-Za-z0-9_]+=/ && s !~ /^Exec/) gsub(/=("[^"]*"|\047[^\047]*\047)/, "=", before)
	sub("[ /\"\047=]" program " .*", " ", before)
	sub(/^ Exec[A-Za-z]*=[-+]?/, " ", before)
	gsub(/--(tag|host) [^ ]+/, "", before)
	if (before ~ /( |bin\/)(ssh|docker|podman|kubectl|pct|lxc|lxc-attach|incus|chroot|nsenter|setpriv|doas|chpst|gosu) /) {
		skip_input(s, quote)
	} else if (match(before, /([ ("\047`]|bin\/)(su |runuser |sudo (.* )?(-[A-Za-z]*u|--user))/)) {
		if (substr(before, 1, RSTART) !~ /["\047`]|[$][(]/) put_handed(fill_paths(s), inner)
		skip_input(s, quote)
	} else if (inner != "" && before ~ /( |bin\/)((ba|da|z)?sh|flock) /) {
		match(s, /-[a-z]*c +["\047]/)
		print substr(s, 1, RSTART - 1)
		put_line(substr(inner, 2))
	} else {
		print s
		mark_paths(s)
	}
}
# The other account gets only its own command, without the variables that stand before it.
function put_handed(s, inner,    rest, word) {
	match(s, /(su|runuser|sudo)[ \t]/)
	rest = s = substr(s, RSTART + RLENGTH - 1)
	if (inner != "") s = fill_paths(substr(inner, 2))
	else if (match(s, / -[a-z]*c +\//)) s = substr(s, RSTART + RLENGTH - 1)
	# The account follows -u, or is the first word after the options.
	gsub(/ -[a-z]*[cs] +("([^"\\]|\\.)*"|\047[^\047]*\047)/, " ", rest)
	if (match(rest, / (-[A-Za-z]*u|--user[ =])/)) rest = substr(rest, RSTART + RLENGTH)
	else gsub(/ -[a-z]*[cgs] +[^ ]+| -[^ ]*/, " ", rest)
	if (split(rest, word, " ")) print "\004" word[1] " " s
}
function put_line(s,    from, at, c, quote, depth) {
	from = 1
	for (at = 1; at <= length(s); at++) {
		c = substr(s, at, 1)
		if (c == quote) quote = ""
		else if (c == "\\" && quote != "\047") at++
		else if (quote != "") continue
		else if (c ~ /["\047`]/) quote = c
		else if (c == "#" && substr(" " s, at, 1) ~ /[ \t]/) break
		else if (c == "(" && (depth || substr(s, at - 1, 1) == "$")) depth++
		else if (depth) depth -= c == ")"
		else if (c ~ /[;&|]/ && substr(s, at - 1, 1) != ">") { put_command(substr(s, from, at - from)); from = at + 1 }
	}
	put_command(substr(s, from, at - from), quote)
}
BEGIN { wrappers = "^(if|then|do|else|!|exec|[.]|source|(ba|da|z)?sh|env|nice|ionice|timeout|time|nohup|chronic|sudo|systemd-(cat|inhibit))$" }
until ~ /^[A-Za-z_]/ { if (NF == 1 && $1 == until) until = ""; next }
until != "" { if (until != "\047") gsub(/\\./, ""); if (gsub(until, "") % 2) until = ""; next }
length($0) < 2000 { put_line($0) }'
# No file can forge these marks, because read_text removes them.
script_mark=$(printf '\001') settings_mark=$(printf '\002') account_mark=$(printf '\004')

# cron and systemd take a value as it stands, also without quotes.
quote_values() { sed -E "s/^([A-Za-z0-9_]+) *= *([^\"' ][^']*)\$/\\1='\\2'/"; }
join_lines() { sed -e :a -e '/\\$/{N;s/\\\n/ /;ba' -e '}'; }

# follow DEPTH FILE: copy a job's text, with the scripts and settings that it uses in their places.
follow() {
	join_lines | awk -v program="$program" -v home="$home" -v folder="${2%/*}" "$mark_files" | while IFS= read -r line; do
		case $line in
		"$script_mark"*) include "${line#?}" "$1" cat "$uid" ;;
		"$settings_mark"*) include "${line#?}" "$1" quote_values "${settings_reader:-$uid}" ;;
		"$account_mark"*) hand_line "$1" "${line#?}" ;;
		*) printf '%s\n' "$line" ;;
		esac
	done
}

# include FILE DEPTH FILTER READER
include() (
	settings_reader=''
	[ "$2" != 0 ] && [ -f "$1" ] || exit
	if [ "$4" = 0 ] && is_trusted "$1"; then
		read_text "$1" 0
	elif [ "$account" = - ] || is_trusted "$1" "$uid" "$own_gid"; then
		read_text "$1" "$uid"
	else
		hand_file "$1" "$2" "$3"
	fi | $3 | follow $(($2 - 1)) "$1"
)

# hand_file FILE DEPTH FILTER: a file that root's job uses, but others can change, is a job of its own. It gets no variable of root's.
hand_file() (
	[ "$uid" = 0 ] && [ "$wanted" != root ] || exit
	case $1 in *[!A-Za-z0-9_./@-]*) exit ;; esac
	if ! run_by "$(stat -L -c %u "$1")" || [ "$uid" = 0 ] || ! is_trusted "$1" "$uid" "$own_gid"; then
		account=- uid=65534 gid=65534 own_gid=$no_group home=/nonexistent
	fi
	job=$1
	include "$1" "$2" "$3" "$uid" | print_calls >&3
)

# hand_line DEPTH "ACCOUNT LINE": likewise, a line that root runs under another account.
hand_line() (
	settings_reader=''
	[ "$uid" = 0 ] && [ "$1" != 0 ] && run_by "${2%% *}" && [ "$uid" != 0 ] || exit
	printf '%s\n' "${2#* }" | follow "$1" "$job" | print_calls >&3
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
		else if (rest ~ /^[{][A-Za-z0-9_]+:?=/) set[name] = value
		s = substr(substr(s, 1, at - 1) value substr(rest, RLENGTH + 1), 1, 2000)
	}
	return s
}
# The variables for the password exclude each other.
function assign(values, name, value) {
	values[name] = value
	if (name ~ /^(RESTIC_PASSWORD|BORG_PASS)/) values[" password"] = name
}
function end_word(    parts, n, i) {
	if (word == "" || redirect) { redirect = redirect && word == ""; word = ""; return }
	sub(/^(Environment|Exec[A-Za-z]*)=[-+]?/, "", word)
	if (quoted || word !~ /^[$]/) take(expand(word))
	else for (n = split(expand(word), parts, " "); i++ < n;) take(parts[i])
	word = quoted = ""
}
function take(word,    at, name, value) {
	at = index(word, "=")
	name = substr(word, 1, at - 1)
	value = substr(word, at + 1)
	if (!runs && word ~ /^[A-Za-z_][A-Za-z0-9_]*=/) {
		# A function that was defined above may have used the former repository.
		if (name == repo && calls && repo in set) add_call()
		assign(set, name, value)
	}
	else if (!runs) runs = word ~ "^(/.*bin/)?" program "$" && last !~ /^(echo|logger|which|-v)$/
	else if ((program " " last) in variable) assign(option, variable[program " " last], word)
	else if ((program " " name) in variable) assign(option, variable[program " " name], value)
	else if (program == "borg" && word ~ /.::/) option[repo] = substr(word, 1, index(word, "::") - 1)
	last = word
}
function add_call(    name) {
	if (calls == 64) return
	calls++
	for (name in set) if (name ~ passed || name == " password") call[calls, name] = set[name]
	for (name in option) { call[calls, name] = option[name]; by_option[name] = 1 }
}
function end_command() {
	end_word()
	if (runs) add_call()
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
	else if (inner ~ "^(which|command -v) " program "$") word = word program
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
		else if (c == "\"" || c == "\047") quoted = quote = c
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
	if (value ~ /^\002/) sub(/ *[|] *(tr -d|head) [^|]*\003$/, "\003", value)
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
	if (place ~ /^rclone:/) sub(/,.*:/, ":", place)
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
	passed = "^(" repo "|BORG_(PASSPHRASE|PASSCOMMAND|RSH|REMOTE_PATH|BASE_DIR|CONFIG_DIR|KEYS_DIR|KEY_FILE)|"
	passed = passed "RESTIC_(PASSWORD[A-Z_]*|CACERT|KEY_HINT|OPTION|TLS_CLIENT_CERT)|(RESTIC_REST|AWS|AZURE|B2|GOOGLE|OS|RCLONE|ST)_[A-Z0-9_]+)$"
	variable["restic -r"] = variable["restic --repo"] = repo
	variable["restic -p"] = variable["restic --password-file"] = "RESTIC_PASSWORD_FILE"
	variable["restic --password-command"] = "RESTIC_PASSWORD_COMMAND"
	variable["restic --cacert"] = "RESTIC_CACERT"
	variable["restic -o"] = variable["restic --option"] = "RESTIC_OPTION"
	variable["borg --rsh"] = "BORG_RSH"
	variable["borg --remote-path"] = "BORG_REMOTE_PATH"
	set["HOME"] = home
	set["HOSTNAME"] = short = host
	sub(/\..*/, "", short)
}
program == "borg" && /(^|[ \/])borgmatic( |$)/ { borgmatic = 1 }
length($0) < 2000 {
	queue[queued = 1] = $0
	for (q = 1; q <= queued && q <= 8; q++) read_line(queue[q])
}
END {
	for (c = 1; c <= calls; c++) known += (named[c] = name_of(expand(value_of(c, repo)))) != "-"
	for (c = 1; c <= calls; c++)
		if (!known || value_of(c, repo) != "") print account "\t" job "\t" named[c] "\t" days settings_of(c)
	if (borgmatic) print account "\t" job "\tborgmatic\t" days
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

print_calls() {
	awk -v program="$program" -v job="$job" -v account="$account" -v home="$home" -v host="$host" -v days="${days:--}" "$find_calls"
}

# These set $days to the longest time between two runs, rounded up to 1, 3, 7 or 31.
# cron_days DAY-OF-MONTH DAY-OF-WEEK
cron_days() {
	case "$1 $2" in
	'* *' | '* 0-6' | '* 1-7' | '*/1 *' | @daily* | @midnight* | @hourly*) days=1 ;;
	'* 1-'[56] | '* '[Mm]on-[Ff]ri | '*/'[23]' *') days=3 ;;
	'*/'[2-7]' '* | '* '* | @weekly*) days=7 ;;
	*) days=31 ;;
	esac
}
# timer_days TIMER-FILE...
timer_days() {
	days=$(timeout 2 grep -hs -e ^OnCalendar= -e '^OnUnit.*Sec=' "$@" | awk '
		/=$/ { least = ""; next }
		{ days = /monthly|[-~][0-9]+([ ,.]|$)/ ? 31 : /Mon(-|[.][.])(Fri|Sat)/ ? 3 : /weekly|Mon|Tue|Wed|Thu|Fri|Sat|Sun|-[0-9]+\/[2-7]|[0-9] *w|[2-7] *d/ ? 7 : 1 }
		least == "" || days < least { least = days }
		END { print least }')
}

# table_jobs ACCOUNT: each line is a job of its own. In a table of root's, with ACCOUNT "", the line names its account.
table_jobs() {
	run_by "${1:-root}" && [ ! -h "$job" ] && is_trusted "${job%/*}" && is_trusted "$job" "$uid" "$own_gid" || return
	read_text "$job" 0 | quote_values | sed '/^[[:blank:]]*#/d; /^[[:blank:]]*$/d; /^[A-Za-z_]/!s/\\%/%/g; 200q' | {
		head=''
		while read -r first second third fourth fifth sixth rest; do
			case $first in
			*=*) head=$(printf '%s\n' "$head" "$first $second $third $fourth $fifth $sixth $rest") && continue ;;
			@*) cron_days "$first" '' && line="$second $third $fourth $fifth $sixth $rest" ;;
			*) cron_days "$third" "$fifth" && line="$sixth $rest" ;;
			esac
			[ "$1" ] || { run_by "${line%% *}" && line=${line#* }; } || continue
			[ "$uid" = 0 ] || [ "$(date +%s)" -lt "$deadline" ] || continue
			printf '%s\n' "$head" "$line" | follow 3 "$job" | print_calls
		done
	}
}

fill_unit() { sed -e "s/%[iI]/${instance:-&}/g" -e "s/%H/$host/g" -e "s|%h|$home|g"; }

unit_jobs() {
	instance='' own=/nonexistent
	case $job in *.timer)
		timer_days "$job" "/etc/systemd/system/${job##*/}.d"/*.conf
		unit=${job##*/} && unit=${unit%.timer} && own=/etc/systemd/system/$unit.service
		case $unit in *@*) instance=${unit#*@} unit=${unit%%@*}@ ;; esac
		job=/etc/systemd/system/$unit.service
		[ -f "$job" ] || job=/lib/systemd/system/$unit.service
		;;
	esac
	[ -f "$job" ] && run_by root || return
	text=$(for part in "$job" "$job".d/*.conf "$own".d/*.conf; do
		[ -f "$part" ] || continue
		if is_trusted "$part"; then read_text "$part" 0 && echo; else hand_file "$part" 4 cat; fi
	done | join_lines)
	user=$(printf '%s\n' "$text" | sed -n 's/^User=//p' | fill_unit | tail -n 1)
	run_by "${user:-root}" || return
	# systemd reads env files as root, whoever the unit runs as.
	settings_reader=0
	printf '%s\n' "$text" | grep -E '^(Exec|Environment)' | fill_unit | follow 3 "$job" | print_calls
}

# Keep one line for each repository of an account: one with a password, and with the days of the job that runs most often.
choose_jobs='
function print_job(i,    least) {
	least = days[who[i] "\t" (job[i] ~ /^\/etc\/borgmatic/ ? "borgmatic" : name[i])]
	print who[i] "\t" job[i] "\t" name[i] "\t" (least ? least : "-") settings[i]
}
wanted != "" && $1 != wanted { next }
{ key = $1 "\t" $3; rank = 1 + /\t(RESTIC_PASSWORD|BORG_PASS)/ }
$4 != "-" && (!days[key] || $4 + 0 < days[key]) { days[key] = $4 + 0 }
$3 == "borgmatic" { next }
$1 == "root" { roots[$3] = 1 }
!(key in at) { at[key] = ++n; who[n] = $1; name[n] = $3 }
rank > best[key] { best[key] = rank; job[at[key]] = $2; settings[at[key]] = substr($0, length($1 $2 $3 $4) + 4) }
END {
	for (i = 1; i <= n; i++) if (who[i] == "root") print_job(i)
	for (i = 1; i <= n; i++) if (!(name[i] in roots)) print_job(i)
}'

# backup_jobs PROGRAM [ACCOUNT]: print a line for each repository that a job gives to restic or borg. Its fields, between
# tabs, are: the job's account, or "-" if several can change the job; the job's file; the repository's name, or "-" if it is
# not known; the days between its runs, or "-"; and any number of VARIABLE=VALUE, which include secrets. Root's jobs come
# first, and hide others of their name.
backup_jobs() {
	program=$1 wanted=${2-} host=$(uname -n) deadline=$(($(date +%s) + 15))
	for job in /etc/crontab /etc/cron.d/* /etc/cron.hourly/* /etc/cron.daily/* /etc/cron.weekly/* /etc/cron.monthly/* \
		/etc/systemd/system/*.service /etc/systemd/system/timers.target.wants/*.timer /etc/borgmatic/config.yaml \
		/etc/borgmatic.d/*.y*ml /var/spool/cron/crontabs/* /var/spool/cron/* /etc/crontabs/*; do
		(
			settings_reader=''
			case $job in *.hourly/* | *.daily/*) days=1 ;; *.weekly/*) days=7 ;; *.monthly/*) days=31 ;; *) days='' ;; esac
			# Debian's cron ignores names with a dot.
			case $job in /etc/cron.*/*.*) [ ! -e /etc/debian_version ] || exit ;; esac
			case $job in
			*@.service | *[!A-Za-z0-9_./@-]*) ;;
			/etc/crontab | /etc/cron.d/*) table_jobs '' ;;
			/etc/cron.*) run_by root && include "$job" 4 cat 0 | print_calls ;;
			/etc/systemd/*) unit_jobs ;;
			/etc/borgmatic*)
				[ "$program" = borg ] && run_by root && is_trusted "$job" &&
					read_text "$job" 0 | awk "$from_borgmatic" | print_calls
				;;
			*) table_jobs "${job##*/}" ;;
			esac
		) 3>&1
	done | awk -F "$tab" -v wanted="$wanted" "$choose_jobs"
}

# ---- opening a repository

# Succeed if no other account can change a file that a setting names, since it may be a program or the settings of one.
# A file with only a password can do no harm.
is_safe() {
	case ${1%%=*} in
	RESTIC_REPOSITORY | BORG_REPO | BORG_REMOTE_PATH | RESTIC_PASSWORD_FILE) return ;;
	*PASS | *PASSWORD | *PASSPHRASE | *KEY | *_ID | *SECRET | *TOKEN | *_SAS) return ;;
	*COMMAND) case ${1#*=} in cat\ * | /bin/cat\ * | /usr/bin/cat\ *) return ;; esac ;;
	esac
	case $1 in *~[A-Za-z_]*) return 1 ;; esac
	# The command runs in /.
	printf '%s\n' "$1" | sed "s,://, ,g; s,~/, $home/,g; s, -[A-Za-z]/, /,g" | tr -c 'A-Za-z0-9_./@+-' '\n' | grep / |
		sed 's,^/*,/,' | grep -vx /dev/null | while read -r path; do
		until [ -e "$path" ] || [ -h "$path" ] || [ -z "$path" ]; do path=${path%/*}; done
		is_trusted "$path/" "$uid" "$own_gid" || exit
	done
}

# run_job ACCOUNT SETTINGS SECONDS COMMAND...: run the command with the variables of a line of backup_jobs, and exit with
# its status.
run_job() {
	wanted=''
	run_by "$1" || { echo "opsdeck-backup: there is no account $1" >&2 && exit 125; }
	set -f
	IFS=$tab
	for setting in $2; do
		is_safe "$setting" || { echo "opsdeck-backup: others can change a file that ${setting%%=*} names" >&2 && exit 125; }
	done
	# Not through env, whose arguments every account can see.
	for setting in $2; do export "${setting?}"; done
	export HOME="$home" TZ=UTC
	seconds=$3
	shift 3
	[ -z "${RESTIC_OPTION-}" ] || [ "$1" != restic ] || set -- "$@" -o "$RESTIC_OPTION"

	# The account chooses what runs, so it must neither get root's terminal nor be able to stop the clock.
	IFS=' ' as_account=''
	[ "$uid" = "$(id -u)" ] || as_account="setsid setpriv --reuid=$uid --regid=$gid --init-groups"

	# borg locks its cache even to list archives, and so would fail during a backup, or make one fail.
	cache=$(mktemp -d) && trap 'timeout -s KILL 5 $as_account rm -rf "$cache"' EXIT && chown "$uid" "$cache" || exit 125
	export BORG_CACHE_DIR="$cache/cache" BORG_SECURITY_DIR="$cache/security" BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes
	[ "${BORG_PASSPHRASE-}" ] || export BORG_PASSCOMMAND="${BORG_PASSCOMMAND:-/bin/false}"

	# shellcheck disable=SC2086 # words
	timeout -k 1 "$seconds" $as_account "$@" </dev/null &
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
	settings=$(backup_jobs "$4" "$2" | awk -F "$tab" -v name="$1" '$3 == name' | cut -f 5-)
	settings=${settings:-RESTIC_REPOSITORY=$1${tab}BORG_REPO=$1}
	if [ "$3" != - ]; then
		settings=$(printf '%s\n' "$settings" | tr '\t' '\n' | grep -Ev '^(RESTIC_PASSWORD|BORG_PASS)' | tr '\n' '\t')
		settings="${settings}RESTIC_PASSWORD_FILE=$3${tab}BORG_PASSCOMMAND=cat $3"
	fi
	account=$2
	shift 3
	run_job "$account" "$settings" 600 "$@"
}
