/*
 * A review as styled text.
 */
#ifndef OPSDECK_UI_WIDGET_REVIEWTEXT_H
#define OPSDECK_UI_WIDGET_REVIEWTEXT_H

#include <stdint.h>

struct text;
struct review;
struct review_line;

struct reviewtext {
	bool unfolded; /* true to show all unchanged lines */
	bool details;
	bool sides;	/* true to show old and new lines side by side */
	int rows;	/* height that the review should fit by showing less context; 0: no limit */
	int64_t now_ms; /* current time, for showing a finding's times as local times; or 0 */
};

/* Append the review, with all added and removed lines, and mark how far the user must read. Return
 * true if unchanged lines are folded. */
bool reviewtext_add(struct text *t, const struct review *v, const struct reviewtext *how);
/* Append the state symbol and value of a "name: value" line, without ending the line. */
void reviewtext_value(struct text *t, const struct review_line *l);

#endif
