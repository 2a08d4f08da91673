#!/bin/sh
# The login of a recovery to a storage that is reached by SSH, for backup.sh; see RECOVERING A PROJECT in opsdeck-proposal(5).
#
# The new host makes a key for each repository, and deletes it once a recovery from there is kept. On a storage that is enrolled,
# the verb admit authorizes that key, and dismiss takes it away again. Anywhere else, the operator does.

storage_keys=$var/storage-keys
admitted_mark=opsdeck-recovery

# ---- the new host

# Print "PROGRAM NAME SECRET" for each repository. One that is declared here has "-" for its secret, and the others take the next.
# fleet.yml has _ for the brackets around an IPv6 address.
list_sources() {
	local secrets="$p_secrets," program name
	for name in $(list_param "$p_restic" | sed 's/^/restic:/') $(list_param "$p_borg" | sed 's/^/borg:/'); do
		program=${name%%:*} name=$(echo "${name#*:}" | sed 's|%2F|/|g')
		if find_repository "$name" || [ -z "${secrets%%,*}" ]; then
			echo "$program $name -"
		else
			echo "$program $(echo "$name" | sed -E 's,(^|//|@)_([0-9A-Fa-f]*:[0-9A-Fa-f:.]*)_([:/]),\1[\2]\3,') ${secrets%%,*}"
			secrets=${secrets#*,}
		fi
	done
}

# ssh_destination PROGRAM REPOSITORY: print "[ACCOUNT@]HOST/[PORT]", or fail if the repository is not reached by SSH.
ssh_destination() {
	case $1:$2 in
	*:-* | *@-* | *://-*) return 1 ;;
	restic:sftp://* | borg:ssh://*) set -- "${2#*://}" && echo "${1%%/*}/" | sed -E 's|:([0-9]+)/$|/\1|' | tr -d '[]' ;;
	restic:sftp:*) set -- "${2#sftp:}" && echo "${1%%:*}/" ;;
	borg:/* | borg:*://*) return 1 ;;
	borg:*\]:*) echo "${2%%\]:*}/" | tr -d '[' ;;
	borg:*:*) echo "${2%%:*}/" ;;
	*) return 1 ;;
	esac
}

# Print "SECRET DESTINATION NAME" for the repositories that are opened with a secret, and reached by SSH.
list_storages() {
	local program name secret destination
	list_sources | while read -r program name secret; do
		if [ "$secret" != - ] && destination=$(ssh_destination "$program" "$name"); then
			echo "$secret $destination $name"
		fi
	done
}

# make_storage_key SECRET: the review shows the key, so it is made before the approval. It opens nothing yet. Several reviews can run at once.
make_storage_key() {
	local new
	[ ! -e "$storage_keys/$1" ] || return 0
	command -v ssh-keygen >/dev/null || refuse recover-needs-ssh
	[ -d "$storage_keys" ] || mkdir -m 700 "$storage_keys"
	find "$storage_keys" -mindepth 1 -maxdepth 1 -mtime +7 -exec rm -rf {} +
	new=$(mktemp -d "$storage_keys/.XXXXXX")
	ssh-keygen -q -t ed25519 -N '' -C $admitted_mark -f "$new/key"
	mv -T "$new" "$storage_keys/$1" 2>/dev/null || rm -r "$new"
}

# key_word SECRET: print the public key as a word of a step, which cannot have every slash.
key_word() {
	cut -d ' ' -f 2 "$storage_keys/$1/key.pub" | tr /+ _-
}

storages_state() {
	local secret word all=''
	for secret in $(list_storages | cut -d ' ' -f 1); do
		make_storage_key "$secret"
		word=$(key_word "$secret") all="$all $word"
		echo "public $secret $word"
	done
	for word in $(list_param "$p_public"); do
		among "$all" "$word" || refuse storage-key-gone
	done
}

show_storages() {
	local secret name
	list_storages | while read -r secret _ name; do
		if ! list_param "$p_public" | grep -qxF -- "$(key_word "$secret")"; then
			fact storage-needs-key repository="$name"
			fact public-key line="$(cat "$storage_keys/$secret/key.pub")"
		fi
	done
	[ -z "$(list_storages)" ] || fact storage-key-learned
}

# A new host may never have logged in to the storage. Where ssh would ask about an unknown key, it learns the key, but only for a
# repository with a password, which proves that the data is genuine.
meet_storages() {
	local secret destination
	list_storages | while read -r secret destination _; do
		[ -f "$var/secrets/$secret" ] || continue
		offer_key "$secret"
		if ssh_to "$secret" "$destination" -G 2>/dev/null | grep -qx 'stricthostkeychecking ask'; then
			ssh_to "$secret" "$destination" -o StrictHostKeyChecking=accept-new >/dev/null 2>&1 || true
		fi
	done
}

# ssh_to SECRET DESTINATION OPTION...: log in as restic or borg would, and do nothing there.
ssh_to() {
	local program="$storage_keys/$1/ssh" host="${2%/*}" port="${2##*/}"
	shift 2
	may_obey ~root/.ssh/config && timeout 60 "$program" -n "$@" ${port:+-p "$port"} -- "$host" true
}

# offer_key SECRET: write the program that opsdeck-backup runs in the place of ssh. Once a key is named, ssh leaves out root's usual ones.
offer_key() {
	install -m 700 /dev/stdin "$storage_keys/$1/ssh" <<-END
		#!/bin/sh
		exec $(command -v ssh) -o BatchMode=yes $(printf -- '-o IdentityFile=%%d/.ssh/id_%s ' rsa ecdsa ed25519)-o IdentityFile=$storage_keys/$1/key "\$@"
	END
}

# forget_keys LISTING: delete the keys of the repositories that have been read. The others stay for the next try, which the storage may accept.
forget_keys() {
	local secret name
	list_storages | while read -r secret _ name; do
		rm -f "$storage_keys/$secret/ssh"
		if [ -e "$1" ] && ! grep ^unread "$1" | grep -qF " $name "; then
			rm -rf "${storage_keys:?}/$secret"
		fi
	done
}

# why_closed MESSAGES REPOSITORY: print the cause as a fact. The messages themselves may have secrets.
why_closed() {
	local key destination
	read -r key destination _ <<-END
		$(list_storages | name=$2 awk '$3 == ENVIRON["name"]')
	END
	# borg may end before it has passed on what ssh says.
	[ -z "$key" ] || ssh_to "$key" "$destination" 2>>"$1" >/dev/null || true
	if grep -Eiq 'wrong password|passphrase .*is incorrect' "$1"; then
		fact wrong-password
	elif grep -Eq 'Permission denied( \(|, please)|Too many authentication failures' "$1"; then
		if [ -z "$key" ]; then fact storage-refuses-login; else fact storage-refuses-key line="$(cat "$storage_keys/$key/key.pub")"; fi
	elif grep -Eq 'IDENTIFICATION HAS CHANGED|Host key for .* has changed' "$1"; then
		fact storage-key-changed
	elif grep -q 'Host key verification failed' "$1"; then
		fact storage-key-unknown
	elif grep -Eq 'Could not resolve hostname|no such host' "$1"; then
		fact storage-name-unknown
	elif grep -Eiq 'connection (refused|timed out)|no route to host|network is unreachable|i/o timeout' "$1"; then
		fact storage-unreachable
	elif grep -Eiq 'repository .*does not exist|not a valid repository|Is there a repository at' "$1"; then
		fact no-repository-there
	else
		fact cause-unknown how="$(how_to_read messages)"
	fi
}

# ---- the storage

# Print the last file from which sshd takes the account's keys. That is usually authorized_keys2, which nobody else uses.
# A file that is the same for all accounts would let the key log in as root.
authorized_file() {
	local home file
	home=$(account_entries passwd "$p_account" | awk -F : -v name="$p_account" '$1 == name { print $6; exit }')
	file=$(sshd_settings | awk '$1 == "authorizedkeysfile" { for (i = 2; i <= NF; i++) print $i }')
	file=$(echo "${file:-.ssh/authorized_keys}" | grep -vx none | grep -E '^[^/]|%u' | tail -n 1 | sed "s|^%h/||; s|%u|$p_account|g")
	[ -n "$file" ] || return 0
	among '/*' "$file" || file=${home%/}/$file
	[ -z "$home" ] || echo "$file" | grep -Ex '[A-Za-z0-9_./@+-]+' || true
}

sshd_settings() {
	sshd -T -C "user=$p_account,host=recovery,addr=192.0.2.1" 2>/dev/null || true
}

# edit_authorized [LINE]: replace the line of this key. Root writes only where the account cannot, and no other can put a link.
# Nor does it follow one, which could lead to the keys of another account.
edit_authorized() {
	edit_as "$p_account" 077 "${1-}" || { [ "$(readlink -m "$(old file)")" = "$(old file)" ] && may_obey "$(old file)" && edit_as root 022 "${1-}"; }
}

# edit_as ACCOUNT UMASK LINE: write in place, because on Proxmox the file is a link. No other key may move, since a write can
# fail halfway, and somebody may be adding one. So the old line becomes a comment of the same length. A file that has nothing else is removed,
# and one that was there but empty gets an empty line to prevent that.
# shellcheck disable=SC2016 # a script
edit_as() {
	"$lib/opsdeck-as" "$1" sh -ec '
		umask "$0"
		[ -r "$1" ] || LC_ALL=C ls -L "$1" 2>&1 | grep -q "No such file"
		if grep -qs -- "$2" "$1"; then
			LC_ALL=C sed "\\|$2|s/^.\{9\}/# ended: /" "$1" 1<>"$1"
			[ -h "$1" ] || grep -qv "^# ended: " "$1" || rm -f "$1" || true
		fi
		[ -n "$3" ] || exit 0
		mkdir -p "${1%/*}"
		[ ! -e "$1" ] || [ "$(tail -c 1 "$1" | wc -l)" = 1 ] || echo >>"$1"
		: >>"$1"
		size=$(wc -c <"$1")
		(printf "%s\n" "$3" >>"$1") || { truncate -s "$size" "$1"; exit 1; }' "$2" "$(old file)" "^restrict,expiry-time=.* $(admitted_key)" "$3" 2>/dev/null
}

admitted_key() {
	echo "ssh-ed25519 $(echo "$p_public" | tr _- /+)"
}

# The object is the repository's path, with /~ for the account's home.
forced_command() {
	if [ "$p_program" = restic ]; then
		echo 'internal-sftp -R'
	else
		echo "borg serve --append-only --restrict-to-repository $(echo "$object" | sed 's|^/~|.|')"
	fi
}

# What keeps the key from being authorized is no reason to refuse, since root on the new host may have a login of its own.
admit_state() {
	if [ -z "$p_account" ] || [ -z "$p_public" ] || among '*,*' "$p_public" || among '*[!A-Za-z0-9_./@:+~-]*' "$object" || [ "$verb$p_program" = admit ]; then
		refuse recover-params
	fi
	authorized_file | sed 's/^/file /'
	sshd_settings | awk '$1 == "forcecommand" && $2 != "none" { print "forced" }'
}

admit_show() {
	if [ -z "$(old file)" ]; then
		fact no-storage-account account="$p_account"
		return
	fi
	fact key-admitted file="$(old file)" account="$p_account"
	if was forced; then
		fact admitted-forced account="$p_account"
	elif [ "$p_program" = borg ]; then
		fact admitted-to-borg
	elif [ "$(id -u -- "$p_account")" = 0 ]; then
		fact admitted-to-all
	else
		fact admitted-to-sftp account="$p_account"
	fi
	fact key-removed
	echo revert
}

admit_apply() {
	[ -n "$(old file)" ] || return 0
	edit_authorized "restrict,expiry-time=\"$(date -d '2 days' +%Y%m%d%H%M)\",command=\"$(forced_command)\" $(admitted_key) $admitted_mark" ||
		fact cannot-admit file="$(old file)"
}

dismiss_state() { admit_state; }

dismiss_show() {
	echo revert
}

dismiss_apply() {
	[ -n "$(old file)" ] || return 0
	if edit_authorized; then fact key-dismissed file="$(old file)"; else fact cannot-dismiss file="$(old file)"; fi
}
