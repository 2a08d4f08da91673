#!/usr/bin/env bash
# Two bastions on one screen, as the guide sets them up: home is `bastion`, and far is `node1`, which watches web1 and
# node2. PostgreSQL runs on this machine, with TLS. tests/program/sites.bats tries lost stores and row security.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"
"$lab_dir/../packages" postgresql
# shellcheck source=tests/tools/postgres.sh
. "$lab_dir/../tools/postgres.sh"
clean_up() { postgres_kill; }

all_hosts=(bastion node1 node2 web1) checks=(sudoers sites)
sent=/var/lib/opsdeck/sent

# at HOST CMD...: as max on that bastion, in his clone.
at()
{
	# shellcheck disable=SC2029 # quoted for the other side
	ssh -F "$ssh_config" -o BatchMode=yes "${as_options[@]}" "max@$1" "cd ops 2>/dev/null; $(printf '%q ' "${@:2}")"
}
run_opsdeck() { at "$bastion" opsdeck "$@"; }
far_git() { on node1 runuser -u opsdeck -- git -C /srv/ops.git "$@"; }

# make_bastion HOST WATCHED...
make_bastion()
{
	local h k
	bastion=$1
	at "$1" sh -ec 'git config --global user.name Max; git config --global user.email max@lab.example; opsdeck init ops' >/dev/null
	{
		printf 'estate: lab\nsweep: {every: 5s}\nhosts:\n  %s: {transport: local, every: {sites: 5s}}\n' "$1"
		for h in "${@:2}"; do printf '  %s: {address: %s, tags: [linux]}\n' "$h" "$("$lab" addr "$h")"; done
	} | at "$1" sh -c 'cat >fleet.yml'
	at "$1" sh -c 'cat >notify.yml' <<<'{confirm_after: 1s, group_wait: 0s, group_every: 0s, briefing: never}'
	for h in "${@:2}"; do boundary_of "$h" | at "$1" sh -ec "mkdir -p boundary; cat >boundary/$h"; done
	at "$1" sh -ec 'git add -A && git commit -qm "fleet: the lab"'
	for k in read apply; do "$lab" put "$1" "$("$lab" dir)/keys/$k" "/etc/opsdeck/$k" root:root 0600; done
	at "$1" sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
	on "$1" sh -c 'cat >>/etc/opsdeck/serve.yml' <<<"channels: {phone: {type: program, run: [/usr/bin/tee, -a, $sent]}}"
	at "$1" sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
	for h in "${@:2}"; do
		run_opsdeck proposal approve "key:$h" --fingerprint "$(lab_fingerprint "$h")" >/dev/null
		run_opsdeck host sudoers "$h" --script | on "$h" sh
	done
	sweep
	(($# == 1)) || adopt >/dev/null 2>&1
}

# edit_fleet SED-SCRIPT: on $bastion, with `opsdeck repo edit`.
edit_fleet()
{
	at "$bastion" sh -c 'cat >~/editor; chmod +x ~/editor' <<<"#!/bin/sh
		sed -i '$1' \"\$1\""
	at "$bastion" env EDITOR=/home/max/editor opsdeck repo edit -m "for the sites" --yes >"$tmp/edit" 2>&1 ||
		fail "repo edit: $(cat "$tmp/edit")"
}

join() # SITE [SETTINGS]
{
	password_of "opsdeck_$1" <"$tmp/added" | at "$bastion" sudo opsdeck site join --yes --password-stdin \
		"host=$database port=$postgres_port dbname=opsdeck user=opsdeck_$1 sslmode=verify-full sslrootcert=/etc/opsdeck/db.crt ${2:-}"
}

shows_far() # what home's mirror has of far, but for the times of the last sweep
{
	on "$1" sqlite3 -readonly "$2/store.db" "SELECT replace(host, 'far/', '') AS h, check_name, state, since_ms FROM finding
		WHERE held = 0 AND host NOT LIKE 'home/%' ORDER BY 1, 2;
		SELECT replace(host, 'far/', ''), check_name, at_ms, became FROM transition WHERE host NOT LIKE 'home/%' ORDER BY id"
}
mirror_equals_far() { [ "$(shows_far bastion /var/lib/opsdeck-site)" = "$(shows_far node1 /var/lib/opsdeck/state)" ]; }
messages() { on bastion sh -c "test ! -e $sent || cat $sent" | sed -n 's/.*"title":"\([^"]*sites on [^"]*\)".*/\1/p'; }
has_messages() { (($(messages | wc -l) >= $1)); }
is_ok() { [[ $(at "$1" opsdeck status "$1" sites) = *'other site sweeps'* ]]; }

lab_up
stage_tree
for h in bastion node1; do
	tar -C "$tmp/stage" --owner=0 --group=0 -cf - . | on $h tar -C / -xf - --no-same-owner
	# shellcheck disable=SC2016 # the host's shell expands these
	on $h sh -ec 'cd /usr/local/share/opsdeck/checks
		for c in */; do case $c in sudoers/ | sites/ | reachable/) ;; *) rm -r "$c" ;; esac; done'
done
prepare_hosts
on node1 sh -ec 'userdel -r opsdeck-read; userdel -r opsdeck-apply' 2>/dev/null # setup makes its own
make_bastion node1 web1 node2
make_bastion bastion
give_max_his_key

say "one command for the database, and one for each bastion"
database=$("$lab" addr bastion | sed 's/[0-9]*$/1/')
postgres_make "listen_addresses = '$database'" 'ssl = on'
as_postgres openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=db -addext "subjectAltName=IP:$database" \
	-keyout "$tmp/pg/data/server.key" -out "$tmp/pg/data/server.crt" 2>/dev/null
postgres_start
"$build/opsdeck" site add --database "$postgres_admin" home far | tee "$tmp/added" | grep -v password
for pair in home:bastion far:node1; do
	bastion=${pair#*:}
	"$lab" put "$bastion" "$tmp/pg/data/server.crt" /etc/opsdeck/db.crt root:root 0644
	refused 6 "a wrong password" at "$bastion" sudo opsdeck site join --yes "host=$database port=$postgres_port dbname=opsdeck user=opsdeck_far password=x"
	refused 1 "settings after a wrong password" on "$bastion" test -e /etc/opsdeck/pg_service.conf
	if [ "$bastion" = node1 ]; then
		! said=$(join home 2>&1) || fail "two bastions are the site home"
		holds "$said" "another bastion publishes" "the other site's login"
		refused 1 "settings with the other site's login" on node1 test -e /etc/opsdeck/pg_service.conf
	fi
	said=$(join "${pair%:*}")
	holds "$said" "is the site ${pair%:*}" "join"
	holds "$said" "the tag sites" "the next step"
	lacks "$said" "$(password_of "opsdeck_${pair%:*}" <"$tmp/added")" "what join prints"
	edit_fleet 's/transport: local/&, tags: [sites]/'
done
sweep
lacks "$(join far)" "the tag sites" "a second join"
refused 1 "max reads the password" at bastion cat /etc/opsdeck/pg_service.conf
refused 3 "the publisher asks the server" on bastion runuser -u opsdeck-site -g opsdeck-viewers -- opsdeck sweep
until_true 30 "the check" is_ok bastion

say "a new finding is on the common screen, and one key opens its diff"
at bastion sh -ec 'mkdir -p ~/.config/opsdeck; cat >~/.config/opsdeck/config.yml' <<<"sites: {far: $("$lab" addr node1)}"
screen_open all max --sites
screen_wait '● far/web1'
break_it sudoers
sweep
began=$SECONDS
screen_wait '≠ far/web1 +sudoers'
say "  after $((SECONDS - began)) s"
screen_print
keys 2 d
screen_wait '\+ luna ALL=\(root\) NOPASSWD: /bin/bash'
keys q
screen_wait 'sudoers on far/web1'

say "a proposal that is approved from there is in that site's git once"
keys p
screen_wait 'nothing was changed yet'
screen_wait 'AT node1'
keys p
screen_wait 'plan [0-9a-f]{8}'
keys C-q
screen_wait 'far/P-1'
keys 6 Enter
screen_approve web1 'Nobody asked for it.'
screen_wait 'committed as' 60
keys q
screen_wait 'far/P-1.*(done|committed)'
screen_wait '● far/web1'
same "$(far_git log --format=%B main | grep -c '^Proposal: P-1$')" 1 "commits of P-1"
lacks "$(ops_git log --format=%B main)" '^Proposal:' "the other site's git"

# The third alarm within an hour would count as flapping.
forget_alarms()
{
	on bastion sh -ec 'systemctl stop opsdeck; runuser -u opsdeck -- sqlite3 /var/lib/opsdeck/state/store.db "DELETE FROM alert"
		systemctl start opsdeck'
}
# outage BREAK HEAL TEXT: home sends one message, and one when it is over.
outage()
{
	local before
	forget_alarms
	before=$(messages | wc -l)
	$1
	until_true 60 "the alarm" has_messages $((before + 1))
	holds "$(on bastion tail -n 1 $sent)" "$3" "the alarm"
	screen_wait 'NO DATA FROM' 60
	screen_wait '\? far/web1'
	screen_print
	same "$(messages | wc -l)" $((before + 1)) "messages during the outage"
	$2
	until_true 60 "the recovery" has_messages $((before + 2))
	screen_wait '● far/web1' 60
	until_true 60 "the other check" is_ok node1
	same "$(messages | tail -n +$((before + 1)) | xargs)" "crit: sites on bastion resolved: sites on bastion" "the messages"
}
kill_unit()
{
	on node1 sh -ec "mkdir -p /run/systemd/system/$1.service.d; printf '[Service]\nRestart=no\n' >/run/systemd/system/$1.service.d/no.conf
		systemctl daemon-reload; systemctl kill -s KILL $1"
}
say "the server is killed"
outage 'kill_unit opsdeck' 'on node1 systemctl start opsdeck' 'far: no sweep for'
say "the publisher is killed"
outage 'kill_unit opsdeck-site' 'on node1 systemctl start opsdeck-site' 'far: no sweep for'
say "the database is killed"
outage postgres_kill postgres_start 'no data from other sites: cannot use the database'

say "a server that is stopped says so"
forget_alarms
before=$(messages | wc -l)
on node1 systemctl stop opsdeck
is_stopped() { [[ $(at bastion opsdeck get sites --sites) = *'its server was stopped'* ]]; }
until_true 30 "the reason" is_stopped
until_true 60 "the alarm" has_messages $((before + 1))
say "the loss of the database is news even then"
postgres_kill
until_true 60 "the second alarm" has_messages $((before + 2))
holds "$(on bastion tail -n 1 $sent)" 'cannot use the database' "the second alarm"
postgres_start
on node1 systemctl start opsdeck
until_true 60 "the recovery" has_messages $((before + 3))
until_true 60 "the other check" is_ok node1
sweep

say "the line is cut while a host changes, one is removed and a change is applied"
while_cut()
{
	on node1 nft -f - <<<"table inet cut { chain out { type filter hook output priority 0; ip daddr $database tcp dport $postgres_port drop; }; }"
	break_it sudoers
	sweep
	id=$(run_opsdeck drift restore web1 sudoers </dev/null | grep -Eo 'P-[0-9]+' | sed -n 1p)
	holds "$(approve "$id" web1)" committed "the change"
	edit_fleet '/node2/d'
}
fix_line()
{
	until_true 60 "the publisher gives up" on node1 grep -q 'database' /run/opsdeck-site/status.json
	! mirror_equals_far || fail "the line was not cut"
	on node1 nft delete table inet cut
}
outage while_cut fix_line 'far: no sweep for'
until_true 60 "the mirror equals the site" mirror_equals_far
screen_wait "far/$id.*(done|committed)"
screen_lacks far/node2

say "back to one bastion"
"$build/opsdeck" site remove --database "$postgres_admin" far
screen_wait ':sites 1'
screen_close
on node1 rm /etc/opsdeck/pg_service.conf # the publisher must be stopped all the same
for bastion in node1 bastion; do
	holds "$(at $bastion sudo opsdeck site leave --yes)" "take the tag sites off $bastion" "leave"
	edit_fleet 's/, tags: .sites.//'
	refused 4 "the mirror" run_opsdeck --sites
	same "$(on $bastion sh -c 'ls -d /etc/opsdeck/pg_* /var/lib/opsdeck-site; getent passwd opsdeck-site' 2>/dev/null)" '' "what is left"
	sweep
done

say "the second bastion is retired, and becomes a host of the first"
bastion=node1 edit_fleet '/web1/d'
at node1 sh -ec "$(grep '^sudo ' "$lab_dir/../../docs/guide/retire.md") --yes"
at bastion opsdeck host enrol node1 --yes >"$tmp/enrol" 2>&1 </dev/null || fail "enrol: $(cat "$tmp/enrol")"
lacks "$(cat "$tmp/enrol")" "another bastion" "what enrol prints"
sweep
holds "$(run_opsdeck status node1 sudoers)" "node1 +sudoers +ok" "the new host"
