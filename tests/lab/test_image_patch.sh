#!/usr/bin/env bash
# What the verb patch can and cannot do under its narrow boundary line.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion docker1) checks=(files) host=docker1
host_keys() { [ "$1" != docker1 ] || echo 'watch: [/srv/shop/compose.yaml, /srv/shop/compose.override.yaml]'; }
boundary_of() { echo "may compose patch /srv/shop in=compose.* from=$registry/app:1.* to=$registry/app:1.* stays=*"; }
prepare_hosts()
{
	local tag
	for tag in 1.2.{2,3,4,5} 1.3.0 2.0.0; do publish "app:$tag" "$tag"; done
	publish proxy:1 proxy
	start_project shop app=app:1.2.3 proxy=proxy:1
	on docker1 tee /srv/shop/compose.override.yaml >/dev/null <<-END
		x-image: &app "$registry/app:1.2.3"
		services:
		  proxy: {labels: {base_image: "$registry/app:1.2.3", hint: "see image: $registry/app:1.2.3"}}
		  app: {depends_on: {migrate: {condition: service_completed_successfully}}}
		  migrate: {image: *app, network_mode: none, command: [cat, /version]}
		  worker: {image: *app, network_mode: "service:app"}
	END
	on docker1 sh -ec 'cd /srv/shop; echo A=b >.env; printf "    %s\n" "env_file: .env" "depends_on: [app]" >>compose.yaml
		docker compose --progress quiet up -d; chmod 0600 compose.yaml'
}
patch() # OLD_TAG NEW_TAG [TAG_OF_THE_DIGEST]
{
	echo "compose: /srv/shop, do: patch, in: [compose.yaml, compose.override.yaml], stays: 1s, from: '$registry/app:$1', to: '$registry/app:$2@$(digest_of "app:${3:-$2}")'"
}

estate_make
keep_logins

say "only the last number rises, and the digest is that of the tag"
refuses 'only raise the last number' "$(patch 1.2.3 1.3.0)"
refuses 'only raise the last number' "$(patch 1.2.3 1.2.2)"
refuses 'does not confirm' "$(patch 1.2.3 1.2.4 2.0.0)"
refuses 'keeps the name' "$(patch 1.2.3 1.2.4 | sed s/app:1.2.4/other:1.2.4/)"
refuses 'has the image' "$(patch 1.2.2 1.2.4)"
refuses 'written in compose.yaml: name that file' "$(patch 1.2.3 1.2.4 | sed s/compose.yaml/other.yaml/)"

say "an ordinary account owns the directory"
on docker1 chown nobody /srv/shop
refuses 'an ordinary account can change /srv/shop' "$(patch 1.2.3 1.2.4)"
on docker1 chown root /srv/shop

say "somebody's other edit does not take effect"
on docker1 sed -i '/worker:/s/}$/, user: "1"}/' /srv/shop/compose.override.yaml
refuses 'shop-worker-1 differs from its files in: user' "$(patch 1.2.3 1.2.4)"
on docker1 sed -i 's/, user: "1"//' /srv/shop/compose.override.yaml

say "a key that is called image, but is not the image of a service"
relabel() { on docker1 sh -ec "cd /srv/shop; sed -i '/labels/s/{$1:/{$2:/' compose.override.yaml; docker compose --progress quiet up -d"; }
relabel base_image image
change rolled-back "$(patch 1.2.3 1.2.4)"
holds "$said" 'more than an image' "the reason"
review "$(propose "{title: t, reason: r, steps: [{host: docker1, $(patch 1.2.3 1.2.4)}]}")"
lacks "$view" FAILED "the review of an image that was never tried"
relabel image base_image

say "a private file and an open one are patched, and their references follow"
change committed "$(patch 1.2.3 1.2.4)"
same "$(versions_of shop) $(on docker1 stat -c %a /srv/shop/compose.yaml)" '1.2.4 proxy 1.2.4 600' "the versions, and the file's mode"
lacks "$(ops_git show main:refs/docker1/files/srv/shop/compose.yaml)" services "the reference"
same "$(on docker1 docker logs shop-migrate-1)" 1.2.4 "the service that runs once"
no_drift "a patch"

say "earlier drift stays drift"
on docker1 sh -c 'echo "# by hand" >>/srv/shop/compose.yaml'
change committed "$(patch 1.2.4 1.2.5)"
sweep
holds "$(deck max status --all)" ' drift ' "the earlier drift"

say "a patch that drops the image's health check is rolled back"
publish app:1.5.0 1.5.0 'HEALTHCHECK --interval=1s CMD /bin/healthy'
publish app:1.5.1 1.5.1
on docker1 sh -ec 'cd /srv/shop; sed -i s/1.2.5/1.5.0/ ./*.yaml; docker compose --progress quiet up -d'
is_healthy() { [ "$(on docker1 docker inspect -f '{{.State.Health.Status}}' shop-worker-1)" = healthy ]; }
until_true 60 "the health check" is_healthy
change rolled-back "$(patch 1.5.0 1.5.1)"
holds "$said" 'worker has no health check' "the reason"

say "a registry with its own certificate and a login is asked as Docker would ask it"
lend_curl docker1
address=$("$lab" addr docker1)
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab -addext "subjectAltName=IP:$address" -keyout - 2>/dev/null |
	on docker1 install /dev/stdin /etc/docker/registry/tls.pem
on docker1 sh -es <<-'END'
	cd /etc/docker/registry
	perl -le 'print "max:", crypt "secret", q($2b$04$) . "." x 22' | install /dev/stdin users
	sed -i "s|5000\"|&, tls: {certificate: $PWD/tls.pem, key: $PWD/tls.pem}|" config.yml
	echo "auth: {htpasswd: {realm: lab, path: $PWD/users}}" >>config.yml
	systemctl restart docker-registry
END
ask() { on docker1 /usr/local/lib/opsdeck/opsdeck-images digest "$address:5000/app:2.0.0"; }
on docker1 install -D -m 600 /etc/docker/registry/tls.pem "/etc/docker/certs.d/$address:5000/ca.crt"
until_true 30 "the login" on docker1 docker login -u max -p secret "$address:5000" >/dev/null 2>&1
same "$(ask)" "$(digest_of app:2.0.0)" "the digest"
on docker1 rm -r /etc/docker/certs.d
same "$(ask)" '' "the answer with an unknown certificate"
say "done"
