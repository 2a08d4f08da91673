/* What the server asks of the approver's client during a change: to log in, or to overrule a probe.
 */
#include "config.h"

#include <string.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/safe.h"
#include "server/change/apply/jobs.h"
#include "server/change/apply/waves.h"
#include "server/change/run/run.h"
#include "base/codec/doc.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"

#define WAIT_MS 120000 /* time for the approver to log in, perhaps with a passphrase */
#define KEEP_WAIT_MS (KEEP_SECONDS * 1000 + 5000)
#define PER_HOST_MS 15000
#define FIRST_INDEX 4000 /* step number of the approver's first login test */
#define SHOWN_MAX 500
#define TITLE "the approver's new login"

struct own_login {
	struct own_login_spec spec;
	struct own_login *next;
	struct strs hosts;
	struct loop_timer *timer;
	int64_t began_ms; /* wall-clock time when the login test began */
	bool lost_login;
	char *objection; /* what has failed, if the approver is asked to keep the change; or NULL */
};

/* Return the link to a change's open question, or the end of the list. */
static struct own_login **find_question(struct server_core *core, const char *id)
{
	struct own_login **link = &changes_of(core)->own_logins;

	while (*link && !str_eq((*link)->spec.change->row.p.id, id))
		link = &(*link)->next;
	return link;
}

static void report_login(const struct own_login *o, const char *host, const char *why)
{
	struct step_run step = {.index = FIRST_INDEX,
		.phase = xstrdup(o->spec.after_rollback ? "rollback" : "verify"),
		.host = xstrdup(host),
		.title = xstrdup(TITLE),
		.routine = !o->spec.after_rollback,
		.state = xstrdup(why ? "failed" : "ok"),
		.started_ms = o->began_ms,
		.ended_ms = clock_wall(o->spec.core->clock),
		.output = xstrdup(why ? why : "")};

	o->spec.on_step(o->spec.arg, &step);
	step_run_finish(&step);
}

/* End the approver's login test. `why` says why the login to hosts[at] failed, or is NULL. */
static void end_own_login(struct own_login *o, struct req *r, size_t at, const char *why)
{
	CLEANUP_FREE char *failed = why ? xasprintf(TITLE " on %s: %s", o->hosts.v[at], why) : NULL;

	*find_question(o->spec.core, o->spec.change->row.p.id) = o->next;
	loop_timer_del(o->timer);
	*o->spec.req = r;
	for (size_t i = 0; i < o->hosts.n && (!why || i <= at); i++)
		report_login(o, o->hosts.v[i], i == at ? why : NULL);
	o->spec.on_end(o->spec.arg, o->objection ? o->objection : failed, o->lost_login);
	free(o->objection);
	strs_finish(&o->hosts);
	free(o);
}

static void on_timeout(void *arg)
{
	struct own_login *o = arg;

	o->timer = NULL;
	end_own_login(
		o, NULL, 0, o->objection ? NULL : "the approver's client did not answer in time");
}

/* Receive the result of the approver's login test. Request: {id, host?, error?}; `error` means that
 * the login to `host` failed. After ask_to_keep it is {id, keep}. Response: see change_answer, or a
 * request for another login. */
int handle_confirm(struct req *r, struct err *e)
{
	const char *id = req_str(r, "id", e), *error = doc_get_str(r->args, "error", NULL);
	struct own_login *o = *find_question(r->core, id);
	const struct redact redact = core_redact(r->core);
	CLEANUP_FREE char *plain = error ? redact_str(&redact, error) : NULL;
	CLEANUP(buf_finish) struct buf why = {0};
	size_t at = 0;

	if (!id)
		return -1;
	if (!o)
		return err_set(e, ERR_CONFLICT,
			"the change %.32s no longer waits for your answer: see `opsdeck "
			"proposal show %.32s`",
			id, id);
	if (r->uid != o->spec.change->row.decision.uid)
		return err_set(e, ERR_REFUSED,
			"only the operator who approved %s can confirm that their login still "
			"works",
			id);
	if (o->objection) {
		if (doc_get_bool(r->args, "keep", false))
			free(TAKE(o->objection));
		end_own_login(o, r, 0, NULL);
		return 0;
	}
	for (size_t i = 0; i < o->hosts.n; i++)
		if (str_eq(o->hosts.v[i], doc_get_str(r->args, "host", NULL)))
			at = i;
	o->lost_login = error;
	if (plain)
		safe_text(&why, plain, strnlen(plain, SHOWN_MAX), SAFE_TEXT);
	end_own_login(o, r, at, plain ? buf_str(&why) : NULL);
	return 0;
}

static void send_question(struct own_login *o)
{
	struct doc *question = doc_new_map();
	int64_t wait_ms = o->objection ? KEEP_WAIT_MS : WAIT_MS + PER_HOST_MS * (int64_t)o->hosts.n;

	if (o->objection)
		doc_set_str(question, "objection", o->objection);
	else
		doc_set_strs(question, "login", &o->hosts);
	*find_question(o->spec.core, o->spec.change->row.p.id) = o;
	o->timer = loop_timer_add(o->spec.core->loop, wait_ms, on_timeout, o);
	req_answer(TAKE(*o->spec.req), question);
}

void own_login_start(const struct own_login_spec *spec)
{
	struct own_login *o = xcalloc(1, sizeof *o);
	CLEANUP(strs_finish) struct strs changed = {0};
	const struct plan_part *wave = spec->wave;
	struct req *r = *spec->req;

	*o = (struct own_login){.spec = *spec, .began_ms = clock_wall(spec->core->clock)};
	proposal_changed_hosts(&changed, &wave->plan);
	for (size_t i = 0; i < changed.n; i++)
		if (proposal_needs_own_login(&wave->plan,
			    fleet_host(spec->core->estate->fleet, changed.v[i]), wave->targets))
			strs_add(&o->hosts, changed.v[i]);
	if (!o->hosts.n)
		end_own_login(o, r, 0, NULL);
	else if (!r || !r->conn)
		end_own_login(o, r, 0, "the approver's client is no longer connected");
	else
		send_question(o);
}

void ask_to_keep(const struct own_login_spec *spec, const char *objection)
{
	struct own_login *o = xcalloc(1, sizeof *o);
	struct req *r = *spec->req;

	*o = (struct own_login){.spec = *spec, .objection = xstrdup(objection)};
	if (r && r->conn)
		send_question(o);
	else
		end_own_login(o, r, 0, NULL);
}
