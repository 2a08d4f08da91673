/* The parts of an approval that one proposal and a set have in common. */
#include "config.h"

#include "base/mem.h"
#include "base/codec/doc.h"
#include "client/sign.h"
#include "cli/commands/change/decide.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/permit.h"
#include "config/proposal/review.h"

char *approval_choices(const struct doc *window)
{
	CLEANUP_FREE char *when = review_window_text(window);

	return when ? xasprintf("[a]pprove now, in [w]indow %s", when) : xstrdup("[a]pprove");
}

char *approval_ask(const char *risk, const char *confirm, const struct doc *window)
{
	CLEANUP_FREE char *when = review_window_text(window);
	CLEANUP_FREE char *reason =
		console_ask("\nwhy, in your own words (. takes the proposer's):");
	const char *word = str_empty(confirm) ? "approve" : confirm;
	CLEANUP_FREE char *question = xasprintf(
		"type %s to apply it %s%s:", word, when ? "on " : "now", when ? when : "");

	if (!str_blank(reason)) {
		if (risk)
			out_printf("%s\n", risk);
		if (console_ask_word(question, word))
			return TAKE(reason);
	}
	out_printf("left as it is\n");
	return NULL;
}

void approval_set_reason(struct doc *args, const char *reason)
{
	if (str_eq(reason, "."))
		doc_set_bool(args, "taken", true);
	else if (reason)
		doc_set_str(args, "reason", reason);
}

int approval_send(const struct cmd *c, struct client *client, struct permit_session **session,
	struct doc *args, client_progress_fn *progress, struct doc **result, struct err *e)
{
	enum request request = REQUEST_APPROVE;
	int rc;

	do {
		doc_free(TAKE(*result));
		rc = sign_call(
			client, request, doc_copy(args), cmd_clone(c), progress, NULL, result, e);
	} while (!rc && client_login_is_asked(*result) &&
		 !(rc = permit_answer(session, &request, args, *result, e)));
	return rc;
}
