#include "config.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/mem.h"
#include "ui/list/columns.h"

static void add_word(struct buf *out, const char *word)
{
	if (str_empty(word))
		return;
	buf_addc(out, ' ');
	buf_adds(out, word);
}

/* Append "HOST NAME STATE TEXT" for the filter. Omit "ok", which would match every host. */
static void add_line(struct buf *out, const char *host, const char *name, enum finding_state state,
	const char *text)
{
	buf_addc(out, '\n');
	buf_adds(out, host);
	add_word(out, name);
	add_word(out, state == FINDING_OK ? NULL : finding_state_name(state));
	add_word(out, text);
}

static void add_finding(struct buf *out, const struct finding *f)
{
	add_line(out, f->host, f->check, f->state, f->summary);
	for (size_t i = 0; i < f->item_count; i++)
		add_line(out, f->host, f->items[i].name, f->items[i].state, f->items[i].text);
}

/* Append the findings and items behind a row, so that the filter matches them too. */
static void add_hidden(struct buf *out, const struct list *l, const struct row *r)
{
	const struct snapshot *s = l->input.snap;
	const struct snap_host *h = l->shallow ? NULL : r->ref.host;

	for (size_t i = 0; h && i < h->finding_count; i++)
		add_finding(out, &s->findings[h->first_finding + i]);
	if (r->ref.item)
		add_line(out, r->ref.finding->host, r->ref.item->name, r->state, r->ref.item->text);
	else if (r->ref.finding)
		add_finding(out, r->ref.finding);
	if (!str_empty(r->hosts))
		buf_addf(out, "\n%s", r->hosts);
}

/* Append the text cells of a table row. Numbers are left out: they would match by chance. */
static void add_values(struct buf *out, const struct list *l, const struct row *r)
{
	for (size_t i = 0; i < l->table.column_count; i++) {
		const struct list_column c = {.declared = l->table.columns[i]};
		struct value v;

		if (c.declared->unit != UNIT_DAYS && list_value(&v, l, r, &c).finding && v.len)
			buf_addf(out, "\n%s %.*s", c.declared->name, (int)v.len, v.text);
	}
}

static bool has_pattern(const struct list *l, const struct row *row, struct buf *text)
{
	struct row scratch = {0};
	const struct row *r = row_peek(row, &l->input, &scratch);
	char clock[CLOCK_MAX];

	buf_reset(text);
	if (l->clock) {
		draw_date_text(clock, r->age_ms, l->input.now_ms);
		buf_addf(text, "%s ", clock);
	}
	buf_adds(text, r->name ? r->name : "");
	add_word(text, r->text);
	add_word(text, r->right);
	add_word(text, r->sign ? finding_state_name(r->state) : NULL);
	if (!l->filter.fuzzy) { /* fuzzy patterns would match almost any hidden details */
		add_hidden(text, l, r);
		add_values(text, l, r);
	}
	row_finish(&scratch);
	return filter_occurs(&l->filter, buf_str(text));
}

bool list_host_has_tag(const struct list *l, const char *host, const char *tag)
{
	const struct snap_host *h = host ? snapshot_host(l->input.snap, host) : NULL;

	return h && (strs_has(&h->tags, tag) || strs_has(&h->groups, tag));
}

static bool has_tag(const struct list *l, const struct row *r)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	bool found = list_host_has_tag(l,
		r->ref.host	 ? r->ref.host->name
		: r->ref.finding ? r->ref.finding->host
				 : r->subject.host,
		l->filter.tag);

	strs_split(&hosts, r->hosts ? r->hosts : "", '\n');
	for (size_t i = 0; i < hosts.n && !found; i++)
		found = list_host_has_tag(l, hosts.v[i], l->filter.tag);
	return found;
}

/* Match the filter against a row. The result is cached until the row's host or finding changes. */
static bool has_pattern_cached(struct list *l, const struct row *r, struct buf *text)
{
	const struct snapshot *s = l->input.snap;
	struct filter *f = &l->filter;
	size_t count = r->ref.host ? s->host_count : s->finding_count;
	size_t i = (size_t)(r->ref.host ? r->ref.host - s->hosts : r->ref.finding - s->findings);
	size_t bit = r->ref.item ? (size_t)(r->ref.item - r->ref.finding->items) + 1 : 0;
	uint64_t stamp = row_stamp(r, &l->input);
	struct filter_memo *m;

	if (bit >= 64 || (r->ref.parts && r->ref.parts->more))
		return has_pattern(l, r, text);
	if (f->memo_count < count) {
		free(f->memo);
		f->memo = xcalloc(count, sizeof *f->memo);
		f->memo_count = count;
	}
	m = &f->memo[i];
	if (m->stamp != stamp)
		*m = (struct filter_memo){.stamp = stamp};
	if (!(m->known >> bit & 1))
		m->found |= (uint64_t)has_pattern(l, r, text) << bit;
	m->known |= (uint64_t)1 << bit;
	return m->found >> bit & 1;
}

static bool passes_filter(struct list *l, const struct row *r, struct buf *text)
{
	bool found;

	if (l->filter.tag)
		found = has_tag(l, r);
	else
		found = row_is_bare(r) ? has_pattern_cached(l, r, text) : has_pattern(l, r, text);

	return found != l->filter.invert;
}

void list_filter(struct list *l)
{
	CLEANUP(buf_finish) struct buf text = {0};
	size_t kept = 0;
	bool keep = true;

	if (!l->filter.text || l->searches)
		return;
	l->matched = l->total = 0;
	for (size_t i = 0; i < l->row_count; i++) {
		struct row *r = &l->rows[i];

		if (row_takes_cursor(r)) {
			keep = passes_filter(l, r, &text);
			l->total++;
			l->matched += keep;
		}
		if (keep)
			l->rows[kept++] = *r;
		else
			row_finish(r);
	}
	l->row_count = kept;
}
