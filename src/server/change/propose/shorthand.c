/*
 * Expand shorthand steps, such as {restore: files, host: web1}, into full steps before the proposal
 * is parsed.
 */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/safe.h"
#include "server/change/propose/propose.h"
#include "base/codec/doc.h"
#include "config/load.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/note.h"
#include "config/proposal/proposal.h"
#include "config/proposal/loose_form.h"
#include "model/guests.h"
#include "server/repo/adopt.h"
#include "server/state/snapshot.h"

#define LEFT_OUT_NAMED 10
#define LEFT_OUT_BYTES 300
/* Limits the total bytes of fleet.yml that are parsed while one proposal is expanded. */
#define REREAD_MAX (1 << 20)

struct expansion {
	struct req *r;
	const char *name; /* the proposal's name in error messages */
	struct doc *given;
	size_t next;		    /* index of the next step to expand */
	struct doc *full;	    /* the proposal with shorthand steps expanded */
	struct doc *steps, *verify; /* lists that the expanded proposal owns */
	struct doc *repo_steps; /* edits of the ops repo, applied after all hosts have answered */
	expanded_fn *fn;
};

/* Expand an abbreviated step into a proposal, and pass that to `fn`, now or later. The proposal's
 * keys `left_out` and `not_restored` list any files that were skipped. */
typedef void expand_fn(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg);

static struct doc *note_proposal(const struct doc *step, const char *note, const char *text)
{
	struct doc *d = doc_copy(step), *steps = doc_new_list(), *full = doc_new_map();
	CLEANUP_FREE char *path = xasprintf("memory/%s.md", note),
			  *title = xasprintf("note %s", note);
	CLEANUP_FREE char *content = note_write(step, text);

	doc_set_str(full, "reference", path);
	doc_set_str(full, "content", content);
	doc_push(steps, full);
	doc_set(d, "steps", steps);
	doc_set_str(d, "title", doc_get_str(step, "title", title));
	doc_set_str(d, "reason", doc_get_str(step, "reason", text));
	return d;
}

static void expand_note(
	struct server_core *core, const struct doc *step, const char *name, adopt_fn *fn, void *arg)
{
	static const char *const keys[] = {"note", "text", "hosts", "groups", "checks", "until",
		"title", "reason", "runbook", "expires", "what_changed", NULL};
	static const struct load_text rule = {.key = "text",
		.required = true,
		.max = 4 * NOTE_TEXT_MAX,
		.lines = true,
		.want = "what was learned"};
	struct err e = {0};
	const struct load l = {.name = name, .e = &e};
	CLEANUP_FREE char *note = NULL, *text = NULL;
	CLEANUP(doc_freep) struct doc *d = NULL;

	(void)core;
	if (!doc_only_keys(step, name, "the note", keys, &e) &&
		!load_name(&l, step, "the note", "note", true, &note) &&
		!load_text(&l, step, "the note", &rule, &text))
		d = note_proposal(step, note, text);
	fn(arg, d, d ? NULL : &e);
}

static const struct {
	const char *key;
	expand_fn *expand;
} short_steps[] = {
	{"restore", change_expand_restore},
	{"adopt", adopt_as_proposal},
	{"edit", edit_as_proposal},
	{"note", expand_note},
	{"move", change_expand_move},
	{"recover", change_expand_recover},
};

/* Keys whose default values a proposal takes from a shorthand step. */
static const char *const default_keys[] = {"title", "reason", "runbook", "expires"};

static expand_fn *expander_of(const struct doc *step)
{
	for (size_t i = 0; i < sizeof short_steps / sizeof *short_steps; i++)
		if (doc_get(step, short_steps[i].key))
			return short_steps[i].expand;
	return NULL;
}

static bool is_short(const struct doc *step)
{
	return expander_of(step) || repo_step_is(step);
}

static void end_expansion(struct expansion *x, const struct err *e)
{
	if (e)
		req_fail(x->r, e);
	else
		x->fn(x->r, x->full);
	doc_free(x->given);
	doc_free(x->full);
	doc_free(x->repo_steps);
	free(x);
}

static void on_edited(void *arg)
{
	end_expansion(arg, NULL);
}

static void append_copies(struct doc *list, const struct doc *more)
{
	for (size_t i = 0; i < doc_len(more); i++)
		doc_push(list, doc_copy(doc_at(more, i)));
}

/* Add to the proposal's reason the files that were skipped. */
static void add_left_out(struct doc *full, const char *heading, const struct doc *paths)
{
	CLEANUP(buf_finish) struct buf names = {0}, text = {0};

	if (!doc_len(paths) || str_empty(doc_get_str(full, "reason", NULL)))
		return;
	for (size_t i = 0; i < doc_len(paths) && i < LEFT_OUT_NAMED; i++) {
		const char *path = doc_str(doc_at(paths, i));

		buf_adds(&names, i ? ", " : heading);
		safe_text(&names, path, strnlen(path, LEFT_OUT_BYTES), SAFE_ASCII);
	}
	buf_addf(&text, "%s\n\n", doc_get_str(full, "reason", ""));
	secret_hide(&text, &redact_keyless, names.data, names.len);
	if (doc_len(paths) > LEFT_OUT_NAMED)
		buf_addf(&text, " and %zu more", doc_len(paths) - LEFT_OUT_NAMED);
	doc_set_str(full, "reason", buf_str(&text));
}

static void expand_next(struct expansion *x);

static void take_prose(struct expansion *x, const struct doc *part)
{
	/* A proposal with several steps does not inherit a single step's title. */
	for (size_t i = doc_len(doc_get(x->given, "steps")) > 1;
		i < sizeof default_keys / sizeof *default_keys; i++)
		if (!doc_get(x->full, default_keys[i]) && doc_get(part, default_keys[i]))
			doc_set(x->full, default_keys[i], doc_copy(doc_get(part, default_keys[i])));
}

static int expand_repo_steps(struct expansion *x, struct err *e)
{
	CLEANUP(strmap_finish) struct strmap texts = {0};
	size_t reread = 0;

	for (size_t i = 0; i < doc_len(x->repo_steps); i++) {
		CLEANUP(doc_freep) struct doc *prose = NULL;
		const char *fleet = strmap_get(&texts, "fleet.yml");

		reread += fleet ? strlen(fleet) : 0;
		if (reread > REREAD_MAX)
			return err_set(e, ERR_LIMIT,
				"fleet.yml is too large for so many steps: split the proposal");
		if (repo_step_apply(&prose, &texts, x->r->core, doc_at(x->repo_steps, i),
			    &(struct load){.name = x->name, .e = e}))
			return -1;
		take_prose(x, prose);
	}
	return repo_steps_add(x->steps, &texts, x->r->core, e);
}

static void on_expanded(void *arg, const struct doc *part, const struct err *e)
{
	struct expansion *x = arg;

	if (e) {
		end_expansion(x, e);
		return;
	}
	append_copies(x->steps, doc_get(part, "steps"));
	append_copies(x->verify, doc_get(part, "verify"));
	take_prose(x, part);
	add_left_out(x->full, "Left out because of secrets: ", doc_get(part, "left_out"));
	add_left_out(x->full, "NOT RESTORED: ", doc_get(part, "not_restored"));
	expand_next(x);
}

static void expand_next(struct expansion *x)
{
	const struct doc *steps = doc_get(x->given, "steps");
	struct err e = {0};

	while (x->next < doc_len(steps) &&
		doc_len(x->steps) + doc_len(x->repo_steps) <= PROPOSAL_STEPS_MAX) {
		const struct doc *step = doc_at(steps, x->next++);
		expand_fn *expand = expander_of(step);

		if (is_short(step) && doc_get(step, "what_changed"))
			doc_set(x->full, "what_changed", doc_copy(doc_get(step, "what_changed")));
		if (expand) {
			expand(x->r->core, step, x->name, on_expanded, x);
			return;
		}
		doc_push(is_short(step) ? x->repo_steps : x->steps, doc_copy(step));
	}
	if (x->next < doc_len(steps))
		err_set(&e, ERR_INPUT,
			"the proposal has more than %d steps (a step counts once for each host)",
			PROPOSAL_STEPS_MAX);
	if (e.code || expand_repo_steps(x, &e))
		end_expansion(x, &e);
	else /* serve other clients first, since editing a large fleet.yml is slow */
		req_defer(x->r, on_edited, x);
}

/* Malformed lists count as having no shorthand steps; the proposal's parser reports them. */
static bool has_short_steps(const struct doc *given)
{
	const struct doc *steps = doc_get(given, "steps"), *verify = doc_get(given, "verify");

	if (doc_type(steps) != DOC_LIST || (verify && doc_type(verify) != DOC_LIST))
		return false;
	for (size_t i = 0; i < doc_len(steps); i++)
		if (is_short(doc_at(steps, i)))
			return true;
	return false;
}

/* Replace the groups among a step's hosts with the member hosts, unless the step adds a note. */
static void expand_group(struct doc *step, const struct fleet *f)
{
	const struct doc *given = doc_get(step, "hosts");
	CLEANUP(strs_finish) struct strs names = {0}, hosts = {0};
	bool has_group = false;

	if (doc_str(given))
		strs_add(&names, doc_str(given));
	else if (!doc_strs(&names, given))
		return;
	for (size_t i = 0; i < names.n && i <= PROPOSAL_STEPS_MAX; i++) {
		bool is_group = !fleet_host(f, names.v[i]) && fleet_has_group(f, names.v[i]);

		has_group = has_group || is_group;
		if (!is_group && !strs_has(&hosts, names.v[i]))
			strs_add(&hosts, names.v[i]);
		for (const struct host *h = f->hosts;
			is_group && h < f->hosts + f->host_count && hosts.n <= PROPOSAL_STEPS_MAX;
			h++)
			if (host_in_group(f, h, names.v[i]) && !strs_has(&hosts, h->name))
				strs_add(&hosts, h->name);
	}
	if (has_group && !doc_get(step, "note"))
		doc_set_strs(step, "hosts", &hosts);
}

/* If a guest step names a host instead of a number and a node, aim it at that host's guest. */
static int expand_guest(struct doc *step, struct server_core *core, struct err *e)
{
	const char *name = doc_get_str(step, "guest", NULL);
	const struct snapshot *snap;
	const struct snap_host *h;

	if (!name || doc_get(step, "host") || doc_get(step, "hosts"))
		return 0;
	if (!(snap = core_snapshot(core, e)))
		return -1;
	h = snapshot_host(snap, name);
	if (!guest_confirmed(h))
		return err_set(e, ERR_INPUT,
			"%.64s is not a host with a confirmed guest: see `opsdeck get tree`, or "
			"give the guest's number, and its node as `host`",
			name);
	guest_aim_step(step, h->guest);
	return 0;
}

static int expand_names(struct doc *given, struct server_core *core, struct err *e)
{
	static const char *const keys[] = {"steps", "verify", "rollback"};
	int rc = 0;

	for (size_t k = 0; k < sizeof keys / sizeof *keys; k++) {
		const struct doc *list = doc_get(given, keys[k]);
		struct doc *expanded;

		if (doc_type(list) != DOC_LIST)
			continue;
		expanded = doc_new_list();
		doc_set_position(expanded, doc_line(list), doc_col(list));
		for (size_t i = 0; i < doc_len(list); i++) {
			struct doc *step = doc_copy(doc_at(list, i));

			expand_group(step, core->estate->fleet);
			rc = rc ? rc : expand_guest(step, core, e);
			doc_push(expanded, step);
		}
		doc_set(given, keys[k], expanded);
	}
	return rc;
}

void change_expand(struct req *r, struct doc *given, const char *name, expanded_fn *fn)
{
	struct expansion *x;
	struct err e = {0};

	if (proposal_complete_form(&given, is_short, r->core->estate->catalogue, &e) ||
		expand_names(given, r->core, &e)) {
		req_fail(r, &e);
		doc_free(given);
		return;
	}
	if (!has_short_steps(given)) {
		fn(r, given);
		doc_free(given);
		return;
	}
	x = xcalloc(1, sizeof *x);
	*x = (struct expansion){.r = r,
		.name = name,
		.given = given,
		.full = doc_copy(given),
		.repo_steps = doc_new_list(),
		.fn = fn};
	doc_set(x->full, "steps", x->steps = doc_new_list());
	doc_set(x->full, "verify", x->verify = doc_new_list());
	append_copies(x->verify, doc_get(given, "verify"));
	expand_next(x);
}
