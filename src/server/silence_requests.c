/*
 * The requests that start and end silences and exceptions (model/finding/silence.h). `for` is a
 * duration such as "8h". Each of `targets` is "HOST CHECK", or what silence_target gives. A request
 * succeeds for all its targets or for none.
 */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/redact/redact.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "config/finding_json.h"
#include "config/fleet/validate.h"
#include "model/finding/cause.h"
#include "server/notify/silence_timer.h"
#include "server/repo/commit.h"
#include "io/git/repo.h"
#include "store/findings/silence_scope.h"
#include "store/read.h"
#include "store/write.h"

#define DAY_MS ((int64_t)86400000)
#define AHEAD_MAX_DAYS 90
#define EXCEPTIONS_BYTES_MAX ((size_t)8 << 20)

/* A parsed request for silences or exceptions. */
struct silence_request {
	struct server_core *core;
	struct req *r;
	enum silence_type type;
	char *reason;
	int64_t now_ms, from_ms, until_ms;
	struct silence *list;
	size_t count, cap;
	struct doc *answer;
};

static void request_finish(struct silence_request *a)
{
	silences_free(a->list, a->count);
	free(a->reason);
	doc_free(a->answer);
}

typedef int request_fn(struct silence_request *a, struct err *e);

/* ---- arguments ---- */

static int read_reason(struct silence_request *a, struct err *e)
{
	a->reason = redact_str(&redact_keyless, doc_get_str(a->r->args, "reason", ""));
	for (char *at = a->reason; *at; at++)
		if ((unsigned char)*at < ' ')
			*at = ' ';
	if (str_blank(a->reason) && a->r->request == REQUEST_EXCEPT)
		return err_set(
			e, ERR_INPUT, "give a reason for the exception: it goes into the commit");
	if (str_blank(a->reason))
		str_set(&a->reason, "no reason given");
	if (strlen(a->reason) > SILENCE_REASON_MAX)
		return err_set(e, ERR_INPUT, "shorten the reason to %d bytes", SILENCE_REASON_MAX);
	return 0;
}

static int read_end(struct silence_request *a, enum silence_type type, struct err *e)
{
	const struct silence_row *row = &silence_table[type];
	const char *text = doc_get_str(a->r->args, "for", row->usual);
	int64_t lasts;

	a->type = type;
	a->until_ms = SILENCE_FOREVER;
	if (type == SILENCE_EXCEPTION && !*text)
		return 0;
	/* Require a unit, because duration_parse reads "3" as three seconds. */
	if (!duration_parse(text, &lasts) || lasts <= 0 || !text[strspn(text, "0123456789")])
		return err_set(e, ERR_INPUT, "give the duration like 30m, 8h or 7d");
	if (lasts > silence_longest_ms(type))
		return err_set(e, ERR_INPUT,
			"the duration is too long: give %s at most, or add an exception without an "
			"end",
			row->longest);
	a->until_ms = a->from_ms + lasts;
	return 0;
}

static struct silence *add_silence(struct silence_request *a, const char *check)
{
	struct silence *s = ARR_ADD(a->list, a->count, a->cap);

	*s = (struct silence){.type = a->type,
		.who = xstrdup(a->r->user),
		.reason = xstrdup(a->reason),
		.from_ms = a->from_ms,
		.begins_later = a->from_ms > a->now_ms,
		.until_ms = a->until_ms};
	if (check)
		strs_add(&s->checks, check);
	return s;
}

static bool has_problem(const struct finding *f)
{
	return f->state != FINDING_OK && f->condition != CONDITION_NOT_CHECKED;
}

/* Callback for each target of a silence or exception, given as words: HOST [CHECK [VERSION]]. */
typedef int target_fn(struct silence_request *a, const struct strs *target, struct err *e);

static int each_target(struct silence_request *a, target_fn *fn, struct err *e)
{
	CLEANUP(strs_finish) struct strs targets = {0};

	if (!doc_strs(&targets, doc_get(a->r->args, "targets")) || !targets.n)
		return err_set(e, ERR_INPUT, "select a host or a finding");
	for (size_t i = 0; i < targets.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};

		strs_split(&words, targets.v[i], ' ');
		if (!words.n)
			return err_set(e, ERR_INPUT, "name a host for the silence or exception");
		if (fn(a, &words, e))
			return -1;
	}
	return 0;
}

static int read_target(struct finding *f, const struct silence_request *a,
	const struct strs *target, struct err *e)
{
	CLEANUP_FREE char *seen = strs_join(target, " "), *now = NULL;

	if (target->n < 2)
		return err_set(e, ERR_INPUT, "name a finding by its host and check");
	if (!catalogue_check(a->core->estate->catalogue, target->v[1]))
		return fleet_no_check(a->core->estate->catalogue, target->v[1], ERR_MISSING, e);
	if (reader_finding(a->core->reader, target->v[0], target->v[1], f, e))
		return -1;
	now = silence_target(f);
	if (target->n > 2 && !str_eq(seen, now))
		return err_set(e, ERR_CONFLICT,
			"%s on %s has changed since it was shown: read the finding again", f->check,
			f->host);
	return 0;
}

/* ---- silences, which are kept in the store ---- */

static int audit_silence(
	struct silence_request *a, const char *what, const struct silence *s, struct err *e)
{
	struct doc *detail = silence_to_doc(s);
	CLEANUP(buf_finish) struct buf scope = {0};

	doc_set_str(detail, "reason", a->reason);
	silence_scope(&scope, s);
	return req_audit(a->r, what, buf_str(&scope), detail, e);
}

static int store_all(struct silence_request *a, struct err *e)
{
	CLEANUP(strs_finish) struct strs ids = {0};

	if (store_begin(a->core->store, e))
		return -1;
	for (size_t i = 0; i < a->count; i++)
		if (store_silence(a->core->store, &a->list[i], e) ||
			audit_silence(a, "silenced", &a->list[i], e)) {
			store_rollback(a->core->store);
			return -1;
		}
	if (store_commit(a->core->store, e))
		return -1;
	for (size_t i = 0; i < a->count; i++)
		strs_addf(&ids, "S-%lld", (long long)a->list[i].id);
	doc_set_strs(a->answer, "ids", &ids);
	planned_enforce(a->core);
	return 0;
}

static int check_names(const struct silence_request *a, const struct silence *s, struct err *e)
{
	return silence_check_names(s, a->core->estate->fleet, a->core->estate->catalogue, e);
}

static int add_target(struct silence_request *a, const struct strs *target, struct err *e)
{
	const char *tag = doc_get_str(a->r->args, "tag", NULL);
	const char *host = target->v[0], *check = target->n > 1 ? target->v[1] : NULL;
	CLEANUP(finding_finish) struct finding f = {.state = FINDING_OK};
	struct silence *s;

	if (check && !tag && read_target(&f, a, target, e))
		return -1;
	if (read_end(a,
		    has_problem(&f) && f.state != FINDING_EXCEPTED && a->from_ms == a->now_ms
			    ? SILENCE_FINDING
			    : SILENCE_HOSTS,
		    e))
		return -1;
	s = add_silence(a, check);
	if (tag)
		strs_add(&s->tags, tag);
	if (!tag || !str_eq(host, "*"))
		strs_add(&s->hosts, host);
	return f.host ? 0 : check_names(a, s, e);
}

static int start_silences(struct silence_request *a, struct err *e)
{
	a->from_ms = doc_get_int(a->r->args, "from_ms", a->now_ms);
	if (a->from_ms < a->now_ms || a->from_ms > a->now_ms + AHEAD_MAX_DAYS * DAY_MS)
		return err_set(e, ERR_INPUT, "a silence must begin within the next %d days",
			AHEAD_MAX_DAYS);
	if (a->from_ms > a->now_ms)
		doc_set(a->answer, "from", time_to_doc(a->from_ms));
	return each_target(a, add_target, e) ? -1 : store_all(a, e);
}

/* ---- exceptions, which are kept in exceptions.yml ---- */

static int commit_text(struct silence_request *a, const char *file, const char *title,
	const struct buf *text, struct err *e)
{
	CLEANUP(commit_result_finish) struct commit_result result = {0};

	if (commit_file(&result, a->r, file, buf_str(text), title, a->reason, e))
		return -1;
	if (result.offer) {
		doc_free(a->answer);
		a->answer = TAKE(result.offer);
	} else {
		doc_set_str(a->answer, "commit", result.made.commit);
	}
	return 0;
}

/* Commit the exceptions that the request adds, or the removal of exception `remove`. */
static int commit_exceptions(struct silence_request *a, const struct silence *remove, struct err *e)
{
	const struct exceptions_edit edit = {.add = a->list,
		.add_count = a->count,
		.remove = remove ? remove->key : NULL,
		.now_ms = a->now_ms};
	struct server_core *core = a->core;
	CLEANUP(buf_finish) struct buf old = {0}, text = {0}, title = {0};
	const struct exceptions *all = &core->estate->exceptions;
	const char *file = EXCEPTIONS_FILE;

	for (size_t i = 0; remove && i < all->count; i++)
		if (str_eq(all->entries[i].silence.key, remove->key))
			file = all->entries[i].file;
	buf_adds(&title, remove ? "end the exception for " : "add an exception for ");
	silence_scope(&title, remove ? remove : a->list);
	if (a->count > 1)
		buf_addf(&title, ", and %zu more", a->count - 1);
	if (repo_read(core->repo, core->accepted, file, EXCEPTIONS_BYTES_MAX, &old, e) &&
		e->code != ERR_MISSING)
		return -1;
	upgrade_file(&old, file, &core->estate->old_names);
	if (exceptions_edit(&text, buf_str(&old), &edit, e))
		return -1;
	return commit_text(a, file, title.data, &text, e);
}

/* Find or add the exception for these items. Hosts with the same failing items share an entry. */
static struct silence *exception_for(struct silence_request *a, const char *check,
	enum finding_state state, const struct strs *items)
{
	struct silence *s;

	for (size_t i = 0; i < a->count; i++) {

		s = &a->list[i];
		if (s->state == state && strs_has(&s->checks, check) &&
			strs_equal(&s->items, items))
			return s;
	}
	s = add_silence(a, check);
	s->state = state;
	strs_copy(&s->items, items);
	return s;
}

/* List what an exception for this finding can cover: the finding's causes and, if the finding is ok
 * or an item is named, the hardening suggestions. Caller frees. */
static char *exceptable_causes(const struct finding *f, const char *item)
{
	struct buf causes = {0};

	buf_adds(&causes, f->causes ? f->causes : "");
	for (size_t i = 0; (item || f->state == FINDING_OK) && i < f->item_count; i++)
		if (f->items[i].state == FINDING_SUGGESTION)
			cause_add(&causes, FINDING_SUGGESTION, CAUSE_ITEM, f->items[i].name);
	return buf_take(&causes);
}

/* Add one exception for each severity in the finding, so that no item can get worse unnoticed. */
static int add_exceptions(struct silence_request *a, const struct strs *target, struct err *e)
{
	const char *tag = doc_get_str(a->r->args, "tag", NULL);
	const char *item = doc_get_str(a->r->args, "item", NULL);
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP_FREE char *causes = NULL;
	bool found = false;

	if (read_target(&f, a, target, e))
		return -1;
	if (!has_problem(&f) && !finding_suggestions(&f))
		return err_set(e, ERR_CONFLICT, "%s on %s reports no problem", f.check, f.host);
	causes = exceptable_causes(&f, item);
	for (enum finding_state state = 0; state < FINDING_STATE_COUNT; state++) {
		CLEANUP(strs_finish) struct strs items = {0};
		struct silence *s;
		struct cause c;

		for (const char *at = causes; cause_next(&at, &c);)
			if (c.state == state && (!item || str_eq(item, c.name)))
				strs_add(&items, c.name);
		if (!items.n)
			continue;
		s = exception_for(a, f.check, state, &items);
		strs_add_once(tag ? &s->tags : &s->hosts, tag ? tag : f.host);
		found = true;
	}
	if (!found)
		return err_set(
			e, ERR_MISSING, "%s on %s has no such failing item", f.check, f.host);
	return 0;
}

static int start_exceptions(struct silence_request *a, struct err *e)
{
	if (read_end(a, SILENCE_EXCEPTION, e))
		return -1;
	/* Round the expiry to a whole day, so that the commit stays the same during signing. */
	if (a->until_ms != SILENCE_FOREVER) {
		a->until_ms -= a->until_ms % DAY_MS;
		if (a->until_ms + DAY_MS <= a->now_ms + silence_longest_ms(SILENCE_EXCEPTION))
			a->until_ms += DAY_MS;
	}
	if (each_target(a, add_exceptions, e) || check_names(a, a->list, e))
		return -1;
	return commit_exceptions(a, NULL, e);
}

/* ---- ending a silence or exception ---- */

static int end_silence(struct silence_request *a, struct err *e)
{
	const char *id = doc_get_str(a->r->args, "id", "");
	struct silence s;
	long long n;
	int rc;

	if (!str_starts(id, "S-") || !str_int(id + 2, 1, INT64_MAX, &n))
		return err_set(
			e, ERR_INPUT, "give an id such as S-3: `opsdeck silence list` lists them");
	if (reader_silence(a->core->reader, n, &s, e))
		return -1;
	if (s.type == SILENCE_EXCEPTION)
		rc = commit_exceptions(a, &s, e);
	else if (!(rc = store_end_silence(a->core->store, s.id, "taken back", e)))
		rc = audit_silence(a, "unsilenced", &s, e);
	silence_finish(&s);
	return rc;
}

/* ---- requests ---- */

static int handle_request(struct req *r, request_fn *fn, struct err *e)
{
	CLEANUP(request_finish)
	struct silence_request a = {.core = r->core,
		.r = r,
		.now_ms = clock_wall(r->core->clock),
		.answer = doc_new_map()};

	a.from_ms = a.now_ms;
	if (read_reason(&a, e) || fn(&a, e))
		return -1;
	if (a.count)
		doc_set_int(a.answer, "count", (int64_t)a.count);
	if (a.count && a.until_ms != SILENCE_FOREVER)
		doc_set(a.answer, "until", time_to_doc(a.until_ms));
	req_answer(r, TAKE(a.answer));
	return 0;
}

/* Silence findings. Request: {targets, tag?, reason?, for?, from_ms?}. Response: {count, from?,
 * until, ids}. A target may be a whole host, or "*" for all hosts with the given tag. */
int handle_silence(struct req *r, struct err *e)
{
	return handle_request(r, start_silences, e);
}

/* Add an exception. Request: {targets, reason, for?, item?, tag?}. Response: {count, until?,
 * commit}. The exception covers the present causes, or only `item`; with `tag`, on all hosts with
 * that tag. */
int handle_except(struct req *r, struct err *e)
{
	return handle_request(r, start_exceptions, e);
}

/* End a silence or an exception. Request: {id, reason?}. Response: {commit?}. */
int handle_unsilence(struct req *r, struct err *e)
{
	return handle_request(r, end_silence, e);
}
