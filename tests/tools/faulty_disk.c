/*
 * Linked into a copy of the program, to make a write of SQLite go wrong. With
 * OPSDECK_FAULT="kill -wal 3", the process is killed halfway through its third write to a file
 * whose name ends with "-wal". With "full" instead of "kill", the disk is full from that write on.
 */
#include "config.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <sqlite3.h>

#include "base/strs.h"

static char action[8], suffix[32];
static int writes_left;

static ssize_t faulty_pwrite(int fd, const void *bytes, size_t n, off64_t offset)
{
	char link[32], path[4096] = "";

	snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
	if (readlink(link, path, sizeof path - 1) < 0 || !str_ends(path, suffix) ||
		--writes_left > 0)
		return pwrite64(fd, bytes, n, offset);
	if (str_eq(action, "kill") && pwrite64(fd, bytes, n / 2, offset) >= 0)
		raise(SIGKILL);
	errno = ENOSPC;
	return -1;
}

__attribute__((constructor)) static void install_fault(void)
{
	const char *fault = getenv("OPSDECK_FAULT");
	sqlite3_vfs *vfs;

	if (!fault || sscanf(fault, "%7s %31s %d", action, suffix, &writes_left) != 3)
		return;
	vfs = sqlite3_vfs_find(NULL);
	vfs->xSetSystemCall(vfs, "pwrite64", (sqlite3_syscall_ptr)faulty_pwrite);
}
