/* The list of rules for automatic changes, and the rules' rows on the home page. */
#include "config.h"

#include "base/mem.h"
#include "store/read.h"
#include "ui/rows/rows.h"

static void add_rule(struct list *l, struct reader *reader, const char *name, bool stopped)
{
	CLEANUP_FREE char *state = NULL;
	struct row *r;

	if (reader_doc(reader, "auto", name, &state, NULL))
		return;
	r = list_add(l, name);
	r->name = xstrdup("auto");
	r->text = xasprintf("%s %s", name, state);
	r->status = xstrdup(state);
	r->sign = stopped;
	r->state = stopped ? FINDING_WARN : FINDING_OK;
	subject_copy(&r->subject, &(struct subject){.type = SUBJECT_AUTO_RULE, .name = name});
}

void rows_add_stopped_rules(struct list *l, const struct rows_input *in)
{
	CLEANUP(strs_finish) struct strs names = {0};

	if (!in->snap->auto_stopped || !in->reader ||
		reader_docs(in->reader, "auto-stopped", &names, NULL))
		return;
	for (size_t i = 0; i < names.n; i++)
		add_rule(l, in->reader, names.v[i], true);
}

static void rule_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	CLEANUP(strs_finish) struct strs names = {0}, stopped = {0};
	struct err e;

	if (in->reader && (reader_docs(in->reader, source->name, &names, &e) ||
				  reader_docs(in->reader, "auto-stopped", &stopped, &e)))
		list_add(l, NULL)->text = xstrdup(e.msg);
	for (size_t i = 0; i < names.n; i++)
		add_rule(l, in->reader, names.v[i], strs_has(&stopped, names.v[i]));
	list_sort_worst(l);
}

const struct rows_source rows_auto = {
	.name = "auto",
	.aliases = "",
	.title = "Automatic changes",
	.empty = "no auto rules: `opsdeck policy auto add` proposes one",
	.help = "what runs without asking",
	.rows = rule_rows,
	.at_site = true,
};
