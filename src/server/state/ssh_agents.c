#include "config.h"

#include "server/state/ssh_agents.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/event/loop.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "io/ssh/common/agent.h"
#include "io/ssh/ssh.h"

#define AGENTS_MAX 8
#define ANSWER_MS 5000 /* timeout for an SSH agent, which can hang if forwarded */
#define REFRESH_MS 60000

struct waiter {
	struct req *req;
	void (*then)(struct req *r);
};

struct ssh_agents {
	struct server_core *core;
	struct strs sockets; /* paths of the SSH agents' sockets, newest first */
	char *current;
	char keys[SHA256_HEX]; /* hash of the last non-empty list of keys from an SSH agent */
	size_t asking;	       /* index of the SSH agent socket that is being queried */
	bool foreign_socket;   /* true if the newest SSH agent is another user's, so is unusable */
	struct agent_call *call;
	struct loop_timer *timer; /* timeout of the query to an SSH agent, or the next refresh */
	struct waiter *waiters;
	size_t waiter_count, waiter_cap;
};

/* The state of the SSH agents; NULL until ssh_agents_start. */
CORE_PART(agents_of, struct ssh_agents *, NULL)

static void refresh(void *arg);
static void request_keys(struct ssh_agents *a);

/* Cancel any pending query to an SSH agent, and replace the timer. */
static void set_timer(struct ssh_agents *a, int64_t ms, loop_timer_fn *fn)
{
	agent_cancel(a->call);
	a->call = NULL;
	loop_timer_del(a->timer);
	a->timer = loop_timer_add(a->core->loop, ms, fn, a);
}

/*
 * Switch to an SSH agent. `keys` is the agent's key list, or NULL. Hosts that refused a login are
 * tried again only when the list changes, because hosts count failed logins.
 */
static void use_agent(struct ssh_agents *a, const char *socket, const struct buf *keys)
{
	char before[SHA256_HEX];

	memcpy(before, a->keys, sizeof before);
	if (keys)
		sha256_hex(a->keys, keys->data, keys->len);
	str_set(&a->current, socket);
	ssh_use_agent(a->core->transports[TRANSPORT_SSH], socket, !str_eq(before, a->keys));
	set_timer(a, REFRESH_MS, refresh);
	for (size_t i = 0; i < a->waiter_count; i++)
		a->waiters[i].then(a->waiters[i].req);
	a->waiter_count = 0;
}

static void try_next_agent(void *arg)
{
	struct ssh_agents *a = arg;

	if (++a->asking < a->sockets.n)
		request_keys(a);
	else
		use_agent(a, a->foreign_socket ? NULL : a->sockets.v[0], NULL);
}

static void on_keys(void *arg, const struct buf *answer, const struct err *e)
{
	struct ssh_agents *a = arg;

	if (!a->asking)
		a->foreign_socket = e->code == ERR_REFUSED;
	a->call = NULL;
	if (answer && agent_lists_a_key(answer))
		use_agent(a, a->sockets.v[a->asking], answer);
	else
		try_next_agent(a);
}

static void request_keys(struct ssh_agents *a)
{
	CLEANUP(buf_finish) struct buf request = {0};

	set_timer(a, ANSWER_MS, try_next_agent);
	agent_write_list(&request);
	a->call = agent_ask(a->core->loop, a->sockets.v[a->asking], &request, on_keys, a);
}

static void refresh(void *arg)
{
	struct ssh_agents *a = arg;

	a->asking = 0;
	request_keys(a);
}

/* Put an SSH agent's socket first in the list, and drop deleted sockets. False if unchanged. */
static bool add_socket(struct ssh_agents *a, const char *socket)
{
	CLEANUP(strs_finish) struct strs old = {0};

	if (!str_starts(socket, "/") || strlen(socket) >= PATH_MAX ||
		(a->sockets.n && str_eq(a->sockets.v[0], socket)))
		return false;
	old = a->sockets;
	a->sockets = (struct strs){0};
	strs_add(&a->sockets, socket);
	for (size_t i = 0; i < old.n && a->sockets.n < AGENTS_MAX; i++)
		if (!str_eq(old.v[i], socket) && !access(old.v[i], F_OK))
			strs_add(&a->sockets, old.v[i]);
	return true;
}

void ssh_agents_refresh(struct req *r, void (*then)(struct req *r))
{
	struct server_core *core = r->core;
	struct ssh_agents *a = *agents_of(core);
	bool may_choose = core->on_demand && r->uid == (long)getuid() && !core->config.agent;
	bool is_new = r->role == ROLE_OPERATOR && may_choose &&
		      add_socket(a, doc_get_str(r->args, "ssh_agent", NULL));

	if (r->role != ROLE_OPERATOR || !a->sockets.n) {
		then(r);
		return;
	}
	*ARR_ADD(a->waiters, a->waiter_count, a->waiter_cap) = (struct waiter){r, then};
	if (is_new || !a->call)
		refresh(a);
}

const char *ssh_agents_current(const struct server_core *core)
{
	return *agents_of(core) ? (*agents_of(core))->current : NULL;
}

void ssh_agents_start(struct server_core *core)
{
	struct ssh_agents *a = xcalloc(1, sizeof *a);

	a->core = core;
	*agents_of(core) = a;
	if (add_socket(a, core->config.agent ? core->config.agent : getenv("SSH_AUTH_SOCK")))
		use_agent(a, a->sockets.v[0], NULL);
}

void ssh_agents_stop(struct server_core *core)
{
	CLEANUP_FREE struct ssh_agents *a = *agents_of(core);

	if (!a)
		return;
	agent_cancel(a->call);
	loop_timer_del(a->timer);
	strs_finish(&a->sockets);
	free(a->current);
	free(a->waiters);
	*agents_of(core) = NULL;
}
