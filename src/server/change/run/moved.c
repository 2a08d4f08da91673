#include "config.h"

#include "server/change/run/moved.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/normalize_step.h"
#include "config/proposal/proposal.h"
#include "model/proposal/move.h"
#include "server/change/approval/review.h"
#include "server/change/propose/projects.h"

/* Return the value of NAME=VALUE in a step's result, or NULL. The caller frees it. */
static char *result_value(const struct change *c, const struct step *s, const char *prefix)
{
	CLEANUP(strs_finish) struct strs words = {};

	strs_split(&words, outcome_result(&c->row.outcome, s), ' ');
	for (size_t i = 0; i < words.n; i++)
		if (str_starts(words.v[i], prefix))
			return xstrdup(words.v[i] + strlen(prefix));
	return nullptr;
}

static bool ends_entry(const struct step *s, const struct doc *entry)
{
	if (!step_is(s, TYPE_COMPOSE) || !str_eq(s->object, doc_get_str(entry, "directory", "")))
		return false;
	if (str_eq(s->verb, "up") || str_eq(s->verb, "start"))
		return str_eq(s->host, doc_get_str(entry, "from", ""));
	return str_eq(s->verb, "down") && str_eq(s->host, doc_get_str(entry, "to", ""));
}

static struct doc *new_entry(struct server_core *core, const struct change *c, const struct step *s)
{
	const struct step *leave = move_step(&c->p, "leave", s->object);
	CLEANUP_FREE char *from = leave ? xstrdup(leave->host) : result_value(c, s, "origin=");
	CLEANUP_FREE char *name = result_value(c, s, "project=");
	struct doc *entry;

	if (!step_is(s, TYPE_COMPOSE) || !str_eq(s->verb, "start") || !from ||
		!fleet_host(core->estate->fleet, from))
		return nullptr;
	entry = doc_new_map();
	doc_set_str(entry, "id", c->row.p.id);
	doc_set_str(entry, "name", name);
	doc_set_str(entry, "directory", s->object);
	doc_set_str(entry, "from", from);
	doc_set_str(entry, "to", s->host);
	return entry;
}

int moved_record(struct server_core *core, const struct change *c, struct err *e)
{
	CLEANUP_FREE char *text = store_get(core->store, MOVED_PARAM), *new_text = nullptr;
	CLEANUP(doc_freep) struct doc *old = json_parse(text), *list = doc_new_list();
	const struct step *end = c->p.steps + c->p.step_count;

	for (size_t i = 0; i < doc_len(old); i++) {
		const struct step *s = c->p.steps;

		while (s < end && !ends_entry(s, doc_at(old, i)))
			s++;
		if (s == end)
			doc_push(list, doc_copy(doc_at(old, i)));
	}
	for (const struct step *s = c->p.steps; s < end; s++) {
		struct doc *entry = new_entry(core, c, s);

		if (entry)
			doc_push(list, entry);
	}
	new_text = json_text(list);
	return str_eq(new_text, text ? text : "[]")
		       ? 0
		       : store_set(core->store, MOVED_PARAM, new_text, e);
}

/* Return the proposal, or NULL if the change has restored no project. Caller frees. A review quotes
 * the reason as the proposer's words, so the server's own go into the title. */
static struct doc *start_proposal(const struct change *c)
{
	CLEANUP(doc_freep) struct doc *proposal = projects_proposal(nullptr, "", "recover");
	CLEANUP(strs_finish) struct strs names = {}, missing = {};
	CLEANUP_FREE char *list = nullptr, *others = nullptr, *title = nullptr;
	const char *host = nullptr;

	for (const struct step *s = c->p.steps; s < c->p.steps + c->p.step_count; s++) {
		CLEANUP_FREE char *data = result_value(c, s, "data=");
		CLEANUP_FREE char *name = xstrdup(s->object ? path_base(s->object) : nullptr);

		step_decode_blanks(name);
		if (!step_is(s, TYPE_BACKUP) || !str_eq(s->verb, "recover"))
			continue;
		strs_addf(data ? &names : &missing, "%.24s", name);
		if (data) {
			struct doc *step = projects_step(
				proposal, TYPE_COMPOSE, s->object, "start", host = s->host);

			doc_set_str(step, "data", data);
			doc_set_str(step, "timeout", "1h");
		}
	}
	if (!host)
		return nullptr;
	list = strs_join_first(&names, 3);
	others = strs_join_first(&missing, 1);
	title = xasprintf("start %s on %.30s, restored by %s%s%s", list, host, c->row.p.id,
		missing.n ? ", but NOT " : "", others);
	doc_set_str(proposal, "title", title);
	doc_set_str(proposal, "reason", c->p.reason);
	return TAKE(proposal);
}

void moved_propose_start(struct server_core *core, struct change *c)
{
	CLEANUP(doc_freep) struct doc *d = c->row.outcome.rest ? nullptr : start_proposal(c);
	CLEANUP(proposal_finish) struct proposal p = {};
	CLEANUP(proposal_row_finish) struct proposal_row row = {};
	struct err e = {};

	if (!d)
		return;
	if (proposal_from_doc(&p, d, c->row.p.id, core->estate->catalogue, &e) ||
		change_complete(core, &p, &e) ||
		change_propose_own(&row, core, &p, c->row.p.proposer, c->row.proposer_uid, &e)) {
		log_line(core->log, LOG_LEVEL_WARN, "%s: the start is not proposed: %s",
			c->row.p.id, e.msg);
		return;
	}
	c->row.outcome.rest = xstrdup(row.p.id);
	change_review_start(core, row.p.id, false, nullptr, nullptr);
}
