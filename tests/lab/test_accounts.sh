#!/usr/bin/env bash
# The types path, user, group and secret: apply, roll back, same state. References follow, and links lead nowhere.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"

host_keys() { [ "$1" != web1 ] || echo 'watch: [/srv]'; }
boundary_of()
{
	echo 'inspect command'
	printf 'may %s\n' 'path * /srv/* owner=* group=* mode=* to=*' 'file * /srv/* secrets=db' 'group * * gid=*' \
		'secret * db' 'user * * groups=* system=* home=*'
}
prepare_hosts()
{
	on web1 sh -ec 'cd /srv; mkdir -m 2775 shared; echo one >note; ln -s ../etc/hostname old; ln -s /etc door
		install -m 0600 /dev/null /root/closed; ln /root/closed /var/twin; ln -s /root /var/way
		useradd -m -c "Ann O." -G cdrom,audio -K PASS_MAX_DAYS=90 ann; echo ann:lab-only | chpasswd'
}
tree() { on web1 find /srv -printf '%p %y %m %u:%g %l\n' | sort; }
accounts()
{
	on web1 sh -c 'cd /etc; sort passwd shadow subuid subgid; cut -d : -f 1-3 group gshadow | sort
		id ann; id luna; ls -A /home /home/ann' 2>&1 || true
}
can_log_in() { ssh -F "$ssh_config" -o BatchMode=yes max@web1 true 2>/dev/null; }

all_hosts=(bastion web1) checks=(files)
estate_make
keep_logins
give_max_his_key

back_and_forth tree 'path: /srv/app, do: directory, owner: luna' 'file: /srv/app/conf, content: x' \
	'path: /srv/current, do: link, to: /srv/app' 'path: /srv/note, do: mode, group: luna, mode: "0664"' \
	'path: /srv/shared, do: mode, mode: "0755"'
no_drift "new paths"
back_and_forth tree 'path: /srv/current, do: remove' 'path: /srv/shared, do: remove'
no_drift "removed paths"

say "a link that a step cannot name is rolled back, but not reverted"
before=$(tree)
change fails 'path: /srv/old, do: link, to: /etc/hosts'
holds "$view" 'Revert .*cannot be reverted' "the review"
same "$(tree)" "$before" "after the rollback"

say "a new mode does not adopt another owner"
on web1 chown luna /srv/note
change committed 'path: /srv/note, do: mode, mode: "0644"'
sweep
holds "$(finding web1 files)" ^drift "the owner that was changed by hand"

say "nor does a directory that is there already"
on web1 sh -c 'chown root /srv/note; chmod 0777 /srv/app'
change committed 'path: /srv/app, do: directory'
sweep
holds "$(finding web1 files)" '^drift /srv/app' "the mode that was changed by hand"

say "what a path step refuses"
refuses 'use the real path, /etc/shadow' 'path: /srv/door/shadow, do: mode, mode: "0644"'
refuses 'it is a link' 'path: /srv/door, do: mode, mode: "0777"'
refuses 'set-user-ID' 'path: /srv/note, do: mode, mode: "2755"'
refuses 'not empty' 'path: /srv/app, do: remove'
refuses 'another owner or mode' 'path: /srv/app, do: directory, owner: max'
on web1 mv /var/twin /srv/twin
change rolled-back 'path: /srv/twin, do: mode, mode: "0644"'
same "$(on web1 stat -c %a /root/closed)" 600 "the other name of a hard link"
propose_steps 'path: /root/closed, do: mode, mode: "0640"'
review "$id"
lacks "$view" 0600 "a path in a closed directory"

say "root neither makes nor removes a home below another account's directory"
on web1 sh -ec 'install -D -o luna /dev/null /opt/profile/.profile; install -d -o 4321 -g luna -m 775 /opt/group'
for home in /srv/app /srv/door /opt/profile /opt/group; do
	refuses 'another account can change it' "user: app, do: add, uid: 4321, home: $home"
done
refuses 'directory above /srv/app/a/home' 'user: app, do: add, home: /srv/app/a/home'
change rolled-back 'path: /srv/hers, do: directory, owner: luna' 'user: app, do: add, home: /srv/hers/home'
on web1 sh -ec 'install -d -o luna /opt/hers; useradd -m -d /opt/hers/lodger lodger'
change committed 'user: lodger, do: remove'
on web1 test -d /opt/hers/lodger || fail "the home in luna's directory is removed"

say "the review warns of what opens a path, or gives rights"
warns() # PATTERN STEP...
{
	propose_steps "${@:2}"
	review "$id"
	holds "$view" "$1" "the review"
}
on web1 mkdir -m 0700 /srv/shut
warns 'EVERYBODY can then enter' 'path: /srv/shut, do: mode, mode: "0755"'
warns 'EVERYBODY can then read' 'file: /srv/note, content: x, mode: "0600"' 'path: /srv/note, do: mode, mode: "0644"'
lacks "$view" 'stays as it is' "the review"
warns 'the group shadow is as good as root' 'user: shadow, do: add, system: true'
verify='rollback: [{user: luna, do: join, groups: sudo, host: web1}]' warns 'NOT BOUND, and as good as root' 'path: /srv/new, do: directory'
on web1 rmdir /srv/shut

say "a link comes back with its owner, who need not be able to make it"
on web1 sh -ec 'install -d -o luna -m 0555 /srv/hers; ln -s /etc/shadow /srv/hers/link; chown -h 4242:4242 /srv/hers/link'
before=$(tree)
change fails 'path: /srv/hers/link, do: remove'
same "$(tree)" "$before" "after the rollback"

say "so does a link to a directory, where mv is that of BusyBox"
on web1 sh -ec 'ln -s /bin/busybox /usr/sbin/mv; ln -s shared /srv/now'
before=$(tree)
change fails 'path: /srv/now, do: link, to: /srv/app'
same "$(tree)" "$before" "after the rollback"
on web1 rm /usr/sbin/mv

say "a rollback gives no rights to what has taken the place of a directory"
on web1 sh -ec 'install -d -m 0777 /srv/lunas; install -d -g shadow -m 2755 /srv/lunas/d'
cat >"$tmp/swap" <<<$'#!/bin/sh\ncd /srv/lunas; mv d old; cp /bin/cat d; false'
"$lab" put web1 "$tmp/swap" /usr/local/bin/swap root 0755
verify='verify: [{command: [/usr/local/bin/swap], host: web1}]' propose_steps 'path: /srv/lunas/d, do: mode, mode: "2750"'
approve "$id" web1 >/dev/null 2>&1 || true
same "$(on web1 stat -c '%a %U' /srv/lunas/d)" '700 opsdeck-exec' "the program"

back_and_forth accounts 'group: media, do: add' 'user: bob, do: add, groups: [media, cdrom]' \
	'user: bot, do: add, system: true' 'user: ann, do: leave, groups: audio' 'user: luna, do: join, groups: media'
holds "$(on web1 id bob)" 'cdrom.*media' "the new account"

say "a rollback takes a new secret away, and brings the value of a rotated one back"
secret() { on web1 sh -c 'cat /var/lib/opsdeck-host/secrets/db /srv/.env 2>/dev/null; ls -l /srv/.env 2>&1 | cut -c -10'; }
into_env='file: /srv/.env, do: set, content: "PASSWORD=[secret:db]"'
for verb in generate rotate; do
	before=$(secret)
	change fails "secret: db, do: $verb" "$into_env"
	same "$(secret)" "$before" "after the rollback of $verb"
	change committed "secret: db, do: $verb" "$into_env"
	[ "$(secret)" != "$before" ] || fail "$verb has changed nothing"
done
holds "$(secret)" '^([A-Za-z0-9]{32})PASSWORD=\1$' "the value and the file"

say "a removed account comes back with its password, but only by a rollback"
before=$(accounts)
change fails 'user: ann, do: remove'
holds "$view" 'Revert .*cannot be reverted' "the review"
same "$(accounts)" "$before" "after the rollback"
on web1 touch /home/ann/thesis
change committed 'user: ann, do: remove'
on web1 test -e /home/ann/thesis || fail "the home is gone"

say "it does not come back with a number that another account has by now"
cat >"$tmp/heir" <<<$'#!/bin/sh\nuseradd -u 4711 heir; false'
"$lab" put web1 "$tmp/heir" /usr/local/bin/heir root 0755
on web1 useradd -u 4711 -N gone
propose_steps 'user: gone, do: remove' 'command: [/usr/local/bin/heir]'
said=$(approve "$id" 'web1 as myself' 2>&1) || true
holds "$said" 'the account heir now has the ID' "the reason"
same "$(on web1 grep -c :4711:[0-9] /etc/passwd)" 1 "accounts with that number"
deck max proposal approve "$id" --keep -m "It stays away." >/dev/null

say "nor with subordinate ids that another has"
cat >"$tmp/heir" <<<$'#!/bin/sh\nusermod --add-subuids 9000500-9000599 heir; false'
"$lab" put web1 "$tmp/heir" /usr/local/bin/heir root 0755
on web1 sh -ec 'useradd -K SUB_UID_COUNT=0 sub; usermod --add-subuids 9000000-9000999 --add-subuids 9100000-9100999 sub'
propose_steps 'user: sub, do: remove' 'command: [/usr/local/bin/heir]'
approve "$id" 'web1 as myself' >/dev/null 2>&1 || true
same "$(on web1 grep ^sub: /etc/subuid)" sub:9100000:1000 "its ranges"
deck max proposal approve "$id" --keep -m "Seen." >/dev/null 2>&1 || true

say "a locked account cannot use its key"
change committed 'user: max, do: lock'
! can_log_in || fail "max has logged in"
revert
can_log_in || fail "max is still locked"
change rolled-back 'user: opsdeck-read, do: lock'
refuses 'it is root' 'user: root, do: lock'
refuses 'it has members' 'group: media, do: remove'
say "done"
