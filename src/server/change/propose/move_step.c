/* Expand {move: PROJECT, host: OLD, to: NEW}. The old host says what the project consists of. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/load.h"
#include "config/proposal/proposal.h"
#include "server/change/propose/projects.h"

struct moving {
	struct server_core *core;
	struct doc *proposal; /* at first with only the step `send` */
	struct change c;      /* the same, to ask the old host */
	char *to;
	adopt_fn *fn;
	void *arg;
};

static void moving_free(struct moving *x)
{
	change_finish(&x->c);
	doc_free(x->proposal);
	free(x->to);
	free(x);
}

/* Set a param to the second word of each state line that begins with this key. */
static void take_words(struct doc *step, const char *param, const struct target *t, const char *key)
{
	CLEANUP(strs_finish) struct strs lines = {}, items = {};

	strs_split(&lines, t->state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {};

		strs_split(&words, lines.v[i], ' ');
		if (words.n > 1 && str_eq(words.v[0], key))
			strs_add_once(&items, words.v[1]);
	}
	projects_set_list(step, param, &items);
}

static void add_steps(const struct moving *x, const struct target *t)
{
	const struct step *send = x->c.p.steps;
	const struct doc *given = doc_at(doc_get(x->proposal, "steps"), 0);
	struct doc *step = projects_step(x->proposal, TYPE_COMPOSE, send->object, "receive", x->to);

	take_words(step, "project", t, "project");
	take_words(step, "parts", t, "part");
	take_words(step, "needs", t, "needs");
	take_words(step, "ports", t, "port");
	step = projects_step(x->proposal, TYPE_COMPOSE, send->object, "leave", send->host);
	for (size_t i = 0; i < doc_len(given); i++)
		if (!doc_get(step, doc_key(given, i)))
			doc_set(step, doc_key(given, i), doc_copy(doc_value(given, i)));
	projects_step(x->proposal, TYPE_COMPOSE, send->object, "start", x->to);
}

static void on_targets(void *arg, struct target *targets, const struct err *error)
{
	struct moving *x = arg;
	struct server_core *core = x->core;

	if (!error)
		add_steps(x, targets);
	targets_free(targets, x->c.p.step_count);
	x->fn(x->arg, error ? nullptr : x->proposal, error);
	moving_free(x);
	core_return(core);
}

static int read_move(struct moving *x, const struct doc *step, const struct load *l)
{
	static const char *const params[] = {"media", "mounts", nullptr};
	CLEANUP(projects_finish) struct projects p = {};
	CLEANUP_FREE char *title = nullptr;
	struct doc *send;

	if (projects_read(&p, x->core, step, "move", params, l))
		return -1;
	if (p.to == p.from || p.directories.n > 1)
		return load_err(l, step, "a move takes one project, and another host under `to`");
	x->to = xstrdup(p.to->name);
	title = xasprintf(
		"move %.60s from %s to %s", path_base(p.directories.v[0]), p.from->name, x->to);
	x->proposal = projects_proposal(step, title, "compose");
	send = projects_step(x->proposal, TYPE_COMPOSE, p.directories.v[0], "send", p.from->name);
	for (size_t i = 0; params[i]; i++)
		if (doc_get(step, params[i]))
			doc_set(send, params[i], doc_copy(doc_get(step, params[i])));
	return proposal_from_doc(&x->c.p, x->proposal, l->name, x->core->estate->catalogue, l->e);
}

void change_expand_move(
	struct server_core *core, const struct doc *step, const char *name, adopt_fn *fn, void *arg)
{
	struct moving *x = xmalloc(sizeof *x);
	struct apply_env env;
	struct err e = {};

	*x = (struct moving){.core = core, .fn = fn, .arg = arg};
	if (read_move(x, step, &(struct load){.name = name, .e = &e})) {
		moving_free(x);
		fn(arg, nullptr, &e);
		return;
	}
	env = change_env(core, &x->c);
	core_borrow(core);
	targets_read_start(&env, on_targets, x);
}
