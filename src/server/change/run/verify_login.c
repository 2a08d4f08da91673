#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "server/change/apply/reboots.h"
#include "server/change/run/run.h"
#include "io/transport.h"

#define CONFIRM_KEY_MS 30000 /* time for the operator to confirm the use of an SSH key */
#define WITHIN_MS 30000	     /* time allowed for a login; enough for a restart of sshd */
#define REBOOT_MS 900000     /* time allowed for a reboot, even of a hypervisor with guests */
#define PAUSE_MS 2000
#define REFUSED_PAUSE_MS 10000

struct login_run {
	struct login_spec spec;
	enum identity identity;
	int64_t began_ms; /* monotonic time when the login test began */
	bool must_reboot; /* true if the plan reboots the host, or a shutdown was scheduled */
	bool rebooting;	  /* true if a reboot may be under way, so the login may take long */
};

/* Ask the runner for the system's state. An answer proves that both the login and sudo work. */
static void query_system(struct login_run *l, bool new_login, transport_done_fn *fn)
{
	CLEANUP_FREE char *text =
		l->identity == IDENTITY_APPLY && l->spec.nonce
			? xasprintf("intact %s-%s 0\n", l->spec.env.plan->id, l->spec.nonce)
			: xstrdup("system\n");

	runner_send(&l->spec.env,
		&(struct runner_request){.host = l->spec.host,
			.identity = l->identity,
			.text = text,
			.new_login = new_login,
			.wait_ms = CONFIRM_KEY_MS},
		fn, l);
}

static bool is_stopping(const struct transport_result *r)
{
	return strstr(buf_str(&r->out), "system-state=stopping\n");
}

static bool is_scheduled(const struct transport_result *r)
{
	return strstr(buf_str(&r->out), "shutdown=scheduled\n");
}

static void notice_reboot(struct login_run *l, const struct transport_result *r)
{
	if (!l->spec.may_reboot)
		return;
	l->must_reboot = l->must_reboot || is_scheduled(r);
	l->rebooting = l->rebooting || l->must_reboot || is_stopping(r);
}

/* Return why the host is not yet ready after a change, or NULL. */
static const char *not_ready_reason(
	const struct login_run *l, const struct transport_result *r, struct err *e)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	const char *out = buf_str(&r->out), *age = strstr(out, "system-age=");
	int64_t since_apply_s = (clock_mono(l->spec.env.clock) - l->spec.applied_ms) / 1000;

	if (!r->ended)
		return r->error.msg;
	if (!age)
		return runner_answer(&lines, l->spec.host, r, e)
			       ? e->msg
			       : "the host runner's answer is incomplete";
	if (is_stopping(r))
		return "the host is shutting down";
	if (is_scheduled(r))
		return "the host is about to shut down";
	if (l->must_reboot && strtoll(strchr(age, '=') + 1, NULL, 10) > since_apply_s)
		return "the host has not rebooted";
	if (l->rebooting && (strstr(out, "system-state=starting\n") ||
				    strstr(out, "system-state=initializing\n")))
		return "the host is still starting";
	return runner_answer(&lines, l->spec.host, r, e) ? e->msg : NULL;
}

/* Report the result of the login test, and free `l` and `failed`. */
static void end_login_test(struct login_run *l, char *failed)
{
	l->spec.on_end(l->spec.arg, failed);
	free(failed);
	free(l);
}

static void try_login(void *arg);

static void on_attempt(void *arg, struct transport_result *r)
{
	struct login_run *l = arg;
	struct err e = {0};
	const char *why = not_ready_reason(l, r, &e);
	bool refused = r->ended ? e.code == ERR_MISSING : r->error.code == ERR_REFUSED;
	int64_t waited = clock_mono(l->spec.env.clock) - l->began_ms;
	bool retry;

	if (!why && l->identity == IDENTITY_READ) {
		l->identity = IDENTITY_APPLY;
		try_login(l);
		return;
	}
	if (!why) {
		end_login_test(l, NULL);
		return;
	}
	notice_reboot(l, r);
	/* Retry a refused login only during a reboot (pam_nologin), to avoid being banned. */
	retry = l->rebooting ? waited < REBOOT_MS : waited < WITHIN_MS && !refused && !r->ended;
	if (retry && e.code != ERR_INPUT) /* do not retry a request that the runner has refused */
		loop_timer_add(
			l->spec.env.loop, refused ? REFUSED_PAUSE_MS : PAUSE_MS, try_login, l);
	else
		end_login_test(l, xasprintf("as %s: %s", l->spec.host->user[l->identity], why));
}

static void try_login(void *arg)
{
	struct login_run *l = arg;
	char *frozen = l->rebooting ? change_frozen(l->spec.core) : NULL;

	if (frozen)
		end_login_test(l, frozen);
	else
		query_system(l, true, on_attempt);
}

static void on_state(void *arg, struct transport_result *r)
{
	struct login_run *l = arg;

	notice_reboot(l, r);
	try_login(l);
}

void login_start(const struct login_spec *spec)
{
	struct login_run *l = xcalloc(1, sizeof *l);

	*l = (struct login_run){
		.spec = *spec, .identity = IDENTITY_READ, .began_ms = clock_mono(spec->env.clock)};
	l->rebooting = spec->may_reboot && proposal_reboots(spec->env.plan, spec->host->name);
	l->must_reboot = l->rebooting && proposal_must_reboot(spec->env.plan, spec->host->name);
	/* First ask over the existing connection whether a script has started a reboot. */
	if (spec->may_reboot && !l->rebooting)
		query_system(l, false, on_state);
	else
		query_system(l, true, on_attempt);
}
