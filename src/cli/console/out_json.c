/* The JSON that commands print. */
#include "config.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/safe.h"
#include "cli/console/out.h"

#define LIST_MARK "\1" /* stands for the list of out_json_list; JSON escapes this byte */

static void put_escaped(int32_t cp)
{
	unsigned high = ((unsigned)cp - 0x10000) >> 10, low = (unsigned)cp & 0x3ff;

	if (cp >= 0x10000)
		printf("\\u%04x\\u%04x", 0xd800 + high, 0xdc00 + low);
	else
		printf("\\u%04x", (unsigned)cp);
}

/* Escape non-ASCII characters without parsing the JSON: they can occur only inside strings. */
static void put_json(const char *s, size_t n)
{
	size_t printed = 0;

	for (size_t at = 0; at < n;) {
		size_t start = at;
		int32_t cp;

		if ((unsigned char)s[at] < 0x7f) {
			at++;
			continue;
		}
		at += safe_decode(s + at, n - at, &cp);
		if (cp < 0 || safe_width(cp))
			continue;
		fwrite(s + printed, 1, start - printed, stdout);
		put_escaped(cp);
		printed = at;
	}
	fwrite(s + printed, 1, n - printed, stdout);
}

void out_json(const struct doc *d)
{
	CLEANUP(buf_finish) struct buf json = {.max = SIZE_MAX};

	json_write_pretty(&json, d);
	put_json(json.data, json.len);
}

void out_json_list(struct doc *map, const char *key, const void *v, size_t n, out_element_fn *fn)
{
	CLEANUP(buf_finish) struct buf frame = {.max = SIZE_MAX}, json = {.max = SIZE_MAX};
	const char *mark;

	doc_set(map, key, doc_new_json(LIST_MARK));
	json_write_pretty(&frame, map);
	mark = strstr(frame.data, LIST_MARK);
	put_json(frame.data, (size_t)(mark - frame.data));
	for (size_t i = 0; i < n; i++) {
		CLEANUP(doc_freep) struct doc *element = fn(v, i);

		buf_reset(&json);
		buf_adds(&json, i ? ",\n    " : "[\n    ");
		json_write_nested(&json, element, 2);
		put_json(json.data, json.len);
	}
	fputs(n ? "\n  ]" : "[]", stdout);
	put_json(mark + 1, strlen(mark + 1));
}
