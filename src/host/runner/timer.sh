#!/bin/sh
# embed: verbatim
# The timer undoes a job that the server does not confirm, since the job may have locked everybody
# out. While the server is still verifying, it renews the time. The timer is a process of its own,
# so that it also undoes a job whose worker has died.

# Record the timer on disk first, so that a boot starts it again.
arm() {
	true >"$var/waiting/$id" || return
	sync "$var/waiting" || return
	spawn timer
}

# Stop the timer for good, so that an operator can decide whether to keep or undo the job.
disarm() {
	true >"$job/disarmed" || exit
	rm -f "$var/waiting/$id"
	sync "$var/waiting"
}

# expire WHY: undo the job unless it was kept, and return when that is done.
expire() {
	if [ ! -h "$job/verdict" ]; then
		use_reserve
		if decide undo; then
			note "$1"
		fi
	fi
	while is_busy; do
		await_workers
	done
	if [ "$(readlink "$job/verdict")" = undo ] && ! grep -q '^end ' "$job/log"; then
		by_timer=yes /bin/sh "$job/opsdeck-host" ${own_dir:+-C} ${own_dir:+"$own_dir"} work "$id"
	fi
}

# A change can have several jobs here, numbered at the end of their names. Undo the last one first.
expire_all() {
	local number
	for number in $(waiting_jobs | sed -n "s/^${id%-*}-//p" | sort -rn); do
		if is_sibling "${id%-*}-$number"; then
			(
				select_job "${id%-*}-$number"
				expire "$1"
			)
		fi
	done
	expire "$1"
}

timer() {
	local lease boots end
	read -r lease boots <"$job/confirm" || exit
	if [ -e "$job/boots" ]; then
		# Wait for the boot to finish: a rollback cannot reload a service that is still
		# starting.
		timeout $boot_seconds systemctl is-system-running --wait
		if ! [ "$(wc -l <"$job/boots")" -le "$boots" ]; then
			expire_all rebooted
		fi
	fi
	await_worker 1
	end=$((now + lease * 100))
	while [ -e "$job/log" ] && [ ! -h "$job/verdict" ]; do
		read_clock
		if [ -e "$job/disarmed" ]; then
			return
		elif ! is_busy && ! grep -qx applied "$job/log"; then
			expire_all stopped
		elif is_busy || { rm "$job/renewed" 2>/dev/null && is_recent; }; then
			end=$((now + lease * 100))
		elif [ "$now" -ge $end ]; then
			expire_all expired
		fi
		sleep 1
	done
	# An undo may have been cut short by a boot.
	expire expired
	rm -f "$var/waiting/$id"
}

boot() {
	local name
	for name in $(waiting_jobs); do
		select_job "$name"
		echo >>"$job/boots"
		sync "$job/boots"
		spawn timer
	done
}
