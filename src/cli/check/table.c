#include "config.h"

#include "cli/check/table.h"

#include <stdlib.h>
#include <string.h>

#include "cli/check/directory.h"
#include "cli/check/sample_files.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"

#define FILE_MAX ((size_t)1 << 20)
#define LISTS_MAX 5
#define CODE_MAX 120
#define TURNS "turns"

static void add_tested_checks(struct strs *out, const char *path)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	if (file_read(&text, path, FILE_MAX, NULL))
		buf_reset(&text);
	strs_split(&lines, buf_str(&text), '\n');
	for (size_t i = 0; i < lines.n; i++) {
		const char *s = lines.v[i] + strspn(lines.v[i], " \t");
		size_t n = strlen(TURNS), blanks;

		if (!str_starts(s, TURNS))
			continue;
		blanks = strspn(s + n, " \t");
		if (blanks)
			strs_addn(out, s + n + blanks, strcspn(s + n + blanks, " \t"));
	}
}

static void read_lab(struct strs *out, const char *directory)
{
	CLEANUP(strs_finish) struct strs names = {0};

	if (!directory || dir_list(&names, directory, NULL))
		return;
	for (size_t i = 0; i < names.n; i++) {
		CLEANUP_FREE char *path = path_join(directory, names.v[i]);

		if (str_ends(path, ".sh"))
			add_tested_checks(out, path);
	}
}

struct samples {
	size_t made, written;
};

static void count_samples(struct samples *out, const char *dir, const char *name)
{
	CLEANUP(sample_files_finish) struct sample_files files = sample_files_read(dir, name);

	*out = (struct samples){0};
	for (size_t i = 0; i < files.n; i++)
		if (str_eq(doc_get_str(files.v[i].yaml, "origin", "made"), "written"))
			out->written++;
		else if (files.v[i].yaml)
			out->made++;
}

/* Append text as code for a Markdown table cell: escape "|" and newlines, and shorten long text. */
static void add_code(struct buf *out, const char *text)
{
	bool cut = strlen(text) > CODE_MAX;

	buf_addc(out, '`');
	for (size_t i = 0; *text && i < CODE_MAX; i++, text++) {
		if (*text == '|')
			buf_adds(out, "\\|");
		else if (*text == '`')
			buf_addc(out, '\'');
		else if (*text == '\n')
			buf_adds(out, "\\n");
		else
			buf_addc(out, *text);
	}
	buf_adds(out, cut ? " ...`" : "`");
}

static void add_command(struct buf *out, const struct check_command *cmd)
{
	CLEANUP_FREE char *argv = strs_join(&cmd->argv, " ");
	CLEANUP_FREE char *text = cmd->script ? xasprintf("(script) %s", argv) : xstrdup(argv);

	if (out->len)
		buf_adds(out, "<br>");
	add_code(out, text);
}

static void add_type(struct buf *out, const struct check *c, size_t at)
{
	for (size_t i = 0; i < at; i++)
		if (c->commands[i].read == c->commands[at].read)
			return;
	buf_addf(out, "%s%s", out->len ? ", " : "", read_type_name(c->commands[at].read));
}

/* Say whether a check was verified with the real tool, the tool's source code, both or neither. */
static const char *evidence(const struct check *c, bool ran)
{
	bool compared = c->upstream && !str_eq(c->upstream, CHECK_UNTESTED);

	if (ran)
		return compared ? "real tool, source" : "real tool";
	return compared ? "source" : "neither";
}

static void print_row(FILE *out, const struct check *c, const char *dir, const struct strs *broken)
{
	CLEANUP(buf_finish) struct buf plain = {0}, sudo = {0}, types = {0};
	struct samples n;

	for (size_t i = 0; i < c->command_count; i++) {
		add_command(c->commands[i].sudo ? &sudo : &plain, &c->commands[i]);
		add_type(&types, c, i);
	}
	count_samples(&n, dir, c->name);
	fprintf(out,
		"| %s | [%s](%s/check.yml) | %s | %s | %s | [%s](../runbooks/%s.md) | %zu, %zu | "
		"%s | %s |\n",
		c->system ? c->system : "", c->name, c->name,
		c->command_count ? buf_str(&plain) : "built in", buf_str(&sudo), buf_str(&types),
		c->runbook, c->runbook, n.made, n.written, strs_has(broken, c->name) ? "yes" : "",
		evidence(c, n.made || strs_has(broken, c->name)));
}

static int by_system(const void *a, const void *b)
{
	const struct check *x = a, *y = b;
	int systems;

	if (x->list != y->list)
		return (x->list ? x->list : LISTS_MAX + 1) - (y->list ? y->list : LISTS_MAX + 1);
	systems = strcmp(x->system ? x->system : "", y->system ? y->system : "");
	return systems ? systems : strcmp(x->name, y->name);
}

static int read_checks(
	struct check **out, size_t *n, const struct strs *names, const char *dir, struct err *e)
{
	CLEANUP(strs_finish) struct strs all = {0};

	*n = 0;
	if (check_dir_names(&all, dir, names, e))
		return -1;
	*out = xcalloc(all.n + 1, sizeof **out);
	for (size_t i = 0; i < all.n; i++) {
		if (check_dir_read(&(*out)[*n], dir, all.v[i], e))
			return -1;
		++*n;
	}
	return 0;
}

int check_table(
	FILE *out, const struct strs *names, const char *dir, const char *lab, struct err *e)
{
	CLEANUP(strs_finish) struct strs broken = {0};
	CLEANUP_FREE struct check *checks = NULL;
	size_t n;
	int rc = read_checks(&checks, &n, names, dir, e);

	read_lab(&broken, lab);
	arr_sort(checks, n, sizeof *checks, by_system);
	if (!rc)
		fputs("| system | check | command | as root | reading | runbook | samples: made, "
		      "written | lab | tested against |\n|---|---|---|---|---|---|---|---|---|\n",
			out);
	for (size_t i = 0; i < n; i++) {
		if (!rc)
			print_row(out, &checks[i], dir, &broken);
		check_finish(&checks[i]);
	}
	return rc;
}
