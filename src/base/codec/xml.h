/*
 * Reads XML into a doc. The only user of libexpat. Never fetches external entities.
 */
#ifndef OPSDECK_BASE_CODEC_XML_H
#define OPSDECK_BASE_CODEC_XML_H

#include <stddef.h>

#include "base/err.h"

struct doc;

/*
 * Parse XML. An element becomes {name, attrs: {name: text}, text, children: [...]}, with trimmed
 * text. Refuses declared entities, more than 64 levels, and more than 100,000 elements and
 * attributes. `name` is for errors. Caller frees. On failure *out is NULL.
 */
int xml_read(
	struct doc **out, const char *s, size_t n, const char *name, struct err *e) WARN_UNUSED;

#endif
