/* Finds the alarms that a change is meant to end, and says afterwards whether they have. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_REPAIRS_H
#define OPSDECK_SERVER_CHANGE_RUN_REPAIRS_H

#include "server/change/state/state.h"

/* Before the change, map "HOST CHECK" of each alarm that it concerns to the failing items that
 * its steps name, one on each line. */
void repairs_find(struct strmap *out, struct server_core *core, const struct change *c);
/* True if `repairs` has this finding. */
bool repairs_include(const struct strmap *repairs, const struct finding *f);
/*
 * Say what has become of one of the `repairs`, once its check has run again. *has_ended is false if
 * the alarm is still open, or if that is unknown. The caller frees the result.
 */
char *repairs_judge(bool *has_ended, struct server_core *core, const struct change *c,
	const char *key, const char *items);

#endif
