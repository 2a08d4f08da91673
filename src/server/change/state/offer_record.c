#include "config.h"

#include "server/change/state/offer_record.h"

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/review.h"
#include "server/change/state/state.h"
#include "store/read.h"

void offer_record_finish(struct offer_record *o)
{
	finding_finish(&o->finding);
	doc_free(o->facts);
	doc_free(o->records);
	free(o->name);
	*o = (struct offer_record){};
}

static const struct doc *find_entry(const struct doc *list, const char *key, const char *value)
{
	for (size_t i = 0; i < doc_len(list); i++)
		if (str_eq(doc_get_str(doc_at(list, i), key, ""), value))
			return doc_at(list, i);
	return nullptr;
}

static bool find_in_check(
	struct offer_record *o, struct server_core *core, const struct snap_proposal *p)
{
	CLEANUP_FREE char *key = xasprintf(OFFER_RECORDS_KEY, p->hosts.v[0], o->check->name);
	CLEANUP_FREE char *text = store_get(core->store, key);
	struct err ignored;

	o->records = change_json(text);
	for (size_t i = 0; !o->name && i < doc_len(o->records); i++)
		if (str_eq(doc_get_str(doc_value(o->records, i), "id", nullptr), p->id))
			o->name = xstrdup(doc_key(o->records, i));
	if (!o->name ||
		reader_finding(core->reader, p->hosts.v[0], o->check->name, &o->finding, &ignored))
		return false;
	o->record = doc_get(o->records, o->name);
	o->facts = change_json(o->finding.facts);
	o->offer = find_entry(doc_get(o->facts, "offers"), "name", o->name);
	return o->offer;
}

int offer_record_find(struct offer_record *out, struct server_core *core,
	const struct snap_proposal *p, struct err *e)
{
	const struct catalogue *all = core->estate->catalogue;

	for (size_t i = 0; p->hosts.n && i < all->check_count; i++) {
		offer_record_finish(out);
		out->check = &all->checks[i];
		if (str_eq(out->check->view, "updates") && find_in_check(out, core, p))
			return 0;
	}
	return err_set(e, ERR_MISSING, "%s is no update that a host offers now", p->id);
}

static void add_security(struct review *v, const struct doc *updates, const struct doc *without)
{
	CLEANUP(strs_finish) struct strs names = {};
	CLEANUP(strmap_finish) struct strmap fields = {};
	CLEANUP_FREE char *list = nullptr;

	for (size_t i = 0; i < doc_len(updates); i++) {
		const char *name = doc_get_str(doc_at(updates, i), "what", "");

		if (str_eq(doc_get_str(doc_at(updates, i), "class", ""), "security") &&
			!doc_get(without, name))
			strs_add(&names, name);
	}
	if (!names.n)
		return;
	list = strs_join(&names, " ");
	strmap_set(&fields, "packages", list);
	review_add_detail(v, "Security", SAFE_ASCII, "%s", list);
	review_set_code(v, REVIEW_CODE_SECURITY, &fields);
	review_last(v)->live = true;
}

static void add_left_out(struct review *v, const struct doc *updates, const char *name)
{
	const struct doc *update = find_entry(updates, "what", name);
	CLEANUP(strmap_finish) struct strmap fields = {};

	strmap_set(&fields, "package", name);
	strmap_set(&fields, "from", doc_get_str(update, "from", ""));
	strmap_set(&fields, "to", doc_get_str(update, "to", ""));
	strmap_set(&fields, "class", doc_get_str(update, "class", ""));
	review_add_detail(v, "Left out", SAFE_ASCII, "%s", name);
	review_set_code(v, REVIEW_CODE_LEFT_OUT, &fields);
	review_last(v)->live = true;
}

void offer_record_describe(
	struct review *v, struct server_core *core, const struct snap_proposal *p)
{
	CLEANUP(offer_record_finish) struct offer_record o = {};
	const struct doc *without;
	struct err ignored;

	if (!str_eq(p->proposer, PROPOSER_UPDATES) || offer_record_find(&o, core, p, &ignored))
		return;
	without = doc_get(o.record, "without");
	add_security(v, doc_get(o.offer, "updates"), without);
	for (size_t i = 0; i < doc_len(without); i++)
		add_left_out(v, doc_get(o.offer, "updates"), doc_key(without, i));
}
