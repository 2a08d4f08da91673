/*
 * Stores which findings the operator was notified of, and the periods in which findings are
 * expected to change. The functions fail only if the store cannot be opened, read or written.
 */
#ifndef OPSDECK_STORE_FINDINGS_ALERT_H
#define OPSDECK_STORE_FINDINGS_ALERT_H

#include "base/err.h"
#include "model/finding/alert.h"

struct reader;
struct snapshot;
struct store;

/*
 * Like reader_update, but with only the findings that are not ok or have a stored alert. Proposals
 * are read only if a problem followed a change. *snap is NULL or from an earlier call; an error
 * sets *snap to NULL. The caller frees *snap with snapshot_free.
 */
int reader_problems(struct reader *r, struct snapshot **snap, struct err *e) WARN_UNUSED;

/* Read all stored alerts. Call alert_list_finish, also after an error. */
int store_get_alerts(struct store *s, struct alert_list *out, struct err *e) WARN_UNUSED;
/* Write the alerts that changed, and delete those that are over. */
int store_put_alerts(struct store *s, const struct alert_list *l, struct err *e) WARN_UNUSED;

/*
 * Record a period in which findings are expected to change, or update the end of an existing
 * period. State changes during the period are attributed to c->cause, unless another cause is
 * known.
 */
int store_expect(struct store *s, const struct expected_change *c, struct err *e) WARN_UNUSED;
/* End the periods in which a proposal is expected to change findings. */
int store_end_expected(struct store *s, const char *id, struct err *e) WARN_UNUSED;
/*
 * List the periods of expected change that are open or ended in the last hour, sorted by host, then
 * by end time. Call expected_changes_free, also after an error.
 */
int store_get_expected(
	struct store *s, struct expected_change **out, size_t *n, struct err *e) WARN_UNUSED;
/* List host, check and at_ms of each bad result after since_ms that has not been seen often enough
 * to replace the current finding, sorted by host. Call findings_free, also after an error. */
int store_get_suspects(struct store *s, int64_t since_ms, struct finding **out, size_t *n,
	struct err *e) WARN_UNUSED;

/* Note that the check's current problem came after the proposal `id`. */
int store_blame_change(struct store *s, const char *host, const char *check, const char *id,
	struct err *e) WARN_UNUSED;

#endif
