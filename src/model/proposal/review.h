/*
 * The text of a review as every client shows it; an approval covers exactly this text. Each line
 * has a type, so that the content of a file cannot pass for a header.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_REVIEW_H
#define OPSDECK_MODEL_PROPOSAL_REVIEW_H

#include <stddef.h>

#include "base/safe.h"
#include "base/strs.h"
#include "model/finding/finding.h"

enum review_type {
	REVIEW_TITLE,
	REVIEW_KEY,    /* a labelled line: name, TAB, value */
	REVIEW_DETAIL, /* a labelled line that is not essential for the decision */
	REVIEW_HEAD,   /* a step's heading: "1. web1: file write /etc/motd" */
	REVIEW_SAME,   /* an unchanged line of a file */
	REVIEW_REMOVED,
	REVIEW_ADDED,
	REVIEW_NOTE,
	REVIEW_TEXT, /* free text by the proposer */
	REVIEW_WARN,
	REVIEW_END,  /* the closing line "(end of change)" */
	REVIEW_FOLD, /* stands for hidden lines: "12 unchanged lines" */
	REVIEW_TYPE_COUNT
};

/* The label of the lines in a review that say what can go wrong. */
#define REVIEW_RISKS "Risks"
/* Codes by which a client knows lines. The last two are facts of step types. */
#define REVIEW_CODE_SEE_WARNINGS "see-warnings"
#define REVIEW_CODE_REST_GOES_ON "rest-goes-on"
#define REVIEW_CODE_OFFER "offer" /* the server has proposed this update by itself */
#define REVIEW_CODE_TO_DO "to-do" /* the operator must do this after the change */
#define REVIEW_CODE_SECURITY "security"
#define REVIEW_CODE_LEFT_OUT "left-out"
#define REVIEW_CODE_RESTARTS "restarts"
#define REVIEW_CODE_COPY_SIZE "copy-size"
/* The review of an update says this, since the approval also covers that part. */
#define REVIEW_REST_GOES_ON                                                                        \
	"if a package fails in the window, the others go on without it, or wait for a new "        \
	"approval if that changes what they do"

struct review_line {
	enum review_type type;
	int old_no, new_no;
	char *text;		  /* the line's text, already escaped for the terminal */
	enum finding_state state; /* the severity with which the line is shown */
	char *code;		  /* what the line says, for programs; or NULL */
	struct strmap fields;	  /* the values in its text, by name */
	bool live;     /* true if the line changes over time, so the review's hash omits it */
	bool foldable; /* true for an unchanged line that may be hidden; see job.h */
};

struct review {
	struct review_line *lines;
	size_t line_count, line_cap;
};

void review_finish(struct review *v);
void review_add(struct review *v, enum review_type type, const char *text);
void review_addn(struct review *v, enum review_type type, int old_no, int new_no, const char *text,
	size_t n);
void review_copy_line(struct review *v, const struct review_line *l);
/* Return the last line of a non-empty review. The pointer is valid until a line is added. */
struct review_line *review_last(struct review *v);
/* Add a formatted line to the review. The text is escaped, so any arguments are safe. */
void review_addf(struct review *v, enum review_type type, enum safe_mode mode, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
/* Give the last line a code, and copies of the fields. Both may be NULL. */
void review_set_code(struct review *v, const char *code, const struct strmap *fields);
bool review_is_content(const struct review_line *l);
/* True if the review line is of a type that belongs under the heading of a step or file. */
bool review_is_of_step(const struct review_line *l);
const char *review_type_name(enum review_type k);
bool review_type_parse(const char *s, enum review_type *out);

#endif
