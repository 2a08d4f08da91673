#include "config.h"

#include "model/pending_decisions.h"

#include <string.h>

#include "base/mem.h"

const char *pending_key_host(const char *id)
{
	return str_starts(id, PENDING_KEY) ? id + strlen(PENDING_KEY) : NULL;
}

bool pending_is_id(const char *id)
{
	return str_eq(id, PENDING_COMMITS) || pending_key_host(id);
}

const char *pending_how_to_reject(const char *id)
{
	if (pending_key_host(id))
		return "the key stays untrusted until you approve it: fix the host, or remove it";
	return "to reject commits, undo them with `git revert`, and approve the result";
}

void pending_list(struct strmap *out, const struct snapshot *s)
{
	if (s->mirror)
		return;
	if (s->incoming)
		strmap_set(out, PENDING_COMMITS, "new commits in the ops repo");
	for (size_t i = 0; i < s->finding_count; i++) {
		CLEANUP_FREE char *id = NULL;

		if (s->findings[i].condition != CONDITION_HOST_KEY)
			continue;
		id = xasprintf(PENDING_KEY "%s", s->findings[i].host);
		strmap_set(out, id, "unknown or changed host key");
	}
}
