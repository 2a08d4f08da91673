/* Expand {restore: CHECK, host: HOST}. The hosts say which steps they refuse, and which reloads
 * the others need. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/proposal/proposal.h"
#include "server/change/propose/propose.h"

/* A host reports only its first refusal, so each costs a request. The review reports any further.
 */
#define ROUNDS_MAX 20

struct restoring {
	struct server_core *core;
	struct doc *given;
	char *name;
	struct change c;
	struct strmap left_out;
	struct strs refused; /* HOST:PATH, in the present round */
	struct err refusal;  /* the last one, in the host's words */
	int rounds;
	adopt_fn *fn;
	void *arg;
};

static void end_restoring(struct restoring *x, const struct doc *proposal, const struct err *e)
{
	struct server_core *core = x->core;

	x->fn(x->arg, proposal, e);
	change_finish(&x->c);
	strmap_finish(&x->left_out);
	strs_finish(&x->refused);
	doc_free(x->given);
	free(x->name);
	free(x);
	core_return(core);
}

/* List the steps, with the reloads that a host's files need after them. `targets` may be NULL. */
static struct doc *with_reloads(
	const struct proposal *p, const struct doc *given, const struct target *targets)
{
	struct doc *steps = doc_new_list();

	for (size_t i = 0, first = 0; i < p->step_count; i++) {
		struct doc *step = doc_copy(doc_at(given, i));
		CLEANUP_FREE char *id = targets ? target_value(&targets[i], "content") : nullptr;

		/* Tie the step to the file's current content, so as not to undo a later edit. */
		if (id && step_copy(&p->steps[i]))
			doc_set(step, "edited", doc_new_strn(id, strnlen(id, MANIFEST_COPY_LEN)));
		doc_push(steps, step);
		if (i + 1 < p->step_count && str_eq(p->steps[i + 1].host, p->steps[i].host))
			continue;
		for (; targets && first <= i; first++)
			doc_push_once(steps, targets_missing_step(p, targets, first));
	}
	return steps;
}

static void start_round(struct restoring *x);

/* Other errors than a refusal are ignored here, because the review reports them. */
static void on_targets(void *arg, struct target *targets, const struct err *error)
{
	struct restoring *x = arg;
	CLEANUP(doc_freep) struct doc *d = nullptr;
	CLEANUP(strs_finish) struct strs named = {};

	if (x->refused.n) {
		/* The reason counts as the proposer's, so it must not have the host's words. */
		for (size_t i = 0; i < x->refused.n; i++)
			strmap_set(&x->left_out, x->refused.v[i],
				"its host refuses the step: restore again afterwards to see why");
		strs_finish(&x->refused);
		x->refused = (struct strs){};
		x->refusal = *error;
		start_round(x);
		return;
	}
	for (size_t i = 0; i < x->left_out.keys.n; i++)
		strs_addf(&named, "%s (%s)", x->left_out.keys.v[i], x->left_out.values.v[i]);
	d = proposal_to_doc(&x->c.p, false);
	doc_set(d, "steps", with_reloads(&x->c.p, doc_get(d, "steps"), targets));
	doc_set_strs(d, "not_restored", &named);
	targets_free(targets, x->c.p.step_count);
	end_restoring(x, d, nullptr);
}

static void start_round(struct restoring *x)
{
	struct apply_env env;
	struct err e = {};

	change_finish(&x->c);
	x->c = (struct change){};
	if (change_restore(&x->c.p, &x->left_out, x->core, x->given, x->name, &e)) {
		end_restoring(x, nullptr, x->refusal.code ? &x->refusal : &e);
		return;
	}
	env = change_env(x->core, &x->c);
	env.refused = x->rounds++ < ROUNDS_MAX ? &x->refused : nullptr;
	if (str_eq(doc_get_str(x->given, "restore", nullptr), WATCH_CHECK))
		targets_read_start(&env, on_targets, x);
	else
		on_targets(x, nullptr, nullptr);
}

void change_expand_restore(
	struct server_core *core, const struct doc *step, const char *name, adopt_fn *fn, void *arg)
{
	struct restoring *x = xmalloc(sizeof *x);

	*x = (struct restoring){
		.core = core, .given = doc_copy(step), .name = xstrdup(name), .fn = fn, .arg = arg};
	core_borrow(core);
	start_round(x);
}
