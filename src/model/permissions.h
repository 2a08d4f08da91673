/*
 * Decides who may do what. This is the table of all requests, with the roles that may
 * send each one. Read config/roles.h next, which gives a client its role.
 */
#ifndef OPSDECK_MODEL_PERMISSIONS_H
#define OPSDECK_MODEL_PERMISSIONS_H

#include "base/err.h"

enum role { ROLE_NONE, ROLE_VIEWER, ROLE_AGENT, ROLE_OPERATOR, ROLE_COUNT };

#define ROLE_V (1u << ROLE_VIEWER)
#define ROLE_A (1u << ROLE_AGENT)
#define ROLE_O (1u << ROLE_OPERATOR)

/* Flags for what the server does before calling a request's handler, in order of execution. */
enum request_flag {
	REQ_AUDITED = 1 << 0,	/* audit the request; refused requests are always audited */
	REQ_SSH_AGENT = 1 << 1, /* ask the SSH agents for keys that were just loaded */
	REQ_FETCHES = 1 << 2,	/* fetch the ops repo's remote */
	REQ_COMMITS = 1 << 3,	/* the request makes a commit, which the client may sign */
	REQ_EXCLUSIVE = 1 << 4, /* refuse the request while a change is being applied */
	REQ_FLEET = 1 << 5,	/* refuse the request while no fleet.yml is loaded */
	REQ_HOSTS = 1 << 6,	/* the request makes hosts work, so its duration is rate-limited */
};

/*
 * One row for each request: id, name on the socket, handler, roles, flags. To add a request, add
 * its row and define the handler, whose comment gives the arguments and the answer.
 */
/* clang-format off */
#define REQUESTS(X)                                                                                \
	X(HELLO, "hello", handle_hello, ROLE_V | ROLE_A | ROLE_O, REQ_SSH_AGENT)                   \
	X(SUBSCRIBE, "subscribe", handle_subscribe, ROLE_V | ROLE_A | ROLE_O, 0)                                  \
	X(INFO, "info", handle_info, ROLE_V | ROLE_A | ROLE_O, 0)                                  \
	X(FOLLOW_LOG, "follow-log", handle_follow_log, ROLE_O, 0)                                  \
	X(DOCTOR, "doctor", handle_doctor, ROLE_O, REQ_AUDITED | REQ_SSH_AGENT)                    \
	X(STOP, "stop", handle_stop, ROLE_O, REQ_AUDITED | REQ_EXCLUSIVE)                          \
	X(SWEEP, "sweep", handle_sweep, ROLE_A | ROLE_O, REQ_AUDITED | REQ_SSH_AGENT | REQ_HOSTS)  \
	X(CANCEL, "cancel", handle_cancel, ROLE_O, REQ_AUDITED)                                    \
	X(CHECK_RUN, "check-run", handle_check_run, ROLE_A | ROLE_O, REQ_AUDITED | REQ_HOSTS)      \
	X(LOGS, "logs", handle_logs, ROLE_A | ROLE_O, REQ_AUDITED | REQ_HOSTS)                     \
	X(BROWSE, "browse", handle_browse, ROLE_A | ROLE_O, REQ_FLEET | REQ_HOSTS)                                      \
	X(READ_FILE, "read-file", handle_read_file, ROLE_O, REQ_AUDITED | REQ_FLEET | REQ_HOSTS)   \
	X(INSPECT, "inspect", handle_inspect, ROLE_A | ROLE_O,                                     \
		REQ_AUDITED | REQ_FLEET | REQ_HOSTS)                                               \
	X(ASK, "ask", handle_ask, ROLE_O, REQ_AUDITED)                                             \
	X(KEYS, "keys", handle_keys, ROLE_O, 0) /* handle_keys writes its own audit entries */     \
	X(TRUST, "trust", handle_trust, ROLE_O, REQ_AUDITED)                                       \
	X(OPTIONS, "options", handle_options, ROLE_A | ROLE_O, REQ_FLEET)                          \
	X(PROPOSE, "propose", handle_propose, ROLE_A | ROLE_O,                                     \
		REQ_AUDITED | REQ_FLEET | REQ_HOSTS)                                               \
	X(QUESTION, "question", handle_question, ROLE_A | ROLE_O, REQ_AUDITED | REQ_FLEET)         \
	X(OUTPUT, "output", handle_output, ROLE_O, 0)                                              \
	X(WITHDRAW, "withdraw", handle_withdraw, ROLE_A | ROLE_O, REQ_AUDITED)                     \
	X(EXPLAIN, "explain", handle_explain, ROLE_V | ROLE_A | ROLE_O, REQ_FLEET)                 \
	X(RIGHTS, "rights", handle_rights, ROLE_V | ROLE_A | ROLE_O, REQ_FLEET) \
	X(REVIEW, "review", handle_review, ROLE_O, REQ_AUDITED | REQ_FLEET)                        \
	X(LEAVE_OUT, "leave-out", handle_leave_out, ROLE_O, REQ_AUDITED | REQ_FLEET)               \
	X(APPROVE, "approve", handle_approve, ROLE_O,                                              \
		REQ_AUDITED | REQ_COMMITS | REQ_FETCHES | REQ_FLEET)                               \
	X(UNQUEUE, "unqueue", handle_unqueue, ROLE_O, REQ_AUDITED | REQ_FLEET)                     \
	X(CONFIRM, "confirm", handle_confirm, ROLE_O, REQ_AUDITED)                                 \
	X(REJECT, "reject", handle_reject, ROLE_O, REQ_AUDITED | REQ_COMMITS)                      \
	X(RESOLVE, "resolve", handle_resolve, ROLE_O, REQ_AUDITED | REQ_COMMITS | REQ_FLEET)       \
	X(COMMIT, "commit", handle_commit, ROLE_O, REQ_AUDITED | REQ_COMMITS | REQ_FETCHES)        \
	X(FREEZE, "freeze", handle_freeze, ROLE_O, REQ_AUDITED)                                    \
	X(ADD_AUTO, "add-auto", handle_add_auto, ROLE_O, REQ_AUDITED | REQ_FLEET)                  \
	X(STOP_AUTO, "stop-auto", handle_stop_auto, ROLE_O, REQ_AUDITED)                           \
	X(REVIEW_ADOPT, "review-adopt", handle_review_adopt, ROLE_O, REQ_AUDITED | REQ_FLEET)      \
	X(ADOPT, "adopt", handle_adopt, ROLE_O, REQ_AUDITED | REQ_COMMITS | REQ_FLEET)             \
	X(INCOMING, "incoming", handle_incoming, ROLE_V | ROLE_A | ROLE_O, REQ_FETCHES)            \
	X(ACCEPT, "accept", handle_accept, ROLE_O,                                                 \
		REQ_AUDITED | REQ_COMMITS | REQ_EXCLUSIVE | REQ_FETCHES)                           \
	X(EDIT, "edit", handle_edit, ROLE_O, REQ_AUDITED | REQ_COMMITS)          \
	X(PATCH, "patch", handle_patch, ROLE_V | ROLE_O, 0)                                        \
	X(SILENCE, "silence", handle_silence, ROLE_O, REQ_AUDITED | REQ_FLEET) \
	X(EXCEPT, "except", handle_except, ROLE_O, REQ_AUDITED | REQ_COMMITS | REQ_FLEET) \
	X(UNSILENCE, "unsilence", handle_unsilence, ROLE_O, REQ_AUDITED | REQ_COMMITS | REQ_FLEET) \
	X(NOTIFY_EXPLAIN, "notify-explain", handle_notify_explain, ROLE_V | ROLE_A | ROLE_O, 0)    \
	X(NOTIFY_TEST, "notify-test", handle_notify_test, ROLE_O, REQ_AUDITED)
/* clang-format on */

enum request {
#define X(id, name, handler, roles, flags) REQUEST_##id,
	REQUESTS(X)
#undef X
		REQUEST_COUNT
};

struct request_row {
	const char *name;
	unsigned roles; /* bit mask of the roles that may send the request */
	unsigned flags; /* bits from enum request_flag */
};

extern const struct request_row request_table[REQUEST_COUNT];

/* Look up a request by name. Return REQUEST_COUNT for an unknown name. */
enum request request_parse(const char *name);
bool request_allowed(enum request r, enum role role);
/* Fail with ERR_REFUSED unless `role` may send r, which must be a known request. */
int request_authorize(enum request r, enum role role, struct err *e) WARN_UNUSED;
bool request_is(enum request r, unsigned flags);
const char *role_name(enum role r);
bool role_parse(const char *s, enum role *out);

#endif
