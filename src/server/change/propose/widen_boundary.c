#include "config.h"

#include "server/change/propose/widen_boundary.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "config/references.h"
#include "config/runner/boundary.h"
#include "config/runner/runner.h"
#include "io/git/repo.h"
#include "server/change/apply/jobs.h"

static bool is_brought_up_with_permit(
	const struct proposal *p, const struct step *file, const struct host *h)
{
	for (const struct step *s = file; s < p->steps + p->step_count; s++)
		if (step_is(s, TYPE_COMPOSE) && str_eq(s->verb, "up") && str_eq(s->host, h->name) &&
			path_is_within(file->object, s->object) &&
			permit_for(h, s, NULL) == PERMIT_APPROVER)
			return true;
	return false;
}

/* The review shows the whole text of such a file, so the line reveals nothing that it has not. */
static bool is_new_compose_file(
	const struct server_core *core, const struct step *s, const struct host *h)
{
	return step_is(s, TYPE_FILE) && str_eq(s->host, h->name) && str_eq(s->verb, "write") &&
	       step_shows_file(s) && !s->edited && str_eq(boundary_access_for(s->object), "read") &&
	       !boundary_forbids(h, s->object) && !boundary_reads(h, s->object) &&
	       !refs_of_file(core->refs, core->estate->catalogue, h->name, s->object);
}

static bool changes_boundary(const struct proposal *p, const struct host *h, const char *path)
{
	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++)
		if (str_eq(s->object, path) ||
			(str_eq(s->host, h->name) && str_eq(s->object, RUNNER_BOUNDARY)))
			return true;
	return false;
}

static struct step step_that_writes(const char *type, const char *path, const struct buf *text)
{
	return (struct step){.type = xstrdup(type),
		.verb = xstrdup("write"),
		.object = xstrdup(path),
		.content = xstrdup(buf_str(text)),
		.content_len = text->len};
}

/* The host's copy comes before the file, whose reference is its text only if it can be read. */
static void add_steps(
	struct proposal *p, size_t at, const char *path, const char *blob, const struct buf *text)
{
	struct step copy = step_that_writes(TYPE_FILE, RUNNER_BOUNDARY, text);
	struct step reference = step_that_writes(TYPE_REFERENCE, path, text);

	copy.host = xstrdup(p->steps[at].host);
	copy.timeout_ms = PROPOSAL_TIMEOUT_MS;
	reference.edited = xstrdup(blob);
	*ARR_ADD(p->steps, p->step_count, p->step_cap) = copy;
	memmove(p->steps + at + 1, p->steps + at, (p->step_count - 1 - at) * sizeof copy);
	p->steps[at] = copy;
	*ARR_ADD(p->steps, p->step_count, p->step_cap) = reference;
}

static int widen(struct server_core *core, struct proposal *p, const struct host *h, struct err *e)
{
	CLEANUP_FREE char *path = xasprintf(BOUNDARY_DIR "%s", h->name);
	CLEANUP(buf_finish) struct buf text = {0};
	size_t first = p->step_count;
	char blob[REPO_ID_HEX];

	if (changes_boundary(p, h, path))
		return 0;
	buf_addf(&text, "%s%s", h->boundary,
		!*h->boundary || str_ends(h->boundary, "\n") ? "" : "\n");
	for (size_t i = 0; i < p->step_count; i++)
		if (is_new_compose_file(core, &p->steps[i], h) &&
			is_brought_up_with_permit(p, &p->steps[i], h)) {
			buf_addf(&text, "read %s\n", p->steps[i].object);
			first = i < first ? i : first;
		}
	if (first == p->step_count ||
		boundary_check(buf_str(&text), text.len, path, core->estate->catalogue, NULL))
		return 0;
	if (repo_blob(core->repo, core->accepted, path, blob, e))
		return -1;
	add_steps(p, first, path, blob, &text);
	return 0;
}

int widen_boundaries(struct server_core *core, struct proposal *p, struct err *e)
{
	for (size_t i = 0; i < p->hosts.n && p->step_count + 2 <= PROPOSAL_STEPS_MAX; i++) {
		const struct host *h = fleet_host(core->estate->fleet, p->hosts.v[i]);

		if (h && h->boundary && widen(core, p, h, e))
			return -1;
	}
	return 0;
}
