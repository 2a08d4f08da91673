#!/bin/sh
# Finds the repository and its password file in the job that makes the backups.
[ -x /usr/bin/restic ] || exit 0
opens() {
	env -i PATH="$PATH" HOME=/root timeout 20 restic -r "$repo" --password-file "$password" --no-cache --no-lock cat config >/dev/null
}
job_values restic '-r --repo RESTIC_REPOSITORY' '-p --password-file RESTIC_PASSWORD_FILE' | {
	taken='' owner=''
	while read -r next repo password; do
		owner=$next
		case $repo in
		- | *'$'* | *://*:*@*) note 'a job runs it, but its repository cannot be read from that job' && continue ;;
		"$taken") continue ;;
		esac
		if [ "$taken" ]; then
			note "only one repository of a host is watched, so $repo is not"
		elif [ "${password#/}" = "$password" ] || [ ! -f "$password" ]; then
			note "$repo: its job names no password file"
		elif [ "${repo#/}" = "$repo" ] && ! { [ "$owner" = root ] && opens; }; then
			note "$repo: root cannot open it with only the password file"
		else
			param restic_repo "$repo"
			param restic_password_file "$password"
			taken=$repo
		fi
	done
	[ "$owner" ] || note 'it is installed, but no cron job or unit runs it'
}
