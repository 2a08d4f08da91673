#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "server/change/state/state.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/references.h"

/* References store numeric user and group ids. The only name that can be resolved is root. */
static bool same_id(const char *name, int64_t id)
{
	long long n;

	if (!name) /* the step leaves the owner or group unchanged */
		return true;
	if (str_eq(name, "root"))
		return id == 0;
	return str_int(name, 0, UINT32_MAX, &n) && n == id;
}

static bool same_owner_and_mode(const struct refs *refs, const struct step *s, const char *check)
{
	CLEANUP(manifest_finish) struct manifest m = {0};
	const struct manifest_entry *entry;
	const char *mode = strmap_get(&s->params, "mode");
	bool same = false;

	if (refs_manifest(&m, refs, s->host, check)) {
		entry = manifest_get(&m, s->object + 1);
		same = entry && str_eq(entry->type, "file") &&
		       (!mode || entry->mode == strtoul(mode, NULL, 8)) &&
		       same_id(strmap_get(&s->params, "owner"), entry->uid) &&
		       same_id(strmap_get(&s->params, "group"), entry->gid);
	}
	return same;
}

/* The reference copy of /etc/x is refs/HOST/CHECK/etc/x, beside refs/HOST/CHECK/MANIFEST. */
static bool step_restores_reference(
	const struct server_core *core, const struct step *s, const char *check)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s/%s%s", s->host, check, s->object);
	const struct reference_file *copy = refs_find(core->refs, path + strlen("refs/"));

	/* A verdict must not tell whether the proposer has guessed a secret file. */
	return copy && !fleet_reference_is_secret(core->estate->fleet, path) &&
	       copy->len == s->content_len && !memcmp(copy->data, s->content, s->content_len) &&
	       same_owner_and_mode(core->refs, s, check);
}

bool *change_restores(const struct server_core *core, const struct proposal *p)
{
	const struct catalogue *c = core->estate->catalogue;
	bool *out = xcalloc(p->step_count + 1, sizeof *out);

	for (size_t i = 0; i < p->step_count; i++)
		for (size_t k = 0; !out[i] && k < c->check_count; k++)
			out[i] = step_is(&p->steps[i], TYPE_FILE) &&
				 step_shows_file(&p->steps[i]) &&
				 step_restores_reference(core, &p->steps[i], c->checks[k].name);
	return out;
}
