/* The boundary with which a host is enrolled. */
#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "enrol/steps.h"
#include "estate/runner/boundary.h"

#define OFFERED_MAX 200 /* lines */

/* The host chose these lines, so take only the kinds that login.sh makes. */
static bool may_offer(const char *line, const struct catalogue *c)
{
	static const char *const fixed[] = {"read /etc/sudoers", "read /etc/sudoers.d/*",
		"may package refresh all", "may package upgrade *"};
	bool known =
		(str_starts(line, "may unit restart ") || str_starts(line, "may unit reload ")) &&
		!strchr(line, '*');

	for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
		known = known || str_eq(line, fixed[i]);
	return known && !boundary_check(line, strlen(line), "", c, NULL);
}

static char *offer(const struct enrol *en, const struct enrol_host *h)
{
	struct buf text = {0};

	buf_adds(&text, "# What opsdeck's own logins may do on this host, after an approval. "
			"Anything else\n"
			"# needs a permit from the approver's login. See opsdeck-runner(7).\n");
	for (size_t i = 0; i < h->found_lines.n && i < OFFERED_MAX; i++)
		if (may_offer(h->found_lines.v[i], en->accepted->catalogue))
			buf_addf(&text, "%s\n", h->found_lines.v[i]);
	return buf_take(&text);
}

void enrol_plan_boundary(const struct enrol *en, struct enrol_host *h)
{
	const struct host *accepted = fleet_host(en->accepted->fleet, h->name);
	CLEANUP_FREE char *path = xasprintf(BOUNDARY_FOLDER "%s", h->name);
	CLEANUP_FREE char *lacks = strs_join(&h->lacks, ", ");
	CLEANUP(buf_finish) struct buf text = {0};

	if (host_is_own_account(h->host))
		return;
	if (!estate_dir_read(en->dir, path, &text, NULL)) {
		if (!boundary_check(
			    buf_str(&text), text.len, path, en->accepted->catalogue, &h->error))
			h->boundary = buf_take(&text);
	} else if (accepted && accepted->boundary) {
		h->boundary = xstrdup(accepted->boundary);
	} else if (h->lacks.n) {
		strs_addf(&h->notes, "lacks %.200s: it is watched, but cannot be changed", lacks);
	} else {
		h->boundary = offer(en, h);
	}
	if (h->boundary)
		boundary_warnings(&h->notes, h->boundary, path, en->accepted->catalogue);
}

void enrol_changed_files(struct strmap *out, const struct enrol *en)
{
	const struct enrol_host *h;

	if (!str_eq(buf_str(&en->accepted_text), buf_str(&en->new_text)))
		strmap_set(out, "fleet.yml", buf_str(&en->new_text));
	for (size_t i = 0; (h = enrol_next(en, &i));) {
		const struct host *accepted = fleet_host(en->accepted->fleet, h->name);
		CLEANUP_FREE char *path = xasprintf(BOUNDARY_FOLDER "%s", h->name);

		if (h->boundary && !(accepted && str_eq(accepted->boundary, h->boundary)))
			strmap_set(out, path, h->boundary);
	}
}
