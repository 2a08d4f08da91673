#include "config.h"

#include "base/buf.h"
#include "base/clock.h"
#include "cli/common/common.h"
#include "client/briefing.h"
#include "store/past.h"
#include "store/read.h"

static int run_briefing(struct cmd *c, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(reader_closep) struct reader *r = NULL;
	int rc;

	if (cmd_reader(c, &r, e))
		return -1;
	reader_map(r);
	rc = briefing_write(&text, r, clock_wall(clock_system()), e);
	cmd_print_text(c, buf_str(&text));
	return rc;
}

const struct cmd_row cmd_briefing = {
	.name = "briefing",
	.args = "",
	.help = "sum up the last 24 hours and what is coming",
	.description = "In at most 4,000 bytes, it lists open problems, what came and went, what "
		       "fills up or expires within 14 days, exceptions that end within a week, "
		       "waiting proposals, and automatic changes. Text after `|` comes from hosts "
		       "or agents, and text after `>` from operators.",
	.example = "opsdeck briefing",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_briefing,
};
