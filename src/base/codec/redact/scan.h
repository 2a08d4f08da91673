/* The state of one redaction pass over a text, private to this directory. Offsets are in bytes. */
#ifndef OPSDECK_BASE_CODEC_REDACT_SCAN_H
#define OPSDECK_BASE_CODEC_REDACT_SCAN_H

#include <ctype.h>
#include <stddef.h>

#include "base/codec/redact/token.h"

/* Caches a search for the end of a value: from any offset in [from, to], the result is `to`.
 * Without the cache, a line with thousands of settings would take minutes to scan. */
struct reach {
	size_t from, to;
	bool known;
};

enum reach_type {
	REACH_LINE,
	REACH_STRING,
	REACH_WORD,
	REACH_JSON,
	REACH_FLOW,
	REACH_BRACE,
	REACHES
};

struct scan_line {
	size_t start, text; /* offsets of the first byte and the first non-blank byte */
	size_t path_len;    /* length of a "/PATH" at the start of the line, or 0 */
	size_t body;	    /* offset of the line's text after any "/PATH:" prefix from grep */
	bool job;	    /* true if the line is a cron job, or a systemd unit's command */
	char quote;	    /* the currently open shell quote, or 0 */
	size_t lexed;	    /* shell quotes have been tracked up to this offset */
	size_t seen;	    /* braces and strings have been tracked up to this offset */
	size_t depth;	    /* number of open braces */
	bool in_string;
	bool rule_known, rule; /* caches whether the line looks like a sudoers rule */
};

/* The scanner's state inside a "-----BEGIN ... PRIVATE KEY-----" block. */
struct scan_key {
	bool open;
	bool short_ok;		   /* true if even a short next line belongs to the private key */
	size_t prefix, prefix_len; /* text before a key's "-----BEGIN", such as a timestamp */
};

struct scan {
	const struct redact *redact;
	struct buf *out;
	const char *s;
	size_t n;
	size_t at;	   /* offset of the next byte to scan */
	size_t done;	   /* number of input bytes already copied or redacted */
	size_t value_line; /* offset of the YAML line after "- name: PASSWORD"; or 0 */
	bool replaced;
	bool guessing;	/* true if values that only look secret are redacted too */
	bool has_guess; /* true if the text may have such a value */
	struct reach reaches[REACHES];
	struct scan_line line;
	struct scan_key key;
	const struct scan_program *program; /* the program whose arguments follow; or NULL */
};

static inline bool scan_is_blank(char c)
{
	return c == ' ' || c == '\t';
}

static inline bool scan_is_name_byte(char c)
{
	return isalnum((unsigned char)c) || c == '_' || c == '-' || c == '.';
}

/* Fill in t->line for the line that begins at t->at. */
void scan_begin_line(struct scan *t);
bool scan_starts_with(const struct scan *t, size_t at, const char *s);
/* True if `s` ends just before `at`. */
bool scan_follows(const struct scan *t, size_t at, const char *s);
/* Return the length of the first of `words` (NULL-terminated) that matches at `at`, or 0. */
size_t scan_any(const struct scan *t, size_t at, const char *const *words);
/* The first position from `at` whose byte is not in `set`. */
size_t scan_skip(const struct scan *t, size_t at, const char *set);
/* Like scan_skip, but also skip letters and digits. */
size_t scan_run_end(const struct scan *t, size_t at, const char *set);
size_t scan_line_end(struct scan *t, size_t at);
size_t scan_value_end(struct scan *t, enum reach_type type, size_t at);
/* Return the end of a quoted value whose text begins at `at`. In JSON within JSON, `depth`
 * backslashes precede the closing quote. An unclosed value ends with the line. */
size_t scan_quoted_end(struct scan *t, size_t at, char quote, size_t depth);
/* Track open braces and strings up to offset `at`, which must not decrease between calls. */
void scan_advance(struct scan *t, size_t at);
bool scan_in_rule(struct scan *t);

/* Copy the text before `from`, and replace the secret [from, to) by a token inside `quote`. */
void scan_put_token(struct scan *t, size_t from, size_t to, const char *quote);
/* Redact a value, except for any commands in it. Return false if the value is not secret. */
bool scan_replace(struct scan *t, size_t from, size_t to, const char *quote);

/* Each of these redacts a secret found at t->at, and returns true if t->at has moved. */
bool scan_form(struct scan *t);
bool scan_line_form(struct scan *t); /* redacts formats like .pgpass; call at a line's start */
bool scan_argument(struct scan *t);  /* redacts secret arguments; call at a word's start */

#endif
