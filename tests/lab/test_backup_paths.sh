#!/usr/bin/env bash
# Swapped directories, relative paths and links in a backup try to put restored files where they do not belong.
# shellcheck source=tests/lab/backups.sh
. "$(dirname -- "$0")/backups.sh" "$@"

say "a swap is not trusted if the backup lacks the directory, or if it has an ACL"
there 'mkdir -p /srv/eve/closed/data /srv/eve/open; cd /srv/eve; chown eve . closed/data; chmod 750 closed open
	echo secret >closed/data/secret; setfacl -m u:eve:rx open
	borg create ::leaf /srv/eve/closed/data; borg create ::tree /srv/eve
	runuser -u eve -- sh -c "mv closed moved; mkdir closed"'
restore /srv/eve/closed/data "repository: /opt/borg, snapshot: '$(archive leaf)'"
refuses 'would reach files' "$replace"
there 'cd /srv/eve; runuser -u eve -- mv -T open closed'
restore /srv/eve/closed/data "repository: /opt/borg, snapshot: '$(archive tree)'"
refuses 'would reach files' "$replace"
there 'cd /srv/eve; mkdir closed/data; borg create ::with-acl /srv/eve; runuser -u eve -- sh -c "mv closed open; mv moved closed"'
restore /srv/eve/closed/data "repository: /opt/borg, snapshot: '$(archive with-acl)'"
refuses 'would reach files' "$replace"

say "the files of a job with a relative path do not pass for those of another directory"
there 'mkdir -p /srv/volume/srv/t; cd /srv/volume; date >srv/t/file; borg create ::relative .'
snapshot=$(there 'cd /srv/volume; restic backup .' | sed -n 's/^snapshot \(.*\) saved$/\1/p')
for source in "/opt/restic, snapshot: '$snapshot'" "/opt/borg, snapshot: '$(archive relative)'"; do
	restore /srv/t/file "repository: $source"
	has_risk 'does not name'
done
there 'cd /srv/volume; chown -R eve srv; borg create ::imitation srv'
restore /srv/t/file "repository: /opt/borg, snapshot: '$(archive imitation)'"
has_risk 'does not name'
there 'cd /srv/volume; touch -d 2099-01-01 srv srv/t; find srv | borg create --paths-from-stdin ::listed'
restore /srv/t/file "repository: /opt/borg, snapshot: '$(archive listed)'"
refuses 'had the owner' "$replace"
snapshot=$(there 'cd /srv/volume; restic backup srv/t /srv/t' | sed -n 's/^snapshot \(.*\) saved$/\1/p')
restore /srv/t "repository: /opt/restic, snapshot: '$snapshot'"
has_risk 'does not name'

say "every account that could have put a link into the job's path counts"
there 'mkdir -p /srv/shared/eve/app/data; chown -R daemon /srv/shared; chown eve /srv/shared/eve'
snapshot=$(there 'restic backup /srv/shared /srv/shared/eve/app/data' | sed -n 's/^snapshot \(.*\) saved$/\1/p')
restore /srv/shared/eve/app/data "repository: /opt/restic, snapshot: '$snapshot'"
refuses 'daemon could have tricked' "$strict, accept: rights"
restore /srv/shared "repository: /opt/restic, snapshot: '$snapshot'"
refuses 'daemon could have tricked' "$strict, accept: rights"

say "a deeper path of the job may have led through a link"
there 'borg create ::deeper /srv/t/site /srv/t/site/page'
restore /srv/t/site "repository: /opt/borg, snapshot: '$(archive deeper)'"
has_risk 'does not name'

say "a forged archive redirects no mount"
restore /srv/t "repository: /opt/borg, snapshot: '$(archive linked)'"
refuses 'has a link in the restored data' "$replace"
there "ln -s t /srv/alias; $engine rm -f site; $engine create --network none -v /srv/alias/site:/www localhost/site /busybox" >/dev/null
refuses 'has a link in the restored data' "$replace"

say "done"
