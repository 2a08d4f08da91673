#!/usr/bin/env bash
# `opsdeck setup`: a bastion from nothing but a build. test_attack.sh tries what others cannot do there.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

# What setup makes, but not what the server writes while it runs.
# shellcheck disable=SC2016 # the host's shell expands these
state_of_things()
{
	on bastion sh -c 'sha256sum /etc/passwd /etc/group /etc/sudoers.d/* /var/lib/opsdeck/.ssh/* /etc/opsdeck/*
		stat -c "%n %U:%G %a %y" /etc/sudoers.d/* /etc/opsdeck/* /srv/* /var/lib/opsdeck /srv/ops.git/config
		systemctl show -p MainPID opsdeck.service'
}

all_hosts=(bastion) checks=(sudoers disk units)
lab_up
install_build

say "without a yes it only shows"
refused 3 "setup without root" as max opsdeck setup
refused 2 "setup without a terminal" as max sudo opsdeck setup --agent luna
holds "$said" 'NOPASSWD: /usr/bin/git-upload-pack /srv/ops.git' "what it shows"
refused 2 "the server's account" on bastion getent passwd opsdeck

say "a fresh bastion"
as luna mkdir mine
refused 3 "an agent's ops repo" as max sudo opsdeck setup --repo /home/luna/mine --agent luna --yes
refused 2 "an agent that is an operator" as max sudo opsdeck setup --agent max --yes
as max sudo opsdeck setup --viewer vera --agent luna --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
for pair in max:operator vera:viewer luna:agent; do
	same "$(deck "${pair%:*}" server info --json | json "d['role']")" "${pair#*:}" "${pair%:*}'s role"
done
same "$(on bastion systemctl show -p User --value opsdeck.service)" opsdeck "the unit's user"

holds "$(on bastion id -Gn opsdeck-check)" opsdeck-read "the groups of the account that ran the checks before"

say "again"
before=$(state_of_things)
holds "$(as max sudo opsdeck setup)" '^Nothing to do' "the second run"
same "$(state_of_things)" "$before" "after the second run"

say "checks of this machine: with sudo, and away from the server's keys"
sweep
holds "$(finding bastion disk)" '^(ok|warn|crit) .*%' "disk" # it is the machine's
holds "$(finding bastion sudoers)" 'no reference' "sudoers, which needs sudo"
holds "$(on bastion journalctl -q -t sudo -o cat)" 'opsdeck : .*USER=root ; COMMAND=.*/opsdeck-gate read' "who runs the checks"
refused 1 "opsdeck-check reads the key" on bastion runuser -u opsdeck-check -- cat /etc/opsdeck/read

say "an operator pushes: here through sudo, with the command that setup printed"
clone=$(sed -n '/^  git clone -u/,/file:/p' "$tmp/setup")
as max sh -ec "cd; $clone; cd ops; mkdir -p memory; echo here >memory/here.md; git add -A; git commit -q -m here; git push -q"
holds "$(deck max proposal review commits)" 'memory/here.md' "incoming"
say "  and from elsewhere by SSH"
git_by_key max clone -q opsdeck@bastion:/srv/ops.git "$tmp/ops"
echo there >"$tmp/ops/memory/there.md"
git_by_key max -C "$tmp/ops" add -A
git_by_key max -C "$tmp/ops" commit -q -m there
git_by_key max -C "$tmp/ops" push -q
holds "$(deck max proposal review commits)" 'memory/there.md' "incoming"
accepted=$(deck max status --json | json "d['accepted']")
refused 1 "moving the accepted commit" as max git push origin HEAD:refs/opsdeck/accepted
holds "$said" 'hidden ref' "why"
same "$(ops_git rev-parse refs/opsdeck/accepted)" "$accepted" "the accepted commit"

say "silences, the briefing and looks"
accept >/dev/null
holds "$(deck luna logs bastion units broken.service)" 'opsdeck host enrol bastion' "logs without a runner"
for verb in silence except; do
	refused 3 "an agent's $verb" deck luna $verb bastion sudoers -m mine
	deck max $verb bastion sudoers -m "adopted later" >/dev/null || fail $verb
done
refused 3 "a viewer's silence" deck vera silence bastion -m mine
deck max silence bastion -m "new fan" >/dev/null || fail silence
all_shown() { [[ $(deck vera silence list) == *"new fan"* && $(deck vera briefing) == *"1 excepted"* ]]; }
until_true 60 "the silences" all_shown
holds "$(ops_git show main:exceptions.yml)" 'adopted later' exceptions.yml

say "a login that has lost its role cannot read the store"
on bastion sed -i 's/vera//' /etc/opsdeck/serve.yml
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
same "$(on bastion getent group opsdeck-viewers | cut -d : -f 4 | tr , '\n' | sort | xargs)" 'luna max' "the group"
as vera ls /var/lib/opsdeck >/dev/null 2>&1 && fail "vera can read the store's directory"

say "a repo that others could write to is replaced, without what they left there"
on bastion sh -ec 'cd /srv/ops.git; chown -R max:luna .; chmod -R g+rwX .'
as luna sh -ec 'printf "#!/bin/sh\nid >/tmp/hooked\n" >/srv/ops.git/hooks/post-receive; chmod 0755 /srv/ops.git/hooks/post-receive'
tip=$(on bastion git -c safe.directory=/srv/ops.git -C /srv/ops.git rev-parse main)
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
same "$(ops_git rev-parse main)" "$tip" "the branch"
refused 1 "the hook" on bastion test -e /srv/ops.git/hooks/post-receive
as max sh -ec 'git pull -q; git commit -q --allow-empty -m more; git push -q'
refused 1 "what the hook did" on bastion test -e /tmp/hooked
same "$(deck max server info --json | json "d['role']")" operator "max's role afterwards"

say "who used it on demand keeps the history, the channels and the remote"
estate_wipe
as max sh -ec 'opsdeck init ops >/dev/null; cd ops; opsdeck sweep; opsdeck proposal new - >/dev/null' <<-'END'
	title: Greet
	reason: It is friendly.
	steps:
	  - {command: [/usr/bin/true], host: bastion}
END
on bastion sh -ec 'rm -rf /srv/mirror.git; git init -q --bare /srv/mirror.git; chown -R opsdeck /srv/mirror.git'
as max sh -e <<-'END'
	umask 077
	git remote add mirror /srv/mirror.git
	git config branch.main.remote mirror
	ln -sf /etc/shadow ~/token
	cd ~/.local/state/opsdeck/*/
	echo 'channels: {log: {type: program, run: [/usr/bin/logger], secret: /home/max/token}}' >serve.yml
END
refused 1 "a secret that max cannot read" as max sudo opsdeck setup --agent luna --yes
holds "$said" 'token: Permission denied' "why"
as max sh -ec 'umask 077; rm ~/token; echo sesame >~/token'
as max sudo opsdeck setup --agent luna --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
same "$(deck max server info --json | json "d['system']")" True "the system's server"
same "$(proposal_state P-1)" proposed "the proposal"
same "$(on bastion runuser -u opsdeck -- cat /etc/opsdeck/log.secret)" sesame "the channel's secret"
deck max doctor --channel >/dev/null || fail "the channel"
until_true 60 "a push to the remote" on bastion test -e /srv/mirror.git/refs/heads/main
holds "$(as max sudo opsdeck setup)" '^Nothing to do' "the next run"
deck max server audit verify >/dev/null || fail "audit verify"
same "$(on bastion stat -c "%U %a" /var/lib/opsdeck/state/store.db)" "opsdeck 600" "who may lock the store"
as max sh -ec 'echo >memory/x.md; git add -A; git commit -q -m x; git push -q bastion main'
holds "$(deck max proposal review commits)" 'memory/x.md' "incoming"

say "without systemd"
on bastion systemctl stop opsdeck.service
on bastion unshare -m sh -c 'mount -t tmpfs none /run/systemd && opsdeck setup --yes' >"$tmp/setup" 2>&1 ||
	fail "setup without systemd: $(cat "$tmp/setup")"
command=$(sed -n 's/^systemd does not run here; start the server with: //p' "$tmp/setup")
on bastion sh -c "setsid $command >/dev/null 2>&1 &"
until_true 20 "a server without systemd" server_answers
same "$(deck luna server info --json | json "d['role']")" agent "luna's role"
on bastion pkill -u opsdeck
