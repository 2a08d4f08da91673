#!/usr/bin/env bash
# An installation of the last release is upgraded with nothing lost. The release is built from git's history, in build-old/.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

release=c8f71dc8
old=$lab_dir/../../build-old/$release
all_hosts=(bastion web1) checks=(files)

host_keys() { echo 'tags: [linux], watch: [/etc/hostname]'; }
boundary_of() { printf 'may %s\n' 'file * /srv/*' 'lamp * *'; }
prepare_hosts() { :; }

build_release()
{
	mkdir -p "$old"
	git -C "$lab_dir/../.." archive -o "$tmp/old.tar" $release 2>/dev/null || skip "this tree has no git history with the commit $release"
	tar -C "$old" -xf "$tmp/old.tar"
	"$old/tests/build" build all CFLAGS=-O0
}

add_own_step_type()
{
	as max sh -ec 'mkdir steps; cat >steps/lamp.yml' <<-'END'
		about: Switch a lamp.
		object: {name: ROOM, pattern: '[a-z]+', help: a room}
		verbs: [light, darken]
	END
	as max sh -ec 'cat >steps/lamp.sh' <<-'END'
		do_state() { cat "/srv/$object" 2>/dev/null || echo darken; }
		do_show() { printf '%s\n' "note it was told to $state" "rollback as it was" "revert $state $object"; }
		do_apply() { echo "$verb" >"/srv/$object"; }
		do_undo() { echo "$state" >"/srv/$object"; }
	END
}

install_new_version()
{
	rm -r "$tmp/stage"
	stage_tree
	on bastion systemctl stop opsdeck.service
	tar -C "$tmp/stage" --owner=0 --group=0 --exclude=checks -cf - . | on bastion tar -C / -xf - --no-same-owner
	tar -C "$tmp/stage" --owner=0 --group=0 -cf - ./usr/local/share/opsdeck/checks/{files,reachable} | on bastion tar -C / -xf - --no-same-owner
	refused 0 "setup" as max sudo opsdeck setup --yes
}

is_in() { [ "$(proposal_state "$1")" = "$2" ]; }
commits() { approve "$1" web1 >/dev/null && is_in "$1" committed; }

[ -x "$old/build/opsdeck" ] || build_release
lab_up
say "the release is installed and used"
build=$old/build install_build
as max opsdeck init /home/max/ops >/dev/null
add_own_step_type
later=$(date -ud '12 hours' +%H)
echo "maintenance: [$later:00-$later:59]" | as max sh -c 'cat >policy.yml'
fleet_yml | as max sh -c 'cat >fleet.yml'
for h in "${all_hosts[@]}"; do boundary_of | as max sh -ec "mkdir -p boundary; cat >boundary/$h"; done
as max sh -ec 'git add -A && git commit -qm "fleet: the lab"'
estate_setup
estate_trust
give_max_his_key
refused 0 "the enrolment" deck max host enrol --all --yes
echo before | on web1 sh -c 'cat >/srv/motd'
propose_steps 'file: /srv/motd, content: "after\n"' 'lamp: hall, do: light'
commits "$id" || fail "the change of the release"
committed=$id
propose_steps 'lamp: cellar, do: light'
waiting=$id
propose_steps 'file: /srv/night, content: "queued\n"'
queued=$id
review "$queued"
refused 0 "the approval" deck max proposal approve "$queued" --review-hash "$shown" --confirm web1 -m later --window
is_in "$queued" approved || fail "it is not queued"
tip=$(ops_git rev-parse main)

say "after the upgrade, the hosts are watched, and the queued change waits for a new approval"
install_new_version
until_true 60 "the queued change is outdated" is_in "$queued" outdated
sweep
same "$(ops_git rev-parse main)" "$tip" "the ops repo"
same "$(proposal_state "$committed") $(proposal_state "$waiting")" 'committed proposed' "the proposals"
holds "$(finding web1 files)" '^ok' "a check with the old scripts"
holds "$(deck max briefing)" "$queued.*outdated" "the briefing"
holds "$(deck max proposal show "$queued")" 'opsdeck was upgraded since the approval' "the reason"
refused 0 "the audit log" deck max server audit verify

say "one decision brings all hosts up to date"
holds "$(deck max proposal list)" '^hosts .*update opsdeck on 2 hosts' "the decisions"
screen_open hosts max
screen_wait 'operator max' 60
keys 6 Home
screen_wait 'hosts: update opsdeck on 2 hosts'
screen_print
keys Enter
screen_wait 'Type yes to make the changes' 300
screen_print
type_text yes
keys Enter
screen_wait 'done; press Enter to go back' 300
screen_close
sweep
lacks "$(deck max proposal list)" '^hosts ' "the decisions"

say "the proposals run, and the release's change is reverted"
review "$waiting"
holds "$view" 'it was told to darken' "the review of the operator's own step type"
commits "$waiting" || fail "the proposal that waited"
commits "$queued" || fail "the proposal that was queued"
id=$committed
revert
same "$(on web1 cat /srv/motd /srv/hall /srv/cellar /srv/night | xargs)" 'before darken light queued' "the host"
say "done"
