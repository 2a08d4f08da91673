#!/usr/bin/env bash
# The images that opsdeck has pulled, and later replaced, are removed after two weeks. No other image is.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion docker1) checks=(files) host=docker1
names=(named needed plain used) var=/var/lib/opsdeck-host
host_keys() { [ "$1" != docker1 ] || echo 'watch: [/srv/shop/compose.yaml]'; }
boundary_of() { printf '%s\n' 'inspect command' 'may compose update /srv/* from=* to=* in=* data=* stays=*'; }
prepare_hosts()
{
	local name version
	for name in "${names[@]}"; do
		for version in 1 2 3; do publish "$name:$version" "$name$version"; done
	done
	publish plain:4 sick
	start_project shop named=named:1 needed=needed:1 plain=plain:1 used=used:1
}

update() # STATE OLD NEW NAME...
{
	local name from='' to=''
	for name in "${@:4}"; do
		from+=,$registry/$name:$2 to+=,$registry/$name:$3@$(digest_of "$name:$3")
	done
	change "$1" "compose: /srv/shop, do: update, in: compose.yaml, stays: 1s, from: '${from#,}', to: '${to#,}'"
}

# The expiry runs in the background. It inherits descriptor 7, so cat waits for its end.
expire_after() # DAYS
{
	on docker1 sh -ec "find $var/replaced -exec touch -d '$1 days ago' {} +; rm -f $var/last-expiry
		echo 1 watch | /usr/local/lib/opsdeck/opsdeck-host look 7>&1 | cat >/dev/null"
}
tags() { on docker1 docker images --format '{{.Tag}}' "$registry/$1" | sort | xargs; }

estate_make
keep_logins
update committed 1 2 "${names[@]}"
update committed 2 3 "${names[@]}"
last=$id
update rolled-back 3 4 plain
on docker1 sh -e >/dev/null <<-END
	docker tag $registry/named:2 $registry/named:mine
	docker rmi $registry/named:2
	docker create --name stopped --network none $registry/used:2
	mkdir -p $var/jobs/held/1
	echo end held >$var/jobs/held/log
	docker image inspect -f '{{.Id}}' $registry/needed:2 >$var/jobs/held/1/before
END

expire_after 13
same "$(tags plain)" '1 2 3 4' "after 13 days"
expire_after 15
same "$(tags plain)" '1 3' "the image that somebody else has pulled, and the present one"
same "$(tags named)" '1 3 mine' "an image that somebody has renamed"
same "$(tags used)" '1 2 3' "the image of a stopped container"
same "$(tags needed)" '1 2 3' "the image of an unresolved job"
on docker1 sh -c "echo end kept >>$var/jobs/held/log"
on docker1 docker rm stopped >/dev/null
expire_after 400
same "$(tags used)" '1 3' "once that container is gone"
same "$(tags needed)" '1 3' "once that job is resolved"
same "$(on docker1 grep -rho 'plain:[0-9]' $var/copies | sort | xargs)" 'plain:1 plain:2 plain:3 plain:4' "the copies that were replaced without a permit"

say "a revert pulls the images again"
id=$last
revert
same "$(versions_of shop)" 'named2 needed2 plain2 used2' "after the revert"

say "an image that has lost its tag to a newer build"
publish plain:2 rebuilt
update committed 2 2 plain
expire_after 15
same "$(tags plain)" '1 2' "the images without a tag"
say "done"
