#!/usr/bin/env bash
# The life of the package on a bare Debian system: install, setup, Tab, upgrade, tutorial, remove, purge.
#   tests/long/package.sh 12|13 [DEB [OLDER_DEB]]
# Without DEB it is built. Without OLDER_DEB, the upgrade starts from the same files with a lower version.
# shellcheck disable=SC2016 # the host's shell expands these
set -euo pipefail
cd "$(dirname "$0")/../.."
release=${1:?usage: $0 12|13 [DEB [OLDER_DEB]]} deb=${2:-} older=${3:-}
suite=bookworm
[ "$release" = 12 ] || suite=trixie
# shellcheck source=tests/lab/machine.sh
. tests/lab/machine.sh
# shellcheck source=tests/lab/base.sh
. tests/lab/base.sh
# shellcheck source=tests/lab/host.sh
. tests/lab/host.sh
[ "$(id -u)" = 0 ] || skip "it needs root"

lab=$(mktemp -d /var/tmp/opsdeck-package.XXXX) bridge=odp$$
root=$(host_dir bare)/root
trap 'host_wipe bare; ip link del $bridge 2>/dev/null || true; rm -rf --one-file-system "$lab"' EXIT
host_prepare() { :; } # no overlay: the lab's image is not bare

on() { in_host bare "$@"; }
max() { on runuser -u max -- env -C /home/max "$@"; }
apt() { on env DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends "$@" >>"$lab/apt.log"; }
says() { grep -Eq -- "$1" <<<"$("${@:2}" 2>&1)"; } # PATTERN COMMAND...
must_say() { says "$@" || die "no /$1/ from ${*:2}: $("${@:2}" 2>&1)"; }
# A step that downloads: only a failed download is a reason to skip.
fetching()
{
	"$@" >"$lab/log" 2>&1 && return
	tail -n 30 "$lab/log"
	! grep -q 'Failed to fetch' "$lab/log" || skip "the archive does not answer"
	die "$1 failed"
}

if [ -z "$deb" ]; then
	fetching debian/build "$release"
	deb=$(echo build-deb/*"+deb${release}_"*.deb)
fi
if [ -z "$older" ]; then
	older=$lab/older.deb
	dpkg-deb -R "$deb" "$lab/older"
	sed -i 's/^Version: .*/&~older/' "$lab/older/DEBIAN/control"
	dpkg-deb -Znone -b "$lab/older" "$older" >/dev/null
fi

# The host has no network, so apt downloads now what it will install there.
mkdir -p "$root"
fetching env -u TMPDIR mmdebstrap --variant=minbase --include=systemd-sysv,dbus --dpkgopt=force-unsafe-io \
	--skip=cleanup/apt --customize-hook="upload $deb /new.deb" --customize-hook="upload $older /older.deb" \
	--customize-hook='chroot "$1" apt-get -y --no-install-recommends -d install /new.deb bash-completion zsh fish tmux' \
	"$suite" "$root" "$(apt_uri Debian)"
echo bare >"$root/etc/hostname"
echo '127.0.0.1 localhost bare' >"$root/etc/hosts"
ip link add $bridge type bridge
host_start bare
wait_for 60 "PID 1" host_leader bare
wait_for 60 systemd says 'running|degraded' on systemctl is-system-running

say "install and set up"
apt install /older.deb
on test -d /etc/opsdeck
on useradd -m -s /bin/bash max
# The boundary gives the host a runner, and allows the command with which a change is verified below.
max sh -ec 'opsdeck init ops >/dev/null; cd ops; mkdir -p boundary; echo "inspect command" >boundary/bare
	git add -A; git -c user.name=Max -c user.email=max@example.org commit -qm "Allow commands"'
on opsdeck setup --repo /home/max/ops --operator max --yes >"$lab/log" 2>&1 || die "setup: $(cat "$lab/log")"
# When it takes over an ops repo, only the second run installs the gate.
on opsdeck setup --yes >"$lab/log" 2>&1 || die "setup: $(cat "$lab/log")"
wait_for 60 "the first sweep" says '"checked": true' max opsdeck status --json
must_say 'disk +(ok|warn|crit)' max opsdeck status --all

say "Tab"
apt install bash-completion zsh fish tmux
max sh -c 'echo "autoload compinit; compinit" >.zshrc'
for shell in bash zsh fish; do
	max tmux -L $shell new-session -d $shell
	wait_for 30 "$shell's prompt" says 'bare.*[$%>]' max tmux -L $shell capture-pane -p
	max tmux -L $shell send-keys 'opsdeck swe' Tab --fa Tab cr Tab ba Tab
	wait_for 30 "$shell completes" says 'opsdeck sweep --fail-on crit bare' max tmux -L $shell capture-pane -p
	max tmux -L $shell kill-server
done

say "an upgrade waits for a change, and keeps history and silences"
on systemd-run -q --wait -u broken false || true # a healthy host has no history
# The first sweep may come before the gate, and a new problem would end the silence.
max opsdeck sweep >/dev/null
must_say 'no reference' max opsdeck status '*' sudoers
max opsdeck silence bare sudoers --for 8h -m 'kept over the upgrade' >/dev/null
oldest=$(max opsdeck history --limit 10000 | awk 'END { print $1 " +" $2 " +" $3 }')
on mkfifo -m 0644 /dev/gate
max opsdeck proposal new - >/dev/null <<'END'
title: Wait at the gate
reason: To be running during the upgrade.
runbook: units
steps:
  - {reference: memory/gate.md, content: There is a gate.}
verify:
  - {command: [/usr/bin/cat, /dev/gate], host: bare, timeout: 5m}
END
view=$(max opsdeck proposal review P-1 </dev/null)
field() { sed -n "s/^$1 *//p" <<<"$view" | tail -n 1; }
max opsdeck proposal approve P-1 --review-hash "$(field review-hash)" --confirm bare \
	-m 'To see the upgrade wait.' </dev/null &
wait_for 30 "the change runs" says verifying max opsdeck proposal list
apt install /new.deb &
upgrade=$!
wait_for 60 "the server is asked to stop" says 'stopping after the running change' on journalctl -u opsdeck
kill -0 $upgrade || die "the upgrade did not wait"
on sh -c 'echo go >/dev/gate'
wait $upgrade
wait_for 60 "the new server" max opsdeck sweep
must_say 'P-1 +done' max opsdeck proposal list --all
must_say "$oldest" max opsdeck history --limit 10000
must_say '"silenced": true' max opsdeck status '*' sudoers --json

say "the tutorial"
on useradd -m reader
tests/tools/tutorial | on runuser -u reader -- env -C /home/reader sh -e >"$lab/log" 2>&1 || die "$(tail -n 30 "$lab/log")"

say "remove, then purge"
repo() { on sh -c 'tar -C /srv --sort=name -cf - ops.git | sha256sum'; }
before=$(repo)
apt remove opsdeck
must_say '^inactive' on systemctl is-active opsdeck
on test -s /var/lib/opsdeck/state/store.db
on git init -q --bare /var/lib/opsdeck/other.git
apt purge opsdeck
[ "$(on ls -A /var/lib/opsdeck)" = other.git ] || die "purging left: $(on ls -A /var/lib/opsdeck)"
on test ! -e /etc/opsdeck -a ! -e /etc/sudoers.d/opsdeck
[ "$(repo)" = "$before" ] || die "the ops repo has changed"
