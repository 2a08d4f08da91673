/*
 * Searches the whole past for the timeline. A search may take longer than a key should, so it goes
 * on with each refill of its list, which keeps what has been found.
 *
 * past_query.c decides what matches, and past_commit.c which commits concern a host or file.
 */
#ifndef OPSDECK_UI_ROWS_PAST_H
#define OPSDECK_UI_ROWS_PAST_H

#include "base/buf.h"
#include "store/past.h"
#include "ui/list/list.h"

struct past_hit {
	struct past_entry entry;
	bool has_end;	/* true if end_ms has been looked up */
	int64_t end_ms; /* time of the finding's next change of state; 0 if none */
};

struct past_result {
	struct past_hit *v; /* the newest first */
	size_t n, cap;
	struct period period; /* what the filter asks for */
	int64_t cut_ms;	      /* there are more hits before this time; or 0 */
	struct past_extent extent;
	bool failed;   /* true if the store could not be read */
	bool is_whole; /* true if the search has ended */
};

/* Go on with the search for the list's filter and subject, and set l->searching if it has not
 * ended. The result belongs to the list, and is valid until the next call. */
const struct past_result *past_search(struct list *l);

/* ---- past_query.c ---- */

#define PAST_TERMS_MAX 8

struct past_query {
	struct period period;
	struct filter terms[PAST_TERMS_MAX]; /* all must occur */
	size_t term_count;
	struct strs hints;   /* each match has one of these in the store; empty if unknown */
	struct sieve *sieve; /* finds the hints; or NULL */
	bool invert, asks_still;
	bool is_invalid; /* true if the words without the days are no pattern */
	struct buf text; /* room for the text of an entry */
	int64_t hour_ms; /* the beginning of the hour that `clock` shows */
	char clock[CLOCK_MAX];
};

/* Read a filter, which may be NULL. */
void past_query_init(struct past_query *q, const char *filter, int64_t now_ms);
void past_query_finish(struct past_query *q);
/* False if an event or a change of state lacks the hints, which is quicker to tell. */
bool past_query_may_match(const struct past_query *q, const struct past_entry *x);
/* True if the entry has the query's words. Its period is left to the caller. */
bool past_query_matches(struct past_query *q, const struct list *l, const struct past_entry *x);

/* Who or what an entry is about, and what it says. Both the rows and the search use these. */
const char *past_name(const struct past_entry *x);
/* `hosts` names the hosts that share a change of state, and may be NULL. */
void past_text(struct buf *out, const struct past_entry *x, const char *hosts, int64_t now_ms);
/* True if the finding of a change of state is known to be current. */
bool past_is_watched(const struct transition *t, const struct rows_input *in);

/* ---- past_commit.c ---- */

/* Return the path in the ops repo to which a timeline is limited, or NULL. Caller frees. */
char *past_path_of(const struct subject *s);
/* True if the commit belongs in the timeline of in->about, whose path is `path`. */
bool past_commit_concerns(
	const struct commit_row *c, const struct rows_input *in, const char *path);

#endif
