/*
 * Linked with --wrap=app_save_screen, this makes a script's `save-screen FILE.svg` write a picture
 * in the colours of the theme.
 */
#include "config.h"

#include "base/file.h"
#include "base/strs.h"
#include "tests/screens/picture.h"
#include "ui/app/app.h"

int __real_app_save_screen(struct app *a, const char *path, struct err *e);
int __wrap_app_save_screen(struct app *a, const char *path, struct err *e);

int __wrap_app_save_screen(struct app *a, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf svg = {0};

	if (!str_ends(path, ".svg"))
		return __real_app_save_screen(a, path, e);
	picture_svg(&a->shown, &a->theme, &svg);
	return file_write(path, svg.data, svg.len, 0644, e);
}
