/* Build the responses on which an operator's client acts itself: secrets, permits and output. */
#include "config.h"

#include "base/mem.h"
#include "server/change/apply/jobs.h"
#include "server/change/approval/review.h"
#include "server/change/inspect/held_output.h"
#include "server/state/host_keys.h"
#include "base/codec/doc.h"
#include "config/estate.h"
#include "config/fleet/fleet.h"
#include "config/runner/runner.h"
#include "io/ssh/hostkey/known_hosts.h"

#define SPARE_MS 900000 /* extra lifetime of a permit, for logins and other delays */

static void add_machine(struct doc *route, const struct known_hosts *known, const struct hop *at)
{
	struct doc *d = doc_new_map();
	CLEANUP(buf_finish) struct buf keys = {0};

	known_hosts_export_as(&keys, known, at->key_name, at->port, KEYS_ALIAS, KEYS_PORT);
	doc_set_str(d, "name", at->name);
	doc_set_strs(d, "formerly", &at->formerly);
	doc_set_str(d, "address", at->address);
	doc_set_int(d, "port", at->port);
	doc_set_str(d, "login", at->user);
	doc_set_str(d, "keys", buf_str(&keys));
	doc_push(route, d);
}

/* Return the SSH route: the jump hosts, then the host itself. The local host's route is empty. */
static struct doc *route_to(
	const struct host *h, const struct fleet *f, const struct known_hosts *known)
{
	struct doc *route = doc_new_list();
	CLEANUP_FREE char *key_name = xstrdup(host_key_name(h));

	for (size_t i = 0; i < h->hop_count; i++) {
		const struct host *named = fleet_host(f, h->hops[i].name);
		struct hop hop = h->hops[i];

		hop.user = named ? fleet_personal_login(named) : hop.user;
		add_machine(route, known, &hop);
	}
	if (h->transport == TRANSPORT_SSH)
		add_machine(route, known,
			&(struct hop){.name = h->name,
				.formerly = h->formerly,
				.address = h->address,
				.port = h->port,
				.user = fleet_personal_login(h),
				.key_name = key_name});
	return route;
}

/* Return how long permits must last: the change may be queued, and its last job waits until all
 * others are verified. */
static int64_t permit_seconds(
	const struct job_list *jobs, const struct apply_env *env, size_t waves)
{
	int64_t ms = SPARE_MS + env->decision->until_ms - env->decision->at_ms;

	if (env->decision->from_ms)
		return ms / 1000;
	for (const struct planned_job *j = jobs->v; j && j < jobs->v + jobs->n; j++)
		ms += j->total_ms + (j->reboots ? SPARE_MS : 0) + j->job.confirm_seconds * 1000;
	for (size_t i = 0; i < env->plan->verify_count; i++) {
		const struct verify *v = &env->plan->verify[i];
		struct patience p = verify_patience(v, env->fleet, env->catalogue);

		ms += (int64_t)waves * (p.within_ms + p.stays_ms + v->timeout_ms);
	}
	return ms / 1000 < RUNNER_PERMIT_MAX_S ? ms / 1000 : RUNNER_PERMIT_MAX_S;
}

static struct doc *list_jobs(struct server_core *core, const struct job_list *jobs)
{
	CLEANUP(known_hosts_freep) struct known_hosts *known = host_keys_load(core);
	const struct fleet *fleet = core->estate->fleet;
	struct doc *list = doc_new_list();

	for (const struct planned_job *j = jobs->v; j && j < jobs->v + jobs->n; j++) {
		CLEANUP(buf_finish) struct buf text = {0};
		struct doc *d;

		if (j->permit != PERMIT_APPROVER)
			continue;
		job_encode(&text, &j->job);
		doc_push(list, d = doc_new_map());
		doc_set_str(d, "job", buf_str(&text));
		doc_set(d, "route", route_to(fleet_host(fleet, j->job.host), fleet, known));
	}
	return list;
}

struct doc *change_ask_permits(struct server_core *core, const struct change *c)
{
	const struct apply_env env = change_env(core, c);
	CLEANUP(job_list_finish) struct job_list jobs = {0};
	CLEANUP(doc_freep) struct doc *list = NULL;
	struct doc *answer;

	job_list_make(&jobs, &env, &c->row.binding, c->row.decision.nonce);
	list = list_jobs(core, &jobs);
	if (!doc_len(list))
		return NULL;
	answer = doc_new_map();
	doc_set(answer, "permit", TAKE(list));
	doc_set_int(answer, "seconds", permit_seconds(&jobs, &env, c->row.binding.waves.n + 1));
	for (size_t i = 0; i < c->p.hosts.n; i++)
		if (proposal_needs_own_login(
			    &c->p, fleet_host(env.fleet, c->p.hosts.v[i]), c->row.binding.targets))
			doc_set_bool(answer, "asks_again", true);
	doc_set_str(answer, "nonce", c->row.decision.nonce);
	doc_set_str(answer, "review_hash", c->row.shown);
	doc_set(answer, "review", change_json(c->row.review));
	return answer;
}

/* Map each host on which a step has run to its SSH route. The caller frees the result. */
static struct doc *list_routes(struct server_core *core, const struct outcome *o)
{
	CLEANUP(known_hosts_freep) struct known_hosts *known = host_keys_load(core);
	const struct fleet *fleet = core->estate->fleet;
	struct doc *routes = doc_new_map();

	for (size_t i = 0; i < o->step_count; i++) {
		const struct host *h = str_eq(o->steps[i].phase, "apply")
					       ? fleet_host(fleet, o->steps[i].host)
					       : NULL;

		if (h)
			doc_set(routes, h->name, route_to(h, fleet, known));
	}
	return routes;
}

struct doc *change_ask_secrets(struct change *c, const struct req *r)
{
	CLEANUP(strs_finish) struct strs missing = {0};
	struct doc *answer;

	for (const struct step *s = c->p.steps; s < c->p.steps + c->p.step_count; s++) {
		const char *value = doc_get_str(doc_get(r->args, "secrets"), s->object, NULL);

		if (step_fetches(s) && value)
			strmap_set(&c->secrets, s->object, value);
		else if (step_fetches(s) && !strs_has(&missing, s->object))
			strs_add(&missing, s->object);
	}
	if (!missing.n)
		return NULL;
	answer = doc_new_map();
	doc_set_strs(answer, "fetch", &missing);
	doc_set_str(answer, "review_hash", c->row.shown);
	doc_set(answer, "review", change_json(c->row.review));
	return answer;
}

/* Return the saved output of a change. Request: {id}. Response: {steps, routes}. */
int handle_output(struct req *r, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	const char *id = req_str(r, "id", e);
	struct doc *result;

	if (!id || store_get_proposal(r->core->store, id, &row, e))
		return -1;
	doc_set(result = doc_new_map(), "steps", held_read(r->core, &row.p));
	if (r->core->estate)
		doc_set(result, "routes", list_routes(r->core, &row.outcome));
	req_answer(r, result);
	return 0;
}
