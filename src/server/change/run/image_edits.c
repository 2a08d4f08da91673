#include "config.h"

#include "server/change/run/image_edits.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"

#define KEY_CHARS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-"
#define NAME_CHARS KEY_CHARS ":/@"

/* True if the text starts with the key "image", or with one like "x-app-image". */
static bool is_image_key(const char *text)
{
	const char *at = text + strspn(text, " ");
	CLEANUP_FREE char *key = xstrndup(at, strspn(at, KEY_CHARS));

	return at[strlen(key)] == ':' &&
	       (str_eq(key, "image") || (str_starts(key, "x-") && str_ends(key, "image")));
}

/* Return the start of the next image's name outside a comment, or the end of the text. */
static const char *find_name(const char *start, const char *at)
{
	while (*at && !((at == start || strchr("\n{,", at[-1])) && is_image_key(at)))
		at += *at == '#' ? strcspn(at, "\n") : 1;
	if (!*at)
		return at;
	at += strcspn(at, ":") + 1;
	at += strspn(at, " ");
	if (*at == '&') {
		at += 1 + strspn(at + 1, NAME_CHARS);
		at += strspn(at, " ");
	}
	return at + (*at == '"' || *at == '\'');
}

char *image_edits_apply(const char *text, const char *from, const char *to)
{
	CLEANUP(strs_finish) struct strs old = {0}, new = {0};
	CLEANUP(strmap_finish) struct strmap names = {0};
	struct buf out = {0};

	strs_split(&old, from, ',');
	strs_split(&new, to, ',');
	for (size_t i = 0; i < old.n && i < new.n; i++) {
		/* A file gets the digest only if it has had one. */
		if (!strchr(old.v[i], '@'))
			new.v[i][strcspn(new.v[i], "@")] = '\0';
		strmap_set(&names, old.v[i], new.v[i]);
	}
	for (const char *start = text; *text;) {
		const char *at = find_name(start, text);
		CLEANUP_FREE char *name = xstrndup(at, strspn(at, NAME_CHARS));

		buf_add(&out, text, (size_t)(at - text));
		buf_adds(&out, strmap_get(&names, name) ? strmap_get(&names, name) : name);
		text = at + strlen(name);
	}
	return buf_take(&out);
}
