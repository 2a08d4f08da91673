#!/bin/sh
# shellcheck disable=SC2154,SC3043 # install.c sets $lib; dash and BusyBox ash have local
# embed: verbatim
# Defines the functions that install the gate, the runner and the sudoers file. There is no
# `set -e`, because a shell ignores it when the caller tests the status.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin LC_ALL=C
var=/var/lib/opsdeck-host
sudoers=/etc/sudoers.d/zz-opsdeck
other_logins=''
umask 022
# Ignore signals, so that the installation does not stop halfway.
trap '' HUP INT PIPE TERM

fail() {
	printf 'opsdeck: %s\n' "$1" >&2
	exit 1
}

# make_root_directory PATH: create it, and fail unless only root can write to it and its parents.
# Whoever could replace its files would become root.
make_root_directory() {
	local path
	if [ "$(id -u)" != 0 ]; then
		fail 'run this as root'
	fi
	mkdir -p "$1" || exit
	path=$(readlink -f "$1") || exit
	while [ -n "$path" ]; do
		if [ -z "$(find "$path" -maxdepth 0 -user 0 ! -perm -020 ! -perm -002)" ]; then
			fail "others may write in $path: run chown root $path; chmod go-w $path"
		fi
		path=${path%/*}
	done
}

# Create the directory for a gate in a login's home, and fail if others can write to it. Like sshd,
# trust the directories above the home. is_trusted.sh follows this file.
make_home_directory() {
	local path
	for path in "$HOME" "$HOME/.local" "$HOME/.local/lib" "$lib"; do
		mkdir -p "$path" || exit
		untrusted=$path
		if ! has_no_other_writer "$path" && ! { [ -h "$path" ] && is_trusted "$path"; }; then
			fail "others may write in $untrusted, and could replace the gate: run chmod go-w $untrusted"
		fi
	done
}

# put_file MODE NAME TEXT: replace a file in $lib atomically, so that running scripts are not
# affected.
put_file() {
	local new="$lib/$2.new"
	if ! { printf %s "$3" >"$new" && chmod "$1" "$new" && sync -d "$new" && mv -f "$new" "$lib/$2"; }; then
		fail "cannot write $lib/$2"
	fi
}

# ---- accounts

# make_account NAME NUMBER HOME: create an account that cannot log in, with the first free number
# from NUMBER down. The usual numbers of system accounts own the data of many containers.
make_account() {
	local number="$2"
	if id "$1" >/dev/null 2>&1; then
		return
	fi
	while grep -q "^[^:]*:[^:]*:$number:" /etc/passwd /etc/group ||
		getent passwd "$number" >/dev/null 2>&1 || getent group "$number" >/dev/null 2>&1; do
		number=$((number - 1))
	done
	if command -v useradd >/dev/null; then
		groupadd -f -g "$number" "$1" || exit
		# An expired account cannot have cron jobs or a systemd user manager.
		useradd -r -l -M -K SYS_UID_MAX="$number" -u "$number" -g "$1" -d "$3" -s /usr/sbin/nologin "$1" || exit
		usermod -e 1970-01-02 "$1" || exit
	else
		echo "$1:x:$number:" >>/etc/group || exit
		echo "$1:*:$number:$number::$3:/bin/false" >>/etc/passwd || exit
	fi
}

make_check_account() {
	if id opsdeck-check >/dev/null 2>&1; then
		return
	fi
	make_account opsdeck-check 65530 /var/lib/opsdeck-check
	mkdir -p /var/lib/opsdeck-check || exit
	chmod 700 /var/lib/opsdeck-check || exit
	chown -h opsdeck-check:opsdeck-check /var/lib/opsdeck-check || exit
	# Versions without a gate ran the checks as opsdeck-read. The new account gets its groups,
	# so that checks can still read the same files.
	if [ -d /var/lib/opsdeck-sudo ] && id opsdeck-read >/dev/null 2>&1; then
		usermod -G "$(id -G opsdeck-read | tr ' ' ,)" opsdeck-check || exit
	fi
}

# ---- the runner

# prepare_runner TOOL...
prepare_runner() {
	local name
	for name; do
		command -v "$name" >/dev/null || fail "cannot install the runner: this host lacks $name"
	done
	make_root_directory "$lib/steps"
	make_root_directory $var
	chmod 700 $var || exit
	for name in copies jobs new permits sealed waiting; do
		mkdir -p $var/$name || exit
	done
	if [ ! -s $var/key ]; then
		head -c 32 /dev/urandom | sha256sum >$var/key || exit
	fi
	make_account opsdeck-exec 65531 /nonexistent
	if [ -d /run/systemd/system ]; then
		put_boot_unit || fail 'cannot write opsdeck-boot.service'
	fi
}

# After a boot, this unit rolls back the jobs that were not confirmed. Otherwise it does not run.
put_boot_unit() {
	local units=/etc/systemd/system unit=opsdeck-boot.service
	mkdir -p $units/multi-user.target.wants || return
	ln -sf $units/$unit $units/multi-user.target.wants/$unit || return
	printf '%s\n' '[Unit]' 'Description=opsdeck: roll back changes that were not confirmed' \
		"RequiresMountsFor=$lib $var" "ConditionDirectoryNotEmpty=$var/waiting" '' \
		'[Service]' Type=oneshot KillMode=process "ExecStart=$lib/opsdeck-host boot" '' \
		'[Install]' WantedBy=multi-user.target >$units/$unit || return
	sync -d $units/$unit $units $units/multi-user.target.wants
}

# ---- Proxmox VE

# opsdeck-guests knows a cluster by the certificate of its authority, which Proxmox renews. So keep
# the first one for all nodes. Without a quorum that fails, and is left to the next enrolment.
remember_cluster() {
	local first=/etc/pve/priv/opsdeck-first-ca.pem
	if [ -s /etc/pve/pve-root-ca.pem ] && [ ! -s $first ]; then
		cat /etc/pve/pve-root-ca.pem 2>/dev/null >$first || true
	fi
}

# ---- sudo

# put_sudoers TEXT: if visudo finds an error, the old file stays.
put_sudoers() {
	# Sudo ignores names with a dot.
	local new=/etc/sudoers.d/.opsdeck.new old=/etc/sudoers.d/.opsdeck.old last errors
	# A bastion can be watched both locally and over SSH. Keep the logins of the other
	# installation.
	case $1 in
	*'opsdeck ALL='*) other_logins='login.opsdeck-read login.opsdeck-apply' ;;
	*'opsdeck-read ALL='*'opsdeck-apply ALL='*) other_logins=login.opsdeck ;;
	esac
	if [ -f "$lib/${other_logins% *}" ]; then
		set -- "$shared_rules"
	fi
	if ! grep -Eqs '^[[:space:]]*[#@]includedir[[:space:]]+/etc/sudoers.d' \
		/etc/sudoers /etc/sudoers-rs /usr/etc/sudoers; then
		fail 'sudo does not read /etc/sudoers.d: add an @includedir line with visudo'
	fi
	# The last rule that matches wins, so a later file could revoke ours.
	last=$(printf '%s\n' /etc/sudoers.d/* $sudoers | sed 's|.*/||' | grep -Ev '[.]|~$' | LC_ALL=C sort | tail -n 1)
	if [ "$last" != zz-opsdeck ]; then
		fail "$last sorts after $sudoers: rename it first"
	fi
	# shellcheck disable=SC2064 # the variables are local
	trap "rm -f $new $old" EXIT
	rm -f $new $old
	if ! (umask 227 && printf %s "$1" >$new && chown 0:0 $new); then
		fail "cannot write $new"
	fi
	if ! errors=$(visudo -cf $new 2>&1 >/dev/null); then
		fail "visudo refuses the file: $errors"
	fi
	if [ -e $sudoers ]; then
		ln $sudoers $old || exit
	fi
	mv -f $new $sudoers || exit
	# visudo also objects to a mode such as 0644, with which sudo works.
	if ! errors=$(LC_ALL=C visudo -c 2>&1 >/dev/null) && printf '%s\n' "$errors" | grep -qv ': bad permissions, should be'; then
		if [ -e $old ]; then
			mv -f $old $sudoers
		else
			rm -f $sudoers
		fi
		fail "visudo refuses the whole set: $errors (the sudoers file was not changed)"
	fi
}

# ---- finishing

# The keys are about to be confined to the gate, so it must work.
test_gate() {
	local marker=0123456789abcdef0123456789abcdef answer
	answer=$(printf '1 run %s\n%s\nend\n' $marker "$1" | "$lib/opsdeck-gate" read 2>&1)
	case $answer in
	*"$marker e 0 0"*) ;;
	*) fail "the gate does not work: $(printf '%s\n' "$answer" | grep -v -e $marker -e '^opsdeck-gate ' | grep .)" ;;
	esac
}

# admit_logins LOGIN...: create the files login.LOGIN. A login with a shell calls the gate only if
# its file exists.
admit_logins() {
	local login
	for login; do
		id "$login" >/dev/null 2>&1 || fail "there is no account $login"
		put_file 644 "login.$login" ''
	done
	# Versions without a gate kept their state here.
	rm -rf /var/lib/opsdeck-sudo
}

# keep_only NAME...: remove the step types, logins and boundary that the host no longer has.
keep_only() {
	local path
	for path in "$lib"/steps/* "$lib"/login.* "$lib/boundary"; do
		case " $* $other_logins " in
		*" ${path#"$lib"/} "*) ;;
		*) rm -f "$path" ;;
		esac
	done
}
