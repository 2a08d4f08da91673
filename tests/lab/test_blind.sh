#!/usr/bin/env bash
# A hung mount, commands of root that hang or flood, a lost backup, overdue checks and a full disk on the bastion each
# reach a channel. Neither a host that hangs nor an agent that polls keeps the other hosts from being watched.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

fleet_yml()
{
	cat <<-END
		estate: lab
		sweep: {every: 5s, deadline: 20s}
		hosts:
		  bastion: {transport: local}
		  web1: {address: $("$lab" addr web1), tags: [linux]}
		  store1: {address: $("$lab" addr store1), tags: [linux, restic], without: [flood, deaf, slow],
		    params: {restic_repos: [{name: /srv/restic, password_file: /etc/restic/password}]}}
	END
}

add_check() # NAME SHELL [TIMEOUT]: a check that runs this as root
{
	local dir=/usr/local/share/opsdeck/checks/$1
	on web1 sh -c "cat >/usr/local/bin/$1 && chmod 0755 /usr/local/bin/$1" <<<$'#!/bin/sh\n'"$2"
	on bastion sh -c "mkdir $dir && cat >$dir/check.yml" <<-END
		title: $1
		about: For the test.
		runbook: disk
		applies: {tags: [linux]}
		every: 5s
		commands: {run: {argv: [/usr/local/bin/$1], sudo: true, read: lines, timeout: ${3:-2s}}}
		facts: '{line: .run.value[0]}'
		rules: [{when: .line == null, state: unknown, say: '"no line"'}]
		ok: .line
	END
}

sent() { until_true 60 "the message /$1/" on bastion journalctl -q -t phone -g "$1"; }
hung() { on web1 pgrep -x 'df|stat'; }
pinged() { until_true 20 "a ping" on bastion rm /run/pinged; }

# Only a regular sweep can notice this, since none is requested.
unit_fails_elsewhere() # NAME
{
	local began=$SECONDS
	on store1 systemd-run -q --wait -u "$1" false || true
	sent "$1"
	say "  $1.service was reported after $((SECONDS - began)) s"
}

edit_fleet() # SED
{
	# shellcheck disable=SC2016 # the bastion's shell expands it
	as max sh -ec 'git pull -q; sed -i "$1" fleet.yml; git commit -qam fleet; git push -q' sh "$1"
	accept >/dev/null
}

[ -c /dev/fuse ] || skip "this kernel has no FUSE"
all_hosts=(bastion web1 store1) checks=(disk mounts units restic)
lab_up
install_build
on bastion sh -c 'mkdir /var/lib/opsdeck && mount -t tmpfs -o size=32m,mode=0750 state /var/lib/opsdeck'
add_check flood 'exec yes'
add_check deaf 'trap "" TERM; while [ -e /run/deaf ]; do sleep 1; done; echo fine'
add_check slow 'while [ -e /run/slow ]; do sleep 1; done; echo fine' 600s
on bastion sed -i 's/^every: .*/every: 5s/' /usr/local/share/opsdeck/checks/units/check.yml
estate_repo
as max sh -ec 'echo "{confirm_after: 1s, group_wait: 0s, group_every: 0s, briefing: never}" >notify.yml
	git add -A; git commit -qm notify'
estate_setup
on bastion sh -c 'cat >>/etc/opsdeck/serve.yml' <<<'channels: {phone: {type: program, run: [/usr/bin/logger, -S, "8000", -t, phone]}}'
on bastion sh -c 'cat >/root/pings.pl && systemd-run -q perl /root/pings.pl' <<'END'
use IO::Socket::INET;
my $listener = IO::Socket::INET->new(Listen => 5, LocalPort => 8080);
while (my $client = $listener->accept) {
	sysread($client, my $request, 9999);
	open(my $file, '>', '/run/pinged');
	print $client "HTTP/1.0 200 OK\r\n\r\nOK";
}
END
on bastion sh -ec 'echo http://127.0.0.1:8080/ping/x | install -o opsdeck -m 0600 /dev/stdin /etc/opsdeck/ping
	echo "heartbeat: /etc/opsdeck/ping" >>/etc/opsdeck/serve.yml'
as max sudo opsdeck setup --yes >/dev/null
all_hosts=(web1 store1)
estate_trust
estate_sudoers
sweep
holds "$(finding web1 mounts)" '^ok' "a check after a flood"
estate_adopt
unit_fails_elsewhere at-rest
on store1 systemctl reset-failed # a finding reports only one further item an hour
sent 'resolved.*units'

say "an agent polls one host"
on bastion systemd-run -q -u polling --uid luna sh -c 'while opsdeck sweep web1; do sleep 2; done'
unit_fails_elsewhere while-polling
pinged
on bastion sh -ec 'systemctl is-active -q polling; systemctl stop polling' || fail "the agent could not poll"

say "a mount hangs"
# This file system answers FUSE_INIT, and then only reads requests. Their senders cannot be killed.
on web1 sh -c 'cat >/root/mute.pl' <<'END'
$^F = 99; # mount inherits the descriptor
open(my $fuse, '+<', '/dev/fuse') or die "/dev/fuse: $!";
my $options = 'fd=' . fileno($fuse) . ',rootmode=40000,user_id=0,group_id=0,allow_other';
fork or exec qw(mount -i -c -n -t fuse.mute -o), $options, 'mute', '/mnt/my share';
my $request;
select(undef, undef, undef, 0.1) until sysread($fuse, $request, 1 << 20);
syswrite($fuse, pack('L l a8 L6', 40, 0, substr($request, 8, 8), 7, 22, 0, 0, 0, 4096));
1 while sysread($fuse, $request, 1 << 20);
END
on web1 sh -ec '[ -e /dev/fuse ] || mknod /dev/fuse c 10 229
	mkdir "/mnt/my share"; touch /run/deaf; systemd-run -q -u mute perl /root/mute.pl'
until_true 10 "the mount" on web1 grep -q mute /proc/mounts
sweep
sent '/mnt/my share: hangs'
sent '"check":"deaf"'

say "hung processes do not pile up, and the other checks go on"
sweep
before=$(hung)
on web1 systemd-run -q --wait -u broken false || true
sweep
same "$(hung)" "$before" "the hung processes"
holds "$(finding web1 disk)" 'still hangs' "df"
holds "$(finding web1 deaf)" 'time limit$' "a command of root that ignores SIGTERM is killed"
sent 'broken'

say "meanwhile, another host loses a unit and its backups"
unit_fails_elsewhere while-hanging
on store1 mv /srv/restic /srv/moved
sweep
holds "$(finding store1 restic)" '^crit' "the lost repository"
sent '"check":"restic"'

say "the mount's server dies, and it is unmounted"
on web1 sh -c 'rm /run/deaf; systemctl stop mute'
sweep
holds "$(finding web1 mounts)" '^crit .*my share.*not connected' "a dead mount"
on web1 umount "/mnt/my share"
sweep
holds "$(finding web1 mounts)" '^ok' "the mounts"
holds "$(finding web1 disk)" '%' "the disks"

say "all hosts wait for a slow one: the checks are overdue, and the pings stop"
on web1 touch /run/slow
edit_fleet 's/deadline: 20s/deadline: 2s, parallel: 1/; s/web1: {/&deadline: 10m, /'
until_true 20 "the slow check" on web1 pgrep -x slow
sent 'checks are overdue.*store1'
on bastion rm -f /run/pinged
sleep 13 # pings are 12 seconds apart, and there is no event to wait for
on bastion test ! -e /run/pinged || fail "the pings went on"
on web1 rm /run/slow
sent 'watching again'
pinged
edit_fleet 's/deadline: 2s, parallel: 1/deadline: 20s/'

say "the bastion's disk is full"
on bastion journalctl -q --rotate --vacuum-time=1us # forget "watching again"
on bastion sh -c 'systemctl restart opsdeck' # empties the store's log, which has room to spare
until_true 20 "the server listens" server_answers
on bastion sh -c 'cat /dev/zero >/var/lib/opsdeck/filler 2>/dev/null || true'
sent 'cannot store its findings.*no space'
on bastion rm /var/lib/opsdeck/filler
sent 'watching again'

say "the server cannot start on a full disk"
on bastion sh -c 'systemctl stop opsdeck; rm /var/lib/opsdeck/state/*.db* # or it would reuse their space
	cat /dev/zero >/var/lib/opsdeck/filler; systemctl start opsdeck' 2>/dev/null || true
sent 'cannot start'
say "done"
