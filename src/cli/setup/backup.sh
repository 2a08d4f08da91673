#!/bin/sh
# Completes the directory $1, which has the store already, and writes it as an archive. $2 is the state directory and $3 the
# ops repo. Pairs of a name in the archive and a path follow. backup.c sets $find_remote to the text of that script.
# shellcheck disable=SC2154
set -e
cd "$1"
state=$2 repo=$3
shift 3
for name in estate.key known_hosts plans runner; do
	if [ -e "$state/$name" ]; then
		cp -Rp "$state/$name" state
	fi
done
while [ $# -gt 0 ]; do
	mkdir -p "${1%/*}"
	if [ -e "$2" ]; then cp "$2" "$1"; else echo "opsdeck: there is no $2, so the backup lacks it" >&2; fi
	shift 2
done
git -C "$repo" bundle create -q "$PWD/repo.bundle" --all
echo "ref: $(git -C "$repo" symbolic-ref HEAD)" >HEAD
sh -c "$find_remote" sh "$repo" >remote 2>/dev/null
tar -czf - -- *
