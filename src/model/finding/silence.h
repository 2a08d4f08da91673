/*
 * The two ways to keep a finding quiet. Checks keep running under both.
 *
 * A silence stops messages until it ends, and lives in the store. An exception changes the state of
 * a finding to "excepted", and lives in git (config/exceptions.h); the store has a copy of it.
 */
#ifndef OPSDECK_MODEL_FINDING_SILENCE_H
#define OPSDECK_MODEL_FINDING_SILENCE_H

#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/finding/finding.h"

struct buf;

enum silence_type {
	SILENCE_FINDING, /* silences one existing problem; ends if the problem gets worse */
	SILENCE_HOSTS,	 /* silences all problems of some hosts, or of some of their checks */
	SILENCE_EXCEPTION,
	SILENCE_TYPE_COUNT
};

#define SILENCE_FOREVER INT64_MAX /* until_ms of an exception without an end */
#define SILENCE_REASON_MAX 400
#define SILENCE_OK_MS ((int64_t)15 * 60000) /* a silence ends after 15 minutes of ok */

struct silence_row {
	const char *stored;	     /* the silence type's name in the database */
	const char *name, *done;     /* words shown to users: "silence", "silenced" */
	const char *usual, *longest; /* durations such as "24h"; "" means no end */
};
extern const struct silence_row silence_table[SILENCE_TYPE_COUNT];

struct silence {
	int64_t id; /* the silence's id, assigned by the store */
	enum silence_type type;
	char *key;		 /* identifies an entry of exceptions.yml; otherwise NULL */
	struct strs hosts, tags; /* covers these hosts, and all hosts with one of these tags */
	struct strs checks;	 /* the checks covered; empty means all */
	struct strs items; /* exceptions only: the covered causes (cause.h); empty means all */
	enum finding_state state; /* the worst state that an exception accepts */
	char *who;		  /* the author; or NULL */
	char *reason;
	int64_t from_ms, until_ms;
};

void silence_finish(struct silence *s);
void silences_free(struct silence *list, size_t n);
/* Return the maximum duration of this type of silence. */
int64_t silence_longest_ms(enum silence_type type);
/* Append "web1, web2, tag db: disk". Long lists are cut. */
void silence_scope(struct buf *out, const struct silence *s);

/*
 * "HOST CHECK VERSION": how a request names a finding, so that the server can tell whether it has
 * changed since the operator saw it. Caller frees.
 */
char *silence_target(const struct finding *f);

/* Compare the causes of a finding with those that were silenced. Returns why the
 * silence ends, or NULL if it stays. */
const char *silence_end_reason(const char *silenced, const char *causes);

/* Append a cause for each suggestion that the exceptions name. */
void silence_except_suggestions(struct buf *covered, const struct silence *exceptions, size_t n);
/* Return the worst state of the causes that none of the exceptions covers, or FINDING_EXCEPTED. The
 * covered causes are appended to `covered`. */
enum finding_state silence_except(
	struct buf *covered, const char *causes, const struct silence *exceptions, size_t n);

#endif
