#!/usr/bin/env bash
# The types file and unit, with real systemd, nginx and sudo: apply, roll back, same state. test_packages.sh has the type
# package, and test_permit.sh the type command.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"

site=/etc/nginx/conf.d/site.conf
host_keys() { echo 'tags: [linux]'; }
boundary_of()
{
	echo 'inspect command'
	printf '%s\n' 'read /etc/sudoers.d/*' 'may unit * app.service' 'may unit reload nginx.service'
	printf 'may file * %s owner=* mode=*\n' '/etc/nginx/*' '/etc/sudoers.d/*' /etc/systemd/system/app.service '/srv/*'
}

file_state() { on web1 sh -c 'cd /srv; ls -A; getfacl -n note; cat note' 2>&1 || true; }
unit_state() { on web1 sh -c 'systemctl is-active app; systemctl is-enabled app' 2>&1 || true; }
unit_file() { printf 'file: /etc/systemd/system/app.service, content: "[Service]\\nExecStart=%s\\n[Install]\\nWantedBy=multi-user.target\\n"' "$1"; }
site_file() { printf 'file: %s, content: "server { listen 81; %s; }"' $site "$1"; }
serves() { [ "$(on web1 busybox wget -qO- http://127.0.0.1:81/)" = "$1" ]; }

all_hosts=(bastion web1) checks=(sudoers)
estate_make
keep_logins

back_and_forth file_state 'file: /srv/note, content: one'
on web1 setfacl -m u:luna:r /srv/note
back_and_forth file_state 'file: /srv/note, content: two, owner: luna'
holds "$(file_state)" '^user:[0-9]+:r--' "the ACL"

say "a new unit that does not stay up leaves nothing"
before=$(unit_state)
change rolled-back "$(unit_file '/bin/sleep 1')" 'unit: app.service, do: enable' 'unit: app.service, do: start'
same "$(unit_state)" "$before" "the unit after the rollback"
change committed "$(unit_file '/bin/sleep infinity')"
for verb in start enable stop disable; do back_and_forth unit_state "unit: app.service, do: $verb"; done

say "a rollback restarts a unit with its old file"
change committed 'unit: app.service, do: restart'
change rolled-back "$(unit_file /bin/false)" 'unit: app.service, do: restart'
holds "$(on web1 systemctl show -p ActiveState -p ExecStart app | xargs)" 'sleep infinity.*=active' "the unit"

say "a rollback reloads what the change reloaded"
change committed "$(site_file 'return 200 one')" 'unit: nginx.service, do: reload'
until_true 10 "the new site" serves one
change fails "$(site_file 'return 200 two')" 'unit: nginx.service, do: reload'
until_true 10 "the old site" serves one

say "a reload that nginx gives up in silence is a failure"
change rolled-back "$(site_file 'listen 22')" 'unit: nginx.service, do: reload'
holds "$said" 'kept its old configuration' "the reason"

say "a reload starts a unit that has failed, but not one that was stopped"
on web1 sh -c 'systemctl stop nginx'
refuses 'it is not running' 'unit: nginx.service, do: reload'
on web1 sh -c "echo error >>$site; ! systemctl start nginx 2>/dev/null"
change fails "$(site_file 'return 200 two')" 'unit: nginx.service, do: reload'
same "$(on web1 systemctl is-active nginx || true)" failed "nginx after the rollback"
change committed "$(site_file 'return 200 one')" 'unit: nginx.service, do: reload'
holds "$view" 'so it is started' "the review"
serves one || fail "nginx does not answer"

say "a file that its program refuses is never loaded"
change rolled-back "$(site_file 'include /etc/shadow')" 'unit: nginx.service, do: reload'
holds "$said" 'nginx -t. finds an error' "the reason"
lacks "$said" 'apply .*reload|root:' "the answer"
change rolled-back 'file: /etc/sudoers.d/broken, content: "not a rule\n", mode: "0440"'
holds "$said" 'visudo -c. finds an error at line 1' "the reason"
on web1 test ! -e /etc/sudoers.d/broken || fail "the file is still there"
say "done"
