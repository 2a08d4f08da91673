#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/file.h"
#include "base/mem.h"
#include "tests/unit/scratch.h"
#include "ui/app/app.h"
#include "ui/page/page.h"
#include "ui/screen.h"
#include "ui/settings.h"
#include "ui/ui.h"

struct fixture {
	char *home;
	struct app *app;
	struct settings *settings;
};

static int start(void **state)
{
	static const struct ui_spec spec = {.now_ms = 1};
	struct fixture *f = *state = xcalloc(1, sizeof *f);

	f->home = scratch_new();
	assert_int_equal(chdir(f->home), 0);
	setenv("XDG_CONFIG_HOME", f->home, 1);
	f->app = ui_new(&spec, term_memory_new(80, 24), loop_new(clock_system()));
	f->settings = settings_new(f->app);
	assert_null(f->app->message);
	return 0;
}

static int stop(void **state)
{
	struct fixture *f = *state;
	struct terminal *term = f->app->term;
	struct loop *loop = f->app->loop;

	settings_free(f->settings);
	ui_free(f->app);
	loop_free(loop);
	term->ops->free(term);
	assert_int_equal(chdir("/"), 0);
	scratch_free(f->home);
	free(f);
	return 0;
}

static void replace(const char *path, const char *text)
{
	char *directory = path_dir(path);
	struct err e;

	assert_int_equal(dir_make(directory, 0700, &e), 0);
	assert_int_equal(file_write(path, text, strlen(text), 0600, &e), 0);
	free(directory);
}

static void overwrite(const char *path, const char *text)
{
	FILE *file = fopen(path, "w");

	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

/* Run the loop until there is a new message, which must contain `text`. */
static void expect(struct app *a, const char *text)
{
	int64_t end = clock_mono(clock_system()) + 120000;

	while (!a->message && clock_mono(clock_system()) < end)
		loop_step(a->loop, 1000);
	if (!a->message || !strstr(a->message, text))
		fail_msg("expected \"%s\", got \"%s\"", text, a->message ? a->message : "");
	free(a->message);
	a->message = NULL;
}

static void keys_follow_their_file(void **state)
{
	struct app *a = ((struct fixture *)*state)->app;
	const int32_t *zoom = a->keymap.keys[DO_ZOOM];

	replace("opsdeck/keys.yml", "zoom: '8'\n"); /* the directory is new too */
	expect(a, "in use");
	assert_int_equal(*zoom, '8');
	overwrite("opsdeck/keys.yml", "zoom: '9'\nzom: x\n");
	expect(a, "keys not changed: keys.yml:2:");
	assert_int_equal(*zoom, '8');
	overwrite("opsdeck/keys.yml", "zoom: '1'\n");
	expect(a, "bound to both");
	unlink("opsdeck/keys.yml");
	expect(a, "in use");
	assert_int_equal(*zoom, 'z');

	replace("dotfiles/keys.yml", "zoom: '8'\n");
	assert_int_equal(symlink("../dotfiles/keys.yml", "opsdeck/keys.yml"), 0);
	expect(a, "in use");
	replace("dotfiles/keys.yml", "zoom: '9'\n");
	expect(a, "in use");
	assert_int_equal(*zoom, '9');
}

static void a_bad_theme_keeps_the_good_one(void **state)
{
	struct app *a = ((struct fixture *)*state)->app;
	struct theme dark = a->theme, light;
	struct strs problems = {0};

	replace("opsdeck/config.yml", "theme: light\n");
	expect(a, "in use");
	light = a->theme;
	assert_memory_not_equal(&light, &dark, sizeof dark);
	replace("opsdeck/themes/light.yml", "roles: {}\n");
	expect(a, "theme not changed: themes/light.yml:1:");
	replace("opsdeck/config.yml", "theme: [dark]\n");
	expect(a, "must be a name");
	replace("opsdeck/config.yml", "theme: drak\n");
	expect(a, "no theme \"drak\"");
	assert_memory_equal(&a->theme, &light, sizeof light);
	settings_check(&problems);
	assert_int_equal(problems.n, 1);
	strs_finish(&problems);
	replace("opsdeck/config.yml", "");
	expect(a, "in use");
	assert_memory_equal(&a->theme, &dark, sizeof dark);
}

static void only_good_news_fades(void **state)
{
	struct app *a = ((struct fixture *)*state)->app;

	app_open(a, &page_home, NULL);
	app_info(a, "good");
	screen_draw(a);
	assert_true(canvas_has(&a->shown, "good"));
	a->frozen_ms += 60000;
	screen_draw(a);
	assert_false(canvas_has(&a->shown, "good"));
	app_error(a, "error");
	a->frozen_ms += 60000;
	screen_draw(a);
	assert_true(canvas_has(&a->shown, "error"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(keys_follow_their_file, start, stop),
		cmocka_unit_test_setup_teardown(a_bad_theme_keeps_the_good_one, start, stop),
		cmocka_unit_test_setup_teardown(only_good_news_fades, start, stop),
	};
	const char *src = getenv("OPSDECK_SRCDIR");

	if (src)
		setenv("OPSDECK_DATADIR", src, 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
