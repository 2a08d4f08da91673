#!/bin/sh
# embed: verbatim
# The worker, which runs the steps of a job, and undoes them.

select_step() {
	n=$1
	dir=$job/$n
	read -r words <"$dir/words"
	read -r seconds <"$dir/timeout"
	{ read -r earlier && read -r new_directories; } <"$dir/earlier" || new_directories=''
	kind=${words%% *}
	state=''
	if [ -s "$dir/before" ]; then
		state=$(cat "$dir/before")
	fi
	. "$kinds/$kind"
	if [ "$interruptible" != yes ]; then
		seconds=0
	fi
}

has_phase() {
	case " $phases " in
	*" $1 "*) ;;
	*) return 1 ;;
	esac
}

# event NAME COMMAND...: run it for the selected step, keep its output, and log how it ended.
event() {
	local name="$1" began status
	shift
	read_clock
	began=$now
	"$@" >"$dir/$name.out" 2>&1
	status=$?
	read_clock
	if [ $status != 0 ] && [ "$seconds" != 0 ] && [ $((now - began)) -ge $((seconds * 100)) ]; then
		echo "it took more than $seconds seconds" >>"$dir/$name.out"
	fi
	note "$name $n $status $(((now - began) * 10))"
	return $status
}

# optional PHASE: run the phase if the step's script defines it.
optional() {
	if has_phase "$1"; then
		event "$1" run_phase "$1" "$seconds"
	fi
}

# True if the review showed the real content. That text came through the less trusted read key.
has_shown_text() {
	local salt shown
	if [ ! -e "$dir/text" ]; then
		return 0
	fi
	read -r salt shown <"$dir/text"
	run_phase content 120 >"$dir/reviewed" || return
	[ "$({ printf %s "$salt" && cat "$dir/reviewed"; } | sum)" = "$shown" ]
}

# Record the state of the selected step, and fail if it is not the one that was approved.
compare() {
	run_phase state 120 >"$dir/before" || return
	if [ ! -e "$dir/state" ]; then
		return 0
	fi
	state=$(cat "$dir/before")
	if [ "$(printf %s "$state" | sum)" = "$(cat "$dir/state")" ] && has_shown_text; then
		return 0
	fi
	echo "it is no longer as the review showed it"
	return 1
}

wait_until_healthy() {
	local end said
	read_clock
	end=$((now + patience * 100))
	until said=$(run_phase healthy 120 2>&1); do
		read_clock
		if [ "$now" -ge $end ]; then
			printf '%s\n' "${said:-it did not become healthy}"
			return 1
		fi
		sleep 1
	done
}

# What `save` has kept, and the mark "begun", must be on disk before the step changes anything:
# a rollback after a crash has nothing else to go by. A step whose `save` fails has not begun.
apply_step() {
	if has_phase save; then
		run_phase save "$seconds" || return
	fi
	: >"$dir/begun" || return
	(set +f; sync "$dir"/* "$dir") || return
	run_phase apply "$seconds" || return
	if has_phase healthy; then
		wait_until_healthy
	fi
}

# Apply a rollback step. Its state is not compared with the review, but its script may still refuse.
apply_rollback() {
	state=$(run_phase state 120) || return
	apply_step
}

# validate N...: run the `validate` phase of these steps, which tests the files that they wrote.
validate() {
	local pending
	for pending; do
		select_step "$pending"
		optional validate || return
	done
}

# Apply the job's steps. Consecutive steps of one type are validated together, after the last of
# them.
forward() {
	local step unvalidated last_kind next_kind
	for step in $steps; do
		select_step "$step"
		event compare compare || return
	done
	unvalidated='' last_kind=''
	for step in $steps; do
		read -r next_kind _ <"$job/$step/words"
		if [ "$next_kind" != "$last_kind" ]; then
			validate $unvalidated || return
			unvalidated=
		fi
		if [ -h "$job/verdict" ]; then
			return 1
		fi
		if [ -n "$stopping" ]; then
			exit 1
		fi
		select_step "$step"
		note "begin $n"
		event apply apply_step || return
		unvalidated="$unvalidated $n" last_kind=$kind
	done
	validate $unvalidated || return
	note applied
}

# True if the selected rollback step may be what ends a lock-out: it repeats its step, and so loads
# a restored file, or one of the two concerns logins or the network. Its step is number $undoes.
may_restore_access() (
	if [ -e "$dir/data" ] && cmp -s "$dir/data" "$job/$undoes/data"; then
		exit 0
	fi
	for each in "$dir" "$job/$undoes"; do
		read -r _ _ object _ <"$each/words"
		# These programs do not count: they often handle backups, as in `sudo -u postgres
		# pg_dump`.
		case ${object##*/} in
		sudo | doas | ssh | *-save) continue ;;
		esac
		if names_access "${object##*/}"; then
			exit 0
		fi
	done
	exit 1
)

# True if the selected rollback step succeeds. It may not be safe to repeat, so it begins only once.
rollback_once() {
	if [ -e "$dir/begun" ]; then
		grep -q "^rollback $n 0 " "$job/log"
	else
		event rollback apply_rollback
	fi
}

# Run the rollback steps, and set $result to "held" unless all that are due succeed.
run_rollbacks() {
	local halted='' other step undoes
	rm -f "$job/halted"
	# A failure in another job of this change counts too.
	for other in $(cd "$var/jobs" && set +f && ls "${id%-*}"-*/halted 2>/dev/null); do
		if is_sibling "${other%/*}"; then
			halted=yes
		fi
	done
	for step in $rollbacks; do
		select_step "$step"
		if ! read -r undoes <"$dir/undoes"; then
			result=held
		elif [ ! -e "$job/$undoes/begun" ]; then
			# Undoing a step that never began does harm, such as loading a stale dump.
			note "skip $step"
		elif [ -n "$halted" ] && [ ! -e "$dir/begun" ] && ! may_restore_access; then
			# After a restore has failed, the next step might delete the only dump.
			note "halt $step"
			result=held
		elif ! rollback_once; then
			result=held halted=yes
			true >"$job/halted"
			sync "$job"
		fi
	done
}

# Let each step that has begun report what a rollback would erase. That must not hold up the rollback.
collect_evidence() {
	local step
	for step in $steps; do
		select_step "$step"
		if has_phase evidence && [ -e "$dir/begun" ] && [ ! -e "$dir/evidence.out" ]; then
			run_phase evidence $grace_seconds >"$dir/evidence.out" 2>/dev/null
			note "evidence $n 0 0"
		fi
	done
}

# Note that the job now waits for a verdict. What is stopped from here on is not its own doing.
note_pause() {
	timeout 5 journalctl --sync 2>/dev/null
	date +%s.%6N >"$job/paused"
}

# List the units that have been stopped while the job waited. The rollback leaves them stopped, unless
# it may have to end a lock-out, or they went down with a unit that has crashed.
note_stopped_units() {
	local since unit
	read -r since 2>/dev/null <"$job/paused" || return 0
	rm "$job/paused"
	for unit in $(timeout 5 journalctl -qb --since "@$since" -o cat --output-fields=UNIT _PID=1 JOB_TYPE=stop 2>/dev/null | sort -u); do
		if was_stopped "$unit" && ! { [ -n "${by_timer-}" ] && names_access "$unit"; } &&
			! systemctl show --value -p BindsTo -- "$unit" | xargs -r systemctl is-failed -- | grep -qx failed; then
			echo "$unit"
			note "left $unit"
		fi
	done >>"$job/stopped"
}

end_stream() {
	local wanted identity
	if read -r wanted 2>/dev/null <"$job/stream" && identify "${wanted%%:*}" && [ "$identity" = "$wanted" ]; then
		await_session "${wanted%%:*}" KILL
	fi
}

# Undo the steps, the last one first. Only then run their `settle` phases, in the written order, so
# that a service restarts after its files are back.
backward() {
	local result=undone begun='' reversed='' step
	end_stream
	use_reserve
	note_stopped_units
	collect_evidence
	for step in $steps; do
		if [ -e "$job/$step/begun" ]; then
			begun="$begun $step" reversed="$step $reversed"
		fi
	done
	for step in $reversed; do
		select_step "$step"
		if ! optional undo; then
			result=held
		fi
	done
	for step in $begun; do
		select_step "$step"
		if ! optional settle; then
			result=held
		fi
	done
	run_rollbacks
	note "end $result"
}

# Run the `keep` phases. They cannot change how the job has ended, which the last line of its log must say.
finish_kept() {
	local step
	for step in $steps; do
		select_step "$step"
		if has_phase keep && [ ! -e "$dir/keep.out" ]; then
			optional keep
			note "end kept"
		fi
	done
}

has_run() {
	grep -qx applied "$job/log" || [ -n "$(find "$job" -name begun)" ]
}

# The worker process: apply or undo the job. At a shutdown it finishes the current step, which may
# be the reboot step itself.
work() {
	local turn
	stopping=
	trap stopping=yes TERM
	# Use the job's own copies, so that an enrolment cannot change the code between apply and undo.
	self=$job/opsdeck-host
	kinds=$job/kinds
	# A key must not be able to hold up a worker, so do not wait for the lock of await_workers.
	exec 8<"$job/log"
	flock -sn 8 2>/dev/null
	identify $$
	turn=1
	until ln -sn "$identity" "$job/worker.$turn" 2>/dev/null; do
		if [ ! -h "$job/worker.$turn" ]; then
			exit 1
		fi
		turn=$((turn + 1))
	done
	while is_busy $turn; do
		nap 0.1
	done
	# The age limit does not apply when the timer undoes a job, however long the host was down.
	if [ -z "${by_timer-}" ] || ! has_run; then
		check_age
	fi
	read -r steps <"$job/steps"
	read -r rollbacks <"$job/rollbacks"
	# Only the first worker applies, so no step runs twice.
	if [ $turn = 1 ] && [ ! -h "$job/verdict" ] && ! forward; then
		if [ -e "$job/hold" ]; then
			collect_evidence
			note failed
		else
			decide undo
		fi
	fi
	if [ "$(readlink "$job/verdict")" = undo ] && [ "$(last_event)" != "end undone" ]; then
		backward
	elif [ $turn != 1 ] && [ "$(last_event)" = "end kept" ]; then
		finish_kept
	fi
	sync "$job/log"
	[ -e "$job/paused" ] || note_pause
}
