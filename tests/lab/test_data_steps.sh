#!/usr/bin/env bash
# The copy of a project's data, together with other steps and other services.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

all_hosts+=(web1)
boundary_of()
{
	printf '%s\n' 'may file * /srv/* copy=*' 'may path * /srv/* owner=* mode=* to=*' 'may unit reload *' \
		'may compose * /srv/* images=* stays=* services=* data=*'
}
owner() { on docker1 stat -c %u /srv/ledger/files; }
approve_both() { said=$(approve "$id" '2 hosts' 2>&1) || fail "the change on two hosts: $said"; }

estate_make
keep_logins

say "a rollback undoes a path step and a file step inside closed data"
on docker1 chmod 700 /srv/ledger/files
settings='file: /srv/ledger/files/settings, content: new'
chown='path: /srv/ledger/files, do: mode, owner: "1000"'
change rolled-back "$chown" "$settings" "$bad" "$up"
same "$(owner)" 0 "the owner after the rollback"

say "the revert of two jobs goes back to the first copy"
id=$(propose "{title: t, reason: r, runbook: units, steps: [{host: docker1, $chown}, {host: docker1, $good},
	{host: docker1, $settings}, {host: docker1, path: /srv/ledger/files/link, do: link, to: /srv/ledger/files/settings},
	{host: docker1, $up, services: app}, {host: web1, unit: nginx.service, do: reload},
	{host: docker1, file: /srv/ledger/compose.override.yaml, content: 'services: {helper: {image: \"ledger:2\"}}'},
	{host: docker1, $up, services: helper}]}")
approve_both
id=$(propose "{revert: $id, data: old}")
approve_both
serves_all "after the revert of two jobs"
same "$(owner)" 0 "the owner after the revert"
same "$(on docker1 sh -c 'cd /srv/ledger/files; ls; cat settings' | xargs)" 'rows settings old' "the files after the revert"

say "a revert gives the data back to its owner, although the new image has closed it"
on docker1 chmod 755 /srv/ledger/files
change committed "$chown" "$good" "$up"
in_app 'busybox chmod 700 /www/directory'
revert 'data: old'
same "$(on docker1 stat -c '%u %a' /srv/ledger/files)" '0 700' "the data after the revert"

say "a new mode does not hand a restored file to another group"
on docker1 sh -ec 'cd /srv/ledger/files; chgrp 1000 settings; chown 1000 .; chmod 755 .'
change rolled-back 'path: /srv/ledger/files/settings, do: mode, mode: "0440"' "$up, data: $(data_sets copy | tail -n 1)"
holds "$said" 'another type, owner, group' "a file of another group"

say "the revert of an added service keeps the data"
change committed "file: /srv/ledger/compose.yaml, edit: [{old: 'services:', new: \"services:\\n  tool: {image: helper, network_mode: none}\"}]" "$up"
add_row
revert
serves_all "after the revert of an added service"

say "a rollback that lacks one old image starts the other services"
change committed "$bad"
change held "$up"
same "$(on docker1 docker ps --format '{{.Names}}')" ledger-helper-1 "the running containers"
on docker1 sed -i s/ledger:3/ledger:1/ /srv/ledger/compose.yaml
roll_back

say "a service starts when its database is ready, whichever of them is upgraded"
on docker1 install -Dm 644 /dev/stdin /srv/shop/compose.yaml <<-'END'
	services:
	  app:
	    image: ledger:1
	    command: [sh, -c, "wget -qO- db/bin/run && exec /bin/run"]
	    depends_on: {db: {condition: service_healthy}}
	  db:
	    image: helper
	    command: [sh, -c, "trap exit TERM; sleep 8; httpd -h /; sleep 99999 & wait"]
	    healthcheck: {test: [CMD, wget, -qO-, 127.0.0.1/bin/run], interval: 1s, retries: 60}
	    volumes: [./files:/files]
END
on docker1 sh -c 'cd /srv/shop; docker compose up -d 2>/dev/null'
for step in 'app ledger:1' 'db helper'; do
	change committed "file: /srv/shop/compose.yaml, edit: [{old: '${step#* }', new: 'ledger:2'}]" \
		"compose: /srv/shop, do: up, stays: 2s, services: ${step% *}"
	same "$(on docker1 docker inspect -f '{{.State.Status}}' shop-app-1)" running "the application after the upgrade of ${step% *}"
done
say "done"
