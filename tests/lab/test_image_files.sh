#!/usr/bin/env bash
# What a container has written outside its mounts as it started outlasts an update.
# shellcheck source=tests/lab/image_cases.sh
. "$(dirname -- "$0")/image_cases.sh" "$@"

estate_make
keep_logins
run_case edited-image-file
run_case state-at-each-start
run_case needs-copied-file
run_case written-at-the-end
run_case mount-behind-link

say "a mount takes the place of a changed file, and a setting is taken back"
start_case changed-by-start
on_docker "sed -i '/environment/d; \$a\    volumes: [./conf:/www/cgi-bin]' /srv/start/compose.yaml"
propose_steps "compose: /srv/start, do: up, stays: 1s"
approve "$id" docker1 >/dev/null
same "$(on docker1 cat /srv/start/conf/index.cgi)" mine "the mounted file"
on_docker '! docker exec start cat /etc/open.conf' || fail "the new container has the former setting"
say "up takes back what was changed by hand, as its review says"
on docker1 docker update --restart always start >/dev/null
propose_steps "compose: /srv/start, do: up, stays: 1s"
approve "$id" docker1 >/dev/null
holds "$view" 'start differs from its files, which take effect, in: restart' "the review"
same "$(on_docker 'fact start .HostConfig.RestartPolicy.Name')" no "the restart policy"

run_case renamed-directory
say "done"
