#!/bin/sh
# Defines as_root, through which scripts call sudo on a host (wrapper.h). wrapper.c sets:
#   s_mode        none, lines or all: what enrolment allowed the login
#   s_host        the host's name, for messages
#   s_stamp_file   the stamp, and s_refused, the start of the paths that note refusals (install.h)
#   s_refusals    what sudo says when no rule covers a command, separated by "|"
#   s_not_called  the start of the message if sudo is not called
# All names begin with s_, because this becomes part of other scripts.
# shellcheck disable=SC2154,SC2086 # s_wrap is split into words
s_nl='
'
s_seen='' s_stamp='' s_me=$(id -un)
s_note=$s_refused$s_me
# A login that was never enrolled, as with a handwritten `sudo: all`, notes a refusal in its home folder.
[ -e "$s_note" ] || s_note=${HOME:-/nonexistent}/.opsdeck-sudo-refused

s_no() {
	echo "$s_not_called$1: run \`opsdeck host enrol $s_host\`" >&2
	return 1
}

# s_is_refusal LINE
s_is_refusal() (
	IFS='|'
	for s_f in $s_refusals; do
		case $1 in *"$s_f"*) exit 0 ;; esac
	done
	exit 1
)

# as_root RULE-ID FINISH WRAPPER PROGRAM [ARGUMENT...]
as_root() {
	s_id=$1 s_finish=$2 s_wrap=$3
	shift 3
	[ "$s_me" != root ] || { $s_wrap "$@"; return; }
	[ "$s_mode" != none ] || { s_no 'enrolled without sudo'; return; }

	# sudo treats a missing program as a failed attempt too. In a folder that is closed to the
	# login, assume that the program is there.
	s_f=$1
	while [ ! -e "$s_f" ] && [ "$s_f" != "${s_f%/*}" ]; do s_f=${s_f%/*}; done
	if [ "$s_f" != "$1" ] && [ -x "$s_f/" ] && [ ! -h "$1" ]; then
		printf '%s: command not found\n' "$1" >&2
		return 127
	fi

	if [ "$s_mode" = lines ]; then
		[ "${s_stamp:=$(cat "$s_stamp_file" 2>/dev/null)}" ] ||
			{ s_no 'not enrolled, or set up by an older version'; return; }
		# The ID "-" stands for a rule of another sudoers file, and always matches.
		case -$s_nl$s_stamp in
		"$s_id"* | *"$s_nl$s_me:$s_id"*) ;;
		*) s_no 'the installed lines lack this command'; return ;;
		esac
	fi

	for s_f in "$s_note" "$s_refused"*; do [ ! -s "$s_f" ] || s_seen=y; done
	[ "$s_seen$s_finish" != y0 ] || { s_no 'it has refused a command'; return; }

	{ s_err=$($s_wrap sudo -n "$@" 2>&1 >&3 3>&-); s_rc=$?; } 3>&1
	[ -z "$s_err" ] || printf '%s\n' "$s_err" >&2

	# Only the first line counts, and only if it begins like one of sudo's: a tool's errors can
	# quote text that any user of the host has chosen.
	case $s_err in 'sudo: unable to resolve'*) s_err=${s_err#*"$s_nl"} ;; esac
	case $s_rc$s_err in
	1sudo:* | 1sudo-rs:* | '1Sorry, user '* | "1$s_me is not "*)
		if s_is_refusal "${s_err%%"$s_nl"*}"; then
			s_seen=y
			(echo refused >"$s_note") 2>/dev/null
		fi
		;;
	esac
	return $s_rc
}
