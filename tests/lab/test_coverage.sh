#!/usr/bin/env bash
# With real Docker, restic, borg and PostgreSQL, and only answers at the enrolment: data that no backup holds reaches the
# channel, covered data stays quiet, and reviews name the right backup.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion docker1)
checks=(restic borg dumps backup-presence backup-coverage)
packages='restic borgbackup postgresql'
sent=/var/lib/opsdeck/sent

clean_up() { on bastion cat $sent; }
was_sent() { on bastion grep -Eqs -- "$1" $sent; }
has_row() { grep -E -- "$1" <<<"$(deck max get backups --csv | sed 's/"//g; s/,/  /g')"; }
sweep_shows() { sweep && has_row "$1"; }
row_becomes() { has_row "$1" || (until_true 60 "the row /$1/" sweep_shows "$1") || fail "$(deck max get backups)"; }
review_of() { deck max proposal review "$(propose <<<"{title: Test, reason: Test., steps: [{host: docker1, $1}]}")"; }

# Run the standard input on docker1, with these functions.
# shellcheck disable=SC2016 # for the shell of the host
on_host()
{
	{
		cat <<-'END'
			umask 022
			cd /
			export RESTIC_REPOSITORY=/mnt/usb/restic RESTIC_PASSWORD=word BORG_REPO=/srv/borg BORG_PASSPHRASE=word
			snapshot() { restic -q backup -x /var/lib/docker/volumes /srv/backup /usr/share/perl5 --exclude 'scratch*' "$@"; }
			fill() { docker exec "$1" sh -c 'cat /version >/data/file'; }
			start() { docker run -d --network none --name "$1" -v "$2:/data" 127.0.0.1:5000/app:1 >/dev/null; fill "$1"; }
		END
		cat
	} | on docker1 sh -ec 'eval "$(cat)"'
}

lab_up
install_build
on bastion rm /usr/bin/restic
serve_package "$packages" docker1
on docker1 sh -ec "apt-get update; DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-unsafe-io \
	--no-install-recommends install $packages; systemctl start postgresql" >"$tmp/apt" 2>&1 ||
	skip "cannot install the programs: $(tail -n 3 "$tmp/apt")"
publish app:1 one
on_host <<-'END'
	mkdir -p /mnt/usb /srv/shop
	mount -t tmpfs -o mode=755 usb /mnt/usb
	echo 'services: {db: {image: "127.0.0.1:5000/app:1", network_mode: none, volumes: ["db:/data", "/etc/localtime:/etc/localtime"]}}
	volumes: {db: {}}' >/srv/shop/compose.yaml
	docker compose --project-directory /srv/shop up -d 2>/dev/null
	fill shop-db-1
	start media /srv/media
	start old /opt/old
	install -d -o postgres -m 700 /srv/backup/pg
	runuser -u postgres createdb shop
	runuser -u postgres -- psql -qc checkpoint
	for days in 1 0; do runuser -u postgres pg_dump shop | gzip >/srv/backup/pg/shop-$(date -d "$days days ago" +%F).sql.gz; done
	echo word >/root/pw
	restic -q init
	snapshot
	borg init -e repokey 2>/dev/null
	cd /srv
	borg create '::media-{now}' media
END

give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host docker1'
as max opsdeck init ops --from-ssh-config >/dev/null
as max tee notify.yml >/dev/null <<<'{confirm_after: 5s, group_wait: 1s, group_every: 5s}'
as max sh -c 'git add notify.yml && git commit -qm "Report sooner"'
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
on bastion tee -a /etc/opsdeck/serve.yml >/dev/null <<<"channels: {phone: {type: program, run: [/usr/bin/tee, -a, $sent]}}"
on bastion systemctl restart opsdeck
until_true 60 "the server" server_answers
keep_logins
refused 0 "the first enrolment" deck max host enrol --all --yes
enrol_start docker1
name_repository /srv/borg '' /root/pw '' ''
name_repository ''
answer_last 'Gigabytes a day' 0
answer_last 'test these backups' yes
answer_last '^  Directory' ''
name_repository /mnt/usb/restic '' /root/pw '' ''
name_repository ''
answer_last 'Gigabytes a day' 0
answer 'to make the changes' yes
enrol_end

say "the first look"
row_becomes 'volume shop_db .*  yes .*restic /mnt/usb/restic'
row_becomes 'postgresql [0-9]+/main .*  yes .*dump .* and restic'
row_becomes '/srv/media .*  same disk .*borg /srv/borg'
row_becomes '/opt/old .*  no '
holds "$(finding docker1 backup-coverage)" '^ok 2 of 4' "old gaps"
holds "$(finding bastion backup-coverage)" '^ok no database' "a host without data"

say "reviews"
holds "$(review_of 'compose: /srv/shop, do: up')" 'volume shop_db: in restic /mnt/usb/restic, under 1h old' "a project"
holds "$(review_of 'container: old, do: restart')" '/opt/old: in no backup' "a container"
holds "$(review_of 'unit: postgresql.service, do: restart')" 'main: in dump /srv/backup/pg/shop' "a database"
lacks "$(review_of 'file: /etc/motd, content: hello')" 'backup|restic' "a change that touches no data"

say "a covered volume, a replaced container and a missing repository stay quiet"
on_host <<<'start wiki wiki; start scratch scratchpad; docker rm -f old >/dev/null'
row_becomes 'volume wiki .*waits for the next backup'
on_host <<<'start old /opt/old; mv /mnt/usb/restic /mnt/usb/away'
sweep
holds "$(finding docker1 backup-coverage)" '^ok 2 of 6' "without the repository"
! was_sent backup-coverage || fail "a false alarm"

say "a new volume that no backup covers reaches the channel"
on_host <<<'mv /mnt/usb/away /mnt/usb/restic; snapshot'
row_becomes 'volume wiki .*  yes'
until_true 120 "a message" was_sent 'volume scratchpad: in no known backup'
! was_sent 'volume wiki|/opt/old' || fail "a false alarm"

say "a small excluded file, a dump without a table, a copy, logs and a backup container have rows"
publish backrest:1.9.0 one
on_host <<-'END'
	head -c 40M /dev/zero >/var/lib/docker/volumes/wiki/_data/pages
	echo secret >/var/lib/docker/volumes/wiki/_data/master.key
	runuser -u postgres -- psql -q shop -c 'create table orders as select generate_series(1, 300000); create table users as select 1' -c checkpoint
	runuser -u postgres -- pg_dump --exclude-table-data=orders shop | gzip >/srv/backup/pg/shop-$(date +%F).sql.gz
	start irc /srv/irc/logs
	docker run -d --network none --name keeper -v /srv:/userdata:ro 127.0.0.1:5000/backrest:1.9.0 >/dev/null
	cp -a /opt/old /srv/backup/staged
	snapshot --exclude master.key
END
row_becomes 'volume wiki .*  partly .*1 file is missing: master.key'
row_becomes 'postgresql [0-9]+/main .*far too small'
row_becomes '/opt/old .*a copy under /srv/backup/staged'
row_becomes '/srv/irc/logs .*not checked'
row_becomes 'container keeper .*not checked'
on docker1 docker rm -f keeper >/dev/null

say "an exception does not hide data that drops out"
deck max except docker1 backup-coverage -m 'It needs no backup.'
sweep
holds "$(finding docker1 backup-coverage)" '^excepted' "the accepted gap"
on_host <<<'snapshot --exclude shop_db'
row_becomes 'volume shop_db .*  no .*no longer'
holds "$(finding docker1 backup-coverage)" '^warn.*volume shop_db' "the new gap"

say "data that is deleted is reported, until it is back"
on_host <<<'mv /srv/media /srv/lost'
row_becomes '/srv/media .*its files are gone'
until_true 120 "a message" was_sent '/srv/media'
on_host <<<'mv /srv/lost /srv/media'
row_becomes 'suggestion .*/srv/media .*  same disk'

# Without its index, the repository looks as it does in the middle of a commit.
say "a remote borg repository is read, but not while another host has its lock"
on_host <<-'END'
	printf '%s\n' '#!/bin/sh' 'exec borg serve' | install /dev/stdin /root/rsh
	echo BORG_RSH=/root/rsh >/root/env
	remote() { /usr/local/lib/opsdeck/opsdeck-as root /usr/local/lib/opsdeck/opsdeck-backup ssh://localhost/srv/borg /root/env /root/pw borg "$@"; }
	remote --bypass-lock list | grep ^media >/dev/null
	remote info --json | grep original_size >/dev/null
	rm /srv/borg/index.*
	install -D /dev/null /srv/borg/lock.exclusive/other@1.1-0
	remote --bypass-lock list 2>&1 | grep 'in use' >/dev/null
	test -z "$(find /srv/borg -name 'index.*')"
END
