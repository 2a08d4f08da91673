# shellcheck shell=bash
# Real applications in containers on docker1, with their backups. Sourced in place of common.sh.
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/services.sh" "$@"

all_hosts=(bastion docker1) checks=(restic borg backup-coverage drills containers disk services)

# Run the standard input on docker1, with the functions of drills/functions.
# shellcheck disable=SC2016 # for the shell of the host
on_docker() { on docker1 sh -ec '. /opt/drills/functions; eval "$(cat)"'; }

# start_lab [OPTION...]: the options are for the systemd-nspawn of docker1. The lab's Docker copies each layer, which is too slow for real
# programs. On a directory of this machine it can use overlay2.
# shellcheck disable=SC2120
start_lab()
{
	[ -n "${OPSDECK_LAB:-}" ] || lab_take
	mkdir -p "$("$lab" dir)/docker"
	printf '%s\n' "--bind=$("$lab" dir)/docker:/var/lib/docker" "$@" >"$("$lab" dir)/docker1.options"
	lab_up
	tar -C "$lab_dir" --owner=0 --group=0 --mode=go=rX -cf - drills | on docker1 tar -C /opt -xf -
	on_docker <<<add_loop_devices
}

make_images()
{
	! on docker1 docker image inspect php >/dev/null 2>&1 || return 0
	printf '%s\n' '#!/bin/sh' 'exit 101' | put_file docker1 /usr/sbin/policy-rc.d 0755
	install_packages docker1 restic borgbackup e2fsprogs sqlite3 postgresql mariadb-server php-cli php-mysql php-pgsql php-sqlite3 \
		php-gd mediawiki wordpress wordpress-theme-twentytwentythree
	on_docker <<<make_images >"$tmp/log" 2>&1 || fail "$(tail "$tmp/log")"
}

set_window()
{
	id=$(propose "title: Move the window
reason: r
steps:
  - reference: policy.yml
    content: |
      maintenance: [$1]
$(ops_git show main:policy.yml | sed '/^maintenance:/d; s/^/      /')")
	approve "$id" repo >/dev/null
}
close_window() { set_window "$(LC_ALL=C date -d '3 days' +%a | tr '[:upper:]' '[:lower:]') 02:00-05:00"; }

# Declare the repositories, enrol the hosts, and turn the drills on by a proposal. They start only when they are asked for.
watch_hosts()
{
	enrol_hosts
	close_window
	approve "$(propose '{title: Be quick, reason: r, steps: [{reference: notify.yml, content: "{confirm_after: 1s, group_wait: 0s}"}]}')" repo >/dev/null
	change committed committed '{param: restic_repos, host: docker1, value: [{name: /mnt/restic, password_file: /root/pw}]},
		{param: borg_repos, host: docker1, value: [{name: /mnt/borg, password_file: /root/pw}]},
		{check: restic, do: enable, host: docker1}, {check: borg, do: enable, host: docker1},
		{check: drills, do: enable, host: docker1}'
	sweep_docker
}

make_repositories()
{
	on_docker <<-'END' >/dev/null 2>&1
		echo word >/root/pw
		mkdir -p /srv/wiki /srv/forum /srv/notes /srv/caller /var/backups/dumps
		restic init
		borg init -e repokey
	END
}

row_of() { deck max get backups --csv | grep "drill of $1"; }
has_ended() { on docker1 test ! -e /var/lib/opsdeck-drill/current; }
sweep_docker() { deck max sweep docker1 >/dev/null; }

start_drill() { on docker1 /usr/local/lib/opsdeck/opsdeck-drill request "/srv/$1" && sweep_docker; }

# ends_as PROJECT PATTERN: wait for its drill. Nothing may be left of it.
ends_as()
{
	local row
	until_true 900 "the end of the drill" has_ended
	sweep_docker
	row=$(row_of "$1") || fail "$(finding docker1 drills)"
	grep -Eq -- "$2" <<<"$row" || fail "no /$2/ in: $row $(on docker1 tail -n 40 "/var/lib/opsdeck-drill/log+srv+$1")"
	same "$(on_docker <<<leftovers)" '' "what is left"
	say "$row"
}

drill() { start_drill "$1" && ends_as "$@"; }
