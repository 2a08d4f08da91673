#include "config.h"

#include "core/gate.h"

#include "base/buf.h"
#include "base/log.h"
#include "codec/doc.h"
#include "core/core.h"
#include "core/fair.h"

#define OPEN_REQUESTS_MAX 16

/* The audit row's subject: the first argument that names something. */
static const char *subject_of(const struct doc *args)
{
	static const char *const keys[] = {"id", "host", "tip", "check", NULL};

	for (size_t i = 0; keys[i]; i++)
		if (doc_get_str(args, keys[i], NULL))
			return doc_get_str(args, keys[i], NULL);
	return NULL;
}

/* Permitted requests that only read are not audited; refused requests always are. */
static bool is_audited(enum request request)
{
	switch (request) {
	case REQUEST_HELLO:
	case REQUEST_NEWS:
	case REQUEST_OPTIONS:
	case REQUEST_INCOMING:
	case REQUEST_PATCH:
	case REQUEST_INFO:
	case REQUEST_KEYS: /* its handler audits the keys that it adds */
	case REQUEST_EXPLAIN:
	case REQUEST_NOTIFY_EXPLAIN:
	case REQUEST_COUNT:
		return false;
	case REQUEST_SWEEP:
	case REQUEST_CANCEL:
	case REQUEST_CHECK_RUN:
	case REQUEST_LOOK:
	case REQUEST_ASK:
	case REQUEST_PROPOSE:
	case REQUEST_WITHDRAW:
	case REQUEST_REVIEW:
	case REQUEST_APPROVE:
	case REQUEST_REJECT:
	case REQUEST_RECONCILE:
	case REQUEST_COMMIT:
	case REQUEST_ADOPT:
	case REQUEST_ACK:
	case REQUEST_WAIVE:
	case REQUEST_MAINTENANCE:
	case REQUEST_UNSILENCE:
	case REQUEST_TRUST:
	case REQUEST_ACCEPT:
	case REQUEST_NOTIFY_TEST:
	case REQUEST_FREEZE:
	case REQUEST_PROMOTE:
	case REQUEST_STOP_AUTO:
	case REQUEST_STOP:
		return true;
	}
	return true;
}

static void roles_text(struct buf *out, unsigned roles)
{
	static const char *const plural[ROLE_COUNT] = {
		[ROLE_NONE] = "nobody",
		[ROLE_VIEWER] = "viewers",
		[ROLE_AGENT] = "agents",
		[ROLE_OPERATOR] = "operators",
	};

	for (int r = 0; r < ROLE_COUNT; r++)
		if (roles & (1u << r))
			buf_addf(out, "%s%s", out->len ? " and " : "", plural[r]);
}

void gate_failed(struct fair *f, const struct req *r, const struct err *why)
{
	bool refused = why->code == ERR_REFUSED || why->code == ERR_CONFLICT ||
		       why->code == ERR_LIMIT || why->code == ERR_INPUT;
	/* An input error may quote the content of a secret file. */
	const char *text = why->code == ERR_INPUT ? "invalid input" : why->msg;
	struct err e;

	if (!refused || (request_allowed(r->request, r->role) && !is_audited(r->request)))
		return;
	if (fair_audit(f, r, request_table[r->request].name, subject_of(r->args), false, text, &e))
		log_line(r->core->log, LOG_LEVEL_ERROR,
			"cannot write a refusal to the audit log: %s", e.msg);
}

static int refuse(const struct req *r, struct err *e)
{
	const struct request_row *row = &request_table[r->request];
	CLEANUP(buf_finish) struct buf who = {0};

	roles_text(&who, row->roles);
	err_set(e, ERR_REFUSED, "%s may not send `%s`: that is for %s", role_name(r->role),
		row->name, buf_str(&who));
	return -1;
}

int gate_check(struct fair *f, const struct req *r, size_t open, struct err *e)
{
	if (!request_allowed(r->request, r->role))
		return refuse(r, e);
	if (open >= OPEN_REQUESTS_MAX)
		return err_set(
			e, ERR_BUSY, "%s already has %zu unanswered requests", r->user, open);
	if (!is_audited(r->request) || !fair_audit(f, r, request_table[r->request].name,
					       subject_of(r->args), true, NULL, e))
		return 0;
	/* `stop` must work even if the store is gone or the disk is full. */
	if (r->request == REQUEST_STOP) {
		log_line(r->core->log, LOG_LEVEL_ERROR, "cannot write `stop` to the audit log: %s",
			e->msg);
		return 0;
	}
	return err_prefix(e, "refused, because it cannot be written to the audit log");
}
