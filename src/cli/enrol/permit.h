/*
 * Installs on hosts the permits that the server asks for after an approval, with the operator's own
 * ssh and sudo. The server is not trusted: it gets a permit only for what its review has shown.
 * After a change that could lock the operator out, tries that login again.
 *
 * Signed plans would need a list of signers on each host, and would make a key as good as root
 * without sudo's password.
 */
#ifndef OPSDECK_CLI_ENROL_PERMIT_H
#define OPSDECK_CLI_ENROL_PERMIT_H

#include "model/permissions.h"
#include "base/err.h"

struct doc;
struct permit_session;
struct strs;

/*
 * Do what the server asks for after an approval, and set *request and `args` to the next
 * request. May ask for passwords on the terminal. *session is NULL at first, and is kept until the
 * approval has its last answer.
 *
 * "permit": [{job, route}], with `seconds`, `nonce` and the review: leave the permits. After a
 * failure, some hosts may have a permit for a job that will never come.
 *
 * "fetch": [NAME...], with the review: add these secrets to the arguments; see fetch_secrets.h.
 *
 * "login": [HOST...]: log in there again, with new connections, and try sudo. A failure of that is
 * no error here: it goes to the server, which rolls the change back.
 *
 * "objection": TEXT: ask whether to keep the change although these services have failed. Without a
 * terminal, the answer is no.
 */
int permit_answer(struct permit_session **session, enum request *request, struct doc *args,
	const struct doc *answer, struct err *e) WARN_UNUSED;
/*
 * Return a session for several approvals, which keeps the sudo passwords until it is freed. Only
 * `hosts` share the first password; the list is borrowed.
 */
struct permit_session *permit_session_for_set(const struct strs *hosts);
/*
 * Print the messages and logs of a change that stay on its hosts, because the server must not see
 * them. `routes` maps each host to its route. Fails at the first host that cannot be read.
 */
int permit_print_saved(const char *id, const struct doc *routes, struct err *e) WARN_UNUSED;
/* Wipes the sudo password. NULL is allowed. */
void permit_session_free(struct permit_session *s);

#endif
