/*
 * src/base/codec/ reads and writes general formats, one in each file: JSON, YAML, XML, tar,
 * Markdown and diffs. config/load.h gets typed values from a doc.
 *
 * A doc is a tree of values for JSON, YAML and XML alike: lists, maps, strings, numbers. Each value
 * remembers its line and column, so that errors can point at it.
 */
#ifndef OPSDECK_BASE_CODEC_DOC_H
#define OPSDECK_BASE_CODEC_DOC_H

#include <stddef.h>
#include <stdint.h>

#include "base/cleanup.h"
#include "base/err.h"
#include "base/strs.h"

enum doc_type { DOC_NULL, DOC_BOOL, DOC_INT, DOC_REAL, DOC_STRING, DOC_LIST, DOC_MAP };

struct doc;

/* The caller owns the result until it is set or pushed into a parent. Strings are copied. */
struct doc *doc_new_null(void);
struct doc *doc_new_bool(bool v);
struct doc *doc_new_int(int64_t v);
struct doc *doc_new_real(double v);
struct doc *doc_new_str(const char *s); /* a NULL string becomes a JSON null */
struct doc *doc_new_strn(const char *s, size_t n);
struct doc *doc_new_base64(const void *bytes, size_t n);
/* A string that json_write copies instead of quoting it, so it must be valid JSON on one line. */
struct doc *doc_new_json(const char *json);
bool doc_is_json(const struct doc *d);
struct doc *doc_new_list(void);
struct doc *doc_new_map(void);
void doc_free(struct doc *d);
DEFINE_CLEANUP(struct doc, doc_free)
/* A deep copy, which the caller frees. NULL gives a null value. */
struct doc *doc_copy(const struct doc *d);
/* Return another reference to d. Every owner calls doc_free; none may change the value any more. */
struct doc *doc_share(const struct doc *d);
bool doc_equal(const struct doc *a, const struct doc *b); /* ignores the order of map keys */

/* doc_set and doc_push take ownership of v. doc_set replaces the value of an existing key. */
void doc_set(struct doc *map, const char *key, struct doc *v);
void doc_push(struct doc *list, struct doc *v);
/* Push v unless the list has its equal. False if v is NULL. */
bool doc_push_once(struct doc *list, struct doc *v);
void doc_set_str(struct doc *map, const char *key, const char *s);
void doc_set_int(struct doc *map, const char *key, int64_t v);
void doc_set_bool(struct doc *map, const char *key, bool v);
void doc_set_strs(struct doc *map, const char *key, const struct strs *s);
void doc_push_str(struct doc *list, const char *s);

/* The accessors below treat a NULL doc as a JSON null, and return borrowed pointers. */
enum doc_type doc_type(const struct doc *d);
bool doc_bool(const struct doc *d);   /* returns false if the value is not a boolean */
int64_t doc_int(const struct doc *d); /* returns 0 if the value is not a number */
double doc_real(const struct doc *d);
const char *doc_str(const struct doc *d); /* returns NULL if the value is not a string */
size_t doc_str_len(const struct doc *d);
size_t doc_len(const struct doc *d); /* number of elements in a list or map; otherwise 0 */
const struct doc *doc_at(const struct doc *list, size_t i);
const char *doc_key(const struct doc *map, size_t i);
const struct doc *doc_value(const struct doc *map, size_t i);
const struct doc *doc_get(const struct doc *map, const char *key); /* NULL if the key is absent */

/* Return `otherwise` if the key is absent or its value has another type. */
const char *doc_get_str(const struct doc *map, const char *key, const char *otherwise);
int64_t doc_get_int(const struct doc *map, const char *key, int64_t otherwise);
bool doc_get_bool(const struct doc *map, const char *key, bool otherwise);
/* Set *out if the value is a boolean, or the text true, false, yes, no, on or off in any case.
 * Otherwise return false. doc_get_bool accepts the same. */
bool doc_as_bool(const struct doc *v, bool *out);

/* Append the strings of a JSON or YAML list. Return false for anything but a list of strings. */
bool doc_strs(struct strs *out, const struct doc *list);
bool doc_has_str(const struct doc *list, const char *s);

/* Return a value's line or column in the source text, from 1; 0 if the value was not parsed. */
int doc_line(const struct doc *d);
int doc_col(const struct doc *d);
/* Return the line or column of a map's i-th key in the source text. */
int doc_key_line(const struct doc *map, size_t i);
int doc_key_col(const struct doc *map, size_t i);
/* Parsers call these to record the position of a value or key. */
void doc_set_position(struct doc *d, int line, int col);
void doc_set_key_position(struct doc *map, size_t i, int line, int col);

/* Set ERR_INPUT with "NAME:LINE:COL: text" and return -1. */
int doc_err(struct err *e, const char *name, const struct doc *at, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));

/* Like doc_err, with the position of the i-th key. */
int doc_key_err(struct err *e, const char *name, const struct doc *map, size_t i, const char *fmt,
	...) __attribute__((format(printf, 5, 6)));

/* Name a type for messages: "text", "a list", "a number". */
const char *doc_type_name(enum doc_type k);

/* Fail if d is not a map or has a key that is not in `known` (NULL-terminated). The error suggests
 * the most similar known key. `what` names the map in the error: "host web1". */
int doc_only_keys(const struct doc *map, const char *name, const char *what,
	const char *const *known, struct err *e) WARN_UNUSED;

/* Return the most similar of the known words, for "did you mean", or NULL; borrowed. */
const char *doc_nearest(const char *word, const char *const *known);

#endif
