/* Add the steps and checks that a proposal needs, so that its proposer need not write them. */
#include "config.h"

#include <fnmatch.h>
#include <fnmatch.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "server/change/apply/jobs.h"
#include "server/change/apply/waves.h"
#include "server/change/propose/compose_images.h"
#include "server/change/propose/propose.h"
#include "server/change/propose/widen_boundary.h"
#include "server/state/snapshot.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "config/references.h"
#include "config/runner/boundary.h"
#include "config/runner/runner.h"
#include "config/gate/gate.h"
#include "config/upgrade.h"

static bool writes_boundary(const struct proposal *p, const char *host)
{
	for (size_t i = 0; i < p->step_count; i++)
		if (str_eq(p->steps[i].host, host) && str_eq(p->steps[i].object, RUNNER_BOUNDARY))
			return true;
	return false;
}

/* Insert the step last, or before the host's reboot. The proposal takes over the step's strings. */
static void insert_step(struct proposal *p, const struct step *s)
{
	size_t at = 0;

	while (at < p->step_count &&
		!(step_is(&p->steps[at], TYPE_REBOOT) && str_eq(p->steps[at].host, s->host)))
		at++;
	*ARR_ADD(p->steps, p->step_count, p->step_cap) = *s;
	memmove(p->steps + at + 1, p->steps + at, (p->step_count - 1 - at) * sizeof *s);
	p->steps[at] = *s;
}

/* For each boundary file that the proposal changes, add a step that copies the file to the host. */
static int follow_boundaries(struct proposal *p, const struct fleet *f, struct err *e)
{
	upgrade_proposal(p); /* a revert can bring back a boundary in an old format */
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step s = p->steps[i];
		const struct host *h =
			step_is(&s, TYPE_REFERENCE) && str_starts(s.object, BOUNDARY_DIR)
				? fleet_host(f, s.object + strlen(BOUNDARY_DIR))
				: NULL;

		if (!h || !host_has_runner(h) || host_is_own_account(h) ||
			writes_boundary(p, h->name))
			continue;
		if (!s.content)
			return err_set(e, ERR_INPUT,
				"removing the boundary from the ops repo is refused, because %s "
				"would stay in force on the host: make it empty instead",
				s.object);
		insert_step(p, &(struct step){.type = xstrdup(TYPE_FILE),
				       .verb = xstrdup("write"),
				       .object = xstrdup(RUNNER_BOUNDARY),
				       .host = xstrdup(h->name),
				       .timeout_ms = PROPOSAL_TIMEOUT_MS,
				       .content = xmemdup(s.content, s.content_len),
				       .content_len = s.content_len});
	}
	proposal_collect_hosts(p);
	return 0;
}

/* Add a step that writes the gate's list of root commands, or replace an existing such step. */
static void put_root_list(struct proposal *p, const struct host *h, const char *text)
{
	struct step new = {.type = xstrdup(TYPE_FILE),
		.verb = xstrdup("write"),
		.object = xstrdup(GATE_ROOT_LIST),
		.host = xstrdup(h->name),
		.timeout_ms = PROPOSAL_TIMEOUT_MS,
		.content = xstrdup(text),
		.content_len = strlen(text)};

	for (struct step *s = p->steps; s < p->steps + p->step_count; s++)
		if (str_eq(s->host, h->name) && str_eq(s->object, GATE_ROOT_LIST)) {
			step_finish(s);
			*s = new;
			return;
		}
	insert_step(p, &new);
}

/*
 * If the proposal changes a host's checks or params, also update the commands that the host's gate
 * may run as root. An invalid fleet.yml is ignored here and refused later, with a better message.
 */
static void follow_root_list(struct proposal *p, const struct estate *in)
{
	CLEANUP(fleet_freep) struct fleet *then = proposal_fleet(p);
	const struct fleet *f = in->fleet;

	for (const struct host *h = f->hosts; then && h < f->hosts + f->host_count; h++) {
		CLEANUP_FREE char *old = NULL, *new = NULL;

		if (!host_has_runner(h) || host_is_own_account(h) ||
			p->step_count > PROPOSAL_STEPS_MAX || proposal_keeps_checks(then, h))
			continue;
		old = gate_list(in->catalogue, h, true);
		new = proposal_root_list(then, h, in->catalogue);
		if (!str_eq(old, new))
			put_root_list(p, h, new);
	}
}

/* Add verify entries for the step. Skip checks that already fail, since they prove nothing. */
static void add_checks(struct proposal *p, const struct step *s, const struct estate *in,
	const struct snapshot *snap)
{
	const struct step_type *type = catalogue_type(in->catalogue, s->type);
	const struct host *h = fleet_host(in->fleet, s->host);
	CLEANUP_FREE char *words = xasprintf("%s %s %s", s->type, s->verb, s->object);
	CLEANUP(strs_finish) struct strs names = {0};

	if (!h || !type)
		return;
	strs_copy(&names, &type->verify);
	for (size_t i = 0; i < in->catalogue->check_count; i++) {
		const struct check *c = &in->catalogue->checks[i];

		if ((c->verifies && !fnmatch(c->verifies, words, 0)) ||
			(step_is(s, TYPE_REBOOT) && (c->roles & CHECK_RESOLVER)))
			strs_add(&names, c->name);
	}
	for (size_t i = 0; i < names.n; i++) {
		const struct check *c = catalogue_check(in->catalogue, names.v[i]);
		const struct finding *f = c ? snapshot_finding(snap, h->name, c->name) : NULL;

		if (f && f->state == FINDING_OK && check_applies(c, h) &&
			!proposal_verifies_with(p, h->name, c->name))
			*ARR_ADD(p->verify, p->verify_count, p->verify_cap) =
				(struct verify){.type = VERIFY_CHECK,
					.host = xstrdup(h->name),
					.check = xstrdup(c->name),
					.timeout_ms = PROPOSAL_TIMEOUT_MS,
					.given = {.within_ms = -1, .stays_ms = -1}};
	}
}

/* Refuse steps after a reboot in the same wave: they would not wait for the host to come up. */
static int check_reboot(const struct proposal *p, const struct step *s, struct err *e)
{
	if (!step_is(s, TYPE_REBOOT))
		return 0;
	for (const struct step *t = s + 1; t < p->steps + p->step_count; t++)
		if (t->host && (str_eq(t->host, s->host) || waves_keep_order(p)))
			return err_set(e, ERR_INPUT,
				"step %zu would run while %s reboots: write the steps of each host "
				"together, with its reboot last, or make two proposals",
				(size_t)(t - p->steps) + 1, s->host);
	return 0;
}

/* An offered upgrade may convert data, so no timer of its host may bring the old versions back. */
static int check_offer(
	const struct proposal *p, const struct step *s, const struct catalogue *c, struct err *e)
{
	if (!strmap_get(&s->params, "offer"))
		return 0;
	for (const struct step *t = p->steps; t < p->steps + p->step_count; t++)
		if (str_eq(t->host, s->host) && step_has_timer(p, t, c))
			return err_set(e, ERR_INPUT,
				"the rollback timer of step %zu could downgrade packages on %s: "
				"propose the step with `offer` by itself, without rollback steps",
				(size_t)(t - p->steps) + 1, s->host);
	return 0;
}

int change_complete(struct server_core *core, struct proposal *p, struct err *e)
{
	const struct snapshot *snap;

	follow_root_list(p, core->estate);
	if (widen_boundaries(core, p, e) || follow_boundaries(p, core->estate->fleet, e) ||
		!(snap = core_snapshot(core, e)))
		return -1;
	for (struct step *s = p->steps; s < p->steps + p->step_count; s++) {
		if (check_reboot(p, s, e) || check_offer(p, s, core->estate->catalogue, e))
			return -1;
		if (s > p->steps && step_is_precaution(s) && !step_is_precaution(s - 1))
			return err_set(e, ERR_INPUT,
				"put the snapshot of guest %s before all other steps, or give it a "
				"name",
				s->object);
		if (compose_name_images(s, core, p, e))
			return -1;
		add_checks(p, s, core->estate, snap);
	}
	if (p->verify_count <= PROPOSAL_VERIFY_MAX)
		return 0;
	return err_set(e, ERR_LIMIT,
		"the proposal needs more than %d verify entries: name fewer hosts",
		PROPOSAL_VERIFY_MAX);
}
