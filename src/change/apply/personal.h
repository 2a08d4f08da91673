/*
 * The approver's own login, for one plan with the identity `personal`. It takes the place of the
 * apply login, and the approver's SSH agent signs for it. Nothing of it is stored.
 */
#ifndef OPSDECK_CHANGE_APPLY_PERSONAL_H
#define OPSDECK_CHANGE_APPLY_PERSONAL_H

#include <stdbool.h>

struct apply_env;
struct decision;
struct personal;
struct proposal;
struct req;

/* Takes `logins`, and must answer `r`. */
typedef void personal_fn(struct req *r, struct personal *logins);

/* Log in to each host that the plan changes, with the agent that came with the request. Then call
 * `fn`. If a login fails, fail the request instead. */
void personal_log_in(struct req *r, const struct proposal *plan, personal_fn *fn);
/* Log out, and close the connection to the agent. NULL is fine. */
void personal_free(struct personal *p);

/* Make `env` use these logins. It borrows from `p`. */
void personal_use(const struct personal *p, struct apply_env *env);
/* Add to the approval its identity for the commit, "personal (max@web1, root@pve1)", and the hosts
 * on which the apply login works. */
void personal_record(const struct personal *p, struct decision *d);

#endif
