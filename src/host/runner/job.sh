#!/bin/sh
# embed: verbatim
# A job's directory.
#
#   log       what has happened, one event on each line
#   verdict   a link to "keep" or "undo". Whoever creates it first decides.
#   confirm   "SECONDS BOOTS", if the job has a timer. Until that ends, $var/waiting has its name.
#   salt      a secret of its sender, the same for all jobs of a change on this host
#   halted    exists if a rollback step has failed
#   closed    exists if the rollback has failed, and the job was then left as it is
#   hold      exists if a failed step must not start a rollback
#   snapshots the records of the snapshots that expire if the job is kept
#   stream    names the process that last sent or received data for the job
#   worker.N  a link that names a process. Workers run one at a time, in this order.
#   N/        a step: its words, time limit, bound state and text, data, output, and saved files
#
# A year after its end, the line "NAME OUTCOME" in $var/ended takes the place of the directory.

# select_job NAME: the name becomes part of paths, arguments and a sed script.
select_job() {
	case $1 in
	'' | -* | *[!A-Za-z0-9-]*) refuse "invalid job name" ;;
	esac
	if [ ${#1} -gt 64 ]; then
		refuse "invalid job name"
	fi
	id=$1
	job=$var/jobs/$1
}

note() {
	echo "$*" >>"$job/log"
}

last_event() {
	tail -n 1 "$job/log"
}

# old_outcome NAME: print what $var/ended says about this job. Fail only if it is certainly not there.
old_outcome() {
	local line
	[ -e "$var/ended" ] || return
	line=$(grep -m 1 -xF -e "$1 kept" -e "$1 undone" -e "$1 held" "$var/ended") || [ $? != 1 ] || return
	echo "${line#* }"
}

# has_aged FILE: true if the file exists, and is older than a job's data is kept.
has_aged() {
	[ -e "$1" ] && [ -n "$(find "$1" -mtime +$((data_days + doubtful_days)))" ]
}

# outcome_of NAME: print "kept", "undone", "held" if the job was closed long ago, or else nothing.
outcome_of() {
	case $(tail -n 1 "$var/jobs/$1/log" 2>/dev/null) in
	'end kept') echo kept ;;
	'end undone') echo undone ;;
	'') old_outcome "$1" ;;
	*) ! has_aged "$var/jobs/$1/closed" || echo held ;;
	esac
}

# is_sibling NAME: true if that job belongs to the same change as the selected one. Whoever has the
# apply key can send a job with a similar name, but does not know the salt.
is_sibling() {
	[ "$(cat "$var/jobs/$1/salt" 2>/dev/null)" = "$(cat "$job/salt" 2>/dev/null)" ]
}

# True if the request has the salt of the selected job. Every account can see the name of a running job.
is_sender() {
	local salt="$hash"
	if [ -e "$job/salt" ]; then
		read -r salt <"$job/salt"
	fi
	[ "$hash" = "$salt" ]
}

waiting_jobs() {
	find "$var/waiting" -type f | sed 's|.*/||'
}

# free_kib [PATH]
# shellcheck disable=SC2120 # step scripts pass a path
free_kib() {
	set -- $(df -Pk "${1:-$var}" | tail -n 1)
	echo "$4"
}

# Delete the reserve file if space is short. A full disk must not block its own repair, nor a
# rollback.
use_reserve() {
	if ! [ "$(free_kib)" -ge $reserve_kib ]; then
		rm -f "$var/reserve"
	fi
}

# A stolen key must not be able to undo an old job, whether directly or through a timer that it keeps
# renewing. A caller may be able to suspend its request, so the worker and the timer test this again.
is_recent() {
	[ -n "$(find "$job/steps" -mmin -$undo_minutes 2>/dev/null)" ]
}

check_age() {
	is_recent || refuse "the job is more than a day old; what it replaced is in $job"
}

# decide keep|undo: set the job's verdict unless it has one. True if the verdict is the requested
# one.
decide() {
	# Creating a link is atomic, and fails if it exists.
	ln -sn "$1" "$job/verdict" 2>/dev/null
	sync "$job"
	[ "$(readlink "$job/verdict")" = "$1" ]
}

# identify PID: set $identity to a text that no other process has, or fail if it has ended.
identify() {
	local stat boot
	{ read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
	read -r boot </proc/sys/kernel/random/boot_id
	# Skip the name of the process, which can contain anything. IDs are reused, so add the start
	# time and the ID of the boot.
	set -- "$1" ${stat##*) }
	identity=$1:${21}:$boot
	[ "$2" != Z ]
}

# is_busy [N]: true if a worker runs, or one with a number below N.
is_busy() {
	local worker=1 wanted identity
	while [ -h "$job/worker.$worker" ] && [ $worker != "${1-}" ]; do
		wanted=$(readlink "$job/worker.$worker")
		if identify "${wanted%%:*}" && [ "$identity" = "$wanted" ]; then
			return 0
		fi
		worker=$((worker + 1))
	done
	return 1
}

# Wait for up to a second until no worker runs. Each has a lock on the log, which only saves polling: is_busy decides.
await_workers() {
	nap 0.01
	timeout 1 flock "$job/log" true 2>/dev/null
}

# spawn work|timer: start it so that it outlives the connection, and a restart of sshd or opsdeck.
spawn() {
	set -- /bin/sh "$job/opsdeck-host" ${own_dir:+-C} ${own_dir:+"$own_dir"} "$1" "$id"
	if [ -n "$own_dir" ] || [ ! -d /run/systemd/system ] ||
		! systemd-run -q --collect -p KillMode=process -p IgnoreSIGPIPE=no -E HOME=/root "$@"; then
		setsid "$@" &
	fi </dev/null >/dev/null 2>&1
}

# await_worker N: wait up to 30 seconds until worker N has registered in the job's directory.
await_worker() {
	local end
	read_clock
	end=$((now + 3000))
	until [ -h "$job/worker.$1" ] || [ "$now" -ge $end ]; do
		nap 0.01
		read_clock
	done
}

# Start another worker. Their number is limited, so that a key cannot pile up processes of root.
detach() {
	local next=1
	while [ -h "$job/worker.$next" ]; do
		next=$((next + 1))
	done
	if [ $next -gt 20 ]; then
		refuse "the job was tried too often"
	fi
	spawn work
	await_worker $next
}
