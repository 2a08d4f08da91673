#include "config.h"

#include <stdio.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/strs.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/yaml.h"
#include "cli/console/out.h"
#include "config/check/params.h"
#include "model/snapshot.h"

static size_t count_hosts(const struct snapshot *s, const char *check)
{
	size_t n = 0;

	for (size_t i = 0; i < s->finding_count; i++)
		n += str_eq(s->findings[i].check, check);
	return n;
}

static void print_table(const struct snapshot *s)
{
	struct out_table t = {.columns = 3, .heads = HEADS("CHECK", "HOSTS", "TITLE")};
	char hosts[24];

	for (size_t i = 0; i < s->check_count; i++) {
		snprintf(hosts, sizeof hosts, "%zu", count_hosts(s, s->checks[i].name));
		out_row(&t, (const char *[]){s->checks[i].name, hosts, s->checks[i].title});
	}
	out_table_end(&t);
}

static void print_json(const struct snapshot *s)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < s->check_count; i++) {
		struct doc *check = doc_new_map();

		doc_set_str(check, "name", s->checks[i].name);
		doc_set_int(check, "hosts", (int64_t)count_hosts(s, s->checks[i].name));
		doc_set_str(check, "title", s->checks[i].title);
		doc_push(list, check);
	}
	doc_set(d, "checks", list);
	out_json(d);
}

static void print_params(const char *json)
{
	CLEANUP(doc_freep) struct doc *all = json_parse(json);
	struct out_table t = {.columns = 4, .heads = HEADS("PARAM", "TYPE", "DEFAULT", "MEANING")};

	for (size_t i = 0; i < doc_len(all); i++) {
		const struct doc *p = doc_value(all, i), *keys = doc_get(p, "keys");
		CLEANUP(buf_finish) struct buf usual = {0}, help = {0};

		if (doc_get(p, "default"))
			yaml_write_flow(&usual, doc_get(p, "default"));
		else
			buf_adds(&usual, doc_get_bool(p, "required", false) ? "required" : "-");
		buf_adds(&help, doc_get_str(p, "help", ""));
		for (size_t k = 0; k < doc_len(keys); k++)
			buf_addf(&help, "%s%s", k ? ", " : "; keys: name, ", doc_key(keys, k));
		out_row(&t, (const char *[]){doc_key(all, i), doc_get_str(p, "type", ""),
				    buf_str(&usual), buf_str(&help)});
	}
	if (doc_len(all))
		out_table_end(&t);
	else
		out_printf("This check has no params.\n");
}

static void print_check(const struct snapshot *s, const struct snap_check *c)
{
	struct out_table t = {.columns = 2, .heads = HEADS("HOST", "EVERY")};
	char every[AGE_MAX];

	out_printf("%s: %s\n\n", c->name, c->title);
	print_params(c->params);
	for (size_t i = 0; i < s->finding_count; i++)
		if (str_eq(s->findings[i].check, c->name)) {
			age_format(every, s->findings[i].every_ms);
			out_row(&t, (const char *[]){s->findings[i].host,
					    s->findings[i].every_ms ? every : "sweep"});
		}
	out_printf("\n");
	if (count_hosts(s, c->name))
		out_table_end(&t);
	else
		out_printf("This check runs on no host.\n");
}

static int run_check_show(struct cmd *c, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (cmd_snapshot(c, &s, e))
		return -1;
	if (!snapshot_check(s, c->args[0]))
		return err_set(e, ERR_MISSING, "there is no check %s: see `opsdeck check list`",
			c->args[0]);
	print_check(s, snapshot_check(s, c->args[0]));
	return 0;
}

const struct cmd_row cmd_check_show = {
	.name = "check show",
	.args = "CHECK",
	.help = "show a check's params, hosts and intervals",
	.description = "Params and intervals are set in fleet.yml; see opsdeck-fleet(5).",
	.example = "opsdeck check show restic",
	.group = GROUP_MANAGE,
	.needs_paths = true,
	.run = run_check_show,
};

static int run_check_list(struct cmd *c, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (cmd_snapshot(c, &s, e))
		return -1;
	if (cmd_json(c))
		print_json(s);
	else
		print_table(s);
	return 0;
}

const struct cmd_row cmd_check_list = {
	.name = "check list",
	.args = "",
	.help = "list the checks, and on how many hosts they run",
	.description = "These are the shipped checks and those of the accepted commit.",
	.example = "opsdeck check list",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_check_list,
};
