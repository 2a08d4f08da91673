#!/bin/sh
# Finds the local repositories of all jobs that run restic or borg.
# shellcheck disable=SC2046,SC2154
{
	! command -v restic >/dev/null || backup_jobs restic
	! command -v borg >/dev/null || backup_jobs borg
} | cut -f3,4 | grep '^/' | awk '!seen[$1]++' | head -n 16 | while IFS=$tab read -r repo days; do
	[ ! -f "$repo/config" ] || item backup_repos "$repo" $(hours_key "$days")
done
