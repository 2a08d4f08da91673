#include "config.h"

#include "judge/updates/plan.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/mem.h"
#include "judge/updates/family.h"
#include "judge/updates/series.h"
#include "judge/updates/update.h"

#define TITLE_MAX 160
#define MAJOR_MAX 99 /* a higher first number is a date, or counts builds */

struct image_plan {
	const struct doc *input;
	struct strs texts; /* owns the strings of updates that are not in the input */
	struct doc *ripe;  /* the future times at which a candidate has waited long enough */
};

/* The images of one Compose project, or all that are in none. */
struct compose_project {
	const struct running_image *v;
	size_t n;
};

static const char *text_of(const struct doc *map, const char *key)
{
	return doc_get_str(map, key, "");
}

static const char *keep_text(struct image_plan *p, char *text)
{
	strs_take(&p->texts, text);
	return text;
}

static const char *running_version(const struct doc *image)
{
	return text_of(doc_get(image, "answer"), "version");
}

/* False for `docker run` and Podman. */
static bool is_in_project(const struct doc *image)
{
	return !update_flag(image, "engine");
}

/* Return the project's name if its directory has other projects too, or else "". */
static const char *name_within_directory(const struct doc *image)
{
	return update_flag(image, "shares_directory") ? text_of(image, "name") : "";
}

/* A new digest needs no edit, unless the file names the old one. */
static bool needs_edit(const struct update *u)
{
	return !update_keeps_tag(u) || update_flag(u->image, "pin");
}

/* ---- the candidates of one image ---- */

/* True if the operator has skipped the version, or stays on a series that it would leave. */
static bool is_unwanted(const struct image_plan *p, const struct update *u)
{
	const struct doc *all_series = doc_get(p->input, "series");
	CLEANUP_FREE char *name = xasprintf("%s:%s", u->what, u->to);
	CLEANUP_FREE char *from = xasprintf("%s:%s", u->what, running_version(u->image));
	CLEANUP_FREE char *to = xasprintf("%s:%s", u->what, text_of(u->given, "version"));

	for (size_t i = 0; i < doc_len(all_series); i++) {
		const char *series = doc_str(doc_at(all_series, i));

		if (series && series_contains(series, from) && !series_contains(series, to))
			return true;
	}
	return doc_has_str(doc_get(p->input, "skip"), name);
}

/* Return the first major version between two versions or tags, or 0 if there is none. */
static long skipped_major(const char *from, const char *to)
{
	CLEANUP_FREE char *old = series_of_tag(from), *new = series_of_tag(to);
	long major = strtol(old, NULL, 10);

	return *old && major <= MAJOR_MAX && strtol(new, NULL, 10) > major + 1 ? major + 1 : 0;
}

/* Say how to update a container that is in no project. */
static char *explain_other_container(const struct update *u)
{
	const char *unit = doc_get_str(u->image, "unit", NULL);

	if (unit && needs_edit(u))
		return xasprintf(
			"%s starts it: change the image there, and restart that unit", unit);
	if (unit)
		return xasprintf("%s starts it: pull the image, and restart that unit", unit);
	return xasprintf("it is in no project of Docker Compose: `%s pull` the new image and "
			 "create the container again, or move it into a project",
		text_of(u->image, "engine"));
}

/* Say why no step can apply a candidate, or return NULL. */
static const char *find_obstacle(struct image_plan *p, const struct update *u)
{
	long skipped = skipped_major(u->from, text_of(u->given, "tag"));

	if (update_flag(u->given, "unlike"))
		return "its tag does not fit the present one: if it is a release of the same "
		       "variant, change the tag yourself";
	if (update_migrates(u) && update_migration_obstacle(u))
		return update_migration_obstacle(u);
	if (skipped && !update_migrates(u))
		return keep_text(p, xasprintf("it leaves out the major version %ld: if its release "
					      "notes allow that, change the tag yourself",
					    skipped));
	if (!is_in_project(u->image))
		return keep_text(p, explain_other_container(u));
	if (update_flag(u->image, "unexamined"))
		return "the host is still looking at its project; a later sweep proposes it";
	return doc_get_str(
		u->image, "obstacle", needs_edit(u) ? doc_get_str(u->image, "fixed", NULL) : NULL);
}

/* Return when the host has known a candidate for this multiple of wait_days. */
static double ripe_at(const struct image_plan *p, const struct doc *candidate, int waits)
{
	double now = doc_real(doc_get(p->input, "now")),
	       seen = doc_real(doc_get(candidate, "seen"));

	return (seen < now ? seen : now) +
	       waits * doc_real(doc_get(p->input, "wait_days")) * UPDATE_DAY_S;
}

/* True if a time has come. If not, the check is judged again then. */
static bool has_come(struct image_plan *p, double at)
{
	if (at <= doc_real(doc_get(p->input, "now")))
		return true;
	doc_push(p->ripe, doc_new_real(at));
	return false;
}

/*
 * A digest that its tag no longer has may have been replaced for a fault, so it is no candidate.
 * But a tag that moves every day would then never have one that has waited long enough. So an
 * earlier digest counts once the image has been behind that tag for twice the waiting time, and
 * the tag has moved on at least twice.
 */
static bool is_withdrawn(struct image_plan *p, const struct doc *list, const struct doc *candidate)
{
	bool is_long_behind = false;
	size_t moves = 0;

	if (!update_flag(candidate, "replaced"))
		return false;
	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *other = doc_at(list, i);

		if (!str_eq(text_of(other, "tag"), text_of(candidate, "tag")))
			continue;
		moves += update_flag(other, "replaced");
		is_long_behind = has_come(p, ripe_at(p, other, 2)) || is_long_behind;
	}
	return !has_come(p, ripe_at(p, candidate, 1)) || !is_long_behind || moves < 2;
}

/* Hold back a candidate that the host has not known for long enough. */
static void wait_until_ripe(struct image_plan *p, struct update *u)
{
	double ripe = ripe_at(p, u->given, 1);
	CLEANUP_FREE char *date = update_date(ripe);

	if (!has_come(p, ripe) && !u->why_not)
		u->why_not = keep_text(p, xasprintf("it is new, and waits until %s", date));
}

static struct updates read_candidates(struct image_plan *p, const struct doc *image)
{
	const struct doc *list = doc_get(doc_get(image, "answer"), "candidates");
	struct updates candidates = {0};

	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *given = doc_at(list, i);
		const char *digits = strchr(text_of(given, "digest"), ':');
		struct update u = {.what = text_of(image, "repository"),
			.from = text_of(image, "tag"),
			.to = text_of(given, "tag"),
			.class = text_of(given, "class"),
			.notes = doc_get_str(given, "notes", NULL),
			.given = given,
			.image = image};

		if (update_keeps_tag(&u))
			u.to = keep_text(p, xasprintf("%s@%.12s", u.to, digits ? digits + 1 : ""));
		if (is_unwanted(p, &u) || is_withdrawn(p, list, given))
			continue;
		u.why_not = find_obstacle(p, &u);
		wait_until_ripe(p, &u);
		updates_add(&candidates, &u);
	}
	return candidates;
}

/* ---- the choice among the candidates of a project ---- */

static const char *directory_of(const struct running_image *image)
{
	return text_of(image->given, "directory");
}

static int by_project(const struct running_image *a, const struct running_image *b)
{
	int order = strcmp(directory_of(a), directory_of(b));

	return order ? order
		     : strcmp(name_within_directory(a->given), name_within_directory(b->given));
}

static int by_family(const void *left, const void *right)
{
	const struct running_image *a = left, *b = right;
	int order = is_in_project(b->given) - is_in_project(a->given);

	if (!order)
		order = by_project(a, b);
	if (!order)
		order = strcmp(a->family, b->family);
	return order ? order : (a->position > b->position) - (a->position < b->position);
}

static bool is_any(const struct update *u)
{
	(void)u;
	return true;
}

static bool is_patch(const struct update *u)
{
	return series_patch_prefix(u->from) && str_eq(text_of(u->given, "verb"), "patch") &&
	       (str_eq(u->class, "patch") || str_eq(u->class, "digest"));
}

typedef bool candidate_filter_fn(const struct update *u);

/* Append the best candidate that can be applied, and the highest if that is another. */
static void add_best(struct updates *out, const struct updates *candidates, bool major)
{
	const struct update *highest = NULL, *best = NULL;

	for (size_t i = 0; i < candidates->n && !best; i++) {
		const struct update *u = &candidates->v[i];

		if (update_is_major(u) != major)
			continue;
		highest = highest ? highest : u;
		best = update_is_ready(u) ? u : NULL;
	}
	if (best)
		updates_add(out, best);
	if (highest != best)
		updates_add(out, highest);
}

/* Choose a project's updates among the allowed candidates. The caller finishes the list. */
static struct updates choose_updates(
	struct image_plan *p, const struct compose_project *project, candidate_filter_fn *allowed)
{
	CLEANUP_FREE struct running_image *images = xcalloc(project->n, sizeof *images);
	struct updates chosen = {0};

	for (size_t i = 0; i < project->n; i++) {
		images[i] = project->v[i];
		images[i].candidates = updates_select(&project->v[i].candidates, allowed);
	}
	family_keep_together(images, project->n, &p->texts);
	for (size_t i = 0; i < project->n; i++) {
		add_best(&chosen, &images[i].candidates, false);
		add_best(&chosen, &images[i].candidates, true);
		updates_finish(&images[i].candidates);
	}
	return chosen;
}

/* ---- offers ---- */

/* Major versions have an offer of their own, and so have those of databases, and each batch. */
static char *offer_name(const struct update *u)
{
	const char *name = name_within_directory(u->image);
	CLEANUP_FREE char *batch = u->batch ? xasprintf(" batch %zu", u->batch + 1) : xstrdup("");
	const char *kind = update_loads_dump(u) ? " database" : " major";

	return xasprintf("%s%s%s%s%s", text_of(u->image, "directory"), *name ? " project=" : "",
		name, update_is_major(u) ? kind : "", batch);
}

static void add_files(struct strs *files, const struct doc *image)
{
	CLEANUP(strs_finish) struct strs given = {0};

	doc_strs(&given, doc_get(image, "in"));
	strs_merge(files, &given);
	strs_sort(files);
}

static struct doc *compose_step(const struct updates *l)
{
	CLEANUP(strs_finish) struct strs from = {0}, to = {0}, files = {0};
	bool only_patches = true, partial = false;
	struct doc *step = doc_new_map();

	for (const struct update *u = l->v; u < l->v + l->n; u++) {
		const char *image = text_of(u->image, "image"),
			   *digest = text_of(u->given, "digest");

		strs_add(&from, image);
		if (update_keeps_tag(u))
			strs_addf(&to, "%.*s@%s", (int)strcspn(image, "@"), image, digest);
		else
			strs_addf(&to, "%s:%s@%s", u->what, u->to, digest);
		if (needs_edit(u))
			add_files(&files, u->image);
		only_patches = only_patches && str_eq(text_of(u->given, "verb"), "patch");
		partial = partial || update_flag(u->image, "partial");
	}
	doc_set_str(step, "compose", text_of(l->v[0].image, "directory"));
	doc_set_str(step, "do", only_patches ? "patch" : "update");
	if (*name_within_directory(l->v[0].image))
		doc_set_str(step, "project", name_within_directory(l->v[0].image));
	doc_set_strs(step, "from", &from);
	doc_set_strs(step, "to", &to);
	if (files.n)
		doc_set_strs(step, "in", &files);
	if (partial)
		doc_set_str(step, "backup", "partial");
	if (update_loads_dump(&l->v[0]))
		doc_set_str(step, "timeout", "1h");
	return step;
}

static char *offer_title(const struct updates *l)
{
	CLEANUP(buf_finish) struct buf title = {0};

	buf_addf(&title, "Update %s: ", text_of(l->v[0].image, "name"));
	for (size_t i = 0; i < l->n; i++)
		buf_addf(&title, "%s%s %s to %s", i ? ", " : "", update_base_name(l->v[i].what),
			l->v[i].from, l->v[i].to);
	if (title.len > TITLE_MAX)
		return xasprintf("%.*s...", TITLE_MAX - 3, title.data);
	return buf_take(&title);
}

static char *offer_reason(const struct updates *l)
{
	CLEANUP(strs_finish) struct strs notes = {0}, lines = {0};

	for (size_t i = 0; i < l->n; i++)
		if (l->v[i].notes)
			strs_add_once(&notes, l->v[i].notes);
	strs_sort(&notes);
	if (update_loads_dump(&l->v[0]))
		strs_add(&lines, "This is a new major version of PostgreSQL: check that the "
				 "application supports it.");
	else if (update_is_major(&l->v[0]))
		strs_add(&lines, "This may be a new major version: read the release notes.");
	if (l->v[0].batch)
		strs_add(&lines, "The project has more updates than one change takes. Approve its "
				 "proposals one after the other.");
	for (const struct update *u = l->v; u < l->v + l->n; u++) {
		long skipped =
			skipped_major(running_version(u->image), text_of(u->given, "version"));

		if (skipped && update_keeps_tag(u))
			strs_addf(&lines,
				"%s leaves out the major version %ld. Many applications need it "
				"first.",
				update_base_name(u->what), skipped);
		if (update_flag(u->image, "untagged"))
			strs_addf(&lines,
				"%s has no tag, so this is its latest. If you run another variant, "
				"name it as IMAGE:TAG@DIGEST.",
				update_base_name(u->what));
		if (update_flag(u->given, "replaced"))
			strs_addf(&lines,
				"The tag of %s moves often. This is its newest image that has "
				"waited long enough.",
				update_base_name(u->what));
	}
	for (size_t i = 0; i < notes.n; i++)
		strs_addf(&lines, "Release notes: %s", notes.v[i]);
	return lines.n ? strs_join(&lines, "\n") : xstrdup("The registry has newer images.");
}

/* The list must not be empty. An auto rule's part of an offer has no rows and no class. */
static struct doc *new_offer(const struct updates *l, bool is_part)
{
	CLEANUP_FREE char *name = offer_name(&l->v[0]);
	CLEANUP_FREE char *title = offer_title(l), *reason = offer_reason(l);
	struct offer o = {.name = name,
		.title = title,
		.reason = reason,
		.why_not = l->v[0].why_not,
		.steps = doc_new_list()};

	doc_push(o.steps, compose_step(l));
	if (!is_part) {
		o.class = updates_class(l);
		o.rows = doc_new_list();
		for (size_t i = 0; i < l->n; i++)
			doc_push(o.rows, update_row(&l->v[i]));
	}
	return offer_to_doc(&o);
}

/* Offer the updates that can be applied. If none can, report them all. */
static void add_offers(struct doc *offers, const struct updates *chosen)
{
	CLEANUP(updates_finish) struct updates sorted = updates_select(chosen, NULL);

	updates_sort(&sorted, offer_name);
	for (struct updates group = {0}; updates_next_group(&group, &sorted, offer_name);) {
		CLEANUP(updates_finish)
		struct updates ready = updates_select(&group, update_is_ready);

		doc_push(offers, new_offer(ready.n ? &ready : &group, false));
	}
}

static bool may_run_unattended(const struct update *u)
{
	return update_is_ready(u) && !update_flag(u->image, "partial");
}

/* What an auto rule may install: the patches that wait, even behind a minor version. The lists
 * `files` and `series` are the words of the project's line in the boundary. */
static struct doc *automatic_part(
	struct image_plan *p, const struct compose_project *project, const struct updates *chosen)
{
	CLEANUP(updates_finish) struct updates patches = choose_updates(p, project, is_patch);
	CLEANUP(updates_finish) struct updates ready = updates_select(&patches, may_run_unattended);
	CLEANUP(strs_finish) struct strs files = {0}, series = {0};
	struct doc *part;

	/* A rule acts only while the first routine offer waits. */
	family_keep_first_batch(&ready, chosen);
	part = ready.n ? new_offer(&ready, true) : doc_new_map();
	for (size_t i = 0; i < project->n; i++) {
		const struct doc *image = project->v[i].given;
		const char *tag = text_of(image, "tag");
		int length = (int)series_patch_prefix(tag);
		CLEANUP_FREE char *prefix =
			xasprintf("%s:%.*s", text_of(image, "repository"), length, tag);

		add_files(&files, image);
		if (length)
			strs_add_once(&series, prefix);
	}
	strs_sort(&series);
	doc_set_strs(part, "files", &files);
	doc_set_strs(part, "series", &series);
	return part;
}

static struct doc *describe_update(const struct update *u)
{
	CLEANUP_FREE char *series =
		series_left(running_version(u->image), text_of(u->given, "version"));
	CLEANUP_FREE char *offer = offer_name(u);
	struct doc *d = update_row(u);

	doc_set_str(d, "project", text_of(u->image, "name"));
	doc_set_str(d, "directory", doc_get_str(u->image, "directory", NULL));
	if (*name_within_directory(u->image))
		doc_set_bool(d, "shares_directory", true);
	doc_set_str(d, "why_not", u->why_not);
	doc_set_bool(d, "held",
		u->why_not && str_eq(u->why_not, doc_get_str(u->image, "obstacle", NULL)));
	doc_set_str(d, "series", series);
	doc_set_str(d, "offer", u->why_not ? NULL : offer);
	return d;
}

/* ---- images without an update ---- */

/* Return {state, text} if an image was not compared with newer ones for a lasting reason, or NULL.
 * The state is suggestion if the operator can change that. */
static struct doc *explain_uncompared(const struct running_image *running)
{
	const struct doc *image = running->given, *answer = doc_get(image, "answer");
	CLEANUP_FREE char *text = NULL;
	const char *state = "suggestion";
	bool is_unordered = update_flag(answer, "unordered") && !update_flag(answer, "error") &&
			    !running->candidates.n;
	struct doc *row;

	if (update_flag(image, "silent")) {
		text = xasprintf(
			"`%s ps` fails: run it as root to see why", text_of(image, "engine"));
	} else if ((update_flag(image, "unasked") && !update_flag(image, "tag")) ||
		   (is_unordered && update_flag(image, "untagged"))) {
		text = xstrdup("it has no tag: name it as IMAGE:TAG@DIGEST");
	} else if (update_flag(image, "unasked")) {
		text = xasprintf("%s: keep it up to date yourself", text_of(image, "unasked"));
		state = "ok";
	} else if (is_unordered) {
		text = xstrdup("opsdeck cannot order such tags, and sees only a new digest behind "
			       "this one: use a tag like 1.2.3 or latest, or look for newer ones "
			       "yourself");
	} else {
		return NULL;
	}
	row = doc_new_map();
	doc_set_str(row, "state", state);
	doc_set_str(row, "text", text);
	return row;
}

/* List the images that were not compared with newer ones, and count those that are up to date. */
static void add_uncompared(struct doc *result, const struct running_image *images, size_t n)
{
	struct doc *rows = doc_new_list();
	int64_t current = 0;

	for (size_t i = 0; i < n; i++) {
		const struct doc *image = images[i].given, *answer = doc_get(image, "answer");
		struct doc *row = explain_uncompared(&images[i]);

		if (!row) {
			current += doc_type(answer) == DOC_MAP && !update_flag(answer, "error") &&
				   !images[i].candidates.n;
			continue;
		}
		doc_set_str(row, "project", text_of(image, "name"));
		doc_set_str(row, "directory", doc_get_str(image, "directory", NULL));
		doc_set_str(row, "what", doc_get_str(image, "repository", text_of(image, "image")));
		doc_set_str(row, "from", doc_get_str(image, "tag", NULL));
		doc_push(rows, row);
	}
	doc_set(result, "uncompared", rows);
	doc_set_int(result, "current", current);
}

struct doc *plan_images(const struct doc *input)
{
	const struct doc *given = doc_get(input, "images");
	size_t n = doc_len(given);
	struct image_plan p = {.input = input, .ripe = doc_new_list()};
	CLEANUP_FREE struct running_image *images = xcalloc(n + 1, sizeof *images);
	struct doc *result = doc_new_map(), *offers = doc_new_list(), *rows = doc_new_list();
	struct doc *automatic = doc_new_map();

	for (size_t i = 0; i < n; i++)
		images[i] = (struct running_image){.given = doc_at(given, i),
			.position = i,
			.family = family_name(doc_at(given, i)),
			.candidates = read_candidates(&p, doc_at(given, i))};
	arr_sort(images, n, sizeof *images, by_family);
	for (size_t at = 0; at < n;) {
		struct compose_project project = {.v = &images[at]};
		CLEANUP_FREE char *rule = xasprintf("patch:%s", directory_of(project.v));
		CLEANUP(updates_finish) struct updates chosen = {0};

		for (; at < n && !by_project(&images[at], project.v); at++)
			project.n++;
		chosen = choose_updates(&p, &project, is_any);
		family_assign_batches(&chosen);
		for (size_t i = 0; i < chosen.n; i++)
			doc_push(rows, describe_update(&chosen.v[i]));
		if (!is_in_project(project.v->given))
			continue;
		add_offers(offers, &chosen);
		/* A rule names a project by its directory. */
		if (!*name_within_directory(project.v->given))
			doc_set(automatic, rule, automatic_part(&p, &project, &chosen));
	}
	add_uncompared(result, images, n);
	doc_set(result, "offers", offers);
	doc_set(result, "updates", rows);
	doc_set(result, "automatic", automatic);
	doc_set(result, "ripe", p.ripe);
	for (size_t i = 0; i < n; i++) {
		free(images[i].family);
		updates_finish(&images[i].candidates);
	}
	strs_finish(&p.texts);
	return result;
}
