#!/usr/bin/env bats
# Updates of packages, with a stand-in for apt. tests/lab/test_updates.sh has the real one.

load ../tools/case.sh
load ../tools/terminal.sh
load ../tools/updates.sh

setup()
{
	start_case
	make_updates_estate
}

clean_up() { terminal kill-server 2>/dev/null || true; }
# review_offer HOST: review the proposal that waits for this host, and set $id. The first sweep finds new failures.
review_offer()
{
	sweep && sweep
	echo "$1" >"$tmp/host"
	id=$("$opsdeck" proposal list --all | grep -E "waiting.*\s$1\s" | grep -o '^P-[0-9]*') || fail "nothing is proposed for $1"
	review "$id"
}
fail_on_a()
{
	publish a bad lib
	publish b bad lib tool
	review_offer a
	refused 1 "rolled back" approve_reviewed "$id" a
}

@test "the title of an update names its first packages" {
	publish a less mariadb rsync tool
	publish b less mariadb rsync tool zip
	sweep
	has "$("$opsdeck" proposal list --all)" 'Upgrade less, mariadb, rsync and tool'
	has "$("$opsdeck" proposal list --all)" 'Upgrade less, mariadb, rsync and 2 more packages'
}

# The check `services` reads the results of its probes from $tmp/results.
watch_services()
{
	mkdir -p checks/services refs/a
	sed '/^commands:/,/^logs:/d; /^verify:/d; s/^applies:.*/applies: everywhere/' "$src/checks/services/check.yml" \
		>checks/services/check.yml
	cat >>checks/services/check.yml <<-END
		commands:
		  listeners: {argv: [/usr/bin/echo, /run/opsdeck-listeners], read: lines}
		  host: {argv: [/usr/bin/cat, $tmp/results], read: json-lines}
	END
}

# offer_breaking_update PATTERN: the update of host a will break the services that match.
offer_breaking_update()
{
	watch_services
	printf '{"name": "%s", "result": "answered", "text": "HTTP 200"%s}\n' app:81 ', "unit": "app.service"' \
		wiki:82 ', "unit": "wiki.service"' box:83 ', "container": "box"' http://shop/ '' | tee "$tmp/good" >"$tmp/results"
	cat >>"$tmp/data/steps/package.sh" <<-END
		do_apply() { sed -E '\\#$1#s/answered/error/' $tmp/good >$tmp/results; }
		do_show() { was 'migrates app' || echo undoable; }
		do_undo() { cp $tmp/good $tmp/results; echo "the old versions are back"; }
	END
	echo 'maintenance: [00:00-12:00, 12:00-00:00]' >policy.yml
	git add -A && git commit -qm "watch the services"
	echo 'source app,app-data app.service' >>"$tmp/a/state"
	publish a app app-data lib
	sweep
}

is_in() { [ "$(proposal_state "$1")" = "$2" ]; }

# break_on_a PATTERN: let that update run unattended. Sets $said to the briefing.
break_on_a()
{
	offer_breaking_update "$1"
	shown=$("$opsdeck" proposal review updates </dev/null | field review-hash)
	"$opsdeck" proposal approve updates --review-hash "$shown" -m r --confirm "1 change" --window </dev/null
	wait_for is_in P-1 rolled-back
	said=$(briefing)
}

# approve_conversion KEY...: schedule a breaking update that may convert data, after typing these keys.
approve_conversion()
{
	echo 'migrates app' >"$tmp/a/state"
	offer_breaking_update app
	terminal new-session -d -x 80 -y 50
	enter "$opsdeck proposal review updates"
	shows "If the update of a fails, its service stays down"
	for key in "$@" w; do enter "$key"; done
	shows "own words"
	enter "It is time."
	shows "1 change to apply"
	enter "1 change"
}

@test "an update that may convert data is rolled back if the approver has allowed it" {
	approve_conversion r
	wait_for is_in P-1 rolled-back
	cmp "$tmp/good" "$tmp/results"
	wait_for grep -r 'rollback: .*allowed' changes
	has "$("$opsdeck" proposal show P-1)" "allowed by the approver"
	refused 2 "proposal review updates" "$opsdeck" proposal show updates
}

@test "otherwise such an update waits for a decision" {
	approve_conversion r r
	wait_for is_in P-1 held
	has "$(briefing)" "NOT ROLLED BACK, since the new version may have converted data"
}

@test "that choice is not offered if the host boots a new kernel, since the update would wait anyway" {
	echo 'migrates app' >"$tmp/a/state"
	printf '%s\n' 'do_state() { echo "boot 1"; }' 'do_show() { :; }' >>"$tmp/data/steps/reboot.sh"
	offer_breaking_update app
	has "$(request review '{"id":"P-1"}')" may_convert
	publish a app linux-image-6.1.0-9-amd64
	review_offer a
	has "$view" reboot
	[[ $(request review "{\"id\":\"$id\"}") != *may_convert* ]] || fail "it promises a rollback that will not happen"
}

@test "only the packages of a failed service are held back" {
	echo 'kernel unchanged' >"$tmp/a/state"
	break_on_a 'app|shop'
	has "$said" "probably caused by app=2, app-data=2; on a, app:81"
	lacks "$said" "press p"
	publish b app-data lib
	review_offer b
	has "$view" "except=app-data "
	lacks "$view" FAILED
}

@test "all packages are suspect if another service fails too" {
	echo 'kernel unchanged' >"$tmp/a/state"
	break_on_a 'app|wiki'
	has "$said" "press p"
}

@test "all packages are suspect if a container fails too" {
	echo 'kernel unchanged' >"$tmp/a/state"
	break_on_a 'app|box'
	has "$said" "press p"
}

@test "all packages are suspect if the kernel may have changed" {
	break_on_a app
	has "$said" "press p"
}

@test "all packages are suspect if more than ten of them break" {
	echo 'kernel unchanged' >"$tmp/a/state"
	echo "do_apply() { echo result broken $(echo app{1..11}); false; }" >>"$tmp/data/steps/package.sh"
	publish a app{1..11} lib
	review_offer a
	refused 1 "rolled back" approve_reviewed "$id" a
	lacks "$("$opsdeck" proposal show "$id")" "probably caused by"
}

@test "the review names an updated service that no probe asks" {
	echo 'do_show() { old simulation | sed "s/^/add /"; }' >>"$tmp/data/steps/package.sh"
	watch_services
	printf '{"skipped": "port %s of %s", "text": "unknown"}\n' 6999 photos 7000 wiki 7001 bystander >"$tmp/results"
	echo '{"name": "photos:8920", "result": "answered", "text": "listens", "flaws": "not-http"}' >>"$tmp/results"
	# Of the two ports with declared URLs, only that of the blog has one that works.
	{
		printf '{"covered": "port %s of %s", "by": "http://%s/"}\n' 7002 hook bad 7003 blog bad 7003 blog good
		printf '{"name": "http://%s/", "result": "%s", "text": "HTTP", "unlisted": "1"}\n' bad error good answered
	} >>"$tmp/results"
	echo 'photos:8920 not-http loopback' >refs/a/services
	git add -A && git commit -qm "watch the services"
	publish a photos wiki hook blog
	review_offer a
	has "$view" "errors of photos, wiki, hook;"
	lacks "$view" bystander
	has "$("$opsdeck" proposal review updates </dev/null | tr -s ' \n' ' ')" "NO PROBE will notice"
}

@test "the review names an updated service that only has to listen" {
	cat >>"$tmp/data/steps/package.sh" <<-'END'
		do_show() {
			old simulation | sed "s/^/add /"
			fact held packages=bystander
			fact restarts units=mail@-.service
		}
	END
	sed -i '/^include:/d' "$tmp/data/steps/compose.yml"
	printf '%s\n' 'do_show() { echo "note an update"; }' 'do_apply() { true; }' >"$tmp/data/steps/compose.sh"
	watch_services
	printf '{"name": "%s:%s", "silent": "%s"}\n' ftpd 21 ftpd mail@- 25 mail@- mail@- 587 mail@- bystander 143 bystander >"$tmp/results"
	printf '%s open loopback\n' ftpd:21 mail@-:25 mail@-:587 bystander:143 >refs/a/services
	git add -A && git commit -qm "watch the services"
	publish a ftpd libssl bystander-client
	review_offer a
	for view in "$view" "$("$opsdeck" proposal review updates </dev/null)"; do
		has "$(echo "$view" | tr -s ' \n' ' ')" "NO PROBE will notice errors of ftpd, mail; no login is tried"
	done

	step="many services"
	seq 10 23 | sed 's/.*/{"name": "ftpd:&", "silent": "a-long-daemon-&"}/' >"$tmp/results"
	publish a a-long-daemon-{10..23}
	review_offer a
	has "$(echo "$view" | tr -s ' \n' ' ')" "a-long-daemon-21 and 2 more; no login"

	step="an image"
	printf '{"name": "%s:1883", "silent": "%s", "project": "%s"}\n' broker broker shop bystander bystander blog >"$tmp/results"
	printf '{"name": "%s:80", "container": "%s", "project": "%s"}\n{"skipped": "port 80 of %s", "text": "t"}\n' \
		cart cart shop cart diary diary blog diary >>"$tmp/results"
	sweep
	review "$(propose "{title: t, reason: r, steps: [{compose: /srv/shop, host: a, do: update, in: c.yml,
		from: 'mq:1', to: 'mq:2@sha256:$(printf %064d 0)'}]}")"
	has "$view" "NO PROBE will notice errors of broker;"
	has "$view" "NO PROBE will notice errors of cart;"
	lacks "$view" diary
}

@test "a probe of another service does not verify the update of one that has none" {
	echo 'do_show() { old simulation | sed "s/^/add /"; }' >>"$tmp/data/steps/package.sh"
	watch_services
	printf '%s\n' '{"name": "app:80", "result": "answered", "text": "HTTP 200", "ms": "1"}' \
		'{"skipped": "port 7000 of wiki", "text": "unknown"}' '{"name": "ftpd:21", "silent": "ftpd"}' >"$tmp/results"
	printf '%s\n' 'app:80 ok loopback' 'ftpd:21 open loopback' >refs/a/services
	git add -A && git commit -qm "watch the services"
	publish a wiki ftpd
	review_offer a
	has "$(approve_reviewed "$id" a 2>&1 | tr -s ' \n' ' ')" "applied, not verified: no probe has tested wiki, ftpd on a"
	has "$(git log -1)" "Verified: no: applied, not verified"
	has "$(git grep -h "" HEAD -- "changes/*/$id.yml")" "state: applied"

	step="an update that touches neither"
	publish a app
	review_offer a
	approve_reviewed "$id" a
	has "$(git log -1)" "Verified: the services still answer"
}

@test "one key proposes a probe for such a service" {
	watch_services
	echo '{"skipped": "port 7000 of wiki", "text": "unknown", "scheme": "http"}' >"$tmp/results"
	git add -A && git commit -qm "watch the services"
	sweep
	terminal new-session -d -x 80 -y 24
	cockpit "$opsdeck"
	shows operator
	enter :services
	enter /wiki
	shows "port 7000"
	keys Down Down p
	shows "x  probe"
	keys x
	shows "press A to approve"
	has "$("$opsdeck" proposal show P-1)" 'urls: ["http://localhost:7000/"]'
}

@test "the briefing says that an installed update still needs a reboot" {
	publish a lib
	has "$(briefing)" "routine updates on a: "
	printf '%s\n' '0 upgraded, 0 newly installed' 'Reboot 1790000000' >"$tmp/b/apt"
	has "$(briefing)" "routine updates on 2 hosts (1 pending reboot): "
}

@test "after a failure, the review says how to get the updates that are held back" {
	fail_on_a
	publish b bad lib
	sweep && sweep
	has "$("$opsdeck" proposal review updates </dev/null)" "skip the bad version with p"
}

@test "an update that was reported as missing stays so until it is installed" {
	publish a lib
	echo Unenrolled >>"$tmp/a/apt"
	has "$(briefing)" "1 warn"
	publish a lib
	has "$(briefing)" "1 warn"
	publish a tool
	lacks "$(briefing)" "1 warn"
}

@test "after a failure, one skipped version frees the rest on all hosts" {
	fail_on_a
	review_offer b
	has "$view" "except=bad,lib "
	has "$("$opsdeck" proposal list)" "failed (rolled back)"
	has "$(briefing)" "held back since P-1 failed on a: 2 security updates"
	step="the skip"
	approve "$(propose '{param: updates_skip, add: bad=2, host: a}')" repo
	review_offer b
	has "$view" "except=bad "
	has "$view" "FAILED on a"
	step="the rest has worked"
	review_offer a
	approve_reviewed "$id" a
	review_offer b
	has "$view" "except=bad "
	lacks "$view" "FAILED on a"
}

@test "a version that was downgraded by hand comes back with a warning" {
	publish a lib
	review_offer a
	lacks "$view" DOWNGRADED
	approve_reviewed "$id" a
	: >"$tmp/a/apt"
	publish b lib
	review_offer b
	lacks "$view" DOWNGRADED
	publish a tool lib
	review_offer a
	has "$view" "DOWNGRADED lib=2 on a after P-1;"
	step="after an ordinary proposal"
	approve "$(propose '{title: t, reason: r, steps: [{package: all, do: upgrade, host: a}]}')" a
	: >"$tmp/a/apt"
	publish a tool lib other
	review_offer a
	has "$(tr -s ' \n' ' ' <<<"$view")" "tool=2 on a after P-"
	has "$(tr -s ' \n' ' ' <<<"$view")" "lib=2 on a after P-"
	lacks "$view" "other=2"
}

@test "going back from a later update is no downgrade by somebody else" {
	local versions
	echo "do_state() { echo \"simulation lib \$(cat $tmp/versions)\"; }" >>"$tmp/data/steps/package.sh"
	for versions in '1 2' '2 3' '3 2'; do
		echo "$versions" >"$tmp/versions"
		id=$(propose '{package: all, do: upgrade, host: a, reason: r}')
		review "$id"
		has "$view" "upgrade all packages on a"
		lacks "$view" DOWNGRADED
		approve_reviewed "$id" a
	done
	step="after a downgrade by hand"
	echo '1 2' >"$tmp/versions"
	review "$(propose '{title: t, reason: (no reason yet), steps: [{package: all, do: upgrade, host: a}]}')"
	has "$view" "DOWNGRADED lib=2 on a after $id;"
	lacks "$view" "no reason yet"
}

@test "only the host of a failure can clear its versions" {
	fail_on_a
	echo b >"$tmp/host"
	touch "$tmp"/{a,b}/tolerant
	approve "$(propose '{title: t, reason: r, steps: [{package: all, do: upgrade, host: b}]}')" b
	review_offer b
	has "$view" "except=bad,lib "
	step="a newer version"
	sed -i '/bad/s/(2/(3/' "$tmp/a/apt"
	review_offer a
	lacks "$view" "except="
	approve_reviewed "$id" a
	review_offer b
	lacks "$view" "except="
}

@test "old lists are refreshed at the review, before any version is chosen" {
	publish a lib
	touch -d '4 days ago' "$tmp/a/lists"
	sweep
	lacks "$("$opsdeck" proposal list --all)" Upgrade
	has "$(briefing)" "held back since the package lists are old"
	terminal new-session -d -x 80 -y 50
	enter "$opsdeck proposal review updates"
	shows "own words"
	enter "They are old."
	shows "to apply it now"
	enter "1 change"
	shows "1 change"
	shows "leave all"
}

@test "the briefing names an approved update that a failure elsewhere has stopped" {
	echo 'maintenance: [00:00-12:00, 12:00-00:00]' >policy.yml
	git add -A && git commit -qm "an open window"
	publish a bad lib
	publish b lib tool
	sweep
	shown=$("$opsdeck" proposal review updates </dev/null | field review-hash)
	"$opsdeck" proposal approve updates --review-hash "$shown" -m r --confirm "2 changes" --window </dev/null
	is_replaced() { sweep && [ "$(proposal_state P-2)" = withdrawn ]; }
	wait_for is_replaced
	has "$("$opsdeck" briefing | grep 'not run on b')" "FAILED on a (P-1); a new proposal"
}

@test "the briefing says where to look if nothing replaces a stopped update" {
	echo 'maintenance: [00:00-12:00, 12:00-00:00]' >policy.yml
	git add -A && git commit -qm "an open window"
	publish a bad lib
	publish b lib
	sweep
	shown=$("$opsdeck" proposal review updates </dev/null | field review-hash)
	"$opsdeck" proposal approve updates --review-hash "$shown" -m r --confirm "2 changes" --window </dev/null
	is_withdrawn() { sweep && [ "$(proposal_state P-2)" = withdrawn ]; }
	wait_for is_withdrawn
	has "$("$opsdeck" briefing | grep 'not run on b')" "no longer proposed: see \`opsdeck get updates\`"
}

@test "a review follows an update that is replaced while the hosts are read" {
	publish a lib
	sweep
	mkfifo "$tmp/pause"
	"$opsdeck" proposal review updates </dev/null >"$tmp/view" 2>&1 &
	wait_for test -e "$tmp/paused"
	publish a lib tool
	sweep
	: >"$tmp/paused"
	wait $!
	has "$(cat "$tmp/view")" "proposals P-2"
}

@test "an undecided update does not block the removal of its host" {
	publish b lib
	sweep
	refused 2 "use --yes" "$opsdeck" host remove b
	refused 5 "opsdeck proposal review P-1" "$opsdeck" host rename b c
}

@test "80 columns show the new version and the class" {
	echo 'Inst openssh-sftp-server [1:9.2p1-2+deb12u9] (1:9.2p1-2+deb12u10 Debian-Security:12 [all])' >"$tmp/a/apt"
	sweep
	terminal new-session -d -x 80 -y 24
	cockpit "$opsdeck"
	shows operator
	enter :updates
	shows "deb12u10  security  P-1"
}

@test "an update that nothing can test says so in every review, and is not called verified" {
	publish a lib
	review_offer a
	for view in "$view" "$("$opsdeck" proposal review updates </dev/null)"; do
		has "$(echo "$view" | tr -s ' \n' ' ')" "NO PROBE will test this change"
	done
	has "$(approve_reviewed "$id" a 2>&1)" "applied, not verified"
}

@test "a service that answers does not verify the update of a container without a probe or health check" {
	watch_services
	echo '{"name": "blog:80", "container": "blog", "result": "answered", "text": "HTTP 200", "ms": "1"}' >"$tmp/results"
	echo 'blog:80 ok loopback container=blog' >refs/a/services
	stand_in_for_compose 'unchecked worker' 'unchecked blog blog-cron'
	review_image_update
	has "$view" "NO PROBE or health check will notice errors of worker;"
	has "$(approve_reviewed "$id" a 2>&1 | tr -s ' \n' ' ')" "applied, not verified: no probe has tested worker on a"
}

# stand_in_for_compose LINE...: the state of each compose step has these lines.
stand_in_for_compose()
{
	sed -i '/^include:/d' "$tmp/data/steps/compose.yml"
	printf '%s\n' "$@" >"$tmp/bound"
	printf '%s\n' "do_state() { cat $tmp/bound; }" 'do_show() { echo "note an update"; }' 'do_apply() { true; }' >"$tmp/data/steps/compose.sh"
	git add -A && git commit -qm "watch the services"
	sweep
}
review_image_update() # [HOST]
{
	id=$(propose "{title: t, reason: r, steps: [{compose: /srv/shop, host: ${1:-a}, do: update, in: c.yml,
		from: 'mq:1', to: 'mq:2@sha256:$(printf %064d 0)'}]}")
	review "$id"
}

# fail_late PATTERN: the update P-1 of host a succeeds, and then the services that match fail.
fail_late()
{
	sed -E "\\#$1#s/answered/error/" "$tmp/good" >"$tmp/results"
	sweep
}
update_a()
{
	echo 'kernel unchanged' >"$tmp/a/state"
	offer_breaking_update nothing
	review P-1
	approve_reviewed P-1 a
	publish a
}

@test "a version that fails soon after its update is named by the problem, and goes to no further host" {
	update_a
	lacks "$(git grep -h '' HEAD -- changes)" items_before
	must_commit "$(propose "{title: later, reason: r, steps: [{file: $tmp/a/other, host: a, content: x}]}")" a
	publish b app-data lib

	step="a service that the update has not touched"
	fail_late wiki
	review_offer b
	[[ $view != *FAILED* ]] || fail "an update is blamed for what it has not touched"

	step="its own service"
	fail_late 'wiki|app'
	has "$("$src/tests/tools/mcp-call" findings '{"host": "a"}' "$opsdeck" agent mcp)" "soon after P-1"
	has "$("$opsdeck" proposal show P-1)" "FAILED soon afterwards"
	fail_late nothing
	"$opsdeck" server stop
	review_offer b
	has "$view" "app-data=2 was part of a change that has FAILED on a (P-1)"
	publish b lib
	review_offer b
	lacks "$view" FAILED
}

@test "a failure after a quarter of an hour holds no version back" {
	opsdeck=$build/tests/tools/moved_clock
	echo 0 >"$tmp/clock"
	update_a
	echo 960 >"$tmp/new" && mv "$tmp/new" "$tmp/clock"
	fail_late app
	lacks "$("$opsdeck" proposal show P-1)" FAILED
}

@test "an image that fails soon after its update goes to no further host" {
	watch_services
	printf '{"name": "%s:80", "container": "%s", "result": "answered", "text": "HTTP 200", "ms": "1"}\n' shop shop |
		tee "$tmp/good" >"$tmp/results"
	stand_in_for_compose 'container web shop mq:1 id' "pull mq:2 sha256:$(printf %064d 0)"
	review_image_update
	approve_reviewed "$id" a
	fail_late shop
	review_image_update b
	has "$view" "FAILED on a"
}
