#!/usr/bin/env bats
# A change is verified by comparing each site's pages. The shipped check probes a site that is described by a file, which
# the changes write. tests/lab/test_pages.sh does the same with real applications.

load ../tools/case.sh
load ../tools/terminal.sh

head='<link rel="stylesheet" href="s.css?a=1&amp;b=2"><script src=/app.js></script>'
body="<img data-src=/no src='../up/a.png'><a href=/news>News</a>{4000}"

# front TITLE [HEAD [BODY]]: print the line of a front page.
front() { echo "/ 200 text/html <html><title>$1</title>${2-$head}${3-$body}</html>"; }

# change STATE LINE...: add these lines to the site, and expect this state. $more has more YAML. Sets $said.
change()
{
	id=$(propose "{title: t, reason: r, ${more:-} steps: [{file: $tmp/a/site, host: a,
  content_base64: '$({ cat "$tmp/a/site" && printf '%s\n' "${@:2}"; } | base64 -w 0)'}]}")
	review "$id"
	said=$(approve_reviewed "$id" a 2>&1) || true
	[ "$(proposal_state "$id")" = "$1" ] || fail "not $1: $said"
}

# damage TEXT LINE...: the change is rolled back, with this text.
damage()
{
	step="a damaged page was not rolled back" change rolled-back "${@:2}"
	has "$said" "on a, gunicorn:8000: the page $1"
}

requested() { sort -u "$tmp/requests" | sed 's/^localhost:8000//' | xargs; }
clean_up() { terminal kill-server 2>/dev/null || true; }

setup()
{
	start_case
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p "$tmp/a" checks/services refs/a
	printf '%s\n' "$(front Wiki)" '/s.css?a=1&b=2 200 text/css {9000}' '/app.js 200 text/javascript {2000}' \
		'/up/a.png 200 image/png {500}' '/news 200 text/html <title>News</title>{3000}' >"$tmp/a/site"
	mkfifo "$tmp/port"
	"$src/tests/tools/site_server.py" "$tmp/a/site" "$tmp/requests" >"$tmp/port" 3>&- &
	read -r port <"$tmp/port"
	echo 'tcp LISTEN 0 5 127.0.0.1:8000 0.0.0.0:* users:(("gunicorn",pid=9999999,fd=3))' >"$tmp/listeners"
	cat "$src/tests/tools/divert.pl" "$src"/checks/services/{on_demand,probe,sockets,sites,flat_settings,traefik,containers,trials,greetings,pages,links,host}.pl \
		>"$tmp/host.pl"
	sed '/^commands:/,/^logs:/d; /^verify:/d; s/^applies:.*/applies: everywhere/' "$src/checks/services/check.yml" \
		>checks/services/check.yml
	cat >>checks/services/check.yml <<-END
		commands:
		  listeners: {argv: [/usr/bin/echo, /run/opsdeck-listeners], read: lines}
		  host:
		    argv: [/usr/bin/env, -C, $tmp, HOME=$tmp, SERVER_PORT=$port, OPSDECK_LISTENERS=listeners, perl, host.pl, "pages:", "{pages}"]
		    input: [reference]
		    timeout: 20s
		    read: {type: json-lines, empty: true}
	END
	echo 'gunicorn:8000 ok loopback' >refs/a/services
	echo "{estate: test, hosts: {a: {transport: local, scratch_dir: $tmp/a}}}" >fleet.yml
	git add -A
	git commit -qm 'fleet: a site'
}

@test "a lost style sheet, script or image rolls the change back" {
	damage '/ has lost its style sheet /s.css, which gets HTTP 404' '/s.css?a=1&b=2 404 text/html -'
	damage '/ has lost its image /up/a.png, which gets HTTP 403' '/up/a.png 403 text/html -'
	damage '/ has lost its script /app.js, which is now text/html' '/app.js 200 text/html <title>Wiki</title>'
	damage '/ has lost its image /uploads/a.png' "$(front Wiki "$head" '<img src=/uploads/a.png>{4000}')"
	damage '/ has style sheets of 40 bytes instead of 9000' '/s.css?a=1&b=2 200 text/css {40}'
	damage '/ no longer has a style sheet' "$(front Wiki '<link rel=stylesheet href=http://old.example/s.css>')"
}

@test "an error page with the status 200 rolls the change back" {
	damage '/ has lost its title "Wiki"' '/ 200 text/html Fatal error: Uncaught TypeError'
	damage '/ now has the title "Database Error"' "$(front 'Database Error')"
	damage '/ now has the title "Fehler", and' "$(front Fehler '' '{1500}')"
	damage '/ has shrunk from' "$(front Wiki "$head" '')"
	damage '/ breaks off' "/ 200 text/html <html><title>Wiki</title>$head$body"
	damage '/ is now application/octet-stream' '/ 200 application/octet-stream <?php'
	damage '/ now has the title "Welcome to nginx!"' "$(front 'Welcome to nginx!')"
}

@test "new names, new content and repairs pass" {
	change committed "$(front 'Our Wiki')"
	has "$said" "pages: 1 ok"
	lacks "$said" "not verified"
	change committed "$(front 'Our Wiki' '<link rel=stylesheet href=/2.css>')" '/2.css 200 text/css {900}' '/s.css?a=1&b=2 404 text/html -'

	step="an author adds a broken image, and shortens the text"
	change committed "$(front 'Our Wiki' '<link rel=stylesheet href=/2.css>' '<img src=/up/a.png><img src=/typo.png>{1500}')"
	step="a server that limits the rate of requests"
	change committed '/up/a.png 429 text/html -'
	step="a placeholder or an error gives way to a small page"
	front 'Apache2 Debian Default Page' >>"$tmp/a/site"
	change committed "$(front Hello '' '')"
	front Error >>"$tmp/a/site"
	change committed '/ 200 application/json {}'
}

@test "a page may be replaced if the proposal announces it" {
	more='verify: [{check: services, host: a, announce: "gunicorn:8000"}],' change committed "$(front Closed '' '')"
}

@test "no link is followed, and no request leaves the origin" {
	front Wiki "$head<link rel=prefetch href=/delete/1><script>'<img src=/delete/2>'</script><!-- <img src=/delete/3> -->" \
		"<a href=/delete/4>x</a><iframe src=/delete/5></iframe><img src=http://other.example:8000/other/6>
<img src=//localhost:81/other/7><img src=/away>" | tr -d '\n' >>"$tmp/a/site"
	printf '\n%s\n' '/away 302 text/html http://other.example:8000/other/8' >>"$tmp/a/site"
	change committed '/news 500 text/html -'
	[[ $(requested) != */delete/* ]] || fail "a link was followed"
	[[ $(requested) != */other/* ]] || fail "a request has left the origin"
	is "$(requested)" '/ /app.js /away /s.css?a=1&b=2 /sitemap.xml'
	is "$(sort -u "$tmp/connections")" 127.0.0.1:8000
}

@test "a listed page is compared, but only around a change" {
	sed -i 's|transport: local|&, params: {pages: ["gunicorn:8000 /news /gone"]}|' fleet.yml
	git commit -qam 'fleet: more pages'
	sweep
	[ "$(requested)" = / ] || fail "a sweep has fetched pages"
	damage '/news gets HTTP 404' '/news 404 text/html -'

	step="an edit by the site's users is no alarm"
	printf '%s\n' '/news 404 text/html -' "$(front Other '' '')" >>"$tmp/a/site"
	sweep
	has "$("$opsdeck" status --all a services)" "1 of them probed"
	change committed "$(front Another '' '')"
}

@test "a change is not verified while a page gives no answer" {
	sed -i 's|transport: local|&, params: {pages: ["gunicorn:8000 /news"]}|' fleet.yml
	git commit -qam 'fleet: more pages'
	change committed '/news 503 text/html -'
	has "$said" "applied, not verified: no probe has tested the pages of gunicorn:8000"
}

@test "one key proposes the suggested pages, and none is requested before" {
	links='<a href=/news>n</a><a href="/item/1/delete">d</a><a href="?id=7">d</a><a href=/x rel=nofollow>x</a><a href=//else.example/y>y</a>'
	echo '/sitemap.xml 200 text/xml <sitemapindex><loc>http://localhost:8000/sitemap-1.xml</loc>' >>"$tmp/a/site"
	echo '/sitemap-1.xml 200 text/xml <urlset><loc>http://localhost:8000/deep/page.html</loc><loc>/a.zip</loc>' >>"$tmp/a/site"
	change committed "$(front Wiki "$head" "$links{4000}")"
	sweep
	lacks "$(requested)" /news
	lacks "$(requested)" /deep
	terminal new-session -d -x 80 -y 24
	cockpit "$opsdeck"
	shows operator
	enter :services
	shows gunicorn:8000
	keys Down p
	shows "x  compare"
	keys x
	shows "press A to approve"
	has "$("$opsdeck" proposal show P-2)" 'gunicorn:8000 /news /deep/page.html"]'
}

@test "a new title, encoded links and a split bundle are harmless" {
	change committed "$(front 'Exceptional Coffee' "$head" '<img src="&#x2F;up&#47;a.png">{4000}')"
	printf '%s\n' "$(front Wiki '<script src=/config.js></script><script src=/a.js></script>')" '/config.js 200 text/javascript {100}' \
		'/a.js 200 text/javascript {200000}' >>"$tmp/a/site"
	change committed "$(front Wiki '<script src=/config.js></script><script src=/b.js></script><link rel=modulepreload href=/c.js>')" \
		'/b.js 200 text/javascript {30000}'
}

@test "a tag inside an attribute is not requested" {
	front Wiki "$head" "<input value=\"<img src=/delete/1>\"><p title='<img src=/delete/2>'><img alt=\"a > b\" src=/up/a.png>{4000}" >>"$tmp/a/site"
	change committed '/unused 200 text/html -'
	has "$(requested)" /up/a.png
	lacks "$(requested)" /delete
}
