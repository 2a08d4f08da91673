#!/usr/bin/env bats
# Which paths root runs or obeys, with the system's tools and with those of BusyBox.
# shellcheck disable=SC2016 # code for other shells

load ../tools/case.sh

# says TEXT CODE: with the runner's functions and our accounts, the code prints this.
says()
{
	for path in $paths; do
		has "$(unshare -m sh -ec 'mount --bind passwd /etc/passwd; mount --bind group /etc/group; PATH=$0; sh -c "$1"' "$path" \
			". ./functions; kinds=$src/src/host/steps; if $2; then echo passes; else echo \"\$distrust\"; fi" 2>&1)" "$1"
	done
}

directory() # OWNER MODE TEXT
{
	chown "$1" d
	chmod "$2" d
	says "$3" "may_obey $tmp/link"
}

reading() # CODE TEXT [VIEWER]
{
	echo "$1" >srv/p/compose.yaml
	says "$2" "mount --bind $tmp/srv /srv; export kinds HOME=/srv/p/closed; own_dir=$tmp/lib self=$tmp/lib/opsdeck-host
		case \$PATH in */busybox) PATH=/srv/bin:/srv/busybox ;; *) PATH=/srv/bin:/usr/sbin:/usr/bin ;; esac
		try_compose /dev/null '${3-}' /srv/p && echo \$compose_files"
}

make_project()
{
	# The lab has the real Compose. This stand-in runs compose.yaml, so that a case can say what is read.
	install -d srv/bin srv/p/sub srv/p/closed lib
	install -d -o 1001 srv/p/eve
	chmod 700 srv/p/closed
	install -o 1001 /dev/null srv/p/closed/x
	printf '#!/bin/sh\n[ "$2" = version ] || . ./compose.yaml\n' | install /dev/stdin srv/bin/docker
	"$src/tests/tools/runner-source" | sed '/^PATH=/d' "$src/src/host/is_trusted.sh" - >lib/opsdeck-host
	touch srv/p/sub/env
	truncate -s 5M srv/p/huge
	ln -s /srv/p/eve srv/p/link
	cp -a busybox srv
}

setup()
{
	start_case
	if [ "$(id -u)" != 0 ] || ! unshare -m true; then
		skip "only root can make files of other accounts"
	fi

	umask 022
	cd "$tmp"
	printf '%s::/:\n' root:x:0:0 max:x:1000:1000 eve:x:1001:1001 >passwd
	printf '%s\n' root:x:0: docker:x:27:max staff:x:50: web:x:60:eve,max remote:x:70:max,nova \
		'print admin:x:80:eve' max:x:1000: eve:x:1001: >group
	"$src/tests/tools/runner-source" | sed '/^case $#:/,$d; /^PATH=/d' "$src/src/host/is_trusted.sh" - >functions
	mkdir busybox
	paths=$PATH
	if command -v busybox >/dev/null; then
		busybox --install -s busybox
		paths="$paths $tmp/busybox"
	fi

	mkdir d d/sub
	touch d/file
	ln -s d/file link
}

@test "only root and the administrators are trusted as owners" {
	step=owners
	directory 0:0 755 passes
	directory 1000:0 755 passes
	directory 1001:0 755 "$tmp/d\" remedy=\"chown root"
	directory 4711:0 755 chown

	step="a review reveals nothing of a closed directory"
	says passes "may_obey $tmp/link false"
}

@test "only groups of administrators are trusted" {
	for gid in 27 50 1000; do directory 1000:$gid 775 passes; done
	for gid in 60 70 1001 4711; do directory 0:$gid 775 "$tmp/d\" remedy=\"chmod go-w"; done
	directory 0:0 757 chmod
}

@test "a directory like /tmp is not trusted" {
	directory 0:0 1777 distrust-sticky
	says passes "may_obey $tmp/d/sub/absent"
	for name in . absent sub/../absent; do says distrust-sticky "may_obey $tmp/d/$name"; done
}

@test "a directory that its owner covers with FUSE is not absent" {
	if [ ! -c /dev/fuse ] || ! (: <>/dev/fuse) 2>/dev/null; then skip "it needs FUSE"; fi
	install -d -o 1001 covered
	says "path=\"$tmp/covered\" remedy=" "exec 7<>/dev/fuse
		/bin/mount -i -t fuse -o fd=7,rootmode=40000,user_id=1001,group_id=1001 x $tmp/covered || exit
		may_obey $tmp/covered/run"
}

@test "a name that the system creates for an account is not trusted" {
	for name in /run/user/4711 /home/nobody-yet; do says "distrust-absent path=\"$name\"" "may_obey $name/x"; done
}

@test "what a compose file pulls in is checked too" {
	make_project
	reading 'cat sub/env' '/srv/p/compose.yaml /srv/p/sub/env'
	for code in 'cat eve/x' 'cat link/optional; true' 'cat sub/env && cat sub/../eve/x'; do
		reading "$code" '/srv/p/eve" remedy="chown root'
	done
	reading 'cat /tmp/optional; true' distrust-sticky
}

@test "large, special and closed files stay out of the view" {
	make_project
	reading 'cat huge' view-too-large
	for name in /proc/self/environ /dev/zero; do reading "head -c 1 $name" rejects; done
	reading 'cat closed/x' '/srv/p/closed/x" remedy="chown root'
	paths=$PATH
	reading 'cat closed/x' rejects as_nobody
}

@test "validators do not run on a file of another account" {
	make_project
	says not-validated "dir=$tmp object=$tmp/srv/p/eve/x; . $src/steps/paths.sh
		find_validator() { validator=nginx-absent; }; run_validator"
}

@test "the view works in a directory of its own, whatever the caller's IFS" {
	make_project
	echo true >srv/p/compose.yaml
	says passes "mount --bind $tmp/srv /srv; export kinds HOME=/srv/p/closed; own_dir=$tmp/lib self=$tmp/lib/opsdeck-host
		PATH=/srv/bin:/usr/sbin:/usr/bin IFS=\$newline; try_compose /dev/null '' /srv/p"
}

@test "the runner never asks sync for every file system" {
	printf '%s\n' '#!/bin/sh' 'echo "$*"' | install -D /dev/stdin stub/sync
	paths=$tmp/stub:$PATH
	says $'-d a b\n-f c' 'sync a b && sync -f c'
}
