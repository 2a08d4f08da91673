#include "config.h"

#include "model/permissions.h"
#include "base/buf.h"
#include "base/clock.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/exceptions.h"
#include "model/outage.h"
#include "store/read.h"

static const struct cmd_option opt_for = {
	.name = "for",
	.arg = "TIME",
	.help = "how long, such as 30m, 8h or 7d",
};
static const struct cmd_option opt_from = {
	.name = "from",
	.arg = "TIME",
	.help = "begin later, such as at 22:00 or \"sat 8:30\"",
};
static const struct cmd_option opt_item = {
	.name = "item",
	.arg = "NAME",
	.help = "only this item of the finding",
};
static const struct cmd_option opt_tag = {
	.name = "tag",
	.arg = "NAME",
	.help = "for all hosts with this tag",
};

static void print_done(const struct doc *result, const char *done)
{
	const struct doc *ids = doc_get(result, "ids");

	out_printf("%s", done);
	if (doc_get(result, "from"))
		out_printf(" from %s", doc_get_str(result, "from", ""));
	if (doc_get(result, "until"))
		out_printf(" until %s", doc_get_str(result, "until", ""));
	if (doc_get(result, "commit"))
		out_printf(": commit %.12s", doc_get_str(result, "commit", ""));
	for (size_t i = 0; i < doc_len(ids); i++)
		out_printf("%s%s", i ? ", " : ": ", doc_str(doc_at(ids, i)));
	out_printf("\n");
}

/* Add the command-line options to `args`, and send the request to the server. Frees `args`. */
static int send_request(
	struct cmd *c, enum request request, struct doc *args, const char *done, struct err *e)
{
	static const struct cmd_option *const options[] = {
		&opt_for, &opt_tag, &opt_item, &opt_reason};
	struct doc *result;

	for (size_t i = 0; i < sizeof options / sizeof *options; i++)
		if (cmd_option(c, options[i]))
			doc_set_str(args, options[i]->name, cmd_option(c, options[i]));
	if (cmd_call(c, request, args, &result, e))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else
		print_done(result, done);
	doc_free(result);
	return 0;
}

/* Request a silence or exception. For an outage, the request covers all affected hosts. */
static int send_target(struct cmd *c, enum request request, enum silence_type type, struct err *e)
{
	const char *host = c->arg_count ? c->args[0] : "*", *check = cmd_arg(c, 1);
	CLEANUP(strs_finish) struct strs targets = {0};
	const struct finding *outage = NULL;
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	struct doc *args;
	int64_t from_ms = 0;

	if (cmd_option(c, &opt_from) &&
		!time_parse_coming(cmd_option(c, &opt_from), clock_wall(clock_system()), &from_ms))
		return err_set(e, ERR_INPUT, "--from needs a time such as " TIME_COMING_FORMS);
	if (str_eq(check, "reachable") && !cmd_snapshot(c, &s, e))
		outage = outage_named(s, host);
	for (size_t i = 0; outage && i < s->host_count; i++)
		if (s->hosts[i].outage == outage)
			strs_addf(&targets, "%s %s", s->hosts[i].name, outage->check);
	if (!targets.n)
		strs_addf(&targets, "%s%s%s", host, check ? " " : "", check ? check : "");
	args = doc_new_map();
	doc_set_strs(args, "targets", &targets);
	if (cmd_option(c, &opt_from))
		doc_set_int(args, "from_ms", from_ms);
	return send_request(c, request, args, silence_table[type].done, e);
}

static int run_silence(struct cmd *c, struct err *e)
{
	if (!c->arg_count && !cmd_option(c, &opt_tag))
		return err_set(
			e, ERR_INPUT, "name a host, or give --tag; see `opsdeck help silence`");
	return send_target(c, REQUEST_SILENCE, SILENCE_FINDING, e);
}

static int run_except(struct cmd *c, struct err *e)
{
	return send_target(c, REQUEST_EXCEPT, SILENCE_EXCEPTION, e);
}

static int run_end(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", c->args[0]);
	return send_request(c, REQUEST_UNSILENCE, args, "ended", e);
}

static void print_table(const struct silence *list, const struct doc *docs)
{
	struct out_table t = {
		.columns = 6, .heads = HEADS("ID", "TYPE", "COVERS", "UNTIL", "BY", "REASON")};

	for (size_t i = 0; i < doc_len(docs); i++) {
		const struct doc *d = doc_at(docs, i);
		CLEANUP(buf_finish) struct buf scope = {0};

		silence_scope(&scope, &list[i]);
		if (list[i].begins_later)
			buf_addf(&scope, " (from %s)", doc_get_str(d, "from", ""));
		out_row(&t,
			(const char *[]){doc_get_str(d, "id", ""), doc_get_str(d, "kind", ""),
				buf_str(&scope), doc_get_str(d, "until", "-"),
				doc_get_str(d, "by", doc_get_str(d, "file", "")), list[i].reason});
	}
	out_table_end(&t);
	if (!doc_len(docs))
		out_note("there are no silences or exceptions");
}

static int run_list(struct cmd *c, struct err *e)
{
	const char *host = cmd_host(c);
	CLEANUP(doc_freep) struct doc *d = NULL;
	struct doc *docs;
	struct silence *list;
	CLEANUP(reader_closep) struct reader *r = NULL;
	size_t n;

	if (cmd_check_names(c, host, NULL, e) || cmd_reader(c, &r, e) ||
		reader_silences(r, host, NULL, &list, &n, e))
		return -1;
	d = doc_new_map();
	doc_set(d, "silences", docs = doc_new_list());
	for (size_t i = 0; i < n; i++)
		doc_push(docs, silence_to_doc(&list[i]));
	if (cmd_json(c))
		out_json(d);
	else
		print_table(list, docs);
	silences_free(list, n);
	return 0;
}

const struct cmd_row cmd_silence = {
	.name = "silence",
	.args = "[HOST] [CHECK]",
	.help = "stop the messages about a host or a finding for a time",
	.description =
		"A current problem is silenced for 24 hours, or until it gets worse. A whole host, "
		"or a check without a problem, is silenced for 2 hours. --for allows up to 30 "
		"days. See also `opsdeck silence list` and `opsdeck silence end`.",
	.example = "opsdeck silence nas zpool --for 3d -m \"disk is ordered\"",
	.group = GROUP_QUIET,
	.options = OPTIONS(&opt_json, &opt_for, &opt_from, &opt_tag, &opt_reason),
	.needs_paths = true,
	.run = run_silence,
};

const struct cmd_row cmd_except = {
	.name = "except",
	.args = "HOST CHECK -m REASON",
	.help = "accept a finding as it is, with a reason in git",
	.description = "It adds the current problems of the finding to exceptions.yml, and commits "
		       "that. The exception stays until `opsdeck silence end` removes it. With "
		       "--for, it lasts up to a year, and ends at midnight, UTC.",
	.example = "opsdeck except web1 ports -m \"until the move\"",
	.group = GROUP_QUIET,
	.options = OPTIONS(&opt_json, &opt_for, &opt_item, &opt_tag, &opt_reason),
	.required = OPTIONS(&opt_reason),
	.needs_paths = true,
	.run = run_except,
};

const struct cmd_row cmd_silence_list = {
	.name = "silence list",
	.args = "[HOST]",
	.help = "list silences and exceptions",
	.description = "It lists the silences and exceptions that have not ended, with their ids.",
	.example = "opsdeck silence list",
	.group = GROUP_QUIET,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_list,
};

const struct cmd_row cmd_silence_end = {
	.name = "silence end",
	.args = "ID",
	.help = "end a silence or an exception",
	.description =
		"For an exception, this commits its removal. A planned window opens again at "
		"its next start.",
	.example = "opsdeck silence end S-3 -m \"done early\"",
	.group = GROUP_QUIET,
	.options = OPTIONS(&opt_json, &opt_reason),
	.needs_paths = true,
	.run = run_end,
};
