#!/bin/sh
# shellcheck disable=SC3043 # dash and BusyBox ash have local
# embed: verbatim
# Lets the script of a check keep a costly answer in its account's home. Only the account
# opsdeck-check may read this file, so that no file is left in the home of a person.

# repeat_kept NAME SECONDS KEY: if an answer was kept under this name and key, print it and exit.
# KEY is one line with all that the answer depends on. No answer gets older than SECONDS.
repeat_kept() {
	local uptime line
	IFS=' ' read -r uptime _ </proc/uptime
	kept_file=$HOME/$1 kept_key="$3 $((${uptime%.*} / $2))"
	if [ -f "$kept_file" ]; then
		{ IFS= read -r line && [ "$line" = "$kept_key" ] && exec cat; } <"$kept_file"
	fi
}

# keep ANSWER: keep it under the name and key that repeat_kept was given. The disk may be full.
keep() {
	if ! { printf '%s\n' "$kept_key" "$1" >"$kept_file.$$" && mv -f "$kept_file.$$" "$kept_file"; } 2>/dev/null; then
		rm -f "$kept_file.$$"
	fi
}
