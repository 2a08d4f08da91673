#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/safe.h"
#include "server/change/apply/waves.h"
#include "server/change/policy/internal.h"
#include "base/codec/doc.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "judge/compare/compare.h"
#include "config/proposal/job.h"
#include "config/proposal/loose_form.h"
#include "config/proposal/proposal.h"
#include "config/proposal/review.h"
#include "model/fleet/agent_files.h"

static void add_prose(struct review *v, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text ? text : "", '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (i + 1 < lines.n || *lines.v[i])
			review_addf(v, REVIEW_TEXT, SAFE_TEXT, "%s", lines.v[i]);
}

/* Add the host's preview of a step to the review. If the step has its own content, drop the host's
 * diff lines, which could misrepresent that content. */
static void add_shown(struct review *v, const struct target *t, bool has_data)
{
	static const enum review_type types[] = {[STEP_FACT_NOTE] = REVIEW_NOTE,
		[STEP_FACT_WARN] = REVIEW_WARN,
		[STEP_FACT_ADD] = REVIEW_ADDED,
		[STEP_FACT_REMOVE] = REVIEW_REMOVED};

	for (size_t i = 0; i < t->facts.n; i++) {
		const struct step_fact *f = &t->facts.v[i];

		if (f->level > (has_data ? STEP_FACT_WARN : STEP_FACT_REMOVE))
			continue;
		review_addf(v, types[f->level], SAFE_ASCII, "%s", f->text);
		review_set_code(v, f->code, &f->fields);
	}
}

/* Add the space and time that copies of data take. These vary, so the approval is not bound to
 * them. */
static void add_estimates(struct review *v, const struct decide_review *in)
{
	for (size_t i = 0; i < in->p->step_count; i++)
		for (size_t k = 0; k < in->targets[i].facts.n; k++) {
			const struct step_fact *f = &in->targets[i].facts.v[k];

			if (f->level != STEP_FACT_ESTIMATE)
				continue;
			review_add_key(v, "Data", SAFE_ASCII, "%s on %s: %s",
				in->p->steps[i].object, in->p->steps[i].host, f->text);
			review_set_code(v, f->code, &f->fields);
			review_last(v)->live = true;
		}
}

static void add_reference(struct review *v, const struct decide_review *in, size_t i)
{
	const struct step *s = &in->p->steps[i];
	const char *old = in->references->v[i];
	CLEANUP(buf_finish) struct buf values = {0}, plain = {.max = (size_t)-1};

	review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%zu. ops repo: %s%s", i + 1, s->object,
		step_removes(s) ? "  is removed" : "");
	if (s->content && agent_file_warning(s->object))
		review_add(v, REVIEW_WARN, agent_file_warning(s->object));
	/* Redact only the old text: the approver must see everything that will be written. */
	compare_reference_hide(&values, in->redact, s->object, old, strlen(old));
	if (fleet_reference_is_secret(in->fleet, s->object) && !redact_is_whole(old, strlen(old)))
		redact_whole(&plain, in->redact, old, strlen(old));
	else
		secret_hide(&plain, in->redact, buf_str(&values), values.len);
	job_review_data(
		v, *old ? buf_str(&plain) : NULL, plain.len, s->content, s->content_len, true);
}

/* True if a line with a secret token is new or changed in the new text. */
static bool moves_secret(const char *old, const char *new)
{
	CLEANUP(strs_finish) struct strs was = {0}, is = {0};

	strs_split(&was, old, '\n');
	strs_split(&is, new, '\n');
	strs_sort(&was);
	for (size_t i = 0; i < is.n; i++)
		if (secret_has_placeholder(is.v[i], strlen(is.v[i])) &&
			!strs_has_sorted(&was, is.v[i]))
			return true;
	return false;
}

static void add_secret_warnings(struct review *v, const struct step *s, const struct target *was)
{
	if (!was->content && target_has(was, "content") && !step_copy(s) && !str_eq(s->verb, "set"))
		review_addf(v, REVIEW_WARN, SAFE_ASCII,
			"the present text is private and not shown: ALL OF IT is %s",
			step_removes(s) ? "removed" : "replaced");
	if (was->content && !step_copy(s) && file_loses_secret(was->content, s->content))
		review_add(
			v, REVIEW_WARN, "a secret is taken out; the host keeps a copy of the file");
	if (was->fill && moves_secret(was->content, s->content))
		review_add(
			v, REVIEW_WARN, "a line with a secret changes: see who gets that secret");
	if (was->content && (step_copy(s) ? !s->copy_text : s->content && !step_shows_file(s)))
		review_add(v, REVIEW_WARN, "the file is private from then on");
	if (s->harmless)
		review_add(v, REVIEW_WARN,
			"the proposer says that this text has no secret; everybody can read it");
}

/* Add a step to the review. For a rollback step, `number` identifies the step to be undone. */
static void add_step(struct review *v, bool rollback, size_t number, const struct step *s,
	const struct target *was)
{
	CLEANUP_FREE char *words = step_words(s);
	CLEANUP(buf_finish) struct buf data = {0};
	bool has_data = step_data(&data, s);

	job_review_head(v, rollback, number, s->host, words);
	add_shown(v, was, has_data || step_is(s, TYPE_FILE));
	if (step_is(s, TYPE_FILE))
		add_secret_warnings(v, s, was);
	if (has_data || (was->content && !step_copy(s)))
		job_review_data(v, was->content ? was->content : "", was->content_len,
			has_data ? buf_str(&data) : NULL, data.len, was->changed);
}

static void add_steps(struct review *v, const struct decide_review *in)
{
	const struct proposal *p = in->p;

	for (size_t i = 0; i < p->step_count; i++)
		if (p->steps[i].host)
			add_step(v, false, i + 1, &p->steps[i], &in->targets[i]);
		else
			add_reference(v, in, i);
	for (const struct step *s = p->rollback; s && s < p->rollback + p->rollback_count; s++) {
		const struct step_type *type = catalogue_type(in->catalogue, s->type);
		size_t undone = (size_t)(proposal_undone_step(p, s) - p->steps);

		add_step(v, true, undone + 1, s, &(struct target){0});
		if (type && strs_has(&type->as_root, s->verb))
			review_add(v, REVIEW_WARN,
				"NOT BOUND, and as good as root: the proposer can make the change "
				"fail");
	}
}

static void add_boundary(struct review *v, const struct decide_review *in)
{
	CLEANUP_FREE char *server = strs_join(&in->verdict->permit_by_server, " ");

	if (in->verdict->outside)
		review_add_detail(v, "Boundary", SAFE_ASCII, "outside: %s", in->verdict->outside);
	else if (in->p->hosts.n)
		review_add_detail(v, "Boundary", SAFE_ASCII, "inside");
	if (*server)
		review_add_detail(v, "Permit", SAFE_ASCII,
			"none is needed on %s: the steps have only the server's rights", server);
}

static void add_policy(struct review *v, const struct verdict *verdict)
{
	CLEANUP_FREE char *action = verdict->action == ACTION_TYPED && verdict->confirm
					    ? xasprintf("confirm by typing `%s`", verdict->confirm)
					    : xstrdup(action_name(verdict->action));

	review_add_detail(v, "Policy", SAFE_TEXT, "%s (%s%s%s)", action, verdict->rule,
		verdict->reason ? ": " : "", verdict->reason ? verdict->reason : "");
}

/* List the timeouts, as in "120s; from step 3, 600s", unless all are the defaults. */
static void add_timeouts(struct review *v, const struct decide_review *in)
{
	const struct proposal *p = in->p;
	CLEANUP(buf_finish) struct buf text = {0};
	bool chosen = false;
	int64_t last = 0;

	for (size_t i = 0; i < p->step_count; i++) {
		const struct step_type *type = catalogue_type(in->catalogue, p->steps[i].type);

		if (!p->steps[i].host)
			continue;
		chosen = chosen || !type || type->timeout_ms != p->steps[i].timeout_ms;
		if (p->steps[i].timeout_ms == last)
			continue;
		if (last)
			buf_addf(&text, "; from step %zu, ", i + 1);
		last = p->steps[i].timeout_ms;
		buf_addf(&text, "%llds", (long long)(last / 1000));
	}
	if (chosen)
		review_add_key(v, "Timeout", SAFE_ASCII, "%s", buf_str(&text));
}

static void add_details(struct review *v, const struct decide_review *in)
{
	CLEANUP_FREE char *order = in->waves && in->waves->n > 1 ? waves_text(in->waves) : NULL;
	char created[TIME_RFC3339], expires[TIME_RFC3339];

	for (size_t i = 0; in->details && i < in->details->line_count; i++)
		review_copy_line(v, &in->details->lines[i]);
	add_timeouts(v, in);
	if (order)
		review_add_detail(v, "Order", SAFE_ASCII, "%s", order);
	add_policy(v, in->verdict);
	add_boundary(v, in);
	for (size_t i = 0; i < doc_len(in->programs); i++)
		review_add_detail(v, "Program", SAFE_ASCII, "%s  %s", doc_key(in->programs, i),
			doc_str(doc_value(in->programs, i)));
	if (in->p->runbook)
		review_add_detail(v, "Runbook", SAFE_ASCII, "%s", in->p->runbook);
	time_format(created, in->created_ms);
	time_format(expires, in->expires_ms);
	review_add_detail(
		v, "Proposer", SAFE_TEXT, "%s at %s, expires %s", in->proposer, created, expires);
	review_add_detail(v, "Plan", SAFE_ASCII, "%s", in->plan);
}

/* Add one review line for each text. `texts` may be NULL. */
static void add_quotes(struct review *v, const char *name, const struct strs *texts)
{
	for (size_t i = 0; texts && i < texts->n; i++) {
		CLEANUP_FREE char *line = xstrdup(texts->v[i]);

		for (char *at = line; (at = strpbrk(at, "\r\n"));)
			*at = ' ';
		review_add_key(v, name, SAFE_TEXT, "%s", line);
	}
}

static void add_reason(struct review *v, const struct decide_review *in)
{
	review_add_key(v, "Reason", SAFE_TEXT,
		"%s says:", proposer_is_updates(in->proposer) ? "the update check" : in->proposer);
	if (str_eq(in->proposer, PROPOSER_UPDATES))
		review_set_code(v, REVIEW_CODE_OFFER, NULL);
	add_prose(v, in->p->reason);
}

void decide_review(struct review *v, const struct decide_review *in)
{
	CLEANUP(review_finish) struct review steps = {0};

	add_steps(&steps, in);
	review_addf(v, REVIEW_TITLE, SAFE_TEXT, "%s  %s", in->p->id ? in->p->id : "", in->p->title);
	review_summary(v, in, &steps);
	add_estimates(v, in);
	add_quotes(v, "Note", in->notes);
	add_quotes(v, "Earlier", in->rejections);
	if (in->p->what_changed) {
		review_add_key(v, "Since", SAFE_TEXT, "%s says:", in->proposer);
		add_prose(v, in->p->what_changed);
	}
	if (!str_eq(in->p->reason, PROPOSAL_NO_REASON))
		add_reason(v, in);
	for (size_t i = 0; in->warnings && i < in->warnings->n; i++)
		review_addf(v, REVIEW_WARN, SAFE_TEXT, "%s", in->warnings->v[i]);
	for (size_t i = 0; i < steps.line_count; i++)
		review_copy_line(v, &steps.lines[i]);
	add_details(v, in);
	review_add(v, REVIEW_END, "(end of change)");
}
