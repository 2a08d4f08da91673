#!/usr/bin/env bash
# An old package is installed and used, and then upgraded by apt: nothing is lost, and alarms still arrive. Then the hosts
# are removed, the bastion is retired, and the package is purged: only what `opsdeck setup --retire` has named is left.
#   tests/long/upgrade.sh 12|13 DEB
# The old package is built from git's history, and kept in build-deb/. web1 gets opsdeck's accounts; on node2, only root
# may log in.
release=${1:?usage: $0 12|13 DEB} deb=${2:?usage: $0 12|13 DEB}
top=$(cd -- "$(dirname -- "$0")/../.." && pwd)
export OPSDECK_LAB_SUITE=bookworm
[ "$release" = 12 ] || OPSDECK_LAB_SUITE=trixie
# shellcheck source=tests/lab/enrol.sh
. "$top/tests/lab/enrol.sh" "$top"

# This version has no gate yet, and older formats of the store and the ops repo.
old_commit=288b344cbedadcb6dce07bdfa1f8e0938f680c8d
old_packages=$top/build-deb/${old_commit:0:8}
all_hosts=(bastion web1 node2)

old_package() { compgen -G "$old_packages/*+deb${release}_*.deb"; }
build_old_package()
{
	git -C "$top" archive --prefix=opsdeck/ -o "$tmp/old.tar" $old_commit 2>/dev/null ||
		skip "this tree has no git history with the commit $old_commit"
	"$top/debian/build" --from "$tmp/old.tar" --to "$old_packages" "$release"
}

# must COMMAND...: it must succeed. Its output is in $said.
must() { refused 0 "$*" "$@"; }
apt() { must on bastion env DEBIAN_FRONTEND=noninteractive apt-get -y --no-install-recommends "$@"; }
install_package() # DEB
{
	"$lab" put bastion "$1" /tmp/opsdeck.deb
	apt install /tmp/opsdeck.deb
}

# Print a host's files and accounts, with the checksums of its settings. Leave out logs and the records of apt and sudo.
inventory() # HOST
{
	on "$1" bash -s <<-'END' | sort
		find / -xdev | grep -Ev '^/(var/log|tmp|var/tmp/systemd-private|var/lib/(sudo|apt|dpkg)|var/cache/apt)|^/etc/(.*-|.pwd.lock)$'
		find /etc /root /home/*/.ssh -type f | grep -Ev '^/etc/((passwd|group|g?shadow)|.*-|.pwd.lock)$' | xargs -d '\n' sha256sum
		grep -H . /etc/passwd /etc/group
	END
}

findings() { deck max status --all --json | json "'\n'.join(' '.join(str(f[k]) for k in ('host', 'check', 'state', 'summary')) for f in d['findings'])"; }
# The load is that of the machine on which the lab runs.
new_problems() { findings | grep -Ev -e '^\S+ (load|pressure|\S+ (ok|suggestion)) ' -f "$tmp/problems"; }
# Print the time, host and check of each row of the history.
history() { deck max history --limit 10000 | awk 'NR > 1 { print $1, $2, $3 }' | sort; }

propose_greeting() # HOST
{
	propose "{title: Greet, reason: It is friendly., runbook: files,
  steps: [{file: /etc/greeting, host: $1, content: hello, owner: root, group: root, mode: '0644'}]}"
}

# alarms_arrive NAME: a unit fails on each host, and web1 gets a sudoers file, which only root can see.
alarms_arrive()
{
	local h
	for h in "${all_hosts[@]}"; do on "$h" systemd-run -q --wait -u "$1-$h" false || true; done
	on web1 install -m 0440 /dev/stdin "/etc/sudoers.d/$1" <<<'luna ALL=(ALL) NOPASSWD: ALL'
	sweep
	# The bastion's own alarms wait for ten minutes, as on any host after an upgrade of a package.
	holds "$(finding bastion units)" "^crit $1" "the bastion's unit"
	for h in web1 node2; do until_true 400 "a message about $1-$h" grep -qF "$1-$h" "$tmp/messages"; done
	until_true 400 "a message about the file $1" grep -qF "sudoers.d/$1" "$tmp/messages"
	for h in "${all_hosts[@]}"; do on "$h" systemctl reset-failed; done
	on web1 rm "/etc/sudoers.d/$1"
	sweep
}

old_package >/dev/null || build_old_package
lab_up
start_channel
for h in "${all_hosts[@]}"; do on "$h" sh -ec 'userdel -r opsdeck-read; userdel -r opsdeck-apply' 2>/dev/null; done
on node2 sh -ec 'mkdir -p /root/.ssh; cp /home/max/.ssh/* /root/.ssh; rm -r /usr/bin/sudo /etc/sudoers*'
sshd_says node2 'PermitRootLogin prohibit-password'
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<$'Host web1\nHost node2\n  User root\nHost *\n  UpdateHostKeys no'
for h in "${all_hosts[@]}"; do
	must on "$h" podman ps # which creates files when it runs for the first time
	inventory "$h" >"$tmp/$h.before"
done

say "the old package is installed and used"
install_package "$(old_package)"
must deck max init ops --from-ssh-config
as max sh -ec 'cat >notify.yml; git add -A; git commit -qm "Report problems sooner"' <<-'END'
	confirm_after: 5s
	group_wait: 1s
	group_every: 5s
END
must as max sudo opsdeck setup --yes
on bastion sh -ec "cd /etc/opsdeck; echo $url >phone; chmod 600 phone
	echo 'channels: {phone: {kind: ntfy, secret: /etc/opsdeck/phone}}' >>serve.yml"
must as max sudo opsdeck setup --yes
must deck max host enrol --all --yes
committed=$(propose_greeting web1)
must approve "$committed" 'web1 as myself'
waiting=$(propose_greeting node2)
on node2 install -m 644 /dev/stdin /etc/cron.d/known <<<'0 3 * * * root true'
sweep
must deck max silence ack node2 cron --for 3d -m 'kept over the upgrade'
findings | awk '$3 != "ok" { print "^" $1, $2, $3 }' >"$tmp/problems"
history | sed 's/ services$/ units/' | sort >"$tmp/history" # the upgrade renames this check
holds "$(cat "$tmp/history")" 'node2 cron' "the old history"
tip=$(ops_git rev-parse main)
settings=$(on bastion sh -c 'sha256sum /etc/opsdeck/*')

say "apt upgrades it, and nothing is lost"
install_package "$deb"
holds "$said" 'opsdeck host enrol --all' "what apt says"
until_true 60 "the new server" server_answers
sweep
same "$(ops_git rev-parse main)" "$tip" "the ops repo"
same "$(on bastion sh -c 'sha256sum /etc/opsdeck/*')" "$settings" "the settings and keys"
same "$(proposal_state "$committed") $(proposal_state "$waiting")" 'committed proposed' "the proposals"
same "$(history | comm -13 - "$tmp/history")" '' "lost rows of the history"
holds "$(deck max status node2 cron --json)" '"silenced": true' "the silence"
must deck max server audit verify

say "it names the hosts that need new scripts"
for command in status briefing; do
	holds "$(deck max $command)" 'update the scripts on.*bastion, web1, node2' "the $command"
done
same "$(new_problems | grep -v ' unknown .*(enrol|setup)')" '' "problems that the upgrade has caused"

say "the commands that apt has named finish the upgrade"
must as max sudo opsdeck setup --yes
must deck max host enrol --all --yes
sweep
lacks "$(deck max status 2>&1)" 'update the scripts' "the status"
same "$(new_problems)" '' "problems that the enrolment has caused"
holds "$(deck max status node2 cron --json)" '"silenced": true' "the silence"
must deck max doctor
must approve "$waiting" 'node2 as myself'
same "$(on node2 cat /etc/greeting)" hello "the change that waited"
must deck max proposal revert "$committed"
must approve "$(grep -o '^P-[0-9]*' <<<"$said")" 'web1 as myself'
alarms_arrive late

say "the hosts are removed, the bastion is retired, and the package is purged"
on node2 rm /etc/greeting /etc/cron.d/known
for h in web1 node2; do must deck max host remove $h --yes; done
tip=$(ops_git rev-parse main)
must as max sudo opsdeck setup --retire --yes
say "$said"
for name in '/srv/ops.git, the ops repo, and all its clones' 'the account opsdeck,' 'the group opsdeck-viewers' '/.local/state/opsdeck'; do
	holds "${said#*This stays:}" "$name" "what stays"
done
apt purge opsdeck
same "$(ops_git rev-parse main)" "$tip" "the ops repo"
must ops_git fsck
named='^/srv/ops.git(/|$)|^/home/max/(ops(/|$)|.local(/state(/opsdeck.*)?)?$)|^/etc/passwd:opsdeck:.*nologin$|^/etc/group:opsdeck(-viewers)?:'
differences=$(
	inventory bastion | grep -Ev "$named" | diff -U0 <(grep -Ev "$named" "$tmp/bastion.before") - || true
	for h in web1 node2; do inventory $h | diff -U0 "$tmp/$h.before" - || true; done
)
same "$differences" '' "the differences from the first day"
