#!/bin/sh
# Copies the state directory of the unpacked backup $1 to $2.
# The database comes last, so that an interrupted restore can be repeated.
set -e
umask 077
mkdir -p "$2"
mv "$1/state/store.db" "$1"
cp -Rp "$1/state/." "$2"
cp "$1/store.db" "$2/store.new"
mv "$2/store.new" "$2/store.db"
