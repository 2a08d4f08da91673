#include "config.h"

#include "config/runbook.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/codec/doc.h"

static void add_text(struct buf *out, const struct markdown_line *l)
{
	for (size_t i = 0; i < l->span_count; i++)
		buf_adds(out, l->spans[i].text);
}

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ_"
#define LETTERS CAPITALS "abcdefghijklmnopqrstuvwxyz0123456789"

bool runbook_name_ok(const char *name)
{
	return path_is_clean_relative(name) && !str_ends(name, ".md");
}

/*
 * Return the code block that begins at this line; of a terminal session, only the lines with a
 * prompt. Caller frees; NULL if the block is not meant for a host.
 */
static char *commands_at(const struct markdown *m, size_t first)
{
	CLEANUP(buf_finish) struct buf all = {0}, prompted = {0};
	bool goes_on = false;

	for (size_t i = first; i < m->line_count && m->lines[i].block == MARKDOWN_CODE_LINE &&
			       (i == first || !m->lines[i].code);
		i++) {
		CLEANUP(buf_finish) struct buf line = {0};

		add_text(&line, &m->lines[i]);
		buf_addf(&all, "%s%s", i > first ? "\n" : "", buf_str(&line));
		if (goes_on || str_starts(buf_str(&line), "$ "))
			buf_addf(&prompted, "%s%s", prompted.len ? "\n" : "",
				buf_str(&line) + (goes_on ? 0 : 2));
		goes_on = (goes_on || str_starts(buf_str(&line), "$ ")) &&
			  str_ends(buf_str(&line), "\\");
	}
	if (m->lines[first].code == MARKDOWN_OTHER_CODE || str_blank(buf_str(&all)) ||
		str_starts(all.data, "opsdeck "))
		return NULL;
	return buf_take(prompted.len ? &prompted : &all);
}

static void drop_last(struct strs *list)
{
	list->n--;
	free(TAKE(list->v[list->n]));
}

/* If `target`, a link in the runbook `from`, points to a runbook, add that runbook's name. */
static void add_link(struct strs *out, const char *from, const char *target)
{
	const char *slash = strrchr(from, '/');
	CLEANUP_FREE char *path = xasprintf("%.*s%.*s", slash ? (int)(slash + 1 - from) : 0, from,
				  (int)strcspn(target, "#"), target),
			  *name = NULL;
	CLEANUP(strs_finish) struct strs parts = {0}, kept = {0};

	if (*target == '/' || strchr(target, ':') || !str_ends(path, ".md"))
		return;
	path[strlen(path) - strlen(".md")] = '\0';
	for (char *blank; (blank = strstr(path, "%20")); *blank = ' ')
		memmove(blank, blank + 2, strlen(blank + 2) + 1);
	strs_split(&parts, path, '/');
	for (size_t i = 0; i < parts.n; i++) {
		if (!str_eq(parts.v[i], "..") && !str_eq(parts.v[i], "."))
			strs_add(&kept, parts.v[i]);
		else if (str_eq(parts.v[i], "..") && !kept.n)
			return;
		else if (str_eq(parts.v[i], ".."))
			drop_last(&kept);
	}
	name = strs_join(&kept, "/");
	if (runbook_name_ok(name))
		strs_add(out, name);
}

/* Collect links to runbooks: [text](NAME.md), or names as in "the runbooks of `zpool` and `md`". */
static void find_links(struct strs *out, const char *name, const struct markdown_line *l)
{
	bool named = false;

	for (size_t i = 0; i < l->span_count; i++) {
		const char *text = l->spans[i].text, *target = l->spans[i].target;

		if (target)
			add_link(out, name, target);
		else if (l->spans[i].style != MARKDOWN_CODE)
			named = str_ends(text, "runbook ") || str_ends(text, "runbook of ") ||
				str_ends(text, "runbooks of ") ||
				(named && (str_eq(text, ", ") || str_eq(text, " and ") ||
						  str_eq(text, " or ")));
		else if (named)
			strs_add(out, text);
	}
}

struct reading {
	struct runbook *book;
	const char *name;
	bool has_boxes;
	int steps;
	size_t taken; /* first line of the last step's code block */
};

static bool is_step(const struct reading *r, const struct markdown_line *l)
{
	return r->has_boxes ? l->box == MARKDOWN_BOX_OPEN : l->first && l->number && l->depth == 1;
}

/* Return the first line of a runbook step's code block, or 0. Prose may precede the block. */
static size_t block_of(const struct reading *r, size_t step)
{
	const struct markdown *m = &r->book->markdown;
	size_t i = step + 1;

	while (!r->has_boxes && i < m->line_count && m->lines[i].depth && !m->lines[i].code &&
		!is_step(r, &m->lines[i]))
		i++;
	return i < m->line_count && m->lines[i].code ? i : 0;
}

/*
 * True if a runbook's code block must run as one shell script, rather than as a step per line. That
 * is, if the block uses shell syntax or, outside a checklist, does more than restart or reload
 * units.
 */
static bool is_script(const char *commands, bool under_box)
{
	CLEANUP(doc_freep) struct doc *steps = NULL;
	struct err e;

	if (runbook_steps(&steps, commands, &(struct strs){0}, &e))
		return true;
	for (size_t i = 0; !under_box && i < doc_len(steps); i++)
		if (!doc_get(doc_at(steps, i), "unit"))
			return true;
	return false;
}

static void add_entries(struct reading *r, size_t line)
{
	struct runbook *book = r->book;
	const struct markdown_line *l = &book->markdown.lines[line];
	struct runbook_entry entry = {.line = line};
	CLEANUP(strs_finish) struct strs links = {0};
	struct buf step = {0};

	if (is_step(r, l)) {
		r->steps++;
		buf_addf(&step, "%d. ", r->has_boxes ? r->steps : l->number);
		add_text(&step, l);
		entry.step = buf_take(&step);
		r->taken = block_of(r, line);
		if (r->taken && !strcasestr(entry.step, "on the bastion"))
			entry.commands = commands_at(&book->markdown, r->taken);
	} else if ((!line || line != r->taken) &&
		   (l->code == MARKDOWN_SHELL || (l->code && !r->has_boxes))) {
		entry.commands = commands_at(&book->markdown, line);
	}
	entry.is_script = entry.commands && is_script(entry.commands, entry.step && r->has_boxes);
	find_links(&links, r->name, l);
	for (size_t i = 0; i < links.n || entry.step || entry.commands; i++) {
		entry.link = i < links.n ? xstrdup(links.v[i]) : NULL;
		*ARR_ADD(book->entries, book->entry_count, book->entry_cap) = entry;
		entry.step = entry.commands = NULL;
	}
}

static const char *skip_front_matter(const char *text)
{
	const char *end = str_starts(text, "---\n") || str_starts(text, "---\r\n")
				  ? strstr(text, "\n---")
				  : NULL;

	return end ? end + 1 + strcspn(end + 1, "\n") : text;
}

int runbook_read(struct runbook *out, const char *name, const char *text, struct err *e)
{
	struct reading r = {.book = out, .name = name};

	*out = (struct runbook){0};
	text = skip_front_matter(text + text_bom(text, strlen(text)));
	if (markdown_read(&out->markdown, text, strlen(text), e))
		return -1;
	for (size_t i = 0; i < out->markdown.line_count; i++)
		r.has_boxes = r.has_boxes || out->markdown.lines[i].box == MARKDOWN_BOX_OPEN;
	for (size_t i = 0; i < out->markdown.line_count; i++)
		add_entries(&r, i);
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

/* Return the length of the placeholder at `s`, or 0. Variables and options do not count. */
static size_t placeholder_at(const char *block, const char *s)
{
	size_t n = strspn(s + (*s == '<'), LETTERS "-");

	if (*s == '<')
		return n && s[n + 1] == '>' ? n + 2 : 0;
	n = strspn(s, LETTERS);
	if (s > block &&
		(strchr(LETTERS "${", s[-1]) || (s - block >= 2 && str_starts(s - 2, " -"))))
		return 0;
	return n > 1 && strspn(s, CAPITALS) == n && s[n] != '=' ? n : 0;
}

char *runbook_placeholder(const char *commands, const char *original)
{
	for (const char *s = commands; *s; s++) {
		size_t n = placeholder_at(commands, s);

		if (n && memmem(original, strlen(original), s, n))
			return xstrndup(s, n);
	}
	return NULL;
}

static bool needs_shell(char c, char quote)
{
	return quote != '\'' && strchr(quote ? "$`\\" : "$`\\|&;<>()*?[{~", c);
}

/* Split a command into words. Refuse shell syntax, since no shell will run the command. */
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
			return err_set(e, ERR_INPUT, "the closing quote %c is missing", quote);
	}
	return 0;
}

/* Turn systemctl restart and reload into unit steps, which the policy can assess. */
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
		return err_set(e, ERR_INPUT, "the step is empty: write a command first");
	*out = TAKE(steps);
	return 0;
}

/* ---- scripts ---- */

struct doc *runbook_script_steps(const char *script, const struct strs *hosts)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	struct doc *steps = doc_new_list();

	strs_split(&argv, "/bin/bash -ec", ' ');
	strs_add(&argv, script);
	doc_push(steps, make_step(&argv, hosts));
	return steps;
}

/* True if `script` is `block` with its placeholders filled in. Needs no backtracking. */
static bool fills_in(const char *block, const char *script)
{
	for (const char *s = block; *s;) {
		size_t n = placeholder_at(block, s), word = 0;

		if (n && !strncmp(s, script, n) && s[n] == script[n])
			word = n;
		while (n && script[word] && script[word] != s[n] &&
			strchr(LETTERS "./:@-", script[word]))
			word++;
		if (n ? !word || *script == '-' : *s != *script)
			return false;
		s += n ? n : 1;
		script += n ? word : 1;
	}
	return !script[strspn(script, "\n")];
}

bool runbook_has_script(const char *text, const char *script)
{
	CLEANUP(runbook_finish) struct runbook book = {0};
	struct err e;

	if (!text || runbook_read(&book, "", text, &e))
		return false;
	for (size_t i = 0; i < book.entry_count; i++)
		if (book.entries[i].commands && fills_in(book.entries[i].commands, script))
			return true;
	return false;
}
