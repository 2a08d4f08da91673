#!/bin/sh
# Finds the local repositories of all jobs that run restic or borg.
{
	! command -v restic >/dev/null || backup_jobs restic
	! command -v borg >/dev/null || backup_jobs borg
} | cut -f3 | grep '^/' | head -n 16 | while read -r repo; do
	[ ! -f "$repo/config" ] || item backup_repos "$repo"
done
