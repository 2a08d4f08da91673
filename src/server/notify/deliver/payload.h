/*
 * Turns a message's document into what each service expects. Text is cut to the service's limits,
 * and escaped to prevent mentions of people, markup and injected headers. Nothing is sent here.
 */
#ifndef OPSDECK_SERVER_NOTIFY_DELIVER_PAYLOAD_H
#define OPSDECK_SERVER_NOTIFY_DELIVER_PAYLOAD_H

#include <stdint.h>

#include "base/strs.h"
#include "model/finding/channel.h"

struct doc;
struct endpoint;
struct http_request;

struct payload_spec {
	enum channel_type type; /* the notification service; must be one that uses HTTP */
	const struct endpoint *to;
	const struct doc *message;
	bool brief; /* true to send only the title, after the full message was rejected */
	int64_t now_ms;
};

/* Build the HTTP request for a notification. Free *out with http_request_finish. */
void payload_http(struct http_request *out, const struct payload_spec *spec);
/* Return a mail for `sendmail -t`. Addresses must be valid; `from` may be NULL. Caller frees. */
char *payload_mail(const struct doc *message, const struct strs *to, const char *from);

#endif
