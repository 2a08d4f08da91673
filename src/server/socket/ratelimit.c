#include "config.h"

#include "server/socket/ratelimit.h"

#include <inttypes.h>
#include <stdlib.h>

#include "server/state/audit.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"

#define REST_FACTOR 3 /* ms that a user must wait for each ms of server time used */
/* A user may keep hosts busy for a quarter of the time, and use an hour's share in advance. */
#define HOSTS_FACTOR 4
#define HOSTS_ADVANCE_MS 3600000
/* Requests that all wait for one hung host are each charged, so the wait needs a limit. */
#define HOSTS_WAIT_MAX_MS 300000
#define ROWS_A_MINUTE 20
#define MINUTE_MS 60000
#define SEVERAL (-1) /* uid in an audit row that summarizes several users */

/* When a user's next request may be read. */
struct rest {
	long uid;
	int64_t until_ms; /* monotonic time when the user's next request may be read */
	int64_t hosts_ms; /* monotonic time up to which the user's share of the hosts is used */
};

/* Counts the similar audit rows of the current minute. */
struct tally {
	enum role role;
	long uid;
	char *user, *what;
	bool allowed;
	int rows;     /* number of audit log rows written this minute */
	int64_t more; /* number of audit log rows suppressed as repeats */
};

struct ratelimit {
	struct server_core *core;
	audit_fn *audit;
	struct rest *rests;
	size_t rest_count, rest_cap;
	struct tally *tallies;
	size_t tally_count, tally_cap;
	struct loop_timer *minute;
};

struct ratelimit *ratelimit_new(struct server_core *core, audit_fn *audit)
{
	struct ratelimit *f = xcalloc(1, sizeof *f);

	f->core = core;
	f->audit = audit;
	return f;
}

/* Return the user's entry, in which no time is before `now`. */
static struct rest rest_of(const struct ratelimit *f, enum role role, long uid, int64_t now)
{
	struct rest rest = {.uid = uid};

	for (size_t i = 0; role != ROLE_OPERATOR && i < f->rest_count; i++)
		if (f->rests[i].uid == uid)
			rest = f->rests[i];
	rest.until_ms = rest.until_ms > now ? rest.until_ms : now;
	rest.hosts_ms = rest.hosts_ms > now ? rest.hosts_ms : now;
	return rest;
}

void ratelimit_spent(
	struct ratelimit *f, enum role role, long uid, int64_t server_ms, int64_t hosts_ms)
{
	struct rest rest;
	size_t kept = 0;
	int64_t now;

	if (!f || role == ROLE_OPERATOR) /* `f` is NULL while the server stops */
		return;
	now = clock_mono(f->core->clock);
	rest = rest_of(f, role, uid, now);
	for (size_t i = 0; i < f->rest_count; i++)
		if ((f->rests[i].until_ms > now || f->rests[i].hosts_ms > now) &&
			f->rests[i].uid != uid)
			f->rests[kept++] = f->rests[i];
	f->rest_count = kept;
	rest.until_ms += REST_FACTOR * server_ms;
	rest.hosts_ms += HOSTS_FACTOR * hosts_ms;
	if (rest.hosts_ms > now + HOSTS_ADVANCE_MS + HOSTS_WAIT_MAX_MS)
		rest.hosts_ms = now + HOSTS_ADVANCE_MS + HOSTS_WAIT_MAX_MS;
	*ARR_ADD(f->rests, f->rest_count, f->rest_cap) = rest;
}

int64_t ratelimit_wait(const struct ratelimit *f, enum role role, long uid)
{
	int64_t now = clock_mono(f->core->clock);

	return rest_of(f, role, uid, now).until_ms - now;
}

int ratelimit_check_hosts(const struct ratelimit *f, const struct req *r, struct err *e)
{
	int64_t now = clock_mono(f->core->clock);
	int64_t wait = rest_of(f, r->role, r->uid, now).hosts_ms - now - HOSTS_ADVANCE_MS;

	if (wait <= 0)
		return 0;
	return err_set(e, ERR_LIMIT,
		"%s has kept the hosts busy for too long: try again in %" PRId64 " s", r->user,
		(wait + 999) / 1000);
}

static int write_sum(struct ratelimit *f, const struct tally *t, struct err *e)
{
	const struct req r = {.core = f->core, .role = t->role, .uid = t->uid, .user = t->user};
	struct doc *detail = doc_new_map();
	CLEANUP_FREE char *text = xasprintf("and %" PRId64 " more like this", t->more);

	doc_set_int(detail, "more", t->more);
	return f->audit(f->core, &r, t->what, text, t->allowed, detail, e);
}

/* Log how many repeated audit rows were suppressed this minute. Failed writes are retried. */
static void end_minute(void *arg)
{
	struct ratelimit *f = arg;
	size_t kept = 0;
	struct err e;

	f->minute = NULL;
	for (size_t i = 0; i < f->tally_count; i++) {
		struct tally *t = &f->tallies[i];

		if (t->more && write_sum(f, t, &e)) {
			log_line(f->core->log, LOG_LEVEL_ERROR,
				"cannot write the count of repeated requests to the audit log: %s",
				e.msg);
			f->tallies[kept++] = *t;
			continue;
		}
		free(t->user);
		free(t->what);
	}
	f->tally_count = kept;
	if (kept)
		f->minute = loop_timer_add(f->core->loop, MINUTE_MS, end_minute, f);
}

void ratelimit_free(struct ratelimit *f)
{
	if (!f)
		return;
	loop_timer_del(f->minute);
	end_minute(f);
	loop_timer_del(f->minute);
	for (size_t i = 0; i < f->tally_count; i++) {
		free(f->tallies[i].user);
		free(f->tallies[i].what);
	}
	free(f->tallies);
	free(f->rests);
	free(f);
}

/* Find the counter for similar audit rows. All users without a role share a counter, since one
 * person can have very many uids (user_namespaces(7)). */
static struct tally *tally_of(
	struct ratelimit *f, const struct req *r, const char *what, bool allowed)
{
	struct tally *t;

	for (size_t i = 0; i < f->tally_count; i++) {
		t = &f->tallies[i];
		if (t->role != r->role || t->allowed != allowed || !str_eq(t->what, what))
			continue;
		if (t->uid == r->uid)
			return t;
		if (r->role == ROLE_NONE) {
			t->uid = SEVERAL;
			free(t->user);
			t->user = NULL;
			return t;
		}
	}
	t = ARR_ADD(f->tallies, f->tally_count, f->tally_cap);
	*t = (struct tally){.role = r->role,
		.uid = r->uid,
		.user = xstrdup(r->user),
		.what = xstrdup(what),
		.allowed = allowed};
	if (!f->minute)
		f->minute = loop_timer_add(f->core->loop, MINUTE_MS, end_minute, f);
	return t;
}

int ratelimit_audit(struct ratelimit *f, const struct req *r, const char *what, const char *subject,
	bool allowed, const char *why, struct err *e)
{
	struct tally *t = r->role == ROLE_OPERATOR ? NULL : tally_of(f, r, what, allowed);

	if (t && t->rows >= ROWS_A_MINUTE) {
		t->more++;
		return 0;
	}
	if (f->audit(f->core, r, what, subject, allowed, why ? audit_why(why) : NULL, e))
		return -1;
	if (t)
		t->rows++;
	return 0;
}
