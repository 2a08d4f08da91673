#!/bin/sh
# The phases of secret.yml; see opsdeck-step(5). The runner reads this file before each phase,
# with `set -efu`.

store=$var/secrets
value=$store/$object

# Print the value of each line like `NAME=x`, `NAME: "x"` or `- "NAME=x"`.
find_values() {
	local pattern
	# Of the characters that the param may have, only the dot is special to sed.
	pattern=$(printf %s "$p_variable" | sed 's/\./\\./g')
	tr -d '\r' | sed -n -e 's/^[[:blank:]]*\(- *\|export  *\)\{0,1\}//' -e 's/[[:blank:]]*$//' \
		-e "s/^\([\"']\)\($pattern=.*\)\1\$/\2/" -e "/^${pattern}[[:blank:]]*[:=]/!d" -e 's/^[^:=]*[:=][[:blank:]]*//' \
		-e "s/^\([\"']\)\(.*\)\1\$/\2/" -e p
}

# Print the value of the variable $p_variable in the file $p_from.
take() {
	local found
	if [ ! -f "$p_from" ] || is_barred "$p_from"; then
		refuse source-unusable file="$p_from"
	fi
	# A symbolic or hard link could lead to a file that the boundary bars.
	if ! open_file "$p_from" || [ "$(stat -Lc %h /proc/self/fd/3)" != 1 ]; then
		refuse source-behind-link file="$p_from"
	fi
	found=$(head -c 1048576 <&3 | find_values | sort -u)
	[ -n "$found" ] || refuse variable-missing file="$p_from" variable="$p_variable"
	[ "$(printf '%s\n' "$found" | wc -l)" = 1 ] || refuse several-values file="$p_from" variable="$p_variable"
	# These characters mean different things in different formats, so the value might not stay
	# the same.
	case $found in
	*[\\\"\'\$]* | *[[:blank:]]\#* | [\|\>]*) refuse value-not-plain ;;
	esac
	printf %s "$found"
}

# Archive the secret's current value, under a file name that reveals nothing about it.
retire() {
	if [ -e "$value" ]; then
		cp "$value" "$store/.old/$object.$(sum <"$value" | name_content)"
	fi
}

# ---- phases

# The hash is keyed, so it cannot be used to test guesses.
do_state() {
	if [ -e "$value" ]; then
		echo "value $(keyed_sum <"$value")"
	else
		echo absent
	fi
}

do_show() {
	case $verb:${p_from:+from}:${p_variable:+variable} in
	take:from:variable | generate:: | rotate:: | fetch::) ;;
	*) refuse take-params ;;
	esac
	if was absent; then
		[ "$verb" != rotate ] || refuse unknown-secret
		fact new-secret
		fact secret-removed
		echo revert
	elif [ "$verb" = generate ]; then
		fact exists
		echo revert
	else
		fact new-value
		if [ -e "$value.places" ]; then
			facts written-into path <"$value.places"
		fi
		fact value-back
	fi
	if [ "$verb" = fetch ]; then
		fact typed-in
	fi
}

do_save() {
	umask 077
	mkdir -p "$store/.old"
	if [ -e "$value" ]; then
		cp "$value" "$dir/old"
	fi
}

do_apply() {
	umask 077
	if [ "$verb" = generate ] && [ -e "$value" ]; then
		return 0
	fi
	case $verb in
	take) take ;;
	fetch) cat "$dir/data" ;;
	*) head -c 4096 /dev/urandom | tr -dc A-Za-z0-9 | cut -c "1-${p_length:-32}" | tr -d '\n' ;;
	esac >"$dir/new"
	[ -s "$dir/new" ] || refuse empty-value
	retire
	cp "$dir/new" "$value.new"
	sync "$value.new" "$store/.old"
	mv "$value.new" "$value"
}

# Restore the old secret. Archive the new value too, since a program may already use it.
do_undo() {
	[ -e "$dir/new" ] || return 0
	umask 077
	retire
	if [ -e "$dir/old" ]; then
		cp "$dir/old" "$value"
	else
		rm -f "$value"
	fi
	fact state-restored
}
