/*
 * List what a host's backups hold, so that an operator can choose what to restore. The names of
 * files can be private, so they go only to that operator, and are never stored. An agent gets only
 * the lists of repositories and snapshots.
 */
#include "config.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/runner/boundary.h"
#include "server/change/state/state.h"

#define ENTRIES_MAX 5001 /* see backup_browse.sh */
#define ANSWER_MS 250000

struct browsing {
	struct req *request;
	struct server_core *core;
	const struct host *host;
};

static void on_answer(void *arg, struct transport_result *result)
{
	CLEANUP_FREE struct browsing *b = arg;
	CLEANUP(strs_finish) struct strs lines = {0};
	struct err e = {0};

	if (runner_answer(&lines, b->host, result, &e)) {
		req_fail(b->request, &e);
	} else if (lines.n > ENTRIES_MAX) {
		err_set(&e, ERR_LIMIT, "the host has listed too many files");
		req_fail(b->request, &e);
	} else {
		struct doc *answer = doc_new_map();

		doc_set_strs(answer, "entries", &lines);
		req_answer(b->request, answer);
	}
	core_return(b->core);
}

/*
 * List a host's repositories, the snapshots of one, or a directory in a snapshot:
 * {host, repository?, snapshot?, path?} -> {entries}. Each entry is a line of JSON as the host has
 * sent it; see backup_browse.sh.
 */
int handle_browse(struct req *r, struct err *e)
{
	const struct apply_env env = change_env(r->core, &(struct change){0});
	const struct host *h = fleet_host(env.fleet, doc_get_str(r->args, "host", ""));
	const struct browsing b = {.request = r, .core = r->core, .host = h};
	CLEANUP_FREE char *text =
		xasprintf("browse\n%s\n%s\n%s\n", doc_get_str(r->args, "repository", ""),
			doc_get_str(r->args, "snapshot", ""), doc_get_str(r->args, "path", "/"));

	/* A second line in the repository's name would be read as a snapshot. */
	if (r->role != ROLE_OPERATOR &&
		(doc_get(r->args, "snapshot") ||
			strchr(doc_get_str(r->args, "repository", ""), '\n')))
		return err_set(e, ERR_REFUSED, "only an operator may list the files of a backup");
	if (!h)
		return err_set(e, ERR_MISSING, "there is no such host: see fleet.yml");
	if (!host_has_runner(h))
		return err_set(e, ERR_REFUSED,
			"the host is only watched: run `opsdeck host enrol %s`, with root or sudo "
			"there",
			h->name);

	core_borrow(r->core);
	runner_send(&env,
		&(struct runner_request){.host = h,
			.identity = IDENTITY_APPLY,
			.aside = true,
			.text = text,
			.wait_ms = ANSWER_MS},
		on_answer, xmemdup(&b, sizeof b));
	return 0;
}
