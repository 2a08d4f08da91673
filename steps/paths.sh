#!/bin/sh
# Shared functions for the step types whose object is a path.
# shellcheck disable=SC2154,SC2034,SC3043 # the runner and the kind share variables; dash has local
parent=${object%/*}
parent=${parent:-/}
name=./${object##*/}

# Change to the object's directory. From there, $name cannot be redirected by a link further up.
enter() {
	[ -d "$parent" ] || refuse "the directory $parent is missing"
	enter_dir "$parent" || refuse_way -x "$parent"
}

# Open the object without following links. $held then names it, even if somebody renames it.
open_path() {
	open_file "$object" || refuse_way -r "$object"
	held=/proc/self/fd/3
	# The other name of a hard link may be outside the boundary.
	if [ ! -d $held ] && [ "$(stat -Lc %h $held)" != 1 ]; then
		refuse "it has more than one name (a hard link)"
	fi
}

# refuse_way -r|-x PATH: say why the path could not be opened. If permissions allow it, the cause is
# a link.
refuse_way() {
	test "$@" || refuse "$2 cannot be opened"
	refuse_link
}

# refuse_link [REAL_PATH]
refuse_link() {
	refuse "it is reached through a link: use the real path${1:+, $1}"
}

# exists [as_nobody]: true if the object exists, even as a dangling link.
exists() {
	if "$@" test -e "$object"; then
		return 0
	fi
	"$@" test -h "$object"
}

# The cluster file system of Proxmox decides owners and modes itself.
is_clustered() {
	case $object in
	/etc/pve/*) return 0 ;;
	*) return 1 ;;
	esac
}

# name_of passwd|group ID: print the name, or the number if it has none.
name_of() {
	local entry
	if entry=$(getent "$1" "$2" 2>/dev/null); then
		printf '%s\n' "${entry%%:*}"
	else
		echo "$2"
	fi
}

# To replace the path atomically, make $staged in a directory that only we can enter. Another
# directory of root may be put in its place, so no file there may have that name.
name_stage() {
	stage=$(printf .opsdeck-%.12s "$(printf %s "${dir%/*}" | sha256sum)")
	staged=$stage.new
}

enter_stage() {
	remove_stage
	mkdir -m 700 "$stage"
	# Whoever can write to the parent can replace the new directory, so examine it from inside.
	# It may have inherited the set-group-ID bit.
	if ! enter_dir "$stage" || [ "$(stat -c %u:%A . | tr S -)" != "$(id -u):drwx------" ]; then
		refuse "somebody has swapped a directory of the path during the step"
	fi
}

leave_stage() {
	# Without -T, a link to a directory would make mv put the file there.
	mv -T "$staged" "../$name"
	cd -P .. || exit
	rmdir "$stage"
	sync .
}

# Remove the staging directory. Somebody else may have created it, so delete only our own file in
# it.
remove_stage() {
	name_stage
	(
		if enter_dir "$stage"; then
			rm -f "$staged"
		fi
	) 2>/dev/null || true
	# In /etc/pve, the new content is staged in a plain file instead of a directory.
	if ! rmdir "$stage" 2>/dev/null && is_clustered; then
		rm -f "$stage"
	fi
}

# refuse_links PATH: refuse if a part of the path is a link, and suggest the real path.
refuse_links() {
	local above="$1" link='' real
	# Use the link nearest to /, so that the answer tells nothing about what lies behind it.
	while [ -n "$above" ]; do
		if [ -h "$above" ]; then
			link=$above
		fi
		above=${above%/*}
	done
	[ -n "$link" ] || return 0
	# Resolve the link without privileges, or the message could reveal names in a protected
	# directory.
	if is_root && ! is_clustered; then
		real=$(as_nobody readlink -f "$link" 2>/dev/null) || refuse_link
	else
		real=$(readlink -f "$link" 2>/dev/null) || refuse_link
	fi
	refuse_link "$real${object#"$link"}"
}

# True if every account can look the path up.
is_reachable() {
	local above="$parent"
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

# show_unit_lockout STEM: like show_lockout, for a unit file, a drop-in, or the variables of
# STEM.service.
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
		if [ "$verb" = remove ] || ! docker compose version >/dev/null 2>&1; then
			validator=
		elif has_line "$kind" "$verb" "$object" '' && ! has_line compose up "$parent" ''; then
			# Skip validation: Compose can be made to read any file, and the boundary
			# allows only this one.
			validator=
		fi
		;;
	*) validator= ;;
	esac
	if ! command -v "${validator%% *}" >/dev/null 2>&1; then
		validator=
	fi
}

# may_validate [VIEWER]: a validator runs as root, and its input can make it run programs.
may_validate() {
	case $validator in
	# visudo is always safe, since it runs nothing. It also catches a wrong owner or mode, which
	# would disable sudo.
	visudo*) ;;
	docker*) try_compose /dev/null "$1" "$parent" -f "$object" || [ $? = 2 ] ;;
	*) may_obey "$object" "$@" ;;
	esac
}

show_validator() {
	local validator
	find_validator
	if [ -z "$validator" ]; then
		return 0
	elif may_validate as_anybody; then
		echo "note \`$validator\` must accept it"
	else
		echo "warn it is not validated, since $distrust"
	fi
}

# Run the validator. The status is 0 if it accepts the file, 2 if it rejects it, and 1 if it is
# unsafe to run.
try_validator() {
	case $validator in
	docker*) try_compose "$dir/validator" '' "$parent" -f "$object" ;;
	*)
		may_validate || return 1
		$validator >"$dir/validator" 2>&1 || return 2
		;;
	esac
}

# A validator can be made to quote any file, so only a line number leaves the host.
run_validator() {
	local validator line
	find_validator
	[ -n "$validator" ] || return 0
	if try_validator; then
		echo "\`$validator\` accepts it"
		return
	elif [ $? = 1 ]; then
		echo "it is not validated, since $distrust"
		return
	fi
	line=$(grep -F "$object" "$dir/validator" | sed -n 's/.*\(line \|[a-z]:\)\([0-9]\{1,6\}\).*/ at line \2/p' | head -n 1)
	refuse "\`$validator\` finds an error$line; to see it, run there: sudo cat $dir/validator"
}
