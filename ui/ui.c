#include "config.h"

#include "ui/ui.h"

#include <signal.h>
#include <stdlib.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "codec/yaml.h"
#include "estate/intent.h"
#include "ui/app.h"
#include "ui/key.h"
#include "ui/script.h"

#define SETTINGS_MAX ((size_t)256 << 10)

/* The path of a file in the user's configuration folder (XDG Base Directory Specification), or NULL
 * without a home. */
static char *config_path(const char *name)
{
	const char *xdg = getenv("XDG_CONFIG_HOME"), *home = getenv("HOME");

	if (!str_empty(xdg) && xdg[0] == '/')
		return xasprintf("%s/opsdeck/%s", xdg, name);
	return str_empty(home) ? NULL : xasprintf("%s/.config/opsdeck/%s", home, name);
}

/* Read a settings file; if it does not exist, the text is empty. */
static int read_optional(struct buf *text, const char *path, struct err *e)
{
	return path && file_exists(path) ? file_read(text, path, SETTINGS_MAX, e) : 0;
}

static int load_keys(struct keymap *m, struct err *e)
{
	char *path = config_path("keys.yml");
	struct buf text = {0};
	int rc = read_optional(&text, path, e);

	if (rc == 0 && text.len)
		rc = keymap_read(m, buf_str(&text), text.len, path, e);
	buf_finish(&text);
	free(path);
	return rc;
}

/* Set *name to the theme that config.yml names (heap), or NULL. */
static int read_theme_name(char **name, struct err *e)
{
	static const char *const keys[] = {"theme", NULL};
	char *path = config_path("config.yml");
	struct buf text = {0};
	struct doc *d = NULL;
	int rc = read_optional(&text, path, e);

	*name = NULL;
	if (rc == 0 && text.len)
		rc = yaml_read(&d, buf_str(&text), text.len, path, e);
	if (rc == 0 && d && doc_kind(d) != DOC_NULL)
		rc = doc_only_keys(d, path, "the configuration", keys, e);
	if (rc == 0)
		*name = xstrdup(doc_get_str(d, "theme", NULL));
	doc_free(d);
	buf_finish(&text);
	free(path);
	return rc;
}

/* Load a theme from the user's folder, or the one that ships with opsdeck. */
static int load_theme(struct theme *t, const char *name, struct err *e)
{
	struct buf text = {0};
	char *file, *path;
	int rc;

	if (!name_is_valid(name))
		return err_set(e, ERR_INPUT, "\"%s\" is not a valid theme name", name);
	file = xasprintf("themes/%s.yml", name);
	path = config_path(file);
	if (!path || !file_exists(path)) {
		free(path);
		path = path_join(intent_datadir(), file);
	}
	rc = file_read(&text, path, SETTINGS_MAX, e);
	if (rc == 0)
		rc = theme_read(t, buf_str(&text), text.len, path, e);
	buf_finish(&text);
	free(file);
	free(path);
	return rc;
}

/* Load the user's theme and keys. A broken file leaves the defaults and shows an error. */
static void load_settings(struct app *a)
{
	struct strs conflicts = {0};
	char *theme = str_empty(a->spec->theme) ? NULL : xstrdup(a->spec->theme);
	struct err e;

	if ((!theme && read_theme_name(&theme, &e) < 0) ||
		load_theme(&a->theme, str_empty(theme) ? "dark" : theme, &e) < 0)
		app_error(a, "theme: %s", e.msg);
	free(theme);
	a->term->ops->theme(a->term, &a->theme);
	if (a->spec->script) /* scripts rely on the default keys */
		return;
	if (load_keys(&a->keymap, &e) < 0)
		app_error(a, "keys: %s", e.msg);
	keymap_conflicts(&a->keymap, &conflicts);
	if (conflicts.n)
		app_error(a, "%s", conflicts.v[0]);
	strs_finish(&conflicts);
}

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
	int rc = 0;

	if (spec->script)
		term = term_memory_new(spec->width, spec->height);
	else if (term_ncurses_new(&term, e) < 0)
		return -1;
	loop = loop_new(clock_system());
	a = app_new(spec, term, loop);
	app_open_store(a);
	load_settings(a);
	app_open(a, &page_home, NULL);
	if (spec->script) {
		app_join_server(a);
		rc = script_run(a, spec->script, e);
	} else {
		run_interactive(a);
	}
	app_disconnect(a);
	app_free(a);
	loop_free(loop);
	term->ops->free(term);
	return rc;
}
