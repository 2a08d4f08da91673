/*
 * One run through an ssh master: what io/ssh/libssh2/channel.h does with libssh2.
 */
#ifndef OPSDECK_IO_SSH_MUX_MUXRUN_H
#define OPSDECK_IO_SSH_MUX_MUXRUN_H

#include "io/ssh/common/shared.h"

struct master;

/* For session.muxrun. `master` is borrowed. The loop calls fn when a step can go on. */
struct muxrun *muxrun_new(const struct master *master, void (*fn)(void *arg), void *arg);
void muxrun_free(struct muxrun *x);

extern const struct channel_ops muxrun_ops;

#endif
