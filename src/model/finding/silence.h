/*
 * The two ways to keep a finding quiet. Checks keep running under both.
 *
 * A silence stops messages until it ends, and lives in the store. An exception changes the state of
 * a finding to "excepted", and lives in git (config/exceptions.h); the store has a copy.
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

#define SILENCE_FOREVER INT64_MAX /* the end time of an exception that never expires */
#define SILENCE_REASON_MAX 400
#define SILENCE_OK_MS ((int64_t)15 * 60000) /* how long a finding must be ok to end its silence */

struct silence_row {
	const char *stored;	     /* the silence type's name in the database */
	const char *name, *done;     /* words shown to users: "silence", "silenced" */
	const char *usual, *longest; /* default and maximum duration, such as "24h"; "" = no end */
};
extern const struct silence_row silence_table[SILENCE_TYPE_COUNT];

struct silence {
	int64_t id; /* the silence's id, assigned by the store */
	enum silence_type type;
	char *key;		 /* identifies an entry of exceptions.yml; otherwise NULL */
	struct strs hosts, tags; /* the hosts that are silenced, by name and by tag */
	struct strs checks;	 /* the checks that are silenced; empty means all */
	struct strs items; /* the causes (cause.h) that an exception accepts; empty means all */
	enum finding_state state; /* the worst state that an exception accepts */
	char *who;		  /* who created the silence; or NULL */
	char *reason;
	int64_t from_ms, until_ms;
	bool begins_later; /* true for a silence of hosts that covers nothing until from_ms */
};

void silence_finish(struct silence *s);
void silences_free(struct silence *list, size_t n);
/* Return the maximum duration of this type of silence. */
int64_t silence_longest_ms(enum silence_type type);
/* Describe what a silence covers, such as "web1, web2, tag db: disk". Long lists are cut. */
void silence_scope(struct buf *out, const struct silence *s);

/*
 * Return "HOST CHECK VERSION", which names a finding in a request. The version lets the server
 * detect that the finding has changed since the operator saw it. Caller frees.
 */
char *silence_target(const struct finding *f);

/* Compare a finding's current causes with the silenced causes. Return why the silence must end, or
 * NULL to keep the silence. */
const char *silence_end_reason(const char *silenced, const char *causes);

/* Append to `covered` each suggested improvement that an exception dismisses. */
void silence_except_suggestions(struct buf *covered, const struct silence *exceptions, size_t n);
/* Return the worst state of the causes that none of the exceptions covers, or FINDING_EXCEPTED. The
 * covered causes are appended to `covered`. */
enum finding_state silence_except(
	struct buf *covered, const char *causes, const struct silence *exceptions, size_t n);

#endif
