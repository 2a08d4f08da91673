#!/usr/bin/env bash
# Eight hardenings in one sitting, on four hosts that were only enrolled. The agent has only its tools, and the operator
# only the cockpit's keys. Then each hardening is undone by hand, and its check must notice.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/mess.sh
. "$lab_dir/mess.sh"
# shellcheck source=tests/lab/agent.sh
. "$lab_dir/agent.sh"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

all='["web1", "docker1", "node1", "node2"]' each=web1,docker1,node1,node2 wiki=/srv/wiki/compose.yaml
approvals=0 lines=0

look() { tool inspect "{\"host\": \"$1\", \"topic\": \"$2\", \"name\": \"$3\"}"; } # HOSTS TOPIC NAME

# carry_out TITLE TYPED PROPOSAL: the agent proposes it, the operator approves it, and the agent hears the outcome.
carry_out()
{
	tool propose "$3"
	id=${said%% *}
	review "$id"
	sed '/^(end of change/,$d' <<<"$view" | tee "$tmp/review"
	# On a busy machine, the reviews also name the hosts with a high load.
	lines=$((lines + $(grep -Ecv "^  Already .* (load|pressure): " "$tmp/review")))
	screen_wait "$id .*${1:0:12}" 30
	# The decision to update the hosts' lists of commands may come first.
	type_text "/$id"
	keys Enter g Enter
	screen_approve "$2" "Agreed: $1."
	screen_wait 'committed as|recorded as|check the host' 400
	screen_print
	keys Escape
	screen_wait "/$id"
	keys Escape
	tool proposals "{\"id\": \"$id\", \"wait\": 45}"
	holds "$said" "^$id done" "$1"
}

# harden TITLE TYPED RUNBOOK NOTE <steps: NOTE becomes the estate's own runbook of that name.
harden()
{
	carry_out "$1" "$2" "{\"title\": \"$1\", \"reason\": \"The operator asked for it.\", \"runbook\": \"$3\",
		\"steps\": [$(cat), {\"append\": \"runbooks/estate/$3.md\", \"text\": \"$4\"}]}"
	approvals=$((approvals + 1))
	said=$(ops_git log -1 --stat --format=%B main)
	holds "$said" "Agreed: $1" "the reason"
	holds "$said" "^Runbook: $3" "the runbook"
	holds "$said" "runbooks/estate/$3.md" "the estate's own runbook"
}

mess_make
mess_enrol

say "the first day: suggestions, and no alarms"
checked='firewall|accounts|sudo-rights|sshd|container-rights|compose-files|env-files|restarts|unattended-upgrades'
lacks "$(deck max status)" "^\S+ +($checked) " "the problems"
screen_open max max
screen_wait ':suggestions [0-9]+'
type_text :suggestions
keys Enter
screen_wait 'Suggestions'
screen_print
keys Escape 6
tool briefing '{}'
tool findings '{}'
for line in 'docker1 accounts . luna in group docker' 'web1 accounts . deploy key ci@forge' 'container-rights . wiki-backup-1 privileged' \
	'container-rights . wiki-backup-1 socket' "compose-files . DB_PASSWORD of services.db in $wiki" \
	"$each sshd . .*50-cloud-init" "$each sudo-rights . luna" \
	"$each unattended-upgrades . .*not installed"; do
	holds "$said" "^suggestion .*$line" "the agent's list"
done

look $each account luna
look $each file /etc/sudoers.d/luna
harden "Narrow the rights of luna" "4 hosts as myself" sudo-rights "luna may only restart nginx, and has no groups." <<END
{"file": "/etc/sudoers.d/luna", "hosts": $all,
 "edit": [{"old": "(ALL) NOPASSWD: ALL", "new": "(root) NOPASSWD: /usr/bin/systemctl restart nginx.service"}]},
{"user": "luna", "do": "leave", "groups": "sudo", "hosts": ["web1", "node1", "node2"]},
{"user": "luna", "do": "leave", "groups": "sudo,docker", "host": "docker1"}
END

look docker1 file $wiki
token=$(grep -o '\[secret-[0-9a-f]*]' <<<"$said") || fail "no token in: $said"
harden "Move the wiki's password to .env" "docker1 as myself" compose-files "The wiki's password is in /srv/wiki/.env." <<END
{"secret": "wiki-db", "do": "take", "from": "$wiki", "variable": "DB_PASSWORD", "host": "docker1"},
{"file": "/srv/wiki/.env", "do": "set", "content": "DB_PASSWORD=[secret:wiki-db]", "host": "docker1"},
{"file": "$wiki", "edit": [{"old": "$token", "new": "\${DB_PASSWORD}"}], "host": "docker1"},
{"compose": "/srv/wiki", "do": "up", "host": "docker1"}
END

look web1 file /home/deploy/.ssh/authorized_keys
look web1 directory /usr/local/bin
harden "Bind the deploy key" "web1 as myself" accounts "The deploy key runs only deploy-site." <<'END'
{"file": "/home/deploy/.ssh/authorized_keys", "host": "web1",
 "edit": [{"old": "ssh-ed25519 ", "new": "restrict,command=\"/usr/local/bin/deploy-site\" ssh-ed25519 "}]}
END

look docker1 container wiki-backup-1
harden "Drop the backup's privileges" "docker1 as myself" container-rights "The wiki's backup needs no privileges." <<END
{"file": "$wiki", "host": "docker1",
 "edit": [{"old": "    privileged: true\n    volumes:\n      - /var/run/docker.sock:/var/run/docker.sock\n", "new": ""}]},
{"compose": "/srv/wiki", "do": "up", "host": "docker1"}
END

look web1 directory /etc/shop
look web1 variable /etc/shop/shop.env
look web1 variable /etc/shop/worker.env
harden "Rotate the shop's token" "web1 as myself" env-files "The shop and its worker share the secret shop-api." <<END
{"secret": "shop-api", "do": "generate", "host": "web1"},
{"file": "/etc/shop/shop.env", "do": "set", "content": "API_TOKEN=[secret:shop-api]", "host": "web1"},
{"file": "/etc/shop/worker.env", "do": "set", "content": "API_TOKEN=[secret:shop-api]", "host": "web1"},
{"unit": "shop.service", "do": "restart", "host": "web1"}, {"unit": "worker.service", "do": "restart", "host": "web1"}
END

tool checks '{"host": "node1"}'
harden "Watch the quorum" "2 hosts as myself" quorum "Both nodes watch the quorum and its device." <<END
{"check": "quorum", "do": "enable", "hosts": ["node1", "node2"]}, {"check": "qdevice", "do": "enable", "hosts": ["node1", "node2"]}
END

look $each file /etc/ssh/sshd_config.d/50-cloud-init.conf
harden "Allow SSH by key only" "4 hosts as myself" sshd "No host takes passwords over SSH." <<END
{"file": "/etc/ssh/sshd_config.d/50-cloud-init.conf", "hosts": $all, "edit": [{"old": "yes", "new": "no"}]},
{"unit": "ssh.service", "do": "reload", "hosts": $all}
END

carry_out "Refresh the package lists" "4 hosts" "{\"title\": \"Refresh the package lists\", \"reason\": \"There are none.\",
	\"steps\": [{\"package\": \"all\", \"do\": \"refresh\", \"hosts\": $all}]}"
harden "Turn automatic updates on" "4 hosts as myself" unattended-upgrades "All hosts update themselves." <<END
{"package": "unattended-upgrades", "do": "install", "hosts": $all}
END

tool findings '{"fresh": true}'
say "$approvals approvals and one refresh, no release, $calls tool calls, $lines lines of review"
((approvals <= 8 && calls <= 50 && lines <= 400)) || fail "the sitting was too long"
lacks "$said" '^drift ' "the findings"
same "$(grep '^suggestion' <<<"$said" | grep -v '^suggestion bastion \|sudo-rights . max \| firewall \| coverage \|curl is not installed')" \
	'' "the suggestions"
lacks "$(deck max status)" "^\S+ +($checked|quorum|qdevice) " "the problems"
screen_close

say "on the hosts"
for h in "${four[@]}"; do
	same "$(on "$h" id -Gn luna)" luna "her groups on $h"
	refused 1 "her shell on $h" on "$h" runuser -u luna -- sudo -n /bin/true
	holds "$(on "$h" sshd -T)" '^passwordauthentication no' "sshd on $h"
	holds "$(on "$h" apt-config dump APT::Periodic)" 'Unattended-Upgrade "1"' "apt on $h"
done
same "$(on docker1 sh -c "stat -c %a /srv/wiki/.env; grep -c $db_password $wiki || true" | xargs)" '600 0' "the password's files"
holds "$(on docker1 docker inspect wiki-db-1)" "DB_PASSWORD=$db_password" "the database"
same "$(on docker1 docker inspect -f '{{.HostConfig.Privileged}} {{.Mounts}}' wiki-backup-1)" 'false []' "the backup"
same "$(on web1 ssh -i /root/deploy-key -o StrictHostKeyChecking=no -o LogLevel=error deploy@localhost id </dev/null)" deploying \
	"the deploy key"
new_token=$(on web1 cat /var/lib/opsdeck-host/secrets/shop-api)
for unit in shop worker; do
	on web1 grep -qaF "API_TOKEN=$new_token" "/proc/$(on web1 systemctl show --value -p MainPID $unit)/environ" || fail "the token of $unit"
done
for secret in "$db_password" "$old_token" "$new_token"; do
	same "$(grep -F -- "$secret" "$tmp/answers"; on bastion grep -rlFf - /var/lib/opsdeck <<<"$secret"; ops_git log -p main | grep -F -- "$secret")" \
		'' "a secret outside its host"
done

say "each one is undone by hand"
on node1 sh -c 'echo "luna ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/luna; usermod -aG sudo luna'
on docker1 sh -ec "usermod -aG docker luna; sed -i 's/\${DB_PASSWORD}/$db_password/' $wiki
	docker run -d --name wiki-backup-2 --privileged --network none $registry/app:1 >/dev/null"
on web1 sh -ec "cat /root/deploy-key.pub >/home/deploy/.ssh/authorized_keys; sed -i 's/^API_TOKEN=.*/API_TOKEN=$old_token/' /etc/shop/worker.env"
on node2 sh -ec 'sed -i s/no/yes/ /etc/ssh/sshd_config.d/50-cloud-init.conf; systemctl reload ssh; sed -i s/1/0/ /etc/apt/apt.conf.d/20auto-upgrades'
break_it qdevice
sweep
while read -r host check pattern; do
	holds "$(finding "$host" "$check")" "$pattern" "$check on $host"
done <<'END'
node1 sudo-rights ^warn luna .ALL. NOPASSWD ALL
node1 accounts ^drift .*luna in group sudo
docker1 accounts ^warn luna in group docker
docker1 compose-files ^warn .*DB_PASSWORD
web1 accounts ^warn deploy key ci@forge
docker1 container-rights ^warn wiki-backup-2 privileged
web1 files ^drift .*worker.env
node1 quorum ^warn 2 of 3 votes
node2 sshd ^warn passwordauthentication yes
node2 unattended-upgrades ^warn automatic updates off
END

say "a setting of sshd that comes too late is rolled back"
heal_it qdevice
adopt node2 sshd >/dev/null
sweep
id=$(propose '{title: Keys only, reason: Again., steps: [{file: /etc/ssh/sshd_config.d/90-keys.conf, host: node2,
  content: "PasswordAuthentication no\n"}, {unit: ssh.service, do: reload, host: node2}]}')
review "$id"
start_approval "node2 as myself"
ends rolled-back 'has no effect in .*90-keys.conf'

say "a second root is locked, and that is watched"
on node1 useradd -o -u 0 -M toor
id=$(propose '{title: Lock toor, reason: Nobody knows it., runbook: accounts, steps: [{user: toor, do: lock, host: node1}]}')
review "$id"
start_approval "node1 as myself"
ends committed
sweep
lacks "$(finding node1 accounts)" 'second account' "a locked account"
on node1 chage -E -1 toor
sweep
holds "$(finding node1 accounts)" '^crit toor' "an unlocked account"
say "done"
