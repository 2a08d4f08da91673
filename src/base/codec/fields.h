/*
 * Turn a struct into a doc and back, by the table of its members (base/fields.h).
 */
#ifndef OPSDECK_BASE_CODEC_FIELDS_H
#define OPSDECK_BASE_CODEC_FIELDS_H

#include "base/fields.h"

struct doc;
struct strmap;

/* Convert a struct to a map, omitting empty members. Caller frees. */
struct doc *fields_to_doc(const struct field_info *table, const void *object);
/* Fill a zeroed struct. It never fails: a member that is missing, or of another type, stays zero.
 * The caller frees the members with fields_finish. */
void fields_from_doc(const struct field_info *table, void *object, const struct doc *d);

/* Convert a strmap to a map of strings. Caller frees. */
struct doc *strmap_to_doc(const struct strmap *m);
/* Add the pairs of a map whose values are strings. */
void strmap_from_doc(struct strmap *m, const struct doc *d);

#endif
