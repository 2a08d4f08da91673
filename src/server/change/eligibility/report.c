/* The page of an auto rule. Lists show its first line. */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "server/change/eligibility/eligibility.h"
#include "config/estate.h"
#include "model/proposal/auto_state.h"

/* The chance of at most `wrong` mistakes in n decisions, if one in `one_in` is wrong. */
static double chance(int wrong, int n, int one_in)
{
	double term = 1, sum = 0;

	for (int i = 0; i < n; i++)
		term *= 1 - 1.0 / one_in;
	for (int i = 0; i <= wrong; i++) {
		sum += term;
		term *= (double)(n - i) / (i + 1) / (one_in - 1);
	}
	return sum;
}

/* The one-sided Clopper-Pearson bound, rounded to the cautious side. */
static void write_bound(struct buf *out, const struct auto_record *r)
{
	int wrong = 0, one_in = 1;

	for (int i = 0; i < MISHAP_COUNT; i++)
		wrong += r->mishaps[i];
	while (one_in * wrong < r->clean && chance(wrong, r->clean + wrong, one_in + 1) <= 0.05)
		one_in++;
	if (one_in > 1)
		buf_addf(out, "so       fewer than 1 in %d wrong (95 %%)\n", one_in);
	else
		buf_adds(out, "so       too few decisions to say how often it is wrong\n");
}

static void write_would(struct buf *out, const struct autonomy *a, const struct auto_rule *k)
{
	CLEANUP_FREE int64_t *times = xcalloc(a->history.case_count + 1, sizeof *times);
	size_t n = 0, from = 0, most = 0;
	CLEANUP(strs_finish) struct strs hosts = {0};

	for (size_t i = 0; i < a->history.case_count; i++) {
		const struct auto_case *c = &a->history.cases[i];

		if ((c->kind != CASE_APPROVED && c->kind != CASE_HASTY &&
			    c->kind != CASE_REJECTED) ||
			!auto_rule_has_case(a, k, c))
			continue;
		times[n++] = c->at_ms;
		while (c->at_ms - times[from] >= AUTO_DAY_MS)
			from++;
		if (n - from > most)
			most = n - from;
		strs_add_once(&hosts, c->host);
	}
	buf_addf(out, "would    have acted %zu time%s, %zu a day at most, on %zu host%s\n", n,
		n == 1 ? "" : "s", most, hosts.n, hosts.n == 1 ? "" : "s");
}

void auto_write_record(struct buf *out, const struct autonomy *a, const struct auto_rule *k)
{
	const struct fleet *f = a->core->estate->fleet;
	const struct auto_record *r = &k->record;
	size_t hosts = 0;

	for (size_t i = 0; i < f->host_count; i++)
		hosts += auto_rule_has(k, &f->hosts[i]);
	if (*k->object == '/')
		buf_addf(out, "step     restore %s to its reference\n", k->object);
	else
		buf_addf(out, "step     restart %s when it has failed\n", k->object);
	if (k->group)
		buf_addf(out, "hosts    %zu in the group %s, one at a time\n", hosts, k->group);
	else
		buf_addf(out, "hosts    %s\n", k->host);
	buf_addf(out, "record   %d approved as proposed", r->approved);
	if (r->hasty)
		buf_addf(out, ", %d of them in under 5 s and not counted", r->hasty);
	buf_addf(out, "\n         %d rejected, %d corrected, %d rolled back, %d back within 24 h\n",
		r->mishaps[MISHAP_REJECTED], r->mishaps[MISHAP_CORRECTED],
		r->mishaps[MISHAP_FAILED], r->mishaps[MISHAP_BACK]);
	write_bound(out, r);
	write_would(out, a, k);
	if (r->automatic)
		buf_addf(out, "did      act %d time%s by itself\n", r->automatic,
			r->automatic == 1 ? "" : "s");
}

/* `missing` is from auto_not_eligible. */
static void write_page(
	struct buf *out, const struct autonomy *a, const struct auto_rule *k, const char *missing)
{
	char until[TIME_RFC3339];

	if (k->in_policy && auto_stopped(k)) {
		buf_addf(out, "state    stopped: %s\n", auto_stopped(k));
		buf_addf(out, "again    %s%s\n",
			missing ? "not eligible: " : "it can be promoted again",
			missing ? missing : "");
	} else if (k->in_policy) {
		int64_t end = k->grant->at_ms + AUTO_TERM_MS;

		time_format(until, k->in_policy->expires_ms < end ? k->in_policy->expires_ms : end);
		buf_addf(out, "state    acts until %.10s, promoted by %.12s\n", until,
			k->grant->commit);
	} else if (missing) {
		buf_addf(out, "state    not eligible: %s\n", missing);
	} else {
		buf_adds(out, "state    offered: it can be promoted to run without asking\n");
	}
	if (k->in_policy)
		buf_addf(out, "rule     %s\n", k->in_policy->name);
	auto_write_record(out, a, k);
}

static int publish_state(
	struct store *s, const struct auto_rule *k, const char *missing, struct err *e)
{
	enum auto_state state = missing ? AUTO_STATE_INELIGIBLE : AUTO_STATE_OFFERED;
	const char *name;

	if (k->in_policy)
		state = auto_stopped(k) ? AUTO_STATE_STOPPED : AUTO_STATE_ACTIVE;
	name = auto_state_name(state);
	return store_put_doc(s, AUTO_STATE_DOC, k->name, name, strlen(name), e);
}

/* Store the first line, and how many follow. */
static int publish_line(struct store *s, const char *key, const struct strs *lines, struct err *e)
{
	CLEANUP_FREE char *text = lines->n > 1
					  ? xasprintf("%s and %zu more", lines->v[0], lines->n - 1)
					  : xstrdup(lines->n ? lines->v[0] : NULL);

	return store_set(s, key, text, e);
}

int auto_publish(const struct autonomy *a, struct err *e)
{
	struct store *s = a->core->store;
	CLEANUP(strs_finish) struct strs names = {0}, stopped = {0}, offered = {0};
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < a->rule_count; i++) {
		const struct auto_rule *k = &a->rules[i];
		CLEANUP_FREE char *missing = auto_not_eligible(a, k);
		CLEANUP(buf_finish) struct buf page = {0};

		write_page(&page, a, k, missing);
		rc = store_put_doc(s, "auto", k->name, buf_str(&page), page.len, e)
			     ? -1
			     : publish_state(s, k, missing, e);
		strs_add(&names, k->name);
		if (k->in_policy && auto_stopped(k))
			strs_addf(&stopped, "%s (%s)", auto_stopped(k), k->in_policy->name);
		else if (!k->in_policy && !k->grant && !missing)
			strs_add(&offered, k->name);
	}
	if (rc || store_keep_docs(s, "auto", &names, e) ||
		store_keep_docs(s, AUTO_STATE_DOC, &names, e) ||
		publish_line(s, "auto_stopped", &stopped, e) ||
		publish_line(s, "auto_offered", &offered, e))
		rc = -1;
	return rc;
}
