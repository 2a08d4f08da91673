#include "config.h"

#include "server/repo/remote.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/child.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strs.h"
#include "server/state/core.h"
#include "server/state/ssh_agents.h"
#include "server/repo/incoming.h"
#include "io/git/repo.h"
#include "store/write.h"

#define GIT "/usr/bin/git"
#define FETCH_MS 15000
#define PUSH_MS 60000
#define FAILED_MS 60000	     /* delay before a failed fetch is retried */
#define EVERY_MS (5 * 60000) /* interval between background fetches */
#define PACK_MS 3600000
#define PACK_EVERY_MS (24 * 3600000)

struct fetch_waiter {
	remote_fn *fn;
	void *arg;
};

struct remote {
	struct server_core *core;
	struct child *child; /* the running git process, or NULL */
	char *name, *branch; /* the remote's name, and the branch to push */
	char commit[REPO_ID_HEX];
	struct fetch_waiter *waiters; /* callbacks to run when the fetch ends */
	size_t waiter_count, waiter_cap;
	bool fetched, failed;
	int64_t fetched_ms;   /* monotonic time when the last fetch ended */
	struct child *packer; /* the running git gc, or NULL */
	int64_t pack_ms;      /* monotonic time when git gc is due */
};

/* Kill git without calling the waiting callbacks. */
static void remote_finish(void *state)
{
	struct remote *m = state;

	child_kill(m->child);
	child_kill(m->packer);
	free(m->waiters);
	free(m->name);
	free(m->branch);
}

CORE_PART(state_of, struct remote, remote_finish)

static struct remote *remote_of(struct server_core *core)
{
	state_of(core)->core = core;
	return state_of(core);
}

/* Find the current branch and the remote to push to. Return false if there is no remote. */
static bool find_remote(struct remote *m)
{
	struct repo_head head;

	free(m->name);
	free(m->branch);
	m->name = m->branch = NULL;
	if (repo_head(m->core->repo, &head, NULL))
		return false;
	m->branch = xstrdup(head.branch);
	repo_head_finish(&head);
	m->name = repo_remote(m->core->repo, m->branch);
	return m->name;
}

static void git_env(struct strs *env, const struct server_core *core)
{
	struct buf ssh = {0};

	strs_add(env, "LC_ALL=C");
	strs_add(env, "PATH=/usr/sbin:/usr/bin:/sbin:/bin");
	strs_add(env, "GIT_TERMINAL_PROMPT=0");
	strs_add_env(env, "HOME");
	strs_add_env(env, "XDG_CONFIG_HOME");
	if (ssh_agents_current(core))
		strs_addf(env, "SSH_AUTH_SOCK=%s", ssh_agents_current(core));
	if (!core->config.deploy)
		return;
	buf_adds(&ssh, "GIT_SSH_COMMAND=ssh -o BatchMode=yes -o IdentitiesOnly=yes -i ");
	shell_quote(&ssh, core->config.deploy);
	buf_adds(&ssh, " -o ");
	buf_adds(&ssh, "UserKnownHostsFile='~/.ssh/known_hosts ");
	buf_adds(&ssh, core->paths.known_hosts);
	buf_adds(&ssh, "'");
	strs_take(env, buf_take(&ssh));
}

/* Start git fetch or git push, with the repository's hooks disabled. */
static int start_git(struct remote *m, const char *verb, const char *option, const char *refs,
	int64_t deadline_ms, child_done_fn *fn, struct err *e)
{
	const char *const argv[] = {GIT, "-C", m->core->paths.repo, "-c",
		"core.hooksPath=/dev/null", "-c", "gc.auto=0", verb, "--quiet", option, "--",
		m->name, refs, NULL};
	CLEANUP(strs_finish) struct strs env = {0};

	git_env(&env, m->core);
	return child_start(&m->child, m->core->loop,
		&(struct child_spec){.argv = argv,
			.env = (const char *const *)env.v,
			.out_max = 65536,
			.err_max = 65536,
			.deadline_ms = deadline_ms},
		fn, m, e);
}

/* True if the remote lacks the accepted commit and a push would need no force. */
static bool may_push(struct remote *m, bool *lacks)
{
	const char *accepted = m->core->accepted;
	char tip[REPO_ID_HEX];
	bool has = false, descends = true;

	repo_remote_tip(m->core->repo, m->name, m->branch, tip);
	if (*tip && (repo_descends(m->core->repo, tip, accepted, &has, NULL) ||
			    repo_descends(m->core->repo, accepted, tip, &descends, NULL)))
		descends = false;
	*lacks = !has;
	return !has && descends;
}

/* Store why pushing fails, and since when. If `why` is NULL, clear both. */
static void store_state(struct remote *m, const char *why)
{
	struct store *store = m->core->store;
	CLEANUP_FREE char *since = store_get(store, "unpushed_ms"),
			  *was = store_get(store, "remote_error");
	char now[24];
	struct err e = {0};

	snprintf(now, sizeof now, "%" PRId64, clock_wall(m->core->clock));
	if (!since)
		since = xstrdup(now);
	if (why && !str_eq(was, why))
		log_line(m->core->log, LOG_LEVEL_WARN, "%s", why);
	if (!str_eq(was, why) && (store_set(store, "unpushed_ms", why ? since : NULL, &e) ||
					 store_set(store, "remote_error", why, &e)))
		log_line(m->core->log, LOG_LEVEL_ERROR, "%s", e.msg);
}

/* Describe a failure by git's first "fatal:" or "error:" line. The caller frees the result. */
static char *describe_failure(
	const struct remote *m, const char *verb, const struct child_result *r)
{
	const char *message = buf_str(&r->err), *line = strstr(message, "fatal: ");

	if (!line)
		line = strstr(message, "error: ");
	if (!line)
		line = message;
	return r->timed_out ? xasprintf("%s: cannot %s: no answer", m->name, verb)
			    : xasprintf("%s: cannot %s: %.*s", m->name, verb,
				      (int)strcspn(line, "\n"), line);
}

static void call_waiters(struct remote *m)
{
	CLEANUP_FREE struct fetch_waiter *v = m->waiters;
	size_t n = m->waiter_count;

	m->waiters = NULL;
	m->waiter_count = m->waiter_cap = 0;
	for (size_t i = 0; i < n; i++)
		v[i].fn(v[i].arg);
}

static void on_pushed(void *arg, struct child_result *r)
{
	struct remote *m = arg;
	struct err e = {0};
	char *why;

	m->child = NULL;
	if (r->exit_status == 0 && !r->timed_out) {
		if (repo_set_remote_tip(m->core->repo, m->name, m->branch, m->commit, &e))
			log_line(m->core->log, LOG_LEVEL_WARN, "%s", e.msg);
		store_state(m, NULL);
	} else {
		why = describe_failure(m, "push", r);
		store_state(m, why);
		free(why);
		m->fetched = false; /* fetch again: somebody else may have pushed */
	}
	if (m->waiter_count) {
		m->fetched = false;
		remote_fetch(m->core, 0, NULL, NULL);
	} else if (m->fetched && !str_eq(m->commit, m->core->accepted)) {
		remote_push(m->core); /* another commit was accepted during the push */
	}
}

void remote_push(struct server_core *core)
{
	struct remote *m = remote_of(core);
	struct err e = {0};
	CLEANUP_FREE char *refs = NULL;
	bool lacks;

	if (m->child || !core->accepted || core->unconfirmed || !find_remote(m))
		return;
	if (!may_push(m, &lacks)) {
		store_state(m, lacks ? "the remote has commits that are not accepted yet" : NULL);
		return;
	}
	snprintf(m->commit, sizeof m->commit, "%s", core->accepted);
	refs = xasprintf("%s:refs/heads/%s", m->commit, m->branch);
	if (start_git(m, "push", "--no-verify", refs, PUSH_MS, on_pushed, &e))
		store_state(m, e.msg);
}

static void end_fetch(struct remote *m, const char *why)
{
	bool lacks;

	m->fetched = true;
	m->failed = why;
	m->fetched_ms = clock_mono(m->core->clock);
	if (why) {
		may_push(m, &lacks);
		if (lacks)
			store_state(m, why);
	}
	incoming_refresh(m->core, false);
	call_waiters(m);
	if (!why)
		remote_push(m->core);
}

static void on_fetched(void *arg, struct child_result *r)
{
	struct remote *m = arg;
	CLEANUP_FREE char *why =
		r->exit_status || r->timed_out ? describe_failure(m, "fetch", r) : NULL;

	m->child = NULL;
	end_fetch(m, why);
}

static bool is_fresh(const struct remote *m, int64_t max_age_ms)
{
	int64_t age = clock_mono(m->core->clock) - m->fetched_ms;

	return m->fetched && age < (m->failed ? FAILED_MS : max_age_ms);
}

void remote_fetch(struct server_core *core, int64_t max_age_ms, remote_fn *fn, void *arg)
{
	struct remote *m = remote_of(core);
	struct err e = {0};
	CLEANUP_FREE char *refs = NULL;

	if (!m->child && (!core->accepted || is_fresh(m, max_age_ms) || !find_remote(m))) {
		if (fn)
			fn(arg);
		call_waiters(m);
		return;
	}
	if (fn)
		*ARR_ADD(m->waiters, m->waiter_count, m->waiter_cap) =
			(struct fetch_waiter){.fn = fn, .arg = arg};
	if (m->child) /* git is already fetching, or will fetch when its push ends */
		return;
	refs = xasprintf("+refs/heads/*:refs/remotes/%s/*", m->name);
	if (start_git(m, "fetch", "--no-tags", refs, FETCH_MS, on_fetched, &e))
		end_fetch(m, e.msg);
}

static void on_packed(void *arg, struct child_result *r)
{
	struct remote *m = arg;

	m->packer = NULL;
	repo_reopen(m->core->repo);
	if (r->exit_status)
		log_line(m->core->log, LOG_LEVEL_WARN, "git gc failed: %s",
			r->timed_out ? "it took too long" : buf_str(&r->err));
}

/* libgit2 never packs the objects that it writes. Leave refs and reflogs alone, because a lock on
 * them would make a commit fail. */
static void start_packing(struct remote *m)
{
	const char *const argv[] = {GIT, "-C", m->core->paths.repo, "-c",
		"core.hooksPath=/dev/null", "-c", "gc.autoDetach=false", "-c", "gc.packRefs=false",
		"-c", "gc.reflogExpire=never", "-c", "gc.reflogExpireUnreachable=never", "gc",
		"--auto", "--quiet", NULL};
	const struct child_spec spec = {.argv = argv, .err_max = 1024, .deadline_ms = PACK_MS};
	struct err e;

	m->pack_ms = clock_mono(m->core->clock) + PACK_EVERY_MS;
	if (child_start(&m->packer, m->core->loop, &spec, on_packed, m, &e))
		log_line(m->core->log, LOG_LEVEL_WARN, "%s", e.msg);
}

void remote_upkeep(struct server_core *core)
{
	struct remote *m = remote_of(core);
	CLEANUP_FREE char *unpushed = store_get(core->store, "unpushed_ms");

	if (!m->fetched || unpushed || clock_mono(core->clock) - m->fetched_ms >= EVERY_MS)
		remote_fetch(core, 0, NULL, NULL);
	/* A server that runs on demand works in the user's clone, which their own git packs. */
	if (!core->on_demand && !m->packer && clock_mono(core->clock) >= m->pack_ms)
		start_packing(m);
}
