/* Runs the scripts under `detect` of the checks, which find their params on a host. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "console/console.h"
#include "enrol/enrol.h"
#include "enrol/steps.h"

#define PREFIX "opsdeck:"
#define LINES_MAX 1000 /* of one host */
#define NOTE_MAX 200   /* bytes */

static const char functions[] =
#include "estate/runner/opsdeck-backup.sh.inc"
#include "enrol/survey.sh.inc"
	;

/* No script can use up the time of the others, or that of the enrolment's login. */
static const char runner[] =
	"end=$(($(date +%s) + 80))\n"
	"run() {\n"
	"	echo \"" PREFIX "check $1\"\n"
	"	[ $(date +%s) -lt $end ] && {\n"
	"		timeout 30 sh -c \"$functions$2\" 2>/dev/null\n"
	"		case $? in 124 | 143) false ;; esac\n"
	"	} || echo '" PREFIX "note the search took too long, and is incomplete'\n"
	"}\n";

/* Return false if there is no such check. A script of the ops repo is not shown before it runs, so
 * it never gets root's rights. */
static bool write_script(
	struct buf *out, const struct catalogue *all, const struct host *h, bool shipped)
{
	bool any = false;

	shell_assign(out, "functions", functions);
	buf_adds(out, runner);
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		if (!c->detect_script || c->shipped != shipped || strs_has(&h->without, c->name))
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

/* `words` are a name, and then any number of KEY=VALUE. */
static struct doc *make_item(char *const *words)
{
	struct doc *item;

	if (!words[1])
		return doc_new_str(words[0]);
	item = doc_new_map();
	doc_set_str(item, "name", words[0]);
	for (words++; *words; words++) {
		size_t n = strcspn(*words, "=");
		CLEANUP_FREE char *key = xstrndup(*words, n);

		doc_set(item, key, make_value(*words + n + !!(*words)[n]));
	}
	return item;
}

/* Takes `value`. With `append`, add it to a list. */
static void set_answer(
	struct doc *checks, const char *check, const char *param, struct doc *value, bool append)
{
	struct doc *all = doc_get(checks, check) ? doc_copy(doc_get(checks, check)) : doc_new_map();
	const struct doc *old = doc_get(doc_get(all, param), "value");
	struct doc *answer = doc_new_map(), *list = NULL;

	if (append) {
		list = doc_kind(old) == DOC_LIST ? doc_copy(old) : doc_new_list();
		doc_push(list, value);
	}
	doc_set(answer, "value", append ? list : value);
	doc_set(all, param, answer);
	doc_set(checks, check, all);
}

/* A check that was set up by hand needs no excuse from its script. */
static void take_note(struct enrol_host *h, const struct check *c, const char *line)
{
	CLEANUP_FREE char *gap = NULL;

	if (!str_starts(line, "note ") ||
		(check_is_chosen(c, h->host) && !doc_get(h->scan.checks, c->name)))
		return;
	gap = xasprintf("%s: %.*s", c->name, NOTE_MAX, line + strlen("note "));
	if (!strs_has(&h->gaps, gap))
		strs_add(&h->gaps, gap);
	strs_add(&h->explained, c->name);
}

static void take_value(struct enrol_host *h, const struct check *c, const char *line)
{
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, line, ' ');
	if (words.n == 2 && str_eq(words.v[0], "watch")) {
		strs_add(&h->found_watch, words.v[1]);
	} else if (words.n == 3 && str_eq(words.v[0], "param")) {
		set_answer(h->scan.checks, c->name, words.v[1], make_value(words.v[2]), false);
	} else if (words.n > 2 && str_eq(words.v[0], "item")) {
		set_answer(h->scan.checks, c->name, words.v[1], make_item(words.v + 2), true);
	}
}

static void take_output(struct enrol_host *h, const struct catalogue *all, const struct buf *output,
	void (*take_line)(struct enrol_host *, const struct check *, const char *))
{
	CLEANUP(strs_finish) struct strs lines = {0};
	const struct check *c = NULL;

	strs_split(&lines, buf_str(output), '\n');
	for (size_t i = 0; i < lines.n && i < LINES_MAX; i++)
		if (str_starts(lines.v[i], PREFIX "check "))
			c = catalogue_check(all, lines.v[i] + strlen(PREFIX "check "));
		else if (c && c->detect_script && str_starts(lines.v[i], PREFIX))
			take_line(h, c, lines.v[i] + strlen(PREFIX));
}

void enrol_survey(struct enrol *en, struct enrol_host *h, bool sudo)
{
	const struct catalogue *all = en->clone.accepted->catalogue;
	bool is_root = str_eq(h->login, "root");

	/* Without a terminal and --yes, nothing will be installed. */
	sudo = sudo && (console_is_terminal() || en->options->assume_yes);
	for (int shipped = 1; shipped >= is_root && !h->error.code; shipped--) {
		CLEANUP(buf_finish) struct buf script = {0}, output = {0};

		if (!write_script(&script, all, h->host, shipped) ||
			enrol_run_script(en, h, buf_str(&script), sudo && shipped, &output))
			continue;
		take_output(h, all, &output, take_value);
		take_output(h, all, &output, take_note);
	}
}
