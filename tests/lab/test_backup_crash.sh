#!/usr/bin/env bash
# The review of a replacement says who is affected, and restored data that crashes a Docker container is rolled back.
export OPSDECK_RESTORE_HOST=docker1 more_check=containers
# shellcheck source=tests/lab/backups.sh
. "$(dirname -- "$0")/backups.sh" "$@"

there 'echo new >/srv/t/site/needed
	docker run -d --name picky --restart unless-stopped --network none --stop-signal KILL -v /srv/t/site:/www localhost/site \
		/busybox tail -f /www/needed
	systemd-run -q -u shell -p Type=exec -p User=eve script -qc "cd /srv/t/site; exec sleep infinity" /dev/null' >/dev/null
sweep

say "the crashes from before the rollback do not make it fail"
restore /srv/t/site "$restic"
propose_steps "$replace"
review "$id"
said=$(approve_reviewed "$id" "$host as myself" 2>&1) || true
same "$(proposal_state "$id")" rolled-back "the state after the crashes ($said)"
holds "$view" 'newer than the snapshot' "the review"
holds "$view" 'eve must log in again' "the review"
same "$(there 'docker exec picky /busybox cat /www/needed')" new "the container's file"
say "done"
