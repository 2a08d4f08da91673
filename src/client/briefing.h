/*
 * The briefing: open and resolved problems, what fills up or expires, exceptions that end,
 * proposals that wait, and what ran automatically. It is read from the store alone. Its lines carry
 * the marks of base/provenance.h.
 *
 * These fail only if the store cannot be read, and then leave nothing to free.
 */
#ifndef OPSDECK_CLIENT_BRIEFING_H
#define OPSDECK_CLIENT_BRIEFING_H

#include <stdbool.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "model/finding/message.h"

struct buf;
struct reader;
struct snapshot;

#define BRIEFING_MAX 4000 /* bytes, however large the estate is */

/* What fills up. In a large fleet this takes a while to work out, so it can be done in steps. */
struct fillings {
	bool begun;
	struct strs rising; /* the findings to look at */
	size_t done;
	struct filling {
		char *host, *check, *metric;
		double seconds; /* from the time of its finding */
	} * v;
	size_t n, cap;
};
/* Take one step; `f` is zeroed before the first. Returns 1 after the last, else 0. Call
 * fillings_finish, also after a failure. */
int fillings_step(struct fillings *f, struct reader *r, int64_t now_ms, struct err *e) WARN_UNUSED;
void fillings_finish(struct fillings *f);

struct briefing_spec {
	int64_t since_ms, now_ms;
	/* True to leave a finding out; may be NULL. */
	bool (*skip)(void *arg, const struct finding *f);
	void *arg;
	/* What the caller has read already; both may be NULL. */
	struct fillings *fillings;
	struct snapshot *snap; /* it is changed */
};

/* Make a message without channels and subjects. Free it with message_finish. */
int briefing_make(struct message *out, struct reader *r, const struct briefing_spec *spec,
	struct err *e) WARN_UNUSED;
/* Append title and text for the last 24 hours. */
int briefing_write(struct buf *out, struct reader *r, int64_t now_ms, struct err *e) WARN_UNUSED;

#endif
