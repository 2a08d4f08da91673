#!/usr/bin/env bats
# Which files in apt's cache are taken for those of the installed versions. tests/lab/test_package_files.sh has the real apt.
# shellcheck disable=SC2016 # code for sh

load ../tools/case.sh

setup()
{
	start_case
	command -v dpkg-deb >/dev/null || skip 'dpkg-deb is missing'
	cd -P "$tmp"
	umask 022
	mkdir -p cache info root/DEBIAN
	printf '%s\n' 'Package: tool' 'Version: 1:2' 'Architecture: all' 'Maintainer: Max <max@example.org>' 'Description: a tool' >root/DEBIAN/control
	echo 'd41d8cd98f00b204e9800998ecf8427e  usr/bin/tool' | tee root/DEBIAN/md5sums >info/tool.md5sums
	deb=cache/tool_1%3a2_all.deb
	pack
}

pack() { dpkg-deb -Znone -b root "$deb" >/dev/null && touch info/tool.list; }

# lost [FREE_KIB]: print the old versions for which the review promises no rollback.
lost()
{
	var=$PWD archives=$PWD/cache free=${1:-1000} sh -efuc '. "$0/steps/package_files.sh"; dpkg_info=info
		sum() { sha256sum | cut -c -64; }; listed() { false; }; free_kib() { echo "$free"; }; old() { echo tool 1:2 1:3; }
		printf "%s\n" tool=1:2 other=1 | not_cached' "$src" 2>&1 | xargs
}

@test "the file that dpkg has installed counts, if there is room for it" {
	is "$(lost)" other=1
	is "$(lost 8)" 'tool=1:2 other=1'
	step='dpkg may name the package with its architecture'
	mv info/tool{,:all}.list
	mv info/tool{,:all}.md5sums
	is "$(lost)" other=1
}

@test "a file that has changed since the installation does not count" {
	touch -d '1 hour ago' info/tool.list
	touch -d '1 day ago' "$deb"
	is "$(lost)" 'tool=1:2 other=1'
	step='nor one that others can change'
	chmod g+w "$deb"
	touch info/tool.list
	is "$(lost)" 'tool=1:2 other=1'
}

@test "another build of the same version does not count" {
	echo '#!/bin/sh' | install /dev/stdin root/DEBIAN/postinst
	pack
	is "$(lost)" 'tool=1:2 other=1'
	cp root/DEBIAN/postinst info/tool.postinst
	is "$(lost)" other=1
	echo >>info/tool.md5sums
	is "$(lost)" 'tool=1:2 other=1'
}
