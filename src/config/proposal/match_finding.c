#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "config/proposal/proposal.h"
#include "model/finding/finding.h"

static bool is_item(const struct finding_item *item, const char *name)
{
	return str_eq(item->name, name) || (item->name && str_starts(name, item->name) &&
						   str_eq(name + strlen(item->name), ".service"));
}

/* True if the finding names this file, unit or package. In a bad finding, only bad items count. */
static bool mentions(const struct finding *f, const struct diff *d, const char *name)
{
	for (size_t i = 0; name && i < f->item_count; i++)
		if ((f->state == FINDING_OK || f->items[i].state != FINDING_OK) &&
			is_item(&f->items[i], name))
			return true;
	for (size_t i = 0; name && *name == '/' && d && i < d->line_count; i++)
		if (d->lines[i].type == DIFF_FILE && str_eq(d->lines[i].text, name + 1))
			return true;
	return false;
}

/* True if a step or verification in `list` (from proposal_to_doc) relates to the finding. */
static bool concerns(const struct doc *list, const struct finding *f, const struct diff *d)
{
	CLEANUP_FREE char *reference = xasprintf("refs/%s/%s", f->host, f->check);
	bool found = false;

	for (size_t i = 0; !found && i < doc_len(list); i++) {
		const struct doc *step = doc_at(list, i);
		const char *path = doc_get_str(step, "reference", "");

		if (str_eq(doc_get_str(step, "host", ""), f->host))
			found = str_eq(doc_get_str(step, "check", ""), f->check) ||
				mentions(f, d, doc_str(doc_value(step, 0)));
		else
			found = str_starts(path, reference) &&
				strchr("/.", path[strlen(reference)]);
	}
	return found;
}

bool proposal_concerns(const struct doc *source, const struct finding *f, const struct diff *d)
{
	return concerns(doc_get(source, "steps"), f, d) ||
	       concerns(doc_get(source, "verify"), f, d);
}
