/* A single row, and its subject. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "ui/list.h"

void subject_copy(struct subject *to, const struct subject *from)
{
	*to = (struct subject){.host = xstrdup(from->host),
		.check = xstrdup(from->check),
		.item = xstrdup(from->item),
		.alike = from->alike,
		.hosts = xstrdup(from->hosts),
		.proposal = xstrdup(from->proposal),
		.kind = xstrdup(from->kind),
		.name = xstrdup(from->name)};
}

void subject_finish(struct subject *s)
{
	free((char *)s->host);
	free((char *)s->check);
	free((char *)s->item);
	free((char *)s->hosts);
	free((char *)s->proposal);
	free((char *)s->kind);
	free((char *)s->name);
	*s = (struct subject){0};
}

bool row_is_bare(const struct row *r)
{
	return !r->key && r->ref.describe;
}

bool row_takes_cursor(const struct row *r)
{
	return r->key || row_is_bare(r);
}

void row_finish(struct row *r)
{
	if (row_is_bare(r))
		return;
	free(r->key);
	free(r->name);
	free(r->text);
	free(r->right);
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
