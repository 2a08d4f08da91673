#include "config.h"

#include "cli/site/publish.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "io/pg.h"
#include "store/sites/export.h"

#define HEARTBEAT_MS 10000 /* heartbeat interval; a site silent for 30 s can be taken over */
#define POINTS_MS 600000
#define LATE_S 3600 /* longest expected delay between measuring and storing a metric */

#define OWN_SITE " FROM opsdeck.site WHERE login=session_user"

void publisher_finish(struct publisher *p)
{
	free(p->points_host);
	*p = (struct publisher){0};
}

static int call_publish(struct pg *pg, const char *type, const char *json, struct err *e)
{
	return pg_run(pg, "SELECT opsdeck.publish($1, $2)", PG_ARGS(type, json), e);
}

static int send_batches(struct pg *pg, const struct export_set *x, struct err *e)
{
	for (size_t i = 0; i < x->batch_count; i++)
		if (call_publish(
			    pg, record_table[x->batches[i].type].name, x->batches[i].json.data, e))
			return -1;
	return 0;
}

static int send_changes(struct pg *pg, struct reader *store, int64_t now_ms, struct err *e)
{
	CLEANUP(export_set_finish) struct export_set x = {0};
	CLEANUP_FREE char *position = NULL;

	if (pg_value(&position, pg, "SELECT position" OWN_SITE, PG_NONE, e) ||
		export_changes(&x, store, position ? position : "", now_ms, e))
		return -1;
	if (!x.head.len)
		return 0;
	if (pg_run(pg, "BEGIN", PG_NONE, e) || call_publish(pg, "head", x.head.data, e) ||
		send_batches(pg, &x, e))
		return -1;
	return pg_run(pg, "COMMIT", PG_NONE, e);
}

/* Send hourly metric points. Recent hours are sent repeatedly until they are complete. */
static int send_points(struct publisher *p, struct pg *pg, struct reader *store, struct err *e)
{
	CLEANUP(export_set_finish) struct export_set x = {0};
	CLEANUP_FREE char *from = NULL, *next = NULL;
	long long from_s;

	if (pg_value(&from, pg, "SELECT points_from" OWN_SITE, PG_NONE, e))
		return -1;
	if (!from || !str_int(from, 0, p->points_ms / 1000, &from_s))
		from_s = 0;
	if (export_points(&x, store, from_s, &p->points_host, e) || send_batches(pg, &x, e))
		return -1;
	next = xasprintf("%" PRId64, (p->points_ms / 1000 - LATE_S) / 3600 * 3600);
	return p->points_host ? 0 : call_publish(pg, "points_from", next, e);
}

/* If the interval has passed or the clock was set back, restart the interval and return true. */
static bool is_due(int64_t *last_ms, int64_t every_ms, int64_t now_ms)
{
	if (now_ms >= *last_ms && now_ms - *last_ms < every_ms)
		return false;
	*last_ms = now_ms;
	return true;
}

int publisher_send(
	struct publisher *p, struct pg *pg, struct reader *store, int64_t now_ms, struct err *e)
{
	if ((is_due(&p->heartbeat_ms, HEARTBEAT_MS, now_ms) &&
		    call_publish(pg, "heartbeat", "null", e)) ||
		send_changes(pg, store, now_ms, e))
		return -1;
	if (p->points_host || is_due(&p->points_ms, POINTS_MS, now_ms))
		return send_points(p, pg, store, e);
	return 0;
}
