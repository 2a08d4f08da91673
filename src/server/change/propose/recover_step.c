/*
 * Expand {recover: PROJECT, host: OLD, to: NEW}. The old host may be dead, so its repositories come
 * from fleet.yml, and what it ran from its last findings.
 */
#include "config.h"

#include <ctype.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/load.h"
#include "config/proposal/normalize_step.h"
#include "config/proposal/proposal.h"
#include "server/change/propose/admit.h"
#include "server/change/propose/projects.h"

static const char *const programs[] = {"restic", "borg"};
static const char *const packages[] = {"restic", "borgbackup"};
constexpr size_t PROGRAM_COUNT = sizeof programs / sizeof *programs;
/* The keys of the short step that each step on the host gets as they are. */
static const char *const passed_on[] = {"snapshot", "media", "dumps", nullptr};

struct recovery {
	struct projects projects;
	struct doc *coverage, *images; /* the old host's last facts; or NULL */
	struct strs repositories[PROGRAM_COUNT];
	struct strs secrets;
	const struct fleet *fleet;
	struct storages storages;
};

static void recovery_finish(struct recovery *x)
{
	projects_finish(&x->projects);
	doc_free(x->coverage);
	doc_free(x->images);
	for (size_t i = 0; i < PROGRAM_COUNT; i++)
		strs_finish(&x->repositories[i]);
	strs_finish(&x->secrets);
	storages_finish(&x->storages);
}

/* ---- the repositories ---- */

static void list_names(struct strs *out, const struct host *h, const char *key)
{
	CLEANUP(doc_freep) struct doc *params = json_parse(h->params);
	const struct doc *list = doc_get(params, key);

	for (size_t i = 0; i < doc_len(list); i++)
		strs_add_once(
			out, doc_get_str(doc_at(list, i), "name",
				     doc_str(doc_at(list, i)) ? doc_str(doc_at(list, i)) : ""));
}

static void list_declared(struct strs *out, const struct host *h, const char *program)
{
	CLEANUP_FREE char *key = xasprintf("%s_repos", program);

	list_names(out, h, key);
}

/* Name the secret of the host's next repository, as in backup-web1 and backup-web1-2. */
static void add_secret(struct recovery *x)
{
	char *name = x->secrets.n ? xasprintf("backup-%.50s-%zu", x->projects.from->name,
					    x->secrets.n + 1)
				  : xasprintf("backup-%.50s", x->projects.from->name);

	for (char *c = name; *c; c++)
		*c = *c == '.' ? '-' : (char)tolower((unsigned char)*c);
	strs_take(&x->secrets, name);
}

/* `moved` is where the repository is now, if the step says so. */
static void choose_repositories(struct recovery *x, size_t program, const char *moved)
{
	const struct projects *p = &x->projects;
	const struct step step = {.type = (char[]){TYPE_BACKUP}};
	CLEANUP(strs_finish) struct strs names = {}, here = {};

	if (moved)
		strs_add(&names, moved);
	else
		list_declared(&names, p->from, programs[program]);
	list_declared(&here, p->to, programs[program]);
	for (size_t i = 0; i < names.n; i++) {
		if (!moved && p->to != p->from &&
			doc_has_str(doc_get(x->coverage, "own_disks"), names.v[i]))
			continue;
		strs_take(&x->repositories[program],
			step_encode_word(&step, "repository", xstrdup(names.v[i])));
		if (strs_has(&here, names.v[i]))
			continue;
		add_secret(x);
		storages_add(&x->storages, x->fleet, programs[program], names.v[i],
			x->secrets.v[x->secrets.n - 1]);
	}
}

static int find_repositories(struct recovery *x, const struct doc *step, const struct load *l)
{
	bool is_named = doc_get(step, "restic") || doc_get(step, "borg");

	for (size_t i = 0; i < PROGRAM_COUNT; i++)
		if (!is_named || doc_get(step, programs[i]))
			choose_repositories(x, i, doc_get_str(step, programs[i], nullptr));
	if (x->repositories[0].n || x->repositories[1].n)
		return 0;
	return load_err(l, step,
		"%s has declared no repository that %s can reach: say where %s finds one, as in "
		"`restic: /mnt/disk/restic` or `borg: ssh://nas/./borg`",
		x->projects.from->name, x->projects.to->name, x->projects.to->name);
}

/* ---- what the project was ---- */

static void set_images(struct doc *step, const struct recovery *x, const char *directory)
{
	const struct doc *running = doc_get(x->images, "running");
	CLEANUP(strs_finish) struct strs images = {};

	doc_strs(&images, doc_get(running, directory));
	projects_set_list(step, "images", &images);
}

/* The check backup-coverage calls a volume without a name "volume TARGET of CONTAINER". */
static void add_unnamed_volumes(
	struct strs *out, const struct recovery *x, const struct doc *container)
{
	const struct doc *data = doc_get(x->coverage, "data");
	CLEANUP_FREE char *end = xasprintf(" of %s", doc_get_str(container, "name", ""));

	for (size_t i = 0; i < doc_len(data); i++) {
		const char *name = doc_get_str(doc_at(data, i), "name", "");
		const char *path = doc_str(doc_at(doc_get(doc_at(data, i), "paths"), 0));
		CLEANUP_FREE char *volume = path ? path_dir(path) : nullptr;

		if (volume && str_starts(name, "volume /") && str_ends(name, end))
			strs_addf(out, "%s:%.*s=%s", doc_get_str(container, "service", ""),
				(int)(strlen(name) - strlen("volume ") - strlen(end)),
				name + strlen("volume "), path_base(volume));
	}
}

/* Add Docker's directory for volumes, unless that is unknown. */
static void add_volumes_directory(struct strs *out, const struct recovery *x)
{
	const struct doc *data = doc_get(x->coverage, "data");

	for (size_t i = 0; !out->n && i < doc_len(data); i++) {
		const char *path = doc_str(doc_at(doc_get(doc_at(data, i), "paths"), 0));
		CLEANUP_FREE char *volume = path ? path_dir(path) : nullptr;

		if (volume && str_starts(doc_get_str(doc_at(data, i), "name", ""), "volume ") &&
			str_ends(path, "/_data"))
			strs_take(out, path_dir(volume));
	}
}

/* List the databases of the project's servers, as in "/srv/wiki/db=wiki+stats". */
static void set_databases(struct doc *step, const struct recovery *x, const char *directory)
{
	const struct doc *data = doc_get(x->coverage, "data");
	CLEANUP_FREE char *own = xasprintf(TYPE_COMPOSE " %s", directory);
	CLEANUP(strs_finish) struct strs servers = {};

	for (size_t i = 0; i < doc_len(data); i++) {
		const struct doc *piece = doc_at(data, i);
		const char *path = doc_str(doc_at(doc_get(piece, "paths"), 0));
		CLEANUP(strs_finish) struct strs names = {};
		CLEANUP_FREE char *list = nullptr;

		doc_strs(&names, doc_get(piece, "databases"));
		list = strs_join(&names, "+");
		for (char *c = list; *c; c++)
			*c = isalnum((unsigned char)*c) || strchr("+-.", *c) ? *c : '_';
		if (path && names.n && doc_has_str(doc_get(piece, "steps"), own))
			strs_addf(&servers, "%s=%.500s", path, list);
	}
	projects_set_list(step, "databases", &servers);
}

static bool is_in_data(const char *path, const struct recovery *x, const char *directory)
{
	const struct doc *data = doc_get(x->coverage, "data");
	CLEANUP_FREE char *own = xasprintf(TYPE_COMPOSE " %s", directory);

	for (size_t i = 0; i < doc_len(data); i++) {
		const char *top = doc_str(doc_at(doc_get(doc_at(data, i), "paths"), 0));

		if (top && doc_has_str(doc_get(doc_at(data, i), "steps"), own) &&
			path_is_within(path, top))
			return true;
	}
	return path_is_within(path, directory);
}

/* As a drill does, trust the declared directories of dumps within the project's own data. */
static void set_dump_directories(struct doc *step, const struct recovery *x, const char *directory)
{
	CLEANUP(strs_finish) struct strs declared = {}, patterns = {};

	list_names(&declared, x->projects.from, "dump_dirs");
	for (size_t i = 0; i < declared.n; i++)
		if (is_in_data(declared.v[i], x, directory))
			strs_take(&patterns, path_join(declared.v[i], "*"));
	projects_set_list(step, "dumps", &patterns);
}

static void describe_project(struct doc *step, const struct recovery *x, const char *directory)
{
	const struct doc *project = projects_find(&x->projects, directory);
	const struct doc *containers = doc_get(x->projects.known, "containers");
	const char *name = doc_get_str(project, "name", nullptr);
	CLEANUP(strs_finish) struct strs services = {}, volumes = {};

	if (!name)
		return;
	add_volumes_directory(&volumes, x);
	doc_set_str(step, "project", name);
	doc_set_str(step, "files", doc_get_str(project, "files", ""));
	if (doc_get_str(project, "env_file", nullptr))
		doc_set_str(step, "env", doc_get_str(project, "env_file", ""));
	for (size_t i = 0; i < doc_len(containers); i++) {
		const struct doc *c = doc_at(containers, i);

		if (!str_eq(doc_get_str(c, "project", nullptr), name))
			continue;
		if (str_eq(doc_get_str(c, "state", nullptr), "running"))
			strs_add_once(&services, doc_get_str(c, "service", ""));
		add_unnamed_volumes(&volumes, x, c);
	}
	projects_set_list(step, "services", &services);
	projects_set_list(step, "volumes", &volumes);
	set_images(step, x, directory);
	set_databases(step, x, directory);
	set_dump_directories(step, x, directory);
}

/* ---- the proposal ---- */

static void add_project(struct doc *proposal, const struct recovery *x, const char *directory,
	const struct doc *given)
{
	const struct projects *p = &x->projects;
	struct doc *step = projects_step(proposal, TYPE_BACKUP, directory, "recover", p->to->name);

	if (p->from != p->to)
		doc_set_str(step, "from", p->from->name);
	for (size_t i = 0; i < PROGRAM_COUNT; i++)
		projects_set_list(step, programs[i], &x->repositories[i]);
	projects_set_list(step, "secrets", &x->secrets);
	describe_project(step, x, directory);
	for (size_t i = 0; passed_on[i]; i++)
		if (doc_get(given, passed_on[i]))
			doc_set(step, passed_on[i], doc_copy(doc_get(given, passed_on[i])));
}

static struct doc *make_proposal(const struct recovery *x, const struct doc *given)
{
	const struct projects *p = &x->projects;
	CLEANUP_FREE char *what = p->directories.n > 1
					  ? xasprintf("%zu projects", p->directories.n)
					  : xasprintf("%.50s", path_base(p->directories.v[0]));
	CLEANUP_FREE char *title =
		p->from == p->to
			? xasprintf("recover %s on %s", what, p->to->name)
			: xasprintf("recover %s of %s on %s", what, p->from->name, p->to->name);
	struct doc *proposal = projects_proposal(given, title, "recover");

	for (size_t i = 0; i < PROGRAM_COUNT; i++) {
		CLEANUP(strs_finish) struct strs here = {};

		list_declared(&here, p->to, programs[i]);
		if (x->repositories[i].n && !here.n)
			projects_step(proposal, TYPE_PACKAGE, packages[i], "install", p->to->name);
	}
	for (size_t i = 0; i < x->secrets.n; i++)
		projects_step(proposal, TYPE_SECRET, x->secrets.v[i], "fetch", p->to->name);
	for (size_t i = 0; i < p->directories.n; i++)
		add_project(proposal, x, p->directories.v[i], given);
	return proposal;
}

void change_expand_recover(
	struct server_core *core, const struct doc *step, const char *name, adopt_fn *fn, void *arg)
{
	static const char *const keys[] = {"restic", "borg", "snapshot", "media", "dumps", nullptr};
	struct err e = {};
	const struct load l = {.name = name, .e = &e};
	CLEANUP(recovery_finish) struct recovery x = {.fleet = core->estate->fleet};
	struct doc *proposal = nullptr;

	if (!projects_read(&x.projects, core, step, "recover", keys, &l)) {
		x.coverage = projects_facts(core, x.projects.from->name, "backup-coverage");
		x.images = projects_facts(core, x.projects.from->name, "image-updates");
		if (!find_repositories(&x, step, &l))
			proposal = make_proposal(&x, step);
	}
	if (proposal)
		admit_recovery(core, proposal, &x.storages, name, fn, arg);
	else
		fn(arg, nullptr, &e);
}
