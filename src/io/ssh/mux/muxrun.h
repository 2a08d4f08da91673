/* Runs one script through an OpenSSH master process; the counterpart of libssh2/channel.h. */
#ifndef OPSDECK_IO_SSH_MUX_MUXRUN_H
#define OPSDECK_IO_SSH_MUX_MUXRUN_H

#include "io/ssh/common/shared.h"

struct master;

/* Prepare to run commands through an ssh master (borrowed). fn is called when I/O can continue. */
struct muxrun *muxrun_new(const struct master *master, void (*fn)(void *arg), void *arg);
void muxrun_free(struct muxrun *x);

extern const struct channel_ops muxrun_ops;

#endif
