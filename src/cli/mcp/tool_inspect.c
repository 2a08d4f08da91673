/* The MCP tool `inspect`. */
#include "config.h"

#include "base/mem.h"
#include "base/provenance.h"
#include "base/codec/doc.h"
#include "cli/mcp/call.h"
#include "model/fleet/inspect_topic.h"

/* Append the result of an inspection for a group of hosts. False if the inspection failed. */
static bool add_answer(struct buf *out, const struct doc *answer)
{
	CLEANUP(strs_finish) struct strs list = {0};
	CLEANUP_FREE char *hosts =
		doc_strs(&list, doc_get(answer, "hosts")) ? strs_join(&list, ", ") : xstrdup("?");
	const char *text = doc_get_str(answer, "text", NULL);
	long long omitted = doc_get_int(answer, "omitted", 0);

	if (!text) {
		provenance_data(out, doc_get_str(answer, "problem", ""), "not on %s", hosts);
		return false;
	}
	provenance_own(out, "on %s:%s", hosts, *text ? "" : " no lines");
	if (omitted)
		provenance_own(out, "%lld earlier lines are left out; `match` searches all lines",
			omitted);
	if (*text)
		provenance_data(out, text, NULL);
	return true;
}

static void add_advice(struct buf *out, const struct doc *answers)
{
	bool is_private = false, lacks_line = false;

	for (size_t i = 0; i < doc_len(answers); i++) {
		const struct doc *a = doc_at(answers, i);

		is_private = is_private || doc_get_bool(a, "is_private", false);
		lacks_line = lacks_line || doc_get_bool(a, "lacks_line", false);
	}
	if (is_private)
		provenance_own(out,
			"to ask the operator for this private file, call `question` with `file`");
	if (lacks_line)
		provenance_own(
			out, "to add a line to the boundary, propose {boundary: LINE, host: HOST}");
}

static int run_inspect(struct call *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *result = NULL;
	const struct doc *answers;
	bool any = false;

	if (call_request(
		    c, REQUEST_INSPECT, call_copy_args(c, "host topic name match"), &result, e))
		return -1;
	answers = doc_get(result, "answers");
	for (size_t i = 0; i < doc_len(answers); i++)
		any = add_answer(&c->out, doc_at(answers, i)) || any;
	add_advice(&c->out, answers);
	if (any || doc_len(answers) > 1)
		return 0;
	add_advice(&c->after_error, answers);
	return err_set(e, ERR_REFUSED, "%s", doc_get_str(doc_at(answers, 0), "problem", ""));
}

static void add_topics(struct buf *out)
{
	for (const struct inspect_topic *t = inspect_topics; t->name; t++) {
		buf_addf(out, "%s%s", t == inspect_topics ? "" : ", ", t->name);
		if (t->object)
			buf_addf(out, " %s", t->object);
		if (t->help)
			buf_addf(out, " (%s)", t->help);
	}
}

const struct agent_tool tool_inspect = {
	.name = "inspect",
	.help = "Look at hosts as they are now, without approval.",
	.args =
		{
			{.name = "host",
				.help = "hosts or groups, with commas; or all",
				.required = true},
			{.name = "topic", .help = "", .more_help = add_topics, .required = true},
			{.name = "name", .help = "the path or name that the topic takes"},
			{.name = "match", .help = "only lines with this literal text"},
			TOOL_ARG_FROM,
		},
	.run = run_inspect,
};
