/*
 * Runs one script on a libssh2 channel: sends the command, exchanges data, reads the exit status.
 */
#ifndef OPSDECK_IO_SSH_LIBSSH2_CHANNEL_H
#define OPSDECK_IO_SSH_LIBSSH2_CHANNEL_H

#include "io/ssh/common/shared.h"

extern const struct channel_ops channel_ops;

#endif
