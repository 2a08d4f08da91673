/* The list of sites, which exists only in the view of all sites. */
#include "config.h"

#include "base/buf.h"
#include "base/mem.h"
#include "ui/rows/rows.h"

/* Give a site's row the worst host's state, and append the counts of all and of failing hosts. */
static void count_hosts(
	struct row *r, struct buf *text, const struct snapshot *s, const struct snap_site *site)
{
	size_t hosts = 0, bad = 0;

	for (size_t i = 0; i < s->host_count; i++) {
		enum finding_state state = s->hosts[i].state;

		if (snapshot_site(s, s->hosts[i].name) != site)
			continue;
		hosts++;
		bad += finding_state_is_problem(state);
		if (finding_state_rank(state) > finding_state_rank(r->state))
			r->state = state;
	}
	buf_addf(text, "%zu host%s", hosts, hosts == 1 ? "" : "s");
	if (bad)
		buf_addf(text, ", %zu not ok", bad);
}

static void add_site(struct list *l, const struct snap_site *site, const struct rows_input *in)
{
	bool silent = snap_site_is_silent(site, in->now_ms);
	bool cut_off = in->snap->server_error; /* true if our copy of the sites is stale */
	struct row *r = list_add(l, site->name);
	struct buf text = {0};
	char ago[AGO_MAX];

	ago_format(ago, in->now_ms - site->swept_ms);
	if (cut_off)
		buf_adds(&text, "not up to date; ");
	else if (site->swept_ms)
		buf_addf(&text, "%slast sweep %s; ", silent ? "no data: " : "", ago);
	else
		buf_adds(&text, "no sweep has arrived yet; ");
	count_hosts(r, &text, in->snap, site);
	if (cut_off || site->problem)
		buf_addf(&text, "; %s", cut_off ? in->snap->server_error : site->problem);
	if ((cut_off || site->problem) &&
		finding_state_rank(r->state) < finding_state_rank(FINDING_WARN))
		r->state = FINDING_WARN;
	if (silent)
		r->state = FINDING_UNREACHABLE;
	r->sign = true;
	r->name = xstrdup(site->name);
	r->text = buf_take(&text);
	r->right = site->own ? xstrdup("this bastion") : NULL;
	r->status = xasprintf("open the row for the cockpit of %s", site->name);
	r->subject.type = SUBJECT_SITE;
	r->subject.name = xstrdup(site->name);
}

static void site_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	(void)source;
	for (size_t i = 0; i < in->snap->site_count; i++)
		add_site(l, &in->snap->sites[i], in);
}

const struct rows_source rows_sites = {
	.name = "sites",
	.aliases = "site",
	.title = "Sites",
	.empty = "no site has published yet",
	.help = "all sites, with their last sweep",
	.rows = site_rows,
};
