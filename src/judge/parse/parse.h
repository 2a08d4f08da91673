/*
 * src/judge/parse/ decides how a command's output is read: it parses one raw sample into a value,
 * in the format that the check's `read:` names. The input is untrusted. parse_sample() is the entry
 * point; read readers.h next, which lists the parsers.
 */
#ifndef OPSDECK_JUDGE_PARSE_PARSE_H
#define OPSDECK_JUDGE_PARSE_PARSE_H

#include <stddef.h>

#include "base/err.h"
#include "base/codec/redact/redact.h"
#include "model/finding/sample.h"

struct doc;

enum parse_state {
	PARSE_READ,
	PARSE_ABSENT, /* the command was skipped: its `present:` path does not exist */
	PARSE_FAILED, /* the command failed, or its output is unreadable */
	PARSE_SUDO_MISSING,
	PARSE_STATE_COUNT
};

struct parsed {
	enum parse_state state;
	struct doc *value; /* the parsed, redacted output; NULL unless PARSE_READ */
	struct doc *raw;   /* tar only: unredacted entries, for comparing and adopting; or NULL */
	char *why;	   /* why parsing failed or sudo refused; one line, redacted */
	char *out;	   /* redacted stdout as text, safe to store */
	size_t out_len;
	char *err; /* redacted stderr */
	size_t err_len;
	bool too_large; /* true if the output exceeded the limit on lines or fields */
};

/*
 * Parse a sample. `command` is the command's map in check.yml; its keys read, sudo, exits and empty
 * are used. Never fails: unreadable output yields PARSE_FAILED. Without `redact` nothing is
 * redacted. The caller frees *out with parsed_finish.
 */
void parse_sample(struct parsed *out, const struct doc *command, const struct sample *s,
	const struct redact *redact);
void parsed_finish(struct parsed *p);

/* Check a command's `read:` options when a check is loaded. The error names file, line and
 * column. */
int parse_check_options(const struct doc *command, const char *source, struct err *e) WARN_UNUSED;
/* Return the name of the reader that a command uses; borrowed. */
const char *parse_type(const struct doc *command);

#endif
