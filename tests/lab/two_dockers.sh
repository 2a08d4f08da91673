# shellcheck shell=bash
# The applications of drills.sh on docker1, and an empty docker2 that has their registry. web1 keeps the backups, and is the proxy
# for the shop. Sourced in place of common.sh.
export OPSDECK_LAB_MORE_HOSTS=docker2
# shellcheck source=tests/lab/drills.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/drills.sh" "$@"

all_hosts=(bastion web1 docker1 docker2)
checks=(restic borg backup-coverage compose containers image-updates ports saved-data services)

# in_docker HOST: run the standard input there, with the functions of drills/functions and drills/elsewhere.
# shellcheck disable=SC2016 # for the shell of the host
in_docker() { on "$1" sh -ec '. /opt/drills/functions; . /opt/drills/elsewhere; eval "$(cat)"'; }

start_both()
{
	local host
	[ -n "${OPSDECK_LAB:-}" ] || lab_take
	mkdir -p "$("$lab" dir)/docker2-data"
	echo "--bind=$("$lab" dir)/docker2-data:/var/lib/docker" >"$("$lab" dir)/docker2.options"
	start_lab
	tar -C "$lab_dir" --owner=0 --group=0 --mode=go=rX -cf - drills | on docker2 tar -C /opt -xf -
	make_images
	for host in docker1 docker2; do in_docker $host <<<use_registry; done
	in_docker docker1 <<<push_images >/dev/null
}

# Only docker1 has a login to the storage on web1.
make_store()
{
	install_packages web1 borgbackup
	on docker1 sh -c '[ -e /root/.ssh/id_ed25519 ] || ssh-keygen -q -t ed25519 -N "" -f /root/.ssh/id_ed25519; cat /root/.ssh/id_ed25519.pub' |
		on web1 sh -ec 'id store >/dev/null 2>&1 || useradd -m -p "*" store; install -d -o store ~store/.ssh; cat >>~store/.ssh/authorized_keys'
	on docker1 sh -c 'ssh-keyscan web1 >/root/.ssh/known_hosts 2>/dev/null'
	put_file web1 /etc/nginx/conf.d/shop.conf <<<"server { listen 80; server_name shop.example; location / { proxy_pass http://$("$lab" addr docker1):8081; } }"
	on web1 systemctl reload nginx
	serve_package 'restic borgbackup' docker2
	on docker2 sh -c 'rm -rf /var/lib/apt/lists/*' # as in a cloud image
}

watch_both()
{
	enrol_hosts
	approve "$(propose '{title: Be quick, reason: r, steps: [{reference: notify.yml, content: "{confirm_after: 1s, group_wait: 0s}"}]}')" repo >/dev/null
	change committed committed '{param: restic_repos, host: docker1, value: [{name: "sftp:store@web1:restic", password_file: /root/pw}]},
		{param: borg_repos, host: docker1, value: [{name: "ssh://store@web1/./borg", password_file: /root/pw}]},
		{check: restic, do: enable, host: docker1}, {check: borg, do: enable, host: docker1}'
	sweep
}

prepare_estate()
{
	start_both
	make_store
	in_docker docker1 <<<'make_projects; save_projects' >"$tmp/log" 2>&1 || fail "$(tail "$tmp/log")"
	watch_both
}

# page HOST PORT [METHOD]: print what a client gets, or fail.
page() { curl -fsS --noproxy '*' -m 10 -X "${3-GET}" "http://$("$lab" addr "$1"):$2/"; }
running_on() { on "$1" docker ps -f "label=com.docker.compose.project=$2" --format '{{.Names}}' | sort | xargs; }
containers_on() { on "$1" docker ps -a -f "label=com.docker.compose.project=$2" --format '{{.Names}}' | sort | xargs; }
saved_rows()
{
	sweep
	deck max get backups --csv | grep -E ",\"$1\",\"(former|restored) " || true
}
