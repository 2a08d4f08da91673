#!/usr/bin/env bash
# Under the unit, the agent proposes a command that no sudoers line covers. max approves it with his own login, on the
# command line and in the cockpit. His SSH agent runs on the bastion, and would refuse the server's account.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

make_folder() # NAME IDENTITY
{
	as_user luna propose <<-END
		title: Make /srv/$1
		reason: The site needs it.
		identity: $2
		steps: [{command: [/usr/bin/mkdir, /srv/$1], host: web1}]
	END
}
max_ran() { on web1 journalctl -t sudo -g "max : .*COMMAND=/usr/bin/mkdir /srv/$1"; }
# The kernel lists the agent's socket once, and once more for each connection.
all_closed() { ! on web1 pgrep -u max sshd && [ "$(on bastion grep -c /home/max/agent /proc/net/unix)" = 1 ]; }
made_by_max() # NAME
{
	on web1 test -d "/srv/$1" || fail "there is no /srv/$1"
	until_true 60 "max in the sudo log" max_ran "$1"
	holds "$(ops_git log -1 --format=%B main)" '^Identity: personal \(max@web1\)$' "the commit"
	until_true 60 "the end of the login and of the connection to the agent" all_closed
}

all_hosts=(bastion web1) checks=(sudoers)
estate_make

say "without an SSH agent, the proposal keeps waiting"
id=$(make_folder one personal)
review "$id"
refused 3 "an approval without an agent" approve_reviewed "$id" 'web1 as myself'
holds "$said" 'needs your SSH agent' "the refusal"

say "on the command line"
on bastion sed -i '1i export SSH_AUTH_SOCK=/home/max/agent' /home/max/.bashrc
as max ssh-agent -a /home/max/agent >/dev/null
as max ssh-add -q - <"$("$lab" dir)/keys/max"
approve_reviewed "$id" 'web1 as myself' || fail "approve $id"
made_by_max one

say "in the cockpit"
id=$(make_folder two personal)
screen_open max max
screen_wait "$id" 60
screen_wait 'operator' 60
keys 6 Enter
screen_wait 'ALL THAT YOUR OWN LOGIN MAY DO' 60
screen_approve 'web1 as myself' 'Too rare for a sudoers line.'
screen_wait 'committed as' 60
made_by_max two

say "the apply login may not do the same"
id=$(make_folder three apply)
review "$id"
refused 3 "the same command with the apply login" approve_reviewed "$id" web1
say "done"
