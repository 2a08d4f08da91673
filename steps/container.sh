#!/bin/sh
# The phases of container.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`, after the libraries that container.yml includes.

choose_engine

property() {
	"$engine" container inspect -f "{{$1}}" "$object" 2>/dev/null
}

activity() {
	case $(property .State.Status) in
	running | restarting) echo running ;;
	*) echo stopped ;;
	esac
}

# found running|stopped: true if the step found the container in that state.
found() {
	[ "$(cat "$dir/activity")" = "$1" ]
}

# shellcheck disable=SC2086 # a list of words
act() {
	[ "$1" = stop ] || need_fixed_mounts ${phase_words#* container }
	[ "$1" != restart ] || need_valid_nginx
	"$engine" "$1" "$object" >/dev/null
	if [ "$1" != stop ]; then
		settle_with_dependents "$object"
	fi
}

# A restart keeps the container's address, but not its namespaces.
sharers() {
	dependents_of "$object" | awk -v shared=" $object " '$1 == "namespace" && index(shared, " " $3 " ") { shared = shared $2 " "; print }'
}

# reconnect USER: for mend_dependents. This step replaces no container, so somebody else has.
reconnect() {
	refuse provider-lost container="$1"
}

# Print why the step needs a permit although a line of the boundary matches it, or nothing.
# shellcheck disable=SC2086 # a list of words
permit_reason() {
	local why user
	is_inside ${phase_words#* } || return 0
	why=$(start_risk ${phase_words#* container })
	for user in $(others_among "$(sharers)" "$object" | cut -d ' ' -f 2); do
		is_inside container restart "$user" || why=$(fact dependent-outside container="$user")
		why=${why:-$(start_risk restart "$user")}
	done
	printf %s "$why"
}

# ---- phases

# Require the exact name. Docker and Podman also accept an ID prefix, which would bypass the
# boundary.
do_state() {
	case $(property .Name) in
	"$object" | "/$object") echo "id $(property .Id)" ;;
	*) refuse no-container engine="$engine" ;;
	esac
	[ "$(property .State.Status)" != paused ] || refuse paused engine="$engine" container="$object"
	if [ "$verb" != restart ]; then
		echo "activity $(activity)"
	fi
	others_among "$(sharers)" "$object"
	[ -z "$(permit_reason)" ] || echo permit
}

do_show() {
	local unit back
	fact now status="$(property .State.Status)" image="$(property .Config.Image)"
	# An image can set this label, so keep only the characters of a unit's name.
	unit=$(property 'index .Config.Labels "PODMAN_SYSTEMD_UNIT"' | tr -cd 'A-Za-z0-9@:._-')
	if [ "$engine" = podman ] && [ -n "$unit" ] && systemctl -q is-active -- "$unit"; then
		refuse run-by-systemd unit="$unit" verb="$verb"
	fi
	if names_access "$object"; then
		show_access
	fi
	if [ "$verb" = restart ] && [ -n "$(nginx_master)" ]; then
		fact nginx-tested
	fi
	if was permit; then
		fact needs-permit why="$(permit_reason)"
	fi
	if [ "$verb" = stop ]; then
		old dependent | facts dependent-may-stop container
	else
		show_dependents "$(sharers)"
	fi
	case $verb:$(old activity):$(property .HostConfig.AutoRemove) in
	stop:*:true)
		fact auto-remove
		fact cannot-start
		return
		;;
	stop:running:*) back=start ;;
	start:stopped:*) back=stop ;;
	restart:*) back=restart ;;
	*) back= ;;
	esac
	echo "revert ${back:+$back $object${p_engine:+ engine=$p_engine}}"
	if [ "$back" = restart ] && [ -z "$earlier" ]; then
		fact restart-stays
	elif [ -n "$back" ]; then
		fact way-back verb="$back"
	else
		fact left-alone
	fi
}

do_save() {
	activity >"$dir/activity"
	if was permit && ! had_permit "${dir%/*}"; then
		refuse start-needs-permit why="$(permit_reason)"
	fi
	save_dependents "$(sharers)"
}

do_apply() {
	# If the container is gone, its name could match the id of another.
	[ "$(property .Name | tr -d /)" = "$object" ] || refuse container-gone
	act "$verb"
}

do_undo() {
	if ! found stopped || [ "$(activity)" != running ]; then
		return 0
	fi
	act stop
	fact verb-done verb=stop
}

do_settle() {
	local back
	found running || return 0
	if [ "$(activity)" = stopped ]; then
		back=start
	elif [ "$verb" = restart ] && [ -n "$earlier" ] && [ ! -e "$dir/not-restarted" ]; then
		back=restart
	else
		return 0
	fi
	act $back
	fact verb-done verb="$back"
}
