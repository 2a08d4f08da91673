#include "config.h"

#include "io/ssh/mux/jump.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/event/loop.h"
#include "base/mem.h"
#include "io/ssh/mux/mux.h"

#define LOGIN_MS 60000	  /* timeout for logging in to a jump host */
#define REFUSED_MS 300000 /* pause after a refused login, so that the host does not ban us */
#define UNUSED_MS REFUSED_MS

static void jump_free(struct jump *j)
{
	struct jump **link = &j->master->ssh->jumps;

	while (*link != j)
		link = &(*link)->next;
	*link = j->next;
	loop_timer_del(j->unused);
	mux_free(j->first_command);
	master_free(j->master);
	free(j->id);
	free(j);
}

/* True if this jump host connection can be reused, or was refused too recently to try again. */
static bool is_current(const struct jump *j)
{
	const struct master *m = j->master;
	int64_t age = now_ms(m->ssh) - j->started_ms;

	if (j->retired)
		return false;
	if (!m->child)
		return m->fault == FAULT_REFUSED && age < REFUSED_MS;
	return m->was_up || (j->users && age < LOGIN_MS);
}

struct jump *jump_acquire(struct ssh *ssh, const struct stop *to, const struct master *via)
{
	const struct master_spec spec = {.to = to, .via = via, .key = ssh->key[IDENTITY_READ]};
	const struct config_watch *settings = &ssh->openssh.settings;
	CLEANUP_FREE char *id = xasprintf("%s %s %s %d %s %u", to->at.user ? to->at.user : "",
		config_watch_alias(settings, &to->at), to->at.key_name, to->at.port,
		via ? via->socket : "", settings->version);
	struct jump *j = ssh->jumps;

	while (j && !(str_eq(j->id, id) && is_current(j)))
		j = j->next;
	if (!j) {
		j = xcalloc(1, sizeof *j);
		*j = (struct jump){
			.next = ssh->jumps, .id = xstrdup(id), .started_ms = now_ms(ssh)};
		j->master = master_new(ssh, &spec);
		ssh->jumps = j;
	}
	loop_timer_del(j->unused);
	j->unused = NULL;
	j->users++;
	return j;
}

static void on_unused(void *arg)
{
	struct jump *j = arg;

	j->unused = NULL;
	jump_free(j);
}

void jump_release(struct jump *j)
{
	if (!j || --j->users)
		return;
	if (is_current(j))
		j->unused = loop_timer_add(j->master->ssh->loop, UNUSED_MS, on_unused, j);
	else
		jump_free(j);
}

enum step_result jump_poll(struct jump *j)
{
	enum step_result r = master_poll(j->master);
	int ends[3];

	/* Run a command on the jump host, so that sshd sets TCP_NODELAY and forwards quickly. */
	if (r == STEP_DONE && !j->first_command) {
		j->first_command = mux_new(j->master, NULL, NULL);
		if (mux_command(j->first_command, "true", ends))
			for (int i = 0; i < 3; i++)
				close(ends[i]);
	}
	return r;
}

void jump_retire(struct ssh *ssh, bool all)
{
	struct jump *next;

	for (struct jump *j = ssh->jumps; j; j = next) {
		next = j->next;
		j->retired |= all || !j->master->was_up;
		if (j->retired && !j->users)
			jump_free(j);
	}
}
