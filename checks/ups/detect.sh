#!/bin/sh
# Finds the devices that upsd knows. Any account could listen on its port, so root does not ask it.
[ -x /usr/bin/upsc ] || exit 0
account=$(id -un)
if [ "$(id -u)" = 0 ]; then
	account=nobody
fi
(as_account "$account" 10 /usr/bin/upsc -l) | grep -v ' ' | head -n 64 | while read -r name; do
	item ups "$name"
done
