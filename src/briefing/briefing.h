/*
 * The briefing: open and resolved problems, what fills up or expires, waivers that end,
 * proposals that wait, and what ran automatically. It is read from the store alone. Its lines carry
 * the marks of base/provenance.h.
 *
 * These fail only if the store cannot be read, and then leave nothing to free.
 */
#ifndef OPSDECK_BRIEFING_BRIEFING_H
#define OPSDECK_BRIEFING_BRIEFING_H

#include <stdbool.h>
#include <stdint.h>

#include "base/err.h"
#include "model/finding/message.h"

struct buf;
struct reader;

#define BRIEFING_MAX 4000 /* bytes, however large the estate is */

struct briefing_spec {
	int64_t since_ms, now_ms;
	/* True to leave a finding out; may be NULL. */
	bool (*skip)(void *arg, const struct finding *f);
	void *arg;
};

/* Make a message without channels and subjects. Free it with message_finish. */
int briefing_make(struct message *out, struct reader *r, const struct briefing_spec *spec,
	struct err *e) WARN_UNUSED;
/* Append title and text for the last 24 hours. */
int briefing_write(struct buf *out, struct reader *r, int64_t now_ms, struct err *e) WARN_UNUSED;

#endif
