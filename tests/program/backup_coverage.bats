#!/usr/bin/env bats
# What opsdeck-coverage finds on a host that is made of files. The programs are stand-ins that print what the real ones
# do; tests/lab/test_coverage.sh has those.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	umask 022
	cd -P "$tmp"
	root=$PWD
	mkdir -p bin run proc/self proc/sys/kernel srv/{shop,wiki} lists
	echo web1 >proc/sys/kernel/hostname
	echo '1 1 8:1 / / rw - ext4 /dev/sda1 rw' >proc/self/mountinfo
	echo data | tee srv/shop/file srv/wiki/page >run/docker.pid
	cat "$src"/src/host/coverage/{common,disks,data,databases,snapshots,contents}.pl |
		sed -e "/^my .LIB /s|'.*'|'$root/bin'|" -e "/^my .STATE /s|'.*'|'$root/state'|" -e "/^my .ROOT /s|''|'$root'|" \
			-e 's/^\tselect \(.readable\).*/select \1, undef, undef, undef;/' >functions
	cat functions "$src/src/host/coverage/main.pl" >helper
	printf '%s\n' '#!/bin/sh' 'cat containers' | install /dev/stdin bin/docker
	printf '%s\n' '#!/bin/sh' 'echo 192.0.2.1 2001:db8::1' | install /dev/stdin bin/hostname
	printf '%s\n' '#!/bin/sh' 'case $3 in alias) echo 192.0.2.1 STREAM ;; far) echo 192.0.2.2 STREAM ;; esac' | install /dev/stdin bin/getent
	install /dev/stdin bin/opsdeck-as <<-'END'
		#!/bin/sh
		echo "$*" >>calls
		case $* in
		*' snapshots '* | *'{hostname}'*) cat snapshots ;;
		*' locate') cat locations ;;
		*' ls '*) cat "lists/${11}" ;;
		*) cat archive ;;
		esac
	END
	PATH=$root/bin:$PATH count=0
	binds "$root"/srv/{shop,wiki}
}

helper() { perl helper "$@" 3>&-; }
binds()
{
	printf '{"name":"/app","runs":%s,"brief":false,"image":"%s","project":""}' "${runs-true}" "${image-app:1}" >containers
	printf '\t{"Type":"bind","Source":"%s","Destination":"/data","RW":true}' "$@" >>containers
	helper data >found
}

# snapshot DAYS-AGO HOST PATHS FILE...
snapshot()
{
	printf -v id %064d $((++count))
	printf '{"time":"%s","paths":["%s"],"hostname":"%s","id":"%s"},' "$(date -d "$1 days ago 2 seconds" -Ins | tr , .)" "$3" "$2" "$id" >>snapshots
	perl -e 'printf qq({"name":"x","type":"file","path":"%s","uid":0,"size":%d,"mtime":"2001-09-09T01:46:40Z","ctime":"$ENV{ctime}"}\n),
		$_, (stat)[7] // 5 for @ARGV' "${@:4}" >"lists/$id"
}
copies() { helper "${1-restic}" "${2-root}" /repo - -; }
held() { copies "$@" | awk -v RS= '/held=100/' | sed -n 's,^name=.*/,,p' | sort -u | xargs; }
# records TYPE KEYS: print these keys of the records of this type on standard input.
records() { awk -v RS= "/type=$1/" | grep -E "^($2)=" | sed "s,$root,," | paste -sd ' '; }
shares() { copies | grep -E '^(held|lacking)=' | xargs; }

@test "system mounts and caches are no data, and a name cannot forge a line" {
	binds / /etc /etc/localtime /var/run/docker.sock /var/log/app /srv/app/cache /lib64 /usr /usr/bin/docker /usr/docker/app /library /srv/workout-log /etc/pihole '/srv/a\ntype=job'
	is "$(awk -v RS= '/type=data/' found | sed -n 's/^name=//p' | grep -vF "$root" | xargs)" '/etc/pihole /library /srv/a%0Atype=job /srv/workout-log /usr/docker/app'
	step="data outlasts its container"
	has "$(cat found)" "name=$root/srv/shop"
}

@test "what is left out is reported" {
	binds /etc/localtime /var/run/docker.sock /srv/irc/logs /var/log/app
	is "$(records omission 'name|why|only' <found)" 'name=/srv/irc/logs only=app why=name name=/var/log/app only=app why=name'
	binds /srv/app/cache "$root/srv/shop"
	is "$(records omission 'name|why|only' <found)" 'name=/srv/app/cache why=name'
	runs=false binds /srv/old "$root/srv/shop"
	is "$(records omission 'name|why' <found)" 'name=/srv/old why=stopped'
	mkdir -p home/eve/.local/share/containers/storage/volumes/db/_data
	image=127.0.0.1:5000/backrest:1.9.0 binds "$root/srv/shop"
	is "$(records omission 'name|tool|why' <found)" 'name=container app tool=backrest why=tool name=containers of eve why=rootless'
	mv srv/wiki/page srv/wiki/channel.log
	is "$(helper data | records data 'files|only_logs')" 'files=1 files=0 only_logs=1'
}

@test "each file that a snapshot lacks is counted, however small" {
	truncate -s 40M srv/shop/file
	mkdir srv/shop/{many,logs}
	(cd srv/shop && seq 2000 | sed 's,^,many/,' | xargs truncate -s 50k && touch empty.lock)
	echo secret | tee srv/shop/{master.key,logs/today} >srv/shop/busy.db
	snapshot 0 web1 "$root/srv/shop" "$root"/srv/shop/{file,many/{1..2000}}
	sed -i "s/\"time\":\"[^\"]*/\"time\":\"$(date -d '1 second' -Is)/" snapshots
	is_later() { [ "$(date +%s)" -gt "$(date -d "$(cut -d '"' -f 4 snapshots)" +%s)" ]; }
	wait_for is_later
	echo later | tee srv/shop/new >>srv/shop/busy.db
	# Not every file system knows when a file was born.
	[ "$(stat -c %W srv/shop/new)" != 0 ] || skip "it needs the birth times of files"
	is "$(copies | records copy 'missing|examples|skipped')" 'examples=busy.db examples=master.key missing=2 skipped=logs'
}

@test "an unchanged file of another size is missing" {
	truncate -s 40M srv/shop/file
	echo secret | tee srv/shop/{emptied,cut} >srv/shop/whole
	snapshot 0 web1 "$root/srv" "$root"/srv/{shop/{file,emptied,cut,whole},wiki/page}
	sed -i -e '/emptied\|wiki.page/s/"size":[0-9]*,//' -e '/shop.cut/s/"size":7/"size":3/' "lists/$id"
	is "$(copies | records copy 'missing|examples|held|lacking')" 'examples=cut examples=emptied held=100 lacking=0 missing=2 held=0 lacking=100'

	step="a file that has changed since may have had any size"
	sed -i "s/\"time\":\"[^\"]*/\"time\":\"$(date -d '1 hour ago' -Is)/" snapshots
	rm state/*+searched
	is "$(copies | records copy 'missing|held')" 'held=100 held=100'
}

@test "the tables of a database are found, and looked up in its dumps" {
	mkdir -p srv/shop/{pg_multixact,global,base/16384} srv/wiki/{performance_schema,wiki} dumps
	touch srv/shop/PG_VERSION srv/wiki/ibdata1
	perl -e 'print pack "L a64", 16384, "shop"' >srv/shop/global/1262
	perl -e 'print pack "(L a64 x20 L x20 a4 x20)*", map { ($$_[0], $$_[1], $$_[0], "\0\0p$$_[2]") }
		[20000, "bills", "r"], [20000, "orders", "r"], [20001, "orders_pkey", "i"], [20002, "empty", "r"], [20003, "dropped", "r"]' >srv/shop/base/16384/1259
	truncate -s 3M srv/shop/base/16384/2000{0,1} srv/wiki/wiki/pages.ibd
	touch srv/shop/base/16384/20002
	truncate -s 64k srv/wiki/wiki/{users#P#p0.ibd,FTS_01_INDEX_1.ibd}
	is "$(helper data | records data tables)" 'tables=shop 6291456 bills/orders tables=wiki 3145728 pages users'
	echo "postgresql one 1700 -,orders,foreign 17 opaque $(date +%s) ./shop.sql" >archive
	is "$(helper dumps root "$root/dumps" | records dump 'bytes|holds|opaque|version')" 'bytes=1700 holds=- orders opaque=1 version=17'

	step="the server of a dump"
	echo 15 >srv/shop/PG_VERSION
	is "$(helper data | records data version)" version=15
	for server in localhost 127.0.0.1 web1.example 192.0.2.1 192.0.2.7 -; do
		echo "mysql one 9 - $server complete $(date +%s) ./$server.sql"
	done >archive
	is "$(helper dumps root "$root/dumps" | records dump 'server|opaque')" server=192.0.2.7

	step="many tables"
	(cd srv/wiki/wiki && seq -f t%g.ibd 1498 | xargs touch)
	is "$(helper data | grep ^tables=wiki | awk '{ print NF - 2, $NF }')" '1500 t999'
	touch srv/wiki/wiki/u.ibd
	is "$(helper data | grep ^tables=wiki | awk '{ print $NF }')" +
}

@test "a directory is a database only if it has no other data" {
	mkdir -p srv/shop/pg/{pg_multixact,base/{1,5,16384}} srv/wiki/{mysql,performance_schema,a,b}
	touch srv/shop/pg/PG_VERSION srv/wiki/ibdata1
	rm srv/shop/file
	is "$(helper data | grep -E '^(engine|databases)=' | xargs)" 'databases=1 engine=postgresql databases=2 engine=mysql'
	mkdir srv/shop/pg/global
	perl -e 'print pack "(L a64)*", 1, "template1", 16384, "orders"' >srv/shop/pg/global/1262
	is "$(helper data | sed -n 's/^names=//p' | sort | xargs)" 'a b orders web1'
	# As after the load of `pg_dumpall --clean`.
	mkdir srv/shop/pg/base/{16385,16400}
	perl -e 'print pack "(L a64)*", 16385, "template1", 16400, "postgres"' >>srv/shop/pg/global/1262
	is "$(helper data | sed -n 's/^names=//p; s/^databases=//p' | sort | xargs)" '1 2 a b orders web1'
	echo select >srv/shop/.psql_history
	(cd srv/shop/pg/base/16384 && seq 20000 22500 | xargs touch)
	has "$(helper data)" postgresql
	for other in a/master.key storage/photo uploads/photo z; do
		install -D srv/shop/.psql_history srv/shop/$other
		lacks "$(helper data)" postgresql
		rm srv/shop/$other
	done
}

@test "only the files in this host's newest snapshot count" {
	step="older and foreign snapshots"
	snapshot 2 web1 "$root/srv" "$root"/srv/{shop/file,wiki/page}
	snapshot 1 web1.example "$root/srv" "$root"/srv/{shop/file,wiki2/page}
	snapshot 0 web10 "$root/srv" "$root/srv/wiki/page"
	is "$(held)" shop
	step="a snapshot is searched once, and an error changes nothing"
	rm calls
	is "$(held)" shop
	lacks "$(cat calls)" ' ls '
	rm snapshots
	is "$(held 4>&-)" shop
	is "$(held 4>/dev/null 5>&4)" shop
	has "$(perl helper restic root /repo - - 3>/dev/null 4>&-)" files=1
}

@test "a path that the job has lost no longer counts, but a backup by hand ends no series" {
	for days in 9 5; do snapshot $days web1 "$root/srv/shop\",\"$root/srv/wiki" "$root"/srv/{shop/file,wiki/page}; done
	snapshot 4 web1 "$root/srv/shop" "$root/srv/shop/file"
	is "$(held)" 'shop wiki'
	snapshot 0 web1 "$root/srv/shop" "$root/srv/shop/file"
	is "$(held)" shop
}

@test "restic was given a relative path, or one through a link" {
	ctime=$(date -d "@$(stat -c %.9Z srv/shop/file)" -Ins | tr , .) snapshot 0 web1 "$root/srv" /shop/file
	is "$(held)" shop
	ln -s srv link
	snapshot 0 web1 "$root/link/wiki" "$root/link/wiki/page"
	is "$(held)" 'shop wiki'
}

@test "under a relative path of borg, the same name is not enough" {
	printf '%064d %s web1 daily\0' 1 "$(date +%s)" >snapshots
	printf '%s\0' 'd 0 1.0 1 shop' "- 5 $(stat -c %.6Z srv/shop/file) 1 shop/file" 'd 0 1.0 1 wiki' '- 5 1.0 1 wiki/page' >archive
	is "$(held borg)" shop
}

@test "a copy under another path is named, but is not taken for the data" {
	touch -d @1000000000 srv/shop/file
	elsewhere() { rm -f state/*+searched && copies "$@" | records copy 'elsewhere|name|held'; }
	snapshot 0 web1 /mnt/snap /mnt/snap/{now/file,now/page}
	is "$(elsewhere)" 'elsewhere=/mnt/snap/now name=/srv/shop'
	is "$(elsewhere restic luna)" 'elsewhere=/mnt/snap/now name=/srv/shop'

	step="beside other data"
	snapshot 0 web1 "$root/srv/wiki\",\"/mnt/snap" "$root/srv/wiki/page" /mnt/snap/now/file
	sed -i 's/^.*},{/{/' snapshots
	is "$(elsewhere)" 'elsewhere=/mnt/snap/now name=/srv/shop held=100 name=/srv/wiki'

	step="the same files in the data of another container"
	snapshot 0 web1 "$root/srv" "$root"/srv/wiki/{page,file}
	sed -i 's/^.*},{/{/' snapshots
	lacks "$(elsewhere)" elsewhere

	step="borg, and a file that has been written since"
	printf '%064d %s web1 daily\0' 1 "$(date -d '1 hour ago' +%s)" >snapshots
	printf '%s\0' '- 5 1.0 1000000000 data/file' '- 9 1.0 1 other/page' '- 9 1.0 1 snap/wiki/page' >archive
	is "$(elsewhere borg)" 'elsewhere=/data name=/srv/shop elsewhere=/snap/wiki name=/srv/wiki'

	step="the same files in other data that borg has under a relative path"
	printf '%s\0' '- 5 1.0 1000000000 wiki/file' "- 5 $(stat -c %.6Z srv/wiki/page) 1 wiki/page" >archive
	is "$(elsewhere borg)" 'held=100 name=/srv/wiki'
}

@test "the snapshots of other host names are reported beside this host's own" {
	snapshot 0 web1 "$root/srv/shop" "$root/srv/shop/file"
	is "$(copies | records place 'shared|foreign')" ''
	snapshot 0 3f2a9c1d7b0e /data /data/page
	is "$(copies | records place 'shared|foreign')" shared=1
}

@test "another account is not told where the data is" {
	snapshot 0 web1 / "$root/srv/shop/file"
	is "$(held restic luna)" shop
	step="the arguments of restic"
	lacks "$(cat calls)" srv/wiki
}

@test "disks are found beneath partitions, LVM, RAID, btrfs, ZFS and NFS" {
	mkdir -p sys/{dev/block,class/block,fs/btrfs/x/devices} sys/devices/{sda/sda{1,2},sdb/sdb1,sdc,{dm-0,md0}/slaves}
	touch sys/devices/{sda/sda{1,2},sdb/sdb1}/partition
	ln -sr sys/devices/sda/sda1 sys/dev/block/8:1
	ln -sr sys/devices/dm-0 sys/dev/block/253:0
	ln -sr sys/devices/md0 sys/devices/dm-0/slaves
	ln -sr sys/devices/{sda/sda2,sdb/sdb1} sys/devices/md0/slaves
	for directory in fs/btrfs/x/devices class/block; do ln -sr sys/devices/{sdb/sdb1,sdc} sys/$directory; done
	printf '%s\n' '#!/bin/sh' 'printf "tank\t1T\n\t/dev/sdc\t1T\ncache  -\n\t/dev/sdb1\t1G\n"' | install /dev/stdin bin/zpool
	cat >>proc/self/mountinfo <<-'END'
		2 1 253:0 / /my\040lvm rw shared:1 - xfs /dev/mapper/vg-data rw
		3 1 0:40 /@data /btrfs rw - btrfs /dev/sdc rw
		4 1 0:41 / /tank rw - zfs tank/data rw
		5 1 0:42 / /nfs rw - nfs4 nas:/export rw
		6 1 0:43 / /pool rw - fuse.mergerfs a:b rw
	END
	echo 'print join ",", map { join " ", disks_of_repository($_) } @ARGV' >>functions
	is "$(perl functions /tanker '/my lvm/a' /btrfs /tank/a /nfs/a sftp:me@localhost:/tank ssh://far/tank b2:x:y)" \
		'sda,sda sdb,sdb sdc,sdc,server nas,sdc,,'
	is "$(perl functions /pool/a rest:http://localhost:8000/x s3:127.0.0.1:9000/b sftp:web1:/tank unknown rest:https://far/x)" \
		'unknown,unknown,unknown,sdc,unknown,'
	is "$(perl functions sftp:alias:/tank 'ssh://[2001:db8::1]/tank' sftp:192.0.2.1:/tank)" 'sdc,sdc,sdc'
	step="a home that can be anywhere, and a port that can lead into a container"
	is "$(perl functions borg@web1:repo ssh://web1/./repo ssh://web1:2222/tank ssh://web1:22/tank)" 'unknown,unknown,unknown,sdc'
}

@test "a repository behind an alias has the disks of its real place" {
	disks() { helper "$1" root "$2" - - | records place disks; }
	: >snapshots
	echo 'sftp:[alias]:/backup' >locations
	is "$(disks borg ssh://far/backup)" 'disks=device 8:1'
	echo /backup >locations
	is "$(disks restic rclone:cloud:backup)" 'disks=device 8:1'
	: >locations
	is "$(disks restic rclone:cloud:backup)" ''
	rm locations
	is "$(disks restic sftp:far:/backup)" disks=unknown
	is "$(disks restic rest:https://far/backup)" ''
}

@test "a sample shows how much is excluded" {
	truncate -s 4M srv/shop/file
	(cd srv/shop && seq 3000 | xargs touch)
	snapshot 0 web1 "$root/srv/shop" "$root/srv/shop/file"
	[[ $(shares) == held=[123]?' lacking='[678]? ]]
}

@test "a busy file is lacking only if it is known to be older than the snapshot" {
	truncate -s 1M srv/shop/db
	snapshot 2 web1 "$root/srv/shop" "$root/srv/shop/file"
	is "$(shares)" 'held=0 lacking=0'
	sed -i 's/^since=.*/since=1/' state/*shop
	snapshot 1 web1 "$root/srv/shop" "$root/srv/shop/file"
	is "$(shares)" 'held=0 lacking=100'
}

@test "a file that is replaced all the time is missing from the second snapshot on, also outside the sample" {
	sed -i '/^my .SAMPLE_SIZE/s/400/1/' helper
	truncate -s 9G srv/shop/file
	echo 1 >srv/shop/dump.rdb
	snapshot 2 web1 "$root/srv/shop" "$root/srv/shop/file"
	lacks "$(copies)" missing
	sed -i "s/^at=.*/at=$(date -d '36 hours ago' +%s)/" state/*+lacked
	echo 2 >srv/shop/new
	snapshot 1 web1 "$root/srv/shop" "$root/srv/shop/file"
	is "$(copies | records copy 'missing|examples')" 'examples=dump.rdb missing=1'
}

@test "in a guessed place of restic, the same name is not enough" {
	snapshot 0 web1 "$root/srv/shop" /file
	is "$(held)" ''
}

@test "borg's hard links count, and borgmatic's dumps are noticed" {
	printf '%064d %s web1 daily\0' 1 "$(date -d '2 seconds' +%s)" >snapshots
	printf '%s\0' "h 0 1.0 1 ${root#/}/srv/shop/file" '- 9 1.0 1 root/.borgmatic/postgresql_databases/localhost/all' >archive
	is "$(held borg)" shop
	has "$(copies borg)" piped=
	step="a plain file without content"
	rm state/*+searched
	sed -i 's/^h/-/' archive
	is "$(held borg)" ''
}

@test "a snapshot has a dump only if it has a file of its series" {
	mkdir dumps
	printf "postgresql one 0 ? - complete $(date +%s) ./%s-2026-12-25.sql\n" shop wiki >archive
	helper dumps root "$root/dumps"
	snapshot 0 web1 "$root/dumps" "$root"/dumps/{README,shop-2026-12-24.sql}
	is "$(copies | grep -E '^(series|piped)=')" 'series=1000000000 shop-*.sql'
	snapshot 0 web1 /all.sql /all.sql
	has "$(copies)" piped=
}

@test "a huge or damaged snapshot does not hide the others" {
	printf '{"time":"","tags":["%01200000d"]},' 0 >snapshots
	snapshot 1 web1 "$root/srv/shop" "$root/srv/shop/file"
	snapshot 0 web1 "$root/srv/wiki"
	rm "lists/$id"
	is "$(held)" shop
	has "$(copies)" unread=1
	is "$(grep -c ' ls .*01 ' calls)" 1
}

@test "a link that others can make is not followed" {
	mkdir -m 777 srv/open
	mkdir srv/open/own
	ln -s "$root/srv" srv/open/own/link
	ln -s ../wiki srv/shop/link
	ln -s wiki srv/link
	mkdir -p var/cache/app
	ln -s "$root/srv/wiki" var/cache/app/link
	ln -s ../var/cache/app srv/alias
	binds "$root"/srv/{shop,shop/link,open/own/link/wiki,link,alias/link} "$root/var/cache/app"
	step="links of other accounts and of containers"
	is "$(awk -v RS= '/files=/' found | sed -n 's,^name=.*/srv/,,p' | sort | xargs)" 'link shop wiki'
}

@test "a piece that hangs does not take the others with it" {
	echo '$deadline = time + 3; print %{ unless_stuck(sub { POSIX::pause() }) };
		$deadline += 600; print %{ unless_stuck(sub { +{ files => 1 } }) }' >>functions
	is "$(perl functions)" files1
}

@test "a host reports the name of its system" {
	lacks "$(helper data)" system=
	mkdir -p usr/lib
	printf '%s\n' 'PRETTY_NAME="Other"' 'NAME="Debian GNU/Linux"' 'VERSION_ID="13"' >usr/lib/os-release
	is "$(helper data | grep ^system=)" "system=Debian 13"
}

@test "a guest reports its MAC addresses, and whether data is on a virtual disk" {
	mkdir -p sys/class/net/{eth0,veth1} sys/class/block/sda/device sys/dev/block
	echo bc:24:11:9f:e7:ff >sys/class/net/eth0/address
	echo 02:42:00:00:00:01 >sys/class/net/veth1/address
	ln -s ../../class/block/sda sys/dev/block/8:1
	lacks "$(helper data)" virtual=
	echo 'QEMU HARDDISK' >sys/class/block/sda/device/model
	echo "2 1 0:50 / $root/srv/wiki rw - nfs4 nas:/wiki rw" >>proc/self/mountinfo
	is "$(helper data | grep -E '^(mounts|virtual|macs)=' | xargs)" "mounts=/ virtual=1 mounts=$root/srv/wiki macs=bc:24:11:9f:e7:ff"
}

@test "a container reports a .pxarexclude above its data, or deep within" {
	mkdir -p proc/1 srv/shop/cache/deep
	printf '%s\n' '#!/bin/sh' 'echo none' | install /dev/stdin bin/systemd-detect-virt
	lacks "$(helper data)" searched
	printf 'container=lxc\0' >proc/1/environ
	touch srv/.pxarexclude srv/wiki/.pxarexclude
	is "$(helper data | records data 'excludes|searched')" 'searched=1 searched=1'
	echo '*' >srv/shop/cache/deep/.pxarexclude
	is "$(helper data | records data 'excludes|name')" 'excludes=/srv/shop/cache/deep/.pxarexclude name=/srv/shop name=/srv/wiki'
	echo /wiki >srv/.pxarexclude
	is "$(helper data | records data excludes)" 'excludes=/srv/.pxarexclude excludes=/srv/.pxarexclude'
}
