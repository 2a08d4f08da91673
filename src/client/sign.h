/*
 * Commits bear the operator's name, and their signature if their git config says so. The server
 * cannot sign: it offers the commit, and git signs it here, with the operator's own configuration,
 * keys and terminal.
 */
#ifndef OPSDECK_CLIENT_SIGN_H
#define OPSDECK_CLIENT_SIGN_H

#include <stdbool.h>

#include "base/err.h"
#include "client/client.h"

struct doc;

/* Add the operator's git identity to the arguments of a request, and whether they sign. `repo` is
 * their own clone, whose settings count too, or NULL. */
void sign_add_identity(struct doc *args, const char *repo);
/* True if the answer offers a commit to sign, or says that the record of a change is not signed
 * yet. */
bool sign_is_asked(const struct doc *answer);
/* Then do what it asks: change request and arguments into the ones to send next. git may ask for a
 * passphrase on the terminal. If signing fails, both stay as they are. */
int sign_answer_to(enum request *request, struct doc *args, const struct doc *answer,
	struct err *e) WARN_UNUSED;
/* client_call for such requests, with as many signatures as it takes. Takes `args`. `result` must
 * not be NULL; the caller frees *result. ERR_CONFLICT if other commits keep coming first. */
int sign_call(struct client *c, enum request request, struct doc *args, const char *repo,
	client_progress_fn *progress, void *arg, struct doc **result, struct err *e) WARN_UNUSED;

#endif
