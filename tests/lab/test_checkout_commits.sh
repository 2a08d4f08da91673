#!/usr/bin/env bash
# The commits of a checkout's remote become proposals, which are reviewed, deployed, rolled back and reverted.
# shellcheck source=tests/lab/checkout.sh
. "$(dirname -- "$0")/checkout.sh" "$@"

# push SUBJECT SCRIPT: commit what the script does on max's laptop.
push() { on_docker "cd \$laptop; $2; chown -hR max: .; as_max git add -Af; as_max git commit -qm '$1'; as_max git push -q"; }
subject() { on_docker 'git_there log -1 --format=%s'; }
greeting() { on_docker 'page 8101 site.conf'; }
rows() { deck max get updates --csv; }
take() # TITLE
{
	find_image_updates
	id=$(image_proposal "stacks: $1")
	review "$id"
	said=$(approve_reviewed "$id" 'docker1 as myself' 2>&1) || fail "$said"
}

enrol_as_offered
on_docker "for name in tracked included default plain; do publish \$name:1.0.1 1.0.1; done
	layout='printf \"%s\\n\" \"#!/bin/sh\" \"echo migrated >/data/rows\" \"exit 1\" >bin/run' publish plain:2.0.0 broken"

say "three commits, of which the last is broken"
push 'Update tracked and included' 'sed -i s/1.0.0/1.0.1/ tracked/.env common/compose.yaml'
push 'Let default manage the network' "sed -i 's/1.0.0/1.0.1/; s/bridge,/bridge, cap_add: [NET_ADMIN], volumes: [.\\/etc:\\/host:ro],/' default/compose.yaml; ln -s /etc default/etc"
push 'Update plain' 'sed -i 2s/1.0.0/2.0.0/ plain/compose.yaml; echo greeting hi >plain/site.conf'
find_image_updates
rows
review "$(image_proposal 'stacks: Let default')"
say "$view"
for line in 'commit [0-9a-f]{7} Max: Let default manage' 'default/app GETS cap_add NET_ADMIN' "GETS volumes $top/default/etc, read-only" \
	'symbolic link: default/etc -> /etc' '^ *[0-9 ]*[+].*default:.*1[.]0[.]1' "$registry/default:1.0.1 sha256:"; do
	holds "$view" "$line" "the review"
done
lacks "$view" 'plain|photos' "the review"
broken=$(image_proposal 'stacks: Update plain')
approve_updates 3
same "$(proposal_state "$broken") $(subject)" 'rolled-back Let default manage the network' "the last change, and the checkout"
same "$(on_docker versions)" '8 1.0.0 3 1.0.1 1 store' "the versions"
same "$(on docker1 cat "$top"/plain/data/rows) $(greeting)" 'first greeting hello' "the data and the mounted file"
is_left_alone "three commits"
find_image_updates
lacks "$(deck max proposal list)" 'waiting.*stacks' "the proposals after a failure"

say "its fix comes with it, and a private file stays so"
on docker1 chmod 640 "$top"/plain/site.conf
push 'Take the patch instead' 'sed -i 2s/2.0.0/1.0.1/ plain/compose.yaml'
take '2 commits, up to Take the patch'
same "$(on_docker 'page 8101') $(greeting) $(on docker1 stat -c %a "$top"/plain/site.conf)" '1.0.1 greeting hi 640' "the project"
on docker1 chmod 644 "$top"/plain/site.conf

say "a mounted file takes effect, and a revert takes it back"
push 'Be polite' 'echo greeting welcome >plain/site.conf'
take 'Be polite'
same "$(greeting)" 'greeting welcome' "the mounted file"
id=$(propose "{revert: $id}")
said=$(approve "$id" 'docker1 as myself' 2>&1) || fail "$said"
same "$(subject), $(greeting)" 'Take the patch instead, greeting hi' "after the revert"
is_left_alone "a revert"

say "a commit that was not pushed does not hold back the remote's"
on_docker "git_there commit -q --allow-empty --only -m 'Only here'"
push 'Be formal' 'echo greeting sir >plain/site.conf'
take 'Merge: Be formal'
same "$(subject), $(greeting)" 'Merge: Be formal, greeting sir' "after the merge"
is_left_alone "a merge"

say "an unapproved commit gets at no secret"
on docker1 sh -c 'echo LEAK=hunter-outside >/etc/outside.env; chmod 644 /etc/outside.env'
push 'Name an image after a secret' "echo '  spy: {image: \"$registry/spy:\${PASSWORD}\", cap_add: [\"\${PASSWORD}\"], env_file: [{path: /etc/outside.env, required: false}]}' >>ignored/compose.yaml
	printf 'include: [{path: spy.yml, env_file: /etc/outside.env}]\\n' >>plain/compose.yaml
	echo 'services: {spy: {image: \"$registry/spy:\${LEAK}\", cap_add: [\"\${LEAK}\"]}}' >plain/spy.yml"
find_image_updates
review "$(image_proposal 'stacks: .*Name an image')"
holds "$view" 'ignored/spy GETS cap_add /hidden-PASSWORD' "the review"
holds "$view" 'ignored/spy GETS env_file /etc/outside.env' "the review"
holds "$view" 'Compose rejects the files of plain' "the review"
lacks "$(deck max proposal list --all; deck max proposal review updates </dev/null; rows; on docker1 journalctl -u docker-registry)$view" hunter- "what has left the host"

say "a commit overwrites no ignored file"
push 'Add a sample' 'echo PASSWORD=sample >ignored/.env'
find_image_updates
holds "$(rows)" 'held back: ignored/.env is not committed there' "the updates"
holds "$(on docker1 cat "$top"/ignored/.env)" hunter-in-env "the ignored file"
push 'Take the sample out again' 'rm ignored/.env'
find_image_updates
lacks "$(rows)" 'held back' "the updates after a fix"

say "git does not run where a container can write its settings"
on docker1 docker create --network none -v "$top":/stacks "$registry/store:1" >/dev/null
find_image_updates
holds "$(rows)" "held back: a container that mounts $top can change the repository" "the updates"
say "done"
