/*
 * The state that all pages share (struct app), and what they can ask for: open another page, show a
 * message, send a request to the server.
 */
#ifndef OPSDECK_UI_APP_APP_H
#define OPSDECK_UI_APP_APP_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/err.h"
#include "base/loop.h"
#include "model/request.h"
#include "model/snapshot.h"
#include "ui/term/canvas.h"
#include "ui/widget/field.h"
#include "ui/keymap/keyin.h"
#include "ui/keymap/keymap.h"
#include "ui/app/page_class.h"
#include "ui/rows/rows.h"
#include "ui/term/term.h"
#include "ui/term/theme.h"
#include "ui/app/ticks.h"
#include "ui/app/spec.h"
#include "ui/rows/visit.h"

struct client;
struct doc;
struct reader;
struct request_wait;

#define PAGES_MAX 24

struct open_page {
	const struct page_class *class;
	void *state;
	int64_t serial;	      /* never reused: identifies the page when an answer comes */
	struct subject about; /* what it was opened with */
	struct text *text;    /* had the focus in the last draw; or NULL */
	struct filter search; /* in that text */
};

#define TRAIL_MAX 64

/* A view where the user has been, with enough to open it again. */
struct stop {
	const struct page_class *class;
	struct subject about;
	int64_t serial, parent;
	char *filter, *selected; /* of its list; or NULL */
	struct order order;
};

enum prompt { PROMPT_NONE, PROMPT_COMMAND, PROMPT_FILTER };

struct app {
	const struct ui_spec *spec;
	struct loop *loop;
	struct clock clock; /* for ages; frozen in scripts */
	struct terminal *term;
	struct canvas now, shown; /* being drawn, and what the terminal shows */
	struct theme theme;
	struct keymap keymap;
	struct keyin keyin;

	/* Store and server. */
	struct reader *reader; /* NULL: there is no store that can be read */
	struct err no_reader;  /* why not */
	struct snapshot *snap; /* never NULL */
	struct client *client; /* NULL: not connected */
	struct request_wait *waits;
	enum role role;	  /* as the server said; viewer until then */
	bool is_operator; /* as the server said last; outlasts the connection */
	int64_t held_ms;  /* since when the screen is held still; 0: it is not */
	bool joining;	  /* connecting: the server has not answered hello yet */
	char *user;	  /* heap; "" before hello */
	char host[64];	  /* name of this machine */
	int watch;	  /* inotify on the store's folder, or -1 */
	struct loop_io *watch_io;
	pid_t start_pid; /* child that starts a server, as long as start_io is set */
	int start_fd;
	struct loop_io *start_io;
	struct loop_timer *retry_timer, *reload_timer; /* reconnects */
	int64_t retry_ms;
	int64_t refreshed_ms; /* of the last app_refresh */
	struct visit visit;
	struct ticks ticks;

	/* Open pages; the first is home. */
	struct open_page pages[PAGES_MAX];
	size_t page_count;
	int64_t last_serial;
	struct stop trail[TRAIL_MAX];
	size_t trail_count, trail_at;

	/* The prompt and the message below the page. */
	enum prompt prompt;
	struct field input;
	struct strs history; /* of commands */
	size_t history_at;
	char *old_filter; /* restored when the prompt is cancelled */
	char *message;	  /* shown until the next key */
	bool message_bad;
	int64_t message_ms;

	struct doc *approval; /* arguments that the approval dialog leaves for page_progress */

	bool dirty, quit;
	int64_t frozen_ms; /* time of the frozen clock */
	struct loop_timer *age_timer, *key_timer;
	struct loop_timer *discard_timer; /* while it runs, input is discarded */
	struct loop_io *key_io;
};

/* app.c */
struct app *app_new(const struct ui_spec *spec, struct terminal *term, struct loop *loop);
/* Call app_disconnect first. */
void app_free(struct app *a);
/* Open a page on top of the others; subject may be NULL. */
void app_open(struct app *a, const struct page_class *class, const struct subject *subject);
/* Close the page on top; home stays. */
void app_back(struct app *a);
/* Close the page with this state. When an answer comes, other pages may be on top of it. */
void app_close(struct app *a, const void *state);
void app_home(struct app *a);
struct open_page *app_top(struct app *a);
/* The list with the cursor, or NULL. */
struct list *app_list(struct app *a);
/* What the cursor is on, or the page is about; never NULL. */
const struct subject *app_subject(struct app *a);
void stop_finish(struct stop *s);
/* The state of an open page, or NULL if it was closed. */
void *app_state_of(struct app *a, int64_t serial);
/* Show a message until the next key. One that is not an error also fades after a while. */
void app_info(struct app *a, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void app_error(struct app *a, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void app_dirty(struct app *a);
/* Let all open pages take over a new snapshot or size. */
void app_refresh(struct app *a);
int64_t app_now(const struct app *a);
struct rows_input app_rows_input(struct app *a, const struct subject *about);
/* Discard typed input until none has come for a moment, so that keys typed ahead cannot answer a
 * dialog that the operator has not seen yet. */
void app_discard_input(struct app *a);
/* Adopt the terminal's size. */
void app_resize(struct app *a);
/* Write the screen to a text file. */
int app_save_screen(struct app *a, const char *path, struct err *e) WARN_UNUSED;

/* data.c */
/* Read the store and watch it for changes. */
void app_open_store(struct app *a);
/* Connect to the server, or start one if the spec says how. Returns at once. */
void app_join_server(struct app *a);
/* Stop the clock and ignore news, or catch up. Any request ends the hold. */
void app_hold(struct app *a, bool on);
/* Close the connection and the store. */
void app_disconnect(struct app *a);
typedef void app_answer_fn(
	struct app *a, void *state, const struct doc *result, const struct err *error);
typedef void app_progress_fn(struct app *a, void *state, const struct doc *progress);
/* Send a request for the page on top; takes args. `answer` runs once, unless the page is closed
 * first; without a server it runs before this returns, with an error. `progress` may be NULL. */
void app_request(struct app *a, enum request request, struct doc *args, app_progress_fn *progress,
	app_answer_fn *answer);
/* The same for the open page with this state, which need not be on top. */
void app_request_for(struct app *a, void *state, enum request request, struct doc *args,
	app_progress_fn *progress, app_answer_fn *answer);

/* app_draw.c */
void app_draw(struct app *a);

/* app_input.c */
void app_listen(struct app *a);
void app_key(struct app *a, int32_t key);
/* Select the row at this cell, or open it if it is selected. */
void app_click(struct app *a, int x, int y);
/* Type a text, for scripts. */
void app_text(struct app *a, const char *text);
void app_paste(struct app *a, const char *text, size_t n);

/* app_act.c */
void app_act(struct app *a, enum action_id action);
void app_suspend(struct app *a);
void app_open_host(struct app *a, const char *host);
/* The contexts of the page on top and of its selected row. */
unsigned app_contexts(struct app *a);
/* Why the operator may not do this now; NULL if they may. */
const char *app_forbidden(struct app *a, enum action_id action);
/* True if the action would do anything to what is selected. */
bool app_offers(struct app *a, enum action_id action);

/* app_marks.c; all about the list on top, if there is one */
/* Handle the actions that set and remove marks; false for others. */
bool app_mark(struct app *a, enum action_id action);
/* Let an open range follow the cursor. */
void app_extend_range(struct app *a);
bool app_has_marks(struct app *a);
void app_unmark(struct app *a);
/* The finding that a subject is about; a host stands for its worst one. NULL if there is none. */
const struct finding *app_finding(struct app *a, const struct subject *s);
struct targets {
	struct strs hosts; /* sorted; the caller finishes it */
	const char *check; /* borrowed from the snapshot */
	bool mixed;	   /* the rows are not all about that check */
};
/* Find the hosts of the marked rows that are shown; without marks, those of `s`. If there are none,
 * show an error and return false. */
bool app_targets(struct app *a, const struct subject *s, struct targets *out);

/* app_view.c */
/* The filter or search that `/` edits here, or NULL. */
struct filter *app_filter(struct app *a);
/* Change and apply it. A bad pattern shows an error and returns false. */
bool app_set_filter(struct app *a, const char *text);
/* Handle the actions that sort, go to a match, or remove a filter; false for others. */
bool app_arrange(struct app *a, enum action_id action);

/* app_trail.c */
/* Remember the view on top. Call it before each action. */
void app_note_view(struct app *a);
/* Go to the view that was visited before this one, or after it. */
void app_travel(struct app *a, bool later);

/* app_export.c */
void app_copy(struct app *a);
/* Write a new file in the current folder. `format` is one of app_formats, or "" for the first. */
void app_save(struct app *a, const char *format);
extern const char *const app_formats[]; /* NULL-terminated */

/* app_shell.c */
void app_shell(struct app *a, const struct subject *s);
void app_run_own(struct app *a, const struct own_command *c);

/* page_propose.c */
/* A proposal opens as a review until it is approved, and as a progress report afterwards. */
void app_open_proposal(struct app *a, const struct subject *s);
/* The document that is selected or shown, if it can be edited; otherwise NULL. */
const struct subject *app_document(struct app *a);
/* Edit that document, or the reference of the selected finding, and propose the result. */
void app_edit(struct app *a);

/* app_silence.c */
/* Open the dialog that starts or ends a silence; false for other actions. */
bool app_silence(struct app *a, enum action_id action, const struct subject *s);

/* app_lend.c */
/* Why this cockpit may not start programs for its user; NULL if it may. */
const char *app_may_not_run(struct app *a);
/* Run a program from $PATH on the terminal, and return its exit status. If that is at least
 * `pause_from`, wait for Enter before redrawing. Returns -1 and shows an error that begins with
 * `what` if it may not or cannot be run. */
int app_run(struct app *a, const char *what, const struct strs *argv, int pause_from);
/* Run `opsdeck enrol HOST...` on the terminal, and wait for it. */
void app_enrol(struct app *a, const struct strs *hosts);
/* Let git sign a commit (client/sign.h). It gets the terminal, since it may ask for a passphrase.
 */
int app_sign(struct app *a, enum request *request, struct doc *args, const struct doc *answer,
	struct err *e) WARN_UNUSED;

/* command.c */
/* Run what was typed after ":". */
void command_run(struct app *a, const char *line);
/* Complete the word at the end of the field. */
void command_complete(struct app *a, struct field *f);
/* List the possible completions; nothing while the field is empty. */
void command_offers(struct app *a, const struct field *f, struct buf *out);
/* Commands other than the lists in rows_sources, for the help; NULL after the last. */
struct command_row {
	const char *name, *aliases, *help;
};
const struct command_row *command_row_at(size_t i);

#endif
