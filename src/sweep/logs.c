/*
 * Logs: run the read-only commands that check.yml lists under `logs:`, such as a unit's log. The
 * caller's item selects among the commands and their lines. It reaches the host only if an operator
 * asks, and the host itself has reported that item.
 */
#include "config.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "codec/diff.h"
#include "codec/doc.h"
#include "codec/json.h"
#include "codec/redact/redact.h"
#include "core/core.h"
#include "estate/check/argv.h"
#include "estate/estate.h"
#include "store/read.h"
#include "sweep/batch.h"

#define ITEMS_MAX 16
#define LINES_MAX 200 /* of one part */
#define LINE_BYTES 1000
#define ANSWER_BYTES ((size_t)96 << 10) /* the answer must fit into one message */

struct log_request {
	struct req *r;
	struct strs items;     /* what the request is about; empty = everything */
	struct strs also;      /* those for which commands run, besides the entries of `each` */
	bool shown[ITEMS_MAX]; /* an earlier command had lines about this item */
	struct check logs;     /* a shallow copy; only its array of commands is owned */
	size_t room;	       /* bytes for the lines of one part */
};

/* ---- what the request is about ---- */

static void add_item(struct log_request *l, const char *name)
{
	if (!str_empty(name) && l->items.n < ITEMS_MAX && !strs_has(&l->items, name))
		strs_add(&l->items, name);
}

/* The last word of an entry is taken as its name. */
static void add_drifted(struct log_request *l, const char *json)
{
	struct diff *diff;
	struct doc *d;

	if (!json || json_read(&d, json, strlen(json), "diff", NULL))
		return;
	if (!diff_from_doc(&diff, d, NULL)) {
		for (size_t i = 0; i < diff->line_count; i++) {
			const struct diff_line *line = &diff->lines[i];
			const char *blank = strrchr(line->text, ' ');

			if (line->kind == DIFF_ADDED || line->kind == DIFF_REMOVED)
				add_item(l, blank ? blank + 1 : line->text);
		}
		diff_free(diff);
	}
	doc_free(d);
}

static void add_problems(struct log_request *l, const char *host, const char *check)
{
	struct finding f;
	struct err e;

	if (reader_finding(l->r->core->reader, host, check, &f, &e))
		return;
	for (size_t i = 0; i < f.item_count; i++)
		if (f.items[i].state != FINDING_OK)
			add_item(l, f.items[i].name);
	add_drifted(l, f.diff);
	finding_finish(&f);
}

/* A host chooses the names of its items, so one must not pass for an option or a path. */
static bool is_plain_name(const char *name)
{
	for (const char *s = name; *s; s++)
		if (!isalnum((unsigned char)*s) && (s == name || !strchr("_.-@", *s)))
			return false;
	return true;
}

static bool is_reported(const struct req *r, const char *host, const char *check, const char *item)
{
	CLEANUP(finding_finish) struct finding f = {0};
	struct err e;

	if (reader_finding(r->core->reader, host, check, &f, &e))
		return false;
	for (size_t i = 0; i < f.item_count; i++)
		if (str_eq(f.items[i].name, item))
			return true;
	return false;
}

/* For an operator, commands with `each` run for the items in question, even if the param does not
 * list them. An agent gets only the logs that were opened to it by that param. */
static void choose_commands(struct log_request *l, const struct host *h, const struct check *c)
{
	l->logs = *c->logs;
	l->logs.commands =
		xmemdup(c->logs->commands, c->logs->command_count * sizeof *c->logs->commands);
	for (size_t i = 0; l->r->role == ROLE_OPERATOR && i < l->items.n; i++)
		if (is_plain_name(l->items.v[i]) &&
			is_reported(l->r, h->name, c->name, l->items.v[i]))
			strs_add(&l->also, l->items.v[i]);
	for (size_t i = 0; i < l->logs.command_count; i++)
		l->logs.commands[i].also = &l->also;
}

/* ---- picking lines ---- */

/* "restic" is in "restic-backup.service", but "db" is not in "mariadb" or "dbus". */
static bool has_word(const char *line, const char *word)
{
	for (const char *s = *word ? strstr(line, word) : NULL; s; s = strstr(s + 1, word))
		if ((s == line || !isalnum((unsigned char)s[-1])) &&
			!isalnum((unsigned char)s[strlen(word)]))
			return true;
	return false;
}

/* Fill in a word of `pick` that begins with {item} or {stem}. Caller frees. */
static char *word_for(const char *pick, const char *item)
{
	const char *dot = str_starts(pick, CHECK_PICK_STEM) ? strrchr(item, '.') : NULL;

	return xasprintf("%.*s%s", (int)(dot ? (size_t)(dot - item) : strlen(item)), item,
		strchr(pick, '}') + 1);
}

/* Mark the lines that contain the word (NULL: all), and the indented lines that continue them. */
static bool pick_word(bool *picked, const struct strs *lines, const char *word)
{
	bool any = false, last = false;

	for (size_t i = 0; i < lines->n; i++) {
		last = !word ||
		       (isblank((unsigned char)*lines->v[i]) ? last : has_word(lines->v[i], word));
		picked[i] |= last;
		any |= last;
	}
	return any;
}

static bool pick_item(bool *picked, const struct strs *lines, const struct check_command *cmd,
	const struct sample *s, const char *item)
{
	bool any = false;

	if (s->item)
		return str_eq(s->item, item) && pick_word(picked, lines, NULL);
	for (size_t i = 0; i < cmd->pick.n; i++) {
		CLEANUP_FREE char *word =
			*cmd->pick.v[i] == '{' ? word_for(cmd->pick.v[i], item) : NULL;

		any |= word && pick_word(picked, lines, word);
	}
	return any;
}

/* Return one flag for each line. Caller frees. */
static bool *pick(struct log_request *l, const struct strs *lines, const struct check_command *cmd,
	const struct sample *s)
{
	bool *picked = xcalloc(lines->n + 1, sizeof *picked), by_item = s->item;

	for (size_t i = 0; i < cmd->pick.n; i++)
		if (*cmd->pick.v[i] == '{')
			by_item = true;
		else
			pick_word(picked, lines, cmd->pick.v[i]);
	if (by_item ? !l->items.n : !cmd->pick.n)
		pick_word(picked, lines, NULL);
	for (size_t i = 0; i < l->items.n; i++)
		if (!l->shown[i])
			l->shown[i] = pick_item(picked, lines, cmd, s, l->items.v[i]);
	return picked;
}

/* ---- the answer ---- */

/* Secrets are replaced before lines are picked, so that a caller cannot search for one. */
static void add_lines(struct strs *lines, const char *text, size_t n)
{
	CLEANUP(buf_finish) struct buf clean = {0};

	redact_text(&clean, &redact_keyless, text ? text : "", n);
	for (size_t at = 0, len; at < clean.len; at += len + 1) {
		len = strcspn(buf_str(&clean) + at, "\n");
		if (len > LINE_BYTES)
			strs_addf(lines, "%.*s ...", LINE_BYTES, clean.data + at);
		else if (len)
			strs_addn(lines, clean.data + at, len);
	}
}

static void set_last_lines(
	struct doc *part, const struct strs *lines, const bool *picked, size_t room)
{
	struct doc *list = doc_new_list();
	size_t first = lines->n, count = 0, bytes = 0;
	int64_t omitted = 0;

	while (first && count < LINES_MAX && bytes < room)
		if (picked[--first]) {
			count++;
			bytes += strlen(lines->v[first]);
		}
	for (size_t i = 0; i < lines->n; i++)
		if (i < first)
			omitted += picked[i];
		else if (picked[i])
			doc_push_str(list, lines->v[i]);
	doc_set(part, "lines", list);
	doc_set_int(part, "omitted", omitted);
}

/* `systemctl status` exits with 3 for a failed unit, so output counts for more than the status. */
static bool has_failed(const struct sample *s)
{
	return s->status != SAMPLE_RAN || (s->exit_status && !s->out_len);
}

/* NULL if there is none. Caller frees. */
static char *problem_of(const struct host *h, const struct check_command *cmd,
	const struct sample *s, const struct strs *lines)
{
	if (s->status == SAMPLE_TIMEOUT)
		return xstrdup("the command timed out");
	if (s->status != SAMPLE_RAN)
		return xstrdup(s->note ? s->note : "the connection was lost");
	if (!has_failed(s))
		return s->truncated ? xstrdup("the output was too long; its end is missing") : NULL;
	(void)h;
	(void)cmd;
	return lines->n ? xstrdup(lines->v[0]) : xasprintf("exit status %d", s->exit_status);
}

static struct doc *part_of(struct log_request *l, const struct host *h,
	const struct check_command *cmd, const struct sample *s)
{
	CLEANUP(strs_finish) struct strs lines = {0}, argv = {0};
	struct strs none = {0};
	const struct strs *output = has_failed(s) && !s->out_len ? &none : &lines;
	struct doc *part = doc_new_map();
	CLEANUP(buf_finish) struct buf command = {0};
	CLEANUP_FREE char *problem = NULL;
	CLEANUP_FREE bool *picked = NULL;

	add_lines(&lines, s->out, s->out_len);
	add_lines(&lines, s->err, s->err_len);
	problem = problem_of(h, cmd, s, &lines);
	picked = pick(l, output, cmd, s);
	if (!check_command_argv(&argv, cmd, h, s->item, NULL))
		shell_quote_argv(&command, &argv);
	doc_set_str(part, "name", cmd->name);
	doc_set_str(part, "command", buf_str(&command));
	set_last_lines(part, output, picked, l->room);
	if (problem)
		doc_set_str(part, "problem", problem);
	return part;
}

static bool is_wanted(const struct log_request *l, const struct sample *s)
{
	return s->status != SAMPLE_ABSENT &&
	       (!s->item || !l->items.n || strs_has(&l->items, s->item));
}

static void on_host(void *arg, struct host_result *g)
{
	const struct check *logs = g->checks[0].check;
	struct doc *result, *parts;
	struct log_request *l = arg;
	size_t wanted = 0;

	if (!g->reachable) {
		req_fail(l->r, &g->error);
		return;
	}
	result = doc_new_map();
	parts = doc_new_list();
	for (size_t i = 0; i < g->sample_count; i++)
		wanted += is_wanted(l, &g->samples[i]);
	for (size_t i = 0; i < g->sample_count; i++) {
		const struct sample *s = &g->samples[i];
		struct doc *part;

		if (!is_wanted(l, s))
			continue;
		l->room = ANSWER_BYTES / wanted;
		part = part_of(l, g->host, check_find_command(logs, s->command), s);
		if (doc_len(doc_get(part, "lines")) || doc_get(part, "problem"))
			doc_push(parts, part);
		else
			doc_free(part);
	}
	doc_set(result, "parts", parts);
	req_answer(l->r, result);
}

static void on_done(void *arg)
{
	CLEANUP_FREE struct log_request *l = arg;

	strs_finish(&l->items);
	strs_finish(&l->also);
	free(l->logs.commands);
}

/*
 * {host, check, item} -> {parts: [{name, command, lines, omitted, problem}]}
 *
 * Without `item`, the request is about the items that are not ok and the entries that drifted; if
 * there are none, about everything. `lines` are the last ones, and `omitted` counts those before
 * them. `lines` and `problem` come from the host, with secrets replaced. Nothing is stored.
 * ERR_MISSING if there is no such host or check, or the check has no `logs`.
 */
int handle_logs(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	const char *host = req_str(r, "host", e), *check = host ? req_str(r, "check", e) : NULL;
	const char *item = doc_get_str(r->args, "item", "");
	const struct check *c;
	const struct host *h;
	struct log_request *l;

	if (!check || batch_find(&h, &c, core, host, check, e))
		return -1;
	if (!c->logs)
		return err_set(e, ERR_MISSING,
			"check %s has no logs to show: its check.yml has no `logs`", check);
	if (strlen(item) > CHECK_ITEM_MAX)
		return err_set(
			e, ERR_INPUT, "the name of an item has at most %d bytes", CHECK_ITEM_MAX);
	l = xcalloc(1, sizeof *l);
	l->r = r;
	if (*item)
		add_item(l, item);
	else
		add_problems(l, host, check);
	choose_commands(l, h, c);
	batch_start(&(struct batch_spec){.core = core,
		.items = batch_one(h, &l->logs),
		.item_count = 1,
		.unjudged = true,
		.on_host = on_host,
		.on_done = on_done,
		.arg = l});
	return 0;
}
