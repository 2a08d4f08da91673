#include "config.h"

#include "server/state/agent_identity.h"

#include <stdlib.h>
#include <unistd.h>

#include "config/roles.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "server/state/core.h"
#include "store/write.h"

#define UNNAMED "agent"
#define SHARED "agent_shared" /* store key for the name of an agent with an operator's uid */

static int store_agent_state(struct server_core *core, bool seen, bool separated, struct err *e)
{
	if (seen && store_set(core->store, "agent_seen", "1", e))
		return -1;
	return store_set(core->store, "agent_separated", separated ? "1" : "0", e);
}

static bool has_separate_account(const struct server_core *core)
{
	return roles_agent_separated(core->config.roles, core->on_demand, getuid());
}

int agent_start(struct server_core *core, struct err *e)
{
	const struct strs *agents = &core->config.roles[ROLE_AGENT];
	CLEANUP_FREE char *shared = store_get(core->store, SHARED);
	bool separated = has_separate_account(core);
	int rc = 0;

	/* Stop warning of a shared account once serve.yml gives the agent a separate account. */
	if (shared && separated &&
		(strs_has(agents, shared) || (agents->n && str_eq(shared, UNNAMED))))
		rc = store_set(core->store, SHARED, NULL, e);
	else if (shared)
		separated = false;
	return rc ? -1 : store_agent_state(core, agents->n > 0, separated, e);
}

int agent_named(const struct req *r, const char **out, struct err *e)
{
	const struct doc *name = doc_get(r->args, "agent");

	*out = r->lowered ? UNNAMED : NULL;
	if (!name || doc_type(name) == DOC_NULL)
		return 0;
	if (!doc_str(name) || !name_is_valid(doc_str(name)))
		return err_set(e, ERR_INPUT,
			"--agent needs a name of lower-case letters, digits, `-`, `_` and `.`");
	*out = doc_str(name);
	return 0;
}

char *agent_proposer(const struct req *r, const char *agent)
{
	if (!agent || (str_eq(agent, r->user) && !r->lowered))
		return xstrdup(r->user);
	return xasprintf("%s (by %s)", agent, r->user);
}

static int put_shared(struct server_core *core, const char *agent, struct err *e)
{
	return store_set(core->store, SHARED, agent, e) ? -1
							: store_agent_state(core, true, false, e);
}

int agent_runs_as_operator(struct server_core *core, struct err *e)
{
	CLEANUP_FREE char *shared = store_get(core->store, SHARED);

	return shared ? 0 : put_shared(core, UNNAMED, e);
}

int agent_proposed(const struct req *r, const char *agent, struct err *e)
{
	struct server_core *core = r->core;
	char *shared;
	int rc = 0;

	if (r->role != ROLE_AGENT || r->lowered) {
		if (!agent)
			return 0; /* the proposer is a person, not an agent */
		return put_shared(core, agent, e);
	}
	shared = store_get(core->store, SHARED);
	if (shared && str_eq(shared, r->user))
		rc = store_set(core->store, SHARED, NULL, e);
	else if (shared && str_eq(shared, agent)) /* agents can fake names: keep the warning */
		rc = store_set(core->store, SHARED, UNNAMED, e) ? -1 : 1;
	else if (shared)
		rc = 1; /* another agent still runs under an operator's uid */
	free(shared);
	return rc < 0 ? -1
		      : store_agent_state(core, true, rc == 0 && has_separate_account(core), e);
}
