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

/* Return one line of JSON with a new id. Its texts are redacted and safe to show. Heap. */
char *document_write(const struct message *m, const char *estate, const struct redact *r);
/* When the message, or the oldest that it sums up, was written; 0 if it cannot be read. */
int64_t document_time(const char *json);
/* Append what replaces a queue of documents: one that lists the open and the resolved problems,
 * and the newest briefing. A single document stays as it is, with its id. */
void documents_merge(struct strs *out, const struct strs *queue);

#endif
