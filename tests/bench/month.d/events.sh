# shellcheck shell=bash disable=SC2016,SC2034,SC2154
# The pool from which a seed draws. Sourced by ../month. An event NAME has some of these functions:
#   start_NAME   makes it happen
#   works_NAME   succeeds if clients and disks see what they should; it never asks opsdeck
#   steps_NAME   prints what the agent proposes; for a fault, only once the operator has asked for help
#   hands_NAME   repairs what no software can repair
#   heal_NAME    ends a fault from a shell, if it was missed or could not be repaired through opsdeck
#   finish_NAME  succeeds if it is in effect at the end of the day

declare -A pool types concerns alarms titles stories

# event TYPE NAME 'HOST/CHECK...' [ALARM [TITLE]]: these are the findings that the event may disturb. A line of an alarm
# must match the regular expression ALARM. TITLE is that of the agent's proposal.
event() { pool[$1]+=" $2" && fixed_event "$@"; }
# The same for an event that no seed draws.
fixed_event() { types[$2]=$1 concerns[$2]=$3 alarms[$2]=${4:-} titles[$2]=${5:-}; }

# step HOST KEY VALUE..., edit_step HOST FILE OLD NEW, command_step HOST WORD...: print a step as JSON.
step() { echo "{\"host\": \"$1\"$(printf ', "%s": "%s"' "${@:2}")}"; }
edit_step() { printf '{"host": "%s", "file": "%s", "edit": [{"old": "%s", "new": "%s"}]}\n' "$@"; }
command_step() { echo "{\"host\": \"$1\", \"command\": [$(printf '"%s"\n' "${@:2}" | paste -sd ,)]}"; }
unit_step() { step "$1" unit "$3.service" 'do' "$2"; } # HOST VERB NAME

sites_work()
{
	[ "$(visit https://shop.example/), $(visit https://shop.example/api/), $(visit http://docs.example/), $(visit http://wiki.example/)" \
		= '200 Welcome, 200 Welcome, 200 Manual, 200 one' ]
}
# page HOST URL: print what a client who has logged in gets.
page() { curl -fsS --noproxy '*' -m 5 -H 'Cookie: in' --connect-to "::$("$lab" addr "$1"):" "$2"; }
applications_work() { page docker1 http://notes.example/ && [ "$(page docker1 http://library.example/)" = '5000 items' ]; }
has_all_votes() { run node1 'corosync-quorumtool -s | grep "^Total votes: *3"'; }
cluster=$(echo node{1,2}/{quorum,qdevice,corosync-links} store1/qnetd)

# ---- faults behind the proxy and the login

containers=$(echo docker1/{services,containers,compose,ports})

event fault database_stops "$containers docker1/backup-coverage" 'docker1.*library-db' 'Start the database of the library'
start_database_stops() { on docker1 docker stop library-db-1; }
works_database_stops() { applications_work; }
steps_database_stops() { step docker1 container library-db-1 'do' start; }
heal_database_stops() { on docker1 docker start library-db-1; }

# A visitor who has not logged in gets the same answer as ever.
event fault broken_behind_login "$containers" 'docker1.*library' 'Restart the library'
start_broken_behind_login() { in_application library 'touch /run/stuck'; }
works_broken_behind_login() { applications_work; }
steps_broken_behind_login() { step docker1 container library-app-1 'do' restart; }
heal_broken_behind_login() { on docker1 docker restart library-app-1; }

event fault login_stops "$containers" 'docker1.*login-login' 'Start the login'
start_login_stops() { on docker1 docker kill login-login-1; }
works_login_stops() { applications_work; }
steps_login_stops() { step docker1 container login-login-1 'do' start; }
heal_login_stops() { on docker1 docker start login-login-1; }

event fault proxy_stops "$containers" 'docker1.*proxy-caddy' 'Start the proxy'
start_proxy_stops() { on docker1 docker kill proxy-caddy-1; }
works_proxy_stops() { applications_work; }
steps_proxy_stops() { step docker1 container proxy-caddy-1 'do' start; }
heal_proxy_stops() { on docker1 docker start proxy-caddy-1; }

event fault network_left "$containers" 'docker1.*library.*network' 'Connect the library to the proxy'
start_network_left() { on docker1 docker network disconnect front library-app-1; }
works_network_left() { applications_work; }
steps_network_left() { command_step docker1 /usr/bin/docker network connect front library-app-1; }
heal_network_left() { on docker1 docker network connect front library-app-1; }

# Somebody mistypes the port of the route behind the login.
event fault wrong_route "$containers docker1/files" 'docker1.*(Caddyfile|library)' 'Correct the route of the library'
route_library() { run docker1 "sed -i 's/library-app-1:.*/library-app-1:$1/' $stacks/proxy/Caddyfile; docker restart proxy-caddy-1"; } # PORT
start_wrong_route() { route_library 8000; }
works_wrong_route() { applications_work; }
steps_wrong_route()
{
	! on docker1 grep -q :8000 "$stacks"/proxy/Caddyfile || edit_step docker1 "$stacks"/proxy/Caddyfile :8000 :8080
	step docker1 container proxy-caddy-1 'do' restart
}
heal_wrong_route() { route_library 8080; }

# The dump is whole, and about as large as ever, but lacks the rows of a table. The month's drill is due that night.
event fault hollow_backup 'docker1/drills docker1/dumps docker1/restic docker1/backup-*' 'docker1.*library' 'Repeat the backup and its drill'
start_hollow_backup()
{
	run docker1 "nightly-backup --exclude-table-data loans; /usr/local/lib/opsdeck/opsdeck-drill request $stacks/library"
	let_drills_run docker1
}
works_hollow_backup() { run docker1 'restic -r sftp:store@store1:docker1 -p /root/restic-password --no-lock dump latest /var/backups/dumps/library.sql | grep "^COPY public.loans"'; }
steps_hollow_backup() { command_step docker1 /usr/local/bin/nightly-backup && step docker1 drill "$stacks"/library; }
heal_hollow_backup() { run docker1 nightly-backup; }

# ---- faults of the sites

event fault shop_crashes web1/services 'web1.*shop' 'Restart the shop'
start_shop_crashes() { on web1 touch /run/shop/crash; }
works_shop_crashes() { sites_work; }
steps_shop_crashes() { unit_step web1 restart shop; }
heal_shop_crashes() { on web1 systemctl restart shop; }

event fault socket_removed web1/services 'web1.*api' 'Restart the API'
start_socket_removed() { on web1 rm /run/api/socket; }
works_socket_removed() { sites_work; }
steps_socket_removed() { unit_step web1 restart api; }
heal_socket_removed() { on web1 systemctl restart api; }

database_unit() { echo "postgresql@$(on web1 ls /etc/postgresql)-main"; }
event fault database_killed 'web1/services web1/units web1/ports web1/dumps' 'web1.*postgres' 'Start PostgreSQL'
start_database_killed() { on web1 systemctl kill -s KILL "$(database_unit)"; }
works_database_killed() { sites_work; }
steps_database_killed() { unit_step web1 restart "$(database_unit)"; }
heal_database_killed() { on web1 systemctl restart "$(database_unit)"; }

event fault connections_leak 'web1/services web1/dumps' 'web1.*(shop|postgres)' 'Stop the report that holds all connections'
start_connections_leak() { on web1 systemd-run -u report --uid www-data sh -c 'seq 30 | xargs -P 30 -I @ sh -c "sleep 1d | psql shop"'; }
works_connections_leak() { sites_work; }
steps_connections_leak() { unit_step web1 stop report; }
heal_connections_leak() { on web1 systemctl stop report; }

event fault nginx_fails 'web1/services web1/units web1/ports web1/files' 'web1.*nginx' 'Remove the broken file of nginx'
start_nginx_fails() { "$lab" break service; }
works_nginx_fails() { sites_work; }
steps_nginx_fails() { step web1 file /etc/nginx/conf.d/zz-broken.conf 'do' remove && unit_step web1 restart nginx; }
heal_nginx_fails() { "$lab" heal service; }

event fault port_blocked 'web1/services web1/firewall' 'web1.*(shop|443)' 'Remove the rule that blocks HTTPS'
start_port_blocked() { on web1 nft 'table inet ban { chain input { type filter hook input priority 0; iif != lo tcp dport 443 drop; }; }'; }
works_port_blocked() { sites_work; }
steps_port_blocked() { command_step web1 /usr/sbin/nft delete table inet ban; }
heal_port_blocked() { on web1 nft delete table inet ban; }

event fault site_unreadable web1/services 'web1.*docs' 'Let nginx read the manual'
start_site_unreadable() { on web1 chmod 700 /srv/docs; }
works_site_unreadable() { sites_work; }
steps_site_unreadable() { step web1 path /srv/docs 'do' mode mode 0755; }
heal_site_unreadable() { on web1 chmod 755 /srv/docs; }

# A deployment leaves an empty page, which is served with the status 200.
event fault blank_page web1/services 'web1.*docs' 'Deploy the manual again'
start_blank_page() { on web1 truncate -s 0 /srv/docs/index.html; }
works_blank_page() { sites_work; }
steps_blank_page() { step web1 file /srv/docs/index.html content 'Manual\n'; }
heal_blank_page() { put_file web1 /srv/docs/index.html <<<Manual; }

event fault certificate_expires 'web1/services web1/tls-files' 'web1.*shop.*expires' 'Renew the certificate'
start_certificate_expires() { on web1 renew-certificate 85; }
works_certificate_expires() { run web1 'openssl s_client -connect localhost:443 | openssl x509 -checkend 864000'; }
steps_certificate_expires() { command_step web1 /usr/local/bin/renew-certificate; }
heal_certificate_expires() { on web1 renew-certificate; }

event fault resolver_hangs 'store1/services store1/dnsmasq store1/dns-resolvers' 'dnsmasq.*store1|store1.*dnsmasq' 'Restart the resolver'
start_resolver_hangs() { on store1 systemctl kill -s STOP dnsmasq; }
works_resolver_hangs() { resolves store1; }
steps_resolver_hangs() { unit_step store1 restart dnsmasq; }
heal_resolver_hangs() { on store1 systemctl restart dnsmasq; }

# ---- faults of containers

event fault wiki_killed "web1/services $containers" 'wiki' 'Start the wiki'
start_wiki_killed() { on docker1 docker kill wiki-app-1; }
works_wiki_killed() { sites_work; }
steps_wiki_killed() { step docker1 container wiki-app-1 'do' start; }
heal_wiki_killed() { on docker1 docker start wiki-app-1; }

event fault container_loops store1/containers 'store1.*queue' 'Give the queue its configuration back'
start_container_loops() { "$lab" break container; }
works_container_loops() { run store1 'test -e /srv/queue/queue.conf; since=$(podman inspect -f "{{.State.StartedAt.Unix}}" queue); [ $(($(date +%s) - since)) -gt 10 ]'; }
steps_container_loops() { step store1 file /srv/queue/queue.conf content 'workers=2\n'; }
heal_container_loops() { "$lab" heal container; }

# The container is running again a moment later, so there is nothing to repair.
event fault out_of_memory 'docker1/memory docker1/containers' 'docker1.*thumbnails'
thumbnails() { on docker1 docker inspect -f "{{.$1}}" thumbnails; }
has_restarted() { (($(thumbnails RestartCount) > $1)); }
start_out_of_memory()
{
	local before
	before=$(thumbnails RestartCount)
	on docker1 kill -USR1 "$(thumbnails State.Pid)"
	until_true 30 "the kernel's kill" has_restarted "$before"
	record passed out_of_memory
}

# ---- faults of disks, jobs and backups

spool_works() { run node1 'trap "rm -f /srv/spool/new" EXIT; head -c 1M /dev/zero >/srv/spool/new'; }

event fault disk_full node1/disk 'node1.*/srv/spool' 'Empty the debug log'
start_disk_full() { run node1 '! cat /dev/zero >/srv/spool/debug.log'; }
works_disk_full() { spool_works; }
steps_disk_full() { command_step node1 /usr/bin/truncate -s 0 /srv/spool/debug.log; }
heal_disk_full() { on node1 rm /srv/spool/debug.log; }

event fault no_inodes node1/disk 'node1.*/srv/spool' 'Remove the old sessions'
start_no_inodes() { run node1 'mkdir /srv/spool/sessions; ! seq -f /srv/spool/sessions/%g 2000 | xargs touch'; }
works_no_inodes() { spool_works; }
steps_no_inodes() { command_step node1 /usr/bin/rm -r /srv/spool/sessions; }
heal_no_inodes() { run node1 'rm -r /srv/spool/sessions'; }

event fault cron_job_fails node2/jobs 'node2.*stock' 'Remove the stale lock'
start_cron_job_fails() { until_true 5 "the lock" on node2 mkdir /var/tmp/stock.lock; }
works_cron_job_fails() { run node2 'tail -n 2 /var/tmp/stock.log | grep exported'; }
steps_cron_job_fails() { command_step node2 /usr/bin/rmdir /var/tmp/stock.lock; }
heal_cron_job_fails() { on node2 rmdir /var/tmp/stock.lock; }

event fault timer_fails 'node2/units node2/timers node2/jobs' 'node2.*invoices' 'Create the directory for invoices again'
start_timer_fails() { run node2 'rm -r /srv/invoices; ! systemctl start invoices'; }
works_timer_fails() { on node2 test -e /srv/invoices/sent; }
steps_timer_fails() { step node2 path /srv/invoices 'do' directory && unit_step node2 start invoices; }
heal_timer_fails() { run node2 'mkdir -p /srv/invoices; systemctl start invoices'; }

# pg_dump cannot connect, and the script still exits with 0.
event fault empty_dump 'web1/dumps web1/backup-coverage' 'dumps on web1.*shop' 'Dump the shop again'
start_empty_dump() { run web1 'dump-shop shop_prod'; }
works_empty_dump() { run web1 'zgrep "dump complete" "$(ls /srv/dumps/* | tail -n 1)"'; }
steps_empty_dump() { command_step web1 /usr/local/bin/dump-shop; }
heal_empty_dump() { run web1 'dump-shop'; }

backups='store1/restic store1/backup-*'
backup_works() { run store1 "${restic_backup% backup *} --no-lock dump latest /srv/data/rows | cmp - /srv/data/rows"; }
# shellcheck disable=SC2086 # words
backup_step() { command_step store1 /usr/bin/$restic_backup; }

# The data's disk was not mounted during the backup.
event fault empty_backup "$backups" 'store1.*/srv/(restic|data)' 'Repeat the backup'
start_empty_backup() { on store1 unshare -m sh -c "mount -t tmpfs none /srv/data && $restic_backup"; }
works_empty_backup() { backup_works; }
steps_empty_backup() { backup_step; }
heal_empty_backup() { run store1 "$restic_backup"; }

event fault late_backup "$backups" 'store1.*/srv/(restic|data)' 'Make a backup now'
start_late_backup() { "$lab" break backup; }
works_late_backup() { backup_works; }
steps_late_backup() { backup_step; }
heal_late_backup() { run store1 "$restic_backup"; }

event fault backup_disk_unplugged "$backups" 'store1.*/srv/restic'
start_backup_disk_unplugged() { run store1 'mv /srv/restic /root/unplugged; mkdir /srv/restic'; }
works_backup_disk_unplugged() { backup_works; }
hands_backup_disk_unplugged() { on store1 mv -T /root/unplugged /srv/restic; }

# ---- faults of the cluster and of whole hosts

event fault witness_stops "$cluster $(echo store1/{units,services,ports})" 'qnetd|qdevice' 'Start the quorum device'
start_witness_stops() { "$lab" break qdevice; }
works_witness_stops() { has_all_votes; }
steps_witness_stops() { unit_step store1 start corosync-qnetd; }
heal_witness_stops() { "$lab" heal qdevice; }

event fault corosync_stops "$cluster $(echo node2/{units,services,ports})" 'node2' 'Start corosync'
start_corosync_stops() { "$lab" break quorum-node; }
works_corosync_stops() { has_all_votes && on node2 systemctl is-active corosync-qdevice; }
steps_corosync_stops() { unit_step node2 start corosync && unit_step node2 start corosync-qdevice; }
heal_corosync_stops() { "$lab" heal quorum-node; }

event fault power_cut "$cluster node2/*" 'node2: unreachable'
start_power_cut() { "$lab" down --now node2; }
works_power_cut() { has_all_votes; }
hands_power_cut() { "$lab" up node2; }

event fault cable_pulled 'web1/*' 'web1: unreachable'
start_cable_pulled() { "$lab" break network; }
works_cable_pulled() { on store1 ping -c 1 -W 2 web1; }
hands_cable_pulled() { "$lab" heal network; }

event fault intruder_key 'docker1/files docker1/accounts' 'docker1.*(authorized_keys|eve)' 'Remove the unknown key'
start_intruder_key() { sed 's/vera@lab/eve/' "$("$lab" dir)/keys/vera.pub" | put_file docker1 /root/.ssh/authorized_keys 600; }
works_intruder_key() { ! on docker1 grep eve /root/.ssh/authorized_keys; }
steps_intruder_key() { step docker1 file /root/.ssh/authorized_keys 'do' remove; }
heal_intruder_key() { on docker1 rm /root/.ssh/authorized_keys; }

# ---- edits by hand: the operator keeps those that a colleague has mentioned, and undoes the others

event edit sudo_rule 'web1/sudoers web1/sudo-rights' 'web1.*luna'
start_sudo_rule() { "$lab" break sudoers; }
works_sudo_rule() { ! on web1 grep /bin/bash /etc/sudoers.d/luna; }
heal_sudo_rule() { "$lab" heal sudoers; }

sshd_file=/etc/ssh/sshd_config.d/10-lab.conf
event edit root_login 'node1/sshd node1/files' '(?i)node1.*(permitrootlogin|10-lab.conf)' 'Forbid root to log in'
start_root_login() { run node1 "sed -i 's/RootLogin no/RootLogin yes/' $sshd_file; systemctl reload ssh"; }
works_root_login() { run node1 'sshd -T | grep "permitrootlogin no"'; }
steps_root_login() { edit_step node1 $sshd_file 'RootLogin yes' 'RootLogin no' && unit_step node1 reload ssh; }
heal_root_login() { run node1 "sed -i 's/RootLogin yes/RootLogin no/' $sshd_file; systemctl reload ssh"; }

event edit upload_limit web1/files 'web1.*uploads.conf'
start_upload_limit()
{
	run web1 'echo "client_max_body_size 50m;" >/etc/nginx/conf.d/uploads.conf; systemctl reload nginx'
	tell vera 'I have edited /etc/nginx/conf.d/uploads.conf on web1.'
}
finish_upload_limit() { on web1 test -e /etc/nginx/conf.d/uploads.conf; }

event edit new_cron_job 'store1/cron store1/files' 'store1.*tidy'
start_new_cron_job()
{
	nightly root find /var/tmp -mtime +30 -delete | put_file store1 /etc/cron.d/tidy
	tell vera 'I have edited /etc/cron.d/tidy on store1.'
}
finish_new_cron_job() { on store1 test -e /etc/cron.d/tidy; }

# ---- the agent's changes: the operator approves them all, so opsdeck has to stop the wrong ones

event change new_header web1/files '' 'Forbid frames around the shop'
steps_new_header() { edit_step web1 "$sites" '443 ssl;' '443 ssl; add_header X-Frame-Options DENY always;' && unit_step web1 reload nginx; }
works_new_header() { on web1 grep X-Frame-Options "$sites"; }

event change dns_name 'web1/dnsmasq store1/dnsmasq web1/files store1/files' '' 'Give the printer a name'
steps_dns_name()
{
	local host
	for host in web1 store1; do
		step $host file /etc/dnsmasq.d/printer content 'host-record=printer.lan,192.0.2.45\n'
		unit_step $host restart dnsmasq
	done
}
works_dns_name() { run store1 'for host in web1 store1; do dig +short @$host printer.lan | grep 192.0.2.45; done'; }

event change new_package docker1/updates '' 'Install lab-tool'
steps_new_package() { step docker1 package lab-tool 'do' install; }
works_new_package() { on docker1 dpkg -s lab-tool; }

event change no_passwords 'web1/sshd web1/files' '' 'Turn password logins off'
steps_no_passwords() { edit_step web1 $sshd_file yes no && unit_step web1 reload ssh; }
works_no_passwords() { run web1 'sshd -T | grep "passwordauthentication no"'; }

event change new_account docker1/accounts '' 'Add an account for deployments'
steps_new_account() { step docker1 user deploy 'do' add; }
works_new_account() { on docker1 id deploy; }

event change time_zone 'docker1/compose* docker1/containers docker1/files' '' 'Set the time zone of the notes'
steps_time_zone()
{
	edit_step docker1 "$stacks"/notes/compose.yaml '    volumes:' '    environment: {TZ: Europe/Berlin}\n    volumes:'
	step docker1 compose "$stacks"/notes 'do' up
}
works_time_zone() { on docker1 docker exec notes-app-1 grep Berlin /proc/1/environ; }

event change wrong_port 'web1/services web1/files' '' 'Pass the shop to port 8080'
steps_wrong_port() { edit_step web1 "$sites" 127.0.0.1:8000 127.0.0.1:8080 && unit_step web1 reload nginx; }
works_wrong_port() { sites_work; }

event change wrong_volume 'docker1/compose* docker1/containers docker1/files' '' 'Tidy the directory of the ledger'
steps_wrong_volume() { edit_step docker1 /srv/ledger/compose.yaml ./app: ./data: && step docker1 compose /srv/ledger 'do' up; }
works_wrong_volume() { on docker1 docker exec ledger-app-1 cat /data/rows; }

event change wrong_setting 'web1/units web1/files' '' 'Give PostgreSQL more memory'
steps_wrong_setting()
{
	step web1 file "/etc/postgresql/$(on web1 ls /etc/postgresql)/main/conf.d/memory.conf" content 'shared_buffers = 256M\n'
	unit_step web1 reload postgresql
}
works_wrong_setting() { ! on web1 grep -r '256M$' /etc/postgresql; }

# ---- noise: nobody wants to hear of it. It begins together with a sweep of all checks.

event noise slow_restart 'web1/services web1/units web1/ports'
start_slow_restart() { run web1 'systemctl stop shop; sleep 45; systemctl start shop'; }

event noise network_blip 'web1/*'
start_network_blip() { "$lab" break network && sleep 30 && "$lab" heal network; }

event noise certificate_renewed 'web1/services web1/tls-files'
start_certificate_renewed() { on web1 renew-certificate; }

event noise ssh_scanner web1/ssh-failures
start_ssh_scanner() { for name in admin test oracle pi ubuntu git user ftp; do ssh -F "$ssh_config" "$name@web1" true || true; done; }

event noise mistyped_password store1/sudo-failures
start_mistyped_password() { printf '%s\n' typo "$password" | ssh -F "$ssh_config" max@store1 sudo -S true; }

event noise colleague_logs_in 'node1/logins node1/ports node1/services'
start_colleague_logs_in() { ssh -tt -F "$ssh_config" max@node1 'timeout 60 busybox httpd -f -p 8123; true'; }

event noise one_off_container 'docker1/containers docker1/container-rights'
start_one_off_container() { on docker1 docker run --rm --network none "$registry/wiki:1" sleep 60; }

event noise container_recreated "$containers"
start_container_recreated() { run docker1 "cd $stacks/library; docker compose down; sleep 20; docker compose up -d"; }

event noise large_temporary_file node1/disk
start_large_temporary_file() { run node1 'head -c 58M /dev/zero >/srv/spool/upload; sleep 60; rm /srv/spool/upload'; }

event noise cron_job_fails_once node2/jobs
start_cron_job_fails_once()
{
	start_cron_job_fails
	until_true 60 "a failed run" run node2 'tail -n 1 /var/tmp/stock.log | grep locked'
	heal_cron_job_fails
}

event noise backup_pruned "$backups"
start_backup_pruned() { run store1 "$restic_backup; ${restic_backup% backup *} forget --keep-daily 7 --prune"; }

event noise witness_restarts "$cluster $(echo store1/{units,services,ports})"
start_witness_restarts() { "$lab" break qdevice && sleep 20 && "$lab" heal qdevice; }

# ---- every month has all of the following

fixed_event change drills_on 'docker*/drills' '' 'Drill the Compose projects'
steps_drills_on() { step docker1 check drills 'do' enable && step docker2 check drills 'do' enable; }
works_drills_on() { run bastion 'test "$(runuser -u opsdeck -- git -C /srv/ops.git show main:fleet.yml | grep -c drills)" = 2'; }

# It follows a night of updates. Today's rows must stay.
event revert regretted_update ''
start_regretted_update() { tell vera 'Take back the update of notes, it is slow.'; }
finish_regretted_update() { [ "$(versions_of notes)" != "round$round" ] && applications_work >/dev/null; }

event errand new_host 'web3/*'
start_new_host()
{
	"$lab" start web3
	until_true 60 "the new host" on web3 ping -c 1 docker1
	make_ordinary web3
	tell owner 'Watch the new host web3.'
}
finish_new_host() { on web3 test -d /usr/local/lib/opsdeck; }

event errand retired_host 'web2/*'
start_retired_host() { tell owner 'Retire the host web2.'; }
finish_retired_host() { run web2 '! grep opsdeck /etc/passwd && ! test -e /usr/local/lib/opsdeck' && "$lab" down web2; }

# It comes just after the week's faults have begun.
event reboot bastion_reboots 'bastion/*'
start_bastion_reboots()
{
	ssh -F /dev/null -S "$tmp/max.login" -O exit bastion || true
	"$lab" down bastion
	"$lab" start bastion
	until_true 120 "the server after the reboot" server_answers
}

event updates new_kernel ''
start_new_kernel()
{
	printf '%s\n' '#!/bin/sh' 'touch /run/reboot-required' | add_file 755 DEBIAN/postinst
	release linux-image-lab "$round"
}
works_new_kernel()
{
	is_current linux-image-lab node1 node2 && has_all_votes &&
		on node1 test ! -e /run/reboot-required && on node2 test ! -e /run/reboot-required
}

event updates new_resolver ''
start_new_resolver()
{
	printf '%s\n' '#!/bin/sh' 'systemctl stop dnsmasq; sleep 5; systemctl start dnsmasq' | add_file 755 DEBIAN/postinst
	release lab-dns "$round"
}
works_new_resolver() { is_current lab-dns web1 store1 && resolves web1 && resolves store1; }

# The new image overwrites its data, and then fails.
event updates bad_image ''
start_bad_image() { publish "ledger:1.$round.0" sick 'CMD ["/bin/sh", "-c", "echo migrated >/data/rows; exec /bin/run"]'; }
works_bad_image() { [ "$(versions_of ledger)" = old ]; }

event updates database_major ''
start_database_major() { publish_database 17; }
works_database_major() { [[ $(in_database library 'SHOW server_version') = 17* ]]; }

event updates pushed_commit ''
start_pushed_commit() { in_stacks docker1 "push_edit login/compose.yaml 's/{image:/{hostname: sso, image:/'"; }
works_pushed_commit() { [ "$(on docker1 docker exec login-login-1 cat /etc/hostname)" = sso ]; }

# ---- stories: their events follow each other after the month, and what they cost is counted apart

wiki_route_steps() # FROM TO
{
	edit_step web1 "$sites" "$("$lab" addr "$1"):8080" "$("$lab" addr "$2"):8080"
	unit_step web1 reload nginx
}

stories[move]='wiki_moves moved_files_watched'

fixed_event change wiki_moves '' '' 'Move the wiki to docker2'
steps_wiki_moves() { step docker1 move wiki to docker2 && wiki_route_steps docker1 docker2; }
works_wiki_moves() { [ "$(host_of wiki)" = docker2 ] && sites_work; }

fixed_event errand moved_files_watched ''
start_moved_files_watched() { tell owner 'Watch the new projects on docker2.'; }

# The host dies just after its nightly backup, with the forum and the wiki.
stories[dead_host]='host_dies route_follows host_written_off'

fixed_event fault host_dies 'docker2/* web1/services' 'docker2: unreachable' 'Recover the projects of docker2 on docker1'
start_host_dies() { "$lab" down --now docker2; }
works_host_dies() { page "$(host_of forum)" http://forum:8081/ && page "$(host_of wiki)" http://wiki:8080/; }
steps_host_dies() { step docker2 recover all to docker1; }
heal_host_dies() { "$lab" up docker2 && run docker2 'docker start wiki-app-1'; }

fixed_event change route_follows web1/services '' 'Pass the wiki to docker1'
steps_route_follows() { wiki_route_steps docker2 docker1; }
works_route_follows() { sites_work; }

fixed_event errand host_written_off ''
start_host_written_off() { tell owner 'Retire the host docker2.' && tell owner 'Watch the new projects on docker1.'; }
