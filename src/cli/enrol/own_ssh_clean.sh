#!/bin/sh
# Waits for the end of its input. Then ends the ssh masters whose sockets are in the directory $1, and
# removes it.
read -r _
for socket in "${1:?}"/*.sock; do
	ssh -F /dev/null -O exit -S "$socket" x
done 2>/dev/null
rm -rf "$1"
