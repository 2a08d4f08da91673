#include "config.h"

#include "server/repo/log.h"

#include "base/buf.h"
#include "base/clock.h"
#include "base/codec/redact/redact.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "io/git/repo.h"
#include "server/state/core.h"
#include "store/read.h"
#include "store/write.h"

/* The version that wrote the log. Another one may have left out commits, or have redacted less. */
#define WRITER_KEY "log_writer"

#define PATHS_MAX ((size_t)1 << 20) /* bytes of paths for one commit */
#define ENTRIES_MAX 200000	    /* entries of git's trees to visit for one commit */
/* A round of listing ends after this many commits or entries, since it blocks the server. */
#define ROUND_COMMITS 300
#define ROUND_ENTRIES 200000
#define ROUND_PAUSE_MS 50

struct listing {
	struct loop_timer *timer;
};

static void listing_finish(void *state)
{
	loop_timer_del(((struct listing *)state)->timer);
}

CORE_PART(listing_of, struct listing, listing_finish)

/* Append the paths that a commit changed, and return how many entries that has visited. */
static size_t list_paths(struct buf *out, struct repo *repo, const char *id)
{
	char parent[REPO_ID_HEX];
	size_t budget = ENTRIES_MAX;

	/* A shallow clone lacks the parent of its first commit. */
	if (repo_parent(repo, id, parent, NULL) ||
		repo_changed_paths(repo, parent, id, PATHS_MAX, &budget, out, NULL) || !budget ||
		out->len >= PATHS_MAX)
		buf_adds(out, COMMIT_PATHS_CUT "\n");
	return ENTRIES_MAX - budget;
}

static void on_round_due(void *arg);

static int list_round(struct server_core *core, struct err *e)
{
	CLEANUP(strs_finish) struct strs ids = {0};
	struct listing *l = listing_of(core);
	size_t i = 0;

	if (store_log_unlisted(core->store, ROUND_COMMITS + 1, &ids, e))
		return -1;
	for (size_t visited = 0; i < ids.n && i < ROUND_COMMITS && visited < ROUND_ENTRIES; i++) {
		CLEANUP(buf_finish) struct buf paths = {0};

		visited += list_paths(&paths, core->repo, ids.v[i]);
		if (store_log_paths(core->store, ids.v[i], buf_str(&paths), e))
			return -1;
	}
	if (i < ids.n && !l->timer)
		l->timer = loop_timer_add(core->loop, ROUND_PAUSE_MS, on_round_due, core);
	return 0;
}

/* After a failure, the next commit or start goes on. */
static void on_round_due(void *arg)
{
	struct server_core *core = arg;
	struct err e;

	listing_of(core)->timer = NULL;
	if (!store_begin(core->store, &e)) {
		if (list_round(core, &e))
			store_rollback(core->store);
		else if (!store_commit(core->store, &e))
			return;
	}
	log_line(core->log, LOG_LEVEL_WARN, "cannot list the files of old commits: %s", e.msg);
}

/* Store the commits after `known`, or replace the log if that is NULL. Messages are redacted. */
static int add_commits(
	struct server_core *core, const char *commit, const char *known, struct err *e)
{
	int64_t now = clock_wall(core->clock), latest = now;
	struct repo_commit *commits;
	struct commit_row *rows;
	size_t n;
	int rc;

	if (repo_log_after(core->repo, commit, known, SIZE_MAX, &commits, &n, e))
		return -1;
	rows = xcalloc(n + 1, sizeof *rows);
	for (size_t i = 0; i < n; i++) {
		const struct repo_commit *c = &commits[i];

		/* A date in the future would keep the commit above all later commits. */
		latest = c->at_ms <= now ? c->at_ms : latest;
		rows[i] = (struct commit_row){.id = xstrdup(c->id),
			.author = xstrdup(c->author),
			.subject = redact_str(&redact_keyless, c->subject),
			.body = redact_str(&redact_keyless, c->body),
			.at_ms = latest};
	}
	rc = store_add_log(core->store, rows, n, !known, e);
	commit_rows_free(rows, n);
	repo_commits_free(commits, n);
	return rc;
}

int opsrepo_store_log(struct server_core *core, const char *commit, struct err *e)
{
	CLEANUP_FREE char *writer = store_get(core->store, WRITER_KEY), *head = NULL;
	bool continues = false;

	if (store_log_head(core->store, &head, e))
		return -1;
	/* The old head may be gone after a rewrite. */
	if (head && str_eq(writer, PACKAGE_VERSION))
		(void)!repo_descends(core->repo, commit, head, &continues, NULL);
	if (add_commits(core, commit, continues ? head : NULL, e) ||
		store_set(core->store, WRITER_KEY, PACKAGE_VERSION, e))
		return -1;
	return list_round(core, e);
}
