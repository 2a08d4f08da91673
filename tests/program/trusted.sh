#!/bin/sh
# Which paths root runs or obeys, with the system's tools and with those of BusyBox.
# shellcheck disable=SC2016 # code for other shells
set -eu
if [ "$(id -u)" != 0 ] || ! unshare -m true; then
	echo "only root can make files of other accounts"
	exit 77
fi
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

umask 022
cd "$tmp"
printf '%s::/:\n' root:x:0:0 max:x:1000:1000 eve:x:1001:1001 >passwd
printf '%s\n' root:x:0: docker:x:27:max staff:x:50: web:x:60:eve,max remote:x:70:max,nova \
	'print admin:x:80:eve' max:x:1000: eve:x:1001: >group
sed '/^case $#:/,$d; /^PATH=/d' "$src/src/host/is_trusted.sh" "$src/src/host/opsdeck-host.sh" >functions
mkdir busybox
paths=$PATH
if command -v busybox >/dev/null; then
	busybox --install -s busybox
	paths="$paths $tmp/busybox"
fi

# says TEXT CODE: with the runner's functions and our accounts, the code prints this.
says()
{
	for path in $paths; do
		has "$(unshare -m sh -ec 'mount --bind passwd /etc/passwd; mount --bind group /etc/group; PATH=$0; sh -c "$1"' "$path" \
			". ./functions; kinds=$src/src/host/steps compose_files=''; if $2; then echo passes; else echo \"\$distrust\"; fi" 2>&1)" "$1"
	done
}
directory() # OWNER MODE TEXT
{
	chown "$1" d
	chmod "$2" d
	says "$3" "may_obey $tmp/link"
}
mkdir d d/sub
touch d/file
ln -s d/file link

step=owners
directory 0:0 755 passes
directory 1000:0 755 passes
directory 1001:0 755 "chown root $tmp/d\`"
directory 4711:0 755 chown

step="a review reveals nothing of a closed directory"
says passes "may_obey $tmp/link false"

step=groups
for gid in 27 50 1000; do directory 1000:$gid 775 passes; done
for gid in 60 70 1001 4711; do directory 0:$gid 775 "chmod go-w $tmp/d\`"; done
directory 0:0 757 chmod

step="a directory like /tmp"
directory 0:0 1777 'another directory'
says passes "may_obey $tmp/d/sub/absent"
for name in . absent sub/../absent; do says 'another directory' "may_obey $tmp/d/$name"; done

if [ -c /dev/fuse ] && (: <>/dev/fuse) 2>/dev/null; then
	step="a directory that its owner covers with FUSE is not absent"
	install -d -o 1001 covered
	says "can change $tmp/covered" "exec 7<>/dev/fuse
		/bin/mount -i -t fuse -o fd=7,rootmode=40000,user_id=1001,group_id=1001 x $tmp/covered || exit
		may_obey $tmp/covered/run"
fi

step="a name that the system creates for an account"
for name in /run/user/4711 /home/nobody-yet; do says "$name is not a plain" "may_obey $name/x"; done

step="what a compose file pulls in"
install -d p p/sub
install -d -o 1001 p/eve
echo 'include: [../compose.yaml, ../eve/x.yml]' >p/sub/more.yml
printf 'a:\n  extends:\n    file: eve/x.yml\n' >p/sub/prod.yml
ln -s ../busybox p/link
for text in 'include: [link/../eve/x.yml]' 'include: [ a.yml, "eve/x.yml" ]' 'include:\n- a.yml\n\n- eve/x.yml # why' 'include:\n  - path: sub/more.yml' \
	'a:\n  extends:\n    service: b\n    file: eve/x.yml' "a:\\n  env_file: $tmp/p/eve/env" 'include: [sub/prod.yml]'; do
	printf '%b\n' "$text" >p/compose.yaml
	says "chown root $tmp/p/eve" "may_obey_compose $tmp/p/compose.yaml"
done
for text in 'include: [${DIR}/x.yml]' 'env_file: *e' 'include: [git@example.org:x.git]' '\t"extends": {' \
	'\0357\0273\0277include: [x.yml]' 'env_file: &e env' 'include: [\nx.yml\n]' 'include:\n-\n  path: x.yml' \
	'include:\n  - path: a.yml\n    project_directory: eve' '? include\n: [x.yml]' ' COMPOSE_FILE=x.yml' \
	COMPOSE_FILE=sub/a.yml:b.yml "include: [eve's.yml]" '\0377\0376i\0n\0c\0l\0u\0d\0e\0:' '"\\x69nclude": [x]' '*key : [x]' \
	'#\rinclude: *x' '{"\\u0069nclude": [x]}' '{a: "b #1", include: [x]}' '#\0302\0205include: *x' '!!binary aQ==: x' '*k: x'; do
	printf '%b\n' "$text" >p/compose.yaml
	says 'write out its path' "may_obey_compose $tmp/p/compose.yaml"
done
printf 'a:\n  extends:\n    service: eve\n  env_file:\n  - .env\n  volumes:\n  - eve/include:/data\n' >p/compose.yaml
printf '%s\n' 'SPF="v=spf1 include:example.org"' DOCKER_COMPOSE_FILE=x COMPOSE_PATH_SEPARATOR=: >p/.env
says passes "may_obey_compose $tmp/p/compose.yaml"
echo COMPOSE_FILE=compose.yaml:eve/x.yml >p/.env
says chown "may_obey_compose $tmp/p/compose.yaml"

step=validators
for validator in docker nginx; do
	says 'not validated' "dir=$tmp object=$tmp/p/eve/x; . $src/steps/paths.sh
		find_validator() { validator=$validator-absent; }; run_validator"
done
echo "trusted: passed"
