#include "config.h"

#include "server/change/propose/leave_out.h"

#include "base/codec/doc.h"
#include "base/mem.h"
#include "model/proposal/proposal.h"

#define TITLE_NAMES_MAX 3

static const char *name_of(const struct doc *update)
{
	return doc_get_str(update, "what", "");
}

static const char *source_of(const struct doc *update)
{
	return doc_get_str(update, "source", name_of(update));
}

/* Add the sources of these packages. */
static void list_sources(struct strs *out, const struct doc *updates, const struct strs *packages)
{
	for (size_t i = 0; i < doc_len(updates); i++)
		if (strs_has(packages, name_of(doc_at(updates, i))))
			strs_add_once(out, source_of(doc_at(updates, i)));
}

struct doc *leave_out_choose(
	const struct doc *offer, const struct doc *before, const struct strs *packages)
{
	const struct doc *updates = doc_get(offer, "updates");
	CLEANUP(strs_finish) struct strs taken_back = {}, wanted = {}, unwanted = {}, listed = {};
	struct doc *choice = doc_new_map();

	for (size_t i = 0; i < doc_len(before); i++)
		if (!strs_has(packages, doc_key(before, i)))
			strs_add(&taken_back, doc_key(before, i));
	list_sources(&wanted, updates, &taken_back);
	list_sources(&unwanted, updates, packages);
	for (size_t i = 0; i < doc_len(updates); i++) {
		const struct doc *u = doc_at(updates, i);

		strs_add(&listed, name_of(u));
		if (strs_has(&unwanted, source_of(u)) && !strs_has(&wanted, source_of(u)))
			doc_set_str(choice, name_of(u), doc_get_str(u, "to", ""));
	}
	/* A long offer does not list all of its packages. */
	for (size_t i = 0; i < packages->n; i++)
		if (!strs_has(&listed, packages->v[i]))
			doc_set_str(choice, packages->v[i], "");
	return choice;
}

struct doc *leave_out_carry_over(const struct doc *offer, const struct doc *before)
{
	const struct doc *updates = doc_get(offer, "updates");
	struct doc *choice = doc_new_map();

	for (size_t i = 0; i < doc_len(updates); i++) {
		const char *name = name_of(doc_at(updates, i));
		const char *to = doc_get_str(doc_at(updates, i), "to", "");

		if (str_eq(doc_get_str(before, name, nullptr), to))
			doc_set_str(choice, name, to);
	}
	if (doc_len(choice) < doc_len(updates))
		return choice;
	doc_free(choice);
	return doc_new_map();
}

/* True if only packages that are left out ask for the offer's reboot. */
static bool spares_reboot(const struct doc *updates, const struct doc *choice)
{
	bool spares = false;

	for (size_t i = 0; i < doc_len(updates); i++) {
		if (!doc_get_bool(doc_at(updates, i), "reboots", false))
			continue;
		if (!doc_get(choice, name_of(doc_at(updates, i))))
			return false;
		spares = true;
	}
	return spares;
}

struct doc *leave_out_apply(const struct doc *offer, const struct doc *choice)
{
	const struct doc *steps = doc_get(offer, "steps"), *first = doc_at(steps, 0);
	CLEANUP(strs_finish) struct strs packages = {}, except = {};
	CLEANUP_FREE char *names = nullptr, *title = nullptr;
	struct doc *rest, *upgrade, *list;

	if (!doc_len(choice))
		return doc_copy(offer);
	if (!doc_get(first, TYPE_PACKAGE) || !str_ends(doc_get_str(first, "do", ""), "upgrade"))
		return nullptr;
	for (size_t i = 0; i < doc_len(choice); i++)
		strs_add(&packages, doc_key(choice, i));
	doc_strs(&except, doc_get(first, "except"));
	strs_merge(&except, &packages);
	doc_set_strs(upgrade = doc_copy(first), "except", &except);
	doc_push(list = doc_new_list(), upgrade);
	for (size_t i = 1; i < doc_len(steps); i++)
		if (!spares_reboot(doc_get(offer, "updates"), choice))
			doc_push(list, doc_copy(doc_at(steps, i)));
	names = strs_join_first(&packages, TITLE_NAMES_MAX);
	title = xasprintf("Upgrade packages, but not %.120s", names);
	doc_set_str(rest = doc_new_map(), "title", title);
	doc_set_str(rest, "reason", doc_get_str(offer, "reason", nullptr));
	doc_set(rest, "steps", list);
	return rest;
}
