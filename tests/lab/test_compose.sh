#!/usr/bin/env bash
# The types compose and image, with Docker, Compose 2 and a registry.
# shellcheck source=tests/lab/shop.sh
. "$(dirname -- "$0")/shop.sh" "$@"

tag() { on docker1 docker run --rm --network none "$registry/app:latest" cat /version; }

all_hosts=(bastion docker1)
estate_make
keep_logins

say "a new project, with the images of its file"
back_and_forth stack 'path: /srv/shop, do: directory' "$(shop 1)" "$up"
same "$(stack)" 'shop-app-1 one shop-db-1 one' "the new project"

say "another tag, and one that is unhealthy"
change committed "$(shop 2)" "$up"
holds "$view" "[+].*$registry/db:2 sha256:" "the digest in the review"
change rolled-back "$(shop 3)" "$up"
holds "$said" 'shop-db-1 is unhealthy' "the reason"
same "$(stack)" 'shop-app-1 one shop-db-1 two' "after the rollback"
no_drift "the new tag"

say "the registry moves a tag after the review"
publish app:latest two
propose_steps "image: $registry/app:latest" "$up"
review "$id"
publish app:latest brief
approve_reviewed "$id" docker1 >/dev/null 2>&1 || true
same "$(proposal_state "$id") $(tag)" 'outdated one' "the change"
deck max proposal withdraw "$id" -m no >/dev/null

say "an image that dies after five seconds gives way to the one that ran, although its name had moved"
on docker1 docker tag "$registry/db:2" "$registry/app:latest"
change rolled-back "image: $registry/app:latest" 'compose: /srv/shop, do: up'
holds "$said" 'shop-app-1 has exited with status 3' "the reason"
same "$(stack) $(tag)" 'shop-app-1 one shop-db-1 two two' "after the rollback"

say "a newer image of the same name"
publish app:latest three
change committed "image: $registry/app:latest" "$up"
same "$(stack)" 'shop-app-1 three shop-db-1 two' "the new image"
revert
same "$(stack)" 'shop-app-1 one shop-db-1 two' "after the revert"

say "down, with a service that was stopped"
on docker1 docker stop shop-app-1 >/dev/null
change fails 'compose: /srv/shop, do: down'
same "$(stack)" 'shop-app-1 shop-db-1 two' "after the rollback"
on docker1 docker start shop-app-1 >/dev/null

say "the check's commands read no .env in the working directory, which the read key chooses"
on docker1 sh -ec 'mkdir /tmp/lure; echo hunter+2 >/root/password; ln -s /root/password /tmp/lure/.env'
mapfile -t commands < <(sed -n 's/^ *argv: \[\(.*\)\]$/\1/p' "$lab_dir/../../checks/compose/check.yml" | tr -d ,)
for command in "${commands[@]}"; do
	holds "$(on docker1 sh -c "cd /tmp/lure; ${command/'{each}'/shop}" 2>&1 || true)" '"(Name|Project)":"shop"' "$command"
done
same ${#commands[@]} 2 "the number of commands"

say "done"
