#!/bin/sh
# The phases of file.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`, after paths.sh and corosync.sh.

new_mode=0644
# cron ignores an account's crontab unless it has the mode 0600.
if [ "$verb" = set ] || [ -n "$p_secrets" ] || [ "$parent" = /var/spool/cron/crontabs ]; then
	new_mode=0600
fi

# Open the file as $held. Test it before, since opening a pipe would block, and again afterwards,
# since it may have been swapped.
hold() {
	[ -f "$object" ] || refuse_other
	open_path
	[ -f "$held" ] || refuse_other
}

# The open file must be the one that has its name in the working directory.
check_held() {
	[ "$(stat -c %d:%i "$name")" = "$(stat -Lc %d:%i "$held")" ] || refuse directory-swapped
}

refuse_other() {
	refuse not-plain
}

# describe PATH [as_nobody]: print its owner, mode, keyed hash and ACL.
describe() {
	local path="$1" access
	shift
	# Read owner and mode in one call, or a rollback could combine values that never existed
	# together.
	access=$("$@" stat -L -c '%u:%g %a' "$path")
	printf 'owner %s\nmode %04o\n' "${access% *}" "0${access#* }"
	echo "content $("$@" head -c 67108864 "$path" | keyed_sum)"
	describe_acl "$path" "$@"
}

# Without getfacl, the time of the last change stands in for the ACL.
describe_acl() {
	local path="$1" acl
	shift
	case $("$@" ls -Lld "$path") in
	??????????+*)
		if ! acl=$("$@" getfacl -cnpE "$path" 2>/dev/null); then
			acl="of $("$@" stat -L -c %Z "$path")"
		fi
		# shellcheck disable=SC2086 # a list of words
		echo "ACL" $acl
		;;
	*)
		# The ls of BusyBox does not mark ACLs.
		if ! ls --version >/dev/null 2>&1 && acl=$("$@" getfacl -cnpEs "$path" 2>/dev/null) && [ -n "$acl" ]; then
			# shellcheck disable=SC2086 # a list of words
			echo "ACL" $acl
		fi
		;;
	esac
}

describe_as_root() {
	refuse_links "$object"
	if exists; then
		hold
		describe "$held"
	else
		echo absent
	fi
}

describe_as_nobody() {
	refuse_links "$object"
	if exists as_nobody; then
		as_nobody test -f "$object" || refuse_other
		describe "$object" as_nobody
	else
		echo absent
	fi
}

# True if every account can read the file, or see that there is none.
is_public() {
	if ! is_root || is_barred "$object"; then
		return 1
	fi
	if exists as_nobody 2>/dev/null; then
		as_nobody test -r "$object"
	else
		is_reachable
	fi
}

# True if the server could watch the file, and so learns nothing new from its hash.
is_listed() {
	if ! is_root || is_barred "$object"; then
		return 1
	fi
	as_nobody test -e "$object" 2>/dev/null || listed hash "$object" || grep -qsxF "$object" "$var/written"
}

is_writable() {
	if is_barred "$object"; then
		return 1
	fi
	has_line file write "$object" '' || has_line file remove "$object" '' || has_line file set "$object" ''
}

# saved KEY: print that part of the description that do_save has written.
saved() {
	local key value
	while read -r key value; do
		if [ "$key" = "$1" ]; then
			printf '%s\n' "$value"
		fi
	done <"$dir/was"
}

# True if the open file is mounted somewhere by itself. Such a mount would keep showing the old
# file after a rename.
is_mounted() {
	local inode table target
	inode=$(stat -Lc %d:%i "$held")
	(set +f && grep -sHF "/${object##*/} " /proc/[0-9]*/mountinfo) | sed 's/\\/\\0/g' |
		while read -r table _ _ _ target _; do
			if [ "$(stat -Lc %d:%i "${table%/*}/root$(printf %b "$target")" 2>/dev/null)" = "$inode" ]; then
				echo yes
			fi
		done | grep yes >/dev/null
}

# keeps_access OWNER MODE: true if the open file has this owner and mode, and the saved ACL.
# Otherwise a write in place could reveal the new content to whoever has the file open.
keeps_access() {
	# shellcheck disable=SC2046 # a list of words
	set -- "$1" "$2" $(stat -Lc '%u %g %U %G %a' "$held")
	case $1 in
	"$3:$4" | "$5:$6" | "$3:$6" | "$5:$4") ;;
	*) return 1 ;;
	esac
	[ $((0$2)) = $((0$7)) ] || return 1
	# Without getfacl, only the very same file is known to have the same ACL.
	case $(saved ACL) in
	'of '*) identity | grep -qxFf "$dir/identity" ;;
	*) [ "$(describe_acl "$held")" = "$(grep '^ACL ' "$dir/was")" ] ;;
	esac
}

# Print the inode number and birth time of the open file, or nothing if the birth time is unknown.
identity() {
	stat -Lc %i@%w "$held" | tr -d ' ' | grep : || true
}

# For the working directory and each above it, print who can pass through, unless everybody can.
closed_dirs() {
	local bits uid gid rest
	# shellcheck disable=SC2012,SC2046 # no file name is parsed; a list of words
	ls -ldn $(echo "$parent" | awk -F / '{ for (up = "."; ++n < NF; up = up "/..") print up }') |
		while read -r bits _ uid gid rest; do
			# shellcheck disable=SC2046 # a list of words
			case ${bits%.} in
			d?????[xs]??[xt]) ;;
			d?????[-S]??[-T]*) echo "$uid" ;;
			*+) echo "$uid $gid $bits" $(getfacl -acnpE "${rest##* }" 2>/dev/null || stat -c '%i %w' "${rest##* }") ;;
			*[-T]) echo "$uid and $gid" ;;
			*) echo "$uid and all-but $gid" ;;
			esac
		done
}

# The old content may have been protected only by a parent directory. Refuse unless a parent still
# has the same restrictions, or admits only the same owner.
check_dirs() {
	case $(saved owner):$(saved mode) in
	0:*:??00) return ;;
	esac
	if [ -s "$dir/closed" ] &&
		! closed_dirs | awk '
		FILENAME == "-" { has[$0]; next }
		!($0 in has || $1 in has) { exit 1 }' - "$dir/closed"; then
		refuse parent-opened dir="$dir"
	fi
}

# Print the modes that a new file gets with the widest and the narrowest umask.
probe_modes() (
	for mask in 0 777; do
		umask $mask
		if : >"$staged" && stat -c %a "$staged"; then
			rm -f "$staged"
		fi
	done
)

# True if the working directory has a default ACL. BusyBox lacks getfacl, so test whether the umask
# is ignored.
has_default_acl() {
	[ "$(probe_modes | xargs)" != '666 0' ]
}

# put SOURCE OWNER MODE: give the file this content, in place if it is mounted somewhere.
put() {
	enter
	check_dirs
	if is_clustered; then
		name_stage
		cat "$1" >"$stage"
		mv -T "$stage" "$name"
	elif ! { exists && hold && check_held && is_mounted; }; then
		replace "$@"
	elif keeps_access "$2" "$3"; then
		cat "$1" >"$held"
		sync "$held"
	else
		replace "$@"
		fact mounts-see-old-file
	fi
}

# The cp of BusyBox does not copy an ACL, so give the staged file the saved one.
restore_acl() {
	if [ -e "$dir/old" ] && [ -n "$(saved ACL)" ] && ! cp --version >/dev/null 2>&1; then
		setfacl --set "$(saved ACL | tr ' ' ,)" "$staged" 2>/dev/null ||
			refuse would-lose-acl
	fi
}

# replace SOURCE OWNER MODE: prepare the file where no other account can open it, then rename it.
replace() {
	enter_stage
	if [ -e "$dir/old" ] && ! cp --version >/dev/null 2>&1 && has_default_acl; then
		refuse would-gain-acl
	fi
	cat "$1" >"$staged"
	cp -a --attributes-only "$dir/old" "$staged" 2>/dev/null || true
	if is_root; then
		chown "$2" "$staged"
	fi
	# chown drops file capabilities. Restore them, but only for the old content.
	if [ "$1" = "$dir/old" ]; then
		cp -a --attributes-only "$1" "$staged" 2>/dev/null || true
		if is_root && [ "$(stat -c %u:%g "$staged")" != "$2" ]; then
			chown "$2" "$staged"
		fi
	fi
	restore_acl
	touch "$staged"
	chmod "$3" "$staged"
	sync "$staged"
	leave_stage
}

# Print the data, with the secrets of the old file in place of their tokens, of 21 bytes each.
fill() {
	local copied at from length
	# Require read access, or a proposal could move parts of a private file to where they are
	# shown.
	if was hidden || was unread; then
		refuse secrets-closed
	fi
	copied=0
	while read -r at from length; do
		tail -c +$((copied + 1)) "$dir/data" | head -c $((at - copied))
		tail -c +$((from + 1)) "$dir/old" | head -c "$length"
		copied=$((at + 21))
	done <"$dir/fill"
	tail -c +$((copied + 1)) "$dir/data"
}

# Put the named secrets into $dir/new. Their values are never an argument of a program.
insert_secrets() {
	local secret value token rest
	for secret in $(echo "$p_secrets" | tr , ' '); do
		# The dot preserves final newlines.
		value=$(cat "$var/secrets/$secret" && echo .) || refuse no-secret name="$secret"
		value=${value%.} token="[secret:$secret]"
		# A second line would set a variable that nobody has reviewed.
		if [ "$verb" = set ] && [ "$(printf %s "$value" | wc -l)" != 0 ]; then
			refuse secret-has-lines name="$secret"
		fi
		rest=$(cat "$dir/new" && echo .)
		while [ "${rest#*"$token"}" != "$rest" ]; do
			printf %s%s "${rest%%"$token"*}" "$value"
			rest=${rest#*"$token"}
		done >"$dir/new"
		printf %s "${rest%.}" >>"$dir/new"
		if ! grep -qsxF "$object" "$var/secrets/$secret.places"; then
			echo "$object" >>"$var/secrets/$secret.places"
		fi
	done
}

# Print the old file with the lines of $dir/new in place of those for the same variables.
merge_variables() {
	awk 'function name(s) { sub(/^[ \t]*(export[ \t]+)?/, "", s); sub(/[ \t]*=.*/, "", s); return s }
		function put(n) { if (!(n in written) && line[n] ~ /=/) print line[n]; written[n] = 1 }
		FILENAME == ARGV[1] { if ($0 != "") line[order[++count] = name($0)] = $0; next }
		open != "" { print; if (open == "\\" ? !/\\$/ : index($0, open)) open = ""; next }
		/^[ \t]*(#|$)/ { print; next }
		{ value = $0; sub(/^[^=]*=[ \t]*/, "", value); quote = substr(value, 1, 1) }
		/\\$/ { open = "\\" }
		(quote == "\"" || quote == "\047") && !index(substr(value, 2), quote) { open = quote }
		!(name($0) in line) { print; next }
		open != "" { exit 1 }
		{ put(name($0)) }
		END { for (i = 1; i <= count; i++) put(order[i]) }' "$dir/new" "$1"
}

set_variables() {
	local old
	! grep -Evqx '([A-Za-z_][A-Za-z0-9_.-]*(=.*)?)?' "$dir/new" || refuse invalid-line
	old=/dev/null
	if [ -e "$dir/old" ]; then
		check_set
		old=$dir/old
	fi
	merge_variables "$old" >"$dir/merged" || refuse value-has-lines
	mv "$dir/merged" "$dir/new"
}

# Refuse unless the host has the copy $p_copy. The ID depends on the path, so a copy of another file
# fails.
check_copy() {
	if [ ! -f "$var/copies/$p_copy" ] ||
		[ "$(name_content <"$var/copies/$p_copy")" != "$p_copy" ]; then
		refuse no-copy copy="$p_copy"
	fi
}

# is_shown FILE TEXT: true if the file has the text that the review showed. A token in it stands for a part
# of its line, and may have been put in quotes. For some programs, a carriage return begins a new line.
is_shown() {
	[ "$(wc -l <"$2")" = "$(wc -l <"$1")" ] || return 1
	tr '\0' '\1' <"$1" | awk -v data="$2" '
		BEGIN { while (n++ < 12) hex = hex "[0-9a-f]"; token = "(\"?\\[secret-" hex "\\]\"?)+" }
		(getline shown <data) < 1 || split($0, part, "\r.") > split(shown, part, "\r.") { exit 1 }
		{ rest = "\n" $0 "\n"; count = split("\n" shown "\n", part, token) }
		{ for (i = 1; i <= count; i++) if (at = index(rest, part[i])) rest = substr(rest, at + length(part[i])); else exit 1 }
		END { if ((getline shown <data) > 0) exit 1 }'
}

check_shown() {
	is_shown "$1" "$dir/data" || refuse copy-differs
}

# split_lines FILE RANGES: put those lines into FILE.changed, and the others into FILE.rest.
split_lines() {
	local range
	for range in $2; do
		echo "${range}d"
	done >"$dir/ranges" || return
	tr '\0' '\1' <"$1" | sed -f "$dir/ranges" >"$1.rest" || return
	tr d p <"$dir/ranges" >"$dir/others" || return
	awk 1 "$1" | sed -n -f "$dir/others" >"$1.changed"
}

# Refuse if lines would change that the review called unchanged: the approver may not have seen
# them.
check_folded() {
	local removed added
	IFS=/ read -r removed added <"$dir/changed"
	true >>"$dir/removed"
	# The line numbers refer to the text with tokens, so filling in secrets must not add lines.
	if [ "$(wc -l <"$dir/new")" != "$(wc -l <"$dir/data")" ] || [ ! -e "$dir/reviewed" ] ||
		! split_lines "$dir/reviewed" "$removed" || ! split_lines "$dir/new" "$added" ||
		[ "$(sum <"$dir/reviewed.rest")" != "$(sum <"$dir/new.rest")" ] ||
		! is_shown "$dir/reviewed.changed" "$dir/removed"; then
		refuse other-lines
	fi
}

# remember FILE: keep a copy of up to 1 MiB for later reverts.
remember() {
	local kept
	[ "$(stat -c %s "$1")" -le 1048576 ] || return 0
	kept=$(name_content <"$1")
	keep_copy "$kept" <"$1"
	sync "$var/copies/$kept" 2>/dev/null || true
}

# The copy of the old content may expire if the review has shown all lines that are lost, without a secret.
release_old_copy() {
	if [ -e "$dir/changed" ] && cmp -s "$dir/old" "$dir/reviewed" && ! cmp -s "$dir/old" "$dir/new" &&
		[ "$(grep -cF '[secret-' "$dir/removed")" = 0 ]; then
		release_copy "$(name_content <"$dir/old")"
	fi
}

# The rest of the file is private, so set must not make it readable to more accounts.
check_set() {
	case $verb:$p_owner$p_group:${p_mode:-0600} in
	set::0?00 | write:* | remove:*) ;;
	*) refuse set-opens-file ;;
	esac
}

# True if standard input is the content that the state describes. Another file may have its name by now.
is_described() {
	[ "$(head -c 67108864 | keyed_sum)" = "$(old content)" ]
}

# True if everybody can read the file. With -C, only its own mode counts, not that of its
# directories.
is_open_to_all() {
	if [ -n "$own_dir" ]; then
		case $(stat -c %A "$object" 2>/dev/null) in
		???????r*) ;;
		*) return 1 ;;
		esac
	else
		is_public
	fi
}

# The system reads /etc/hostname only when it boots, and no unit reloads it.
sets_host_name() {
	[ "$verb $object" = 'write /etc/hostname' ]
}

# ---- phases

# A file that the boundary does not name is read with the rights of an ordinary account.
do_state() {
	local said
	case $object in
	/dev/*) refuse_other ;;
	esac
	if is_kernel "$object"; then
		refuse_other
	fi
	if may_read "$object"; then
		said=$(describe_as_root)
	elif is_public; then
		said=$(describe_as_nobody)
	elif is_writable || is_listed; then
		said=$(
			describe_as_root
			if exists; then
				echo hidden
			fi
		)
	elif is_in_new_directory "$object"; then
		said=absent
	else
		said=unread
	fi
	printf '%s\n' "$said"
	# A content that has a named secret is never shown.
	case $said in
	*hidden) ;;
	*content*)
		if is_sealed "$(echo "$said" | sed -n 's/^content \(.\{16\}\).*/\1/p')"; then
			echo hidden
		fi
		;;
	esac
}

decode() {
	printf %s "$1" | base64 -d
}

do_content() {
	local text
	if was absent || was hidden || was unread; then
		return
	elif may_read "$object"; then
		hold
		text=$(head -c 1048577 <&3 | encode)
	else
		text=$(as_nobody head -c 1048577 "$object" | encode)
	fi
	# A file above 1 MiB is not compared, since the server does not show it.
	if ! decode "$text" | is_described && ! [ "$(decode "$text" | wc -c)" -gt 1048576 ]; then
		refuse being-changed
	fi
	decode "$text"
}

show_secrets() {
	local secret
	for secret in $(echo "$p_secrets" | tr , ' '); do
		case "$earlier " in
		*" secret "*) ;;
		*)
			[ -e "$var/secrets/$secret" ] || refuse secret-needed name="$secret"
			;;
		esac
	done
	case ${p_secrets:+secrets}${p_copy:+copy}:$(old mode):${p_mode:-$(old mode)} in
	secrets*:???[4-7]) fact open-secret ;;
	*:???[0-3]:???[4-7] | copy::???[4-7]) fact becomes-readable ;;
	esac
}

# Somebody may have removed the file since the proposal was made, and the other steps are still needed.
show_missing_file() {
	if among "$earlier" package; then
		fact removed-unseen
	else
		fact nothing-to-remove
	fi
	fact as-found
}

show_new_file() {
	if is_clustered; then
		fact new-on-proxmox
	elif is_root; then
		fact new-file owner="${p_owner:-$(name_of passwd "$new_owner")}" group="${p_group:-root}" mode="${p_mode:-$new_mode}"
	else
		fact new-own-file mode="${p_mode:-$new_mode}"
	fi
	if [ ! -d "$parent" ] && [ -z "$earlier" ]; then
		refuse parent-missing parent="$parent"
	fi
	if among "$earlier" package; then
		fact replaced-unseen
	fi
	fact file-removed
}

# peek PATH BYTES: print the start of a file. Root opens it only if the boundary lets us read the
# object, and then follows no link.
peek() (
	if is_barred "$1" || [ ! -f "$1" ]; then
		return 0
	elif ! may_read "$object"; then
		as_anybody head -c "$2" "$1"
	elif open_file "$1"; then
		head -c "$2" <&3
	fi 2>/dev/null
)

# Warn if another tool is likely to overwrite the change.
show_other_tools() {
	local above="${object%/*}"
	if peek "$object" 1024 |
		grep -Eiq 'ansible.managed|(managed|generated) by|auto-?generated|automatically generated|will be overwritten'; then
		fact other-tool
	fi
	# etckeeper only records what happens in /etc.
	while [ -n "$above" ] && [ "$above" != /etc ]; do
		# A checkout can make git run programs, so read its index instead. Each name there follows
		# a NUL byte and its length.
		if [ -d "$above/.git" ] && peek "$above/.git/index" 16777216 |
			tr '\0\n' '\n?' | cut -b 2- | grep -aqxF -- "${object#"$above"/}"; then
			fact tracked-by-git directory="$above"
			return
		fi
		above=${above%/*}
	done
}

show_existing_file() {
	local owner
	case ${p_mode:-$(old mode)} in
	0*) ;;
	*)
		[ "$verb" = remove ] || refuse special-bits
		;;
	esac
	check_set
	owner=$(old owner)
	fact now owner="$(name_of passwd "${owner%:*}")" group="$(name_of group "${owner#*:}")" mode="$(old mode)"
	if [ -n "$(old ACL)" ]; then
		fact acl acl="$(old ACL)"
	fi
	if ! was hidden; then
		show_other_tools
	fi
	is_corosync || fact old-file-back
	case $earlier in
	*package*) fact package-may-change ;;
	esac
}

show_clustered() {
	if [ -n "$p_owner$p_group$p_mode" ]; then
		refuse pve-sets-rights
	elif grep -qs '"quorate": *0' /etc/pve/.members; then
		refuse pve-read-only
	elif is_corosync; then
		show_corosync
	else
		fact cluster-file
	fi
}

do_show() {
	if ! is_root && [ ! -w "$parent" ]; then
		need_root
	fi
	if is_clustered; then
		show_clustered
	fi
	# Compare the content too: a public decoy may have taken the place of a private file.
	if is_open_to_all && as_anybody cat "$object" 2>/dev/null | is_described; then
		echo public
	fi
	show_secrets
	if [ "$verb" = set ]; then
		fact only-these-lines
		if may_read "$object" && [ -f "$object" ] && [ "${name%.env*}" != "$name" ]; then
			hold
			head -c 1048576 "$held" | sed -n 's/^\(export \)\{0,1\}\([A-Z][A-Z0-9_]\{0,63\}\)=[^=].*/\2/p' | xargs | facts variables names
		fi
	fi
	if [ -n "$p_copy" ]; then
		check_copy
		fact old-content time="$(stat -c %Y "$var/copies/$p_copy")"
	fi
	if was unread; then
		if [ "$verb" = set ]; then
			fact unread-changed path="$object"
		else
			fact unread-replaced path="$object"
		fi
		fact as-found
	elif was absent && [ "$verb" = remove ]; then
		show_missing_file
	elif was absent; then
		show_new_file
	else
		show_existing_file
	fi
	if [ "$verb" = remove ] && all_conffiles | grep -qxF "$object"; then
		fact conffile
	fi
	if sets_host_name; then
		fact host-name
	fi
	show_validator
	show_lockout
}

# Save the old file. A package step may have installed it since the states were compared. Secrets
# come only from the file that was compared.
do_save() {
	try_validator_before
	if sets_host_name; then
		uname -n >"$dir/hostname"
	fi
	describe_as_root >"$dir/was"
	if [ -e "$dir/fill" ]; then
		earlier=
	fi
	case "$earlier" in
	*package*) ;;
	*)
		if ! was unread && [ "$(cat "$dir/was")" != "$(printf '%s\n' "$state" | grep -vx hidden)" ]; then
			refuse just-changed
		fi
		;;
	esac
	if grep -qx absent "$dir/was"; then
		return 0
	fi
	enter
	check_held
	closed_dirs >"$dir/closed"
	identity >"$dir/identity"
	cat "$held" >"$dir/old"
	# The copy must match the description, or a rollback could give a content the wrong owner or mode.
	[ "$(keyed_sum <"$dir/old")" = "$(saved content)" ] || refuse too-large-or-changing
	cp -aL --attributes-only "$held" "$dir/old" 2>/dev/null || true
	[ "$(stat -Lc '%u:%g %04a' "$held")" = "$(saved owner) $(saved mode)" ] || refuse being-changed
	remember "$dir/old"
}

make_content() {
	if [ -n "$p_copy" ]; then
		check_copy
		if [ -e "$dir/data" ]; then
			check_shown "$var/copies/$p_copy"
		fi
		cat "$var/copies/$p_copy"
	elif [ -e "$dir/fill" ]; then
		fill
	else
		cat "$dir/data"
	fi >"$dir/new"
	if [ -e "$dir/changed" ]; then
		check_folded
	fi
	insert_secrets
	if [ "$verb" = set ]; then
		set_variables
	fi
}

wanted_mode() {
	local mode
	mode=${p_mode:-$(saved mode)}
	echo "${mode:-$new_mode}"
}

put_new() {
	local owner
	owner=$(saved owner)
	owner=${owner:-$new_owner:0}
	put "$dir/new" "${p_owner:-${owner%:*}}:${p_group:-${owner#*:}}" "$(wanted_mode)"
}

remove_file() {
	enter
	rm -f "$name"
	sync . || is_clustered
}

# True for a removal that has found no file. A file that appears later is somebody else's.
has_nothing_to_remove() {
	[ "$verb" = remove ] && grep -qx absent "$dir/was"
}

do_apply() {
	local content access
	if [ "$verb" = remove ]; then
		if ! has_nothing_to_remove; then
			remove_file
		fi
		echo "result absent"
		return
	fi
	# A new content must not inherit the right to run as another account.
	case $(wanted_mode) in
	0*) ;;
	*) refuse special-bits ;;
	esac
	make_content
	if is_corosync; then
		check_corosync
	fi
	content=$(name_content <"$dir/new")
	# Mark content with a named secret as sealed before writing it, so that the server can never
	# read it.
	if [ -n "$p_secrets" ] || { [ "$verb" = set ] && [ -e "$dir/old" ] && is_sealed "$(name_content <"$dir/old")"; }; then
		true >"$var/sealed/$content"
	fi
	sync "$dir/new" "$var/sealed"
	put_new
	if sets_host_name; then
		hostname -F "$dir/new"
	fi
	remember "$dir/new"
	if [ -e "$var/copies/$content" ]; then
		release_old_copy
	fi
	if ! grep -qsxF "$object" "$var/written"; then
		echo "$object" >>"$var/written"
	fi
	access=closed
	if may_read "$object"; then
		access=readable
	fi
	if is_open_to_all; then
		access=public
	fi
	echo "result $(stat -c 'file %a %u %g' "$object") $content $access"
}

# A later compose step has replaced the file's directory with older data.
do_repeat() {
	if [ "$verb" = set ] && ! describe_as_root |
		grep -qxF -e absent -e "content $(saved content)" -e "content $(keyed_sum <"$dir/new")"; then
		refuse other-settings
	fi
	if [ "$verb" != remove ]; then
		put_new
	elif [ -d "$parent" ] && [ ! -d "$object" ]; then
		remove_file
	fi
}

# The firewall of Proxmox reads its files every ten seconds. A login before that would prove nothing.
do_healthy() {
	local now
	case $object in
	/etc/pve/*.fw) sleep 15 ;;
	/etc/pve/corosync.conf) await_corosync ;;
	esac
	now=$(describe_as_root)
	if [ "$verb" = remove ]; then
		[ "$now" = absent ] || refuse still-there
		return
	fi
	case $now in
	*"content $(keyed_sum <"$dir/new")"*) ;;
	*) refuse differs ;;
	esac
	case $now in
	*ACL*) ;;
	*)
		[ -z "$(saved ACL)" ] || refuse acl-lost
		;;
	esac
}

do_validate() {
	run_validator
}

# Restore the old file. If somebody has changed the file since the step, keep a copy of that
# version.
do_undo() {
	local now
	if sets_host_name && [ "$(uname -n)" != "$(cat "$dir/hostname")" ]; then
		hostname -F "$dir/hostname"
	fi
	if has_nothing_to_remove || { [ ! -d "$parent" ] && grep -qx absent "$dir/was"; }; then
		return 0
	fi
	enter
	remove_stage
	now=$(describe_as_root)
	if [ "$now" = "$(cat "$dir/was")" ]; then
		return 0
	fi
	if exists; then
		hold
		if ! cmp -s "$held" "$dir/new"; then
			# The file's owner must not be able to fill root's disk with the copy.
			[ "$(stat -Lc %s "$held")" -le 67108864 ] || refuse grown-too-large
			if [ -e "$dir/found" ]; then
				mv "$dir/found" "$dir/found.$$"
			fi
			head -c 67108864 "$held" >"$dir/found"
			fact changed-again dir="$dir"
		fi
	fi
	if grep -qx absent "$dir/was"; then
		rm -f "$name"
		fact new-file-removed
	elif is_corosync; then
		undo_corosync
	else
		put "$dir/old" "$(saved owner)" "$(saved mode)"
		fact file-restored
	fi
}
