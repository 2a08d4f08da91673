#include "config.h"

#include <string.h>

#include "base/clock.h"
#include "cmd/common/common.h"
#include "codec/diff.h"
#include "codec/doc.h"
#include "codec/json.h"
#include "console/out.h"
#include "estate/finding.h"
#include "model/finding/finding.h"
#include "model/summary.h"
#include "store/read.h"

static int print(const struct finding *f, struct err *e)
{
	struct doc *d;
	char age[16];

	out_printf("%s %s: %s for %s ", f->host, f->check, finding_state_name(f->state),
		out_age(age, sizeof age, f->since_ms));
	out_data(NULL, "%s", f->summary ? f->summary : "");
	if (!f->diff)
		return 0;
	if (json_read(&d, f->diff, strlen(f->diff), "diff", e))
		return -1;
	out_printf("- reference  + live\n");
	out_diff_doc(d);
	doc_free(d);
	return 0;
}

static int run_diff(struct cmd *c, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(doc_freep) struct doc *d = NULL;

	if (cmd_reader(c, &r, e) || reader_snapshot(r, &s, e) ||
		reader_finding(r, c->args[0], c->args[1], &f, e))
		return -1;
	summary_update_finding(&f, s, clock_wall(clock_system()));
	if (!cmd_json(c))
		return print(&f, e);
	d = finding_to_doc(&f, true);
	out_json(d);
	return 0;
}

const struct cmd_row cmd_diff = {
	.name = "diff",
	.args = "HOST CHECK",
	.help = "show how live state differs from its reference",
	.description = "Lines that start with - are in the reference, and lines that start with + "
		       "are on the host. It shows what the last sweep found.",
	.example = "opsdeck diff web1 sudoers",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_json),
	.min_args = 2,
	.max_args = 2,
	.needs_paths = true,
	.run = run_diff,
};
