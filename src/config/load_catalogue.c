/* Loads the checks and step types of an ops repo, and the shipped ones. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/text.h"
#include "config/check/check.h"
#include "config/check/params.h"
#include "config/loading.h"
#include "config/runner/load_step_type.h"

#define CHECKS_MAX 1000

static bool is_yaml(const char *name)
{
	return *path_base(name) != '.' && (str_ends(name, ".yml") || str_ends(name, ".yaml"));
}

/* Report a YAML file under checks/ that is ignored because of its name or location. */
static void find_unread_check(struct loading *l, const char *path)
{
	CLEANUP(strs_finish) struct strs names = {0};
	struct err e = {0};
	const char *file = is_yaml(path) ? "" : NULL;

	if (!file && !l->src->list(l->src->arg, path, &names, &e))
		for (size_t i = 0; !file && i < names.n; i++)
			file = is_yaml(names.v[i]) ? names.v[i] : NULL;
	if (file) {
		err_set(&e, ERR_INPUT,
			"the file %s%s%s is not read: did you mean checks/NAME/check.yml, where "
			"NAME has %s?",
			path, *file ? "/" : "", file, NAME_WANT);
		loading_misfit(l, &e);
	}
}

/* The directory of one check, in the ops repo or in the shipped data. */
struct check_dir {
	const struct estate_source *src;
	char *path; /* the check's directory, "checks/NAME" */
};

static int read_from_dir(void *arg, const char *file, struct buf *out, struct err *e)
{
	const struct check_dir *directory = arg;
	CLEANUP_FREE char *path = path_join(directory->path, file);

	if (directory->src->read(directory->src->arg, path, out, e))
		return -1;
	text_make_plain(out);
	return 0;
}

/* Add the roles of the shipped check to one that replaces it, since safeguards depend on them. */
static void inherit_roles(struct loading *l, struct check *c, struct check_dir *shipped)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(doc_freep) struct doc *top = NULL;
	struct err e = {0};

	if (!read_from_dir(shipped, "check.yml", &text, &e) &&
		(yaml_read(&top, buf_str(&text), text.len, shipped->path, &e) ||
			check_read_roles(&(struct load){shipped->path, &e}, top, &c->roles)))
		loading_problem(l, &e);
}

static void add_check(
	struct loading *l, const char *name, struct check_dir *directory, const struct buf *text)
{
	struct catalogue *c = l->i->catalogue;
	CLEANUP_FREE char *source = path_join(directory->path, "check.yml");
	struct err e = {0};
	struct check check;
	bool failed = check_read(
		&check, name, buf_str(text), text->len, source, read_from_dir, directory, &e);

	if (!failed && check.groups.n &&
		check_read_groups(buf_str(text), text->len, source, l->i->fleet, &e)) {
		check_finish(&check);
		failed = true;
	}
	if (failed) {
		loading_problem(l, &e);
		if (l->i->problem.code == ERR_NONE)
			l->i->problem = e;
		return;
	}
	if (directory->src == l->src && params_check_uses(buf_str(text), source, check.params, &e))
		loading_misfit(l, &e);
	check.shipped = directory->src != l->src;
	*ARR_ADD(c->checks, c->check_count, c->check_cap) = check;
}

/* Add the checks that were not added before. Skip names without a check.yml, like schema.json. */
static int add_checks(struct loading *l, const struct estate_source *src, struct err *e)
{
	CLEANUP(strs_finish) struct strs names = {0};

	if (src->list(src->arg, "checks", &names, e))
		return -1;
	for (size_t i = 0; i < names.n && l->i->catalogue->check_count < CHECKS_MAX; i++) {
		const char *name = names.v[i];
		struct check_dir directory = {.src = src, .path = path_join("checks", name)};
		CLEANUP(buf_finish) struct buf text = {.max = ESTATE_FILE_MAX};

		/* The shipped "services" is left out while that name still means "units". */
		if (l->i->old_names.check && str_eq(name, "services"))
			name = src == l->src ? "units" : "";
		for (size_t k = 0; src != l->src && strs_has(&l->checks, name) &&
				   k < l->i->catalogue->check_count;
			k++)
			if (str_eq(l->i->catalogue->checks[k].name, name))
				inherit_roles(l, &l->i->catalogue->checks[k], &directory);
		if (name_is_valid(name) && !strs_has(&l->checks, name) &&
			!read_from_dir(&directory, "check.yml", &text, NULL)) {
			strs_add(&l->checks, name);
			if (src == l->src &&
				upgrade_file(&text, UPGRADE_CHECK_FILE, &l->i->old_names))
				strs_addf(&l->i->outdated, "%s/check.yml", directory.path);
			add_check(l, name, &directory, &text);
		}
		if (src == l->src && strs_has(&l->checks, name))
			loading_find_misnamed(
				l, directory.path, (const char *[]){"check.yml", NULL});
		else if (src == l->src)
			find_unread_check(l, directory.path);
		free(directory.path);
	}
	return 0;
}

static int by_name(const void *a, const void *b)
{
	return strcmp(((const struct check *)a)->name, ((const struct check *)b)->name);
}

static void add_detect_paths(struct strs *argv, const struct catalogue *all)
{
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++)
		for (size_t i = 0; i < c->detect_paths.n; i++)
			if (!strs_has(argv, c->detect_paths.v[i]) &&
				!strchr(c->detect_paths.v[i], '{'))
				strs_add(argv, c->detect_paths.v[i]);
}

static void add_detect_units(struct check *to, const struct catalogue *all)
{
	for (size_t i = 0; i < to->command_count; i++) {
		struct check_command *cmd = &to->commands[i];

		for (size_t k = 0; str_eq(cmd->name, "units") && !cmd->sudo && k < all->check_count;
			k++)
			strs_merge(&cmd->argv, &all->checks[k].detect_units);
	}
}

int loading_checks(struct loading *l, struct err *e)
{
	const struct estate_source shipped = {.read = estate_dir_read,
		.list = estate_dir_list,
		/* The callbacks only read the path, so casting away const is safe. */
		.arg = (void *)(uintptr_t)l->src->datadir};
	struct catalogue *c = l->i->catalogue;

	if (c->sharers)
		return 0;
	if (add_checks(l, l->src, e) || (l->src->datadir && add_checks(l, &shipped, e)))
		return -1;
	arr_sort(c->checks, c->check_count, sizeof *c->checks, by_name);
	for (size_t i = 0; i < c->check_count; i++)
		if (c->checks[i].uses_unchosen && c->checks[i].command_count &&
			!c->checks[i].commands->sudo) {
			add_detect_paths(&c->checks[i].commands->argv, c);
			add_detect_units(&c->checks[i], c);
		}
	return 0;
}

static void add_type(struct loading *l, const char *name, const struct strs *files)
{
	CLEANUP_FREE char *path = path_join("steps", name);
	CLEANUP_FREE char *script = xasprintf("steps/%.*s.sh", (int)strcspn(name, "."), name);
	CLEANUP(buf_finish) struct buf text = {0}, shell = {0};
	struct err e = {0};

	if (!loading_read(l, path, &text, &e) &&
		(!strs_has(files, path_base(script)) || !loading_read(l, script, &shell, &e)) &&
		!type_add(l->i->catalogue, path, buf_str(&text), text.len, buf_str(&shell), &e))
		return;
	loading_problem(l, &e);
	if (!l->i->problem.code)
		l->i->problem = e;
}

/* True if the loaded checks can be reused: none had errors, and none depends on host groups. */
static bool can_share(const struct estate *like)
{
	for (size_t i = 0; like && i < like->catalogue->check_count; i++)
		if (like->catalogue->checks[i].groups.n)
			return false;
	return like && !like->problem.code && !like->misfit.code;
}

int loading_step_types(struct loading *l, struct err *e)
{
	CLEANUP(strs_finish) struct strs names = {0};

	if (can_share(l->src->like) && !l->src->like->outdated.n && !l->i->old_names.check) {
		l->i->catalogue = l->src->like->catalogue;
		l->i->catalogue->sharers++;
		return 0;
	}
	l->i->catalogue = xcalloc(1, sizeof *l->i->catalogue);
	if ((l->src->datadir && type_add_shipped(l->i->catalogue, l->src->datadir, e)) ||
		l->src->list(l->src->arg, "steps", &names, e))
		return -1;
	for (size_t i = 0; i < names.n; i++)
		if (is_yaml(names.v[i]))
			add_type(l, names.v[i], &names);
	return 0;
}
