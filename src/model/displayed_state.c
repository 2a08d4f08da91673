#include "config.h"

#include "model/displayed_state.h"

#include <stdlib.h>

#include "base/mem.h"
#include "model/finding/values.h"
#include "model/guests.h"

static void worsen(enum finding_state *state, enum finding_state part)
{
	if (finding_state_rank(part) > finding_state_rank(*state))
		*state = part;
}

/* True if the host is unreachable, or the bastion that watches it has stopped reporting. */
static bool is_out_of_contact(const struct snapshot *s, const struct snap_host *h, int64_t now_ms)
{
	return h && (h->state == FINDING_UNREACHABLE ||
			    snap_site_is_silent(snapshot_site(s, h->name), now_ms));
}

static void update_finding(struct finding *f, const struct snapshot *s, const struct snap_host *h,
	bool no_contact, int64_t now_ms)
{
	enum finding_state state;

	/* A check cannot run more often than the server sweeps the hosts. */
	if (f->every_ms && f->every_ms < s->sweep.every_ms)
		f->every_ms = s->sweep.every_ms;
	if (no_contact && s->mirror &&
		h->state != FINDING_UNREACHABLE) /* the host's bastion has stopped reporting */
		f->every_ms = snapshot_site(s, h->name)->every_ms;
	if (f->condition == CONDITION_NOT_CHECKED && snapshot_is_off(s, h))
		f->state = FINDING_EXCEPTED;
	if (!no_contact && !finding_is_stale(f, now_ms))
		return;
	state = snapshot_is_off(s, h) ? FINDING_EXCEPTED : FINDING_UNKNOWN;
	for (size_t i = 0; i < f->item_count; i++)
		worsen(&f->items[i].state, state);
	if (finding_state_rank(f->state) >= finding_state_rank(state))
		return;
	free(f->summary);
	f->summary = xasprintf("last seen %s", finding_state_name(f->state));
	f->state = state;
	f->since_ms = f->at_ms;
	f->expired = true;
}

void summary_update_finding(struct finding *f, const struct snapshot *s, int64_t now_ms)
{
	const struct snap_host *h = snapshot_host(s, f->host);

	update_finding(f, s, h, is_out_of_contact(s, h, now_ms), now_ms);
}

/* True for a fresh warning or critical finding that comes from a check's rules, not from drift. */
static bool only_breaks_rules(const struct finding *f, int64_t now_ms)
{
	return (f->state == FINDING_WARN || f->state == FINDING_CRIT) && !f->differs &&
	       f->condition == CONDITION_NONE && !finding_is_stale(f, now_ms);
}

static void update_host(struct snapshot *s, struct snap_host *h, bool no_contact, int64_t now_ms)
{
	enum finding_state before = h->state;

	/* A node is no worse for reporting that another host is down. */
	for (size_t i = h->first_finding; i < h->first_finding + h->finding_count; i++) {
		struct finding *f = &s->findings[i];

		f->folded = !no_contact && guests_explain(s, f) && !finding_is_stale(f, now_ms);
		if (f->folded)
			h->state = FINDING_OK;
	}
	for (size_t i = h->first_finding; i < h->first_finding + h->finding_count; i++) {
		struct finding *f = &s->findings[i];

		update_finding(f, s, h, no_contact, now_ms);
		if (f->state == FINDING_OK)
			continue;
		if (snapshot_pane(s, i) != PANE_DRIFT || !only_breaks_rules(f, now_ms))
			worsen(&s->pane_states[snapshot_pane(s, i)], f->state);
		worsen(&s->state, f->state);
		if (h->state != FINDING_UNREACHABLE && !f->folded)
			worsen(&h->state, f->state);
	}
	if (h->state != before || h->suggestions)
		snapshot_sum_host(s, h);
}

void summary_update(struct snapshot *s, int64_t now_ms)
{
	bool silent = snapshot_silent_since(s, now_ms);

	/* After a server error, hosts may be unmonitored, so do not show the fleet as ok. */
	s->state = s->server_error || !s->host_count ? FINDING_UNKNOWN : FINDING_OK;
	for (int i = 0; i < PANE_COUNT; i++)
		s->pane_states[i] = s->state;
	for (struct snap_host *h = s->hosts; h && h < s->hosts + s->host_count; h++) {
		bool no_contact = is_out_of_contact(s, h, now_ms);

		if (!h->checked || (!snapshot_has_findings(s, h) && (silent || no_contact)))
			worsen(&h->state, FINDING_UNKNOWN);
		update_host(s, h, no_contact, now_ms);
		worsen(&s->state, h->state);
	}
	if (silent)
		worsen(&s->state, FINDING_UNKNOWN);
	snapshot_sum(s);
}

bool summary_exceeds_items(const struct finding *f)
{
	enum finding_state worst = FINDING_OK;
	bool shows_rule = false;
	int shown_lines = 0;
	struct value v;

	for (size_t i = 0; i < f->item_count; i++) {
		enum finding_state state = f->items[i].state;

		worsen(&worst, state);
		if (state == FINDING_OK || !values_get(f->items[i].values, VALUE_IN_SUMMARY, &v))
			continue;
		shown_lines += state == FINDING_DRIFT;
		shows_rule = shows_rule || state != FINDING_DRIFT;
	}
	return !f->item_count || f->rules_fired > shows_rule ||
	       (f->differs && (!shown_lines || shown_lines != f->added + f->removed)) ||
	       finding_state_rank(f->state) > finding_state_rank(worst);
}
