#!/bin/sh
# Defines the functions that create, confine and remove the server's logins. It follows drop_root.sh.
# server_logins.c sets:
#
#   $lib                        the directory of the gate
#   $set_key, $server_keys      the text of set_key.sh, and its argument KEYS
#   $read_login, $apply_login   the server's logins
#   $read_line, $apply_line     their lines for authorized_keys; empty if a login gets none
#   $jump_line                  the same for opsdeck-jump
#   $own_accounts               those logins that have no other use
#   $dropbear                   not empty if the SSH server is dropbear
#   $root_lines                 the lines for the file that the nodes of a Proxmox cluster share
#   $root_nodes                 the nodes on which the server logs in with that file
#   $waiting_nodes              those among them that are not known to have the gate
# shellcheck disable=SC2154,SC3043 # dash and BusyBox ash have local
PATH=/usr/sbin:/usr/bin:/sbin:/bin
cluster_keys=/etc/pve/priv/authorized_keys
umask 022
cd / || exit

note() {
	printf 'opsdeck:note %s\n' "$*"
}

fail() {
	printf '%s\n' "$*" >&2
	exit 1
}

# ---- accounts

has_account() {
	id "$1" >/dev/null 2>&1
}

is_own_account() {
	case " $own_accounts opsdeck-jump " in
	*" $1 "*) return 0 ;;
	*) return 1 ;;
	esac
}

# passwd_field LOGIN NUMBER
passwd_field() {
	if command -v getent >/dev/null; then
		getent passwd "$1"
	else
		grep "^$1:" /etc/passwd
	fi | cut -d : -f "$2"
}

new_home() {
	local base
	base=$(useradd -D 2>/dev/null | sed -n 's/^HOME=//p')
	echo "${base:-/home}/$1"
}

# as_login LOGIN SCRIPT ARGUMENT...: root does not write into another account's home, where a link
# could lead anywhere. The account can stop the script, so there is a time limit. It gets none of
# our output descriptors, with which it could forge a report or keep the enrolment waiting.
as_login() {
	local login="$1" script="$2"
	shift 2
	set -- sh -c "$script" sh "$@"
	if [ "$(id -un)" = "$login" ]; then
		"$@"
		return
	fi
	# Without setpriv, su sets the variables. Unlike su, setpriv opens no session, and works for an expired account.
	if has_setpriv; then
		set -- env -i PATH="$PATH" HOME="$(passwd_field "$login" 6)" setsid "$@"
	fi
	(drop_root login "$login:$(id -g "$login")" timeout -s KILL 30 -- "$@") >/dev/null 2>&1
}

# Print an unused ID for an account and its group, below all IDs in use from 700 to 779. Do not fill
# gaps: they may be IDs that renumber_account has retired.
unused_number() {
	awk -F : -v lowest=780 '$3 >= 700 && $3 < lowest { lowest = $3 } { used[$3] }
		END { for (n = lowest - 1; n in used; n--) continue; print n }' /etc/passwd /etc/group
}

# make_login NAME: an account of opsdeck's own gets its home and its shell in confine_account.
make_login() {
	local number=779
	if has_account "$1"; then
		return 0
	fi
	if ! command -v useradd >/dev/null; then
		number=$(unused_number) || exit
		echo "$1:x:$number:" >>/etc/group || exit
		echo "$1:*:$number:$number::$(new_home "$1"):/bin/false" >>/etc/passwd || exit
		return 0
	fi
	if is_own_account "$1"; then
		set -- -M -s /bin/false "$1"
	else
		# The account must not inherit the keys in a home that userdel has left behind.
		if [ -n "$(find "$(new_home "$1")" -maxdepth 0 -nouser 2>/dev/null)" ]; then
			retire_home "$1" "$(new_home "$1")"
		fi
		set -- -m -s /bin/sh "$1"
	fi
	# The password "*" matches nothing, but unlike "!" lets sshd accept keys without PAM. The
	# default numbers begin at 999, which owns the data of many containers.
	useradd -r -U -p '*' -K SYS_UID_MIN=700 -K SYS_UID_MAX=$number \
		-K SYS_GID_MIN=700 -K SYS_GID_MAX=$number "$@" || exit
}

# Print the IDs of the account's threads that are alive.
threads_of() {
	printf '%s\n' /proc/[0-9]*/task/*/status | xargs grep -ls "^Uid:.$(id -u "$1")[^0-9]" |
		xargs -r grep -ls '^State:.[^ZX]' | cut -d / -f 5
}

# Print the processes of sshd for logins to the account. They belong to root, and can be kept waiting
# before they start the shell that the account had when they began.
pending_logins_of() {
	local pid
	printf '%s\n' /proc/[0-9]*/cmdline | xargs grep -Els "^sshd(-session)?: $1 \[priv]" |
		while IFS=/ read -r _ _ pid _; do
			# Skip the sshd processes of containers, which may have accounts of the same
			# name.
			if [ "$(readlink "/proc/$pid/ns/pid")" = "$(readlink /proc/self/ns/pid)" ]; then
				echo "$pid"
			fi
		done
}

# Kill all processes of an account, since an open connection keeps the rights that its key had at
# login.
end_sessions() {
	local threads
	if [ "$(id -u "$1")" = 0 ]; then
		return 0
	fi
	pending_logins_of "$1" | xargs -r kill -KILL
	# Only the account itself can signal all of its processes at once, however fast they fork.
	as_login "$1" 'kill -KILL -1'
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		threads=$(threads_of "$1")
		if [ -z "$threads" ]; then
			return 0
		fi
		# shellcheck disable=SC2086 # one word for each thread
		kill -KILL $threads
		sleep 0.2
	done
	return 1
} 2>/dev/null

# Remove the jobs with which somebody who had the account's shell could get it back. A process
# can add a job, and a job can start a process, so do both twice.
end_jobs() {
	for _ in 1 2; do
		if [ -e "/var/lib/systemd/linger/$1" ]; then
			loginctl disable-linger "$1"
		fi
		rm -f "/var/lib/systemd/linger/$1" "/var/spool/cron/crontabs/$1" "/var/spool/cron/$1"
		atq 2>/dev/null | awk -v login="$1" '$NF == login { print $1 }' | xargs -r atrm
		end_sessions "$1" || return
	done
}

# retire_home LOGIN PATH: move a home to where only root can reach it. Delete it if it has only
# what useradd and the enrolment have put there.
retire_home() {
	local aside names path
	# An account that was made by hand may have any directory as its home.
	if [ "${2##*/}" != "$1" ] || [ ! -d "$2" ]; then
		return 0
	fi
	aside=$(mktemp -d "$2.old-XXXXXX") || exit
	mv "$2" "$aside/home" || exit
	# The account chose these names, so only plain characters reach the operator.
	names=$(find "$aside/home" ! -type d | while IFS= read -r path; do
		path=${path#"$aside/home/"}
		case $path in
		.ssh/authorized_keys | .opsdeck-sudo-refused | .cache/motd.legal-displayed) continue ;;
		esac
		if [ ! -f "$aside/home/$path" ] || ! cmp -s "$aside/home/$path" "/etc/skel/$path"; then
			printf './%s\n' "${path%%/*}"
		fi
	done | sort -u | head -n 8 | tr '\n' ' ' | tr -c 'A-Za-z0-9./_ -' '?')
	if [ -z "$names" ]; then
		rm -rf "$aside"
	else
		note "the old home of $1 is now $aside/home, and has ${names% }:" \
			'give opsdeck-check what the checks need, in /var/lib/opsdeck-check, and delete the rest'
	fi
}

# set_shell LOGIN SHELL: also remove any password.
set_shell() {
	if command -v usermod >/dev/null; then
		usermod -s "$2" -p '*' "$1"
	else
		sed -i "/^$1:/s|[^:]*\$|$2|" /etc/passwd
	fi
}

# Somebody who had the account's shell may have left a way back to its user ID, such as a
# set-user-ID file. With that ID, they could take over the output of the gate.
renumber_account() {
	local number
	number=$(unused_number) || return
	if command -v usermod >/dev/null; then
		usermod -u "$number" "$1"
	else
		sed -i "s/^\($1:[^:]*\):[0-9]*/\1:$number/" /etc/passwd
	fi
}

# Dropbear refuses a login whose shell is not in /etc/shells.
list_shell() {
	if [ -z "$dropbear" ] || grep -qsxF "$1" /etc/shells; then
		return 0
	fi
	# Without /etc/shells, sh and csh count as valid shells. Keep them valid.
	if [ ! -e /etc/shells ]; then
		printf '%s\n' /bin/sh /bin/csh >/etc/shells || return
	fi
	echo "$1" >>/etc/shells
}

# confine_account LOGIN SHELL LINE. A real shell would read startup files before the forced command,
# and the owner of a home can replace its authorized_keys. So the account has neither.
confine_account() {
	local home old_home old_shell
	home=$(new_home "$1") old_home=$(passwd_field "$1" 6) old_shell=$(passwd_field "$1" 7)
	list_shell "$2" || exit
	if [ "$old_home:$old_shell" != "$home:$2" ] ||
		[ -z "$(find "$home" -maxdepth 0 -user 0 2>/dev/null)" ]; then
		# Change the shell first, so that no new login can undo the following steps.
		set_shell "$1" "$2" || exit
		end_jobs "$1" || fail "cannot end the processes of $1: end them as root, and enrol again"
		retire_home "$1" "$old_home"
		if [ "$old_home" != "$home" ]; then
			retire_home "$1" "$home"
			usermod -d "$home" "$1" || exit
		fi
		if [ "$old_shell" != /bin/false ]; then
			renumber_account "$1" || fail "cannot give $1 a new user ID: end its processes, and enrol again"
		fi
	fi
	mkdir -p "$home/.ssh" || exit
	# sshd reads the file with the account's rights.
	chgrp "$(id -g "$1")" "$home/.ssh" || exit
	chmod 750 "$home/.ssh" || exit
	rm -f "$home/.ssh/authorized_keys2"
	if [ "$(cat "$home/.ssh/authorized_keys" 2>/dev/null)" = "$3" ]; then
		return 0
	fi
	printf '%s\n' "$3" >"$home/.ssh/new" || exit
	mv -f "$home/.ssh/new" "$home/.ssh/authorized_keys" || exit
	if command -v restorecon >/dev/null; then
		restorecon -R "$home"
	fi
	end_sessions "$1" || fail "cannot end the processes of $1: end them as root"
}

remove_account() {
	local home
	has_account "$1" || return 0
	home=$(passwd_field "$1" 6)
	# An account that was made by hand may have any directory as its home.
	if [ "${home##*/}" = "$1" ]; then
		rm -rf "$home"
	fi
	end_jobs "$1"
	if command -v userdel >/dev/null; then
		userdel -f "$1"
		groupdel "$1"
	else
		sed -i "/^$1:/d" /etc/passwd /etc/group
	fi 2>/dev/null
	! has_account "$1"
}

# ---- keys in accounts that have other uses

# set_lines LOGIN LINES
set_lines() {
	as_login "$1" "$set_key" "$2" "$server_keys"
}

lines_of() {
	if [ "$1" = "$read_login" ]; then
		printf '%s\n' "$read_line"
	fi
	if [ "$1" = "$apply_login" ]; then
		printf '%s\n' "$apply_line"
	fi
}

has_cluster_keys() {
	[ "$(id -u "$1")" = 0 ] && [ -e /etc/pve/corosync.conf ] &&
		[ "$(readlink "$(passwd_field root 6)/.ssh/authorized_keys")" = $cluster_keys ]
}

# True if the cluster's file has the current read key without a forced command.
cluster_has_shell() {
	local key="${read_line% *}"
	grep -sF -e "${key##* }" $cluster_keys | grep -qv 'command='
}

# Print the accounts in which an enrolment may have left keys. Root only tests for the file here,
# and leaves reading it to the account.
logins_with_keys() {
	local login home
	if [ "$(id -u)" = 0 ]; then
		while IFS=: read -r login _ _ _ _ home _; do
			if [ -f "$home/.ssh/authorized_keys" ]; then
				echo "$login"
			fi
		done </etc/passwd
		echo "${SUDO_USER:-root}"
	fi
	id -un
}

# ---- the steps of an enrolment

# Create the server's logins. This runs before the gate is installed.
make_logins() {
	if [ -n "$read_line" ]; then
		make_login "$read_login"
	fi
	if [ -n "$apply_line" ]; then
		make_login "$apply_login"
	fi
}

# admit_key LOGIN ROLE LINE
admit_key() {
	if is_own_account "$1"; then
		confine_account "$1" "$lib/gate-$2" "$3"
	elif has_cluster_keys "$1" && cluster_has_shell; then
		# Other nodes may still need the shell: settle_cluster_keys decides.
		return 0
	else
		set_lines "$1" "$(lines_of "$1")" || fail "cannot write the authorized_keys of $1"
	fi
}

# Install the server's keys. This runs after the gate has passed its test.
admit_keys() {
	if [ -n "$jump_line" ]; then
		# The system's nologin must not get into /etc/shells, since other accounts have it.
		printf '#!/bin/sh\nexit 1\n' >"$lib/nologin" || exit
		chmod 755 "$lib/nologin" || exit
		make_login opsdeck-jump
		confine_account opsdeck-jump "$lib/nologin" "$jump_line"
	fi
	if [ -n "$read_line" ]; then
		admit_key "$read_login" read "$read_line"
	fi
	if [ -n "$apply_line" ]; then
		admit_key "$apply_login" apply "$apply_line"
	fi
}

settle_cluster_keys() {
	if [ -z "$root_nodes" ]; then
		set_lines root ''
	elif cluster_has_shell && [ -n "$waiting_nodes" ]; then
		note "not confined yet: the server's keys have root's shell on the whole cluster until" \
			"you run \`opsdeck host enrol $waiting_nodes\`"
	elif cluster_has_shell; then
		set_lines root "$root_lines"
	elif [ "$read_login" != root ] && grep -qs ' opsdeck-read$' $cluster_keys; then
		note "the server's keys stay in $cluster_keys while it logs in as root on $root_nodes"
		# This replaces any older key.
		set_lines root "$root_lines"
	fi
}

# True if the server needs the account's authorized_keys. Two accounts can have the same home.
is_in_use() {
	case $(passwd_field "$1" 6) in
	"$(passwd_field "$read_login" 6)" | "$(passwd_field "$apply_login" 6)") return 0 ;;
	*) [ "$1" = opsdeck-jump ] ;;
	esac
}

# After the server has logged in with each key: remove its keys from all other accounts.
retire_keys() {
	local login
	if [ -z "$jump_line" ] && [ "$(id -u)" = 0 ]; then
		remove_account opsdeck-jump || fail 'cannot remove the account opsdeck-jump: run userdel'
	fi
	for login in $(logins_with_keys | sort -u); do
		if has_cluster_keys "$login"; then
			settle_cluster_keys || fail "cannot write $cluster_keys: enrol again when the cluster has a quorum"
		elif ! is_in_use "$login" && ! set_lines "$login" ''; then
			note "cannot edit the authorized_keys of $login: remove any keys of the server from it"
		fi
	done
}
