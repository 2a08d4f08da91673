#!/bin/sh
# shellcheck shell=dash disable=SC2016
# Defines suggest_repositories for the enrolment's survey. It looks at the words of cron lines and
# of the units that timers start. It opens no file that they name, and runs nothing. What it prints
# takes effect only if an operator declares it (src/cli/enrol/declare_backups.c).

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

# For each job that may be a backup, print its rank, its file, and the repository settings in its
# command line as KEY=VALUE.
print_suggestions='
# Keep only literal paths and URLs. Any other value may be computed by the shell, and a URL with a
# user name may contain a password.
function set(key, value) {
	if (value ~ /^(".*"|\047.*\047)$/)
		value = substr(value, 2, length(value) - 2)
	if (length(value) > 200 || value !~ /^[A-Za-z0-9_.\/:@+-]+$/ || value !~ /^\/|.:/ || value ~ /(http|:\/\/.*:).*@/)
		value = ""
	found[key] = value
}
function take_variable(word,    value) {
	value = substr(word, index(word, "=") + 1)
	if (word ~ (program == "borg" ? "^BORG_REPO=" : "^RESTIC_REPOSITORY="))
		set("name", value)
	else if (word ~ /^RESTIC_PASSWORD_FILE=/)
		set("password_file", value)
	else if (word ~ /^"?(RESTIC_PASSWORD|BORG_PASS|BORG_RSH|AWS_|B2_)/)
		set("env_file", $1)
}
function take_argument(word, before) {
	if (program == "borg" && word ~ /[^"\047]::/ && sub(/::.*/, "", word)) {
		sub(/^["\047]/, "", word)
		set("name", word)
	} else if (program == "restic" && (before ~ /^(-r|--repo)$/ || sub(/^--repo=/, "", word))) {
		set("name", word)
	} else if (program == "restic" && (before ~ /^(-p|--password-file)$/ || sub(/^--password-file=/, "", word))) {
		set("password_file", word)
	}
}
# Only the first word of a command can become the env file. An argument could be a log or an archive,
# with text that any account has written.
function take_command(command,    word, n, i) {
	sub(/^ *(\/usr\/bin\/)?flock +(-[nx] +)*\/[^ ]+/, "", command)
	n = split(command, word, " ")
	for (i = 1; i <= n && word[i] ~ /^"?[A-Za-z0-9_]+=|^(\/.*bin\/)?(nice|ionice|chronic|sh|bash|export)$|^-?[cn]?[0-9]*$/; i++)
		take_variable(word[i])
	if (word[i] ~ /^["\047]?([.]|source)$/)
		set("env_file", word[i + 1])
	else if (word[i] ~ /^\// && word[i] !~ "^(/usr)?/s?bin/|bin/" program "$" && script == "" && command !~ /["\047]/)
		script = word[i]
	for (; i <= n && word[i] !~ "^[\"\047]?(/.*bin/)?" program "$"; i++) {
		if (word[i] ~ /(^|bin\/)borgmatic$/)
			set("env_file", "/etc/borgmatic/config.yaml")
		# The rest runs under another account, or on another machine. A job that is not one of root
		# must never lead to a declaration for any account but its own.
		if ($2 == "root" && word[i] ~ /(^|bin\/)(su|sudo|runuser|setpriv|doas|ssh|docker|podman|pct)$/)
			found["user"] = ""
	}
	runs_program += i <= n
	while (++i <= n)
		take_argument(word[i], word[i - 1])
}
{
	text = tolower($1 " " $5)
	# Skip the backup units of packages: they save things like the dpkg database.
	if (!index(text, program) && (text !~ /backup/ || text ~ /restic|borg|vzdump|^(\/usr)?\/lib\//))
		next
	split("", found)
	found["user"] = $2
	found["hours"] = $3 > 1 ? $3 * 24 + 2 : ""
	script = ""
	runs_program = 0
	sub(/ #.*/, "", $5)
	# Never split a word: a part of a URL could have a password that set does not recognise.
	count = split($4 $5, commands, /[;&|]+( |$)/)
	for (c = 1; c <= count && !runs_program; c++)
		take_command(commands[c])
	if (!runs_program && found["env_file"] == "")
		set("env_file", script)
	if (!index(text, program) && found["env_file"] == "")
		next
	# A weekly prune or check says nothing about how old a backup may be.
	if (text ~ /prune|forget|check|compact/ && text !~ / (backup|create) /)
		found["hours"] = ""

	line = $1
	count = split("name user env_file password_file hours", keys, " ")
	for (k = 1; k <= count; k++)
		if (found[keys[k]] != "")
			line = line " " keys[k] "=" found[keys[k]]
	if (!seen[line]++ && ++lines_of[$2] <= ($2 == "root" ? 12 : 3))
		print $3 + ($2 == "root" ? 0 : 100), line
}'

# suggest_repositories PROGRAM: have the enrolment ask for the repositories of restic or borg.
suggest_repositories() {
	local suggestion
	if [ "$(id -u)" != 0 ] || ! command -v "$1" >/dev/null; then
		return
	fi
	say repository
	# Suggest root's jobs first. Among the jobs for one repository, the most frequent comes
	# first.
	list_jobs | awk -F '\t' -v program="$1" "$print_suggestions" | head -n 16 | sort -s -n -k 1,1 |
		while read -r _ suggestion; do
			say repository "$suggestion"
		done
}
