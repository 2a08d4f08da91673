/*
 * One attempt to deliver a message. Every channel is a program that reads the message as JSON on
 * stdin and exits with 0 (delivered), 75 (try again) or anything else (refused).
 */
#ifndef OPSDECK_SERVER_NOTIFY_DELIVER_DELIVERY_H
#define OPSDECK_SERVER_NOTIFY_DELIVER_DELIVERY_H

#include <stdint.h>

struct delivery;
struct notify_channel;
struct server_core;

enum delivery_end { DELIVERY_DONE, DELIVERY_LATER, DELIVERY_REFUSED };

struct delivery_result {
	enum delivery_end end;
	int64_t retry_after_ms; /* delay that the service requested; 0 if none */
	const char *error;	/* why delivery failed, in one line without secrets; or NULL */
	char *config_hash;	/* hash of the channel's settings before the delivery attempt */
};

/* Called after a delivery attempt. The delivery and its result are freed afterwards. */
typedef void delivery_fn(void *arg, const struct delivery_result *r);

/* Start a delivery. `fn` is called once, later; the channel must stay valid until then. */
struct delivery *delivery_start(struct server_core *core, const struct notify_channel *c,
	const char *json, delivery_fn *fn, void *arg);
/* Kill the program without calling back. NULL is allowed. */
void delivery_cancel(struct delivery *d);

/*
 * Return a hash that changes with the channel's settings, secret file or program, but says nothing
 * about the secret. The caller frees the result.
 */
char *delivery_config_hash(const struct notify_channel *c);

#endif
