/*
 * A question asks an operator for what an agent cannot inspect: the output of a command, the text
 * of a private file, or the output of a change. A question waits among the proposals, and is
 * reviewed, approved, rejected and withdrawn by the same requests. But a question changes nothing,
 * and is not committed.
 *
 * A command is approved twice: first to run it, then to release its output. Until the release, the
 * answer is in a file that only the server can read, and not even its hash is in the store.
 */
#ifndef OPSDECK_SERVER_CHANGE_INSPECT_QUESTION_H
#define OPSDECK_SERVER_CHANGE_INSPECT_QUESTION_H

#include "server/state/core.h"

/* True if the request's `id` names an agent's request for data, rather than a change. */
bool question_is_named(const struct req *r);
/* Review or approve an agent's request for data. Such an approval needs no reason. */
req_handler question_review, question_approve;

#endif
