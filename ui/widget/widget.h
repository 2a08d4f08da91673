/*
 * The parts that pages are drawn from, which know nothing of the app or the store. This header has
 * the common code: formatting of ages, frames, and splitting the screen.
 *
 * Read on in text.h (text that scrolls), difftext.h and doctext.h (how diffs and documents look),
 * field.h (typing) and filter.h (what a pattern matches).
 */
#ifndef OPSDECK_UI_WIDGET_WIDGET_H
#define OPSDECK_UI_WIDGET_WIDGET_H

#include <stdint.h>

#include "model/finding/finding.h"
#include "ui/term/canvas.h"

#define AGO_MAX 16
#define CLOCK_MAX 24
#define AGE_NOW_MS 1000 /* ages below this are shown as "now" */

struct filter;
struct text;

struct draw {
	struct canvas *c;
	int64_t now_ms;
	int64_t change_ms; /* milliseconds until an age on the screen changes; INT64_MAX: never */
	const struct filter *search; /* pattern to highlight in the focused text; may be NULL */
	struct text *text;	     /* output: the text that was drawn with the focus */
};

/* The age of a wall-clock time, as in "12s"; "" for 0. */
void draw_age_text(struct draw *d, char *out, size_t size, int64_t since_ms);
/* The age of a wall-clock time, as in "12s ago", or "now". */
void draw_ago_text(struct draw *d, char out[AGO_MAX], int64_t since_ms);
void ago_format(char out[AGO_MAX], int64_t age_ms);
/* The time left until at_ms, as in "in 48s", or "now". */
void draw_until_text(struct draw *d, char *out, size_t size, int64_t at_ms);
/* Format a recent time as "23:10" in local time, and an older time as the day only. */
void draw_time_text(char *out, size_t size, int64_t at_ms, int64_t now_ms);
/* "Tue 03:10" in local time within six days of now, else "2026-11-24 03:10". */
void draw_clock_text(char out[CLOCK_MAX], int64_t at_ms, int64_t now_ms);
/* "Tue Nov 24 03:10" in local time, for events. After 300 days, the year replaces the time. */
void draw_date_text(char out[CLOCK_MAX], int64_t at_ms, int64_t now_ms);
/* Copy a text, converting each 2026-11-24T03:10:00Z as draw_clock_text does. Caller frees. */
char *localize_times(const char *text, int64_t now_ms);
enum role_id state_role(enum finding_state s);

struct frame {
	const char *title;
	const char *right; /* text on the right of the upper edge; may be NULL */
	bool focus;	   /* true to draw the frame with heavy lines */
	bool bad;	   /* true to draw the frame in the colour for problems */
};

/* Draw a frame along the edge of the rectangle and return what is inside (may be empty). */
struct rect frame_draw(struct canvas *c, struct rect at, const struct frame *f);
/* Split off and return the lowest h rows, or the rightmost w columns, of *at. */
struct rect rect_cut_bottom(struct rect *at, int h);
struct rect rect_cut_right(struct rect *at, int w);
bool rect_has(struct rect r, int x, int y);

#endif
