#!/usr/bin/env bats
# Which edits of a Proxmox cluster's corosync.conf are refused. corosync's programs are stand-ins;
# tests/lab/test_proxmox_files.sh has the real ones.

load ../tools/case.sh

stand_in() { printf '#!/bin/sh\n%s\n' "$2" | install /dev/stdin "$tmp/$1"; } # NAME SCRIPT

setup()
{
	start_case
	cd "$tmp"
	printf '%s\n' 'logging {' 'debug: off' '}' 'nodelist {' \
		'node {' 'name: a' 'nodeid: 1' 'quorum_votes: 1' 'ring0_addr: 10.0.0.1' 'ring1_addr: fd00::1' '}' \
		'node {' 'name: b' 'nodeid: 2' 'quorum_votes: 1' 'ring0_addr: 10.0.0.2' 'ring1_addr: fd00::2' '}' '}' \
		'quorum {' 'device {' 'net {' 'host: 10.0.0.3' '}' 'votes: 1' '}' 'provider: corosync_votequorum' '}' \
		'totem {' 'cluster_name: lab' 'config_version: 3' 'secauth: on' '}' >old
	stand_in corosync '! grep -q broken new'
	stand_in corosync-quorumtool 'echo "Quorate: Yes"'
	stand_in corosync-cmapctl 'printf "runtime.members.%s.status (str) = joined\n" 1 2'
	stand_in corosync-cfgtool 'printf "LINK ID %s udp\n nodeid: 1: localhost\n nodeid: 2: %s\n" 0 connected 1 disconnected'
}

# edit SED_SCRIPT [FUNCTION]: raise the version, make this edit, and let the step judge it.
edit()
{
	sed -e 's/version: 3/version: 4/' -e "$1" old >new
	PATH=$tmp:$PATH object=old dir=. sh -efuc "refuse() { echo \"\$*\"; exit 3; }; . $src/steps/corosync.sh; ${2:-check_corosync}"
}

@test "timeouts, logging, comments and spare links can be edited" {
	for script in '/^totem/a token: 9000' 's/debug: off/debug: on/' '1i # a {comment}' /ring1/d s/ring1/ring2/ s/0.0.3/0.0.4/; do
		edit "$script"
	done
}

@test "an outdated or broken file is refused" {
	refused 3 "corosync-low-version version=4" edit 's/version: 4/version: 3/'
	refused 3 corosync-invalid edit s/off/broken/
}

@test "what could split the cluster is refused" {
	for script in 's/nodeid: 2/nodeid: 7/' s/lab/lab:2/ 's/^votes: 1/votes: 9/' '/^provider/a two_node: 1' \
		'/secauth/d; /debug/a secauth: on' '/config_version/d; /debug/a config_version: 4' '/secauth/a secauth: off' \
		'/^nodelist/a node {\nnodeid: 3\nquorum_votes: 9\n}' '/^totem/a interface {\nmcastport: 9\n}'; do
		refused 3 corosync-identity edit "$script"
	done
	refused 3 corosync-no-link edit /ring0/d
	refused 3 corosync-no-link edit s/10.0.0.2/10.0.0.9/
}

@test "what would cost the quorum is refused, and the review promises no rollback" {
	refused 3 corosync-timeout edit '/^totem/a token: 30'
	votes() { stand_in corosync-quorumtool "printf 'Total votes:      $1\nQuorum:           2  \n0x00000000          1            Qdevice\n'"; }
	votes 3
	edit s/0.0.3/0.0.4/
	votes 2
	refused 3 corosync-device edit s/0.0.3/0.0.4/
	edit '/^totem/a token: 9000'
	# shellcheck disable=SC2016 # code for the step
	has "$(edit '' 'verb=write; was() { false; }; fact() { echo "$1"; }; show_corosync')" corosync-quorum
}

@test "a setting cannot be disguised" {
	for script in '1i totem.crypto_cipher: none' '/secauth/a token: 9000 cluster_name: other' 's/secauth: on/& # yes/' \
		"/secauth/a #$(printf %510s '')secauth: off"; do
		refused 3 corosync-ambiguous edit "$script"
	done
}

@test "a rollback leaves a later edit alone" {
	refused 3 corosync-changed-again edit '' undo_corosync
}
