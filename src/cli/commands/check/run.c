#include "config.h"

#include "model/permissions.h"
#include "base/buf.h"
#include "base/provenance.h"
#include "base/strs.h"
#include "cli/commands/check/record.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/yaml.h"
#include "cli/console/out.h"

static const struct cmd_option opt_explain = {
	.name = "explain",
	.help = "show step by step how the result came about",
};
static const struct cmd_option opt_record = {
	.name = "record",
	.help = "print the output as a sample for the check's directory",
};

static void print_sample(const struct doc *s)
{
	const struct doc *output = doc_get(s, "stdout");
	CLEANUP(buf_finish) struct buf lines = {0};

	out_printf("== %s: %s, exit %lld, %lld ms%s\n", doc_get_str(s, "command", "?"),
		doc_get_str(s, "status", "?"), (long long)doc_get_int(s, "exit", 0),
		(long long)doc_get_int(s, "duration_ms", 0),
		doc_get_bool(s, "truncated", false) ? ", cut" : "");
	if (doc_str_len(output))
		provenance_bytes(&lines, doc_str(output), doc_str_len(output), NULL);
	out_text(buf_str(&lines), lines.len);
	if (!str_empty(doc_get_str(s, "stderr", "")))
		out_data("stderr", "%s", doc_get_str(s, "stderr", ""));
	if (doc_get_str(s, "note", NULL))
		out_data("note", "%s", doc_get_str(s, "note", ""));
}

static void print_value(const char *title, const struct doc *value)
{
	CLEANUP(buf_finish) struct buf text = {0};

	json_write_pretty(&text, value);
	out_printf("== %s\n", title);
	out_data(NULL, "%s", buf_str(&text));
}

static void print_result(const struct doc *result)
{
	const struct doc *samples = doc_get(result, "samples"), *f = doc_get(result, "finding");
	const struct doc *items = doc_get(f, "items"), *diff = doc_get(f, "diff");

	for (size_t i = 0; i < doc_len(samples); i++)
		print_sample(doc_at(samples, i));
	if (doc_type(doc_get(f, "facts")) != DOC_NULL)
		print_value("facts", doc_get(f, "facts"));
	out_printf("== %s ", doc_get_str(f, "state", "?"));
	out_data(NULL, "%s", doc_get_str(f, "summary", ""));
	for (size_t i = 0; i < doc_len(items); i++)
		out_data(doc_get_str(doc_at(items, i), "state", ""), "%s: %s",
			doc_get_str(doc_at(items, i), "name", ""),
			doc_get_str(doc_at(items, i), "text", ""));
	if (doc_type(diff) != DOC_NULL)
		out_diff_doc(diff);
}

/* Print the commands sent, the values read, and each rule with its value. */
static void print_explained(const struct doc *result)
{
	const struct doc *sent = doc_get(result, "sent"), *how = doc_get(result, "explained");
	const struct doc *rules = doc_get(how, "rules");

	for (size_t i = 0; i < doc_len(sent); i++) {
		const struct doc *d = doc_at(sent, i);

		out_printf("== sent for %s ", doc_get_str(d, "command", "?"));
		out_data(NULL, "%s%s%s", doc_get_str(d, "item", ""), doc_get(d, "item") ? ": " : "",
			doc_get_str(d, "sent", ""));
	}
	if (how)
		print_value("read", doc_get(how, "read"));
	for (size_t i = 0; i < doc_len(rules); i++) {
		const struct doc *d = doc_at(rules, i);
		CLEANUP(buf_finish) struct buf value = {0};

		json_write(&value, doc_get(d, "value"));
		out_printf("== rule %zu, %s ", i + 1, doc_get_str(d, "state", "?"));
		out_data(NULL, "%s", doc_get_str(d, "when", ""));
		out_data("   is", "%s%s%s", buf_str(&value), doc_get(d, "say") ? ": " : "",
			doc_get_str(d, "say", ""));
	}
}

static void print_record(const struct doc *result, const char *host)
{
	CLEANUP(doc_freep) struct doc *record = check_record(result, host);
	CLEANUP(buf_finish) struct buf text = {0};

	yaml_write(&text, record);
	out_text(buf_str(&text), text.len);
}

static int run_check_run(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map(), *result;

	doc_set_str(args, "host", c->args[0]);
	doc_set_str(args, "check", c->args[1]);
	doc_set_bool(args, "worktree", cmd_option(c, &opt_worktree));
	doc_set_bool(args, "explain", cmd_option(c, &opt_explain) || cmd_option(c, &opt_record));
	if (cmd_call(c, REQUEST_CHECK_RUN, args, &result, e))
		return -1;
	if (cmd_option(c, &opt_record)) {
		print_record(result, c->args[0]);
	} else if (cmd_json(c)) {
		out_json(result);
	} else {
		print_explained(result);
		print_result(result);
	}
	doc_free(result);
	return 0;
}

const struct cmd_row cmd_check_run = {
	.name = "check run",
	.args = "HOST CHECK",
	.help = "run one check and show all of its output",
	.description = "It shows the samples with secrets replaced, the facts and the result. "
		       "Nothing is stored. Use --worktree to try a check before it is accepted.",
	.example = "opsdeck check run web1 disk --explain",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_worktree, &opt_explain, &opt_record),
	.needs_paths = true,
	.run = run_check_run,
};
