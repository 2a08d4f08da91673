#!/usr/bin/env bash
# A Compose project does not lose its data through a changed mount.
# shellcheck source=tests/lab/ledger.sh
. "$(dirname -- "$0")/ledger.sh" "$@"

estate_make
keep_logins

say "a service keeps its mounts"
before=$(started)
for step in "$(edit '[data:' '[./data:')" "$(edit 'data: {}' 'data: {name: other}')" "$(edit /www/volume /www/other)" \
	"$(edit 'data:/www/volume, ' '')" "file: /srv/ledger/compose.yaml, edit: [{old: 'app:', new: 'web:'}, {old: '[data:', new: '[./data:'}]"; do
	change rolled-back "$step" "$up"
	holds "$said" 'ledger_data would no longer be mounted on /www/volume.*mounts: change' "the reason"
done
same "$(started)" "$before" "the start of the container"
change committed "$(edit '[data:' '[./data:')" "$up, mounts: change"
in_app 'echo other >/www/volume/rows'
revert
serves_all "with the volume back"
has_no_copy || fail "a copy without a new image"

say "a project that is down keeps its data too"
change committed 'compose: /srv/ledger, do: down'
change rolled-back "$up, project: renamed"
holds "$said" 'ledger_data would no longer be mounted' "the reason"
change rolled-back "$bad" "$up"
change committed "$up"
serves_all "after down and up"
say "done"
