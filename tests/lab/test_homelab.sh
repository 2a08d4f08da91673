#!/usr/bin/env bash
# A Docker host is enrolled with the offered defaults, and has updates for ten tidy and ten untidy projects (images/homelab.sh).
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion docker1)

on_docker() { on docker1 bash -ec "umask 022; $(cat "$lab_dir"/images/{functions,homelab}.sh); $1"; }
is_idle() { ! grep -Eq 'queued|running' <<<"$(deck max proposal list)"; }
is_past() { ((SECONDS > $1)); }

approve_updates() # COUNT
{
	view=$(deck max proposal review updates </dev/null)
	say "$view"
	deck max proposal approve updates --review-hash "$(field review-hash <<<"$view")" -m 'The weekly updates.' \
		--confirm "$1 changes as myself" </dev/null 2>&1 || true
	until_true 600 "the end of the changes" is_idle
}

lab_up
install_build
lend_curl docker1
on bastion cat /usr/sbin/nginx | on docker1 install /dev/stdin /opt/nginx
on_docker start_all
started=$SECONDS
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host docker1'

say "the README's commands, without the three days that a new image waits"
as max opsdeck init ops --from-ssh-config >/dev/null
as max tee -a fleet.yml <<<'defaults: {all: {params: {image_wait_days: 0}}}' >/dev/null
as max git commit -qam 'Do not wait for images'
refused 0 "the setup" as max sudo opsdeck setup --yes
until_true 60 "the server" server_answers
keep_logins
refused 0 "the enrolment" deck max host enrol docker1 --yes

# What a container writes in its first two minutes is judged more leniently.
until_true 125 "the end of the containers' start" is_past $((started + 125))
on_docker use_all >/dev/null
before=$(on_docker describe_all)
find_image_updates

say "what would be lost is held back"
rows=$(deck max get updates --csv)
for row in 'budget has files in no volume.*/data' 'chat differs .*variable SETTING' 'code differs .*mem' 'recipes has files .*theme.css' \
	'mail differs .*network' 'compose file /srv/music/compose.yaml is gone' 'home has files .*secret_key'; do
	holds "$rows" "held back: .*$row" "the updates"
done

say "one approval updates the others, except that which writes data as it stops"
approve_updates 13
same "$(on_docker updated)" 'notes photos blog feeds dashboard pastes status shop wiki links vpn forum' "the updated projects"
same "$(on_docker 'describe_all; docker exec tracker cat /queue.json')" "${before}42" "data, settings and neighbours"

say "the advice for a variable and for a directory leads to their updates"
on_docker 'echo SIGNUPS=invited >/srv/chat/.env; mv /srv/songs /srv/music'
find_image_updates
approve_updates 2
holds "$(on_docker updated)" 'chat vpn forum music' "the updated projects"
same "$(on_docker describe_all)" "$before" "data, settings and neighbours"
say "done"
