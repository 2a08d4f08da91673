#!/bin/sh
# For kinds whose object is a path.
# shellcheck disable=SC2154,SC2034,SC3043 # the runner and the kind share variables; dash has local
parent=${object%/*}
parent=${parent:-/}
name=./${object##*/}

enter() {
	[ -d "$parent" ] || refuse "the folder $parent is missing"
	enter_folder "$parent" || refuse_way -x "$parent"
}
open_path() {
	open_file "$object" || refuse_way -r "$object"
	held=/proc/self/fd/3
	[ -d $held ] || [ "$(stat -Lc %h $held)" = 1 ] || refuse "it has more than one name (a hard link)"
}
refuse_way() {
	test "$@" || refuse "$2 cannot be opened"
	refuse_link
}
refuse_link() { refuse "it is reached through a link: use the real path${1:+, $1}"; }
exists() { "$@" test -e "$object" || "$@" test -h "$object"; }
# The cluster file system of Proxmox decides owners and modes itself.
is_clustered() { case $object in /etc/pve/*) ;; *) return 1 ;; esac; }
# name_of passwd|group ID
name_of() { getent "$1" "$2" 2>/dev/null | cut -d : -f 1 | grep . || echo "$2"; }

# To replace the path in one go, make $staged in a folder that only we can enter. Another folder of
# root may be put in its place, so no file there may have that name.
stage=.opsdeck-$(printf %s "${dir%/*}" | sum | cut -c 1-12)
staged=$stage.new
enter_stage() {
	remove_stage
	mkdir -m 700 "$stage"
	{ enter_folder "$stage" && [ "$(stat -c %u:%A . | tr S -)" = "$(id -u):drwx------" ]; } ||
		refuse "somebody has swapped a folder"
}
leave_stage() {
	mv -T "$staged" "../$name"
	cd -P .. || exit
	rmdir "$stage"
	sync .
}
# Somebody else may have given a folder this name, so remove only what we leave behind.
remove_stage() {
	(enter_folder "$stage" && rm -f "$staged") 2>/dev/null || true
	rmdir "$stage" 2>/dev/null || ! is_clustered || rm -f "$stage"
}

# refuse_links PATH: name its first link, and tell nothing about what lies behind it.
refuse_links() {
	above=$1 link=''
	while [ -n "$above" ]; do
		[ ! -h "$above" ] || link=$above
		above=${above%/*}
	done
	[ -n "$link" ] || return 0
	if is_root && ! is_clustered; then set -- as_nobody; fi
	real=$("$@" readlink -f "$link" 2>/dev/null) || refuse_link
	refuse_link "$real${object#"$link"}"
}

# True if every account can look the path up.
is_reachable() {
	above=$parent
	until [ "$above" = / ] || as_nobody test -e "$above" -o -h "$above" 2>/dev/null; do
		above=$(dirname "$above")
	done
	as_nobody test -x "$above" 2>/dev/null
}

# Tell the review if the path can lock people out, and what has to load it first.
show_lockout() {
	local risk lockout stem units
	stem=${object##*/}
	stem=${stem%.conf}
	find_risk path "$object"
	case $lockout in
	-) ;;
	command)
		show_access
		echo needs
		;;
	unit) show_unit_lockout "$stem" ;;
	*%*)
		units=${lockout#*:}
		show_needs "${lockout%%:*}" "${units%\%*}$stem${units#*%}"
		;;
	*:*)
		# shellcheck disable=SC2046 # the verb and each unit become arguments
		show_needs $(echo "$lockout" | tr ':,' '  ')
		;;
	*) show_access ;;
	esac
}

# show_unit_lockout STEM: the same for a unit file, a drop-in, or the variables of STEM.service.
show_unit_lockout() {
	local stem="$1" unit="$1.service"
	case $object in
	/etc/systemd/system/*)
		unit=${object#/etc/systemd/system/}
		unit=${unit%%.d/*}
		stem=$unit
		;;
	esac
	if names_access "$stem"; then
		show_needs restart "$unit"
	fi
}

# Set $validator to the command that tests this file, or to nothing.
find_validator() {
	case $object in
	/etc/ssh/sshd_config | /etc/ssh/sshd_config.d/*) validator='sshd -t' ;;
	/etc/sudoers | /etc/sudoers.d/*)
		validator='visudo -c'
		if sudo -V 2>&1 | grep -q sudo-rs && command -v visudo-rs >/dev/null; then
			validator='visudo-rs -c'
		fi
		;;
	/etc/nginx/*) validator='nginx -t' ;;
	/etc/nftables.conf) validator='nft -c -f /etc/nftables.conf' ;;
	*/compose.y*ml | */docker-compose.y*ml)
		validator="docker compose -f $object config -q"
		[ "$verb" != remove ] && docker compose version >/dev/null 2>&1 || validator=
		# It can be made to read any file, which a line for this one alone must not allow.
		! has_line "$kind" "$verb" "$object" '' || has_line compose up "$parent" '' || validator=
		;;
	*) validator= ;;
	esac
	command -v "${validator%% *}" >/dev/null 2>&1 || validator=
}
show_validator() {
	find_validator
	[ -z "$validator" ] || echo "note \`$validator\` must accept it"
}
# A validator can be made to quote any file, so only a line number leaves the host.
run_validator() {
	find_validator
	[ -n "$validator" ] || return 0
	if $validator >"$dir/validator" 2>&1; then
		echo "\`$validator\` accepts it"
		return
	fi
	line=$(grep -F "$object" "$dir/validator" | sed -n 's/.*\(line \|[a-z]:\)\([0-9]\{1,6\}\).*/ at line \2/p' | head -n 1)
	refuse "\`$validator\` finds a mistake$line; to see it, run there: sudo cat $dir/validator"
}
