#include "config.h"

#include "ui/widget/widget.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/buf.h"
#include "base/clock.h"

void draw_age_text(struct draw *d, char *out, size_t size, int64_t since_ms)
{
	char age[AGE_MAX];
	int64_t next;

	out[0] = '\0';
	if (since_ms <= 0)
		return;
	age_format(age, d->now_ms - since_ms);
	strncat(out, age, size - 1);
	next = age_next_change(d->now_ms - since_ms);
	if (next < d->change_ms)
		d->change_ms = next;
}

void ago_format(char out[AGO_MAX], int64_t age_ms)
{
	char age[AGE_MAX];

	age_format(age, age_ms);
	snprintf(out, AGO_MAX, "%s%s", age, age_ms < AGE_NOW_MS ? "" : " ago");
}

void draw_ago_text(struct draw *d, char out[AGO_MAX], int64_t since_ms)
{
	draw_age_text(d, out, AGO_MAX, since_ms);
	if (since_ms > 0)
		ago_format(out, d->now_ms - since_ms);
}

void draw_until_text(struct draw *d, char *out, size_t size, int64_t at_ms)
{
	int64_t left = at_ms - d->now_ms;
	char age[AGE_MAX];

	if (left <= 0) {
		snprintf(out, size, "now");
		return;
	}
	age_format(age, left);
	snprintf(out, size, "%s%s", left < AGE_NOW_MS ? "" : "in ", age);
	if (left % 1000 + 1 < d->change_ms)
		d->change_ms = left < 60000 ? left % 1000 + 1 : left % 60000 + 1;
}

void draw_time_text(char *out, size_t size, int64_t at_ms, int64_t now_ms)
{
	bool today = now_ms - at_ms < 20 * 3600 * 1000;
	time_t at = (time_t)(at_ms / 1000);
	struct tm tm;

	if (!localtime_r(&at, &tm) || !strftime(out, size, today ? "%H:%M" : "%Y-%m-%d", &tm))
		out[0] = '\0';
}

void draw_clock_text(char out[CLOCK_MAX], int64_t at_ms, int64_t now_ms)
{
	bool near = llabs(now_ms - at_ms) < INT64_C(6) * 86400 * 1000;
	time_t at = (time_t)(at_ms / 1000);
	struct tm tm;

	if (!localtime_r(&at, &tm) ||
		!strftime(out, CLOCK_MAX, near ? "%a %H:%M" : "%Y-%m-%d %H:%M", &tm))
		out[0] = '\0';
}

void draw_date_text(char out[CLOCK_MAX], int64_t at_ms, int64_t now_ms)
{
	bool near = llabs(now_ms - at_ms) < INT64_C(300) * 86400 * 1000;
	time_t at = (time_t)(at_ms / 1000);
	struct tm tm;

	if (!localtime_r(&at, &tm) ||
		!strftime(out, CLOCK_MAX, near ? "%a %b %d %H:%M" : "%a %b %d  %Y", &tm))
		out[0] = '\0';
}

char *localize_times(const char *text, int64_t now_ms)
{
	const size_t n = strlen("2026-11-24T03:10:00Z");
	char stamp[TIME_RFC3339], local[CLOCK_MAX];
	struct buf out = {0};
	int64_t ms;

	for (const char *z; text && (z = strchr(text, 'Z')); text = z + 1) {
		size_t len = (size_t)(z + 1 - text);

		snprintf(stamp, sizeof stamp, "%.*s", (int)n, len < n ? "" : z + 1 - n);
		if (!time_parse(stamp, &ms)) {
			buf_add(&out, text, len);
			continue;
		}
		draw_clock_text(local, ms, now_ms);
		buf_addf(&out, "%.*s%s", (int)(len - n), text, local);
	}
	buf_adds(&out, text ? text : "");
	return buf_take(&out);
}

enum role_id state_role(enum finding_state s)
{
	static const enum role_id roles[FINDING_STATE_COUNT] = {
		[FINDING_OK] = AS_OK,
		[FINDING_DRIFT] = AS_DRIFT,
		[FINDING_WARN] = AS_WARN,
		[FINDING_CRIT] = AS_CRIT,
		[FINDING_UNKNOWN] = AS_UNKNOWN,
		[FINDING_UNREACHABLE] = AS_UNREACHABLE,
		[FINDING_EXCEPTED] = AS_DIM,
		[FINDING_SUGGESTION] = AS_TEXT,
	};

	return roles[s];
}

struct lines {
	const char *h, *v, *nw, *ne, *sw, *se;
};

static const struct lines light = {"─", "│", "╭", "╮", "╰", "╯"};
static const struct lines heavy = {"━", "┃", "┏", "┓", "┗", "┛"};

static void draw_title(struct canvas *c, struct rect at, const struct frame *f, enum role_id edge)
{
	enum role_id role = !f->focus ? AS_TITLE : f->bad ? AS_FRAME_BAD : AS_TITLE_FOCUS;
	int limit = at.x + at.w - 2, right = limit, x;

	if (at.w < 8)
		return;
	if (f->right && f->right[0]) {
		int cells = canvas_cells(c, f->right);

		if (cells + 4 < at.w) {
			right = limit - cells - 2;
			canvas_text(c, right, at.y, limit, edge, " ");
			canvas_text(c, right + 1, at.y, limit, f->bad ? AS_STRONG : role, f->right);
			canvas_text(c, limit - 1, at.y, limit, edge, " ");
		}
	}
	x = canvas_text(c, at.x + 2, at.y, right, edge, " ");
	x = canvas_fit(c, x, at.y, right - 1, role, f->title);
	canvas_text(c, x, at.y, right, edge, " ");
}

struct rect frame_draw(struct canvas *c, struct rect at, const struct frame *f)
{
	const struct lines *l = f->focus ? &heavy : &light;
	enum role_id edge = f->focus ? AS_FRAME_FOCUS : f->bad ? AS_FRAME_BAD : AS_FRAME;
	int x2 = at.x + at.w - 1, y2 = at.y + at.h - 1;

	if (at.w < 2 || at.h < 2)
		return at;
	canvas_repeat(c, at.x + 1, at.y, at.w - 2, edge, l->h);
	canvas_repeat(c, at.x + 1, y2, at.w - 2, edge, l->h);
	for (int y = at.y + 1; y < y2; y++) {
		canvas_repeat(c, at.x, y, 1, edge, l->v);
		canvas_repeat(c, x2, y, 1, edge, l->v);
	}
	canvas_repeat(c, at.x, at.y, 1, edge, l->nw);
	canvas_repeat(c, x2, at.y, 1, edge, l->ne);
	canvas_repeat(c, at.x, y2, 1, edge, l->sw);
	canvas_repeat(c, x2, y2, 1, edge, l->se);
	draw_title(c, at, f, edge);
	return (struct rect){at.x + 1, at.y + 1, at.w - 2, at.h - 2};
}

struct rect rect_cut_bottom(struct rect *at, int h)
{
	struct rect cut = *at;

	if (h > at->h)
		h = at->h;
	at->h -= h;
	cut.y = at->y + at->h;
	cut.h = h;
	return cut;
}

struct rect rect_cut_right(struct rect *at, int w)
{
	struct rect cut = *at;

	if (w > at->w)
		w = at->w;
	at->w -= w;
	cut.x = at->x + at->w;
	cut.w = w;
	return cut;
}

bool rect_has(struct rect r, int x, int y)
{
	return x >= r.x && x < r.x + r.w && y >= r.y && y < r.y + r.h;
}
