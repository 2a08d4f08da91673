#!/usr/bin/env bash
# With real restic and borg: data is restored, put in place under a service and a container, and taken back. Then the
# declared account, the owner of a directory and a forged archive try to get more than they have.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"
# shellcheck source=tests/lab/agent.sh
. "$lab_dir/agent.sh"

# store1 has Podman and the programs of the machine's own release. docker1 has Docker and those of Debian 13.
host=${OPSDECK_RESTORE_HOST:-store1}
all_hosts=(bastion "$host") checks=(restic borg saved-data)
engine=podman
[ "$host" != docker1 ] || engine=docker
odd='/srv/t/a [b]* \ü 5%'
own=file:///home/eve/borg

host_keys()
{
	[ "$1" = bastion ] || echo "tags: [restic, borg], params: {restic_repos: [{name: /opt/restic, password_file: /etc/word}],
      borg_repos: [{name: /opt/borg}, {name: /opt/keyed, password_file: /etc/word}, {name: '$own', user: eve}]}"
}
boundary_of() { printf '%s\n' 'inspect *' 'inspect directory,size /var*' 'read /var/*' 'never /srv/t/barred'; }
estate_adopt() { :; } # none of these checks has a reference

# there SCRIPT [ARGUMENT...]
there()
{
	on "$host" env HOME=/root RESTIC_REPOSITORY=/opt/restic RESTIC_PASSWORD=word BORG_REPO=/opt/borg engine=$engine \
		sh -ec "umask 022; cd /; $1" sh "${@:2}"
}

# shellcheck disable=SC2016 # for the shell of the host
prepare_hosts()
{
	local packages='restic borgbackup acl attr libcap2-bin'
	serve_package "$packages" "$host"
	there "apt-get update; apt-get -y -o Dpkg::Options::=--force-unsafe-io --no-install-recommends install $packages" \
		>"$tmp/apt" 2>&1 || skip "cannot install the programs: $(tail -n 3 "$tmp/apt")"
	there 'eval "$(cat)"' "$odd" >"$tmp/prepared" 2>&1 <<-'END' || fail "$(cat "$tmp/prepared")"
		useradd -m eve
		mkdir -p "$1/in/sub" /srv/t/site /srv/t/tools /mnt/small
		(
			cd "$1/in"
			echo text >sub/file
			ln sub/file hard
			ln -s sub/file soft
			chown eve:adm sub/file
			chown daemon .. sub
			chmod 751 ..
			chmod 2750 sub
			setfacl -m u:bin:r,o::- sub/file
			setfattr -n user.colour -v red sub/file
		)
		echo old | tee /srv/t/site/page /srv/t/barred.txt
		head -c 1M /dev/urandom >/srv/t/random
		install -m 4755 /bin/true /srv/t/tools/setuid
		install /bin/true /srv/t/tools/capable
		setcap cap_setuid=ep /srv/t/tools/capable
		mknod /srv/t/tools/device c 1 3
		install -d -m 700 /home/eve/closed
		echo secret >/home/eve/closed/secret
		mount -t tmpfs -o size=32m,mode=755 small /mnt/small
		head -c 10M /dev/zero | tr '\0' y >/mnt/small/big
		echo text >/mnt/small/little

		mkdir -p /srv/t/acl/app /srv/t/parent/app/data /srv/part/saved /mnt/bound
		setfacl -m u:bin:rwx,g::-,o::- /srv/t/acl
		mkdir -p /mnt/small/odd/"$(for n in $(seq 20); do printf %0196d/ "$n"; done)" /home/eve/notes
		truncate -s 64M /mnt/small/odd/sparse
		chown eve /home/eve/notes
		install -o eve -g adm -m 640 /dev/null /home/eve/notes/key

		echo word >/etc/word
		BORG_PASSPHRASE=word borg init -e authenticated /opt/keyed
		BORG_PASSPHRASE=word borg create /opt/keyed::odd /mnt/small/odd /srv/t/acl/app
		rm -r /mnt/small/odd
		restic init
		restic backup /srv/t /srv/part/saved /home/eve/closed /mnt/small
		borg init -e none
		borg create '::all {{now}}' /srv/t /mnt/small
		runuser -u eve -- sh -ec 'cd; echo text >notes/file; borg init -e none borg; borg create borg::own ~/notes /etc/cron.d'
		mkdir -p /tmp/links/srv/forged /tmp/links/srv/t /tmp/files/srv/forged/plain /tmp/files/srv/forged/proc
		ln -s /etc /tmp/links/srv/forged/plain
		ln -s /proc/1/root/etc /tmp/links/srv/forged/proc
		ln -s /etc /tmp/links/srv/t/site
		touch /tmp/files/srv/forged/plain/planted /tmp/files/srv/forged/proc/planted
		tar -c -C /tmp/links srv/forged -C /tmp/files srv/forged/plain/planted srv/forged/proc/planted | borg import-tar ::forged -
		tar -c -C /tmp/links srv/t | borg import-tar ::linked -
		mkfifo /etc/fifo
		python3 - <<-'PYTHON' | borg import-tar ::fifo -
			import io, sys, tarfile
			with tarfile.open(fileobj=sys.stdout.buffer, mode="w|") as tar:
			    def add(name, kind, target="", text=b""):
			        entry = tarfile.TarInfo("srv/forged" + name)
			        entry.type, entry.linkname, entry.size = kind, target, len(text)
			        tar.addfile(entry, io.BytesIO(text))
			    add("", tarfile.DIRTYPE)
			    add("/link", tarfile.SYMTYPE, "/etc")
			    add("/link/fifo", tarfile.REGTYPE, text=b"link")
			    add("/hard", tarfile.LNKTYPE, "../../../etc/fifo")
			    add("/hard", tarfile.REGTYPE, text=b"hard")
		PYTHON
		# borg removes ".." from the names that it stores, unless it is kept from that.
		echo dots | python3 -c '
			import borg.archive as archive, borg.archiver as archiver
			add = archive.Archive.add_item
			def forge(self, item, **options):
			    item.path = item.path.replace("UP", "..")
			    add(self, item, **options)
			archive.Archive.add_item = forge
			archiver.main()' create --stdin-name srv/part/UP/UP/UP/UP/UP/etc/fifo ::dots /srv/part -

		cd /etc/systemd/system
		printf '[Service]\nExecStart=busybox httpd -f -p 8099 -h /srv/t/site\n' >site.service
		printf '[Unit]\nRequires=site.service\n[Service]\nExecStart=sleep infinity\n' >follower.service
		systemctl start follower
		tar -c -C /usr/bin busybox | $engine import - localhost/site
		$engine run -d --name site --network none --stop-signal KILL -v /srv/t/site:/www localhost/site /busybox httpd -f -h /www
	END
}

# Print all that a restore must bring back.
# shellcheck disable=SC2016 # for the shell of the host
describe() { there 'cd "$1"; find . -printf "%p %M %U:%G %n %l\n" | sort; getfacl -n sub/file; getfattr -d sub/file; cat sub/file' "$1"; }
saved() { there 'find /var/lib/opsdeck-data /mnt/small/.opsdeck-data -mindepth 1 -maxdepth 2 -name "2*" 2>/dev/null | sort'; }
# shellcheck disable=SC2016 # for the shell of the host
archive() { there 'borg list --format "{id}" -a "$1"' "$1"; }
pages() { there "busybox wget -qO- 127.0.0.1:8099/page; $engine exec site /busybox wget -qO- 127.0.0.1/page" | xargs; }

# restore PATH SOURCE: set $place to where the data is, and $replace and $discard to the steps for it.
restore()
{
	local data
	change committed "backup: '$1', do: restore, $2"
	place=$(grep -o 'restored as /[^ ]*' <<<"$said" | cut -d ' ' -f 3)
	data=$(basename "$place" .1)
	replace="backup: '$1', do: replace, data: $data" discard="backup: '$1', do: discard, data: $data"
}
# permitted STATE: approve the proposal $id with a permit.
permitted()
{
	review "$id"
	said=$(approve_reviewed "$id" "$host as myself" 2>&1) || true
	same "$(proposal_state "$id")" "$1" "$id ($said)"
}
apply() { propose_steps "$2" && permitted "$1"; } # STATE STEP
take_back() { id=$(propose "{revert: $id}") && permitted committed; }
# Undo the restore that has made $place, as the host does if the apply key asks for it.
# shellcheck disable=SC2016 # for the shell of the host
undo_restore()
{
	there 'dir=$(grep -lx "$(basename "$1" .1)" /var/lib/opsdeck-host/jobs/*/*/restored) lib=/usr/local/lib/opsdeck
		env dir="${dir%/*}" kinds=$lib/steps state= earlier= $lib/opsdeck-host phase undo backup restore /srv' "$place"
}
# fails_cleanly PATTERN PATH SOURCE
fails_cleanly()
{
	local before
	before=$(saved)
	change rolled-back "backup: $2, do: restore, $3"
	holds "$said" "$1" "the failure"
	same "$(saved)" "$before" "the saved data after a failure"
}
is_listed() { grep -q -- "$1" <<<"$(deck max get backups --json)"; }

estate_make
keep_logins
give_max_his_key
deck max host enrol "$host" --yes >"$tmp/enrol" 2>&1 || fail "enrol: $(cat "$tmp/enrol")"
holds "$(ops_git show "main:boundary/$host")" '^may backup restore ' "the boundary"
restic="repository: /opt/restic, snapshot: '$(there 'ls /opt/restic/snapshots' | cut -c 1-8)'"
borg="repository: /opt/borg, snapshot: '$(archive 'all*')'"
eve="repository: '$own', snapshot: '$(there 'runuser -u eve -- borg list --format "{id}" /home/eve/borg')'"

say "a deleted directory comes back with its parent, owners, modes and ACLs"
before=$(describe "$odd/in")
on "$host" rm -r "$odd"
# shellcheck disable=SC2016 # for the shell of the host
for source in "$restic" "$borg"; do
	restore "$odd/in" "$source"
	holds "$view" "snapshot [0-9a-f]{8} of $(date -u +%Y)-" "the review"
	holds "$said" 'Backups pane' "the result"
	there '! test -e "$1" && ! runuser -u eve -- test -e "$2"' "$odd" "$place" || fail "the restore is not private"
	verify="verify: [{command: [/bin/false], host: $host}]" apply rolled-back "$replace"
	on "$host" test ! -e "$odd" || fail "the rollback has left the parent"
	apply committed "$replace"
	holds "$view" 'belong to root, daemon, eve' "the review"
	holds "$view" 'with ACLs.*: 2' "the review"
	holds "$view" 'path reads "/srv/t/a .b' "the review"
	same "$(describe "$odd/in")" "$before" "the directory"
	same "$(there 'stat -c "%U %a" "$1"' "$odd")" 'daemon 751' "its parent"
	take_back
	on "$host" rmdir "$odd"
done

say "the data of a service and a container is replaced, rolled back and reverted"
there 'echo new >/srv/t/site/page'
restore /srv/t/site "$restic"
verify="verify: [{command: [/bin/false], host: $host}]" apply rolled-back "$replace"
for name in site.service follower.service 'container site'; do holds "$view" "$name is stopped" "the review"; done
until_true 20 "the pages" pages
same "$(pages)" 'new new' "the pages after the rollback"
apply committed "$replace"
same "$(pages) $(there 'systemctl is-active follower')" 'old old active' "the pages"
take_back
same "$(pages)" 'new new' "the pages after the revert"

say "it is deleted under them, and put back by keys"
there 'rm -r /srv/t/site'
restore /srv/t/site "$borg"
until_true 20 "the row" is_listed "$place"
screen_open cockpit max
screen_wait "$host"
keys 4 /
type_text 'restored by'
keys Enter p
screen_wait 'discard +the saved data of /srv/t/site'
keys r
screen_approve "$host as myself" 'It was deleted.'
screen_wait 'committed as' 60
screen_close
same "$(pages)" 'old old' "the pages"

say "a single file is not replaced while a job has it open"
there 'systemd-run -q -u reader -p Type=exec -p StandardInput=file:/srv/t/barred.txt sleep infinity'
restore /srv/t/barred.txt "$borg"
apply rolled-back "$replace"
holds "$said" 'in use by process [0-9]+ of reader' "the failure"
there 'systemctl stop reader'
apply committed "$replace, stop: [site.service, site]"
holds "$view" 'container site is stopped' "the review"

say "the step is killed between its two renames"
there 'echo new >/srv/t/barred.txt'
used=$replace
restore /srv/t/barred.txt "$borg"
on "$host" install /dev/stdin /usr/sbin/mv <<-'END'
	#!/bin/sh
	[ "$3" = ./barred.txt ] || exec /usr/bin/mv "$@"
	rm "$0"
	kill -KILL $PPID
END
apply rolled-back "$replace"
same "$(on "$host" cat /srv/t/barred.txt "$place" | xargs)" 'new old' "the present and the restored file"

say "wrong steps are refused"
refuses 'must be an ID' "$used"
refuses 'not a declared' "backup: /srv/t, do: restore, repository: /opt/other, snapshot: abcdef12"
refuses 'no snapshot' "backup: /srv/t, do: restore, repository: /opt/restic, snapshot: abcdef12"
refuses 'does not have' "backup: '/srv/t/s*', do: restore, $restic"
refuses 'only parts' "backup: /srv, do: restore, $borg"
refuses 'bars' "backup: /srv/t/barred/file, do: restore, $borg"

say "set-ID files, capabilities and devices need a param, and replace needs a review"
restore /srv/t/tools "$restic"
for question in "directory $place" "file $place/setuid"; do
	try_tool inspect "{\"host\": \"$host\", \"topic\": \"${question% *}\", \"name\": \"${question#* }\"}" >/dev/null || true
	holds "$said" 'bars' "the agent's answer"
done
refuses 'setuid: keep' "$replace"
refuses 'must be an ID' "${replace/tools/site}"
inode=$(there 'stat -c %i /srv/t/tools')
verify="rollback: [{host: $host, $replace, setuid: keep}]" propose_steps 'command: [/bin/false]'
permitted held
same "$(there 'stat -c %i /srv/t/tools')" "$inode" "the directory after a rollback step"
deck max proposal approve "$id" --keep -m 'Nothing has changed.' >/dev/null
apply committed "$replace, setuid: keep"
holds "$view" 'DEVICES: 3' "the review"

say "what an ordinary account has restored replaces only its own data"
restore /etc/cron.d "$eve"
holds "$view" 'will belong to eve' "the review"
refuses 'does not own /etc/cron.d' "$replace"
apply committed "$discard"
lacks "$(saved)" "$place" "the saved data"
there 'rm -r /home/eve/notes'
restore /home/eve/notes "$eve"
apply committed "$replace"
same "$(there 'stat -c %U /home/eve/notes/file')" eve "the owner"
same "$(there 'stat -c "%G %a" /home/eve/notes/key')" 'eve 600' "a file that has lost its group"

say "the owner of a directory above the path swaps it"
restore /home/eve/closed/secret "$restic"
there 'cd /home/eve; runuser -u eve -- sh -c "mv closed moved; ln -s /etc closed"'
refuses 'symbolic link' "$replace"
there 'cd /home/eve; runuser -u eve -- sh -c "rm closed; mkdir closed"'
refuses 'may have swapped' "$replace"
there 'cd /home/eve; mv closed open; mv moved closed
	printf "[Service]\nExecStart=sleep infinity\nExecStop=sh -c \"cd /home/eve; mv closed moved; mv open closed\"\n" \
		>/etc/systemd/system/swap.service; systemctl start swap'
refuses 'not all of the files are its own' "$replace"
on "$host" chown eve "$place"
apply rolled-back "$replace, stop: swap.service"
holds "$said" 'has moved or changed' "the failure"
same "$(there 'ls /home/eve/closed')" '' "the account's directory"

say "a swap is not trusted if the backup lacks the directory, or if it has an ACL"
there 'mkdir -p /srv/eve/closed/data /srv/eve/open; cd /srv/eve; chown eve . closed/data; chmod 750 closed open
	echo secret >closed/data/secret; setfacl -m u:eve:rx open
	borg create ::leaf /srv/eve/closed/data; borg create ::tree /srv/eve
	runuser -u eve -- sh -c "mv closed moved; mkdir closed"'
restore /srv/eve/closed/data "repository: /opt/borg, snapshot: '$(archive leaf)'"
refuses 'not fully known' "$replace"
there 'cd /srv/eve; runuser -u eve -- mv -T open closed'
restore /srv/eve/closed/data "repository: /opt/borg, snapshot: '$(archive tree)'"
refuses 'not fully known' "$replace"
there 'cd /srv/eve; mkdir closed/data; borg create ::with-acl /srv/eve; runuser -u eve -- sh -c "mv closed open; mv moved closed"'
restore /srv/eve/closed/data "repository: /opt/borg, snapshot: '$(archive with-acl)'"
refuses 'not fully known' "$replace"

say "the files of a job with a relative path do not pass for those of another directory"
there 'mkdir -p /srv/volume/srv/t; cd /srv/volume; date >srv/t/file; borg create ::relative .'
snapshot=$(there 'cd /srv/volume; restic backup .' | sed -n 's/^snapshot \(.*\) saved$/\1/p')
for source in "/opt/restic, snapshot: '$snapshot'" "/opt/borg, snapshot: '$(archive relative)'"; do
	restore /srv/t/file "repository: $source"
	refuses 'relative path' "$replace"
done
there 'cd /srv/volume; chown -R eve srv; borg create ::imitation srv'
restore /srv/t/file "repository: /opt/borg, snapshot: '$(archive imitation)'"
refuses 'relative path' "$replace"
there 'cd /srv/volume; touch -d 2099-01-01 srv srv/t; find srv | borg create --paths-from-stdin ::listed'
restore /srv/t/file "repository: /opt/borg, snapshot: '$(archive listed)'"
refuses 'belongs to another account' "$replace"

say "every account that could have put a link into the job's path counts"
there 'mkdir -p /srv/shared/eve/app/data; chown -R daemon /srv/shared; chown eve /srv/shared/eve'
snapshot=$(there 'restic backup /srv/shared /srv/shared/eve/app/data' | sed -n 's/^snapshot \(.*\) saved$/\1/p')
restore /srv/shared/eve/app/data "repository: /opt/restic, snapshot: '$snapshot'"
refuses 'are its own' "$replace"
restore /srv/shared "repository: /opt/restic, snapshot: '$snapshot'"
refuses 'names a part again' "$replace"

say "a forged archive writes nothing outside its directory, and redirects no mount"
change rolled-back "backup: /srv/forged, do: restore, repository: /opt/borg, snapshot: '$(archive forged)'"
same "$(there 'find /etc -name "planted*"')" '' "the planted files"
holds "$said" 'could not restore everything' "the failure"
restore /srv/t "repository: /opt/borg, snapshot: '$(archive linked)'"
refuses 'has a link in the restored data' "$replace"
there "ln -s t /srv/alias; $engine rm -f site; $engine create --network none -v /srv/alias/site:/www localhost/site /busybox" >/dev/null
refuses 'has a link in the restored data' "$replace"

say "a forged archive reaches no FIFO"
there 'systemd-run -q -u fifo -p Type=exec sh -c "exec cat <>/etc/fifo >/run/received"'
until_true 20 "the reader" there 'test -e /run/received'
change rolled-back "backup: /srv/forged, do: restore, repository: /opt/borg, snapshot: '$(archive fifo)'"
change rolled-back "backup: /srv/part, do: restore, repository: /opt/borg, snapshot: '$(archive dots)'"
there 'echo end >/etc/fifo'
until_true 20 "the last line" there 'grep -q end /run/received'
same "$(there 'cat /run/received')" end "what the FIFO has received"
on "$host" install /dev/stdin /usr/sbin/mount <<-'END'
	#!/bin/sh
	case $* in *nosymfollow*) exit ;; esac
	exec /usr/bin/mount "$@"
END
fails_cleanly 'needs the mount option' /srv/t/site "$borg"
there 'rm /usr/sbin/mount'

say "a sparse file and a long path are restored"
keyed="repository: /opt/keyed, snapshot: '$(there 'BORG_PASSPHRASE=word borg list --format "{id}" /opt/keyed')'"
restore /mnt/small/odd "$keyed"
apply committed "$discard"

say "a parent that had an ACL, or is unknown, comes back closed"
for source in "$restic" "$keyed"; do
	there 'rm -r /srv/t/acl'
	restore /srv/t/acl/app "$source"
	apply committed "$replace"
	holds "$view" 'only its owner can enter' "the review"
	same "$(there 'stat -c "%U %a" /srv/t/acl')" 'root 700' "the parent"
done

say "a repository with a declared password must have a key"
lacks "$(deck max check run "$host" borg 2>&1)" 'may be forged|cannot be opened' "the check"
there 'rm -r /opt/keyed; cp -a /opt/borg /opt/keyed'
refuses 'may be forged' "backup: /srv/t, do: restore, ${borg/borg/keyed}"
holds "$(deck max check run "$host" borg 2>&1)" 'may be forged' "the check"
there 'mkdir /opt/keyed/lock.exclusive'
refuses 'break-lock' "backup: /srv/t, do: restore, $keyed"

say "a directory of which only a part was backed up is not replaced"
restore /srv/part "$restic"
holds "$view" 'cannot put it in place' "the review"
refuses 'only parts' "$replace"

say "data that was in use is examined again, and outlasts the undo of its restore"
restore /srv/t/parent/app "$restic"
lacks "$view" 'cannot put it in place' "the review"
on "$host" install /dev/stdin /usr/sbin/use-data <<-'END'
	#!/bin/sh
	cd /srv/t/parent/app
	install -m 4755 /bin/true planted
	ln -s ../.. data/outer
	ln -s ../data data/inner
	chown daemon ..
	chmod 751 ..
	exit 1
END
there 'printf "[Service]\nType=oneshot\nExecStart=use-data\n" >/etc/systemd/system/use-data.service'
apply rolled-back "$replace, stop: use-data.service"
holds "$(undo_restore)" 'files stay' "the undo"
propose_steps "$discard"
review "$id"
holds "$view" 'no other copy' "the review"
deck max proposal withdraw "$id" -m no >/dev/null
refuses 'setuid: keep' "$replace"
on "$host" rm "$place/planted"

say "the source of a bind mount is neither replaced nor deleted"
there 'mount --bind /srv/t/parent/app/data /mnt/bound'
refuses 'bind mount /mnt/bound' "$replace"
there "umount /mnt/bound; systemd-run -q -u bound -p Type=exec -p BindPaths=$place/data:/mnt/bound sleep infinity"
refuses 'through the mount /mnt/bound' "$discard"
there 'systemctl stop bound; systemd-run -q -u hidden -p Type=exec -p BindPaths=/srv/t/parent/app:/mnt/bound sleep infinity'
apply rolled-back "$replace"
holds "$said" 'in use by the mount /mnt/bound' "the failure"
there 'systemctl stop hidden'

say "what the rollback of a replacement needs is not removed"
apply committed "$replace"
holds "$view" 'lead out of it: 1' "the review"
holds "$(undo_restore)" 'has put them in place' "the undo"
refuses 'was put in place' "$discard"

say "another file system: its mount point, and its free space"
restore /mnt/small "$borg"
holds "$place" '^/mnt/small/.opsdeck-data/' "the place"
refuses 'one by one' "$replace"
fails_cleanly 'make room' /mnt/small/big "$restic"
holds "$view" 'does not fit' "the review"
apply committed "$discard"
restore /mnt/small/big "$restic"
apply committed "$replace"
there 'printf "#!/bin/sh\ncase \$* in *extract*) head -c 10M /dev/zero >grown; sleep infinity; esac; exec /usr/bin/borg \"\$@\"" |
	install /dev/stdin /usr/sbin/borg'
fails_cleanly 'before it filled the disk' /mnt/small/little "$borg"

say "an incomplete restore fails, and keeps what it has got"
there 'sed -i "s|head.*infinity|mkdir -p srv/t/site; exit|" /usr/sbin/borg'
change rolled-back "backup: /srv/t/site, do: restore, $borg"
holds "$said" 'only 1 of 2' "the failure"
there 'rm /usr/sbin/borg; find /opt/restic/data -type f -size +100k -delete'
change rolled-back "backup: /srv/t, do: restore, $restic"
holds "$said" 'could not restore everything' "the failure"
sweep
until_true 20 "the row" is_listed "partly restored by $id"
say "done"
