#include "config.h"

#include "cli/demo/directory.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "io/git/repo.h"

static const char git_config[] = "[user]\nname = " DIR_OPERATOR "\n"
				 "email = " DIR_OPERATOR "@example.org\n"
				 "[commit]\ngpgsign = false\n";

static int link_data(const char *data, const char *below, const char *name, struct err *e)
{
	CLEANUP_FREE char *from = xasprintf("%s/%s%s", data, below, name);
	CLEANUP_FREE char *to = xasprintf("data/%s%s", below, name);

	return symlink(from, to) ? err_sys(e, errno, "%s", to) : 0;
}

int dir_make_repo(const char *data, int64_t at_ms, struct err *e)
{
	CLEANUP_FREE char *ops = path_join(data, "demo/ops"),
			  *boundaries = path_join(ops, "boundary");
	CLEANUP(strs_finish) struct strs hosts = {0}, paths = {0}, texts = {0};
	CLEANUP_FREE struct repo_change *files = NULL;
	bool made;

	if (dir_list(&hosts, boundaries, e))
		return -1;
	strs_split(&paths, "fleet.yml policy.yml", ' ');
	for (size_t i = 0; i < hosts.n; i++)
		strs_addf(&paths, "boundary/%s", hosts.v[i]);
	files = xcalloc(paths.n, sizeof *files);
	for (size_t i = 0; i < paths.n; i++) {
		CLEANUP_FREE char *path = path_join(ops, paths.v[i]);
		CLEANUP(buf_finish) struct buf text = {0};

		if (file_read(&text, path, BUF_MAX_DEFAULT, e))
			return -1;
		strs_add(&texts, buf_str(&text));
		files[i] = (struct repo_change){
			.path = paths.v[i], .bytes = texts.v[i], .len = text.len};
	}
	return repo_init(DIR_REPO, files, paths.n, "init: watch the hosts\n", at_ms, &made, e);
}

int dir_fill(const char *data, const struct doc *checks, struct err *e)
{
	if (file_write(".gitconfig", git_config, strlen(git_config), 0600, e) ||
		dir_make("data/checks", 0700, e) || link_data(data, "", "runbooks", e) ||
		link_data(data, "", "steps", e))
		return -1;
	for (size_t i = 0; i < doc_len(checks); i++)
		if (link_data(data, "checks/", doc_str(doc_at(checks, i)), e))
			return -1;
	setenv("OPSDECK_DATADIR", "data", 1);
	return 0;
}

static int run_tar(const char *const *argv, struct err *e)
{
	CLEANUP(child_result_finish) struct child_result r = {};

	if (child_run(&r, &(struct child_spec){.argv = argv}, e))
		return -1;
	return r.exit_status ? err_set(e, ERR_FAIL, "%s", buf_str(&r.err)) : 0;
}

int dir_pack(const char *archive, struct err *e)
{
	return run_tar((const char *[]){"/bin/tar", "-czf", archive, "--owner=0", "--group=0",
			       DIR_REPO, DIR_STATE, DIR_VISIT, "hosts", nullptr},
		e);
}

int dir_unpack(const char *archive, struct err *e)
{
	return run_tar(
		(const char *[]){"/bin/tar", "-xpzf", archive, "--no-same-owner", nullptr}, e);
}
