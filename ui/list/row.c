/* The key that identifies a list row, and the row's strings, which are built on demand. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "ui/list/list.h"

bool row_is_bare(const struct row *r)
{
	return !r->key && r->ref.describe;
}

bool row_takes_cursor(const struct row *r)
{
	return r->key || row_is_bare(r);
}

static char *key_of(const struct row_ref *ref)
{
	if (ref->host)
		return xstrdup(ref->host->name);
	return xasprintf("%s/%s/%s", ref->finding->host, ref->finding->check,
		ref->item ? ref->item->name : "");
}

bool row_has_key(const struct row *r, const char *key)
{
	CLEANUP_FREE char *own = NULL;

	if (!row_is_bare(r))
		return str_eq(r->key, key);
	if (!str_starts(key, r->ref.host ? r->ref.host->name : r->ref.finding->host))
		return false;
	own = key_of(&r->ref);
	return str_eq(own, key);
}

struct row *list_at(struct list *l, size_t i)
{
	struct row *r = &l->rows[i];

	if (row_is_bare(r)) {
		r->key = key_of(&r->ref);
		r->ref.describe(r, &l->input);
	}
	return r;
}

char *list_key(const struct list *l, size_t i)
{
	return row_is_bare(&l->rows[i]) ? key_of(&l->rows[i].ref) : xstrdup(l->rows[i].key);
}

size_t list_find(const struct list *l, const char *key)
{
	size_t i = 0;

	while (i < l->row_count && !row_has_key(&l->rows[i], key))
		i++;
	return i;
}

void row_finish(struct row *r)
{
	if (row_is_bare(r))
		return;
	free(r->key);
	free(r->name);
	free(r->text);
	free(r->right);
	free(r->remark);
	free(r->label);
	free(r->status);
	free(r->hosts);
	subject_finish(&r->subject);
}

const struct row *row_peek(const struct row *r, const struct rows_input *in, struct row *scratch)
{
	struct rows_input quick = *in;

	if (!row_is_bare(r))
		return r;
	quick.reader = NULL;
	*scratch = *r;
	r->ref.describe(scratch, &quick);
	scratch->ref.describe = NULL;
	return scratch;
}

static uint64_t mix(uint64_t hash, uint64_t value)
{
	hash = (hash ^ value) * 0x9e3779b97f4a7c15;
	return hash ^ hash >> 32;
}

uint64_t row_stamp(const struct row *r, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	const struct snap_host *h = r->ref.host;
	const struct finding *f = r->ref.finding;
	uint64_t stamp =
		mix(mix(1, (uint64_t)s->fleet_seq), h ? r->state : finding_is_stale(f, in->now_ms));

	for (size_t i = 0; !h && i < f->item_count && i < 64;
		i++) /* include the items' states in the cache key, since exceptions change them */
		stamp = mix(stamp, f->items[i].state);
	for (size_t i = 0; i < (h ? h->finding_count : 1); i++) {
		if (h)
			f = &s->findings[h->first_finding + i];
		stamp = mix(mix(stamp, (uint64_t)f->at_ms), (uintptr_t)f->summary);
		stamp = mix(stamp,
			f->state << 16 | f->condition << 8 | f->silenced << 1 | f->host_silenced);
	}
	return stamp | 1;
}
