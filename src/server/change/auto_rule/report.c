/* Store the state of each auto rule for the clients. */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "server/change/auto_rule/auto_rule.h"

static char *describe_state(const struct auto_rule *k)
{
	char until[TIME_RFC3339];
	int64_t end;

	if (auto_stopped(k))
		return xasprintf("stopped: %s", auto_stopped(k));
	end = k->grant->at_ms + AUTO_TERM_MS;
	time_format(until, k->in_policy->expires_ms < end ? k->in_policy->expires_ms : end);
	return xasprintf("acts until %.10s, approved as %s", until, k->grant->proposal);
}

int auto_publish(const struct autonomy *a, struct err *e)
{
	struct store *s = a->core->store;
	CLEANUP(strs_finish) struct strs names = {0}, stopped = {0};
	CLEANUP(buf_finish) struct buf notice = {0};

	for (size_t i = 0; i < a->rule_count; i++) {
		const struct auto_rule *k = &a->rules[i];
		CLEANUP_FREE char *state = describe_state(k);

		strs_add(&names, k->name);
		if (store_put_doc(s, "auto", k->name, state, strlen(state), e))
			return -1;
		if (!auto_stopped(k))
			continue;
		if (!stopped.n)
			buf_addf(&notice, "%s (%s)", auto_stopped(k), k->in_policy->name);
		strs_add(&stopped, k->name);
		if (store_put_doc(s, "auto-stopped", k->name, state, strlen(state), e))
			return -1;
	}
	if (stopped.n > 1)
		buf_addf(&notice, " and %zu more", stopped.n - 1);
	if (store_keep_docs(s, "auto", &names, e) ||
		store_keep_docs(s, "auto-stopped", &stopped, e))
		return -1;
	return store_set(s, "auto_stopped", notice.data, e);
}
