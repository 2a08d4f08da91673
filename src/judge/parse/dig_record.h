/*
 * Parses one DNS record as printed by dig(1) and kdig. For dig.c.
 */
#ifndef OPSDECK_JUDGE_PARSE_DIG_RECORD_H
#define OPSDECK_JUDGE_PARSE_DIG_RECORD_H

#include <stdbool.h>
#include <stddef.h>

struct doc;

/* Return the next word and its length *n, and move *s behind it. Return NULL at the end. */
const char *dig_word(const char **s, size_t *n);
bool dig_is_class(const char *s, size_t n);
/* Return {name, ttl, class, type, data}; +short prints only the data. The caller frees it. */
struct doc *dig_record(const char *s);

#endif
