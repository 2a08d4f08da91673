/* Updates the mirror from the shared database, whose contents are untrusted. */
#ifndef OPSDECK_CLI_SITE_PULL_H
#define OPSDECK_CLI_SITE_PULL_H

#include "base/err.h"
#include "store/sites/mirror.h"

struct pg;

/* The sites whose data this bastion may read. Initialize with {0}. */
struct site_list {
	struct listed_site {
		struct snap_site site;
		int64_t heard_ms;	 /* time of the site's last contact with the database */
		struct mirror_mark mark; /* the version of the site's data in the database */
	} * v;
	size_t n, cap;
};

void site_list_finish(struct site_list *l);

/*
 * Copy the changes of each site, in one transaction of the mirror, and replace *sites if the
 * database has listed the sites. Times are by the clock that gave `now_ms`. If one site's records
 * are refused, the others are still copied. Fails as mirror_put and io/pg.h do; the caller must
 * then roll back.
 */
int pull(struct store *mirror, struct site_list *sites, struct pg *pg, int64_t now_ms,
	struct err *e) WARN_UNUSED;

#endif
