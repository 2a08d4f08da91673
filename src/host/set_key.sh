#!/bin/sh
# Makes $2 the only line of the login's authorized_keys that ends with the comment $3; $1 is its key. With an empty $2,
# there is none afterwards. If $4 is "sole", the account is opsdeck's, and no other line stays. Prints "replaced" if
# another key was removed. The file is rewritten in place, because on Proxmox it is a link; appending first stops at a
# full disk before the other keys are at risk.
umask 077
f=$HOME/.ssh/authorized_keys
[ "$4" = sole ] || [ ! -w /etc/dropbear/authorized_keys ] || f=/etc/dropbear/authorized_keys
ours=" $3\$"
[ "$4" != sole ] || { ours=. && rm -f "${f}2"; }

# A line with this key stays, unless it lacks a permission: the nodes of a cluster share the file.
old=$(grep -s -e "$ours" "$f" | grep -vF -e "${1:-no key has this}")
weak=$(grep -sxF "restrict $1 $3" "$f" | grep -vxF -e "$2")
if [ "$2" ] && { [ "$weak" ] || ! grep -qsF "$1" "$f"; }; then
	mkdir -p "${f%/*}" || exit
	[ -z "$(tail -c 1 "$f" 2>/dev/null)" ] || echo >>"$f" || exit
	printf '%s\n' "$2" >>"$f" || exit
fi
[ "$old$weak" ] || exit 0
rest=$(grep -vxF -e "${old:-$weak}" -e "${weak:-$old}" "$f")
[ $? -le 1 ] && printf "%s${rest:+\\n}" "$rest" >"$f" || exit
[ -z "$old" ] || echo replaced
