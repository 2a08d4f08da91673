#include "config.h"

#include "server/sweep/package_log.h"

#include <string.h>

#include "base/buf.h"
#include "base/safe.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "store/findings/alert.h"
#include "store/read.h"

#define CAUSE_MAX 300

/* Convert a host's timestamp to ms, capped at now: the host may lie or have a fast clock. */
static int64_t time_of(const struct doc *seconds, int64_t now_ms)
{
	double ms = doc_real(seconds) * 1000;

	if (ms > (double)now_ms)
		return now_ms;
	return ms > 0 ? (int64_t)ms : 0;
}

/* Record a package upgrade as a period of expected change, unless a proposal already did so. */
static int expect_unless_proposed(
	struct store *s, const struct expected_change *window, struct err *e)
{
	int64_t last_ms = window->until_ms - EXPECTED_MS; /* dpkg logs whole seconds */
	struct expected_change *v;
	bool proposed = false;
	size_t n;
	int rc = store_get_expected(s, &v, &n, e);

	for (size_t i = 0; !proposed && i < n; i++)
		proposed = v[i].approver && !v[i].check && str_eq(v[i].host, window->host) &&
			   v[i].from_ms < last_ms + 1000 && last_ms <= v[i].until_ms;
	expected_changes_free(v, n);
	return rc || proposed ? rc : store_expect(s, window, e);
}

/* True if the host was watched at that time. Otherwise its problems may be older than an upgrade.
 */
static bool was_watched(struct reader *r, const struct finding *f, int64_t at_ms)
{
	CLEANUP(finding_finish) struct finding old = {0};
	struct err e;

	return !reader_finding(r, f->host, f->check, &old, &e) &&
	       old.condition != CONDITION_NOT_CHECKED &&
	       (old.state != FINDING_OK || old.since_ms < at_ms + 1000);
}

int package_log_expect(struct store *s, struct reader *r, const struct finding *f, struct err *e)
{
	struct expected_change window = {.host = f->host};
	const char *packages;
	CLEANUP(buf_finish) struct buf cause = {0};
	CLEANUP(doc_freep) struct doc *facts = NULL;

	if (!str_eq(f->check, "package-log") || !f->facts ||
		json_read(&facts, f->facts, strlen(f->facts), "facts", NULL))
		return 0;
	packages = doc_get_str(facts, "packages", "");
	safe_text(&cause, packages, strnlen(packages, CAUSE_MAX), SAFE_TEXT);
	window.cause = cause.data;
	window.from_ms = time_of(doc_get(facts, "first"), f->at_ms);
	window.until_ms = time_of(doc_get(facts, "last"), f->at_ms) + EXPECTED_MS;
	/* Limit how early the upgrade may have begun, since the host's times are not trusted. */
	if (window.from_ms && window.from_ms < window.until_ms - 2 * EXPECTED_MS)
		window.from_ms = window.until_ms - 2 * EXPECTED_MS;
	if (cause.len && window.from_ms && was_watched(r, f, window.until_ms - EXPECTED_MS))
		return expect_unless_proposed(s, &window, e);
	return 0;
}
