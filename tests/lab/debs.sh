# shellcheck shell=bash
# Debian packages for a test, in $tmp/archive. Sourced after common.sh.
# shellcheck disable=SC2154

add_file() { install -D -m "$1" /dev/stdin "$tmp/root/$2"; } # MODE PATH <content

pack() # NAME VERSION [DEPENDS [FIELD]]: of the files added since the last call
{
	add_file 644 DEBIAN/control <<-END
		Package: $1
		Source: ${deb_source:-lab}
		Version: $2
		Architecture: ${deb_arch:-all}
		Maintainer: Max <max@lab.example>
		Description: for the lab
	END
	printf '%s\n' ${3:+"Depends: $3"} "${4:-}" >>"$tmp/root/DEBIAN/control"
	pack_root "$1" "$2"
}

pack_root() # NAME VERSION
{
	local deb=$tmp/archive/$1_$2${deb_arch:+_$deb_arch}.deb
	dpkg-deb -Znone --root-owner-group -b "$tmp/root" "$deb" >/dev/null
	rm -r "$tmp/root"
	index_entry "$deb" >>"$tmp/archive/index-$2"
}

index_entry() # DEB
{
	printf '%s\nFilename: ./%s\nSize: %s\nSHA256: %.64s\n\n' "$(dpkg-deb -f "$1")" "${1##*/}" \
		"$(stat -c %s "$1")" "$(sha256sum <"$1")"
}

# serve_package PACKAGE HOST...: Debian's own package, and what the first host lacks for it, become the only archive of
# these hosts, which stands in for that of security updates. They have not read its list yet.
serve_package()
{
	local dir=$tmp/apt-$2 deb h options
	mkdir -p "$dir/lists/partial" "$dir/archives/partial"
	on "$2" cat /var/lib/dpkg/status >"$dir/status"
	on "$2" cat /etc/apt/sources.list >"$dir/sources.list"
	options=(-qq -o Dir::State::lists="$dir/lists" -o Dir::State::status="$dir/status" -o Dir::Cache="$dir"
		-o Dir::Etc::sourcelist="$dir/sources.list" -o Dir::Etc::sourceparts=- -o APT::Sandbox::User=root
		-o Acquire::GzipIndexes=false -o Dir::Cache::pkgcache=pkgcache.bin)
	# shellcheck disable=SC2086 # it may be several packages
	{ apt-get "${options[@]}" update && apt-get "${options[@]}" -dy --no-install-recommends install $1; } >"$dir/log" 2>&1 ||
		skip "cannot download $1: $(tail -n 3 "$dir/log")"
	for deb in "$dir"/archives/*.deb; do
		mv "$deb" "$dir/archives/$(dpkg-deb -f "$deb" Package).deb"
	done
	for deb in "$dir"/archives/*.deb; do index_entry "$deb"; done >"$dir/archives/Packages"
	mv "$dir/archives" "$dir/debian-security"
	for h in "${@:2}"; do
		tar -C "$dir" --mode=a+rX --exclude=partial -cf - debian-security | on "$h" tar -C /var/lib -xf -
		on "$h" sh -c 'echo "deb [trusted=yes] file:/var/lib/debian-security ./" >/etc/apt/sources.list'
	done
}
