/*
 * What each proposal is about, so that rejections and limits can be applied to later ones.
 *
 * These fail only if the database does, or a reader cannot open the store.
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
	char *steps;	      /* a hash of the steps */
	struct strs findings; /* "HOST CHECK" for each problem that it concerns */
};
void topic_finish(struct topic *t);

int store_put_topic(
	struct store *s, const char *id, const struct topic *t, struct err *e) WARN_UNUSED;
/* Append the id of the last rejected proposal with the same steps, and of the last for each
 * finding. A rejection ends when a proposal with those steps, or for that finding, is committed. */
int reader_rejections(
	struct reader *r, const struct topic *t, struct strs *ids, struct err *e) WARN_UNUSED;
/* Note that an operator has heard of the proposal, by a message or by opening it. */
int store_set_announced(struct store *s, const char *id, struct err *e) WARN_UNUSED;
/*
 * List the reviewable proposals of agents or the server that no operator was notified of, with
 * their findings, oldest first. Free them with snap_proposals_free, also after a failure.
 */
int store_get_unannounced(
	struct store *s, struct snap_proposal **out, size_t *n, struct err *e) WARN_UNUSED;
/* Append the checks that are not ok on a host. */
int reader_failing(
	struct reader *r, const char *host, struct strs *checks, struct err *e) WARN_UNUSED;

#endif
