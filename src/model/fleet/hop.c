#include "config.h"

#include "model/fleet/hop.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

#define WORD_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

static bool is_word(const char *s, const char *chars)
{
	return *s && *s != '-' && !s[strspn(s, chars)];
}

bool hop_parse(struct hop *out, const char *text)
{
	const char *at = strrchr(text, '@'), *name = at ? at + 1 : text, *rest;
	bool brackets = *name == '[';
	long long port = 0;

	name += brackets;
	rest = name + strcspn(name, brackets ? "]" : ":");
	*out = (struct hop){.name = xstrndup(name, (size_t)(rest - name)),
		.user = at ? xstrndup(text, (size_t)(at - text)) : NULL};
	out->address = xstrdup(out->name);
	if (brackets && *rest++ != ']')
		return false;
	if (*rest && (*rest != ':' || !str_int(rest + 1, 1, 65535, &port)))
		return false;
	out->port = (int)port;
	return is_word(out->name, WORD_CHARS ":%") && (!at || is_word(out->user, WORD_CHARS "@"));
}

void hop_copy(struct hop *to, const struct hop *from)
{
	*to = (struct hop){.name = xstrdup(from->name),
		.address = xstrdup(from->address),
		.port = from->port,
		.user = xstrdup(from->user),
		.key_name = xstrdup(from->key_name)};
	strs_copy(&to->formerly, &from->formerly);
}

void hop_finish(struct hop *h)
{
	free(h->name);
	strs_finish(&h->formerly);
	free(h->address);
	free(h->user);
	free(h->key_name);
	*h = (struct hop){0};
}
