#!/bin/sh
# The phases of user.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

groups=$(echo "$p_groups" | tr , ' ')

# entry FILE: print the account's lines of that file in /etc.
entry() {
	awk -F : -v name="$object" '$1 == name' "/etc/$1" 2>/dev/null || true
}

# field FILE NUMBER: print one field of the account's entry in /etc/FILE.
field() {
	entry "$1" | cut -d : -f "$2"
}

memberships() {
	awk -F : -v name="$object" 'index("," $4 ",", "," name ",") { print $1 }' /etc/group
}

# saved FILE NUMBER: print a field of the account's entry as it was before the step.
saved() {
	cut -d : -f "$2" "$dir/$1"
}

# is_unused HOME: true if it is the account's own and equals /etc/skel, so removing it loses nothing.
is_unused() {
	[ ! -h "$1" ] && [ "$(stat -c %U "$1")" = "$object" ] && diff -r --no-dereference /etc/skel "$1"
} >/dev/null 2>&1

# is_safe_home HOME [VIEWER]: useradd and rm follow links on the way to a home, so no ordinary account
# may be able to put one there.
is_safe_home() {
	may_obey "$(dirname "$1")" "${2-}"
}

# Refuse to add an account whose home would not be safe to create. The argument is the VIEWER.
check_new_home() {
	local home="$p_home" foreign
	if [ -z "$home$p_system" ]; then
		home=$(useradd -D | sed -n 's/^HOME=//p')/$object
	fi
	if [ -n "$home" ] && ! is_safe_home "$home" "$1"; then
		refuse home-parent-untrusted home="$home"
	fi
	# Before approval, do not search a directory that ordinary accounts cannot read.
	if [ -z "$home" ] || is_absent "$home" || { [ -n "$1" ] && ! "$1" test -r "$home" -o -h "$home"; }; then
		return 0
	fi
	# Whoever can change anything in a home could log in as the account, or have it run startup files.
	# A link counts too, by its mode, and so does a FUSE mount, which root cannot search.
	if ! foreign=$($1 find "$home" \( -perm /022 -o ! -uid 0 ! -uid "${p_uid:-0}" \) -print -quit 2>/dev/null) &&
		[ -z "$1" ]; then
		foreign=$home
	fi
	[ -z "$foreign" ] || refuse home-untrusted home="$home"
}

join() {
	local group
	for group; do
		if ! memberships | grep -qxF "$group"; then
			gpasswd -a "$object" "$group" >/dev/null
		fi
	done
}

leave() {
	local group
	for group; do
		if memberships | grep -qxF "$group"; then
			gpasswd -d "$object" "$group" >/dev/null
		fi
	done
}

remove_user() {
	local home unused
	home=$(field passwd 6)
	unused=
	if is_safe_home "$home" && is_unused "$home"; then
		unused=yes
	fi
	userdel "$object"
	if [ -n "$unused" ]; then
		rm -r "$home"
	fi
	if [ -e "$home" ]; then
		fact home-kept home="$home"
	fi
}

# holders UID GID: the other accounts and groups that have these numbers.
holders() {
	getent passwd | awk -F : -v id="$1" -v name="$object" '$3 == id && $1 != name { print $1 }' | facts other-account name
	getent group | awk -F : -v id="$2" -v name="$object" '$3 == id && $1 != name { print $1 }' | facts other-group name
}

# free_ranges subuid|subgid: the account's old ranges, except those that overlap another's by now.
free_ranges() {
	awk -F : -v all="/etc/$1" 'BEGIN { while ((getline <all) > 0) { from[++n] = $2; end[n] = $2 + $3 } }
		{ for (i = 1; i <= n; i++) if (from[i] < $2 + $3 && $2 < end[i]) next }
		{ printf "%.0f-%.0f\n", $2, $2 + $3 - 1 }' "$dir/$1"
}

# Recreate the removed account. The password hash goes through a pipe, never into arguments.
restore_user() {
	local other ids
	# Two accounts with the same ID would own each other's files.
	other=$(holders "$(saved passwd 3)" "$(saved passwd 4)" | not_in "$dir/holders" | head -n 1)
	[ -z "$other" ] || refuse uid-reused account="$other" dir="$dir"
	if ! getent group "$(saved passwd 4)" >/dev/null; then
		groupadd -g "$(saved passwd 4)" "$object"
	fi
	if [ -e "$dir/had-home" ] && is_safe_home "$(saved passwd 6)" && [ ! -e "$(saved passwd 6)" ]; then
		set -- -m
	else
		set -- -M
	fi
	useradd "$1" -o -u "$(saved passwd 3)" -g "$(saved passwd 4)" -c "$(saved passwd 5)" -d "$(saved passwd 6)" \
		-s "$(saved passwd 7)" -G "$(paste -sd , "$dir/groups")" -K SUB_UID_COUNT=0 -K SUB_GID_COUNT=0 "$object"
	saved shadow 1,2 | chpasswd -e
	# shellcheck disable=SC2046 # a list of words
	set -- $(awk -F : '{ for (i = 3; i <= 8; i++) print ($i == "" ? -1 : $i) }' "$dir/shadow")
	chage -d "$1" -m "$2" -M "$3" -W "$4" -I "$5" -E "$6" "$object"
	for ids in subuid subgid; do
		free_ranges $ids | xargs -r -I RANGE usermod "--add-${ids}s" RANGE "$object"
	done
}

# ---- phases

do_state() {
	need_root
	command -v useradd >/dev/null || refuse no-useradd
	if [ -z "$(entry passwd)" ]; then
		! getent passwd "$object" >/dev/null || refuse not-local
		echo absent
		if getent group "$object" >/dev/null; then
			echo "primary $object"
		fi
		return
	fi
	# Root may only join groups. Another account with UID 0 may also be locked or unlocked.
	if [ "$(field passwd 3)" = 0 ] && [ "$verb" != join ] &&
		{ [ "$object" = root ] || [ "${verb#un}" != lock ]; }; then
		[ "$object" != root ] || refuse is-root
		refuse is-root-alias
	fi
	if [ "$verb" = leave ] && among "$groups" "$(id -gn "$object")"; then
		refuse primary-group
	fi
	echo "account $(field passwd 3,4,6,7 | tr -c '!-~\n' '?')"
	memberships | sed 's/^/group /'
	case $verb in
	*lock) echo "expires $(field shadow 8)" ;;
	esac
}

show_account() {
	if [ "$verb" = add ]; then
		was absent || refuse account-exists
		check_new_home as_nobody
		if [ -n "$p_uid" ] && getent passwd "$p_uid" >/dev/null; then
			refuse uid-taken uid="$p_uid"
		fi
	elif was absent; then
		[ -n "$earlier" ] || refuse no-account
	else
		fact now id="$(id "$object")"
	fi
}

do_show() {
	local changed group
	case $verb:${p_groups:+groups}:$p_system$p_uid$p_home$p_shell in
	add:* | join:groups: | leave:groups: | remove:: | *lock::) ;;
	*) refuse user-params ;;
	esac
	show_account
	old primary | facts existing-group group
	changed=
	for group in $groups $(old primary); do
		if ! getent group "$group" >/dev/null && [ -z "$earlier" ]; then
			refuse group-needed group="$group"
		fi
		case $verb:$group in
		leave:*)
			if was "group $group"; then
				changed=$changed,$group
			fi
			;;
		*)
			find_risk group "$group"
			if [ "$risk" != - ]; then
				fact root-group group="$group"
			fi
			;;
		esac
		if [ "$verb" = join ] && ! was "group $group"; then
			changed=$changed,$group
		fi
	done
	case $verb:$(old expires) in
	add:*) echo "revert remove $object" ;;
	join:*) echo "revert ${changed:+leave $object groups=${changed#,}}" ;;
	leave:*) echo "revert ${changed:+join $object groups=${changed#,}}" ;;
	lock:) echo "revert unlock $object" ;;
	unlock:1) echo "revert lock $object" ;;
	lock:1 | unlock:) echo revert ;;
	esac
	case $verb in
	add) fact account-removed ;;
	*) fact as-before ;;
	esac
	case $verb in
	join | leave | lock) fact sessions-stay ;;
	unlock) fact password-locked ;;
	add)
		if [ -z "$p_system" ]; then
			fact no-password
		fi
		;;
	remove) fact files-stay ;;
	esac
	case $verb in
	add | unlock) ;;
	*) show_access ;;
	esac
}

do_save() {
	local file
	# The entries include the hash of the password.
	umask 077
	for file in passwd shadow group subuid subgid; do
		entry $file >"$dir/$file"
	done
	memberships >"$dir/groups"
	{ echo none && holders "$(field passwd 3)" "$(field passwd 4)"; } >"$dir/holders"
	if [ -d "$(field passwd 6)" ]; then
		: >"$dir/had-home"
	fi
}

do_apply() {
	# shellcheck disable=SC2086 # a list of words
	case $verb in
	add)
		check_new_home ''
		if [ -n "$p_system" ]; then
			set -- -r ${p_home:+-m} -d "${p_home:-/nonexistent}" -s "${p_shell:-/usr/sbin/nologin}"
		else
			set -- -m ${p_home:+-d "$p_home"} -s "${p_shell:-/bin/bash}"
		fi
		if getent group "$object" >/dev/null; then
			set -- "$@" -g "$object"
		else
			set -- "$@" -U
		fi
		useradd "$@" ${p_uid:+-u "$p_uid"} ${p_groups:+-G "$p_groups"} "$object"
		;;
	remove) remove_user ;;
	join | leave) "$verb" $groups ;;
	lock) chage -E 1 "$object" ;;
	unlock) chage -E -1 "$object" ;;
	esac
	case $verb in
	add | join | leave) id "$object" ;;
	esac
}

do_undo() {
	local name expires
	case $verb:$(saved passwd 1):$(field passwd 1) in
	add::?*)
		remove_user
		if [ -s "$dir/group" ] && [ -z "$(entry group)" ]; then
			groupadd -g "$(saved group 3)" "$object"
		fi
		;;
	remove:?*:) restore_user ;;
	join:?*:?* | leave:?*:?*)
		for name in $groups; do
			if grep -qxF "$name" "$dir/groups"; then
				join "$name"
			else
				leave "$name"
			fi
		done
		;;
	*lock:?*:?*)
		expires=$(saved shadow 8) || true
		chage -E "${expires:--1}" "$object"
		;;
	*) return 0 ;;
	esac
	fact state-restored
}
