/* A destination for notifications, as configured in serve.yml. */
#ifndef OPSDECK_MODEL_FINDING_CHANNEL_H
#define OPSDECK_MODEL_FINDING_CHANNEL_H

#include "base/strs.h"

enum channel_type {
	CHANNEL_DISCORD,
	CHANNEL_NTFY,
	CHANNEL_GOTIFY,
	CHANNEL_SLACK,
	CHANNEL_JSON,
	CHANNEL_MAIL,
	CHANNEL_PROGRAM,
	CHANNEL_TYPE_COUNT
};

struct notify_channel {
	char *name;
	enum channel_type type;
	char *secret;	 /* path of the file with the channel's URL or token; or NULL */
	struct strs to;	 /* mail recipients */
	char *from;	 /* mail sender; or NULL */
	struct strs run; /* the command line, if the channel notifies by running a program */
};

extern const char *const channel_types[CHANNEL_TYPE_COUNT + 1]; /* type names, NULL-terminated */

void notify_channel_finish(struct notify_channel *c);
/* True for a login or a plain address, which is safe in a mail header and as an argument. */
bool mail_address_is_valid(const char *s);

#endif
