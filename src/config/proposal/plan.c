#include "config.h"

#include "config/proposal/plan.h"

#include <string.h>

#include "base/buf.h"
#include "base/fields.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/proposal/proposal.h"
#include "config/upgrade.h"

/* All members of a step except its content, which may be binary. */
static const struct field_info plan_step_fields[] = {
	{FIELD_AS("kind", step, type, STR)},
	{FIELD(step, verb, STR)},
	{FIELD(step, object, STR)},
	{FIELD(step, params, STRMAP)},
	{FIELD(step, host, STR)},
	{FIELD(step, timeout_ms, INT)},
	{FIELD(step, from_reference, STR)},
	{FIELD(step, edited, STR)},
	{FIELD(step, copy_text, STR)},
	{FIELD(step, harmless, BOOL)},
	{FIELD(step, argv, STRS)},
	{FIELD(step, guest_of, STR)},
	{FIELD(step, undoes, STR)},
	{0},
};

static struct doc *step_doc(const struct step *s)
{
	struct doc *d = fields_to_doc(plan_step_fields, s);

	if (s->content)
		doc_set(d, "content", doc_new_base64(s->content, s->content_len));
	return d;
}

static struct doc *steps_doc(const struct step *steps, size_t n)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < n; i++)
		doc_push(list, step_doc(&steps[i]));
	return list;
}

static struct doc *verify_doc(const struct proposal *p)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < p->verify_count; i++) {
		const struct verify *v = &p->verify[i];
		struct doc *d = doc_new_map();

		doc_set_str(d, "kind", v->type == VERIFY_CHECK ? "check" : "command");
		doc_set_str(d, "host", v->host);
		if (v->type == VERIFY_CHECK)
			doc_set_str(d, "check", v->check);
		else
			doc_set_strs(d, "argv", &v->argv);
		if (v->lines.n)
			doc_set_strs(d, "lines", &v->lines);
		doc_set_int(d, "timeout_ms", v->timeout_ms);
		if (v->given.within_ms >= 0)
			doc_set_int(d, "within_ms", v->given.within_ms);
		if (v->given.stays_ms >= 0)
			doc_set_int(d, "stays_ms", v->given.stays_ms);
		doc_push(list, d);
	}
	return list;
}

void plan_encode(struct buf *out, const struct proposal *p)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();

	doc_set_int(d, "v", PLAN_VERSION);
	doc_set_strs(d, "hosts", &p->hosts);
	doc_set(d, "steps", steps_doc(p->steps, p->step_count));
	doc_set(d, "verify", verify_doc(p));
	doc_set(d, "rollback", steps_doc(p->rollback, p->rollback_count));
	json_write_canonical(out, d);
}

/* The decoders below need little validation: plan_decode re-encodes the plan and compares it. */

static char *dup_string(const struct doc *d, const char *key)
{
	return xstrdup(doc_get_str(d, key, NULL));
}

static void take_strs(struct strs *out, const struct doc *list)
{
	for (size_t i = 0; i < doc_len(list); i++)
		strs_add(out, doc_str(doc_at(list, i)) ? doc_str(doc_at(list, i)) : "");
}

static int take_step(struct step *s, const struct doc *d, struct err *e)
{
	const struct doc *content = doc_get(d, "content");
	struct buf b = {0};

	fields_from_doc(plan_step_fields, s, d);
	if (!content)
		return 0;
	if (!doc_str(content) || base64_decode(&b, doc_str(content), doc_str_len(content), e)) {
		buf_finish(&b);
		return err_set(
			e, ERR_INPUT, "the stored plan is damaged: a file's content is not base64");
	}
	s->content_len = b.len;
	s->content = buf_take(&b);
	return 0;
}

static bool step_is_complete(const struct step *s)
{
	bool writes = (step_is(s, TYPE_FILE) || step_is(s, TYPE_REFERENCE)) && !step_removes(s) &&
		      !step_copy(s);

	return s->type && s->verb && s->object && writes == (s->content != NULL) &&
	       step_is(s, TYPE_COMMAND) == (s->argv.n > 0) &&
	       (step_is(s, TYPE_REFERENCE) ? !s->host : s->host && s->timeout_ms > 0);
}

static int take_steps(
	struct step **steps, size_t *count, size_t *cap, const struct doc *list, struct err *e)
{
	if (doc_type(list) != DOC_LIST || doc_len(list) > PROPOSAL_STEPS_MAX)
		return err_set(
			e, ERR_INPUT, "the stored plan is damaged: it has a broken list of steps");
	for (size_t i = 0; i < doc_len(list); i++) {
		struct step *s = ARR_ADD(*steps, *count, *cap);

		if (take_step(s, doc_at(list, i), e))
			return -1;
		if (!step_is_complete(s))
			return err_set(e, ERR_INPUT,
				"the stored plan is damaged: it has an incomplete step");
	}
	return 0;
}

static int take_verify(struct proposal *p, const struct doc *list, struct err *e)
{
	if (doc_type(list) != DOC_LIST || doc_len(list) > PROPOSAL_VERIFY_MAX)
		return err_set(e, ERR_INPUT,
			"the stored plan is damaged: it has a broken list of verify steps");
	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *d = doc_at(list, i);
		struct verify *v = ARR_ADD(p->verify, p->verify_count, p->verify_cap);

		v->type = str_eq(doc_get_str(d, "kind", NULL), "check") ? VERIFY_CHECK
									: VERIFY_COMMAND;
		v->host = dup_string(d, "host");
		v->check = dup_string(d, "check");
		v->timeout_ms = doc_get_int(d, "timeout_ms", 0);
		v->given.within_ms = doc_get_int(d, "within_ms", -1);
		v->given.stays_ms = doc_get_int(d, "stays_ms", -1);
		take_strs(&v->lines, doc_get(d, "lines"));
		take_strs(&v->argv, doc_get(d, "argv"));
		if (!v->host || v->timeout_ms <= 0 ||
			(v->type == VERIFY_CHECK ? !v->check : !v->argv.n))
			return err_set(e, ERR_INPUT,
				"the stored plan is damaged: it has an incomplete verify step");
	}
	return 0;
}

static int take_plan(struct proposal *p, const struct doc *d, struct err *e)
{
	if (doc_get_int(d, "v", 0) != PLAN_VERSION)
		return err_set(e, ERR_INPUT, "the stored plan's format is not of version %d",
			PLAN_VERSION);
	if (take_steps(&p->steps, &p->step_count, &p->step_cap, doc_get(d, "steps"), e) ||
		take_steps(&p->rollback, &p->rollback_count, &p->rollback_cap,
			doc_get(d, "rollback"), e) ||
		take_verify(p, doc_get(d, "verify"), e))
		return -1;
	if (!p->step_count)
		return err_set(e, ERR_INPUT, "the stored plan is damaged: it has no steps");
	proposal_collect_hosts(p);
	return 0;
}

int plan_decode(struct proposal *out, const char *bytes, size_t n, struct err *e)
{
	CLEANUP(buf_finish) struct buf again = {.max = (size_t)-1};
	CLEANUP(doc_freep) struct doc *d = NULL;
	CLEANUP(proposal_finish) struct proposal plan = {0};

	*out = (struct proposal){0};
	if (json_read(&d, bytes, n, "the plan", e) || take_plan(&plan, d, e))
		return -1;
	plan_encode(&again, &plan);
	if (again.len != n || memcmp(buf_str(&again), bytes, n) != 0)
		return err_set(e, ERR_INPUT,
			"the stored plan is damaged or was edited (its JSON is not canonical): "
			"propose the change again");
	upgrade_proposal(&plan);
	*out = plan;
	plan = (struct proposal){0};
	return 0;
}
