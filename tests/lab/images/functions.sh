# shellcheck shell=bash
# The shell functions that the cases in this directory use on docker1.

registry=127.0.0.1:5000

# publish NAME:TAG VERSION [OPTION...]: a web application on port 8080, with this word in /version. It answers with 500
# if that word is "error", or if it has a file /broken. The options are those of `docker import`. $layout may be a script that adds files.
# shellcheck disable=SC2016 # code for the image
publish() (
	image=$registry/$1 version=$2
	shift 2
	cd "$(mktemp -d)" || exit
	mkdir -p bin etc tmp www/cgi-bin
	cp /bin/busybox bin
	for program in sh sleep cat grep httpd touch ls wget mkdir mv; do ln -s busybox bin/$program; done
	ln -s usr/lib lib
	ln -s usr/lib64 lib64
	echo 'root:x:0:0::/:/bin/sh' >etc/passwd
	echo 'root:x:0:' >etc/group
	echo "$version" >version
	printf '%s\n' '#!/bin/sh' 'if [ -e /broken ] || grep -q error /version; then echo "Status: 500"; fi' \
		'echo "Content-Type: text/html"; echo; cat /version' >www/cgi-bin/index.cgi
	printf '%s\n' '#!/bin/sh' 'trap exit TERM' 'httpd -f -p "${PORT:-8080}" -h /www & wait' >bin/run
	chmod 0755 . bin/run www/cgi-bin/index.cgi
	eval "${layout-}"
	old=$(docker images -q "$image")
	tar -cf - . | docker import -c 'CMD ["/bin/run"]' "$@" - "$image"
	docker push -q "$image"
	docker rmi "$image"
	[ -z "$old" ] || docker tag "$old" "$image"
) >/dev/null

# up DIRECTORY [OPTION...]
up() (
	cd "$1" || exit
	shift
	docker compose --progress quiet "$@" up -d
)

# status_of [OPTION...] URL: ask this host, whatever the name in the URL.
status_of() { curl -sk -m 3 -o /dev/null -w '%{http_code}' --connect-to ::127.0.0.1: "$@"; }
version_of() { docker exec "$1" cat /version; }
fact() { docker inspect -f "{{$2}}" "$1"; } # CONTAINER FIELD

# await COMMAND: it has two minutes to succeed.
await() {
	local end=$((SECONDS + 120))
	until (eval "$1") >/dev/null 2>&1 || ((SECONDS > end)); do sleep 0.5; done
	(eval "$1")
}

remove_containers() {
	docker ps -aq | xargs -r docker rm -f >/dev/null
	docker network prune -f >/dev/null
}
