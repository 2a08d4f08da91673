/*
 * The audit log: a chain of rows, each with a hash over itself and the row before it, so that a
 * changed or missing row shows.
 *
 * hash = lower-case hex SHA-256 over the canonical JSON (keys sorted by bytes, no blanks) of
 *   {"allowed":BOOL,"at_ms":N,"detail":TEXT,"prev":TEXT,"request":TEXT,"role":TEXT,"seq":N,
 *    "subject":TEXT,"uid":N,"who":TEXT}
 * `prev` is the hash of the row before ("" for row 1), `detail` is JSON text in a string, and a
 * missing TEXT is null. `seq` counts from 1 without a gap. The number of rows and the last hash are
 * also kept outside of the table (counter "audit", meta "audit_head"), to detect a cut tail.
 * Commits carry the last hash too, to detect that somebody restored an older store.
 *
 * Old rows are deleted from the start. The number and hash of the last deleted row are kept
 * (counter and meta "audit_base"). One expired row stays, as proof that nothing newer is missing.
 */
#ifndef OPSDECK_STORE_CHANGES_AUDIT_H
#define OPSDECK_STORE_CHANGES_AUDIT_H

#include "base/hash.h"

struct audit_row;

/* A row expires when it has this age, and is not among that many newest rows. */
#define AUDIT_KEEP_MS ((int64_t)730 * 86400 * 1000)
#define AUDIT_KEEP_ROWS 10000

/*
 * Request names of the audit rows that record a lost or restored store. The column `subject` holds
 * the last commit at that time, preceded after a restore by the time of the backup.
 */
#define AUDIT_STORE_LOST "store-lost"
#define AUDIT_STORE_RESTORED "store-restored"

void audit_hash(char out[SHA256_HEX], const struct audit_row *r, const char *prev);

/* Describe the data loss that a store-lost or store-restored row records. Caller frees. */
char *audit_restart_text(const struct audit_row *r);

#endif
