#!/bin/sh
# A plan with the identity personal, with a real sshd and real agents: it runs with the approver's key and no other,
# and the server keeps neither the login nor the agent.
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"
# shellcheck source=tests/tools/agents.sh
. "$src/tests/tools/agents.sh"
[ "$(id -u)" = 0 ] || sudo -kn true 2>/dev/null || { echo "skipped: a change over SSH needs sudo"; exit 77; }

propose_mkdir() # HOST NAME [YAML]: to make the folder NAME
{
	propose <<-END
		title: make $2
		reason: it is missing
		identity: personal
		steps: [{command: [/usr/bin/mkdir, $tmp/$2], host: $1}]
		${3:-}
	END
}
server_pid() { "$opsdeck" server info --json | sed -n 's/.*"pid": *\([0-9]*\).*/\1/p'; }

make_estate "apply: nobody" "transport: openssh, personal: $(id -un)"
cp "$tmp/sshd/key" "$tmp/.ssh/id_ed25519" # the server's
new_key own
new_key wrong
cat "$tmp/own.pub" >>"$tmp/sshd/authorized_keys"
own="Accepted publickey.*$(ssh-keygen -lf "$tmp/own.pub" | cut -d ' ' -f 2)"
"$opsdeck" sweep >/dev/null

step="only over SSH"
refused 2 "no personal login" propose_mkdir here one

step="typed, whatever the policy says"
propose_mkdir web1 one >/dev/null
has "$("$opsdeck" proposal review P-1 </dev/null)" "ALL THAT YOUR OWN LOGIN MAY DO: web1 as yourself"
has "$("$opsdeck" proposal review P-1 </dev/null)" "confirm by typing \`web1 as myself\`  built in: it uses your own login"
refused 3 "type \`web1 as myself\`" approve P-1 web1

step="never with the server's key"
refused 3 "needs your SSH agent" approve P-1 'web1 as myself'
new_agent max
refused 4 "ssh-add" approve P-1 'web1 as myself'
ssh-add -q "$tmp/wrong"
refused 3 "refuses the login" approve P-1 'web1 as myself'
[ ! -e "$tmp/one" ] || fail "the step ran"

step="with the approver's key"
ssh-add -q "$tmp/own"
has "$(approve P-1 'web1 as myself')" "P-1 committed"
[ -d "$tmp/one" ] || fail "the step did not run"
# Once to apply and once to verify. A server under the same account uses the agent for its read login too.
is "$(logged "$own")" 3
has "$(git log -1 --format=%B)" "Identity: personal ($(id -un)@web1)"

step="for this plan only"
propose_mkdir web1 two >/dev/null
is "$(find "$tmp/.local" -name 'agent.*')" ""
# The kernel lists the agent's socket once, and once more for each connection.
until [ "$(grep -c " $SSH_AUTH_SOCK\$" /proc/net/unix)" = 1 ]; do sleep 0.1; done
ssh-add -q -d "$tmp/own"
refused 3 "refuses the login" approve P-2 'web1 as myself'
ssh-add -q "$tmp/own"

step="the server's socket for the agent serves many at once, and only for logins"
cat >"$tmp/ask" <<END
#!/bin/sh
export SSH_AUTH_SOCK=\$(find $tmp/.local -name 'agent.*')
! ssh-add -D && seq 8 | xargs -P 8 -I {} ssh-add -T $tmp/own.pub
END
chmod +x "$tmp/ask"
propose_mkdir web1 asked "verify: [{command: [$tmp/ask], host: web1, timeout: 2m}]" >/dev/null
has "$(approve P-3 'web1 as myself')" "P-3 committed"

step="in waves, and through the ssh client"
"$opsdeck" proposal new - >/dev/null <<END
title: both hosts
reason: they need it
identity: personal
steps: [{command: [/usr/bin/true], host: web1}, {command: [/usr/bin/true], host: web2}]
END
before=$(logged "$own")
has "$(approve P-4 '2 hosts as myself')" "P-4 committed"
is "$(logged "$own")" $((before + 6))
has "$(git log -1 --format=%B)" "Identity: personal ($(id -un)@web1, $(id -un)@web2)"
propose_mkdir web2 other >/dev/null
ssh-add -q -d "$tmp/own"
refused 3 "not approved" approve P-5 'web2 as myself'
ssh-add -q "$tmp/own"

step="after a restart, no other login rolls it back"
printf '#!/bin/sh\nkill -KILL %s\n' "$(server_pid)" >"$tmp/crash"
chmod +x "$tmp/crash"
propose_mkdir web1 three "verify: [{command: [$tmp/crash], host: web1}, {check: files, host: web1}]
rollback: [{command: [/usr/bin/mkdir, $tmp/rolled-back], host: web1}]" >/dev/null
rmdir "$tmp/box"
refused 6 "connection" approve P-6 'web1 as myself'
"$opsdeck" sweep >/dev/null
until "$opsdeck" proposal list --all | grep -E '^P-6 .*(held|rolled-back)' >/dev/null; do sleep 0.1; done
has "$("$opsdeck" proposal list --all --json)" "nothing was rolled back"
has "$("$opsdeck" proposal resolve P-6 -m "the folder may stay")" "P-6 resolved"
has "$(git log -1 --format=%B)" "Identity: personal"
