#!/usr/bin/env bash
# Enrolling a host again by its name watches the files of its new Compose projects, and hides no drift.
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "$0")/services.sh" "$@"

all_hosts=(bastion docker1) checks=(compose files)

enrol() { said=$(deck max host enrol "$1" --yes 2>&1 </dev/null) || fail "$said"; }
files() { sweep && finding docker1 files; }
append() { on docker1 sh -c "echo '$2' >>$1"; }
watched() { as max sh -c 'git pull -q bastion main; cat fleet.yml'; }

lab_up
publish app:1 one
start_project old app=app:1
enrol_hosts

say "a new project"
start_project wiki app=app:1
put_file docker1 /srv/wiki/.env 0600 <<<'PASSWORD=sunshine'
append /srv/old/compose.yaml '# edited'
enrol --all
lacks "$(watched)" /srv/wiki/ "the files after enrolling all hosts"
enrol docker1
holds "$said" 'watch: /srv/wiki/.env' "the plan"
holds "$(files)" '^drift /srv/old/compose.yaml' "the earlier edit"
lacks "$(deck max diff docker1 files || true)" wiki "the new files"
lacks "$(ops_git log -p)" sunshine "the ops repo"
append /srv/wiki/compose.yaml '# edited'
append /srv/wiki/.env 'PORT=81'
sweep
for name in compose.yaml .env; do holds "$(deck max diff docker1 files || true)" "wiki/$name" "a later edit"; done

say "a file that the operator has taken out stays out"
as max sh -ec 'git pull -q bastion main; sed -i "\|/srv/wiki/compose.yaml|d" fleet.yml; git commit -qam fleet; git push -q bastion main'
accept >/dev/null
enrol docker1
lacks "$(watched)" /srv/wiki/compose.yaml "the watched files"
