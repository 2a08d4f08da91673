#!/usr/bin/env bash
# Four ordinary hosts are enrolled with at most eight questions, and all their backups are watched afterwards.
#   docker1  nginx in a container, and Compose projects
#   web1     PostgreSQL with dumps, and Debian's borgmatic with two repositories
#   store1   a script that runs restic
#   node1    restic and borgmatic, which nothing uses
# shellcheck source=tests/lab/enrol.sh
. "$(dirname -- "$0")/enrol.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion docker1 web1 store1 node1)

install_packages() # HOST PACKAGES
{
	on "$1" sh -ec "apt-get update; DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-unsafe-io \
		--no-install-recommends install $2" >"$tmp/apt" 2>&1 || skip "cannot install the programs: $(tail -n 3 "$tmp/apt")"
}

lab_up
install_build
serve_package 'borgmatic postgresql' web1 node1
install_packages web1 'borgmatic postgresql'
install_packages node1 borgmatic
for h in web1 node1; do on $h systemctl enable -q --now borgmatic.timer; done

on bastion cat /usr/sbin/nginx | on docker1 install -D /dev/stdin /opt/tools/nginx
on docker1 bash -ec "umask 022; $(cat "$lab_dir"/{images/functions,proxies/estate}.sh)
	for name in app:1.0.0 nginx:1.22.1 postgres:17; do publish \$name fine; done
	docker network create front; with_database tasks | project tasks; app blog | project blog; start_nginx" >/dev/null
# shellcheck disable=SC2016 # for the shell of the host
on web1 sh -ec 'eval "$(cat)"' <<-'END'
	umask 022
	cd /
	systemctl start postgresql
	install -d -o postgres -m 700 /srv/backup/pg
	runuser -u postgres pg_dumpall | gzip >"/srv/backup/pg/all-$(date +%F).sql.gz"
	install -Dm 600 /dev/stdin /etc/borgmatic/config.yaml <<'YAML'
	location:
	    source_directories: [/srv/backup]
	    repositories:
	        - /srv/borg
	        - /mnt/borg  # the second disk
	storage:
	    encryption_passphrase: "first secret-word"
	YAML
	borgmatic init -e repokey >/dev/null 2>&1
	borgmatic create
END
# shellcheck disable=SC2016 # for the shell of the host
on store1 sh -ec 'eval "$(cat)"' <<-'END'
	printf '%s\n' 'export RESTIC_REPOSITORY=/srv/copies' "export RESTIC_PASSWORD='second secret-word'" | install -m 600 /dev/stdin /etc/restic/env
	printf '%s\n' '#!/bin/sh' 'set -e' '. /etc/restic/env' 'restic -q backup /etc/hostname' 'restic -q forget --keep-daily 7' |
		install /dev/stdin /usr/local/bin/nightly
	echo '0 3 * * * root /usr/local/bin/nightly' | install -m 644 /dev/stdin /etc/cron.d/nightly
	(. /etc/restic/env && restic -q init)
	/usr/local/bin/nightly
END

give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<"Host ${all_hosts[*]:1}"
as max opsdeck init ops --from-ssh-config >/dev/null
refused 0 "the setup" as max sudo opsdeck setup --yes
until_true 60 "the server" server_answers
keep_logins
for h in "${all_hosts[@]}"; do
	on "$h" sh -ec 'chpasswd; echo "%max ALL=(ALL:ALL) ALL" >/etc/sudoers.d/max' <<<"max:$password"
done

say "the operator knows nothing but the password, and agrees to everything"
enrol_start --all
answer_last '^sudo password' "$password"
while until_true 600 "a question" asks_now '(Type .*|\]): *$' && ! asks_now '^ended with'; do
	question=$(transcript | tail -n 1)
	[[ $question =~ Type\ (yes|adopt) ]] || fail "the operator would have to look this up: $(transcript | tail)"
	answer_last 'Type' "${BASH_REMATCH[1]}"
done
enrol_end
say "$said"
say "$answers questions"
((answers <= 8)) || fail "too many questions"
lacks "$said$(ops_git log -p main)" secret-word "the terminal and git"
lacks "$(sed -n '/^Not watched/,/^$/p' <<<"$said")" 'restic|borg' "what is not watched"
holds "$said" 'node1.*: no job seems to use borg' "the notes"
holds "$(finding web1 borg)" '^ok' "borgmatic's repositories"
holds "$(finding web1 backup-presence)" '^ok 2 repositories' "their number"
holds "$(finding web1 dumps)" '^ok' "the dumps"
holds "$(finding store1 restic)" '^ok 1 snapshot' "the script's repository"
holds "$(deck max get services)" 'http://blog.example:8082/' "the sites"

say "a script that another account can change is not read"
on node1 sh -ec 'printf "#!/bin/sh\nrestic -r /srv/forged -p /root/pw backup /etc\n" | install -o luna /dev/stdin /usr/local/bin/backup
	echo "@daily root /usr/local/bin/backup" | install -m 644 /dev/stdin /etc/cron.d/nightly'
enrol_start node1
answer_last '^sudo password' "$password"
until_true 600 "a question" asks_now '^  Repository'
holds "$(transcript)" '/usr/local/bin/backup was not read' "the question"
lacks "$(transcript)" forged "what is offered"
screen_close
