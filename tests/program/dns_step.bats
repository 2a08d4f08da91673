#!/usr/bin/env bats
# How a dns step edits pihole.toml. tests/lab/test_pihole.sh runs the whole step.
# shellcheck disable=SC2016

load ../tools/case.sh

# settings ENTRY...: print a pihole.toml in the layout of FTL 6.4.1.
settings()
{
	printf '%s\n' '[dns]' '  # Example: hosts = [' '  hosts = ['
	printf '    "%s",\n' "$@" | sed '$ s/,$//'
	printf '%s\n' '  ] ### CHANGED, default = []' '[dhcp]' '  hosts = [' '    "192.0.2.9 nas"' '  ]' \
		'[misc]' '  readOnly = false' '  pwhash = "hunter2"'
}

# phases 'PHASE...' VERB NAME [ADDRESS]: Pi-hole answers with the address in $answer.
phases()
{
	PATH=$tmp/stubs:$PATH verb=$2 object=$3 p_address=${4:-} dir=$tmp answer=${answer:-} sh -efuc '. "$0"
		settings=$dir/pihole.toml
		as_pihole() { "$@"; }
		need_root() { :; }
		refuse() { echo "$*" >&2; exit 3; }
		old() { printf "%s\n" "$state" | sed -n "s/^$1 //p"; }
		fact() { echo "$*"; }
		case $1 in undo) ;; *) do_state >before ;; esac
		state=$(cat before)
		for phase in $1; do "do_$phase"; done' "$src/steps/dns.sh" "$1"
}
has_entries() { is "$(cat pihole.toml)" "$(settings "$@")"; }

setup()
{
	start_case
	cd "$tmp"
	mkdir stubs
	cat >stubs/dig <<<'printf ";; flags: qr aa;\nname. 0 IN A %s\n" "$answer"'
	echo '#!/bin/sh' | tee stubs/sleep >stubs/pkill
	chmod +x stubs/*
	entries=('192.0.2.10\tNAS files # in the \"cellar\"' '192.0.2.20 nas2 # not nas')
	settings "${entries[@]}" >pihole.toml
	chmod 0640 pihole.toml
}

@test "only the named record changes, and a rollback restores it" {
	said=$(phases 'show save apply' set nas 192.0.2.11,2001:DB8:0::1)
	has "$said" 'revert set nas address=192.0.2.10'
	lacks "$said$(cat before after)" hunter2
	has_entries '192.0.2.10 files # in the \"cellar\"' "${entries[1]}" '192.0.2.11 nas' '2001:db8::1 nas'
	is "$(stat -c %a pihole.toml)" 640
	answer=192.0.2.10 phases undo set nas 192.0.2.11,2001:DB8:0::1
	has_entries "${entries[@]}"
}

@test "a rollback keeps what somebody else has changed" {
	phases 'save apply' remove nas2
	settings '192.0.2.30 new' >pihole.toml
	answer=192.0.2.20 phases undo remove nas2
	has_entries '192.0.2.30 new' '192.0.2.20 nas2'
}

@test "the account cannot fill the job's log" {
	echo 'echo flood' >>stubs/pkill
	is "$(phases apply remove nas)" ''
}

@test "the old answer fails the step" {
	answer=192.0.2.10
	refused 3 'wrong-answer answer=192.0.2.10' phases healthy set nas 192.0.2.1
	refused 3 'wrong-answer answer=192.0.2.10' phases healthy remove nas
	has "$(phases 'show healthy' set nas 192.0.2.10)" unchanged
}

@test "a locked or unusual file is left alone" {
	while IFS='|' read -r edit says; do
		settings "${entries[@]}" | sed "$edit" >pihole.toml
		refused 3 "$says" phases apply remove nas
	done <<-'END'
		s/readOnly = false/readOnly = true/|names-locked
		s/CHANGED/& (env)/|names-locked
		s/nas2/a", "192.0.2.1 b/|unknown-layout
		3s/$/ "192.0.2.1 a",/|unknown-layout
	END
	settings "$(printf %0130000d 0)" >pihole.toml
	refused 3 too-many-entries phases apply remove nas
}
