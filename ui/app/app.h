/*
 * What all pages share, and what they can ask for. This directory decides which page is open, which
 * handler a key reaches, what a viewer may not do, and when the store is read again. It names no
 * page.
 *
 * Read on in page_class.h (what a page is), handler.h (what a key does),
 * connection.h (requests to the server) and selection.h (which hosts an action is for).
 */
#ifndef OPSDECK_UI_APP_APP_H
#define OPSDECK_UI_APP_APP_H

#include <stdbool.h>
#include <stdint.h>

#include "model/permissions.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/err.h"
#include "base/event/loop.h"
#include "model/snapshot.h"
#include "ui/app/checklist.h"
#include "ui/app/page_class.h"
#include "ui/app/spec.h"
#include "ui/keymap/keymap.h"
#include "ui/rows/rows.h"
#include "ui/rows/visit.h"
#include "ui/term/term.h"
#include "ui/widget/field.h"

#define PAGES_MAX 24

struct open_page {
	const struct page_class *class;
	void *state;
	int64_t serial;	      /* never reused: identifies the page when an answer comes */
	struct subject about; /* what it was opened with */
	struct text *text;    /* had the focus in the last draw; or NULL */
	struct filter search; /* in that text */
};

/* Only connection.c writes this. */
struct server_status {
	bool connected;
	bool joining;	  /* connecting: the server has not answered hello yet */
	enum role role;	  /* as the server said; viewer until then */
	bool is_operator; /* as the server said last; outlasts the connection */
	char *user;	  /* NULL before hello */
};

struct app {
	const struct ui_spec *spec;
	struct loop *loop;
	struct clock clock; /* for ages; frozen in scripts */
	int64_t frozen_ms;  /* time of the frozen clock */
	char host[64];	    /* name of this machine */
	struct terminal *term;
	struct canvas now, shown; /* being drawn, and what the terminal shows */
	struct theme theme;
	struct keymap keymap;
	struct strmap destinations; /* for ssh, by the name of a site; from config.yml */

	/* What pages show. */
	struct reader *reader; /* NULL: there is no store that can be read */
	struct snapshot *snap; /* never NULL */
	int64_t paused_ms;     /* since when the screen is paused; 0: it is not */
	int64_t refreshed_ms;  /* of the last app_refresh */
	struct server_status server;
	struct visit visit;
	struct checklist checklist;

	/* Open pages; the first is home. */
	struct open_page pages[PAGES_MAX];
	size_t page_count;
	int64_t last_serial;
	size_t exit_depth; /* going back from so many pages quits; 0: only `close` at home does */

	char *message; /* below the page, until the next key */
	bool message_bad;
	int64_t message_ms;

	bool dirty, quit;
	bool cursor_only;     /* since the last draw, only the cursor of a list has moved */
	bool page_has_detail; /* in that draw, a part of the page was about the cursor's row */
	struct loop_timer *dirty_timer;

	/* For a mirror: true if the action was one for a site, and is dealt with (ui/site/). */
	bool (*divert)(const struct call *c);

	/* Each of these is private to the module of its name. ui_new creates them. */
	struct connection *connection;
	struct keyboard *keyboard;
	struct menu *menu; /* or NULL */
	struct prompt *prompt;
	struct settings *settings; /* or NULL */
	struct trail *trail;
	struct watch *watch;
};

/* The arguments are borrowed, and must outlive the app. Free it with app_free. */
struct app *app_new(const struct ui_spec *spec, struct terminal *term, struct loop *loop);
void app_free(struct app *a);

/* Open a page on top of the others, and return its state, which the app owns. The subject is
 * copied; it may be NULL. A dialog ignores keys that were typed ahead. */
void *app_open(struct app *a, const struct page_class *class, const struct subject *subject);
/* Close the page on top; home stays. */
void app_back(struct app *a);
/* Close the page with this state. When an answer comes, other pages may be on top of it. */
void app_close(struct app *a, const void *state);
void app_home(struct app *a);

/* The results of these are borrowed until a page opens or closes, or the snapshot changes. */
struct open_page *app_top(struct app *a);
/* The list with the cursor, borrowed from the page on top; or NULL. */
struct list *app_list(struct app *a);
/* What the cursor is on, or the page is about; never NULL. */
const struct subject *app_subject(struct app *a);
/* The state of an open page, or NULL if it was closed. */
void *app_state_of(struct app *a, int64_t serial);
struct rows_input app_rows_input(struct app *a, const struct subject *about);

/* Show a message until the next key. One that is not an error also fades after a while. */
void app_info(struct app *a, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void app_error(struct app *a, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void app_clear_message(struct app *a);
/* Draw the screen again before the next wait. */
void app_dirty(struct app *a);
/* The same after some milliseconds; INT64_MAX: never. It replaces the previous call. */
void app_dirty_in(struct app *a, int64_t ms);
/* Let all open pages take over a new snapshot or size. */
void app_refresh(struct app *a);
int64_t app_now(const struct app *a);
/* Adopt the terminal's size. */
void app_resize(struct app *a);
/* Write the screen to a text file; fails as file_write does. */
int app_save_screen(struct app *a, const char *path, struct err *e) WARN_UNUSED;

#endif
