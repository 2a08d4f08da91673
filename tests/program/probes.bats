#!/usr/bin/env bats
# The probes of the check `services` connect only where they may, and survive hostile answers.

load ../tools/case.sh

setup()
{
	start_case
	cd "$tmp" || exit
	touch connections requests listeners
	mkfifo port
	"$src/tests/tools/hostile_server.py" requests >port 3>&- &
	server=$!
	read -r SERVER_PORT <port
	export SERVER_PORT OPSDECK_LISTENERS=$tmp/listeners

	cat "$src/tests/tools/divert.pl" "$src"/checks/services/{probe,bastion}.pl >bastion.pl
	cat "$src/tests/tools/divert.pl" "$src"/checks/services/{on_demand,probe,sockets,sites,flat_settings,traefik,containers,trials,greetings,pages,links,host}.pl >host.pl
}

# records URL...: print what a hostile host could say about these services.
records()
{
	local url
	for url; do
		printf '{"name":"%s","url":"%s","scope":"network","address":"192.0.2.66","declared":"1","external":"1"}\n' "$url" "$url"
	done
}

from_bastion() { records "$@" | perl bastion.pl 192.0.2.1; }

# listens PROGRAM PORT. No process can have this ID.
listens() { echo "tcp LISTEN 0 5 0.0.0.0:$2 0.0.0.0:* users:((\"$1\",pid=9999999,fd=3))" >>listeners; }

connected_only_to() { [ "$(sort -u connections | xargs)" = "$*" ]; }

@test "the bastion connects only to the host's address" {
	from_bastion http://192.0.2.66/ http://localhost/ redis://127.0.0.1:6379/
	connected_only_to 192.0.2.1:6379 192.0.2.1:80 || fail "a record chose the address"
}

@test "the bastion does not probe its own loopback" {
	for address in 127.0.0.2 localhost ::1 ::ffff:127.0.0.1 0.0.0.0 ::ffff:0.0.0.0 -; do
		records http://a.example/ | perl bastion.pl "$address" http://localhost:81/
		connected_only_to || fail "the bastion probed itself as $address"
	done
}

@test "printers, SSH and MySQL get no connection" {
	from_bastion http://a.example:{22,515,3306,9100,09100,74636}/ http://a.example/to/http://a.example:9100/
	connected_only_to 192.0.2.1:80 || fail "a forbidden port was probed"
}

@test "a redirect is followed only to a site of the same host" {
	from_bastion http://a.example/to/{http://192.0.2.66/,http://127.0.0.1/,//192.0.2.66/,http://a.example:81/,/next}
	connected_only_to 192.0.2.1:80 || fail "a redirect chose the target"
	has "$(cat requests)" 'GET /next '
}

@test "neither a record nor a redirect can add bytes to a request" {
	from_bastion $'http://a.example/\rEVIL' $'http://a\rEVIL/' 'http://a.example/ EVIL' http://a.example/to//%00EVIL
	[ "$(grep -ac EVIL requests)" = 1 ] || fail "bytes were injected"
}

@test "a host cannot ask for any number of probes" {
	sed -i 's/SERVICES_MAX = 150/SERVICES_MAX = 3/' bastion.pl
	[ "$(from_bastion http://a.example/{1..5} | wc -l)" = 3 ] || fail "too many probes"
}

@test "the input on the host cannot choose a target" {
	listens gunicorn 8000
	{
		records http://localhost:6379/EVIL
		printf '%s ok loopback upstream=localhost:81 url=http://localhost/EVIL\n' http://localhost:8000/EVIL gunicorn:{8000,8001}
	} | perl host.pl
	connected_only_to 127.0.0.1:8000
	lacks "$(cat requests)" EVIL
}

@test "unknown programs get no traffic, and a wrong guess gets no more" {
	listens mystery 80
	listens systemd 8080
	listens python3 1883
	listens gunicorn 9100
	listens node 3000
	[ "$(echo 'node:3000 not-http network' | perl host.pl | grep -vc skipped)" = 5 ]
	connected_only_to || fail "an unknown program was probed"
}

@test "a possible web application is either probed or pointed out" {
	listens busybox 8400
	listens mystery 7000
	listens mystery 3306
	listens mystery 25
	listens p910nd 9100
	is "$(perl host.pl </dev/null | grep -o 'port [0-9]* of [a-z]*')" "port 7000 of mystery"
	connected_only_to 127.0.0.1:8400
	lacks "$(perl host.pl http://localhost:7000/ready </dev/null)" skipped
}

# greeting_of PROGRAM PORT BYTES: print the record of a server that sends these bytes first, as printf reads them.
greeting_of()
{
	: >listeners
	listens "$1" "$2"
	# shellcheck disable=SC2059 # the bytes have escapes
	printf -- "$3" >greeting
	perl host.pl </dev/null
}

@test "a server that speaks first must greet" {
	sed -i 's/GREETING_SECONDS = 7/GREETING_SECONDS = 1/' host.pl
	while read -r verdict program port bytes; do
		step="$program $bytes"
		has "$(greeting_of "$program" "$port" "$bytes")" "$verdict"
	done <<-'END'
		greets vsftpd 21 220 (vsFTPd 3.0.3)\r\n
		no-greeting vsftpd 21 500 OOPS: cannot locate user entry\r\n
		greets master 25 220-mail\r\n220 mail ESMTP\r\n
		no-greeting master 25 220-mail\r\n421 4.3.2 All server ports are busy\r\n
		no-greeting exim4 587
		greets dovecot 143 * OK [CAPABILITY IMAP4rev1] ready\r\n
		no-greeting dovecot 143 * OK Waiting for authentication process to respond..\r\n* BYE\r\n
		greets dovecot 110 +OK ready\r\n
		no-greeting dovecot 110 -ERR no\r\n
		greets mariadbd 3306 \x0a\0\0\0\x0a10.11.19
		greets mysqld 3306 \x40\0\0\0\xff\x6a\x04Host is not allowed
		no-greeting mariadbd 3306 \x17\0\0\0\xff\x10\x04Too many connections
	END
	has "$(cat requests)" 'a LOGOUT'
}

@test "a greeting is read only from the loopback, and verifies nothing" {
	said=$(greeting_of mariadbd 3306 '\x0a\0\0\0\x0a10')
	lacks "$said" '"ms"'
	: >connections
	{ echo "$said" && records greeting://localhost:3306/ | sed 's/}/,"greeting":"1"}/'; } | perl bastion.pl 192.0.2.1
	echo 'tcp LISTEN 0 5 [2001:db8::1]:3306 *:* users:(("mariadbd",pid=9999999,fd=3))' >listeners
	printf 'container c0 %s\n' 'name /db' 'pid 9999999' 'port 3306/tcp 3307' >>listeners
	perl host.pl </dev/null
	connected_only_to || fail "MySQL could block the address"
}

@test "a program is marked as silent unless one of its ports has a probe or a suggestion" {
	sed -i 's/GREETING_SECONDS = 7/GREETING_SECONDS = 0/' host.pl
	listens vsftpd 21
	listens dnsmasq 53
	listens dnsmasq 547
	listens mystery 7000
	listens mystery 700
	listens mariadbd 3306
	# Only one of systemd's two sockets has a running service.
	printf 'tcp LISTEN 0 5 0.0.0.0:%s 0.0.0.0:* users:(%s("systemd",pid=1,fd=9))\n' 111 '("rpcbind",pid=9999999,fd=4),' 79 '' >>listeners
	is "$(perl host.pl </dev/null | grep -o '"silent":"[a-z]*' | cut -d '"' -f 4 | sort | xargs)" "mariadbd rpcbind vsftpd"
}

@test "a program in a login session cannot take the mark from a silent one" {
	sed -i 's/GREETING_SECONDS = 7/GREETING_SECONDS = 0/' host.pl
	listens vsftpd 21
	echo 'tcp LISTEN 0 5 0.0.0.0:7000 0.0.0.0:* users:(("vsftpd",pid=9999998,fd=3))' >>listeners
	echo '0::/user.slice/user-1000.slice/session-4.scope' >9999998.cgroup
	sed -i 's|/proc/\(.pid\)/cgroup|\1.cgroup|' host.pl
	has "$(perl host.pl </dev/null)" '"silent":"vsftpd"'
}

@test "a script is known by its interpreter" {
	listens wiki 8081
	sed -i "s/9999999/$server/" listeners
	# Whoever runs this test may be in a login session, whose sockets are ignored.
	sed -i 's|/proc/.pid/cgroup|/nonexistent|' host.pl
	perl host.pl </dev/null
	connected_only_to 127.0.0.1:8081
}

@test "a server that cron or a login has started is pointed out" {
	listens busybox 8000
	listens sshd 6010
	listens printer 9100
	sed -i 's|/proc/.pid/cgroup|cgroup|' host.pl
	for group in system.slice/{cron,ssh}.service user.slice/session-4.scope; do
		echo "0::/$group" >cgroup
		has "$(perl host.pl </dev/null)" '"scheme":"http","skipped":"port 8000 of busybox"'
	done
	connected_only_to || fail "a job of cron was probed"
	lacks "$(perl host.pl http://localhost:8000/ </dev/null)" skipped
}

@test "a port that only asks for TLS is still watched, and gets a suggestion" {
	listens node 8920
	perl host.pl </dev/null >answers
	grep -q '"flaws":"400".*"url":"http://localhost:8920/"' answers || fail "the bastion gets no URL"
	has "$(cat answers)" '"skipped":"port 8920 of node"'
	lacks "$(perl host.pl https://localhost:8920/ </dev/null)" skipped
}

@test "a declared URL ends the suggestion for a port without an HTTP answer" {
	listens python3 8765
	echo 'python3:8765 not-http network' >reference
	has "$(perl host.pl https://proxy.example/ <reference)" '"skipped":"port 8765 of python3"'
	lacks "$(perl host.pl https://localhost:8765/ <reference)" skipped
	lacks "$(perl host.pl https://node1:8765/ <reference)" skipped
}

@test "a URL covers the published port of a container, not the one inside" {
	printf 'container c0 %s\n' 'name /photos' 'pid 9999999' 'port 7000/tcp 7001' >>listeners
	has "$(perl host.pl http://localhost:7000/ </dev/null)" '"skipped":"port 7001 of photos"'
	lacks "$(perl host.pl http://localhost:7001/ </dev/null)" skipped
}

@test "a URL of another machine does not cover a port on the loopback" {
	listens mystery 7000
	sed -i 's/0.0.0.0:7000/127.0.0.1:7000/' listeners
	has "$(perl host.pl http://node2:7000/ </dev/null)" '"skipped":"port 7000 of mystery"'
	lacks "$(perl host.pl http://localhost:7000/ </dev/null)" skipped
}

@test "a server that rejects the request gets a suggestion" {
	listens gunicorn 8440
	listens node 8445
	said=$(perl host.pl </dev/null)
	has "$said" '"skipped":"port 8440 of gunicorn"'
	has "$said" '"skipped":"port 8445 of node"'
}

@test "a server without GET is no error, unless its URL is declared" {
	listens python3 8501
	has "$(perl host.pl </dev/null)" '"flaws":"501"'
	has "$(perl host.pl </dev/null)" '"skipped":"port 8501 of python3"'
	said=$(perl host.pl http://localhost:8501/ </dev/null)
	has "$said" '"result":"error","text":"HTTP 501: this URL takes no GET request'
	has "$said" '{"by":"http://localhost:8501/","covered":"port 8501 of python3"}'
}

@test "hostile answers are bounded" {
	from_bastion http://a.example/{huge,stream,loop} redis://localhost:6379/ >answers
	grep -q 'huge.*without an HTTP answer' answers || fail "a huge answer was read on"
	grep -q 'stream.*HTTP 200' answers || fail "an endless page counts as an error"
	grep -q 'bad-redirect.*loop' answers
	grep -q 'redis.*"result":"error"' answers || fail "an answer forged a record"

	sed -i 's/PROBE_SECONDS) = (3, 8)/PROBE_SECONDS) = (1, 1)/' bastion.pl
	records http://a.example/slow | timeout 20 perl bastion.pl 192.0.2.1 >answers || fail "a slow answer was awaited"
	has "$(cat answers)" 'no answer within 1 s'
}

@test "probes that share a process keep their own results" {
	sed -i 's/PROBE_SECONDS) = (3, 8)/PROBE_SECONDS) = (1, 2)/' bastion.pl
	from_bastion http://a.example/{listing,next,slow,empty,next/2} >answers
	is "$(sed -E 's/^.("flaws":"([^"]*)")?.*"name":"[^"]*example([^"]*)".*"result":"([a-z]*).*/\3 \4 \2/' answers | xargs)" \
		'/listing answered listing,missing-asset /next answered /slow error /empty answered empty /next/2 answered'
}

@test "a wrong page and a full queue of connections are noticed" {
	has "$(from_bastion http://a.example/listing)" '"flaws":"listing,missing-asset"'
	for page in empty chunks/0; do has "$(from_bastion http://a.example/$page)" '"flaws":"empty"'; done
	lacks "$(from_bastion http://a.example/chunks/1)" flaws
	listens mystery 1883
	sed -i 's/LISTEN 0/LISTEN 6/' listeners
	has "$(perl host.pl)" 'accepts no more connections'
}

@test "the handshake tells when the certificate expires" {
	openssl req -x509 -newkey ed25519 -nodes -days 9 -subj '/O=Lab/CN=Lab CA' -keyout key -out cert 2>/dev/null
	timeout 20 openssl s_server -accept 127.0.0.1:0 -naccept 1 -key key -cert cert -www >server 3>&- &
	wait_for grep -q ACCEPT server
	said=$(perl host.pl "https://localhost:$(sed -n 's/^ACCEPT.*://p' server)/" </dev/null)
	has "$said" "\"ends\":\"$(openssl x509 -in cert -noout -enddate | cut -d = -f 2)"
	has "$said" '"issuer":"Lab CA"'
}

# Print what the host finds after opsdeck-query has limited the listeners.
find_limited()
{
	sh -c "$(sed -n '/^limit_listeners()/,/^}/p' "$src/src/host/opsdeck-query.sh"); limit_listeners" <listeners >limited
	OPSDECK_LISTENERS=limited perl host.pl </dev/null
}

@test "many descriptors of one socket hide no service" {
	perl -e 'print "tcp LISTEN 0 5 *:7000 *:* users:(", q{("child",pid=9999999,fd=3),} x 90000, qq{("parent",pid=9999998,fd=3))\n}' >listeners
	listens app 7001
	found=$(find_limited)
	has "$found" parent:7000
	has "$found" app:7001
	lacks "$found" incomplete
}

@test "a container with a range of ports hides no other" {
	{
		seq -f 'container 11 exposed "%g/udp"' 10000 30000
		seq -f 'container 11 port %g/udp 10000' 10000 30000
		printf 'container 11 %s\n' 'name /pbx' 'port 80/tcp 8080'
		printf 'container 12 %s\n' 'name /photos' 'pid 9999999' 'port 7000/tcp 7001'
	} >listeners
	found=$(find_limited)
	has "$found" photos:7001
	has "$found" pbx:8080
	lacks "$found" incomplete
}

@test "a flood of sockets or labels is reported, and spares privileged ports" {
	for line in 'tcp LISTEN 0 5 *:7000 *:*' 'udp UNCONN 0 0 *:7000 *:*' 'container 12 label "traefik.enable" "true"'; do
		perl -e 'print "$ARGV[0]\n" x 100000' "$line" >listeners
		listens mail 25
		found=$(find_limited)
		has "$found" incomplete
		has "$found" mail:25
	done
}
