#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/change/approval/review.h"
#include "base/codec/diff.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/references.h"
#include "model/fleet/check.h"

#define QUOTED_MAX 6 /* maximum number of diff lines that a warning quotes */

static void quote_diff(struct buf *out, const struct diff *d)
{
	size_t n = 0;

	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];

		if ((l->type == DIFF_ADDED || l->type == DIFF_REMOVED) && n++ < QUOTED_MAX)
			buf_addf(out, "%s `%c%.200s`", n > 1 ? "," : ":",
				l->type == DIFF_ADDED ? '+' : '-', l->text);
	}
	if (n > QUOTED_MAX)
		buf_addf(out, ", and %zu more", n - QUOTED_MAX);
}

/* Copy to `out` the lines of `drift` that would still differ after `content` is written. */
static void keep_lasting(struct diff *out, const struct diff *drift, const char *content)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, content, '\n');
	strs_sort(&lines);
	for (const struct diff_line *l = drift->lines; l && l < drift->lines + drift->line_count;
		l++)
		if (l->type == (strs_has_sorted(&lines, l->text) ? DIFF_ADDED : DIFF_REMOVED))
			diff_add(out, l->type, 0, 0, l->text, strlen(l->text));
}

static void add_lines(struct buf *out, const struct server_core *core, const struct step *s,
	const struct target *t)
{
	const struct reference_file *ref =
		refs_of_file(core->refs, core->estate->catalogue, s->host, s->object);
	const struct redact redact = core_redact(core);
	CLEANUP(diff_freep) struct diff *drift = diff_new(), *lasting = diff_new();
	CLEANUP(buf_finish) struct buf old = {0};

	if (!ref || !t->content || !s->content)
		return;
	file_hide(&old, &redact, s->object, ref->data, ref->len);
	diff_lines(drift, buf_str(&old), old.len, t->content, t->content_len, NULL);
	keep_lasting(lasting, drift, s->content);
	quote_diff(out, lasting);
}

/* Append the drift in mode, owner and private content that the step would leave in place. */
static void add_inherited(struct buf *out, const struct manifest_entry *ref, const struct step *s,
	const struct target *t)
{
	CLEANUP_FREE char *mode = target_value(t, "mode"), *owner = target_value(t, "owner"),
			  *id = target_value(t, "content");
	CLEANUP_FREE char *its_owner =
		xasprintf("%lld:%lld", (long long)ref->uid, (long long)ref->gid);

	if (mode && !strmap_get(&s->params, "mode") && strtoul(mode, NULL, 8) != ref->mode)
		buf_addf(out, "%s mode %.5s, not %04o", out->len ? "," : ":", mode, ref->mode);
	if (owner && !str_eq(owner, its_owner) &&
		!(strmap_get(&s->params, "owner") && strmap_get(&s->params, "group")))
		buf_addf(out, "%s owner %.21s, not %s", out->len ? "," : ":", owner, its_owner);
	if (id && str_eq(s->verb, "set") && !str_starts(id, ref->copy))
		buf_addf(out, "%s a change of its private content", out->len ? "," : ":");
}

/* True if the step would overwrite a drifted private file with anything but its reference. */
static bool drops_drift(
	const struct manifest_entry *ref, const struct step *s, const struct target *t)
{
	CLEANUP_FREE char *id = target_value(t, "content");

	return step_copy(s) && !t->content && id && !str_starts(id, ref->copy) &&
	       !str_eq(step_copy(s), ref->copy);
}

static void warn_of_file(struct strs *warnings, const struct server_core *core,
	const struct step *s, const struct target *t)
{
	const struct catalogue *all = core->estate->catalogue;
	CLEANUP(buf_finish) struct buf what = {0};

	add_lines(&what, core, s, t);
	for (size_t i = 0; i < all->check_count; i++) {
		CLEANUP(manifest_finish) struct manifest m = {0};
		const struct manifest_entry *ref;

		if (!refs_manifest(&m, core->refs, s->host, all->checks[i].name) ||
			!(ref = manifest_get(&m, s->object + 1)))
			continue;
		add_inherited(&what, ref, s, t);
		if (drops_drift(ref, s, t))
			strs_addf(warnings,
				"%s:%s has DRIFTED: the edits by hand are private, and are LOST "
				"too; the host keeps a copy",
				s->host, s->object);
		break;
	}
	if (what.len)
		strs_addf(warnings, "%s:%s has DRIFTED, and this becomes its reference too%s",
			s->host, s->object, what.data);
}

/* Warn if the step makes a private file public by writing the text to refs/HOST/CHECK/PATH. */
static void warn_of_release(
	struct strs *warnings, const struct server_core *core, const struct step *s)
{
	const char *host = s->object + strlen("refs/"), *check = strchr(host, '/');
	const char *path = check ? strchr(check + 1, '/') : NULL;
	const struct reference_file *old = refs_find(core->refs, host);

	if (path && !str_eq(path, "/MANIFEST") && !redact_is_whole(s->content, s->content_len) &&
		(!old || redact_is_whole(old->data, old->len)))
		strs_addf(warnings,
			"this RELEASES %.*s:%s: everybody will see the text that the host has",
			(int)(check - host), host, path);
}

void drift_warn(struct strs *warnings, const struct server_core *core, const struct proposal *p,
	const struct target *targets)
{
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];

		if (step_is(s, TYPE_FILE) && !step_removes(s))
			warn_of_file(warnings, core, s, &targets[i]);
		else if (step_is(s, TYPE_REFERENCE) && s->content && str_starts(s->object, "refs/"))
			warn_of_release(warnings, core, s);
	}
}

/* Quote a finding's diff for a failure message, because the rollback will erase the evidence. */
char *drift_explain(const struct finding *f, const struct check *check)
{
	CLEANUP(diff_freep) struct diff *diff = diff_from_json(f->diff);
	struct buf text = {0};

	buf_adds(&text, f->summary ? f->summary : finding_state_name(f->state));
	if (check->baseline == BASELINE_LINES && diff) {
		buf_adds(&text, "; if the change is meant to cause this, give the verify entry "
				"`announce` with words of these lines");
		quote_diff(&text, diff);
	}
	return buf_take(&text);
}
