#!/bin/sh
# The phases of unit.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

# property NAME: print a property of the unit. Read-only phases may cache NAME=WORD pairs in
# $properties.
property() {
	local each
	for each in ${properties-}; do
		if [ "${each%%=*}" = "$1" ]; then
			printf '%s\n' "${each#*=}"
			return
		fi
	done
	systemctl show --value -p "$1" -- "$object"
}

read_unit_files() {
	case $(property NeedDaemonReload,LoadState) in
	no?loaded | loaded?no) ;;
	*) systemctl daemon-reload ;;
	esac
}

list_rules() {
	nft -s list ruleset >"$dir/$1" || return
	sync "$dir/$1"
}

# table_in FILE TABLE: print that table of a saved rule set.
table_in() {
	awk -v head="$2 {" 'index($0, head) == 1, /^}/' "$dir/$1"
}

# Loading the old nftables.conf does not remove new rules, unless it begins with a flush. So put
# back each table that the step has changed. Other programs may have made the rest.
put_tables_back() {
	local table before after now
	list_rules now
	sed -n 's/^\(table .*\) {.*/\1/p' "$dir/rules" "$dir/new-rules" | sort -u | while read -r table; do
		before=$(table_in rules "$table") after=$(table_in new-rules "$table") now=$(table_in now "$table")
		if [ "$before" = "$after" ] || [ "$before" = "$now" ]; then
			continue
		fi
		if [ -z "$after" ] && [ -n "$now" ]; then
			continue
		fi
		if ! printf '%s\n' "add $table" "delete $table" "$before" | nft -f -; then
			fact table-not-restored table="$table"
		fi
	done
}

# Make the unit use its restored files. The caller tests the status, so `set -e` is off here.
run_again() {
	local back other mode=replace
	if found failed && [ -n "$earlier" ] && among 'restart reload' "$verb" && systemctl -q is-active -- "$object"; then
		if ! systemctl restart -- "$object" 2>/dev/null; then
			fact failed-as-before
		fi
	fi
	found active || return 0
	if stays_stopped "$(property Id)"; then
		fact left-stopped
		return
	elif [ "$(property ActiveState)" != active ]; then
		back=start
		systemctl reset-failed -- "$object" 2>/dev/null || true
	elif [ -n "$earlier" ] && { [ "$verb" = restart ] || [ "$verb" = reload ]; }; then
		back=$verb
	else
		return 0
	fi
	# It must not pull in a unit that has been stopped since.
	for other in $(property Wants,Requires); do
		! stays_stopped "$other" || mode=ignore-requirements
	done
	systemctl --job-mode=$mode "$back" -- "$object" || return
	fact verb-done verb="$back"
}

# parts STATE: print the units in that state that systemd stops and restarts together with this one.
# postgresql.service, for example, does nothing itself, and succeeds even if its clusters fail.
parts() {
	local part
	for part in $(property ConsistsOf); do
		if [ "$(systemctl is-active -- "$part")" = "$1" ]; then
			printf '%s\n' "$part"
		fi
	done
}

# Print the parts that were active before the step, and no longer are.
lost_parts() {
	local part
	while read -r part; do
		if ! systemctl -q is-active -- "$part"; then
			printf '%s\n' "$part"
		fi
	done <"$dir/parts"
}

# systemctl does not wait for the jobs of the parts. The step's time limit ends this loop.
await_parts() {
	local part
	for part in $(property ConsistsOf); do
		while [ -n "$(systemctl show --value -p Job -- "$part")" ]; do
			nap 0.2
		done
	done
}

# A part that was broken before counts only if the unit has nothing else that runs.
check_parts() {
	local broken part
	broken=$(lost_parts)
	if [ -z "$broken$(parts active)" ] && [ "$(property Type)" = oneshot ]; then
		broken=$(parts failed)
	fi
	for part in $broken; do
		refuse part-not-active part="$part" state="$(systemctl is-active -- "$part")"
	done
}

start_lost_parts() {
	local part
	await_parts
	for part in $(lost_parts); do
		! stays_stopped "$part" || continue
		systemctl reset-failed -- "$part" 2>/dev/null || true
		systemctl start -- "$part"
		fact part-started part="$part"
	done
}

# Print a text that changes whenever the unit or one of its running parts is started again.
invocations() {
	# shellcheck disable=SC2046 # a list of words
	systemctl show --value -p InvocationID -- "$object" $(cat "$dir/parts")
}

# After a reload that it cannot carry out, nginx reports success and keeps its old workers.
workers() {
	local master
	[ "$verb $object" = 'reload nginx.service' ] || return 0
	master=$(property MainPID)
	if grep -qsx nginx "/proc/$master/comm"; then
		(set +f && grep -ls "^PPid:.$master\$" /proc/[0-9]*/status) || true
	fi
}

has_reloaded() {
	[ ! -s "$dir/workers" ] || workers | not_in "$dir/workers" >/dev/null
}

has_finished() {
	[ "$(property Type)" = oneshot ] && [ "$(property Result)" = success ]
}

# found STATE: true if the step found the unit in that state.
found() {
	[ "$(cat "$dir/activity")" = "$1" ]
}

# refuse_barred NAME...: a `may` line for one name must not get around a `never` line for another.
refuse_barred() {
	local name
	for name; do
		if is_barred "$name" && is_inside unit "$verb" "$object"; then
			refuse barred-alias alias="$name" unit="$object"
		fi
	done
}

# ---- phases

# A crashing service changes its ActiveState all the time, so the approved state of a restart omits
# it.
do_state() {
	need_root
	[ -d /run/systemd/system ] || refuse without-systemd
	refuse_barred_unit "$object"
	case $verb in
	start | stop)
		if [ "$(property ActiveState)" = active ]; then
			echo 'activity active'
		else
			echo 'activity inactive'
		fi
		;;
	reload)
		if [ "$(property ActiveState)" = failed ]; then
			echo 'activity failed'
		fi
		;;
	enable | disable) echo "enablement $(property UnitFileState)" ;;
	esac
}

show_way_back() {
	local back
	case $verb:$(old '[a-z]*') in
	start:inactive) back=stop ;;
	stop:active) back=start ;;
	enable:enabled | disable:disabled | start:* | stop:*) back= ;;
	enable:*) back=disable ;;
	disable:enabled) back=enable ;;
	disable:*) back= ;;
	*) back=$verb ;;
	esac
	# If this change installs the unit, its revert removes the unit, and so must stop it
	# instead.
	if [ "$back $(property LoadState)" = "$verb not-found" ]; then
		back=stop
	fi
	echo "revert ${back:+$back $object}"
	if [ "$back" = "$verb" ]; then
		if [ -n "$earlier" ]; then
			fact repeated verb="$verb"
		else
			fact stays verb="$verb"
		fi
	elif [ -n "$back" ]; then
		fact way-back verb="$back"
	else
		fact left-alone
	fi
}

do_show() {
	properties=$(systemctl show -p LoadState,ActiveState,UnitFileState,CanReload -- "$object") || true
	if [ "$(property LoadState)" = not-found ]; then
		[ -n "$earlier" ] || refuse no-unit
		fact not-yet
	else
		fact now activity="$(property ActiveState)" state="$(property UnitFileState)"
		if [ "$verb $(property CanReload)" = 'reload no' ] && [ -z "$earlier" ]; then
			refuse cannot-reload
		fi
		if [ "$verb $(property ActiveState)" = 'reload inactive' ] && ! among "$earlier" unit &&
			! among "$earlier" package && ! among "$earlier" command; then
			refuse inactive
		fi
		if was 'activity failed'; then
			fact failed
		fi
	fi
	show_way_back
	names_access "$object" || return 0
	show_access
	case $verb:$(property ActiveState) in
	enable:active) ;;
	enable:*) echo "needs start,restart $object" ;;
	disable:*) fact untested-until-boot ;;
	esac
}

do_save() {
	property ActiveState >"$dir/activity"
	if [ "$object" = nftables.service ]; then
		list_rules rules
	fi
	workers >"$dir/workers"
	parts active >"$dir/parts"
}

do_apply() {
	read_unit_files
	if was 'activity failed'; then
		verb=restart
	fi
	systemctl "$verb" -- "$object"
	if [ -e "$dir/rules" ]; then
		list_rules new-rules
	fi
	await_parts
}

do_healthy() {
	local run
	case $verb in
	stop | enable | disable) return ;;
	esac
	if has_finished && [ -z "$(property ConsistsOf)" ]; then
		return 0
	fi
	# Wait for the effect: a reload may only send a signal, and the test login must come
	# afterwards.
	if [ "$verb" != reload ] || was 'activity failed' || names_access "$object"; then
		run=$(invocations)
		sleep 2
		[ "$run" = "$(invocations)" ] || refuse keeps-restarting
	fi
	check_parts
	if has_finished; then
		return 0
	fi
	[ "$(property ActiveState)" = active ] || refuse not-active state="$(property ActiveState)"
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		if has_reloaded; then
			return 0
		fi
		nap 0.05
	done
	refuse old-configuration
}

# Print the end of the journal of each unit that is down. As an inspection, that is subject to the
# boundary, and leaves out named secrets.
# shellcheck disable=SC2154 # the runner sets $self
do_evidence() {
	local unit
	among 'start restart reload' "$verb" || return 0
	for unit in "$object" $(property ConsistsOf); do
		if ! systemctl -q is-active -- "$unit"; then
			echo "journal $unit" | /bin/sh "$self" ${own_dir:+-C "$own_dir"} inspect |
				sed -n 's/^data //p' | base64 -d | tail -n 15 | cut -d ' ' -f 2-
		fi
	done
}

do_undo() {
	local back
	case $verb in
	enable)
		if ! was 'enablement enabled'; then
			back=disable
		fi
		;;
	disable)
		if was 'enablement enabled'; then
			back=enable
		fi
		;;
	start)
		if ! found active; then
			back=stop
		fi
		;;
	restart)
		if found inactive; then
			back=stop
		fi
		;;
	esac
	if [ -z "${back-}" ] || [ "$(property LoadState)" = not-found ]; then
		return 0
	fi
	systemctl -q "$back" -- "$object"
	if [ "$back" = stop ] && found inactive; then
		systemctl reset-failed -- "$object" 2>/dev/null || true
	fi
	fact verb-done verb="$back"
}

do_settle() {
	local status
	read_unit_files
	if [ -e "$dir/rules" ] && [ ! -e "$dir/new-rules" ]; then
		list_rules new-rules
	fi
	# Restore the firewall's tables even if the unit fails: they may be what locks people out.
	status=0
	run_again || status=$?
	if [ -e "$dir/rules" ]; then
		put_tables_back
	fi
	start_lost_parts
	return $status
}
