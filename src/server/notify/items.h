/*
 * Follows the failing items of a finding, such as the sites of a host, so that each has its own
 * alarm and recovery. Items can flap, and their names can keep changing. So each item, and each
 * finding, has a budget of alarms, which refills with time.
 */
#ifndef OPSDECK_SERVER_NOTIFY_ITEMS_H
#define OPSDECK_SERVER_NOTIFY_ITEMS_H

#include "server/notify/problem.h"

/* Update the alert's items from the finding, and set p->items to what can be reported. */
void items_follow(struct problem *p, const struct alert_input *in);
/* Note that a message reports the problem. Return a remark on its items, or NULL. Caller frees. */
char *items_report(const struct problem *p, const struct alert_input *in);

#endif
