#!/bin/sh
# Defines the functions that install the runner (runner.h). runner.c sets $lib and $tools.
# shellcheck disable=SC2154,SC2015
# embed: verbatim
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin LC_ALL=C
var=/var/lib/opsdeck-host
runner_fails() {
	printf 'opsdeck: cannot install the runner: %s\n' "$1" >&2
	exit 1
}
# Whoever could replace what is in the folder would be root.
runner_folder() {
	[ "$(id -u)" = 0 ] || runner_fails 'run this as root'
	umask 022
	mkdir -p "$1" && path=$(readlink -f "$1") || exit 1
	while [ -n "$path" ]; do
		case $(stat -c '%u %A' "$path") in
		'0 d'????-??-?) ;;
		*) runner_fails "others may write in $path: run chown root $path; chmod go-w $path" ;;
		esac
		path=${path%/*}
	done
}
runner_folders() {
	for tool in $tools; do
		command -v "$tool" >/dev/null || runner_fails "this host lacks $tool"
	done
	runner_folder "$lib/steps"
	runner_folder "$var"
	chmod 700 "$var" && mkdir -p "$var/copies" "$var/jobs" "$var/new" "$var/permits" "$var/sealed" "$var/waiting" || exit 1
	[ -s "$var/key" ] || head -c 32 /dev/urandom | sha256sum >"$var/key" || exit 1
	rm -f "$lib"/steps/*.new
}
runner_file() { # MODE NAME TEXT
	printf %s "$3" >"$lib/$2.new" && chmod "$1" "$lib/$2.new" && sync "$lib/$2.new" &&
		mv -f "$lib/$2.new" "$lib/$2" || runner_fails "cannot write $lib/$2"
}
# After a boot, this unit has the jobs rolled back that were not confirmed. Otherwise it does not run.
runner_unit() {
	[ -d /run/systemd/system ] || return 0
	units=/etc/systemd/system unit=opsdeck-boot.service
	mkdir -p $units/multi-user.target.wants && ln -sf $units/$unit $units/multi-user.target.wants/$unit &&
		printf '%s\n' '[Unit]' 'Description=opsdeck: roll back changes that were not confirmed' \
			"RequiresMountsFor=$lib $var" "ConditionDirectoryNotEmpty=$var/waiting" '' \
			'[Service]' Type=oneshot KillMode=process "ExecStart=$lib/opsdeck-host boot" '' \
			'[Install]' WantedBy=multi-user.target >$units/$unit &&
		sync $units/$unit $units $units/multi-user.target.wants || runner_fails "cannot write $units/$unit"
}
runner_only() { # KIND...: remove all other kinds
	for path in "$lib"/steps/*; do
		case " $* " in *" ${path##*/} "*) ;; *) rm -f "$path" ;; esac
	done
}
