/*
 * The text of a review as every client shows it; an approval covers exactly this text. Each line
 * has a kind, so that the content of a file cannot pass for a header.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_REVIEW_H
#define OPSDECK_MODEL_PROPOSAL_REVIEW_H

#include <stdbool.h>
#include <stddef.h>

#include "base/safe.h"

enum view_kind {
	VIEW_TITLE,
	VIEW_KEY,  /* name, TAB, value */
	VIEW_HEAD, /* "web1:/etc/sudoers.d/luna  0440 root:root  12 lines, all shown" */
	VIEW_SAME, /* a line of the file, as the next two */
	VIEW_REMOVED,
	VIEW_ADDED,
	VIEW_NOTE,
	VIEW_TEXT, /* by the proposer */
	VIEW_WARN,
	VIEW_END, /* "(end of change)" */
	VIEW_KIND_COUNT
};

/* The name of the VIEW_KEY lines that say what else a change may affect. */
#define VIEW_RADIUS "radius"

struct view_line {
	enum view_kind kind;
	int old_no, new_no;
	char *text; /* already safe to show (safe_text) */
};

struct view {
	struct view_line *lines;
	size_t line_count, line_cap;
};

void view_finish(struct view *v);
void view_add(struct view *v, enum view_kind kind, const char *text);
void view_addn(
	struct view *v, enum view_kind kind, int old_no, int new_no, const char *text, size_t n);
/* The arguments may contain anything: the text is made safe to show. */
void view_addf(struct view *v, enum view_kind kind, enum safe_mode mode, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
const char *view_kind_name(enum view_kind k);
bool view_kind_parse(const char *s, enum view_kind *out);

#endif
