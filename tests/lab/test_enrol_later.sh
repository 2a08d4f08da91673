#!/usr/bin/env bash
# The guide's order: enrol with one's own login, which may use all of sudo; then `opsdeck setup`, and enrol again.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

all_hosts=(bastion web1) checks=(disk units sudoers sudo-rights)
lab_up
install_build
on bastion sh -ec 'userdel -r opsdeck-read; userdel -r opsdeck-apply' 2>/dev/null
on web1 sh -ec 'userdel opsdeck-read; userdel opsdeck-apply' 2>/dev/null # as on a retired bastion: the homes stay
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host web1'
deck max init ops --from-ssh-config >/dev/null
deck max enrol --all --yes </dev/null
holds "$(finding web1 reachable)" 'not confined' "the host with max's login"

screen_open early max
screen_wait 'operator max'
as max sudo opsdeck setup --yes >"$tmp/setup"
screen_wait 'restart opsdeck' 120
same "$(deck max server info --repo /home/max/ops --json | json "d['system']")" True "the server of the old directory"
refused 1 "a second server" on bastion pgrep -u max -f 'server run --on-demand'
allow_users() { on web1 sh -ec "echo AllowUsers $* >/etc/ssh/sshd_config.d/allow.conf; systemctl restart ssh"; }
allow_users max
refused 2 "the plan" deck max enrol --all
holds "$said" 'web1: sshd may refuse opsdeck' "the plan"
allow_users max opsdeck-read opsdeck-apply
deck max enrol --all --yes </dev/null
holds "$(finding web1 reachable)" '^ok answers' "the host with the server's accounts"
# The databases in many containers run as 999.
holds "$(on web1 id opsdeck-read)" '^uid=7[0-7][0-9].* gid=7[0-7][0-9]' "the account"
same "$(on web1 find /home/opsdeck-read ! -user root)" '' "files of the deleted account"
sweep
for h in "${all_hosts[@]}"; do lacks "$(finding "$h" sudoers)" 'opsdeck host enrol|sudo line|^none' "sudoers on $h"; done

holds "$(cat "$tmp/setup")" 'opsdeck host enrol --all' "what setup asks for"

say "the bastion can also be watched over SSH"
as max tee -a /home/max/.ssh/config <<<$'Host self\n  HostName bastion' >/dev/null
refused 0 "enrolling it" deck max enrol self --yes
sweep
for h in bastion self; do holds "$(finding $h sudoers)" '^ok' "a command of root on $h"; done
refused 0 "removing it" deck max host remove self --yes
lacks "$(on bastion cat /etc/passwd /etc/sudoers.d/zz-opsdeck)" opsdeck-read "the bastion"

say "setup raises no finding about itself, also with another role, but its file is watched"
as max sudo opsdeck setup --viewer vera --yes >/dev/null
on bastion grep -q '^vera' /etc/sudoers.d/opsdeck || fail "no new role"
sweep
for check in units sudoers sudo-rights; do holds "$(finding bastion $check)" '^ok' $check; done
lacks "$(deck max history bastion)" drift "the history"
on bastion sh -c 'echo "luna ALL=(opsdeck) NOPASSWD: /usr/bin/git-receive-pack" >>/etc/sudoers.d/opsdeck'
sweep
holds "$(finding bastion sudoers)" '^drift.*opsdeck setup' "a line in setup's file"

say "a channel that does not work is not kept"
screen_open channel max 'help >/dev/null; sudo opsdeck setup; read -r _'
for pair in '^Channel: *$|http://127.0.0.1:1/x' 'does not show which service|json http://127.0.0.1:1/x' 'Type yes to run them|yes'; do
	screen_wait "${pair%|*}" 60
	type_text "${pair#*|}"
	keys Enter
done
asks_again() { [[ $(screen_print) == *'test message'*Channel:* ]]; }
until_true 60 "the second question" asks_again
keys Enter
screen_wait 'will not be reported' 60
lacks "$(on bastion cat /etc/opsdeck/serve.yml)" '^channels' serve.yml

say "a channel with a wrong address is replaced"
screen_close
start_channel
enter_channel() # ANSWER OPTION...
{
	local pair
	screen_open channel max "help >/dev/null; sudo opsdeck setup ${*:2}; read -r _"
	for pair in "^Channel: *\$|$1" 'Type yes to run them|yes'; do
		screen_wait "${pair%|*}" 60
		type_text "${pair#*|}"
		keys Enter
	done
	screen_wait 'setup --new-channel' 60
	screen_close
}
enter_channel "ntfy $url/typo"
enter_channel "ntfy $url" --new-channel
same "$(on bastion cat /etc/opsdeck/ntfy.secret)" "$url" "the corrected address"
enter_channel "json $url" --new-channel
lacks "$(on bastion cat /etc/opsdeck/serve.yml)" ntfy serve.yml

say "the old channel comes back if the new one does not work"
screen_open channel max 'help >/dev/null; sudo opsdeck setup --new-channel; read -r _'
for pair in '^Channel: *$|json http://127.0.0.1:1/x' 'Type yes to run them|yes'; do
	screen_wait "${pair%|*}" 60
	type_text "${pair#*|}"
	keys Enter
done
until_true 60 "the second question" asks_again
keys Enter
screen_wait 'server is set up' 60
screen_close
same "$(on bastion cat /etc/opsdeck/json.secret)" "$url" "the old address"
holds "$(on bastion cat /etc/opsdeck/serve.yml)" 'type: json' serve.yml

say "only a single channel is replaced, and only on a terminal"
refused 2 "a new channel without a terminal" as max sudo opsdeck setup --new-channel
on bastion sh -c 'echo "  log: {type: program, run: [/usr/bin/logger]}" >>/etc/opsdeck/serve.yml'
refused 2 "a new channel beside others" as max sudo opsdeck setup --new-channel
holds "$said" 'there are 2 channels' "the reason"
