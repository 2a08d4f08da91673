/*
 * The cockpit. It reads the store and asks the server for everything else; it never touches a host
 * or git. Start reading in app.h (the state that all pages share) and page.h (what a page is); each
 * page is one constant in page_*.c, and what its lists contain comes from rows*.c.
 */
#ifndef OPSDECK_UI_UI_H
#define OPSDECK_UI_UI_H

#include "base/err.h"
#include "ui/app/spec.h"

/* Run the cockpit until the operator quits. With a script, -1 means that a line was wrong or a
 * wait-for timed out. */
int ui_main(const struct ui_spec *spec, struct err *e) WARN_UNUSED;

#endif
