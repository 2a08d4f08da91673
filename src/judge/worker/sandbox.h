/*
 * Restricts a process that parses untrusted data: no new files, sockets, programs or child
 * processes, and limited memory. The only user of libseccomp.
 */
#ifndef OPSDECK_JUDGE_WORKER_SANDBOX_H
#define OPSDECK_JUDGE_WORKER_SANDBOX_H

#include "base/err.h"

/*
 * Set resource limits; call before reading any input. Limits memory, disables core dumps and
 * writing files, and allows only file descriptors 0 to 2. Memory is not limited under
 * AddressSanitizer, which reserves terabytes. Fails if the system refuses a limit.
 */
int sandbox_limit(struct err *e) WARN_UNUSED;
/* Install the system call filter; this cannot be undone. Only reading and writing open files,
 * memory, the clock and exiting remain; every other call fails with EPERM. */
int sandbox_enter(struct err *e) WARN_UNUSED;

#endif
