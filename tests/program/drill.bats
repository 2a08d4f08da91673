#!/usr/bin/env bats
# The functions of opsdeck-drill that need no Docker. tests/lab/test_drills.sh and test_drill_isolation.sh run whole drills.
# shellcheck disable=SC2016

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	mkdir -p bin state disk/data
	cat "$src"/src/host/{images/common,without_rights,images/projects}.pl \
		"$src"/src/host/drill/{common,definition,isolation,sources,restore,containers,tables,dumps,logins,roles,sqlite,drill,rehearsal,schedule}.pl |
		sed -e "s|'/var/lib/opsdeck-drill'|'$PWD/state'|" -e "s|'/usr/local/lib/opsdeck'|'$PWD/bin'|" -e "s|^my .DISK = .*|my \$DISK = '$PWD/disk';|" >functions
	PATH=$PWD/bin:$PATH
	cat >live.json <<-'END'
		{"Id": "aa", "Name": "/wiki-app-1", "Image": "sha256:11", "image": {"Config": {"Labels": {"route": "wiki.example"}}},
		 "Config": {"Image": "wiki:1", "Cmd": ["serve"], "Env": ["PASSWORD=ä$b", "VIRTUAL_HOST=wiki.example"], "MacAddress": "02:00:00:00:00:01",
		  "Labels": {"traefik.enable": "true", "caddy": "wiki.example", "com.docker.compose.service": "app"}},
		 "HostConfig": {"NetworkMode": "host", "Binds": ["/srv/wiki:/data"], "PortBindings": {"80/tcp": [{"HostPort": "80"}]},
		  "RestartPolicy": {"Name": "always"}, "CapAdd": ["CAP_NET_ADMIN", "chown"], "SecurityOpt": ["seccomp=unconfined", "no-new-privileges:true"],
		  "Devices": [{"PathOnHost": "/dev/dri"}], "Sysctls": {"net.ipv6.conf.all.disable_ipv6": "0"}, "VolumesFrom": ["other"], "Dns": ["192.0.2.1"]},
		 "Mounts": [{"Type": "bind", "Source": "/srv/wiki", "Destination": "/data", "RW": true},
		  {"Type": "volume", "Name": "wiki_db", "Source": "/var/lib/docker/volumes/wiki_db/_data", "Destination": "/db", "RW": true}]}
	END
}

# call CODE: run it after the program's functions. $live is the container in live.json.
call() { { cat functions && printf '%s\n' 'my $live = from_json(read_file("live.json"));' "$1"; } >program && perl program 3>&-; }
stand_in() { printf '%s\n' '#!/bin/sh' "$2" | install /dev/stdin "bin/$1"; }

# copy_has EXPRESSION: print this part of the copy's definition d.
copy_has()
{
	call 'print copy_definition($live, $live, { "/srv/wiki" => { path => "$DISK/data/1" },
		"/var/lib/docker/volumes/wiki_db/_data" => { path => "$DISK/data/2", is_empty => 1 } }, 5e8)' |
		/usr/bin/python3 -c "import json, sys; d = json.load(sys.stdin.buffer); host = d['HostConfig']; print($1)"
}

@test "a copy has nothing of the host" {
	is "$(copy_has '[k for k in ("Binds", "PortBindings", "Devices", "Sysctls", "VolumesFrom") if k in host], "MacAddress" in d')" '[] False'
	is "$(copy_has 'host["NetworkMode"], host["Dns"], host["RestartPolicy"]["Name"]')" "opsdeck-drill ['127.0.0.1'] no"
	is "$(copy_has 'host["CapAdd"], host["SecurityOpt"], host["Memory"]')" "['CHOWN'] ['no-new-privileges:true'] 500000000"
	is "$(copy_has '[m.get("Source") or m["VolumeOptions"]["DriverConfig"]["Options"]["device"] for m in host["Mounts"]]')" \
		"['$PWD/disk/data/1', '$PWD/disk/data/2']"
}

@test "a copy has the live image and variables, but nothing that a proxy obeys" {
	is "$(copy_has 'd["Image"], d["Cmd"], ascii(d["Env"])')" "sha256:11 ['serve'] ['PASSWORD=\\xe4\$b', 'VIRTUAL_HOST=']"
	is "$(copy_has 'd["Labels"]["traefik.enable"], [d["Labels"].get(k) for k in ("route", "caddy", "com.docker.compose.service")]')" "false ['', None, None]"
}

@test "a mount that is not on the drill's disk is refused" {
	is "$(call 'print eval { copy_mount($live->{Mounts}[0], { "/srv/wiki" => { path => "/srv/wiki" } }) } // $@')" "a mount is not on the drill's disk"
}

@test "a restored link is never a mount" {
	mkdir -p files/srv/real live
	ln -s "$PWD/live" files/srv/link
	ln -s "$PWD" files/above
	mkfifo files/srv/pipe
	is "$(call 'print join " ", map { plain_entry("files", $_) // "-" } qw(/srv/real /srv/link /above/live /srv/pipe /../live)')" 'files/srv/real - - - -'
}

@test "only the drill's own containers are removed, and the rules stay until they are gone" {
	stand_in docker 'echo "$*" >>calls; [ "$1" != ps ] || printf "%s\n" opsdeck-drill-wiki-app-1 labelled-by-its-image'
	stand_in iptables 'echo "iptables $*" >>calls; exit 1'
	cp bin/iptables bin/ip6tables
	is "$(call 'eval { remove_copy() }; print $@')" 'a container of the drill cannot be removed'
	is "$(grep -v '^ps' calls)" 'rm -fv opsdeck-drill-wiki-app-1'
}

@test "no network is made without the firewall's rules" {
	stand_in docker 'echo "$*" >>calls'
	stand_in iptables 'exit 1'
	cp bin/iptables bin/ip6tables
	call 'make_network()'
	is "$(cat state/current calls 2>/dev/null)" '{"type":"obstacle","why":"firewall"}'
}

@test "a dump belongs to the project with the longest name in its path" {
	is "$(call 'my ($blog, @others) = map { +{ name => $_, directory => "/srv/$_" } } qw(blog blog-old);
		my @dumps = map { +{ place => $_, at => 1 } } qw(/b/blog-old.sql /b/all.sql /b/blog_2027.sql /b/weblog.sql);
		print join(" ", map {"$_->{place}=$_->{named}"} dumps_for($blog, ["app"], $_, @others)), ";" for \@dumps, [ @dumps[ 0, 1 ] ]')" \
		'/b/blog_2027.sql=1;/b/all.sql=0;'
}

@test "a dump is whole only with its last line" {
	stand_in docker 'cat >loaded'
	printf '%s\n' '-- PostgreSQL database dump' 'COPY t FROM stdin;' >short
	{ cat short && echo '-- PostgreSQL database dump complete'; } | gzip >whole
	head -c -4 whole >torn
	is "$(call 'for my $file (qw(short torn whole)) { my $pipe = open_dump($file); read($pipe, my $start, 40);
		print pipe_dump($pipe, $start, dump_header($start), "copy", "app") ? "whole " : "cut " }' 2>/dev/null)" 'cut cut whole '
	is "$(cat loaded)" "$(gzip -dc whole)"
}

@test "a project is due after a month, or after a day if that may help" {
	result() { printf '{"settings":"%s","type":"begin"}\n%s\n' "${4:-20 60}" "$3" >"state/result+$1" && touch -d "$2 days ago" "state/result+$1"; }
	result new 29 '{"outcome":"success"}' '5 5'
	result old 31 '{"outcome":"success"}'
	result killed 1 '{"outcome":"signal"}'
	result today 0 '{"outcome":"signal"}'
	result busy 1 '{"why":"busy"} {"outcome":"success"}'
	result large 1 '{"why":"size"} {"outcome":"success"}'
	result layers 1 '{"why":"layers"} {"outcome":"signal"}'
	result slow 1 '{"outcome":"timeout"}'
	result raised 1 '{"why":"size"} {"outcome":"success"}' '5 60'
	is "$(call 'print join " ", grep { is_due({ directory => "/$_" }, 20, 60) } qw(never new old killed today busy large layers slow raised)')" \
		'never old killed busy raised'
}

@test "a drill's unit has the time limit, and cleans up" {
	stand_in systemd-run 'printf "%s\n" "$@" >arguments'
	call 'start_drill({ directory => "/srv/wiki" }, 20, 45)'
	is "$(grep -E '^(RuntimeMaxSec|ExecStopPost)' arguments | xargs)" 'RuntimeMaxSec=2700 ExecStopPost=program clean'
}

@test "a copy that fills Docker's disk ends the drill" {
	stand_in docker 'echo /var/lib/docker'
	stand_in stat 'if [ -e asked ]; then echo 700 4096; else touch asked; echo 1000 4096; fi'
	stand_in iptables '[ -e checked ] && exit 1; [ "$*" != "-w -C OUTPUT -o opsdeck-drill -j DROP" ] || touch checked'
	stand_in ip6tables 'exit 0'
	is "$(call 'start_guard(); wait; print "alive"' 2>/dev/null || cat state/current)" '{"type":"obstacle","why":"layers"}'
}

@test "a drill that does not fit is not started" {
	call 'disk_size(1, { name => "media", way => "restored", sqlite_bytes => 0, saved => { bytes => 1e9, files => 1 } }); print "started"' >said
	is "$(cat said; grep -o '"why":"[a-z]*"' state/current)" '"why":"size"'
}

@test "a copy is as confined as the live container" {
	sed -i 's|"seccomp=unconfined"|"seccomp={\\"a\\":1}", "apparmor=strict", "label=disable", "systempaths=unconfined"|; s|"Dns":|"Runtime": "runsc", &|' live.json
	is "$(copy_has 'host["Runtime"], *host["SecurityOpt"]')" 'runsc seccomp={"a":1} apparmor=strict no-new-privileges:true'
	sed -i s/runsc/nvidia/ live.json
	is "$(copy_has 'host["Runtime"]')" runc
}

@test "an error that would stop a recovery is reported" {
	chmod 755 .
	printf '%s\n' '-- PostgreSQL database dump' '-- PostgreSQL database dump complete' >dump
	errors() {
		stand_in docker "! grep -q ^-- || echo 'ERROR:  $1' >&2"
		call 'my $pipe = open_dump("dump"); read($pipe, my $start, 40);
			load_dumps({ engine => "postgresql", container => $live, databases => { app => {} },
				dump => { pipe => $pipe, start => $start, header => dump_header($start), targets => ["app"], place => "dump", repository => "a b c" } })' 2>/dev/null
		tail -n 1 state/current
	}
	lacks "$(errors 'role "max" does not exist')" errors
	has "$(errors 'could not create unique index')" '"errors":"1"'
}

@test "a dump that a visitor may have uploaded never outranks another" {
	cat >choose <<-'END'
		my $tool = { Config => { Image => 'tools/postgres-backup:17' }, Mounts => [ { Type => 'bind', Source => '/b', RW => 1 } ] };
		for my $places ([qw(/b/wiki.sql /srv/wiki/wiki.sql)], [qw(/srv/wiki/a.sql /volumes/wiki_db/_data/b.sql /moved/wiki.sql)], ['/srv/wiki/declared']) {
			my $at;
			my $dumps = [ map { +{ place => $_, at => ++$at, declared => scalar /declared/ } } @$places ];
			mark_exposed({ dump => $dumps, copy => [ { name => '/srv/wiki', place => '/moved' } ] }, $live, $tool);
			print join(' ', map {"$_->{place}=$_->{named}"} dumps_for({ name => 'wiki', directory => '/srv/wiki' }, ['app'], $dumps)), ';';
		}
	END
	is "$(call "$(cat choose)")" '/b/wiki.sql=1;/srv/wiki/a.sql=0 /volumes/wiki_db/_data/b.sql=0 /moved/wiki.sql=0;/srv/wiki/declared=1;'
}

@test "titles, paths and the names of tables stay on the host" {
	stand_in nsenter 'echo "{\"title\":\"Secret TypeError\"}{\"part\":\"/secret.png\"}{\"title\":\"Secret terrors\"}{\"part\":\"/secret.png\"}"'
	is "$(call '$live->{ports} = [80]; $live->{State}{Pid} = 1; print pages_of($live, $live)' 2>log)" \
		'{"title":"#1 Error"}{"part":"#2"}{"title":"#3"}{"part":"#2"}'
	call 'report_tables("secret_db", sub {"secret_table\t1\n"}, { secret_table => { rows => 7, changed => 1 } }, name => "wiki_db")' 2>>log
	is "$(grep -oE 'secret|"rows":"7"' state/current)" '"rows":"7"'
	is "$(grep -cE '^#2 is the part /secret.png$|secret_table has 7 rows' log)" 2
}

@test "a copy without ports must stay up for a while" {
	is "$(call 'no warnings; @$live{qw(State ports)} = ({ Status => "running" }, []);
		for my $age (1, 60) {
			*copy_of = sub { +{ State => { Status => "running", StartedAt => POSIX::strftime("%Y-%m-%dT%H:%M:%SZ", gmtime time - $age) } } };
			print shortfall($live) || "ready", ";";
		}')" 'young;ready;'
}

@test "the drill ends if the restore beside it gives up or dies" {
	for step in '1:sound' '0:broken' 'give_up("busy"):' 'die "lost":died'; do
		is "$(call "no warnings; *provide_and_check = sub { ${step%:*} }; my \$await = provide_meanwhile();
			print eval { \$await->() ? 'sound' : 'broken' } // 'died'" 2>/dev/null)" "${step#*:}"
	done
}

@test "an image cannot put its container into another project's copy" {
	echo '[{"Name": "/app", "Image": "1", "State": {"Status": "running"}}, {"Name": "/guest", "Image": "2", "State": {"Status": "running"}}]' >container
	echo '[{"Id": "1"}, {"Id": "2", "Config": {"Labels": {"com.docker.compose.project.working_dir": "/srv/wiki"}}}]' >image
	stand_in docker 'if [ "$1" = ps ]; then echo aa bb; else cat "$1"; fi'
	is "$(call 'print map { name_of($_) } members_of({ directory => "/srv/wiki" })')" app
}

@test "root opens only plain files of a live container" {
	[ "$(id -u)" = 0 ] || skip "chroot needs root"
	mkfifo app.db
	# The writer sleeps until somebody opens the other end.
	is "$(call 'my $pid = fork || exit !open my $pipe, ">", "app.db";
		my $sleeps = sub { read_file("/proc/$pid/stat") =~ /\) S / };
		pause(0.01) until $sleeps->();
		copy_sqlite($ENV{PWD}, "/app.db");
		print $sleeps->() ? "closed" : "opened";
		kill KILL => $pid')" closed
}

@test "an SQLite database that the backup lacks is reported, however small" {
	[ "$(id -u)" = 0 ] || skip "chroot needs root"
	mkdir live disk/data/1
	sqlite3 live/saved.db 'CREATE TABLE t AS SELECT 1'
	cp live/saved.db live/lost.db
	cp live/saved.db disk/data/1
	call 'no warnings; *drop_rights = sub { };
		report_sqlite({ name => "data", source => "live", path => "$DISK/data/1", saved => { missing => 1 },
			mount => { Destination => "$ENV{PWD}/live" }, container => { State => { Pid => $$ } } })' 2>log
	is "$(grep -oE '"(absent|files)":"[a-z]*"|[a-z]*\.db' state/current | xargs)" 'absent:all files:sound'
	is "$(grep database log | xargs)" 'the database data/lost.db: missing the database data/saved.db: sound'
}

@test "a project is not drilled without its database" {
	call 'no warnings;
		*members_of = sub { map { +{ Name => "/$_", HostConfig => { NetworkMode => "own", Privileged => $_ eq "db" },
			Mounts => [ { Type => "volume", Name => $_, Source => "/$_", RW => 1 } ] } } qw(app db) };
		*find_places = sub { @$_{qw(files saved engine)} = (1, {}, $_->{name} eq "db" && "mysql") for @_; +{ snapshot => [ { at => 1 } ] } };
		*definition_files = *ask_docker = sub { };
		plan({})'
	is "$(grep -o '"why":"[a-z-]*"' state/current)" '"why":"left-out"'
}

@test "a database whose tables cannot be listed is not skipped" {
	stand_in docker 'case $(cat) in *pg_database*) echo wiki ;; *ON_ERROR_STOP*pg_stat_file*) exit "$(cat status)" ;; esac'
	for step in 0:listed 3:unknown; do
		echo "${step%:*}" >status
		is "$(call 'sub build_time { 1 } print live_databases("postgresql", $live) ? "listed" : "unknown"')" "${step#*:}"
	done
}

digest() { printf 'sha256:%064d' 0 | tr 0 "$1"; }

@test "only a major version that the host has found is rehearsed" {
	stand_in opsdeck-images "echo /srv/wiki wiki:1 wiki 2 $(digest 2); echo /srv/blog blog:1 blog 2 $(digest 3)"
	printf '%s\n' "/srv/wiki wiki:1@"{"$(digest 2)","$(digest 9)","$(digest 2),","$(digest 2),evil:1@$(digest 9)"} \
		"/srv/wiki blog:1@$(digest 3)" "/srv/wiki evil:1@$(digest 2)" '/srv/wiki ,' >input
	is "$(call 'my $project = { directory => "/srv/wiki" }; read_updates($project);
		print map { ("$_->{update} is ", $_->{changes}{"wiki:1"}{repository}, ";") } @{ $project->{updates} }' <input)" "wiki:1@$(digest 2) is wiki;"
}

@test "an update is rehearsed once, and a project only three times a day" {
	result() { echo "{\"rehearsal\":{\"update\":\"a@$(digest "$1")${4-}\"}}$3" >"state/rehearsal-$(digest "$1" | cut -c 8-19)+a"
		touch -d "$2 days ago" "state/rehearsal-$(digest "$1" | cut -c 8-19)+a"; }
	due() { call 'print map { substr $_->{update}, -1 } due_rehearsals({ directory => "/a", updates => [ map { +{ update => "a\@sha256:" . $_ x 64 } } 1 .. 6 ] })'; }
	result 1 2 '{"outcome":"success"}'
	result 2 2 '{"outcome":"success"} {"why":"pull"} {"outcome":"success"}'
	result 3 2 '{"outcome":"success"} {"outcome":"signal"}'
	result 4 2 '{"outcome":"success"}' ,other
	result 5 0 '{"outcome":"success"}' ,other
	is "$(due)" 2346
	result 7 0 '' && result 8 0 ''
	is "$(due)" ''
	call 'request("/a")'
	is "$(due)" 123456
}

@test "a new image brings its own settings, and none that a proxy obeys" {
	is "$(call '$live->{image}{Config} = { Cmd => ["serve"], Env => [qw(PATH=/1 DATA=/data VERSION=1)], Healthcheck => { Test => ["old"] } };
		@{ $live->{Config} }{qw(Env User Healthcheck)} = ([qw(A=1 DATA=/data PATH=/1 VERSION=1)], "own", { Test => ["old"] });
		$live->{Mounts} = [];
		replace_image($live, { Id => "sha256:22", Config => { Labels => { site => "wiki.example" }, Healthcheck => { Test => ["new"] } } });
		my $d = from_json(copy_definition($live, $live, {}, 1));
		print to_json([ @$d{qw(Image Env User)}, $d->{Cmd} // "-", $d->{Healthcheck}{Test}, $d->{Labels}{site} // "inherited" ])')" \
		'["sha256:22",["A=1","DATA=/data"],"own","-",["new"],""]'
}

@test "a rehearsal pulls by the digest, and removes only the images that nobody else has" {
	stand_in docker 'echo "$*" >>calls
		case $1 in
		pull) touch "has-${3%@*}" ;;
		image) [ -e "has-${4%@*}" ] && echo "[{\"Id\": \"id-${4%@*}\", \"RepoTags\": [$(cat "has-${4%@*}")]}]" || echo "[]" ;;
		images) echo id-renamed ;;
		ps) [ "$4" != ancestor=id-used ] || echo aa ;;
		esac'
	touch has-present
	call 'pull_image({ repository => $_, tag => 2, digest => $_ }) for qw(present new renamed tagged used);
		write_file(">", "has-tagged", q("tagged:2"));
		remove_images()'
	is "$(grep -E '^(pull|rmi)' calls | xargs)" 'pull -q new@new pull -q renamed@renamed pull -q tagged@tagged pull -q used@used rmi new@new'
	is "$(ls state/pulled)" ''
}
