/*
 * Commits bear the operator's name, and are signed if the operator's git config says so. The server
 * cannot sign, so it sends the commit to the client, where git signs with the operator's own
 * configuration, keys and terminal.
 */
#ifndef OPSDECK_CLIENT_SIGN_H
#define OPSDECK_CLIENT_SIGN_H

#include "base/err.h"
#include "client/client.h"

struct doc;

/* Add to a request's arguments the operator's git identity, and whether commits are to be signed.
 * `repo` is the operator's clone, whose git settings also apply, or NULL. */
void sign_add_identity(struct doc *args, const char *repo);
bool sign_is_configured(const char *repo);
/* True if the answer offers a commit to sign, or says that the record of a change is not signed
 * yet. */
bool sign_is_asked(const struct doc *answer);
/*
 * Handle an answer for which sign_is_asked is true: replace `request` and `args` with the request
 * to send next. git may ask for a passphrase on the terminal. If signing fails, both are unchanged.
 */
int sign_answer_to(enum request *request, struct doc *args, const struct doc *answer,
	struct err *e) WARN_UNUSED;
/*
 * Like client_call, but sign each commit that the server offers. Takes ownership of `args`. The
 * caller frees *result, which is required. ERR_CONFLICT if the branch keeps changing meanwhile.
 */
int sign_call(struct client *c, enum request request, struct doc *args, const char *repo,
	client_progress_fn *progress, void *arg, struct doc **result, struct err *e) WARN_UNUSED;

#endif
