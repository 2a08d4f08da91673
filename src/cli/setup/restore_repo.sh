#!/bin/sh
# Fetches the commits of the unpacked backup $1 into the clone $2.
set -e
cd "$2"
git fetch -q "$1/repo.bundle" refs/opsdeck/accepted
if ! git merge-base --is-ancestor FETCH_HEAD HEAD; then
	git merge -q --ff-only FETCH_HEAD
fi
git fetch -q "$1/repo.bundle" '+refs/opsdeck/*:refs/opsdeck/*'
# A clone that was made from the bundle gets the original remote back.
case $(git remote get-url origin) in
*repo.bundle)
	git remote remove origin
	if [ -s "$1/remote" ]; then
		git remote add -- origin "$(cat "$1/remote")"
	fi
	;;
esac
