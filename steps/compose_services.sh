#!/bin/sh
# Replaces and starts the services of a project, for compose.sh. Compose would also touch what they depend on, start
# what somebody has stopped, and run jobs again. So it is told to create, and then to start, exactly the named services.

# touched_by OPTION...: print the containers that `up` would make, replace or remove. Fail if Compose cannot tell.
touched_by() {
	attempt_compose --progress plain --dry-run up --no-start --pull never --no-build "$@" || return
	sed -nE 's/.*Container ([^ ]+) +(Recreate|Creating|Removing) *$/\1/p' "$view.out" "$view.err" | sort -u
}

# create_services 'SERVICE...' [OPTION...]: --no-deps changes a container's labels, so it is given only if Compose
# would otherwise touch a service that they depend on.
# shellcheck disable=SC2086,SC2046 # lists of words
create_services() {
	local named="$1" needed touched stranded container
	shift
	needed=$(compose config --services $named)
	# $alone is global: do_settle reads it.
	alone=
	if ! among "$named" $needed && ! { touched=$(touched_by "$@" $named) && among "$(names "$named")" $touched; }; then
		alone=--no-deps
	fi
	compose up --no-start --pull never --no-build $alone "$@" $named >/dev/null
	# Compose does not follow "container:NAME" to a container that it has replaced.
	stranded=$(each '{{slice .Name 1}} {{with .HostConfig}}{{.NetworkMode}} {{.PidMode}} {{.IpcMode}}{{end}}' |
		pick "$(names "$named")" | grep ' container:' | while read -r container _; do
		! has_lost_provider "$container" || echo "$container"
	done | services_of | xargs)
	if [ -n "$stranded" ]; then
		compose up --no-start --pull never --no-build --no-deps --force-recreate $(old_scale "$stranded") $stranded >/dev/null
	fi
}

start_times() {
	each "$(label service) {{slice .Name 1}} {{.State.Running}} {{.State.StartedAt}}"
}

# start_services 'SERVICE...' [OPTION...]: Compose gives up as soon as a service that another needs is unhealthy.
# That one gets its time here, and then the others are started.
# shellcheck disable=SC2086,SC2046 # lists of words
start_services() {
	local left="$1" waiting
	shift
	start_times | grep ' false ' >"$dir/not-started" || true
	until attempt_compose up -d --pull never --no-build --no-recreate --no-deps "$@" $left; do
		waiting=$(start_times | grep -xFf "$dir/not-started" | pick "$left" | cut -d ' ' -f 1 | uniq | xargs)
		if ! grep -q 'dependency failed to start' "$view.err" || among "$waiting" $left; then
			refuse_failure up
		fi
		jobs=$(find_jobs) stay_up $(containers | pick "$left" | omit "$waiting" | cut -d ' ' -f 2)
		[ -n "$waiting" ] || break
		left=$waiting
	done
}

# Print the containers that were not running before the step, and so may exit with status 0.
find_jobs() {
	containers | awk 'FILENAME != "-" { if ($3 == "running") ran[$1]; next } !($1 in ran) { print $2 }' "$dir/before" - | xargs
}

# await CONTAINER...: wait until they stay up. If the step has stopped the whole project, one that exits may just
# have been started before its database was ready.
# shellcheck disable=SC2034 # stay_up reads these variables
await() {
	local jobs restored revivable=''
	jobs=$(find_jobs)
	if [ -e "$dir/ran" ] && [ "$(wc -l <"$dir/ran")" -gt 1 ]; then
		revivable=$(awk '$3 == "running" { print $2 }' "$dir/before" | xargs)
	fi
	if [ ! -e "$dir/startup" ]; then
		settle_with_dependents "$@"
		# That may have saved the files of a dependent.
		[ -e "$dir/startup" ] || return 0
	elif ! (settle_with_dependents "$@") 2>"$dir/unsettled"; then
		# A container may fail for lack of such a file.
		put_back_startup_files yes "$@"
		[ -n "$restored" ] || { cat "$dir/unsettled" >&2 && exit 3; }
		start_restored "$@"
	fi
	put_back_startup_files '' "$@"
	[ -z "$restored" ] || start_restored "$@"
}

start_restored() {
	# shellcheck disable=SC2086 # a list of words
	docker start $restored >/dev/null
	settle_with_dependents "$@"
}

# old_scale 'SERVICE...': print the options that keep their number of containers.
old_scale() {
	pick "$1" <"$dir/before" | cut -d ' ' -f 1 | uniq -cd | awk '{ print "--scale=" $2 "=" $1 }'
}

# Print the names of the containers that the step has stopped, and not replaced.
restarted() {
	[ ! -e "$dir/ran" ] || xargs -r docker container inspect -f '{{slice .Name 1}}' <"$dir/ran" 2>/dev/null || true
}

# Docker restarts a container with such a policy, unless somebody has stopped it. If no later step can
# have done that, it was the operator, and the rollback treats it like one that was stopped before.
note_stopped_by_hand() {
	local stopped how user provider ran
	if [ ! -e "$dir/started" ] || [ -e "${dir%/*}/$((${dir##*/} + 1))/begun" ]; then
		return 0
	fi
	stopped=$(each '{{.HostConfig.RestartPolicy.Name}} {{.State.Status}} {{slice .Name 1}} {{.Id}}' |
		sed -nE 's/^(always|unless-stopped) exited //p' | xargs)
	rm "$dir/started"
	[ ! -s "$dir/dependents" ] || record "$dir/dependents" "$(while read -r how user provider ran; do
		! among 'always:exited unless-stopped:exited' "$(fact_of "$user" '{{.HostConfig.RestartPolicy.Name}}:{{.State.Status}}')" || ran=''
		echo "$how $user $provider $ran"
	done <"$dir/dependents")"
	[ -n "$stopped" ] || return 0
	awk -v stopped=" $stopped " '$3 == "running" && index(stopped, " " $2 " ") { print $2 }' "$dir/before" | facts stays-stopped container
	record "$dir/before" "$(awk -v stopped=" $stopped " 'index(stopped, " " $2 " ") { $3 = "exited" } 1' "$dir/before")"
	omit "$stopped" <"$dir/well" >"$dir/well.new" && mv "$dir/well.new" "$dir/well"
	[ ! -e "$dir/ran" ] || record "$dir/ran" "$(omit "$stopped" <"$dir/ran")"
}
