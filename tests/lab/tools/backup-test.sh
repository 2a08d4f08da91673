# shellcheck shell=bash
# The daily tests of restic and borg repositories: damage is found and remembered, and jobs beside a test do no harm.
# luna reaches her repository over SSH. The budgets are so small that a rotation takes several days.

tool_hosts=store
tool_packages='restic borgbackup'
tool_fleet='tags: [restic, borg]
params:
  restic_repos: [{name: /srv/restic, password_file: /etc/password, test_gb: 0.04}]
  borg_repos:
    - {name: /srv/borg, password_file: /etc/password, test_gb: 0.1}
    - {name: "luna@localhost:borg", user: luna, password_file: /etc/password, test_gb: 0.2}'

tool_setup() # ROOT HOST
{
	write "$1/etc/password" 0644 <<<lab-only
	write "$1/usr/local/bin/busy_borg_server" 0755 <"$lab_src/../tools/busy_borg_server"
}

repo() { restic -q --no-cache -r /srv/restic -p /etc/password --pack-size 4 "$@"; }
vault() { BORG_PASSPHRASE=lab-only BORG_REPO=/srv/borg borg "$@"; }

# Only the older backup has the large file, so that restoring from the newest cannot find damage in it.
tool_ready()
{
	mkdir -p /srv/data /root/good
	for name in 'a[1].txt' $'-gr\303\274n *' '{now} '; do echo "private $name" >"/srv/data/$name"; done
	for name in {1..9}$'\377' $'new\nline'; do echo 'cannot be named' >"/srv/data/$name"; done
	ln '/srv/data/a[1].txt' /srv/data/same
	echo kept >/root/victim
	ln -s /root/victim /srv/data/link
	head -c 40M /dev/urandom >/srv/data/large
	repo init
	repo backup /srv/data
	head -c 40M /dev/urandom >>/srv/data/large
	vault init -e repokey
	vault create ::old /srv/data
	rm /srv/data/large
	repo backup /srv/data
	vault create ::new /srv/data
	cp -a /srv/borg /home/luna/borg
	chown -R luna: /home/luna/borg
	runuser -u luna -- sh -ec 'cd; mkdir -p .ssh; ssh-keygen -q -N "" -t ecdsa -f .ssh/id_ecdsa
		cat .ssh/id_ecdsa.pub >>.ssh/authorized_keys; ssh -n -o StrictHostKeyChecking=no localhost true'
}

# The argument WHICH is restic, borg or luna.
state_of()
{
	case $1 in
	luna) echo /var/lib/opsdeck-backup-test/"$(id -u luna)"/borg-* ;;
	*) echo /var/lib/opsdeck-backup-test/0/"$1"-* ;;
	esac
}

wait_for_test() { flock "$(state_of "$1")/lock" true; }
result_has() { grep -Eqx "$2" "$(state_of "$1")/result"; }
expect() { result_has "$@" || { echo "$1: expected $2" && cat "$(state_of "$1")"/{result,log} && exit 1; }; }

# start_test WHICH: as the check does on the next day.
start_test()
{
	local tester=/usr/local/lib/opsdeck/opsdeck-backup-test
	wait_for_test "$1"
	rm -f "$(state_of "$1")/started"
	case $1 in
	restic) $tester root 0.04 60 /srv/restic - /etc/password restic ;;
	borg) $tester root 0.1 60 /srv/borg - /etc/password borg ;;
	luna) $tester luna 0.2 60 luna@localhost:borg - /etc/password borg ;;
	esac >/dev/null
}

# With so few packs, slices are uneven. One that exceeds the budget is stopped, and divided on the next day.
next_day()
{
	for _ in 1 2 3; do
		start_test "$1"
		wait_for_test "$1"
		result_has "$1" 'outcome: bytes' || break
	done
}

position_of() { sed -n 's/^position: //p' "$(state_of "$1")/result"; }

# Test until damage is found, but only for one rotation. Then let another day pass.
rotate()
{
	local parts=0 before
	while ((parts < 65536)); do
		before=$(position_of "$1")
		next_day "$1"
		result_has "$1" 'outcome: passed' || break
		parts=$((parts + ($(position_of "$1") - before + 65535) % 65536 + 1))
	done
	expect "$1" 'outcome: damaged'
	next_day "$1"
}

until_repaired()
{
	for _ in 1 2 3 4; do
		next_day "$1"
		result_has "$1" 'outcome: damaged' || break
	done
	expect "$1" 'outcome: passed'
}

# Print the largest data file of a repository, and keep a copy of it for put_back.
choose_victim()
{
	find "$1/data" -type f -printf '%s %p\n' | sort -n | sed -n '$s/^[0-9]* //p' | tee /root/good/path
	cp -a "$(cat /root/good/path)" /root/good/file
}

put_back() { cp -a /root/good/file "$(cat /root/good/path)" && until_repaired "$1"; }
lose_file() { rm "$(choose_victim "$1")"; }

flip_byte()
{
	perl -e 'open F, "+<", shift or die; seek F, 1e6, 0; read F, $byte, 1; seek F, 1e6, 0; print F ~$byte' "$(choose_victim "$1")"
}

first_tests_pass()
{
	for which in restic borg luna; do
		wait_for_test $which
		if result_has $which 'outcome: bytes'; then next_day $which; fi
		expect $which 'outcome: passed'
		expect $which 'restored: 3'
		expect $which 'unread: '
	done
	no result_has restic 'width: 65536'
	no result_has borg 'width: 65536'
	no grep -rl 'private ' /var/{lib,cache}/opsdeck-backup-test
	no runuser -u luna -- ls /var/lib/opsdeck-backup-test/0 2>/dev/null
	[ "$(cat /root/victim)" = kept ]
}

tests_write_nothing()
{
	touch /run/before
	for which in restic borg luna; do next_day $which; done
	# The lock of the remote repository has come and gone.
	find /srv/restic /srv/borg /home/luna/borg/* -newer /run/before | no grep .
}

archives_record_their_sizes()
{
	local repository lib=/usr/local/lib/opsdeck
	for repository in /home/luna/borg luna@localhost:borg; do
		$lib/opsdeck-as luna $lib/opsdeck-backup $repository - /etc/password borg info --json |
			grep -E '"old", "stats": ."nfiles": 1[0-9], "original_size": 83[0-9]{6}'
	done
}

# A repository without its index looks as it does in the middle of a job's commit.
no_index_is_written()
{
	local account lib=/usr/local/lib/opsdeck
	cp -a /srv/borg /srv/committing
	rm /srv/committing/index.*
	for account in root luna; do
		chown -R $account: /srv/committing
		$lib/opsdeck-as $account $lib/opsdeck-backup /srv/committing - /etc/password borg sizes
		no $lib/opsdeck-as $account $lib/opsdeck-backup /srv/committing - /etc/password borg --bypass-lock list 2>&1 | grep 'run borg check'
		no compgen -G '/srv/committing/index.*'
	done
	rm -r /srv/committing
	$lib/opsdeck-as luna $lib/opsdeck-backup /home/luna/borg - /etc/password borg --bypass-lock list
}

# In the second round, borg has no modules that opsdeck could use, as if it were a single binary.
jobs_of_other_hosts_go_on()
{
	local lib=/usr/local/lib/opsdeck
	remote_list() { $lib/opsdeck-as root $lib/opsdeck-backup ssh://localhost/srv/shared /root/env - borg --bypass-lock list 2>&1; }
	echo BORG_RSH=/usr/local/bin/busy_borg_server >/root/env
	for _ in modules binary; do
		borg init -e none /srv/shared
		remote_list
		borg list /srv/shared | grep ^job-
		rm /srv/shared/index.*
		install -D /dev/null /srv/shared/lock.exclusive/other@1.1-0
		no remote_list | grep 'in use'
		no compgen -G '/srv/shared/index.*'
		rm -r /srv/shared
		[ -e /usr/bin/borg.real ] || mv /usr/bin/borg{,.real}
		printf '%s\n' '#!/bin/sh' 'exec borg.real "$@"' | install /dev/stdin /usr/bin/borg
	done
	mv /usr/bin/borg{.real,}
}

# luna replaces her files with links to one that only root may read and write.
links_give_nothing()
{
	local state file
	state=$(state_of luna)
	for file in since log result.new; do runuser -u luna -- ln -sf /root/victim "$state/$file"; done
	rm "$state/started"
	/usr/local/lib/opsdeck/opsdeck-backup-test luna 0.2 60 luna@localhost:borg - /etc/password borg 2>&1 | no grep kept
	wait_for_test luna
	[ "$(cat /root/victim)" = kept ]
	find "$state" -type l -delete
}

# Each backup holds its locks until its input ends.
test_during_backups()
{
	{
		head -c 10M /dev/urandom
		next_day restic
	} | repo backup --stdin
	expect restic 'outcome: passed'
	{
		echo content
		until_true 20 test -e /srv/borg/lock.exclusive
		next_day borg
		next_day luna
	} | vault create ::busy -
	expect borg 'outcome: busy'
	expect luna 'outcome: busy'
}

# Every job must succeed, and no test may report damage, however they interleave.
prune_during_tests()
{
	for _ in 1 2; do
		head -c 5M /dev/urandom | repo backup --stdin
		start_test restic
		head -c 5M /dev/urandom | repo backup --stdin
		repo forget --path /stdin --keep-last 1 --prune --max-unused 0
		wait_for_test restic
		expect restic 'outcome: (passed|busy|bytes)'

		start_test borg
		head -c 5M /dev/urandom | vault create '::busy-{now}' -
		vault prune -a 'busy*' --keep-last 1
		vault compact
		wait_for_test borg
		expect borg 'outcome: (passed|busy)'
	done
	for which in restic borg; do
		next_day $which
		expect $which 'outcome: passed'
	done
}

# A repair replaces lost data with zeros. The newest archive shows that at once, and an older one in its turn.
repair_with_zeros()
{
	head -c 100M /dev/urandom | vault create ::zeros -
	flip_byte /srv/borg
	BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES vault check --repair
	next_day borg
	expect borg 'unrestorable: [0-9]+'
	vault create ::later /srv/data
	rm "$(state_of borg)/retry"
	rotate borg
	grep -q 'has zeros' "$(state_of borg)/log"
}

tool_judge()
{
	local story
	for story in first_tests_pass tests_write_nothing archives_record_their_sizes no_index_is_written \
		jobs_of_other_hosts_go_on links_give_nothing test_during_backups prune_during_tests; do
		run_on store $story || { echo "$story has failed" && return 1; }
	done
}

turns backup-test 'lose_file /srv/restic; next_day restic' 'put_back restic' crit '/srv/restic: data is damaged'
turns backup-test 'flip_byte /srv/restic; rotate restic' 'put_back restic' crit '/srv/restic: data is damaged'
turns backup-test 'lose_file /srv/borg; next_day borg' 'put_back borg' crit '/srv/borg: data is damaged'
turns backup-test 'flip_byte /srv/borg; rotate borg' 'put_back borg' crit '/srv/borg: data is damaged'
turns backup-test 'lose_file /home/luna/borg; rotate luna' 'put_back luna' crit 'localhost:borg: data is damaged'
turns backup-test 'flip_byte /home/luna/borg; rotate luna' 'put_back luna' crit 'localhost:borg: data is damaged'
turns backup-test repair_with_zeros 'vault delete ::zeros; until_repaired borg' crit '/srv/borg: data is damaged'
