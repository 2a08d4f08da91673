#!/usr/bin/env bash
# Unusual and hostile Compose projects. The types container and image, with Docker and with Podman.
# shellcheck source=tests/lab/shop.sh
. "$(dirname -- "$0")/shop.sh" "$@"

started() { on "$host" "$engine" inspect -f '{{.State.StartedAt}}' "$name"; }
status() { on "$host" "$engine" inspect -f '{{.State.Status}}' "$name"; }

all_hosts=(bastion docker1 store1)
estate_make
keep_logins
on store1 sh -c 'cat >/etc/containers/registries.conf.d/lab.conf' <<<$'[[registry]]\nlocation = "docker1:5000"\ninsecure = true'
change committed 'path: /srv/shop, do: directory' "$(shop 1)" "$up"
on docker1 docker pull -q "$registry/db:2" >/dev/null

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

say "a project gets the values of its .env, and no directory of root in place of its own"
# shellcheck disable=SC2016 # Compose expands these
settings='    environment: [TZ=$TZ, LC_ALL=$LC_ALL]\n    volumes: [~/data/:/data]'
on docker1 install -D -m 0644 /dev/stdin /srv/own/compose.yaml <<<"$(printf %b "services:\n$(service a db:1)$settings")"
on docker1 sh -ec 'cd /srv/own; printf "TZ=Asia/Tokyo\nLC_ALL=ja\n" >.env; HOME=/home/max docker compose up -d 2>/dev/null'
data() { on docker1 docker inspect -f '{{range .Mounts}}{{.Source}}{{end}}' own-a-1; }
change fails 'compose: /srv/own, do: down'
same "$(data)" /home/max/data "its volume after a rollback"
change committed 'file: /srv/own/compose.yaml, edit: [{old: "db:1", new: "db:2"}]' 'compose: /srv/own, do: up, stays: 1s'
same "$(data)" /home/max/data "its volume"
holds "$(on docker1 docker exec own-a-1 cat /proc/1/environ | tr '\0' '\n' | sort | xargs)" 'LC_ALL=ja .*TZ=Asia/Tokyo' "its environment"
change rolled-back 'file: /srv/own/compose.yaml, edit: [{old: "~/data", new: "~/other"}]' 'compose: /srv/own, do: up'
holds "$said" 'write the whole path' "the reason"
on docker1 docker rm -f own-a-1 >/dev/null

say "what is refused"
change rolled-back 'file: /srv/shop/compose.yaml, content: "services: [x]"'
holds "$said" 'config -q. finds an error' "the reason"
on docker1 install -D -m 0644 /dev/null /srv/named/my-compose.yml
refuses 'no compose file of a usual name' 'compose: /srv/named, do: up'
refuses 'not asked before an approval' 'image: 192.0.2.1/secret'
refuses 'does not offer' "image: $registry/db:9"
refuses 'no container of this name' "container: \"$(on docker1 docker ps -ql)\", do: restart"

say "neither a label nor a failure gives away anything"
directory='/x|y|;eid>/root/owned;#'
labelled() # SERVICE
{
	on docker1 docker create --name labelled --network none --label=com.docker.compose.{oneoff=False,project=x,"service=$1"} \
		-l "com.docker.compose.project.working_dir=$directory" "$registry/db:1" >/dev/null
}
labelled 'a --format={{.Config.Env}} running'
refuses 'Compose has not made' "compose: '$directory', do: up"
on docker1 sh -ec 'docker commit -c "LABEL com.docker.compose.project.environment_file=data/env" shop-db-1 chooser
	docker rm labelled; docker create --name labelled chooser' >/dev/null
refuses 'labelled or its image has labels' "$up"
on docker1 docker rm labelled >/dev/null
labelled _a
propose_steps "compose: '$directory', do: up"
review "$id"
on docker1 test ! -e /root/owned || fail "a review has run a command"
on docker1 sh -ec 'docker rm labelled >/dev/null; mkdir /srv/leak; umask 077; echo TOKEN=treasure >/srv/leak/.env'
# shellcheck disable=SC2016 # Compose expands these
for setting in "image: $registry/db:1, user: '\$TOKEN'" 'image: db:$TOKEN'; do
	change rolled-back "file: /srv/leak/compose.yaml, content: \"services: {a: {network_mode: none, $setting}}\"" 'compose: /srv/leak, do: up'
	holds "$said" "proposal output $id --fetch" "the reason"
	lacks "$said" treasure "the reason"
done
# shellcheck disable=SC2016
on docker1 sh -c 'echo "A=b\$treasure" >/srv/shop/.env'
change rolled-back "$up"
lacks "$said" treasure "the reason"
on docker1 rm /srv/shop/.env

say "the review says whether an override is used"
on docker1 sh -c 'echo "services: {}" >/srv/shop/compose.override.yaml'
propose_steps "$up"
review "$id"
holds "$view" 'also uses compose.override.yaml' "a new override"
on docker1 touch -d 2020-01-01 /srv/shop/compose.override.yaml
review "$id"
holds "$view" 'still does not use compose.override.yaml' "an old override"
on docker1 rm /srv/shop/compose.override.yaml

say "the files of a new project are named and bound"
on docker1 sh -ec 'mkdir /srv/new; cd /srv/new; touch "1\c.yml" real compose.override.yaml; ln -s real compose.yaml'
for step in 'compose: /srv/new, do: up' 'compose: /srv/new, do: up, files: real'; do
	propose_steps "$step"
	review "$id"
	holds "$view" 'can show: (compose.override.yaml compose.yaml|real)$' "the review"
	on docker1 sh -c 'echo "# more" >>/srv/new/real'
	approve_reviewed "$id" docker1 >/dev/null 2>&1 || true
	same "$(proposal_state "$id")" outdated "after its file has changed"
done
on docker1 sh -ec 'mkdir /root/closed; touch /root/closed/compose.yaml'
on docker1 ln -s /root /srv/way
for directory in /root/closed /srv/way/closed; do
	propose_steps "compose: $directory, do: up"
	review "$id"
	holds "$view" 'NOT BOUND' "a closed directory"
	lacks "$view" compose.yaml "a closed directory"
done

say "root obeys no file that an ordinary account can change"
blog='compose: /srv/blog, do: up, stays: 1s'
on docker1 install -D -m 0664 /dev/stdin /srv/blog/compose.yaml <<<"$(printf %b "x-key: &k include\n*k : ['\${PART:-db}.yml']\nservices:\n$(service a db:1)")"
on docker1 sh -ec 'useradd -U -G docker dora; cd /srv/blog; echo "services: {}" >db.yml
	chmod -R g+w .; chown -R dora: .; install -d -o 999 data'
change committed "$blog"
refuses 'can change /tmp: use another' "$blog, files: 'compose.yaml,/tmp/site.yml'"
change rolled-back 'path: /srv/blog/db.yml, do: mode, owner: luna' "$blog"
holds "$said" 'chown root /srv/blog/db.yml' "the reason"
on docker1 install -o luna /dev/stdin /srv/blog/.env <<<'"invalid'
refuses 'chown root /srv/blog/.env' "$blog"
change committed 'file: /srv/blog/compose.yaml, edit: [{old: "db:1", new: "db:2"}]'
holds "$view" 'not validated' "the review"

# job STEP: run it with the apply key's rights, and print the output of its phases.
job()
{
	local name=j$RANDOM text
	text="job $name docker1"$'\n'"step $1"
	printf '1 start %s 0 %.64s\n%s\n' $name "$(sha256sum <<<"$text")" "$text" | runner_says
	# shellcheck disable=SC2016 # the host's shell expands it
	on docker1 timeout 60 sh -c 'until grep -Eq "^(applied|end)" $0/log; do sleep 0.2; done' "/var/lib/opsdeck-host/jobs/$name"
	echo "1 undo $name 0" | runner_says
	# shellcheck disable=SC2016
	on docker1 timeout 60 sh -c 'until grep -q ^end $0/log; do sleep 0.2; done; cat $0/1/*.out' "/var/lib/opsdeck-host/jobs/$name"
}
runner_says() { on docker1 /usr/local/lib/opsdeck/opsdeck-host apply >/dev/null; }

say "such a project can be taken down, but no rollback starts it"
propose_steps 'compose: /srv/blog, do: down'
review "$id"
holds "$view" 'it is not started again' "the review"
holds "$(job 'compose down /srv/blog')" '/srv/blog/.env" remedy="chown root' "the rollback"
same "$(on docker1 docker ps -aqf name=blog)" '' "its containers"
on docker1 rm /srv/blog/.env

say "a file that only up reads is tested too"
on docker1 install -D -m 0644 /dev/stdin /srv/one/app/compose.yaml <<<'services: {a: {image: "'"$registry"'/db:1", network_mode: none,
  security_opt: [seccomp=/srv/one/rules.json]}}'
on docker1 install -o luna -m 0644 /dev/stdin /srv/one/rules.json <<<'{"defaultAction": "SCMP_ACT_ALLOW"}'
change rolled-back 'compose: /srv/one/app, do: up, stays: 1s'
holds "$said" 'chown root /srv/one/rules.json' "the reason"
on docker1 chown root /srv/one/rules.json
change committed 'compose: /srv/one/app, do: up, stays: 1s'

say "the containers of another directory with the same name are safe"
on docker1 sh -ec 'cp -r /srv/one /srv/two; cd /srv/two/app; sed -i s/{a:/{b:/ compose.yaml; docker compose up -d 2>/dev/null'
for verb in up down; do refuses 'started from another directory' "compose: /srv/one/app, do: $verb"; done
on docker1 docker rm -f app-{a,b}-1 >/dev/null

say "a never line holds against a line for the project"
for each in 'shop-db-1 down /srv/shop' '/srv/shop/compose.yaml down /srv/shop' '/srv/blog/db.yml up /srv/blog' 'blog-a-1 up /srv/blog'; do
	on docker1 sed -i "1i never ${each%% *}" /usr/local/lib/opsdeck/boundary
	holds "$(job "compose ${each#* }")" "name-barred name=\"${each%% *}\"" "the job"
	on docker1 sed -i 1d /usr/local/lib/opsdeck/boundary
done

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
