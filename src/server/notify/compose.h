/* Write the text of a notification about one or more findings. */
#ifndef OPSDECK_SERVER_NOTIFY_COMPOSE_H
#define OPSDECK_SERVER_NOTIFY_COMPOSE_H

#include <stddef.h>

#include "model/finding/alert.h"
#include "model/finding/message.h"

struct snap_proposal;

/* One finding that a message reports. All pointers are borrowed. */
struct topic {
	const struct finding *finding;
	enum finding_state state; /* the state that the message reports */
	const char *outage;	  /* the failed host or switch behind the problem; or NULL */
	const char *note;	  /* a note on the finding, or NULL */
	char *items;		  /* which items have failed or recovered; or NULL */
	bool partly_resolved;	  /* true if items have recovered, but the state is the same */
	const struct expected_change *change; /* the change that may be the cause; or NULL */
	const struct snap_proposal *after;    /* the committed change before the problem; or NULL */
	int64_t began_ms;
};

/* Compose a notification about one or more findings, which are sorted in place. The caller must
 * have set the message's type and time. */
void compose_message(struct message *m, struct topic *topics, size_t n);

#endif
