/*
 * The three ways to keep a finding quiet for a time. Checks keep running under all of them.
 *
 *   acknowledgement  an operator knows of one finding as it is now
 *   waiver           an exception in waivers.yml; the finding's state becomes "waived"
 *   maintenance      hosts are being worked on, from now or as maintenance.yml plans it
 */
#ifndef OPSDECK_MODEL_FINDING_SILENCE_H
#define OPSDECK_MODEL_FINDING_SILENCE_H

#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/finding/finding.h"

struct buf;

enum silence_kind { SILENCE_ACK, SILENCE_WAIVER, SILENCE_MAINTENANCE, SILENCE_KIND_COUNT };

#define SILENCE_REASON_MAX 400
#define SILENCE_OK_MS ((int64_t)15 * 60000) /* being ok this long ends an acknowledgement */

struct silence_row {
	const char *name;	     /* "acknowledgement" */
	const char *done;	     /* "acknowledged" */
	const char *usual, *longest; /* durations: "24h" */
};
extern const struct silence_row silence_table[SILENCE_KIND_COUNT];

struct silence {
	int64_t id; /* given by the store */
	enum silence_kind kind;
	char *key;		  /* identifies an entry of the ops repo; else NULL */
	struct strs hosts, tags;  /* it covers the hosts that are named or have one of the tags */
	struct strs checks;	  /* empty: all */
	struct strs items;	  /* of a waiver: names of causes (cause.h); empty: all */
	enum finding_state state; /* of a waiver: the worst state that it covers */
	char *who;		  /* or NULL */
	char *reason;
	int64_t from_ms, until_ms;
};

void silence_finish(struct silence *s);
void silences_free(struct silence *list, size_t n);
/* The longest time that a kind may last. */
int64_t silence_longest_ms(enum silence_kind kind);
/* Append "web1, web2, tag db: disk". Long lists are cut. */
void silence_scope(struct buf *out, const struct silence *s);

/* "HOST CHECK VERSION": how a request names a finding, so that the server can tell whether it has
 * changed since the operator saw it. Heap. */
char *silence_target(const struct finding *f);

/* Compare the causes of a finding with those that were acknowledged. Returns why the
 * acknowledgement ends, or NULL if it stays. */
const char *silence_ack_outgrown(const char *acknowledged, const char *causes);

/* Append a cause for each suggestion that the waivers name. */
void silence_waive_suggestions(struct buf *covered, const struct silence *waivers, size_t n);
/* Return the worst state of the causes that none of the waivers covers, or FINDING_WAIVED. The
 * covered causes are appended to `covered`. */
enum finding_state silence_waive(
	struct buf *covered, const char *causes, const struct silence *waivers, size_t n);

#endif
