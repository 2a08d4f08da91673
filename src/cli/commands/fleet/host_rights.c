#include "config.h"

#include "model/permissions.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"

static void print_rights(const struct cmd *c, const struct doc *d)
{
	const struct doc *sections = doc_get(d, "sections");

	(void)c;
	for (size_t i = 0; i < doc_len(sections); i++) {
		const struct doc *lines = doc_get(doc_at(sections, i), "lines");

		out_printf("%s%s:\n", i ? "\n" : "", doc_get_str(doc_at(sections, i), "title", ""));
		for (size_t k = 0; k < doc_len(lines); k++)
			out_data(NULL, "%s", doc_str(doc_at(lines, k)));
	}
}

static int run_rights(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "host", c->args[0]);
	return cmd_request(c, REQUEST_RIGHTS, args, print_rights, e);
}

const struct cmd_row cmd_host_rights = {
	.name = "host rights",
	.args = "HOST",
	.help = "say what the agent may do on a host",
	.description = "It lists the steps of the host's boundary by the approval that they need, "
		       "and names the rules and limits of policy.yml that can decide otherwise.",
	.example = "opsdeck host rights web1",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_rights,
};
