/* Taking back the approval of queued changes. */
#include "config.h"

#include "base/codec/doc.h"
#include "base/mem.h"
#include "ui/app/connection.h"
#include "ui/change/change.h"

struct cancellation {
	struct strs ids;
	size_t left;
	char *failure;
};

static void cancel_next(struct app *a, void *arg, const struct doc *, const struct err *error)
{
	struct cancellation *c = arg;
	CLEANUP_FREE char *ids = strs_join_first(&c->ids, 3);

	if (error)
		str_set(&c->failure, error->msg);
	/* Begin with the last, which could otherwise start once those before it are cancelled. */
	if (c->left) {
		struct doc *args = doc_new_map();

		doc_set_str(args, "id", c->ids.v[--c->left]);
		app_send(a, &(struct app_request){.request = REQUEST_UNQUEUE,
				    .args = args,
				    .answer = cancel_next,
				    .arg = c});
		return;
	}
	if (c->failure)
		app_error(a, "cancel: %s", c->failure);
	else if (c->ids.n)
		app_info(a, "%s %s for a decision again", ids,
			c->ids.n == 1 ? "is cancelled, and waits" : "are cancelled, and wait");
	strs_finish(&c->ids);
	free(c->failure);
	free(c);
}

void change_cancel(struct app *a, const struct strs *ids)
{
	struct cancellation *c = xcalloc(1, sizeof *c);

	strs_copy(&c->ids, ids);
	c->left = ids->n;
	cancel_next(a, c, nullptr, nullptr);
}
