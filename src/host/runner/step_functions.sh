#!/bin/sh
# embed: verbatim
# Functions for step scripts; see opsdeck-step(5).

# how_to_read FILE: print a fact that says how an operator gets this file of the step, which the server must not see.
# The client fetches only the files that src/cli/enrol/read_saved.sh names.
how_to_read() {
	local name="${dir#/var/lib/opsdeck-host/jobs/P-}"
	if [ "$name" = "$dir" ]; then
		fact read-on-host dir="$dir" file="$1"
	else
		fact fetch-output number="${name%%-*}"
	fi
}

# facts CODE NAME: report a fact for each line of standard input that is not empty, as the value of NAME.
facts() {
	local value
	while IFS= read -r value; do
		[ -z "$value" ] || fact "$1" "$2=$value"
	done
}

# was LINE: true if the step's `state` phase printed this line before the job.
was() {
	case $newline$state$newline in
	*"$newline$1$newline"*) ;;
	*) return 1 ;;
	esac
}

# old KEY: print the values that the step's `state` phase printed for KEY before the job.
old() {
	printf '%s\n' "$state" | sed -n "s/^$1 //p"
}

# note_step KIND VERB OBJECT [PARAM...]: add the step to $earlier and $new_directories, for the steps after it.
note_step() {
	earlier="$earlier $1"
	case "$1 $2 $* " in
	'path directory '*' new=yes '*) new_directories="${new_directories-} $3" ;;
	esac
}

# is_in_new_directory PATH: true if an earlier step makes a directory above it, and fails if that exists.
is_in_new_directory() {
	local made
	for made in $new_directories; do
		[ "${1#"$made"/}" = "$1" ] || return 0
	done
	return 1
}

# not_in FILE: print the lines of standard input that the file lacks, and fail if there are none. The grep of BusyBox takes
# an empty list of patterns for one that matches everything.
not_in() {
	if [ -e "$1" ] && [ ! -s "$1" ]; then grep ''; else grep -vxFf "$1"; fi
}

# Set $host_key. Its file has one line, which may lack the line break.
read_host_key() {
	if [ -z "$host_key" ]; then
		IFS= read -r host_key <"$var/key" || [ -n "$host_key" ]
	fi
}

# Print a keyed hash of standard input. Without the host's key, it cannot confirm a guess of the
# input.
keyed_sum() {
	read_host_key
	printf '%s\n%s\n%.64s\n' "$host_key" "$object" "$(sha256sum)" | sum
}

# name_digest SHA256: set $id to the content ID, a short keyed hash of the path $object and this
# digest.
name_digest() {
	read_host_key
	id=$(printf '%s\n' "$host_key" "$object" "$1" | sha256sum)
	id=${id%"${id#????????????????}"}
}

# Print the content ID (see name_digest) of standard input.
name_content() (
	name_digest "$(sum)"
	echo "$id"
)

# is_sealed ID: true if the file content with this ID has a named secret, and so must stay on the
# host.
is_sealed() {
	[ -e "$var/sealed/$1" ]
}

# keep_copy ID [limited]: store standard input, since the copy in git lacks its secrets.
# With "limited", as for the read key, do nothing once the copies exceed their quota.
keep_copy() (
	umask 077
	cancel_expiry "copy.$1"
	if [ -e "$var/copies/$1" ]; then
		exit 0
	fi
	if [ -n "${2-}" ]; then
		used=$(du -sk "$var/copies")
		if ! [ "${used%%[!0-9]*}" -lt $copies_max_kib ]; then
			exit 0
		fi
	fi
	# Write to a temporary name, so that an incomplete copy is never found under the content ID.
	copy=$var/copies/new.$$
	if ! cat >"$copy" || ! mv "$copy" "$var/copies/$1"; then
		rm -f "$copy"
	fi
)

# expire_if kept|undone copy.ID|image.ID: record that this copy of a file, or this image, is no longer
# needed if the job ends in that way. See expire_replaced. A full disk must not fail the step.
expire_if() {
	local job="${dir%/*}"
	if mkdir -p "$var/replaced"; then
		echo "${job##*/} $1" >"$var/replaced/$2" || true
	fi
}

# had_permit DIRECTORY: true if an operator has permitted that job.
had_permit() {
	grep -qs '^received with the permit' "$1/log"
}

# release_copy ID: let the copy expire if the job is kept. Git may refer to it, and even a file that
# everybody can read may have a secret, so the word of the apply key is not enough.
release_copy() {
	if had_permit "${dir%/*}"; then
		expire_if kept "copy.$1"
	fi
}

# cancel_expiry copy.ID|image.ID: it is needed again.
cancel_expiry() {
	if [ -e "$var/replaced/$1" ]; then
		rm -f "$var/replaced/$1"
	fi
}

# From now on, a failure leaves the job as it is, until the server asks to keep or undo it.
hold_on_failure() {
	true >"${dir%/*}/hold"
}

is_root() {
	[ "$(id -u)" = 0 ]
}

need_root() {
	is_root || refuse needs-root type="$kind"
}

# as_nobody COMMAND...: run it with the rights that every account has. The id 65533 is unused,
# whereas some files belong to the account "nobody".
as_nobody() {
	(drop_root anybody 65533:65533 -- "$@")
}

# Print the paths of all files that dpkg or ucf manages as the configuration of a package.
all_conffiles() {
	(
		set +f
		cat /var/lib/dpkg/info/*.conffiles || exit
		sed 's/^[^ ]* *//' /var/lib/ucf/hashfile
	) 2>/dev/null || return 0
}

# find_risk TYPE SUBJECT: set $risk and $lockout from the first row of risks.txt that matches. A job
# has its own copy of that table, beside its step scripts.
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

# was_stopped UNIT: true if systemd was last told to stop it, so that it has neither finished nor crashed.
# A start that a condition has prevented does not count.
was_stopped() {
	journalctl -qrb -n 20 -o json --output-fields=JOB_TYPE,MESSAGE _PID=1 "UNIT=$1" JOB_TYPE=start JOB_TYPE=stop 2>/dev/null |
		grep -vm 1 ConditionPathExists | grep -q '"JOB_TYPE":"stop"'
}

# stays_stopped UNIT: true if somebody has stopped it between the job and its rollback, and it is still down.
stays_stopped() {
	grep -qsxF -- "$1" "$dir/../stopped" && ! systemctl -q is-active -- "$1"
}

# names_access NAME: true if a unit, package or program of this name decides who can log in.
names_access() {
	find_risk name "$1"
	[ "$lockout" != - ]
}

# show_access: for `show`, say that the step can lock people out.
show_access() {
	echo access
	if [ ! -d /run/systemd/system ] || ! systemctl -q is-enabled opsdeck-boot.service 2>/dev/null; then
		fact no-boot-timer
	fi
}

# show_needs reload|restart UNIT...: for `show`, say that the step takes effect only when the first
# of these units that is in use is reloaded or restarted. Without systemd, a command step must do
# that.
show_needs() {
	local how="$1" unit verbs
	show_access
	if [ ! -d /run/systemd/system ]; then
		echo needs
		return
	fi
	shift
	for unit; do
		if [ "$(systemctl is-active -- "$unit")" = active ]; then
			verbs=restart,disable
			if [ "$how $(systemctl show --value -p CanReload -- "$unit")" = 'reload yes' ]; then
				verbs=reload,$verbs
			fi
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
