#!/bin/sh
# embed: verbatim
# Removes what changes have replaced, once it has expired.
#
#   $var/replaced/TYPE.ID   "JOB OUTCOME", from expire_if
#   $var/images/ID          exists if a step has brought this Docker image here, and has the names that it got

# is_image_needed ID: true if an unresolved job has found this image before one of its steps.
is_image_needed() {
	local name
	for name in $(cd "$var/jobs" && find . -name before -exec grep -lF "$1" {} + | cut -d / -f 2); do
		if [ -z "$(outcome_of "$name")" ]; then
			return 0
		fi
	done
	return 1
}

# is_own_image ID: true if a step has pulled the image, and nobody has given it another name since.
is_own_image() {
	local tags tag
	[ -e "$var/images/$1" ] || return
	tags=$(timeout 60 docker image inspect -f '{{range .RepoTags}}{{println .}}{{end}}' "sha256:$1") || return
	for tag in $tags; do
		case $tag in
		*@*) continue ;;
		esac
		# Docker prints the short form of a name.
		if is_barred "$tag" || ! sed 's|^docker[.]io/||; s|^library/||' "$var/images/$1" |
			grep -qxF -e "$tag" -e "${tag%:latest}"; then
			return 1
		fi
	done
}

# remove_image ID: fail if this must be tried again later. Without --force, Docker itself refuses to
# remove the image of any container, even a stopped one.
remove_image() {
	local present
	if is_image_needed "$1" || ! present=$(timeout 60 docker images -aq --no-trunc); then
		return 1
	elif ! among "$present" "sha256:$1"; then
		rm -f "$var/images/$1"
	elif is_own_image "$1" && timeout 600 docker rmi --no-prune "sha256:$1"; then
		rm -f "$var/images/$1"
		logger -t opsdeck "removed the replaced image $1" || true
	elif [ -e "$var/images/$1" ]; then
		return 1
	fi
}

# An image stays for as long as the copy of its data, and the copy of a file for as long as the job's log.
expire_replaced() {
	local record name outcome
	find "$var/replaced" -name 'image.*' -mtime +$((copy_days - 1 + doubtful_days)) \
		-o -name 'copy.*' -mtime +$((history_days + doubtful_days)) |
		while read -r record; do
			read -r name outcome <"$record" || continue
			case $(outcome_of "$name"):${record##*/} in
			:*) continue ;;
			"$outcome":copy.*) rm -f "$var/copies/${record##*.}" ;;
			"$outcome":image.*)
				if ! remove_image "${record##*.}" </dev/null; then
					# Try again after another period, not every hour.
					touch -c "$record"
					continue
				fi
				;;
			esac
			rm -f "$record"
		done
}

# A wrong clock must not erase the history. $var/clock has the time of its last update, and a trusted
# time. Each update moves the trusted time towards the clock, but by no more than $clock_step_seconds,
# or twice the time since the last update. Set $doubtful_days to how far the clock is still ahead.
follow_clock() {
	local time last trusted step
	doubtful_days=0
	[ -e "$var/clock" ] || return 0
	time=$(date +%s)
	read -r last trusted <"$var/clock" || last=0 trusted=$time
	step=$((time > last ? time - last : last - time))
	if [ $step -ge 3600 ]; then
		step=$((2 * step < clock_step_seconds ? 2 * step : clock_step_seconds))
		trusted=$((time > trusted + step ? trusted + step : time < trusted - step ? trusted - step : time))
		echo "$time $trusted" >"$var/clock.$$" && mv "$var/clock.$$" "$var/clock"
		rm -f "$var/clock.$$"
		# A date in the future would suspend the expiry.
		[ "$time" -gt "$last" ] || rm -f "$var/last-expiry"
	fi
	doubtful_days=$((time > trusted ? (time - trusted) / 86400 : 0))
}

# True if the boundary leaves this host's updates to opsdeck, and the files of its packages were last fetched hours ago.
is_time_to_keep_packages() {
	[ -z "$own_dir" ] && [ -x /usr/bin/apt-get ] && [ -f "$lib/steps/package" ] &&
		[ -z "$(find "$var/last-fetch" -mmin -360 ! -newermt now 2>/dev/null)" ] &&
		{ has_line package upgrade all '' || has_line package upgrade security ''; }
}

# No daemon runs here, so sweeps and jobs start the expiry. They do not wait for it.
start_expiry() {
	follow_clock 2>/dev/null
	if is_time_to_keep_packages; then
		(
			exec </dev/null >/dev/null 2>&1
			kinds=$lib/steps dir=/nonexistent state='' earlier='' words='package upgrade all'
			touch "$var/last-fetch" || exit
			run_phase fetch 3600 &
		)
	fi
	if [ -d "$data_index" ]; then
		(
			exec </dev/null >/dev/null 2>&1
			expire_copies &
		)
	fi
	if { [ -d "$snapshot_index" ] || [ -d "$var/replaced" ]; } &&
		[ -z "$(find "$var/last-expiry" -mmin -60 2>/dev/null)" ]; then
		(
			exec </dev/null >/dev/null 2>&1
			touch "$var/last-expiry"
			expire_snapshots &
			expire_replaced &
		)
	fi
}
