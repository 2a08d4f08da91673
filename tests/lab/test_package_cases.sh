#!/usr/bin/env bash
# Updates and reverts of untidy packages, with the apt of Debian 13. OPSDECK_PACKAGE_HOST=web1 takes that of the machine's
# own release, and OPSDECK_PACKAGE_CASES names some of the cases.
# shellcheck source=tests/lab/packages.sh
. "$(dirname -- "$0")/packages.sh" "$@"

host=${OPSDECK_PACKAGE_HOST:-docker1}
all_hosts=(bastion "$host") checks=(restarts)
boundary_of() { printf '%s\n' 'inspect command' 'may package * * offer=* except=* update=* version=*'; }
estate_adopt() { :; }
prepare_hosts() { there 'rm -f /etc/apt/sources.list.d/*; echo "deb [trusted=yes] copy:/srv/archive ./" >/etc/apt/sources.list'; }

# shellcheck disable=SC2016 # a format for dpkg-query
versions() { on "$host" dpkg-query -W -f '${db:Status-Status}:${Version}\n' "$@" | sed 's/^installed://; s/^\(not-i\|config\).*/-/' | xargs; }
alone() # NAME VERSION [DEPENDS [FIELD]]: from a source of its own
{
	add_file 644 "usr/share/$1/version" <<<"$2"
	deb_source=$1 pack "$@"
}
# Make the packages that were packed since the last call the host's only archive.
publish()
{
	cat "$tmp"/archive/index-* >"$tmp/archive/Packages"
	tar -C "$tmp" --mode=a+r -cf - archive | on "$host" sh -ec 'rm -rf /srv/archive /var/lib/apt/lists/*; tar -C /srv -xf -; apt-get -qq update'
	rm "$tmp"/archive/*
}
begin_with() # NAME...
{
	publish
	there "apt-get -qqy install $*; apt-get clean" >"$tmp/apt" 2>&1 || fail "$(cat "$tmp/apt")"
	keep_now
}
update() # [STATE]
{
	publish
	change "${1:-committed}" "package: all, do: full-upgrade, offer: \"$RANDOM\""
}
refuses_revert() # PATTERN [KEYS]
{
	said=$(deck max proposal review "$(propose "{revert: $id, ${2-}}")" 2>&1 </dev/null) && fail "no refusal: $said"
	holds "$said" "$1" "the refusal"
}

case_two_architectures()
{
	local arch run
	there 'dpkg --add-architecture i386'
	pack_library()
	{
		for arch in "$(there 'dpkg --print-architecture')" i386; do
			on "$host" cat /usr/bin/sleep | add_file 755 "usr/libexec/lab-$arch/sleep"
			deb_arch=$arch alone liblab "$1" '' 'Multi-Arch: same'
		done
	}
	pack_library 1:1.0~rc1-1+b1
	begin_with liblab liblab:i386
	there 'printf "[Service]\nExecStart=/usr/libexec/lab-i386/sleep infinity\nRestart=always\n[Install]\nWantedBy=multi-user.target\n" \
		>/etc/systemd/system/site.service; systemctl -q enable --now site'
	run=$(run_of site)
	pack_library 1:1.0-2
	update
	[ "$(run_of site)" != "$run" ] || fail "the service still has the old library"
	revert
	same "$(versions liblab)" '1:1.0~rc1-1+b1 1:1.0~rc1-1+b1' "the versions"
}

case_moved_files()
{
	local name
	files() { there 'cat /usr/share/lab/* /etc/lab-moved.conf' | xargs; }
	conffile() { add_file 644 etc/lab-moved.conf <<<"$1" && add_file 644 DEBIAN/conffiles <<</etc/lab-moved.conf; }
	conffile 1
	for name in a-from z-from split; do
		add_file 644 usr/share/lab/$name <<<$name
		alone $name 1
	done
	alone a-to 1 && alone z-to 1
	begin_with a-from z-from split a-to z-to
	there 'echo mine >/etc/lab-moved.conf'
	pack_new()
	{
		alone a-from 2 && alone z-from 2 && alone split 2 split-data
		conffile 2
		add_file 644 usr/share/lab/a-from <<<new
		alone z-to 2 '' $'Replaces: a-from (<< 2)\nBreaks: a-from (<< 2)'
		add_file 644 usr/share/lab/z-from <<<new
		alone a-to 2 '' 'Replaces: z-from (<< 2)'
		add_file 644 usr/share/lab/split <<<new
		alone split-data 2 '' 'Replaces: split (<< 2)'
	}
	pack_new
	update fails
	same "$(files)" 'a-from split z-from mine' "the files after a rollback"
	pack_new
	update
	revert
	same "$(files)" 'a-from split z-from mine' "the files after a revert"
}

case_renamed()
{
	alone libname1 1 && alone user 1 libname1 && alone old-tool 1
	begin_with user old-tool
	alone libname2 2 '' 'Conflicts: libname1' && alone user 2 libname2 $'Conflicts: old-tool\nPriority: required'
	update
	same "$(versions old-tool user)" '- 2' "the versions"
	refuses_revert 'user Depends: libname1.*name that package as well' 'only: user'
	revert
	same "$(versions libname1 old-tool user)" '1 1 1' "the versions"
	lacks "$(there 'apt-get -s autoremove')" old-tool "what apt would remove"
}

case_held_and_pinned()
{
	pack_all() { alone held "$1" "held-data (= $1)" && deb_source=held pack held-data "$1" && alone pinned "$1"; }
	pack_all 1
	begin_with held pinned
	pack_all 2
	update
	there 'apt-mark hold held; printf "Package: pinned\nPin: version 2\nPin-Priority: 1001\n" >/etc/apt/preferences.d/lab' >/dev/null
	revert
	holds "$view" 'NOT REVERTED.*hold.*: held held-data' "the review"
	same "$(versions held held-data pinned)" '2 2 1' "the versions"
	there 'rm /etc/apt/preferences.d/lab'
}

case_later_update()
{
	local first second
	alone app 1 && deb_source=app pack app-doc 1
	begin_with app app-doc
	alone app 2 libadded && deb_source=app pack app-doc 2 && alone libadded 1
	update
	first=$id
	alone app 3 libadded
	update
	second=$id id=$(propose "{revert: $first}")
	review "$id"
	holds "$view" 'changed again.*: app app-doc$' "the review"
	holds "$view" 'stay, since they are in use: libadded' "the review"
	deck max proposal withdraw "$id" -m no >/dev/null
	id=$second
	revert
	there 'apt-get -qqy remove app-doc' >/dev/null
	id=$first
	revert
	lacks "$view" 'NOT REVERTED' "the review"
	same "$(versions app)" 1 "the version"
}

case_failed_update()
{
	local first
	alone twice 1 && alone other 1
	begin_with twice other
	alone twice 2
	update
	first=$id
	there "touch -d '30 days ago' $kept/twice_1_all.deb"
	alone twice 3
	update fails
	keep_now
	id=$first
	revert
	same "$(versions twice)" 1 "the version"
}

case_disk_fills()
{
	head -c 100000 /dev/zero | add_file 644 usr/share/lab-large
	alone large 1
	begin_with large
	there "mv $kept/large_1_all.deb /srv; mount -t tmpfs -o size=256k,mode=700 kept $kept; mv /srv/large_1_all.deb $kept"
	trap 'there "umount $kept"' EXIT
	alone large 2
	update fails
	same "$(versions large)" 1 "the version"
}

case_password()
{
	there 'echo /:max:s3same >/srv/httpd.conf; systemd-run -q -u archive busybox httpd -f -p 127.0.0.1:8080 -h /srv -c /srv/httpd.conf
		cp /etc/apt/sources.list /srv; echo "deb [trusted=yes] http://127.0.0.1:8080/archive ./" >/etc/apt/sources.list
		umask 077; echo "machine http://127.0.0.1:8080 login max password s3same" >/etc/apt/auth.conf.d/lab.conf'
	trap 'there "systemctl stop archive; mv /srv/sources.list /etc/apt"' EXIT
	until_true 30 "the archive" there 'ss -Htln | grep :8080'
	alone vendor 1
	begin_with vendor
	there 'rm /etc/apt/auth.conf.d/lab.conf; sed -i s,//,//max:s3same@, /etc/apt/sources.list'
	alone vendor 2
	update
	lacks "$view $said $(there 'grep -rl s3same /var/lib/opsdeck-host || true')" 's3same|/var/lib/opsdeck-host/' "what is shown and stored"
	revert
	same "$(versions vendor)" 1 "the version"
}

# On Proxmox and Ubuntu, what depends on a signed kernel also takes the unsigned one.
case_signed_kernel()
{
	local old=proxmox-kernel-6.5.13-6-pve
	alone $old 1 && alone $old-signed 1 && alone proxmox-kernel-6.5 1 "$old-signed | $old"
	begin_with proxmox-kernel-6.5
	change committed "package: $old-signed, do: remove"
	same "$(there "dpkg -l 'proxmox-*' | grep ^ii || true")" '' "the kernels"
}

is_barred() { [ "$(there 'apt-config dump --format "%v%n" Unattended-Upgrade::Package-Blacklist' | grep nightly)" = "$1" ]; }
case_unattended_upgrades()
{
	alone nightly++ 1
	begin_with nightly++
	alone nightly++ 2
	update
	revert
	until_true 10 "a bar for unattended-upgrades" is_barred 'nightly[+][+]$'
	alone nightly++ 3
	update
	until_true 10 "the end of the bar" is_barred ''
}

estate_make
keep_logins
mkdir -m 755 "$tmp/archive"
failed=
for name in ${OPSDECK_PACKAGE_CASES:-$(compgen -A function case_ | cut -c 6-)}; do
	say "$name"
	"case_$name" &
	wait $! || failed+=" $name"
done
same "$failed" '' "the cases that have failed"
say "done"
