# shellcheck shell=bash disable=SC2034
# What the tests of the step type backup share: an enrolled host with real repositories. Sourced in place of common.sh.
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
all_hosts=(bastion "$host") checks=(restic borg saved-data ${more_check:+"$more_check"})
engine=podman
[ "$host" != docker1 ] || engine=docker
odd='/srv/t/a [b]* \ü 5%'
own=file:///home/eve/borg

host_keys()
{
	[ "$1" = bastion ] || echo "tags: [restic, borg${more_check:+, $more_check}], params: {restic_repos: [{name: /opt/restic, password_file: /etc/word}],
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
		mkdir /mnt/open
		mount -t tmpfs -o size=8m,mode=777 open /mnt/open
		cp -a "$1/in" /mnt/open/album
		echo old >/mnt/open/note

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
		restic backup /srv/t /srv/part/saved /home/eve/closed /mnt/small /mnt/open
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
		cat >/tmp/forge.py <<-'PYTHON'
			import io, sys, tarfile
			with tarfile.open(fileobj=sys.stdout.buffer, mode="w|") as tar:
			    def add(name, kind, target="", text=b""):
			        entry = tarfile.TarInfo("srv/forged" + name)
			        entry.type, entry.linkname, entry.size = kind, target, len(text)
			        tar.addfile(entry, io.BytesIO(text))
			    add("", tarfile.DIRTYPE)
			    if sys.argv[1] == "symlink":
			        add("/link", tarfile.SYMTYPE, "/etc")
			        add("/link/fifo", tarfile.REGTYPE, text=b"link")
			    else:
			        add("/hard", tarfile.LNKTYPE, "../../../etc/fifo")
			        add("/hard", tarfile.REGTYPE, text=b"hard")
		PYTHON
		# These are two archives, because the hard link can make borg give up before it has written anything.
		for kind in symlink hardlink; do python3 /tmp/forge.py $kind | borg import-tar ::$kind -; done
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
# $strict is a replacement that does not even accept the risk that all restored data has.
restore()
{
	local data
	change committed "backup: '$1', do: restore, $2"
	place=$(grep -o 'restored as /[^ ]*' <<<"$said" | cut -d ' ' -f 3)
	data=$(basename "$place" .1)
	strict="backup: '$1', do: replace, data: $data"
	replace="$strict, accept: origin" discard="backup: '$1', do: discard, data: $data"
}
# permitted STATE: approve the proposal $id with a permit.
permitted()
{
	review "$id"
	said=$(approve_reviewed "$id" "$host as myself" 2>&1) || true
	same "$(proposal_state "$id")" "$1" "$id ($said)"
}
apply() { propose_steps "$2" && permitted "$1"; } # STATE STEP
has_risk() # PATTERN: the replacement needs `accept: rights`, and its review then names this risk.
{
	refuses 'accept: .origin, rights' "$replace"
	propose_steps "$strict, accept: [origin, rights, setuid]"
	review "$id"
	holds "$view" "RISK: .*$1" "the review"
	deck max proposal withdraw "$id" -m no >/dev/null
}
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

# replace_by_keys KEY TEXT: choose this entry in the menu of the row with this text.
replace_by_keys()
{
	until_true 20 "the row" is_listed "$place"
	screen_open "cockpit-$1" max
	screen_wait "$host"
	keys 4 /
	type_text "$2"
	keys Enter p
	screen_wait 'discard +the saved data of'
	keys "$1"
	screen_approve "$host as myself" 'It was deleted.'
	screen_wait 'committed as' 60
	screen_close
}

estate_make
keep_logins
give_max_his_key
deck max host enrol "$host" --yes >"$tmp/enrol" 2>&1 || fail "enrol: $(cat "$tmp/enrol")"
holds "$(ops_git show "main:boundary/$host")" '^may backup restore ' "the boundary"
restic="repository: /opt/restic, snapshot: '$(there 'ls /opt/restic/snapshots' | cut -c 1-8)'"
borg="repository: /opt/borg, snapshot: '$(archive 'all*')'"
eve="repository: '$own', snapshot: '$(there 'runuser -u eve -- borg list --format "{id}" /home/eve/borg')'"
