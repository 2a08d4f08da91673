/*
 * Pack a finding's metrics or items, or a check's columns, into a text: one entry per line, fields
 * separated by TAB, and \\ \t \n escaped inside a field. Faster to parse than JSON, which matters
 * because a snapshot parses these texts for every finding.
 */
#ifndef OPSDECK_STORE_FINDINGS_PACK_H
#define OPSDECK_STORE_FINDINGS_PACK_H

#include "model/finding/finding.h"
#include "model/fleet/column.h"

struct buf;

void pack_metrics(struct buf *out, const struct finding *f);
void pack_items(struct buf *out, const struct finding *f);
void pack_columns(struct buf *out, const struct columns *c);

/* Parse packed text, skipping malformed lines. `s` may be NULL, and is untrusted in a mirror. */
void unpack_metrics(struct finding *f, const char *s);
void unpack_items(struct finding *f, const char *s);
void unpack_columns(struct columns *c, const char *s);

#endif
