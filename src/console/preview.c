#include "config.h"

#include "console/preview.h"

#include "base/buf.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "codec/pages.h"
#include "console/out.h"

void adopt_text(struct buf *out, const struct doc *d)
{
	const struct doc *paths = doc_get(d, "paths"), *problems = doc_get(d, "problems");
	size_t files = 0;

	for (size_t i = 0; i < doc_len(paths); i++) {
		const struct doc *p = doc_at(paths, i);

		buf_addf(out, "--- %s %s%s\n", doc_get_str(p, "status", "?"),
			doc_get_str(p, "path", "?"),
			doc_get_bool(p, "continued", false) ? " (continued)" : "");
		if (doc_get(p, "also")) {
			buf_adds(out, "=== ");
			paging_also(out, p);
			buf_addc(out, '\n');
		}
		if (!doc_get_bool(p, "continued", false))
			files += 1 + doc_len(doc_get(p, "also"));
		out_add_diff(out, doc_get(p, "diff"));
	}
	for (size_t i = 0; i < doc_len(problems); i++) {
		const struct doc *p = doc_at(problems, i);

		buf_addf(out, "! %s %s: %s\n", doc_get_str(p, "host", ""),
			doc_get_str(p, "check", ""), doc_get_str(p, "problem", ""));
	}
	buf_addf(out, "%zu reference files would change\n", files);
}

/* The store was lost: say what the repo remembers as accepted. */
static void add_last(struct buf *out, const struct doc *last)
{
	char age[16];

	buf_addf(out,
		"! the store is new. Is this the commit that you accepted last?\n"
		"!   %s (%s, %s ago)\n",
		doc_get_str(last, "subject", "?"), doc_get_str(last, "author", "?"),
		out_age(age, sizeof age, doc_get_int(last, "at_ms", 0)));
}

void incoming_text(struct buf *out, const struct doc *in)
{
	const struct doc *paths = doc_get(in, "paths"), *edits = doc_get(in, "edits");

	if (doc_get_bool(in, "unconfirmed", false))
		add_last(out, doc_get(in, "last"));
	if (doc_get_bool(in, "fork", false))
		buf_adds(out, "! the remote and this repo both have new commits: accepting merges "
			      "them\n");
	if (doc_get_bool(in, "rewritten", false))
		buf_adds(out, "! the branch was rewritten: its tip does not descend from what is "
			      "accepted\n");
	buf_addf(out, "%s is at %.12s, accepted is %.12s: %zu paths differ\n",
		doc_get_str(in, "branch", "?"), doc_get_str(in, "tip", "?"),
		doc_get_str(in, "accepted", "?"), doc_len(paths));
	for (size_t i = 0; i < doc_len(paths); i++) {
		const struct doc *p = doc_at(paths, i);

		buf_addf(out, "\n--- %s %s%s\n", doc_get_str(p, "status", "?"),
			doc_get_str(p, "path", "?"),
			doc_get_bool(p, "continued", false) ? " (continued)" : "");
		if (doc_get(p, "warning"))
			buf_addf(out, "! %s\n", doc_get_str(p, "warning", ""));
		if (doc_get(p, "new_mode"))
			buf_addf(out, "# mode %06o becomes %06o\n",
				(unsigned)doc_get_int(p, "old_mode", 0),
				(unsigned)doc_get_int(p, "new_mode", 0));
		out_add_diff(out, doc_get(p, "diff"));
	}
	for (size_t i = 0; i < doc_len(edits); i++)
		buf_addf(out, "%sedited, not in force: %s\n", i ? "" : "\n",
			doc_str(doc_at(edits, i)));
}

bool incoming_waits(const struct doc *in)
{
	/* A new commit must be accepted even if it changes no file. */
	return doc_get_bool(in, "unconfirmed", false) ||
	       !str_eq(doc_get_str(in, "tip", ""), doc_get_str(in, "accepted", ""));
}
