#!/bin/sh
# embed: verbatim
# Defines enter_dir and open_file, which follow no symbolic link. They need `refuse`.

# Whoever may write in a directory of a path can put a link there at any moment, and a shell has no
# O_NOFOLLOW. But Linux follows at most 40 links in a path, and $no_links/root or $no_links/cwd uses
# them all up. A lookup that the kernel starts again counts its links twice; after /proc/sys, a
# mount elsewhere no longer causes that.
two=/root/proc/self
six=$two$two$two
no_links=/proc/sys/kernel/../../self$six$six$six$six$six$six$two

# Do not rely on $no_links unless one more link really fails.
check_link_limit() {
	if [ -e "$no_links/root/proc/self" ]; then
		refuse "this kernel follows more than 40 links in a path"
	fi
}

# enter_dir PATH: change to the directory, or fail if the path contains a symbolic link.
enter_dir() {
	check_link_limit
	case $1 in
	/*) cd -P "$no_links/root$1" || return ;;
	*) cd -P "$no_links/cwd/$1" || return ;;
	esac 2>/dev/null
}

# open_file PATH: open an absolute path as descriptor 3, or fail if it contains a symbolic link.
open_file() {
	check_link_limit
	{ command exec 3<"$no_links/root$1"; } 2>/dev/null
}
