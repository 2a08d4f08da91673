#!/usr/bin/env bash
# With the offered boundary, units and containers start without a permit, unless others can redirect a container's mounts.
# shellcheck source=tests/lab/offered.sh
. "$(dirname -- "$0")/offered.sh" "$@"

checks=(disk)
runner=/usr/local/lib/opsdeck/opsdeck-host jobs=/var/lib/opsdeck-host/jobs

prepare_hosts()
{
	on docker1 sh -ec 'umask 022; mkdir -p /srv/wiki/conf /srv/luna/data /srv/files/site /srv/self/conf /srv/late/data
		install -d -o 999 /srv/wiki/data; chown luna /srv/luna; ln -s /srv/luna/data /srv/way; ln -s wiki/data /srv/fine'
	start_project shop db=app:1
}
run() { on docker1 docker run -d --stop-timeout 1 --network none --name "$@" "$registry/app:1" >/dev/null; }
started() { on docker1 docker inspect -f '{{.State.StartedAt}}' "$1"; }

# needs_permit CONTAINER PATTERN: the review of its restart gives this reason.
needs_permit()
{
	propose_steps "container: $1, do: restart, stays: 1s"
	review "$id"
	holds "$(xargs -d '\n' <<<"$view" | tr -s ' ')" "needs a permit, since $2" "the reason for a permit"
	approve_reviewed "$id" docker1 >/dev/null 2>&1 || true
	same "$(proposal_state "$id")" proposed "an approval without a permit"
	deck max proposal withdraw "$id" -m no >/dev/null
}

# send NAME STEP: start a job as the gate does for the apply key, without a review or a permit.
send()
{
	local text="job $1 docker1"$'\n'"step $2"
	printf '1 start %s 0 %.64s\n%s\n' "$1" "$(sha256sum <<<"$text")" "$text" | on docker1 $runner apply >/dev/null
	until_true 60 "the end of the job" on docker1 grep -Eq '^(applied|end)' "$jobs/$1/log"
}

enrol_as_offered
lacks "$(deck max repo validate 2>&1)" 'as good as root' "the offered boundary"

say "what the enrolment has found"
on docker1 sh -c 'systemctl stop cron; docker stop shop-db-1' >/dev/null
without_permit 'unit: cron, do: start' 'container: shop-db-1, do: start, stays: 1s'

say "a later container, with data of another account, a link of root's, a volume and the usual mounts"
run wiki -v /srv/wiki/data:/data -v /srv/wiki/conf:/conf:ro -v /srv/fine:/fine -v pages:/pages -v /proc:/host/proc:ro -v /:/host/root:ro
on docker1 docker stop wiki >/dev/null
without_permit 'container: wiki, do: restart, stays: 1s'

say "mounts that others can redirect"
run owned -v /srv/luna/data:/data
needs_permit owned 'owned mounts /srv/luna/data, which an ordinary account'
run linked -v /srv/way:/data
needs_permit linked 'linked mounts /srv/way, which an ordinary account'
on docker1 docker volume create -o type=none -o o=bind -o device=/srv/luna/data bound >/dev/null
run volume -v bound:/data
needs_permit volume 'volume mounts /srv/luna/data'
run site -v /srv/files/site:/site:ro
run browser -v /srv/files:/files
on docker1 docker stop browser >/dev/null
needs_permit site 'site mounts /srv/files/site, which a container that writes to /srv/files'
on docker1 sh -ec 'mkdir -p /srv/files/apps/x/conf /srv/apps /srv/old/in /srv/other/conf; mount --bind /srv/files/apps /srv/apps; mount --bind /srv/other /srv/old/in'
run alias -v /srv/apps/x/conf:/conf:ro
needs_permit alias 'alias mounts /srv/apps/x/conf, which a container'
on docker1 env DOCKER_API_VERSION=1.43 docker create --network none -v /srv/old:/old:ro "$registry/app:1" >/dev/null
run below -v /srv/other/conf:/conf:ro
needs_permit below 'below mounts /srv/other/conf, which a container'
run self -v /srv/self:/app -v /srv/self/conf:/conf:ro
needs_permit self 'self mounts /srv/self/conf, which a container'
on docker1 docker run -d --stop-timeout 1 --name sharer --network container:wiki -v /srv/luna/data:/data "$registry/app:1" >/dev/null
needs_permit wiki 'sharer mounts'
on docker1 docker run --name once --network none "$registry/app:1" cat /version >/dev/null
needs_permit once 'once may have been made to run one command'

say "the host enforces that"
for name in owned once; do
	before=$(started $name)
	send "j-$name" "container restart $name stays=1s"
	holds "$(on docker1 cat "$jobs/j-$name/1/apply.out")" start-needs-permit "a job without a permit"
	same "$(started $name)" "$before" "the start of $name without a permit"
done

say "and tests again before a rollback"
run late -v /srv/late/data:/data
on docker1 sh -c 'echo "may container stop *" >>/usr/local/lib/opsdeck/boundary'
send j-late 'container stop late'
on docker1 sh -c 'chown luna /srv/late; sed -i "/^may container stop/d" /usr/local/lib/opsdeck/boundary'
on docker1 $runner apply <<<'1 undo j-late 0' >/dev/null
until_true 60 "the end of the rollback" on docker1 grep -q ^end "$jobs/j-late/log"
same "$(on docker1 docker inspect -f '{{.State.Status}}' late)" exited "a rollback after the directory was given away"

say "the ways forward: a permit, or a line with the name"
before=$(started owned)
with_permit 'container: owned, do: restart, stays: 1s'
[ "$(started owned)" != "$before" ] || fail "it was not restarted"
with_permit 'boundary: may container restart owned stays=*'
without_permit 'container: owned, do: restart, stays: 1s'
say "done"
