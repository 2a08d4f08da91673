#include "config.h"

#include "server/state/audit.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/redact.h"
#include "store/write.h"

#define SUBJECT_MAX 200 /* maximum bytes of an audit row's subject, such as a host name */

/* Copy an audit row's subject, truncated at a character boundary if too long. Caller frees. */
static char *short_subject(const char *s)
{
	size_t n = s ? strlen(s) : 0, end = 0;
	int32_t cp;

	if (n <= SUBJECT_MAX)
		return xstrdup(s);
	while (end < SUBJECT_MAX)
		end += safe_decode(s + end, n - end, &cp);
	return xasprintf("%.*s... (%zu bytes)", (int)end, s, n);
}

/* Complete and store an audit row. `subject` may be NULL. Frees `detail`. */
static int append_row(struct server_core *core, struct audit_row *row, const char *subject,
	struct doc *detail, struct err *e)
{
	int rc;

	row->at_ms = clock_wall(core->clock);
	row->subject = short_subject(subject);
	row->detail = json_text(detail);
	rc = store_audit(core->store, row, e);
	if (rc && e)
		core->store_error = *e;
	free(row->subject);
	free(row->detail);
	free(row->hash);
	doc_free(detail);
	return rc;
}

int audit_append(struct server_core *core, const struct req *r, const char *what,
	const char *subject, bool allowed, struct doc *detail, struct err *e)
{
	/* The casts are safe: store_audit only copies these strings. */
	struct audit_row row = {.uid = r->uid, .allowed = allowed};

	row.who = (char *)(uintptr_t)r->user;
	row.role = (char *)(uintptr_t)role_name(r->role);
	row.request = (char *)(uintptr_t)what;
	return append_row(core, &row, subject, detail, e);
}

struct doc *audit_why(const char *text)
{
	struct doc *detail = doc_new_map();
	CLEANUP_FREE char *plain = redact_str(&redact_keyless, text);

	doc_set_str(detail, "why", plain);
	return detail;
}

int req_audit(const struct req *r, const char *what, const char *subject, struct doc *detail,
	struct err *e)
{
	return audit_append(r->core, r, what, subject, true, detail, e);
}

int core_audit(struct server_core *core, const char *what, const char *subject, struct doc *detail,
	struct err *e)
{
	const struct req self = {.core = core, .uid = (long)getuid(), .user = "opsdeck"};
	struct audit_row row = {.uid = self.uid, .allowed = true};

	row.who = (char *)(uintptr_t)self.user;
	row.role = (char *)(uintptr_t) "server";
	row.request = (char *)(uintptr_t)what;
	return append_row(core, &row, subject, detail, e);
}
