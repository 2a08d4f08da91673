#include "config.h"

#include "cli/init/files.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/check/directory.h"
#include "cli/repo/schemas.h"
#include "base/codec/json.h"
#include "config/estate.h"

static bool fits_this_machine(const struct check *c)
{
	bool found = !c->detect_paths.n;

	for (size_t i = 0; i < c->detect_paths.n && !found; i++)
		found = file_exists(c->detect_paths.v[i]);
	return found;
}

/* List the shipped checks for these tags that have no `detect` path on this machine, sorted. Checks
 * that cannot be read are skipped; the server reports such checks. */
static void list_unfit_checks(struct strs *out, const struct strs *tags)
{
	CLEANUP_FREE char *dir = path_join(estate_datadir(), "checks");
	CLEANUP(strs_finish) struct strs names = {0};
	struct check c;

	if (check_dir_names(&names, dir, NULL, NULL))
		strs_finish(&names);
	for (size_t i = 0; i < names.n; i++) {
		if (!check_dir_read(&c, dir, names.v[i], NULL) && strs_overlap(&c.tags, tags) &&
			!fits_this_machine(&c))
			strs_add(out, c.name);
		check_finish(&c);
	}
}

/*
 * Template of fleet.yml. %1$s: machine name, %2$s: tags, %3$s: scratch_dir and `without` list,
 * %4$s: more hosts, %5$s: the line `runbooks`, %6$s: the name that begins each notification.
 */
static const char fleet_yml[] =
#include "cli/init/fleet.yml.txt.inc"
	"%3$s%4$s";

static const char example[] = "#  web1:\n"
			      "#    address: 192.0.2.11\n"
			      "#    tags: [linux]\n";

/* Template of policy.yml; %s is the rule for the scratch directory. */
static const char policy_yml[] =
#include "cli/init/policy.yml.txt.inc"
	;

static const char agents_md[] =
#include "cli/init/AGENTS.md.txt.inc"
	;

static const char gitignore[] = "/" INIT_SCRATCH "/\n";

/* Add a file to the list, prefixed with its schema comment. Takes ownership of `text`. */
static void add_file(struct init_file *out, size_t *n, const char *path, char *text)
{
	CLEANUP_FREE char *head = schemas_modeline(path), *rest = text;

	out[(*n)++] = (struct init_file){.path = path, .text = xasprintf("%s%s", head, rest)};
}

static void add_scratch_dir(struct buf *out, const char *dir)
{
	CLEANUP_FREE char *path = xasprintf("%s/" INIT_SCRATCH, dir);

	buf_adds(out, "    scratch_dir: ");
	json_write_str(out, path, strlen(path));
	buf_adds(out, "          # files in here may be changed without sudo\n");
}

static void add_without(struct buf *out, const struct strs *tags)
{
	CLEANUP(strs_finish) struct strs unfit = {0};
	CLEANUP_FREE char *names = NULL;

	list_unfit_checks(&unfit, tags);
	names = strs_join(&unfit, ", ");
	if (unfit.n)
		buf_addf(out, "    without: [%s]          # nothing here for them to check\n",
			names);
}

static char *fleet_text(const char *dir, const char *name, const char *hosts, const char *runbooks)
{
	CLEANUP(strs_finish) struct strs tags = {0};
	CLEANUP(buf_finish) struct buf more = {0}, directory = {0};
	CLEANUP_FREE char *list = NULL;

	strs_add(&tags, "linux");
	if (dir)
		add_scratch_dir(&more, dir);
	add_without(&more, &tags);
	list = strs_join(&tags, ", ");
	if (runbooks) {
		buf_adds(&directory, "runbooks: ");
		json_write_str(&directory, runbooks, strlen(runbooks));
		buf_addc(&directory, '\n');
	}
	return xasprintf(fleet_yml, name, list, buf_str(&more), hosts ? hosts : example,
		buf_str(&directory), hosts ? "ops" : name);
}

static char *policy_text(const char *dir, const char *name)
{
	CLEANUP_FREE char *rule = dir ? xasprintf("  # The scratch directory is there to play in.\n"
						  "  - {name: scratch, hosts: [%s], types: [file], "
						  "action: approve}\n",
						name)
				      : xstrdup("");

	return xasprintf(policy_yml, rule);
}

size_t init_files_beside(
	struct init_file *out, const char *name, const char *hosts, const char *runbooks)
{
	size_t n = 0;

	add_file(out, &n, "fleet.yml", fleet_text(NULL, name, hosts, runbooks));
	add_file(out, &n, "policy.yml", policy_text(NULL, name));
	add_file(out, &n, "AGENTS.md", xstrdup(agents_md));
	return n;
}

size_t init_files(struct init_file *out, const char *dir, const char *name, const char *hosts)
{
	static const char *const kept[] = {"checks/.gitkeep", "refs/.gitkeep", "runbooks/.gitkeep",
		"memory/.gitkeep", "changes/.gitkeep"};
	size_t n = 0;

	add_file(out, &n, "fleet.yml", fleet_text(dir, name, hosts, NULL));
	add_file(out, &n, "policy.yml", policy_text(dir, name));
	add_file(out, &n, "AGENTS.md", xstrdup(agents_md));
	add_file(out, &n, ".gitignore", xstrdup(gitignore));
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
		add_file(out, &n, kept[i], xstrdup(""));
	return n;
}

void init_files_free(struct init_file *files, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(files[i].text);
}
