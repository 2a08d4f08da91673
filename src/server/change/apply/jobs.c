#include "config.h"

#include "server/change/apply/jobs.h"

#include <string.h>

#include "base/mem.h"
#include "server/change/apply/reboots.h"
#include "server/change/apply/waves.h"
#include "config/proposal/proposal.h"
#include "config/runner/boundary.h"
#include "model/proposal/move.h"

#define CONFIRM_MIN_S 30
#define CONFIRM_MAX_S 180
#define RESTORE_MS                                                                                 \
	(6 * 3600 * 1000) /* a job gets twice its total, and a restore may take 12 hours */

/* Only the host knows whether a line for all containers covers this one. */
static bool is_inside(const struct host *h, const struct step *s, const struct target *t)
{
	if (step_is(s, TYPE_CONTAINER) && !t)
		return boundary_allows_by_name(h, s);
	return boundary_allows(h, s) && !(step_is(s, TYPE_CONTAINER) && target_has(t, "permit"));
}

enum permit permit_for(const struct host *h, const struct step *s, const struct target *t)
{
	if (!h || is_inside(h, s, t))
		return PERMIT_NONE;
	if (host_is_own_account(h) || h->transport == TRANSPORT_REPLAY)
		return PERMIT_SERVER;
	return PERMIT_APPROVER;
}

int64_t confirm_seconds(const struct host *h)
{
	int64_t seconds = 3 * h->deadline_ms / 1000;

	if (seconds < CONFIRM_MIN_S)
		return CONFIRM_MIN_S;
	return seconds > CONFIRM_MAX_S ? CONFIRM_MAX_S : seconds;
}

static bool step_lacks_backup(const struct step *s)
{
	return step_is(s, TYPE_COMPOSE) && strmap_get(&s->params, "backup");
}

bool proposal_lacks_backup(const struct proposal *p)
{
	for (size_t i = 0; i < p->step_count; i++)
		if (step_lacks_backup(&p->steps[i]))
			return true;
	return false;
}

bool step_has_timer(const struct proposal *p, const struct step *s, const struct catalogue *c)
{
	const struct step_type *type = catalogue_type(c, s->type);

	if (proposal_lacks_backup(p))
		return false;
	return (type && strs_has(&type->timer, s->verb)) || proposal_has_rollback_for(p, s);
}

static bool has_timer(const struct proposal *p, const struct host *h, const struct catalogue *c)
{
	if (!h || host_is_own_account(h) || h->transport == TRANSPORT_REPLAY)
		return false;
	for (size_t i = 0; i < p->step_count; i++)
		if (str_eq(p->steps[i].host, h->name) && step_has_timer(p, &p->steps[i], c))
			return true;
	return false;
}

bool proposal_needs_own_login(
	const struct proposal *p, const struct host *h, const struct target *targets)
{
	bool permit = false, access = false;

	for (size_t i = 0; h && i < p->step_count + p->rollback_count; i++) {
		const struct step *s =
			i < p->step_count ? &p->steps[i] : &p->rollback[i - p->step_count];

		if (!str_eq(s->host, h->name))
			continue;
		permit = permit || permit_for(h, s, i < p->step_count ? &targets[i] : NULL) ==
					   PERMIT_APPROVER;
		access = access || (i < p->step_count && targets[i].access);
	}
	return permit && access;
}

void text_salt(char out[SHA256_HEX], const struct apply_env *env, const char *host)
{
	CLEANUP_FREE char *seed = xasprintf("text salt %s", host);

	hmac_sha256_hex(out, env->redact.key, env->redact.key_len, seed, strlen(seed));
}

struct maker {
	struct job_list *jobs;
	const struct apply_env *env;
	const char *nonce;
	size_t wave;
	size_t first; /* index of the first job of the current wave */
};

/* True if the plan runs a command on the host. Any command might reboot the host. */
static bool runs_command(const struct proposal *p, const char *host)
{
	for (size_t i = 0; i < p->step_count; i++)
		if (step_is(&p->steps[i], TYPE_COMMAND) && str_eq(p->steps[i].host, host))
			return true;
	return false;
}

static struct planned_job *add_job(const struct maker *m, const char *host)
{
	struct planned_job *j = ARR_ADD(m->jobs->v, m->jobs->n, m->jobs->cap);
	const struct proposal *p = m->env->plan;
	const struct host *h = fleet_host(m->env->fleet, host);
	CLEANUP_FREE char *seed = NULL;

	if (has_timer(p, h, m->env->catalogue))
		j->job.confirm_seconds = confirm_seconds(h);
	j->reboots = proposal_reboots(p, host);
	j->job.outlasts_boot = j->job.confirm_seconds && (j->reboots || runs_command(p, host));
	j->job.name = xasprintf("%s-%s-%zu", m->env->plan->id, m->nonce, m->jobs->n);
	j->job.host = xstrdup(host);
	if (m->env->decision && m->env->decision->from_ms) {
		j->job.window_start = m->env->decision->from_ms / 1000;
		j->job.window_end = m->env->decision->until_ms / 1000;
	}
	j->wave = m->wave;
	seed = xasprintf("job salt %s-%s %s", p->id, m->nonce, host);
	hmac_sha256_hex(
		j->job.salt, m->env->redact.key, m->env->redact.key_len, seed, strlen(seed));
	return j;
}

/* Return the host's first job in the current wave, or NULL. */
static struct planned_job *find_job(const struct maker *m, const char *host)
{
	for (size_t i = m->first; i < m->jobs->n; i++)
		if (str_eq(m->jobs->v[i].job.host, host) && !m->jobs->v[i].is_precaution)
			return &m->jobs->v[i];
	return NULL;
}

static struct job_step *add_step(
	const struct maker *m, struct planned_job *j, const struct step *s, const struct target *t)
{
	struct job_step *out = ARR_ADD(j->job.steps, j->job.step_count, j->job.step_cap);
	const struct step_type *type = catalogue_type(m->env->catalogue, s->type);
	enum permit permit = permit_for(fleet_host(m->env->fleet, s->host), s, t);

	out->words = step_words(s);
	out->seconds = s->timeout_ms / 1000;
	out->has_data = step_data(&out->data, s);
	if (step_fetches(s) && m->env->secrets && strmap_get(m->env->secrets, s->object)) {
		buf_adds(&out->data, strmap_get(m->env->secrets, s->object));
		out->has_data = true;
	}
	if (type)
		sha256_hex(out->type, type->script, strlen(type->script));
	if (permit > j->permit)
		j->permit = permit;
	if (s->timeout_ms > j->longest_ms)
		j->longest_ms = s->timeout_ms;
	j->total_ms += step_is(s, TYPE_BACKUP) ? RESTORE_MS : s->timeout_ms;
	return out;
}

/* True if an earlier job changes the step's file or unit, making the reviewed state obsolete. */
static bool was_changed(const struct plan_part *part, const struct step *s, size_t in_this_job)
{
	for (const struct step *t = part->plan.steps; t + in_this_job < s; t++)
		if (step_is(t, s->type) && str_eq(t->object, s->object) &&
			str_eq(t->host, s->host) && !step_is_precaution(t))
			return true;
	return false;
}

/* The place of a step: the index of its job, and its position in that job, counted from 1. */
struct job_place {
	size_t job, position;
};

static void add_steps(const struct maker *m, const struct plan_part *part, struct job_place *places)
{
	bool keep_order = waves_keep_order(m->env->plan);

	for (size_t i = 0; i < part->plan.step_count; i++) {
		const struct step *s = &part->plan.steps[i];
		const char *state = part->targets[i].state ? part->targets[i].state : "";
		struct planned_job *j = s->host ? find_job(m, s->host) : NULL;
		struct job_step *added;
		char salt[SHA256_HEX];

		if (!s->host)
			continue;
		if (j && keep_order)
			j = &m->jobs->v[m->jobs->n - 1];
		/* A copy is made between jobs, and by their first steps. */
		if (!j || !str_eq(j->job.host, s->host) ||
			s == move_step(&part->plan, "send", s->object))
			j = add_job(m, s->host);
		j->is_precaution = step_is_precaution(s);
		if (j->is_precaution)
			j->job.confirm_seconds = 0;
		added = add_step(m, j, s, &part->targets[i]);
		places[i] = (struct job_place){(size_t)(j - m->jobs->v), j->job.step_count};
		added->fill = xstrdup(part->targets[i].fill);
		j->lacks_backup |=
			step_lacks_backup(s) ||
			(!part->targets[i].undoable && target_has(&part->targets[i], "migrates"));
		j->access = j->access || part->targets[i].access;
		if (keep_order && was_changed(part, s, j->job.step_count - 1))
			continue;
		added->changed = xstrdup(part->targets[i].changed);
		added->removed = xstrdup(part->targets[i].removed);
		sha256_hex(added->state, state, strlen(state));
		text_salt(salt, m->env, s->host);
		if (part->targets[i].text)
			added->text = xasprintf("%s %s", salt, part->targets[i].text);
	}
}

/* A project is copied while it runs, and again once it has been stopped. */
static void add_copies(
	const struct maker *m, const struct proposal *p, const struct job_place *places)
{
	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++) {
		const struct step *send = move_step(p, "send", s->object);
		const struct step *receive = move_step(p, "receive", s->object);
		struct planned_job *j;

		if (!send || !receive || s < send || s < receive ||
			(s != move_step(p, "leave", s->object) &&
				s != move_step(p, "start", s->object)))
			continue;
		j = &m->jobs->v[places[s - p->steps].job];
		j->sender = places[send - p->steps].job + 1;
		j->receiver = places[receive - p->steps].job + 1;
		j->total_ms += RESTORE_MS; /* the permits must outlast the copy */
	}
}

/* Add the jobs of a wave. A rollback step is appended to the job of the step to be undone. */
static void add_wave(const struct maker *m, const struct plan_part *part)
{
	const struct proposal *p = &part->plan;
	CLEANUP_FREE struct job_place *places = xcalloc(p->step_count + 1, sizeof *places);

	add_steps(m, part, places);
	add_copies(m, p, places);
	for (const struct step *s = p->rollback; s && s < p->rollback + p->rollback_count; s++) {
		const struct step *undone = proposal_undone_step(p, s);
		struct job_step *added;

		if (!undone) /* proposal_check refuses such a plan */
			continue;
		added = add_step(m, &m->jobs->v[places[undone - p->steps].job], s, NULL);
		added->rollback = true;
		added->undoes = places[undone - p->steps].position;
	}
}

void job_list_make(struct job_list *out, const struct apply_env *env, const struct binding *b,
	const char *nonce)
{
	*out = (struct job_list){0};
	for (size_t wave = 0; !wave || wave < b->waves.n; wave++) {
		CLEANUP(plan_part_finish) struct plan_part part = {0};

		plan_part_init(&part, env->plan, b->targets, &b->waves, wave, wave + 1);
		add_wave(&(struct maker){out, env, nonce, wave, out->n}, &part);
	}
}

void job_list_finish(struct job_list *jobs)
{
	for (size_t i = 0; i < jobs->n; i++)
		job_finish(&jobs->v[i].job);
	free(jobs->v);
	*jobs = (struct job_list){0};
}
