#!/usr/bin/env bash
# By keys alone, on a host that was only enrolled: a deleted directory comes back from restic and from borg, and a series is retired.
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

all_hosts=(bastion web1)
checks=(restic borg backup-presence saved-data)
lost='/srv/a [b] 5%20 ü'

listing() { on web1 find "$lost" -printf '%p %u:%g %m %y\n' -type f -exec cksum {} + | sort; }

# select_row TEXT: leave only the rows with this text.
select_row()
{
	screen_wait "$1" 60
	type_text "/$1"
	screen_wait "/$1.* 1 of [0-9]+" 60
	keys Enter
}

open_backups()
{
	screen_open "$1" max
	screen_wait operator 60
	keys 4
}

# bring_back PROGRAM DIRECTORY...: restore a path of the newest snapshot, and put it in place. Each of
# its directories must be the first of its list.
bring_back()
{
	local directory
	open_backups "$1-$2"
	keys p
	screen_wait 'o +restore' 60
	keys o
	select_row "opt/$1"
	keys Enter
	screen_wait ' [0-9a-f]{8}  web1' 60
	for directory in "${@:2}"; do
		keys Enter
		screen_wait "$directory/ " 60
	done
	keys p
	screen_approve web1 'It was lost by mistake.'
	screen_wait 'committed as' 120
	screen_close

	open_backups "$1-$2-replace"
	select_row 'restored /'
	keys p
	screen_wait 'r +replace' 60
	keys "${replace_key:-r}"
	screen_approve 'web1 as myself' 'These are the right files.'
	screen_wait 'committed as' 120
	screen_close
}

# browse KEY LINE...: send the runner a request, as a thief of that key could.
browse() { printf '%s\n' '1 browse' "${@:2}" | on web1 /usr/local/lib/opsdeck/opsdeck-gate "$1" 2>&1 || true; }

lab_up
install_build
on bastion rm /usr/bin/restic
serve_package 'borgbackup postgresql' web1
on web1 sh -ec 'apt-get update; DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-unsafe-io \
	--no-install-recommends install borgbackup postgresql' >"$tmp/apt" 2>&1 ||
	skip "cannot install the programs: $(tail -n 3 "$tmp/apt")"
# shellcheck disable=SC2016 # for the shell of the host
on web1 sh -ec 'eval "$(cat)"' sh "$lost" <<-'END'
	umask 022
	export RESTIC_REPOSITORY=/opt/restic RESTIC_PASSWORD=word BORG_REPO=/opt/borg BORG_PASSPHRASE=word
	install -d -o daemon -g adm -m 2750 "$1" "$1/sub"
	seq 1000 | install -o bin -g mail -m 640 /dev/stdin "$1/sub/file"
	mkdir /srv/many /srv/old
	cd /srv/many
	seq 5100 | xargs touch
	date >/srv/old/file
	echo word >/root/pw
	restic -q init
	restic -q backup --time "$(date -d '9 days ago' '+%F %T')" /srv/old
	restic -q backup "$1" /srv/many
	borg init -e repokey 2>/dev/null
	borg create ::web1 "$1"
END
before=$(listing)

give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host web1'
as max opsdeck init ops --from-ssh-config >/dev/null
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
until_true 60 "the server" server_answers
keep_logins
refused 0 "the first enrolment" deck max host enrol --all --yes
enrol_start web1
for program in borg restic; do
	name_repository /opt/$program '' /root/pw '' ''
	name_repository ''
	answer_last 'Gigabytes a day' ''
done
answer 'to make the changes' yes
enrol_end
sweep

say "a series that has ended is retired"
open_backups retire
screen_wait 'web1:/srv/old on web1' 60
keys m
screen_wait 'Why' 60
keys C-t C-t
type_text 'It has moved.'
screen_wait 'It has moved' 60
keys C-y
screen_wait 'web1 +last [0-9]+[sm]' 60
holds "$(finding web1 restic)" '^excepted' "the retired series"
screen_close

for program in restic borg; do
	say "a deleted directory comes back from $program"
	on web1 rm -r "$lost"
	# One account's file in the directory of another is a risk, which has to be accepted.
	replace_key=a bring_back $program srv '5%20 ü'
	same "$(listing)" "$before" "the owners, modes and contents"
done

say "a database that has crashed is started with its restored files"
# shellcheck disable=SC2016 # for the shell of the host
on web1 sh -ec 'cd /; systemctl start postgresql
	runuser -u postgres -- psql -qc "CREATE TABLE t AS SELECT 42"
	systemctl stop "postgresql@*"
	BORG_PASSPHRASE=word borg create /opt/borg::web1-db /var/lib/postgresql
	truncate -s 0 /var/lib/postgresql/*/main/global/pg_control
	! systemctl start "postgresql@$(ls /etc/postgresql)-main" 2>/dev/null'
bring_back borg var lib postgresql
same "$(on web1 sh -c 'cd /; runuser -u postgres -- psql -Atc "TABLE t"')" 42 "the table"

say "a long directory is cut, and says so"
snapshot=$(browse apply /opt/restic | grep -Eo -m 1 '[0-9a-f]{64}')
same "$(browse apply /opt/restic "$snapshot" /srv/many | tail -n 1)" '{"type":"more"}' "the last entry"

say "only the apply key lists files, and only within the boundary"
holds "$(browse read /opt/restic "$snapshot" /srv)" refused "the read key"
holds "$(browse apply /opt/other)" 'not declared' "another repository"
holds "$(browse apply /opt/restic --help /srv)" 'invalid snapshot' "an option"
on web1 tee -a /usr/local/lib/opsdeck/boundary >/dev/null <<<'never /srv/many'
for path in /srv/many /srv/many/ /srv//many /srv/old/../many; do
	holds "$(browse apply /opt/restic "$snapshot" $path)" refused "the barred path $path"
done
on web1 sed -i '/^may backup/d' /usr/local/lib/opsdeck/boundary
holds "$(browse apply /opt/restic "$snapshot" /srv)" 'boundary has no line' "a host that allows no restores"
