#!/bin/sh
# embed: verbatim
# Reads the boundary, and says what it allows.

# Set $path_rules to WORD:PATTERN for each `never`, `read` and `hash` line. A shell reads a file one
# byte at a time, which is too slow to repeat for every watched file.
read_path_rules() {
	local word pattern
	if [ -n "$path_rules" ]; then
		return 0
	fi
	while read -r word pattern _ || [ -n "$word" ]; do
		case $word in
		never | read | hash) path_rules="$path_rules $word:$pattern" ;;
		esac
	done <"$lib/boundary"
}

# listed WORD TEXT: true if the boundary has a line "WORD PATTERN" that matches. The status is 1
# if it has none, and 2 if it cannot be read.
listed() {
	local rule pattern
	read_path_rules || return 2
	for rule in $path_rules; do
		if [ "${rule%%:*}" != "$1" ]; then
			continue
		fi
		pattern=${rule#*:}
		case $2 in
		$pattern) return 0 ;;
		esac
		# To bar a directory is to bar everything in it.
		case $1:$2/ in
		never:${pattern%/}/*) return 0 ;;
		esac
	done
	return 1
}

# is_barred OBJECT: true if the object is off limits, whatever other lines of the boundary allow.
is_barred() {
	case $1 in
	# These directories hold the permits, the copies of private files, and the keys of the
	# server.
	"$var"/* | /etc/opsdeck/* | /var/lib/opsdeck/*) return 0 ;;
	# These hold copies of data that a `never` line may bar under its real path.
	"$data_dir" | "$data_dir"/* | */.opsdeck-data | */.opsdeck-data/*) return 0 ;;
	esac
	listed never "$1"
	# A boundary that cannot be read bars everything.
	[ $? != 1 ]
}

# refuse_barred_unit UNIT: a `never` line may name any alias or its template, with or without ".service".
# The caller defines `refuse_barred NAME...`.
refuse_barred_unit() {
	local name template aliases=''
	if [ -d /run/systemd/system ] && grep -q never "$lib/boundary"; then
		aliases=$(systemctl show --value -p Names -- "$1") || refuse "systemd cannot list the names of $1"
	fi
	for name in "$1" $aliases; do
		refuse_barred "$name" "${name%.service}"
		case $name in
		*@*)
			template=${name%%@*}@.${name##*.}
			refuse_barred "$template" "${template%.service}"
			;;
		esac
	done
}

# is_kernel PATH: true for devices and the files of the kernel, wherever they are mounted. They
# reveal the secrets of processes, and reading one can block or consume it.
is_kernel() {
	local mount
	if [ -z "$kernel_mounts" ]; then
		# The mount points become patterns, with ? for each escaped or special character.
		kernel_mounts=$(sed -nE -e 's/\\...|[[*]/?/g' \
			-e 's/^[^ ]* ([^ ]+) (proc|sysfs|devtmpfs|devpts|debugfs|tracefs) .*/\1/p' /proc/self/mounts) || return 0
	fi
	for mount in /proc /sys /dev $kernel_mounts; do
		case $mount:$1/ in
		/dev:/dev/shm/*) ;;
		"$mount":$mount/*) return 0 ;;
		esac
	done
	return 1
}

may_read() {
	! is_barred "$1" && listed read "$1"
}

# among PATTERNS WORD...: true if each word matches one of the patterns.
among() {
	local patterns="$1" given pattern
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
	local each_param value_item
	split=
	for each_param; do
		IFS=,
		for value_item in ${each_param#*=}; do
			split="$split ${each_param%%=*}=$value_item"
		done
		unset IFS
	done
}

# has_line KIND VERB OBJECT 'PARAM...': true if one `may` line of the boundary allows this step.
# If $needs_name is set, a line with the object * does not count.
has_line() {
	local word its_kind its_verb its_object its_params given_params split
	split_params $4
	given_params=$split
	while read -r word its_kind its_verb its_object its_params || [ -n "$word" ]; do
		# A restart also starts what has stopped.
		if among 'unit:restart container:restart' "$its_kind:$its_verb"; then
			its_verb='restart start'
		fi
		if [ "$word $its_kind" != "may $1" ] || ! among "$its_verb" "$2" || ! among "$its_object" "$3"; then
			continue
		elif [ -n "${needs_name-}" ] && [ "$its_object" = '*' ]; then
			continue
		fi
		split_params $its_params
		if among "$split" $given_params; then
			return 0
		fi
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
	# A command can do anything, so no line of the boundary can allow it.
	if [ "$kind" = command ]; then
		exit 1
	fi
	case $items in
	# No `may` line can allow changes to the gate or its sudoers file. Empty list items are
	# rejected too, since the loop below could skip them.
	"$lib"/* | /etc/sudoers.d/zz-opsdeck | ,* | *, | *,,*) exit 1 ;;
	# Whoever sets the owner or mode of a directory can replace the files in it.
	"$lib" | "$var" | /etc/opsdeck | /var/lib/opsdeck) exit 1 ;;
	/*) set -- "$items" ;;
	*)
		IFS=,
		set -- $items
		unset IFS
		;;
	esac
	for item; do
		if is_barred "$item" || ! has_line "$kind" "$verb" "$item" "$params"; then
			exit 1
		fi
	done
)

# Print "NAME USER ENV-FILE PASSWORD-FILE PROGRAM" for each declared backup repository. They come from
# the commands of the checks restic and borg in root's list, so no key can choose them. Their words
# never need quotes.
list_repositories() {
	awk '$1 == "run" && $5 ~ /\/opsdeck-as$/ && $7 ~ /\/opsdeck-backup$/ && $12 == "sizes" && !seen[$8]++ {
		print $8, $6, $9, $10, $11
	}' "$lib/list-root"
}

# find_repository NAME: set $backup_user, $backup_env_file, $backup_password_file and $backup_program,
# or fail.
find_repository() {
	set -- $(list_repositories | name=$1 awk '$1 "" == ENVIRON["name"]')
	[ $# = 5 ] || return 1
	backup_user=$2 backup_env_file=$3 backup_password_file=$4 backup_program=$5
}
