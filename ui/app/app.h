/*
 * The state and services that all cockpit pages share. This directory decides which page is open,
 * which handler a key reaches, what a viewer may not do, and when the store is read again. No
 * specific page is named here. Read on in page_class.h (what a page is), handler.h (what a key
 * does), connection.h (requests to the server) and selection.h (which hosts an action is for).
 */
#ifndef OPSDECK_UI_APP_APP_H
#define OPSDECK_UI_APP_APP_H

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
	int64_t serial;	      /* unique ID; routes a server's answer to this page */
	struct subject about; /* the host, finding or other item that the page shows */
	struct text *text;    /* the text that had the focus in the last draw, or NULL */
	struct filter search; /* the pattern being searched for in the page's text */
};

/* The state of the server connection. Only connection.c writes it. */
struct server_status {
	bool connected;
	bool joining;	  /* true while waiting for the server's answer to hello */
	enum role role;	  /* the role that the server granted; viewer while disconnected */
	bool is_operator; /* true if the last granted role was operator, even if disconnected */
	char *user;	  /* our user name according to the server; NULL before hello */
};

struct app {
	const struct ui_spec *spec;
	struct loop *loop;
	struct clock clock; /* the clock for computing ages; frozen in test scripts */
	int64_t frozen_ms;  /* the fixed current time in test scripts */
	char host[64];	    /* name of this machine */
	struct terminal *term;
	struct canvas now, shown; /* the screen being drawn, and the screen now displayed */
	struct theme theme;
	struct keymap keymap;
	struct strmap destinations; /* site name -> ssh destination, from config.yml */

	/* The data that pages show. */
	struct reader *reader; /* the open store, or NULL if no store can be read */
	struct snapshot *snap; /* the data read from the store; never NULL */
	int64_t paused_ms;     /* when the screen was paused; 0 if it is not paused */
	int64_t refreshed_ms;  /* time of the last app_refresh */
	struct server_status server;
	struct visit visit;
	struct checklist checklist;

	/* Open pages; the first is home. */
	struct open_page pages[PAGES_MAX];
	size_t page_count;
	int64_t last_serial;
	size_t exit_depth; /* quit when fewer pages than this remain open; 0: never */

	char *message; /* message shown below the page until the next key */
	bool message_bad;
	int64_t message_ms;

	bool dirty, quit;
	bool cursor_only;     /* true if only a list's cursor has moved since the last draw */
	bool page_has_detail; /* true if the last draw showed details of the selected row */
	struct loop_timer *dirty_timer;

	/* In the view of all sites, pass an action to a bastion's own cockpit. True if handled. */
	bool (*divert)(const struct call *c);

	/* Opaque states of other modules. `menu` and `settings` may be NULL. */
	struct connection *connection;
	struct keyboard *keyboard;
	struct menu *menu;
	struct prompt *prompt;
	struct settings *settings;
	struct trail *trail;
	struct watch *watch;
};

/* Create the app; free it with app_free. The arguments are borrowed, and must outlive the app. */
struct app *app_new(const struct ui_spec *spec, struct terminal *term, struct loop *loop);
void app_free(struct app *a);

/* Open a page on top of the others, and return its state, which the app owns. `subject` is copied,
 * and may be NULL. A dialog ignores keys that were typed ahead. */
void *app_open(struct app *a, const struct page_class *class, const struct subject *subject);
/* Close the page on top; home stays. */
void app_back(struct app *a);
/* Close the page that owns `state`, even if other pages have since been opened on top. */
void app_close(struct app *a, const void *state);
void app_home(struct app *a);

/* Return the top page, which is valid, with its members, until the pages or the snapshot change. */
struct open_page *app_top(struct app *a);
/* The list with the cursor, borrowed from the page on top; or NULL. */
struct list *app_list(struct app *a);
/* The subject of the selected row, or of the page; never NULL. */
const struct subject *app_subject(struct app *a);
/* The state of an open page, or NULL if it was closed. */
void *app_state_of(struct app *a, int64_t serial);
struct rows_input app_rows_input(struct app *a, const struct subject *about);

/* Show a message until the next key press. Messages other than errors also time out. */
void app_info(struct app *a, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void app_error(struct app *a, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void app_clear_message(struct app *a);
/* Request a redraw before the event loop next sleeps. */
void app_dirty(struct app *a);
/* Schedule a redraw in `ms` milliseconds (INT64_MAX: never), replacing any earlier schedule. */
void app_dirty_in(struct app *a, int64_t ms);
/* Refresh all open pages after the snapshot or the screen size has changed. */
void app_refresh(struct app *a);
int64_t app_now(const struct app *a);
void app_resize(struct app *a);
/* Write the screen to a text file; fails as file_write does. */
int app_save_screen(struct app *a, const char *path, struct err *e) WARN_UNUSED;

#endif
