/*
 * Stores the steps and findings that each proposal concerns, to recognize repeated proposals. The
 * functions fail only if the store cannot be opened, read or written.
 */
#ifndef OPSDECK_STORE_CHANGES_TOPIC_H
#define OPSDECK_STORE_CHANGES_TOPIC_H

#include "base/err.h"
#include "base/strs.h"

struct reader;
struct snap_proposal;
struct store;

struct topic {
	char *agent;	      /* login name of the proposing agent's account, or NULL */
	char *steps;	      /* a hash of the proposal's steps */
	struct strs findings; /* "HOST CHECK" for each finding that the proposal concerns */
};
void topic_finish(struct topic *t);

int store_put_topic(
	struct store *s, const char *id, const struct topic *t, struct err *e) WARN_UNUSED;
/* List the ids of the latest rejected proposals with the same steps or findings as `t`. Ignore a
 * rejection if a proposal with those steps, or for that finding, was committed since. */
int reader_rejections(
	struct reader *r, const struct topic *t, struct strs *ids, struct err *e) WARN_UNUSED;
/* Read the JSON of a proposal without its steps, which can take long to parse. Caller frees. */
int store_get_prose(struct store *s, const char *id, char **out, struct err *e) WARN_UNUSED;
/* Record that an operator was notified of the proposal, or has opened it. */
int store_set_announced(struct store *s, const char *id, struct err *e) WARN_UNUSED;
/*
 * List the reviewable proposals of agents or the server that no operator was notified of, with the
 * related findings, oldest first. Free the list with snap_proposals_free, also after a failure.
 */
int store_get_unannounced(
	struct store *s, struct snap_proposal **out, size_t *n, struct err *e) WARN_UNUSED;
/* Append the checks that are not ok on a host. */
int reader_failing(
	struct reader *r, const char *host, struct strs *checks, struct err *e) WARN_UNUSED;

#endif
