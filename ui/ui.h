/*
 * The cockpit. It reads the store and asks the server for everything else; it never touches a host
 * or git. The files here assemble the cockpit, draw header and footer (screen.h) and route the
 * input. Each directory uses only earlier directories in this list: term, keymap, widget, list,
 * rows, app, page, change, command, site. Start reading in app/app.h.
 */
#ifndef OPSDECK_UI_UI_H
#define OPSDECK_UI_UI_H

#include "base/err.h"
#include "ui/app/spec.h"

/* Run the cockpit until the operator quits. With a script, -1 means that a line was wrong or a
 * wait-for timed out. Fails as address_parse and site_open do if spec->open names no page. */
int ui_main(const struct ui_spec *spec, struct err *e) WARN_UNUSED;

struct app;
struct loop;
struct terminal;

/* Put a cockpit together, with no page open and not yet connected. The arguments are borrowed, and
 * must outlive the cockpit. Free the result with ui_free. */
struct app *ui_new(const struct ui_spec *spec, struct terminal *term, struct loop *loop);
void ui_free(struct app *a);

#endif
