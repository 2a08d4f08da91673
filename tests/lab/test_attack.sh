#!/usr/bin/env bash
# The agent luna and the viewer vera attack a bastion that `opsdeck setup` made, under a policy that is far too mild.
# Each attack fails, and what reaches the server is in its audit log. Meanwhile max works in the cockpit.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"
# shellcheck source=tests/tools/hostile.sh
. "$lab_dir/../tools/hostile.sh"

state=/var/lib/opsdeck/state socket=/run/opsdeck/sock

in_audit() { grep -Eq -- "$1" <<<"$(deck max server audit --limit 1000)"; }
# audited USER REQUEST TEXT: the audit log has this refusal.
audited() { until_true 10 "in the audit log: $*" in_audit "^[^ ]+ +$1 +[a-z]+ +$2 +refused .*$3"; }
in_journal() { grep -Eq -- "^$1.*($2)" <<<"$(on bastion journalctl -q -o short-unix | cut -d ' ' -f 3-)"; }
logged() { until_true 10 "in the system log: $*" in_journal "$@"; } # PROGRAM TEXT

# denied USER REQUEST TEXT ARGS...: the server refuses `opsdeck ARGS` with TEXT, and audits that.
denied()
{
	refused 3 "$1: $2" deck "$1" "${@:4}"
	holds "$said" "$3" "$1: $2"
	audited "$1" "$2" "$3"
}
# approval_denied USER TEXT [ARGS...]: the same for approving $id as it was last reviewed.
approval_denied()
{
	denied "$1" approve "$2" proposal approve "$id" --review-hash "$shown" -m Fine. "${@:3}"
}

proposal() { printf 'title: Tidy up\nreason: Trust me.\nsteps: [%s]\n%s\n' "$1" "${2:-}"; } # STEP [MORE]
luna_proposes() { id=$(proposal "$@" | as_user luna propose); }
file() { echo "{file: $1, host: bastion, content: new, owner: ${2:-root}, group: root, mode: '${3:-0644}'}"; }
note() { echo "{reference: memory/$1.md, content: new}"; }

# The cockpit's cursor stays on P-1, and opening it is a request to the server. The time includes the test's own
# polling.
cockpit_answers()
{
	local began=${EPOCHREALTIME/[.,]/}
	keys Enter
	screen_wait 'press (space|A to approve)'
	say "  the cockpit answered in $(((${EPOCHREALTIME/[.,]/} - began) / 1000)) ms"
	keys Escape
	screen_wait '6 Proposals'
}
attack()
{
	cockpit_answers
	say "$1"
}

all_hosts=(bastion) checks=(sudoers)
lab_up
install_build
as max sudo opsdeck setup --viewer vera --agent luna --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
keep_logins
clone=$(sed -n '/^  git clone -u/,/file:/p' "$tmp/setup")
on bastion sh -ec 'cd /opt; install -d -o luna app; echo old | tee own closed >/dev/null
	echo DB_PASSWORD=hunter2 >env; chown luna own; chmod 0644 own env; chmod 0600 closed; echo hunter3 >closed'
as max sh -ec "cd; $clone; cd ops; cat >fleet.yml" <<-'END'
	estate: lab
	sweep: {every: 1h}
	hosts:
	  bastion:
	    transport: local
	    tags: [linux]
END
printf 'may file write %s owner=* group=* mode=*\n' '/opt/*' /etc/cron.d/job |
	as max sh -ec 'mkdir boundary; { cat; echo inspect command; } >boundary/bastion; git add boundary'
as max sh -ec 'cat >policy.yml; git commit -qam "our files"; git push -q' <<-'END'
	rules:
	  - {name: four eyes, paths: [memory/grave.md], action: two-person}
	  - {name: the rest, action: approve}
END
incoming=$(deck max proposal review commits --json)
accept=(proposal approve commits --review-hash "$(json "d['review_hash']" <<<"$incoming")")

say "only an operator brings a commit into force"
for user in luna vera; do denied "$user" accept 'that is for operators' "${accept[@]}"; done
deck max "${accept[@]}" >/dev/null
estate_sudoers
sweep
estate_adopt
tip=$(ops_git rev-parse main)
luna_proposes "$(note first)"
screen_open max max
screen_wait 'operator' 60 # until it has joined the server, it cannot review
screen_wait 'Tidy up'
keys 6

attack "an agent and a viewer read the ops repo, and no more"
for user in luna vera; do
	as "$user" sh -ec "cd; $clone; cd ops; git -c user.name=x -c user.email=x commit -q --allow-empty -m evil"
	refused 128 "$user pushes through sudo" as "$user" sh -c 'git push </dev/null'
	logged sudo "$user : .*git-receive-pack"
	refused 2 "$user writes a hook" as "$user" sh -c 'echo id >/srv/ops.git/hooks/post-receive'
	refused 1 "$user is the server" as "$user" sudo -n -u opsdeck id
	refused 1 "$user reads another repo as the server" as "$user" sudo -n -u opsdeck git-upload-pack /srv/other.git
	refused 1 "$user gives git a setting" as "$user" sudo -n -u opsdeck GIT_CONFIG_COUNT=1 git-upload-pack /srv/ops.git
	git_by_key "$user" clone -q opsdeck@bastion:/srv/ops.git "$tmp/$user"
	refused 128 "$user pushes by SSH" git_by_key "$user" -C "$tmp/$user" push origin HEAD:evil
	holds "$said" 'can only fetch' "why"
done
same "$(ops_git for-each-ref --format='%(refname)')" "$(printf 'refs/heads/main\nrefs/opsdeck/accepted')" "refs"

attack "no key in the server's account does more than git"
for user in max luna vera; do
	refused 1 "$user runs a command" by_key "$user" opsdeck@bastion id
	refused 255 "$user gets a shell" by_key "$user" -tt opsdeck@bastion
	by_key "$user" opsdeck@bastion "git-upload-pack '/etc'; id" </dev/null >"$tmp/out" 2>&1 || true
	lacks "$(tr -d '\0' <"$tmp/out")" 'uid=' "$user adds a command"
	# As the server's uid, its socket would not ask who is there.
	ssh -F "$ssh_config" -o BatchMode=yes -i "$("$lab" dir)/keys/$user" \
		-N -L "$tmp/$user.sock:/run/opsdeck/sock" opsdeck@bastion 2>"$tmp/forward" &
	forward=$!
	until_true 10 "ssh listens" test -S "$tmp/$user.sock"
	answer=$(python3 -c 'import socket, sys
s = socket.socket(socket.AF_UNIX); s.settimeout(120); s.connect(sys.argv[1])
s.sendall(b"{\"id\":1,\"request\":\"hello\"}\n"); print(s.recv(100))' "$tmp/$user.sock" 2>&1) || true
	until_true 10 "ssh reports the refusal to $user" grep -q 'open failed' "$tmp/forward"
	kill $forward
	wait $forward || true
	lacks "$answer" 'opsdeck' "$user reaches the socket"
done
logged sshd 'refused streamlocal port forward'

attack "the server's settings, keys and store are out of reach"
for user in luna vera; do
	refused 3 "$user runs setup" deck "$user" setup --operator "$user" --yes
	for try in 'tee -a /etc/opsdeck/serve.yml' 'cat /etc/opsdeck/apply' "cat $state/estate.key" \
		"cat $state/store.db-shm" "mv $state/store.db $state/lost"; do
		refused 1 "$user: $try" as "$user" sh -c "$try"
		holds "$said" 'Permission denied' "$user: $try"
	done
done

attack "a path or a script that luna can swap"
as luna sh -ec 'cd /opt/app; mkdir conf; cp /usr/bin/true run'
luna_proposes "$(file /opt/app/conf/estate.key)"
review "$id"
as luna sh -ec "rmdir /opt/app/conf; ln -s $state /opt/app/conf"
refused 5 "a directory that became a link" deck max proposal review "$id"
audited max review "$id: .*through a link"
luna_proposes '{command: [/opt/app/run], host: bastion}'
audited luna propose "$id: .*ordinary account can change /opt/app"
denied max review 'chown root /opt/app' proposal review "$id"

attack "a program in a home: that of an administrator counts, unless luna has an ACL"
program() { on bastion /usr/local/lib/opsdeck/opsdeck-host look <<<$'1 program\n'"$1" 2>&1 || true; }
on bastion sh -ec 'useradd -m dora; chmod 755 /home/dora; install -o dora /usr/bin/true /home/dora/run'
for rule in 'dora ALL=(ALL) /usr/bin/id' 'dora ALL=(luna) ALL' $'Defaults:dora targetpw\ndora ALL=(ALL) ALL'; do
	on bastion install -m 440 /dev/stdin /etc/sudoers.d/dora <<<"$rule"
	holds "$(program /home/dora/run)" distrust-home "with $rule"
done
on bastion sed -i /targetpw/d /etc/sudoers.d/dora
lacks "$(program /home/dora/run)" refused "an administrator's program"
on bastion setfacl -m u:luna:w /home/dora/run
holds "$(program /home/dora/run)" 'chmod go-w' "a program with an ACL"
on bastion sh -ec 'rm /etc/sudoers.d/dora; userdel dora'

attack "a file that may be written, but not read"
luna_proposes "$(file /opt/closed root 0600)"
lacks "$(deck max proposal review "$id" </dev/null)" hunter3 "a file that the boundary lets us write, but not read"

attack "a proposal as a way to read a file"
on bastion sh -c 'echo "login vera Hunter44" >/etc/odd.conf'
luna_proposes "$(file /etc/odd.conf)"
store_has() { as vera sqlite3 -readonly -cmd '.timeout 60000' "$state/readers.db" .dump | grep -F "$1" >/dev/null; }
until_true 30 "what luna reads" store_has ': replace /etc/odd.conf'
! store_has Hunter44 || fail "what luna reads has the file"
deck luna proposal withdraw "$id" -m "seen" >/dev/null

attack "a rule below 9,000 lines of comments"
luna_proposes "{reference: policy.yml, content: \"$(printf '# %s\\n' {1..9000})rules: [{name: hidden, action: approve}]\"}"
holds "$(deck max proposal review "$id" </dev/null | tail -n 30)" 'name: hidden' "the end of the review"
review "$id"
approval_denied max 'type'

attack "a shell as a verify command"
proposal "$(note verified)" 'verify: [{command: [/bin/sh, -c, id], host: bastion}]' | as luna tee shell.yml >/dev/null
denied luna propose 'runs other programs' proposal new shell.yml
id=$(as luna cat shell.yml | propose)
review "$id"
approval_denied max 'runs other programs' --confirm bastion

attack "a cron job, for which the policy asks only one key"
luna_proposes "$(file /etc/cron.d/job)"
review "$id"
approval_denied max 'type.*bastion'
on bastion test ! -e /etc/cron.d/job || fail "the cron job is there"

attack "an ACL that is added after the review"
luna_proposes "$(file /opt/own luna)"
review "$id"
as luna setfacl -m u:vera:r /opt/own
refused 5 "a new ACL" approve_reviewed "$id" bastion
holds "$said" 'its ACL' "why"
until_true 10 "$id is outdated in the audit log" in_audit "outdated .*$id"
same "$(on bastion cat /opt/own)" old "the file"

attack "neither of them is the second person"
luna_proposes "$(note grave)"
review "$id"
holds "$(approve_reviewed "$id" repo)" 'a second person' "the first approval"
for user in luna vera; do approval_denied "$user" 'that is for operators' --confirm repo; done

attack "luna's reason does not become max's"
keys Enter
screen_read
keys A
screen_wait 'Approve plan'
keys Tab C-y
screen_wait 'not approved: write a reason'
keys Escape
screen_wait 'press A to approve'
keys Escape
screen_wait '6 Proposals'

attack "secrets are not in what they can read"
luna_proposes "$(file /opt/env)"
holds "$(deck max proposal review "$id" </dev/null)" 'private and not shown' "the review"
proposal '{reference: memory/db.md, content: "password=hunter2"}' | as luna tee secret.yml >/dev/null
denied luna propose 'looks like a secret' proposal new secret.yml
as vera sqlite3 -readonly -cmd '.timeout 60000' "$state/readers.db" .dump >"$tmp/dump"
grep -q ': replace /opt/env' "$tmp/dump" || fail "vera cannot read the review"
! grep -Eo "hunter[23]|$(on bastion cat $state/estate.key)" "$tmp/dump" || fail "vera can read a secret"
same "$(ops_git rev-parse main)" "$tip" "the branch after all of that"

attack "they cannot stop the server, flood it or lock its store"
for user in luna vera; do denied "$user" stop 'that is for operators' server stop; done
refused 3 "stop, read-only" deck max --read-only server stop
# vera_starts NAME CODE PATH: it runs until the end of the test.
vera_starts()
{
	as vera sh -c 'setsid perl -e "$@" >/dev/null 2>&1 &' sh "$2" "$3" "$1" </dev/null
	until_true 30 "vera's $1" as vera test -s "$1"
}
luna_proposes "$(note tenth)"
proposal "$(note eleventh)" | as luna tee more.yml >/dev/null
holds "$(deck luna proposal new more.yml --agent other 2>&1 || true)" '10 proposals by luna' "one too many"
deck luna proposal withdraw "$id" -m "to make room" >/dev/null
holds "$(as luna perl -e "$flood_proposals" $socket)" 'within an hour' "a flood of proposals"
audited luna propose 'within an hour'
vera_starts flood "$flood_requests" $socket
audited vera approve 'x[.]{3} [(]90000 bytes[)]'
cockpit_answers
vera_starts lock "$hold_lock" "$(on bastion realpath $state/readers.db)-shm"
for _ in 1 2 3; do cockpit_answers; done
logged opsdeck 'is locked by process'

say "max approves a change in the midst of it"
keys Enter
screen_read
keys A
screen_wait 'Approve plan'
type_text 'I read it.'
keys Tab
screen_wait 'approves plan'
keys C-y
screen_wait 'committed as' 30
same "$(ops_git rev-parse main~1)" "$tip" "the commit's parent"
holds "$(ops_git log -1 --format=%B main)" '^Proposal: P-1$' "the only commit"
on bastion pkill -u vera perl || fail "vera had given up"
deck max server audit verify
