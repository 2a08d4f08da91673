/* Write the text of a notification about one or more findings. */
#ifndef OPSDECK_SERVER_NOTIFY_COMPOSE_H
#define OPSDECK_SERVER_NOTIFY_COMPOSE_H

#include <stddef.h>

#include "model/finding/alert.h"
#include "model/finding/message.h"

/* One finding that a message reports. The struct owns none of its pointers. */
struct topic {
	const struct finding *finding;
	enum finding_state state;    /* the state that the message reports */
	const char *outage;	     /* the host or switch whose failure caused this; or NULL */
	const char *note, *new_item; /* a note on the finding, and a newly failing item; or NULL */
	const struct expected_change *change; /* the change that may be the cause; or NULL */
	int64_t began_ms;
};

/* Set the state, title, text and subjects of `m`, which has its type and time. Sorts the topics, of
 * which there must be at least one. */
void compose_message(struct message *m, struct topic *topics, size_t n);

#endif
