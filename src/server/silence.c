/*
 * The requests that start and end silences (model/finding/silence.h). `for` is a duration such as
 * "8h". Each of `findings` is "HOST CHECK", or what silence_target gives. A request succeeds for
 * all its targets or for none.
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
#include "config/finding.h"
#include "model/finding/cause.h"
#include "server/notify/silence_timer.h"
#include "server/repo/commit.h"
#include "io/git/repo.h"
#include "store/findings/silence.h"
#include "store/read.h"
#include "store/write.h"

#define DAY_MS ((int64_t)86400000)
#define WAIVERS_BYTES_MAX ((size_t)8 << 20)

/* What one request asks for. */
struct asked {
	struct server_core *core;
	struct req *r;
	enum silence_kind kind;
	char *reason;
	int64_t now_ms, until_ms;
	struct silence *list;
	size_t count, cap;
	struct doc *answer;
};

static void asked_finish(struct asked *a)
{
	silences_free(a->list, a->count);
	free(a->reason);
	doc_free(a->answer);
}

typedef int asked_fn(struct asked *a, struct err *e);

/* ---- arguments ---- */

static int read_reason(struct asked *a, struct err *e)
{
	a->reason = redact_str(&redact_keyless, doc_get_str(a->r->args, "reason", ""));
	for (char *at = a->reason; *at; at++)
		if ((unsigned char)*at < ' ')
			*at = ' ';
	if (!a->reason[strspn(a->reason, " ")])
		return err_set(e, ERR_INPUT, "give a reason: others will ask why");
	if (strlen(a->reason) > SILENCE_REASON_MAX)
		return err_set(e, ERR_INPUT, "shorten the reason to %d bytes", SILENCE_REASON_MAX);
	return 0;
}

static int read_end(struct asked *a, enum silence_kind kind, struct err *e)
{
	const struct silence_row *row = &silence_table[kind];
	const struct doc *given = doc_get(a->r->args, "for");
	const char *text = given ? doc_str(given) : row->usual;
	int64_t lasts;

	a->kind = kind;
	/* Require a unit, because duration_parse reads "3" as three seconds. */
	if (!duration_parse(text, &lasts) || lasts <= 0 || !text[strspn(text, "0123456789")])
		return err_set(e, ERR_INPUT, "give the duration like 30m, 8h or 7d");
	if (lasts > silence_longest_ms(kind))
		return err_set(e, ERR_INPUT, "the %s can last %s at most", row->name, row->longest);
	a->until_ms = a->now_ms + lasts;
	return 0;
}

static struct silence *add_silence(struct asked *a, const char *check)
{
	struct silence *s = ARR_ADD(a->list, a->count, a->cap);

	*s = (struct silence){.kind = a->kind,
		.who = xstrdup(a->r->user),
		.reason = xstrdup(a->reason),
		.from_ms = a->now_ms,
		.until_ms = a->until_ms};
	if (check)
		strs_add(&s->checks, check);
	return s;
}

static int check_target(
	const struct asked *a, const struct finding *f, const char *seen, struct err *e)
{
	CLEANUP_FREE char *now = silence_target(f);
	bool changed = seen && !str_eq(seen, now);

	if (changed)
		return err_set(e, ERR_CONFLICT, "%s on %s has changed: look at it again", f->check,
			f->host);
	if (a->kind == SILENCE_WAIVER && finding_suggestions(f))
		return 0;
	if (f->state == FINDING_OK || f->condition == CONDITION_NOT_CHECKED)
		return err_set(e, ERR_CONFLICT, "%s on %s reports no problem", f->check, f->host);
	return 0;
}

typedef int finding_fn(struct asked *a, const struct finding *f, struct err *e);

static int each_finding(struct asked *a, finding_fn *fn, struct err *e)
{
	const struct doc *targets = doc_get(a->r->args, "findings");

	if (!doc_len(targets))
		return err_set(e, ERR_INPUT, "name at least one finding");
	for (size_t i = 0; i < doc_len(targets); i++) {
		const char *target = doc_str(doc_at(targets, i));
		CLEANUP(strs_finish) struct strs words = {0};
		CLEANUP(finding_finish) struct finding f = {0};

		strs_split(&words, target ? target : "", ' ');
		if (words.n < 2)
			return err_set(e, ERR_INPUT, "name a finding by its host and check");
		if (reader_finding(a->core->reader, words.v[0], words.v[1], &f, e) ||
			check_target(a, &f, words.n > 2 ? target : NULL, e) || fn(a, &f, e))
			return -1;
	}
	return 0;
}

/* ---- in the store ---- */

static int audit(struct asked *a, const char *what, const struct silence *s, struct err *e)
{
	struct doc *detail = silence_to_doc(s);
	CLEANUP(buf_finish) struct buf scope = {0};

	doc_set_str(detail, "reason", a->reason);
	silence_scope(&scope, s);
	return req_audit(a->r, what, buf_str(&scope), detail, e);
}

static int store_all(struct asked *a, struct err *e)
{
	CLEANUP(strs_finish) struct strs ids = {0};

	if (store_begin(a->core->store, e))
		return -1;
	for (size_t i = 0; i < a->count; i++)
		if (store_silence(a->core->store, &a->list[i], e) ||
			audit(a, "silenced", &a->list[i], e)) {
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

static int add_ack(struct asked *a, const struct finding *f, struct err *e)
{
	if (f->state == FINDING_WAIVED)
		return err_set(e, ERR_CONFLICT, "%s on %s is waived already", f->check, f->host);
	strs_add(&add_silence(a, f->check)->hosts, f->host);
	return 0;
}

static int acknowledge(struct asked *a, struct err *e)
{
	return read_end(a, SILENCE_ACK, e) || each_finding(a, add_ack, e) ? -1 : store_all(a, e);
}

static int check_names(const struct asked *a, const struct silence *s, struct err *e)
{
	return silence_check_names(s, a->core->estate->fleet, a->core->estate->catalogue, e);
}

static int start_maintenance(struct asked *a, struct err *e)
{
	const struct doc *args = a->r->args, *hosts = doc_get(args, "hosts");
	struct silence *s;

	if (read_end(a, SILENCE_MAINTENANCE, e))
		return -1;
	s = add_silence(a, doc_get_str(args, "check", NULL));
	for (size_t i = 0; i < doc_len(hosts); i++)
		strs_add(&s->hosts, doc_str(doc_at(hosts, i)) ? doc_str(doc_at(hosts, i)) : "");
	if (doc_get_str(args, "tag", NULL))
		strs_add(&s->tags, doc_get_str(args, "tag", NULL));
	if (!s->hosts.n && !s->tags.n)
		return err_set(e, ERR_INPUT, "name the hosts, or a tag");
	return check_names(a, s, e) ? -1 : store_all(a, e);
}

/* ---- in waivers.yml ---- */

static int commit_text(struct asked *a, const char *title, const struct buf *text, struct err *e)
{
	CLEANUP(commit_result_finish) struct commit_result result = {0};

	if (commit_file(&result, a->r, WAIVERS_FILE, buf_str(text), title, a->reason, e))
		return -1;
	if (result.offer) {
		doc_free(a->answer);
		a->answer = TAKE(result.offer);
	} else {
		doc_set_str(a->answer, "commit", result.made.commit);
	}
	return 0;
}

/* Add the waivers of the request, or remove one. */
static int commit_waivers(struct asked *a, const struct silence *remove, struct err *e)
{
	const struct waivers_edit edit = {.add = a->list,
		.add_count = a->count,
		.remove = remove ? remove->key : NULL,
		.now_ms = a->now_ms};
	struct server_core *core = a->core;
	CLEANUP(buf_finish) struct buf old = {0}, text = {0}, title = {0};

	buf_adds(&title, remove ? "end the waiver for " : "waive ");
	silence_scope(&title, remove ? remove : a->list);
	if (a->count > 1)
		buf_addf(&title, ", and %zu more", a->count - 1);
	if (repo_read(core->repo, core->accepted, WAIVERS_FILE, WAIVERS_BYTES_MAX, &old, e) &&
		e->code != ERR_MISSING)
		return -1;
	if (waivers_edit(&text, buf_str(&old), &edit, e))
		return -1;
	return commit_text(a, title.data, &text, e);
}

/* Hosts with the same causes share an entry. */
static struct silence *waiver_for(
	struct asked *a, const char *check, enum finding_state state, const struct strs *items)
{
	struct silence *s;

	for (size_t i = 0; i < a->count; i++) {
		bool same;

		s = &a->list[i];
		same = s->state == state && s->items.n == items->n && strs_has(&s->checks, check);
		for (size_t k = 0; same && k < items->n; k++)
			same = str_eq(s->items.v[k], items->v[k]);
		if (same)
			return s;
	}
	s = add_silence(a, check);
	s->state = state;
	strs_copy(&s->items, items);
	return s;
}

/* The causes that can be waived. Suggestions count if one is named, or if there is no problem.
 * Heap. */
static char *waivable(const struct finding *f, const char *item)
{
	struct buf causes = {0};

	buf_adds(&causes, f->causes ? f->causes : "");
	for (size_t i = 0; (item || f->state == FINDING_OK) && i < f->item_count; i++)
		if (f->items[i].state == FINDING_SUGGESTION)
			cause_add(&causes, FINDING_SUGGESTION, CAUSE_ITEM, f->items[i].name);
	return buf_take(&causes);
}

/* Write one entry for each state, so that no item can get worse unnoticed. */
static int add_waivers(struct asked *a, const struct finding *f, struct err *e)
{
	const char *tag = doc_get_str(a->r->args, "tag", NULL);
	const char *item = doc_get_str(a->r->args, "item", NULL);
	CLEANUP_FREE char *causes = waivable(f, item);
	bool found = false;

	for (enum finding_state state = 0; state < FINDING_STATE_COUNT; state++) {
		CLEANUP(strs_finish) struct strs items = {0};
		struct silence *s;
		struct cause c;

		for (const char *at = causes; cause_next(&at, &c);)
			if (c.state == state && (!item || str_eq(item, c.name)))
				strs_add(&items, c.name);
		if (!items.n)
			continue;
		s = waiver_for(a, f->check, state, &items);
		strs_add_once(tag ? &s->tags : &s->hosts, tag ? tag : f->host);
		found = true;
	}
	if (!found)
		return err_set(
			e, ERR_MISSING, "%s on %s has no such failing item", f->check, f->host);
	return 0;
}

/* The end is a date, so the commit stays the same while the operator signs it. */
static int waive(struct asked *a, struct err *e)
{
	if (read_end(a, SILENCE_WAIVER, e))
		return -1;
	a->until_ms -= a->until_ms % DAY_MS;
	if (a->until_ms + DAY_MS <= a->now_ms + silence_longest_ms(SILENCE_WAIVER))
		a->until_ms += DAY_MS;
	if (each_finding(a, add_waivers, e) || check_names(a, a->list, e))
		return -1;
	return commit_waivers(a, NULL, e);
}

/* ---- ending ---- */

static int end_silence(struct asked *a, struct err *e)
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
	if (s.kind == SILENCE_WAIVER)
		rc = commit_waivers(a, &s, e);
	else if (!(rc = store_end_silence(a->core->store, s.id, "taken back", e)))
		rc = audit(a, "unsilenced", &s, e);
	silence_finish(&s);
	return rc;
}

/* ---- requests ---- */

static int handle(struct req *r, asked_fn *fn, struct err *e)
{
	CLEANUP(asked_finish)
	struct asked a = {.core = r->core,
		.r = r,
		.now_ms = clock_wall(r->core->clock),
		.answer = doc_new_map()};

	if (read_reason(&a, e) || fn(&a, e))
		return -1;
	if (a.count) {
		doc_set_int(a.answer, "count", (int64_t)a.count);
		doc_set(a.answer, "until", time_to_doc(a.until_ms));
	}
	req_answer(r, TAKE(a.answer));
	return 0;
}

/* {findings, reason, for?} -> {count, until, ids} */
int handle_ack(struct req *r, struct err *e)
{
	return handle(r, acknowledge, e);
}

/* {findings, reason, for?, item?, tag?} -> {count, until, commit}. The waiver covers the present
 * causes, or only `item`; with `tag`, on all hosts that have it. */
int handle_waive(struct req *r, struct err *e)
{
	return handle(r, waive, e);
}

/* {hosts?, tag?, check?, reason, for?} -> {count, until, ids} */
int handle_maintenance(struct req *r, struct err *e)
{
	return handle(r, start_maintenance, e);
}

/* {id, reason} -> {commit?} */
int handle_unsilence(struct req *r, struct err *e)
{
	return handle(r, end_silence, e);
}
