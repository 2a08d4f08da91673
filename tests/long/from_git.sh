#!/usr/bin/env bash
# Clones the last commit by its URL, builds and installs it, deletes the clone, and follows the tutorial.
set -euo pipefail
cd "$(dirname "$0")/../.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

git clone -q --depth 1 "file://$PWD" "$tmp/clone"
"$tmp/clone/tests/build" build install --prefix="$tmp/prefix"
rm -rf "$tmp/clone"
mkdir "$tmp/home"
tests/tools/tutorial | env -i -C "$tmp/home" HOME="$tmp/home" PATH="$tmp/prefix/bin:/usr/bin:/bin" sh -e
