#!/usr/bin/env bats
# A server that ran on demand is lost, and comes back from its backup or from git alone. tests/lab/test_life.sh has the same
# for the systemd unit.

load ../tools/case.sh

state_of() { "$opsdeck" status a "$1" --json | json_field state; }

lose() # the bastion; git is elsewhere
{
	"$opsdeck" server stop >/dev/null
	cd "$tmp"
	rm -rf forge
	git clone -q --bare ops forge
	rm -rf ops .local secrets
	git clone -q forge ops
	cd ops
	git remote remove origin
}

setup()
{
	start_case

	cd "$tmp"
	mkdir -p things secrets data/checks/tree data/checks/jobs
	cp -R "$src/checks/reachable" data/checks
	cat >data/checks/tree/check.yml <<-END
		title: Tree
		about: Files with a reference.
		applies: everywhere
		commands: {tree: {argv: [/usr/bin/tar, --numeric-owner, -cf, "-", -C, $tmp, things], read: tar}}
		facts: '{}'
		ok: '"fine"'
		baseline: {type: tree, from: tree, root: $tmp}
	END
	cat >data/checks/jobs/check.yml <<-END
		title: Jobs
		about: Lines with a reference.
		applies: everywhere
		commands: {jobs: {argv: [/bin/cat, $tmp/jobs], read: lines}}
		facts: .jobs.value
		ok: '"fine"'
		baseline: {type: lines, from: .}
	END
	printf 'user=app\npassword=correct-horse\n' >things/app.conf
	printf 'backup password=battery-staple\nreport\n' >./jobs
	git init -q -b main ops
	cd ops
	echo '{estate: home, hosts: {a: {transport: local}}}' >fleet.yml
	git add -A && git commit -qm 'an estate'
	refused 4 'nothing to back up' "$opsdeck" server backup ../backup
	state=$("$opsdeck" server info --json | json_field state)
	mkdir -p "$state"
	(umask 077 && echo http://127.0.0.1:1/topic >../secrets/url && echo "heartbeat: $tmp/secrets/url" >"$state/serve.yml")
	sweep
	adopt >/dev/null
	has "$(cat refs/a/jobs)" '[secret-'
	waiting=$(propose '{note: first, text: It waits.}')
}

@test "a lost server comes back from its backup, and only from a whole one" {
	step='the backup is private, and is made while the server runs'
	refused 0 'keep it private' "$opsdeck" server backup ../backup
	is "$(stat -c %a ../backup; ls ../backup*)" '600
../backup'
	refused 5 'has a store' "$opsdeck" server restore ../backup
	later=$(propose '{note: second, text: It comes after the backup.}')
	must_commit "$later" repo

	step='what is no backup'
	lose
	head -c 2000 ../backup >../cut
	refused 2 'not a whole backup' "$opsdeck" server restore ../cut
	mkdir ../evil
	tar -C ../evil -xzf ../backup
	ln -sf /etc/passwd ../evil/named/heartbeat
	tar -C ../evil -czf ../evil.tgz .
	refused 2 'not a whole backup' "$opsdeck" server restore ../evil.tgz

	rm ../evil/named/heartbeat
	head -c 8192 /dev/zero | dd of=../evil/state/store.db bs=4096 seek=2 conv=notrunc 2>/dev/null
	tar -C ../evil -czf ../evil.tgz .
	refused 2 'the store is damaged' "$opsdeck" server restore ../evil.tgz

	step='another ops repo stays as it is'
	git init -q -b main ../other
	cp fleet.yml ../other
	git -C ../other add -A && git -C ../other commit -qm 'another estate'
	refused 1 'does not match' "$opsdeck" server restore ../backup --repo ../other
	is "$(git -C ../other for-each-ref refs/opsdeck)" ''

	step='from the backup'
	refused 0 "restored $tmp/secrets/url" "$opsdeck" server restore ../backup
	sweep
	is "$(state_of tree) $(state_of jobs) $(proposal_state "$waiting")" 'ok ok expired'
	accept >/dev/null
	[ "$(propose '{note: third, text: It is new.}')" != "$later" ] || fail "$later is given twice"
	refused 0 'was restored from a backup' "$opsdeck" server audit verify
	has "$said" 'rows are lost: 1'
	has "$("$opsdeck" briefing)" 'was restored from a backup'
}

@test "from git alone, hidden secrets are no alarm" {
	later=$(propose '{note: second, text: It comes after the backup.}')
	must_commit "$later" repo
	lose
	sweep
	is "$(state_of tree) $(state_of jobs)" 'unknown unknown'
	has "$("$opsdeck" status a jobs)" 'adopt it again'
	has "$("$opsdeck" briefing)" 'the store was lost, and with it'
	refused 0 'The log starts again with row 1' "$opsdeck" server audit verify

	step='any other difference is one'
	sed -i s/user=app/user=eve/ ../things/app.conf
	sed -i s/report/steal/ ../jobs
	sweep
	is "$(state_of tree) $(state_of jobs)" 'drift drift'

	step='after one adoption, so is a changed secret'
	adopt >/dev/null
	sweep
	is "$(state_of tree) $(state_of jobs)" 'ok ok'
	sed -i s/correct/wrong/ ../things/app.conf
	sed -i s/battery/bucket/ ../jobs
	sweep
	is "$(state_of tree) $(state_of jobs)" 'drift drift'
}
