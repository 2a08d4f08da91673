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

/* Return one line of JSON with a new id. Its texts are redacted and safe to show. Caller frees. */
char *document_write(const struct message *m, const char *estate, const struct redact *r);
/* Return when the message (for a digest, its oldest) was written, or 0 if it cannot be parsed. */
int64_t document_time(const char *json);
/*
 * Condense a queue of documents into `out`: a digest that lists the open and the resolved problems,
 * and the newest briefing. A single document stays as it is, with its id.
 */
void documents_merge(struct strs *out, const struct strs *queue);

#endif
