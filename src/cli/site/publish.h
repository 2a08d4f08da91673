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

/* The times of a site's last uploads. Set to {0} initially and after a failure. */
struct publisher {
	int64_t heartbeat_ms, points_ms; /* start of the last heartbeat and metrics upload */
	char *points_host;		 /* the metrics upload resumes after this host; or NULL */
};

void publisher_finish(struct publisher *p);

/* Send the store's changes to the sites' database in one transaction, then a batch of metric
 * history if a batch is due. After a store or PostgreSQL error, the caller must roll back. */
int publisher_send(struct publisher *p, struct pg *pg, struct reader *store, int64_t now_ms,
	struct err *e) WARN_UNUSED;

#endif
