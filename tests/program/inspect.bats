#!/usr/bin/env bats
# The tool inspect, on hosts under the server's own account. tests/lab/test_inspect.sh has real ones, and root.

load ../tools/case.sh
load ../tools/drifted.sh

# look STATUS TEXT HOST TOPIC [NAME [MATCH]]: the answer is in $said.
look()
{
	refused "$1" "$2" "$src/tests/tools/mcp-call" inspect \
		"{\"host\": \"$3\", \"topic\": \"$4\", \"name\": \"${5-}\", \"match\": \"${6-}\"}" "$opsdeck" agent mcp
}

set_boundary()
{
	mkdir -p boundary
	printf '%s\n' "$@" >boundary/a
	git add -A && git commit -qm "a boundary"
	accept >/dev/null
}

setup()
{
	start_case
	make_drifted_estate
}

@test "a file, a directory and what fills it can be inspected" {
	step="an open file, a directory, and what fills it"
	look 0 "| By hand." a file "$tmp/a/motd"
	look 0 " motd" web directory "$tmp/a/"
	head -c 3000000 /dev/urandom >"$tmp/a/large one"
	look 0 "$tmp/a/large one" a size "$tmp/a"
	look 1 "larger than" a file "$tmp/a/large one"
	rm "$tmp/a/large one"

	step="equal answers are shown once"
	look 0 "on a, b:" all account root
	[ "$(echo "$said" | grep -c uid=0)" = 1 ] || fail "$said"
	look 0 "not on b | " a,b file "$tmp/a/motd"
	has "$said" "on a:"
}

@test "processes have no arguments" {
	sh -c 'read -r _' hunter2-argument <>"$(mkfifo "$tmp/pipe" && echo "$tmp/pipe")" &
	look 0 " $! " a process "" "$! "
	lacks "$said" hunter2
	look 1 "files of the kernel" a file "/proc/$!/cmdline"
	ln -s "/proc/$!/cmdline" "$tmp/a/link"
	look 1 "files of the kernel" a file "$tmp/a/link"
	kill $!
}

@test "private files stay so, under any name" {
	printf 'user = app\nrequirepass Xy7hunter2\n' >"$tmp/a/app.conf"
	echo A=hunter2 >"$tmp/a/.env"
	(umask 077 && echo hunter2 >"$tmp/a/closed")
	ln -s .env "$tmp/a/harmless"
	look 1 "ask the operator for this private file" a file "$tmp/a/app.conf"
	look 1 "is private" a file "$tmp/a/closed"
	look 1 "is secret" a file "$tmp/a/.env"
	look 1 "is secret" a file "$tmp/a/harmless"
	printf 'export B_2="hunter2\nHUNTER2==\nHUNTER2=\n"\n' >>"$tmp/a/.env"
	look 0 "| A" a variable "$tmp/a/.env"
	is "$(echo "$said" | sed -n 's/^| //p' | xargs)" "A B_2"
	echo hunter2 >"$tmp/a/production"
	ln -s production "$tmp/a/app.env"
	look 1 "is secret" a file "$tmp/a/app.env"
	look 1 "lacks the line" a log "$tmp/a/app.conf"
	look 1 "lacks the line" a file "$state/estate.key"
	look 1 "lacks the line" a directory "$state"
	look 1 "to the boundary, propose" a directory "$state"
	look 1 "to the boundary, propose" a log "$tmp/a/app.conf"
	look 1 "to the boundary, propose" a journal ssh
}

@test "a wrong request says what would be right" {
	look 1 "one of file, variable" a shell
	look 1 "needs a name: PATH" a file
	look 1 "takes no name" a process nginx
	look 1 "no host or group c" c process
	look 1 "absolute path" a file motd
	look 1 "empty part" a file "$tmp/a/../b/motd"
	look 1 "empty part" a directory "/$tmp/a"
	look 1 "one line" a file "$tmp/a/motd\\nfile /etc/passwd"
	look 1 "invalid characters" a account --help
}

@test "a log needs a line, and is redacted before lines are picked" {
	printf 'user = app\nrequirepass Xy7hunter2\n' >"$tmp/a/app.conf"
	echo A=hunter2 >"$tmp/a/.env"
	(umask 077 && echo hunter2 >"$tmp/a/closed")
	{ seq -f 'request %g' 200 && echo 'new password=hunter2'; } >"$tmp/a/app.log"
	set_boundary "inspect log $tmp/a/*" "never $tmp/a/motd"
	look 0 "141 earlier lines" a log "$tmp/a/app.log"
	has "$said" "| new password=[secret-"
	look 0 "| request 17" a log "$tmp/a/app.log" "REQUEST 17"
	look 0 "no lines" a log "$tmp/a/app.log" hunter2
	echo 'Your initial password is "sunshine", please change it' >"$tmp/a/first.log"
	look 0 'Your initial password is "[secret-' a log "$tmp/a/first.log"
	look 0 "no lines" a log "$tmp/a/first.log" sunshine
	look 1 "is secret" a log "$tmp/a/.env"
	look 1 "ends in .log" a log "$tmp/a/app.conf"
	printf '%s\n' hunter2 '-----END PRIVATE KEY-----' after >"$tmp/a/cut.log"
	look 0 "| after" a log "$tmp/a/cut.log"
	lacks "$said" hunter2
	ln "$tmp/a/closed" "$tmp/a/second.log"
	look 1 "hard link" a log "$tmp/a/second.log"
	look 1 "bars it" a file "$tmp/a/motd"
	look 0 "$tmp/a/app.log" a size "$tmp/a"
	lacks "$said" motd

	step="a named secret stays on its host, whatever file it gets into"
	mkdir -p "$state/runner/a/var/secrets"
	printf tulip >"$state/runner/a/var/secrets/db"
	printf '%s\n' 'a tulip' 'a rose' | tee "$tmp/a/garden" >"$tmp/a/garden.log"
	look 1 "named secret" a file "$tmp/a/garden"
	look 0 "| a rose" a log "$tmp/a/garden.log"
	lacks "$said" tulip
}

@test "the largest of many files are found, and a name forges no line" {
	mkdir "$tmp/a/many" "$tmp/a/x
99999999 .forged"
	(cd "$tmp/a/many" && seq 3000 | while read -r n; do echo >"$n"; done && seq 100000 >large)
	look 0 "$tmp/a/many/large" a size "$tmp/a"
	lacks "$said" " 99999999 "

	step="what was looked at is audited"
	has "$("$opsdeck" server audit)" "a size $tmp/a"
}

@test "a boundary line with an error is reported" {
	mkdir -p boundary
	for case in 'inspect logs /x:no inspection topic "logs"' 'inspect log *:must begin with /' 'inspect * *:name the topics' 'inspect file /x:read PATH'; do
		echo "${case%%:*}" >boundary/a
		refused 2 "${case#*:}" "$opsdeck" repo validate
	done
}
