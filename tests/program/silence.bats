#!/usr/bin/env bats
# Silences and exceptions from the command line, with real drift and real commits.

load ../tools/case.sh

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

drift()
{
	echo more >>"$box/motd"
	becomes a '"state": "drift"'
	becomes b '"state": "drift"'
}

setup()
{
	start_case

	export OPSDECK_STATE="$tmp/state"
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
}

@test "only a problem can be excepted" {
	refused 5 "reports no problem" "$opsdeck" except a files -m early
}

@test "a silence or an exception with a wrong argument is refused" {
	drift
	step="an exception needs a reason"
	refused 2 "give a reason" "$opsdeck" except a files -m " "
	step="a silence lasts 30 days at most"
	refused 4 'did you mean "files"' "$opsdeck" silence a file --for 1h -m later
	refused 2 "30d at most" "$opsdeck" silence a files --for 31d -m later
	refused 2 "like 30m" "$opsdeck" silence a files --for soon -m later
	refused 2 "like 30m" "$opsdeck" silence a files --for 3 -m later
	refused 4 "no finding" "$opsdeck" silence nowhere files -m later
}

@test "a silence says who, why and until when" {
	drift
	has "$("$opsdeck" silence a files -m "Kim knows, password=hunter2hunter2")" ": S-1"
	has "$(finding a)" '"silenced": true'
	has "$(finding b)" '"silenced": false'
	text=$("$opsdeck" silence list --json)
	has "$text" "\"by\": \"$(id -un)\""
	has "$text" "Kim knows"
	lacks "$text" hunter2
	seconds() { date -d "$(printf '%s\n' "$text" | sed -n "s/.*\"$1\": \"\(.*\)\".*/\1/p")" +%s; }
	[ $(($(seconds until) - $(seconds from))) = 86400 ] || fail "it does not last 24 hours: $text"
	has "$("$opsdeck" status --all)" "drift, silenced"
	has "$("$opsdeck" status)" "1 silenced"

	step="a silence is audited"
	has "$("$opsdeck" server audit --json)" "Kim knows"

	step="a silence survives a restart"
	"$opsdeck" server stop >/dev/null
	"$opsdeck" sweep >/dev/null
	has "$(finding a)" '"silenced": true'

	step="another edit of the file ends the silence"
	echo evil >>"$box/motd"
	becomes a '"silenced": false'

	step="the server ends a silence on time"
	"$opsdeck" silence a files --for 1s -m "a moment" >/dev/null
	for _ in $(seq 600); do
		[ -n "$(id_of silence)" ] || break
		sleep 0.1
	done
	has "$(finding a)" '"silenced": false'
}

@test "an exception is committed and leaves the reference alone" {
	echo evil >>"$box/motd"
	drift
	refused 2 "366d at most" "$opsdeck" except a files --for 367d -m never
	refused 4 "no such failing item" "$opsdeck" except a files --item /etc/other -m why
	ssh-keygen -q -t ed25519 -N "" -f "$tmp/key"
	git config --global gpg.format ssh
	git config --global user.signingkey "$tmp/key"
	git config --global commit.gpgsign true
	"$opsdeck" except a files -m "until the move: #12" >/dev/null
	has "$(git cat-file commit HEAD)" "BEGIN SSH SIGNATURE"
	[ "$(git show --name-only --format= HEAD)" = exceptions.yml ] || fail "the commit changes other files"
	has "$(git log -1)" "Approved-by: $(id -un)"
	has "$(cat exceptions.yml)" "$box/motd"
	lacks "$(cat exceptions.yml)" until:
	has "$("$opsdeck" silence list --json)" '"until": null'
	has "$("$opsdeck" diff a files)" "+ | evil"
	"$opsdeck" repo validate >/dev/null

	step="an excepted finding is counted as excepted"
	has "$(finding a)" '"state": "excepted"'
	has "$("$opsdeck" status --json)" '"excepted": 1'
	has "$("$opsdeck" sweep)" "1 excepted"
	has "$("$opsdeck" briefing)" "1 drift, 1 excepted"

	step="another file is not excepted"
	echo evil >"$box/intruder"
	becomes a '"state": "drift"'
	rm "$box/intruder"
	becomes a '"state": "excepted"'

	step="ending an exception is a commit"
	"$opsdeck" silence end "$(id_of exception)" -m "moved early" >/dev/null
	lacks "$(git show HEAD:exceptions.yml)" motd
	has "$(finding a)" '"state": "drift"'
	refused 4 "not in force" "$opsdeck" silence end S-999 -m why
}

@test "a whole host, a check without a problem, or a tag can be silenced" {
	drift
	step="a whole host"
	refused 4 "no host c" "$opsdeck" silence c
	"$opsdeck" silence a --for 3h -m "new disks" >/dev/null
	has "$(finding a)" '"silenced": true'
	has "$(finding b)" '"silenced": false'
	echo hello >"$box/motd"
	becomes a '"state": "ok"'
	"$opsdeck" silence end "$(id_of silence)" >/dev/null
	has "$(finding a)" '"silenced": false'

	step="a check without a problem stays silenced when it fails"
	"$opsdeck" silence a files >/dev/null
	echo more >>"$box/motd"
	becomes a '"state": "drift"'
	has "$(finding a)" '"silenced": true'
	"$opsdeck" silence end "$(id_of silence)" >/dev/null

	step="a tag"
	refused 2 "name a host" "$opsdeck" silence
	"$opsdeck" silence --tag scratch >/dev/null
	has "$(finding b)" '"silenced": true'
	"$opsdeck" silence end "$(id_of silence)" >/dev/null
}

@test "an exception for a path covers only its host and check" {
	drift
	cat >exceptions.yml <<-END
		- {hosts: a, check: files, path: "*/motd", lines: [more], reason: it grows}
		- {hosts: b, check: sudoers, path: "*", reason: another check}
	END
	commit_and_accept "let the motd grow"
	is_ok() { finding a | grep -q '"state": "ok"'; }
	wait_for is_ok # without a sweep: the commit makes the check due
	sweep
	has "$(finding b)" '"state": "drift"'

	step="a proposal cannot break exceptions.yml"
	refused 2 "exceptions.yml:1" propose '{title: t, reason: r, steps: [{reference: exceptions.yml, content: "- {}"}]}'
}

@test "a window opens by the local time" {
	drift
	"$opsdeck" server stop
	export TZ=JST-9
	echo "- {hosts: b, start: '$(date '+%F %R')', for: 1h, reason: now}" >exceptions.yml
	commit_and_accept "plan a short window"
	has "$(finding b)" '"silenced": true'

	step="a daily window"
	echo '- {tags: scratch, start: "00:00", for: 2d, reason: always}' >exceptions.yml
	echo '- {hosts: a, check: files, state: drift, until: 2999-01-01, reason: a typo}' >>exceptions.yml
	commit_and_accept "plan a window"
	has "$(finding a)" '"silenced": true'

	step="an exception without a near end is named"
	has "$("$opsdeck" status)" "exceptions.yml:2:3: this exception is ignored"
	refused 2 "exceptions.yml:2:3" "$opsdeck" repo validate
}

@test "a silence that begins later covers nothing until then" {
	export TZ=UTC
	drift
	refused 2 "sat 8:30" "$opsdeck" silence a --from soon
	refused 2 "within the next 90 days" "$opsdeck" silence a --from 2020-01-01
	has "$("$opsdeck" silence a files --from "tomorrow 22:00" --for 1h)" "$(date -d tomorrow +%F)T23:00"
	has "$("$opsdeck" silence list)" "(from $(date -d tomorrow +%F)T22:00"
	has "$(finding a)" '"silenced": false'
	lacks "$("$opsdeck" status)" silenced
	"$opsdeck" silence end "$(id_of silence)"
	is "$(id_of silence)" ""
	step="in the cockpit"
	run_cockpit 80x24 "wait-for operator;silence;next-choice;
		wait-for From;next-field;next-field;type tomorrow 22:00;confirm;wait-for silenced from;command;type silences;
		key enter;wait-for begins on $(date -d tomorrow +%F) 22:00"
}
