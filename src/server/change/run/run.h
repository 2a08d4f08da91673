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
 * Commit the record, and accept that commit. A verified or uncommitted change becomes committed; if
 * the commit fails, verified becomes uncommitted. `r` (may be NULL) is named in the audit log. If
 * the approver signs and `r` is theirs, *offer may become an answer that asks for the signature.
 * The caller frees it. `e` must not be NULL.
 */
int change_commit(struct server_core *core, struct change *c, struct req *r, struct doc **offer,
	struct err *e) WARN_UNUSED;

typedef void committed_fn(void *arg);
/* Fetch what others have pushed, and do the same without a request; a failure is logged. It takes
 * several rounds of the loop, since each part is long in a large fleet. The caller holds the server
 * and keeps `c` until `fn` is called. */
void change_commit_start(struct server_core *core, struct change *c, committed_fn *fn, void *arg);

/* ---- update_references.c: references follow a change, so that it is not drift ---- */

struct plan_part;

/*
 * Make a plan of reference steps only: those of the change if `with_own`, and those that follow
 * from its outcome on the hosts of the first `waves` waves. The caller finishes *out.
 */
void follow_references(struct proposal *out, const struct server_core *core, const struct change *c,
	size_t waves, bool with_own);

/* Ask the hosts of a wave which lines differ from the references that follow its steps (`follows`
 * in check.yml) or that it announces. Before the change, note them as the outcome's `drifted`;
 * after it, note those that the change explains as `followed`. `fn` is called once, from the loop.
 * All pointers are borrowed until then. */
struct follow_spec {
	struct server_core *core;
	const struct proposal *plan, *wave;
	struct outcome *outcome;
	bool before;
	void (*fn)(void *arg);
	void *arg;
};

void follow_read(const struct follow_spec *spec);
/* True if lines of this check's reference may follow the plan on that host. */
bool follow_concerns(const struct proposal *p, const char *host, const struct check *c);
/* The first pattern of the entry that no line fits, of those that have changed or that the
 * reference has; NULL if there is none. Borrowed. */
const char *follow_missing(
	const struct server_core *core, const struct outcome *o, const struct verify *v);

/* ---- verify_login.c ---- */

/* Show that an SSH host is up, is not shutting down, and admits new logins and their sudo, the read
 * login first. A connection that is already open would outlive a lock-out. All pointers are
 * borrowed until on_end.
 */
struct login_spec {
	struct server_core *core;
	struct apply_env env;
	const struct host *host;
	const char *nonce;  /* of the jobs that must not have been undone; NULL after a rollback */
	bool may_reboot;    /* if it does, wait until it is back or the estate is frozen */
	int64_t applied_ms; /* monotonic: a reboot counts if it came after this time */
	/* Called once, from the loop. `failed` (borrowed) is NULL on success. */
	void (*on_end)(void *arg, const char *failed);
	void *arg;
};

void login_start(const struct login_spec *spec);

/* ---- verify_own_login.c ---- */

/* `failed` is NULL on success. `lost_login` is true if a login was tried in vain. */
typedef void own_login_fn(void *arg, const char *failed, bool lost_login);

/* A change can lock its approver out, and still let opsdeck's logins in. Where the wave could do
 * that (proposal_needs_own_login), have the approver's client log in again. The question is the
 * answer to *req, and the client's reply, the request `confirm`, takes its place. All pointers are
 * borrowed until on_end. */
struct own_login_spec {
	struct server_core *core;
	const struct change *change;
	const struct plan_part *wave;
	struct req **req; /* *req is NULL while there is none to answer */
	bool after_rollback;
	void (*on_step)(void *arg, const struct step_run *r);
	own_login_fn *on_end; /* at once if there is nothing to wait for */
	void *arg;
};

void own_login_start(const struct own_login_spec *spec);

/* ---- verify.c ---- */

/* Verify a wave: the changed hosts must admit new logins, checks must be ok, and commands must exit
 * with 0, each in time and for long enough (struct patience). Checks see the references and params
 * that the change brings. A freeze fails the verification.
 * All pointers are borrowed until on_end. */
struct verify_spec {
	struct server_core *core;
	const struct change *change;
	struct apply_env env; /* its plan is the wave */
	int64_t applied_ms;   /* as in struct login_spec */
	bool resumed; /* after a restart: leave out the commands, which may have run already */
	bool after_rollback;	 /* only try the logins */
	struct outcome *outcome; /* gets the result of each entry that has ended */
	void (*on_step)(void *arg, const struct step_run *r);
	/* Called once, from the loop. `failed` says what went wrong, or is NULL; `lost_login` is
	 * true if that was a login. */
	void (*on_end)(void *arg, const char *failed, bool lost_login);
	void *arg;
};

void verify_start(const struct verify_spec *spec);

/* ---- expect.c ---- */

/* If the wave is being applied or verified, expect changes of state on the hosts and checks that it
 * concerns. Once it has ended, in any way, stop expecting them. Fails only if the store does. */
int change_expect(struct server_core *core, const struct change *c, const struct plan_part *wave,
	struct err *e) WARN_UNUSED;

/* ---- run.c: these take over `c`, whose binding must have its size, and answer `r` at the end ----
 */

/* Compare everything that was bound with the present, then apply, verify and commit. */
void change_run_start(struct server_core *core, struct change *c, struct req *r);
/* Start no further step of the change that is being applied, if any, and roll back what was done.
 */
void change_run_stop(struct server_core *core, const char *why);
/* After a restart: find out how the jobs have ended, and go on from there. Starts no job. */
void change_run_resume(struct server_core *core, struct change *c);
/* Resolve an interrupted or held change: `rollback` has its jobs undone; the record is
 * committed. */
void change_run_resolve(struct server_core *core, struct change *c, bool rollback,
	const char *reason, struct req *r);

#endif
