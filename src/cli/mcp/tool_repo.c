/*
 * The MCP tools `read` and `grep`. They see the copy of the accepted commit that the server keeps
 * in the store, so no path that a caller gives reaches the file system. Secrets are redacted.
 */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "base/provenance.h"
#include "base/codec/redact/redact.h"
#include "cli/mcp/call.h"
#include "client/report.h"
#include "server/repo/docs.h"
#include "store/read.h"

#define GREP_TEXT_MAX 200
#define MATCHES_MAX 1000

/*
 * How the store's documents map to paths. The first match wins, so the last entry supplies only the
 * runbooks that ship with opsdeck.
 */
static const struct source {
	const char *type, *prefix, *suffix;
	bool raw; /* true if the stored text may contain secrets and needs redaction */
} sources[] = {{"file", "", "", false}, {"fleet", "", "", true}, {"reference", "refs/", "", false},
	{"runbook", "runbooks/", ".md", false}};
#define SOURCE_COUNT (sizeof sources / sizeof *sources)

/* The files at or below the argument `path`. */
struct doc_selection {
	struct strs paths; /* sorted paths of the selected files */
	size_t prefix_len; /* length of the `path` argument, without a final slash */
	struct fleet *fleet;
};

static void selection_finish(struct doc_selection *s)
{
	strs_finish(&s->paths);
	fleet_free(s->fleet);
}

static int list_all(struct strs *paths, struct reader *r, struct err *e)
{
	for (const struct source *s = sources; s && s < sources + SOURCE_COUNT; s++) {
		CLEANUP(strs_finish) struct strs names = {0};

		if (reader_docs(r, s->type, &names, e))
			return -1;
		for (size_t i = 0; i < names.n; i++)
			strs_addf(paths, "%s%s%s", s->prefix, names.v[i], s->suffix);
	}
	strs_sort(paths);
	return 0;
}

/* List the files at or below the argument `path`. The caller finishes *out, even on failure. */
static int select_files(struct doc_selection *out, struct call *c, struct err *e)
{
	const char *path = call_text(c, "path");
	size_t n = path && !str_eq(path, ".") ? strlen(path) - str_ends(path, "/") : 0;
	CLEANUP(strs_finish) struct strs all = {0};

	*out = (struct doc_selection){.prefix_len = n};
	if (call_open_store(c, e) || report_fleet(&out->fleet, c->reader, e))
		return -1;
	if (list_all(&all, c->reader, e))
		return -1;
	for (size_t i = 0; i < all.n; i++)
		if ((!n || (strncmp(all.v[i], path, n) == 0 && strchr("/", all.v[i][n]))) &&
			!(i && str_eq(all.v[i], all.v[i - 1])))
			strs_add(&out->paths, all.v[i]);
	if (!out->paths.n)
		return err_set(e, ERR_MISSING,
			"there is no %.200s among the files that agents may read: `read` without a "
			"path lists them; the reference of a host's file is refs/HOST/CHECK/PATH",
			n ? path : "file");
	return 0;
}

static int read_file(
	char **out, struct call *c, const struct fleet *fleet, const char *path, struct err *e)
{
	int rc = -1;

	if (fleet_reference_is_secret(fleet, path))
		return err_set(e, ERR_REFUSED, "%.200s is secret, so agents cannot read it", path);
	for (const struct source *s = sources; s && s < sources + SOURCE_COUNT; s++) {
		const char *rest;
		CLEANUP_FREE char *name = NULL;

		if (!str_starts(path, s->prefix) || !str_ends(path, s->suffix))
			continue;
		rest = path + strlen(s->prefix);
		name = xstrndup(rest, strlen(rest) - strlen(s->suffix));
		rc = reader_doc(c->reader, s->type, name, out, e);
		if (rc == 0 && s->raw) {
			CLEANUP_FREE char *raw = *out;

			*out = redact_str(&redact_keyless, raw);
		}
		if (rc == 0 || e->code != ERR_MISSING)
			break;
	}
	return rc;
}

static void add_text(struct buf *out, const struct fleet *fleet, const char *path,
	const char *label, const char *text)
{
	if (str_starts(path, "memory/") || opsrepo_runbook_name(fleet, path) ||
		str_eq(path, "AGENTS.md") || str_eq(path, "CLAUDE.md"))
		provenance_operator(out, text, "%s", label);
	else
		provenance_data(out, text, "%s", label);
}

/* List a directory. A subdirectory that holds a single file is shown as that file. */
static void add_dir(struct buf *out, const struct doc_selection *s)
{
	size_t skip = s->prefix_len + (s->prefix_len > 0);

	for (size_t i = 0, end = 0; i < s->paths.n; i = end) {
		const char *path = s->paths.v[i];
		size_t n = skip + strcspn(path + skip, "/") + 1;
		CLEANUP_FREE char *directory = xstrndup(path, n - 1);

		while (end < s->paths.n && strncmp(path, s->paths.v[end], n) == 0)
			end++;
		if (end - i > 1)
			provenance_data(out, directory, "directory of %zu files", end - i);
		else
			provenance_data(out, path, "file");
	}
}

static int run_read(struct call *c, struct err *e)
{
	CLEANUP(selection_finish) struct doc_selection s = {0};
	CLEANUP_FREE char *text = NULL;

	if (select_files(&s, c, e))
		return -1;
	if (strlen(s.paths.v[0]) > s.prefix_len) {
		add_dir(&c->out, &s);
		return 0;
	}
	if (read_file(&text, c, s.fleet, s.paths.v[0], e))
		return -1;
	add_text(&c->out, s.fleet, s.paths.v[0], "", text);
	return 0;
}

const struct agent_tool tool_read = {
	.name = "read",
	.help = "Read a file or list a directory of the accepted ops repo: AGENTS.md, CLAUDE.md, "
		"fleet.yml, "
		"policy.yml, runbooks/NAME.md, memory/NAME.md, and the references of hosts, "
		"refs/HOST/CHECK/PATH.",
	.args =
		{
			{.name = "path", .help = "default: the top directory"},
			TOOL_ARG_FROM,
		},
	.run = run_read,
};

/* Search a file for literal text. Regular expressions could take exponential time and memory. */
static void grep_file(
	struct call *c, const struct fleet *fleet, const char *path, char *rest, size_t *matches)
{
	const char *wanted = call_text(c, "text"), *line;
	size_t before = *matches;
	char label[24];

	for (size_t no = 1; *matches < MATCHES_MAX && (line = strsep(&rest, "\n")); no++) {
		if (!strcasestr(line, wanted))
			continue;
		if ((*matches)++ == before)
			provenance_data(&c->out, path, "file");
		snprintf(label, sizeof label, "%zu", no);
		add_text(&c->out, fleet, path, label, line);
	}
}

/* True if runbooks/NAME.md is only an alias of another selected file. */
static bool is_alias(struct call *c, const struct doc_selection *s, const char *path)
{
	const char *below = opsrepo_runbook_name(NULL, path);
	CLEANUP_FREE char *name = below ? xstrndup(below, strlen(below) - strlen(".md")) : NULL,
			  *real = NULL;

	return name && !reader_doc(c->reader, "runbook-path", name, &real, NULL) &&
	       !str_eq(real, path) && strs_has(&s->paths, real);
}

static int run_grep(struct call *c, struct err *e)
{
	CLEANUP(selection_finish) struct doc_selection s = {0};
	size_t matches = 0;

	if (strlen(call_text(c, "text")) > GREP_TEXT_MAX)
		return err_set(
			e, ERR_INPUT, "the search text can have at most %d bytes", GREP_TEXT_MAX);
	if (select_files(&s, c, e))
		return -1;
	for (size_t i = 0; i < s.paths.n && matches < MATCHES_MAX; i++) {
		CLEANUP_FREE char *text = NULL;

		if (is_alias(c, &s, s.paths.v[i]))
			continue;
		if (read_file(&text, c, s.fleet, s.paths.v[i], e) == 0)
			grep_file(c, s.fleet, s.paths.v[i], text, &matches);
		else if (e->code != ERR_REFUSED)
			return -1;
	}
	if (!matches)
		provenance_own(
			&c->out, "no line of %zu files contains this literal text", s.paths.n);
	if (matches == MATCHES_MAX)
		provenance_own(&c->out, "stopped after %d matches: narrow the path", MATCHES_MAX);
	return 0;
}

const struct agent_tool tool_grep = {
	.name = "grep",
	.help = "Find lines in the files that read shows.",
	.args =
		{
			{.name = "text",
				.help = "literal, not a pattern; case is ignored",
				.required = true},
			{.name = "path", .help = "only this file or directory, such as refs/web1"},
			TOOL_ARG_FROM,
		},
	.run = run_grep,
};
