# shellcheck shell=bash disable=SC2034
# Hosts that serve something, and are only enrolled. Sourced in place of common.sh.
#   web1     nginx with docs.example, with shop.example (TLS, an application on PostgreSQL, and /api/ on a Unix
#            socket), and with wiki.example, which it passes to docker1
#   docker1  the Compose project /srv/wiki, which publishes port 8080
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/common.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion web1 docker1) checks=(services units containers files)
sites=/etc/nginx/conf.d/sites.conf compose=/srv/wiki/compose.yaml sent=/var/lib/opsdeck/sent

put_file() { on "$1" install -D -m "${3:-0644}" /dev/stdin "$2"; } # HOST PATH [MODE] <TEXT

install_packages() # HOST PACKAGE...
{
	serve_package "${*:2}" "$1"
	on "$1" sh -ec "export DEBIAN_FRONTEND=noninteractive; mkdir -p /usr/share/man/man1 /usr/share/man/man7
		apt-get update; apt-get -y --no-install-recommends install ${*:2}" >"$tmp/apt" 2>&1 || fail "$(tail "$tmp/apt")"
}

# start_app NAME SETTING...: a unit on web1 that answers HTTP, with these settings in /etc/NAME.conf.
start_app()
{
	put_file web1 /usr/local/bin/app <<-'END'
		use IO::Socket;
		$SIG{PIPE} = 'IGNORE';
		sleep $ENV{DELAY};
		umask 0;
		$server = $ENV{SOCKET} ? IO::Socket::UNIX->new(Local => $ENV{SOCKET}, Listen => 9)
			: IO::Socket::INET->new(LocalAddr => $ENV{LISTEN}, Listen => 9, ReuseAddr => 1);
		while ($client = $server->accept) {
			sysread $client, $request, 4096;
			print STDERR "request: ", $request =~ /(.*)/, "\n";
			next if -e "$ENV{RUNTIME_DIRECTORY}/crash";
			$failed = $ENV{DB_NAME} && system "psql -qtc '' $ENV{DB_NAME}";
			print $client 'HTTP/1.0 ', $failed ? 500 : 200, " -\r\n\r\nWelcome\n";
		} continue { close $client }
	END
	printf '%s\n' "${@:2}" | put_file web1 "/etc/$1.conf"
	printf '%s\n' [Service] User=www-data "EnvironmentFile=/etc/$1.conf" "RuntimeDirectory=$1" \
		'ExecStart=/usr/bin/perl /usr/local/bin/app' [Install] WantedBy=multi-user.target |
		put_file web1 "/etc/systemd/system/$1.service"
	on web1 systemctl -q enable --now "$1"
}

web1_packages=(postgresql) # a test may add to these
make_web1()
{
	install_packages web1 "${web1_packages[@]}"
	on web1 sh -ec 'cd /; systemctl start postgresql; runuser -u postgres createuser www-data; runuser -u postgres createdb shop
		openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop.example -days 90 \
			-keyout /etc/nginx/shop.key -out /etc/nginx/shop.pem 2>/dev/null'
	start_app shop LISTEN=127.0.0.1:8000 DB_NAME=shop
	start_app api SOCKET=/run/api/socket
	start_app old LISTEN=0.0.0.0:8090
	start_app printer LISTEN=0.0.0.0:9100
	put_file web1 /srv/docs/index.html <<<Manual
	put_file web1 $sites <<-END
		server { listen 80; server_name docs.example; root /srv/docs; }
		server { listen 80; server_name shop.example; return 301 https://shop.example\$request_uri; }
		server { listen 80; server_name wiki.example; location / { proxy_pass http://$("$lab" addr docker1):8080; } }
		server {
		  listen 443 ssl; server_name shop.example;
		  ssl_certificate shop.pem; ssl_certificate_key shop.key;
		  location / { proxy_pass http://127.0.0.1:8000; }
		  location /api/ { proxy_pass http://unix:/run/api/socket; }
		}
	END
	on web1 systemctl restart nginx
}

make_docker1()
{
	publish wiki:1 one
	publish wiki:2 two
	put_file docker1 $compose <<-END
		services:
		  app:
		    image: $registry/wiki:1
		    command: [sh, -c, "cat /version >>/data/index.html; exec httpd -f -h /data"]
		    stop_signal: SIGKILL
		    ports: ["8080:80"]
		    volumes: ["data:/data"]
		volumes: {data: {}}
	END
	on docker1 docker compose -f $compose up -d >"$tmp/log" 2>&1 || fail "$(cat "$tmp/log")"
}

ssh_config_of_max() { printf 'Host %s\n' "${all_hosts[@]:1}"; }

enrol_hosts()
{
	install_build
	give_max_his_key
	ssh_config_of_max | as max install -m 0600 /dev/stdin .ssh/config
	{
		as max opsdeck init ops --from-ssh-config &&
			as max sudo opsdeck setup --yes &&
			deck max host enrol --all --yes
	} >"$tmp/log" 2>&1 </dev/null || fail "$(tail -n 30 "$tmp/log")"
	on bastion sh -c 'cat >>/etc/opsdeck/serve.yml; systemctl restart opsdeck' \
		<<<"channels: {phone: {type: program, run: [/usr/bin/tee, -a, $sent]}}"
	keep_logins
	until_true 60 "the server" server_answers
}

was_sent() { on bastion grep -E "$1" $sent; }

# visit URL: print the status and the first word that a client of web1 gets.
visit() { curl -sk --noproxy '*' -m 5 --connect-to "::$("$lab" addr web1):" -w '%{http_code}\n' "$1" | sed -n '1h; $ {G; p}' | xargs; }

# edit HOST FILE OLD NEW, unit VERB NAME: print a step.
edit() { printf '{host: %s, file: %s, edit: [{old: "%s", new: "%s"}]}' "$@"; }
unit() { printf '{host: web1, do: %s, unit: %s.service}' "$@"; }
compose_up='{host: docker1, compose: /srv/wiki, do: up, stays: 1s}'

# decide STATE PATTERN: approve the proposal $id. It must end in that state, and say that.
decide()
{
	local answer
	answer=$(deck max proposal review "$id" --json </dev/null)
	shown=$(json_field review_hash <<<"$answer")
	start_approval "$(json_field confirm <<<"$answer")"
	ends "$@"
}

# change STATE PATTERN STEPS [MORE-YAML]
change()
{
	id=$(propose "{title: A change, reason: To be verified., runbook: services, steps: [$3], ${4:-}}")
	decide "$1" "$2"
}
