#!/usr/bin/env bash
# Restores onto a mount that every account can write to, where the data is copied and not renamed.
# shellcheck source=tests/lab/backups.sh
. "$(dirname -- "$0")/backups.sh" "$@"

entries() { there 'ls -A /mnt/open' | xargs; }
# with_cp COMMAND: the host runs this before each cp -a.
with_cp() { printf '#!/bin/sh\nif [ "%s" = -a ]; then %s; fi\nexec /usr/bin/cp "$@"\n' "\$1" "$1" | on "$host" install /dev/stdin /usr/sbin/cp; }

say "a file comes back, and a revert brings the newer one"
there 'echo new >/mnt/open/note'
restore /mnt/open/note "$restic"
holds "$place" '^/var/lib/opsdeck-data/' "the place"
lacks "$view" 'by hand' "the review"
apply committed "$strict, accept: [origin, rights]"
holds "$view" 'copied to and from' "the review"
same "$(there 'cat /mnt/open/note') $(entries)" 'old album note' "the mount"
take_back
same "$(there 'cat /mnt/open/note') $(entries)" 'new album note' "the mount"

say "a directory keeps its owners, modes, links and ACLs"
backed_up=$(describe /mnt/open/album)
there 'echo newer >/mnt/open/album/sub/file; echo only >/mnt/open/album/unsaved'
present=$(describe /mnt/open/album)
restore /mnt/open/album "$restic"
replace="$strict, accept: [origin, rights]"

# is_unchanged PATTERN STEP
is_unchanged()
{
	apply rolled-back "$2"
	holds "$said" "$1" "the failure"
	same "$(describe /mnt/open/album) $(entries)" "$present album note" "the mount after a rollback"
}

say "a copy that fails or is killed, in either direction, leaves the present data"
with_cp 'rm /usr/sbin/cp; exit 1'
is_unchanged 'cannot copy' "$replace"
# shellcheck disable=SC2016 # for the shell of the host
with_cp 'case $3 in ./new) rm /usr/sbin/cp; mkdir new; kill -KILL $PPID; exit 1 ;; esac'
is_unchanged . "$replace"

say "a directory that another account has slipped in for the transit gets nothing"
on "$host" install /dev/stdin /usr/sbin/mktemp <<-'END'
	#!/bin/sh
	case $* in *.opsdeck-*) rm "$0" && exec setpriv --reuid eve /usr/bin/mktemp "$@" ;; esac
	exec /usr/bin/mktemp "$@"
END
apply rolled-back "$replace"
holds "$said" 'only root could enter' "the failure"
there 'rmdir /mnt/open/.opsdeck-*'

say "a rollback keeps what was written meanwhile"
there 'printf "[Service]\nType=oneshot\nExecStart=sh -c \"touch /mnt/open/album/late; false\"\n" >/etc/systemd/system/use.service'
is_unchanged . "$replace, stop: use.service"
there "rm $place/late"
apply committed "$replace"
holds "$view" 'in use until a rollback' "the review"
lacks "$view" 'NOT THE RESTORED' "the review"
same "$(describe /mnt/open/album) $(entries)" "$backed_up album note" "the mount"
take_back
same "$(describe /mnt/open/album) $(entries)" "$present album note" "the mount after the revert"
same "$(saved | grep -c part)" 0 "the unfinished copies"
say "done"
