/*
 * Gets typed values from a doc, with a clear message for each error. The readers of fleet.yml,
 * check.yml, policy.yml and proposals use this module.
 *
 * All functions return 0, or -1 with file:line:col in l->e. If the key is missing and not required,
 * they leave *out alone. A string replaces and frees the old *out, and a list is appended to *out;
 * the caller frees *out, also after a failure. `what` names the map in errors: "host web1".
 */
#ifndef OPSDECK_CONFIG_LOAD_H
#define OPSDECK_CONFIG_LOAD_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "base/codec/doc.h"

struct patience;

struct load {
	const char *name; /* the file's name, for error messages */
	struct err *e;
};

/* Set the error "NAME:LINE:COL: text" and return -1. */
#define load_err(l, at, ...) doc_err((l)->e, (l)->name, at, __VA_ARGS__)

typedef bool load_ok_fn(const char *text);

struct load_text {
	const char *key;
	bool required;
	size_t max;	  /* maximum length in bytes */
	bool lines;	  /* true to allow newlines and tabs, but no other control characters */
	load_ok_fn *ok;	  /* a validator that returns false for an invalid text; or NULL */
	const char *want; /* what the text must be, for errors: "a name ([a-z0-9._-])" */
};

/* Read a string into *out, freeing the old value. The caller frees *out. */
int load_text(const struct load *l, const struct doc *map, const char *what,
	const struct load_text *t, char **out) WARN_UNUSED;
/* Read a list of strings, or a single string. */
int load_texts(const struct load *l, const struct doc *map, const char *what,
	const struct load_text *t, bool unique, struct strs *out) WARN_UNUSED;
/* Read the name of a host, check, tag or similar; see name_is_valid. */
int load_name(const struct load *l, const struct doc *map, const char *what, const char *key,
	bool required, char **out) WARN_UNUSED;
int load_names(const struct load *l, const struct doc *map, const char *what, const char *key,
	bool required, struct strs *out) WARN_UNUSED;
/* Fail unless the map's i-th key is a valid name. `what` describes the key in the error. */
int load_key(const struct load *l, const struct doc *map, size_t i, const char *what) WARN_UNUSED;
int load_bool(const struct load *l, const struct doc *map, const char *what, const char *key,
	bool *out) WARN_UNUSED;
int load_int(const struct load *l, const struct doc *map, const char *what, const char *key,
	int64_t min, int64_t max, int64_t *out) WARN_UNUSED;
/* Read a duration ("30s", "15m" or seconds) as milliseconds. The limits are in seconds. */
int load_duration(const struct load *l, const struct doc *map, const char *what, const char *key,
	int64_t min_s, int64_t max_s, int64_t *out) WARN_UNUSED;
/* Read how soon a verification must pass (`within`) and for how long (`stays`). */
int load_patience(const struct load *l, const struct doc *map, const char *what,
	struct patience *out) WARN_UNUSED;
/* Read a size: a number of bytes, "64K" or "1M". */
int load_bytes(const struct load *l, const struct doc *map, const char *what, const char *key,
	size_t max, size_t *out) WARN_UNUSED;
/* Read a command line: a non-empty list of words that starts with an absolute path. */
int load_argv(const struct load *l, const struct doc *map, const char *what, const char *key,
	struct strs *out) WARN_UNUSED;
/* Read a list. *out is borrowed, and NULL if the key is missing. */
int load_list(const struct load *l, const struct doc *map, const char *what, const char *key,
	const struct doc **out) WARN_UNUSED;
/* Read one of `words` (NULL-terminated), and set *out to its index. */
int load_choice(const struct load *l, const struct doc *map, const char *what, const char *key,
	const char *const *words, int *out) WARN_UNUSED;

/* Return the YAML node that an error should point at: the key's value, or else the whole map. */
const struct doc *load_place(const struct doc *map, const char *key);
/* Return the YAML node at which an error about a list's i-th element should point. */
const struct doc *load_item(const struct doc *map, const char *key, size_t i);

#define NAME_WANT "a name of a-z, 0-9, '.', '_' and '-'"
#define LOGIN_MAX 64
#define LOGIN_WANT "a login name of letters, digits, '.', '_', '-' and '@', not in capitals only"
/* Validate a login name. Accept names from directory services (max.muster, max@example.org), but
 * not names in capitals, which sudoers treats as aliases such as ALL. */
bool load_is_login(const char *s);

#endif
