#!/usr/bin/env bats
# The runner by itself, in a directory of its own: what it refuses, and that a job runs at most once.
# tests/lab/test_runner.sh attacks it as root, behind sudo.

load ../tools/case.sh

runner() { sh "$lib/opsdeck-host" -C "$lib" "$@" 2>&1 || true; }
ask() { echo "1 $1 $2 0" | runner apply; } # status|keep|undo NAME
look() { printf '1 preview\n%s\n' "$1" | runner look; }
state_of() { look "file write $1" | sed -n 's/^state //p' | base64 -d; }
data() { echo "data $(echo "$1" | base64 -w 0)"; }

# job NAME LINE...: write it into $tmp/job, and its hash into $hash.
job()
{
	name=$1
	shift
	printf '%s\n' "job $name $host" "$@" >"$tmp/job"
	hash=$(sha256sum <"$tmp/job" | cut -c -64)
}

send() { { echo "1 start $name 0 $hash" && cat "$tmp/job"; } | runner apply; }

# at_rest NAME ANSWER: print all that the runner says of the job, once no worker runs.
at_rest()
{
	said=$2
	while [ "${said#*busy }" != "$said" ]; do said=$(ask status "$1"); done
	printf '%s\n' "$said"
}

start() { at_rest "$name" "$(send)"; }
undo() { at_rest "$1" "$(ask undo "$1")"; }
permit() { runner permit "$hash" "${1:-600}" "${2:-$host}"; }
shell_job() { job "$1" 'step command run /bin/sh' 'timeout 200' "$(data "/bin/sh -c '$2'")"; }

fails_with() # NAME SALT ROLLBACK
{
	job "$1" "salt $2" 'step command run /bin/false' "$(data /bin/false)" "rollback command run $3" 'undoes 1' "$(data "$3")"
	permit
	start
}

# folded NAME CHANGED LINE...: try to give the file these lines. Print the job's output, and the file.
folded()
{
	printf '%s\n' a b c d >"$box/long"
	state=$(printf '1 preview\nfile write %s\n' "$box/long" | runner look | sed -n 's/^state //p' | base64 -d)
	job "$1" "step file write $box/long" "state $(printf %s "$state" | sha256sum | cut -c -64)" \
		"text salt $({ printf salt && cat "$box/long"; } | sha256sum | cut -c -64)" "changed $2" \
		${fill:+"fill $fill"} "removed $(printf '%b' "${removed-b\n}" | base64)" \
		"data $(shift 2 && printf '%s\n' "$@" | base64)"
	start 2>&1 | sed -n 's/^output //p' | base64 -d
	xargs <"$box/long"
}

# timed NAME 'SECONDS BOOTS' FILE TEXT: start a job with a timer.
timed() { job "$1" "confirm $2" "step file write $box/$3" "$(data "$4")" && start >/dev/null; }

no_timers() { [ -z "$(ls "$lib/var/waiting")" ]; }
events() { cut -d ' ' -f 1 "$lib/var/jobs/$1/log" | tail -n 4 | xargs; }
outside() { find "$box" "$tmp/other" "$lib" ! -path "$lib/var/*" ! -path "$box/f" ! -type d -printf '%p %m %C@\n' | sort; }

mutate() # SEED LINE...
{
	seed=$1
	shift
	# shellcheck disable=SC2016 # Perl
	printf '%s\n' "$@" | perl -0777 -pe '
		BEGIN { srand shift; $out = shift; @bits = (qw(.. / * ? [ \\ ; & | = - , owner=0 remove ${IFS} $lib), " ", "\t", "\n", "\r",
			"\x27", "\"", "\xff", "\$(>$out)", "`>$out`", ";>$out;", " $out", "\nstep ", "\nrollback ", "\nkind ", "\ndata ",
			"\nundoes ", "\nfill ", "\ntext ", "\nchanged ", "\npath ") }
		for $n (0 .. rand 3) {
			@at = (rand length);
			push @at, pos while /\b/g;
			substr $_, $at[rand @at], rand 2, $bits[rand @bits];
		}' "$seed" "$tmp/other/owned"
}

setup_file()
{
	export host
	make_home
	# The first review makes the runner's directory.
	"$opsdeck" init "$tmp/ops" >/dev/null
	cd "$tmp/ops"
	host=$(sed -n 's/^estate: //p' fleet.yml)
	review "$(propose_file "$host" "$tmp/ops/scratch/x" x)"
	cp -R "$tmp"/.local/state/opsdeck/*/runner/"$host" "$BATS_FILE_TMPDIR/runner"
	remove_home
}

setup()
{
	start_case

	lib=$tmp/runner box=$tmp/box
	cp -R "$BATS_FILE_TMPDIR/runner" "$lib"
	cd "$tmp"
	mkdir "$box" "$tmp/other"
	printf '%s\n' "read $box/*" "never $box/never*" "may file write $box/* mode=0600" "may file write $lib/*" 'may command * *' \
		>"$lib/boundary"
	(umask 077 && echo two >"$box/f")
	mkfifo "$tmp/hold"
}

@test "every kind is a script for sh" {
	for kind in "$lib"/steps/*; do sh -n "$kind" || fail "$kind"; done
}

@test "a program that others can replace is not run, even if the job itself makes the link" {
	mkdir -m 0777 "$tmp/open"
	cp /bin/true "$tmp/open/true"
	job linked 'step command run /bin/ln' "$(data "/bin/ln -s $tmp/open/true $tmp/other/true")" "step command run $tmp/other/true" "$(data "$tmp/other/true")"
	permit
	has "$(start)" "end undone"
	has "$(cat "$lib/var/jobs/linked/2/apply.out")" "$tmp/open\" remedy=\"chmod go-w"
	has "$(look "command run $tmp/open/true")" "$tmp/open\" remedy=\"chmod go-w"
	rm "$tmp/other/true"
}

@test "only the sender of a job that waits reaches its stream" {
	stream() { printf '%-200s' "$*" | runner stream; }
	job copying 'salt abc' 'step command run /bin/true' "$(data /bin/true)"
	permit
	start >/dev/null
	has "$(stream copying guess)" 'has another sender'
	has "$(stream copying abc)" 'do_stream'
	echo '1 keep copying 0 abc' | runner apply >/dev/null
	has "$(stream copying abc)" 'does not wait for data'
}

@test "only the sender of a job gets its output" {
	job salted 'salt abc' 'step command run /bin/echo' "$(data '/bin/echo hidden')"
	permit
	start >/dev/null
	touch -d '40 days ago' "$lib/var/jobs/salted/salt"
	ask undo tidy >/dev/null
	lacks "$(ask status salted)" output
	has "$(echo '1 status salted 0 abc' | runner apply)" "output $(echo hidden | base64)"

	step="only the sender of a job can keep, undo or prolong it"
	for request in keep undo renew disarm; do has "$(ask $request salted)" "another sender"; done
	has "$(echo '1 keep salted 0 abc' | runner apply)" "end kept"
}

@test "a start that another has overtaken does not run" {
	job overtaken "step file write $box/large" "$(data "$(seq 9000)")"
	mkfifo "$tmp/slow"
	{ echo "1 start $name 0 $hash" && cat "$tmp/job" "$tmp/slow"; } | runner apply >"$tmp/said" &
	is_arriving() { [ -n "$(ls "$lib/var/new")" ]; }
	wait_for is_arriving
	has "$(start)" "idle applied"
	: >"$tmp/slow"
	wait
	has "$(cat "$tmp/said")" "was received before"
	rm "$box/large"
}

@test "a job with a similar name neither halts a rollback nor causes one" {
	has "$(fails_with similar-9 thief /bin/false)" "end held"
	has "$(fails_with similar-1 abc /bin/true)" "end undone"
	job timed-1 'salt abc' 'confirm 600 0' "step file write $box/ours" "$(data x)"
	start >/dev/null
	job timed-0 'salt thief' 'confirm 0 0' "step file write $box/theirs" "$(data x)"
	start >/dev/null
	wait_for test ! -e "$lib/var/waiting/timed-0"
	has "$(echo '1 keep timed-1 0 abc' | runner apply)" "end kept"
	rm "$box/ours"
}

@test "the target of a link adds no line to a review or an error" {
	cat >"$lib/steps/quote" <<-'END'
		types='.*'
		do_shared() { target=$(readlink "$object"); }
		do_state() { [ "$verb" = show ] || refuse "$target"; }
		do_show() { echo "note $target has $(echo "$target" | wc -l) lines"; }
	END
	ln -s 'a\nrevert\0040b
revert c' "$tmp/link"
	is "$(look "quote show $tmp/link" | sed -n 's/^show //p' | base64 -d)" 'note a\nrevert\0040b?revert c has 2 lines'
	has "$(look "quote fail $tmp/link")" 'b?revert c'
}

@test "processes and devices are not described" {
	watched() { printf '1 watch\npath %s\n' "$1" | runner look; }
	lacks "$(watched "/proc/$$/cwd /pro*/$$/cmdline /proc/*/environ /de*/null")" entry
	lacks "$(watched /proc/sys/vm/drop_caches)" 'id '
	has "$(watched '/proc/sys/kernel/ostyp*')" "$(data Linux)"
	has "$(printf '1 program\n/proc/%s/cmdline\n' $$ | runner look)" 'not a plain file'
	mkdir "$tmp/jail"
	if unshare -m mount --rbind /proc "$tmp/jail" 2>/dev/null; then
		for request in 'watch\npath' 'preview\nfile write' 'preview\npath remove'; do
			said=$(printf '1 %b %s\n' "$request" "$tmp/jail/$$/environ" |
				unshare -m sh -c "mount --rbind /proc $tmp/jail && sh $lib/opsdeck-host -C $lib look" 2>&1) || true
			lacks "$said" 'entry '
			lacks "$said" 'state '
		done
	fi
}

@test "watching has a time limit" {
	sed -i 's/^watch_seconds=120/watch_seconds=0.1/' "$lib/opsdeck-host"
	lacks "$({ printf '1 watch\nknown %020000d\n' 0 && sleep 1; } | runner look)" end
}

@test "a job runs once" {
	rm "$box/f"
	job one "step file write $box/f" "$(data one)"
	has "$(start)" "idle applied"
	echo other >"$box/f"
	has "$(start)" "was received before"
	is "$(cat "$box/f")" other

	step="an undo keeps what somebody wrote since"
	has "$(undo one)" "end undone"
	[ ! -e "$box/f" ] || fail "the new file is still there"
	is "$(cat "$lib/var/jobs/one/1/found")" other

	step="keep and undo exclude each other"
	has "$(ask keep one)" "idle end undone"
	job two "step file write $box/f" "$(data two)"
	start >/dev/null
	has "$(ask keep two)" "end kept"
	has "$(undo two)" "the job was kept, and can no longer be undone"
	is "$(cat "$box/f")" two
}

@test "lines that the review has folded must stay" {
	is "$(folded honest '2,2 / 2,3' a X Y c d | tail -n 1)" "a X Y c d"
	is "$(removed="" && folded appended '/ 5,5' a b c d e | tail -n 1)" "a b c d e"
	for text in 'a X c evil' 'a X c d evil' 'a X c' 'a X d c'; do
		# shellcheck disable=SC2086 # one line for each word
		is "$(folded "hidden-$(echo $text | tr -d ' ')" '2,2 / 2,2' $text | xargs)" \
			"refused: other-lines a b c d"
	done
	has "$(removed='# a comment\n' && folded other '2,2 /' a c d)" other-lines
	has "$(removed='' fill='0 0 3' && folded filled '/ 3,3' '[secret-0123456789ab]' evil c d)" other-lines
	job unbound "step file write $box/long" 'changed 1,9 / 1,9' "$(data x)"
	has "$(start)" "end undone"
	job sed "step file write $box/long" "changed 1w$box/x / 1" "$(data x)"
	has "$(start)" "invalid line numbers"
}

@test "an old job cannot be undone" {
	job old "step file write $box/old" "$(data old)"
	start >/dev/null
	touch -d '25 hours ago' "$lib/var/jobs/old/steps"
	has "$(undo old)" "more than a day old"
	has "$(ask renew old)" "more than a day old"
	# As if the caller had stopped an undo in time, and let it go on now.
	ln -s undo "$lib/var/jobs/old/verdict"
	refused 3 "more than a day old" sh "$lib/opsdeck-host" -C "$lib" work old
	is "$(cat "$box/old")" old
	cp -a "$lib/var/jobs/old" "$lib/var/jobs/held"
	rm "$lib/var/jobs/held/1/begun"
	echo received >"$lib/var/jobs/held/log"
	refused 3 "more than a day old" env by_timer=yes sh "$lib/opsdeck-host" -C "$lib" work held
	by_timer=yes sh "$lib/opsdeck-host" -C "$lib" work old
	[ ! -e "$box/old" ] || fail "the timer cannot undo it"
}

@test "an undo bars a job that is late" {
	ask undo late >/dev/null
	job late "step file write $box/f" "$(data late)"
	has "$(start)" "was received before"
	is "$(ls "$tmp/other") $(cat "$box/f")" " two"
}

@test "a job that is cut, or for another host or kind is refused" {
	job cut "step file write $box/f" "$(data 'a long text')"
	truncate -s -5 "$tmp/job"
	has "$(start)" incomplete
	host=other job far "step file write $box/f" "$(data far)"
	has "$(start)" "enrolled as"
	job kind "step file write $box/f" "kind 0000" "$(data kind)"
	has "$(start)" "has changed since the review"
	has "$(echo "1 keep two 0" | runner look)" "invalid request"
	has "$(echo "0 preview" | runner look)" "has version"
	has "$(ask status ../jobs/two)" "invalid job name"
	is "$(ls "$tmp/other") $(cat "$box/f")" " two"
}

@test "a state that has moved stops all steps" {
	state=$(printf %s "$(state_of "$box/f")" | sha256sum | cut -c -64)
	chmod 0640 "$box/f"
	job moved "step file write $box/first" "$(data moved)" "step file write $box/f" "state $state" "$(data moved)"
	said=$(start)
	has "$said" "end undone"
	lacks "$said" "event begin"
	is "$(ls "$tmp/other") $(cat "$box/f")" " two"
}

@test "a step outside the boundary needs a permit" {
	for words in "file write $tmp/other/f" "file write $box/never" "file write $box/f mode=0666" "file write $box/f owner=0" \
		"file remove $box/f" "file write $lib/boundary" "command run /bin/true" "unit restart a.service"; do
		job outside "step $words" "$(data /bin/true)"
		has "$(start)" "there is no permit: $words"
		job outside "step file write $box/f" "$(data x)" "rollback $words" "$(data /bin/true)"
		has "$(start)" "there is no permit: $words"
	done
	is "$(ls "$tmp/other") $(cat "$box/f")" " two"
}

@test "no line gives away one of opsdeck's own directories" {
	echo 'may path * * mode=*' >>"$lib/boundary"
	for path in "$lib" /etc/opsdeck /var/lib/opsdeck; do
		job own "step path mode $path mode=0777" "state 0000"
		has "$(start)" "there is no permit"
	done
}

@test "words that are not what they seem are refused" {
	# shellcheck disable=SC2016 # no shell may expand it
	for words in "file write $box/../other/f" "file write $box/./never" "file write $box//never" "file write /$box/never" \
		"file write $box/\\never" \
		"file write $box/f mode=4600" "file write $box/f x;id=1" 'file write /f $(id)=1' "file chmod $box/f" \
		"../boundary write $box/f" "none write $box/f" "package install -oDebug=1" "file write"; do
		job odd "step $words" "$(data x)"
		permit
		has "$(start)" "refused: "
		has "$(look "$words")" "refused: "
	done
	is "$(ls "$tmp/other") $(cat "$box/f")" " two"
}

@test "a permit is for one job, on one host, for a while" {
	shell_job permitted "echo >>$tmp/count"
	has "$(permit 600 other)" "not as other"
	has "$(permit 2000000)" "at most"
	has "$(runner permit ../../boundary 60 "$host")" "invalid hash"
	permit 0
	has "$(start)" "has expired"
	permit
	good=$hash
	shell_job permitted "echo >>$tmp/count; echo altered"
	has "$(start)" "there is no permit"
	hash=$good
	has "$(start)" incomplete

	step="of eight starts at once, one runs"
	shell_job permitted "echo >>$tmp/count"
	for n in 1 2 3 4 5 6 7 8; do start >"$tmp/said.$n" & done
	wait
	is "$(cat "$tmp"/said.? | grep -c 'idle applied') $(wc -l <"$tmp/count")" "1 1"
	is "$(ls "$lib/var/permits")" ""
}

@test "a worker that is killed is not replaced, but its job can be undone" {
	job killed "step file write $box/f" "$(data killed)" 'step command run /bin/cat' "$(data "/bin/cat $tmp/hold")" \
		"step file write $box/later" "$(data later)"
	permit
	start >"$tmp/said" &
	exec 5>"$tmp/hold"
	has "$(ask keep killed)" "still running"
	kill -KILL "$(readlink "$lib/var/jobs/killed/worker.1" | cut -d : -f 1)"
	exec 5>&-
	wait
	has "$(cat "$tmp/said")" "idle begin 2"
	has "$(undo killed)" "end undone"
	is "$(cat "$box/f")" two
	[ ! -e "$box/later" ] || fail "the job went on"
}

@test "a shutdown lets the present step finish, and no other begin" {
	stop_worker="/bin/sh -c 'kill \$(readlink $lib/var/jobs/NAME/worker.1 | cut -d : -f 1)'"
	job last 'step command run /bin/sh' "$(data "$(echo "$stop_worker" | sed s/NAME/last/)")"
	permit
	has "$(start)" "idle applied"
	job first 'step command run /bin/sh' "$(data "$(echo "$stop_worker" | sed s/NAME/first/)")" \
		"step file write $box/later" "$(data later)"
	permit
	has "$(start)" "idle apply 1 0"
}

@test "a job that is not confirmed undoes itself, and one that is kept does not" {
	timed confirmed '600 0' confirmed yes
	ask keep confirmed >/dev/null
	timed unconfirmed '1 0' f late
	wait_for no_timers
	is "$(cat "$box/f") $(cat "$box/confirmed") $(events unconfirmed)" "two yes applied expired undo end"
	has "$(ask keep unconfirmed)" "idle end undone"
}

@test "a job whose timer was stopped waits for an operator, also after a boot" {
	job held 'confirm 0 0' 'step command run /bin/cat' "$(data "/bin/cat $tmp/hold")" \
		'rollback command run /bin/touch' 'undoes 1' "$(data "/bin/touch $tmp/undone")"
	permit
	start >/dev/null &
	# The time cannot run out while the step waits for this pipe.
	exec 5>"$tmp/hold"
	ask disarm held >/dev/null
	exec 5>&-
	wait
	runner boot
	timer_has_ended() { ! pgrep -f "$lib timer held"; }
	wait_for timer_has_ended
	[ ! -e "$tmp/undone" ] || fail "a stopped timer has run the rollback step"
	has "$(undo held)" "idle end undone"
	[ -e "$tmp/undone" ] || fail "the operator's rollback has not run"
}

@test "jobs of one change expire together, the last one first" {
	timed P-1-a-9 '600 0' f nine
	timed P-1-a-10 '600 0' f ten
	timed P-1-a-11 '1 0' f eleven
	wait_for no_timers
	is "$(cat "$box/f")" two
}

@test "the timer waits for a slow step, and undoes a job whose worker has died" {
	job dead 'confirm 1 0' "step file write $box/f" "$(data dead)" 'step command run /bin/cat' "$(data "/bin/cat $tmp/hold")"
	permit
	start >/dev/null &
	exec 5>"$tmp/hold"
	timed clock '3 0' clock x 5>&-
	wait_for grep -q '^end' "$lib/var/jobs/clock/log"
	kill -KILL "$(readlink "$lib/var/jobs/dead/worker.1" | cut -d : -f 1)"
	exec 5>&-
	wait
	wait_for no_timers
	is "$(cat "$box/f") $(events dead)" "two begin stopped undo end"
}

@test "a time to confirm that makes no sense is refused" {
	for words in '' 1 '1 2' 'x 0' '9999 0' '1 1 0'; do
		job nonsense "confirm $words" "step file write $box/f" "$(data x)"
		has "$(start)" "invalid confirmation timeout"
	done
}

@test "a rollback step that has failed is neither repeated nor forgotten" {
	job back 'step command run /bin/false' "$(data /bin/false)" 'rollback command run /bin/false' 'undoes 1' "$(data /bin/false)"
	permit
	has "$(start)" "idle end held"
	has "$(undo back)" "idle end held"
	is "$(grep -c ^rollback "$lib/var/jobs/back/log")" 1

	step="a rollback step must undo a step of its job"
	for line in 'timeout 30' 'undoes 0' 'undoes 2' 'undoes *' 'undoes ../back/1' undoes; do
		job unlinked "step file write $box/f" "$(data x)" "rollback file write $box/f" "$line" "$(data y)"
		has "$(start)" "refused: a rollback step"
	done
}

@test "after a crash, the timer rolls back only the steps that have begun" {
	job crash 'confirm 1 0' 'step command run /bin/cat' "$(data "/bin/cat $tmp/hold")" 'step command run /bin/true' "$(data /bin/true)" \
		'rollback command run /bin/touch' 'undoes 2' "$(data "/bin/touch $tmp/undone.2")" \
		'rollback command run /bin/touch' 'undoes 1' "$(data "/bin/touch $tmp/undone.1")"
	permit
	start >/dev/null &
	exec 5>"$tmp/hold"
	kill -KILL "$(readlink "$lib/var/jobs/crash/worker.1" | cut -d : -f 1)"
	exec 5>&-
	wait
	wait_for no_timers
	is "$(echo "$tmp"/undone.*)" "$tmp/undone.1"
}

@test "a directory that has the name of the staging directory is not emptied" {
	stage=$box/.opsdeck-$(printf %s "$lib/var/jobs/stage" | sha256sum | cut -c 1-12)
	mkdir "$stage" && touch "$stage/theirs"
	job stage "step file write $box/f" "$(data stage)"
	start >/dev/null
	[ -e "$stage/theirs" ] || fail "it is gone"
}

@test "a step has a time limit" {
	job slow 'step command run /bin/cat' 'timeout 1' "$(data "/bin/cat $tmp/hold")"
	permit
	has "$(start)" "event apply 1 124"
}

@test "links are not followed" {
	echo treasure >"$tmp/other/f"
	ln -s "$tmp/other" "$box/directory"
	ln -s "$tmp/other/f" "$box/soft"
	for path in directory/f directory/new soft; do
		has "$(look "file write $box/$path")" behind-link
	done
	ln "$tmp/other/f" "$box/hard"
	has "$(look "file write $box/hard")" hard-linked

	step="a look does not run the program behind a link"
	printf '#!/bin/sh\ntouch %s\n' "$tmp/linked-ran" >"$tmp/other/program"
	chmod +x "$tmp/other/program"
	cp "$lib/steps/file" "$lib/steps/unprivileged"
	echo 'is_root() { false; }' >>"$lib/steps/unprivileged"
	has "$(look "unprivileged write $box/directory/program")" "behind-link-to path=\"$tmp/other/program\""
	[ ! -e "$tmp/linked-ran" ] || fail "it ran"
	rm "$lib/steps/unprivileged"
}

@test "a directory that becomes a link between two steps is not written" {
	mkdir "$box/d"
	job swapped "step file write $box/d/new" "$(data new)" 'step command run /bin/sh' \
		"$(data "/bin/sh -c 'mv $box/d $box/e; ln -s $tmp/other $box/d; echo theirs >$tmp/other/new; exit 1'")"
	permit
	has "$(start)" "end held"
	is "$(cat "$tmp/other/new")" theirs
}

@test "a file that changes between two steps is not overwritten" {
	job raced 'step command run /bin/sh' "$(data "/bin/sh -c 'echo theirs >$box/f'")" "step file write $box/f" "$(data ours)"
	permit
	has "$(start)" "end undone"
	is "$(cat "$box/f")" theirs
}

@test "no request reads a file in a directory that never names" {
	mkdir -p "$box/pay/2026"
	echo wages >"$box/pay/2026/a.log"
	cp "$lib/boundary" "$tmp/boundary"
	for line in "never $box/pay" "never $box/pay/" "never $box/p*y" "\tnever\t$box/pay\t"; do
		printf '%b\n' "$line" 'inspect *' "inspect log,variable $box/*" >>"$lib/boundary"
		is "$(state_of "$box/pay/2026/a.log")" unread
		lacks "$(printf '1 watch\npath %s\n' "$box $box/pay/2026 $box/pay/*" | runner look)" a.log
		for topic in file log variable; do
			has "$(printf '1 inspect\n%s\n' "$topic $box/pay/2026/a.log" | runner look)" "bars it"
		done
		cp "$tmp/boundary" "$lib/boundary"
	done
}

@test "a state confirms no guess" {
	echo hunter2 | tee "$box/never" "$box/a" "$box/b" >/dev/null
	is "$(state_of "$box/never") $(state_of "$box/never-made") $(state_of "$lib/var/key")" "unread unread unread"
	lacks "$(state_of "$box/a")" "$(state_of "$box/b" | grep content)"
	first=$(state_of "$box/a")
	echo other >"$lib/var/key"
	lacks "$(state_of "$box/a")" "$first"
}

@test "a wildcard does not reach the other items of a list" {
	echo "may file write $box/f secrets=app-* secrets=a,b" >"$lib/boundary"
	job items "step file write $box/f secrets=app-x,root" "$(data x)"
	has "$(start)" "there is no permit"
	job listed "step file write $box/f secrets=b,app-x" "$(data x)"
	has "$(start)" "event received"
}

@test "the mode of a home directory can lock people out" {
	[ "$(id -u)" = 0 ] || skip "it needs root"
	for words in 'mode /root' 'directory /home/no-such-account'; do
		has "$(look "path $words mode=0777" | sed -n 's/^show //p' | base64 -d)" access
	done
}

@test "a rollback step that its kind refuses does not run" {
	job refusal 'step command run /bin/true' "$(data /bin/true)" "rollback group add admins" 'undoes 1'
	permit
	start >/dev/null
	sed -i 's/^do_state() {/& refuse "not this";/; s/^do_apply() {/& exit;/' "$lib/var/jobs/refusal/kinds/group"
	has "$(undo refusal)" "end held"
}

@test "random edits of a request change nothing outside" {
	echo treasure >"$tmp/other/f"
	ln -s "$tmp/other" "$box/directory"
	ln -s "$tmp/other/f" "$box/soft"
	echo hunter2 | tee "$box/never" "$box/a" "$box/b" >/dev/null
	echo "may file write $box/f mode=0600" >"$lib/boundary"
	before=$(outside)
	for seed in $(seq "${RUNNER_FUZZ_RUNS:-120}"); do
		text=
		[ $((seed % 8)) != 2 ] || text="text salt $({ printf salt && cat "$box/f"; } | sha256sum | cut -c 1-64)"
		case $((seed % 4)) in
		0) printf '1 watch\n%s\n' "$(mutate "$seed" "path $box/*" "known 0123456789abcdef $box/f" keep)" | runner look ;;
		1) job "fuzz$seed" "$(mutate "$seed" "step file write $box/f" 'fill 0 0 1' "$(data '[secret-0123456789ab]')")" && start ;;
		*) job "fuzz$seed" "$(mutate "$seed" "step file write $box/f mode=0600" 'timeout 9' ${text:+"$text"} "$(data x)")" && start ;;
		esac >/dev/null
		[ "$(outside)" = "$before" ] || fail "with the seed $seed"
	done
}

@test "only old copies of kept jobs expire" {
	store=$(realpath "$lib")/opsdeck-data
	for each in copy:keep:15 copy:keep:13 copy:undo:15 aside:keep:15; do
		IFS=: read -r type verdict days <<<"$each"
		mkdir -p "$store/index/$each" "$store/$each" "$lib/var/jobs/$verdict"
		ln -sfn "$verdict" "$lib/var/jobs/$verdict/verdict"
		printf '%s\t/srv/a/data\n' "$store/$each" >"$store/index/$each/parts"
		echo "$each $type 0 0 $verdict /srv/a" >"$store/index/$each/about"
		touch -d "$days days ago" "$store/index/$each/about"
	done
	# The expiry runs in the background. It inherits descriptor 7, so cat waits for its end.
	echo '1 watch' | runner look 7>&1 | cat >/dev/null
	is "$(cd "$store" && echo *:*)" 'aside:keep:15 copy:keep:13 copy:undo:15'
}

# age DAYS: make all of the runner's files that old, and let a sweep and a job clean up.
age()
{
	find "$lib/var" -exec touch -h -d "$1 days ago" {} +
	{ echo '1 watch' | runner look && ask undo "tidy-$1"; } 7>&1 | cat >/dev/null
}

@test "old jobs shrink to a line, and still cannot run again" {
	for each in closed unresolved; do fails_with $each '' /bin/false >/dev/null; done
	has "$(ask keep closed)" "idle end held"
	for each in abandoned edited kept; do
		job $each "step file write $box/$each" "$(data new)"
		start >/dev/null
	done
	echo by-hand | tee "$box/kept" >"$box/edited"
	ask keep kept >/dev/null
	undo edited >/dev/null
	age 40
	is "$(cd "$lib/var/jobs/kept" && echo *)" 'log verdict'
	is "$(cd "$lib/var/jobs" && echo */1)" 'abandoned/1 edited/1 unresolved/1'
	age 400
	is "$(cd "$lib/var/jobs" && echo * */1 */1/found)" 'abandoned edited tidy-400 unresolved abandoned/1 edited/1 unresolved/1 edited/1/found'
	has "$(start)" "was received before"
	has "$(undo kept)" "idle end kept"
	is "$(cat "$box/kept")" by-hand
	has "$(fails_with closed '' /bin/false)" "was received before"

	step="the data of an old job outlives a late decision"
	for each in abandoned unresolved; do ask keep $each >/dev/null; done
	ask undo tidy-again >/dev/null
	is "$(cd "$lib/var/jobs" && echo */1)" 'abandoned/1 edited/1 unresolved/1'
}

@test "a replaced copy expires, unless it has a secret or is needed again" {
	# replace NAME SHOWN: replace the file's only line, which is its name, and which the review has shown like this.
	replace()
	{
		echo "$1" >"$box/$1"
		job "$1" "step file write $box/$1" "state $(state_of "$box/$1" | sha256sum | cut -c -64)" \
			"text salt $(echo "salt$1" | sha256sum | cut -c -64)" 'changed 1,1 / 1,1' "removed $(echo "$2" | base64)" "$(data new)"
		[ "$1" = stolen ] || permit
		has "$(start)" "idle applied"
	}
	copies() { sort -u "$lib"/var/copies/* | xargs; }
	replace stolen stolen
	echo "read $box/*" >"$lib/boundary"
	for each in plain adopted undone unresolved; do replace $each $each; done
	replace secret '[secret-0123456789ab]'
	job private "step file write $box/f" "$(data new)"
	permit
	start >/dev/null
	for each in plain adopted secret private stolen; do ask keep $each >/dev/null; done
	undo undone >/dev/null
	echo adopted >"$box/adopted"
	printf '1 watch\nkeep\npath %s\n' "$box/adopted" | runner look >/dev/null
	age 300
	has "$(copies)" plain
	# The clock jumps.
	date -d '500 days ago' '+%s %s' >"$lib/var/clock"
	age 500
	has "$(copies)" plain
	# The time has really passed.
	date '+%s %s' >"$lib/var/clock"
	age 400
	is "$(copies)" 'adopted new secret stolen two undone unresolved'
}

@test "the saved log of a container is open only as far as its own" {
	saved_log() { printf '1 inspect\ncontainer-log %s.failed\n' "$1" | runner look; }
	mkdir "$lib/var/logs"
	echo crashed | tee "$lib"/var/logs/{app,db,other}.failed >/dev/null
	printf '%s\n' 'inspect container-log app db' 'never db' >"$lib/boundary"
	has "$(saved_log app)" "$(data crashed)"
	has "$(saved_log db)" 'bars it'
	has "$(saved_log other)" 'lacks the line'
}

@test "a file keeps its ACL with the ls and cp of BusyBox" {
	busybox=$(command -v busybox) || skip "there is no BusyBox"
	echo old >"$box/f"
	setfacl -m u:1001:r,g::- "$box/f" || skip "cannot set an ACL"
	before=$(getfacl -cnp "$box/f")
	printf '%s() { %s %s "$@"; }\n' ls "$busybox" ls cp "$busybox" cp >>"$lib/steps/file.sh"
	has "$(state_of "$box/f")" 'ACL user::rw- user:1001:r--'
	job acl "step file write $box/f" "$(data new)"
	has "$(start)" 'idle applied'
	is "$(cat "$box/f"; getfacl -cnp "$box/f")" "new"$'\n'"$before"
	undo acl >/dev/null
	is "$(cat "$box/f"; getfacl -cnp "$box/f")" "old"$'\n'"$before"
}
