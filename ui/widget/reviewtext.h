/*
 * A review as styled text.
 */
#ifndef OPSDECK_UI_WIDGET_REVIEWTEXT_H
#define OPSDECK_UI_WIDGET_REVIEWTEXT_H

#include <stdbool.h>
#include <stdint.h>

struct text;
struct review;
struct review_line;

struct reviewtext {
	bool unfolded; /* show all unchanged lines */
	bool details;
	bool sides;	/* old and new side by side */
	int rows;	/* screen height to fit by reducing context; 0: no limit */
	int64_t now_ms; /* if set, times in the text of a finding are shown as local times */
};

/* Append the review, with every line that it adds or removes, and mark the last as the end. Return
 * true if unchanged lines are folded. */
bool reviewtext_add(struct text *t, const struct review *v, const struct reviewtext *how);
/* Append the state symbol and value of a "name: value" line, without ending the line. */
void reviewtext_value(struct text *t, const struct review_line *l);

#endif
