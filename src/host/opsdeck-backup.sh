#!/bin/sh
# shellcheck shell=dash disable=SC2016,SC2154
# embed: verbatim

# opsdeck-backup REPOSITORY ENV-FILE PASSWORD-FILE restic|borg ARGUMENT...
#
# Open a backup repository as an operator has declared it in fleet.yml. Either file may be "-".
# Passwords stay on the host. The checks start this program through opsdeck-as, so it has only the
# rights of the declared account. The installed file begins with is_trusted.sh.
#
# The argument `sizes` measures the recent backups instead; see backup_sizes.sh. `borg info --json`
# is answered by borg_read.py, because borg itself would first read every archive to build a cache.
# The argument `locate` prints where a repository of ssh or rclone is; see backup_locate.sh.
#
# The exit status is that of restic or borg, or 125 if the declaration cannot be used. It is 75
# if borg was not started because a job is writing to the repository.
set -f

refuse() {
	printf '%s\n' "$1" >&2
	exit 125
}

# require_trusted PATH WHAT: whoever can change the path could run a program with our rights.
require_trusted() {
	if [ "${1#/}" = "$1" ]; then
		refuse "$2 must be a literal, absolute path: enrol the host to declare one"
	elif ! is_trusted "$1"; then
		refuse "$2 is not safe for $(id -un): another account can change $untrusted; fix its owner or mode, or use another path or account"
	fi
}

# require_file PATH WHAT
require_file() {
	require_trusted "$1" "$2"
	if [ ! -f "$1" ] || [ ! -r "$1" ]; then
		refuse "$(id -un) cannot read $1: give that account access, or enrol the host to declare another file"
	fi
}

# Print the assignments at the start of each line as NAME=value, without quotes. Nothing is expanded
# or run: if a shell would have to compute the value, only NAME is printed.
print_assignments='
NR == 1 { is_script = /^#!/ }
{
	gsub(/^[ \t]+|[ \t\r]+$/, "")
	in_unit = sub(/^Environment=/, "")
	has_words = sub(/^export[ \t]+/, "") || in_unit || is_script

	# Translate borgmatic configuration keys to borg variables. It computes a value with ${NAME}, {credential ...} or
	# {CONSTANT}, and YAML one with an alias, a tag or further lines.
	if (/^encryption_pass(phrase|command):/ && (/[$][{]|[{]credential |^[a-z_]*: *[*&!|>{]/ || constants && /[{].*[}]/)) {
		print "BORG_PASSPHRASE"
		next
	}
	sub(/^encryption_passphrase: */, "BORG_PASSPHRASE=")
	sub(/^encryption_passcommand: */, "BORG_PASSCOMMAND=")
	sub(/^ssh_command: */, "BORG_RSH=")
	sub(/^remote_path: */, "BORG_REMOTE_PATH=")

	for (rest = $0; match(rest, in_unit ? "^\"?[A-Z0-9_]+=" : "^[A-Z0-9_]+="); sub(/^[ \t]+/, "", rest)) {
		name = substr(rest, 1, RLENGTH)
		rest = substr(rest, RLENGTH + 1)
		# In a systemd unit, the opening quote can come before the variable name.
		if (sub(/^"/, "", name))
			rest = "\"" rest

		if (match(rest, /^\047[^\047]*\047/) || match(rest, has_words && !in_unit ? "^\"[^\"$`\\\\]*\"" : "^\"[^\"\\\\]*\"")) {
			value = substr(rest, 2, RLENGTH - 2)
		} else if (has_words) {
			match(rest, in_unit ? "^[^ \t]*" : "^[^ \t\"\047$`\\\\;&|<>()]*")
			value = substr(rest, 1, RLENGTH)
		} else {
			# For cron and systemd, the rest of the line is the value.
			sub(/[ \t]+#.*/, "", rest)
			print name rest
			next
		}
		rest = substr(rest, RLENGTH + 1)
		if (rest ~ /^[^ \t;]/) {
			print substr(name, 1, length(name) - 1)
			next
		}
		print name value
	}
}'

# declared_name LOCATION: print what fleet.yml calls a repository: its location without credentials,
# and with _ for each character that a param of root's commands cannot have.
declared_name() {
	printf '%s\n' "$1" | sed -e '/http/s,://.*@,://,' -e 's,://[^/]*:.*@,://,' -e 's/[?].*//' \
		-e '/^rclone:/s/,.*:/:/' -e 's,[^A-Za-z0-9_./:@+-],_,g'
}

# check_readings TEXT NAME: the text begins with a path. Any separator may end that path or be a
# part of it, depending on the program, so test each reading.
check_readings() {
	local path="$1"
	while true; do
		if [ "$path" != /dev/null ]; then
			require_trusted "$path" "$2"
		fi
		case $path in
		*[:=,\ ]*) path=${path%[:=,\ ]*} ;;
		*) return ;;
		esac
	done
}

# check_setting NAME VALUE: a setting can be a command, or name a file that configures one. The job
# may use it under another account, so every path in it must be safe for this one.
check_setting() {
	local word rest="$2 " directory directories=''
	case $1 in
	RESTIC_PASSWORD_FILE)
		require_file "$2" "the password file"
		return
		;;
	BORG_REMOTE_PATH) return ;;
	*PASS | *PASSWORD | *PASSPHRASE | *KEY | *_ID | *SECRET | *TOKEN | *_SAS) return ;;
	esac
	# Refuse quotes and special characters, which could hide a path from the tests below.
	case $2 in
	*[!A-Za-z0-9_./:@%+=,~\ -]* | *..* | *[!\ =]~* | *~[!/]*)
		refuse "$1 in $env_file has quotes or other special characters: use plain words, such as the path of a script"
		;;
	esac
	while [ -n "$rest" ]; do
		word=${rest%%[:=,\ ]*}
		case $word in
		'') ;;
		*%*/* | */*%*) refuse "$1 in $env_file has a path with %, which ssh would expand: write the whole path" ;;
		\~/*) check_readings "$HOME/${rest#*/}" "$1" ;;
		*/*) check_readings "/${rest#*/}" "$1" ;;
		*)
			# /usr/local/bin is the only directory in PATH that packages do not manage.
			if ! is_trusted "/usr/local/bin/$word"; then
				PATH=${PATH%:/usr/local/bin}
			fi
			;;
		esac
		# A program such as `env -C` looks for later words in a directory that it was given.
		for directory in $directories; do
			check_readings "$directory/$word" "$1"
		done
		if [ "${word#*/}" != "$word" ] && [ -d "/${word#*/}" ]; then
			directories="$directories /${word#*/}"
		fi
		rest=${rest#"$word"?}
	done
}

refuse_computed() {
	refuse "$env_file computes $1, but only literal values are read: enrol the host to declare another file"
}

# note_computed NAME: handle a variable whose value is not literal. Refuse if it is a cloud
# credential, since the repository would seem to be missing without it.
note_computed() {
	case $program:${repository%%:*}:$1 in
	restic:*:RESTIC_PASSWORD* | borg:*:BORG_PASS*) computed_password=$1 ;;
	restic:s3:AWS_*KEY* | restic:b2:B2_ACCOUNT_* | restic:azure:AZURE_ACCOUNT_*) refuse_computed "$1" ;;
	esac
}

# Export the settings that it takes to open a repository, and set $password_setting. As in a shell,
# the last assignment counts.
read_env_file() {
	local line name value
	require_file "$env_file" "the env file"
	while IFS= read -r line; do
		name=${line%%=*} value=${line#*=}
		if [ "$name" = "$line" ]; then
			note_computed "$name"
			continue
		fi
		case $value in
		\~/*) value=$HOME/${value#*/} ;;
		esac
		case $program:$name in
		restic:RESTIC_REPOSITORY | borg:BORG_REPO)
			# The env file can add credentials to the declared location, but cannot name
			# another.
			if [ "$(declared_name "$value")" = "$repository" ]; then
				location=$value
			fi
			;;
		restic:RESTIC_PASSWORD | restic:RESTIC_PASSWORD_FILE | restic:RESTIC_PASSWORD_COMMAND | \
			borg:BORG_PASSPHRASE | borg:BORG_PASSCOMMAND)
			# Only one password setting applies. Ignore empty values: many scripts clear
			# the password at their end.
			if [ -n "$value" ]; then
				password_setting=$name=$value
			fi
			;;
		restic:RESTIC_CACERT | restic:RESTIC_KEY_HINT | restic:RESTIC_TLS_CLIENT_CERT | restic:RESTIC_REST_* | \
			restic:AWS_* | restic:AZURE_* | restic:B2_* | restic:GOOGLE_* | restic:OS_* | restic:RCLONE_* | restic:ST_* | \
			borg:BORG_RSH | borg:BORG_REMOTE_PATH | borg:BORG_BASE_DIR | borg:BORG_CONFIG_DIR | \
			borg:BORG_KEYS_DIR | borg:BORG_KEY_FILE)
			if [ -n "$value" ]; then
				check_setting "$name" "$value"
				export "$name=$value"
			fi
			;;
		esac
	done <<-END
		$(head -c 262144 "$env_file" | awk -v constants="$(grep -c ^constants: "$env_file")" "$print_assignments")
	END
}

export_password() {
	export BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=no
	if [ "$password_file" != - ]; then
		require_file "$password_file" "the password file"
		export RESTIC_PASSWORD_FILE="$password_file" BORG_PASSCOMMAND="cat $password_file"
	elif [ -n "$password_setting" ]; then
		check_setting "${password_setting%%=*}" "${password_setting#*=}"
		export "${password_setting?}"
	elif [ -n "$computed_password" ]; then
		refuse_computed "$computed_password"
	elif [ "$program" = restic ] && [ "$env_file" = - ]; then
		refuse 'no password is declared: enrol this host alone, without --yes, to declare a file that has it'
	elif [ "$program" = restic ]; then
		refuse "$env_file has no password: enrol the host to declare the file that has it, such as one that this file sources"
	else
		# The repository may be unencrypted. Without this, borg would try to ask for the passphrase.
		export BORG_PASSCOMMAND=/bin/false BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes
	fi
}

# ssh and rclone run the commands that their options and their files in the home directory name.
check_remote() {
	case $repository in
	-* | *:-* | *@-* | *://-*) refuse 'a host name must not begin with -' ;;
	esac
	case $location in
	rclone:*,*) check_setting RESTIC_REPOSITORY "$location" ;;
	esac
	require_trusted "$HOME/.ssh/config" "the home directory"
	require_trusted "$HOME/.config/rclone/rclone.conf" "the home directory"
}

# Even without a lock, borg writes a new index if it opens a repository in the middle of another
# process's commit, so stay away while one is writing. The lock of a remote repository is not
# visible until borg has met it, but the jobs of this host are.
is_busy() {
	case $program:$location in
	restic:*) return 1 ;;
	borg:/*) [ -e "$location/lock.exclusive" ] ;;
	*) [ -e "$scratch/in-use" ] || pgrep -U "0,$(id -u)" -f '^([^ ]*python[^ ]* (-[^ ]* )?)?[^ ]*borg (.* )?(create|prune|delete|compact|recreate)( |$)' >/dev/null ;;
	esac
}

# in_namespace COMMAND...: run the command in a mount namespace of its own, or fail.
in_namespace() {
	if [ "$(id -u)" != 0 ]; then
		# All processes of an account can read those in its user namespaces, whatever their group.
		[ "$(id -g)" = "$(id -g "$(id -un)")" ] || return 1
		# There, the files of root seem to belong to nobody, and ssh would reject its configuration.
		[ "${location%%:*}" != sftp ] || return 1
		set -- --map-current-user --keep-caps "$@"
	fi
	unshare --mount --propagation slave "$@"
}

# with_read_only_mount COMMAND...: run the command so that it cannot write to the repository.
# Descriptor 6 keeps the original mount busy, so that nobody takes its disk for unused.
with_read_only_mount() {
	in_namespace sh -c 'mount -n --rbind "$0" "$0" && mount -n -o remount,bind,ro "$0" && exec "$@"' \
		"$location" "$@" 6<"$location/."
}

# in_detached PARENT COMMAND...: run the command in PARENT/restic, with no way out through "..".
in_detached() (
	cd -P "$1" && mkdir -p restic || exit
	shift
	in_namespace sh -c 'mount -nc --bind restic restic && cd -P restic && umount -ncl . && exec "$@"' sh "$@"
)

# restic_with_cache PARENT SECONDS ARGUMENT...: restic names its cache after the repository's ID, which
# could begin with "../", and deletes files there. So it gets a cache only if it cannot leave it.
restic_with_cache() {
	local parent="$1" limit="$2"
	shift 2
	if in_detached "$parent" timeout --foreground 9 true 2>/dev/null; then
		in_detached "$parent" timeout --foreground "$limit" "$program_path" --cache-dir . "$@"
	else
		"$program_path" --no-cache "$@"
	fi
}

# watch_for_jobs PID: end borg if a job begins, long before that job can commit. borg has opened the
# repository within a minute.
watch_for_jobs() {
	local rounds=0
	while [ -d "/proc/$1" ] && [ $((rounds += 1)) -le 300 ]; do
		if is_busy; then
			: >"$scratch/yielded-$1"
			kill "$1"
			return
		fi
		sleep 0.2 || return
	done
}

# yield_to_jobs COMMAND...: the watcher is no child of ours, so what it reads is not counted in a test's budget.
yield_to_jobs() {
	local pid status
	"$@" &
	pid=$!
	(watch_for_jobs $pid >/dev/null 2>&1 &)
	wait $pid
	status=$?
	if [ $status != 0 ] && [ -e "$scratch/yielded-$pid" ]; then
		echo 'the repository is in use' >&2
		return 75
	fi
	return $status
}

# Tell whether a job has the lock of a remote repository. borg takes that lock before it rejects the
# ID, and frees it at once, without having loaded the index.
has_remote_lock() {
	TMPDIR="$scratch" timeout 20 "$program_path" debug get-obj :: no-id /dev/null 2>&1 </dev/null |
		grep 'Failed to create/acquire the lock .*(timeout)' >/dev/null
}

# read_remote COMMAND...: the jobs of other hosts cannot be seen, so borg first tries the lock. It
# never keeps that while it reads, or a job would fail. See borg_read.py, which a single binary cannot use.
read_remote() {
	local word status python=''
	if head -c 256 "$program_path" | grep -q '^#!.*python' && find_python 2>/dev/null; then
		for word; do
			shift
			if [ "$word" = "$program_path" ]; then
				set -- "$@" "$python" -I "${0%/*}/borg_read.py" borg
			else
				set -- "$@" "$word"
			fi
		done
		"$@"
	elif has_remote_lock; then
		echo 'the repository is in use' >&2
		(exit 75)
	else
		yield_to_jobs "$@"
	fi
	status=$?
	if [ $status = 75 ]; then
		: >"$scratch/in-use"
	fi
	return $status
}

# read_only COMMAND...: a job can begin just after is_busy has looked. So keep borg from writing to a
# local repository, provided that the host permits the namespace. Otherwise borg must yield.
read_only() {
	if [ "$program" != borg ]; then
		"$@"
	elif [ -n "${location%%/*}" ]; then
		read_remote "$@"
	elif with_read_only_mount true 2>/dev/null; then
		with_read_only_mount "$@"
	else
		yield_to_jobs "$@"
	fi
}

# Anybody who can write to the storage can put a repository without a key there, and borg would then
# ignore the password. So it is told to refuse unknown, unencrypted ones. But those in the mode
# "authenticated" do have a key. Let borg get to know the repository once, and look at the type of key
# that it has noted, on which it insists from then on. Type 2 means none.
require_key() {
	if [ "$program:$BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK" != borg:no ] || is_busy; then
		return 0
	fi
	read_only env BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes TMPDIR="$scratch" \
		timeout 30 "$program_path" --bypass-lock list --short --last 1 >/dev/null 2>&1
	case $(find "$BORG_SECURITY_DIR" -name key-type -exec cat {} + 2>/dev/null) in
	2) refuse 'it has a declared password but is not encrypted, so it may be forged: if it never was, declare it without one' ;;
	[0-7]) ;;
	*) rm -rf "$BORG_SECURITY_DIR" ;;
	esac
}

# Set $python to the interpreter that has borg's modules. A borg that is a single binary has none,
# but the system's package may be installed too.
find_python() {
	for python in "$(head -c 256 "$program_path" | sed -n '1s,^#! *\(/[^ ]*/python[0-9.]*\).*,\1,p')" /usr/bin/python3; do
		if [ -x "$python" ] && is_trusted "$python" && "$python" -I -c 'import borg.repository'; then
			return 0
		fi
	done
	return 1
}

# run_program ARGUMENT...: if borg wants to rebuild the index, it has either met a job's commit, or
# the index is wrong and stays so.
run_program() {
	local status attempt
	for attempt in first second; do
		read_only env TMPDIR="$scratch" "$program_path" "$@" 2>errors && return
		status=$?
		if [ $attempt = first ] && grep -q '^Do you want to continue.* no (from BORG_UNKNOWN' errors; then
			require_key
			continue
		fi
		grep -q '^OSError.*Read-only file system' errors || return $status
		if is_busy; then
			echo 'the repository is in use' >errors
			return 75
		fi
	done
	echo 'its index does not match its data; run borg check' >errors
	return 2
}

free_kilobytes() { df -Pk "$cache" | awk 'END { print $4 }'; }

# Without a cache, `restic ls` asks remote storage once for each directory. The cache needs 2 GB of
# free space, and is kept only while it is smaller than a quarter of what remains.
list_with_cache() {
	local status
	if [ "${location#/}" != "$location" ] || ! open_cache || [ "$(free_kilobytes)" -lt 2000000 ]; then
		"$program_path" --no-cache "$@"
		return
	fi
	# Stop before opsdeck-as does, so that the size is still checked.
	restic_with_cache "$cache" 570 "$@"
	status=$?
	if [ "$(du -sk "$cache" | cut -f 1)" -gt $(($(free_kilobytes) / 4)) ]; then
		rm -rf "$cache/restic"
	fi
	return $status
}

case ${4-} in
restic | borg) ;;
*) refuse 'usage: opsdeck-backup REPOSITORY ENV-FILE PASSWORD-FILE restic|borg ARGUMENT...' ;;
esac
repository=$1 location=$1 env_file=$2 password_file=$3 program=$4 password_setting='' computed_password=''
shift 4

if ! program_path=$(command -v "$program"); then
	echo "$program is not installed" >&2
	exit 127
fi
require_trusted "$program_path" "$program"
# Programs such as gpg take commands from files in the home directory.
require_trusted "$HOME" "the home directory"

if [ "$env_file" != - ]; then
	read_env_file
fi
export_password

# A recovery puts a program there that offers its own key; see offer_key in backup_storage.sh.
for secret in "$env_file" "$password_file"; do
	case $secret in
	/var/lib/opsdeck-host/secrets/*) PATH=/var/lib/opsdeck-host/storage-keys/${secret##*/}:$PATH ;;
	esac
done

location=${location#file://}
case $program:${location%%/*} in
borg:)
	# Even to list archives, borg rebuilds a missing index, and writes it through any link.
	for part in config data; do
		require_trusted "$location/$part" "the repository"
	done
	;;
restic:) ;;
*:*:*) check_remote ;;
*) refuse 'the name of a repository must be an absolute path or a URL' ;;
esac
export RESTIC_REPOSITORY="$location" BORG_REPO="$location"

# Work in an empty directory, so that a relative path in a setting finds no file.
scratch=$(mktemp -d) || exit 125
trap 'rm -rf "$scratch"' EXIT
trap 'exit 143' HUP INT PIPE TERM
cd "$scratch" || exit 125

# borg locks its cache even to list archives, and so would fail during a backup, or make one fail.
export BORG_CACHE_DIR="$scratch/cache" BORG_SECURITY_DIR="$scratch/security"
# Python would run modules from the home directory, which a service may share with others.
export PYTHONNOUSERSITE=1

case ${1-} in
test | sizes | browse) require_key ;;
esac

# Neither program has a command "test". It comes from opsdeck-backup-test.
if [ "${1-}" = test ]; then
	# shellcheck source=/dev/null
	. "${0%/*}/backup_test.sh"
	test_repository "$2" "$3" "$4"
fi

if [ "$*" = locate ]; then
	print_locations 2>/dev/null
	exit
fi

if [ "$*" = sizes ]; then
	print_sizes 2>/dev/null
	exit
fi

if is_busy; then
	echo 'the repository is in use' >&2
	exit 75
fi

# These requests come from the step type backup, which sees no messages, but only the exit status.
case ${1-} in
describe-snapshot | measure-path | describe-job | restore-path)
	(require_key) || exit 77
	# shellcheck source=/dev/null
	. "${0%/*}/backup_restore.sh"
	serve_restore "$@"
	exit
	;;
esac

if [ "$program $*" = 'borg info --json' ]; then
	find_python 2>/dev/null && read_only timeout 10 "$python" -I "${0%/*}/borg_read.py" info 2>/dev/null || exit 1
	exit
fi

if [ "${1-}" = browse ]; then
	shift
	browse "$@"
elif [ "$program ${1-}" = 'restic ls' ]; then
	list_with_cache "$@" 2>"$scratch/errors"
else
	run_program "$@"
fi
status=$?
# Remove URL credentials and password commands from the error messages, since findings quote them.
sed -e 's/parse ".*/its URL is not valid/' -e 's,://[^ ]*@,://,g' -e "s/Command '.*'/its command/" "$scratch/errors" >&2
exit $status
