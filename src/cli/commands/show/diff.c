#include "config.h"

#include <string.h>

#include "base/clock.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "cli/console/out.h"
#include "config/finding_json.h"
#include "config/known_names.h"
#include "model/finding/finding.h"
#include "model/displayed_state.h"
#include "store/read.h"

static int print_diff(const struct finding *f, struct err *e)
{
	struct doc *d;
	char age[16];

	out_printf("%s %s: ", f->host, f->check);
	out_state(f->state);
	out_printf(" for %s ", out_age(age, sizeof age, f->since_ms));
	out_last(f->summary ? f->summary : "");
	if (!f->diff)
		return 0;
	if (json_read(&d, f->diff, strlen(f->diff), "diff", e))
		return -1;
	out_printf("- reference  + live\n");
	out_diff_doc(d);
	doc_free(d);
	return 0;
}

static int show_one(const struct cmd *c, struct reader *r, const struct snapshot *s, struct err *e)
{
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(doc_freep) struct doc *d = NULL;

	if (reader_finding(r, c->args[0], c->args[1], &f, e))
		return -1;
	summary_update_finding(&f, s, clock_wall(clock_system()));
	if (!cmd_json(c))
		return print_diff(&f, e);
	d = finding_to_doc(&f, true);
	out_json(d);
	return 0;
}

/* Show every problem of the selected hosts and checks that has a diff. */
static int show_all(const struct cmd *c, struct reader *r, const struct snapshot *s, struct err *e)
{
	const char *host = cmd_host(c), *check = cmd_arg(c, 1);
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *list = doc_new_list();
	size_t shown = 0;

	doc_set(d, "findings", list);
	for (size_t i = 0; i < s->finding_count; i++) {
		const struct finding *brief = &s->findings[i];
		CLEANUP(finding_finish) struct finding f = {0};

		if (!finding_state_is_problem(brief->state) ||
			(host && !str_eq(host, brief->host)) ||
			(check && !str_eq(check, brief->check)))
			continue;
		if (reader_finding(r, brief->host, brief->check, &f, e))
			return -1;
		if (!f.diff)
			continue;
		summary_update_finding(&f, s, clock_wall(clock_system()));
		if (shown++ && !cmd_json(c))
			out_printf("\n");
		if (cmd_json(c))
			doc_push(list, finding_to_doc(&f, true));
		else if (print_diff(&f, e))
			return -1;
	}
	if (cmd_json(c))
		out_json(d);
	else if (!shown)
		out_note("no drift is known");
	return 0;
}

static int run_diff(struct cmd *c, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (cmd_reader(c, &r, e) || reader_snapshot(r, &s, e) ||
		known_names(s, cmd_host(c), cmd_arg(c, 1), e))
		return -1;
	return cmd_host(c) && c->arg_count == 2 ? show_one(c, r, s, e) : show_all(c, r, s, e);
}

const struct cmd_row cmd_diff = {
	.name = "diff",
	.args = "[HOST [CHECK]]",
	.help = "show how live state differs from its reference",
	.description = "Without arguments, it shows all drift. Lines that start with - are in the "
		       "reference, and lines that start with + are on the host. It shows what the "
		       "last sweep found.",
	.example = "opsdeck diff web1 sudoers",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_diff,
};
