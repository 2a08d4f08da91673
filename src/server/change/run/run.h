/*
 * What happens after the approval: applying wave by wave, verifying, rolling back, and committing
 * the record. Start reading at run.c.
 */
#ifndef OPSDECK_SERVER_CHANGE_RUN_RUN_H
#define OPSDECK_SERVER_CHANGE_RUN_RUN_H

#include "server/change/state/state.h"

/* ---- commit.c ---- */

/* Fail if the record of a change with this decision could not be committed. */
int change_preflight(struct server_core *core, const struct change *c, struct err *e) WARN_UNUSED;
/*
 * Commit the record of a change, and accept that commit. A verified change moves to state
 * `committed`, or `uncommitted` on failure. The audit log names the sender of `r`, which may be
 * NULL. If that sender must sign the commit, *offer becomes the response that asks for the
 * signature; the caller frees *offer. `e` must not be NULL.
 */
int change_commit(struct server_core *core, struct change *c, struct req *r, struct doc **offer,
	struct err *e) WARN_UNUSED;

typedef void committed_fn(void *arg);
/*
 * Fetch the remote, then commit as change_commit does; a failure is logged. The work is spread over
 * several turns of the event loop, since committing is slow in a large fleet. The caller must hold
 * the server (core_hold) and keep `c` until `fn` is called.
 */
void change_commit_start(struct server_core *core, struct change *c, committed_fn *fn, void *arg);

/* ---- update_references.c: update references so that a change does not show as drift ---- */

struct plan_part;

/*
 * Build the reference updates that follow from the first `waves` groups of changed hosts. If
 * `with_own` is set, add the updates that the proposal lists explicitly. The caller finishes *out.
 */
void follow_references(struct proposal *out, const struct server_core *core, const struct change *c,
	size_t waves, bool with_own);

/*
 * Run the checks whose references a change may update as a side effect. Before the change, the run
 * records the existing drift; afterwards, the differences that the change explains. `fn` is called
 * once, from the event loop. All pointers must stay valid until then.
 */
struct follow_spec {
	struct server_core *core;
	const struct proposal *plan, *wave;
	struct outcome *outcome;
	bool before;
	void (*fn)(void *arg);
	void *arg;
};

void follow_read(const struct follow_spec *spec);
/* True if the plan may automatically update this check's reference on that host. */
bool follow_concerns(const struct proposal *p, const char *host, const struct check *c);
/* Return the first line pattern that the proposal predicted but that did not appear, or NULL. */
const char *follow_missing(
	const struct server_core *core, const struct outcome *o, const struct verify *v);

/* True if a step stops this item of a check, or if the plan explains or announces one of the item's
 * `changes`. These are lines of the reference, as "+LINE" and "-LINE". */
bool follow_intends(const struct proposal *plan, const char *host, const struct check *c,
	const char *item, const struct strs *changes);
/* Return the plan's step that writes the reference "HOST/CHECK", or NULL. */
const struct step *follow_own_reference(const struct proposal *plan, const char *key);
/* Set the content of a reference step in *refs, or add that step. NULL removes the file. */
void follow_put(struct proposal *refs, const char *path, const char *data, size_t n);

/* ---- regressions.c ---- */

/* `failed` is borrowed. It names the services that no longer work, or is NULL. */
typedef void regression_fn(void *arg, const char *failed);

/* All pointers must stay valid until on_end, which is called once, from the event loop. */
struct regression_spec {
	struct server_core *core;
	const struct proposal *plan, *wave;
	struct outcome *outcome;
	bool after_rollback; /* true if what the plan stops on purpose must work again too */
	void (*on_step)(void *arg, const struct step_run *r);
	regression_fn *on_end;
	void *arg;
};

/* Record in the outcome which services, units and containers work before a wave is applied. */
void regressions_record(const struct regression_spec *spec);
/* Wait until all that worked before the wave works again, or until the checks' time is up. */
void regressions_find(const struct regression_spec *spec);

/* ---- verify_login.c ---- */

/*
 * Verify that an SSH host is up, is not shutting down, and admits new logins and sudo, testing the
 * read-only login first. A connection that is already open would outlive a lock-out. All pointers
 * must stay valid until on_end.
 */
struct login_spec {
	struct server_core *core;
	struct apply_env env;
	const struct host *host;
	const char *nonce;  /* identifies jobs that must still be applied; NULL after a rollback */
	bool may_reboot;    /* true to wait for a reboot to finish, unless changes are frozen */
	int64_t applied_ms; /* monotonic time of the change; only later reboots count */
	/* Called once, from the event loop. `failed` (borrowed) is NULL on success. */
	void (*on_end)(void *arg, const char *failed);
	void *arg;
};

void login_start(const struct login_spec *spec);

/* ---- verify_own_login.c ---- */

/* `failed` is NULL on success. `lost_login` is true if a login was tried and failed. */
typedef void own_login_fn(void *arg, const char *failed, bool lost_login);

/*
 * A change can lock its approver out while opsdeck's logins still work, so after a risky change the
 * approver's client tests the approver's login. The server asks for the test in the response to
 * *req, and then stores the client's `confirm` request in *req. All pointers must stay valid until
 * the test ends.
 */
struct own_login_spec {
	struct server_core *core;
	const struct change *change;
	const struct plan_part *wave;
	struct req **req; /* points to the approver's unanswered request, or to NULL */
	bool after_rollback;
	void (*on_step)(void *arg, const struct step_run *r);
	own_login_fn *on_end; /* completion callback; called immediately if no login is needed */
	void *arg;
};

void own_login_start(const struct own_login_spec *spec);
/* Ask the approver's client whether to keep a change although a service has failed. on_end gets
 * NULL for a yes, and otherwise the text `objection`, which is copied. */
void ask_to_keep(const struct own_login_spec *spec, const char *objection);

/* ---- verify.c ---- */

/*
 * Verify a wave: the changed hosts must admit new logins, checks must be ok, and commands must exit
 * with 0, each in time and for long enough (struct patience). Checks see the references and params
 * that the change brings. A freeze fails the verification. All pointers must stay valid until
 * on_end.
 */
struct verify_spec {
	struct server_core *core;
	const struct change *change;
	struct apply_env env; /* the plan and context for the current wave of hosts */
	int64_t applied_ms;   /* monotonic time when the current wave of hosts began */
	bool resumed;	     /* true after a server restart, so that no verify command runs twice */
	bool after_rollback; /* true to verify only that the logins work */
	struct outcome *outcome; /* receives the result of each verify entry */
	void (*on_step)(void *arg, const struct step_run *r);
	/* Called once. `failed` is NULL on success; `lost_login` is true if a login failed. */
	void (*on_end)(void *arg, const char *failed, bool lost_login);
	void *arg;
};

void verify_start(const struct verify_spec *spec);

/* ---- expected_changes.c ---- */

/* True if the plan does more on the host than change files, and so could affect any check. */
bool plan_runs_programs_on(const struct proposal *plan, const char *host);

/*
 * Record which findings the current wave of hosts is expected to affect, or clear that record once
 * the wave has ended. Fails only if the store does.
 */
int change_expect(struct server_core *core, const struct change *c, const struct plan_part *wave,
	struct err *e) WARN_UNUSED;

/* ---- run.c: these take `c`, which must pass binding_check_size, and answer `r` at the end ---- */

/* Check that nothing has changed since the review, then apply, verify and commit. */
void change_run_start(struct server_core *core, struct change *c, struct req *r);
/* Start no further step of the change that is being applied, if any, and roll back what was done.
 */
void change_run_stop(struct server_core *core, const char *why);
/* After a restart: find out how the jobs have ended, and go on from there. Starts no job. */
void change_run_resume(struct server_core *core, struct change *c);
/* Resolve an interrupted or held change, and commit the record. `rollback` first undoes the
 * jobs. */
void change_run_resolve(struct server_core *core, struct change *c, bool rollback,
	const char *reason, struct req *r);

#endif
