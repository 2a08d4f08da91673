/* Shows and runs the setup commands that steps.h has planned. */
#ifndef OPSDECK_CLI_SETUP_RUN_H
#define OPSDECK_CLI_SETUP_RUN_H

#include "cli/setup/steps.h"

/* Run the setup commands until one fails. Earlier commands are not undone. */
int setup_steps_run(const struct setup_steps *steps, struct err *e) WARN_UNUSED;
/*
 * Summarize the setup commands, followed by the lines in `more`, and run the commands if the user
 * agrees. Also fails as console_agree does.
 */
int setup_steps_offer(const struct setup_steps *steps, const char *more, bool assume_yes,
	struct err *e) WARN_UNUSED;

#endif
