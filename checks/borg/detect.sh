#!/bin/sh
# Finds the repository in the job that makes the backups.
[ -x /usr/bin/borg ] || exit 0
job_values borg ':: BORG_REPO' BORG_PASSCOMMAND | {
	taken='' owner=''
	while read -r next repo command; do
		owner=$next
		case $repo in
		-* | *'$'*) note 'a job runs it, but its repository cannot be read from that job' && continue ;;
		"$taken") continue ;;
		esac
		case $command in /*) is_roots "$command" || command=/bin/false ;; *) command=/bin/false ;; esac
		if [ "$taken" ]; then
			note "only one repository of a host is watched, so $repo is not"
		elif [ "$owner" != root ]; then
			note "$repo: others than root can change its job, so it was not tried"
		elif env -i PATH="$PATH" HOME=/root BORG_PASSCOMMAND="$command" BORG_RELOCATED_REPO_ACCESS_IS_OK=yes \
			BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes timeout 20 borg --bypass-lock list --last 1 "$repo" >/dev/null; then
			param borg_repo "$repo"
			[ "$command" = /bin/false ] || param borg_passcommand "$command"
			taken=$repo
		else
			note "$repo: root cannot open it; let BORG_PASSCOMMAND name a program that prints the passphrase without arguments"
		fi
	done
	[ "$owner" ] || note 'it is installed, but no cron job or unit runs it'
}
