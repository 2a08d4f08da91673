#include "config.h"

#include "cli/mcp/tools.h"

#include <string.h>

#include "base/clock.h"
#include "base/provenance.h"
#include "base/codec/doc.h"
#include "cli/mcp/call.h"

#define PAGE_MAX (TOOLS_ANSWER_MAX - 128) /* bytes per page, less the "next page" line */

static const struct agent_tool *const tools[] = {&tool_briefing, &tool_findings, &tool_finding,
	&tool_view, &tool_logs, &tool_inspect, &tool_metrics, &tool_read, &tool_grep, &tool_checks,
	&tool_commits, &tool_boundary, &tool_propose, &tool_question, &tool_proposals,
	&tool_withdraw, NULL};

static const struct {
	const char *schema, *words;
	enum doc_type type;
} types[TOOL_TYPE_COUNT] = {
	[TOOL_TEXT] = {"string", "a string without NUL", DOC_STRING},
	[TOOL_NUMBER] = {"integer", "an integer from 0", DOC_INT},
	[TOOL_FLAG] = {"boolean", "true or false", DOC_BOOL},
	[TOOL_MAPS] = {"array", "an array of objects", DOC_LIST},
	[TOOL_WORDS] = {"array", "an array of strings", DOC_LIST},
};

const struct agent_tool *tools_find(const char *name)
{
	const struct agent_tool *const *t = tools;

	while (*t && !str_eq((*t)->name, name))
		t++;
	return *t;
}

static size_t count_args(const struct agent_tool *t)
{
	size_t n = 0;

	while (n < TOOL_ARGS_MAX && t->args[n].name)
		n++;
	return n;
}

static struct doc *schema_of_type(const char *type)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "type", type);
	return d;
}

static struct doc *input_schema(const struct agent_tool *t)
{
	struct doc *d = schema_of_type("object"), *properties = doc_new_map();
	CLEANUP(strs_finish) struct strs required = {0};

	for (size_t i = 0; i < count_args(t); i++) {
		const struct tool_arg *a = &t->args[i];
		struct doc *property = schema_of_type(types[a->type].schema);

		if (types[a->type].type == DOC_LIST)
			doc_set(property, "items",
				schema_of_type(a->type == TOOL_MAPS ? "object" : "string"));
		if (a->help) {
			CLEANUP(buf_finish) struct buf help = {0};

			buf_adds(&help, a->help);
			if (a->more_help)
				a->more_help(&help);
			doc_set_str(property, "description", buf_str(&help));
		}
		if (a->required)
			strs_add(&required, a->name);
		doc_set(properties, a->name, property);
	}
	doc_set(d, "properties", properties);
	if (required.n)
		doc_set_strs(d, "required", &required);
	return d;
}

struct doc *tools_list(void)
{
	struct doc *list = doc_new_list();

	for (const struct agent_tool *const *t = tools; *t; t++) {
		struct doc *d = doc_new_map(), *hints = doc_new_map(), *meta;

		doc_set_str(d, "name", (*t)->name);
		doc_set_str(d, "description", (*t)->help);
		doc_set(d, "inputSchema", input_schema(*t));
		if ((*t)->writes)
			doc_set_bool(hints, "destructiveHint", false);
		else
			doc_set_bool(hints, "readOnlyHint", true);
		doc_set(d, "annotations", hints);
		if (*t == &tool_briefing) {
			doc_set(d, "_meta", meta = doc_new_map());
			doc_set_bool(meta, "anthropic/alwaysLoad", true);
		}
		doc_push(list, d);
	}
	return list;
}

/* Validate a tool argument. Language models send null or "" to mean an omitted argument. */
static int check_arg(const struct tool_arg *a, const struct doc *v, struct err *e)
{
	if (doc_type(v) == DOC_NULL || str_eq(doc_str(v), ""))
		return a->required ? err_set(e, ERR_INPUT, "%s is missing", a->name) : 0;
	if (doc_type(v) != types[a->type].type || doc_int(v) < 0 ||
		(doc_str(v) && strlen(doc_str(v)) != doc_str_len(v)))
		return err_set(e, ERR_INPUT, "%s must be %s", a->name, types[a->type].words);
	return 0;
}

static int check_args(const struct agent_tool *t, const struct doc *args, struct err *e)
{
	const char *names[TOOL_ARGS_MAX + 1] = {0};

	for (size_t i = 0; i < count_args(t); i++)
		names[i] = t->args[i].name;
	if (doc_type(args) != DOC_NULL && doc_only_keys(args, t->name, "the arguments", names, e))
		return -1;
	for (size_t i = 0; i < count_args(t); i++)
		if (check_arg(&t->args[i], doc_get(args, names[i]), e))
			return -1;
	return 0;
}

static void add_usage(struct buf *out, const struct agent_tool *t)
{
	CLEANUP(buf_finish) struct buf list = {0};

	for (size_t i = 0; i < count_args(t); i++)
		buf_addf(&list, "%s%s%s: %s", i ? ", " : "", t->args[i].name,
			t->args[i].required ? "" : "?", types[t->args[i].type].schema);
	provenance_own(out, "usage: %s(%s)", t->name, buf_str(&list));
}

/*
 * Append one page of a tool's answer, skipping the first `from` lines. Paging needs no other state,
 * so another process can serve the next page.
 */
static void add_page(struct buf *out, const struct buf *all, size_t from)
{
	size_t line = 0, left = 0, start = out->len;

	for (const char *s = buf_str(all), *end; (end = strchr(s, '\n')); s = end + 1) {
		size_t n = (size_t)(end - s) + 1;

		if (line++ < from)
			continue;
		if (left || out->len - start + n > PAGE_MAX)
			left++;
		else
			buf_add(out, s, n);
	}
	if (left)
		provenance_own(
			out, "%zu more lines: repeat the call with from: %zu", left, line - left);
	else if (from >= line)
		provenance_own(out, "the answer has only %zu lines", line);
}

enum tool_end tools_call(struct buf *out, const struct agent_tool *t, const struct call_env *env,
	const struct doc *args, int64_t waited_ms)
{
	struct call c = {.env = env,
		.args = args,
		.waited_ms = waited_ms,
		.deadline_ms = clock_mono(env->clock) + CALL_SECONDS_MAX * 1000};
	struct err e = {0};
	bool misused = check_args(t, args, &e) != 0, failed = misused || t->run(&c, &e);
	enum tool_end end = c.waits ? TOOL_WAITS : TOOL_DONE;

	if (failed) {
		end = TOOL_FAILED;
		buf_reset(&c.out);
		/* Mark the error message as untrusted, because it may quote a host. */
		provenance_data(&c.out, e.msg, "error (%s)", err_code_name(e.code));
		buf_adds(&c.out, buf_str(&c.after_error));
	}
	if (misused)
		add_usage(&c.out, t);
	if (end != TOOL_WAITS)
		add_page(out, &c.out, failed ? 0 : (size_t)doc_get_int(args, "from", 0));
	call_finish(&c);
	return end;
}
