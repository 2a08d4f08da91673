#include "config.h"

#include "base/text.h"

#include <string.h>

#include "base/buf.h"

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
