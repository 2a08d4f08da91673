#include "config.h"

#include "cli/check/skeleton.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/commands/check/check.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/estate.h"

#define SCHEMA "schema.json"
#define SCHEMA_MAX ((size_t)1 << 20)

/* Install the schema that editors use for check.yml, replacing an older version. */
static int put_schema(struct strs *made, const char *dir, struct err *e)
{
	CLEANUP_FREE char *from = xasprintf("%s/checks/" SCHEMA, estate_datadir()),
			  *to = path_join(dir, SCHEMA);
	CLEANUP(buf_finish) struct buf new = {0}, old = {0};

	if (file_read(&new, from, SCHEMA_MAX, NULL) ||
		(!file_read(&old, to, SCHEMA_MAX, NULL) && str_eq(buf_str(&new), buf_str(&old))))
		return 0;
	if (file_write(to, buf_str(&new), new.len, 0644, e))
		return -1;
	strs_add(made, to);
	return 0;
}

static void print_next_steps(const struct cmd *c, const char *dir)
{
	CLEANUP_FREE char *option =
		cmd_option(c, &opt_dir) ? xasprintf("--dir %s ", dir) : xstrdup("");
	const char *name = c->args[0];

	out_printf("The new check already passes:\n"
		   "  opsdeck check test %s%s\n"
		   "  opsdeck check lint %s%s\n"
		   "Edit it, and try it on a host:\n"
		   "  opsdeck check run --worktree --explain HOST %s\n",
		option, name, option, name, name);
}

static int run_check_new(struct cmd *c, struct err *e)
{
	CLEANUP_FREE char *dir = check_dir_own(c), *runbooks = check_dir_runbooks(dir);
	CLEANUP(strs_finish) struct strs made = {0};
	bool failed =
		check_skeleton(&made, dir, runbooks, c->args[0], e) || put_schema(&made, dir, e);

	if (cmd_json(c) && !failed) {
		CLEANUP(doc_freep) struct doc *d = doc_new_map();

		doc_set_strs(d, "files", &made);
		out_json(d);
		return 0;
	}
	for (size_t i = 0; i < made.n; i++)
		out_printf("%s\n", made.v[i]);
	if (failed)
		return -1;
	print_next_steps(c, dir);
	return 0;
}

const struct cmd_row cmd_check_new = {
	.name = "check new",
	.args = "NAME",
	.help = "create the files of a new check",
	.description = "The files go to checks/ and runbooks/ of the ops repo, or to --dir and the"
		       " runbooks directory next to it. The new check passes its tests.",
	.example = "opsdeck check new open-files",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_dir, &opt_repo),
	.run = run_check_new,
};
