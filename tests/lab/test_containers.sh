#!/usr/bin/env bash
# The kinds compose, image and container, with Docker, Compose 2 and a registry; container and image also with Podman.
# shellcheck source=tests/lab/kinds.sh
. "$(dirname -- "$0")/kinds.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

host_keys() { [ "$1" != docker1 ] || echo 'watch: [/srv]'; }
boundary_of()
{
	printf 'may %s\n' 'file * /srv/*' 'path * /srv/* owner=* group=* mode=*' 'compose * /srv/* images=* stays=* services=* project=* files=*' \
		'image * *:5000/* id=*' 'container * * stays=*'
}
prepare_hosts()
{
	publish db:1 one
	publish db:2 two
	publish db:3 sick
	publish app:latest one
	on store1 sh -c 'cat >/etc/containers/registries.conf.d/lab.conf' <<<$'[[registry]]\nlocation = "docker1:5000"\ninsecure = true'
}
shop() # DB_TAG
{
	printf 'file: /srv/shop/compose.yaml, content: "%s"' \
		"services:\n$(service app app:latest)$(service db "db:$1")    healthcheck: {test: [CMD, /bin/healthy], interval: 1s, retries: 1}\n"
}
up='compose: /srv/shop, do: up, stays: 1s'
stack()
{
	# shellcheck disable=SC2016 # the host's shell expands these
	on docker1 sh -c 'for c in $(docker ps -a --format "{{.Names}}" | sort); do echo $c $(docker exec $c cat /version 2>/dev/null); done' | xargs
}
tag() { on docker1 docker run --rm --network none "$registry/app:latest" cat /version; }
started() { on "$host" "$engine" inspect -f '{{.State.StartedAt}}' "$name"; }
status() { on "$host" "$engine" inspect -f '{{.State.Status}}' "$name"; }

all_hosts=(bastion docker1 store1) checks=(files) host=docker1
estate_make
keep_logins

say "a new project, with the images of its file"
back_and_forth stack 'path: /srv/shop, do: folder' "$(shop 1)" "$up"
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

say "an image that dies after two seconds gives way to the one that ran, although its name had moved"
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

say "a project keeps its name, its files and its profiles"
odd() { on docker1 docker ps --format '{{.Names}} {{.Image}}' -f name=odd | sort | xargs; }
on docker1 install -D -m 0644 /dev/stdin /srv/odd/prod.yml <<<"$(printf %b "services:\n$(service a db:1)    profiles: [x]\n    volumes: [/data]")"
on docker1 docker compose -p oddity -f /srv/odd/prod.yml --profile x up -d 2>/dev/null
change committed 'file: /srv/odd/prod.yml, edit: [{old: "db:1", new: "db:2"}]' 'compose: /srv/odd, do: up, stays: 1s'
same "$(odd)" "oddity-a-1 $registry/db:2" "the project"
propose_steps 'compose: /srv/odd, do: down'
review "$id"
holds "$view" 'volume without a name' "the review"
on docker1 sed -i s/x]/y]/ /srv/odd/prod.yml
approve_reviewed "$id" docker1 >/dev/null 2>&1 || true
same "$(proposal_state "$id")" outdated "after its file has changed"
approve "$id" docker1 >/dev/null
same "$(odd)" '' "after down"
revert
same "$(odd)" "oddity-a-1 $registry/db:2" "after the revert"

say "what is refused"
change rolled-back 'file: /srv/shop/compose.yaml, content: "services: [x]"'
holds "$said" 'config -q. finds a mistake' "the reason"
refuses 'not asked before an approval' 'image: 192.0.2.1/secret'
refuses 'does not offer' "image: $registry/db:9"
refuses 'no container of this name' "container: \"$(on docker1 docker ps -ql)\", do: restart"

say "neither a label nor a failure gives away anything"
folder='/x|y|;eid>/root/owned;#'
on docker1 docker create --name labelled --network none -l com.docker.compose.oneoff=False \
	-l "com.docker.compose.project.working_dir=$folder" "$registry/db:1" >/dev/null
propose_steps "compose: '$folder', do: up"
review "$id"
on docker1 test ! -e /root/owned || fail "a review has run a command"
on docker1 sh -ec 'docker rm labelled >/dev/null; mkdir /srv/leak; umask 077; echo TOKEN=treasure >/srv/leak/.env'
# shellcheck disable=SC2016 # Compose expands these
for setting in "image: $registry/db:1, user: '\$TOKEN'" 'image: db:$TOKEN'; do
	change rolled-back "file: /srv/leak/compose.yaml, content: \"services: {a: {network_mode: none, $setting}}\"" 'compose: /srv/leak, do: up'
	holds "$said" 'sudo cat' "the reason"
	lacks "$said" treasure "the reason"
done
# shellcheck disable=SC2016
on docker1 sh -c 'echo "A=b\$treasure" >/srv/shop/.env'
change rolled-back "$up"
lacks "$said" treasure "the reason"
on docker1 rm /srv/shop/.env

say "the files of a new project are named and bound"
on docker1 sh -ec 'install -d -o luna /srv/new; cd /srv/new; touch real compose.override.yaml; ln -s real compose.yaml'
for step in 'compose: /srv/new, do: up' 'compose: /srv/new, do: up, files: real'; do
	propose_steps "$step"
	review "$id"
	holds "$view" 'can show: (compose.override.yaml compose.yaml|real)$' "the review"
	holds "$view" 'luna can change its files' "the review"
	on docker1 sh -c 'echo "# more" >>/srv/new/real'
	approve_reviewed "$id" docker1 >/dev/null 2>&1 || true
	same "$(proposal_state "$id")" outdated "after its file has changed"
done
on docker1 sh -ec 'mkdir /root/closed; touch /root/closed/compose.yaml'
propose_steps 'compose: /root/closed, do: up'
review "$id"
holds "$view" 'NOT BOUND' "a closed folder"
lacks "$view" compose.yaml "a closed folder"

for each in 'docker1 docker shop-db-1' 'store1 podman web'; do
	read -r host engine name <<<"$each"
	say "a container of $engine"
	change fails "container: $name, do: stop, stays: 1s"
	same "$(status)" running "after the rollback"
	before=$(started)
	change committed "container: $name, do: restart, stays: 1s"
	[ "$(started)" != "$before" ] || fail "it was not restarted"
	change committed "container: $name, do: stop"
	change fails "container: $name, do: start, stays: 1s"
	same "$(status)" exited "after the rollback"
done

say "a rollback restarts a container with its old file"
change rolled-back 'file: /srv/queue/queue.conf, do: remove' 'container: queue, do: restart, stays: 4s'
holds "$said" 'queue (keeps restarting|has exited)' "the reason"
name=queue
same "$(status)" running "after the rollback"

say "an image for Podman"
has_image() { on store1 podman run --rm docker1:5000/db:1 cat /version; }
change committed 'image: docker1:5000/db:1'
publish db:1 two
back_and_forth has_image 'image: docker1:5000/db:1'
say "done"
