#!/usr/bin/env bats
# What an approval binds besides files: each host's key and address, the list of hosts, scripts, and time.
# The server's clock is set by a library of our own, so nothing sleeps.

load ../tools/case.sh

# fails_with TEXT COMMAND...: it must fail, with TEXT.
fails_with()
{
	text=$1
	shift
	if said=$("$@" 2>&1); then fail "not refused: $said"; fi
	has "$said" "$text"
}

# Two hosts of this machine, each with a directory that opsdeck may write, and one that nobody reaches.
fleet()
{
	cat <<-END
		estate: binding
		groups: {web: [${2:-web1}]}
		hosts:
		  web1: {transport: local, scratch_dir: $tmp/${3:-web1}}
		  web2: {transport: local, scratch_dir: $tmp/web2}
		  far: {address: $1, port: 1, tags: [far]}
	END
}

# put TITLE HOST: propose a file for a host of this machine.
put()
{
	propose <<-END
		title: $1
		reason: the test wants it
		steps:
		  - {file: $tmp/$2/$1, host: $2, content: "new\n", owner: $(id -un), group: $(id -gn), mode: "0644"}
	END
}

clock() { echo "$1" >"$tmp/shift"; }

setup()
{
	start_case

	mkdir "$tmp/ops" "$tmp/web1" "$tmp/web2" "$tmp/elsewhere"
	cd "$tmp/ops"
	git init -q
	mkdir -p checks/hello runbooks
	fleet 127.0.0.1 >fleet.yml
	echo "rules: [{name: web, groups: [web], action: approve}]" >policy.yml
	echo "# Hello" >runbooks/hello.md
	cat >checks/hello/check.yml <<-'END'
		title: Hello
		about: Says nothing.
		applies: {tags: [far]}
		commands:
		  say: {argv: [/bin/true], read: lines}
		facts: '{}'
		rules: [{when: 'false', state: warn, say: '"never"'}]
		ok: '"hello"'
	END
	git add -A
	git commit -qm "three hosts"

	# The server's clock is off by the number of seconds in $tmp/shift.
	cat >"$tmp/clock.c" <<-'END'
		#define _GNU_SOURCE
		#include <fcntl.h>
		#include <stdlib.h>
		#include <sys/syscall.h>
		#include <time.h>
		#include <unistd.h>
		int clock_gettime(clockid_t id, struct timespec *t)
		{
			int rc = (int)syscall(SYS_clock_gettime, id, t), fd;
			char text[32] = "";
			if (id == CLOCK_REALTIME && (fd = open(getenv("CLOCK_SHIFT"), O_RDONLY | O_CLOEXEC)) >= 0) {
				if (read(fd, text, sizeof text - 1) > 0)
					t->tv_sec += atol(text);
				close(fd);
			}
			return rc;
		}
	END
	${CC:-cc} -shared -fPIC -o "$tmp/clock.so" "$tmp/clock.c"
	clock 0
	mkfifo "$tmp/ready"
	CLOCK_SHIFT=$tmp/shift LD_PRELOAD=$tmp/clock.so ASAN_OPTIONS=verify_asan_link_order=0 \
		"$opsdeck" server run --on-demand --linger 2m --ready-fd 3 3>"$tmp/ready" 2>"$tmp/serve.log" &
	is "$(cat "$tmp/ready")" ready
	state=$(echo "$tmp"/.local/state/opsdeck/*)
}

@test "an approval is refused after another host key, address or jump host" {
	step="another host key or address than at the review"
	key=AAAAC3NzaC1lZDI1NTE5AAAAI
	echo "[127.0.0.1]:1 ssh-ed25519 ${key}AbBcCdDeEfFgGhHiIjJkKlLmMnNoOpPqQrRsStTuUvV" >"$state/known_hosts"
	id=$(propose <<-END
		title: a note
		reason: the test wants it
		steps: [{reference: memory/far.md, content: "far away\n"}]
		verify: [{check: hello, host: far}]
	END
	)
	review "$id"
	echo "[127.0.0.1]:1 ssh-ed25519 ${key}ZbBcCdDeEfFgGhHiIjJkKlLmMnNoOpPqQrRsStTuUvV" >"$state/known_hosts"
	fails_with "far has another host key, address or login" approve_reviewed "$id" far
	review "$id"
	fleet 127.0.0.2 >fleet.yml
	commit_and_accept "far: another address"
	fails_with "far has another host key, address or login" approve_reviewed "$id" far

	step="another jump host than at the review"
	fleet '127.0.0.2, jump: "max@127.0.0.3:1"' >fleet.yml
	commit_and_accept "far: behind a jump host"
	review "$id"
	echo "[127.0.0.3]:1 ssh-ed25519 ${key}ZbBcCdDeEfFgGhHiIjJkKlLmMnNoOpPqQrRsStTuUvV" >>"$state/known_hosts"
	fails_with "far has another host key, address or login" approve_reviewed "$id" far
	review "$id"
	fleet '127.0.0.2, jump: "eve@127.0.0.3:1"' >fleet.yml
	commit_and_accept "far: another login on the jump host"
	fails_with "far has another host key, address or login" approve_reviewed "$id" far
}

@test "a host that joins after the review is not changed" {
	id=$(put one web1)
	review "$id"
	fleet 127.0.0.2 "web1, web2" >fleet.yml
	commit_and_accept "web: one more host"
	has "$(approve_reviewed "$id" web1)" committed
	is "$(cat "$tmp/web1/one")" new
	is "$(ls "$tmp/web2")" ""
	is "$(git log -1 --format=%B | grep ^Host:)" "Host: web1"
}

@test "a directory that was taken from opsdeck after the review is not written" {
	id=$(put two web1)
	review "$id"
	fleet 127.0.0.2 web1 elsewhere >fleet.yml
	commit_and_accept "web1: another directory"
	fails_with "boundary/web1 changed" approve_reviewed "$id" web1
	[ ! -e "$tmp/web1/two" ] || fail "it was written"
}

@test "a host that left the fleet after the review is not changed" {
	id=$(put gone web1)
	review "$id"
	fleet 127.0.0.2 web2 | grep -v '^  web1:' >fleet.yml
	commit_and_accept "web1: gone"
	fails_with 'there is no host "web1"' approve_reviewed "$id" web1
	[ ! -e "$tmp/web1/gone" ] || fail "it was written"
}

@test "an expired proposal is not applied, unless it was the clock that was wrong" {
	id=$(put three web2)
	review "$id"
	"$opsdeck" silence web1 -m planned >/dev/null
	clock $((4 * 86400))
	fails_with "$id has expired" approve_reviewed "$id" web2
	fails_with "$id is closed (expired)" "$opsdeck" proposal review "$id"
	git commit -q --allow-empty -m "make the server look at its silences" && accept >/dev/null
	lacks "$("$opsdeck" silence list)" planned
	clock 0
	"$opsdeck" server info >/dev/null
	review "$id"
	has "$("$opsdeck" silence list)" planned
	must_commit "$id" web2
	rm "$tmp/web2/three"

	step="a clock that was set back gives no proposal more time"
	id=$(put four web2)
	review "$id"
	clock -172800
	fails_with "set the clock" approve_reviewed "$id" web2
	clock 0
	has "$(approve_reviewed "$id" web2)" committed
	is "$(ls "$tmp/web2")" four
}

@test "a script that changed after the review is not run" {
	runs() { printf 'title: run\nreason: the test wants it\n%b\n' "$1" | propose; }
	mkdir -m 0755 "$tmp/bin"
	printf '#!/bin/sh\necho >%s/ran\n' "$tmp" >"$tmp/bin/script"
	chmod 0755 "$tmp/bin/script"
	ln -s web1/../bin/script "$tmp/link"
	script="[{command: [$tmp/link], host: web2}]" note='steps: [{reference: memory/run.md, content: x}]'
	for acts in "steps: $script" "steps: [{command: [/usr/bin/true], host: web2}]\nrollback: $script" "$note\nverify: $script"; do
		id=$(runs "$acts")
		review "$id"
		has "$view" "web2:$tmp/link  0755"
		echo "# more" >>"$tmp/bin/script"
		fails_with "web2:$tmp/link is not the program that was reviewed" approve_reviewed "$id" web2
	done
	[ ! -e "$tmp/ran" ] || fail "it ran"

	step="a script that others can replace is refused"
	for path in bin/script bin; do
		chmod o+w "$tmp/$path"
		fails_with "\`chmod go-w $tmp/$path\`" "$opsdeck" proposal review "$id"
		chmod o-w "$tmp/$path"
	done
	chmod 1777 "$tmp/bin"
	fails_with "use another directory" "$opsdeck" proposal review "$(runs "steps: [{command: [$tmp/bin/later], host: web2}]")"
	chmod 0755 "$tmp/bin"
	ln -s circle "$tmp/circle"
	fails_with "not a plain file" "$opsdeck" proposal review "$(runs "steps: [{command: [$tmp/circle], host: web2}]")"

	step="the audit log says what was refused, and why"
	said=$("$opsdeck" server audit --limit 9)
	is "$(printf '%s\n' "$said" | wc -l)" 9
	has "$(printf '%s\n' "$said" | grep ' review  *refused ')" "use another directory"

	step="the script that was reviewed is run"
	review "$id"
	has "$(approve_reviewed "$id" web2)" committed
	[ -e "$tmp/ran" ] || fail "it did not run"
}
