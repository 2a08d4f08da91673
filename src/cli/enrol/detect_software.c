/* Finds out what a host runs, from the paths and scripts under `detect` of the checks. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/codec/redact/refuse_secrets.h"
#include "cli/console/console.h"
#include "cli/enrol/enrol.h"
#include "cli/enrol/steps.h"
#include "cli/import/choose_checks.h"
#include "config/sudo/sudoers.h"

#define PREFIX "opsdeck:"
#define LINES_MAX 1000 /* maximum output lines read from one host */
#define NOTE_MAX 200   /* maximum bytes of a note */

static const char functions[] =
#include "host/survey.sh.inc"
#include "host/drop_root.sh.inc"
#include "host/as_account.sh.inc"
#include "host/backup_jobs.sh.inc"
#include "host/backup_suggest.sh.inc"
#include "host/dump_names.sh.inc"
#include "host/is_trusted.sh.inc"
	;

static const char runner[] =
#include "host/survey_run.sh.inc"
	;

/* How a check's detection script runs. The operator is not shown custom scripts first, so they do
 * not run as root. */
enum place { AS_ROOT, AS_LOGIN };

static enum place place_of(const struct check *c)
{
	return c->shipped ? AS_ROOT : AS_LOGIN;
}

/* Append the detection scripts that run in `place`. Return false if there are none. */
static bool write_script(
	struct buf *out, const struct catalogue *all, const struct enrol_host *h, enum place place)
{
	bool any = false;

	shell_assign(out, "functions", functions);
	buf_adds(out, runner);
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		if (!c->detect_script || place_of(c) != place ||
			strs_has(&h->host->without, c->name))
			continue;
		buf_addf(out, "run %s ", c->name);
		shell_quote(out, c->detect_script);
		buf_addc(out, '\n');
		any = true;
	}
	buf_adds(out, "exit 0\n");
	return any;
}

static struct doc *make_value(const char *text)
{
	size_t digits = strspn(text, "0123456789");

	if (str_eq(text, "true") || str_eq(text, "false"))
		return doc_new_bool(*text == 't');
	if (digits && digits < 10 && !text[digits] && *text != '0')
		return doc_new_int(strtol(text, NULL, 10));
	return doc_new_str(text);
}

/* Turn the words "x", "a=1", "b=2" into the map {first_key: x, a: 1, b: 2}. */
static struct doc *make_map(const char *first_key, char *const *words)
{
	struct doc *item = doc_new_map();

	doc_set_str(item, first_key, words[0]);
	for (words++; *words; words++) {
		size_t n = strcspn(*words, "=");
		CLEANUP_FREE char *key = xstrndup(*words, n);

		doc_set(item, key, make_value(*words + n + !!(*words)[n]));
	}
	return item;
}

/* Set a detected param of a check, or append to a list param. Takes ownership of `value`. */
static void set_answer(
	struct doc *checks, const char *check, const char *param, struct doc *value, bool append)
{
	struct doc *all = doc_get(checks, check) ? doc_copy(doc_get(checks, check)) : doc_new_map();
	const struct doc *old = doc_get(all, param);
	struct doc *list = NULL;

	if (append) {
		list = doc_type(old) == DOC_LIST ? doc_copy(old) : doc_new_list();
		doc_push(list, value);
	}
	doc_set(all, param, append ? list : value);
	doc_set(checks, check, all);
}

/* Record a detection script's note on what is unmonitored, unless the check was set up by hand. */
static void take_note(struct enrol_host *h, const struct check *c, const char *line)
{
	CLEANUP_FREE char *gap = NULL;

	if (!str_starts(line, "note ") ||
		(c->tags.n && check_is_chosen(c, h->host) && !doc_get(h->found_params, c->name)))
		return;
	gap = xasprintf("%s: %.*s", c->name, NOTE_MAX, line + strlen("note "));
	strs_add_once(&h->gaps, gap);
	strs_add(&h->explained, c->name);
}

/* Record a backup repository that a host suggests. If `words` is empty, note only the program. */
static void take_repository(struct enrol_host *h, const struct check *c, char *const *words)
{
	const struct doc *old = doc_get(h->repositories, c->name);
	struct doc *list = old ? doc_copy(old) : doc_new_list();

	if (*words)
		doc_push(list, make_map("job", words));
	if (!h->repositories)
		h->repositories = doc_new_map();
	doc_set(h->repositories, c->name, list);
	strs_add(&h->explained, c->name);
}

static void take_value(struct enrol_host *h, const struct check *c, const char *line)
{
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, line, ' ');
	/* Only an operator declares a backup repository, whatever a host prints. */
	if (words.n > 1 &&
		(str_eq(words.v[1], "restic_repos") || str_eq(words.v[1], "borg_repos") ||
			str_eq(words.v[1], "dump_dirs")))
		return;
	/* Skip secret-like names, which any user could create to block our commit. */
	if (!str_starts(line, "repository") && !str_starts(line, "note ") &&
		secret_scan("", line, strlen(line), NULL)) {
		take_note(h, c, "note a name that looks like a secret is left out");
	} else if (words.n == 2 && str_eq(words.v[0], "watch")) {
		strs_add(&h->found_watch, words.v[1]);
	} else if (words.n == 3 && str_eq(words.v[0], "mounted")) {
		strmap_set(&h->found_mounted, words.v[1], words.v[2]);
	} else if (words.n == 2 && str_eq(words.v[0], "private")) {
		strs_add(&h->found_private, words.v[1]);
	} else if (words.n == 3 && str_eq(words.v[0], "param")) {
		set_answer(h->found_params, c->name, words.v[1], make_value(words.v[2]), false);
	} else if (words.n > 2 && str_eq(words.v[0], "item")) {
		set_answer(h->found_params, c->name, words.v[1],
			words.n == 3 ? doc_new_str(words.v[2]) : make_map("name", words.v + 2),
			true);
	} else if (words.n && str_eq(words.v[0], "repository") &&
		   (strstr(c->detect_script, "suggest_repositories") || str_eq(c->name, "dumps"))) {
		take_repository(h, c, words.v + 1);
	}
}

static void take_output(struct enrol_host *h, const struct catalogue *all, const struct buf *output,
	enum place place,
	void (*take_line)(struct enrol_host *, const struct check *, const char *))
{
	CLEANUP(strs_finish) struct strs lines = {0};
	const struct check *c = NULL;

	strs_split(&lines, buf_str(output), '\n');
	for (size_t i = 0; i < lines.n && i < LINES_MAX; i++)
		if (str_starts(lines.v[i], PREFIX "check "))
			c = catalogue_check(all, lines.v[i] + strlen(PREFIX "check "));
		else if (c && c->detect_script && place_of(c) == place &&
			 str_starts(lines.v[i], PREFIX))
			take_line(h, c, lines.v[i] + strlen(PREFIX));
}

static void list_wanted_paths(struct strs *out, const struct catalogue *all)
{
	sudoers_paths(out, all, NULL);
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		strs_copy(out, &c->detect_paths);
		for (size_t i = 0; c->detect_paths.n && i < c->command_count; i++)
			if (detect_program(&c->commands[i]))
				strs_add_once(out, detect_program(&c->commands[i]));
	}
}

static void ask_for_units(struct buf *script, const struct catalogue *all)
{
	CLEANUP(strs_finish) struct strs units = {0};

	for (size_t i = 0; i < all->check_count; i++)
		strs_merge(&units, &all->checks[i].detect_units);
	if (!units.n)
		return;
	buf_adds(script, "\nfind_units ");
	shell_quote_argv(script, &units);
}

static bool has_any(const struct strs *list, const struct strs *wanted)
{
	for (size_t i = 0; i < wanted->n; i++)
		if (strs_has(list, wanted->v[i]))
			return true;
	return false;
}

static void take_units(struct enrol_host *h, const struct catalogue *all, const struct buf *output)
{
	CLEANUP(strs_finish) struct strs on = {0}, off = {0};

	enrol_take_lines(&on, output, PREFIX "unit on ");
	enrol_take_lines(&off, output, PREFIX "unit off ");
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++)
		if (has_any(&off, &c->detect_units) && !has_any(&on, &c->detect_units))
			strs_add(&h->found_off, c->name);
}

static void find_paths(struct enrol *en, struct enrol_host *h)
{
	CLEANUP(strs_finish) struct strs wanted = {0}, reported = {0}, origin = {0};
	CLEANUP(buf_finish) struct buf script = {0}, output = {0};

	list_wanted_paths(&wanted, en->clone.accepted->catalogue);
	buf_addf(&script, "%stell_origin\nfind_paths ", runner);
	shell_quote_argv(&script, &wanted);
	ask_for_units(&script, en->clone.accepted->catalogue);
	if (enrol_run_script(en, h, buf_str(&script), false, &output))
		return;
	take_units(h, en->clone.accepted->catalogue, &output);
	enrol_take_lines(&origin, &output, PREFIX "origin ");
	str_set(&h->origin, origin.n && h->machine ? origin.v[0] : NULL);
	/* The host's answer is untrusted, so take only the paths that were asked for. */
	enrol_take_lines(&reported, &output, PREFIX "path ");
	for (size_t i = 0; i < wanted.n; i++)
		if (strs_has(&reported, wanted.v[i]))
			strs_add(&h->found_paths, wanted.v[i]);
}

void enrol_survey(struct enrol *en, struct enrol_host *h, bool sudo)
{
	const struct catalogue *all = en->clone.accepted->catalogue;
	bool is_root = str_eq(h->login, "root");

	h->found_params = doc_new_map();
	find_paths(en, h);
	/* Use no sudo if there is neither a terminal nor --yes: nothing will be installed. */
	sudo = sudo && (console_is_terminal() || en->options->assume_yes);
	for (enum place place = AS_ROOT; place <= AS_LOGIN && !h->error.code; place++) {
		CLEANUP(buf_finish) struct buf script = {0}, output = {0};

		if ((place == AS_LOGIN && is_root) || !write_script(&script, all, h, place))
			continue;
		if (enrol_run_script(en, h, buf_str(&script), sudo && place == AS_ROOT, &output))
			continue;
		take_output(h, all, &output, place, take_value);
		take_output(h, all, &output, place, take_note);
	}
}
