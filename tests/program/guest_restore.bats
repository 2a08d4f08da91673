#!/usr/bin/env bats
# The safeguards of restoring and drilling Proxmox guests. tests/lab/test_proxmox_restore.sh runs whole restores and drills.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	mkdir -p bin state run/lock etc/pve/{priv/opsdeck-copies,ha,nodes/{a,b}/{lxc,qemu-server}}
	ln -s nodes/a/lxc nodes/a/qemu-server etc/pve/
	echo '{"nodename": "a"}' >etc/pve/.members
	cat "$src"/src/host/{images/common,drill/common,guests/{records,backups,jobs,copies,drill_files,drill_services,drill},drill/schedule}.pl >functions
	sed '/^my %ACTIONS/,$d' "$src/src/host/guests/restore.pl" >>functions
	sed -Ei "s#/(etc/pve|run/lock|run/vzdump)#$PWD&#g; s#'/var/lib/opsdeck-drill'#'$PWD/state'#" functions
	PATH=$PWD/bin:$PATH
	stand_in pct 'echo "$*" >>calls; case $1 in status) cat status ;; destroy) rm etc/pve/lxc/$2.conf ;; restore) . ./restore ;; esac'
	stand_in pvesm 'case $1 in list) cat volumes ;; extractconfig) cat backup ;; *) echo "local dir active 9 0 99999999 1%" ;; esac'
	stand_in pvesh 'cat answer'
	stand_in systemctl :
	echo 'status: stopped' >status
	touch calls volumes
	copy=etc/pve/lxc/999.conf
	printf '%s\n' 'owner drill' 'node a' 'type lxc' 'purpose drill' 'original 101' 'token secret' >etc/pve/priv/opsdeck-copies/999
	printf '%s\n' 'hostname: shop' 'rootfs: tank:101/vm-101-disk-0.raw,size=1G' 'unprivileged: 1' | tee backup >etc/pve/lxc/101.conf
}

call() { { cat functions && printf '%s\n' 'my ($record) = copy_records();' "$1"; } >program && perl program 3>&-; }
stand_in() { printf '%s\n' '#!/bin/sh' "$2" | install /dev/stdin "bin/$1"; }
record_has() { echo "$1" >>etc/pve/priv/opsdeck-copies/999; }

@test "only the guest with the record's token is destroyed" {
	echo '#opsdeck secret' >"$copy"
	is "$(call 'print remove_copies("another job")')$(<calls)" ''
	is "$(call 'print remove_copies("drill")')" ''
	has "$(<calls)" 'destroy 999'
	is "$(ls etc/pve/priv/opsdeck-copies)" ''
}

@test "a guest that has taken the number stays" {
	local text record
	record=$(<etc/pve/priv/opsdeck-copies/999)
	for text in 'hostname: theirs' '#opsdeck guessed' $'lock: create\nmeta: uid=theirs' $'memory: 1\n[old]\n#opsdeck secret'; do
		printf '%s\n' "$record" 'stub uid=ours' >etc/pve/priv/opsdeck-copies/999
		echo "$text" >"$copy"
		is "$(call 'print remove_copies("drill")') $(<calls) $(cat "$copy")" "999  $text"
	done
}

@test "a restore that Proxmox refuses does not claim the other guest's stub" {
	printf '%s\n' 'lock: create' 'meta: uid=theirs' >"$copy"
	echo 'echo "CT 999 already exists" >&2; exit 255' >restore
	is "$(call 'print restore_backup($record, { type => "lxc", volid => "v" }, sub { }), remove_copies("drill")' 2>/dev/null)" refused999
	lacks "$(<calls)" destroy
}

@test "a restore that was cut off is removed with its disks, and never starts at boot" {
	cat >restore <<<'printf "lock: create\nmeta: uid=ours\n" >etc/pve/lxc/999.conf; echo recovering; echo "tank:999/vm-999-disk-0.raw raw rootdir 1 999" >volumes; exit 1'
	is "$(call 'print restore_backup($record, { type => "lxc", volid => "v" }, sub { }, { key => "rootfs", target => "tank", bytes => 2**29, options => [] })')" failed
	has "$(<calls)" '--onboot 0 --protection 0 --description opsdeck secret --unique 1 --tags opsdeck-drill --rootfs tank:0.5'
	stand_in pct '[ $1 = status ] && cat status || mv etc/pve/lxc/999.conf destroyed'
	call 'remove_copies("drill")'
	is "$(<destroyed)" $'#opsdeck secret\nmeta: uid=ours\nunused0: tank:999/vm-999-disk-0.raw'
}

@test "disks that had the number before are not taken for the copy's" {
	echo 'tank:999/vm-999-disk-0.raw raw rootdir 1 999' >volumes
	cat >restore <<<'printf "lock: create\nmeta: uid=ours\n" >etc/pve/lxc/999.conf; echo recovering; exit 1'
	call 'restore_backup($record, { type => "lxc", volid => "v" }, sub { }, { key => "rootfs", target => "tank", bytes => 1, options => [] })'
	stand_in pct '[ $1 = status ] && cat status || mv etc/pve/lxc/999.conf destroyed'
	call 'remove_copies("drill")'
	lacks "$(<destroyed)" tank
}

@test "a copy that somebody has started is not destroyed" {
	record_has 'purpose copy'
	echo '#opsdeck secret' >"$copy"
	echo 'status: running' >status
	has "$(call 'eval { remove_copies("drill") }; print $@')" 'has been started'
	is "$(<calls)" 'status 999'
}

@test "a copy has nothing of the node or of the original" {
	record_has 'purpose copy'
	printf '%s\n' '#opsdeck secret' 'dev0: /dev/dri' 'features: mount=nfs,nesting=1' 'hookscript: local:snippets/a' 'lxc.hook.pre-start: /bin/a' \
		'lxc.mount.entry = / host none bind' 'memory: 256' 'mp0: /srv,mp=/srv' 'mp1: tank:101/vm-101-disk-1.raw,mp=/vm-999-a' 'net0: name=eth0,link_down=0' \
		'onboot: 1' 'rootfs: tank:999/vm-999-disk-0.raw' 'hostpci0: 01:00' 'args: -a' 'serial0: /dev/ttyS0' 'scsi1: /dev/sda' '[pve:pending]' 'dev1: /dev/sda' >"$copy"
	call 'isolate($record)'
	is "$(sed '/^#/d' "$copy" | xargs)" 'features: nesting=1 memory: 256 net0: name=eth0,link_down=1 rootfs: tank:999/vm-999-disk-0.raw onboot: 0'
}

@test "a drill's copy has no interface" {
	printf '%s\n' '#opsdeck secret' 'net0: name=eth0' 'net3: name=eth1' >"$copy"
	call 'isolate($record)'
	is "$(<calls)" 'set 999 --delete net0,net3'
}

@test "the number of a copy is in no job, pool or HA resource" {
	echo 'next-id: enforce=1,lower=200,unique=1,upper=206' >etc/pve/datacenter.cfg
	mkdir etc/pve/virtual-guest
	echo 199-200 >etc/pve/virtual-guest/used-guest-ids
	echo '"201": {}' >etc/pve/.vmlist
	echo 'vmid 101,202' >etc/pve/jobs.cfg
	echo 'pool:p::204::' >etc/pve/user.cfg
	echo 'ct: 205' >etc/pve/ha/resources.cfg
	is "$(call 'print uniq map { free_number() } 1 .. 50')" 203
}

@test "no job for all guests takes a drill's copy, and the jobs are afterwards as they were" {
	rm etc/pve/priv/opsdeck-copies/999
	printf '%b\n' '# by hand' 'vzdump: a\n\tschedule 2:00\n\tall 1\n\tenabled 1\n\tmode stop\n' 'vzdump: b\n  exclude 100,102\n  all 1\n' \
		'vzdump: c\n\tall 0\n\tvmid 101\n' 'vzdump: d\n\tall\n\texclude-path /srv/1' | tee before >etc/pve/jobs.cfg
	local one two
	one=$(call 'print plan_copy("drill", "drill", { type => "lxc", number => 101 })->{number}')
	two=$(call 'print plan_copy("job", "disks", { type => "lxc", number => 101 })->{number}')
	is "$(grep -Eo 'vzdump.*|exclude .*' etc/pve/jobs.cfg | xargs)" \
		"vzdump: a exclude $one,$two vzdump: b exclude 100,102,$one,$two vzdump: c vzdump: d exclude $one,$two"
	call 'remove_copies("drill")'
	lacks "$(<etc/pve/jobs.cfg)" "$one"
	has "$(<etc/pve/jobs.cfg)" "# opsdeck: guest $two is temporary"
	call 'remove_copies("job")'
	cmp before etc/pve/jobs.cfg
	call 'plan_copy("job", "lost", { type => "lxc", number => 102 }); remove_copies("job")'
	cmp before etc/pve/jobs.cfg
}

@test "a job that is made or edited during a drill excludes the copy too" {
	printf 'vzdump: a\n\tall 1\n' >etc/pve/jobs.cfg
	call 'my $drill = { purpose => "drill", number => 999 };
		alarm 60;
		exclude_from_jobs($drill);
		keep_excluded($drill);
		edit_jobs(sub { "vzdump: a\n\texclude 999,100\n\nvzdump: b\n\tall 1\n" });
		select undef, undef, undef, 0.1 until read_file(jobs_path()) =~ /temporary/'
	is "$(xargs <etc/pve/jobs.cfg)" '# opsdeck: guest 999 is temporary vzdump: a exclude 999,100 vzdump: b all 1 exclude 999'
}

@test "a job that is saved again just after its exclusion excludes the copy again" {
	printf 'vzdump: a\n\tall 1\n' >etc/pve/jobs.cfg
	call 'my ($edit, $text, $count) = (\&edit_jobs, read_file(jobs_path()));
		no warnings "redefine";
		*edit_jobs = sub { $edit->(@_); $count++ ? mkdir "again" : replace_file(jobs_path(), $text) };
		alarm 60;
		keep_excluded({ purpose => "drill", number => 999 });
		pause(0.1) until -e "again"'
	has "$(<etc/pve/jobs.cfg)" 'exclude 999'
}

@test "a copy is excluded from just the jobs that Proxmox reads as jobs for all guests" {
	local before during places
	while IFS='|' read -r before during places; do
		printf '%b' "vzdump: a\n$before" | tee before >etc/pve/jobs.cfg
		is "$(call 'print jobs_for_all(); exclude_from_jobs({ purpose => "copy", number => 999 })')" "$places"
		is "$(<etc/pve/jobs.cfg)" "$(printf '%b' "vzdump: a\n${during:-$before}")"
		call 'end_exclusion($record)'
		cmp before etc/pve/jobs.cfg
	done <<-'END'
		\tall 1|\tall 1\n\texclude 999|a:all
		\tall 1\r\n|\tall 1\r\n\texclude 999|a:all
		\tcomment x\n\tschedule 2:00\n\tall 1\n\tmode stop\n|\tcomment x\n\tschedule 2:00\n\tall 1\n\texclude 999\n\tmode stop|a:all
		  all 1\n#\texclude 100\n  enabled 0\n|  all 1\n#\texclude 100\n  enabled 0\n\texclude 999|a:enabled
		\texclude 100; 9990,\n|\texclude 100; 9990,999,|a:exclude
		\tall 1\n\n\texclude 100\n|\tall 1\n\texclude 999\n\n\texclude 100|a:all
		\tall yes\n\tvmid 101\n||
		\tpool p\n\nrealm-sync: b\n\tall 1\n||
	END
}

@test "a copy leaves a list of exclusions that somebody has edited" {
	printf '# opsdeck: guest 999 is temporary\r\n' >etc/pve/jobs.cfg
	printf '\texclude %s\n' 999,100 '100 999' '999;100' 100,999,101 ' 999,' $'999\r' 1999,9990 >>etc/pve/jobs.cfg
	call 'end_exclusion($record)'
	is "$(xargs <etc/pve/jobs.cfg)" 'exclude 100 exclude 100 exclude 100 exclude 100,101 exclude 1999,9990'
}

@test "the jobs are read only under Proxmox's lock, and not written if they cannot be read" {
	printf 'vzdump: a\n\tall 1\n' | tee before >etc/pve/jobs.cfg
	call 'no warnings; *read_file = sub { -d "etc/pve/priv/lock/file-jobs_cfg" ? "" : die "read without the lock\n" }; exclude_from_jobs($record)'
	is "$(<etc/pve/jobs.cfg)" "$(<before)"
	is "$(ls etc/pve/priv/lock)" ''
}

@test "an edit of the jobs that was killed leaves nothing after the next" {
	printf 'vzdump: a\n\tall 1\n\texclude 999\n' >etc/pve/jobs.cfg
	call 'no warnings; my $write = \&write_file; *write_file = sub { $write->(@_); kill "KILL", $$ }; end_exclusion($record)' || true
	# The cluster file system frees the lock after two minutes.
	rmdir etc/pve/priv/lock/file-jobs_cfg
	call 'end_exclusion($record)'
	is "$(cat etc/pve/jobs.cfg*)" $'vzdump: a\n\tall 1'
}

@test "a switch of disks keeps the old ones, and takes only the guest's own" {
	printf '%s\n' 'unused0: tank:101/vm-101-disk-1.raw' '' '[before]' 'memory: 1' >>etc/pve/lxc/101.conf
	echo 'tank:101/vm-101-disk-1.raw raw rootdir 2147483648 101' >volumes
	has "$(call 'eval { switch_disks(101, "rootfs=tank:102/vm-102-disk-0.raw") }; print $@')" 'no spare disk'
	echo 'status: running' >status
	has "$(call 'eval { switch_disks(101, "rootfs=tank:101/vm-101-disk-1.raw") }; print $@')" 'is running'
	echo 'status: stopped' >status
	call 'switch_disks(101, "rootfs=tank:101/vm-101-disk-1.raw")'
	is "$(sed 1,2d etc/pve/lxc/101.conf | xargs)" 'rootfs: tank:101/vm-101-disk-1.raw,size=2G unused0: tank:101/vm-101-disk-0.raw [before] memory: 1'
}

@test "a switch goes back to a volume with the number of another guest" {
	printf '%s\n' 'mp0: tank:101/vm-101-disk-1.raw,mp=/data' 'unused0: tank:100/vm-100-disk-1.raw' >>etc/pve/lxc/101.conf
	echo 'tank:100/vm-100-disk-1.raw raw rootdir 1024 100' >volumes
	call 'switch_disks(101, "mp0=tank:100/vm-100-disk-1.raw")'
	has "$(<etc/pve/lxc/101.conf)" 'mp0: tank:100/vm-100-disk-1.raw,mp=/data,size=1K'
}

@test "a backup that has changed since the review is not restored" {
	has "$(call 'eval { reviewed_backup(101, "local:backup/vzdump-lxc-101", "0") }; print $@')" 'no longer the one'
}

@test "a privileged container is not drilled unattended" {
	local text
	echo '[{"ctime": 1, "volid": "local:backup/vzdump-lxc-101"}]' >answer
	echo 'pid: 999999999' >status
	for text in 'unprivileged: 0' 'lxc.idmap: u 0 0 65536'; do
		{ cat etc/pve/lxc/101.conf && echo "$text"; } >backup
		call 'drill_guest(101, 0)'
		is "$(tail -n 1 state/current)" '{"type":"obstacle","why":"privileged"}'
	done
	call 'allow_privileged(101); drill_guest(101, 0)'
	has "$(tail -n 1 state/current)" '"why":"size"'
	call 'drill_guest(101, 0)'
	has "$(tail -n 1 state/current)" privileged
	lacks "$(<calls)" restore
}

@test "a cancelled drill is neither wanted nor allowed" {
	call 'allow_privileged(101); request(101); request(102); cancel(101)'
	is "$(echo state/*10?)" state/wanted102
}

@test "a drill waits while a job for all guests is due" {
	waits() { echo "[{$1, \"next-run\": $(($(date +%s) + $2))}]" >answer && call 'print 0 + must_guest_wait({ directory => 101 }, 20, 60)'; }
	is "$(waits '"all": 1' 3000) $(waits '"all": 1' 9000) $(waits '"vmid": "101"' 60) $(waits '"all": 1, "node": "b"' 60)" '1 0 0 0'
	is "$(waits '"exclude": "100"' 60)" 1
	step='a job in vzdump.cron has no next run'
	old_waits() { echo "[{\"all\": 1, \"schedule\": \"$(LC_ALL=C date -d "$1" "+$2")\"}]" | tr '[:upper:]' '[:lower:]' >answer && call 'print 0 + must_guest_wait({ directory => 101 }, 20, 60)'; }
	is "$(old_waits '50 min' %R) $(old_waits '50 min' '%a %R') $(old_waits '3 hours' %R) $(old_waits '24 hours 50 min' '%a %R')" '1 1 0 0'
}

@test "a file counts as missing only if it is older than the backup, and nowhere in it" {
	mkdir -p live/{a,renamed,tmp,films} copy/{a,old}
	echo 1 | tee live/a/{kept,lost,cut} live/renamed/moved live/tmp/x live/films/x >/dev/null
	cp -p live/a/kept copy/a/
	cp -p live/renamed/moved copy/old/
	cp -p live/a/kept live/renamed/
	touch copy/a/cut
	is "$(call 'print join " ", compare_disk("live", "copy", "/", time + 9, "/films")' 2>log)" '5 3'
	is "$(cut -d ' ' -f 4 log | xargs)" '/a/cut /a/lost /renamed/kept'
	is "$(call 'print join " ", compare_disk("live", "copy", "/", time - 999)')" '0 0'
}

@test "the checks overlook a temporary guest, but no other with its number" {
	echo '#opsdeck secret' >"$copy"
	is "$(call 'print temporary_guests()')" 999
	touch -d '2 days ago' etc/pve/priv/opsdeck-copies/999
	is "$(call 'print temporary_guests()')" ''
	record_has 'purpose disks'
	echo 'hostname: theirs' >"$copy"
	is "$(call 'print temporary_guests()')" ''
}
