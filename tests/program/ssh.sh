#!/bin/sh
# A change over SSH, with a real sshd on loopback: trust the host, adopt its file, find the drift, approve the proposal,
# find the commit.
set -eu
# shellcheck source=tests/tools/program.sh
. "$(dirname "$0")/../tools/program.sh"

sudo -kn true 2>/dev/null || { echo "skipped: a change over SSH needs sudo"; exit 77; }
unset OPSDECK_DATADIR
clean_up() { "$src/tests/lab/loopback" stop "$tmp/sshd"; }

# A HOME of its own keeps the shell's start-up files out.
LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 1 "$tmp/sshd"
port=$(cut -f 3 "$tmp/sshd/hosts.tsv")
mkdir "$tmp/.ssh" "$tmp/box"
cp "$tmp/sshd/key" "$tmp/.ssh/id_ed25519"
echo hello >"$tmp/box/motd"
"$opsdeck" init "$tmp/ops" >/dev/null
cd "$tmp/ops"
cat >fleet.yml <<END
estate: loopback
identities: {read: $(id -un), apply: $(id -un)}
hosts:
  web1:
    address: 127.0.0.1
    port: $port
    tags: [scratch]
    sudo: all
    params: {scratch_dir: $tmp/box}
    managed: [{path: $tmp/box/motd, owner: $(id -un), group: $(id -gn), mode: "0644", check: files}]
END
echo "rules: []" >policy.yml
git commit -qam "fleet: a host on loopback"

"$opsdeck" sweep >/dev/null
has "$("$opsdeck" status)" "opsdeck host trust web1"
# Only the key that the host showed can be trusted, also by a request that the command itself would not send.
if "$opsdeck" host trust web1 --fingerprint SHA256:other 2>/dev/null; then fail "another key was trusted"; fi
has "$(perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(shift) or die; print $s shift, "\n"; print scalar <$s>' \
	"$tmp"/.local/state/opsdeck/*/sock \
	'{"id":1,"request":"trust","args":{"host":"web1","fingerprint":"SHA256:other"}}')" "not the key that web1 showed last"
"$opsdeck" host trust web1 --fingerprint "$(ssh-keygen -lf "$tmp/sshd/h000/key.pub" | cut -d ' ' -f 2)" >/dev/null
"$opsdeck" sweep >/dev/null
adopt >/dev/null
echo bye >"$tmp/box/motd"
"$opsdeck" sweep >/dev/null
has "$("$opsdeck" diff web1 files)" "+ | bye"

"$opsdeck" proposal new - >/dev/null <<END
title: put motd back
reason: somebody edited it
runbook: files
steps:
  - {file: $tmp/box/motd, host: web1, from_reference: refs/web1/files$tmp/box/motd, owner: $(id -un), group: $(id -gn),
     mode: "0644"}
verify: [{check: files, host: web1}]
END
review P-1
has "$view" "+hello"
has "$(approve_reviewed P-1 web1)" "P-1 committed"
[ "$(cat "$tmp/box/motd")" = hello ] || fail "the file was not changed"
has "$(git log -1 --format=%B)" "Verified: 1 of 1"
has "$("$opsdeck" status --all)" "1 file as in the reference"

# The open connections still work, but the host admits no new login.
: >"$tmp/sshd/authorized_keys"
"$opsdeck" proposal new - >/dev/null <<END
title: change motd
reason: to be locked out
steps: [{file: $tmp/box/motd, host: web1, content: new, owner: $(id -un), group: $(id -gn), mode: "0644"}]
END
said=$(approve P-2 web1 2>&1) || true
has "$said" "refuses the login"
has "$said" "P-2 held"
[ "$(cat "$tmp/box/motd")" = hello ] || fail "the change was not rolled back"
