# shellcheck shell=bash disable=SC2154
# Images with the PostgreSQL 15, 17 and 18 of conda-forge, in the registry of docker1. Sourced after registry.sh.

programs=${OPSDECK_LAB_DIR:-/var/tmp/opsdeck-lab}/postgres
(
	flock 9
	umask 022
	for major in 15 17 18; do
		[ -x "$programs/$major/bin/postgres" ] || micromamba create -qy -p "$programs/$major" -c conda-forge "postgresql=$major" >/dev/null || exit
	done
) 9>/run/lock/opsdeck-lab-postgres || skip "this story needs micromamba, to get PostgreSQL from conda-forge"

copy_entrypoint() { tar -C "$lab_dir" --owner=0 --group=0 --mode=go=rX -cf - postgres | on docker1 tar -C /opt -xf -; }

# publish_postgres NAME MAJOR PGDATA VOLUME [whole]: docker1 must see $programs. Unless the image is whole, a container must mount them.
publish_postgres()
{
	on docker1 sh -es "$registry/$1:$2" "$2" "$3" "$4" "$programs" "${5-}" >/dev/null <<-'END'
		umask 022
		cd "$(mktemp -d)"
		chmod 755 .
		mkdir -p bin etc tmp var/lib/postgresql
		chmod 1777 tmp var/lib/postgresql
		cp /bin/busybox bin
		for program in $(bin/busybox --list); do [ -e "bin/$program" ] || ln -s busybox "bin/$program"; done
		cp -rL --parents /usr/bin/setpriv /usr/lib/locale/C.utf8 $(ldd /usr/bin/setpriv "$5/$2/bin/postgres" | grep -Eo '\s/lib[^ ]*' | sort -u) .
		[ -z "$6" ] || tar -cf - --exclude='*.a' --exclude=share/man --exclude=share/doc -C / "${5#/}/$2/bin" "${5#/}/$2/lib" "${5#/}/$2/share" | tar -xf -
		install /opt/postgres/docker-entrypoint.sh bin
		printf '%s\n' root:x:0:0::/:/bin/sh postgres:x:999:999::/:/bin/sh >etc/passwd
		tar -cf - . | docker import -c 'ENTRYPOINT ["docker-entrypoint.sh"]' -c 'CMD ["postgres"]' -c 'STOPSIGNAL SIGINT' \
			-c "ENV PATH=$5/$2/bin:/bin LANG=C.UTF-8 PG_MAJOR=$2 PGDATA=$3" -c "VOLUME $4" - "$1"
		docker push -q "$1"
		docker rmi "$1"
		rm -r "$PWD"
	END
}
