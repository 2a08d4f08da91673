/*
 * What happens after the approval: applying wave by wave, verifying, rolling back, and committing
 * the record. Start reading at run.c.
 */
#ifndef OPSDECK_SERVER_CHANGE_RUN_RUN_H
#define OPSDECK_SERVER_CHANGE_RUN_RUN_H

#include "server/change/run/commit.h"
#include "server/change/run/expected_changes.h"
#include "server/change/run/update_references.h"
#include "server/change/state/state.h"

/* ---- regressions.c ---- */

/* `failed` is borrowed. It names the services that no longer work, or is NULL. */
typedef void regression_fn(void *arg, const char *failed);

/* All pointers must stay valid until on_end, which is called once, from the event loop. */
struct regression_spec {
	struct server_core *core;
	const struct change *change;
	const struct proposal *plan, *wave;
	struct outcome *outcome;
	const struct strs *untestable; /* as in the binding */
	struct strs *broken; /* gains the unit behind each failure on a changed host, or "?" */
	bool after_rollback; /* true if what the plan stops on purpose must work again too */
	bool is_attended;    /* true if the approver is there to be asked */
	void (*on_step)(void *arg, const struct step_run *r);
	regression_fn *on_end;
	void *arg;
};

/* Record in the outcome which services, units and containers work before a wave is applied. If a
 * check that is not untestable has no result after several tries, `failed` says why. */
void regressions_record(const struct regression_spec *spec);
/* Wait until all that worked before the wave works again, or until the checks' time is up. */
void regressions_find(const struct regression_spec *spec);
/* True if the finding is ok, or only says that the certificates of sites will expire soon. */
bool regressions_is_working(const struct check *c, const struct finding *f);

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

/* ---- ask_approver.c ---- */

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
	struct change *change;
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

/* ---- run.c: these take `c`, which must pass binding_check_size, and answer `r` at the end ---- */

/* Check that nothing has changed since the review, then apply, verify and commit. */
void change_run_start(struct server_core *core, struct change *c, struct req *r);
/* Revoke the permits of a change that has not started, and let it wait for a new decision. */
void change_run_cancel(struct server_core *core, struct change *c, struct req *r, const char *why);
/* Start no further step of any running change, and roll back what was done. */
void change_run_stop(struct server_core *core, const char *why);
/* After a restart: find out how the jobs have ended, and go on from there. Further waves start only
 * if the server was waiting for the bastion's reboot. */
void change_run_resume(struct server_core *core, struct change *c);
/* Resolve an interrupted or held change, and commit the record. `rollback` first undoes the
 * jobs. */
void change_run_resolve(struct server_core *core, struct change *c, bool rollback,
	const char *reason, struct req *r);

#endif
