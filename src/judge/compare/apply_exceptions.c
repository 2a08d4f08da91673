#include "config.h"

#include "judge/compare/apply_exceptions.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"

const struct doc *except_find(const struct doc *params, const char *path)
{
	const struct doc *list = doc_get(params, "opsdeck_exceptions");

	for (size_t i = 0; i < doc_len(list); i++)
		if (!fnmatch(doc_get_str(doc_at(list, i), "path", ""), path, 0))
			return doc_at(list, i);
	return NULL;
}

bool except_ignores(const struct doc *x, const char *aspect)
{
	const struct doc *ignore = doc_get(x, "ignore");

	if (doc_has_str(ignore, aspect))
		return true;
	return x && !ignore && !doc_get(x, "lines");
}

static bool is_ignored_line(const struct strs *patterns, const char *s, size_t n)
{
	CLEANUP_FREE char *line = xstrndup(s, n);

	return strs_match(patterns, line, 0);
}

void except_filter(struct buf *out, const struct doc *x, const char *s, size_t n)
{
	CLEANUP(strs_finish) struct strs patterns = {0};

	doc_strs(&patterns, doc_get(x, "lines"));
	while (n) {
		const char *nl = memchr(s, '\n', n);
		size_t len = nl ? (size_t)(nl - s) : n, all = len + (nl ? 1 : 0);

		if (!patterns.n || !is_ignored_line(&patterns, s, len))
			buf_add(out, s, all);
		s += all;
		n -= all;
	}
}
