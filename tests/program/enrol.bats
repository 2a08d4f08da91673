#!/usr/bin/env bats
# `opsdeck host enrol --no-sudo` with real sshds on loopback: keys, what a host runs, the commit, and references.
# tests/lab/test_enrol.sh has the part with sudo.

load ../tools/case.sh

clean_up() { "$src/tests/lab/loopback" stop "$tmp/sshd"; }
enrol() { "$opsdeck" enrol --no-sudo --from-ssh-config="$tmp/sshd/ssh_config" "$@" </dev/null; }

check()
{
	mkdir -p "data/checks/$1"
	echo "# $1" >"data/runbooks/$1.md"
	cat >"data/checks/$1/check.yml"
}

setup()
{
	start_case

	cd "$tmp"
	mkdir data/runbooks .ssh
	mkdir things
	echo 'one two' >things/list
	check here <<-END
		title: Here
		about: It is here.
		params: {things: {type: list, required: true, help: what is here}}
		applies: {tags: [here]}
		detect:
		  paths: [$tmp/absent, $tmp/things]
		  script: detect.sh
		commands:
		  a: {argv: [/bin/echo, "{each}"], each: things, read: lines}
		facts: '{}'
		rules: [{when: 'false', state: warn, say: '""'}]
		ok: '"fine"'
	END
	echo 'item things one; item things two; item odd -rf' >data/checks/here/detect.sh
	check needs <<-END
		title: Needs
		about: It needs a param.
		params: {place: {type: text, required: true, help: the file to read}}
		applies: {tags: [needs]}
		detect: {paths: [$tmp/things]}
		commands:
		  a: {argv: [/bin/cat, "{place}"], sudo: true, read: lines}
		facts: '{}'
		rules: [{when: 'false', state: warn, say: '""'}]
		ok: '"fine"'
	END
	check absent <<-END
		title: Absent
		about: It is not there.
		applies: {tags: [absent]}
		detect: {paths: [$tmp/nothing]}
		commands: {a: {argv: [/bin/true], read: lines}}
		facts: '{}'
		rules: [{when: 'false', state: warn, say: '""'}]
		ok: '"fine"'
	END
	check tree <<-END
		title: Tree
		about: Files with a reference.
		applies: {tags: [here]}
		commands: {tree: {argv: [/usr/bin/tar, --numeric-owner, -cf, "-", -C, $tmp, things], read: tar}}
		facts: '{}'
		ok: '"fine"'
		baseline: {type: tree, from: tree, root: $tmp}
	END

	# h000 is known to ssh, h001 is unknown, and h002 is known with another key.
	LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 3 "$tmp/sshd"
	cp sshd/key .ssh/id_ed25519
	cp sshd/known_hosts right
	awk 'NR == 1 { print; key = $3 } NR == 3 { print $1, $2, key }' right >sshd/known_hosts
	printf 'Host off\n\tHostName 127.0.0.1\n\tPort 1\n' >>sshd/ssh_config
	chmod 600 sshd/ssh_config
	"$opsdeck" init ops >/dev/null
	cd ops
}

@test "a login from where the host was enrolled is no drift" {
	touch ../things/last
	mkdir ../data/checks/logins
	cp ../data/runbooks/here.md ../data/runbooks/logins.md
	sed -e '/^commands:/,/^facts:/{/^facts:/!d}; s/^applies:.*/applies: {tags: [here]}/' \
		-e "/^detect:/c commands: {last: {argv: [/bin/cat, $tmp/things/last], read: {type: lines, empty: true}}}" \
		"$src/checks/logins/check.yml" >../data/checks/logins/check.yml
	enrol h000 --yes >/dev/null
	printf '%s Sun Nov 22 05:12 - 05:13 (00:01)\n' "$(id -un) pts/0 127.0.0.1" "$(id -un) pts/1 192.0.2.1" >../things/last
	sweep
	has "$("$opsdeck" diff h000 logins || true)" 192.0.2.1
	lacks "$("$opsdeck" diff h000 logins || true)" 127.0.0.1
}

@test "Ctrl-C during the checks says that the host is enrolled" {
	local pid
	mkfifo ../hold
	cd ..
	check slow <<-END
		title: Slow
		about: It waits.
		applies: {tags: [here]}
		commands: {a: {argv: [/bin/cat, $tmp/hold], read: lines}}
		facts: '{}'
		rules: [{when: 'false', state: warn, say: '""'}]
		ok: '"fine"'
	END
	cd ops
	env --default-signal=INT "$opsdeck" enrol --no-sudo --from-ssh-config="$tmp/sshd/ssh_config" h000 --yes </dev/null >../said 3>&- &
	pid=$!
	wait_for grep -q 'Checking the hosts' ../said
	kill -INT $pid
	wait $pid && fail "the enrolment has not been interrupted"
	is "$(tail -n 1 ../said)" "h000 is enrolled. To adopt missing references, enrol again."
}

@test "a site that is not probed comes first among what is not watched" {
	cd ..
	check services <<-'END'
		title: Services
		about: One site is probed, and one is not.
		applies: {tags: [here]}
		commands: {a: {argv: [/bin/true], read: {type: lines, empty: true}}}
		facts: '{}'
		items: '[{name: "wiki.example"} + ok("fine"), {name: "shop.example"} + suggestion("not probed: it is a pattern")]'
		ok: '"fine"'
	END
	cd ops
	refused 1 'Not watched' enrol off h000 --yes
	unwatched=$(sed -n '/^Not watched/,/^$/p' <<<"$said")
	is "$(sed -n 2p <<<"$unwatched")" '  h000: shop.example: not probed: it is a pattern'
	has "$unwatched" 'off: failed'
	has "$unwatched" 'the param place is not set'
	lacks "$unwatched" wiki.example
}

@test "without a yes, nothing is changed" {
	refused 2 'usage: opsdeck host enrol' enrol
	refused 3 --read-only enrol h000 --read-only
	refused 2 'use --yes' enrol h000
	has "$said" '+      things: [one, two]'
	is "$(git status --short; git rev-list --count HEAD)" 1
}

@test "hosts are enrolled only with a trusted key, and only into a valid fleet.yml" {
	step='hosts that fail stop no other'
	refused 1 'h000: enrolled, 2 ok' enrol h001 off h002 h000 --yes
	has "$said" 'needs: the param place is not set: the file to read'
	has "$said" 'here: the param odd is not set: a detected value is empty, too long or begins like an option'
	has "$said" 'h001: failed: the host key is unknown'
	has "$said" "$(ssh-keygen -lf ../sshd/h001/key.pub | cut -d' ' -f2)"
	has "$said" 'h002: failed: the host key has changed'
	has "$said" 'Connection refused'
	is "$(grep -c 'h000: not confined: ' <<<"$said")" 2 # in the plan, and as tested
	is "$(git status --short; git log --format=%s -1 HEAD^)" 'fleet: enrol h000'
	has "$(cat fleet.yml)" 'sudo: none'
	lacks "$(cat fleet.yml)" h001

	step='again: drift stays drift'
	before=$(git rev-parse HEAD)
	echo intruder >../things/new
	json=$(enrol h000 --yes --json 2>"$tmp/again.log")
	is "$(echo "$json" | head -n 1)" '{'
	has "$json" '"drift": 1'
	is "$(git status --short; git rev-parse HEAD)" "$before"

	step='a trusted key stays'
	trusted=$(echo "$tmp"/.local/state/opsdeck/*/known_hosts)
	is "$(cat "$trusted")" "$(head -n 1 ../right)"
	awk 'NR == 1 { name = $1 } NR == 2 { print name, $2, $3 }' ../right >"$trusted"
	refused 1 'h000: failed: the host key has changed' enrol h000 --yes
	head -n 1 ../right >"$trusted"

	step='a key that is revoked for all hosts is not a key of theirs'
	echo "@revoked * $(cat ../sshd/key.pub)" >"$trusted"
	refused 0 'h000: enrolled' enrol h000 --yes

	step='a key that the operator has revoked is not used'
	echo "@revoked $(head -n 1 ../right)" >../sshd/known_hosts
	refused 1 'h000: failed: the host key is revoked' enrol h000 --yes

	step='a fleet.yml that would not be accepted is refused before anything is changed'
	cp ../right ../sshd/known_hosts
	printf 'rules:\n  - {name: first, hosts: [h000], action: typed}\n' >policy.yml
	commit_and_accept
	sed -i 's/^  h000:/  renamed:/' fleet.yml
	refused 2 'policy.yml' enrol h001 --yes
	lacks "$(cat fleet.yml)" h001
	git checkout -q fleet.yml

	step='only a fleet.yml that was made from the accepted one is committed'
	has "$(request edit '{"parent":"'"$before"'","files":{"fleet.yml":"hosts: {}\n"},"title":"t","reason":"r"}')" \
		'another commit was accepted'
}

@test "a script finds params, and its words are not trusted" {
	cp ../right ../sshd/known_hosts
	cd ..
	check found <<-END
		title: Found
		about: A script finds its params.
		params: {places: {type: list, required: true, help: h, keys: {deep: {type: bool, help: h}}}, size: {type: integer, help: h}}
		applies: {tags: [found]}
		detect: {script: detect.sh}
		commands: {a: {argv: [/bin/echo, "{each}"], each: places, read: lines}}
		facts: '{}'
		rules: [{when: '\$params.size', state: warn, say: '""'}]
		ok: '"fine"'
	END
	cd ops
	cat >../data/checks/found/detect.sh <<-'END'
		item places /a deep=true
		item places "$(printf '/b\nopsdeck:item places /forged')"
		param size large
	END
	refused 2 'places: [{name: /a, deep: true}]' enrol h001
	lacks "$said" large

	step='the bastion connects to nothing that a host has chosen'
	cd ..
	check tried <<-END
		title: Tried
		about: One of its commands runs on the bastion.
		params: {peers: {type: list, required: true, help: h}}
		applies: {tags: [tried]}
		detect: {script: detect.sh}
		commands: {a: {argv: [/bin/echo, "{each}"], each: peers, from: bastion, read: lines}}
		facts: '{}'
		rules: [{when: 'false', state: warn, say: '""'}]
		ok: '"fine"'
	END
	cd ops
	echo 'item peers forged' >../data/checks/tried/detect.sh
	echo 'item places /a; item peers forged' >../data/checks/found/detect.sh
	refused 2 'places: [/a]' enrol h001
	lacks "$said" forged
	rm -r ../data/checks/found ../data/checks/tried
}

@test "hosts behind a jump host are enrolled" {
	cp ../right ../sshd/known_hosts
	enrol h000 --yes
	step='behind a jump host'
	printf 'Host h001\n\tProxyJump h000\n' >>../sshd/ssh_config
	refused 0 'h001: enrolled, 2 ok' enrol h001 --yes
	has "$(cat fleet.yml)" 'jump: h000'
	has "$(cat fleet.yml)" 'behind: h000'

	step='a host that only fleet.yml knows'
	logins= # where the default accounts exist, enrol would keep them
	! id opsdeck-read >/dev/null 2>&1 || logins=", read: $(id -un), apply: $(id -un)"
	printf '  far: {address: 127.0.0.1, port: %s, jump: h001%s} # by hand\n' "$(cat ../sshd/h002/port)" "$logins" >>fleet.yml
	refused 0 'far: enrolled, 2 ok' enrol far --yes
	has "$(git show HEAD:fleet.yml)" 'found: []} # by hand'

	step='a tag that was removed stays out, and a new one is added'
	sed -i '/^  far:/{s/tags: \[here\]/tags: []/; s/, params: {[^}]*}//}' fleet.yml
	refused 0 'the tag here fits, but was removed' enrol far --yes
	touch ../nothing
	refused 0 'far: enrolled' enrol far --yes
	has "$(grep '^  far:' fleet.yml)" 'tags: [absent]'
}
