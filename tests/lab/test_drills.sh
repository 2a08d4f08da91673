#!/usr/bin/env bash
# With real Docker, restic, borg and three databases: six applications come back by themselves, also while clients write, and
# hollow backups of many kinds fail.
# shellcheck source=tests/lab/drills.sh
. "$(dirname -- "$0")/drills.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

prepare()
{
	start_lab
	make_images
	make_repositories
	on_docker <<<'make_applications; make_dumps; save_restic; save_borg' >"$tmp/log" 2>&1 || fail "$(tail "$tmp/log")"
	watch_hosts
}

all_are_drilled() { has_ended && sweep_docker && ! row_of '' | grep -E 'not drilled|running' >/dev/null; }

is_on_page()
{
	screen_open max max
	screen_wait operator 60
	keys : && type_text apps && keys Enter
	screen_wait Applications
	keys / && type_text "docker1 $1 " && keys Enter
	screen_wait " $1 on docker1: " 30
	keys Enter
	screen_wait "drill of $1 .*restored"
	screen_print
	screen_close
}

healthy()
{
	say "in the maintenance window, each application is drilled"
	holds "$(row_of wiki)" 'not drilled yet' "before the window"
	on docker1 systemd-run -q --unit clients sh -c '. /opt/drills/functions; while sleep 15; do visit shop POST; visit forum POST; done'
	set_window 00:00-24:00
	until_true 1500 "all drills" all_are_drilled
	on docker1 systemctl stop clients
	holds "$(row_of wiki)" 'restored in .* tables, .* files, 1 page' wiki
	holds "$(row_of blog)" 'restored in .* 12 tables, .* 1 page.*, but the backup lacks compose.yaml, config.php' blog
	holds "$(row_of handbook)" 'restored in .* tables, .* files, 1 page' handbook
	holds "$(row_of shop)" 'restored in .* 2 tables, .* 1 page' shop
	holds "$(row_of forum)" 'restored in .* 2 tables, .* 1 page' forum
	holds "$(row_of notes)" 'restored in .* 1 table' notes
	same "$(on_docker <<<leftovers)" '' "what is left"
	sweep_docker
	has_ended || fail "a drill was repeated within the month"
	close_window
	lacks "$(on docker1 /usr/local/lib/opsdeck/opsdeck-drill report 20 60 </dev/null)" 'Handbook|Photo|load.php|querycache' "what leaves the host"
	holds "$(deck max briefing)" 'done on docker1.*drill of wiki: restored' "the briefing"
	is_on_page shop
	! was_sent drill || fail "a false alarm"
}

# hollow PROJECT PATTERN COMMANDS
hollow() { on_docker <<<"$3" && drill "$1" "failed on .*$2"; }

hollow_dumps()
{
	local dumps=/var/backups/dumps
	hollow wiki 'wiki.sql.gz is empty' "gzip </dev/null >$dumps/wiki.sql.gz; save_restic"
	until_true 120 "the alarm" was_sent 'drill of wiki.*is empty'
	# A whole dump among the uploads must not hide that.
	hollow wiki 'wiki.sql.gz is cut off' "dump_wiki | sed -n 1,2500p | gzip >$dumps/wiki.sql.gz
		dump_wiki >\$volumes/wiki_images/_data/wiki.sql; save_restic; rm \$volumes/wiki_images/_data/wiki.sql"
	hollow blog 'has 0 of its|tables with rows are empty' "dump_blog --no-data >$dumps/blog.sql; save_restic"
	hollow blog 'lacks 1 table' "dump_blog --ignore-table app.wp_comments >$dumps/blog.sql; save_restic"
	on docker1 grep 'the table wp_comments .* is missing' /var/lib/opsdeck-drill/log+srv+blog
	hollow wiki 'a table in wiki_db has 0 of its 50 rows' "add_jobs; dump_wiki --exclude-table-data jobs | gzip >$dumps/wiki.sql.gz
		dump_blog --ignore-table-data app.jobs >$dumps/blog.sql; save_restic; add_jobs"
	drill blog 'failed on .*a table in blog_db has 0 of its 50 rows'
}

# shellcheck disable=SC2016 # for the shell of the host
hollow_files()
{
	hollow wiki 'no backup has wiki_images' 'make_dumps; save_restic --exclude wiki_images --exclude "notes.db-*"'
	drill notes 'failed on .*(the backup lacks|has 0 of its 50 rows)'
	hollow wiki 'the backup lacks .* of wiki_images' 'save_restic --exclude Photo.png'
	hollow shop 'the files of a database in /srv/shop/db are damaged' \
		'with_damage shop "/srv/shop/db/$(echo "SELECT pg_relation_filepath(\$\$items_pkey\$\$)" | psql_in shop | grep -o "base/.*")" save_borg'
	hollow forum 'the files of a database in /srv/forum/db are damaged|db ends with' 'with_damage forum /srv/forum/db/app/items.ibd save_restic'
	hollow handbook 'in /srv/handbook/data are damaged' 'with_damage handbook /srv/handbook/data/my_wiki.sqlite save_borg'
	hollow forum 'in the copy, at app:80, the page / now has the title' \
		'cp /srv/forum/www/index.php /root; echo "<title>Error</title>" >/srv/forum/www/index.php; save_restic; cat /root/index.php >/srv/forum/www/index.php'
}

repaired()
{
	say "a drill that an operator asks for ends the alarm, also with an archive of pg_dump"
	on_docker <<<'make_dumps; rm /var/backups/dumps/wiki.sql.gz; dump_wiki -Fc >/var/backups/dumps/wiki.dump; save_restic'
	change committed 'the drill is waiting' '{drill: /srv/wiki, host: docker1}'
	sweep_docker
	ends_as wiki 'restored in'
}

needs_network()
{
	say "an application that cannot start without another server is no alarm"
	on_docker <<<"make_online $("$lab" addr bastion); save_restic /srv/online"
	drill online 'not testable: app ends .* does not work with the live data either'
}

# Each round has five drills. Four rounds take more than half an hour on a busy machine.
busy()
{
	local name
	say "applications that are written to during their backups and drills"
	on docker1 systemd-run -q --unit writers sh -c '. /opt/drills/functions; keep_writing'
	for _ in $(seq "${OPSDECK_DRILL_ROUNDS:-1}"); do
		# borg and restic warn of files that change. The queues are empty in the dumps, and full in the drills.
		on_docker <<<'rm -f /var/backups/dumps/*; remove_jobs; make_dumps; save_restic || [ $? = 3 ]; save_borg || [ $? = 1 ]; add_jobs'
		for name in wiki blog shop forum handbook; do drill $name '"restored in'; done
	done
	on docker1 systemctl stop writers
}

prepare
healthy
hollow_dumps
hollow_files
repaired
needs_network
busy
