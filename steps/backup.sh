#!/bin/sh
# The phases of backup.yml; see RESTORING FROM A BACKUP in opsdeck-proposal(5). The runner reads this
# file before each phase, with `set -efu`, after the libraries that backup.yml includes.
#
# The data sets of this step have one part, and one of these types:
#
#   incomplete  a restore is running, or was cut short by a crash
#   partial     a restore has failed; what it has got can only be copied by hand
#   restored    the data has come from a backup
#   replaced    the data was at the path until a `replace`
#   absent      nothing was at the path until a `replace`; its revert names this data set
#   used        the data was put in place, and only a rollback brings it back here
#
# They have more files in the index:
#
#   parents     "UID:GID MODE PATH" for the directories that were above the data, as far as known,
#               and then "acl" if the mode does not tell their rights
#   origin      "UID TEXT": the account that has restored it, and from where
#   survey      lines for the review of `replace`
#   risks       lines "REASON ACCOUNT NAME": the gains of gains.sh, and with the reason "setuid" the set-ID
#               files, files with capabilities, and devices
#   examined    the rights of the path and its parents for which the risks were listed, if that took long
#   named       the answer of describe_job in backup_restore.sh
#   was-live    the identity of the data, if it has been at the path and a rollback has brought it back
#
# The repository, the declared account and the owners of the directories above the path may be hostile.

restore_seconds=43200
estimate_seconds=10

need_root
check_link_limit
path=$(decode_path "$object")
repository=$(echo "$p_repository" | sed 's|%2F|/|g')
index=$data_index/$p_data
object_word=$object
[ "$verb" != recover ] || object=$(echo "$object" | sed 's/%20/ /g')

# ---- the path and the directories above it

# Print the directories above the path, from the top down, without /. They are encoded like $object,
# since the state of a step must be ASCII.
parents() {
	echo "$object" | awk -F / '{ for (i = 2; i < NF; i++) print (above = above "/" $i) }'
}

# True if a link or a file stands where a directory above the path should be.
has_link_above() {
	local base next
	base=$(nearest_directory "${path%/*}")
	next=${path#"$base"/}
	[ "$base" != "${path%/*}" ] && exists "$base/${next%%/*}"
}

# rights_of PATH: print "UID:GID MODE".
rights_of() {
	stat -c '%u:%g %a' "$direct$1"
}

# acl_mark PATH: print " acl" if it may have an ACL. The ls of BusyBox does not tell.
acl_mark() {
	# shellcheck disable=SC2012 # only the mode is read
	if ! ls --version >/dev/null 2>&1 || [ "$(ls -ldnq "$1" | cut -c 11)" = + ]; then
		echo ' acl'
	fi
}

# remove_acl DIRECTORY: a new directory inherits the default ACL of the top of its file system.
remove_acl() {
	setfacl -bk "$1" 2>/dev/null || true
	if ls --version >/dev/null 2>&1 && [ -n "$(acl_mark "$1")" ]; then
		refuse inherits-acl
	fi
}

# type_of PATH: print d, - or l as ls(1) does, or nothing if it is missing.
type_of() {
	stat -c %A "$direct$1" 2>/dev/null | cut -c 1
}

# describe PATH: print its mode and owners for the review, or nothing if it is missing.
describe() {
	stat -c '%A %U:%G' "$1" 2>/dev/null | tr -c '\n -~' '?'
}

# identity_of PATH: the number of the device is left out, since a boot can change it.
identity_of() {
	stat -c '%i %u:%g %a' "$1"
}

# birth_of PATH: print an identity that outlasts chmod and chown. The number of an inode can be used
# again, so the owner has to stand in on a file system that keeps no time of birth.
birth_of() {
	TZ=UTC stat -c '%i born %w' "$1" | grep 'born [2-9]' || stat -c '%i of %u' "$1"
}

account_name() {
	account_entries passwd "$1" | awk -F : -v uid="$1" '$3 == uid && !name { name = $1 } END { print name ? name : uid }'
}

# Print the directory for the data, on the file system of the path if it is safe there.
choose_store() {
	local store
	store=$(store_of "$(nearest_directory "$path")/.")
	if ! may_obey "$store" || [ ! -w "${store%/*}/" ]; then
		store=$data_dir
	fi
	echo "$store"
}

# is_apart STORE: true if a rename cannot bring data from there to the path.
is_apart() {
	[ "$(store_of "$(nearest_directory "${path%/*}")/.")" != "$1" ]
}

# rename_obstacle STORE: print why data from there cannot be moved to the path, or nothing.
rename_obstacle() {
	local base vital mount
	mount=$(bind_mount_of "$path" self)
	base=$(nearest_directory "${path%/*}")
	for vital in "$lib" "$var" /etc/passwd /bin/sh /usr/bin/sh /usr/sbin /usr/lib; do
		if is_within "$vital" "$path"; then
			fact vital-path
			return
		fi
	done
	if [ -h "$direct$path" ] || has_link_above; then
		fact link-in-path
	elif has_mount_point "$path"; then
		fact has-mount-point
	elif [ -n "$mount" ]; then
		fact bind-mounted mount="${mount%% *}"
	elif [ "$base" != "${path%/*}" ] && is_apart "$1"; then
		fact parent-not-copied parent="$base/$(echo "${path#"$base"/}" | cut -d / -f 1)"
	fi
}

# ---- restore

need_repository() {
	find_repository "$repository" ||
		refuse undeclared-repository repository="$repository"
}

# ask_repository REQUEST ARGUMENT...: print the answer of backup_restore.sh. The messages of restic and
# borg can have secrets and the names of private files, so they are dropped.
ask_repository() {
	local answer
	answer=$({
		"$lib/opsdeck-as" "$backup_user" "$lib/opsdeck-backup" "$repository" "$backup_env_file" \
			"$backup_password_file" "$backup_program" "$@" 2>/dev/null || echo "failed $?"
	} | head -c 1000 | tr -c '\n -~' '?')
	case $answer in
	'failed 75') refuse repository-busy repository="$repository" ;;
	'failed 77') refuse not-encrypted repository="$repository" ;;
	failed*) refuse unreadable-snapshot program="$backup_program" ;;
	esac
	echo "$answer"
}

restore_state() {
	local found
	if [ -z "$repository" ] || [ -z "$p_snapshot" ] || [ -n "$p_data$p_stop$p_accept" ]; then
		refuse restore-params
	fi
	need_repository
	found=$(ask_repository describe-snapshot "$p_snapshot")
	if [ "$(echo "$found" | wc -l)" != 1 ] || ! echo "$found" | grep -Eq '^[0-9a-f]{64} '; then
		refuse no-snapshot repository="$repository" snapshot="$p_snapshot"
	fi
	echo "snapshot $found"
	echo "account $backup_user"
}

snapshot_id() {
	old snapshot | cut -d ' ' -f 1
}

snapshot_text() {
	old snapshot | sed -E 's/^(.{8})[^ ]* ([^ ]*) ?(.{0,100}).*/the snapshot \1 of \2 (\3)/'
}

# measure SECONDS: set $extent, $entries and $kib; see measure_path in backup_restore.sh.
measure() {
	local answer
	answer=$(ask_repository measure-path "$(snapshot_id)" "$path" "$1")
	# The numbers are used in shell arithmetic.
	read -r extent entries kib <<-END
		$(echo "$answer" | grep -Ex '(whole|partial|headless)( (0|[1-9][0-9]{0,14})){2}')
	END
	case $extent:$entries in
	: | whole:0) refuse not-in-snapshot path="$object" ;;
	headless:*) refuse partly-in-snapshot path="$object" ;;
	esac
}

# spare_kib DIRECTORY: print how much a restore may write there. It leaves a tenth of the file system
# free, or 4 GiB if that is less, and 1000 inodes.
spare_kib() {
	stat -f -c '%S %b %a %c %d' "$1" | awk '{
		reserve = $1 * $2 / 10240
		spare = $1 * $3 / 1024 - (reserve < 4194304 ? reserve : 4194304)
		printf "%.0f\n", (spare < 0 || ($4 > 0 && $5 < 1000) ? 0 : spare)
	}'
}

# need_room STORE: the size in a snapshot is no reason to refuse, since files can be sparse or compressed.
need_room() {
	[ "$(spare_kib "${1%/*}/")" -gt 0 ] || refuse no-space store="$1"
}

# disk_usage PATH: print its size for a review, or nothing if that would take long.
disk_usage() {
	local kib
	kib=$(size_kib "$1" timeout $estimate_seconds)
	[ -z "$kib" ] || size_text "$kib"
}

show_present_size() {
	exists "$path" || return 0
	set -- "$(disk_usage "$path")"
	if [ -n "$1" ]; then
		fact present-size size="$1"
	else
		fact present-uncounted seconds=$estimate_seconds
	fi
}

restore_show() {
	local store why extent entries kib
	need_repository
	store=$(choose_store)
	measure $estimate_seconds
	need_room "$store"
	fact source snapshot="$(snapshot_text)" account="$backup_user"
	fact private-store store="$store"
	set -- size="$(size_text "$kib")" count="$entries" free="$(size_text "$(free_kib "${store%/*}/")")"
	if [ "$extent" = whole ]; then
		fact size "$@"
	else
		fact least-size "$@"
	fi
	show_present_size
	# A partial count varies, and the approval is bound to the warnings.
	if [ "$extent" = whole ] && [ "$kib" -gt "$(spare_kib "${store%/*}/")" ]; then
		fact may-not-fit
	fi
	if [ "$(id -u -- "${backup_user%%:*}")" != 0 ]; then
		fact owner-lost account="$backup_user"
		fact group-limited
	fi
	why=$(rename_obstacle "$store")
	if [ -n "$why" ]; then
		fact cannot-replace why="$why"
	fi
	fact delete-restored
	echo "revert discard $object"
}

# watch_restore PID DIRECTORY: wait for the process. End it if space runs out, or if the job is undone.
watch_restore() {
	local status=0
	while identify "$1"; do
		if ! [ "$(spare_kib "$2")" -gt 0 ]; then
			kill -KILL "$1"
			return 100
		elif [ -h "${dir%/*}/verdict" ]; then
			kill -KILL "$1"
			return 101
		fi
		nap 0.2
	done
	wait "$1" || status=$?
	[ "$(spare_kib "$2")" -gt 0 ] || return 100
	return $status
}

# extract STAGE UID SNAPSHOT PATH: make this directory, and restore the path below STAGE/files. If the program
# fails, the file $dir/failure says so.
extract() (
	mkdir -m 755 "$direct$1"
	enter_dir "$1"
	# The files must not inherit a group or an ACL from the top of the file system.
	chmod g-s .
	remove_acl .
	install -d -m 700 -o "$2" files tmp
	# With a pipe, the program has no descriptor of a file outside its directory.
	mkfifo "$dir/pipe"
	tail -c 65536 <"$dir/pipe" >"$dir/messages" &
	unshare --mount --pid --kill-child --mount-proc "$lib/opsdeck-restore" "$backup_user" $restore_seconds \
		"$lib/opsdeck-backup" "$repository" "$backup_env_file" "$backup_password_file" "$backup_program" \
		restore-path "$3" "$4" /dev/restore/files >"$dir/pipe" 2>&1 &
	status=0
	watch_restore $! . || status=$?
	wait
	rm "$dir/pipe"
	case $status in
	0) ;;
	100) refuse disk-almost-full ;;
	101) refuse restore-undone ;;
	78) refuse no-nosymfollow program="$backup_program" ;;
	*) true >"$dir/failure" ;;
	esac
)

# restored_parents STAGE: print the file "parents". A directory of root that is newer than the step was
# made up by borg, because the archive does not have it.
restored_parents() {
	local above copy
	for above in $(parents); do
		copy=$1/files$(decode_path "$above")
		if [ "$backup_program" = restic ] || [ -z "$(find "$direct$copy" -maxdepth 0 -user 0 -newer "$dir/begun")" ]; then
			echo "$(rights_of "$copy") $above$(acl_mark "$direct$copy")"
		fi
	done
}

# find_saved EXPRESSION...: search $place by a relative name, so that no path gets longer than it was
# during the restore.
find_saved() (
	enter_dir "${place%/*}" && find "${place##*/}" "$@"
)

# Print how many links surely stay in the data. After a name, which may be a link itself, ".." can lead
# anywhere. With the find of BusyBox, the answer is 0.
count_inner_links() {
	find_saved -type l -printf '%d %l/\0' 2>/dev/null | tr '\n\000' '\001\n' | path=$path/ awk '
		{
			depth = $1
			target = substr($0, length($1) + 2)
			while (sub(/^[.][.]\/+/, "", target))
				depth--
			if (depth > 0 && !index(target, "/../") && (target !~ /^\// || index(target, ENVIRON["path"]) == 1))
				count++
		}
		END { print count + 0 }'
}

# Print what matters about the data in $place, but no names: everybody can read a review.
survey() {
	local modes uid owners='' links writable shared acls
	modes=$(find_saved -exec stat -c '%u %A' {} + 2>/dev/null |
		awk '{ count[$0]++ } END { for (key in count) print count[key], key }')
	for uid in $(echo "$modes" | cut -d ' ' -f 2 | sort -un | sed '21s/.*/others/; 21q'); do
		owners="${owners:+$owners, }$(account_name "$uid")"
	done
	links=$(($(count_modes '^l') - $(count_inner_links)))
	writable=$(count_modes '^[^l].......w')
	acls=$(for_saved ls -ldnq 2>/dev/null | grep -c '^[^ ]*+ ' || true)
	shared=$(count_modes '^[^l]....w')
	fact owners count="$(count_modes .)" owners="$owners"
	[ "$links" = 0 ] || fact outer-links count="$links"
	[ "$writable" = 0 ] || fact world-writable count="$writable"
	[ "$shared" = 0 ] || fact group-writable count="$shared"
	[ "$acls" = 0 ] || fact acls count="$acls"
}

# count_modes PATTERN: print how many of the surveyed files have such a mode.
count_modes() {
	echo "$modes" | awk -v pattern="$1" '$3 ~ pattern { count += $1 } END { print count + 0 }'
}

list_privileged() {
	find_saved -type b -o -type c -o -type f \( -perm -4000 -o -perm -2000 \) || return
	if command -v getcap >/dev/null; then
		find_saved -type f -exec getcap {} +
	fi
}

# surroundings PARENTS_STATE: print the file "examined".
surroundings() {
	echo "$1$newline$(describe "$direct$path")"
}

# list_risks PARENTS_STATE WORK_DIRECTORY: print the file "risks".
list_risks() {
	list_privileged >"$2/privileged" &&
		tr -c '\n -~' '?' <"$2/privileged" | sed "s|^|setuid several ${place%/*}/|" &&
		list_gains "$(echo "$1" | sed -En 's/^(above|missing) //p')" "$([ -e "$index/origin" ] && echo true)" "$2"
}

# examine PARENTS_STATE: write the files "risks", "survey" and "examined".
examine() {
	local start work="$index/work"
	start=$(date +%s)
	rm -rf "$work" "$index/examined"
	mkdir "$work"
	surroundings "$1" >"$work/examined"
	if ! list_risks "$1" "$work" >"$work/risks" 2>/dev/null; then
		echo "unexamined several $place" >>"$work/risks"
	fi
	survey >"$work/survey"
	mv "$work/risks" "$work/survey" "$index"
	[ $(($(date +%s) - start)) -le $estimate_seconds ] || mv "$work/examined" "$index"
	rm -r "$work"
}

# check_complete ID: what a damaged backup still has may be all that is left, so it outlasts the failure.
check_complete() {
	local count failure
	count=$(($(find_saved -print0 2>/dev/null | tr -cd '\000' | wc -c)))
	if [ -e "$dir/failure" ]; then
		failure=$(fact restore-failed program="$backup_program" how="$(how_to_read messages)")
	elif [ "$count" = 0 ]; then
		failure=$(fact nothing-restored program="$backup_program" path="$object")
	elif [ "$count" -lt "$entries" ]; then
		failure=$(fact restore-incomplete count="$count" entries="$entries")
	else
		return 0
	fi
	if [ "$count" != 0 ]; then
		describe_set "$1" partial
		fact copy-by-hand place="$place"
		fact not-examined
	fi
	refuse "$failure"
}

restore_apply() {
	local chosen_store extent entries kib named id uid place stage
	need_repository
	uid=$(id -u -- "${backup_user%%:*}")
	chosen_store=$(choose_store)
	measure 500
	named=$(ask_repository describe-job "$(snapshot_id)" "$path")
	# The job has followed any link above the path, and the snapshot shows a directory in its place.
	if has_link_above; then
		named=${named#named}
	fi
	need_room "$chosen_store"
	open_store "$chosen_store"

	# The working directory is a second part until the restore ends, so that it is removed with the data set.
	new_set "$dir/restored" incomplete "$path$newline$path"
	read -r id <"$dir/restored"
	index=$data_index/$id place=$(places "$id" | sed -n 1p) stage=$(places "$id" | sed -n 2p)
	extract "$stage" "$uid" "$(snapshot_id)" "$path"
	if [ "$uid" = 0 ]; then
		restored_parents "$stage" 2>/dev/null
	fi >"$index/parents"
	mv -T "$direct$stage/files$path" "$direct$place" 2>/dev/null || true
	rm -rf "$direct${stage:?}" 2>>"$dir/messages"
	record "$index/parts" "$place$tab$path"

	check_complete "$id"
	record "$index/named" "$named"
	record "$index/origin" "$uid $(snapshot_text) in $repository"
	examine "$(parents_state)"
	sync -f "$direct$chosen_store/." "$index"
	describe_set "$id" restored
	fact restored place="$place"
	fact restored-next
	echo "result data=$id"
}

restore_undo() {
	local id type=''
	read -r id <"$dir/restored"
	index=$data_index/$id
	[ ! -e "$index/about" ] || read -r _ type _ <"$index/about"
	if [ "$type" = used ]; then
		fact restored-in-use
	elif [ "$type" = partial ] || [ -e "$index/was-live" ]; then
		fact restored-stays place="$(places "$id")"
	else
		remove_data "$id" 2>>"$dir/messages"
		fact restored-deleted
	fi
}

# ---- replace: what is allowed

# Set $type, $time, $kib and $place for the data set that the step names.
read_set() {
	local its_object=''
	if [ -n "$p_data" ] && [ -e "$index/about" ]; then
		read -r _ type time kib _ its_object <"$index/about"
	fi
	if [ "$its_object" != "$object" ] || ! among 'discard:* *:restored *:replaced *:absent' "$verb:$type"; then
		refuse unknown-data
	fi
	place=$(places "$p_data" | sed -n 1p)
}

# An account other than root has chosen all that it has restored, and can still have those files open.
# So they may go only where it could have put them itself.
check_account() {
	local uid account target="$path"
	read -r uid _ <"$index/origin"
	[ "$uid" != 0 ] || return 0
	account=$(account_name "$uid")
	if ! exists "$path"; then
		target=$base/.
	elif [ "$(type_of "$path")" != "$(type_of "$place")" ]; then
		refuse other-type account="$account"
	fi
	if [ "$(stat -c %u "$direct$target")" != "$uid" ]; then
		refuse foreign-data account="$account" target="${target%.}"
	fi
}

# restored_link_in PATH: resolve it as the kernel will after the replacement, and print the first link
# of the restored data that is on the way.
restored_link_in() {
	local rest="$1/" reached='' name part links=0
	while [ -n "$rest" ] && [ $links -le 40 ]; do
		name=${rest%%/*} rest=${rest#*/}
		case $name in
		'' | .) continue ;;
		..) reached=${reached%/*} ;;
		*) reached=$reached/$name ;;
		esac
		if is_within "$reached" "$path"; then
			part=$place${reached#"$path"}
			if [ -h "$direct$part" ]; then
				echo "$part"
				return
			fi
		elif [ -h "$direct$reached" ]; then
			rest=$(readlink "$direct$reached")/$rest reached=${reached%/*} links=$((links + 1))
			[ "${rest#/}" = "$rest" ] || reached=''
		fi
	done
}

# An engine follows a link in the source of a mount, and would give the container what it leads to.
linked_mounts() {
	local container source link
	container_mounts true | while read -r _ container _ source; do
		link=$(restored_link_in "$source")
		if [ -n "$link" ]; then
			fact linked-mount container="$container" source="$source" type="$type" link="$link"
		fi
	done | sort | tr -c '\n -~' '?'
}

check_restored() {
	local linked
	among 'd -' "$(type_of "$place")" || refuse not-file-or-directory place="$place"
	check_account
	linked=$(linked_mounts)
	[ -z "$linked" ] || refuse has-linked-mount mount="${linked%%"$newline"*}"
}

# former_rights DIRECTORY: print the "UID:GID MODE" that it had above the saved data, or nothing.
former_rights() {
	awk -v directory="$1" '$3 == directory { print $1, $2 }' "$index/parents"
}

# missing_state DIRECTORY: print the state of a missing parent. Unless all of its rights are known, only
# its owner may enter it. With an ACL, the group's part of a mode is just a limit for the entries.
missing_state() {
	local uid=0 owner=0:0 why=unknown former
	former=$(former_rights "$1")
	[ ! -e "$index/origin" ] || read -r uid _ <"$index/origin"
	if [ "$uid" != 0 ]; then
		owner=$uid:$(stat -c %g "$direct$place")
	elif grep -qxF "$former $1 acl" "$index/parents"; then
		owner=${former% *} why=acl
	elif [ -n "$former" ]; then
		echo "missing $former $1"
		return
	fi
	echo "missing $owner 700 $1"
	echo "doubt $why $1"
}

# Print the state of the directories above the path.
parents_state() {
	local above real
	for above in $(parents); do
		real=$(decode_path "$above")
		if exists "$real"; then
			echo "above $(rights_of "$real") $above$(acl_mark "$direct$real")"
		else
			missing_state "$above"
		fi
	done
}

# Read the state of the parents, and print a line "RISK FACT" for each that is not known to be as it was.
# A closed directory may be all that has kept the data private, and a former writer may have misled the job.
parent_risks() {
	local status owner mode above acl former
	grep -v '^doubt' | while read -r status owner mode above acl && [ -n "$status" ]; do
		former=$(former_rights "$above")
		if [ "$status" = missing ]; then
			echo "rights $(fact risk-parent-missing parent="$above" account="$(account_text "${owner%:*}")" mode="$mode")"
		elif [ -n "$acl" ] || grep -qsxF "$former $above acl" "$index/parents"; then
			echo "rights $(fact risk-parent-acl parent="$above")"
		elif [ -z "$former" ]; then
			# These directories are alike on every system.
			if ! among '/etc /home /opt /srv /usr /usr/local /var /var/lib' "$above"; then
				echo "rights $(fact risk-parent-unknown parent="$above" owner="$owner" mode="$mode")"
			fi
		elif [ "$former" != "$owner $mode" ]; then
			echo "rights $(fact risk-parent-changed parent="$above" former="$former" owner="$owner" mode="$mode")"
		fi
	done
}

# Print the risks of restored data that its files do not show. There are many ways to mislead restic and borg, or
# to forge a snapshot, and the result looks honest. So no snapshot is ever taken for genuine.
origin_risks() {
	local uid
	read -r uid _ <"$index/origin"
	if [ "$uid" != 0 ]; then
		echo "rights $(fact risk-owners-lost account="$(account_text "$uid")")"
	fi
	if ! grep -qsw named "$index/named"; then
		echo "rights $(fact risk-not-named)"
	fi
	echo "origin $(fact risk-forged)"
}

# account_text UID|several|others
account_text() {
	case $1 in
	several) fact any-writer ;;
	others) fact further-accounts ;;
	*) fact account name="$(account_name "$1")" ;;
	esac
}

# Print a line "RISK FACT" for each reason and account in the file "risks", without the names of files.
describe_risks() {
	local reason account owner count
	awk '
		!(($1 " " $2) in count) && ++accounts[$1] > 5 { $2 = $2 ~ /:0$/ ? "several:0" : "several:others" }
		{ count[$1 " " $2]++ }
		END { for (key in count) print key, count[key] }' "$index/risks" | sort | while read -r reason account count; do
		owner=$(account_text "${account#*:}") account=$(account_text "${account%:*}")
		case $reason in
		setuid) echo "setuid $(fact risk-setuid count="$count")" ;;
		foreign) echo "rights $(fact risk-foreign account="$account" owner="$owner" count="$count")" ;;
		owner) echo "rights $(fact risk-owner account="$account" count="$count")" ;;
		mode) echo "rights $(fact risk-mode count="$count")" ;;
		sticky) echo "rights $(fact risk-sticky account="$account" count="$count")" ;;
		unexamined)
			echo "rights $(fact risk-unexamined)"
			echo "setuid $(fact risk-unexamined-setuid)"
			;;
		acl) echo "rights $(fact risk-acl count="$count")" ;;
		writer) echo "origin $(fact risk-writer account="$account")" ;;
		esac
	done
}

# find_risks PARENTS_STATE: print a line "RISK FACT" for each thing that the step has to accept.
find_risks() {
	# Several reviews can run at once.
	exec 8<"$index"
	flock 8
	# A review cannot wait for a large tree, so it takes the result of the restore if that still applies.
	# The replacement itself then looks again.
	if [ "$(surroundings "$1")" != "$(cat "$index/examined" 2>/dev/null)" ]; then
		examine "$1"
	fi
	describe_risks
	# By winning a race, an account can make restic record the capabilities of a program for any file of its own.
	command -v getcap >/dev/null ||
		echo "setuid $(fact risk-no-getcap)"
	linked_mounts | sed 's/^/rights /'
	echo "$1" | parent_risks
	[ "$type" != restored ] || origin_risks
}

# risks_state PARENTS_STATE: print the risks, and refuse unless the step accepts them all.
risks_state() {
	local risks needed risk text remedy more=''
	risks=$(find_risks "$1")
	[ -n "$risks" ] || return 0
	needed=$(echo "$risks" | cut -d ' ' -f 1 | sort -u | paste -sd , | sed 's/,/, /g')
	[ "$risks" = "${risks%"$newline"*}" ] || more=$(fact other-risks)
	remedy=$(fact add-accept risks="$needed")
	among '*setuid' "$needed" || remedy=$(fact accept-in-pane remedy="$remedy")
	echo "$risks" | while read -r risk text; do
		among "*$risk*" "$p_accept" || refuse risk-not-accepted risk="$text" more="$more" remedy="$remedy"
		echo "risk $text"
	done
}

replace_state() {
	local why base identity parents consumers
	[ -z "$repository$p_snapshot" ] || refuse replace-params
	read_set
	base=$(nearest_directory "${path%/*}")
	identity=$(identity_of "$direct$base/.")
	why=$(rename_obstacle "${place%/*}")
	if [ -n "$why" ]; then
		refuse not-replaceable why="$why" place="$place"
	elif [ "$type" != absent ] && ! exists "$place"; then
		refuse data-missing place="$place"
	elif [ "$type" = absent ] && ! exists "$path"; then
		refuse already-missing
	elif ! container_mounts true >/dev/null; then
		refuse mounts-unknown
	elif [ "$type" = restored ]; then
		check_restored
	fi
	echo "data $type $time $kib"
	echo "identity $identity"
	if is_apart "${place%/*}"; then
		echo "copied ${place%/*}"
	fi
	parents=$(parents_state)
	[ -z "$parents" ] || printf '%s\n' "$parents"
	if [ "$type" != absent ]; then
		risks_state "$parents"
	fi
	if exists "$path"; then
		echo "present $(describe "$direct$path")"
	fi
	consumers=$(find_consumers)
	echo "$consumers" | sed -n 's/^./consumer &/p'
}

show_consumers() {
	local tool consumer others
	old consumer | while read -r tool consumer; do
		if [ "$tool" != systemctl ]; then
			fact container-stopped container="$consumer"
		else
			! names_access "$consumer" || show_access
			fact unit-stopped unit="$consumer"
		fi
	done
	if [ -z "$(old consumer)" ]; then
		fact no-consumer
	fi
	others=$(other_users "$(old 'consumer systemctl')")
	if [ -n "$others" ]; then
		fact in-use users="$others"
	fi
	others=$(left_behind)
	if [ -n "$others" ]; then
		fact log-in-again users="$others"
	fi
}

warn_if_was_live() {
	if [ -e "$index/was-live" ]; then
		fact was-live
		if [ "$(birth_of "$direct$place")" != "$(cat "$index/was-live")" ]; then
			fact not-the-restored-data
		fi
		disk_usage "$place" | facts saved-size size
	fi
}

# Say how many files would be set aside although no backup may have them.
show_newer() {
	local taken count
	taken=$(cut -d ' ' -f 6 "$index/origin")
	if exists "$path" && taken=$(date -d "$taken" +%s 2>/dev/null); then
		count=$(timeout $estimate_seconds find "$direct$path" -xdev -type f -newermt "@$taken" -printf . 2>/dev/null | wc -c)
		[ "$count" = 0 ] || fact newer-files count="$count"
	fi
}

replace_show() {
	local owner mode directory
	read_set
	old present | facts set-aside rights
	old missing | while read -r owner mode directory; do
		fact new-parent directory="$directory" owner="$owner" mode="$mode"
	done
	case $type in
	restored)
		fact restored-data rights="$(describe "$direct$place")" size="$(size_text "$kib")" origin="$(cut -d ' ' -f 2- "$index/origin")"
		cat "$index/survey"
		show_newer
		warn_if_was_live
		;;
	replaced)
		fact former-data rights="$(describe "$direct$place")" size="$(size_text "$kib")" time="$time"
		fact maybe-from-snapshot
		warn_if_was_live
		;;
	absent) fact stays-missing time="$time" ;;
	esac
	show_present_size
	old copied | facts copied store
	old risk | facts accepted-risk risk
	if [ -n "$(old risk)" ] && [ -s "$index/risks" ]; then
		fact risk-list index="$index"
	fi
	old 'doubt unknown' | facts parent-unknown directory
	old 'doubt acl' | facts parent-had-acl directory
	show_consumers
	find_risk path "$path"
	[ "$lockout" = - ] || show_access
	fact rename-back
	# The result of `apply` supplies the ID. The former data must always be able to return, and its review lists the risks.
	echo "revert replace $object data=ID accept=rights,setuid${p_stop:+ stop=$p_stop}"
}

# ---- replace: the renames
#
# These files in $dir tell a rollback how far the step has come:
#
#   aside     the ID for the present data
#   made      the missing directories that the step makes
#   parent    the two identities of the directory above the path. The renames may have begun.
#   placed    the identity of the new data
#   returned  the new data is back in its data set
#   undone    the former data is back too

# enter_known DIRECTORY IDENTITIES: one of these lines must match. From inside, nobody can swap the
# directory for another. An account can forge an identity with FUSE, but not the device.
enter_known() {
	if ! enter_dir "$1" || ! echo "$2" | grep -qxF -e "$(identity_of .)" -e "$(birth_of .)" || ! is_on_known_device; then
		refuse directory-moved directory="$1"
	fi
}

is_on_known_device() {
	if [ -n "$(old copied)" ]; then
		is_mounted_by_root
	else
		[ "$(stat -c %d .)" = "$(stat -c %d "$direct${place%/*}")" ]
	fi
}

# The state was read by name, one directory after the other. Compare it with the real way up from here.
check_entered_parents() {
	local owner mode acl up=.
	old above | tac | while read -r owner mode _ acl; do
		[ "$(stat -c '%u:%g %a' $up)$(acl_mark $up)" = "$owner $mode${acl:+ acl}" ] || refuse parent-changed
		up=$up/..
	done
}

# move FROM TO: only an empty directory may be overwritten, such as one that Docker has made at a boot.
move() {
	if [ -f "$2" ] || ! mv -T "$1" "$2" 2>/dev/null; then
		refuse cannot-rename from="${1#"$direct"}" to="${2#"$direct"}"
	fi
	sync . "$direct${place%/*}/."
}

# to_store NAME PLACE, from_store PLACE NAME: move data between the current directory and a data set.
to_store() {
	if [ -n "$(old copied)" ]; then
		copy_to_store "$1" "$2"
		clear_transit "$1"
	else
		move "$1" "$direct$2"
	fi
}

from_store() {
	if [ -n "$(old copied)" ]; then
		copy_from_store "$1" "$2"
		clear_transit "$2"
	else
		move "$direct$1" "$2"
	fi
}

is_here() {
	[ -h "$1" ] || [ -e "$1" ]
}

# Make the missing directories, and enter the last. Each gets its owner where only root can touch it.
make_parents() {
	local owner mode above identity new="$direct$place.parent"
	old missing >"$dir/made"
	while read -r owner mode above; do
		above=$(decode_path "$above")
		mkdir -p "$place.parent"
		remove_acl "$place.parent"
		chown "$owner" "$new"
		chmod "$mode" "$new"
		identity=$(identity_of "$new")
		move "$new" "./${above##*/}"
		enter_known "$above" "$identity"
	done <"$dir/made"
}

# examine_aside ID: the review of a revert may not have the time for this.
examine_aside() {
	local place index="$data_index/$1"
	place=$(places "$1")
	examine "$(parents_state)"
}

replace_apply() {
	local aside others name="./${path##*/}"
	read_set
	# A rollback step has no review of its state, and could guess the ID of its own change's restore.
	[ -e "$dir/state" ] || refuse not-reviewed
	if [ -e "$index/examined" ]; then
		rm "$index/examined"
		[ "$(find_risks "$(parents_state)" | cut -d ' ' -f 2-)" = "$(old risk)" ] || refuse risks-changed
	fi
	open_store "${place%/*}"
	if [ -n "$(old copied)" ] && exists "$path"; then
		need_room_to_copy
	fi
	new_set "$dir/aside" replaced "$path" "$p_data"
	read -r aside <"$dir/aside"
	record "$data_index/$aside/parents" "$(old above)"
	control stop "$dir/consumers"
	others=$(other_users '')
	[ -n "$others" ] || others=$(bind_mount_of "$path" '[0-9]*' | facts used-by-mount mount | paste -sd ,)
	[ -z "$others" ] || refuse still-in-use users="$others"

	enter_known "$(nearest_directory "${path%/*}")/" "$(old identity)"
	check_entered_parents
	make_parents
	if [ "$(describe "$name")" != "$(old present)" ] || has_mount_point "$path"; then
		refuse path-changed
	fi
	record "$dir/parent" "$(identity_of .)$newline$(birth_of .)"
	if is_here "$name"; then
		to_store "$name" "$(places "$aside")"
	fi
	if [ "$type" != absent ]; then
		record "$dir/placed" "$(birth_of "$direct$place")"
		from_store "$place" "$name"
	fi
	cd /
	describe_set "$p_data" used

	control start "$dir/consumers"
	await_consumers "$dir/consumers"
	touch "$dir/started"
	if [ -n "$(old present)" ]; then
		describe_set "$aside" replaced
		examine_aside "$aside" || true
		fact former-set-aside place="$(places "$aside")"
		fact former-next
	else
		describe_set "$aside" absent
	fi
	echo "result data=$aside"
}

# rename_back ASIDE_PLACE: this can be repeated after a crash at any point.
rename_back() {
	local name="./${path##*/}" found
	# Nothing is stopped for a rollback that cannot work. The stop may take long, so look again after it.
	enter_known "${path%/*}/" "$(cat "$dir/parent")"
	cd /
	control stop "$dir/consumers"
	enter_known "${path%/*}/" "$(cat "$dir/parent")"
	clear_transit "$name"
	if [ ! -e "$dir/returned" ]; then
		if [ -z "$(old 'data absent')" ] && ! exists "$place" && is_here "$name"; then
			rm -f "$index/examined"
			record "$index/was-live" "$(cat "$dir/placed" 2>/dev/null)"
			found=$(birth_of "$name")
			to_store "$name" "$place"
			# A copy has another identity.
			[ "$found" != "$(cat "$index/was-live")" ] || record "$index/was-live" "$(birth_of "$direct$place")"
		fi
		record "$index/about" "$(cat "$dir/about")"
		record "$dir/returned" yes
	fi
	if exists "$1"; then
		from_store "$1" "$name"
	fi
	cd /
}

replace_undo() {
	local aside above
	if [ ! -e "$dir/aside" ] || [ -e "$dir/undone" ]; then
		return 0
	fi
	read -r aside <"$dir/aside"
	if [ ! -e "$data_index/$aside/about" ] || [ ! -e "$index/about" ]; then
		refuse data-discarded
	fi
	place=$(places "$p_data")
	if [ -e "$dir/parent" ]; then
		rename_back "$(places "$aside")"
	fi
	tac "$dir/made" 2>/dev/null | while read -r _ _ above; do
		rmdir "$direct$(decode_path "$above")" 2>/dev/null || true
	done
	record "$dir/undone" yes
	# Only the index is removed, so that no error can delete the former data.
	rm -r "${data_index:?}/$aside"
	fact path-back
}

# ---- discard

discard_state() {
	[ -z "$repository$p_snapshot$p_stop$p_accept" ] || refuse discard-params
	read_set
	[ "$type" != used ] || refuse data-in-place
	refuse_mounts_in "$p_data"
	echo "data $type $time $kib"
}

discard_show() {
	read_set
	case $type in
	restored) fact discard-restored time="$time" size="$(size_text "$kib")" ;;
	replaced | aside) fact discard-former time="$time" size="$(size_text "$kib")" ;;
	*) fact discard-copy time="$time" size="$(size_text "$kib")" ;;
	esac
	warn_if_was_live
	places "$p_data" | facts place path
	fact data-deleted
}

discard_apply() {
	remove_data "$p_data"
}

# ---- the phases

do_state() {
	if ! among 'discard admit dismiss' "$verb" && { is_barred "$path" || is_kernel "$path"; }; then
		refuse path-barred
	fi
	"${verb}_state"
}

do_show() {
	# A review has only ASCII, so that no name can pass for another. Other bytes stay encoded.
	if among '*%20* *%25* *%5C*' "$object"; then
		fact decoded path="$(decode_path "$(echo "$object" | sed 's/%\([89A-F]\)/%25\1/g')")"
	fi
	"${verb}_show"
}

do_save() {
	[ "$verb" = replace ] || return 0
	cp "$index/about" "$dir/about"
	old consumer >"$dir/consumers"
	only_running <"$dir/consumers" >"$dir/ran"
}

do_apply() {
	"${verb}_apply"
}

do_undo() {
	if [ "$verb" = replace ]; then
		if rm "$dir/started" 2>/dev/null; then
			record "$dir/ran" "$(without_stopped_by_hand <"$dir/ran")"
		fi
		replace_undo
	elif [ "$verb" = recover ]; then
		recover_undo
	elif [ "$verb" = admit ]; then
		dismiss_apply
	elif [ -e "$dir/restored" ]; then
		restore_undo
	fi
}

do_keep() {
	[ "$verb" != recover ] || recover_keep
}

# Nothing may start on the wrong data, so this waits for a successful `undo`.
do_settle() {
	if [ -e "$dir/undone" ]; then
		control start "$dir/ran"
	fi
}
