#include "config.h"

#include "model/snapshot.h"

#include <stdlib.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"

#define SILENT_INTERVALS 3

static void host_clear(struct snap_host *h)
{
	free(h->name);
	free(h->address);
	free(h->transport);
	strs_finish(&h->tags);
	strs_finish(&h->groups);
	free(h->error);
	free(h->behind);
	free(h->identity);
}

static void check_clear(struct snap_check *c)
{
	free(c->name);
	free(c->title);
	free(c->runbook);
	free(c->view);
	free(c->steps);
	free(c->params);
	columns_finish(&c->columns);
}

void snap_proposal_finish(struct snap_proposal *p)
{
	free(p->id);
	free(p->title);
	free(p->proposer);
	free(p->runbook);
	free(p->plan);
	strs_finish(&p->hosts);
	free(p->note);
	free(p->commit);
	free(p->agent);
	strs_finish(&p->findings);
	strs_finish(&p->left_out);
	free(p->left_out_of);
}

const char *proposal_status(const struct snap_proposal *p)
{
	if (p->state == PROPOSAL_ROLLED_BACK && p->rolled_back)
		return "failed (rolled back)";
	if (p->state == PROPOSAL_OUTDATED && p->cancelled)
		return "waiting (cancelled)";
	if (p->state == PROPOSAL_PROPOSED && p->blocked && !p->question)
		return "waiting (blocked)";
	return proposal_state_text(p->state);
}

char *snapshot_moved_to(const struct snapshot *s, const char *host, const char *directory)
{
	CLEANUP(doc_freep) struct doc *list = json_parse(s->moved);

	for (size_t i = doc_len(list); i-- > 0;)
		if (str_eq(doc_get_str(doc_at(list, i), "from", ""), host) &&
			str_eq(doc_get_str(doc_at(list, i), "directory", ""), directory))
			return xstrdup(doc_get_str(doc_at(list, i), "to", nullptr));
	return nullptr;
}

void snap_proposals_free(struct snap_proposal *p, size_t n)
{
	for (size_t i = 0; i < n; i++)
		snap_proposal_finish(&p[i]);
	free(p);
}

void snapshot_free(struct snapshot *s)
{
	if (!s)
		return;
	free(s->estate);
	free(s->repo);
	free(s->branch);
	free(s->accepted);
	free(s->server_error);
	free(s->frozen);
	free(s->auto_stopped);
	free(s->remote_error);
	free(s->exposed);
	free(s->channel_error);
	free(s->moved);
	for (size_t i = 0; i < s->site_count; i++) {
		free(s->sites[i].name);
		free(s->sites[i].problem);
	}
	free(s->sites);
	for (size_t i = 0; i < s->host_count; i++)
		host_clear(&s->hosts[i]);
	free(s->hosts);
	findings_free(s->findings, s->finding_count);
	findings_free(s->outages, s->outage_count);
	for (size_t i = 0; i < s->check_count; i++)
		check_clear(&s->checks[i]);
	free(s->checks);
	free(s->by_name);
	free(s->guests);
	free(s->check_of);
	snap_proposals_free(s->proposals, s->proposal_count);
	free(s);
}

static void set_fleet(struct snapshot *to, const struct snapshot *from)
{
	to->hosts = from->hosts;
	to->host_count = from->host_count;
	to->host_cap = from->host_cap;
	to->by_name = from->by_name;
	to->hosts_pending = from->hosts_pending;
	to->findings = from->findings;
	to->finding_count = from->finding_count;
	to->finding_cap = from->finding_cap;
	to->check_of = from->check_of;
	to->checks = from->checks;
	to->check_count = from->check_count;
	to->check_cap = from->check_cap;
}

void snapshot_move_fleet(struct snapshot *to, struct snapshot *from)
{
	set_fleet(to, from);
	set_fleet(from, &(struct snapshot){0});
}

static int has_name(const void *name, const void *host)
{
	return strcmp(name, (*(struct snap_host *const *)host)->name);
}

static int by_name(const void *a, const void *b)
{
	return has_name((*(struct snap_host *const *)a)->name, b);
}

void snapshot_index(struct snapshot *s)
{
	s->by_name = xreallocarray(s->by_name, s->host_count + 1, sizeof *s->by_name);
	for (size_t i = 0; i < s->host_count; i++)
		s->by_name[i] = &s->hosts[i];
	qsort(s->by_name, s->host_count, sizeof *s->by_name, by_name);
}

/* Return the earlier of two times, where 0 means "not set". */
static int64_t earlier(int64_t a, int64_t b)
{
	return a && (!b || a < b) ? a : b;
}

bool snapshot_is_off(const struct snapshot *s, const struct snap_host *h)
{
	const struct finding *f = h && h->error ? snapshot_finding(s, h->name, "reachable") : NULL;

	return f && f->state == FINDING_EXCEPTED;
}

void snapshot_sum_host(const struct snapshot *s, struct snap_host *h)
{
	const struct finding *reason = snapshot_reason(s, h);

	h->reason_ms = reason ? reason->since_ms : h->since_ms;
	h->oldest_ms = 0;
	h->suggestions = 0;
	for (size_t i = 0; i < h->finding_count; i++) {
		const struct finding *f = &s->findings[h->first_finding + i];

		h->oldest_ms = earlier(h->oldest_ms, f->at_ms);
		h->suggestions += finding_suggestions(f);
	}
}

void snapshot_sum(struct snapshot *s)
{
	memset(s->states, 0, sizeof s->states);
	s->oldest_ms = 0;
	s->suggestions = 0;
	for (size_t i = 0; i < s->host_count; i++) {
		struct snap_host *h = &s->hosts[i];
		const struct finding *f =
			h->state == FINDING_UNREACHABLE ? snapshot_reason(s, h) : NULL;

		h->down = f && f->condition == CONDITION_DOWN ? f : NULL;
		/* Do not count a host as ok until its findings are loaded: they may be stale. */
		if (!h->checked || h->state != FINDING_OK || snapshot_has_findings(s, h))
			s->states[h->checked ? h->state : FINDING_UNKNOWN]++;
		if (!snapshot_is_off(s, h))
			s->oldest_ms = earlier(s->oldest_ms, h->oldest_ms);
		s->suggestions += h->suggestions;
	}
}

bool snapshot_has_findings(const struct snapshot *s, const struct snap_host *h)
{
	return (size_t)(h - s->hosts) < s->host_count - s->hosts_pending;
}

/* bsearch callback: compare the SITE part of "SITE/NAME" with a site's name. */
static int is_at_site(const void *name, const void *site)
{
	const unsigned char *a = name, *b = (void *)((const struct snap_site *)site)->name;

	for (; *b && *a == *b; b++)
		a++;
	return (*a == '/' ? 0 : *a) - *b;
}

const struct snap_site *snapshot_site(const struct snapshot *s, const char *name)
{
	if (!name || !s->site_count)
		return NULL;
	return bsearch(name, s->sites, s->site_count, sizeof *s->sites, is_at_site);
}

const struct snap_host *snapshot_host(const struct snapshot *s, const char *name)
{
	if (name && s->by_name) {
		struct snap_host **h =
			bsearch(name, s->by_name, s->host_count, sizeof *h, has_name);

		return h ? *h : NULL;
	}
	for (size_t i = 0; name && i < s->host_count; i++)
		if (str_eq(s->hosts[i].name, name))
			return &s->hosts[i];
	return NULL;
}

const struct finding *snapshot_finding(
	const struct snapshot *s, const char *host, const char *check)
{
	const struct snap_host *h = snapshot_host(s, host);

	for (size_t i = 0; h && check && i < h->finding_count; i++) {
		size_t at = h->first_finding + i;

		if (at < s->finding_count && str_eq(s->findings[at].check, check))
			return &s->findings[at];
	}
	return NULL;
}

const struct finding *snapshot_reason(const struct snapshot *s, const struct snap_host *h)
{
	const struct finding *newest = NULL;

	for (size_t i = 0; i < h->finding_count && h->first_finding + i < s->finding_count; i++) {
		const struct finding *f = &s->findings[h->first_finding + i];

		if (f->state != h->state || f->folded || f->condition == CONDITION_NOT_CHECKED)
			continue;
		if (!newest || (f->expired == newest->expired ? f->since_ms > newest->since_ms
							      : newest->expired))
			newest = f;
	}
	return newest;
}

const struct finding *snapshot_condition(
	const struct snapshot *s, const struct snap_host *h, enum finding_condition c)
{
	for (size_t i = 0; i < h->finding_count && h->first_finding + i < s->finding_count; i++)
		if (s->findings[h->first_finding + i].condition == c)
			return &s->findings[h->first_finding + i];
	return NULL;
}

void snapshot_outdated_hosts(struct strs *names, const struct snapshot *s)
{
	for (size_t i = 0; i < s->host_count; i++)
		if (snapshot_condition(s, &s->hosts[i], CONDITION_SUDO_OLD))
			strs_add(names, s->hosts[i].name);
}

const struct snap_check *snapshot_check(const struct snapshot *s, const char *name)
{
	for (size_t i = 0; name && i < s->check_count; i++)
		if (str_eq(s->checks[i].name, name))
			return &s->checks[i];
	return NULL;
}

bool snapshot_has_role(const struct snapshot *s, const char *check, enum check_role role)
{
	const struct snap_check *c = snapshot_check(s, check);

	return c && (c->roles & role);
}

bool snapshot_host_has_role(const struct snapshot *s, const char *host, unsigned roles)
{
	for (size_t i = 0; i < s->check_count; i++)
		if ((s->checks[i].roles & roles) && snapshot_finding(s, host, s->checks[i].name))
			return true;
	return false;
}

const struct finding *snapshot_voter(const struct snapshot *s, const char *host)
{
	const struct finding *weakest = NULL;

	for (size_t i = 0; i < s->check_count; i++) {
		const struct snap_check *c = &s->checks[i];
		const struct finding *f =
			c->roles & CHECK_VOTER ? snapshot_finding(s, host, c->name) : NULL;

		if (f && (!weakest || finding_metric(f, "spare", -1) <
					      finding_metric(weakest, "spare", -1)))
			weakest = f;
	}
	return weakest;
}

const struct snap_proposal *snapshot_proposal(const struct snapshot *s, const char *id)
{
	for (size_t i = 0; id && i < s->proposal_count; i++)
		if (str_eq(s->proposals[i].id, id))
			return &s->proposals[i];
	return NULL;
}

const struct snap_proposal *snapshot_change_before(
	const struct snapshot *s, const struct finding *f)
{
	CLEANUP_FREE char *id = NULL;
	const struct snap_proposal *p;

	if (!f || !f->after_change || f->expired || !finding_state_is_problem(f->state))
		return NULL;
	id = xasprintf("P-%d", f->after_change);
	p = snapshot_proposal(s, id);
	return p && p->state == PROPOSAL_COMMITTED ? p : NULL;
}

enum pane snapshot_pane(const struct snapshot *s, size_t finding)
{
	return s->check_of[finding] ? s->check_of[finding]->pane : PANE_NONE;
}

void transition_finish(struct transition *t)
{
	free(t->host);
	free(t->check);
	free(t->summary);
	free(t->cause);
}

void transitions_free(struct transition *t, size_t n)
{
	for (size_t i = 0; i < n; i++)
		transition_finish(&t[i]);
	free(t);
}

void audit_rows_free(struct audit_row *r, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		free(r[i].who);
		free(r[i].role);
		free(r[i].request);
		free(r[i].subject);
		free(r[i].detail);
		free(r[i].hash);
	}
	free(r);
}

void step_run_finish(struct step_run *r)
{
	free(r->phase);
	free(r->host);
	free(r->title);
	free(r->state);
	free(r->output);
	free(r->held);
	*r = (struct step_run){0};
}

void step_run_hold(struct step_run *r, const char *verdict)
{
	size_t lines = 0;

	if (str_blank(r->output))
		return;
	for (const char *s = r->output; *s; s++)
		lines += *s == '\n' || !s[1];
	free(r->held);
	r->held = r->output;
	r->output = xasprintf("%s%s(%zu line%s" STEP_HELD, verdict, *verdict ? " " : "", lines,
		lines == 1 ? "" : "s");
}

void step_runs_free(struct step_run *r, size_t n)
{
	for (size_t i = 0; i < n; i++)
		step_run_finish(&r[i]);
	free(r);
}

void applied_changes_free(struct applied_change *c, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		free(c[i].id);
		strs_finish(&c[i].hosts);
	}
	free(c);
}

int64_t snapshot_silent_since(const struct snapshot *s, int64_t now_ms)
{
	int64_t limit =
		now_ms - SILENT_INTERVALS * (s->sweep.every_ms > 0 ? s->sweep.every_ms : 60000);
	int64_t last = s->sweep.last_ended_ms;

	if (s->mirror)
		return 0;
	for (size_t i = 0; last < limit && i < s->host_count; i++)
		if (s->hosts[i].at_ms > last)
			last = s->hosts[i].at_ms;
	return last < limit ? last : 0;
}

bool snap_site_is_silent(const struct snap_site *site, int64_t now_ms)
{
	return site && llabs(now_ms - site->swept_ms) > SILENT_INTERVALS * site->every_ms;
}

int64_t snapshot_next_silence(const struct snapshot *s, int64_t after_ms)
{
	int64_t next = INT64_MAX;

	for (size_t i = 0; i < s->site_count; i++) {
		int64_t at = s->sites[i].swept_ms + SILENT_INTERVALS * s->sites[i].every_ms + 1;

		if (at > after_ms && at < next)
			next = at;
	}
	return next;
}
