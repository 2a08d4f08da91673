#include "config.h"

#include "config/runner/boundary.h"

#include <fnmatch.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "config/runner/runner.h"
#include "config/typos.h"
#include "model/fleet/as_root.h"
#include "model/fleet/inspect_topic.h"

#define BOUNDARY_MAX ((size_t)32 << 10)

enum { WORD_MAY, WORD_TYPE, WORD_VERB, WORD_OBJECT, WORD_PARAMS };

void boundary_split(struct strs *words, const char *line)
{
	line += strspn(line, " \t");
	while (*line && (words->n || *line != '#')) {
		size_t n = strcspn(line, " \t");

		strs_addn(words, line, n);
		line += n + strspn(line + n, " \t");
	}
}

static bool matches(const char *pattern, const char *word)
{
	return !fnmatch(pattern, word, 0);
}

/* ---- errors ---- */

static bool matches_any(const char *pattern, const struct strs *words)
{
	for (size_t i = 0; i < words->n; i++)
		if (matches(pattern, words->v[i]))
			return true;
	return false;
}

static int check_value(const struct step_param *p, const char *value, struct err *e)
{
	if (strchr(value, '*') || step_param_accepts(p, value))
		return 0;
	return err_set(e, ERR_INPUT, "\"%.100s\" is not a valid %s: %s", value, p->name, p->help);
}

static int check_param(const struct step_type *k, const char *word, struct err *e)
{
	for (const struct step_param *p = k->params; p && p < k->params + k->param_count; p++)
		if (str_starts(word, p->name) && word[strlen(p->name)] == '=')
			return check_value(p, word + strlen(p->name) + 1, e);
	return err_set(e, ERR_INPUT,
		"\"%.100s\" is not NAME=VALUE with a param of the step type %s", word, k->name);
}

static int check_may(const struct strs *w, const struct catalogue *c, struct err *e)
{
	const struct step_type *k = catalogue_type(c, w->v[WORD_TYPE]);
	CLEANUP_FREE char *verbs = k ? strs_join(&k->verbs, ", ") : NULL;

	if (!k)
		return err_set(e, ERR_INPUT,
			"there is no step type \"%.64s\": see opsdeck-proposal(5)",
			w->v[WORD_TYPE]);
	if (str_eq(k->name, TYPE_COMMAND))
		return err_set(e, ERR_INPUT,
			"a boundary cannot allow a command step: define a step type, see "
			"opsdeck-step(5)");
	if (!matches_any(w->v[WORD_VERB], &k->verbs))
		return err_set(
			e, ERR_INPUT, "unknown verb: the verbs of %s are %s", k->name, verbs);
	if (*w->v[WORD_OBJECT] != '/' && strchr(w->v[WORD_OBJECT], ','))
		return err_set(e, ERR_INPUT,
			"a boundary line cannot list objects with commas: write one line for each "
			"item of a list");
	for (size_t i = WORD_PARAMS; i < w->n; i++)
		if (check_param(k, w->v[i], e))
			return -1;
	return check_value(&k->object, w->v[WORD_OBJECT], e);
}

static int check_inspect(const struct strs *w, struct err *e)
{
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP_FREE char *all = inspect_topic_names();

	if (str_eq(w->v[1], "*"))
		return w->n == 2 ? 0
				 : err_set(e, ERR_INPUT,
					   "`inspect *` takes no patterns: name the topics that "
					   "these patterns are for");
	strs_split(&names, w->v[1], ',');
	for (size_t i = 0; i < names.n; i++) {
		const struct inspect_topic *t = inspect_topic_find(names.v[i]);

		if (str_eq(names.v[i], BOUNDARY_COMMAND) && w->n == 2)
			continue;
		if (!t)
			return err_set(e, ERR_INPUT,
				"there is no inspection topic \"%.64s\": use %s", names.v[i], all);
		if (w->n > 2 && str_eq(t->name, "file"))
			return err_set(
				e, ERR_INPUT, "`inspect file` takes no pattern: write `read PATH`");
		for (size_t k = 2; k < w->n && str_eq(t->object, "PATH"); k++)
			if (*w->v[k] != '/')
				return err_set(e, ERR_INPUT,
					"the patterns of `inspect %s` must begin with /", t->name);
	}
	return 0;
}

static int check_pattern(const char *pattern, struct err *e)
{
	const char *why = typo_in_pattern(pattern);

	if (!why && strchr(pattern, '/') && !strchr("/*", *pattern))
		why = "a path begins with a slash";
	return why ? err_set(e, ERR_INPUT, "\"%.100s\" can match nothing: %s", pattern, why) : 0;
}

static int check_line(const char *line, const struct catalogue *c, struct err *e)
{
	CLEANUP(strs_finish) struct strs w = {0};

	boundary_split(&w, line);
	if (!w.n && !str_blank(line + strcspn(line, "\r")))
		return err_set(e, ERR_INPUT,
			"a carriage return alone does not end a comment: save the file with Unix "
			"line ends");
	if (!w.n)
		return 0;
	for (const char *s = line; *s; s++)
		if ((*s < ' ' && *s != '\t') || *s > '~' || strchr("?[\\#", *s))
			return err_set(e, ERR_INPUT,
				"a boundary line may have only printable ASCII, and none of ? [ \\ "
				"# (see column %td); * is the only wildcard, and a comment needs "
				"its own line",
				s - line + 1);
	if (str_eq(w.v[WORD_MAY], "may") && w.n >= WORD_PARAMS)
		return check_may(&w, c, e);
	if (str_eq(w.v[0], "inspect") && w.n >= 2)
		return check_inspect(&w, e);
	if (w.n == 2 &&
		(str_eq(w.v[0], "never") ||
			((str_eq(w.v[0], "read") || str_eq(w.v[0], "hash")) && *w.v[1] == '/')))
		return check_pattern(w.v[1], e);
	return err_set(e, ERR_INPUT,
		"invalid boundary syntax: a line is `may TYPE VERB OBJECT [NAME=VALUE...]`, `read "
		"/PATH`, `hash /PATH`, `inspect TOPIC [PATTERN...]` or `never OBJECT`");
}

int boundary_check(
	const char *text, size_t n, const char *path, const struct catalogue *c, struct err *e)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	if (n > BOUNDARY_MAX || strlen(text) != n)
		return err_set(e, ERR_INPUT, "%s: a boundary file must be text of at most %zu KiB",
			path, BOUNDARY_MAX >> 10);
	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (check_line(lines.v[i], c, e))
			return err_prefix(e, "%s:%zu", path, i + 1);
	return 0;
}

static const char *as_root_line(const struct strs *w, const struct catalogue *c)
{
	const struct step_type *k = w->n >= WORD_PARAMS ? catalogue_type(c, w->v[WORD_TYPE]) : NULL;

	if (!k)
		return NULL;
	if (matches_any(w->v[WORD_VERB], &k->as_root))
		return "its step type lists this verb under as_root";
	if (str_eq(k->name, "unit"))
		return as_root_unit(w->v[WORD_OBJECT]);
	if (str_eq(k->name, TYPE_CONTAINER))
		return str_eq(w->v[WORD_OBJECT], "*") ? NULL : as_root_container;
	for (size_t i = WORD_PARAMS; str_eq(k->name, TYPE_FILE) && i < w->n; i++)
		if (str_starts(w->v[i], "copy=") || str_starts(w->v[i], "secrets="))
			return "it can put secrets into a file that everybody can read";
	return str_eq(k->name, TYPE_FILE) || str_eq(k->name, TYPE_PATH)
		       ? as_root_pattern(w->v[WORD_OBJECT])
		       : NULL;
}

const char *boundary_line_as_root(const char *line, const struct catalogue *c)
{
	CLEANUP(strs_finish) struct strs words = {0};

	boundary_split(&words, line);
	return as_root_line(&words, c);
}

void boundary_warnings(
	struct strs *out, const char *text, const char *path, const struct catalogue *c)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		const char *why = boundary_line_as_root(lines.v[i], c);

		if (why)
			strs_addf(
				out, "%s:%zu: this line is as good as root: %s", path, i + 1, why);
	}
}

/* ---- whether the boundary allows a step ---- */

#define OWN_INSPECTIONS "inspect *\ninspect journal,container-log *\n"

char *boundary_text(const struct host *h)
{
	const char *text = h->boundary ? h->boundary : "", *dir = h->scratch_dir;

	if (!host_is_own_account(h))
		return xstrdup(text);
	if (!dir || strpbrk(dir, " \t*?[\\"))
		return xasprintf("%s\n" OWN_INSPECTIONS, text);
	return xasprintf("%s\nread %s/*\nmay file * %s/* owner=* group=* mode=*\n" OWN_INSPECTIONS
			 "inspect directory,size,variable %s %s/*\n",
		text, dir, dir, dir, dir);
}

/* Split NAME=a,b into NAME=a and NAME=b, so that a * in a boundary cannot match several items. */
static void split_param(struct strs *out, const char *name, size_t name_len, const char *list)
{
	CLEANUP(strs_finish) struct strs items = {0};

	strs_split(&items, list, ',');
	for (size_t i = 0; i < items.n; i++)
		strs_addf(out, "%.*s=%s", (int)name_len, name, items.v[i]);
}

static bool has_param(const struct strs *w, const char *name, const char *value)
{
	CLEANUP(strs_finish) struct strs patterns = {0}, given = {0};
	size_t found = 0;

	for (size_t i = WORD_PARAMS; i < w->n; i++)
		if (strchr(w->v[i], '='))
			split_param(&patterns, w->v[i], strcspn(w->v[i], "="),
				strchr(w->v[i], '=') + 1);
	split_param(&given, name, strlen(name), value);
	for (size_t i = 0; i < given.n; i++)
		for (size_t k = 0; found == i && k < patterns.n; k++)
			found += matches(patterns.v[k], given.v[i]);
	return found && found == given.n;
}

/* A restart also starts what has stopped, so its line covers both. */
static bool verb_covers(const char *pattern, const struct step *s)
{
	return matches(pattern, s->verb) ||
	       (str_eq(pattern, "restart") && str_eq(s->verb, "start") &&
		       (step_is(s, "unit") || step_is(s, TYPE_CONTAINER)));
}

static bool line_covers(const struct strs *w, const struct step *s, const char *item)
{
	bool ok = w->n >= WORD_PARAMS && str_eq(w->v[WORD_MAY], "may") &&
		  step_is(s, w->v[WORD_TYPE]) && verb_covers(w->v[WORD_VERB], s) &&
		  matches(w->v[WORD_OBJECT], item);

	for (size_t i = 0; ok && i < s->params.keys.n; i++)
		ok = has_param(w, s->params.keys.v[i], s->params.values.v[i]);
	return ok;
}

/* True if a boundary's `never` pattern matches the item, or a directory that contains the item. */
static bool pattern_forbids(const char *pattern, const char *item)
{
	CLEANUP_FREE char *below = xasprintf("%s%s*", pattern, str_ends(pattern, "/") ? "" : "/");
	CLEANUP_FREE char *path = xasprintf("%s/", item);

	return matches(below, path);
}

static bool is_own_file(const char *path)
{
	static const char *const patterns[] = {RUNNER_DIR, "/var/lib/opsdeck-host", "/etc/opsdeck",
		"/var/lib/opsdeck", "/etc/sudoers.d/zz-opsdeck"};

	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
		if (pattern_forbids(patterns[i], path))
			return true;
	return false;
}

enum need {
	NEED_NOTHING,
	NEED_LINE, /* a `may` line */
	NEED_NAME, /* one with another object than a single asterisk */
};

/* True if the boundary does not forbid the step on `item`, and has what is needed. */
static bool allows_item(
	const struct strs *lines, const struct step *s, const char *item, enum need need)
{
	bool covered = need == NEED_NOTHING;

	for (size_t i = 0; i < lines->n; i++) {
		CLEANUP(strs_finish) struct strs w = {0};

		boundary_split(&w, lines->v[i]);
		if (w.n >= 2 && str_eq(w.v[0], "never") && pattern_forbids(w.v[1], item))
			return false;
		covered = covered || (line_covers(&w, s, item) &&
					     !(need == NEED_NAME && str_eq(w.v[WORD_OBJECT], "*")));
	}
	return covered && *item && !is_own_file(item);
}

static bool allows_step(const struct host *h, const struct step *s, enum need need)
{
	CLEANUP_FREE char *text = boundary_text(h);
	CLEANUP(strs_finish) struct strs lines = {0}, items = {0};
	bool ok =
		!step_is(s, TYPE_COMMAND) && !str_ends(s->object, ",") && !strstr(s->object, ",,");

	strs_split(&lines, text, '\n');
	if (*s->object == '/')
		strs_add(&items, s->object);
	else
		strs_split(&items, s->object, ',');
	for (size_t i = 0; ok && i < items.n; i++)
		ok = allows_item(&lines, s, items.v[i], need);
	return ok;
}

bool boundary_allows(const struct host *h, const struct step *s)
{
	return allows_step(h, s, NEED_LINE);
}

bool boundary_allows_by_name(const struct host *h, const struct step *s)
{
	return allows_step(h, s, NEED_NAME);
}

bool boundary_allows_restart(const struct host *h, const char *unit)
{
	char type[] = "unit", verb[] = "restart";
	CLEANUP_FREE char *object = xstrdup(unit);

	return allows_step(
		h, &(struct step){.type = type, .verb = verb, .object = object}, NEED_LINE);
}

bool boundary_forbids(const struct host *h, const char *path)
{
	char type[] = TYPE_FILE, verb[] = "write";
	CLEANUP_FREE char *object = xstrdup(path);

	return !allows_step(
		h, &(struct step){.type = type, .verb = verb, .object = object}, NEED_NOTHING);
}

bool boundary_could_allow(const struct host *h, const struct step *s)
{
	return allows_step(h, s, NEED_NOTHING);
}

bool boundary_reads(const struct host *h, const char *path)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	bool found = false;

	strs_split(&lines, h->boundary ? h->boundary : "", '\n');
	for (size_t i = 0; !found && i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs w = {0};

		boundary_split(&w, lines.v[i]);
		found = w.n == 2 && str_eq(w.v[0], "read") && matches(w.v[1], path);
	}
	return found;
}

const char *boundary_access_for(const char *path)
{
	if (str_starts(path, "/opt/") || str_starts(path, "/srv/") || strchr(path, '*'))
		return NULL;
	if (matches("*compose*.y*ml", path_base(path)))
		return "read";
	return str_eq(path_base(path), ".env") ? "hash" : NULL;
}

bool boundary_allows_questions(const struct host *h)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	bool found = false;

	strs_split(&lines, h->boundary ? h->boundary : "", '\n');
	for (size_t i = 0; !found && i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs w = {0}, topics = {0};

		boundary_split(&w, lines.v[i]);
		if (w.n >= 2 && str_eq(w.v[0], "inspect"))
			strs_split(&topics, w.v[1], ',');
		found = strs_has(&topics, "*") || strs_has(&topics, BOUNDARY_COMMAND);
	}
	return found;
}
