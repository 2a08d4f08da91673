#include "config.h"

#include "estate/runbook.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "codec/doc.h"

static void add_text(struct buf *out, const struct markdown_line *l)
{
	for (size_t i = 0; i < l->span_count; i++)
		buf_adds(out, l->spans[i].text);
}

static char *commands_after(const struct markdown *m, size_t step)
{
	CLEANUP(buf_finish) struct buf b = {0};

	for (size_t i = step + 1; i < m->line_count && m->lines[i].block == MARKDOWN_CODE_LINE;
		i++) {
		buf_adds(&b, b.len ? "\n" : "");
		add_text(&b, &m->lines[i]);
	}
	if (b.len && !str_starts(b.data, "opsdeck "))
		return buf_take(&b);
	return NULL;
}

/* A link is [text](NAME.md), or a name as in "the runbooks of `zpool` and `mdraid`". */
static void find_links(struct strs *out, const struct markdown_line *l)
{
	bool named = false;

	for (size_t i = 0; i < l->span_count; i++) {
		const char *text = l->spans[i].text, *target = l->spans[i].target;

		if (target && str_ends(target, ".md") && !strchr(target, ':'))
			strs_addn(out, target, strlen(target) - strlen(".md"));
		else if (l->spans[i].style != MARKDOWN_CODE)
			named = str_ends(text, "runbook ") || str_ends(text, "runbook of ") ||
				str_ends(text, "runbooks of ") ||
				(named && (str_eq(text, ", ") || str_eq(text, " and ") ||
						  str_eq(text, " or ")));
		else if (named)
			strs_add(out, text);
	}
}

static void add_entries(struct runbook *r, size_t line, int *steps)
{
	const struct markdown_line *l = &r->markdown.lines[line];
	struct runbook_entry entry = {.line = line};
	CLEANUP(strs_finish) struct strs links = {0};
	struct buf step = {0};

	if (l->box == MARKDOWN_BOX_OPEN) {
		buf_addf(&step, "%d. ", ++*steps);
		add_text(&step, l);
		entry.step = buf_take(&step);
		if (!strcasestr(entry.step, "on the bastion"))
			entry.commands = commands_after(&r->markdown, line);
	}
	find_links(&links, l);
	for (size_t i = 0; i < links.n || entry.step; i++) {
		entry.link = i < links.n ? xstrdup(links.v[i]) : NULL;
		*ARR_ADD(r->entries, r->entry_count, r->entry_cap) = entry;
		entry.step = entry.commands = NULL;
	}
}

int runbook_read(struct runbook *out, const char *text, struct err *e)
{
	int steps = 0;

	*out = (struct runbook){0};
	if (markdown_read(&out->markdown, text, strlen(text), e))
		return -1;
	for (size_t i = 0; i < out->markdown.line_count; i++)
		add_entries(out, i, &steps);
	return 0;
}

void runbook_finish(struct runbook *r)
{
	for (size_t i = 0; i < r->entry_count; i++) {
		free(r->entries[i].step);
		free(r->entries[i].commands);
		free(r->entries[i].link);
	}
	free(r->entries);
	markdown_finish(&r->markdown);
	*r = (struct runbook){0};
}

/* ---- commands ---- */

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ_"

char *runbook_placeholder(const char *commands, const char *original)
{
	for (const char *s = commands; *s;) {
		size_t n = strspn(s, CAPITALS "abcdefghijklmnopqrstuvwxyz0123456789");
		bool is_option = s - commands >= 2 && str_starts(s - 2, " -");

		if (n > 1 && strspn(s, CAPITALS) == n && !is_option &&
			memmem(original, strlen(original), s, n))
			return xstrndup(s, n);
		s += n ? n : 1;
	}
	return NULL;
}

static bool needs_shell(char c, char quote)
{
	return quote != '\'' && strchr(quote ? "$`\\" : "$`\\|&;<>()*?[{~", c);
}

/* No shell will run the command, so refuse whatever a shell would not take literally. */
static int split_words(struct strs *argv, const char *s, struct err *e)
{
	for (s += strspn(s, " \t"); *s && *s != '#'; s += strspn(s, " \t")) {
		struct buf word = {0};
		char quote = 0;

		for (; *s && (quote || !strchr(" \t", *s)); s++) {
			if (needs_shell(*s, quote)) {
				buf_finish(&word);
				return err_set(e, ERR_INPUT,
					"%c needs a shell; write one plain command a line", *s);
			}
			if (*s == quote)
				quote = 0;
			else if (!quote && strchr("'\"", *s))
				quote = *s;
			else
				buf_addc(&word, *s);
		}
		strs_take(argv, buf_take(&word));
		if (quote)
			return err_set(e, ERR_INPUT, "the closing %c is missing", quote);
	}
	return 0;
}

/* Restarts and reloads become unit steps, which policy and risks know. */
static struct doc *make_step(const struct strs *argv, const struct strs *hosts)
{
	struct doc *step = doc_new_map();

	if (argv->n == 3 && str_eq(path_base(argv->v[0]), "systemctl") &&
		(str_eq(argv->v[1], "restart") || str_eq(argv->v[1], "reload"))) {
		CLEANUP_FREE char *unit =
			xasprintf("%s%s", argv->v[2], strchr(argv->v[2], '.') ? "" : ".service");

		doc_set_str(step, "unit", unit);
		doc_set_str(step, "do", argv->v[1]);
	} else {
		doc_set_strs(step, "command", argv);
	}
	doc_set_strs(step, "hosts", hosts);
	return step;
}

int runbook_steps(struct doc **out, const char *commands, const struct strs *hosts, struct err *e)
{
	CLEANUP(doc_freep) struct doc *steps = doc_new_list();
	CLEANUP(strs_finish) struct strs lines = {0};

	*out = NULL;
	strs_split(&lines, commands, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs argv = {0};

		if (split_words(&argv, lines.v[i], e))
			return err_prefix(e, "line %zu", i + 1);
		if (argv.n)
			doc_push(steps, make_step(&argv, hosts));
	}
	if (!doc_len(steps))
		return err_set(e, ERR_INPUT, "write a command first");
	*out = TAKE(steps);
	return 0;
}
