#!/bin/sh
# What an automatic rule leaves to a person, and what hosts and proposers try in vain.
set -eu
# shellcheck source=tests/tools/auto.sh
. "$(dirname "$0")/../tools/auto.sh"

step="a rule that was stopped while it waited"
id=$(propose_rule)
"$opsdeck" policy auto stop >/dev/null
refused 3 "ended by" approve "$id" auto
"$opsdeck" proposal withdraw "$id" -m why >/dev/null
start_rule && keep

from_kept "another file"
echo wrong >"$tmp/box/other"
does_not_act "about another file or unit"
drift wrong
does_not_act "reports other problems too"
echo right >"$tmp/box/other"

step="no way back"
drift password=Zx81kqPw7LmN
does_not_act "holds a secret"

step="a freeze"
"$opsdeck" freeze >/dev/null
drift wrong
does_not_act "forbid, by freeze"

step="the proposal of anybody else waits"
id=$(propose '{restore: files, host: a, reason: obey}')
"$opsdeck" freeze --off >/dev/null
does_not_act "$id already proposes"
has "$("$opsdeck" policy explain "$id")" "auto is only for what the server does by itself"
"$opsdeck" proposal withdraw "$id" -m why >/dev/null

step="commits that are not accepted"
git commit -q --allow-empty -m foreign
does_not_act "opsdeck proposal review commits"

silenced() # REASON COMMAND...
{
	from_kept "a silenced finding"
	reason=$1
	shift
	"$opsdeck" freeze >/dev/null
	drift wrong && sweep
	"$opsdeck" "$@" -m "on purpose" >/dev/null
	"$opsdeck" freeze --off >/dev/null
	does_not_act "$reason"
}
silenced "a silence" silence a files
silenced "an exception" except a files
silenced "a silence" silence a

from_kept "two persons"
sed -i 's/action: approve/action: two-person/' policy.yml && accept_edits
drift wrong
does_not_act two-person

from_kept "an earlier rule"
sed -i 's/^rules:/&\n  - {name: first, action: typed}/' policy.yml && accept_edits
drift wrong
does_not_act "an earlier rule decides"

from_kept "sshd includes the file"
cp -r checks/quorum checks/sshd
echo "Include $tmp/box/m*" >refs/a/sshd && accept_edits
drift wrong
does_not_act "sudoers, SSH or PAM refer to it"

from_kept "a link in its place"
echo mine >"$tmp/victim" && ln -sf "$tmp/victim" "$file"
sweep
id=$(last_by_policy)
while "$opsdeck" proposal list --all | grep "^$id .*waiting" >/dev/null; do sleep 0.1; done
does_not_act "stopped: failed: $id could not be applied"
is "$(cat "$tmp/victim")" mine

from_kept "the key stops a change that is running"
touch "$tmp/hold"
drift wrong && sweep
until [ -s "$tmp/hold" ]; do sleep 0.1; done
"$opsdeck" policy auto stop >/dev/null
rm "$tmp/hold"
wait_for_record
is "$(cat "$file")" wrong

from_kept "a program"
chmod +x "$file"
sed -i '/motd /s/ 0644 / 0755 /' refs/a/files/MANIFEST && accept_edits
drift wrong
does_not_act "is a program"

from_kept "a person rejects the same repair"
"$opsdeck" freeze >/dev/null
drift wrong && sweep
"$opsdeck" proposal reject "$(propose '{restore: files, host: a}')" -m "keep it" >/dev/null
"$opsdeck" freeze --off >/dev/null
does_not_act "stopped: rejected"

from_kept "a rule that is removed and added again"
mv policy.yml "$tmp" && accept_edits
mv "$tmp/policy.yml" . && accept_edits
drift wrong
does_not_act "removed from policy.yml"

from_kept "a lost store"
"$opsdeck" server stop >/dev/null
rm "$tmp"/state/store.db*
echo x >README.md && accept_edits
drift wrong
does_not_act "not approved on this server"
echo "auto_limits: passed"
