#!/usr/bin/env bash
# With real restic, borg and databases, and only answers at the enrolment: bad backups reach the channel, and good ones stay quiet.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

all_hosts=(bastion web1)
checks=(restic borg dumps backup-presence backup-test)
packages='borgbackup postgresql mariadb-server sqlite3 zstd'
sent=/var/lib/opsdeck/sent tests=/var/lib/opsdeck-backup-test
second=$tests/0/restic-$(printf /srv/second | sha256sum | cut -c 1-12)

clean_up() { on bastion cat $sent; }
was_sent() { on bastion grep -Eqs -- "$1" $sent; }
dumps_are_read() { sweep && ! grep -q 'not read to its end yet' <<<"$(deck max get backups)"; }
wait_for_tests() { on web1 find $tests -name lock -exec flock {} true ';'; }

# next_day [STATE-DIRECTORY]: let the server start the next day's tests. A later sweep fetches their results.
next_day()
{
	wait_for_tests
	on web1 find "${1:-$tests}" -name started -delete
	deck max check run web1 backup-test >/dev/null || true
	wait_for_tests
}

# largest_file REPOSITORY
largest_file() { on web1 find "$1/data" -type f -printf '%s %p\n' | sort -n | sed -n '$s/^[0-9]* //p'; }
# shellcheck disable=SC2016 # for Perl
flip_byte() { on web1 perl -e 'open F, "+<", shift or die; seek F, 1e5, 0; read F, $b, 1; seek F, 1e5, 0; print F ~$b' "$1"; }

# How far the rotation of the large repository has come.
position() { on web1 sed -n 's/^position: //p' "$second/result"; }

all_are_ok()
{
	local check
	next_day
	until_true 120 "the verdicts" dumps_are_read
	for check in restic borg dumps backup-test; do holds "$(finding web1 $check)" '^ok' "$1"; done
}

# Run the standard input on web1, where these functions make backups.
# shellcheck disable=SC2016 # for the shell of the host
backup_jobs()
{
	{
		cat <<-'END'
			umask 022
			cd /
			export RESTIC_REPOSITORY=/srv/restic RESTIC_PASSWORD=word BORG_REPO=/srv/borg BORG_PASSPHRASE=word
			ago() { date -u -d "$1 days ago 10 minutes ago" "+$2"; }
			snapshot() { restic -q backup "$2" --time "$(ago "$1" '%F %T')"; }
			archive() { borg create --timestamp "$(ago "$1" %FT%T)" "::${2##*/}-$(ago "$1" %FT%T)" "$2"; }
			postgres() { runuser -u postgres -- "$@"; }
			first_half() { cat >/tmp/whole; split -n 1/2 /tmp/whole; }
			save() { cat >"$(ago "$1" "$2")"; touch -d "$(ago "$1" '%F %T')" "$(ago "$1" "$2")"; }
		END
		cat
	} | on web1 sh -ec 'eval "$(cat)"'
}

lab_up
install_build
on bastion rm /usr/bin/restic
serve_package "$packages" web1
on web1 sh -ec "apt-get update; DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-unsafe-io \
	--no-install-recommends install $packages; systemctl start postgresql mariadb" >"$tmp/apt" 2>&1 ||
	skip "cannot install the programs: $(tail -n 3 "$tmp/apt")"
backup_jobs <<-'END'
	for name in daily weekly photos; do mkdir -p /srv/$name; seq 100000 >/srv/$name/file; done
	echo word | tee /root/pw >/root/pw2
	restic -q init
	borg init -e repokey 2>/dev/null
	for days in 19 12 5; do snapshot $days /srv/weekly; archive $days /srv/weekly; done
	for days in 3 2 1; do snapshot $days /srv/daily; archive $days /srv/daily; done
	snapshot 1 /srv/photos
	cp -a /srv/restic /srv/second
	# Only an older snapshot has this file, which is too large to be read in one day.
	head -c 40M /dev/urandom >/srv/large
	RESTIC_REPOSITORY=/srv/second RESTIC_PACK_SIZE=4 snapshot 1 /srv/large
	RESTIC_REPOSITORY=/srv/second snapshot 0 /srv/photos
	rm /srv/large

	postgres psql -qc 'CREATE TABLE t AS SELECT md5(n::text) FROM generate_series(1, 20000) n'
	mariadb -e 'CREATE DATABASE wiki; CREATE TABLE wiki.t SELECT * FROM wiki.seq_1_to_20000'
	sqlite3 /root/notes 'CREATE TABLE t AS SELECT * FROM generate_series(1, 20000)'
	install -d -o postgres -m 700 /srv/backup/pg
	for days in 2 1; do
		postgres pg_dump | gzip | save $days /srv/backup/pg/shop-%F.sql.gz
		postgres pg_dump -Fc | save $days /srv/backup/pg/custom-%F.dump
		postgres pg_dumpall | save $days /srv/backup/pg/all-%F.sql
		mariadb-dump wiki | zstd | save $days /srv/backup/wiki-%F.sql.zst
		sqlite3 /root/notes .dump | save $days /srv/backup/notes-%F.sql
		tar -cz srv/daily | save $days /srv/backup/files-%F.tar.gz
	done
END

give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host web1'
as max opsdeck init ops --from-ssh-config >/dev/null
as max tee notify.yml >/dev/null <<<'{confirm_after: 5s, group_wait: 1s, group_every: 5s}'
as max sh -c 'git add notify.yml && git commit -qm "Report sooner"'
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
on bastion tee -a /etc/opsdeck/serve.yml >/dev/null <<<"channels: {phone: {type: program, run: [/usr/bin/tee, -a, $sent]}}"
on bastion systemctl restart opsdeck
until_true 60 "the server" server_answers
keep_logins

say "dump directories are suggested with their owners"
on bastion sh -c 'echo "item dump_dirs /srv/forged" >>/usr/local/share/opsdeck/checks/dumps/detect.sh' # as a hostile host
refused 2 "an enrolment without a terminal" deck max host enrol --all </dev/null
lacks "$said" forged "what is declared by the plan"
refused 0 "the first enrolment" deck max host enrol --all --yes
enrol_start web1
name_repository /srv/borg '' /root/pw '' ''
name_repository ''
answer_last 'Gigabytes a day' ''
answer_last 'test these backups' yes
answer_last 'test these backups' yes
answer_last '^  Directory' ''
name_repository /srv/restic '' /root/pw '' ''
name_repository /srv/second '' /root/pw2 '' ''
name_repository ''
answer_last 'Gigabytes a day' ''
answer_last 'Gigabytes a day' 0.04
answer 'to make the changes' yes
enrol_end
lacks "$(as max cat fleet.yml)" forged "what is declared"
holds "$(as max cat fleet.yml | tr -s '\n ' ' ')" 'name: /srv/backup/pg,? user: postgres' "the account"
all_are_ok "daily and weekly series"
holds "$(finding web1 dumps)" '6 series, 6 checked to the end' "the dumps"

say "pruned repositories and running jobs stay quiet"
backup_jobs <<-'END'
	restic -q forget --keep-last 1 --prune
	for name in daily weekly; do borg prune --keep-last 1 -a "$name-*"; done
	borg compact
END
all_are_ok "pruned"
same "$(on web1 grep -rlx 'outcome: passed' $tests | grep -vc "$second")" 2 "the tests of pruned repositories that passed"
backup_jobs <<-'END'
	hold() { systemd-run -q -u "held-$1" -E HOME=/root -E RESTIC_PASSWORD -E BORG_PASSPHRASE sh -c "$2"; }
	hold restic 'sleep infinity | restic -r /srv/restic backup --stdin'
	hold borg 'sleep infinity | borg create /srv/borg::held -'
	postgres pg_dump | sed -n 1,100p | save 0 /srv/backup/pg/all-%F.sql
	chown postgres /srv/backup/pg/all-*
	systemd-run -q -u held-dump --uid postgres sh -c "exec sleep infinity >>$(ago 0 /srv/backup/pg/all-%F.sql)"
END
until_true 60 "the locks" on web1 sh -c 'ls /srv/restic/locks/* /srv/borg/lock.exclusive >/dev/null 2>&1'
all_are_ok "pruned and running"
! was_sent 'restic|borg|dumps|backup-' || fail "a false alarm: $(on bastion cat $sent)"

say "bad backups reach the channel"
backup_jobs <<-'END'
	systemctl kill -s KILL held-restic held-borg held-dump
	borg break-lock
	rm /srv/daily/file
	snapshot 0 /srv/daily
	archive 0 /srv/daily
	seq 1000 >/srv/photos/file
	snapshot 0 /srv/photos
	pg_dump -U nobody 2>/dev/null | gzip | save 0 /srv/backup/pg/shop-%F.sql.gz
END
until_true 120 "the verdicts" dumps_are_read
for message in 'restic: the newest backup is empty' ' daily: the newest backup is empty' 'size of web1:/srv/photos' \
	'sql.gz is empty' 'is cut short'; do
	until_true 120 "a message with $message" was_sent "$message"
done

say "a cut is found in each format"
backup_jobs <<-'END'
	postgres pg_dump -Fc | first_half | save 0 /srv/backup/pg/custom-%F.dump
	mariadb-dump wiki | sed -n 1,1000p | zstd | save 0 /srv/backup/wiki-%F.sql.zst
	sqlite3 /root/notes .dump | sed -n 1,1000p | save 0 /srv/backup/notes-%F.sql
	tar -c srv/weekly | first_half | gzip | save 0 /srv/backup/files-%F.tar.gz
END
until_true 120 "the verdicts" dumps_are_read
rows=$(deck max get backups)
for name in all custom wiki notes files; do holds "$rows" "$name-[^ ]* is cut short" "the dump $name"; done

say "a drop in size outlasts its good backups, until an exception accepts it"
backup_jobs <<-'END'
	restic -q unlock --remove-all
	seq 100000 >/srv/daily/file
	snapshot 0 /srv/daily
	restic -q forget --keep-last 1
END
sweep
holds "$(finding web1 restic)" '^warn size of web1:/srv/photos' "the drop"
deck max except web1 restic -m 'The photos have moved.'
sweep
holds "$(finding web1 restic)" '^ok' "the accepted drop"

say "a missing pack reaches the channel on the next day, and a flipped byte within one rotation"
lacks "$(on bastion cat $sent)" 'data is damaged' "the messages so far"
on web1 rm "$(largest_file /srv/restic)"
flip_byte "$(largest_file /srv/borg)"
next_day
sweep
until_true 120 "a message about the pack" was_sent '/srv/restic: data is damaged'
until_true 120 "a message about borg's byte" was_sent '/srv/borg: data is damaged'
on web1 grep -Eqx 'width: ([0-9]{3,4}|16384|32768)' "$second/result" || fail "the rotation has only one slice"
flip_byte "$(largest_file /srv/second)"
parts=0 days=0
until on web1 grep -qx 'outcome: damaged' "$second/result"; do
	((parts < 65536 && days++ < 20)) || fail "a whole rotation has missed the byte"
	before=$(position)
	next_day "$second"
	parts=$((parts + ($(position) - before + 65536) % 65536))
done
sweep
until_true 120 "a message about restic's byte" was_sent '/srv/second: data is damaged'

say "a wrong password reaches the channel"
on web1 sh -c 'echo wrong >/root/pw2'
sweep
until_true 120 "a message about the password" was_sent 'no valid password'

say "an exception retires a series, and is pointed out if the series returns"
deck max except web1 borg -m 'It has ended.'
sweep
holds "$(finding web1 borg)" '^excepted' "the retired series"
backup_jobs <<<'archive 0 /srv/daily'
sweep
holds "$(finding web1 borg)" '^warn.*remove the exception' "the series that has returned"
