/* Plans changes to the list params of a host in fleet.yml, and to the tags that go with them. */
#include "config.h"

#include "cli/enrol/steps.h"
#include "config/check/argv.h"

struct doc *enrol_read_list(const struct enrol_host *h, const char *param)
{
	CLEANUP(doc_freep) struct doc *params = check_host_params(h->host);
	const struct doc *changed = doc_get(doc_get(h->changes, "params"), param);
	const struct doc *list = changed ? changed : doc_get(params, param);
	struct doc *entries = doc_new_map();

	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *entry = doc_at(list, i);
		const char *name = doc_get_str(entry, "name", doc_str(entry));

		if (name)
			doc_set(entries, name, doc_copy(entry));
	}
	return entries;
}

static void set_tag(struct enrol_host *h, const char *tag, bool wanted)
{
	CLEANUP(strs_finish) struct strs old = {0}, new = {0};

	if (doc_get(h->changes, "tags"))
		doc_strs(&old, doc_get(h->changes, "tags"));
	else
		host_check_tags(&old, h->host);
	if (strs_has(&old, tag) == wanted)
		return;
	for (size_t i = 0; i < old.n; i++)
		if (!str_eq(old.v[i], tag))
			strs_add(&new, old.v[i]);
	if (wanted)
		strs_add(&new, tag);
	doc_set_strs(h->changes, "tags", &new);
}

void enrol_write_list(
	struct enrol_host *h, const char *param, const struct doc *entries, const char *tag)
{
	CLEANUP(doc_freep) struct doc *before = enrol_read_list(h, param);
	CLEANUP(doc_freep) struct doc *list = doc_new_list();
	struct doc *params;

	for (size_t i = 0; i < doc_len(entries); i++)
		if (doc_type(doc_value(entries, i)) != DOC_NULL)
			doc_push(list, doc_copy(doc_value(entries, i)));
	if (doc_equal(before, entries) || (!doc_len(before) && !doc_len(list)))
		return;
	params = doc_get(h->changes, "params") ? doc_copy(doc_get(h->changes, "params"))
					       : doc_new_map();
	doc_set(params, param, doc_len(list) ? doc_copy(list) : doc_new_null());
	doc_set(h->changes, "params", params);
	set_tag(h, tag, doc_len(list));
}
