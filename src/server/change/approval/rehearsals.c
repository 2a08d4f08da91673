#include "config.h"

#include "server/change/approval/rehearsals.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/mem.h"
#include "config/proposal/review.h"
#include "model/pending_decisions.h"
#include "server/change/state/offer_record.h"
#include "server/change/state/state.h"
#include "store/read.h"

#define IMAGES_CHECK "image-updates"

/* What the check drills knows about the update in a step. The texts are NULL if it has none. */
struct rehearsal {
	struct doc *facts; /* owns the other texts */
	char *key;	   /* names the rehearsal in a binding */
	const char *verdict, *text, *stage;
};

static void rehearsal_finish(struct rehearsal *r)
{
	doc_free(r->facts);
	free(r->key);
}

/* Return the name of a step's update, or nullptr if no copy can stand for it. Caller frees. */
static char *update_of(const struct step *s)
{
	CLEANUP(strs_finish) struct strs from = {}, to = {}, changes = {};

	if (!step_is(s, TYPE_COMPOSE) || !str_eq(s->verb, "update") ||
		strmap_get(&s->params, "project") || strmap_get(&s->params, "data"))
		return nullptr;
	strs_split(&from, strmap_get(&s->params, "from"), ',');
	strs_split(&to, strmap_get(&s->params, "to"), ',');
	for (size_t i = 0; i < from.n && i < to.n; i++)
		strs_addf(&changes, "%s%s", from.v[i], to.v[i] + strcspn(to.v[i], "@"));
	strs_sort(&changes);
	return strs_join(&changes, ",");
}

static bool is_waiting_major(struct server_core *core, const char *id)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {};
	struct err e;

	return !store_get_proposal(core->store, id, &row, &e) &&
	       str_eq(row.p.proposer, PROPOSER_MAJOR) &&
	       (row.p.state == PROPOSAL_PROPOSED || row.p.state == PROPOSAL_OUTDATED ||
		       row.p.state == PROPOSAL_APPROVED);
}

void rehearsals_list_wanted(struct buf *out, struct server_core *core, const char *host)
{
	CLEANUP_FREE char *key = xasprintf(OFFER_RECORDS_KEY, host, IMAGES_CHECK);
	CLEANUP_FREE char *text = store_get(core->store, key);
	CLEANUP(doc_freep) struct doc *records = change_json(text);

	for (size_t i = 0; i < doc_len(records); i++) {
		const char *id = doc_get_str(doc_value(records, i), "id", "");
		CLEANUP(change_finish) struct change c = {};
		CLEANUP_FREE char *update = nullptr;
		struct err e;

		if (is_waiting_major(core, id) && !change_load(core, id, &c, &e) &&
			(update = update_of(c.p.steps)))
			buf_addf(out, "%s %s\n", c.p.steps->object, update);
	}
}

static const struct doc *find_entry(const struct doc *list, const char *key, const char *value)
{
	for (size_t i = 0; i < doc_len(list); i++)
		if (str_eq(doc_get_str(doc_at(list, i), key, nullptr), value))
			return doc_at(list, i);
	return nullptr;
}

static struct rehearsal rehearsal_of(struct server_core *core, const struct step *s)
{
	CLEANUP(finding_finish) struct finding f = {};
	CLEANUP_FREE char *update = update_of(s);
	const struct doc *project, *entry;
	struct rehearsal r = {};
	struct err e;

	if (!update || reader_finding(core->reader, s->host, DRILLS_CHECK, &f, &e))
		return r;
	r.facts = change_json(f.facts);
	project = find_entry(doc_get(r.facts, "projects"), "directory", s->object);
	entry = find_entry(doc_get(project, "rehearsals"), "update", update);
	r.key = xasprintf("rehearsal %s %s %s", s->host, s->object, update);
	r.verdict = doc_get_str(entry, "verdict", nullptr);
	r.text = doc_get_str(entry, "text", "");
	r.stage = doc_get_str(entry, "stage", nullptr);
	return r;
}

static void add_live_line(struct review *risks, const char *text)
{
	review_add_key(risks, "Tried", SAFE_TEXT, "%.400s", text);
	review_last(risks)->live = true;
}

void rehearsals_describe(struct review *risks, struct server_core *core, struct change *c)
{
	for (size_t i = 0; i < c->p.step_count; i++) {
		CLEANUP(rehearsal_finish) struct rehearsal r = rehearsal_of(core, &c->p.steps[i]);
		CLEANUP_FREE char *text =
			r.verdict ? xasprintf("its rehearsal %s", r.text) : nullptr;

		if (str_eq(r.verdict, "failed")) {
			review_add_risk(risks, FINDING_CRIT, "%.400s", text);
			strs_add(&c->row.binding.failed, r.key);
		} else if (text) {
			add_live_line(risks, text);
		} else if (r.stage) {
			add_live_line(risks, "not yet: in the maintenance window, it is first "
					     "rehearsed on a copy, and stops if that fails");
		}
	}
}

char *rehearsals_find_failure(struct server_core *core, const struct change *c)
{
	for (size_t i = 0; i < c->p.step_count; i++) {
		CLEANUP(rehearsal_finish) struct rehearsal r = rehearsal_of(core, &c->p.steps[i]);

		if (str_eq(r.verdict, "failed") && !strs_has(&c->row.binding.failed, r.key))
			return xasprintf("its rehearsal %.300s", r.text);
	}
	return nullptr;
}

char *rehearsals_explain_wait(struct server_core *core, const struct change *c)
{
	const struct decision *d = &c->row.decision;
	int64_t start = d->from_ms > d->at_ms ? d->from_ms : d->at_ms;

	if (!d->from_ms || clock_wall(core->clock) >= start + (d->until_ms - start) / 2)
		return nullptr;
	for (size_t i = 0; i < c->p.step_count; i++) {
		CLEANUP(rehearsal_finish) struct rehearsal r = rehearsal_of(core, &c->p.steps[i]);

		if (r.stage && !r.verdict)
			return xstrdup("waits for its rehearsal");
	}
	return nullptr;
}
