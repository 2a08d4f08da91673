#include "config.h"

#include "ui/settings.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "config/estate.h"
#include "ui/app/app.h"

#define SETTINGS_MAX ((size_t)256 << 10)
#define SETTLE_MS 100 /* delay before a reload: editors save in several steps */

/* Watch a file's directory or, if that is missing, the nearest existing ancestor. */
static void watch_dir_of(int watch, const char *path)
{
	const uint32_t names = IN_CREATE | IN_DELETE | IN_MOVE | IN_MOVE_SELF | IN_ONLYDIR;
	CLEANUP_FREE char *directory = path_dir(path);

	if (inotify_add_watch(watch, directory, names) < 0 && !str_eq(directory, path)) {
		watch_dir_of(watch, directory);
		inotify_add_watch(watch, directory, names); /* retry in case of a recent mkdir */
	}
}

/*
 * Watch a settings file, which may be missing or a symbolic link. Call this before reading the
 * file, so that no change is missed.
 */
static void watch_file(int watch, const char *path)
{
	CLEANUP_FREE char *target = NULL;

	if (watch < 0 || !path)
		return;
	watch_dir_of(watch, path);
	target = realpath(path, NULL);
	if (target)
		watch_dir_of(watch, target);
	inotify_add_watch(watch, path, IN_CLOSE_WRITE | IN_ATTRIB);
}

/* Read a settings file; if it does not exist, the text is empty. */
static int read_optional(struct buf *text, const char *path, int watch, struct err *e)
{
	watch_file(watch, path);
	return path && file_exists(path) ? file_read(text, path, SETTINGS_MAX, e) : 0;
}

static int load_keys(struct keymap *m, int watch, struct err *e)
{
	CLEANUP_FREE char *path = user_config_path("keys.yml");
	CLEANUP(buf_finish) struct buf text = {0};
	struct keymap keys;

	if (read_optional(&text, path, watch, e))
		return -1;
	keymap_defaults(&keys);
	if (text.len && keymap_read(&keys, buf_str(&text), text.len, path, e))
		return -1;
	memcpy(m, &keys, sizeof keys);
	return 0;
}

/* Load a theme from the user's directory, or else from the themes shipped with opsdeck. */
static int load_theme(struct theme *t, const char *name, int watch, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP_FREE char *file = NULL, *path = NULL;

	if (!name_is_valid(name))
		return err_set(e, ERR_INPUT, "\"%s\" is not a valid theme name", name);
	file = xasprintf("themes/%s.yml", name);
	path = user_config_path(file);
	watch_file(watch, path);
	if (!path || !file_exists(path)) {
		free(path);
		path = path_join(estate_datadir(), file);
	}
	if (file_read(&text, path, SETTINGS_MAX, e) == 0)
		return theme_read(t, buf_str(&text), text.len, path, e);
	if (e->code == ERR_MISSING)
		err_set(e, ERR_MISSING, "there is no theme \"%s\"; see opsdeck-cockpit(5)", name);
	return -1;
}

/* Read each site's ssh destination, which must be one word that does not look like an option. */
static int read_sites(struct strmap *out, const struct doc *sites, const char *path, struct err *e)
{
	if (sites && doc_type(sites) != DOC_MAP)
		return doc_err(
			e, path, sites, "sites must be a map, such as {vps: max@vps.example}");
	for (size_t i = 0; i < doc_len(sites); i++) {
		const char *to = doc_str(doc_value(sites, i));

		if (str_empty(to) || *to == '-' || to[strcspn(to, " \t\n")])
			return doc_key_err(e, path, sites, i,
				"a site needs an ssh destination, such as max@vps.example");
	}
	strmap_finish(out);
	for (size_t i = 0; i < doc_len(sites); i++)
		strmap_set(out, doc_key(sites, i), doc_str(doc_value(sites, i)));
	return 0;
}

/*
 * Load the sites from config.yml, and a theme. The theme named `chosen` overrides config.yml, and
 * the theme named `otherwise` is the default. Both names may be NULL.
 */
static int load_config(struct theme *t, struct strmap *sites, const char *chosen,
	const char *otherwise, int watch, struct err *e)
{
	static const char *const keys[] = {"theme", "sites", NULL};
	CLEANUP_FREE char *path = user_config_path("config.yml");
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(doc_freep) struct doc *d = NULL;
	const struct doc *theme;

	if ((!str_empty(chosen) && load_theme(t, chosen, watch, e)) ||
		read_optional(&text, path, watch, e))
		return -1;
	if (text.len && yaml_read(&d, buf_str(&text), text.len, path, e))
		return -1;
	if ((d && doc_type(d) != DOC_NULL &&
		    doc_only_keys(d, path, "the configuration", keys, e)) ||
		read_sites(sites, doc_get(d, "sites"), path, e))
		return -1;
	if (!str_empty(chosen))
		return 0;
	theme = doc_get(d, "theme");
	if (!theme)
		return otherwise ? load_theme(t, otherwise, watch, e) : 0;
	if (!doc_str(theme))
		return doc_err(e, path, theme, "theme must be a name, such as dark or light");
	return load_theme(t, doc_str(theme), watch, e);
}

void settings_check(struct strs *problems)
{
	CLEANUP(strmap_finish) struct strmap sites = {0};
	struct keymap keys;
	struct theme theme;
	struct err e;

	if (load_config(&theme, &sites, NULL, NULL, -1, &e) < 0)
		strs_add(problems, e.msg);
	if (load_keys(&keys, -1, &e) < 0)
		strs_add(problems, e.msg);
	else
		keymap_conflicts(&keys, problems);
}

/* ---- in a running cockpit ---- */

struct settings {
	struct app *app;
	int watch; /* inotify descriptor for the settings files, or -1 */
	struct loop_io *io;
	struct loop_timer *timer;
	char *problems; /* errors from the last load of the settings; "" if none */
};

/* Record an error in a settings file, without the directory, so that it fits the footer. */
static void add_problem(struct strs *problems, const char *what, const struct err *e)
{
	CLEANUP_FREE char *directory = user_config_path("");
	size_t skip = directory && str_starts(e->msg, directory) ? strlen(directory) : 0;

	strs_addf(problems, "%s not changed: %s", what, e->msg + skip);
}

/* Load the user's settings, theme and keys. Return any errors as one line; the caller frees it. */
static char *load_settings(struct app *a, int watch)
{
	static const char *const defaults[] = {[BACKGROUND_UNKNOWN] = "terminal",
		[BACKGROUND_DARK] = "dark",
		[BACKGROUND_LIGHT] = "light"};
	CLEANUP(strs_finish) struct strs problems = {0};
	struct err e;

	if (load_config(&a->theme, &a->destinations, a->spec->theme, defaults[a->term->background],
		    watch, &e))
		add_problem(&problems, a->snap->mirror ? "settings" : "theme", &e);
	if (!a->spec->script && load_keys(&a->keymap, watch, &e) < 0)
		add_problem(&problems, "keys", &e);
	keymap_conflicts(&a->keymap, &problems);
	return strs_join(&problems, "; ");
}

static void apply_settings(struct settings *s)
{
	struct app *a = s->app;

	a->term->ops->theme(a->term, &a->theme);
	canvas_resize(&a->shown, 1, 1); /* force a full redraw with the new colours */
	if (*s->problems)
		app_error(a, "%s", s->problems);
	app_refresh(a);
}

/* Join the sites' ssh destinations, to detect changes. Caller frees. */
static char *destinations(const struct app *a)
{
	return strs_join(&a->destinations.values, " ");
}

static void reload(void *arg)
{
	struct settings *s = arg;
	struct app *a = s->app;
	struct theme theme = a->theme;
	struct keymap keys;
	CLEANUP_FREE char *problems = s->problems, *sites = destinations(a), *new_sites = NULL;

	s->timer = NULL;
	memcpy(&keys, &a->keymap, sizeof keys);
	s->problems = load_settings(a, s->watch);
	new_sites = destinations(a);
	if (!str_eq(sites, new_sites) || memcmp(&theme, &a->theme, sizeof theme) ||
		memcmp(&keys, &a->keymap, sizeof keys) || !str_eq(problems, s->problems)) {
		app_info(a, "the new settings are in use");
		apply_settings(s);
	}
}

void settings_follow_terminal(struct settings *s)
{
	struct theme theme = s->app->theme;

	free(s->problems);
	s->problems = load_settings(s->app, s->watch);
	if (memcmp(&theme, &s->app->theme, sizeof theme))
		apply_settings(s);
}

static void on_change(void *arg, int fd, short revents)
{
	struct settings *s = arg;
	char events[4096];

	(void)revents;
	while (read(fd, events, sizeof events) > 0)
		;
	if (!s->timer)
		s->timer = loop_timer_add(s->app->loop, SETTLE_MS, reload, s);
}

struct settings *settings_new(struct app *a)
{
	struct settings *s = xcalloc(1, sizeof *s);

	s->app = a;
	s->watch = a->spec->script ? -1 : inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	if (s->watch >= 0)
		s->io = loop_io_add(a->loop, s->watch, POLLIN, on_change, s);
	s->problems = load_settings(a, s->watch);
	apply_settings(s);
	return s;
}

void settings_free(struct settings *s)
{
	loop_timer_del(s->timer);
	loop_io_del(s->io);
	if (s->watch >= 0)
		close(s->watch);
	free(s->problems);
	free(s);
}
