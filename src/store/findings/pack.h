/*
 * A finding's metrics and items as text in one column: one a line, fields separated by TAB, and
 * \\ \t \n escaped inside a field. Faster to parse than JSON, which matters because a snapshot
 * reads them for every finding.
 */
#ifndef OPSDECK_STORE_FINDINGS_PACK_H
#define OPSDECK_STORE_FINDINGS_PACK_H

#include "model/finding/finding.h"

struct buf;

void pack_metrics(struct buf *out, const struct finding *f); /* name, unit, value */
void pack_items(struct buf *out, const struct finding *f);   /* struct finding_item */

/* Append what was packed to f; skip broken lines. `s` may be NULL. */
void unpack_metrics(struct finding *f, const char *s);
void unpack_items(struct finding *f, const char *s);

#endif
