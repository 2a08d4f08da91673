#!/bin/sh
# shellcheck shell=dash disable=SC2016,SC2154
# Defines suggest_repositories for the enrolment's survey. It lists the jobs of cron and of timers,
# and reads the files that they name if only root can change them. It runs nothing. backup_suggest.sh
# takes the repositories from this text. They take effect only if an operator declares them
# (src/cli/enrol/declare_backups.c).

# A job is one line with five fields between tabs: its file, its account, the most days between two
# runs, its variables, and its commands. Only the simplest schedules are recognised. Any other counts
# as daily, because too long a limit would hide a late backup.

# An awk program that prints the jobs of a crontab. `owner` is empty if each line names its account.
print_cron_jobs='
function days_between(day, weekday) {
	if (day ~ /^@/)
		return day == "@weekly" ? 7 : day == "@monthly" ? 31 : 1
	if (day != "*")
		return day ~ /^[0-9]+$/ && weekday == "*" ? 31 : 1
	return weekday ~ /^([0-7]|[A-Za-z]+)$/ ? 7 : tolower(weekday) ~ /^(1-5|mon-fri)$/ ? 3 : 1
}
{ gsub(/\t/, " ") }
$1 ~ /^(RESTIC|BORG|AWS|B2)_[A-Z_]+=/ && length(variables $0) < 1000 { variables = variables $0 " ; " }
$1 ~ /^[0-9*@]/ && length($0) < 1000 && ++jobs <= 100 {
	days = $1 ~ /^@/ ? days_between($1) : days_between($3, $5)
	last = ($1 ~ /^@/ ? 1 : 5) + (owner == "")
	account = owner == "" ? $last : owner
	for (i = 1; i <= last; i++)
		$i = ""
	print file "\t" account "\t" days "\t" variables "\t" $0
}'

# The input is what `systemctl show` says about a timer and its service.
print_unit_job='
{ gsub(/\t/, " ") }
sub(/^TimersCalendar=. OnCalendar=/, "") {
	found = $1 == "Mon..Fri" ? 3 : $1 ~ /^[*]-[*]-[0-9]+$/ ? 31 : $1 ~ /^[A-Za-z]+$/ ? 7 : 1
	if (!days || found < days)
		days = found
}
sub(/^FragmentPath=/, "") { file = $0 }
sub(/^User=/, "") { account = $0 }
sub(/^Environment=/, "") { variables = variables $0 " ; " }
sub(/^EnvironmentFiles=/, "") { variables = variables ". " $1 " ; " }
sub(/^ExecStart=.* argv..=/, "") {
	sub(/ ignore_errors=.*/, " ")
	commands = commands $0
}
END { print file "\t" (account == "" ? "root" : account) "\t" days "\t" variables "\t" commands }'

# list_cron_table FILE OWNER
list_cron_table() {
	if [ -f "$1" ]; then
		head -c 65536 "$1" | awk -v file="$1" -v owner="$2" "$print_cron_jobs"
	fi
}

# Print all cron and timer jobs. The crontabs of other accounts come last, so that they cannot crowd
# out the jobs of root.
list_jobs() {
	local file period timer
	for file in /etc/crontab /etc/cron.d/*; do
		list_cron_table "$file" ''
	done
	for period in hourly:1 daily:1 weekly:7 monthly:31; do
		for file in "/etc/cron.${period%:*}"/*; do
			printf '%s\troot\t%s\t\t%s\n' "$file" "${period#*:}" "$file"
		done
	done
	for timer in $(systemctl show --value -p Id '*.timer'); do
		{
			systemctl show -p TimersCalendar "$timer"
			systemctl show -p FragmentPath,User,Environment,EnvironmentFiles,ExecStart \
				"$(systemctl show --value -p Unit "$timer")"
		} | awk "$print_unit_job"
	done
	for file in /var/spool/cron/crontabs/root /var/spool/cron/root /var/spool/cron/crontabs/* /var/spool/cron/*; do
		list_cron_table "$file" "${file##*/}"
	done
}

# describe_file WANTED PATH: print "file WANTED PATH KIND", and "line PATH TEXT" for each line, with tabs between.
describe_file() {
	local kind=text
	if ! is_trusted "$2"; then
		kind=untrusted
	elif [ ! -f "$2" ]; then
		return
	elif head -c 4 "$2" | grep -q ELF; then
		kind=binary
	elif [ -x "$2" ] || head -c 2 "$2" | grep -q '#!'; then
		kind=script
	fi
	printf 'file\t%s\t%s\t%s\n' "$1" "$2" $kind
	case $kind in
	text | script) head -c 262144 "$2" | tr '\t\r\0' '   ' | awk -v path="$2" '!/^ *(#|$)/ { print "line\t" path "\t" $0 }' ;;
	esac
}

# Describe each path of the input. A directory stands for its YAML files, as it does for borgmatic.
describe_files() {
	local wanted path
	while read -r wanted; do
		printf 'file\t%s\n' "$wanted"
		if [ ! -d "$wanted" ] || ! is_trusted "$wanted"; then
			describe_file "$wanted" "$wanted"
			continue
		fi
		for path in "$wanted"/*.yaml "$wanted"/*.yml; do
			case $path in
			*[!A-Za-z0-9_./:@+-]*) ;;
			*) describe_file "$wanted" "$path" ;;
			esac
		done
	done
}

# examine_jobs PROGRAM: $files has passwords, so it must not become the argument of a program.
examine_jobs() {
	printf '%s\n' "$files" "$jobs" | awk -F '\t' -v program="$1" "$print_suggestions"
}

# find_repositories PROGRAM: print "FILE KEY=VALUE..." for each repository that a job may use.
find_repositories() {
	local jobs files='' wanted
	jobs=$(list_jobs)
	# A job starts a script, which may start another, which reads its settings from a file.
	for _ in 1 2 3; do
		wanted=$(examine_jobs "$1" | sed -n 's/^wants //p' | head -n 100)
		[ -n "$wanted" ] || break
		files=$(printf '%s\n' "$files" && printf '%s\n' "$wanted" | describe_files)
	done
	# Root's jobs come first. Among the jobs for one repository, the most frequent does.
	examine_jobs "$1" | grep -v '^wants ' | head -n 16 | sort -s -n -k 1,1 | cut -d ' ' -f 2-
}

# suggest_repositories PROGRAM: have the enrolment ask for the repositories of restic or borg.
suggest_repositories() {
	local suggestion
	if [ "$(id -u)" != 0 ] || ! command -v "$1" >/dev/null; then
		return
	fi
	say repository
	find_repositories "$1" | while read -r suggestion; do
		say repository "$suggestion"
	done
}
