/*
 * Builds the briefing, a summary of open and resolved problems, resources that will fill up or
 * expire, ending exceptions, waiting proposals and automatic changes. Each line is marked with its
 * author (base/provenance.h). These functions fail only if the store cannot be read, and then leave
 * nothing to free.
 */
#ifndef OPSDECK_CLIENT_BRIEFING_H
#define OPSDECK_CLIENT_BRIEFING_H

#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "model/finding/message.h"

struct buf;
struct groups;
struct reader;
struct snapshot;

#define BRIEFING_AHEAD_MS ((int64_t)14 * 86400000)
#define BRIEFING_FORECASTS 200 /* how many findings get a forecast: those that rise fastest */
#define FORECASTS_CUT "only the %d that rise fastest; `opsdeck metrics` has all"
#define BRIEFING_MAX 4000 /* maximum bytes of a briefing, for any number of hosts */

/* Forecasts of when metrics reach their limit. They are slow, and so are computed in steps. */
struct fillings {
	bool begun;
	struct strs rising; /* "HOST CHECK" of each finding that rises; one too many if cut */
	size_t done;
	struct filling {
		char *host, *check, *metric;
		double seconds; /* seconds from the finding until the metric reaches its limit */
	} * v;
	size_t n, cap;
};
/*
 * Compute `most` more forecasts; zero `f` before the first call. Returns 1 when all are done, else
 * 0. Call fillings_finish, also after a failure.
 */
int fillings_step(struct fillings *f, struct reader *r, int64_t now_ms, size_t most,
	struct err *e) WARN_UNUSED;
void fillings_finish(struct fillings *f);

struct briefing_spec {
	int64_t since_ms, now_ms;
	/* Callback that returns true to omit a finding; may be NULL. */
	bool (*skip)(void *arg, const struct finding *f);
	/* Callback that says why a past problem needs only to be counted, or returns NULL; may be
	 * NULL. */
	const char *(*why_counted)(void *arg, const struct finding *f);
	void *arg;
	/* Forecasts and a snapshot, if the caller already has them; both may be NULL. */
	struct fillings *fillings;
	struct snapshot *snap; /* the findings to report on; building the briefing modifies them */
};

/* Add the text and the host of each drill that has restored its application since the last
 * briefing. A failed drill is an open problem. */
void briefing_find_drills(
	struct groups *out, const struct snapshot *s, const struct briefing_spec *spec);

/* Build the briefing as a message without channels or subjects. Free it with message_finish. */
int briefing_make(struct message *out, struct reader *r, const struct briefing_spec *spec,
	struct err *e) WARN_UNUSED;
/* Append the title and text of the briefing for the last 24 hours. */
int briefing_write(struct buf *out, struct reader *r, int64_t now_ms, struct err *e) WARN_UNUSED;

#endif
