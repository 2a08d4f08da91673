#include "config.h"

#include <stdio.h>

#include "base/strs.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "model/snapshot.h"

static size_t count_hosts(const struct snapshot *s, const char *check)
{
	size_t n = 0;

	for (size_t i = 0; i < s->finding_count; i++)
		n += str_eq(s->findings[i].check, check);
	return n;
}

static void print(const struct snapshot *s)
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

static int run_check_list(struct cmd *c, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (cmd_snapshot(c, &s, e))
		return -1;
	if (cmd_json(c))
		print_json(s);
	else
		print(s);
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
