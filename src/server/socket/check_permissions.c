#include "config.h"

#include "server/socket/check_permissions.h"

#include "base/log.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "server/state/core.h"
#include "server/socket/ratelimit.h"

#define OPEN_REQUESTS_MAX 16

/*
 * Return what a request is about, such as a proposal or a host, for the audit log; or NULL. The
 * caller frees the result.
 */
static char *subject_of(const struct doc *args)
{
	static const char *const keys[] = {"id", "host", "check", "review_hash", NULL};
	const char *topic = doc_get_str(args, "topic", NULL), *name = doc_get_str(args, "name", "");

	for (size_t i = 0; keys[i]; i++) {
		const char *value = doc_get_str(args, keys[i], NULL);

		if (value && topic)
			return xasprintf(
				"%.200s %.20s%s%.200s", value, topic, *name ? " " : "", name);
		if (value)
			return xstrdup(value);
	}
	return NULL;
}

void admit_failed(struct ratelimit *f, const struct req *r, const struct err *why)
{
	bool refused = why->code == ERR_REFUSED || why->code == ERR_CONFLICT ||
		       why->code == ERR_BUSY || why->code == ERR_LIMIT || why->code == ERR_INPUT;
	/* Do not audit the text of an input error, which may quote a secret file. */
	const char *text = why->code == ERR_INPUT ? "invalid input" : why->msg;
	CLEANUP_FREE char *subject = subject_of(r->args);
	struct err e;

	if (!refused ||
		(request_allowed(r->request, r->role) && !request_is(r->request, REQ_AUDITED)))
		return;
	if (ratelimit_audit(f, r, request_table[r->request].name, subject, false, text, &e))
		log_line(r->core->log, LOG_LEVEL_ERROR,
			"cannot write a refusal to the audit log: %s", e.msg);
}

int admit_request(struct ratelimit *f, const struct req *r, size_t open, struct err *e)
{
	CLEANUP_FREE char *subject = subject_of(r->args);

	if (request_authorize(r->request, r->role, e))
		return -1;
	if (open >= OPEN_REQUESTS_MAX)
		return err_set(
			e, ERR_BUSY, "%s already has %zu unanswered requests", r->user, open);
	if (request_is(r->request, REQ_HOSTS) && ratelimit_check_hosts(f, r, e))
		return -1;
	if (!request_is(r->request, REQ_AUDITED) ||
		!ratelimit_audit(f, r, request_table[r->request].name, subject, true, NULL, e))
		return 0;
	/* Stopping and freezing must work even if the store is gone or the disk is full. */
	if (r->request == REQUEST_STOP ||
		(r->request == REQUEST_FREEZE && !doc_get_bool(r->args, "off", false))) {
		log_line(r->core->log, LOG_LEVEL_ERROR, "cannot write `%s` to the audit log: %s",
			request_table[r->request].name, e->msg);
		return 0;
	}
	return err_prefix(e, "refused, because it cannot be written to the audit log");
}
