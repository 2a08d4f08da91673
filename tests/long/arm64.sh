#!/usr/bin/env bash
# Cross-builds the package for arm64, and runs it on Debian's arm64 kernel under QEMU. The system calls differ there, and
# char is unsigned. QEMU's user mode would be faster, but does not support seccomp.
#   tests/long/arm64.sh 12|13 [DIRECTORY]
# The package and the test programs are kept in DIRECTORY, and are not built again if they are there.
set -euo pipefail
cd "$(dirname "$0")/../.."
release=${1:?usage: $0 12|13 [DIRECTORY]}
suite=bookworm
[ "$release" = 12 ] || suite=trixie
# shellcheck source=tests/lab/machine.sh
. tests/lab/machine.sh
# shellcheck source=tests/lab/base.sh
. tests/lab/base.sh
[ "$(id -u)" = 0 ] || skip "it needs root"
tests/packages mmdebstrap qemu-system-arm cpio

tmp=$(mktemp -d /var/tmp/opsdeck-arm64.XXXX)
trap 'rm -rf --one-file-system "$tmp"' EXIT
built=${2:-$tmp/built} root=$tmp/root

# test_sandbox tries forbidden system calls. The others test the code that looks at single bytes; test_redact is left
# out, because it has a time limit that an emulator does not meet.
unit_tests=(
	judge/worker/test_sandbox judge/parse/test_{dig,readers,parse} base/test_{buf,hash,provenance,safe,strs}
	base/codec/test_{diff,json,markdown,tar,yaml} base/codec/redact/test_secret client/test_wire ui/term/test_canvas
)
# The worker judges all samples of these checks, which are chosen for their different readers.
checks=(accounts anubis checkmk containers disk dns-server files gvm monitoring-plugins ssh-failures sudo-rights sudoers)

build() {
	local name options=()
	for name in "${unit_tests[@]}" judge/worker/test_pool; do
		options+=(--test-program "tests/unit/$name")
	done
	debian/build --to "$built" "${options[@]}" "$release:arm64"
}

# The packages are only unpacked, because their scripts cannot run on this machine.
make_root() {
	local deb libraries
	deb=$(echo "$built"/opsdeck_*"+deb${release}_arm64.deb")
	libraries=$(dpkg-deb -f "$deb" Depends | tr , '\n' | awk '$1 ~ /^lib/ && !/[|]/ { printf ",%s", $1 }')
	env -u TMPDIR mmdebstrap --quiet --variant=extract --architectures=arm64 \
		--include="linux-image-cloud-arm64,busybox,libc-bin,libcmocka0$libraries" "$suite" "$root" "$(apt_uri Debian)"
	mv "$root"/boot/vmlinuz-* "$tmp/kernel"
	rm -rf "$root"/{,usr/}lib/modules "$root"/usr/share/{doc,locale,man} "$root"/var/{cache,lib}/apt
	[ -e "$root/bin" ] || ln -s usr/bin "$root/bin"
	[ -e "$root/lib" ] || ln -s usr/lib "$root/lib"
	dpkg-deb --fsys-tarfile "$deb" | tar -C "$root" -x --keep-directory-symlink
	mkdir -p "$root"/{dev,proc,tmp,source}
	cp -R checks themes tests "$root/source"
	cp -R "$built/tests" "$root/source"
}

# Print the first and only program of the machine.
init_script() {
	cat <<-END
		#!/bin/busybox sh
		export PATH=/usr/bin:/bin HOME=/tmp LC_ALL=C.UTF-8 OPSDECK_SRCDIR=/source
		busybox --install -s /bin
		mount -t devtmpfs dev /dev
		mount -t proc proc /proc
		cd /source
		result=passed
		run() {
		    if "\$@" >/tmp/log 2>&1; then
		        echo "ok \$*: \$(tail -n 1 /tmp/log)"
		    else
		        tail -n 40 /tmp/log
		        echo "FAIL \$*"
		        result=failed
		    fi
		}
		for name in ${unit_tests[*]}; do
		    run tests/unit/\$name
		done
		# These cases ask the kernel whether each worker has a filter, and use the libraries under it.
		run tests/unit/judge/worker/test_pool '*_walls'
		for name in ${checks[*]}; do
		    run opsdeck check test --dir checks \$name
		done
		echo "\$result on \$(uname -m), Linux \$(uname -r)"
		busybox poweroff -f
	END
}

[ -d "$built/tests" ] || build
make_root
init_script | write "$root/init" 0755
(cd "$root" && find . | cpio -o -H newc --quiet) >"$tmp/initrd"
# This is the processor of a Raspberry Pi 4.
qemu-system-aarch64 -machine virt -cpu cortex-a72 -m 2048 -nodefaults -no-user-config -no-reboot -display none -serial stdio \
	-kernel "$tmp/kernel" -initrd "$tmp/initrd" -append 'console=ttyAMA0 quiet panic=-1 mitigations=off' </dev/null |
	tee "$tmp/console"
grep -q '^passed on aarch64' "$tmp/console" || die "the tests have failed on arm64"
