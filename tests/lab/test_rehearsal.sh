#!/usr/bin/env bash
# Waiting major updates are rehearsed on restored copies: one works, one is broken, and PostgreSQL goes from 15 to 17.
# The reviews say so, and the live applications are untouched.
# shellcheck source=tests/lab/drills.sh
. "$(dirname -- "$0")/drills.sh" "$@"
# shellcheck source=tests/lab/postgres_images.sh
. "$lab_dir/postgres_images.sh"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

checks=(restic borg backup-coverage drills containers services image-updates files) data=/var/lib/postgresql/data

make_projects()
{
	publish blog:1 one 'ENV MODE=fine'
	publish blog:2 two 'LABEL traefik.enable=true'
	publish wiki:1 one 'ENV MODE=fine'
	publish wiki:2 two 'ENV MODE=broken'
	copy_entrypoint
	publish_postgres postgres 15 $data $data whole
	publish_postgres postgres 17 $data $data whole
	on_docker <<<"registry=$registry data=$data; . /opt/drills/rehearsal"
}

prepare()
{
	start_lab "--bind-ro=$programs"
	install_packages docker1 restic borgbackup e2fsprogs
	lend_curl docker1
	on_docker <<<use_overlay
	make_repositories
	make_projects >"$tmp/log" 2>&1 || fail "$(tail "$tmp/log")"
	watch_hosts
	change committed committed '{param: image_wait_days, host: docker1, value: 0}'
	find_image_updates
	until_true 60 "the proposals" are_proposed
}

are_proposed() { sweep_docker && (image_proposal blog && image_proposal wiki && image_proposal 'shop: postgres 15 to 17'); }
in_shop() { on docker1 docker exec shop-db-1 psql -XAtq -U boss -c "$1" shop; }
back_up() { on_docker <<<'docker exec shop-db-1 pg_dumpall -U boss >/var/backups/dumps/shop.sql; restic -q backup /srv /var/backups/dumps --exclude /srv/shop/db'; }
review_of() { review "$(image_proposal "$1")" && echo "$view" | xargs -d '\n' | tr -s ' '; }
is_rehearsed() { has_ended && sweep_docker && (review_of "$1") | grep -E 'rehearsal (passed|FAILED|was not)'; }
has_left_queue() { sweep_docker && ! proposal_is "$id" approved; }

# Print what a rehearsal must not change.
# shellcheck disable=SC2016 # for the shell of the host
live_state()
{
	on_docker <<-'END'
		docker images --digests --format '{{.ID}} {{.Repository}} {{.Tag}} {{.Digest}}' | sort
		docker inspect -f '{{.Id}} {{.State.StartedAt}}' $(docker ps -aq) | sort
		cat /srv/*/compose.yaml /srv/*/data/* /srv/shop/db/PG_VERSION
		leftovers
	END
}

only_found_images()
{
	say "the key cannot name an image that the host has not found as a major version"
	publish wiki:other evil
	holds "$(echo "/srv/wiki $registry/wiki:1@$(digest_of wiki:2)" | on docker1 /usr/local/lib/opsdeck/opsdeck-drill report 20 60)" '"stage":"due"' "the offer"
	lacks "$(echo "/srv/wiki $registry/wiki:1@$(digest_of wiki:other)" | on docker1 /usr/local/lib/opsdeck/opsdeck-drill report 20 60)" '"stage"' "another image"
}

in_the_window()
{
	local before
	before=$(live_state)
	say "an update that is approved for the window waits for its rehearsal, and stops if that fails"
	set_window 00:00-24:00
	id=$(image_proposal wiki)
	holds "$(review_of wiki)" 'not yet: in the maintenance window, it is first rehearsed' "the review before"
	review "$id"
	deck max proposal approve "$id" --review-hash "$shown" --confirm 'docker1 as myself' --window -m because </dev/null >/dev/null
	until_true 600 "the update leaves the queue" has_left_queue
	holds "$(deck max proposal show "$id" --json | json_field note)" "its rehearsal FAILED" "the note"
	until_true 300 "the last rehearsal" is_rehearsed shop
	holds "$(review_of wiki)" 'its rehearsal FAILED on .*: app ends with the status 3' "the review of the broken update"
	holds "$(review_of blog)" 'its rehearsal passed on .* serves the same pages' "the review of the good update"
	holds "$(review_of shop)" 'its rehearsal passed on .* has the same rows in the new version' "the review of PostgreSQL"
	holds "$(row_of wiki)" 'restored in' "the drill before the failed rehearsal"
	holds "$(deck max briefing)" 'rehearsal of shop on postgres:17: passed .* in the new version' "the briefing"
	sweep_docker
	has_ended || fail "a rehearsal was repeated"
	same "$(live_state)" "$before" "the live applications and the images"
	close_window
}

on_the_screen()
{
	screen_open max max
	screen_wait operator 60
	keys : && type_text backups && keys Enter
	screen_wait 'rehearsal of wiki'
	screen_print
	screen_close
	screen_open max max --open "proposal/$(image_proposal wiki)"
	screen_wait 'its rehearsal FAILED' 60
	screen_print
	screen_close
}

dump_does_not_load()
{
	say "a view that PostgreSQL 17 cannot have fails the rehearsal; after the fix, a drill repeats it"
	in_shop 'CREATE VIEW watch AS SELECT checkpoints_timed FROM pg_stat_bgwriter'
	back_up
	drill shop 'restored in'
	holds "$(review_of shop)" 'rehearsal FAILED on .*: the dump does not load into PostgreSQL 17' "the review"
	lacks "$(deck max get backups --csv)" checkpoints_timed "what leaves the host"
	on docker1 sh -c 'grep -q checkpoints_timed /var/lib/opsdeck-drill/log-*+srv+shop' || fail "the log lacks the reason"
	in_shop 'DROP VIEW watch'
	back_up
	drill shop 'restored in'
	holds "$(review_of shop)" 'rehearsal passed' "the review after the fix"
	id=$(image_proposal shop)
	decide committed 'has the same 5000 rows in 1 table on PostgreSQL 17'
}

other_digest()
{
	say "the result of one digest is not that of the next"
	publish blog:2 three
	find_image_updates
	lacks "$(review_of blog)" 'rehearsal passed' "the review"
	say "a rehearsal that is killed leaves no image behind"
	local before
	before=$(live_state)
	start_drill blog
	until_true 120 "the new version runs" on docker1 docker exec opsdeck-drill-blog-app-1 grep three /version
	on docker1 systemctl kill -s KILL opsdeck-drill
	ends_as blog 'restored in'
	holds "$(review_of blog)" 'rehearsal was not possible: it was interrupted' "the review"
	same "$(live_state)" "$before" "the live applications and the images"
}

update_meets_rehearsal()
{
	say "an update that is applied during its rehearsal ends that, and keeps the image"
	start_drill blog
	until_true 120 "the new version runs" on docker1 docker exec opsdeck-drill-blog-app-1 grep three /version
	on docker1 systemctl kill -s STOP opsdeck-drill
	id=$(image_proposal blog)
	decide committed .
	same "$(on docker1 docker exec blog-app-1 cat /version) $(on_docker <<<leftovers)" 'three ' "the version and the leftovers"
}

prepare
back_up
only_found_images
in_the_window
on_the_screen
dump_does_not_load
other_digest
update_meets_rehearsal
