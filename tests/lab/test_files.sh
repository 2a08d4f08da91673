#!/usr/bin/env bash
# Any file, on a real host: references follow the change, and watching tells the read key nothing that is closed to it.
# tests/program/ has the edits and the secrets.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"

all_hosts=(bastion web1) checks=(files sshd ports timers units cron sudoers sudo-rights)
site=/etc/nginx/conf.d/site.conf

boundary_of()
{
	echo 'inspect command'
	printf '%s\n' 'read /home/luna/*' 'hash /etc/vpn/*' 'never /etc/nginx/never*' 'never /opt/barred' 'may file * /srv/*' 'may file * /etc/nginx/*' \
		'may unit reload nginx.service'
}
eval "lab_$(declare -f fleet_yml)"
fleet_yml() { lab_fleet_yml | sed '/^  web1:/a\    watch: [/etc/nginx/conf.d, /etc/vpn, "/home/luna/*.yaml"]'; }
prepare_hosts()
{
	on web1 sh -ec "echo 'server { listen 81; return 200 one; }' >$site; systemctl reload nginx
		mkdir -m 700 /etc/vpn; echo treasure | tee /etc/vpn/peer /root/treasure /etc/nginx/never.conf >/dev/null
		chmod 700 /home/luna; printf 'image: db:10.6\nDB_PASSWORD: treasure1\n' >/home/luna/compose.yaml
		chown luna /home/luna/compose.yaml; echo one >/srv/mounted.conf; touch /mnt/app.conf
		systemd-run -q --unit holder -p BindPaths=/srv/mounted.conf:/mnt/app.conf sleep infinity"
	until_true 10 "the site" listens_on :81
}

# shellcheck disable=SC2016 # the review has these backquotes
change() # STEPS [MORE]
{
	id=$(propose "{title: t, reason: r, runbook: units, steps: [$1]${2:+, $2}}")
	review "$id"
	said=$(approve_reviewed "$id" "$(sed -n 's/.*confirm by typing `\([^`]*\)`.*/\1/p' <<<"$view")" 2>&1) || true
	same "$(proposal_state "$id")" "${state:-committed}" "$1 ($said)"
}
drift() { sweep && deck max status --all --json | json "'\n'.join(f['check']+' '+f['summary'] for f in d['findings']
	if f['host']=='web1' and (f['state']=='drift' or f['check']=='files' and f['state']!='ok'))"; }
no_drift() { same "$(drift)" '' "drift after $id"; }
# nginx opens and closes its ports some time after the reload.
listens_on() { [ "$(on web1 ss -tlnH | grep -o ':8[1-3] ' | sort -u | xargs)" = "$1" ]; }
committed() { ops_git show --format= --name-only main | grep ^refs/ | xargs; }
edit() { printf '{file: %s, host: web1, edit: [{old: "%s", new: "%s"}]}' "$@"; }
watch() # PATTERN...: all that the read key learns of them, decoded
{
	{ echo 1 watch && printf 'path %s\n' "$@"; } |
		{ ssh -F "$ssh_config" -o BatchMode=yes opsdeck-read@web1 /usr/local/lib/opsdeck/gate-read 2>&1 || true; } |
		while read -r key word rest; do
			[ "$key" != data ] || word=$(base64 -d <<<"$word")
			echo "$key $word $rest"
		done
}

estate_make
keep_logins
give_max_his_key
id=adoption
no_drift

say "an edit of nginx, and the port that it announces"
change "$(edit $site 'listen 81' 'listen 82'), {unit: nginx.service, do: reload, host: web1}" \
	'verify: [{check: ports, host: web1, announce: ["+82", "-81"], stays: 1s}]'
same "$(committed)" "refs/web1/files$site refs/web1/ports" "the commit"
no_drift
first=$id

say "a port follows without an announcement too"
change "$(edit $site 'listen 82' 'listen 82; listen 83'), {unit: nginx.service, do: reload, host: web1}"
until_true 10 "the new port" listens_on ':82 :83'
holds "$(ops_git show main:refs/web1/ports)" '^tcp .* 83 nginx$' "the reference"
change "$(edit $site '; listen 83' ''), {unit: nginx.service, do: reload, host: web1}"
approve "$(propose "{revert: $first}")" web1 >"$tmp/said" 2>&1 || fail "revert: $(cat "$tmp/said")"
until_true 10 "the old port" listens_on :81
no_drift

say "sshd, cron, sudo, a service and a timer need no announcement"
change "{file: /etc/ssh/sshd_config, host: web1, edit: [{new: \"AllowAgentForwarding no\n\"}]},
	{unit: ssh.service, do: reload, host: web1},
	{file: /etc/cron.d/tidy, host: web1, content: \"0 3 * * 0 root /bin/true\n\"},
	{file: /etc/sudoers.d/vera, host: web1, content: \"luna ALL=(root) /usr/bin/uptime\n\", mode: \"0440\"},
	{file: /etc/systemd/system/app.service, host: web1, content: \"[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n\"},
	{file: /etc/systemd/system/tidy.service, host: web1, content: \"[Service]\nExecStart=/bin/true\n\"},
	{file: /etc/systemd/system/tidy.timer, host: web1, content: \"[Timer]\nOnCalendar=yearly\n[Install]\nWantedBy=timers.target\n\"},
	{unit: app.service, do: enable, host: web1}, {unit: app.service, do: start, host: web1},
	{unit: tidy.timer, do: enable, host: web1}, {unit: tidy.timer, do: start, host: web1}"
for check in cron files.watch sshd sudo-rights sudoers/MANIFEST timers units; do
	holds "$(committed)" "refs/web1/$check( |$)" "the commit"
done
no_drift

say "a timer that was stopped by hand is named, and one that a change stops is no drift"
on web1 systemctl stop tidy.timer
sweep
holds "$(deck max status --all)" 'tidy.timer: the timer was stopped' "the findings"
on web1 systemctl start tidy.timer
no_drift
change '{unit: tidy.timer, do: stop, host: web1}'
no_drift

say "a restored sshd_config comes with its reload"
on web1 sh -c 'echo "PermitTunnel yes" >>/etc/ssh/sshd_config; systemctl reload ssh'
holds "$(drift)" '^files /etc/ssh/sshd_config' "the drift"
change '{restore: files, host: web1}'
holds "$view" 'unit reload ssh.service' "the review"
no_drift

say "a file in a home keeps its owner and its password"
change "$(edit /home/luna/compose.yaml 10.6 10.11)"
same "$(on web1 sh -c 'cd /home/luna; stat -c %U compose.yaml; cat compose.yaml' | xargs)" \
	'luna image: db:10.11 DB_PASSWORD: treasure1' "the file"
no_drift

say "a file that only root can see is watched once it is written, and restored from the host's copy"
change '{file: /root/note, host: web1, content: one}'
on web1 sh -c 'echo treasure2 | tee -a /root/note >>/etc/vpn/peer'
holds "$(drift)" '/etc/vpn/peer: private content changed; /root/note: private content changed$' "the drift"
change '{restore: files, host: web1}'
same "$(on web1 cat /root/note /etc/vpn/peer)" onetreasure "the files"
no_drift

say "a password from the approver's command goes into an env file, with a permit"
as max sh -ec 'mkdir -p ~/.config/opsdeck; echo "db: [echo, treasure3]" >~/.config/opsdeck/secrets.yml'
change '{secret: db, do: fetch, host: web1}, {file: /srv/.env, do: set, host: web1, content: "DB_PASSWORD=[secret:db]"}'
same "$(on web1 sh -c 'stat -c %a /srv/.env; cat /srv/.env' | xargs)" '600 DB_PASSWORD=treasure3' "the env file"
lacks "$(on web1 journalctl; on bastion journalctl)" treasure3 "the journals"
no_drift

say "whoever has a file mounted sees the change, and the rollback"
# shellcheck disable=SC2016 # the host's shell expands it
mounted() { on web1 sh -c 'cat /proc/$(systemctl show --value -p MainPID holder)/root/mnt/app.conf'; }
change "$(edit /srv/mounted.conf one two)"
same "$(mounted)" two "the mounted file"
state=rolled-back change "$(edit /srv/mounted.conf two three)" 'verify: [{command: [/bin/false], host: web1}]'
same "$(mounted)" two "the mounted file after the rollback"

say "whoever has it open does not see a content that is closed to them"
change '{file: /srv/mounted.conf, host: web1, content: closed, mode: "0600"}'
same "$(mounted)" two "the mounted file"

say "the read key watches what is closed to it"
on web1 sh -ec 'mkdir -m 700 /opt/barred /opt/closed; echo treasure | tee /opt/closed/treasure /opt/barred/treasure /srv/key >/dev/null; chmod 600 /srv/key
	ln /root/treasure /home/luna/hard; chmod 600 /root/treasure'
on web1 runuser -u luna -- sh -ec 'cd; ln -s /root dir; ln -s /root/treasure file'
said=$(watch /root '/root/*' '/root/t*' /etc/shadow /etc/vpn /etc/nginx /srv /opt '/home/luna/dir/*' '/home/luna/*/t*' \
	'/home/luna/.*/.*/root/*' /home/luna/hard /var/lib/opsdeck-host '/var/lib/opsdeck-host/*')
lacks "$said" 'treasure|never.conf|^(sum|data) .*(shadow|peer|key|hard)$|opsdeck-host/[a-z]' "the answer"
holds "$said" '^id [0-9a-f]{16} /etc/vpn/peer$' "the answer"
same "$(watch '/root/t*' | sed 's/t\*/x/')" "$(watch '/root/q*' | sed 's/q\*/x/')" "a name that exists, and one that does not"
holds "$(watch /run)" '^blind mount /run/' "another file system"
holds "$(watch /home/luna/../../root)" 'invalid path' "a path with .."

say "no secret has reached git or the store"
lacks "$(ops_git log -p --text -- refs changes)" treasure "git"
same "$(on bastion grep -rl treasure /var/lib/opsdeck || true)" '' "the server's directory"
say "done"
