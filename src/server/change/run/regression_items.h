/* Records the state of one service, unit or container before a change, and judges it afterwards. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_REGRESSION_ITEMS_H
#define OPSDECK_SERVER_CHANGE_RUN_REGRESSION_ITEMS_H

#include "model/finding/finding.h"

struct buf;
struct check;
struct check_result;
struct proposal;
struct strs;

#define LATENCY_COLUMN "ms" /* a service has a value in this column if it has answered a probe */

/* True if the item gives an error, as opposed to being gone or closed. */
bool item_is_broken(const struct finding_item *item);
enum finding_state item_state(const struct finding_item *item);
bool item_is_certificate(const struct check *c, const struct finding_item *item);
/* Append the item's state to `items`, which begins with a newline. */
void item_record(struct buf *items, const struct check_result *c, const struct finding_item *item);
/* `before` is the text that item_record has written. */
bool item_is_worse(const char *before, const struct finding_item *item, bool after_rollback);
bool item_is_down(const struct proposal *wave, const char *host, const struct check *c,
	const struct finding_item *item);
/* If the service is a container's port and is gone, return that container, or else NULL. `changes`
 * are the lines that its check has gained and lost, as "+LINE" and "-LINE". Caller frees. */
char *item_closed_by(const char *service, const struct strs *changes);
/* True if the reference of services has this port, perhaps as that of another program. */
bool item_is_listed(const char *service, const char *reference);
/* True if the reference of the services has a port of this container. */
bool item_lists_container(const char *reference, const char *container);

#endif
