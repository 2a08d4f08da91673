#include "config.h"

#include "config/affected_checks.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/check/argv.h"
#include "config/estate.h"

struct comparison {
	const struct estate *was, *now;
	const struct check **before; /* each check's previous version; NULL for a new check */
	bool *edited;		     /* for each check, true if the check is new or was edited */
	bool any_edited;	     /* true if any check was edited, added or removed */
	bool renamed;		     /* true if any host's name or address has changed */
};

static bool same_route(const struct host *a, const struct host *b)
{
	for (size_t i = 0; a->hop_count == b->hop_count && i < a->hop_count; i++) {
		const struct hop *x = &a->hops[i], *y = &b->hops[i];

		if (!str_eq(x->name, y->name) || !str_eq(x->address, y->address) ||
			x->port != y->port || !str_eq(x->user, y->user))
			return false;
	}
	return a->hop_count == b->hop_count && str_eq(a->address, b->address) &&
	       a->port == b->port && a->transport == b->transport && a->client == b->client &&
	       str_eq(a->replay, b->replay);
}

/* True if the hosts agree in the settings that every check depends on. */
static bool same_access(const struct host *a, const struct host *b)
{
	return same_route(a, b) && str_eq(a->user[IDENTITY_READ], b->user[IDENTITY_READ]) &&
	       str_eq(a->user[IDENTITY_APPLY], b->user[IDENTITY_APPLY]) && a->sudo == b->sudo &&
	       a->has_found == b->has_found && strs_equal(&a->found, &b->found) &&
	       a->not_enrolled == b->not_enrolled && a->deadline_ms == b->deadline_ms &&
	       strs_equal(&a->secret_files, &b->secret_files) &&
	       str_eq(a->scratch_dir, b->scratch_dir);
}

static bool same_settings(const struct host *a, const struct host *b)
{
	for (size_t i = 0; a->interval_count == b->interval_count && i < a->interval_count; i++)
		if (!str_eq(a->intervals[i].check, b->intervals[i].check) ||
			a->intervals[i].ms != b->intervals[i].ms)
			return false;
	return a->interval_count == b->interval_count && strs_equal(&a->tags, &b->tags) &&
	       strs_equal(&a->labels, &b->labels) && strs_equal(&a->groups, &b->groups) &&
	       strs_equal(&a->without, &b->without) && strs_equal(&a->watch, &b->watch) &&
	       str_eq(a->params, b->params) && str_eq(a->boundary, b->boundary) &&
	       a->usually_off == b->usually_off && str_eq(a->behind, b->behind) &&
	       str_eq(a->guest, b->guest);
}

/* Add the names of host a's params that are missing or different on host b. */
static void add_other_params(struct strs *out, const struct host *a, const struct host *b)
{
	CLEANUP(doc_freep) struct doc *ours = check_host_params(a), *theirs = check_host_params(b);

	for (size_t i = 0; i < doc_len(ours); i++) {
		const struct doc *other = doc_get(theirs, doc_key(ours, i));
		CLEANUP(buf_finish) struct buf x = {0}, y = {0};

		json_write(&x, doc_value(ours, i));
		if (other)
			json_write(&y, other);
		if (!str_eq(buf_str(&x), buf_str(&y)))
			strs_add(out, doc_key(ours, i));
	}
}

static bool mentions_any_param(const struct check *c, const struct strs *params)
{
	for (size_t i = 0; c->body && i < params->n; i++)
		if (strstr(c->body, params->v[i]))
			return true;
	return false;
}

/* True for checks whose result depends on all of the host's settings and other checks. */
static bool depends_on_whole_host(const struct check *c)
{
	return c->builtin || c->uses_unchosen || str_eq(c->name, "sudoers");
}

static bool lost_a_check(const struct comparison *t, const struct host *old)
{
	const struct catalogue *all = t->was->catalogue;

	for (size_t k = 0; t->any_edited && k < all->check_count; k++)
		if (check_applies(&all->checks[k], old) &&
			!catalogue_check(t->now->catalogue, all->checks[k].name))
			return true;
	return false;
}

/* The differences between a host's old and new settings. */
struct difference {
	const struct host *old, *now;
	bool any;
	bool files; /* true if the host's list of watched files or boundary has changed */
	struct strs params;
};

static void difference_finish(struct difference *d)
{
	strs_finish(&d->params);
}

static struct difference difference_of(const struct host *old, const struct host *now)
{
	struct difference d = {.old = old, .now = now, .any = !same_settings(old, now)};

	if (!d.any)
		return d;
	add_other_params(&d.params, old, now);
	add_other_params(&d.params, now, old);
	if (!strs_equal(&old->watch, &now->watch))
		strs_add(&d.params, "opsdeck_watch");
	if (!str_eq(old->guest, now->guest))
		strs_add(&d.params, "opsdeck_guest");
	d.files = !strs_equal(&old->watch, &now->watch) || !str_eq(old->boundary, now->boundary);
	return d;
}

static bool is_affected(const struct comparison *t, size_t k, const struct difference *d)
{
	const struct check *c = &t->now->catalogue->checks[k], *before = t->before[k];
	bool applies;

	if (!d->any && !t->edited[k])
		return false;
	applies = check_applies(c, d->now);
	if (applies != (before && check_applies(before, d->old)))
		return true;
	return applies && (t->edited[k] || mentions_any_param(c, &d->params) ||
				  check_every_ms(before, d->old) != check_every_ms(c, d->now) ||
				  (d->files && (c->watches || c->watch_only)));
}

/* Flag the host's checks that a new configuration affects. True if the host is affected at all. */
static bool compare_host(
	bool *out, const struct comparison *t, const struct host *old, const struct host *h)
{
	CLEANUP(difference_finish) struct difference d = difference_of(old, h);
	const struct catalogue *all = t->now->catalogue;
	bool any = d.any || lost_a_check(t, old);

	if (!any && !t->any_edited && !t->renamed)
		return false;
	for (size_t k = 0; k < all->check_count; k++) {
		out[k] = is_affected(t, k, &d);
		any |= out[k];
	}
	for (size_t k = 0; k < all->check_count; k++) {
		const struct check *c = &all->checks[k];

		out[k] |= (any && depends_on_whole_host(c)) || (t->renamed && c->uses_hosts) ||
			  (t->any_edited && c->uses_unchosen);
	}
	return any;
}

/* Mark the host's checks whose ignored paths (exceptions.yml) have changed. */
static void compare_exceptions(
	bool *out, const struct comparison *t, const struct host *old, const struct host *h)
{
	const struct catalogue *all = t->now->catalogue;

	for (size_t k = 0; k < all->check_count; k++) {
		CLEANUP(doc_freep) struct doc *before = NULL, *after = NULL;

		if (all->checks[k].baseline != BASELINE_TREE)
			continue;
		before = exceptions_for_paths(&t->was->exceptions, old, all->checks[k].name);
		after = exceptions_for_paths(&t->now->exceptions, h, all->checks[k].name);
		out[k] |= !doc_equal(before, after);
	}
}

static void compare_checks(struct comparison *t)
{
	const struct catalogue *all = t->now->catalogue;

	t->any_edited = all->check_count != t->was->catalogue->check_count;
	for (size_t k = 0; k < all->check_count; k++) {
		t->before[k] = catalogue_check(t->was->catalogue, all->checks[k].name);
		t->edited[k] =
			!t->before[k] || !str_eq(t->before[k]->digest, all->checks[k].digest);
		t->any_edited |= t->edited[k];
	}
}

static bool is_renamed(const struct fleet *was, const struct fleet *now)
{
	for (size_t i = 0; i < now->host_count; i++) {
		const struct host *h = &now->hosts[i], *old = fleet_host(was, h->name);

		if (!old || !str_eq(old->address, h->address) ||
			!strs_equal(&old->formerly, &h->formerly))
			return true;
	}
	return was->host_count != now->host_count;
}

void affected_checks_find(
	struct affected_checks *out, const struct estate *was, const struct estate *now)
{
	size_t hosts = now->fleet->host_count, n = now->catalogue->check_count;
	CLEANUP_FREE const struct check **before = xcalloc(n + 1, sizeof *before);
	CLEANUP_FREE bool *edited = xcalloc(n + 1, sizeof *edited);
	struct comparison t = {.was = was,
		.now = now,
		.before = before,
		.edited = edited,
		.renamed = is_renamed(was->fleet, now->fleet)};

	compare_checks(&t);
	*out = (struct affected_checks){.now = now,
		.any_edited = t.any_edited,
		.checks = xcalloc(hosts * n + 1, sizeof(bool)),
		.unchanged = xcalloc(hosts + 1, sizeof(bool))};
	for (size_t i = 0; i < hosts; i++) {
		const struct host *h = &now->fleet->hosts[i];
		const struct host *old = fleet_host(was->fleet, h->name);

		if (old && same_access(old, h)) {
			out->unchanged[i] = !compare_host(&out->checks[i * n], &t, old, h);
			compare_exceptions(&out->checks[i * n], &t, old, h);
		} else {
			memset(&out->checks[i * n], true, n);
		}
	}
}

void affected_checks_finish(struct affected_checks *c)
{
	free(c->checks);
	free(c->unchanged);
}

bool affected_checks_has(
	const struct affected_checks *c, const struct host *h, const struct check *check)
{
	const struct catalogue *all = c->now->catalogue;

	return c->checks[(size_t)(h - c->now->fleet->hosts) * all->check_count +
			 (size_t)(check - all->checks)];
}
