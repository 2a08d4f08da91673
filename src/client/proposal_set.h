/*
 * Several proposals with one review, one reason and one confirmation. Only the client knows of the
 * set: the server gets an ordinary approval for each proposal. This file says which requests are
 * due, and keeps their answers; the cockpit and the command line send them.
 */
#ifndef OPSDECK_CLIENT_PROPOSAL_SET_H
#define OPSDECK_CLIENT_PROPOSAL_SET_H

#include "base/hash.h"
#include "config/proposal/condense.h"
#include "model/permissions.h"
#include "model/snapshot.h"

struct doc;
struct reader;

struct set_member {
	char *id, *title;
	struct strs hosts;
	bool is_routine, is_major; /* true for the updates that the server proposes */
	bool left_out;		   /* by the operator's choice */
	struct strs without;	   /* the packages that the operator leaves out of it */
	struct review review;
	struct strs updates; /* see set_name_updates */
	struct doc *answer;  /* the server's answer with that review; NULL for a stored review */
	char *obstacle;	     /* why it cannot be approved with the others; or NULL */
	bool collides;	     /* true if that is an earlier member with the same Compose project */
	char *refusal;	     /* why the last packages could not be left out; or NULL */
	enum { SET_IDLE, SET_TO_REPLACE, SET_TO_REVIEW } due;
	bool asked;	/* true while the request that is due has no answer */
	bool is_sent;	/* true once its approval has been sent */
	bool is_queued; /* true from its approval until the client has dealt with its end */
	char *failure;	/* why its approval has failed; or NULL */
	struct snap_proposal ended; /* see set_find_state */
	struct proposal_set *set;
	struct set_member *next;
};

/* Start with {0}. */
struct proposal_set {
	struct set_member *members; /* in the order of their ids, unless they were replaced */
	struct strs known;	    /* every id that a member has had */
	bool rolls_back; /* true if the operator allows the rollback of updates that convert data */

	/* set_sum_up derives the rest from the members that are chosen. */
	size_t count;
	struct strs permit_hosts;
	const struct doc *window;
	char confirm[48]; /* the words to type, or "" if no member needs any */
	char hash[SHA256_HEX];
	struct condensed text;
};

void set_finish(struct proposal_set *s);
/*
 * Add the named proposals that the set has not had yet. "updates" stands for the routine updates
 * that wait, and brings the major ones along as left out. With it, members that a sweep has
 * withdrawn are dropped. Return true if the members have changed. Call this only while no request
 * is open.
 */
bool set_add_named(struct proposal_set *s, const struct strs *names, const struct snapshot *snap);
/* Give some of the members that are due their last review from the store, instead of asking. Such a
 * review cannot be approved. */
void set_read_stored(struct proposal_set *s, struct reader *r);
bool set_is_chosen(const struct set_member *m);
void set_sum_up(struct proposal_set *s);

/* Return a member for which a request is due, with that request; the caller frees *args. Return
 * NULL if none is due, or if too many are open. Pass the answer to set_take_answer. */
struct set_member *set_next_request(
	struct proposal_set *s, enum request *request, struct doc **args);
void set_take_answer(struct set_member *m, const struct doc *answer, const struct err *error);
/* Count the members whose reviews are not up to date yet. */
size_t set_count_due(const struct proposal_set *s);

/* Leave a row of s->text out, or take it back. Requests may be due afterwards. */
void set_choose_row(struct proposal_set *s, const struct set_row *row, bool left_out);
void set_choose_member(struct set_member *m, bool left_out);
/* Say what happens if an update fails that may convert data; NULL if none may. Caller frees. */
char *set_explain_rollback(const struct proposal_set *s);
/* Return what a member updates, such as openssl and curl, once the set no longer changes. */
const struct strs *set_name_updates(struct set_member *m);

/*
 * Return the next member to approve, or NULL, with the arguments but for the reason; the caller
 * frees *args. Those that can go on without the client come first. With `later`, no others are
 * returned.
 */
struct set_member *set_next_approval(struct proposal_set *s, bool later, struct doc **args);
/* Return the member's proposal, or NULL. A snapshot has only the latest of those that have ended,
 * so others are read from `r`, which may be NULL. The result is valid as long as the snapshot. */
const struct snap_proposal *set_find_state(
	struct set_member *m, const struct snapshot *snap, struct reader *r);
/* Return why the member was not approved, or NULL. `now` is its proposal, and has the last word. */
const char *set_failure(const struct set_member *m, const struct snap_proposal *now);
/* True if the member can neither wait for the window nor go on without the client. */
bool set_needs_client(const struct set_member *m);

#endif
