/*
 * Runs the cockpit from a file of actions, for tests. Real hosts are refused
 * (cli/common/script_isolation.h).
 */
#ifndef OPSDECK_UI_SCRIPT_H
#define OPSDECK_UI_SCRIPT_H

#include "base/err.h"

struct app;

/*
 * Run a script with one command a line; '#' begins a comment:
 *   ACTION            a name from the action table
 *   key KEY...        press keys at once, written as in keys.yml
 *   repeat N KEY TEXT press the key as long as the text is on the screen, at most N times
 *   type TEXT
 *   paste TEXT
 *   resize WxH
 *   skip TIME         move the clock of the demo, which stands still otherwise
 *   wait-for TEXT     fails if the text is not on the screen within 90 seconds
 *   save-screen FILE  save the screen as text
 * The error names the line.
 */
int script_run(struct app *a, const char *path, struct err *e) WARN_UNUSED;

#endif
