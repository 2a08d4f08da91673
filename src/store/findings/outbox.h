/*
 * The messages that wait for each channel, and how the last try on each channel ended. For the
 * server only.
 *
 * These fail only if the database does.
 */
#ifndef OPSDECK_STORE_FINDINGS_OUTBOX_H
#define OPSDECK_STORE_FINDINGS_OUTBOX_H

#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"

struct store;

/* Append a message, as JSON, to a channel's queue. */
int store_outbox_add(
	struct store *s, const char *channel, const char *json, struct err *e) WARN_UNUSED;
/* Append the oldest messages of a queue to `out`: at most `limit`, or all for -1. */
int store_outbox_read(struct store *s, const char *channel, int limit, struct strs *out,
	struct err *e) WARN_UNUSED;
/* Delete the oldest `count` messages of a queue, or all for -1. */
int store_outbox_remove(struct store *s, const char *channel, int count, struct err *e) WARN_UNUSED;
/* Append the names of all channels that have messages or a status. */
int store_outbox_channels(struct store *s, struct strs *out, struct err *e) WARN_UNUSED;

/* The delivery failures of a notification channel; all zero if it works. */
struct channel_status {
	int failures;	  /* number of consecutive failures */
	char *error;	  /* message of the last failure */
	char *refused;	  /* hash of the channel's configuration at the last refused message */
	int64_t until_ms; /* earliest time at which to retry the delivery */
};
void channel_status_finish(struct channel_status *c);
int store_put_channel(struct store *s, const char *channel, const struct channel_status *c,
	struct err *e) WARN_UNUSED;
/* Read a channel's status. The caller finishes *out, which is empty after a failure. */
int store_get_channel(struct store *s, const char *channel, struct channel_status *out,
	struct err *e) WARN_UNUSED;

#endif
