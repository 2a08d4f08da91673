#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "cli/check/directory.h"
#include "cli/check/test.h"
#include "base/strs.h"
#include "cli/commands/check/check.h"
#include "cli/common/common.h"

/* True if dir has all named checks or, without names, any check. */
static bool has_checks(const char *dir, const struct strs *names)
{
	CLEANUP(strs_finish) struct strs all = {0};
	bool good = !check_dir_names(&all, dir, NULL, NULL) && all.n;

	for (size_t i = 0; good && i < names->n; i++)
		good = strs_has(&all, names->v[i]);
	return good;
}

/* Return the ops repo's checks/ if the named checks are there, else opsdeck's. Caller frees. */
static char *choose_directory(const struct cmd *c, const struct strs *names)
{
	char *own = check_dir_own(c);

	if (has_checks(own, names))
		return own;
	free(own);
	return check_dir_shipped(c);
}

static int write_report(const struct cmd *c, FILE *out)
{
	const struct strs names = {.v = c->args, .n = (size_t)c->arg_count};
	CLEANUP_FREE char *dir = NULL;

	dir = choose_directory(c, &names);
	return check_test_main(&names, dir, out);
}

static int run_check_test(struct cmd *c, struct err *e)
{
	return check_report(c, write_report, e);
}

const struct cmd_row cmd_check_test = {
	.name = "check test",
	.args = "[NAME...]",
	.help = "test checks against their recorded samples",
	.description = "The checks come from --dir, from the ops repo if it has them, or from the "
		       "shipped catalogue. The exit status is 1 if a sample gives an unexpected "
		       "result, and 2 if a file cannot be read.",
	.example = "opsdeck check test disk",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_dir, &opt_repo),
	.run = run_check_test,
};
