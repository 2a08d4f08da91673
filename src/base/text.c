#include "config.h"

#include "base/text.h"

#include <string.h>

#include "base/buf.h"
#include "base/safe.h"

size_t text_bom(const char *s, size_t n)
{
	return n >= 3 && !memcmp(s, "\xEF\xBB\xBF", 3) ? 3 : 0;
}

void text_make_plain(struct buf *text)
{
	size_t kept = 0;

	if (!text->len)
		return;
	for (size_t i = text_bom(text->data, text->len); i < text->len; i++)
		if (text->data[i] != '\r' || text->data[i + 1] != '\n')
			text->data[kept++] = text->data[i];
	text->len = kept;
	text->data[kept] = '\0';
}

int text_check_utf8(const char *s, size_t n, const char *name, struct err *e)
{
	size_t line = 1;

	for (size_t at = 0; at < n;) {
		int32_t cp;

		at += safe_decode(s + at, n - at, &cp);
		if (cp < 0)
			return err_set(e, ERR_INPUT,
				"%s:%zu: this is not UTF-8: save the file in that encoding", name,
				line);
		line += cp == '\n';
	}
	return 0;
}
