/*
 * Writes the text of a message about one or many findings.
 */
#ifndef OPSDECK_SERVER_NOTIFY_COMPOSE_H
#define OPSDECK_SERVER_NOTIFY_COMPOSE_H

#include <stddef.h>

#include "model/finding/alert.h"
#include "model/finding/message.h"

/* All borrowed. */
struct topic {
	const struct finding *finding;
	enum finding_state state;	      /* to report */
	const char *outage;		      /* the host or switch that took it down; or NULL */
	const char *note, *new_item;	      /* or NULL */
	const struct expected_change *change; /* or NULL */
	int64_t began_ms;
};

/* Set the state, title, text and subjects of `m`, which has its type and time. Sorts the topics, of
 * which there must be at least one. */
void compose_message(struct message *m, struct topic *topics, size_t n);

#endif
