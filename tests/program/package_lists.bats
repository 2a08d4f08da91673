#!/usr/bin/env bats
# An install on a host whose package lists are missing or old, with the real apt and an archive in a directory.
# shellcheck disable=SC2016 # code for sh

load ../tools/case.sh

setup()
{
	start_case
	command -v apt-get >/dev/null || skip 'it needs apt'
	cd -P "$tmp"
	mkdir -p bin archive root/{etc/apt/{apt.conf.d,preferences.d},var/{lib/apt/lists,cache/apt/archives/partial}}
	: >status
	echo "deb [trusted=yes] copy:$PWD/archive ./" >root/etc/apt/sources.list
	echo "APT::Update::Post-Invoke {\"touch $PWD/hooked\";};" >root/etc/apt/apt.conf.d/hook
	# apt reads the settings of the host before its options, so they must come by the same variable as those of the step.
	install /dev/stdin bin/apt-get <<-END
		#!/bin/sh
		{ echo 'Dir "$PWD/root"; Dir::State::status "$PWD/status"; APT::Sandbox::User "$(id -un)";' && cat "\${APT_CONFIG-/dev/null}"; } >"$PWD/apt.conf"
		APT_CONFIG=$PWD/apt.conf exec $(command -v apt-get) "\$@"
	END
	sed -E "s#^(host|own)_lists=#&$PWD/root#; s#/var/cache/apt/#$PWD/root&#" "$src"/steps/package{_files,}.sh >package.sh
	publish 1
}

publish()
{
	rm -f archive/*
	echo content >"archive/tool_$1.deb"
	printf '%s\n' 'Package: tool' "Version: $1" 'Architecture: all' "Filename: tool_$1.deb" 'Size: 8' \
		"SHA256: $(sha256sum <"archive/tool_$1.deb" | cut -d ' ' -f 1)" >archive/Packages
	touch -d "$1 hours" archive/Packages
}

# in_step NAME CODE: run it in a step that installs this package, with the state in $state.
in_step()
{
	PATH=$PWD/bin:$PATH object=$1 state=${state-} code=$2 sh -efuc ". '$src/src/host/runner/step_functions.sh'"'
		verb=install var=/nonexistent dir=${job-$PWD} earlier= p_version= p_offer= p_except= p_update= newline="
"
		. ./package.sh
		for name in need_root check_moves need_boot_room; do eval "$name() { :; }"; done
		free_kib() { echo "${free-9999999}"; }
		refuse() { echo "refused: $1" >&2; exit 3; }
		eval "$code"' 2>&1 3>&-
}

@test "a host without lists installs from the step's own, and gets none" {
	state=$(in_step tool do_state)
	is "$(xargs <<<"$state")" 'simulation tool - 1'
	in_step tool 'refuse_other_moves; download_files'
	is "$(ls root/var/cache/apt/archives/*.deb)" root/var/cache/apt/archives/tool_1_all.deb
	is "$(ls root/var/lib/apt/lists)" ''
	[ ! -e hooked ] || fail "a hook of the host's lists has run"
	step='a name that no source has'
	is "$(in_step other do_state)" 'refused: apt-unknown-package'
}

@test "the host's lists count until the archive has lost their file" {
	bin/apt-get -qq update
	is "$(in_step tool do_state)" 'simulation tool - 1'
	publish 2
	is "$(in_step tool do_state | xargs)" 'simulation tool - 2'
}

@test "a refresh of the host's lists does not outdate a review that used the step's own" {
	show() { job=/nonexistent in_step tool 'fact() { echo "$1"; }; show_extent() { :; }; old_versions() { exit; }; not_offered() { exit 1; }; do_show'; }
	state=$(job=/nonexistent in_step tool do_state)
	has "$(show)" own-lists
	bin/apt-get -qq update
	is "$(in_step tool do_state)" "$state"
	lacks "$(show)" own-lists
}

@test "a source that fails does not hide another cause" {
	echo "deb [trusted=yes] copy:$PWD/gone ./" >>root/etc/apt/sources.list
	echo 'Depends: absent' >>archive/Packages
	is "$(in_step tool do_state)" 'refused: apt-error'
	is "$(in_step other do_state)" 'refused: lists-not-fetched'
}

@test "lists that cannot be fetched are a refusal with the cause" {
	is "$(free=1000 in_step tool do_state)" 'refused: no-room-for-lists'
	[ ! -e root/var/cache/opsdeck-lists ] || fail "the review has used the disk"
	step='settings that a full disk has left empty'
	mkdir root/var/cache/opsdeck-lists && : >root/var/cache/opsdeck-lists/apt.conf
	is "$(in_step tool do_state | xargs)" 'simulation tool - 1'
	is "$(ls root/var/lib/apt/lists)" ''
	step='a source that does not answer in time'
	printf '%s\n' '#!/bin/sh' 'PATH=${PATH#*:} exec timeout "$1" 0.1 sleep 60' | install /dev/stdin bin/timeout
	is "$(in_step other do_state)" 'refused: lists-not-fetched'
	rm bin/timeout
	step='a source that has neither the file nor a list'
	rm archive/*
	is "$(in_step tool do_state)" 'refused: lists-not-fetched'
}
