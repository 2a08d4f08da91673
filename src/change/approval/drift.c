#include "config.h"

#include "base/buf.h"
#include "base/mem.h"
#include "change/approval/review.h"
#include "codec/diff.h"
#include "codec/doc.h"
#include "estate/estate.h"
#include "estate/references.h"
#include "model/fleet/check.h"

#define QUOTED_MAX 6 /* lines of a diff */

/* True if the check has a reference on that host, and the plan writes no file of it. */
static bool keeps_reference(
	const struct server_core *core, const struct proposal *p, const struct verify *v)
{
	size_t accepted, proposed = 0;
	CLEANUP_FREE struct reference_file *files =
		refs_of(core->refs, v->host, v->check, &accepted);

	refs_overlay(&files, &proposed, p, v->host, v->check);
	return accepted && !proposed;
}

/* A check that waits for a result to last compares what is running, not what files say. */
static bool compares_files(const struct server_core *core, const struct verify *v)
{
	const struct check *c = catalogue_check(core->estate->catalogue, v->check);

	return c && !c->verify.stays_ms;
}

static bool writes_new_content(const struct proposal *p, const bool *restores, const char *host)
{
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];

		if (step_is(s, KIND_FILE) && str_eq(s->host, host) && !step_removes(s) &&
			!s->from_reference && !restores[i])
			return true;
	}
	return false;
}

void drift_warn(struct strs *warnings, const struct server_core *core, const struct proposal *p)
{
	CLEANUP_FREE bool *restores = change_restores(core, p);

	for (size_t i = 0; i < p->verify_count; i++) {
		const struct verify *v = &p->verify[i];

		if (v->kind == VERIFY_CHECK && compares_files(core, v) &&
			writes_new_content(p, restores, v->host) && keeps_reference(core, p, v))
			strs_addf(warnings,
				"no step updates refs/%s/%s: if the result differs from it, "
				"the change is rolled back as drift",
				v->host, v->check);
	}
}

/* The rollback removes the difference, so this is the only place where it can be read later. */
static void quote_diff(struct buf *out, const struct diff *d)
{
	size_t n = 0;

	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];

		if ((l->kind == DIFF_ADDED || l->kind == DIFF_REMOVED) && n++ < QUOTED_MAX)
			buf_addf(out, "%s %s `%s`", n > 1 ? "," : ":",
				l->kind == DIFF_ADDED ? "add" : "remove", l->text);
	}
	if (n > QUOTED_MAX)
		buf_addf(out, ", and %zu more", n - QUOTED_MAX);
}

char *drift_explain(const struct finding *f, const char *host, const struct check *check)
{
	CLEANUP(doc_freep) struct doc *doc = change_json(f->diff);
	bool is_tree = check->baseline == BASELINE_TREE;
	struct diff *diff;
	struct buf text = {0};
	struct err e;

	buf_adds(&text, f->summary ? f->summary : finding_state_name(f->state));
	if (f->state == FINDING_DRIFT && f->diff) {
		buf_addf(&text,
			"; if this is intended, propose it again with the step "
			"{reference: refs/%s/%s%s, content: ...}",
			host, check->name, is_tree ? "/PATH" : "");
		if (is_tree) {
			buf_adds(&text, " for each file and the MANIFEST, or without this check "
					"and then run `opsdeck drift adopt`");
		} else if (diff_from_doc(&diff, doc, &e) == 0) {
			quote_diff(&text, diff);
			diff_free(diff);
		}
	}
	return buf_take(&text);
}
