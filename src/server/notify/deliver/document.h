/*
 * A message as the JSON document that waits in the outbox and that a channel reads. The section
 * CHANNELS of opsdeck-serve(5) lists its fields.
 */
#ifndef OPSDECK_SERVER_NOTIFY_DELIVER_DOCUMENT_H
#define OPSDECK_SERVER_NOTIFY_DELIVER_DOCUMENT_H

#include <stdint.h>

#include "base/strs.h"

struct message;
struct redact;

/* Return the message as a line of JSON, redacted, safe to show and with a new id. Caller frees. */
char *document_write(const struct message *m, const char *estate, const struct redact *r);
/* Return when a message, or the oldest message of a digest, was written; 0 for invalid JSON. */
int64_t document_time(const char *json);
/*
 * Condense a queue of documents into `out`: a digest that lists the open and the resolved problems,
 * and the newest briefing. A single document is kept unchanged, including the id.
 */
void documents_merge(struct strs *out, const struct strs *queue);

#endif
