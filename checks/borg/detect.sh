#!/bin/sh
# Finds the repository in the job that makes the backups.
# shellcheck disable=SC2154
[ -x /usr/bin/borg ] || exit 0
opens() {
	env -i PATH="$PATH" HOME=/root BORG_PASSCOMMAND="$command" BORG_RELOCATED_REPO_ACCESS_IS_OK=yes \
		BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes timeout 10 borg --bypass-lock list --last 1 -- "$repo" </dev/null >/dev/null
}
borg_jobs | {
	taken='' any=''
	while IFS=$tab read -r owner job repo command; do
		any=yes
		is_repository "$job" "$repo" || continue
		case $command in *' '*) command=/bin/false ;; *) is_roots "$command" || command=/bin/false ;; esac
		if [ "$owner" != root ]; then
			not_opened "$repo" 'others than root can change its job'
		elif [ "$taken" ]; then
			not_opened "$repo" 'the check opens only one repository of a host'
		elif opens; then
			param borg_repo "$repo"
			[ "$command" = /bin/false ] || param borg_passcommand "$command"
			taken=yes
		else
			not_opened "$repo" 'opening it takes the tag borg, borg_repo, and as borg_passcommand a script that prints the passphrase'
		fi
	done
	[ "$any" ] || note 'it is installed, but no cron job or unit runs it'
}
