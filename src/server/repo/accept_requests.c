/* The requests that review and accept incoming commits. */
#include "config.h"

#include <string.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "config/proposal/review.h"
#include "config/estate.h"
#include "server/repo/accepted.h"
#include "server/repo/commit.h"
#include "server/repo/docs.h"
#include "server/repo/incoming.h"
#include "client/wire.h"

/* Cache of the last review of incoming commits, which is slow and open to any client. */
struct cached_review {
	char *key; /* cache key: the commit ids and flags that the review was made for */
	struct doc *answer;
	size_t files, bytes;
	char hash[SHA256_HEX];
};

static void cached_finish(void *state)
{
	struct cached_review *c = state;

	free(c->key);
	doc_free(c->answer);
	*c = (struct cached_review){0};
}

CORE_PART(cached_of, struct cached_review, cached_finish)

/* Return the review of the incoming commits, valid until the next call; NULL on failure. */
static const struct cached_review *review_of(
	struct server_core *core, const struct incoming_tip *t, struct err *e)
{
	struct cached_review *c = cached_of(core);
	CLEANUP(review_finish) struct review review = {0};
	CLEANUP_FREE char *key = xasprintf("%s %s %d %d %s", t->tip, core->accepted, t->fork,
		core->unconfirmed, t->head.branch);

	if (str_eq(c->key, key))
		return c;
	cached_finish(c);
	if (incoming_review(&review, &c->files, core, t, e))
		return NULL;
	c->key = TAKE(key);
	c->answer = review_answer(&review, c->hash);
	for (size_t i = 0; i < review.line_count; i++)
		c->bytes +=
			strlen(review.lines[i].text) + sizeof "{\"kind\":\"same\",\"text\":\"\"}";
	return c;
}

/* Fast-forward the branch to the remote's tip, or merge that tip, as the review showed. */
static int take_remote(
	struct commit_result *out, struct req *r, const struct incoming_tip *t, struct err *e)
{
	CLEANUP(decision_finish) struct decision decision = {0};
	CLEANUP_FREE struct repo_change *changes = NULL;
	struct repo_delta *deltas;
	size_t n;
	int rc;

	if (decision_from_request(&decision, r, e) ||
		repo_diff(r->core->repo, t->head.tip, t->tip, &deltas, &n, e))
		return -1;
	str_set(&decision.reason, NULL);
	changes = xcalloc(n + 1, sizeof *changes);
	for (size_t i = 0; i < n; i++)
		changes[i] = (struct repo_change){.path = deltas[i].path,
			.bytes = deltas[i].new,
			.len = deltas[i].new_len,
			.remove = deltas[i].status == 'D'};
	rc = commit_make(out, r->core, r,
		(struct commit_spec){.title = "Merge the commits of the remote",
			.decision = &decision,
			.parent = t->head.tip,
			.paths = changes,
			.path_count = n,
			.take = t->tip,
			.merge = t->fork ? t->theirs : NULL},
		e);
	for (size_t i = 0; i < out->made.left.n; i++)
		log_line(r->core->log, LOG_LEVEL_WARN, "%s", out->made.left.v[i]);
	repo_deltas_free(deltas, n);
	return rc;
}

static int take_tip(
	struct commit_result *out, struct req *r, const struct incoming_tip *t, struct err *e)
{
	if (accepted_validate(r->core, t->tip, e))
		return -1;
	return *t->theirs ? take_remote(out, r, t, e) : accepted_advance(r->core, r, t->tip, e);
}

/* Accept incoming commits. Request: {review_hash}. Response: {accepted}, or a merge to sign. */
int handle_accept(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	CLEANUP(commit_result_finish) struct commit_result result = {0};
	CLEANUP(incoming_tip_finish) struct incoming_tip t = {0};
	const char *shown = req_str(r, "review_hash", e);
	const struct cached_review *now;
	struct doc *answer;

	if (!shown || incoming_find_tip(&t, core, e) || !(now = review_of(core, &t, e)))
		return -1;
	if (!str_eq(now->hash, shown))
		return err_set(e, ERR_CONFLICT,
			"the commits are not what was shown in the review; branch %s is at %.12s: "
			"review it again",
			t.head.branch, t.tip);
	if (take_tip(&result, r, &t, e)) {
		if (e->code == ERR_INPUT)
			incoming_show_refusal(core, t.tip, e);
		return -1;
	}
	if (result.offer) {
		commit_answer(r, &result);
		return 0;
	}
	if (accepted_confirm(core, e) || accepted_reserve_ids(core, e))
		return -1;
	answer = doc_new_map();
	doc_set_str(answer, "accepted", core->accepted);
	req_answer(r, answer);
	return 0;
}

/* Review incoming commits. Response: the review, with {tip, accepted, branch, files, waits, edits}.
 * `waits` says that there is something to accept; `edits` lists the files that are changed but not
 * committed. */
int handle_incoming(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	CLEANUP(incoming_tip_finish) struct incoming_tip t = {0};
	const struct strs *edits;
	const struct cached_review *now;
	struct doc *answer;

	if (incoming_find_tip(&t, core, e) || !(now = review_of(core, &t, e)))
		return -1;
	if (r->role != ROLE_OPERATOR && now->bytes > WIRE_MAX)
		return err_set(e, ERR_LIMIT,
			"the incoming commits are too large: only an operator can read them");
	edits = incoming_edits(core, true, e);
	if (!edits)
		log_line(core->log, LOG_LEVEL_WARN, "%s", e->msg);
	answer = doc_new_map();
	for (size_t i = 0; i < doc_len(now->answer); i++)
		doc_set(answer, doc_key(now->answer, i), doc_share(doc_value(now->answer, i)));
	doc_set_str(answer, "tip", t.tip);
	doc_set_str(answer, "accepted", core->accepted);
	doc_set_str(answer, "branch", t.head.branch);
	doc_set_int(answer, "files", (int64_t)now->files);
	/* A new commit must be accepted even if it changes no file. */
	doc_set_bool(answer, "waits", core->unconfirmed || !str_eq(t.tip, core->accepted));
	doc_set_strs(answer, "edits", edits ? edits : &(struct strs){0});
	req_answer(r, answer);
	return 0;
}

static bool is_ours(const struct server_core *core, const char *path)
{
	return str_starts(path, "refs/") || str_starts(path, "changes/") ||
	       opsrepo_is_shared(core->estate ? core->estate->fleet : NULL, path);
}

/* Show what a commit changed. Request: {commit}. Response: see incoming_patch. */
int handle_patch(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	struct doc *page;
	const char *commit = req_str(r, "commit", e);

	if (!commit || incoming_patch(&page, core, commit, is_ours, e))
		return -1;
	req_answer(r, page);
	return 0;
}
