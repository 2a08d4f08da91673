#!/usr/bin/env bash
# `opsdeck doctor` names each fault, and its advice repairs it: with a server on demand, and then under the systemd unit.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

all_hosts=(bastion web1) checks=(sudoers)
lib=/usr/local/lib/opsdeck

# finds PATTERN
finds()
{
	refused 1 "doctor, for /$1/" deck max doctor
	holds "$said" "^FAILED $1" "the diagnosis"
}
# Run the command that doctor has advised, with these further arguments.
follow_advice()
{
	local advice
	# shellcheck disable=SC2016 # the backquotes are text
	read -ra advice <<<"$(sed -n 's/^Run `\([^`]*\)`.*/\1/p' <<<"$said")"
	refused 0 "${advice[*]}" as max "${advice[@]}" "$@"
	until_true 30 "the server" server_answers
	refused 0 "doctor after ${advice[*]}" deck max doctor
}

lab_up
install_build
give_max_his_key
as max opsdeck init ops >/dev/null
refused 0 enrol deck max host enrol bastion web1 --yes
refused 0 "a sound estate" deck max doctor

say "on demand: an outdated runner, and no sudoers rule on the bastion"
on web1 sh -c "echo '# older' >>$lib/opsdeck-host"
finds 'host web1 .* opsdeck-host is out of date'
follow_advice --yes
on bastion rm /etc/sudoers.d/{zz-opsdeck,max}
finds 'host bastion .* sudo refuses max'
on bastion install -m 0440 /dev/stdin /etc/sudoers.d/max <<<'max ALL=(ALL) NOPASSWD: ALL'
follow_advice --yes

say "on demand: a refused apply key"
serve_yml=$(deck max server info --json | json "d['state']")/serve.yml
as max ssh-keygen -q -t ed25519 -N '' -f /home/max/other
as max install -m 0600 /dev/stdin "$serve_yml" <<<'keys: {read: /home/max/.ssh/id_ed25519, apply: /home/max/other}'
deck max server stop >/dev/null
finds 'host web1 .* apply login: the host refuses'
as max rm "$serve_yml"

refused 0 setup as max sudo opsdeck setup --yes
refused 0 enrol deck max host enrol --all --yes
refused 0 "a sound estate" deck max doctor -v
holds "$said" 'web1 \(apply\): opsdeck-apply@.* logged in' "-v"

say "a commit that was not pushed is not in force"
as max sh -c 'echo "# a remark" >>fleet.yml; git commit -qm "add a remark" fleet.yml'
holds "$(deck max doctor web1)" 'your clone has commits' "the diagnosis"
as max sh -c "$(deck max proposal review commits </dev/null | grep 'git push')" 2>/dev/null
holds "$(deck max doctor web1)" 'not in force yet' "the diagnosis after the push"
deck max proposal approve commits --review-hash "$(deck max proposal review commits --json | json "d['review_hash']")" >/dev/null
holds "$(deck max doctor web1)" 'the last commit is in force' "the diagnosis after the approval"

say "each fault of a host hides those that come later on the way"
on web1 sed -i "/:1 sums'/d" $lib/opsdeck-gate
finds 'host web1 .* gate is out of date'
on web1 rm /etc/sudoers.d/zz-opsdeck
finds 'host web1 .* sudo refuses opsdeck-read'
on web1 rm /home/opsdeck-read/.ssh/authorized_keys
finds 'host web1 .* read login: the host refuses'
follow_advice --yes
on web1 userdel -f opsdeck-apply 2>/dev/null
finds 'host web1 .* apply login: the host refuses'
follow_advice --yes

say "the bastion"
on bastion rm /etc/sudoers.d/zz-opsdeck
finds 'host bastion .* sudo refuses opsdeck'
follow_advice --yes
on bastion rm /etc/sudoers.d/opsdeck
finds 'local checks'
follow_advice --yes
on bastion sh -ec 'systemctl stop opsdeck; echo "log_level: debug" >>/etc/opsdeck/serve.yml'
finds server
follow_advice

say "the journal has priorities"
on bastion journalctl --sync
holds "$(on bastion journalctl -u opsdeck -p debug..debug -o cat)" '^web1 .* logged in' "the journal"

say "a dead channel, a hanging sshd, and an sshd on another port"
on bastion sh -ec 'echo "channels: {pager: {type: program, run: [/bin/false]}}" >>/etc/opsdeck/serve.yml
	systemctl restart opsdeck'
until_true 30 "the server" server_answers
finds 'channel pager'
break_it hang
finds 'host web1 .* no SSH banner'
heal_it hang
on web1 sh -ec 'echo "Port 2222" >/etc/ssh/sshd_config.d/05-port.conf; systemctl restart ssh.service'
finds 'host web1 .* port 22: Connection refused'
