/* The rows of one application's page: its parts, its files, and the changes that concern it. */
#include "config.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "model/application.h"
#include "model/finding/cause.h"
#include "model/fleet/host.h"
#include "store/read.h"
#include "ui/rows/host.h"

#define PROPOSALS_READ 50 /* how many of the host's proposals are searched */
#define CHANGES_SHOWN 6
#define EVIDENCE_SHOWN 3

static const char *const labels[PART_TYPE_COUNT] = {
	[PART_SITE] = "Site",
	[PART_PORT] = "Port",
	[PART_PROJECT] = "Project",
	[PART_CONTAINER] = "Container",
	[PART_UNIT] = "Unit",
	[PART_CERTIFICATE] = "TLS",
	[PART_DATA] = "Backup",
	[PART_UPDATE] = "Update",
	[PART_OTHER] = "Also",
	[PART_PROXY] = "Proxy",
	[PART_ROUTED] = "Proxy of",
};

/* ---- parts ---- */

/* Append the figures of a part, such as "up 3d · 4% · 90M · shop:2.1". */
static void add_figures(struct strs *out, const struct application_part *p, int64_t now_ms)
{
	static const struct {
		const char *name, *before, *after;
		enum column_unit unit;
	} shown[] = {{"ms", "", " ms", UNIT_NUMBER}, {"up", "up ", "", UNIT_TIME},
		{"started", "up ", "", UNIT_TIME}, {"cpu", "", "", UNIT_RATIO},
		{"memory", "", "", UNIT_BYTES}, {"last", "saved ", " ago", UNIT_TIME},
		{"image", "", "", UNIT_TEXT}};

	for (size_t i = 0; p->type != PART_PROJECT && i < sizeof shown / sizeof *shown; i++) {
		CLEANUP(buf_finish) struct buf text = {0};
		struct value v = part_value(p, shown[i].name);

		table_format(&text, shown[i].unit, &v, now_ms);
		if (text.len)
			strs_addf(out, "%s%s%s", shown[i].before, buf_str(&text), shown[i].after);
	}
}

/* "shop 2.1 → 2.2 (minor)" for an update, the directory for a project, else the item's name. */
static char *name_of(const struct application_part *p)
{
	struct value from = part_value(p, "from"), to = part_value(p, "to");
	struct value class = part_value(p, "class"), directory = part_value(p, VALUE_DIRECTORY);
	const char *name = p->item->name, *slash = strchr(name, '/');

	if (directory.len)
		return xstrndup(directory.text, directory.len);
	if (p->type != PART_UPDATE || !from.len || !to.len || !class.len)
		return xstrdup(name);
	return xasprintf("%s %.*s → %.*s (%.*s)", slash ? slash + 1 : name, (int)from.len,
		from.text, (int)to.len, to.text, (int)class.len, class.text);
}

static void add_part(struct list *l, const struct application_part *p, bool is_first)
{
	CLEANUP_FREE char *key = xasprintf("%s/%s", labels[p->type], p->item->name);
	CLEANUP_FREE char *name = name_of(p), *text = NULL;
	CLEANUP(strs_finish) struct strs words = {0};
	struct row *r = list_add(l, key);
	bool is_saved = p->type == PART_DATA && p->item->state == FINDING_OK;
	const char *cause;

	r->ref = (struct row_ref){.finding = p->finding, .item = p->item};
	r->state = rows_item_state(p->item);
	(p->type == PART_UPDATE ? rows_describe_update : rows_describe_finding)(r, &l->input);
	/* A screen would cut off the cause of a failure, so that gets a line of its own. */
	cause = finding_state_is_problem(p->item->state) && !l->wide ? strstr(r->remark, "; ")
								     : NULL;
	/* When data was saved matters more than how. */
	if (is_saved)
		add_figures(&words, p, l->input.now_ms);
	strs_addn(&words, r->remark, cause ? (size_t)(cause - r->remark) : strlen(r->remark));
	if (!is_saved)
		add_figures(&words, p, l->input.now_ms);
	text = strs_join(&words, " · ");
	free(r->text);
	r->text = xasprintf("%s  %s", name, text);
	r->head = r->keep = 0;
	str_set(&r->name, is_first || l->wide ? labels[p->type] : "");
	r->sign = p->type != PART_PROJECT || r->state != FINDING_OK;
	if (cause && isnan(part_value(p, VALUE_IN_SUMMARY).number))
		list_add(l, NULL)->text = xasprintf("↳ %s", cause + strlen("; "));
}

/* True for a process that has failed, while a site that depends on it fails too, and no sooner. */
static bool explains_site(const struct application *a, const struct application_part *p)
{
	if ((p->type != PART_CONTAINER && p->type != PART_UNIT && p->type != PART_PROXY) ||
		p->item->state != FINDING_CRIT || p->finding->expired)
		return false;
	for (const struct application_part *s = a->parts; s < a->parts + a->part_count; s++)
		if (s->type == PART_SITE && s->item->state == FINDING_CRIT &&
			!s->finding->expired && !part_only_suffers(s, p) &&
			p->finding->since_ms <= s->finding->since_ms + p->finding->every_ms)
			return true;
	return false;
}

static void add_parts(struct list *l, const struct application *a)
{
	size_t causes = 0;

	for (size_t i = 0; i < a->part_count; i++)
		causes += explains_site(a, &a->parts[i]);
	for (size_t i = 0; i < a->part_count; i++) {
		if (a->parts[i].type == PART_PROJECT)
			continue;
		add_part(l, &a->parts[i], !i || a->parts[i - 1].type != a->parts[i].type);
		if (!l->wide && explains_site(a, &a->parts[i]))
			list_add(l, NULL)->text =
				xstrdup(causes == 1 ? "↳ the likely cause: the first broken link "
						      "behind the site"
						    : "↳ a possible cause of the site's failure");
	}
}

static void add_blind(struct list *l, const struct finding *f)
{
	struct row *r = rows_add_link(l, "Check",
		xasprintf("%s  %s", f->check, f->summary ? f->summary : "not checked yet"),
		(struct subject){.host = f->host, .check = f->check});

	r->sign = true;
	r->state = f->state;
}

/* ---- files ---- */

static void add_files(struct list *l, const struct application *a, const char *directory)
{
	const struct finding *f = snapshot_finding(l->input.snap, a->host->name, WATCH_CHECK);
	struct subject about = {.host = a->host->name, .check = WATCH_CHECK};
	CLEANUP_FREE char *root = xasprintf("%s/%s", about.host, about.check);
	CLEANUP_FREE char *prefix = xasprintf("%s%s/", root, directory);
	CLEANUP(strs_finish) struct strs names = {0};
	size_t first = l->row_count;

	rows_documents(&names, SUBJECT_REFERENCE,
		&(struct rows_input){.reader = l->input.reader, .about = &about});
	for (size_t i = 0; f && i < names.n; i++) {
		struct row *r;

		if (!str_starts(names.v[i], prefix))
			continue;
		about.item = names.v[i] + strlen(root);
		r = rows_add_link(l, about.item, NULL, about);
		r->sign = true;
		r->state = causes_have_file(f->causes, about.item) ? FINDING_DRIFT
			   : f->expired				   ? FINDING_UNKNOWN
								   : FINDING_OK;
		r->text = xasprintf("%s  %s", names.v[i] + strlen(prefix),
			r->state == FINDING_DRIFT ? "differs from the ops repo"
			: f->expired		  ? "not checked lately"
						  : "as in the ops repo");
		r->status = xasprintf("%s on %s", about.item, about.host);
		str_set(&r->name, l->row_count - 1 == first || l->wide ? "File" : "");
	}
}

/* ---- changes ---- */

static bool is_touched_by(
	const struct application *a, const char *directory, const struct doc *step)
{
	const char *object = doc_str(doc_value(step, 0));
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (!object || (!str_eq(doc_get_str(step, "host", NULL), a->host->name) &&
			       !(doc_strs(&hosts, doc_get(step, "hosts")) &&
				       strs_has(&hosts, a->host->name))))
		return false;
	if (directory && str_starts(object, directory) && strchr("/", object[strlen(directory)]))
		return true;
	return strs_has(&a->members, object) &&
	       str_eq(doc_key(step, 0), a->type == APPLICATION_UNIT ? "unit" : "container");
}

static bool is_concerned(const struct application *a, const char *directory, struct reader *reader,
	const char *proposal)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	CLEANUP(doc_freep)
	struct doc *source =
		reader_proposal(reader, proposal, &row, NULL) ? NULL : json_parse(row.source);
	const struct doc *steps = doc_get(source, "steps");

	for (size_t i = 0; i < doc_len(steps); i++)
		if (is_touched_by(a, directory, doc_at(steps, i)))
			return true;
	return false;
}

/* True for a proposal that was never acted on, and for an offer, which has the row of its update.
 */
static bool is_no_news(const struct snap_proposal *p)
{
	return p->state == PROPOSAL_WITHDRAWN || p->state == PROPOSAL_EXPIRED ||
	       p->state == PROPOSAL_OUTDATED ||
	       (proposer_is_updates(p->proposer) && !proposal_state_is_final(p->state));
}

static void add_changes(struct list *l, const struct application *a, const char *directory)
{
	const struct snapshot *s = l->input.snap;
	size_t read = 0, shown = 0;

	for (size_t i = 0; l->input.reader && i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];
		char when[CLOCK_MAX];

		if (is_no_news(p) || !strs_has(&p->hosts, a->host->name))
			continue;
		if (read++ == PROPOSALS_READ || shown == CHANGES_SHOWN) {
			rows_add_timeline_link(l, "older", a->host->name, shown ? "" : "Change");
			return;
		}
		if (!is_concerned(a, directory, l->input.reader, p->id))
			continue;
		draw_date_text(when, p->moved_ms, l->input.now_ms);
		str_set(&rows_add_link(l, p->id,
				xasprintf(
					"%s  %s %s: %s", when, p->id, proposal_status(p), p->title),
				(struct subject){.proposal = p->id})
				 ->name,
			shown++ && !l->wide ? "" : "Change");
	}
}

/* Add the logins, upgrades and boots of the hour before its worst problem began. */
static void add_evidence(struct list *l, const struct application *a)
{
	const struct application_part *lead = application_lead(a);
	struct rows_input of_host = l->input;
	CLEANUP(list_finish) struct list recent = {0};
	size_t shown = 0;

	if (!finding_state_is_problem(lead->item->state) || lead->finding->expired)
		return;
	of_host.about = &(struct subject){.host = a->host->name};
	rows_fill(&recent, &rows_recent, &of_host);
	for (size_t i = 0; i < recent.row_count; i++) {
		const struct row *event = &recent.rows[i];
		CLEANUP_FREE char *key = xasprintf("before/%s", event->key);
		char when[CLOCK_MAX];
		struct row *r;

		if (event->sign || !rows_is_just_before(event, lead->finding))
			continue;
		if (shown == EVIDENCE_SHOWN) {
			rows_add_timeline_link(l, "before/more", a->host->name, "");
			return;
		}
		draw_date_text(when, event->age_ms, l->input.now_ms);
		r = rows_add_link(l, key, xasprintf("%s  %s", when, event->text), event->subject);
		str_set(&r->name, shown++ && !l->wide ? "" : "Just before");
		r->dim = true;
	}
}

static const char *describe_state(const struct application *a)
{
	if (a->host->down)
		return "its host is down";
	if (application_state(a) == FINDING_SUGGESTION)
		return "not all of its data is saved";
	return finding_state_name(application_state(a));
}

static void page_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	CLEANUP(applications_finish) struct applications all = {0};
	CLEANUP_FREE char *directory = NULL;
	const struct application *a;

	(void)source;
	applications_of(&all, in->snap, snapshot_host(in->snap, in->about->host));
	if (!(a = application_named(&all, in->about->name)))
		return;
	if ((directory = application_directory(a)))
		add_part(l, application_part(a, PART_PROJECT), true);
	add_parts(l, a);
	if (a->blind)
		add_blind(l, a->blind);
	if (directory)
		add_files(l, a, directory);
	add_evidence(l, a);
	add_changes(l, a, directory);
	snprintf(l->summary, sizeof l->summary, "%s", describe_state(a));
}

const struct rows_source rows_application = {
	.empty = "the host no longer has this application",
	.rows = page_rows,
};
