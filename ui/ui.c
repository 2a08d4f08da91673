#include "config.h"

#include "ui/ui.h"

#include <signal.h>
#include <stdlib.h>

#include "ui/app/connection.h"
#include "ui/app/dispatch.h"
#include "ui/app/keyboard.h"
#include "ui/app/menu.h"
#include "ui/app/trail.h"
#include "ui/app/watch_store.h"
#include "ui/command/prompt.h"
#include "ui/input.h"
#include "ui/keymap/key.h"
#include "ui/page/page.h"
#include "ui/screen.h"
#include "ui/script.h"
#include "ui/settings.h"
#include "ui/site/site.h"

static void on_signal(void *arg, int signo)
{
	struct app *a = arg;

	switch (signo) {
	case SIGWINCH:
		app_resize(a);
		break;
	case SIGTSTP:
		app_act(a, DO_SUSPEND);
		break;
	case SIGCONT: /* after SIGSTOP the terminal may be in any state */
		a->term->ops->resume(a->term);
		app_act(a, DO_REDRAW);
		break;
	case SIGINT:
		input_key(a, KEY_MOD_CTRL | 'c');
		break;
	default:
		a->quit = true;
		break;
	}
}

/* Open the page that --open names, once the server is connected and all findings are loaded. */
static int open_first_page(
	struct app *a, enum address_type type, const struct subject *about, struct err *e)
{
	if (!a->spec->open)
		return 0;
	while (!a->quit && (a->server.joining || a->snap->hosts_pending) && loop_step(a->loop, -1))
		;
	return a->quit ? 0 : site_open(a, type, about, e);
}

static void start_interactive(struct app *a)
{
	static const int signals[] = {SIGWINCH, SIGTSTP, SIGCONT, SIGINT, SIGTERM, SIGHUP, SIGQUIT};

	for (size_t i = 0; i < sizeof signals / sizeof *signals; i++)
		loop_signal(a->loop, signals[i], on_signal, a);
	signal(SIGPIPE, SIG_IGN); /* writing to a dead server returns an error instead */
	screen_draw(a);		  /* show the stored state before waiting for a server */
}

static void run_interactive(struct app *a)
{
	while (!a->quit) {
		if (a->dirty)
			screen_draw(a);
		if (!a->quit && !loop_step(a->loop, -1))
			break;
	}
}

static void on_key(void *arg, int32_t key)
{
	input_key(arg, key);
}

static void on_paste(void *arg, const char *text, size_t n)
{
	input_paste(arg, text, n);
}

static void on_click(void *arg, int x, int y)
{
	input_click(arg, x, y);
}

static void on_background(void *arg, bool light)
{
	struct app *a = arg;

	a->term->background = light ? BACKGROUND_LIGHT : BACKGROUND_DARK;
	if (a->settings)
		settings_follow_terminal(a->settings);
}

static void on_quiet(void *arg)
{
	app_dirty(arg);
}

static void on_closed(void *arg)
{
	((struct app *)arg)->quit = true;
}

struct app *ui_new(const struct ui_spec *spec, struct terminal *term, struct loop *loop)
{
	struct app *a = app_new(spec, term, loop);
	const struct keyboard_handlers handlers = {
		.input = {.key = on_key,
			.paste = on_paste,
			.click = on_click,
			.background = on_background,
			.arg = a},
		.quiet = on_quiet,
		.closed = on_closed,
	};

	a->keyboard = keyboard_new(term, loop, &handlers);
	a->divert = site_divert;
	a->prompt = prompt_new();
	a->trail = trail_new();
	connection_init(a);
	watch_init(a);
	return a;
}

void ui_free(struct app *a)
{
	a->quit = true;
	connection_finish(a);
	watch_finish(a);
	trail_free(a->trail);
	prompt_free(a->prompt);
	menu_close(a);
	keyboard_free(a->keyboard);
	app_free(a);
}

int ui_main(const struct ui_spec *spec, struct err *e)
{
	CLEANUP(subject_finish) struct subject about = {0};
	enum address_type type = ADDRESS_HOME;
	struct terminal *term = NULL;
	struct loop *loop;
	struct app *a;
	int rc;

	if (spec->open && address_parse(&type, &about, spec->open, e))
		return -1;
	if (spec->script)
		term = term_memory_new(spec->width, spec->height);
	else if (term_ncurses_new(&term, e) < 0)
		return -1;
	loop = loop_new(clock_system());
	a = ui_new(spec, term, loop);
	a->settings = settings_new(a);
	app_open(a, &page_home, NULL);
	if (!spec->script)
		start_interactive(a);
	connection_join(a);
	rc = open_first_page(a, type, &about, e);
	if (!rc && spec->script)
		rc = script_run(a, spec->script, e);
	else if (!rc)
		run_interactive(a);
	settings_free(a->settings);
	ui_free(a);
	loop_free(loop);
	term->ops->free(term);
	return rc;
}
