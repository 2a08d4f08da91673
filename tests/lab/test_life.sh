#!/usr/bin/env bash
# Under the systemd unit: an edit, a new name, new keys, a bastion that is lost twice, and hosts that are removed.
# web1 has opsdeck's accounts. On node2, only root may log in.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

all_hosts=(bastion web1 node2) checks=(accounts cron files sudoers)

# Everything that a host has outside its temporary and changing directories, and its accounts and root's keys.
inventory() # HOST
{
	on "$1" sh -c 'find / -xdev \( -path /var/log -o -path /tmp -o -path /var/tmp -o -path /var/lib/sudo \) -prune -o -print |
		grep -v -e "^/etc/.*-$" -e "^/etc/.pwd.lock" | sort; cat /etc/passwd /etc/group /root/.ssh/authorized_keys 2>/dev/null; true'
}

new_bastion()
{
	"$lab" reset bastion
	install_build
	on bastion sh -ec 'userdel -r opsdeck-read; userdel -r opsdeck-apply' 2>/dev/null
	give_max_his_key
	as max install -m 0600 /dev/stdin .ssh/config <<<$'Host web1\nHost node2\n  User root'
}

enrol() { deck max host enrol "$@" --yes </dev/null >"$tmp/said" 2>&1 || fail "enrol: $(cat "$tmp/said")"; }
as_root() { said=$(as max sudo opsdeck "$@" 2>&1 </dev/null) || fail "$1: $said"; }

hosts_are_ok()
{
	sweep
	same "$(deck max status --all --json | json "[(f['host'], f['check'], f['summary']) for f in d['findings']
		if f['host'] != 'bastion' and f['state'] != 'ok']")" '[]' "findings"
}

# logins DIR: how many of the four logins work with the keys in it.
logins()
{
	local key to n=0
	for to in read:opsdeck-read@web1 apply:opsdeck-apply@web1 read:root@node2 apply:root@node2; do
		key=$1/${to%%:*} to=${to#*:}
		! ssh -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes -o "UserKnownHostsFile=$known_hosts" -i "$key" \
			"${to%@*}@$("$lab" addr "${to#*@}")" true <<<'1 hello' >/dev/null 2>&1 || n=$((n + 1))
	done
	echo $n
}

# steal_keys NAME: copy the server's keys, and keep a session open with one of them.
steal_keys()
{
	mkdir "$tmp/$1"
	on bastion tar -C /etc/opsdeck -cf - read apply | tar -C "$tmp/$1" -xf - --no-same-owner
	same "$(logins "$tmp/$1")" 4 "logins with the server's keys"
	ssh -F /dev/null -o BatchMode=yes -o "UserKnownHostsFile=$known_hosts" -i "$tmp/$1/read" \
		-fNMS "$tmp/$1.login" "opsdeck-read@$("$lab" addr web1)"
}
keys_are_dead() # NAME
{
	same "$(logins "$tmp/$1")" 0 "logins with the old keys"
	refused 255 "the thief's connection" ssh -F /dev/null -S "$tmp/$1.login" -O check web1
}

save_clone() { as max git bundle create -q - HEAD main >"$tmp/bundle"; }
fetch_clone()
{
	"$lab" put bastion "$tmp/bundle" /home/max/bundle max:max
	as max sh -ec 'git clone -q -b main bundle ops; git -C ops remote remove origin'
}

lab_up
for h in web1 node2; do on "$h" sh -ec 'userdel -r opsdeck-read; userdel -r opsdeck-apply' 2>/dev/null; done
on node2 sh -ec 'mkdir -p /root/.ssh; cp /home/max/.ssh/* /root/.ssh; rm -r /usr/bin/sudo /etc/sudoers*'
sshd_says node2 'PermitRootLogin prohibit-password'
for h in web1 node2; do
	on "$h" install -D -m 644 /dev/stdin /srv/app/compose.yaml <<<$'services:\n  db:\n    environment: [DB_PASSWORD=correct-horse]'
	on "$h" install -m 644 /dev/stdin /etc/cron.d/ddns <<<'0 3 * * * root /bin/true --password=battery-staple'
	inventory "$h" >"$tmp/$h.before"
done
new_bastion
deck max init ops --from-ssh-config >/dev/null
as_root setup --yes
enrol --all
hosts_are_ok
holds "$(ops_git show main:refs/web1/cron)" 'secret-' "the reference of cron"

say "an edit is one command"
as max env VISUAL="sed -i '\$a defaults: {all: {every: {cron: 1h}}}'" opsdeck repo edit -m 'less often' --yes </dev/null
same "$(as max git rev-parse HEAD)" "$(ops_git rev-parse refs/opsdeck/accepted)" "the accepted commit"

say "a renamed host can be changed"
deck max host rename web1 shop --yes </dev/null >"$tmp/said" 2>&1 || fail "rename: $(cat "$tmp/said")"
hosts_are_ok
on web1 install -m 0440 /dev/stdin /etc/sudoers.d/stray <<<'luna ALL=(ALL) NOPASSWD: ALL'
sweep
id=$(propose '{restore: sudoers, host: shop}')
refused 5 "a rename beside a proposal" deck max host rename shop store --yes
approve "$id" 'shop as myself' >"$tmp/said" 2>&1 || fail "approve: $(cat "$tmp/said")"
same "$(proposal_state "$id")" committed "the proposal"

say "new keys"
steal_keys first
as_root setup --new-keys --yes
holds "$said" 'ends no open session of root' "the advice"
enrol --all
keys_are_dead first
hosts_are_ok

say "the enrolment adopts its own keys, and no other"
on node2 sh -c 'echo "restrict ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 eve" >>/root/.ssh/authorized_keys'
enrol node2
holds "$(finding node2 files)" '^drift' "a new key for root"
on node2 sed -i '/ eve$/d' /root/.ssh/authorized_keys

say "a lost bastion, with a backup"
on bastion sh -ec 'cd /etc/opsdeck; echo http://127.0.0.1:1/topic >phone; chmod 600 phone
	echo "channels: {phone: {type: ntfy, secret: /etc/opsdeck/phone}}" >>serve.yml'
as_root setup --yes
refused 3 "a backup without sudo" deck max server backup /tmp/backup
as_root server backup /root/backup
on bastion cat /root/backup >"$tmp/backup"
lacks "$(tar -xzOf "$tmp/backup" | grep -ac 'PRIVATE KEY-----$' || true)" '[1-9]' "private keys in the backup"
as max env VISUAL='sed -i s/cron:.1h/cron:\ 2h/' opsdeck repo edit -m 'after the backup' --yes </dev/null
save_clone
steal_keys second
new_bastion
fetch_clone
"$lab" put bastion "$tmp/backup" /root/backup root 0600
as_root server restore /root/backup --yes
holds "$said" 'restored from a backup' "what restore says"
same "$(on bastion runuser -u opsdeck -- cat /etc/opsdeck/phone)" http://127.0.0.1:1/topic "the channel's secret"
accept >/dev/null
enrol --all
keys_are_dead second
hosts_are_ok
holds "$(deck max history shop)" 'sudoers.*drift' "the history"
holds "$(deck max server audit verify)" 'starts again' "the audit log"

say "a lost bastion, with git alone"
save_clone
steal_keys third
new_bastion
fetch_clone
as_root setup --yes
holds "$said" 'the store was lost' "what setup says"
enrol --all
keys_are_dead third
hosts_are_ok
holds "$(deck max server audit verify)" 'starts again with row 1' "the audit log"

say "removed hosts are as they were"
on web1 touch "$(sed -n 's/^daily_file=//p' "$(dirname "$lab")/../../steps/package.sh")" # left by a daily refresh
steal_keys last
for h in shop node2; do deck max host remove $h --yes </dev/null >"$tmp/said" 2>&1 || fail "remove: $(cat "$tmp/said")"; done
keys_are_dead last
for h in web1 node2; do inventory $h | diff "$tmp/$h.before" - || fail "$h has changed"; done
same "$(as max git ls-files refs/shop boundary/shop; as max git status --short)" '' "the ops repo"
