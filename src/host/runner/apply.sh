#!/bin/sh
# embed: verbatim
# Receives a job, and keeps, undoes or reports it.

# is_disposable NAME: true if the job ended long ago, and its rollback has set no file aside.
is_disposable() {
	[ -n "$(outcome_of "$1")" ] && has_aged "$var/jobs/$1/log" && [ -z "$(find "$var/jobs/$1" -name 'found*')" ]
}

# Remove the data of old jobs, and later their logs. Their names stay, so that none is used twice.
remove_old_jobs() (
	cd "$var/jobs" || exit
	old_data="! -name log ! -name verdict ! -name salt ! -name closed -mtime +$((data_days + doubtful_days))"
	for name in $(find . -mindepth 2 -maxdepth 2 $old_data | cut -d / -f 2 | uniq); do
		if is_disposable "$name"; then
			find "./$name" -mindepth 1 -maxdepth 1 $old_data -exec rm -rf {} +
		fi
	done
	# A job waits for this, so a backlog is removed in parts.
	count=0
	for name in $(find . -mindepth 2 -maxdepth 2 -name log -mtime +$((history_days + doubtful_days)) | cut -d / -f 2); do
		if [ $count -lt 20 ] && is_disposable "$name"; then
			count=$((count + 1)) line="$name $(outcome_of "$name")"
			echo "$line" >>"$var/ended"
			# On a full disk, this line or the one before it may be incomplete.
			if sync "$var/ended" "$var" && grep -qxF "$line" "$var/ended"; then
				rm -rf "./$name"
			fi
		fi
	done
)

make_room() {
	true 2>/dev/null >>"$var/clock"
	start_expiry
	use_reserve
	if [ ! -e "$var/reserve" ] && [ "$(free_kib)" -gt $((reserve_kib * 4)) ]; then
		head -c $((reserve_kib * 1024)) /dev/urandom >"$var/reserve"
	fi
	remove_old_jobs
	if [ -d "$var/logs" ]; then
		find "$var/logs" -type f -mtime +$data_days -exec rm -f {} +
	fi
	find "$var/permits" -type f -mtime +$permit_max_days -exec rm -f {} +
	find "$var/new" "$var/waiting" -mindepth 1 -maxdepth 1 -mtime +0 -exec rm -rf {} +
	set -- $(du -sck "$var/jobs" "$var/new" "$var/copies" 2>/dev/null | tail -n 1)
	# The apply key must not be able to fill the disk, nor to block a job that has a permit.
	if ! [ "$1" -lt $jobs_max_kib ] && [ ! -e "$var/permits/$hash" ]; then
		refuse "$var is too large: see FILES in opsdeck-runner(7) for what you can remove"
	fi
}

# Make the directory $new, in which a job is put together.
begin_job() {
	make_room
	new=$(mktemp -d "$var/new/XXXXXX") || exit
	trap 'rm -rf "$new"' EXIT
}

# Move the new job into place. The rename fails if the job exists, so only one concurrent attempt
# wins.
publish_job() {
	sync "$new/log" "$new" || exit
	mv -T "$new" "$job" 2>/dev/null || return
	sync "$var/jobs"
}

# check_window START END: a scheduled job names its maintenance window, and its permit covers these
# times. Our own clock decides, so a wrong clock on the bastion starts nothing by day.
check_window() {
	local time
	time=$(date +%s)
	if ! [ $((time + clock_skew_seconds)) -ge "${1-}" ] || ! [ "$time" -lt "${2-}" ]; then
		refuse "it is $(date -u '+%F %R') UTC here, which is outside the maintenance window"
	fi
}

# unpack_step WORD...: store the next step. Set $outside if it needs a permit.
unpack_step() {
	check_step "$@" || exit
	if ! is_inside "$@"; then
		outside=$*
	fi
	n=$((n + 1))
	if [ $n -gt 128 ]; then
		refuse "too many steps"
	fi
	kind=$1
	mkdir "$new/$n" || exit
	printf '%s\n' "$*" >"$new/$n/words" || exit
	echo 30 >"$new/$n/timeout" || exit
	printf '%s\n' "$earlier" "${new_directories-}" >"$new/$n/earlier" || exit
	if [ ! -e "$new/kinds/$kind" ]; then
		cp "$lib/steps/$kind" "$new/kinds" || exit
	fi
	note_step "$@"
}

# unpack_line KEY REST: validate one line of a job, and store it with step number $n.
unpack_line() {
	local key="$1" rest="$2" number
	case $n:$key in
	0:job) ;;
	0:salt) printf '%s\n' "$rest" >"$new/salt" || exit ;;
	0:window) check_window $rest ;;
	0:confirm)
		if ! is_number "${rest% [01]}" || [ "${rest% [01]}" = "$rest" ] || [ "${rest% *}" -gt 3600 ]; then
			refuse "invalid confirmation timeout"
		fi
		# Each timer is a process of root, so their number is limited.
		if ! [ "$(waiting_jobs | wc -l)" -lt $timers_max ] && [ ! -e "$var/permits/$hash" ]; then
			refuse "too many jobs are waiting to be confirmed: try again later"
		fi
		echo "$rest" >"$new/confirm" || exit
		;;
	*:step)
		unpack_step $rest
		steps="$steps $n"
		;;
	*:rollback)
		unpack_step $rest
		rollbacks="$rollbacks $n"
		;;
	0:*) refuse "the job has a line that belongs to no step" ;;
	*:kind)
		if [ "$rest" != "$(sum <"$new/kinds/$kind")" ]; then
			refuse "the step type $kind has changed since the review"
		fi
		;;
	*:timeout)
		if ! is_number "$rest" || [ "$rest" = 0 ] || [ "$rest" -gt 3600 ]; then
			refuse "invalid time limit"
		fi
		echo "$rest" >"$new/$n/timeout" || exit
		;;
	*:undoes)
		# The value becomes part of a path, so it must be the number of a step of this job.
		if ! among "$steps" "$rest"; then
			refuse "a rollback step undoes no step of this job"
		fi
		echo "$rest" >"$new/$n/undoes" || exit
		;;
	*:fill)
		# The offsets are used in shell arithmetic, so they must be numbers.
		for number in $rest; do
			is_number "$number" || refuse "invalid offset of a secret"
		done
		printf '%s %s %s\n' $rest >"$new/$n/fill" || exit
		;;
	*:changed)
		case $rest in
		# The line numbers become part of a sed script.
		*[!0-9,/\ ]*) refuse "invalid line numbers" ;;
		esac
		printf '%s\n' "$rest" >"$new/$n/changed" || exit
		;;
	*:state | *:text) printf '%s\n' "$rest" >"$new/$n/$key" || exit ;;
	*:data | *:removed) printf %s "$rest" | base64 -d >"$new/$n/$key" || refuse "invalid data" ;;
	*) refuse "the job has an unknown line" ;;
	esac
}

# start HASH: standard input has the job.
start() {
	local name key rest step outside expires who
	case $1 in
	# The hash becomes part of the path of the permit.
	'' | *[!0-9a-f]*) refuse "invalid hash" ;;
	esac
	hash=$1
	if [ -e "$job" ] || old_outcome "$id" >/dev/null; then
		refuse "the job $id was received before"
	fi
	begin_job
	# From here on, read only our own copy. A permit is for exactly these bytes.
	cat >"$new/job" || exit
	if [ "$(sum <"$new/job")" != "$hash" ]; then
		refuse "the job is incomplete"
	fi
	read -r name <"$lib/name"
	# The hash covers both names, so a job cannot be replayed under another name or on another host.
	if [ "$(head -n 1 "$new/job")" != "job $id $name" ]; then
		refuse "this host is enrolled as $name: run \`opsdeck host enrol\`"
	fi
	mkdir "$new/kinds" || exit
	n=0 steps='' rollbacks='' earlier='' new_directories='' outside='' who=''
	while read -r key rest || [ -n "$key" ]; do
		unpack_line "$key" "$rest"
	done <"$new/job"
	# A step inside the boundary can still find that it needs the permit.
	if [ -n "$outside" ] || [ -e "$var/permits/$hash" ]; then
		if ! { read -r expires who <"$var/permits/$hash"; } 2>/dev/null; then
			refuse "outside the boundary, and there is no permit: $outside"
		fi
		if ! [ "$(date +%s)" -lt "$expires" ]; then
			refuse "the permit has expired"
		fi
	fi
	# An earlier version of the server sends rollback steps that belong to no step.
	for step in $rollbacks; do
		if [ ! -e "$new/$step/undoes" ]; then
			refuse "a rollback step does not say which step it undoes: upgrade the server"
		fi
	done
	cp "$self" "$lib/risks.txt" "$new" || exit
	echo "$steps" >"$new/steps" || exit
	# The age of a job counts from its arrival, even if the caller has delayed us since.
	touch -r "$new/job" "$new/steps" || exit
	rm "$new/job" || exit
	echo "$rollbacks" >"$new/rollbacks" || exit
	echo "received${who:+ with the permit of $who}" >"$new/log" || exit
	(set +f; sync "$new"/* "$new"/*/*) || exit
	publish_job || refuse "the job $id was received before"
	rm -f "$var/permits/$hash"
	if [ -e "$job/confirm" ]; then
		arm || exit
	fi
	detach
}

# Confirm the job, even if it was interrupted. If it was already undone, the report says so.
keep() {
	if [ ! -e "$job" ]; then
		refuse "there is no job $id"
	fi
	if ! grep -qx applied "$job/log" && is_busy; then
		refuse "the job is still running"
	fi
	if ! decide keep; then
		if [ "$(last_event)" = "end held" ]; then
			true >"$job/closed"
		fi
		return 0
	fi
	if [ "$(last_event)" != "end kept" ]; then
		schedule_expiry
		note "end kept"
		if grep -qx applied "$job/log" && is_recent && (set +f; grep -q '^phases=.* keep' "$job"/kinds/*); then
			detach
		fi
	fi
}

# Undo the job. If it has not arrived yet, reserve its name, so that it never runs.
undo() {
	if [ ! -e "$job" ]; then
		hash=none
		begin_job
		echo "end undone" >"$new/log" || exit
		ln -s undo "$new/verdict" || exit
		if publish_job; then
			return
		fi
	fi
	if [ "$(last_event)" = "end undone" ]; then
		# The server tests the services again, and must know which have been stopped since.
		note_stopped_units
		note_pause
		[ "$(last_event)" = "end undone" ] || note "end undone"
		return 0
	fi
	check_age
	rm -f "$job/closed"
	decide undo || refuse "the job was kept, and can no longer be undone"
	detach
}

# Refuse if a job of the change $id was undone. A successful login would then not prove the change
# safe.
intact() {
	local verdict
	set +f
	for verdict in "$job"-*/verdict; do
		if [ "$(readlink "$verdict")" = undo ]; then
			refuse "the login works only because the host has rolled the change back"
		fi
	done
}

# shorten FILE: print a step's output. Of a long one, print only the first whole lines, the result, and why it has failed.
# Anything else may be a piece of a secret, which the server would not recognize.
shorten() {
	local bytes
	if [ "$(wc -c <"$1")" -le 16384 ]; then
		cat "$1"
		return
	fi
	bytes=$({ head -c 12288 "$1" && echo; } | sed '$d' | wc -c)
	head -c "$bytes" "$1"
	echo '[...]'
	{
		tail -c +$((bytes + 1)) "$1" | tail -c 1048576 | grep -a '^result ' | tail -n 1
		tail -c 4096 "$1" | tail -n 2 | grep -aEo '(refused: |it took more than ).*'
	} | head -c 4000
}

# report SEEN: wait up to ten seconds for the job's worker to finish. Then print the events after
# the first SEEN, each with its output, and whether a worker runs.
report() {
	local began activity log name n rest shows_output=no
	if [ ! -e "$job" ]; then
		echo unknown
		return
	fi
	read_clock
	began=$now
	activity=idle
	while is_busy; do
		if [ $((now - began)) -ge 1000 ] || { [ $((now - began)) -ge 200 ] && [ "$(wc -l <"$job/log")" -gt "$1" ]; }; then
			activity=busy
			break
		fi
		await_workers
		read_clock
	done
	# Show output only to the job's sender: with a permit, it can come from any command of root.
	if [ "$request" = start ] || is_sender; then
		shows_output=yes
	fi
	log=$(cat "$job/log")
	printf '%s\n' "$log" | tail -n +$(($1 + 1)) | while read -r name n rest; do
		echo "event $name${n:+ $n}${rest:+ $rest}"
		if [ $shows_output = yes ] && [ -s "$job/$n/$name.out" ]; then
			echo "output $(shorten "$job/$n/$name.out" | encode)"
		fi
	done
	printf '%s %s\n' $activity "$(printf '%s\n' "$log" | tail -n 1)"
}
