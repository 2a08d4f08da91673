#include "config.h"

#include "model/outage.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "model/fleet/host.h"
#include "model/guests.h"

/* A host, or another device that hosts depend on, such as a switch. */
struct node {
	const char *name;
	struct snap_host *host; /* the monitored host; NULL for a device such as a switch */
	struct node *parent;
	size_t behind, behind_down; /* number of dependent hosts, and how many are down */
	struct finding *outage;
};

struct nodes {
	struct node *v; /* hosts and devices, sorted by name */
	size_t n;
};

static int by_name(const void *a, const void *b)
{
	return strcmp(((const struct node *)a)->name, ((const struct node *)b)->name);
}

static struct node *node_named(const struct nodes *all, const char *name)
{
	return bsearch(&(struct node){.name = name}, all->v, all->n, sizeof *all->v, by_name);
}

/*
 * Return what the host depends on, or NULL. A guest's node counts while that is down, unless the
 * node is itself behind the guest, as with a virtual router.
 */
static const char *parent_of(const struct snapshot *s, const struct snap_host *h)
{
	const struct snap_host *node = guest_confirmed(h) ? h->guest->node : NULL, *up = node;

	for (int links = 0; up && up != h && links < BEHIND_MAX; links++)
		up = snapshot_host(s, up->behind);
	return node && node->down && up != h ? node->name : h->behind;
}

static struct nodes make_nodes(struct snapshot *s)
{
	struct nodes all = {.v = xcalloc(2 * s->host_count + 1, sizeof *all.v)};
	size_t names = 0;

	for (size_t i = 0; i < s->host_count; i++) {
		all.v[names++].name = s->hosts[i].name;
		if (s->hosts[i].behind)
			all.v[names++].name = s->hosts[i].behind;
	}
	qsort(all.v, names, sizeof *all.v, by_name);
	for (size_t i = 0; i < names; i++)
		if (!all.n || by_name(&all.v[all.n - 1], &all.v[i]))
			all.v[all.n++] = all.v[i];
	for (size_t i = 0; i < s->host_count; i++) {
		struct node *n = node_named(&all, s->hosts[i].name);

		n->host = &s->hosts[i];
		n->parent = parent_of(s, n->host) ? node_named(&all, parent_of(s, n->host)) : NULL;
	}
	for (size_t i = 0; i < all.n; i++) {
		struct node *up = all.v[i].parent;

		for (int links = 0; up && links < BEHIND_MAX; links++, up = up->parent) {
			up->behind++;
			up->behind_down += all.v[i].host->down != NULL;
		}
	}
	return all;
}

static bool is_down(const struct node *n)
{
	return n->host ? n->host->down != NULL : n->behind > 1 && n->behind_down == n->behind;
}

static struct node *cause_of(struct node *n)
{
	for (int links = 0; links < BEHIND_MAX && n->parent && is_down(n->parent); links++)
		n = n->parent;
	return n;
}

static void add_host(struct snapshot *s, struct node *cause, struct snap_host *h)
{
	const struct finding *like = cause->host ? cause->host->down : h->down;
	struct finding *o = cause->outage;

	if (!o) {
		o = cause->outage = &s->outages[s->outage_count++];
		*o = (struct finding){.host = xstrdup(cause->name),
			.check = xstrdup(like->check),
			.state = FINDING_UNREACHABLE,
			.condition = CONDITION_DOWN,
			.fingerprint = xstrdup(like->fingerprint),
			.at_ms = like->at_ms,
			.every_ms = like->every_ms,
			.silenced = like->silenced,
			.host_silenced = like->host_silenced};
	}
	o->silenced &= like->silenced;
	o->host_silenced &= like->host_silenced;
	if (like->since_ms > o->since_ms)
		o->since_ms = like->since_ms;
	*ARR_ADD(o->items, o->item_count, o->item_cap) =
		(struct finding_item){.name = xstrdup(h->name),
			.state = FINDING_UNREACHABLE,
			.text = xstrdup(h->down->summary)};
	h->outage = o;
	if (cause->host)
		cause->host->outage = o;
}

static char *summarize(const struct node *cause)
{
	size_t n = cause->outage->item_count;
	const char *why;

	if (!cause->host)
		return xasprintf("all %zu hosts behind it are down", n);
	why = cause->host->down->summary;
	return xasprintf(
		"down with %zu host%s behind it: %s", n, n == 1 ? "" : "s", why ? why : "");
}

static void reset_outages(struct snapshot *s, size_t room)
{
	for (size_t i = 0; i < s->host_count; i++)
		s->hosts[i].outage = NULL;
	findings_free(s->outages, s->outage_count);
	s->outages = xcalloc(room + 1, sizeof *s->outages);
	s->outage_count = 0;
}

void outages_find(struct snapshot *s)
{
	struct nodes all;
	size_t most = 0;

	for (size_t i = 0; i < s->host_count; i++)
		most += s->hosts[i].down && parent_of(s, &s->hosts[i]);
	reset_outages(s, most);
	if (!most)
		return;
	all = make_nodes(s);
	for (struct node *n = all.v; n < all.v + all.n; n++)
		if (n->host && is_down(n) && cause_of(n) != n)
			add_host(s, cause_of(n), n->host);
	for (struct node *n = all.v; n < all.v + all.n; n++)
		if (n->outage)
			n->outage->summary = summarize(n);
	free(all.v);
}

bool outage_is_total(const struct snapshot *s)
{
	size_t down = 0;

	for (size_t i = 0; i < s->host_count; i++) {
		const struct snap_host *h = &s->hosts[i];
		const struct finding *f =
			h->down ? NULL : snapshot_finding(s, h->name, "reachable");

		if (h->down)
			down++;
		else if (!str_eq(h->transport, "local") && !(f && f->state == FINDING_EXCEPTED))
			return false;
	}
	return down > 1;
}

void outages_merge_total(struct snapshot *s)
{
	struct node all = {.name = OUTAGE_BASTION};
	const struct finding_item *first;
	size_t lost = 0;

	for (size_t i = 0; i < s->host_count; i++)
		lost += s->hosts[i].down && s->hosts[i].at_ms;
	if (lost < 2 || !outage_is_total(s))
		return;
	reset_outages(s, 1);
	for (size_t i = 0; i < s->host_count; i++)
		if (s->hosts[i].down && s->hosts[i].at_ms)
			add_host(s, &all, &s->hosts[i]);
	first = s->outages->items;
	s->outages->state = FINDING_UNKNOWN;
	s->outages->summary = xasprintf("the bastion reaches nothing (%zu hosts): %s", lost,
		first->text ? first->text : "");
}

const struct finding *outage_named(const struct snapshot *s, const char *name)
{
	for (size_t i = 0; i < s->outage_count; i++)
		if (str_eq(s->outages[i].host, name))
			return &s->outages[i];
	return NULL;
}

const struct finding **outages_and_findings(const struct snapshot *s, bool fold)
{
	const struct finding **list = xcalloc(s->outage_count + s->finding_count + 1, sizeof *list);
	size_t n = 0;

	for (size_t i = 0; fold && i < s->outage_count; i++)
		list[n++] = &s->outages[i];
	for (size_t i = 0; i < s->host_count; i++) {
		const struct snap_host *h = &s->hosts[i];

		for (size_t k = h->first_finding; k < h->first_finding + h->finding_count; k++)
			if (!fold ||
				(&s->findings[k] == h->down ? !h->outage
							    : !guests_explain(s, &s->findings[k])))
				list[n++] = &s->findings[k];
	}
	return list;
}
