#include "config.h"

#include "demo/folder.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"
#include "codec/doc.h"
#include "port/repo/repo.h"

static const char git_config[] = "[user]\nname = " FOLDER_OPERATOR "\n"
				 "email = " FOLDER_OPERATOR "@example.org\n"
				 "[commit]\ngpgsign = false\n";

static int link_data(const char *data, const char *below, const char *name, struct err *e)
{
	CLEANUP_FREE char *from = xasprintf("%s/%s%s", data, below, name);
	CLEANUP_FREE char *to = xasprintf("data/%s%s", below, name);

	return symlink(from, to) ? err_sys(e, errno, "%s", to) : 0;
}

static int make_repo(const char *data, int64_t at_ms, struct err *e)
{
	struct repo_change files[] = {{.path = "fleet.yml"}, {.path = "policy.yml"}};
	enum { COUNT = sizeof files / sizeof *files };
	struct buf texts[COUNT] = {0};
	bool made;
	int rc = 0;

	for (size_t i = 0; !rc && i < COUNT; i++) {
		CLEANUP_FREE char *path = xasprintf("%s/demo/ops/%s", data, files[i].path);

		rc = file_read(&texts[i], path, BUF_MAX_DEFAULT, e);
		files[i].bytes = buf_str(&texts[i]);
		files[i].len = texts[i].len;
	}
	if (!rc)
		rc = repo_init(
			FOLDER_REPO, files, COUNT, "init: watch the hosts\n", at_ms, &made, e);
	for (size_t i = 0; i < COUNT; i++)
		buf_finish(&texts[i]);
	return rc;
}

int folder_fill(const char *data, const struct doc *checks, int64_t at_ms, struct err *e)
{
	if (file_write(".gitconfig", git_config, strlen(git_config), 0600, e) ||
		dir_make("data/checks", 0700, e) || link_data(data, "", "runbooks", e))
		return -1;
	for (size_t i = 0; i < doc_len(checks); i++)
		if (link_data(data, "checks/", doc_str(doc_at(checks, i)), e))
			return -1;
	setenv("OPSDECK_DATADIR", "data", 1);
	return make_repo(data, at_ms, e);
}
