#include "config.h"

#include <stdio.h>

#include "cli/check/lint.h"
#include "base/strs.h"
#include "cli/commands/check/check.h"
#include "cli/common/common.h"
#include "config/estate.h"

static int write_report(const struct cmd *c, FILE *out)
{
	CLEANUP_FREE char *dir = check_dir_own(c), *runbooks = check_dir_runbooks(dir),
			  *repo = check_dir_repo(c);
	const struct check_lint_spec spec = {
		.dir = dir, .runbooks = runbooks, .repo = repo, .datadir = estate_datadir()};
	const struct strs names = {.v = c->args, .n = (size_t)c->arg_count};

	return check_lint_main(&names, &spec, out);
}

static int run_check_lint(struct cmd *c, struct err *e)
{
	return check_report(c, write_report, e);
}

const struct cmd_row cmd_check_lint = {
	.name = "check lint",
	.args = "[NAME...]",
	.help = "find faults in checks",
	.description = "A good check has exact commands, a runbook with the required headings, "
		       "units for its metrics, time limits, and a sample for each state. The exit "
		       "status is 1 if there are faults, and 2 if a check cannot be read.",
	.example = "opsdeck check lint open-files",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_dir, &opt_repo),
	.run = run_check_lint,
};
