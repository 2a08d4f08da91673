#!/bin/sh
# Unpacks the archive $2 into the directory $1, and checks that it is a backup.
set -e
umask 077
tar -xzf - --no-same-owner --no-same-permissions -C "$1" <"$2"
cd "$1"
# A symbolic link in the archive could make root copy any file.
if [ -n "$(find . ! -type f ! -type d)" ] ||
	[ ! -f state/backup-time ] || [ ! -f state/store.db ] || [ ! -f repo.bundle ]; then
	echo 'it has other contents' >&2
	exit 1
fi
