/* The list of hosts that need `opsdeck host enrol`, with the reason for each host. */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/finding/values.h"
#include "ui/rows/rows.h"

/* Return why the host needs enrolment, or NULL. A deliberate lack of sudo is not a reason. */
static const char *enrolment_reason(const struct snapshot *s, const struct snap_host *h)
{
	static const enum finding_condition fixed[] = {
		CONDITION_SUDO_MISSING, CONDITION_SUDO_OLD, CONDITION_NO_REFERENCE};

	if (!h->at_ms)
		return h->error ? "never reached" : "never checked";
	for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
		if (snapshot_condition(s, h, fixed[i]))
			return rows_condition(fixed[i]);
	return NULL;
}

static bool is_target(
	const struct snapshot *s, const struct snap_host *h, const struct subject *about)
{
	enum finding_condition c;

	if (about->host)
		return str_eq(about->host, h->name) &&
		       (enrolment_reason(s, h) || about->type == SUBJECT_ENROL);
	if (about->type == SUBJECT_CONDITION)
		return finding_condition_parse(about->name, &c) &&
		       (c == CONDITION_SUDO_MISSING || c == CONDITION_SUDO_OLD) &&
		       snapshot_condition(s, h, c);
	return about->type == SUBJECT_ENROL && enrolment_reason(s, h);
}

char *rows_enrol_item(const struct snapshot *s, const struct subject *about)
{
	const struct finding *f =
		about->item ? snapshot_finding(s, about->host, about->check) : NULL;

	for (size_t i = 0; f && i < f->item_count; i++) {
		CLEANUP_FREE char *name = NULL;
		struct value v;

		if (!str_eq(f->items[i].name, about->item) ||
			!values_get(f->items[i].values, VALUE_ENROL, &v))
			continue;
		name = xstrndup(v.text ? v.text : "", v.len);
		return name_is_valid(name) ? TAKE(name) : NULL;
	}
	return NULL;
}

size_t rows_enrol_hosts(struct strs *out, const struct snapshot *s, const struct subject *about)
{
	const struct snap_host *only = snapshot_host(s, about->host);
	size_t n = 0, first = only ? (size_t)(only - s->hosts) : 0;

	for (size_t i = first; i < (only ? first + 1 : s->host_count); i++) {
		if (!is_target(s, &s->hosts[i], about))
			continue;
		n++;
		if (out)
			strs_add(out, s->hosts[i].name);
	}
	return n;
}

static void describe_host(struct row *r, const struct rows_input *in)
{
	const struct snap_host *h = r->ref.host;
	const struct finding *unseen = snapshot_condition(in->snap, h, CONDITION_NO_SUDO);
	const char *lack = enrolment_reason(in->snap, h);

	r->sign = true;
	r->dim = !lack;
	r->name = xstrdup(h->name);
	r->subject.type = SUBJECT_ENROL;
	r->subject.host = xstrdup(h->name);
	if (!h->at_ms && h->error)
		r->text = xasprintf("%s: %s", lack, h->error);
	else
		r->text = xstrdup(lack ? lack : unseen ? unseen->summary : "enrolled");
	r->status = xasprintf(
		"runs `opsdeck host enrol %s`, which asks before it changes anything", h->name);
}

static void enrol_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	size_t n = rows_enrol_hosts(NULL, s, &(struct subject){.type = SUBJECT_ENROL});

	(void)source;
	l->shallow = true;
	if (n > 1) {
		struct row *r = list_add(l, "*");

		r->sign = true;
		r->state = FINDING_UNKNOWN;
		r->subject.type = SUBJECT_ENROL;
		r->name = xasprintf("%zu hosts", n);
		r->text = xstrdup("all that need enrolment");
		r->status = xstrdup("runs `opsdeck host enrol` for them, which asks before it "
				    "changes anything");
	}
	for (size_t i = 0; i < s->host_count; i++) {
		const struct snap_host *h = &s->hosts[i];
		struct row *r = list_add_ref(
			l, (struct row_ref){.host = h, .describe = describe_host}, strlen(h->name));

		r->state = n && enrolment_reason(s, h) ? FINDING_UNKNOWN : FINDING_OK;
	}
	list_sort_worst(l);
	snprintf(l->summary, sizeof l->summary, "%zu of %zu to do", n, s->host_count);
}

const struct rows_source rows_enrol = {
	.name = "enrol",
	.aliases = "enroll",
	.title = "Enrol",
	.empty = "fleet.yml lists no hosts",
	.help = "which hosts need enrolment, and why",
	.rows = enrol_rows,
	.at_site = true,
};
