#include "config.h"

#include "model/permissions.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"

static void print_case(const struct doc *d)
{
	const struct doc *says = doc_get(d, "says");

	out_printf("%s %s", doc_get_bool(d, "current", false) ? ">" : " ",
		doc_get_str(d, "state", ""));
	for (size_t i = 0; i < doc_len(says); i++)
		out_printf(" %s \"%s\"", i ? "or" : "that says", doc_str(doc_at(says, i)));
	out_printf(": %s, by %s\n", doc_get_str(d, "effect", ""), doc_get_str(d, "rule", ""));
}

static void print_explanation(const struct cmd *c, const struct doc *d)
{
	const struct doc *cases = doc_get(d, "cases"), *notes = doc_get(d, "notes");

	out_printf("%s on %s is %s. At this hour:\n", c->args[1], c->args[0],
		doc_get_str(d, "state", ""));
	for (size_t i = 0; i < doc_len(cases); i++)
		print_case(doc_at(cases, i));
	for (size_t i = 0; i < doc_len(notes); i++)
		out_printf("%s\n", doc_str(doc_at(notes, i)));
}

static int run_notify_explain(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "host", c->args[0]);
	doc_set_str(args, "check", c->args[1]);
	return cmd_request(c, REQUEST_NOTIFY_EXPLAIN, args, print_explanation, e);
}

const struct cmd_row cmd_server_notify_explain = {
	.name = "server notify explain",
	.args = "HOST CHECK",
	.help = "say what is reported where, and by which rule",
	.description = "For each state of the check, it says what would be reported at this hour, "
		       "and to which channels.",
	.example = "opsdeck server notify explain nas zpool",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_notify_explain,
};
