#include "config.h"

#include "ui/screen.h"

#include <stdio.h>

#include "base/buf.h"
#include "base/strs.h"
#include "base/file.h"
#include "ui/app/dispatch.h"
#include "ui/app/lend_terminal.h"
#include "ui/app/menu.h"
#include "ui/command/prompt.h"
#include "ui/keymap/key.h"

#define SMALLEST_W 40
#define SMALLEST_H 10
#define AGE_LEAST_MS 30000 /* minimum interval of redraws that only update ages */

static int draw_counts(struct app *a, int y, int least)
{
	static const enum finding_state order[] = {FINDING_OK, FINDING_EXCEPTED, FINDING_DRIFT,
		FINDING_WARN, FINDING_CRIT, FINDING_UNREACHABLE, FINDING_UNKNOWN};
	const size_t *counts = a->snap->states, n = a->snap->host_count;
	struct canvas *c = &a->now;
	char text[32];
	int w, x, gap = c->w < 100 ? 1 : 2;

	snprintf(text, sizeof text, "%zu host%s", n, n == 1 ? "" : "s");
	w = canvas_cells(c, text) + 3 - gap;
	for (size_t i = 0; i < sizeof order / sizeof *order; i++) {
		char count[24];

		if (counts[order[i]])
			w += 2 + gap + snprintf(count, sizeof count, "%zu", counts[order[i]]);
	}
	x = c->w - w;
	if (x < least)
		return c->w;
	w = x;
	x = canvas_text(c, x, y, c->w, AS_DIM, text) + 2 - gap;
	for (size_t i = 0; i < sizeof order / sizeof *order; i++) {
		enum finding_state st = order[i];

		if (!counts[st])
			continue;
		x = canvas_text(c, x + gap, y, c->w, state_role(st), finding_state_sign(st, false));
		snprintf(text, sizeof text, " %zu", counts[st]);
		x = canvas_text(c, x, y, c->w, AS_STRONG, text);
	}
	return w;
}

/* Draw as many sites as fit, each with the age of its last sweep. Unresponsive sites come first. */
static void draw_sites(struct app *a, struct draw *d, int x, int limit)
{
	const struct snapshot *s = a->snap;
	size_t left = s->site_count;
	char age[16], text[96];

	for (size_t i = 0; i < 2 * s->site_count; i++) {
		const struct snap_site *site = &s->sites[i % s->site_count];
		bool silent = snap_site_is_silent(site, d->now_ms);

		if (silent != (i < s->site_count))
			continue;
		draw_age_text(d, age, sizeof age, site->swept_ms);
		snprintf(text, sizeof text, "%s %s", site->name, site->swept_ms ? age : "never");
		if (x + canvas_cells(&a->now, text) + (left > 1 ? 5 : 0) > limit)
			break;
		x = canvas_text(&a->now, x, 0, limit,
			    silent	    ? AS_CRIT
			    : site->problem ? AS_WARN
					    : AS_TEXT,
			    text) +
		    2;
		left--;
	}
	snprintf(text, sizeof text, "+%zu", left);
	if (left)
		canvas_fit(&a->now, x, 0, limit, AS_DIM, text);
}

static void draw_repo(struct app *a, struct draw *d, int x, int limit)
{
	const struct snapshot *s = a->snap;
	struct canvas *c = &a->now;
	char text[160], place[sizeof a->host + 8];

	snprintf(place, sizeof place, " AT %s ", a->host);
	x = canvas_text(c, x, 0, limit, AS_STRONG, "opsdeck") + 2;
	if (a->spec->demo_clock)
		x = canvas_text(c, x - 1, 0, limit, AS_BADGE, " DEMO ") + 1;
	else if (a->spec->open) /* the user has come from the cockpit of all sites */
		x = canvas_text(c, x - 1, 0, limit, AS_BADGE, place) + 1;
	else if (s->no_channel)
		x = canvas_text(c, x - 1, 0, limit, AS_WARN, " NO CHANNEL ") + 1;
	if (s->mirror) {
		draw_sites(a, d, x, limit);
		return;
	}
	if (!s->repo) {
		canvas_fit(c, x, 0, limit, AS_DIM, a->reader ? "" : "no data yet");
		return;
	}
	if (c->w >= 110 && s->estate)
		x = canvas_fit(c, x, 0, limit, AS_STRONG, s->estate) + 2;
	snprintf(text, sizeof text, "%s %s@%.7s", path_base(s->repo), s->branch ? s->branch : "?",
		s->accepted ? s->accepted : "");
	x = canvas_fit(c, x, 0, limit, AS_TEXT, text) + 1;
	if (s->edits)
		snprintf(text, sizeof text, "%d uncommitted edit%s", s->edits,
			s->edits == 1 ? "" : "s");
	else if (s->incoming)
		snprintf(text, sizeof text, "%d incoming", s->incoming);
	else
		snprintf(text, sizeof text, "clean");
	canvas_fit(c, x, 0, limit, s->edits || s->incoming ? AS_WARN : AS_DIM, text);
}

/* Append `piece` to the header text, unless the result would be wider than `room` columns. */
static void add_fitting(struct app *a, struct buf *out, int room, const char *piece)
{
	if (canvas_cells(&a->now, buf_str(out)) + canvas_cells(&a->now, piece) <= room)
		buf_adds(out, piece);
}

static bool lacks_server(const struct app *a)
{
	return !a->server.connected && !a->server.joining &&
	       (a->snap->on_demand || a->spec->socket);
}

static void add_sweep(struct app *a, struct draw *d, struct buf *out)
{
	const struct snap_sweep *sw = &a->snap->sweep;
	char ago[AGO_MAX];

	draw_ago_text(d, ago, sw->ended_ms);
	if (a->snap->mirror)
		buf_addf(out, ":sites %zu", a->snap->site_count);
	else if (sw->ended_ms)
		buf_addf(out, "last sweep %s", ago);
	else if (!sw->started_ms)
		buf_adds(out, "no sweep yet");
	else if (lacks_server(a))
		buf_adds(out, "last sweep was interrupted");
	else
		buf_addf(out, "checked %d of %d hosts", sw->hosts_done, sw->hosts_total);
	if (sw->started_ms && lacks_server(a))
		buf_adds(out, " · no server");
}

/* Append details about sweeps to the header while they fit, most important first. */
static void add_sweep_details(struct app *a, struct draw *d, struct buf *out, int room)
{
	const struct snapshot *s = a->snap;
	char age[16], piece[48];

	if (s->silences[SILENCE_FINDING]) {
		snprintf(piece, sizeof piece, " · %zu silenced", s->silences[SILENCE_FINDING]);
		add_fitting(a, out, room, piece);
	}
	if (s->on_demand && a->server.connected && a->page_count == 1 && !a->spec->demo_clock)
		add_fitting(a, out, room, " · stops when you quit");
	if (s->oldest_ms && !s->hosts_pending) {
		draw_age_text(d, age, sizeof age, s->oldest_ms);
		snprintf(piece, sizeof piece, " · oldest %s",
			d->now_ms - s->oldest_ms < AGE_NOW_MS ? "0s" : age);
		add_fitting(a, out, room, piece);
	}
	if (s->sweep.ended_ms && s->sweep.next_ms && !lacks_server(a)) {
		draw_until_text(d, age, sizeof age, s->sweep.next_ms);
		snprintf(piece, sizeof piece, " · next %s", age);
		add_fitting(a, out, room, piece);
	}
}

static int draw_badge(struct app *a, int x, int limit, enum role_id role, const char *text)
{
	char badge[64];

	snprintf(badge, sizeof badge, " %s ", text);
	return canvas_fit(&a->now, x, 1, limit, role, badge) + 1;
}

static int draw_unpushed(struct app *a, int x, int limit)
{
	char since[16], text[48];

	if (!a->snap->unpushed_ms)
		return x;
	draw_time_text(since, sizeof since, a->snap->unpushed_ms, app_now(a));
	snprintf(text, sizeof text, "not pushed since %s", since);
	return draw_badge(a, x, limit, AS_WARN, text);
}

/*
 * Draw badges for problems with the sites. An outdated local copy (the mirror) comes first, since
 * all other site data is then unreliable.
 */
static int draw_site_trouble(struct app *a, const struct draw *d, int x, int limit)
{
	const struct snapshot *s = a->snap;
	const struct snap_site *silent = NULL, *troubled = NULL;
	CLEANUP(buf_finish) struct buf names = {0};
	size_t count = 0, problems = 0;
	char text[62];

	for (size_t i = 0; i < s->site_count; i++) {
		if (snap_site_is_silent(&s->sites[i], d->now_ms) && !count++)
			silent = &s->sites[i];
		if (!s->sites[i].problem || snap_site_is_silent(&s->sites[i], d->now_ms))
			continue;
		troubled = &s->sites[i];
		buf_addf(&names, "%s%s", problems++ ? ", " : "", troubled->name);
	}
	if (s->server_error)
		x = draw_badge(a, x, limit, AS_ALARM, "NOT UP TO DATE");
	if (count == 1)
		snprintf(text, sizeof text, "NO DATA FROM %.32s", silent->name);
	else if (count)
		snprintf(text, sizeof text, "NO DATA FROM %zu SITES", count);
	if (count)
		x = draw_badge(a, x, limit, AS_ALARM, text);
	if (!troubled || s->server_error)
		return x;
	if (problems == 1)
		snprintf(text, sizeof text, "%.28s: %.30s", troubled->name, troubled->problem);
	else
		snprintf(text, sizeof text, "problems at %.48s", buf_str(&names));
	return draw_badge(a, x, limit, AS_WARN, text);
}

static int draw_silence(struct app *a, struct draw *d, int x, int limit)
{
	int64_t last = snapshot_silent_since(a->snap, d->now_ms);
	char since[16], text[56];

	if (a->snap->mirror)
		x = draw_site_trouble(a, d, x, limit);
	if (!last) {
		if (d->change_ms > 2 * AGE_LEAST_MS) /* poll, to notice when sweeps stop */
			d->change_ms = 2 * AGE_LEAST_MS;
		return x;
	}
	draw_time_text(since, sizeof since, last, d->now_ms);
	snprintf(text, sizeof text, "NO DATA SINCE %s", since);
	return draw_badge(a, x, limit, AS_ALARM, text);
}

static void add_user(struct app *a, struct buf *out)
{
	if (a->snap->mirror) {
		buf_adds(out, "all sites");
		return;
	}
	buf_adds(out, a->spec->read_only ? "viewer" : role_name(a->server.role));
	if (a->server.user)
		buf_addf(out, " %s", a->server.user);
	if (!a->visit.changes.n || a->now.w >= 100) /* leave room for the recent changes */
		buf_addf(out, "%s%s", a->server.user ? "@" : " ", a->host);
}

/* Append a breadcrumb, omitting words from earlier breadcrumbs but keeping at least one word. */
static void add_new_words(struct buf *out, struct strs *before, const char *crumb)
{
	CLEANUP(strs_finish) struct strs words = {0};
	size_t start = out->len;

	strs_split(&words, crumb, ' ');
	for (size_t i = 0; i < words.n; i++)
		if (!strs_has(before, words.v[i]) || (i + 1 == words.n && out->len == start))
			buf_addf(out, "%s%s", out->len > start ? " " : "", words.v[i]);
	strs_split(before, crumb, ' ');
}

static void add_crumbs(struct app *a, size_t first, struct buf *out)
{
	CLEANUP(strs_finish) struct strs before = {0};

	if (a->page_count == 1 && a->server.joining) {
		buf_adds(out, "connecting to the server ...");
		return;
	}
	if (a->page_count == 1) {
		add_user(a, out);
		return;
	}
	for (size_t i = first; i < a->page_count; i++) {
		const struct open_page *p = &a->pages[i];
		CLEANUP(buf_finish) struct buf crumb = {0};

		buf_adds(out, i > first ? " › " : i > 1 ? "› " : "");
		if (p->class->crumb)
			p->class->crumb(p->state, &crumb);
		add_new_words(out, &before, p->class->crumb ? buf_str(&crumb) : p->class->name);
	}
}

/* Drop leading breadcrumbs until the rest fit; the last breadcrumb names the current page. */
static void shorten_crumbs(struct app *a, struct buf *crumbs, int room)
{
	for (size_t i = 2; i < a->page_count && canvas_cells(&a->now, buf_str(crumbs)) > room;
		i++) {
		buf_finish(crumbs);
		add_crumbs(a, i, crumbs);
	}
}

static void draw_header(struct app *a, struct draw *d)
{
	struct canvas *c = &a->now;
	CLEANUP(buf_finish) struct buf left = {0}, changes = {0}, right = {0};
	int x, limit;

	draw_repo(a, d, 1, draw_counts(a, 0, c->w / 2 - 8) - 1);
	if (a->page_count > 1 && c->w >= 110) {
		add_user(a, &right);
		buf_adds(&right, " · ");
	}
	add_sweep(a, d, &right);
	limit = c->w - canvas_cells(c, buf_str(&right)) - 2;
	if (limit < c->w / 2 - 1)
		limit = c->w / 2 - 1;
	if (a->page_count == 1)
		visit_text(&changes, &a->visit, d->now_ms);
	add_crumbs(a, 1, &left);
	x = 1;
	if (a->spec->read_only ||
		(a->server.role == ROLE_VIEWER && !a->server.joining && !a->snap->mirror))
		x = draw_badge(a, x, limit, AS_BADGE, "READ-ONLY");
	if (a->paused_ms)
		x = draw_badge(a, x, limit, AS_ALARM, "PAUSED");
	x = draw_silence(a, d, x, limit);
	if (a->snap->agent_seen && !a->snap->agent_separated)
		x = draw_badge(a, x, limit, AS_ALARM, "AGENT NOT SEPARATED");
	if (a->snap->frozen)
		x = draw_badge(a, x, limit, AS_ALARM, "FROZEN");
	x = draw_unpushed(a, x, limit);
	if (a->snap->channel_error)
		x = draw_badge(a, x, limit, AS_ALARM, "CHANNEL FAILED");
	shorten_crumbs(a, &left, limit - x);
	if (a->snap->silences[SILENCE_HOSTS])
		x = draw_badge(a, x, limit, AS_BADGE, "SILENCED");
	x = canvas_fit(c, x, 1, limit, a->page_count == 1 ? AS_DIM : AS_TEXT, buf_str(&left)) + 2;
	if (changes.len)
		x = canvas_fit(c, x, 1, limit, AS_STRONG, buf_str(&changes)) + 2;
	add_sweep_details(a, d, &right, c->w - 1 - x);
	canvas_right(c, x < limit ? x : limit + 1, 1, c->w - 1, AS_DIM, buf_str(&right));
}

/*
 * Draw a key and its label at column x, or right-aligned at `limit` if x < 0. Return the columns
 * used; 0 if there is no key or the hint does not fit.
 */
static int draw_key(struct canvas *c, const char *key, const char *hint, int x, int y, int limit)
{
	int w = canvas_cells(c, key) + 1 + canvas_cells(c, hint);

	if (x < 0)
		x = limit - w;
	if (!key[0] || x < 0 || x + w > limit)
		return 0;
	x = canvas_text(c, x, y, limit, AS_KEY, key);
	canvas_text(c, x + 1, y, limit, AS_HINT, hint);
	return w + 2;
}

static int draw_hint(struct app *a, enum action_id action, int x, int y, int limit)
{
	const char *hint = app_hint(a, action);
	char key[KEY_NAME_MAX];

	if (!hint)
		return 0;
	keymap_key(&a->keymap, action, key, sizeof key);
	if (a->term->ascii && keymap_first(&a->keymap, action) == KEYCODE_ENTER)
		key_name(key, KEYCODE_ENTER);
	return draw_key(&a->now, key, hint, x, y, limit);
}

/* Draw hints for the user's own commands, right-aligned at `limit`; return the new limit. */
static int draw_own_hints(struct app *a, int y, int limit)
{
	const struct keymap *m = &a->keymap;
	int least = limit - a->now.w / 4;

	for (size_t i = 0; i < m->command_count && limit > least; i++) {
		char key[KEY_NAME_MAX];

		key_name(key, m->commands[i].key);
		if (keymap_command(m, m->commands[i].key) == &m->commands[i])
			limit -= draw_key(&a->now, key, m->commands[i].name, -1, y, limit);
	}
	return limit;
}

/* Draw the footer's key hints. Help, back and quit are always on the right. */
static void draw_hints(struct app *a, int y)
{
	static const enum action_id right[] = {DO_LEAVE, DO_CLOSE, DO_BACK, DO_HELP};
	unsigned contexts = app_contexts(a);
	int x = 1, limit = a->now.w - 1;

	for (size_t i = 0; i < sizeof right / sizeof *right; i++) {
		if ((action_table[right[i]].contexts & contexts) && app_offers(a, right[i]))
			limit -= draw_hint(a, right[i], -1, y, limit);
	}
	if ((contexts & IN_ANY) && !app_may_not_run(a))
		limit = draw_own_hints(a, y, limit);
	for (enum action_id i = 0; i < DO_COUNT; i++) {
		bool done = i == DO_LEAVE || i == DO_CLOSE || i == DO_BACK || i == DO_HELP;

		if (!done && (action_table[i].hint || i == DO_COMMAND) &&
			(action_table[i].contexts & contexts) && !app_forbidden(a, i) &&
			app_offers(a, i))
			x += draw_hint(a, i, x, y, limit);
	}
}

static void draw_footer(struct app *a)
{
	struct canvas *c = &a->now;
	struct open_page *top = app_top(a);
	CLEANUP(buf_finish) struct buf status = {0};
	int y = c->h - 2;

	if (prompt_is_open(a->prompt)) {
		prompt_draw(a, y);
		return;
	}
	if (menu_is_open(a)) {
		menu_draw(a, (struct rect){0, 2, c->w, c->h - 3});
		return;
	}
	if (a->message) {
		canvas_fit(c, 1, y, c->w - 1, a->message_bad ? AS_CRIT : AS_STRONG, a->message);
	} else if (a->snap->server_error) {
		canvas_fit(c, 1, y, c->w - 1, AS_CRIT, a->snap->server_error);
	} else if (a->snap->frozen && a->page_count == 1) {
		canvas_fit(c, 1, y, c->w - 1, AS_CRIT, a->snap->frozen);
	} else if (a->snap->channel_error && a->page_count == 1) {
		canvas_fit(c, 1, y, c->w - 1, AS_CRIT, a->snap->channel_error);
	} else if (a->snap->exposed && a->page_count == 1) {
		canvas_fit(c, 1, y, c->w - 1, AS_WARN, a->snap->exposed);
	} else {
		const struct row *r = app_list(a) ? list_row(app_list(a)) : NULL;

		if (top->class->status)
			top->class->status(a, top->state, &status);
		if (!status.len && r && r->status)
			buf_adds(&status, r->status);
		canvas_fit(c, 1, y, c->w - 1, AS_TEXT, buf_str(&status));
	}
	draw_hints(a, y + 1);
}

static void draw_too_small(struct canvas *c)
{
	char size[48];

	canvas_fit(c, 0, 0, c->w, AS_STRONG, "opsdeck");
	snprintf(size, sizeof size, "needs %d×%d,", SMALLEST_W, SMALLEST_H);
	canvas_fit(c, 0, 1, c->w, AS_TEXT, size);
	snprintf(size, sizeof size, "not %d×%d", c->w, c->h);
	canvas_fit(c, 0, 2, c->w, AS_TEXT, size);
}

static void draw_run(void *arg, int x, int y, const struct cell *cells, int n)
{
	struct terminal *t = arg;

	t->ops->run(t, x, y, cells, n);
}

static void fade_message(struct app *a, struct draw *d)
{
	if (!a->message || a->message_bad || a->spec->script)
		return;
	if (d->now_ms - a->message_ms < AGE_LEAST_MS) {
		d->change_ms = AGE_LEAST_MS;
		return;
	}
	app_clear_message(a);
}

/* Schedule the next redraw: when ages change, or as soon as a site's data becomes overdue. */
static void plan_redraw(struct app *a, const struct draw *d)
{
	int64_t ages_ms = d->change_ms > AGE_LEAST_MS ? d->change_ms : AGE_LEAST_MS;
	int64_t silence_ms = snapshot_next_silence(a->snap, d->now_ms) - d->now_ms;

	app_dirty_in(a, silence_ms < ages_ms && !a->paused_ms ? silence_ms : ages_ms);
}

static void draw_all(struct app *a)
{
	struct draw d = {.c = &a->now, .now_ms = app_now(a), .change_ms = INT64_MAX};
	struct open_page *top = app_top(a);

	/* Refresh regularly: findings become stale even if the store does not change. */
	if (d.now_ms - a->refreshed_ms >= AGE_LEAST_MS ||
		snapshot_next_silence(a->snap, a->refreshed_ms) <= d.now_ms)
		app_refresh(a);
	if (top->class->takes_all_keys) { /* a password must not be typed into either */
		prompt_close(a->prompt);
		menu_close(a);
	}
	fade_message(a, &d);
	d.search = &top->search;
	a->term->mouse = a->keymap.mouse;
	a->dirty = a->cursor_only = a->page_has_detail = false;
	canvas_clear(&a->now);
	if (a->now.w < SMALLEST_W || a->now.h < SMALLEST_H) {
		draw_too_small(&a->now);
	} else {
		top->class->draw(a, top->state, &d, (struct rect){0, 2, a->now.w, a->now.h - 4});
		top->text = top->class->contexts & IN_TEXT ? d.text : NULL;
		draw_header(a, &d);
		draw_footer(a);
	}
	if (!a->spec->now_ms)
		plan_redraw(a, &d);
}

/* Fast path for cursor keys: redraw only highlight and footer. False if more has changed. */
static bool draw_cursor(struct app *a)
{
	if (!a->cursor_only || a->page_has_detail || a->now.w < SMALLEST_W ||
		a->now.h < SMALLEST_H || !list_move_highlight(app_list(a), &a->now))
		return false;
	a->dirty = a->cursor_only = false;
	canvas_clear_rows(&a->now, a->now.h - 2);
	draw_footer(a);
	return true;
}

void screen_draw(struct app *a)
{
	if (!draw_cursor(a))
		draw_all(a);
	canvas_diff(&a->shown, &a->now, draw_run, a->term);
	a->term->ops->flush(a->term, a->now.cursor_x, a->now.cursor_y);
	canvas_copy(&a->shown, &a->now);
}
