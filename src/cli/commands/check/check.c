#include "config.h"

#include "cli/commands/check/check.h"

#include <errno.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/common/common.h"
#include "cli/common/paths.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/estate.h"

#define CHECKS "checks"

const struct cmd_option opt_dir = {
	.name = "dir",
	.arg = "DIR",
	.help = "directory that holds the checks",
};

char *check_dir_repo(const struct cmd *c)
{
	return cmd_option(c, &opt_repo) ? xstrdup(cmd_option(c, &opt_repo)) : paths_around();
}

char *check_dir_own(const struct cmd *c)
{
	CLEANUP_FREE char *repo = NULL;

	if (cmd_option(c, &opt_dir))
		return xstrdup(cmd_option(c, &opt_dir));
	repo = check_dir_repo(c);
	return repo ? path_join(repo, CHECKS) : xstrdup(CHECKS);
}

char *check_dir_shipped(const struct cmd *c)
{
	return cmd_option(c, &opt_dir) ? xstrdup(cmd_option(c, &opt_dir))
				       : path_join(estate_datadir(), CHECKS);
}

char *check_dir_runbooks(const char *dir)
{
	CLEANUP_FREE char *above = path_dir(dir);

	return path_join(above, "runbooks");
}

int check_report(const struct cmd *c, check_report_fn *write, struct err *e)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP(doc_freep) struct doc *d = NULL;
	CLEANUP_FREE char *text = NULL;
	size_t size;
	FILE *out;
	int status;

	if (!cmd_json(c))
		return write(c, stdout);
	out = open_memstream(&text, &size);
	if (!out)
		return err_sys(e, errno, "the report");
	status = write(c, out);
	if (fclose(out))
		return err_sys(e, errno, "the report");
	strs_split(&lines, text, '\n');
	d = doc_new_map();
	doc_set_bool(d, "ok", !status);
	doc_set_strs(d, "lines", &lines);
	out_json(d);
	return status;
}
