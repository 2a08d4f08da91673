#!/bin/sh
# The containers that stop working when another is restarted or replaced, for compose.sh and container.sh.
#
# A list of dependents has lines "HOW USER PROVIDER". With "namespace", the user has no network of its own. With
# "address", it may have looked the provider up only at its start. The file $dir/dependents has such a list,
# and $dir/addresses the addresses that the users know.

# dependents_of CONTAINER...
dependents_of() {
	if [ $# != 0 ] && [ "$engine" = docker ] && command -v perl >/dev/null; then
		"$lib/opsdeck-images" dependents "$@"
	fi
}

# fact_of CONTAINER FORMAT: print nothing if the container is gone.
fact_of() {
	docker container inspect -f "$2" -- "$1" 2>/dev/null || true
}

# others_among DEPENDENTS 'CONTAINER...': print "dependent USER" for `state`, for the users that are not in the second list.
others_among() {
	echo "$1" | awk -v own=" $2 " 'NF && !index(own, " " $2 " ") { print "dependent " $2 }' | sort -u
}

# A permit covers the dependents in the state. A step that needs none may touch only those that the boundary opens.
# shellcheck disable=SC2086 # a list of words
need_dependents_allowed() {
	local user
	is_inside ${phase_words#* } || return 0
	for user in $(old dependent); do
		if ! is_inside container restart "$user" || [ -n "$(start_risk restart "$user")" ]; then
			refuse dependent-not-allowed container="$user" host="$(cat "$lib/name")"
		fi
	done
}

# show_dependents DEPENDENTS: those that the state names are outside the step's object.
show_dependents() {
	local how user provider
	echo "$1" | while read -r how user provider; do
		set -- container="$user" provider="$provider"
		case $how:$(was "dependent $user" && echo foreign) in
		namespace:) fact sharer "$@" ;;
		namespace:*) fact foreign-sharer "$@" ;;
		address:) fact client "$@" ;;
		address:*) fact foreign-client "$@" ;;
		esac
	done
}

addresses_of() {
	fact_of "$1" '{{.Name}}{{range .NetworkSettings.Networks}} {{.IPAddress}} {{.GlobalIPv6Address}}{{end}}'
}

save_addresses() {
	local provider
	cut -d ' ' -f 3 "$dir/dependents" | sort -u | while read -r provider; do
		addresses_of "$provider"
	done >"$dir/addresses"
}

# save_dependents DEPENDENTS ['OWN_CONTAINER...']: leave out the other users that the review has not named. Those
# that it has named get a fourth word if they run.
save_dependents() {
	local how user provider
	echo "$1" | while read -r how user provider; do
		if was "dependent $user"; then
			echo "$how $user $provider $(fact_of "$user" '{{if .State.Running}}ran{{end}}')"
		elif [ -n "$how" ] && among "${2-}" "$user"; then
			echo "$how $user $provider"
		fi
	done >"$dir/dependents"
	save_addresses
}

is_running() {
	[ "$(fact_of "$1" '{{.State.Status}}')" = running ]
}

# started_before USER PROVIDER: true if both run, and the provider was started later. Docker drops final zeros.
started_before() {
	docker container inspect -f '{{.State.Running}} {{.State.StartedAt}}' -- "$1" "$2" 2>/dev/null |
		awk '$1 == "true" { sub(/Z$/, "", $2); time[++n] = $2 } END { exit !(n == 2 && time[1] < time[2]) }'
}

# is_outdated HOW USER PROVIDER: true if the running user still has an old namespace or address of the provider.
is_outdated() {
	started_before "$2" "$3" && { [ "$1" = namespace ] || ! grep -qxF -- "$(addresses_of "$3")" "$dir/addresses"; }
}

# Restart or recreate the dependents that need it, and set $mended to their names. The list has providers
# before their users. The step type defines `reconnect USER`, for one whose provider was replaced.
mend_dependents() {
	local how user provider ran
	mended=''
	[ -s "$dir/dependents" ] || return 0
	while read -r how user provider ran <&3; do
		if [ "$how" = namespace ] && has_lost_provider "$user" && [ -n "$(fact_of "$provider" '{{.Id}}')" ]; then
			reconnect "$user" 3<&-
			fact dependent-recreated container="$user" provider="$provider"
		fi
		if is_outdated "$how" "$user" "$provider" || { [ "$how $ran" = 'namespace ran' ] && is_running "$provider" && ! is_running "$user"; }; then
			! was "dependent $user" || need_fixed_mounts restart "$user"
			docker restart "$user" >/dev/null 2>&1 || refuse dependent-fails container="$user" provider="$provider"
			fact dependent-restarted container="$user" provider="$provider"
			mended="$mended $user"
		fi
	done 3<"$dir/dependents"
	save_addresses
}

# has_lost_provider USER: Docker has noted the ID of the provider, which a new container does not have.
has_lost_provider() {
	local mode
	for mode in $(fact_of "$1" '{{with .HostConfig}}{{.NetworkMode}} {{.PidMode}} {{.IpcMode}}{{end}}'); do
		if among 'container:*' "$mode" && [ -z "$(fact_of "${mode#*:}" '{{.Id}}')" ]; then
			return 0
		fi
	done
	return 1
}

# settle_with_dependents CONTAINER...: like stay_up. A dependent may be unhealthy until it is mended, and a
# provider that restarts meanwhile can break it again.
# shellcheck disable=SC2086 # a list of words
settle_with_dependents() {
	local mended
	mend_dependents
	stay_up "$@" $mended
	mend_dependents
	if [ -n "$mended" ]; then
		stay_up $mended
	fi
}
