#!/bin/sh
# embed: verbatim
# opsdeck-host, the runner: makes opsdeck's changes on this host, and undoes them if they fail.
# `opsdeck host enrol` installs it. Nothing runs between two changes. See opsdeck-runner(7).
#
#   opsdeck-host look                      say what some steps would change, list the watched files,
#                                          or answer an agent
#   opsdeck-host apply                     start, follow, keep or undo a job, or run a script
#                                          without rights
#   opsdeck-host permit HASH SECONDS HOST  let the job with this SHA-256 leave the boundary, once
#   opsdeck-host boot                      after a boot, start the timers of unconfirmed jobs again
#
# The gate runs the first two for the server's keys. They read a request from standard input, and
# trust nothing in it. The runner starts itself as `work`, `timer`, `phase` and `inspect`, which no
# key can do. With -C FOLDER, it keeps all its files there.
#
# Lists of words are split at blanks on purpose, and boundary lines are patterns. Kinds, which are
# read at run time, call some functions and set some variables.
# shellcheck disable=SC2046,SC2086,SC2254,SC2154,SC2034,SC2317,SC1090,SC1091,SC3043
set -fu
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin
LC_ALL=C
export PATH LC_ALL
umask 077
cd / || exit

version=1
request_max_bytes=4000000
jobs_max_kib=262144
copies_max_kib=65536
reserve_kib=4096
permit_max_seconds=43200
undo_minutes=1440
data_days=30
boot_seconds=120
timers_max=32
inspect_seconds=40
grace_seconds=10

lib=/usr/local/lib/opsdeck
var=/var/lib/opsdeck-host
folder='' host_key='' has_userspec=''
if [ "${1-}" = -C ]; then
	folder=$2
	lib=$folder
	var=$folder/var
	shift 2
fi
self=$lib/opsdeck-host

# ---- helpers

refuse() {
	printf 'refused: %s\n' "$*" >&2
	exit 3
}

sum() {
	sha256sum | cut -c 1-64
}

# Print standard input as one line of base64.
encode() {
	base64 | tr -d '\n'
	echo
}

is_number() {
	case $1 in
	'' | 0?* | *[!0-9]* | ????????*) return 1 ;;
	esac
}

# Set $now to the time since the boot, in hundredths of a second.
read_clock() {
	read -r now _ </proc/uptime
	now=$((${now%.*} * 100 + 1${now#*.} - 100))
}

nap() {
	sleep "$1" 2>/dev/null || sleep 1
}

# ---- the boundary

# listed WORD TEXT: true if the boundary has a line "WORD PATTERN" that matches, 1 if not.
listed() {
	while read -r word pattern _ || [ -n "$word" ]; do
		[ "$word" = "$1" ] || continue
		case $2 in
		$pattern) return 0 ;;
		esac
		# To bar a directory is to bar everything in it.
		case $1:$2/ in
		never:${pattern%/}/*) return 0 ;;
		esac
	done <"$lib/boundary" || return 2
	return 1
}

# is_barred OBJECT: true if no line can give access to it.
is_barred() {
	case $1 in
	"$var"/* | /etc/opsdeck/* | /var/lib/opsdeck/*) return 0 ;;
	esac
	listed never "$1"
	[ $? != 1 ]
}

may_read() {
	! is_barred "$1" && listed read "$1"
}

# among PATTERNS WORD...: true if each word matches one of the patterns.
among() {
	patterns=$1
	shift
	for given; do
		for pattern in $patterns; do
			case $given in
			$pattern) continue 2 ;;
			esac
		done
		return 1
	done
}

# Set $split to these params, with NAME=ITEM for each item of a list. Otherwise a * would match the commas.
split_params() {
	split=
	for each_param; do
		IFS=,
		for value_item in ${each_param#*=}; do
			split="$split ${each_param%%=*}=$value_item"
		done
		unset IFS
	done
}

# has_line KIND VERB OBJECT 'PARAM...': true if one `may` line covers all of it.
has_line() {
	split_params $4
	given_params=$split
	while read -r word its_kind its_verb its_object its_params || [ -n "$word" ]; do
		[ "$word $its_kind" = "may $1" ] || continue
		among "$its_verb" "$2" || continue
		among "$its_object" "$3" || continue
		split_params $its_params
		among "$split" $given_params && return 0
	done <"$lib/boundary"
	return 1
}

# is_inside KIND VERB OBJECT [PARAM...]: true if the step needs no permit. An object that is not a
# path can be a list with commas, and then each item needs a line. The caller may be able to make
# other programs fail, so this starts none.
is_inside() (
	kind=$1 verb=$2 items=$3
	shift 3
	params=$*
	[ "$kind" != command ] || exit 1
	case $items in
	"$lib"/* | /etc/sudoers.d/zz-opsdeck | ,* | *, | *,,*) exit 1 ;;
	/*) set -- "$items" ;;
	*)
		IFS=,
		set -- $items
		unset IFS
		;;
	esac
	for item; do
		! is_barred "$item" || exit 1
		has_line "$kind" "$verb" "$item" "$params" || exit 1
	done
)

# ---- steps: KIND VERB OBJECT [NAME=VALUE...]

# Refuse a step unless its kind is installed, and each word has the type that the kind gives it.
check_step() (
	[ $# -ge 3 ] || refuse "a step needs a kind, a verb and an object"
	for word; do
		case /$word/ in
		/-* | *[!!-~]* | *\\* | */../* | */./* | /?*//* | ///*) refuse "a step has an invalid word" ;;
		esac
	done
	case $1 in
	*[!a-z]*) refuse "a step has an invalid kind" ;;
	esac
	[ -f "$lib/steps/$1" ] || refuse "the kind $1 is not installed: enrol this host again"
	kind=$1 verb=$2 object=$3
	shift 3
	. "$lib/steps/$kind"
	set -- "verb $verb" "object $object" "$@"
	[ "$(printf '%s\n' "$@" | grep -Ecx -- "$types")" = $# ] ||
		refuse "the kind $kind does not take $(printf '%s\n' "$@" | grep -Evx -- "$types")"
)

# session_pids ID: print the processes of that session. Leave out zombies, which may never be reaped.
session_pids() (
	set +f
	grep -ls ") [^Z] [0-9]* [0-9]* $1 [^)]*\$" /proc/[0-9]*/stat | cut -d / -f 3
)

# await_session ID SIGNAL: send the signal, or 0 for none, until the session is empty. Give up after
# the grace period: a process that hangs in the kernel must not delay the end of a lock-out.
await_session() (
	read_clock
	end=$((now + grace_seconds * 100))
	while pids=$(session_pids "$1") && [ -n "$pids" ] && [ "$now" -lt $end ]; do
		kill "-$2" $pids 2>/dev/null
		nap 0.1
		read_clock
	done
)

# run_limited SECONDS COMMAND...: timeout(1) waits only for its own child. End the other processes
# too, or they could overwrite what the rollback restores.
run_limited() (
	setsid timeout -k $grace_seconds "$@" &
	session=$!
	wait $session 2>/dev/null
	status=$?
	case $status in
	# GNU timeout has sent TERM to the process group. A second one could interrupt a cleanup.
	124) ;;
	# BusyBox has signalled only one process.
	137 | 143) kill -TERM $(session_pids $session) 2>/dev/null ;;
	*) exit $status ;;
	esac
	await_session $session 0
	await_session $session KILL
	exit $status
)

# run_phase PHASE SECONDS: run it for the step $words, of the kind in $kinds, which may keep files
# in $dir. It needs a process of its own, since a shell ignores `set -e` below `if` and `||`.
# 0 seconds mean no limit and no signal: dpkg, for example, must never be killed halfway.
run_phase() {
	limit=
	[ "$2" = 0 ] || limit="run_limited $2"
	$limit env -i HOME="${HOME:-/}" kinds="$kinds" dir="$dir" state="$state" earlier="$earlier" \
		PATH="$PATH" /bin/sh "$self" ${folder:+-C "$folder"} phase "$1" $words </dev/null
}

# phase PHASE KIND VERB OBJECT [NAME=VALUE...]
phase() {
	phase=$1 kind=$2 verb=$3 object=$4
	shift 4
	. "$kinds/$kind"
	for param; do
		eval "p_${param%%=*}=\${param#*=}"
	done
	umask 022
	set -e
	do_shared
	"do_$phase"
}

# ---- what kinds can use

# was LINE: true if the state had this line before the job.
was() {
	printf '%s\n' "$state" | grep -qxF -- "$1"
}

# old KEY: print the rest of each line of that state that begins with the key.
old() {
	printf '%s\n' "$state" | sed -n "s/^$1 //p"
}

# Print a hash of standard input that is of no use to somebody who guesses the input.
keyed_sum() {
	key=$(cat "$var/key")
	printf '%s\n' "$key" "$object" "$(sum)" | sum
}

# name_digest SHA256: set $id to the start of that keyed hash. A content of the file $object is
# known by it.
name_digest() {
	id=$(printf '%s\n' "${host_key:-$(cat "$var/key")}" "$object" "$1" | sha256sum)
	id=${id%"${id#????????????????}"}
}

# Print the id of standard input.
name_content() (
	name_digest "$(sum)"
	echo "$id"
)

# is_sealed ID: true if that content has a named secret. It never leaves the host.
is_sealed() {
	[ -e "$var/sealed/$1" ]
}

# keep_copy ID [limited]: keep standard input for good, since git cannot give back what is secret
# in it. The read key's copies are limited.
keep_copy() (
	umask 077
	[ ! -e "$var/copies/$1" ] || exit 0
	if [ -n "${2-}" ]; then
		used=$(du -sk "$var/copies")
		[ "${used%%[!0-9]*}" -lt $copies_max_kib ] || exit 0
	fi
	copy=$var/copies/new.$$
	{ cat >"$copy" && mv "$copy" "$var/copies/$1"; } || rm -f "$copy"
)

is_root() {
	[ "$(id -u)" = 0 ]
}

# Whoever may write in a folder of a path can put a link there at any moment, and a shell has no
# O_NOFOLLOW. But Linux follows at most 40 links in a path, and $no_links/root or $no_links/cwd uses
# them all up. A lookup that the kernel starts again counts its links twice; after /proc/sys, a
# mount elsewhere no longer causes that.
two=/root/proc/self
six=$two$two$two
no_links=/proc/sys/kernel/../../self$six$six$six$six$six$six$two

check_link_limit() {
	[ ! -e "$no_links/root/proc/self" ] || refuse "this kernel follows more than 40 links in a path"
}

# enter_folder PATH: change to it, or fail if that takes a link.
enter_folder() {
	check_link_limit
	case $1 in
	/*) cd -P "$no_links/root$1" ;;
	*) cd -P "$no_links/cwd/$1" ;;
	esac 2>/dev/null
}

# open_file PATH: in the same way, open an absolute path as descriptor 3.
open_file() {
	check_link_limit
	{ command exec 3<"$no_links/root$1"; } 2>/dev/null
}

need_root() {
	is_root || refuse "a $kind step needs root, which this server lacks: see \`opsdeck setup\`"
}

# as_nobody COMMAND...: run it with the rights that every account has. The id 65533 is unused,
# whereas some files belong to the account "nobody".
as_nobody() {
	if [ -n "$has_userspec" ] || chroot --version >/dev/null 2>&1; then
		chroot --userspec=65533:65533 --groups=65533 / "$@"
	elif command -v su >/dev/null; then
		su -s /bin/sh -c 'exec "$@"' -- nobody sh "$@"
	else
		start-stop-daemon -S -q -p /nonexistent -c 65533:65533 -x /usr/bin/env -- "$@"
	fi
}

# Print the paths of all files that dpkg or ucf manages as the configuration of a package.
all_conffiles() {
	(set +f && cat /var/lib/dpkg/info/*.conffiles && sed 's/^[^ ]* *//' /var/lib/ucf/hashfile) 2>/dev/null || true
}

# find_risk TYPE SUBJECT: set $risk and $lockout from the first row of risks.txt that matches.
# A job has its own copy of that table, beside its kinds.
# shellcheck disable=SC3043 # dash and BusyBox ash have local
find_risk() {
	local type patterns pattern
	while read -r type risk lockout patterns; do
		if [ "$type" = "$1" ]; then
			for pattern in $patterns; do
				case $2 in
				$pattern | $pattern/*) return 0 ;;
				esac
			done
		fi
	done <"${kinds%/*}/risks.txt" || refuse "risks.txt is not installed: enrol this host again"
	risk=- lockout=-
}

# names_access NAME: true if a unit, package or program of this name decides who can log in.
names_access() {
	find_risk name "$1"
	[ "$lockout" != - ]
}

# show_access: for `show`, say that the step can lock people out.
show_access() {
	echo access
	[ -d /run/systemd/system ] && systemctl -q is-enabled opsdeck-boot.service 2>/dev/null ||
		echo "warn nothing rolls it back if the host restarts before the change is confirmed"
}

# show_needs reload|restart UNIT...: for `show`, say that the step takes effect only when the first
# of these units that is in use does that. Without systemd, it takes a command.
show_needs() {
	show_access
	if [ ! -d /run/systemd/system ]; then
		echo needs
		return
	fi
	how=$1
	shift
	for unit; do
		if [ "$(systemctl is-active -- "$unit")" = active ]; then
			verbs=restart,disable
			[ "$how $(systemctl show --value -p CanReload -- "$unit")" != 'reload yes' ] ||
				verbs=reload,$verbs
		elif [ "$(systemctl is-enabled -- "$unit" 2>/dev/null)" = enabled ]; then
			verbs=start,restart,disable
		else
			continue
		fi
		echo needs $verbs $(systemctl show --value -p Names -- "$unit")
		return
	done
	# A package may start its service as soon as it is installed.
	case "$(systemctl show --value -p LoadState -- "$1") $earlier" in
	not-found*package*) echo "needs restart $*" ;;
	*) echo "needs-if-started $how,restart $*" ;;
	esac
}

# ---- look

# show_phase PHASE: print "PHASE BASE64", or exit.
show_phase() {
	printf '%s ' "$1"
	{ failed=$({ { run_phase "$1" 120 3>&- 4>&- || echo yes >&3; } | encode >&4; } 3>&1); } 4>&1
	[ -z "$failed" ] || exit 3
}

# Standard input has a step on each line.
look() {
	kinds=$lib/steps dir=/nonexistent earlier='' count=0
	echo "boundary $(sum <"$lib/boundary")"
	while read -r words; do
		count=$((count + 1))
		[ $count -le 64 ] || refuse "too many steps"
		echo step
		check_step $words || exit
		set -- $words
		echo "kind $(sum <"$kinds/$1")"
		state=
		state=$(run_phase state 120) || exit 3
		printf 'state %s\n' "$(printf %s "$state" | encode)"
		show_phase show
		[ "$1" != file ] || show_phase content
		earlier="$earlier $1"
	done
}

# ---- watch

# With -C, the runner has only the rights of the server's own account anyway.
as_anybody() {
	[ -n "$folder" ] || set -- as_nobody "$@"
	"$@"
}

may_hash() {
	case $written in
	*" $1 "*) return 0 ;;
	esac
	may_read "$1" || listed hash "$1" || has_line file write "$1" ''
}

watch() {
	written=" $(tr '\n' ' ' 2>/dev/null <"$var/written") "
	. "$lib/watch.sh"
	host_key=$(cat "$var/key")
	! chroot --version >/dev/null 2>&1 || has_userspec=yes
	if [ "$(free_kib)" -gt $copies_max_kib ]; then
		list_watched
	else
		grep -vx keep | list_watched
	fi
}

# ---- programs, and the state of the system

# Standard input has the path of a program. See program.sh.
program() {
	local path
	IFS= read -r path
	case $path in
	/*) ;;
	*) refuse "invalid path" ;;
	esac
	if is_barred "$path" || is_barred "$(as_anybody readlink -f "$path")"; then
		refuse "the boundary bars it"
	fi
	as_anybody timeout -s KILL $inspect_seconds /bin/sh "$lib/program.sh" "$path" </dev/null ||
		refuse "it is not a plain file"
}

# start_time PID: print it in hundredths of a second. A container's /proc/uptime may be its host's.
start_time() {
	set -- $(cat "/proc/$1/stat" 2>/dev/null)
	echo "${22:-0}"
}

# Print systemd's state, whether the host will shut down within ten minutes, and the age of
# process 1 in seconds.
system() {
	local file=/run/systemd/shutdown/scheduled at
	echo "system-state=$(systemctl is-system-running 2>/dev/null)"
	at=$(sed -n 's/^USEC=\([0-9]*\)[0-9]\{6\}$/\1/p' $file 2>/dev/null)
	if [ -n "$at" ] && [ $((at - $(date +%s))) -le 600 ] && ! grep -q ^MODE=dry- $file; then
		echo shutdown=scheduled
	fi
	# A reboot step leaves this file. An older one is from a reboot that somebody has stopped.
	if [ -n "$(find /run/opsdeck-reboot -mmin -10 2>/dev/null)" ]; then
		echo shutdown=scheduled
	fi
	echo "system-age=$((($(start_time self) - $(start_time 1)) / 100))"
}

# ---- a job's folder
#
#   log       what has happened, one event on each line
#   verdict   a link to "keep" or "undo". Only the first who makes it decides.
#   confirm   "SECONDS BOOTS", if the job has a timer. Until that ends, $var/waiting has its name.
#   halted    exists if a rollback step has failed
#   worker.N  a link that names a process. Workers run one at a time, in this order.
#   N/        a step: its words, time limit, bound state and text, data, output, and what its kind saved

select_job() {
	case $1 in
	'' | -* | *[!A-Za-z0-9-]*) refuse "invalid job name" ;;
	esac
	[ ${#1} -le 64 ] || refuse "invalid job name"
	id=$1
	job=$var/jobs/$1
}

note() {
	echo "$*" >>"$job/log"
}

last_event() {
	tail -n 1 "$job/log"
}

waiting_jobs() {
	find "$var/waiting" -type f | sed 's|.*/||'
}

free_kib() {
	set -- $(df -Pk "$var" | tail -n 1)
	echo "$4"
}

# A full disk must not block its own repair, nor a rollback.
use_reserve() {
	[ "$(free_kib)" -ge $reserve_kib ] || rm -f "$var/reserve"
}

# A key must not use a job whenever it likes, by an undo or by a timer that it keeps renewing. It can
# stop the process that it has called, so the detached ones look again.
is_recent() {
	[ -n "$(find "$job/steps" -mmin -$undo_minutes 2>/dev/null)" ]
}
check_age() {
	is_recent || refuse "the job is more than a day old; what it replaced is in $job"
}

# decide keep|undo: true if that is the verdict now.
decide() {
	ln -sn "$1" "$job/verdict" 2>/dev/null
	sync "$job"
	[ "$(readlink "$job/verdict")" = "$1" ]
}

# identify PID: set $identity to a text that no other process has, or fail if it has ended.
identify() {
	{ read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
	read -r boot </proc/sys/kernel/random/boot_id
	set -- "$1" ${stat##*) }
	identity=$1:${21}:$boot
	[ "$2" != Z ]
}

# is_busy [N]: true if a worker runs, or one with a number below N.
is_busy() {
	worker=1
	while [ -h "$job/worker.$worker" ] && [ $worker != "${1-}" ]; do
		wanted=$(readlink "$job/worker.$worker")
		identify "${wanted%%:*}" && [ "$identity" = "$wanted" ] && return 0
		worker=$((worker + 1))
	done
	return 1
}

# spawn work|timer: start it so that it outlives the connection, and a restart of sshd or opsdeck.
spawn() {
	set -- /bin/sh "$job/opsdeck-host" ${folder:+-C "$folder"} "$1" "$id"
	if [ -n "$folder" ] || [ ! -d /run/systemd/system ] ||
		! systemd-run -q --collect -p KillMode=process -E HOME=/root "$@"; then
		setsid "$@" &
	fi </dev/null >/dev/null 2>&1
}

# await_worker N: wait until it has taken its turn.
await_worker() {
	read_clock
	end=$((now + 3000))
	until [ -h "$job/worker.$1" ] || [ "$now" -ge $end ]; do
		nap 0.01
		read_clock
	done
}

detach() {
	next=1
	while [ -h "$job/worker.$next" ]; do
		next=$((next + 1))
	done
	[ $next -le 20 ] || refuse "the job was tried too often"
	spawn work
	await_worker $next
}

# ---- the worker

select_step() {
	n=$1
	dir=$job/$n
	read -r words <"$dir/words"
	read -r seconds <"$dir/timeout"
	read -r earlier <"$dir/earlier"
	kind=${words%% *}
	state=$(cat "$dir/before" 2>/dev/null)
	. "$kinds/$kind"
	[ "$interruptible" = yes ] || seconds=0
}

has_phase() {
	case " $phases " in
	*" $1 "*) ;;
	*) return 1 ;;
	esac
}

# event NAME COMMAND...: run it for the selected step, keep its output, and log how it ended.
event() {
	name=$1
	shift
	read_clock
	began=$now
	"$@" >"$dir/$name.out" 2>&1
	status=$?
	read_clock
	if [ $status != 0 ] && [ "$seconds" != 0 ] && [ $((now - began)) -ge $((seconds * 100)) ]; then
		echo "it took more than $seconds seconds" >>"$dir/$name.out"
	fi
	note "$name $n $status $(((now - began) * 10))"
	return $status
}

# optional PHASE
optional() {
	! has_phase "$1" || event "$1" run_phase "$1" "$seconds"
}

has_shown_text() {
	[ -e "$dir/text" ] || return 0
	read -r salt shown <"$dir/text"
	run_phase content 120 >"$dir/reviewed" || return
	[ "$({ printf %s "$salt" && cat "$dir/reviewed"; } | sum)" = "$shown" ]
}

compare() {
	run_phase state 120 >"$dir/before" || return
	[ -e "$dir/state" ] || return 0
	state=$(cat "$dir/before")
	[ "$(printf %s "$state" | sum)" = "$(cat "$dir/state")" ] && has_shown_text && return 0
	echo "it is no longer as the review showed it"
	return 1
}

wait_until_healthy() {
	read_clock
	end=$((now + patience * 100))
	until said=$(run_phase healthy 120 2>&1); do
		read_clock
		if [ "$now" -ge $end ]; then
			printf '%s\n' "${said:-it did not become healthy}"
			return 1
		fi
		sleep 1
	done
}

# What `save` has kept, and the mark "begun", must be on disk before the step changes anything:
# a rollback after a crash has nothing else to go by. A step whose `save` fails has not begun.
apply_step() {
	! has_phase save || run_phase save "$seconds" || return
	: >"$dir/begun" || return
	(set +f && sync "$dir"/* "$dir") || return
	run_phase apply "$seconds" || return
	! has_phase healthy || wait_until_healthy
}

# A rollback step is bound to no state, but its kind may still refuse it.
apply_rollback() {
	state=$(run_phase state 120) && apply_step
}

# validate N...
validate() {
	for pending; do
		select_step "$pending"
		optional validate || return
	done
}

# Steps of one kind that follow each other are validated together, when the last one is done.
forward() {
	for step in $steps; do
		select_step "$step"
		event compare compare || return
	done
	unvalidated='' last_kind=''
	for step in $steps; do
		read -r next_kind _ <"$job/$step/words"
		if [ "$next_kind" != "$last_kind" ]; then
			validate $unvalidated || return
			unvalidated=
		fi
		[ ! -h "$job/verdict" ] || return 1
		[ -z "$stopping" ] || exit
		select_step "$step"
		note "begin $n"
		event apply apply_step || return
		unvalidated="$unvalidated $n" last_kind=$kind
	done
	validate $unvalidated && note applied
}

# True if the selected rollback step may be what ends a lock-out: it repeats its step, and so loads
# a restored file, or one of the two concerns logins or the network.
may_restore_access() (
	if [ -e "$dir/data" ] && cmp -s "$dir/data" "$job/$undoes/data"; then
		exit 0
	fi
	for each in "$dir" "$job/$undoes"; do
		read -r _ _ object _ <"$each/words"
		# These often make or delete a backup, as in `sudo -u postgres pg_dump`.
		case ${object##*/} in
		sudo | doas | ssh | *-save) continue ;;
		esac
		if names_access "${object##*/}"; then
			exit 0
		fi
	done
	exit 1
)

# True if the selected rollback step succeeds. It may not be safe to repeat, so it begins only once.
rollback_once() {
	if [ -e "$dir/begun" ]; then
		grep -q "^rollback $n 0 " "$job/log"
	else
		event rollback apply_rollback
	fi
}

# Run the rollback steps, and set $result to "held" unless all that are due succeed.
run_rollbacks() {
	rm -f "$job/halted"
	# A failure in another job of this change counts too.
	halted=$(set +f && ls "$var/jobs/${id%-*}"-*/halted 2>/dev/null)
	for step in $rollbacks; do
		select_step "$step"
		if ! read -r undoes <"$dir/undoes"; then
			result=held
		elif [ ! -e "$job/$undoes/begun" ]; then
			# Undoing a step that never began does harm, such as loading a stale dump.
			note "skip $step"
		elif [ -n "$halted" ] && [ ! -e "$dir/begun" ] && ! may_restore_access; then
			# After a restore has failed, the next step might delete the only dump.
			note "halt $step"
			result=held
		elif ! rollback_once; then
			result=held halted=yes
			true >"$job/halted"
			sync "$job"
		fi
	done
}

# Undo the steps, the last one first. Only then let them settle, in the written order, so that a
# service restarts after its files are back.
backward() {
	use_reserve
	result=undone begun='' reversed=''
	for step in $steps; do
		[ ! -e "$job/$step/begun" ] || begun="$begun $step" reversed="$step $reversed"
	done
	for step in $reversed; do
		select_step "$step"
		optional undo || result=held
	done
	for step in $begun; do
		select_step "$step"
		optional settle || result=held
	done
	run_rollbacks
	note "end $result"
}

has_run() {
	grep -qx applied "$job/log" || [ -n "$(find "$job" -name begun)" ]
}

# When the host shuts down, finish the present step, which may be the one that asked for that.
work() {
	stopping=
	trap stopping=yes TERM
	self=$job/opsdeck-host
	kinds=$job/kinds
	identify $$
	turn=1
	until ln -sn "$identity" "$job/worker.$turn" 2>/dev/null; do
		[ -h "$job/worker.$turn" ] || exit 1
		turn=$((turn + 1))
	done
	while is_busy $turn; do
		nap 0.1
	done
	# The timer undoes what has run, however long the host was down.
	{ [ -n "${by_timer-}" ] && has_run; } || check_age
	read -r steps <"$job/steps"
	read -r rollbacks <"$job/rollbacks"
	if [ $turn = 1 ] && [ ! -h "$job/verdict" ]; then
		forward || decide undo
	fi
	if [ "$(readlink "$job/verdict")" = undo ] && [ "$(last_event)" != "end undone" ]; then
		backward
	fi
	sync "$job/log"
}

# ---- the timer
#
# It undoes a job that nobody keeps, since the job may have locked everybody out. While the server
# is still verifying, it renews the time. The timer is a process of its own, so that it also
# undoes a job whose worker has died.

arm() {
	true >"$var/waiting/$id" && sync "$var/waiting" && spawn timer
}

# expire WHY: undo the job unless it was kept, and return when that is done.
expire() {
	if [ ! -h "$job/verdict" ]; then
		use_reserve
		decide undo && note "$1"
	fi
	while is_busy; do
		nap 0.1
	done
	if [ "$(readlink "$job/verdict")" = undo ] && ! grep -q '^end ' "$job/log"; then
		by_timer=yes /bin/sh "$job/opsdeck-host" ${folder:+-C "$folder"} work "$id"
	fi
}

# A change can have several jobs here, numbered at the end of their names. Undo the last one first.
expire_all() {
	for number in $(waiting_jobs | sed -n "s/^${id%-*}-//p" | sort -rn); do
		(select_job "${id%-*}-$number" && expire "$1")
	done
	expire "$1"
}

timer() {
	read -r lease boots <"$job/confirm" || exit
	if [ -e "$job/boots" ]; then
		# A service that is still starting could not be reloaded.
		timeout $boot_seconds systemctl is-system-running --wait
		[ "$(wc -l <"$job/boots")" -le "$boots" ] || expire_all rebooted
	fi
	await_worker 1
	end=$((now + lease * 100))
	while [ -e "$job/log" ] && [ ! -h "$job/verdict" ]; do
		read_clock
		if ! is_busy && ! grep -qx applied "$job/log"; then
			expire_all stopped
		elif is_busy || { rm "$job/renewed" 2>/dev/null && is_recent; }; then
			end=$((now + lease * 100))
		elif [ "$now" -ge $end ]; then
			expire_all expired
		fi
		sleep 1
	done
	# An undo may have been cut short by a boot.
	expire expired
	rm -f "$var/waiting/$id"
}

boot() {
	for name in $(waiting_jobs); do
		select_job "$name"
		echo >>"$job/boots"
		sync "$job/boots"
		spawn timer
	done
}

# ---- apply

# Of old jobs keep only the log: a name must never be used twice.
make_room() {
	use_reserve
	if [ ! -e "$var/reserve" ] && [ "$(free_kib)" -gt $((reserve_kib * 4)) ]; then
		head -c $((reserve_kib * 1024)) /dev/urandom >"$var/reserve"
	fi
	find "$var/jobs" -mindepth 2 -maxdepth 2 ! -name log ! -name verdict -mtime +$data_days \
		-exec rm -rf {} +
	find "$var/permits" "$var/new" "$var/waiting" -mindepth 1 -maxdepth 1 -mtime +0 -exec rm -rf {} +
	set -- $(du -sck "$var/jobs" "$var/new" "$var/copies" 2>/dev/null | tail -n 1)
	[ "$1" -lt $jobs_max_kib ] || [ -e "$var/permits/$hash" ] ||
		refuse "$var is too large: remove old jobs or copies from it"
}

# Make the folder $new, in which a job is put together.
begin_job() {
	make_room
	new=$(mktemp -d "$var/new/XXXXXX") || exit
	trap 'rm -rf "$new"' EXIT
}

# Renaming a folder fails if another has the name and is not empty. So one of all attempts wins.
publish_job() {
	sync "$new/log" "$new" || exit
	mv -T "$new" "$job" 2>/dev/null && sync "$var/jobs"
}

# unpack_step WORD...
unpack_step() {
	check_step "$@" || exit
	is_inside "$@" || outside=$*
	n=$((n + 1))
	[ $n -le 128 ] || refuse "too many steps"
	kind=$1
	mkdir "$new/$n" || exit
	printf '%s\n' "$*" >"$new/$n/words" || exit
	echo 30 >"$new/$n/timeout" || exit
	echo "$earlier" >"$new/$n/earlier" || exit
	[ -e "$new/kinds/$kind" ] || cp "$lib/steps/$kind" "$new/kinds" || exit
	earlier="$earlier $kind"
}

unpack_line() {
	case $n:$key in
	0:job | 0:salt) ;;
	0:confirm)
		if ! is_number "${rest% [01]}" || [ "${rest% [01]}" = "$rest" ] || [ "${rest% *}" -gt 3600 ]; then
			refuse "invalid time to confirm"
		fi
		[ "$(waiting_jobs | wc -l)" -lt $timers_max ] || [ -e "$var/permits/$hash" ] ||
			refuse "too many jobs are waiting to be confirmed: try again later"
		echo "$rest" >"$new/confirm" || exit
		;;
	*:step)
		unpack_step $rest
		steps="$steps $n"
		;;
	*:rollback)
		unpack_step $rest
		rollbacks="$rollbacks $n"
		;;
	0:*) refuse "the job has a line that belongs to no step" ;;
	*:kind)
		[ "$rest" = "$(sum <"$new/kinds/$kind")" ] ||
			refuse "the kind $kind has changed since the review"
		;;
	*:timeout)
		if ! is_number "$rest" || [ "$rest" = 0 ] || [ "$rest" -gt 3600 ]; then
			refuse "invalid time limit"
		fi
		echo "$rest" >"$new/$n/timeout" || exit
		;;
	*:undoes)
		# The value becomes part of a path, so it must be the number of a step of this job.
		if ! among "$steps" "$rest"; then
			refuse "a rollback step undoes no step of this job"
		fi
		echo "$rest" >"$new/$n/undoes" || exit
		;;
	*:fill)
		for number in $rest; do
			is_number "$number" || refuse "invalid place of a secret"
		done
		printf '%s %s %s\n' $rest >"$new/$n/fill" || exit
		;;
	*:changed)
		case $rest in
		*[!0-9,/\ ]*) refuse "invalid line numbers" ;;
		esac
		printf '%s\n' "$rest" >"$new/$n/changed" || exit
		;;
	*:state | *:text) printf '%s\n' "$rest" >"$new/$n/$key" || exit ;;
	*:data | *:removed) printf %s "$rest" | base64 -d >"$new/$n/$key" || refuse "invalid data" ;;
	*) refuse "the job has an unknown line" ;;
	esac
}

# start HASH: standard input has the job.
start() {
	case $1 in
	'' | *[!0-9a-f]*) refuse "invalid hash" ;;
	esac
	hash=$1
	[ ! -e "$job" ] || refuse "the job $id was received before"
	begin_job
	cat >"$new/job" || exit
	[ "$(sum <"$new/job")" = "$hash" ] || refuse "the job is incomplete"
	read -r name <"$lib/name"
	[ "$(head -n 1 "$new/job")" = "job $id $name" ] ||
		refuse "this host is enrolled as $name: run \`opsdeck host enrol\`"
	mkdir "$new/kinds" || exit
	n=0 steps='' rollbacks='' earlier='' outside='' who=''
	while read -r key rest || [ -n "$key" ]; do
		unpack_line
	done <"$new/job"
	if [ -n "$outside" ]; then
		{ read -r expires who <"$var/permits/$hash"; } 2>/dev/null ||
			refuse "outside the boundary, and there is no permit: $outside"
		[ "$(date +%s)" -lt "$expires" ] || refuse "the permit has expired"
	fi
	# An earlier version of the server sends rollback steps that belong to no step.
	for step in $rollbacks; do
		if [ ! -e "$new/$step/undoes" ]; then
			refuse "a rollback step does not say which step it undoes: upgrade the server"
		fi
	done
	cp "$self" "$lib/risks.txt" "$new" || exit
	echo "$steps" >"$new/steps" || exit
	touch -r "$new/job" "$new/steps" && rm "$new/job" || exit
	echo "$rollbacks" >"$new/rollbacks" || exit
	echo "received${who:+ with the permit of $who}" >"$new/log" || exit
	(set +f && sync "$new"/* "$new"/*/*) || exit
	publish_job || refuse "the job $id was received before"
	rm -f "$var/permits/$hash"
	[ ! -e "$job/confirm" ] || arm || exit
	detach
}

# A job that was interrupted can be kept as it is. If it was undone, the report says so.
keep() {
	[ -e "$job" ] || refuse "there is no job $id"
	grep -qx applied "$job/log" || ! is_busy || refuse "the job is still running"
	decide keep || return 0
	[ "$(last_event)" = "end kept" ] || note "end kept"
}

# For a job that has not arrived, take its name, so that it never runs.
undo() {
	if [ ! -e "$job" ]; then
		hash=none
		begin_job
		echo "end undone" >"$new/log" || exit
		ln -s undo "$new/verdict" || exit
		publish_job && return
	fi
	[ "$(last_event)" != "end undone" ] || return 0
	check_age
	decide undo || refuse "the job was kept"
	detach
}

# Refuse if a job of the change $id was undone. A login then says nothing about that change.
intact() {
	set +f
	for verdict in "$job"-*/verdict; do
		[ "$(readlink "$verdict")" != undo ] ||
			refuse "it works only because the host has rolled the change back"
	done
}

# report SEEN: wait until the job is at rest, but not for long. Then print the events after the
# first SEEN, each with its output, and whether a worker runs.
report() {
	if [ ! -e "$job" ]; then
		echo unknown
		return
	fi
	read_clock
	soon=$((now + 100)) end=$((now + 1000))
	while is_busy && [ "$now" -lt $end ]; do
		if [ "$now" -lt $soon ]; then
			nap 0.02
		elif [ "$(wc -l <"$job/log")" -gt "$1" ]; then
			break
		else
			nap 0.2
		fi
		read_clock
	done
	activity=idle
	! is_busy || activity=busy
	log=$(cat "$job/log")
	printf '%s\n' "$log" | tail -n +$(($1 + 1)) | while read -r name n rest; do
		echo "event $name${n:+ $n}${rest:+ $rest}"
		[ ! -s "$job/$n/$name.out" ] || echo "output $(head -c 16384 "$job/$n/$name.out" | encode)"
	done
	printf '%s %s\n' $activity "$(printf '%s\n' "$log" | tail -n 1)"
}

# serve look|apply: the first line of the request is VERSION WHAT [JOB SEEN [HASH]].
serve() {
	read -r its_version request name seen hash
	[ "$its_version" = $version ] ||
		refuse "the runner has version $version: run \`opsdeck host enrol\`"
	echo "opsdeck-host $version"
	[ "$request" != hello ] || return 0
	case $1:$request in
	look:look | look:watch | look:program | *:system)
		"$request"
		return
		;;
	apply:exec | apply:ask)
		. "$lib/inspect.sh"
		. "$lib/exec.sh"
		"serve_$request" "$name"
		return
		;;
	look:inspect)
		# Any account can put a pipe in the place of its file, and opening that would wait for ever.
		timeout -s KILL $inspect_seconds /bin/sh "$self" ${folder:+-C "$folder"} "$request" && return
		status=$?
		[ $status != 137 ] || refuse "it took more than $inspect_seconds seconds"
		return $status
		;;
	esac
	select_job "$name"
	is_number "$seen" || refuse "invalid request"
	case "$1 $request" in
	'apply start') start "$hash" ;;
	'apply status') ;;
	'apply intact')
		system
		intact
		return
		;;
	'apply renew')
		check_age
		true >"$job/renewed"
		return
		;;
	'apply keep') keep ;;
	'apply undo') undo ;;
	*) refuse "invalid request" ;;
	esac
	report "$seen"
}

# permit HASH SECONDS HOST
permit() {
	case $1 in
	*[!0-9a-f]*) refuse "invalid hash" ;;
	esac
	[ ${#1} = 64 ] || refuse "invalid hash"
	if ! is_number "$2" || [ "$2" -gt $permit_max_seconds ]; then
		refuse "a permit lasts for at most $permit_max_seconds seconds"
	fi
	read -r name <"$lib/name"
	[ "$3" = "$name" ] || refuse "this host is enrolled as $name, not as $3"
	line="$(($(date +%s) + $2)) ${SUDO_USER:-$(id -un)}"
	{ echo "$line" >"$var/permits/$1"; } 2>/dev/null && return
	rm -f "$var/reserve"
	echo "$line" >"$var/permits/$1"
}

case $#:${1-} in
1:look | 1:apply) head -c $request_max_bytes | serve "$1" ;;
4:permit) permit "$2" "$3" "$4" ;;
1:boot) boot ;;
1:inspect)
	. "$lib/inspect.sh"
	"$1"
	;;
2:work | 2:timer)
	select_job "$2"
	"$1"
	;;
*:phase)
	shift
	phase "$@"
	;;
*) refuse "usage: opsdeck-host look | apply | permit HASH SECONDS HOST" ;;
esac
