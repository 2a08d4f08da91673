/*
 * The parsers behind parse.h, one per format. For this directory only.
 *
 * The caller frees the docs, and there are none after a failure. The parsers fail with ERR_INPUT if
 * the text is not in the format, and with ERR_LIMIT (parse_dig: ERR_INPUT) if the text is too
 * large.
 */
#ifndef OPSDECK_JUDGE_PARSE_READERS_H
#define OPSDECK_JUDGE_PARSE_READERS_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/codec/redact/redact.h"

struct buf;
struct doc;

/* Limits for one command's output. Larger output fails to parse; nothing is dropped silently. */
#define PARSE_FIELDS_MAX 4096
#define PARSE_ROWS_MAX 50000
#define PARSE_COLUMNS_MAX 64

/* Return the map of options under `read:`, or NULL if that is a plain word. */
const struct doc *parse_options(const struct doc *command);

/* `options` is the map of `read:`, or NULL. `name` is used in error messages. */
int parse_fields(struct doc **out, const char *s, size_t n, const struct doc *options,
	struct err *e) WARN_UNUSED;
int parse_table(struct doc **out, const char *s, size_t n, const struct doc *options,
	struct err *e) WARN_UNUSED;
int parse_lines(struct doc **out, const char *s, size_t n, struct err *e) WARN_UNUSED;
/* Return a list of replies: {status, flags, question, asked, server, port, ms, records, authority,
 * error}, with only the keys that were printed. A record is {name, ttl, class, type, data}. */
int parse_dig(struct doc **out, const char *s, size_t n, struct err *e) WARN_UNUSED;
int parse_json(struct doc **out, const char *s, size_t n, const struct doc *options,
	const char *name, struct err *e) WARN_UNUSED;
int parse_json_lines(struct doc **out, const char *s, size_t n, const struct doc *options,
	const char *name, struct err *e) WARN_UNUSED;
int parse_nagios(
	struct doc **out, const char *s, size_t n, int exit_status, struct err *e) WARN_UNUSED;
int parse_http(struct doc **out, const char *s, size_t n, const char *err, size_t err_len,
	int exit_status, struct err *e) WARN_UNUSED;
/* Parse log lines. now_ms, the time of reading, supplies the year for dates that lack one. */
int parse_log(struct doc **out, const char *s, size_t n, int64_t now_ms, struct err *e) WARN_UNUSED;
int parse_sections(struct doc **out, const char *s, size_t n, const struct doc *options,
	struct err *e) WARN_UNUSED;
/* Make one text of an archive of /etc/sudoers and /etc/sudoers.d, with the files that sudo reads.
 * Other input is copied. */
int parse_sudoers(struct buf *text, const char *s, size_t n, struct err *e) WARN_UNUSED;
int parse_openmetrics(struct doc **out, const char *s, size_t n, const struct doc *options,
	struct err *e) WARN_UNUSED;

/*
 * Parse a tar archive. `value` gets the entries with redacted text, `raw` the entries with original
 * contents, and `text` a listing without contents, for the store.
 */
int parse_tar(struct doc **value, struct doc **raw, struct buf *text, const char *s, size_t n,
	const struct doc *options, const struct redact *redact, struct err *e) WARN_UNUSED;
/* Add a file's size, hash and redacted text to the map `value`; `raw` is the unredacted entry. */
void parse_content(struct doc *value, const struct doc *raw, const struct doc *options,
	const struct redact *redact);
/* Parse the file listing of host/watch.sh. `value` gets {files: COUNT, blind: [{why, path}]}, where
 * "blind" lists unreadable paths. `raw` gets the files, with any contents and hashes,
 * unredacted. */
int parse_watch(struct doc **value, struct doc **raw, struct buf *text, const char *s, size_t n,
	struct err *e) WARN_UNUSED;
/* Redact the file entries from parse_watch, and return them in parse_tar's format. Caller frees. */
struct doc *parse_watch_entries(
	const struct doc *raw, const struct doc *options, const struct redact *redact);

#endif
