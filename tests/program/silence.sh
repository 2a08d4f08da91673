#!/bin/sh
# Acknowledging, waiving and maintenance from the command line, with real drift and real commits.
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

finding() { "$opsdeck" status "$1" files --json; }
# becomes HOST TEXT: sweep until the finding's JSON has the text.
becomes() {
	for _ in $(seq 100); do
		"$opsdeck" sweep >/dev/null
		case $(finding "$1") in *"$2"*) return ;; esac
	done
	fail "$1 never had $2: $(finding "$1")"
}
id_of() { "$opsdeck" silence list 2>/dev/null | awk -v kind="$1" '$2 == kind { print $1 }'; }

box=$tmp/box
mkdir "$box" "$tmp/data/checks"
cp -R "$src/checks/files" "$tmp/data/checks"
echo hello >"$box/motd"
"$opsdeck" init "$tmp/ops" >/dev/null
cd "$tmp/ops"
{
	printf 'estate: test\nhosts:\n'
	for host in a b; do echo "  $host: {transport: local, labels: [scratch], scratch_dir: $box}"; done
} >fleet.yml
echo "rules: []" >policy.yml
git commit -qam "fleet: two hosts"
adopt >/dev/null
becomes a '"state": "ok"'

step="only a problem can be acknowledged"
refused 5 "reports no problem" "$opsdeck" silence ack a files -m early
echo more >>"$box/motd"
becomes a '"state": "drift"'
becomes b '"state": "drift"'

step="an acknowledgement needs a reason"
refused 2 "give a reason" "$opsdeck" silence ack a files -m " "
step="an acknowledgement lasts 30 days at most"
refused 2 "30d at most" "$opsdeck" silence ack a files --for 31d -m later
refused 2 "like 30m" "$opsdeck" silence ack a files --for soon -m later
refused 2 "like 30m" "$opsdeck" silence ack a files --for 3 -m later
refused 4 "no finding" "$opsdeck" silence ack nowhere files -m later

step="an acknowledgement says who, why and until when"
has "$("$opsdeck" silence ack a files -m "Kim knows, password=hunter2hunter2")" ": S-1"
has "$(finding a)" '"acknowledged": true'
has "$(finding b)" '"acknowledged": false'
text=$("$opsdeck" silence list --json)
has "$text" "\"by\": \"$(id -un)\""
has "$text" "Kim knows"
lacks "$text" hunter2
seconds() { date -d "$(printf '%s\n' "$text" | sed -n "s/.*\"$1\": \"\(.*\)\".*/\1/p")" +%s; }
[ $(($(seconds until) - $(seconds from))) = 86400 ] || fail "it does not last 24 hours: $text"
has "$("$opsdeck" status --all)" "drift, acknowledged"
has "$("$opsdeck" status)" "1 acknowledged"

step="an acknowledgement is audited"
has "$("$opsdeck" server audit --json)" "Kim knows"

step="an acknowledgement survives a restart"
"$opsdeck" server stop >/dev/null
"$opsdeck" sweep >/dev/null
has "$(finding a)" '"acknowledged": true'

step="another edit of the file ends the acknowledgement"
echo evil >>"$box/motd"
becomes a '"acknowledged": false'

step="the server ends an acknowledgement on time"
"$opsdeck" silence ack a files --for 1s -m "a moment" >/dev/null
for _ in $(seq 600); do
	[ -n "$(id_of acknowledgement)" ] || break
	sleep 0.1
done
has "$(finding a)" '"acknowledged": false'

step="a waiver is committed and leaves the reference alone"
refused 2 "366d at most" "$opsdeck" silence waive a files --for 367d -m never
refused 4 "no such failing item" "$opsdeck" silence waive a files --item /etc/other -m why
ssh-keygen -q -t ed25519 -N "" -f "$tmp/key"
git config --global gpg.format ssh
git config --global user.signingkey "$tmp/key"
git config --global commit.gpgsign true
"$opsdeck" silence waive a files -m "until the move: #12" >/dev/null
has "$(git cat-file commit HEAD)" "BEGIN SSH SIGNATURE"
[ "$(git show --name-only --format= HEAD)" = waivers.yml ] || fail "the commit changes other files"
has "$(git log -1)" "Approved-by: $(id -un)"
has "$(cat waivers.yml)" "$box/motd"
has "$("$opsdeck" diff a files)" "+ | evil"
"$opsdeck" repo validate >/dev/null

step="a waived finding is counted as waived"
has "$(finding a)" '"state": "waived"'
has "$("$opsdeck" status --json)" '"waived": 1'
has "$("$opsdeck" sweep)" "1 waived"
has "$("$opsdeck" briefing)" "1 drift, 1 waived"

step="another file is not waived"
echo evil >"$box/intruder"
becomes a '"state": "drift"'
rm "$box/intruder"
becomes a '"state": "waived"'

step="ending a waiver is a commit"
"$opsdeck" silence end "$(id_of waiver)" -m "moved early" >/dev/null
lacks "$(git show HEAD:waivers.yml)" motd
has "$(finding a)" '"state": "drift"'
refused 4 "not in force" "$opsdeck" silence end S-999 -m why

step="maintenance from now"
refused 4 "no host c" "$opsdeck" silence maintenance a c -m disks
"$opsdeck" silence maintenance a --for 3h -m "new disks" >/dev/null
has "$(finding a)" '"maintenance": true'
has "$(finding b)" '"maintenance": false'
echo hello >"$box/motd"
becomes a '"state": "ok"'
"$opsdeck" silence end "$(id_of maintenance)" -m finished >/dev/null
has "$(finding a)" '"maintenance": false'

step="a window opens by the local time"
"$opsdeck" server stop
export TZ=JST-9
echo "- {hosts: b, start: '$(date '+%F %R')', for: 1h, reason: now}" >maintenance.yml
commit_and_accept "plan a short window"
has "$(finding b)" '"maintenance": true'

step="planned maintenance"
echo '- {tags: scratch, start: "00:00", for: 2d, reason: always}' >maintenance.yml
echo '- {hosts: a, check: files, state: drift, until: 2999-01-01, reason: for good}' >waivers.yml
commit_and_accept "plan a window"
has "$(finding a)" '"maintenance": true'

step="a waiver without a near end is named"
has "$("$opsdeck" status)" "waivers.yml:1:3: this waiver is ignored"
refused 2 "waivers.yml:1:3" "$opsdeck" repo validate
