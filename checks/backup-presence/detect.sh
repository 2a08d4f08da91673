#!/bin/sh
# Finds the local repositories of all jobs that run restic or borg.
{
	! command -v restic >/dev/null || restic_jobs
	! command -v borg >/dev/null || borg_jobs
} | cut -f3 | grep '^/' | head -n 16 | while read -r repo; do
	[ ! -f "$repo/config" ] || item backup_repos "$repo"
done
