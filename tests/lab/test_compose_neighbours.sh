#!/usr/bin/env bash
# What steps that are written by hand do to a container's files, settings and dependents.
# shellcheck source=tests/lab/image_cases.sh
. "$(dirname -- "$0")/image_cases.sh" "$@"

boundary_of() { echo 'inspect command'; printf 'may %s\n' 'compose * /srv/* from=* to=* in=* images=* backup=* data=* mounts=* stays=*' 'container restart vpn stays=*' \
	'container restart fetcher' 'file * /srv/*'; }
up() { echo "compose: /srv/$1, do: up, stays: 1s"; }
edit() { echo "file: /srv/$1/compose.yaml, edit: [{old: '$2', new: '$3'}]"; }

estate_make
keep_logins

say "the boundary must allow a dependent"
start_case rollback-with-share
id=$(image_proposal fetch:)
refused 5 "the review" deck max proposal review "$id"
holds "$said" 'seeder depends on it.*may container restart seeder' "the refusal"

start_case network-of-other-project
change committed 'container: vpn, do: restart, stays: 1s'
holds "$view" 'fetcher uses the network' "the review of a restart"
on_docker 'docker exec fetcher wget -qO- 127.0.0.1:8080' >/dev/null || fail "the network after a restart"

say "a dependent is not recreated if it would lose a setting"
on_docker 'docker update --restart always fetcher' >/dev/null
find_image_updates
holds "$(deck max get updates --csv)" 'held back: fetcher differs from its files in: restart' "the row"
change rolled-back "$(edit vpn 3.1.0 3.2.0)" "$(up vpn)"
holds "$said" 'fetcher differs from its files' "the reason"

say "a container of the project that names its neighbour's container is replaced with it"
on_docker 'remove_containers; install -Dm 644 /dev/stdin /srv/own/compose.yaml <<END
services:
  vpn: {image: 127.0.0.1:5000/app:1.0.0, container_name: vpn, environment: [A=1]}
  torrent: {image: 127.0.0.1:5000/app:1.0.0, container_name: torrent, network_mode: "container:vpn", depends_on: [vpn], environment: [PORT=8090]}
END
up /srv/own'
change committed "$(edit own A=1 A=2)" "$(up own)"
on_docker 'docker exec torrent wget -qO- 127.0.0.1:8080; docker exec torrent sh -c "echo x >/my.db"' >/dev/null || fail "the network of its own sharer"
on_docker 'docker exec vpn sh -c "mkdir -p /config; busybox printf \"SQLite format 3\" >/config/library"; docker stop vpn' >/dev/null
propose_steps "$(up own)"
review "$id"
holds "$view" 'vpn has files in no volume: /config' "the files of a stopped container"
deck max proposal withdraw "$id" -m no >/dev/null
on_docker 'docker start vpn; docker exec vpn busybox rm /config/library' >/dev/null
change rolled-back "$(edit own A=2 A=3)" "$(up own)"
on_docker 'docker exec torrent cat /my.db' >/dev/null || fail "the data of its own sharer"

start_case data-in-container
change rolled-back "$(edit ledger 1.7.3 1.8.0)" "$(up ledger)"
holds "$view" 'ledger has files in no volume: /app/store' "the review"
on_docker 'docker exec ledger ls /app/store/ledger.db' >/dev/null || fail "the database after a refusal"
say "a copy that lacks a file or a later write is refused"
for mistake in 'echo late >>/app/store/ledger.db' 'mkdir /app/store/new; echo late >/app/store/new/a\ b; busybox touch -d 2020-01-01 /app/store/new/*'; do
	on_docker "docker cp -q ledger:/app/store/. /srv/ledger/store; docker exec ledger sh -c '$mistake'; touch /srv/ledger/store/*"
	propose_steps "$(edit ledger ./data:/data ./store:/app/store)" "$(up ledger), mounts: change"
	said=$(approve "$id" docker1 2>&1) || true
	on_docker 'docker exec ledger grep late /app/store/ledger.db' >/dev/null || fail "the late write is lost"
	holds "$said" 'new mount of ledger lacks its file /app/store/(ledger.db|new/a b),' "the refusal"
done
say "the way forward works"
on_docker 'docker stop ledger; docker cp -q ledger:/app/store/. /srv/ledger/store' >/dev/null
change committed "$(edit ledger ./data:/data ./store:/app/store)" "$(up ledger), mounts: change"
find_image_updates
id=$(image_proposal ledger:)
approve "$id" docker1 >/dev/null
# shellcheck disable=SC2016 # code for docker1
on_docker '[ "$(version_of ledger)" = new ] && docker exec ledger grep late /app/store/ledger.db' >/dev/null || fail "the database after the update"

say "a revert saves what the newer image has written outside its mounts, also if it is large"
on_docker 'docker exec ledger sh -c "mkdir /app/uploads; echo mine >/app/uploads/Büro"; head -c 65M /dev/zero | docker exec -i ledger sh -c "cat >/app/uploads/big"' >/dev/null
revert
# shellcheck disable=SC2016 # code for docker1
on_docker 'tar -xOf $(ls -t /var/lib/opsdeck-host/jobs/*/*/lost.*/files.tar | sed -n 1p) uploads/Büro | grep -x mine' >/dev/null || fail "the saved file ($said)"

start_case settings-from-shell
propose_steps "$(up safe)"
review "$id"
holds "$view" 'safe differs from its files, which take effect, in: variable SIGNUPS' "the review"
lacks "$view" closed "the review"
said=$(approve_reviewed "$id" docker1 2>&1) || fail "$said"
on_docker 'grep -h SIGNUPS=closed /var/lib/opsdeck-host/jobs/*/*/safe.json' >/dev/null || fail "the former settings ($said)"
on_docker 'SIGNUPS=closed up /srv/safe; echo SIGNUPS=closed >/srv/safe/.env'
sweep_finds_it() { sweep && image_proposal safe:; }
until_true 60 "a sweep notices that the obstacle is gone" sweep_finds_it

say "an image that the host lacks is refused by the review"
# shellcheck disable=SC2016 # code for docker1
on_docker 'sed -i "s/1.34.0/\${TAG}/" /srv/safe/compose.yaml; echo TAG=1.35.0 >>/srv/safe/.env'
refuses 'lacks the image .*safe:1.35.0' "$(up safe)"

say "a rollback leaves a container stopped that the operator has stopped"
# shellcheck disable=SC2016 # code for docker1
on_docker 'sed -i "s/\${TAG}/1.34.0/" /srv/safe/compose.yaml'
verify='verify: [{command: [/bin/false], host: docker1}]' propose_steps "$(edit safe 1.34.0 1.35.0)" "$(up safe), backup: none"
approve "$id" docker1 >/dev/null 2>&1 || true
same "$(proposal_state "$id")" held "a failure without a copy"
on_docker 'docker exec safe sh -c "mkdir /uploads; echo photo >/uploads/a"; docker stop safe' >/dev/null
said=$(deck max proposal reject "$id" --roll-back -m "I have looked." 2>&1) || fail "$said"
same "$(on_docker 'fact safe .State.Running; fact safe .Config.Image' | xargs)" "false $registry/safe:1.34.0" "the container that was stopped ($said)"
holds "$(deck max proposal show "$id")" '/uploads of safe is saved' "the newer files after a rollback"
say "done"
