#!/bin/sh
# Finds the repository and its password file in the job that makes the backups.
# shellcheck disable=SC2154
[ -x /usr/bin/restic ] || exit 0
opens() {
	env -i PATH="$PATH" HOME=/root timeout 10 restic -r "$repo" --password-file "$password" --no-cache --no-lock \
		cat config </dev/null >/dev/null
}
restic_jobs | {
	taken='' any=''
	while IFS=$tab read -r owner job repo password; do
		any=yes
		is_repository "$job" "$repo" || continue
		if [ "$owner" != root ]; then
			not_opened "$repo" 'others than root can change its job'
		elif [ "$taken" ]; then
			not_opened "$repo" 'the check opens only one repository of a host'
		elif [ "${password#/}" = "$password" ] || [ ! -f "$password" ]; then
			not_opened "$repo" 'no password file was found in its job'
		elif [ "${repo#/}" = "$repo" ] && ! opens; then
			not_opened "$repo" 'root cannot open it with only the password file'
		else
			param restic_repo "$repo"
			param restic_password_file "$password"
			taken=yes
		fi
	done
	[ "$any" ] || note 'it is installed, but no cron job or unit runs it'
}
