#!/bin/sh
# The functions for the scripts under `detect`; see opsdeck-check(5). survey.c puts them before each script, after those of
# opsdeck-backup.sh.
# shellcheck disable=SC2154

# Any account may have named a file, and could add lines of its own with a line break.
say() { case $* in *[[:cntrl:]]*) ;; *) printf 'opsdeck:%s\n' "$*" ;; esac }
note() { say note "$@"; }
# words VERB NAME WORDS...: one odd word must not spoil the whole list.
words() {
	for word; do
		case $word in '' | *[!A-Za-z0-9_./:@+=-]*) note "$(shown "$3") is left out: it has unusual characters" && return ;; esac
	done
	say "$@"
}
param() { words param "$@"; }
item() { words item "$@"; }
hint() { words hint "$@"; }
watch() { case $1 in *[[:space:]]*) ;; *) say watch "$1" ;; esac }

# shown PLACE: a path as it is. The rest of a URL may have a secret.
shown() { case $1 in /*) printf %s "$1" ;; *) printf '%s...' "${1%%[!A-Za-z0-9.-]*}" ;; esac }

# hours_key DAYS: print the key for a repository whose job runs less often than daily.
hours_key() { case $1 in - | 1) ;; *) echo "hours=$(($1 * 24 + 2))" ;; esac }

# find_repositories PROGRAM ARGUMENT...: add each repository to PROGRAM_repos that this command can open as its job would.
find_repositories() {
	[ "$(id -u)" = 0 ] && command -v "$1" >/dev/null || return 0
	backup_jobs "$1" | head -n 16 | {
		any='' taken=$tab
		while IFS=$tab read -r user job repo days settings; do
			any=yes
			case $repo in /*) less='only its last write is watched' ;; *) less='not watched' ;; esac
			if [ "$repo" = - ]; then
				note "$job runs it, but opsdeck cannot tell with which repository"
			elif [ "$user" = - ]; then
				note "$repo: $less, since several accounts can change its job, $job"
			elif [ "${taken#*"$tab$repo$tab"}" != "$taken" ]; then
				note "$repo as $user sees it, since a job of another account has the same name for its repository"
			elif (run_job "$user" "$settings" 12 "$@") >/dev/null 2>&1; then
				taken=$taken$repo$tab
				# shellcheck disable=SC2046 # words
				item "$1_repos" "$repo" $([ "$user" = root ] || echo "user=$user") $(hours_key "$days")
			elif [ "${repo#/}" != "$repo" ] && [ ! -f "$repo/config" ]; then
				note "$repo, the repository of $job, does not exist"
			else
				note "$repo: $less, since $user cannot open it with the settings of $job"
			fi
		done
		[ "$any" ] || note 'it is installed, but no cron job or unit was found that runs it'
	}
}
