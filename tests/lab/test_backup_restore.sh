#!/usr/bin/env bash
# With real restic and borg: data is restored, put in place under a service and a container, and taken back.
# shellcheck source=tests/lab/backups.sh
. "$(dirname -- "$0")/backups.sh" "$@"

say "a deleted directory comes back with its parent, owners, modes and ACLs"
before=$(describe "$odd/in")
on "$host" rm -r "$odd"
# shellcheck disable=SC2016 # for the shell of the host
for source in "$restic" "$borg"; do
	restore "$odd/in" "$source"
	holds "$view" "snapshot [0-9a-f]{8} of $(date -u +%Y)-" "the review"
	holds "$said" 'Backups pane' "the result"
	there '! test -e "$1" && ! runuser -u eve -- test -e "$2"' "$odd" "$place" || fail "the restore is not private"
	refuses 'tricked' "$strict, accept: rights"
	replace="$strict, accept: [origin, rights]"
	verify="verify: [{command: [/bin/false], host: $host}]" apply rolled-back "$replace"
	on "$host" test ! -e "$odd" || fail "the rollback has left the parent"
	apply committed "$replace"
	holds "$view" 'belong to root, daemon, eve' "the review"
	holds "$view" 'ACCEPTED RISK: .* is missing' "the review"
	holds "$view" 'with ACLs.*: 2' "the review"
	holds "$view" 'path reads "/srv/t/a .b' "the review"
	same "$(describe "$odd/in")" "$before" "the directory"
	same "$(there 'stat -c "%U %a" "$1"' "$odd")" 'daemon 751' "its parent"
	take_back
	on "$host" rmdir "$odd"
done

say "the data of a service and a container is replaced, rolled back and reverted"
there 'echo new >/srv/t/site/page'
restore /srv/t/site "$restic"
refuses 'cannot be proved genuine' "$strict"
verify="verify: [{command: [/bin/false], host: $host}]" apply rolled-back "$replace"
for name in site.service follower.service 'container site'; do holds "$view" "$name is stopped" "the review"; done
until_true 20 "the pages" pages
same "$(pages)" 'new new' "the pages after the rollback"
apply committed "$replace"
same "$(pages) $(there 'systemctl is-active follower')" 'old old active' "the pages"
take_back
same "$(pages)" 'new new' "the pages after the revert"

say "a rollback does not start those that were stopped after the replacement"
there "$engine run -d --name kept --restart always --network none --stop-signal KILL -v /srv/t/site:/www localhost/site /busybox sleep 9999" >/dev/null
restore /srv/t/site "$restic"
there 'mkfifo -m 644 /run/verdict'
verify="verify: [{command: [/usr/bin/grep, good, /run/verdict], host: $host}]" propose_steps "$replace"
review "$id"
start_approval "$host as myself"
until_true 60 "the verification" on "$host" pgrep -fx '/usr/bin/grep good /run/verdict'
there "systemctl stop follower; $engine stop kept; echo bad 1<>/run/verdict; rm /run/verdict" >/dev/null
ends rolled-back
same "$(there "systemctl is-active site follower || true; $engine inspect -f '{{.State.Status}}' site kept" | xargs)" \
	'active inactive running exited' "the consumers after the rollback"
there "$engine rm kept; systemctl start follower" >/dev/null

say "it is deleted under them, and put back by keys"
there 'rm -r /srv/t/site'
restore /srv/t/site "$borg"
replace_by_keys r 'restored by'
same "$(pages)" 'old old' "the pages"

say "a single file is not replaced while a job has it open"
there 'systemd-run -q -u reader -p Type=exec -p StandardInput=file:/srv/t/barred.txt sleep infinity'
restore /srv/t/barred.txt "$borg"
apply rolled-back "$replace"
holds "$said" 'in use by process [0-9]+ of reader' "the failure"
there 'systemctl stop reader'
apply committed "$replace, stop: [site.service, site]"
holds "$view" 'container site is stopped' "the review"

say "the step is killed between its two renames"
there 'echo new >/srv/t/barred.txt'
used=$replace
restore /srv/t/barred.txt "$borg"
on "$host" install /dev/stdin /usr/sbin/mv <<-'END'
	#!/bin/sh
	[ "$3" = ./barred.txt ] || exec /usr/bin/mv "$@"
	rm "$0"
	kill -KILL $PPID
END
apply rolled-back "$replace"
same "$(on "$host" cat /srv/t/barred.txt "$place" | xargs)" 'new old' "the present and the restored file"

say "wrong steps are refused"
on "$host" install /bin/false /usr/sbin/podman
refuses 'what its containers mount' "$replace"
on "$host" rm /usr/sbin/podman
refuses 'must be an ID' "$used"
refuses 'not a declared' "backup: /srv/t, do: restore, repository: /opt/other, snapshot: abcdef12"
refuses 'no snapshot' "backup: /srv/t, do: restore, repository: /opt/restic, snapshot: abcdef12"
refuses 'does not have' "backup: '/srv/t/s*', do: restore, $restic"
refuses 'only parts' "backup: /srv, do: restore, $borg"
refuses 'bars' "backup: /srv/t/barred/file, do: restore, $borg"

say "done"
