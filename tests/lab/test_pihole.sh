#!/usr/bin/env bash
# Two Pi-holes that were only enrolled: each fault is found, and one proposal changes a name on both.
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "$0")/services.sh" "$@"
# shellcheck source=tests/lab/pihole.sh
. "$lab_dir/pihole.sh"

all_hosts=(bastion web1 store1) checks=(pihole dns-resolvers services units files)
both='hosts: [web1, store1]'

# lookup HOST NAME [TYPE]: print what that Pi-hole answers.
lookup() { on web1 dig +short "@$("$lab" addr "$1")" "${@:2}" | sort | xargs; }
both_give() { same "$(lookup web1 "${@:2}"), $(lookup store1 "${@:2}")" "$1, $1" "the answers for $2"; } # ANSWER NAME [TYPE]
settings_of() { on "$1" grep -v '^#' "$toml"; }
signal() { on "$1" systemctl kill -s "$2" "$3"; } # HOST SIGNAL UNIT

# found SITUATION PATTERN [PATTERN]: the findings of web1 and store1 after one sweep.
found()
{
	sweep
	say "$1: $(finding web1 pihole)"
	holds "$(finding web1 pihole)" "$2" "$1, on web1"
	holds "$(finding store1 pihole)" "${3:-^ok}" "$1, on store1"
}

# with_setting HOST SED-SCRIPT SITUATION PATTERN...
with_setting()
{
	on "$1" systemctl stop pihole-FTL
	on "$1" sed -i.was "$2" "$toml"
	restart_pihole "$1"
	found "${@:3}"
	on "$1" sh -c "systemctl stop pihole-FTL; mv $toml.was $toml"
	restart_pihole "$1"
}

all_is_ok()
{
	sweep
	same "$(deck max status --all --json | json "[(f['host'], f['check'], f['summary']) for f in d['findings']
		if f['state'] != 'ok' and f['host'] != 'bastion']")" '[]' "the findings"
}

faults()
{
	found healthy ^ok
	holds "$(deck max check run web1 pihole)" 'agrees on 4 local names' "the comparison"
	with_setting store1 's/192.0.2.10 nas.home.example files.home.example/192.0.2.99 nas.home.example/' disagree \
		'^warn store1: .* for files.home.example, nas.home.example$' '^warn web1: .* for nas.home.example$'
	with_setting store1 's/,proxy.home/,nas.home/' other-alias '^warn .* for wiki.home.example$' ^warn
	with_setting web1 's/Mode = "LOCAL"/Mode = "BIND"/' deaf-loopback-only '^crit .*does not answer the bastion'
	with_setting web1 '/^ *\[dns.blocking\]/,/^ *active/ s/active = true/active = false/' blocking-disabled '^warn blocking is disabled$'

	on web1 nft 'table inet deaf { chain i { type filter hook input priority 0; iif != lo udp dport 53 drop; }; }'
	found deaf-firewall '^crit .*does not answer the bastion'
	on web1 nft delete table inet deaf

	signal web1 STOP upstream
	found upstream-dead '^crit cannot resolve new names'
	signal web1 CONT upstream

	gravity_sql web1 'UPDATE [group] SET enabled = 0'
	restart_pihole web1
	found default-group-off '^warn does not block ads'
	gravity_sql web1 'UPDATE [group] SET enabled = 1'

	on web1 cp -p /etc/pihole/gravity.db{,.was}
	on web1 sh -c 'echo damaged >/etc/pihole/gravity.db'
	restart_pihole web1
	[ -z "$real_pihole" ] || found gravity-damaged '^warn cannot read its block lists' # only the API tells
	on web1 mv /etc/pihole/gravity.db{.was,}

	signal web1 STOP pihole-FTL
	found frozen '^crit is running, but answers no DNS queries'
	signal web1 CONT pihole-FTL
	on web1 systemctl stop pihole-FTL
	found stopped '^crit the DNS service is not running'
	restart_pihole web1

	on store1 systemctl stop pihole-FTL
	found peer-stopped ^ok ^crit
	restart_pihole store1
}

records()
{
	local before
	before=$(settings_of web1)
	both_give 198.51.100.7 print.home.example # the upstream's answer is now in the caches
	id=$(propose "{title: Name the printer, reason: It is new., steps: [{dns: print.home.example, address: 192.0.2.45, $both}]}")
	review "$id"
	say "$view"
	holds "$view" '\+ *print.home.example 192.0.2.45' "the review"
	holds "$view" 'web1, then store1' "the review"
	lacks "$view" "$totp_secret|BALLOON|secret-" "the review"
	decide committed 'store1: '
	say "$said"
	both_give 192.0.2.45 print.home.example
	all_is_ok

	id=$(propose "{revert: $id}")
	decide committed 'store1: '
	both_give 198.51.100.7 print.home.example
	same "$(settings_of web1)" "$before" "the settings after a revert"

	say "a failure on the first Pi-hole is rolled back, and does not reach the second"
	change rolled-back 'previous answer again' "{dns: nas.home.example, address: 192.0.2.11, $both}, {command: [/bin/false], $both}"
	both_give 192.0.2.10 nas.home.example
	same "$(settings_of web1)" "$before" "the settings after a rollback"

	say "Pi-hole does not take a change, which its boundary allows"
	change committed 'done' '{boundary: "may dns * *.home.example address=*", host: web1}'
	on web1 chmod a-w /etc/pihole/hosts
	id=$(propose '{title: Move it, reason: To fail., steps: [{dns: nas.home.example, address: 192.0.2.11, host: web1}]}')
	review "$id"
	lacks "$view" 'OWN LOGIN' "a change within the boundary"
	decide rolled-back 'Pi-hole answers 192.0.2.10 for nas'
	on web1 chmod u+w /etc/pihole/hosts
	same "$(settings_of web1)" "$before" "the settings after a wrong answer"

	say "all names are removed, and one is set in the empty list"
	change committed 'store1: ' "$(printf "{dns: %s.home.example, do: remove, $both}, " nas files proxy)
		{dns: proxy.home.example, address: '192.0.2.21,2001:DB8:0::21', $both}"
	both_give 198.51.100.7 nas.home.example
	both_give 2001:db8::21 proxy.home.example AAAA
	same "$(on web1 stat -c %U:%a "$toml")" pihole:640 "the mode of the settings"
	all_is_ok
	lacks "$(on bastion sh -c "grep -rlaF $totp_secret /var/lib/opsdeck; true"; as max git fetch -q bastion; as max git log -p --all)" \
		"$totp_secret|BALLOON|^/var/lib" "the store and the ops repo"
}

# refuses STEP PATTERN
refuses()
{
	local said
	if said=$(propose "{title: Wrong, reason: To be refused., steps: [{$1, host: web1}]}" 2>&1); then
		said=$(deck max proposal review "${said##*$'\n'}" 2>&1 </dev/null) || true
	fi
	holds "$said" "$2" "$1"
}

# A Pi-hole in another subnet need not answer, and a host cannot add servers to ask.
limits_of_the_bastion()
{
	local script=/usr/local/share/opsdeck/checks/pihole/network.pl web1
	web1=$("$lab" addr web1)
	on bastion ip route add 192.0.2.0/24 via "$web1"
	same "$(on bastion perl $script 192.0.2.53 <<<$'peers\nport 53')" 'network distant' "another subnet"
	same "$(on bastion perl $script "$web1" <<<$'\npeers forged='"$web1"$'\nport 53')" 'network answers' "forged peers"
}

refusals()
{
	refuses 'dns: wiki.home.example, address: 192.0.2.1' 'is a CNAME record'
	refuses 'dns: new.home.example, address: 192.0.2.256' 'is not an IP address'
	on web1 sh -c "systemctl stop pihole-FTL; install -m 0600 $toml /root/settings; runuser -u pihole -- ln -sf /root/settings $toml"
	refuses 'dns: proxy.home.example, do: remove' 'the account pihole cannot read'
}

lab_up
make_pihole web1
make_pihole store1
enrol_hosts
all_is_ok
limits_of_the_bastion
faults
all_is_ok
records
refusals
