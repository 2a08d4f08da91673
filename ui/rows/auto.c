/* The list of auto rules, and their rows on the home page. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "model/proposal/auto_state.h"
#include "store/read.h"
#include "ui/rows/rows.h"

void auto_read_page(struct strs *lines, struct reader *r, const char *name)
{
	struct err e;
	char *text;

	if (!r || reader_doc(r, rows_auto.name, name, &text, &e))
		return;
	strs_split(lines, text, '\n');
	free(text);
}

const char *auto_value(const char *line)
{
	return line + strnlen(line, AUTO_LABEL_WIDTH);
}

static enum auto_state read_state(struct reader *r, const char *name)
{
	CLEANUP_FREE char *state = NULL;

	return auto_state_parse(reader_doc(r, AUTO_STATE_DOC, name, &state, NULL) ? NULL : state);
}

static void rule_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	CLEANUP(strs_finish) struct strs names = {0};
	struct err e;

	if (in->reader && reader_docs(in->reader, source->name, &names, &e))
		list_add(l, NULL)->name = xstrdup(e.msg);
	for (size_t i = 0; i < names.n; i++) {
		enum auto_state state = read_state(in->reader, names.v[i]);
		struct row *r = list_add(l, names.v[i]);
		CLEANUP(strs_finish) struct strs lines = {0};

		auto_read_page(&lines, in->reader, names.v[i]);
		r->name = xstrdup(names.v[i]);
		r->text = xstrdup(lines.n ? auto_value(lines.v[0]) : "");
		r->status = xstrdup(r->text);
		r->sign = state == AUTO_STATE_STOPPED;
		r->dim = state == AUTO_STATE_INELIGIBLE;
		r->state = r->sign ? FINDING_WARN : r->dim ? FINDING_OK : FINDING_DRIFT;
		subject_copy(
			&r->subject, &(struct subject){.kind = SUBJECT_AUTO_RULE, .name = r->name});
	}
	list_sort_worst(l);
}

const struct rows_source rows_auto = {
	.name = "auto",
	.aliases = "",
	.title = "Automatic changes",
	.empty = "no change counts towards automation yet; see opsdeck-policy(5)",
	.help = "what runs without asking, and what could",
	.rows = rule_rows,
	.at_site = true,
};

static void add_notice(struct list *l, const char *what, const char *text, enum finding_state state)
{
	struct row *r;

	if (!text)
		return;
	r = list_add(l, what);
	r->state = state;
	r->sign = state == FINDING_WARN;
	r->name = xstrdup("auto");
	r->text = xasprintf("%s: %s", what, text);
	r->status = xasprintf("auto %s", r->text);
	r->subject.kind = SUBJECT_LIST;
	r->subject.list = &rows_auto;
}

void rows_add_auto(struct list *l, const struct snapshot *s)
{
	add_notice(l, "stopped", s->auto_stopped, FINDING_WARN);
	add_notice(l, "offered", s->auto_offered, FINDING_DRIFT);
}
