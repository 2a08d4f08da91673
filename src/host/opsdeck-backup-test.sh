#!/bin/sh
# shellcheck shell=dash
# embed: verbatim

# opsdeck-backup-test ACCOUNT GIGABYTES MINUTES REPOSITORY ENV-FILE PASSWORD-FILE restic|borg
#
# Print what the tests of a backup repository have found, and start the next test in the background
# if the last one began at least a day ago. The host keeps that time and root's command list has the
# budget, so the server cannot cause more reading by asking more often. The test itself is in
# backup_test.sh. The installed file begins with as_account.sh.
#
# Root only creates two directories for the account, and never looks into them. This program then
# calls itself as the account, with --report and --work.
set -fu
umask 077

day=86400

fail() {
	printf '%s\n' "$1" >&2
	exit 125
}

# make_directory PARENT UID: only root can write to the parent, so the account cannot replace its
# directory with a link.
make_directory() {
	if [ ! -d "$1/$2" ]; then
		install -d -m 755 "$1" && install -d -m 700 -o "$2" "$1/$2" || exit 125
	fi
}

change_account() {
	local account="$1" uid states=/var/lib/opsdeck-backup-test caches=/var/cache/opsdeck-backup-test
	shift
	uid=$(id -u -- "${account%%:*}") || exit 125
	make_directory $states "$uid"
	make_directory $caches "$uid"
	as_account "$account" 20 "$0" --report "$states/$uid" "$caches/$uid" "$@"
}

is_due() {
	local started=''
	if [ -e "$state/started" ]; then
		read -r started <"$state/started"
	fi
	if [ "${started:-0}" -gt $((now + day)) ]; then
		# The clock was set back. Wait for one day, and not until it has caught up.
		echo "$now" >"$state/started"
	fi
	[ "$bytes" -gt 0 ] && [ $((now - ${started:-0})) -ge $day ]
}

# Descriptor 8 holds the lock of this repository's test, and is inherited by the worker.
report() {
	mkdir -p "$state" || exit 125
	command -v flock >/dev/null || fail 'flock is not installed'
	if [ "$bytes" -le 0 ]; then
		rm -f "$state/since"
	elif [ ! -s "$state/since" ]; then
		echo "since: $now" >"$state/since"
	fi

	exec 8>>"$state/lock"
	if ! flock -n 8; then
		echo 'running: yes'
	elif is_due; then
		# The day's budget is spent from here on, however the test ends.
		echo "$now" >"$state/started" || fail "cannot write to $state: is its disk full?"
		setsid "$0" --work "$@" </dev/null >/dev/null 2>"$state/log" &
		echo 'running: yes'
	else
		echo 'running: no'
	fi
	echo "directory: $state"
	cat "$state/since" "$state/result" 2>/dev/null
	exit 0
}

# work REPOSITORY ENV-FILE PASSWORD-FILE PROGRAM
work() {
	# The tests of one account take turns, and give way to everything else on the host.
	exec 9>>"$cache/lock"
	flock 9 || exit
	echo 1000 >/proc/self/oom_score_adj
	ionice -c 2 -n 7 -p $$

	echo 'Signature: 8a477f597d28d172789f06886806bc55' >"$cache/CACHEDIR.TAG"
	rm -rf "$cache/tmp"
	mkdir "$cache/tmp" || exit
	TMPDIR=$cache/tmp timeout -s KILL "$seconds" nice -n 10 \
		"${0%/*}/opsdeck-backup" "$@" test "$state" "$bytes" "$seconds" 8>&- 9>&-
	rm -rf "$cache/tmp"
}

case $#:${1-} in
7:[!-]*) change_account "$@" ;;
9:--report | 9:--work) ;;
*) fail 'usage: opsdeck-backup-test ACCOUNT GIGABYTES MINUTES REPOSITORY ENV-FILE PASSWORD-FILE restic|borg' ;;
esac

mode=$1
shift
state=$1/$8-$(printf %s "$5" | sha256sum | cut -c 1-12) cache=$2 now=$(date +%s)
read -r bytes seconds <<-END
	$(awk -v gb="$3" -v minutes="$4" 'BEGIN { printf "%.0f %.0f", gb * 1e9, minutes * 60 }')
END
if [ "$seconds" -le 0 ]; then
	fail 'backup_test_minutes must be more than 0'
elif [ "$mode" = --report ]; then
	report "$@"
else
	shift 4
	work "$@"
fi
