#include "config.h"

#include "config/proposal/loose_form.h"

#include <stdint.h>

#include "base/mem.h"
#include "config/proposal/step_subject.h"
#include "model/proposal/proposal.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "model/fleet/check.h"

static const char *const prose_keys[] = {
	"title", "reason", "runbook", "expires", "what_changed", NULL};

/* Return the key that names the type of a step on a host, or NULL. */
static const char *type_of(const struct doc *step, const struct catalogue *all)
{
	for (size_t i = 0; doc_type(step) == DOC_MAP && i < doc_len(step); i++)
		if (catalogue_type(all, doc_key(step, i)))
			return doc_key(step, i);
	return NULL;
}

static void copy_entry(struct doc *to, const struct doc *from, size_t i)
{
	doc_set(to, doc_key(from, i), doc_copy(doc_value(from, i)));
	doc_set_key_position(to, doc_len(to) - 1, doc_key_line(from, i), doc_key_col(from, i));
}

/* Return a proposal with this one step. With `lifts_prose`, the title and the like move up. */
static struct doc *wrap(const struct doc *given, bool lifts_prose)
{
	struct doc *proposal = doc_new_map(), *steps = doc_new_list(), *step = doc_new_map();

	doc_set_position(step, doc_line(given), doc_col(given));
	for (size_t i = 0; i < doc_len(given); i++)
		copy_entry(lifts_prose && str_in(doc_key(given, i), prose_keys) ? proposal : step,
			given, i);
	doc_push(steps, step);
	doc_set(proposal, "steps", steps);
	return proposal;
}

static void replace(struct doc **old, struct doc *new)
{
	doc_free(*old);
	*old = new;
}

static int lift_revert(struct doc **given, struct err *e)
{
	const struct doc *steps = doc_get(*given, "steps");
	struct doc *revert;
	bool found = false;

	for (size_t i = 0; i < doc_len(steps); i++)
		found = found || doc_get(doc_at(steps, i), "revert");
	if (!found)
		return 0;
	if (doc_len(steps) > 1)
		return err_set(e, ERR_INPUT,
			"a revert must be the only step: propose the others separately");
	revert = doc_copy(doc_at(steps, 0));
	for (size_t i = 0; i < doc_len(*given); i++)
		if (!str_eq(doc_key(*given, i), "steps") && !doc_get(revert, doc_key(*given, i)))
			copy_entry(revert, *given, i);
	replace(given, revert);
	return 0;
}

/* Return the host of the steps that name any, or NULL if there is not exactly one. */
static const char *only_host(const struct doc *steps)
{
	const char *only = NULL;

	for (size_t i = 0; i < doc_len(steps); i++) {
		const char *host = doc_get_str(doc_at(steps, i), "host", only);

		if (doc_get(doc_at(steps, i), "hosts") || (only && !str_eq(host, only)))
			return NULL;
		only = host;
	}
	return only;
}

static void add_title(struct doc *given, const struct doc *step, const char *type)
{
	const struct doc *object = doc_get(step, type);
	const char *name = doc_str(object) ? doc_str(object) : doc_str(doc_at(object, 0));
	const char *verb = doc_get_str(step, "do", NULL), *host = doc_get_str(step, "host", NULL);
	CLEANUP(step_finish)
	struct step s = {
		.type = xstrdup(type), .verb = xstrdup(verb), .object = xstrdup(name ? name : "")};
	CLEANUP_FREE char *what =
		step_is(&s, TYPE_REBOOT)
			? xstrdup(str_eq(name, "now") ? "reboot" : "reboot if needed")
		: step_subject(&s) != s.object ? xstrdup(step_subject(&s))
					       : xasprintf("%s %.80s", type, s.object);
	CLEANUP_FREE char *title = xasprintf("%.20s%s%s%s%.64s", verb ? verb : "", verb ? " " : "",
		what, host ? " on " : "", host ? host : "");

	doc_set_str(given, "title", title);
}

int proposal_complete_form(struct doc **given, bool (*is_short)(const struct doc *step),
	const struct catalogue *all, struct err *e)
{
	const struct doc *steps;
	const char *host;

	if (is_short(*given) || (!doc_get(*given, "steps") && type_of(*given, all)))
		replace(given, wrap(*given, !is_short(*given)));
	steps = doc_get(*given, "steps");
	if (doc_type(steps) != DOC_LIST)
		return 0;
	host = only_host(steps);
	for (size_t i = 0; i < doc_len(steps); i++) {
		struct doc *step = (struct doc *)(uintptr_t)doc_at(steps, i);
		const char *type = is_short(step) ? NULL : type_of(step, all);

		/* A guest's name says where it is. */
		if (type && host && !doc_get(step, "host") && !str_eq(type, "guest"))
			doc_set_str(step, "host", host);
		if (type && doc_len(steps) == 1 && !doc_get(*given, "title"))
			add_title(*given, step, type);
	}
	return lift_revert(given, e);
}
