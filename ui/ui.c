#include "config.h"

#include "ui/ui.h"

#include <signal.h>
#include <stdlib.h>

#include "ui/app/app.h"
#include "ui/keymap/key.h"
#include "ui/script.h"
#include "ui/settings.h"

static void on_signal(void *arg, int signo)
{
	struct app *a = arg;

	switch (signo) {
	case SIGWINCH:
		app_resize(a);
		break;
	case SIGTSTP:
		app_suspend(a);
		break;
	case SIGCONT: /* after SIGSTOP the terminal may be in any state */
		a->term->ops->resume(a->term);
		app_act(a, DO_REDRAW);
		break;
	case SIGINT:
		app_key(a, KEY_MOD_CTRL | 'c');
		break;
	default:
		a->quit = true;
		break;
	}
}

static void run_interactive(struct app *a)
{
	static const int signals[] = {SIGWINCH, SIGTSTP, SIGCONT, SIGINT, SIGTERM, SIGHUP, SIGQUIT};

	for (size_t i = 0; i < sizeof signals / sizeof *signals; i++)
		loop_signal(a->loop, signals[i], on_signal, a);
	signal(SIGPIPE, SIG_IGN); /* writing to a dead server returns an error instead */
	app_listen(a);
	a->joining = a->spec->socket;
	app_draw(a); /* show the stored state before waiting for a server */
	a->joining = false;
	app_dirty(a);
	app_join_server(a);
	while (!a->quit) {
		if (a->dirty)
			app_draw(a);
		if (!a->quit && !loop_step(a->loop, -1))
			break;
	}
}

int ui_main(const struct ui_spec *spec, struct err *e)
{
	struct terminal *term = NULL;
	struct loop *loop;
	struct app *a;
	struct settings *settings;
	int rc = 0;

	if (spec->script)
		term = term_memory_new(spec->width, spec->height);
	else if (term_ncurses_new(&term, e) < 0)
		return -1;
	loop = loop_new(clock_system());
	a = app_new(spec, term, loop);
	app_open_store(a);
	settings = settings_new(a);
	app_open(a, &page_home, NULL);
	if (spec->script) {
		app_join_server(a);
		rc = script_run(a, spec->script, e);
	} else {
		run_interactive(a);
	}
	settings_free(settings);
	app_disconnect(a);
	app_free(a);
	loop_free(loop);
	term->ops->free(term);
	return rc;
}
