#include "config.h"

#include "server/change/propose/revert_choice.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/file.h"
#include "base/mem.h"

#define PARTS_NAMED 20
#define DATA_PARAM "data="

static const struct target *target_of(const struct change *c, const struct step *s)
{
	return &c->row.binding.targets[s - c->p.steps];
}

/* Map each package that the step's revert can take back to its version; "-" if there was none
 * before the step, or after it. */
static void read_packages(struct strmap *out, const struct change *c, const struct step *s)
{
	const struct target *t = target_of(c, s);
	CLEANUP(strs_finish) struct strs lines = {};

	if (step_is(s, TYPE_PACKAGE) && t->state && t->revert && str_starts(t->revert, "revert "))
		strs_split(&lines, t->state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {};

		strs_split(&words, lines.v[i], ' ');
		if (words.n == 4 && str_eq(words.v[0], "simulation"))
			strmap_set(out, words.v[1], str_eq(words.v[2], "-") ? "-" : words.v[3]);
	}
}

static bool is_chosen_application(const struct revert_choice *choice, const struct step *s)
{
	return step_is(s, TYPE_COMPOSE) && (strs_has(&choice->only, s->object) ||
						   strs_has(&choice->only, path_base(s->object)));
}

static bool is_in_directory(const char *path, const char *directory)
{
	return str_starts(path, directory) && strchr("/", path[strlen(directory)]);
}

bool revert_choice_has(
	const struct revert_choice *choice, const struct change *c, const struct step *s)
{
	CLEANUP(strmap_finish) struct strmap packages = {};

	if (!choice->only.n || !s)
		return !choice->only.n;
	for (const struct step *t = c->p.steps; t < c->p.steps + c->p.step_count; t++)
		if (is_chosen_application(choice, t) && str_eq(t->host, s->host) &&
			(t == s || (!step_is(s, TYPE_COMPOSE) &&
					   is_in_directory(s->object, t->object))))
			return true;
	read_packages(&packages, c, s);
	return strs_overlap(&packages.keys, &choice->only);
}

static int check_parts(const struct revert_choice *choice, const struct change *c, struct err *e)
{
	CLEANUP(strs_finish) struct strs parts = {}, directories = {};
	CLEANUP_FREE char *names = nullptr;

	for (size_t i = 0; i < c->p.step_count; i++) {
		const struct step *s = &c->p.steps[i];
		CLEANUP(strmap_finish) struct strmap packages = {};

		read_packages(&packages, c, s);
		strs_merge(&parts, &packages.keys);
		if (step_is(s, TYPE_COMPOSE)) {
			strs_add_once(&parts, path_base(s->object));
			strs_add(&directories, s->object);
		}
	}
	names = strs_join_first(&parts, PARTS_NAMED);
	for (size_t i = 0; i < choice->only.n; i++)
		if (!strs_has(&parts, choice->only.v[i]) &&
			!strs_has(&directories, choice->only.v[i]))
			return err_set(e, ERR_INPUT,
				"it has updated no package or application %.60s: %s%s",
				choice->only.v[i],
				parts.n ? "choose from " : "revert the whole change", names);
	return 0;
}

static bool has_old_data(const struct revert_choice *choice, const struct change *c)
{
	for (size_t i = 0; i < c->p.step_count; i++) {
		const struct step *s = &c->p.steps[i];
		const char *result = outcome_result(&c->row.outcome, s);

		if (step_is(s, TYPE_COMPOSE) && revert_choice_has(choice, c, s) && result &&
			strstr(result, DATA_PARAM))
			return true;
	}
	return false;
}

int revert_choice_read(
	struct revert_choice *out, const struct doc *given, const struct change *c, struct err *e)
{
	const struct doc *only = doc_get(given, "only"), *data = doc_get(given, "data");

	*out = (struct revert_choice){.old_data = data};
	if (doc_str(only))
		strs_add(&out->only, doc_str(only));
	else if (only && (!doc_strs(&out->only, only) || !out->only.n))
		return err_set(e, ERR_INPUT,
			"only must be the name of a package or an application, or a list of them");
	if (data && !str_eq(doc_str(data), "old"))
		return err_set(e, ERR_INPUT, "data must be old; leave it out to keep today's data");
	if (binding_check_size(c, e) || check_parts(out, c, e))
		return -1;
	if (data && !has_old_data(out, c))
		return err_set(e, ERR_INPUT,
			"it has saved no data to go back to: revert it with today's data");
	return 0;
}

void revert_choice_finish(struct revert_choice *choice)
{
	strs_finish(&choice->only);
}

/* Return the chosen packages of the step, with commas. Caller frees. */
static char *chosen_packages(
	const struct revert_choice *choice, const struct change *c, const struct step *s)
{
	CLEANUP(strmap_finish) struct strmap packages = {};
	CLEANUP(strs_finish) struct strs names = {};

	read_packages(&packages, c, s);
	for (size_t i = 0; i < packages.keys.n; i++)
		if (strs_has(&choice->only, packages.keys.v[i]))
			strs_add(&names, packages.keys.v[i]);
	return strs_join(&names, ",");
}

void revert_choice_apply(struct strs *words, struct strs *notes, const struct revert_choice *choice,
	const struct change *c, const struct step *s)
{
	CLEANUP(strs_finish) struct strs given = *words;

	*words = (struct strs){};
	for (size_t i = 0; i < given.n; i++)
		if (i == 1 && choice->only.n && step_is(s, TYPE_PACKAGE))
			strs_take(words, chosen_packages(choice, c, s));
		else if (!step_is(s, TYPE_COMPOSE) || !str_starts(given.v[i], DATA_PARAM) ||
			 choice->old_data || str_eq(s->verb, "start"))
			strs_add(words, given.v[i]);
		else
			strs_addf(notes,
				"%.200s keeps today's data. If the old version cannot use that, "
				"propose {revert: %s, only: %.100s, data: old} instead.",
				s->object, c->p.id, path_base(s->object));
}

/* Append the new images of a step as image_skip names them. One that keeps its tag has its digest.
 */
static void add_images(struct strs *out, const struct step *s)
{
	CLEANUP(strs_finish) struct strs from = {}, to = {};

	if (!strmap_get(&s->params, "from") || !strmap_get(&s->params, "to"))
		return;
	strs_split(&from, strmap_get(&s->params, "from"), ',');
	strs_split(&to, strmap_get(&s->params, "to"), ',');
	for (size_t i = 0; i < from.n && i < to.n; i++) {
		CLEANUP_FREE char *old = xstrndup(from.v[i], strcspn(from.v[i], "@"));
		CLEANUP_FREE char *new = xstrndup(to.v[i], strcspn(to.v[i], "@"));
		const char *digits = strchr(to.v[i] + strlen(new), ':');
		const char *tag = strchr(path_base(new), ':') ? "" : ":latest";

		if (!str_eq(old, new))
			strs_addf(out, "%s%s", new, tag);
		else if (digits)
			strs_addf(out, "%s%s@%.12s", new, tag, digits + 1);
	}
}

void revert_choice_versions(struct strs *out, const struct revert_choice *choice,
	const struct change *c, const struct step *s)
{
	CLEANUP(strmap_finish) struct strmap packages = {};

	if (step_is(s, TYPE_COMPOSE))
		add_images(out, s);
	if (str_ends(s->verb, "upgrade"))
		read_packages(&packages, c, s);
	for (size_t i = 0; i < packages.keys.n; i++)
		if (!str_eq(packages.values.v[i], "-") &&
			(!choice->only.n || strs_has(&choice->only, packages.keys.v[i])))
			strs_addf(out, "%s=%s", packages.keys.v[i], packages.values.v[i]);
}
