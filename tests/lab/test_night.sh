#!/usr/bin/env bash
# Nobody is at the cockpit when a unit breaks: the alarm arrives, the agent is started once under its own account, and a
# second message names its fix. Then the agent turns a check on, whose command is listed by the same approval.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/agent.sh
. "$lab_dir/agent.sh"

all_hosts=(bastion web1 node1 node2 store1) checks=(units sudoers quorum)
site=/etc/nginx/conf.d/site.conf sent=/var/lib/opsdeck/sent
boundary_of() { printf '%s\n' "may file write $site" 'may unit restart nginx.service' 'inspect *' 'inspect journal nginx.service'; }
fleet_yml()
{
	printf 'estate: lab\nsweep: {every: 10m, deadline: 60s}\nhosts:\n'
	printf '  %s: {address: %s%s}\n' bastion "$("$lab" addr bastion)" '' node1 "$("$lab" addr node1)" ', tags: [linux]' \
		web1 "$("$lab" addr web1)" ', tags: [linux], params: {units: [nginx]}'
	as max sh -c 'cat >notify.yml' <<<'{confirm_after: 1s, group_wait: 0s, group_every: 0s, briefing: never}'
}
# It takes the host from its input, and the file and the word from the journal.
prepare_hosts()
{
	on web1 sh -c "umask 022; echo 'server_tokens off;' >$site"
	on bastion sh -c 'umask 022; cat >/usr/local/lib/agent' <<-'END'
		tool()
		{
			printf '{"jsonrpc": "2.0", "id": 1, "method": "%s", "params": %s}\n' initialize '{}' \
				tools/call "$(printf '{"name": "%s", "arguments": %s}' "$1" "$2" | tr -d '\n')" |
				opsdeck agent mcp | sed 's/\\n/\n/g; s/\\"/"/g'
		}
		host=$(sed -n 's/^crit \([^ ]*\) units since.*/\1/p')
		echo "$host" >>~/starts
		set -- $(tool inspect "{\"host\": \"$host\", \"topic\": \"journal\", \"name\": \"nginx\", \"match\": \"emerg\"}" |
			sed -n 's/.*unknown directive "\(.*\)" in \(.*\):[0-9]*$/\1 \2/p')
		line=$(tool inspect "{\"host\": \"$host\", \"topic\": \"file\", \"name\": \"$2\", \"match\": \"$1\"}" | sed -n 's/^| //p')
		tool propose "{\"title\": \"Take $1 out of $2\", \"reason\": \"nginx does not know it.\", \"steps\": [
			{\"file\": \"$2\", \"host\": \"$host\", \"edit\": [{\"old\": \"$line\\n\", \"new\": \"\"}]},
			{\"unit\": \"nginx.service\", \"do\": \"restart\", \"host\": \"$host\"}],
			\"verify\": [{\"check\": \"units\", \"host\": \"$host\"}]}" >&2
		echo "nginx does not know $1."
	END
}
was_sent() { on bastion grep -F "$1" $sent; }
is_ok() { [[ $(finding "$1" "$2") = ok* ]]; }

lab_up
all_hosts=(bastion web1 node1) # the others only vote
estate_fill
on bastion sh -c 'cat >>/etc/opsdeck/serve.yml' <<-END
	channels: {phone: {type: program, run: [/usr/bin/tee, -a, $sent]}}
	ask: {user: luna, run: [/bin/sh, /usr/local/lib/agent], when: [{checks: units, states: crit}]}
END
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
until_true 60 "the server" server_answers
give_max_his_key
keep_logins

say "nginx breaks"
on web1 sh -c "echo 'wrokers 4;' >>$site"
# journald may not find the unit of a process that has just ended.
fails_saying() { on web1 sh -c "systemctl reset-failed nginx; systemctl restart nginx; journalctl --sync; journalctl -u nginx | grep -F '$1'"; }
until_true 30 "the error in the journal" fails_saying 'unknown directive'
sweep # in place of waiting for the next one
until_true 120 "the second message" was_sent 'waiting: P-1 Take wrokers out'
said=$(on bastion cat $sent | grep -F nginx)
holds "$(sed -n 1p <<<"$said")" '"title":"crit: units on web1"' "the first message"
holds "$(sed -n 2p <<<"$said")" 'about units on web1.*opsdeck proposal review P-1' "the second message"
refused 3 "nginx before the approval" on web1 systemctl is-active nginx
approve P-1 web1 >/dev/null
until_true 120 "the recovery" was_sent 'resolved: units on web1'
same "$(on bastion cat /home/luna/starts)" web1 "the starts of the agent"

say "a check and its entry in the list, in one approval"
turn()
{
	tool propose "{\"reason\": \"It is a cluster.\", \"steps\": [{\"check\": \"quorum\", \"do\": \"$1\", \"host\": \"node1\"}]${2-}}"
	id=${said%% *}
	approve "$id" "node1 as myself" >"$tmp/said" 2>&1 || true
}
root_list() { on node1 cat /usr/local/lib/opsdeck/list-root; }
before=$(root_list)
turn enable ', "verify": [{"command": ["/bin/false"], "host": "node1"}]'
same "$(proposal_state "$id")" rolled-back "$(cat "$tmp/said")"
same "$(root_list)" "$before" "the list after a rollback"
turn enable
same "$(proposal_state "$id")" committed "$(cat "$tmp/said")"
holds "$view" '^.*\+.*run root .*/usr/sbin/corosync-quorumtool' "the review"
lacks "$view" '[+].*The commands that the read key' "what the review shows as new"
until_true 60 "the check quorum" is_ok node1 quorum
sweep
lacks "$(finding node1 sudoers)" drift "its sudoers file"
renewed=$(root_list)
as max git pull -q
deck max host sudoers node1 --script | on node1 sh
same "$renewed" "$(root_list)" "the list that the enrolment writes"
id=$(propose "{revert: $id}")
approve "$id" "node1 as myself" >/dev/null
same "$(root_list)" "$before" "the list after a revert"
! try_tool propose '{"title": "t", "reason": "r", "steps": [{"file": "/usr/local/lib/opsdeck/list-root", "host": "node1", "content": "id"}]}' ||
	fail "any other text: $said"
say "done"
