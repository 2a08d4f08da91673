#include "config.h"

#include "model/permissions.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"

static const struct cmd_option opt_off = {
	.name = "off",
	.help = "end the freeze",
};

static void print_result(const struct cmd *c, const struct doc *result)
{
	(void)result;
	if (cmd_option(c, &opt_off))
		out_printf("changes can be applied again\n");
	else
		out_printf("nothing is applied until `opsdeck freeze --off`\n");
}

static int run_freeze(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map();

	if (cmd_option(c, &opt_off))
		doc_set_bool(args, "off", true);
	if (cmd_option(c, &opt_reason))
		doc_set_str(args, "reason", cmd_option(c, &opt_reason));
	return cmd_request(c, REQUEST_FREEZE, args, print_result, e);
}

const struct cmd_row cmd_freeze = {
	.name = "freeze",
	.args = "[--off]",
	.help = "stop all changes immediately, or allow them again",
	.description = "A change that is being applied stops before its next command and is rolled"
		       " back. No change can be approved until `opsdeck freeze --off`, even if the"
		       " server restarts or its store is lost. Drift can still be adopted, since "
		       "that changes no host.",
	.example = "opsdeck freeze -m \"the rack is moving\"",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_off, &opt_reason),
	.needs_paths = true,
	.run = run_freeze,
};
