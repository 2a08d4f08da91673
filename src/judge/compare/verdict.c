#include "config.h"

#include "judge/compare/parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "model/finding/cause.h"

/* Size limits for a finding's summary and diff. */
#define SUMMARY_MAX 400
#define SHOWN_MAX 4
#define TEXT_MAX 400
#define DIFF_LINES_MAX 4000

struct verdict_line *verdict_add(
	struct verdict_list *l, enum finding_state state, const char *id, const char *fmt, ...)
{
	struct verdict_line *v = ARR_ADD(l->v, l->n, l->cap);
	va_list ap;

	va_start(ap, fmt);
	*v = (struct verdict_line){.state = state, .text = xvasprintf(fmt, ap), .id = xstrdup(id)};
	va_end(ap);
	return v;
}

void verdict_list_finish(struct verdict_list *l)
{
	for (size_t i = 0; i < l->n; i++) {
		free(l->v[i].text);
		free(l->v[i].id);
	}
	free(l->v);
	diff_free(l->diff);
	*l = (struct verdict_list){0};
}

void compare_no_reference(struct verdict_list *l)
{
	verdict_add(l, FINDING_UNKNOWN, "no-reference", "no reference yet: adopt the live state");
	l->condition = CONDITION_NO_REFERENCE;
}

char *compare_one_line(const char *s)
{
	char *line = xstrndup(s ? s : "", s ? strnlen(s, TEXT_MAX) : 0);

	for (char *at = line; *at; at++)
		if (*at == '\n' || *at == '\r' || *at == '\t')
			*at = ' ';
	return line;
}

/* ---- the finding ---- */

static void bound_diff(struct diff *d)
{
	char note[64];

	if (d->line_count <= DIFF_LINES_MAX)
		return;
	snprintf(note, sizeof note, "%zu more lines are not kept", d->line_count - DIFF_LINES_MAX);
	while (d->line_count > DIFF_LINES_MAX)
		free(d->lines[--d->line_count].text);
	diff_add(d, DIFF_NOTE, 0, 0, note, strlen(note));
}

static void take_diff(struct finding *out, struct verdict_list *l)
{
	CLEANUP(doc_freep) struct doc *d = NULL;

	if (!l->diff)
		return;
	out->added = l->diff->added;
	out->removed = l->diff->removed;
	bound_diff(l->diff);
	d = diff_to_doc(l->diff);
	out->diff = json_text(d);
}

/* The highest severity among the verdicts that the finding's summary must mention, or -1. */
static int explained_rank(const struct verdict_list *l)
{
	for (size_t i = 0; i < l->n; i++)
		if (!l->v[i].in_summary && l->v[i].text[0])
			return finding_state_rank(l->v[i].state);
	return -1;
}

/* Build the finding's summary from the verdicts, which must be sorted worst first. */
static void take_summary(struct finding *out, const struct verdict_list *l)
{
	CLEANUP(buf_finish) struct buf text = {.max = SUMMARY_MAX};
	int explained = explained_rank(l);
	size_t shown = 0, more = 0;
	const char *blank;

	for (size_t i = 0; i < l->n; i++) {
		if (!l->v[i].text[0] ||
			(l->v[i].in_summary && finding_state_rank(l->v[i].state) <= explained))
			continue;
		if (shown == SHOWN_MAX)
			more++;
		else
			buf_addf(&text, "%s%s", shown++ ? "; " : "", l->v[i].text);
	}
	if (more)
		buf_addf(&text, "; and %zu more", more);
	if (!shown)
		buf_adds(&text, "this is not ok, but the check gives no reason");
	free(out->summary);
	out->summary = compare_one_line(buf_str(&text));
	if (text.overflow && (blank = strrchr(out->summary, ' '))) {
		CLEANUP_FREE char *cut = out->summary;

		out->summary = xasprintf("%.*s ...", (int)(blank - cut), cut);
	}
}

static int by_id(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Hash a finding's causes without measured values, so that equal problems can be grouped. */
static void take_fingerprint(struct finding *out, const struct verdict_list *l, const char *check)
{
	const char **ids = xcalloc(l->n + 1, sizeof *ids);
	CLEANUP(buf_finish) struct buf text = {0};
	char hex[SHA256_HEX];

	for (size_t i = 0; i < l->n; i++)
		ids[i] = l->v[i].id;
	qsort(ids, l->n, sizeof *ids, by_id);
	buf_addf(&text, "%s\n", check);
	for (size_t i = 0; i < l->n; i++)
		buf_addf(&text, "%s\n", ids[i]);
	for (size_t i = 0; l->diff && i < l->diff->line_count; i++)
		if (l->diff->lines[i].type != DIFF_SAME)
			buf_addf(&text, "%s %s\n", diff_type_name(l->diff->lines[i].type),
				l->diff->lines[i].text);
	sha256_hex(hex, buf_str(&text), text.len);
	out->fingerprint = xstrdup(hex);
	free(ids);
}

/* Record the file at diff line `at` as a cause of drift, with a hash of the file's diff. */
static void add_file_cause(struct buf *causes, const struct diff *d, size_t at)
{
	CLEANUP(buf_finish) struct buf text = {0};
	char hex[SHA256_HEX];

	for (size_t i = at + 1; i < d->line_count && d->lines[i].type != DIFF_FILE; i++)
		buf_addf(&text, "%s %s\n", diff_type_name(d->lines[i].type), d->lines[i].text);
	sha256_hex(hex, buf_str(&text), text.len);
	buf_reset(&text);
	buf_addf(&text, "%s%s", *d->lines[at].text == '/' ? "" : "/", d->lines[at].text);
	cause_add(causes, FINDING_DRIFT, hex, text.data);
}

static void add_drift_causes(struct buf *causes, const struct verdict_list *l)
{
	for (size_t i = 0; i < l->diff->line_count; i++) {
		const struct diff_line *line = &l->diff->lines[i];
		CLEANUP_FREE char *name = NULL;

		if (l->of_files && line->type == DIFF_FILE)
			add_file_cause(causes, l->diff, i);
		if (l->of_files || (line->type != DIFF_ADDED && line->type != DIFF_REMOVED))
			continue;
		name = xasprintf("%c%s", line->type == DIFF_ADDED ? '+' : '-', line->text);
		cause_add(causes, FINDING_DRIFT, CAUSE_ITEM, name);
	}
}

static void take_causes(struct finding *out, const struct verdict_list *l)
{
	struct buf causes = {0};

	for (const struct verdict_line *v = l->v; v < l->v + l->n; v++) {
		if (l->diff && v->state == FINDING_DRIFT && str_eq(v->id, "diff"))
			add_drift_causes(&causes, l);
		else if (str_starts(v->id, "item:"))
			cause_add(&causes, v->state, CAUSE_ITEM, v->id + strlen("item:"));
		else if (v->state != FINDING_OK)
			cause_add(&causes, v->state, CAUSE_RULE, v->id);
	}
	causes_limit(&causes);
	out->causes = buf_take(&causes);
}

/* Sort the worst first. The sort must be stable, which qsort() is not. */
static void sort_by_rank(struct verdict_list *l)
{
	for (size_t i = 1; i < l->n; i++)
		for (size_t k = i; k && finding_state_rank(l->v[k - 1].state) <
						finding_state_rank(l->v[k].state);
			k--) {
			struct verdict_line swap = l->v[k];

			l->v[k] = l->v[k - 1];
			l->v[k - 1] = swap;
		}
}

static void conclude_ok(struct finding *out)
{
	CLEANUP_FREE char *text = out->summary ? out->summary : xstrdup("ok");
	size_t n = finding_suggestions(out);

	out->summary =
		n ? xasprintf("%s; %zu suggestion%s", text, n, n == 1 ? "" : "s") : xstrdup(text);
}

void verdict_conclude(struct finding *out, struct verdict_list *l, const char *check)
{
	out->state = FINDING_OK;
	out->condition = l->condition;
	if (!l->n) {
		conclude_ok(out);
		return;
	}
	sort_by_rank(l);
	out->state = l->v[0].state;
	take_summary(out, l);
	take_fingerprint(out, l, check);
	take_causes(out, l);
	take_diff(out, l);
}
