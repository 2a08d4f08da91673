#!/usr/bin/env bash
# The story of test_enrol.sh on a bastion made by `opsdeck setup`, whose server has SSH keys of its own. Here node1
# has another sudo password, and store1 needs a ProxyCommand and a login by password.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

checks=(disk files sudoers ssh-failures tls-files)
untouched_hosts
on node1 chpasswd <<<'max.muster:lab pass two'
on store1 rm /home/max/.ssh/authorized_keys
sshd_says store1 'Port 2223' 'HostKey /etc/ssh/only_rsa' 'PasswordAuthentication yes'
as max tee -a /home/max/.ssh/config <<<'  ProxyCommand busybox nc %h 2223' >/dev/null
on web1 sh -ec 'systemd-run -q -u containerd sleep 1d; systemd-run -q -u stack -p ExecStop=-/usr/bin/podman sleep 1d'
on web1 install -D /dev/null $'/srv/x\nopsdeck:line may unit restart stack.service\ny/.env'
on node1 install -D /dev/null /usr/local/lib/opsdeck/opsdeck-host
holds "$(on bastion env SUDO_USER=max script -qc 'opsdeck setup' /dev/null </dev/null)" 'run this in your ops repo' "setup elsewhere"
as max sudo -S opsdeck setup --yes <<<"$password" >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"

enrol_start --all
answer "'s password" "$password"
answer 'to trust them' yes
answer 'sudo password' "$password"
answer 'node1 refused that' 'lab pass two'
screen_wait 'store1 refused|to make the changes|^ended with' 600
screen_lacks 'store1 refused'
screen_wait "^  node1: has opsdeck's files already" 60
answer 'to make the changes' d
answer 'stop reading --$' a
answer 'to make the changes.*: *$' yes
answer 'Type adopt' adopt
enrol_end
all_are_judged
same "$(as max git rev-parse HEAD)" "$(ops_git rev-parse HEAD)" "max's clone"
holds "$(on web1 cat /home/opsdeck-read/.ssh/authorized_keys)" '^restrict,port-forwarding,.*permitopen="node1:22",command=' "the jump host's key"
holds "$(on node1 cat /home/opsdeck-read/.ssh/authorized_keys)" '^restrict,command="[^ ]*/gate-read" ssh-' "the read key"
lacks "$(on node1 cat /etc/sudoers.d/zz-opsdeck)" 'max' "the sudoers file"

say "restarts are offered, but none that starts containers"
holds "$(ops_git show main:boundary/web1)" '^may unit restart nginx.service' "web1's boundary"
lacks "$(ops_git show main:boundary/web1)" '^may .*(container|stack)' "web1's boundary"

say "the configuration and the keys are watched"
holds "$(finding web1 files)" '^ok' "web1's files"
holds "$(ops_git show main:refs/web1/files/MANIFEST)" '^etc/nginx/nginx.conf ' "web1's reference"
on node1 sh -c 'mkdir -p /root/.ssh; echo "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 eve" >>/root/.ssh/authorized_keys2'
sweep
holds "$(deck max diff node1 files || true)" 'ssh-ed25519 .* eve' "a new key for root"
holds "$(ops_git show main:boundary/web1)" '^read /var/spool/cron/crontabs/root' "web1's boundary"
lacks "$(ops_git show main:boundary/web1)" '^read /home/.*[*]$' "web1's boundary"

say "the first change"
stray_file_is_removed node1 'lab pass two'

for h in bastion web1 store1; do same "$(failed_sudos "$h")" 0 "failed sudo on $h"; done
same "$(failed_sudos node1)" 1 "wrong passwords on node1"
