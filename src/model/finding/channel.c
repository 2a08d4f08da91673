#include "config.h"

#include "model/finding/channel.h"

#include <stdlib.h>
#include <string.h>

#define ADDRESS_MAX 254 /* longest mail address (RFC 5321) */

const char *const channel_types[CHANNEL_TYPE_COUNT + 1] = {
	[CHANNEL_DISCORD] = "discord",
	[CHANNEL_NTFY] = "ntfy",
	[CHANNEL_GOTIFY] = "gotify",
	[CHANNEL_SLACK] = "slack",
	[CHANNEL_JSON] = "json",
	[CHANNEL_MAIL] = "mail",
	[CHANNEL_PROGRAM] = "program",
};

void notify_channel_finish(struct notify_channel *c)
{
	free(c->name);
	free(c->secret);
	free(c->from);
	strs_finish(&c->to);
	strs_finish(&c->run);
	*c = (struct notify_channel){0};
}

bool mail_address_is_valid(const char *s)
{
	size_t n =
		strspn(s, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789@._+='-");

	return n && n <= ADDRESS_MAX && !s[n] && *s != '-';
}
