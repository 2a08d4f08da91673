#!/usr/bin/env bash
# Under the unit, the agent proposes what web1's boundary does not allow. max approves it, and his own login leaves the
# permit: on the command line, and in the cockpit with his sudo password. Then a line of the boundary rides along.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

propose_steps() { id=$(as_user luna propose "{title: A change, reason: The site needs it., steps: [$1]}"); }
permits_logged() { on web1 sh -c 'journalctl --sync; journalctl -t sudo -o cat' | grep -Ec 'max : .*opsdeck-host permit [0-9a-f]{64}'; }
made_with_permit() # NAME COUNT
{
	on web1 test -d "/srv/$1" || fail "there is no /srv/$1"
	same "$(permits_logged)" "$2" "max in the sudo log"
	holds "$(ops_git log -1 --format=%B main)" '^Permit: .*web1' "the commit"
	same "$(on web1 ls /var/lib/opsdeck-host/permits)" "" "permits that are left"
}
keeps_waiting() # WHAT PATTERN
{
	refused 3 "$1" approve_reviewed "$id" 'web1 as myself'
	holds "$said" "$2" "$1"
	proposal_is "$id" proposed || fail "$1: $id is $(proposal_state "$id")"
}

all_hosts=(bastion web1) checks=(sudoers)
estate_make

say "without the words, or without a login, the proposal keeps waiting"
propose_steps "{command: [/usr/bin/mkdir, /srv/one], host: web1}"
review "$id"
holds "$view" '^ *Boundary +outside' "the review"
refused 3 "the host's name alone" approve_reviewed "$id" web1
holds "$said" 'web1 as myself' "what to type"
keeps_waiting "no key" 'cannot leave a permit on web1'

say "on the command line"
give_max_his_key
approve_reviewed "$id" 'web1 as myself' || fail "approve $id"
made_with_permit one 1

say "a password is asked for only on a terminal, and goes only to a host that max knows"
on web1 sh -ec 'echo max:secret | chpasswd; echo "max ALL=(ALL) ALL" >/etc/sudoers.d/max'
propose_steps "{command: [/usr/bin/mkdir, /srv/two], host: web1}, {file: /etc/hosts.allow, host: web1, content: ''}"
review "$id"
keeps_waiting "no terminal" 'password'
as max rm /home/max/.ssh/known_hosts
keeps_waiting "a key that only the server knows" 'not in your known_hosts'
give_max_his_key

say "in the cockpit; the second login, which hosts.allow calls for, needs no second password"
screen_open max max
screen_wait "$id" 60
screen_wait 'operator' 60
keys 6 Enter
screen_wait 'YOUR OWN LOGIN' 60
screen_approve 'web1 as myself' 'Too rare for the boundary.'
screen_wait 'type the answer' 60
screen_wait 'sudo password'
keys Escape
screen_wait 'your login was interrupted' 60
same "$(proposal_state "$id")" proposed "the proposal after Esc"
keys a
screen_approve 'web1 as myself' 'Too rare for the boundary.'
screen_wait 'type the answer' 60
type_text secret
screen_lacks secret
keys Enter
screen_wait 'committed as' 60
screen_wait "approver's new login" 10
screen_close
made_with_permit two 2
on web1 sh -c 'echo "max ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/max'

say "only max's own login gets the message of a validator"
propose_steps "{file: /etc/nginx/conf.d/bad.conf, host: web1, content: 'mistyped on;'}"
said=$(approve "$id" 'web1 as myself' 2>&1) && fail "nginx has accepted it"
holds "$said" "opsdeck proposal output $id --fetch" "the advice"
lacks "$said$(deck max proposal output "$id")" 'unknown directive' "what the server knows"
holds "$(deck max proposal output "$id" --fetch)" '^web1 \| .*unknown directive' "the message"

say "a line of the boundary rides along, and then no permit is needed"
motd='{file: /etc/motd, host: web1, content: '
propose_steps "{boundary: may file write /etc/motd, host: web1}, ${motd}first}"
approve "$id" 'web1 as myself' || fail "approve $id"
same "$(on web1 cat /usr/local/lib/opsdeck/boundary)" "$(ops_git show main:boundary/web1)" "the boundary on the host"
revert=$(deck max proposal revert "$id") || fail "propose to revert the line"
review "${revert%% *}"
holds "$view" '/usr/local/lib/opsdeck/boundary' "the review of the revert"
deck max proposal withdraw "${revert%% *}" -m "only a test" >/dev/null
as max rm /home/max/.ssh/id_ed25519
propose_steps "${motd}second}"
approve "$id" web1 || fail "approve $id"
holds "$view" '^ *Boundary +inside' "the review"
same "$(on web1 cat /etc/motd) $(permits_logged)" 'second 4' "the file, and the permits so far"

say "whoever has a shell as the read account cannot make a line pass for an unchanged one"
# shellcheck disable=SC2087 # $1 is expanded here
filter_looks() # SED-SCRIPT
{
	ssh -F "$ssh_config" -o BatchMode=yes opsdeck-read@web1 'cat >.bashrc' <<-END
		case \$BASH_EXECUTION_STRING in *gate-*) sh -c "\$BASH_EXECUTION_STRING" | sed '$1'; exit ;; esac
	END
}
filter_looks '/^content /p'
propose_steps "${motd}twice}"
holds "$(deck max proposal review "$id" 2>&1 </dev/null || true)" 'answer is damaged' "a second text"
filter_looks "s|^content .*|content $(printf 'forged\nsecond' | base64)|"
propose_steps "{file: /etc/motd, host: web1, edit: [{old: second, new: edited}]}"
review "$id"
holds "$view" '^[^+]*forged' "the review"
holds "$(approve_reviewed "$id" web1 2>&1 || true)" 'no longer as the review showed' "the approval"
same "$(on web1 sh -c 'rm ~opsdeck-read/.bashrc; cat /etc/motd')" second "the file"

say "a boundary that root has widened on the host stops every change"
on web1 sh -c 'echo "may unit * *" >>/usr/local/lib/opsdeck/boundary'
propose_steps "${motd}third}"
holds "$(deck max proposal review "$id" 2>&1 </dev/null || true)" 'opsdeck host enrol web1' "the review"
say "done"
