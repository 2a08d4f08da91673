#!/bin/sh
# Adds the line $2 for the key $1 to the login's authorized_keys. An existing line is replaced only if
# opsdeck wrote it and it lacks a permission. The file is rewritten in place, because on Proxmox it is
# a link; appending first stops at a full disk before the other keys are at risk.
umask 077
f=$HOME/.ssh/authorized_keys
[ ! -w /etc/dropbear/authorized_keys ] || f=/etc/dropbear/authorized_keys
grep -qsxF "$2" "$f" && exit
if grep -qsxF "restrict $1" "$f"; then
	rest=$(grep -vxF "restrict $1" "$f")
	printf '\n%s\n' "$2" >>"$f" || exit
	printf '%s\n' "$rest" "$2" >"$f"
elif ! grep -qsF "$1" "$f"; then
	mkdir -p "${f%/*}" && printf '\n%s\n' "$2" >>"$f"
fi
