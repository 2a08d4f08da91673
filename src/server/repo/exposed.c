#include "config.h"

#include "server/repo/exposed.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "base/codec/redact/hide_values.h"
#include "config/proposal/review.h"
#include "config/references.h"
#include "io/git/repo.h"
#include "judge/compare/compare.h"
#include "judge/judge.h"
#include "model/finding/message.h"
#include "server/notify/deliver/outbox.h"
#include "server/state/core.h"
#include "store/write.h"

#define FILES                                                                                      \
	"exposed_files" /* store key: one file a line; empty once the operator has read them */
#define SEARCHING "exposed_search" /* store key: set until a search in rounds has ended */
#define NOTICE "exposed"
#define ADVICE                                                                                     \
	"values that are now hidden stay readable in git's history; replace the passwords among "  \
	"them"
#define COMMITS_MAX 100000
/* The search blocks the server, so all but the newest commits are searched in small rounds. */
#define FIRST_COMMITS 100
#define ROUND_COMMITS 20
#define ROUND_PAUSE_MS 5
#define ENTRIES_MAX 1000000
#define FILE_MAX ((size_t)4 << 20)

/* Return the "CHECK" or "CHECK/PATH" of "refs/HOST/CHECK/PATH", or NULL for another file. */
static const char *below_host(const char *path)
{
	const char *slash = str_starts(path, "refs/") ? strchr(path + strlen("refs/"), '/') : NULL;

	return slash ? slash + 1 : NULL;
}

void exposed_hide(
	struct buf *out, const struct server_core *core, const char *path, const char *s, size_t n)
{
	const struct redact estate = core_redact(core);

	compare_reference_hide(out, &estate, path, s, n);
}

/* Add "HOST:PATH" for the file of a reference, or for each crontab that has lost an argument. */
static void add_places(struct strs *out, const char *path, const char *old, const char *new)
{
	const char *check = below_host(path), *file = strchr(check, '/');
	const char *host = path + strlen("refs/");
	CLEANUP(strs_finish) struct strs before = {0}, after = {0};

	strs_split(&before, old, '\n');
	strs_split(&after, new, '\n');
	for (size_t i = 0; i < before.n && i < after.n; i++) {
		const char *name = file ? file : before.v[i];
		CLEANUP_FREE char *place = xasprintf("%.*s:%.*s", (int)(check - 1 - host), host,
			(int)strcspn(name, file ? "\n" : " "), name);

		if (!str_eq(before.v[i], after.v[i]))
			strs_add_once(out, place);
	}
}

/* Add "HOST:PATH" for each of the steps in a change's record that has a file with its values. */
static void add_written_files(struct strs *out, const struct doc *steps)
{
	for (size_t i = 0; i < doc_len(steps); i++) {
		const struct doc *step = doc_at(steps, i);
		const char *path = doc_get_str(step, "file", ""),
			   *text = doc_get_str(step, "content", "");
		CLEANUP_FREE char *place = xasprintf("%s:%s", doc_get_str(step, "host", ""), path);
		CLEANUP(buf_finish) struct buf hidden = {0};

		hide_file_values(&hidden, &redact_keyless, path, text, strlen(text));
		if (*path && !str_eq(buf_str(&hidden), text))
			strs_add_once(out, place);
	}
}

static void search_record(struct strs *out, const struct buf *text)
{
	CLEANUP(doc_freep) struct doc *record = NULL;
	struct err unread;

	if (yaml_read(&record, buf_str(text), text->len, "the record", &unread))
		return;
	add_written_files(out, doc_get(doc_get(record, "change"), "steps"));
	add_written_files(out, doc_get(doc_get(record, "change"), "rollback"));
}

static int search_commit(struct strs *out, struct server_core *core, const struct repo_commit *c,
	const char *directory, struct err *e)
{
	struct repo_entry *v;
	size_t n;

	/* A shallow clone lacks the parent of its first commit. */
	if (repo_changes(core->repo, c->parent, c->id, directory, ENTRIES_MAX, &v, &n, NULL) &&
		repo_changes(core->repo, NULL, c->id, directory, ENTRIES_MAX, &v, &n, e))
		return -1;
	for (size_t i = 0; i < n; i++) {
		CLEANUP(buf_finish) struct buf old = {0}, new = {0};
		struct err unread;

		if (!v[i].mode || repo_read_entry(core->repo, &v[i], FILE_MAX, &old, &unread))
			continue;
		if (str_eq(directory, "changes"))
			search_record(out, &old);
		exposed_hide(&new, core, v[i].path, buf_str(&old), old.len);
		if (!str_eq(buf_str(&old), buf_str(&new)))
			add_places(out, v[i].path, buf_str(&old), buf_str(&new));
	}
	repo_entries_free(v, n);
	return 0;
}

/* Send the message about `files`, and add them to those that the next adoption names. */
static int put_notice(struct server_core *core, const struct strs *files, struct err *e)
{
	CLEANUP_FREE char *list = strs_join(files, "\n"), *old = store_get(core->store, FILES);
	CLEANUP_FREE char *all = str_empty(old) ? xstrdup(list) : xasprintf("%s\n%s", old, list);
	CLEANUP(message_finish)
	struct message m = {.type = MESSAGE_WAITING,
		.state = FINDING_WARN,
		.at_ms = clock_wall(core->clock),
		.title = xstrdup("git's history may have passwords"),
		.text = xasprintf(
			"In these files, " ADVICE ". Then run: opsdeck drift adopt\n%s\n", list)};

	if (files->n && (outbox_add(core, &m, e) || store_set(core->store, NOTICE,
							    "git's history may have passwords: "
							    "`opsdeck drift adopt` names the files",
							    e)))
		return -1;
	return store_set(core->store, FILES, all, e);
}

static int tell(struct server_core *core, const struct strs *files, bool ends_search, struct err *e)
{
	if (store_begin(core->store, e))
		return -1;
	if (!put_notice(core, files, e) &&
		!(ends_search && store_set(core->store, SEARCHING, NULL, e)) &&
		!store_commit(core->store, e))
		return 0;
	store_rollback(core->store);
	return -1;
}

struct search {
	struct repo_commit *log;
	size_t count, done;
	struct strs files;
	struct loop_timer *timer;
};

static void search_finish(void *state)
{
	struct search *s = state;

	loop_timer_del(s->timer);
	repo_commits_free(s->log, s->count);
	strs_finish(&s->files);
	*s = (struct search){};
}

CORE_PART(search_of, struct search, search_finish)

static void on_round_due(void *arg);

/* After a failure, the next start searches again. */
static int search_round(struct server_core *core, size_t most, struct err *e)
{
	struct search *s = search_of(core);
	int rc = 0;

	for (; !rc && most && s->done < s->count; most--, s->done++)
		rc = search_commit(&s->files, core, &s->log[s->done], "refs", e) ||
		     search_commit(&s->files, core, &s->log[s->done], "changes", e);
	if (!rc && s->done < s->count) {
		s->timer = loop_timer_add(core->loop, ROUND_PAUSE_MS, on_round_due, core);
		return 0;
	}
	strs_sort(&s->files);
	rc = rc ? -1 : tell(core, &s->files, true, e);
	search_finish(s);
	return rc;
}

static void on_round_due(void *arg)
{
	struct server_core *core = arg;
	struct err e;

	search_of(core)->timer = NULL;
	if (search_round(core, ROUND_COMMITS, &e))
		log_line(core->log, LOG_LEVEL_WARN, "cannot search git's history: %s", e.msg);
}

int exposed_search(struct server_core *core, struct err *e)
{
	CLEANUP_FREE char *known = store_get(core->store, FILES);
	CLEANUP_FREE char *unfinished = store_get(core->store, SEARCHING);
	struct search *s = search_of(core);

	if ((known && !unfinished) || !core->accepted)
		return 0;
	if (repo_log(core->repo, core->accepted, COMMITS_MAX, &s->log, &s->count, e) ||
		(s->count > FIRST_COMMITS && store_set(core->store, SEARCHING, "1", e)))
		return -1;
	return search_round(core, FIRST_COMMITS, e);
}

char *exposed_hide_jobs(
	struct server_core *core, const char *host, const struct judge_answer *answer)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s/%s", host, answer->finding.check);
	CLEANUP_FREE char *list = store_get(core->store, FILES);
	const struct reference_file *old = refs_find(core->refs, path + strlen("refs/"));
	CLEANUP(strs_finish) struct strs readable = {0}, places = {0}, told = {0}, files = {0};
	CLEANUP(buf_finish) struct buf usual = {0}, text = {0};
	struct redact redact = core_redact(core);
	struct err e;

	if (!old || !str_eq(answer->finding.check, "cron"))
		return NULL;
	for (size_t i = 0; i < answer->sample_count; i++)
		if (str_eq(answer->samples[i].command, "readable") &&
			answer->samples[i].status == SAMPLE_RAN) {
			strs_split(&readable, answer->samples[i].out, '\n');
			redact.public_tables = &readable;
		}
	exposed_hide(&usual, core, path, old->data, old->len);
	compare_reference_hide(&text, &redact, path, old->data, old->len);
	add_places(&places, path, buf_str(&usual), buf_str(&text));
	strs_split(&told, list, '\n');
	for (size_t i = 0; i < places.n; i++)
		if (!strs_has(&told, places.v[i]))
			strs_add(&files, places.v[i]);
	if (files.n && tell(core, &files, false, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "%s", e.msg);
	return str_eq(buf_str(&text), old->data) ? NULL : buf_take(&text);
}

void exposed_add_to_review(struct review *v, struct server_core *core)
{
	CLEANUP_FREE char *list = store_get(core->store, FILES);
	CLEANUP(strs_finish) struct strs files = {0};

	if (str_empty(list))
		return;
	strs_split(&files, list, '\n');
	review_add(v, REVIEW_WARN, "in these files, " ADVICE ":");
	for (size_t i = 0; i < files.n; i++)
		review_addf(v, REVIEW_WARN, SAFE_TEXT, "  %s", files.v[i]);
}

void exposed_dismiss(struct server_core *core)
{
	CLEANUP_FREE char *list = store_get(core->store, FILES);
	struct err e;

	if (!str_empty(list) &&
		(store_set(core->store, NOTICE, NULL, &e) || store_set(core->store, FILES, "", &e)))
		log_line(core->log, LOG_LEVEL_ERROR, "%s", e.msg);
}
