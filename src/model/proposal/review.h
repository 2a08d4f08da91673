/*
 * The text of a review as every client shows it; an approval covers exactly this text. Each line
 * has a kind, so that the content of a file cannot pass for a header.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_REVIEW_H
#define OPSDECK_MODEL_PROPOSAL_REVIEW_H

#include <stdbool.h>
#include <stddef.h>

#include "base/safe.h"

enum review_kind {
	REVIEW_TITLE,
	REVIEW_KEY,  /* name, TAB, value */
	REVIEW_HEAD, /* "web1:/etc/sudoers.d/luna  0440 root:root  12 lines, all shown" */
	REVIEW_SAME, /* a line of the file, as the next two */
	REVIEW_REMOVED,
	REVIEW_ADDED,
	REVIEW_NOTE,
	REVIEW_TEXT, /* by the proposer */
	REVIEW_WARN,
	REVIEW_END, /* "(end of change)" */
	REVIEW_KIND_COUNT
};

/* The name of the REVIEW_KEY lines that say what else a change may affect. */
#define REVIEW_RISKS "risks"

struct review_line {
	enum review_kind kind;
	int old_no, new_no;
	char *text; /* already safe to show (safe_text) */
};

struct review {
	struct review_line *lines;
	size_t line_count, line_cap;
};

void review_finish(struct review *v);
void review_add(struct review *v, enum review_kind kind, const char *text);
void review_addn(struct review *v, enum review_kind kind, int old_no, int new_no, const char *text,
	size_t n);
/* The arguments may contain anything: the text is made safe to show. */
void review_addf(struct review *v, enum review_kind kind, enum safe_mode mode, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
const char *review_kind_name(enum review_kind k);
bool review_kind_parse(const char *s, enum review_kind *out);

#endif
