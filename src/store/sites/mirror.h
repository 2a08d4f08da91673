/*
 * A mirror is an ordinary store that holds the records of several sites, so the cockpit needs no
 * special reader. Hosts are called SITE/HOST, and proposals SITE/ID. Being only a copy, a mirror
 * that is damaged, or of another version, is made again. The history of metrics is left out, to
 * keep the mirror small.
 *
 * Records are untrusted. Names are checked, numbers are kept in range, no time lies in the future,
 * and the whole mirror cannot grow beyond 1 GiB.
 *
 * The functions fail as the database does.
 */
#ifndef OPSDECK_STORE_SITES_MIRROR_H
#define OPSDECK_STORE_SITES_MIRROR_H

#include "base/err.h"
#include "store/sites/record.h"
#include "store/write.h"

/* How far a site's records have been copied, as numbered by the sites' shared database. */
struct mirror_mark {
	int64_t version, fleet_version, proposals_version;
	int64_t transition; /* number of the last state change that was mirrored */
	int64_t transition_id, transition_ms; /* the last state change's original id and time */
};

/* Open a mirror, with a replica for other users. ERR_REFUSED if `dir` has a server's store. */
int mirror_open(
	struct store **out, const char *dir, const struct clock *clock, struct err *e) WARN_UNUSED;

/* Delete old state changes, as store_prune does, but for each site separately. */
int mirror_prune(struct store *s, struct err *e) WARN_UNUSED;
/* Append the names of the mirrored sites to `out`. */
int mirror_sites(struct store *s, struct strs *out, struct err *e) WARN_UNUSED;
/* Read how far a site was copied. For an unknown site, `version` is -1 and other members are 0. */
int mirror_mark(
	struct store *s, const char *site, struct mirror_mark *out, struct err *e) WARN_UNUSED;

/* ---- between store_begin and store_commit ---- */

/* Delete a site's records of one type. Checks are shared by all sites, so checks in use stay. */
int mirror_clear(
	struct store *s, const char *site, enum record_type type, struct err *e) WARN_UNUSED;
/* Add a record, or replace the host or finding of the same name. ERR_INPUT if a value is invalid.
 */
int mirror_put(struct store *s, const char *site, enum record_type type, const char *const *values,
	size_t n, struct err *e) WARN_UNUSED;
/* Number all transitions by their time, after a site's whole history was added. */
int mirror_sort_history(struct store *s, struct err *e) WARN_UNUSED;
/* Store a site's status and copy position, after the site's records were written. */
int mirror_put_site(struct store *s, const struct snap_site *site, const struct mirror_mark *mark,
	struct err *e) WARN_UNUSED;
int mirror_remove_site(struct store *s, const char *site, struct err *e) WARN_UNUSED;

#endif
