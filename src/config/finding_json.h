/*
 * Findings, samples and transitions as JSON: the stable format of --json and of the server's
 * answers.
 *
 * The caller frees each doc.
 */
#ifndef OPSDECK_CONFIG_FINDING_JSON_H
#define OPSDECK_CONFIG_FINDING_JSON_H

#include <stddef.h>

struct doc;
struct finding;
struct sample;
struct transition;
struct value;

/* Convert a finding to JSON: {host, check, state, condition, summary, at, since, every_seconds,
 * added, removed, fingerprint, items, metrics}; with `whole` also facts and diff. Times are RFC
 * 3339, or null. */
struct doc *finding_to_doc(const struct finding *f, bool whole);
/* Convert a sample to JSON: {check, command, status, exit, stdout, stderr, truncated, at,
 * duration_ms, note}. Texts are cut after `max` bytes; then `truncated` is true. */
struct doc *sample_to_doc(const struct sample *s, size_t max);
/* Return the finding's items as [{name, state, text}, ...]. */
struct doc *finding_items_to_doc(const struct finding *f);
/* Convert a table cell to JSON: a number, a string, {value, text} for both, or null. */
struct doc *value_to_doc(const struct value *v);
/* Return the state change as {at, host, check, from, to, summary, cause}. */
struct doc *transition_to_doc(const struct transition *t);
/* Return a time as an RFC 3339 string, or null for 0. */
struct doc *time_to_doc(long long ms);
long long time_from_doc(const struct doc *d, const char *key); /* 0 if `key` holds no valid time */

#endif
