#!/usr/bin/env bash
# New images in a real registry become proposals, which are applied, rolled back and reverted.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion docker1) checks=(files image-updates) host=docker1
host_keys() { [ "$1" != docker1 ] || echo 'tags: [compose], watch: [/srv/shop/compose.yaml], params: {image_wait_days: 0}'; }
boundary_of() { printf '%s\n' 'inspect command' 'may compose update /srv/* from=* to=* in=* data=* stays=*'; }
label='LABEL org.opencontainers.image'
prepare_hosts()
{
	publish app:1.9.0 stray
	publish app:1.0.0 one
	publish wiki:3.0 one
	publish store:16 sixteen 'ENV PGDATA=/data'
	publish proxy:latest one "$label.version=2.0.0"
	start_project shop app=app:1.0.0 proxy=proxy:latest store=store:16
	on docker1 sh -ec 'cd /srv/shop; echo "    environment: [ACCOUNTS=anna:sunshine]" >>compose.yaml; docker compose --progress quiet up -d'
	start_project wiki proxy=proxy:latest "wiki=wiki:3.0@$(digest_of wiki:3.0)"
}
rows() { deck max get updates --csv; }
requests() { on docker1 sh -c 'journalctl --sync; journalctl -u docker-registry' | grep -c 'curl/'; }
approve_update() # TITLE STATE
{
	id=$(image_proposal "$1")
	said=$(approve "$id" docker1 2>&1) || true
	same "$(proposal_state "$id")" "$2" "$1 ($said)"
}

estate_make
keep_logins

say "without curl, nothing is up to date; with it, an older build is no update"
find_image_updates
holds "$(rows)" 'cannot be asked: curl is not installed' "the table"
lend_curl docker1
is_answered() { sweep && [[ $(deck max status --all) = *'no updates for 5 images'* ]]; }
until_true 60 "a sweep has the answers" is_answered
before=$(requests)
sweep
same "$(requests)" "$before" "the number of requests after another sweep"

say "a tag, a digest and two major versions"
publish app:1.1.0 two "$label.source=https://github.com/example/app"
publish app:2.0.0 major
publish store:17 seventeen 'ENV PGDATA=/data'
publish proxy:latest two "$label.version=2.1.0"
find_image_updates
holds "$(rows)" 'shop/store.*a database needs a migration' "the table"
holds "$(rows)" 'github.com/example/app/releases' "the table"
image_proposal 'shop: app 1.0.0 to 2.0.0' >/dev/null

say "the tag moves, and the containers restart, after the review"
id=$(image_proposal 'shop: app 1.0.0 to 1.1.0, proxy latest to')
review "$id"
lacks "$view" 'does not confirm|UNKNOWN ORIGIN' "the review of a true digest"
publish app:1.1.0 moved
on docker1 sh -c 'echo old >/srv/shop/app/rows; docker restart shop-app-1' >/dev/null
said=$(approve_reviewed "$id" docker1 2>&1) || fail "$said"
same "$(versions_of shop)" 'two two sixteen' "the approved images"
no_drift "an update"
update=$id

say "a pinned image gets its new digest, and the other keeps its image although its tag has moved"
publish wiki:3.1 two
pinned="compose: /srv/wiki, do: update, in: compose.yaml, stays: 1s, from: '$registry/wiki:3.0@$(digest_of wiki:3.0)'"
refuses 'no longer has this digest' "$pinned, to: '$registry/wiki:3.1@sha256:$(printf %064d 0)'"
review_digest() { review "$(propose "{title: t, reason: r, steps: [{host: docker1, $pinned, to: '$registry/wiki:3.1@$1'}]}")"; }
review_digest "$(digest_of wiki:3.0)"
holds "$view" 'does not confirm' "the digest of another tag"
review_digest "$(on docker1 docker inspect -f '{{.Image}}' shop-store-1)"
holds "$view" 'UNKNOWN ORIGIN' "the ID of another image"
change committed "$pinned, to: '$registry/wiki:3.1@$(digest_of wiki:3.1)'"
same "$(versions_of wiki)" 'one two' "the images of the other project"
holds "$(on docker1 cat /srv/wiki/compose.yaml)" "wiki:3.1@$(digest_of wiki:3.1)" "the pinned file"

say "a revert brings back the tags, a pruned image and the data"
on docker1 sh -c "echo new >/srv/shop/app/rows; docker rmi $registry/app:1.0.0" >/dev/null
id=$update
revert 'data: old'
same "$(versions_of shop) $(on docker1 cat /srv/shop/app/rows)" 'one one sixteen old' "after the revert"
no_drift "a revert"
holds "$(on docker1 cat /srv/shop/compose.yaml)" anna:sunshine "the file after the revert"
lacks "$(ops_git log -p main)" sunshine "git's history"
sweep
lacks "$(rows)" 'shop/app.*1[.]1[.]0' "the table after the revert"
approve "$(propose '{param: image_skip, value: [], host: docker1}')" repo >/dev/null

say "an unhealthy image is rolled back"
publish app:1.2.0 sick
find_image_updates
approve_update 'shop: app 1.0.0 to 1.2.0' rolled-back
holds "$said" 'shop-app-1 is unhealthy' "the reason"
same "$(versions_of shop) $(on docker1 docker run --rm --network none "$registry/proxy" cat /version)" 'one one sixteen one' "after the rollback"
no_drift "a rollback"

say "skip that version, and stay on the series"
for step in "image_skip, add: '$registry/app:1.2.0'" "image_series, add: '$registry/app:1'"; do
	approve "$(propose "{param: $step, host: docker1}")" repo >/dev/null
done
sweep
lacks "$(rows)" '1[.]2[.]0|2[.]0[.]0' "the table"
image_proposal 'shop: app 1.0.0 to 1.1.0' >/dev/null

say "a file of Ansible is left alone, but a new digest needs no edit"
on docker1 sed -i '1i # Ansible managed' /srv/shop/compose.yaml
sweep
holds "$(rows)" 'shop/app.*not proposed: Ansible' "the table"
approve_update 'shop: proxy latest to' committed
same "$(versions_of shop)" 'one two sixteen' "the new digest"

say "the directory of an ordinary account, and a registry that is down"
on docker1 sh -c 'chown nobody /srv/wiki; systemctl stop docker-registry'
find_image_updates
holds "$(rows)" 'wiki/proxy.*an ordinary account can change /srv/wiki' "the table"
holds "$(rows)" 'cannot be asked: it refuses the connection' "the table"
lacks "$(deck max status)" image-updates "the alarms"
say "done"
