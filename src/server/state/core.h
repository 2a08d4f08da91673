/*
 * src/server/state/ has what the parts of the running server share. struct server_core holds
 * the store, repo, transports and configuration; struct req is a client's request that has not been
 * answered yet.
 */
#ifndef OPSDECK_SERVER_STATE_CORE_H
#define OPSDECK_SERVER_STATE_CORE_H

#include <stdint.h>

#include "model/permissions.h"
#include "base/err.h"
#include "base/log.h"
#include "base/strs.h"
#include "model/fleet/host.h"

struct aside;
struct clock;
struct doc;
struct estate;
struct loop;
struct notify_channel;
struct reader;
struct redact;
struct refs;
struct repo;
struct socket_server;
struct store;
struct sweep;
struct transport;
struct worker_pool;

/* The server's absolute paths. The struct owns the strings. */
struct server_paths {
	char *repo;
	char *state; /* the store's directory */
	char *socket;
	char *config;	   /* path of the serve.yml that was read; or NULL */
	char *plans;	   /* directory of the plan files, with mode 0700 */
	char *known_hosts; /* path of opsdeck's own known_hosts, not ~/.ssh/known_hosts */
	char *data;	   /* directory of the installed checks/, runbooks/ and themes/ */
	char *self;	   /* path of this executable, for starting worker processes */
};

/* Selects the alarms for which the agent is started. An empty list matches everything. */
struct ask_rule {
	struct strs checks, hosts, states; /* names to match; `hosts` may also name groups */
};

/* How to start the agent for a question. */
struct ask_config {
	struct strs run; /* the agent's command; empty if none is configured */
	char *user;	 /* the user as whom sudo runs the agent; or NULL */
	char *ssh;	 /* the LOGIN@HOST at which ssh runs the agent; or NULL */
	char *key;	 /* private key file for the ssh login; or NULL */
	int64_t timeout_ms;
	struct ask_rule *rules;
	size_t rule_count, rule_cap;
	int64_t per_day; /* maximum number of automatic starts of the agent in 24 hours */
};

/* The settings of serve.yml. All lists may be empty. */
struct server_config {
	struct strs roles[ROLE_COUNT]; /* each role's members: user names, @groups or uids */
	char *key[IDENTITY_COUNT];     /* private key files; NULL = SSH agent or default keys */
	char *deploy; /* private key file for the ops repo's remote; NULL = git's default */
	char *agent;  /* socket of an SSH agent; NULL = see ssh_agents.h */
	struct notify_channel *channels;
	size_t channel_count;
	struct ask_config ask;
	char *heartbeat; /* file with the URL to ping after each sweep; or NULL */
	enum log_level log_level;
};

struct server_core {
	struct loop *loop;
	struct aside *aside; /* for work on long texts */
	const struct clock *clock;
	struct log *log;
	struct store *store;
	struct reader *reader; /* read-only handle of the store */
	struct repo *repo;
	/*
	 * The configuration of the accepted commit; NULL until a commit has been loaded. To keep
	 * pointers into the configuration across callbacks, use core_hold or core_borrow.
	 */
	struct estate *estate;
	struct estate **retired; /* replaced configurations that may still be in use */
	size_t retired_count, retired_cap;
	int borrows;
	struct refs *refs; /* the references of the accepted commit */
	struct transport *transports[TRANSPORT_TYPE_COUNT];
	struct worker_pool *pool;
	struct server_paths paths;
	struct server_config config;
	char *accepted;	  /* hex id of the accepted commit; NULL if there is none yet */
	bool unconfirmed; /* true if the store was lost, and an operator must confirm the accepted
			     commit (from refs/opsdeck/accepted) before anything is approved */
	unsigned char estate_key[32]; /* key for the tokens that replace secrets */
	bool on_demand;
	int holds;	     /* number of unreleased core_hold calls */
	int64_t holds_taken; /* counts core_hold calls, to detect that a change ran meanwhile */
	bool stopping;
	bool has_queue;	       /* true if approved changes wait for their start */
	int64_t stay_until_ms; /* wall-clock time by which scheduled changes are reported */
	struct sweep *sweep;
	struct core_state *parts; /* the modules' private state; see core_part */
	struct socket_server *socket;
	int64_t sweeps_stored;	/* number of full sweeps that left nothing unsaved or overdue */
	struct err store_error; /* the store's last failure; cleared when a sweep was stored */
};

/* A module's private state in the server. `finish` frees the state's members, and may be NULL. */
struct core_part {
	size_t size;
	void (*finish)(void *state);
};

/* Return a module's private state, which starts zeroed and is valid until the server stops. */
void *core_part(const struct server_core *core, const struct core_part *part);
/* Define `static TYPE *NAME(core)`, which returns a module's private state. */
#define CORE_PART(name, type, finish)                                                              \
	static type *name(const struct server_core *core)                                          \
	{                                                                                          \
		static const struct core_part part = {sizeof(type), finish};                       \
                                                                                                   \
		return core_part(core, &part);                                                     \
	}
/* Finish and free the state of all modules, the newest first. */
void core_free_parts(struct server_core *core);

/* Keep the server running: until core_release, the server neither exits when idle nor obeys `stop`.
 * Used while a change is applied or committed. */
void core_hold(struct server_core *core);
void core_release(struct server_core *core);

/* Fail with ERR_BUSY while a change is being applied or committed (see core_hold). */
int core_check_idle(const struct server_core *core, struct err *e) WARN_UNUSED;
/* Fail with ERR_CONFLICT if no fleet.yml has been accepted and loaded. */
int core_check_fleet(const struct server_core *core, struct err *e) WARN_UNUSED;

/* True if even an on-demand server must stay and sweep without a client, for queued changes. */
bool core_must_stay(const struct server_core *core);
/* Stop the server after the current event, or when the last hold is released. */
void core_stop(struct server_core *core);

/* Keep the configuration from being freed until core_return. This does not delay a shutdown. */
void core_borrow(struct server_core *core);
void core_return(struct server_core *core);
/* Free a replaced configuration as soon as nothing uses it. NULL is allowed. */
void core_retire(struct server_core *core, struct estate *old);

/* Return the settings for replacing secrets with tokens. The result points to the key in `core`. */
struct redact core_redact(const struct server_core *core);

/* ---- requests ---- */

/* A client's request. Stays valid, even after a disconnect, until req_answer or req_fail. */
struct req {
	struct server_core *core;
	enum request request;
	enum role role;
	bool lowered; /* true if an operator's connection has asked for the role of an agent */
	long uid;
	const char *user;	  /* the sender's login name or decimal uid; owned by the request */
	const struct doc *args;	  /* the request's arguments as a map; untrusted */
	struct server_conn *conn; /* the client's connection; NULL after a disconnect */
	bool fetched;		  /* true if the git remote has been fetched for this request */
	bool must_fetch;	  /* true to fetch the git remote, then call the handler again */
	int64_t id;
	int64_t received_ms;	     /* monotonic time when the request arrived */
	void (*deferred)(void *arg); /* continues the request in a later event loop iteration */
	void *deferred_arg;
	struct req *next, **link; /* the socket's list of unanswered requests */
};

/* Return -1 to fail the request with *e. Otherwise call exactly one of req_answer and req_fail, now
 * or later from a callback. */
typedef int req_handler(struct req *r, struct err *e);
#define X(id, name, handler, roles, flags) req_handler handler;
REQUESTS(X)
#undef X

/* Send the response, and free the request and `result`. NULL sends {}. */
void req_answer(struct req *r, struct doc *result);
void req_fail(struct req *r, const struct err *e);
/* Send and free a progress message. It is dropped if the client is too slow or has left. */
void req_progress(struct req *r, struct doc *progress);
/* Continue request `r` with fn(arg) in a later event loop iteration. The time spent there counts
 * towards the sender's rate limit. Do not answer or defer `r` before `fn` runs. */
void req_defer(struct req *r, void (*fn)(void *arg), void *arg);
/* Charge the sender's rate limit for work outside the handler. Only core, role and uid are used. */
void req_charge(const struct req *r, int64_t server_ms, int64_t hosts_ms);

/* Get a string argument, borrowed from the request. NULL with ERR_INPUT if missing. */
const char *req_str(const struct req *r, const char *key, struct err *e) WARN_UNUSED;

/*
 * Append an audit row for an effect of a request, in the sender's name. The request itself is
 * already audited. Takes ownership of `detail`, which may be NULL. Fails only if the store does.
 */
int req_audit(const struct req *r, const char *what, const char *subject, struct doc *detail,
	struct err *e) WARN_UNUSED;
/* Like req_audit, for what the server does by itself, such as retries and expiry. */
int core_audit(struct server_core *core, const char *what, const char *subject, struct doc *detail,
	struct err *e) WARN_UNUSED;

#endif
