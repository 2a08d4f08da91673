#!/usr/bin/env bash
# `opsdeck setup --retire`: what it refuses, and what it must not remove. tests/long/upgrade.sh looks for leftovers.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"

all_hosts=(bastion web1) checks=(sudoers)
gate=/usr/local/lib/opsdeck

retire() { as max sudo opsdeck setup --retire "$@"; }
set_repo() { on bastion sed -i "s|^repo: .*|repo: $1|" /etc/opsdeck/serve.yml; }
accounts() { on bastion grep -o '^opsdeck[^:]*' /etc/passwd | sort | xargs; }

retire_on_terminal() # ANSWER STATUS
{
	screen_open "$1" max '--version; sudo opsdeck setup --retire; echo ended with $?; read -r _'
	answer 'Type abandon' "$1"
	[ "$1" != yes ] || answer 'in full' yes
	screen_wait '^ended with' 60
	holds "$(screen_print)" "^ended with $2" "the answer $1"
	screen_close
}

lab_up
install_build
on bastion sh -ec 'userdel -r opsdeck-read; userdel -r opsdeck-apply' 2>/dev/null
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host web1'
deck max init ops --from-ssh-config >/dev/null
refused 0 setup as max sudo opsdeck setup --yes

say "it needs root and a yes, and never removes the ops repo"
refused 3 "retiring without root" deck max setup --retire --yes
refused 2 "retiring without a yes" retire
holds "$said" '/srv/ops.git, the ops repo' "what stays"
refused 2 "retiring another server" retire --yes --config /etc/other.yml
for directory in /etc/opsdeck /var/lib/opsdeck-check; do
	on bastion sh -ec "git init -q --bare $directory/inner.git; ln -sfn $directory/inner.git /srv/link.git"
	set_repo /srv/link.git
	refused 1 "an ops repo in a directory that is removed" retire --yes
	holds "$said" "removed with $directory: move it" "the way forward"
done
set_repo /srv/ops.git
on bastion rm -r /etc/opsdeck/inner.git
on bastion touch /etc/opsdeck/pg_service.conf
refused 1 "retiring a site" retire --yes
holds "$said" 'opsdeck site leave' "the way forward"
on bastion rm /etc/opsdeck/pg_service.conf

say "an enrolled host must be abandoned explicitly"
refused 0 enrol deck max host enrol --all --yes
refused 3 "retiring with an enrolled host" retire --yes
holds "$said" 'still enrolled: web1$' "the warning"
retire_on_terminal yes 3

say "a change that is held stops it, even if it began after the question"
screen_open late max '--version; sudo opsdeck setup --retire; echo ended with $?; read -r _'
screen_wait 'Type abandon' 60
id=$(propose <<<'{title: t, reason: r, steps: [{command: [/bin/false], host: web1}], rollback: [{command: [/bin/false], host: web1}]}')
said=$(approve "$id" 'web1 as myself' 2>&1) || true
same "$(proposal_state "$id")" held "the change ($said)"
answer 'Type abandon' abandon
screen_wait '^ended with' 60
holds "$(screen_print)" '^ended with 5' "a change that began after the question"
screen_close
refused 5 "retiring with a held change" retire --yes
holds "$said" 'sudo opsdeck setup. starts it' "the way forward"
refused 0 setup as max sudo opsdeck setup --yes
deck max proposal approve "$id" --keep -m 'Nothing has changed.' >/dev/null
holds "$(on web1 ls -R /var/lib/opsdeck-host/jobs)" '^closed$' "the job that was left as it is"
sweep
tip=$(ops_git rev-parse main)
retire_on_terminal abandon 0
same "$(accounts)" opsdeck "the accounts"
same "$(on bastion find /etc /usr/local/lib -path '*opsdeck*' ! -path '*/lib/systemd/*' ! -path '*/tmpfiles.d/*')" '' "the files"
refused 1 "the server's processes" on bastion pgrep -u opsdeck

say "setup brings the bastion back, and the host can still be removed"
refused 0 setup as max sudo opsdeck setup --yes
same "$(ops_git rev-parse main)" "$tip" "the ops repo"
refused 0 "removing web1" deck max host remove web1 --yes

say "the gate stays if another bastion uses it, and so do a key outside /etc/opsdeck and the operator's files"
on bastion sh -ec "useradd -m opsdeck-read; useradd -m opsdeck-apply; touch $gate/login.opsdeck-read $gate/login.opsdeck-apply
	mv /etc/opsdeck/read /srv/key; sed -i 's|/etc/opsdeck/read|/srv/key|' /etc/opsdeck/serve.yml"
on bastion sh -ec 'mv /etc/opsdeck /srv/settings; ln -s /srv/settings /etc/opsdeck; touch /srv/settings/notes'
refused 0 "retiring a watched bastion" retire --yes
holds "$said" '^  /srv/key$' "what stays"
holds "$said" '^  /etc/opsdeck/notes$' "what stays"
same "$(on bastion ls -A /srv/settings)" notes "the operator's own file"
same "$(accounts)" 'opsdeck opsdeck-apply opsdeck-check opsdeck-exec opsdeck-read' "the accounts"
same "$(on bastion runuser -u opsdeck-read -- $gate/gate-read <<<'1 hello')" 'opsdeck-host 1' "the other bastion's login"
lacks "$(on bastion sudo -l -U opsdeck)" NOPASSWD "the rights of the server's account"
