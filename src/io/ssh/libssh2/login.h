/*
 * Log in on a session's connection: handshake, check the host key, offer keys. A host whose key is
 * not known is never offered anything.
 */
#ifndef OPSDECK_IO_SSH_LIBSSH2_LOGIN_H
#define OPSDECK_IO_SSH_LIBSSH2_LOGIN_H

#include "base/buf.h"
#include "io/ssh/common/shared.h"

struct login *login_new(struct session *s);
void login_free(struct login *l);

/* Continue the login without blocking. STEP_DONE means logged in. */
enum step_result login_step(struct login *l, struct err *e);

/* True once a key was offered. Do not retry such a login: the host may count failures. */
bool login_offered(const struct login *l);
/* Whether the host refused every key. */
bool login_refused(const struct login *l);
/* Say why a login has not finished in time, given the first bytes from the host. */
const char *login_explain_delay(const struct buf *greeting, bool offered);

#endif
