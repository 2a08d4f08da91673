#include "config.h"

#include "cli/init/init.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/repo/schemas.h"
#include "base/codec/doc.h"
#include "server/state/serve_file.h"
#include "cli/console/out.h"
#include "cli/import/ansible.h"
#include "cli/import/sshconfig.h"
#include "config/estate.h"
#include "config/fleet/edit.h"
#include "config/fleet/fleet.h"
#include "cli/init/files.h"
#include "io/git/repo.h"

#define NAME_MAX_LEN 63
#define LEFT_OUT_SHOWN 40

/* Return this machine's short name, or "here" if fleet.yml forbids that name. Caller frees. */
static char *machine_name(void)
{
	char name[NAME_MAX_LEN + 1] = "";

	if (gethostname(name, sizeof name - 1))
		name[0] = '\0';
	name[strcspn(name, ".")] = '\0';
	for (char *p = name; *p; p++)
		*p = (char)tolower((unsigned char)*p);
	return xstrdup(name_is_valid(name) ? name : "here");
}

static int make_scratch_dir(const char *dir, const char *name, struct err *e)
{
	CLEANUP_FREE char *scratch_dir = path_join(dir, INIT_SCRATCH),
			  *motd = path_join(scratch_dir, "motd");
	CLEANUP_FREE char *text = xasprintf("Welcome to %s.\n", name);

	if (dir_make(scratch_dir, 0755, e))
		return -1;
	return file_exists(motd) ? 0 : file_write(motd, text, strlen(text), 0644, e);
}

static bool has_file(const char *dir, const char *name)
{
	CLEANUP_FREE char *path = path_join(dir, name);

	return file_exists(path);
}

bool init_is_ops_repo(const char *dir)
{
	return has_file(dir, "fleet.yml");
}

static int make_repo(
	const char *dir, const char *name, const char *hosts, bool *made, struct err *e)
{
	struct init_file files[INIT_FILES_MAX];
	struct repo_change changes[INIT_FILES_MAX];
	bool bare = repo_is_at(dir) && !has_file(dir, ".git");
	bool has_scratch = !bare && !hosts;
	size_t n = init_files(files, has_scratch ? dir : NULL, name, hosts);
	int rc;

	for (size_t i = 0; i < n; i++)
		changes[i] = (struct repo_change){.path = files[i].path,
			.bytes = files[i].text,
			.len = strlen(files[i].text)};
	rc = repo_init(
		dir, changes, n, "init: watch this machine\n", clock_wall(clock_system()), made, e);
	init_files_free(files, n);
	if (rc)
		return -1;
	return *made && has_scratch ? make_scratch_dir(dir, name, e) : 0;
}

struct plan {
	const char *dir;  /* the repo's directory, as the user typed it */
	char *ssh_config; /* absolute path of the user's --from-ssh-config file, or NULL */
	char *name;	  /* this machine's host name */
	struct import_hosts found;
	struct buf hosts;
};

static void plan_finish(struct plan *p)
{
	free(p->ssh_config);
	free(p->name);
	import_hosts_finish(&p->found);
	buf_finish(&p->hosts);
}

static void print_skipped(const struct strs *left_out)
{
	for (size_t i = 0; i < left_out->n && i < LEFT_OUT_SHOWN; i++)
		out_note("left out: %s", left_out->v[i]);
	if (left_out->n > LEFT_OUT_SHOWN)
		out_note("left out: %zu more entries", left_out->n - LEFT_OUT_SHOWN);
}

static int find_hosts(const struct init_options *o, struct plan *p, struct err *e)
{
	bool ansible = o->source == INIT_FROM_ANSIBLE;

	if (o->source == INIT_NO_HOSTS)
		return 0;
	if (ansible ? import_from_ansible(&p->found, o->file, o->run_inventory, e)
		    : import_from_ssh_config(&p->found, o->file, e))
		return -1;
	if (!ansible && o->file)
		p->ssh_config = realpath(o->file, NULL);
	print_skipped(&p->found.left_out);
	if (!p->found.n)
		return err_set(e, ERR_MISSING, "no host was found that can be added to fleet.yml");
	if (import_host_drop(&p->found, p->name))
		out_note("left out: %s is this machine", p->name);
	for (size_t i = 0; i < p->found.n; i++)
		p->found.v[i].not_enrolled = !o->has_keys;
	import_hosts_write(&p->hosts, &p->found, 2);
	return 0;
}

static void print_next_steps(const struct plan *p)
{
	out_printf("next: ");
	if (!str_eq(p->dir, "."))
		out_printf("cd %s && ", p->dir);
	if (p->found.n && !file_exists(SERVE_FILE_SYSTEM))
		out_printf("sudo opsdeck setup && ");
	out_printf("opsdeck%s", p->found.n ? " host enrol --all" : "");
	if (p->ssh_config)
		out_printf(" --from-ssh-config=%s", p->ssh_config);
	out_printf("\n");
}

static void print_hosts(const struct import_hosts *f)
{
	struct out_table table = {.columns = 3};

	for (size_t i = 0; i < f->n; i++) {
		const struct import_host *h = &f->v[i];
		CLEANUP_FREE char *tags = strs_join(&h->tags, ", ");

		out_row(&table, (const char *const[]){h->name, h->address, tags});
		for (size_t k = 0; k < h->notes.n; k++)
			out_note("%s: %s", h->name, h->notes.v[k]);
	}
	out_table_end(&table);
}

static void print_result(const struct plan *p, const char *dir, bool made)
{
	bool bare = !init_is_ops_repo(dir);

	if (!made) {
		out_printf("%s %s already: nothing was changed\n", dir,
			bare ? "has commits" : "is an ops repo");
		return;
	}
	if (bare) {
		out_printf("%s has a first commit, which watches this machine\n", dir);
		return;
	}
	out_printf("made an ops repo in %s that watches this machine", dir);
	if (p->found.n)
		out_printf(" and %zu host%s", p->found.n, p->found.n == 1 ? "" : "s");
	out_printf("\n");
	print_hosts(&p->found);
	print_next_steps(p);
}

/* Add the hosts that the fleet.yml of an existing ops repo lacks. */
static int add_hosts(struct plan *p, char *dir, struct err *e)
{
	CLEANUP(buf_finish) struct buf before = {0}, after = {0};
	CLEANUP(doc_freep) struct doc *changes = doc_new_map();
	CLEANUP(fleet_freep) struct fleet *fleet = NULL;

	if (estate_dir_read(dir, "fleet.yml", &before, e) ||
		fleet_read(&fleet, buf_str(&before), before.len, "fleet.yml", e))
		return -1;
	for (size_t i = 0; i < fleet->host_count; i++)
		import_host_drop(&p->found, fleet->hosts[i].name);
	if (!p->found.n) {
		out_printf("%s has all of these hosts already: nothing was changed\n", dir);
		return 0;
	}
	for (size_t i = 0; i < p->found.n; i++)
		doc_set(changes, p->found.v[i].name, import_host_entry(&p->found.v[i]));
	if (fleet_edit(&after, buf_str(&before), before.len, "fleet.yml", changes, e) ||
		fleet_edit_save(dir, &before, &after, e))
		return -1;
	out_printf("added %zu host%s to %s/fleet.yml, not committed yet\n", p->found.n,
		p->found.n == 1 ? "" : "s", dir);
	print_hosts(&p->found);
	print_next_steps(p);
	return 0;
}

/* Write the JSON Schemas for editors, unless the repo is bare or cannot be loaded. */
static int add_schemas(const char *dir, struct err *e)
{
	CLEANUP(estate_freep) struct estate *in = NULL;

	return estate_load_dir(&in, dir, estate_datadir(), NULL, e) ? 0 : schemas_write(dir, in, e);
}

int init_run(const struct init_options *options, struct err *e)
{
	CLEANUP(plan_finish) struct plan p = {.dir = options->dir, .name = machine_name()};
	CLEANUP_FREE char *dir = NULL;
	bool made;

	if (find_hosts(options, &p, e) || dir_make(p.dir, 0755, e))
		return -1;
	dir = realpath(p.dir, NULL);
	if (!dir)
		return err_sys(e, errno, "%s", p.dir);
	if (p.found.n && init_is_ops_repo(dir))
		return add_hosts(&p, dir, e);
	if (has_file(dir, ".git") && !init_is_ops_repo(dir)) {
		if (init_existing(&made, dir, p.name, p.found.n ? buf_str(&p.hosts) : NULL, e))
			return -1;
		if (made) {
			print_hosts(&p.found);
			print_next_steps(&p);
			return add_schemas(dir, e);
		}
	}
	if (make_repo(dir, p.name, p.found.n ? buf_str(&p.hosts) : NULL, &made, e))
		return -1;
	print_result(&p, dir, made);
	return add_schemas(dir, e);
}
