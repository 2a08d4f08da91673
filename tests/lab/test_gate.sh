#!/usr/bin/env bash
# The enrolment confines the server's keys to the gate. At first they have root's shell on two nodes of a Proxmox
# cluster, as versions without a gate left them. node2 has no sudo, and is the jump host of web1.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

all_hosts=(bastion web1 node2) checks=(accounts files)
shared=/etc/pve/priv/authorized_keys

fleet_yml()
{
	cat <<-END
		estate: lab
		sweep: {every: 10m, deadline: 2m}
		defaults: {all: {params: {limit: 1, plain: a, strong: a}}}
		hosts:
		  node2: {address: node2, tags: [linux], read: root, apply: root}
		  web1: {address: web1, tags: [linux], read: root, apply: root, jump: node2, watch: [$shared, /home/*/.ssh/authorized_keys]}
	END
}

add_check()
{
	on bastion install -D -m 644 /dev/stdin /usr/local/share/opsdeck/checks/who/who.sh <<<"echo \"\$(id -un):\$1\""
	on bastion tee /usr/local/share/opsdeck/checks/who/check.yml >/dev/null <<-'END'
		title: Who
		about: Which accounts run the commands.
		runbook: disk
		applies: {tags: [linux]}
		params: {limit: {type: integer, help: h}, plain: {type: text, help: h}, strong: {type: text, help: h}}
		commands:
		  plain: {script: who.sh, argv: ["{plain}"], read: lines}
		  strong: {argv: [/bin/echo, "{strong}"], sudo: true, optional: true, read: lines}
		facts: '{text: "\(.plain.value[0]) \(.strong.value[0]) \($params.limit)"}'
		rules: [{when: .text == null, state: unknown, say: '"no text"'}]
		ok: .text
	END
}

enrol() { refused 0 "enrol $*" deck max host enrol "$@" --yes; }
edit() { as max env VISUAL="sed -i '$1'" opsdeck repo edit -m edit --yes </dev/null >/dev/null; }
no_drift() { lacks "$(deck max status 2>&1)" '^(web1|node2) .* (drift|unknown|unreachable) ' "the findings"; }

# with KEY LOGIN@HOST ARGUMENT...: what a thief gets from ssh.
with()
{
	ssh -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes -o "UserKnownHostsFile=$known_hosts" \
		-o KexAlgorithms=curve25519-sha256 -i "$key_dir/$1" "${2%@*}@$("$lab" addr "${2#*@}")" "${@:3}" 2>&1 || true
}

lab_up
key_dir=$("$lab" dir)/keys
for h in web1 node2; do
	on $h install -D -m 600 /dev/stdin $shared <<-END
		$(cat "$key_dir/max.pub")
		no-pty,no-agent-forwarding $(cut -d ' ' -f 1,2 "$key_dir/read.pub") opsdeck-read
		restrict $(cut -d ' ' -f 1,2 "$key_dir/apply.pub") opsdeck-apply
	END
	on $h sh -ec "mkdir -p /root/.ssh; ln -s $shared /root/.ssh; touch /etc/pve/corosync.conf; rm -f /etc/corosync/*.conf"
	sshd_says $h 'PermitRootLogin prohibit-password'
done
on node2 sh -ec 'userdel -r opsdeck-read; userdel -r opsdeck-apply; rm -r /usr/bin/sudo /etc/sudoers*' 2>/dev/null
on web1 tee -a /home/max/.ssh/authorized_keys <"$key_dir/read.pub" >/dev/null
with read opsdeck-read@web1 -n 'mkdir .kube; touch .kube/config; echo "@daily id" | crontab -
	install -m 4755 /usr/bin/id /var/tmp; exec sleep 1001' >/dev/null &
install_build
add_check
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<$'Host web1 node2\n  User root\nHost web1\n  ProxyJump node2'
deck max init ops >/dev/null
fleet_yml | as max sh -ec 'cat >fleet.yml; echo "rules: []" >policy.yml; git commit -qam "fleet: two nodes"'
estate_setup
keep_logins

say "the shared lines stay while another node needs their shell"
enrol node2
holds "$said" 'node2: not confined: ' "the rights"
holds "$said" 'not confined yet: .*opsdeck host enrol web1' "what is pending"
holds "$said" 'who: .*/bin/echo a' "root's commands"
screen_open max max
screen_wait 'operator max'
type_text ':host node2'
keys Enter
screen_wait 'not confined'
screen_close

say "the last node confines them, and nothing of a thief remains"
until_true 10 "the thief's session" on web1 pgrep -fx 'sleep 1001'
# On Debian 12, the account itself can make a login wait, with a pipe as its .pam_environment.
on web1 sh -c 'echo "session optional pam_exec.so type=open_session /bin/sleep 1002" >>/etc/pam.d/sshd'
with read opsdeck-read@web1 -n id >"$tmp/delayed" &
delayed=$!
until_true 10 "the thief's delayed login" on web1 pgrep -f 'slee[p] 1002'
on web1 sed -i /1002/d /etc/pam.d/sshd
enrol --all
on web1 pkill -f 'slee[p] 1002' || true
wait $delayed
lacks "$(cat "$tmp/delayed")" uid= "the delayed login"
lacks "$(on web1 /var/tmp/id)" opsdeck- "a set-user-ID file of the old account"
lacks "$said" 'not confined' "the report"
holds "$said" 'old home of opsdeck-read .*[.]kube' "the report"
same "$(on web1 sh -c 'pgrep -fx "sleep 1001"; ls /var/spool/cron/crontabs; find /home/opsdeck-read ! -user root')" '' "the thief's"
holds "$(with read max@web1 -n)" 'Permission denied' "the key in another account"
no_drift
for h in web1 node2; do
	same "$(finding $h who)" 'ok opsdeck-check:a a 1' "the check on $h"
	holds "$(finding $h reachable)" '^ok answers' "the server's connection to $h"
done

say "the keys reach only the gate"
for to in opsdeck-read@web1 root@node2; do
	holds "$(with read $to id <<<'1 exec 5')" '^refused' "a command with the read key"
	holds "$(with apply "${to/read/apply}" id <<<"1 run $(printf %032d 0)"$'\nend')" '^refused' "a check with the apply key"
	holds "$(with read $to -ntt)" 'PTY allocation request failed' "a terminal"
	same "$(with read $to -s sftp <<<'1 hello')" 'opsdeck-host 1' "what answers in place of SFTP"
	holds "$(with read $to -nW web1:22)" prohibited "forwarding"
done
holds "$(with read opsdeck-jump@node2 -nW web1:80)" prohibited "forwarding to another port"
holds "$(with read opsdeck-jump@node2 -o ExitOnForwardFailure=yes -nR 2000:web1:22)" 'forwarding failed' "listening"
same "$(with read opsdeck-jump@node2 -n id)" '' "the jump account's shell"

say "only a command of root needs a visit"
edit 's/limit: 1/limit: 2/; s/plain: a/plain: b/'
sweep
same "$(finding web1 who)" 'ok opsdeck-exec:b a 2' "a new threshold and a new param"
edit 's/strong: a/strong: b/'
sweep
holds "$(finding web1 who)" '^unknown .*opsdeck host enrol web1' "a new param for root"
as max sed -i /ProxyJump/d /home/max/.ssh/config
enrol --all
same "$(finding web1 who)" 'ok opsdeck-check:b b 2' "the check after the visit"
refused 1 "the account of a former jump host" on node2 id opsdeck-jump
no_drift

say "the shared lines go with the last node that uses them"
refused 0 "remove" deck max host remove node2 --yes
lacks "$(on node2 cat $shared /etc/passwd)" opsdeck "node2"
lacks "$(on bastion ss -Htnp dst "$("$lab" addr node2)")" '"opsdeck"' "the server's connections"

say "an edited list is noticed"
on web1 sed -i '1a# edited' /usr/local/lib/opsdeck/list-root
sweep
holds "$(finding web1 reachable)" 'enrolment out of date' "the host"

say "a missing account is named"
on web1 userdel opsdeck-check
sweep
holds "$(finding web1 reachable)" '^unreachable .*opsdeck-check is missing.*host enrol web1' "the host"

say "sudo's refusal is not repeated"
on web1 sed -i 's/NOPASSWD: /&!/' /etc/sudoers.d/zz-opsdeck
sweep
sweep
holds "$(finding web1 reachable)" '^unreachable .*sudo refuses' "the host"
same "$(failed_sudos web1)" 1 "refusals"
