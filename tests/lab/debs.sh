# shellcheck shell=bash
# Debian packages for a test, in $tmp/archive. Sourced after common.sh.
# shellcheck disable=SC2154

add_file() { install -D -m "$1" /dev/stdin "$tmp/root/$2"; } # MODE PATH <content

pack() # NAME VERSION [DEPENDS [FIELD]]: of the files added since the last call
{
	add_file 644 DEBIAN/control <<-END
		Package: $1
		Source: lab
		Version: $2
		Architecture: all
		Maintainer: Max <max@lab.example>
		Description: for the lab
	END
	printf '%s\n' ${3:+"Depends: $3"} "${4:-}" >>"$tmp/root/DEBIAN/control"
	pack_root "$1" "$2"
}

pack_root() # NAME VERSION
{
	local deb=$tmp/archive/$1_$2.deb
	dpkg-deb -Znone --root-owner-group -b "$tmp/root" "$deb" >/dev/null
	rm -r "$tmp/root"
	printf '%s\nFilename: ./%s\nSize: %s\nSHA256: %.64s\n\n' "$(dpkg-deb -f "$deb")" "${deb##*/}" \
		"$(stat -c %s "$deb")" "$(sha256sum <"$deb")" >>"$tmp/archive/index-$2"
}
