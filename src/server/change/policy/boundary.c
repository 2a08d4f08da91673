#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/change/apply/jobs.h"
#include "server/change/policy/internal.h"
#include "config/proposal/review.h"
#include "config/runner/boundary.h"

/* Explain why the boundary does not allow the step, and which line to add. Caller frees. */
static char *explain_outside(const struct host *h, const struct step *s, const struct catalogue *c)
{
	CLEANUP_FREE char *words = step_words(s), *line = xasprintf("may %s", words);

	if (!boundary_could_allow(h, s))
		return xasprintf("no boundary line can allow `%s` on %s", words, h->name);
	if (boundary_allows(h, s))
		return xasprintf(
			"the boundary of %s does not cover `%s` in this case", h->name, words);
	if (step_is(s, TYPE_CONTAINER) && !str_eq(s->verb, "stop"))
		str_set(&line, BOUNDARY_ANY_CONTAINER);
	if (boundary_line_as_root(line, c))
		return xasprintf("%s has no boundary line for `%s`; one would be as good as root",
			h->name, words);
	return xasprintf("%s has no boundary line for `%s`; to add one, propose the step "
			 "{boundary: \"%s\", host: %s}",
		h->name, words, line, h->name);
}

/* Before the review, assume that the host asks for no permit. A rollback step has no target. */
static const struct target *target_at(const struct decide_input *in, size_t i)
{
	static const struct target unknown;

	if (i >= in->p->step_count)
		return NULL;
	return in->targets ? &in->targets[i] : &unknown;
}

void judge_boundary(struct verdict *v, const struct decide_input *in)
{
	CLEANUP_FREE char *first = NULL;
	size_t count = 0;
	struct step s;

	for (size_t i = 0; i < in->p->step_count + in->p->rollback_count; i++) {
		const struct host *h = act_at(in->p, i, &s) ? fleet_host(in->fleet, s.host) : NULL;
		enum permit permit = permit_for(h, &s, target_at(in, i));
		struct strs *hosts =
			permit == PERMIT_SERVER ? &v->permit_by_server : &v->permit_by_approver;

		if (permit == PERMIT_NONE)
			continue;
		if (!count++)
			first = explain_outside(h, &s, in->catalogue);
		strs_add_once(hosts, h->name);
	}
	if (count)
		v->outside = count == 1 ? xstrdup(first)
					: xasprintf("%zu steps; the first: %s", count, first);
	strs_addf(&v->explain, "boundary: %s%s",
		count ? "typed, outside: " : "no step is outside the boundary",
		count ? v->outside : "");
	if (count)
		raise_action(v, ACTION_TYPED, "built in", "it needs a permit");
}

void warn_of_boundary_lines(struct review *v, const struct decide_review *in, const struct step *s)
{
	const struct host *h = fleet_host(in->fleet, s->object + strlen(BOUNDARY_DIR));
	CLEANUP(strs_finish) struct strs old = {0}, lines = {0}, warnings = {0};
	CLEANUP(buf_finish) struct buf added = {0};

	strs_split(&old, h && h->boundary ? h->boundary : "", '\n');
	strs_split(&lines, s->content, '\n');
	for (size_t i = 0; i < lines.n; i++)
		buf_addf(&added, "%s\n", strs_has(&old, lines.v[i]) ? "" : lines.v[i]);
	boundary_warnings(&warnings, buf_str(&added), s->object, in->catalogue);
	for (size_t i = 0; i < warnings.n; i++)
		review_add_risk(v, FINDING_CRIT, "%s", warnings.v[i]);
}
