#include "config.h"

#include "base/clock.h"
#include "base/mem.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/finding_json.h"
#include "model/snapshot.h"
#include "store/past.h"
#include "store/read.h"

#define LIMIT_DEFAULT 50
/* A site that reconnects delivers old changes late, so this many more are read and sorted. */
#define LATE_MAX 50000

/* Sort transitions by time: they are stored in batches per host or site, not in time order. */
static int newest_first(const void *left, const void *right)
{
	const struct transition *a = left, *b = right;

	if (a->at_ms != b->at_ms)
		return a->at_ms < b->at_ms ? 1 : -1;
	return (a->id < b->id) - (a->id > b->id);
}

static void print_table(const struct transition *t, size_t n)
{
	struct out_table table = {.columns = 5,
		.data_from = 4,
		.state_column = 3,
		.heads = HEADS("TIME", "HOST", "CHECK", "STATE", "SUMMARY")};

	for (size_t i = 0; i < n; i++) {
		const char *summary = t[i].summary ? t[i].summary : "";
		CLEANUP_FREE char *text =
			t[i].cause ? xasprintf("%s (%s)", summary, t[i].cause) : NULL;
		char at[TIME_RFC3339];

		time_format(at, t[i].at_ms);
		out_state_row(&table, t[i].to,
			(const char *[]){at, t[i].host, t[i].check, finding_state_name(t[i].to),
				text ? text : summary});
	}
	out_table_end(&table);
}

static struct doc *transition_at(const void *list, size_t i)
{
	return transition_to_doc((const struct transition *)list + i);
}

static void print_json(const struct transition *t, size_t n, const char *cut)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();

	doc_set(d, "transitions", doc_new_null());
	if (cut)
		doc_set_str(d, "cut", cut);
	out_json_list(d, "transitions", t, n, transition_at);
}

static int run_history(struct cmd *c, struct err *e)
{
	const char *host = cmd_host(c), *check = cmd_arg(c, 1);
	struct transition *t;
	CLEANUP(reader_closep) struct reader *r = NULL;
	size_t limit = LIMIT_DEFAULT;
	size_t n;

	if (cmd_limit(c, &limit, e) || cmd_reader(c, &r, e))
		return -1;
	reader_map(r);
	if (reader_transitions(
		    r, host, check, limit + (cmd_option(c, &opt_sites) ? LATE_MAX : 1), &t, &n, e))
		return -1;
	/* A host that has left the fleet may still have a history. */
	if (!n && cmd_check_names(c, host, check, e))
		return -1;
	arr_sort(t, n, sizeof *t, newest_first);
	if (cmd_json(c))
		print_json(t, n < limit ? n : limit, n > limit ? CMD_LIMIT_NOTE : NULL);
	else
		print_table(t, n < limit ? n : limit);
	if (n > limit && !cmd_json(c))
		out_note(CMD_LIMIT_NOTE);
	transitions_free(t, n);
	return 0;
}

const struct cmd_row cmd_history = {
	.name = "history",
	.args = "[HOST [CHECK]]",
	.help = "list how findings changed, newest first",
	.description = "It shows the last 50 changes of state, or as many as --limit says. As "
		       "HOST, '*' stands for every host.",
	.example = "opsdeck history web1 disk --limit 10",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_json, &opt_limit, &opt_sites),
	.needs_paths = true,
	.run = run_history,
};
