#!/usr/bin/env bash
# Data that cannot be copied: a database outside the project, and paths with planted links.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

image() { on docker1 docker inspect -f '{{.Config.Image}}' ledger-app-1; }

estate_make
keep_logins

say "without a complete copy, only an operator rolls back"
change committed "$(edit 'image: helper,' 'image: helper, environment: [DB_HOST=app, "URL=postgres://db.example/x"],')" "$up"
refuses 'the database in URL.*backup: partial' "$bad" "$up"
change held "$bad" "$up, backup: partial"
same "$(image) $(on docker1 ls /var/lib/opsdeck-host/waiting)" 'ledger:3 ' "the image and the timers without a complete copy"
roll_back
verify='verify: [{command: [/bin/false], host: docker1}]' propose_steps "$good" "$up, backup: partial"
approve "$id" docker1 >/dev/null 2>&1 || true
same "$(proposal_state "$id") $(image)" 'held ledger:2' "after a failed verification"
roll_back
serves_all "after the operator's rollback"
change committed "$(edit db.example app)" "$up"

say "links in the data lead root nowhere"
on docker1 sh -ec 'mkdir /root/safe; echo treasure >/root/safe/key; cd /srv/ledger; mkdir -p open/safe
	ln -s /root/safe files/link; ln -s /root/safe/key /var/lib/docker/volumes/ledger_data/_data/link
	mkdir -p open/a/safe; touch open/a/safe/own; install -m 4755 /bin/sh files/shell'
change committed "$(edit '[/www]' '[/www, ./open/a/safe:/safe]')" "$up"
# A container that runs as root and mounts the directory could do this.
plant() { on docker1 sh -ec 'cd /srv/ledger/open; mv a b; ln -s /root a'; }
unplant() { on docker1 sh -ec 'cd /srv/ledger/open; rm a; mv b a'; }
start_until 'mount *--bind*/a/safe*' "$bad" "$up"
plant
go_on
wait "$approval" || true
same "$(on docker1 find /var/lib/opsdeck-data /root/safe -name key)" /root/safe/key "root's file after a link was planted"
ends rolled-back 'cannot copy /srv/ledger/open/a/safe'
refuses 'symbolic link.*backup: partial' "$bad" "$up"
unplant
start_until 'mv -T*/a/safe*' "$bad" "$up"
plant
go_on
ends held 'cannot move'
same "$(on docker1 docker ps -q)" '' "the containers that run on half of the data"
unplant
roll_back
serves_all "after planted links"
same "$(on docker1 sh -c 'ls /root/safe; readlink /srv/ledger/files/link' | xargs)" 'key /root/safe' "root's directory, and the link"
refused 2 "an account that looks for the copied shell" on docker1 runuser -u luna -- ls /var/lib/opsdeck-data
say "done"
