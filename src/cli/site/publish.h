/*
 * Sends the changes in this site's store to the database. The position to resume from is kept in
 * the database, so the publisher has no state that a crash could lose.
 */
#ifndef OPSDECK_CLI_SITE_PUBLISH_H
#define OPSDECK_CLI_SITE_PUBLISH_H

#include <stdint.h>

#include "base/err.h"

struct pg;
struct reader;

/* The publisher's schedule. Initialize with {0}, and reset it after a failure. */
struct publisher {
	int64_t heartbeat_ms, points_ms; /* start of the last heartbeat and metrics upload */
	char *points_host;		 /* the last host whose points were sent; or NULL */
};

void publisher_finish(struct publisher *p);

/* Publish all changes in one transaction, and then some points if they are due. Fails as reading
 * the store or io/pg.h does; the caller must then roll back. */
int publisher_send(struct publisher *p, struct pg *pg, struct reader *store, int64_t now_ms,
	struct err *e) WARN_UNUSED;

#endif
