/* The list of hosts, with each host's problems or, for a healthy host, resource usage. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/guests.h"
#include "ui/rows/rows.h"
#include "ui/widget/meter.h"

/* ---- a healthy host ---- */

const struct metric *rows_metric(
	const struct snapshot *s, const struct snap_host *h, const char *check, const char *name)
{
	const struct finding *f = snapshot_finding(s, h->name, check);
	const struct metric *best = NULL;

	for (size_t i = 0; f && i < f->metric_count; i++) {
		const struct metric *m = &f->metrics[i];

		if (str_starts(m->name, name) && strcspn(m->name, " ") == strlen(name) &&
			(!best || m->value > best->value))
			best = m;
	}
	return best;
}

/* Append a label, a meter and a percentage, or as many blanks, so that all hosts line up. */
static void add_meter(struct buf *out, const char *label, const struct metric *m)
{
	if (!m) {
		buf_addf(out, "%*s", (int)(strlen(label) + METER_CELLS + strlen(" 100%  ")), "");
		return;
	}
	buf_addf(out, "%s ", label);
	meter_text(out, m->value);
	buf_addf(out, "%3.0f%%  ", m->value * 100);
}

/* Show a host's processors, memory and fullest disk. */
static void show_vitals(struct row *r, const struct snap_host *h, const struct rows_input *in)
{
	const struct metric *cpu = rows_metric(in->snap, h, "load", "cpu");
	const struct metric *load = cpu ? NULL : rows_metric(in->snap, h, "load", "load1");
	const struct metric *memory = rows_metric(in->snap, h, "memory", "memory");
	const struct metric *disk = rows_metric(in->snap, h, "disk", "disk");
	const char *mount = disk ? disk->name + strlen("disk") : "";
	CLEANUP(buf_finish) struct buf out = {0};

	r->meters = cpu || load || memory || disk;
	if (!r->meters) {
		r->text = xasprintf(
			"%zu check%s", h->finding_count, h->finding_count == 1 ? "" : "s");
		return;
	}
	if (load) /* the share of the processors is known only from the second sweep on */
		buf_addf(&out, "load %-10.1f", load->value);
	else
		add_meter(&out, "cpu", cpu);
	add_meter(&out, "mem", memory);
	add_meter(&out, "disk", disk);
	while (out.data[out.len - 1] == ' ')
		out.len--;
	r->text = xasprintf("%.*s%s", (int)out.len, out.data, str_eq(mount, " /") ? "" : mount);
}

static void describe_healthy(struct row *r, const struct snap_host *h, const struct rows_input *in)
{
	const struct finding *unseen = snapshot_condition(in->snap, h, CONDITION_NO_SUDO);

	show_vitals(r, h, in);
	r->remark = xstrdup("");
	r->right = unseen ? xstrdup("without sudo") : NULL;
	if (unseen)
		r->status = xasprintf("%s: %s", h->name, unseen->summary);
	else if (h->state != FINDING_OK)
		r->status = xasprintf("%s: not all checks have run yet", h->name);
	else if (h->suggestions)
		r->status = xasprintf("%s: all %zu checks are ok, with %zu suggestion%s", h->name,
			h->finding_count, h->suggestions, h->suggestions == 1 ? "" : "s");
	else
		r->status = xasprintf("%s: all %zu checks are ok", h->name, h->finding_count);
}

/* ---- a host with problems ---- */

static int by_worst_then_newest(const void *a, const void *b)
{
	const struct finding *x = *(const struct finding *const *)a;
	const struct finding *y = *(const struct finding *const *)b;

	if (x->state != y->state)
		return finding_state_rank(y->state) - finding_state_rank(x->state);
	if (x->since_ms != y->since_ms)
		return x->since_ms < y->since_ms ? 1 : -1;
	return strcmp(x->check, y->check);
}

static const char *text_of(const struct finding *f)
{
	return str_empty(f->summary) ? finding_state_name(f->state) : f->summary;
}

/* Return a finding's summary, without the first word if that word is the check's name. */
static const char *after_name(const struct finding *f)
{
	const char *text = text_of(f);
	size_t n = strlen(f->check);

	return str_starts(text, f->check) && text[n] == ' ' ? text + n + 1 : text;
}

/* Describe a host's worst problem in full, and count the others. The status line has them all. */
static void describe_problems(
	struct row *r, const struct finding **bad, size_t n, const struct rows_input *in)
{
	CLEANUP(buf_finish) struct buf status = {0};
	CLEANUP_FREE char *text = NULL;

	qsort(bad, n, sizeof *bad, by_worst_then_newest);
	text = localize_times(after_name(bad[0]), in->now_ms);
	r->text = xasprintf("%s  %s", bad[0]->check, text);
	buf_addf(&status, "%s on %s: %s", bad[0]->check, bad[0]->host, text_of(bad[0]));
	for (size_t i = 1; i < n; i++)
		buf_addf(&status, "  %s %s: %s", finding_state_sign(bad[i]->state, false),
			bad[i]->check, text_of(bad[i]));
	r->right = n > 1 ? xasprintf("+%zu", n - 1) : xstrdup("");
	r->status = localize_times(buf_str(&status), in->now_ms);
	rows_show_remedy(r, bad[0], in);
}

/* ---- the list ---- */

/* Mark a host as silenced if all its problems (for a healthy host, all checks) are silenced. */
static void show_silence(struct row *r, const struct snap_host *h, const struct rows_input *in)
{
	const struct finding *reason = snapshot_reason(in->snap, h);

	for (size_t i = 0; h->state != FINDING_UNREACHABLE && i < h->finding_count; i++) {
		const struct finding *f = &in->snap->findings[h->first_finding + i];

		if ((f->state != FINDING_OK || h->state == FINDING_OK) && !finding_is_silenced(f))
			return;
	}
	if (reason)
		rows_show_silence(r, reason, in);
}

static void describe_host(struct row *r, const struct rows_input *in)
{
	const struct snap_host *h = r->ref.host;
	const struct finding **bad = xcalloc(h->finding_count + 1, sizeof *bad);
	size_t n = 0, expired = 0, folded = 0;

	r->sign = true;
	r->dim = !h->checked;
	r->name = xstrdup(h->name);
	r->subject.host = xstrdup(h->name);
	for (size_t i = 0; i < h->finding_count; i++) {
		const struct finding *f = &in->snap->findings[h->first_finding + i];

		r->stale |= finding_is_stale(f, in->now_ms);
		expired += f->expired;
		folded += f->folded;
		if (f->state != FINDING_OK && !f->expired && !f->folded &&
			f->condition != CONDITION_NOT_CHECKED)
			bad[n++] = f;
	}
	if (!h->checked) {
		r->text = xstrdup("not checked yet");
		r->status = xasprintf("%s: not checked yet; E enrols it", h->name);
	} else if (h->state == FINDING_UNREACHABLE) {
		const char *why = h->guest && h->down ? h->down->summary : h->error;

		r->text = xstrdup(why ? why : "unreachable");
		r->status = xasprintf("%s is unreachable: %s", h->name, r->text);
	} else if (!snapshot_has_findings(in->snap, h)) {
		r->text = xstrdup("...");
		r->sign = h->state != FINDING_OK;
	} else if (n) {
		describe_problems(r, bad, n, in);
	} else if (expired) {
		r->text = xstrdup("last seen ok");
		r->status = xasprintf("%s: %zu of %zu results are out of date", h->name, expired,
			h->finding_count);
	} else {
		describe_healthy(r, h, in);
		if (folded)
			str_set(&r->status, "it reports only that other hosts are down");
	}
	show_silence(r, h, in);
	free(bad);
}

/* True if `h` is the host `name`, or depends on or is down because of `name`. NULL matches all. */
static bool depends_on(const struct snap_host *h, const char *name)
{
	return !name || str_eq(h->name, name) || str_eq(h->behind, name) ||
	       (h->outage && str_eq(h->outage->host, name));
}

static void host_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	const char *only = in->about ? in->about->name : NULL;
	bool fold = !only && !l->filter.text;

	(void)source;
	table_build(&l->table, s, TABLE_FLEET, NULL, in->now_ms);
	for (size_t i = 0; fold && i < s->outage_count; i++)
		rows_add_outage(l, &s->outages[i], in);
	for (size_t i = 0; i < s->host_count; i++) {
		const struct snap_host *h = &s->hosts[i];
		struct row *r;

		if ((fold && h->outage) || !depends_on(h, only))
			continue;
		r = list_add_ref(
			l, (struct row_ref){.host = h, .describe = describe_host}, strlen(h->name));
		r->state = h->state;
		r->age_ms = h->checked && h->state != FINDING_OK ? h->reason_ms : 0;
	}
	list_sort_worst(l);
}

static void host_summary(
	const struct rows_source *source, const struct rows_input *in, char *out, size_t size)
{
	size_t unconfirmed = guests_to_confirm(in->snap);

	if (unconfirmed)
		snprintf(out, size, "%zu  %s %zu to confirm", in->snap->host_count,
			source == &rows_tree ? "p:" : ":tree", unconfirmed);
	else if (in->snap->suggestions)
		snprintf(out, size, "%zu  :suggestions %zu", in->snap->host_count,
			in->snap->suggestions);
	else
		snprintf(out, size, "%zu", in->snap->host_count);
}

const struct rows_source rows_fleet = {
	.name = "fleet",
	.aliases = "hosts f",
	.title = "Fleet",
	.empty = "fleet.yml lists no hosts",
	.help = "all hosts, worst first",
	.rows = host_rows,
	.summary = host_summary,
};

/* ---- the tree of nodes and guests ---- */

static void describe_in_tree(struct row *r, const struct rows_input *in)
{
	const struct snap_host *h = r->ref.host;
	const char *note = guest_is_unconfirmed(h) ? "not confirmed" : h->doubt;

	describe_host(r, in);
	if (note)
		str_set(h->state == FINDING_OK ? &r->remark : &r->right, note);
	if (h->doubt)
		str_set(&r->status, h->doubt);
}

static void add_tree_host(struct list *l, const struct snap_host *h)
{
	list_add_ref(l, (struct row_ref){.host = h, .describe = describe_in_tree}, strlen(h->name))
		->state = h->state;
}

static void add_guests(struct list *l, const struct snap_host *node, int indent)
{
	const struct snapshot *s = l->input.snap;

	for (size_t i = 0; i < s->guest_count; i++) {
		const struct guest *g = &s->guests[i];
		bool is_last = i + 1 == s->guest_count || g[1].node != node;
		struct row *r;

		if (g->node != node)
			continue;
		if (g->host)
			add_tree_host(l, g->host);
		else
			rows_refer(l, g->finding, g->item, 0, rows_describe_finding);
		r = list_at(l, l->row_count - 1);
		r->dim |= !g->host && r->state == FINDING_OK;
		free(r->name);
		r->name = xasprintf("%*s%s %s %s %s", indent, "", is_last ? "╰─" : "├─", g->kind,
			g->vmid, g->host ? g->host->name : g->name);
		if (g->host)
			add_guests(l, g->host, indent + 3);
	}
}

static void tree_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;

	(void)source;
	table_build(&l->table, s, TABLE_FLEET, NULL, in->now_ms);
	for (int nodes = 1; nodes >= 0; nodes--) {
		for (const struct snap_host *h = s->hosts; h && h < s->hosts + s->host_count; h++) {
			if (h->guest ||
				(snapshot_finding(s, h->name, GUESTS_CHECK) != NULL) != nodes)
				continue;
			add_tree_host(l, h);
			add_guests(l, h, 0);
		}
	}
}

const struct rows_source rows_tree = {
	.name = "tree",
	.aliases = "t",
	.title = "Fleet by node",
	.empty = "fleet.yml lists no hosts",
	.help = "all hosts, with guests below their Proxmox nodes",
	.rows = tree_rows,
	.summary = host_summary,
};
