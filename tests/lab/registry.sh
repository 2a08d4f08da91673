# shellcheck shell=bash
# Stand-in applications in the registry of docker1. Sourced after common.sh.

registry=127.0.0.1:5000

# publish NAME:TAG VERSION: an image that has this word in /version, and that Docker does not keep. The version "brief"
# ends after five seconds, and with "sick" /bin/healthy fails.
publish()
{
	on docker1 sh -es "$registry/$1" "$2" >/dev/null <<-'END'
		cd "$(mktemp -d)"
		mkdir bin
		cp /bin/busybox bin
		for program in sh sleep cat grep httpd; do ln -s busybox bin/$program; done
		echo "$2" >version
		printf '%s\n' '#!/bin/sh' '! grep -q sick /version' >bin/healthy
		printf '%s\n' '#!/bin/sh' 'grep -q brief /version && sleep 5 && exit 3' 'trap exit TERM' 'sleep 100000 & wait' >bin/run
		chmod 0755 . bin/healthy bin/run
		old=$(docker images -q "$1")
		tar -cf - . | docker import -c 'CMD ["/bin/run"]' - "$1"
		docker push -q "$1"
		docker rmi "$1"
		[ -z "$old" ] || docker tag "$old" "$1"
	END
}

# service NAME IMAGE: its lines in a compose file, for a text of YAML in double quotes.
service() { printf '  %s:\\n    image: %s\\n    network_mode: none\\n' "$1" "$registry/$2"; }
