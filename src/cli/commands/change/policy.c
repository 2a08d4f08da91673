#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "model/permissions.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "store/read.h"

static void print_explanation(const struct cmd *c, const struct doc *d)
{
	const struct doc *lines = doc_get(d, "explain");
	const char *reason = doc_get_str(d, "reason", NULL);

	if (doc_get(d, "action"))
		out_printf("%s: %s, by %s%s", c->args[0], doc_get_str(d, "action", ""),
			doc_get_str(d, "rule", ""), reason ? " " : "\n");
	if (reason)
		out_data(NULL, "%s", reason);
	for (size_t i = 0; i < doc_len(lines); i++)
		out_data(NULL, "%s", doc_str(doc_at(lines, i)));
}

static int run_explain(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", c->args[0]);
	return cmd_request(c, REQUEST_EXPLAIN, args, print_explanation, e);
}

static void print_rules(const struct doc *rules)
{
	for (size_t i = 0; i < doc_len(rules); i++)
		out_printf("%s  %s\n", doc_get_str(doc_at(rules, i), "name", ""),
			doc_get_str(doc_at(rules, i), "state", ""));
	if (!doc_len(rules))
		out_printf("there are no auto rules: `opsdeck policy auto add` proposes one\n");
}

static int run_auto(struct cmd *c, struct err *e)
{
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *rules = doc_new_list();

	doc_set(d, "rules", rules);
	if (cmd_reader(c, &r, e) || reader_docs(r, "auto", &names, e))
		return -1;
	for (size_t i = 0; i < names.n; i++) {
		CLEANUP_FREE char *state = NULL;
		struct doc *rule;

		if (reader_doc(r, "auto", names.v[i], &state, e))
			return -1;
		rule = doc_new_map();
		doc_set_str(rule, "name", names.v[i]);
		doc_set_str(rule, "state", state);
		doc_push(rules, rule);
	}
	if (cmd_json(c))
		out_json(d);
	else
		print_rules(rules);
	return 0;
}

static void print_proposed(const struct cmd *c, const struct doc *d)
{
	const char *id = doc_get_str(d, "id", "");

	(void)c;
	out_printf("%s waits for your approval: `opsdeck proposal review %s`\n", id, id);
}

static int run_add(struct cmd *c, struct err *e)
{
	const char *object = c->args[1];
	const char *suffix = strpbrk(object, "/.") || str_eq(object, "security") ? "" : ".service";
	CLEANUP_FREE char *name = xasprintf("%s%s@%s", object, suffix, c->args[0]);
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", name);
	return cmd_request(c, REQUEST_ADD_AUTO, args, print_proposed, e);
}

static void print_stopped(const struct cmd *c, const struct doc *d)
{
	(void)c;
	(void)d;
	out_printf("nothing runs automatically until it is approved again\n");
}

static int run_stop_auto(struct cmd *c, struct err *e)
{
	return cmd_request(c, REQUEST_STOP_AUTO, doc_new_map(), print_stopped, e);
}

const struct cmd_row cmd_policy_explain = {
	.name = "policy explain",
	.args = "ID|HOST",
	.help = "explain which policy rule applies to a proposal or host",
	.description = "For a proposal, it lists the rules of policy.yml that were tried for each "
		       "step, and then the result of each limit. For a host, it says why each auto"
		       " rule does not act there.",
	.example = "opsdeck policy explain P-4",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_explain,
};

const struct cmd_row cmd_policy_auto_list = {
	.name = "policy auto list",
	.args = "",
	.help = "list the rules that make changes without approval",
	.description = "It shows the state of each auto rule, as of the last sweep.",
	.example = "opsdeck policy auto list",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_auto,
};

const struct cmd_row cmd_policy_auto_add = {
	.name = "policy auto add",
	.args = "HOST|GROUP UNIT|PATH|security",
	.help = "propose to repair or update something without asking",
	.description = "The rule restarts a unit, restores a file, installs security updates, or "
		       "installs patch versions of the Compose project in a directory. "
		       "The result is a proposal that adds a rule to policy.yml; type \"auto\" to "
		       "approve it. The same command starts a rule that has stopped or was written "
		       "by hand. If a group has the name of a host, write host:NAME for the host.",
	.example = "opsdeck policy auto add web1 nginx.service",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_add,
};

const struct cmd_row cmd_policy_auto_stop = {
	.name = "policy auto stop",
	.args = "",
	.help = "end all automatic changes immediately",
	.description = "An automatic change that is being applied is rolled back. Each rule needs "
		       "a new approval. People can still approve changes.",
	.example = "opsdeck policy auto stop",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_stop_auto,
};
