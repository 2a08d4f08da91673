#!/bin/sh
# Shared functions for the step types whose object is a path.
# shellcheck disable=SC2154,SC2034,SC3043 # the runner and the kind share variables; dash has local
parent=${object%/*}
parent=${parent:-/}
name=./${object##*/}

# The owner of a new path. @home stands for the owner of its directory in /home, and leaves an existing path as it is.
new_owner=${p_owner:-0}
if [ "$new_owner" = @home ]; then
	among '/home/?*/?*' "$object" || refuse home-misused
	[ "$verb" != mode ] || refuse home-misused
	new_owner=${object#/home/} p_owner=''
	new_owner=$(as_nobody stat -Lc %u "/home/${new_owner%%/*}" 2>/dev/null) || refuse home-missing
fi

# Change to the object's directory. From there, $name cannot be redirected by a link further up.
enter() {
	[ -d "$parent" ] || refuse parent-missing parent="$parent"
	enter_dir "$parent" || refuse_way -x "$parent"
	# What a step reveals depends on the directories above its path. So it is repeated on restored data
	# only if they are exactly as it has found them.
	if [ "$phase" = apply ] && [ ! -e "$dir/parents" ]; then
		describe_parents >"$dir/parents"
	elif [ "$phase" = repeat ] && [ "$(describe_parents)" != "$(cat "$dir/parents")" ]; then
		refuse parent-differs parent="$(describe_parents | not_in "$dir/parents" |
			sed -n 1p)"
	fi
}

# acls_of PATH: print its ACL and default ACL on one line. Without getfacl, identify the inode instead.
acls_of() {
	case $(ls -Lldn "$1") in
	[-d]?????????+*) { getfacl -cnpE "$1" 2>/dev/null || stat -Lc 'inode %i %w' "$1"; } | xargs ;;
	esac
}

# Print the path, owner, mode and ACLs of the entered directory and of each directory above it.
describe_parents() {
	local path="${parent%/}" up=.
	while [ -n "$path" ]; do
		echo "$path $(stat -c '%u:%g %a' $up) $(acls_of $up)"
		path=${path%/*} up=$up/..
	done
}

# Open the object without following links. $held then names it, even if somebody renames it.
open_path() {
	open_file "$object" || refuse_way -r "$object"
	held=/proc/self/fd/3
	# The other name of a hard link may be outside the boundary.
	if [ ! -d $held ] && [ "$(stat -Lc %h $held)" != 1 ]; then
		refuse hard-linked
	fi
}

# refuse_way -r|-x PATH: say why the path could not be opened. If permissions allow it, the cause is
# a link.
refuse_way() {
	test "$@" || refuse cannot-open path="$2"
	refuse_link
}

# refuse_link [REAL_PATH]
refuse_link() {
	[ -z "${1-}" ] || refuse behind-link-to path="$1"
	refuse behind-link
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
		refuse directory-swapped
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

# ---- validators

# The exit status with which opsdeck-as or a validator says that it could not test anything.
untested=125

# use ACCOUNT exact|rough COMMAND...: choose this validator, if it is installed. A rough one can reject
# a configuration that works, for example because it lacks the variables of the service. So it counts
# only if it accepted the configuration before the step.
use() {
	validator_account=$1 accuracy=$2
	shift 2
	if [ "$verb" = remove ] && among "$*" "$object"; then
		return 0
	fi
	if command -v "$1" >/dev/null 2>&1; then
		validator=$*
	fi
}

# find_validator [FILE]: set $validator to the command that tests the object, or to nothing. FILE
# stands in for an object that does not exist yet.
find_validator() {
	local file="${1:-$object}" version cluster
	IFS=/ read -r _ _ _ version cluster _ <<-END
		$object
	END
	validator=
	case $object in
	/etc/ssh/sshd_config | /etc/ssh/sshd_config.d/*) use root exact sshd -t ;;
	/etc/sudoers | /etc/sudoers.d/*)
		use root exact visudo -c
		if sudo -V 2>&1 | grep -q sudo-rs; then
			use root exact visudo-rs -c
		fi
		;;
	/etc/apache2/*) use root exact apache2ctl -t ;;
	/etc/bind/*) use bind rough named-checkconf -z ;;
	/etc/caddy/*) use caddy rough caddy adapt --config /etc/caddy/Caddyfile ;;
	/etc/dnsmasq.conf | /etc/dnsmasq.d/*) use root rough dnsmasq --test -7 /etc/dnsmasq.d,.dpkg-dist,.dpkg-old,.dpkg-new ;;
	/etc/docker/daemon.json) use root rough dockerd --validate --config-file "$file" ;;
	/etc/fstab) use root rough check_fstab ;;
	/etc/haproxy/haproxy.cfg) use root rough haproxy -c -f "$file" ;;
	/etc/logrotate.conf | /etc/logrotate.d/*) use root rough logrotate -d /etc/logrotate.conf ;;
	/etc/mysql/*.cnf) use mysql rough mariadbd --help --verbose ;;
	/etc/nftables.conf) use root exact nft -c -f "$object" ;;
	/etc/nginx/*) use root exact nginx -t ;;
	/etc/php/*/fpm/*.conf) use root rough "php-fpm$version" -t ;;
	/etc/postgresql/*/*/pg_hba.conf) use postgres exact check_pg_hba "$version/$cluster" ;;
	/etc/postgresql/*/*/postgresql.conf | /etc/postgresql/*/*/conf.d/*.conf)
		use postgres exact "/usr/lib/postgresql/$version/bin/postgres" -C port -D "/etc/postgresql/$version/$cluster"
		;;
	/etc/pve/datacenter.cfg) use root rough check_quiet pvesh get /cluster/options ;;
	/etc/pve/jobs.cfg) use root rough check_quiet pvesh get /cluster/backup ;;
	/etc/pve/storage.cfg) use root rough check_quiet pvesh get /storage ;;
	/etc/pve/firewall/cluster.fw) use root rough check_quiet pve-firewall compile ;;
	/etc/rsyslog.conf | /etc/rsyslog.d/*) use root rough rsyslogd -N1 ;;
	/etc/samba/smb.conf) use root rough testparm -s "$file" ;;
	/etc/unbound/*) use root rough unbound-checkconf ;;
	/var/spool/cron/crontabs/root) use root rough crontab -n "$file" ;;
	*/compose.y*ml | */docker-compose.y*ml)
		if has_line "$kind" "$verb" "$object" '' && ! has_line compose up "$parent" ''; then
			# Skip validation: Compose can be made to read any file, and the boundary
			# allows only this one.
			return 0
		elif docker compose version >/dev/null 2>&1; then
			use root exact docker compose -f "$object" config -q
		fi
		;;
	esac
}

# Fail for what would stop the boot: a line that cannot be parsed, or a missing device. The status
# of findmnt is of no use, since it ignores nofail, and systemd creates missing mount points.
check_fstab() {
	findmnt --version >/dev/null || return $untested
	sed -E 's/.*[[:blank:],](nofail|noauto).*//' /etc/fstab >"$dir/fstab"
	! findmnt --verify --tab-file "$dir/fstab" 2>&1 | grep -E 'parse error at|required source: |unreachable source: /dev/'
}

# check_quiet COMMAND...: the commands of Proxmox complain of a line that they cannot parse, but succeed.
check_quiet() {
	local errors
	errors=$("$@" 2>&1 >/dev/null || echo "$1 has failed")
	printf '%s\n' "$errors"
	[ -z "$errors" ]
}

# check_pg_hba VERSION/CLUSTER: only a running server can parse this file. That does not load it.
# shellcheck disable=SC2154 # the runner sets $lib
check_pg_hba() {
	local errors
	# The query runs as a superuser, so it must not find the operators and functions of other roles.
	# These options override what the database's owner has set.
	local options='-c search_path=pg_catalog -c role=none -c statement_timeout=0 -c local_preload_libraries='
	errors=$("$lib/opsdeck-as" postgres psql --cluster "$1" -d "options='$options'" -XwAtc "
		SELECT 'pg_hba.conf:' || line_number, error FROM pg_hba_file_rules WHERE error IS NOT NULL") || return $untested
	printf '%s\n' "$errors"
	[ -z "$errors" ]
}

# may_validate [VIEWER]: its input can make a validator run programs. That gives nobody more rights
# if it has the account of the service, which obeys the same file.
may_validate() {
	if [ "${validator_account:-root}" != root ]; then
		distrust=$(fact validator-account-unusable account="$validator_account")
		[ -x "$lib/opsdeck-as" ]
		return
	fi
	case $validator in
	# visudo is always safe, since it runs nothing. It also catches a wrong owner or mode, which
	# would disable sudo.
	visudo*) ;;
	'docker compose'*) try_compose /dev/null "$1" "$parent" -f "$object" || [ $? = 2 ] ;;
	*) may_obey "$object" "$@" ;;
	esac
}

show_validator() {
	local validator
	find_validator
	if [ -z "$validator" ]; then
		return 0
	elif ! may_validate as_anybody; then
		fact not-validated why="$distrust"
	elif [ "$accuracy" = rough ]; then
		fact roughly-validated validator="$validator"
	else
		fact validated validator="$validator"
	fi
}

call_validator() {
	# shellcheck disable=SC2086 # a list of words
	case $validator_account:$validator in
	root:* | *:check_*) $validator ;;
	*) "$lib/opsdeck-as" "$validator_account" $validator ;;
	esac
}

# Run the validator. The status is 0 if it accepts the file, 2 if it rejects it, and 1 if it cannot
# or must not run. $distrust then has the reason.
try_validator() {
	case $validator in
	'docker compose'*) try_compose "$dir/validator" '' "$parent" -f "$object" ;;
	*)
		may_validate || return 1
		if call_validator >"$dir/validator" 2>&1; then
			return 0
		elif [ $? = $untested ]; then
			distrust=$(fact validator-cannot-run validator="$validator" how="$(how_to_read validator)")
			return 1
		fi
		return 2
		;;
	esac
}

# Before the step, record whether a rough validator objects already.
try_validator_before() {
	local validator
	if [ -e "$object" ]; then
		find_validator
	else
		find_validator /dev/null
	fi
	if [ -n "$validator" ] && [ "$accuracy" = rough ] && ! try_validator; then
		true >"$dir/rejected-before"
	fi
}

# Print the number of the line that the validator objects to. If it names only a setting or a device,
# look for that in the proposed text, which has no secrets.
find_error_line() {
	local word
	if grep -F -- "${object##*/}" "$dir/validator" |
		sed -n 's/.*\(line \|[a-z]:\)\([0-9]\{1,6\}\).*/\2/p' | grep .; then
		return 0
	fi
	word=$(sed -En "s/.*(parameter \"|variable '|source: )([A-Za-z0-9_./=-]+).*/\2/p" "$dir/validator" | head -n 1)
	case $word in
	[a-z]*=*) word=${word%%=*} ;;
	esac
	if [ -n "$word" ]; then
		grep -sn "^[[:blank:]]*${word}[[:blank:]=]" "$dir/data" | tail -n 1 | cut -d : -f 1
	fi
}

# A validator can be made to quote any file, so only a line number leaves the host.
run_validator() {
	local validator line
	find_validator
	[ -n "$validator" ] || return 0
	if try_validator; then
		fact accepted validator="$validator"
	elif [ $? = 1 ]; then
		fact not-validated why="$distrust"
	elif [ -e "$dir/rejected-before" ]; then
		fact validator-failed-before validator="$validator" how="$(how_to_read validator)"
	else
		line=$(find_error_line | head -n 1)
		[ -z "$line" ] || refuse invalid-at-line validator="$validator" line="$line" how="$(how_to_read validator)"
		refuse invalid-file validator="$validator" how="$(how_to_read validator)"
	fi
}
