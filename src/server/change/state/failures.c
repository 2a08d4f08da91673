/* The versions that a change installs, and the changes that have failed with them. */
#include "config.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "server/change/state/state.h"
#include "server/state/snapshot.h"

/* A longer list would slow the check of every host. Its versions still stop queued changes. */
#define SUSPECTS_MAX 500
/* So many failures have a common cause. The limit also bounds the work that a host can cause. */
#define BROKEN_MAX 10
#define DOWNGRADES_NAMED 5 /* maximum number of downgraded versions that a warning names */

void change_versions(struct strs *out, const struct binding *b)
{
	CLEANUP(strs_finish) struct strs lines = {0}, found = {0}, distinct = {0};

	for (size_t i = 0; i < b->target_count; i++)
		if (b->targets[i].state)
			strs_split(&lines, b->targets[i].state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};

		strs_split(&words, lines.v[i], ' ');
		if (words.n == 4 && str_eq(words.v[0], "simulation") && !str_eq(words.v[3], "-"))
			strs_addf(&found, "%s=%s", words.v[1], words.v[3]);
		else if (words.n == 3 && str_eq(words.v[0], "pull"))
			strs_add(&found, words.v[2]);
	}
	strs_merge(&distinct, &found);
	strs_copy(out, &distinct);
}

/* Append the versions of the package `name`, or of the source that has this unit or package. The
 * target's state has a line "source PACKAGE,... UNIT,..." for each source with services. */
static void add_versions_of(
	struct strs *out, const struct strs *versions, const struct target *t, const char *name)
{
	CLEANUP(strs_finish) struct strs lines = {0}, packages = {0};

	strs_add(&packages, name);
	strs_split(&lines, t->state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0}, members = {0};

		strs_split(&words, lines.v[i], ' ');
		if (words.n != 3 || !str_eq(words.v[0], "source"))
			continue;
		strs_split(&members, words.v[1], ',');
		strs_split(&members, words.v[2], ',');
		if (strs_has(&members, name))
			strs_split(&packages, words.v[1], ',');
	}
	for (size_t i = 0; i < versions->n; i++) {
		CLEANUP_FREE char *package =
			xstrndup(versions->v[i], strcspn(versions->v[i], ":="));

		if (strs_has(&packages, package))
			strs_add(out, versions->v[i]);
	}
}

void change_find_suspects(struct strs *out, const struct target *t, const struct strs *broken)
{
	const struct binding b = {.targets = (struct target *)t, .target_count = 1};
	CLEANUP(strs_finish) struct strs distinct = {0}, versions = {0}, found = {0};

	/* A kernel can break any service, and the next host could not take it back. */
	if (!target_has(t, "kernel unchanged"))
		return;
	strs_merge(&distinct, broken);
	if (distinct.n > BROKEN_MAX)
		return;
	change_versions(&versions, &b);
	for (size_t i = 0; i < distinct.n; i++) {
		size_t before = found.n;

		add_versions_of(&found, &versions, t, distinct.v[i]);
		if (found.n == before)
			return;
	}
	strs_merge(out, &found);
}

static bool has_failed(enum proposal_state s)
{
	return s == PROPOSAL_FAILED || s == PROPOSAL_ROLLED_BACK || s == PROPOSAL_PARTIAL ||
	       s == PROPOSAL_HELD || s == PROPOSAL_INTERRUPTED || s == PROPOSAL_RESOLVED;
}

/* True if an update has succeeded, but is blamed for what happened next. It then has a note. */
static bool has_failed_late(struct server_core *core, const struct snap_proposal *p)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct err e;

	return p->note && (p->state == PROPOSAL_COMMITTED || p->state == PROPOSAL_UNCOMMITTED) &&
	       !store_get_proposal(core->store, p->id, &row, &e) && row.outcome.suspects.n &&
	       !row.outcome.overruled;
}

void change_list_failed(struct strs *out, struct server_core *core)
{
	const struct snapshot *snap = core_snapshot(core, NULL);

	for (size_t i = 0; snap && i < snap->proposal_count; i++)
		if (has_failed(snap->proposals[i].state) ||
			has_failed_late(core, &snap->proposals[i]))
			strs_add(out, snap->proposals[i].id);
}

/* True if a host has failed, and not just the window ended or the server stopped between waves. */
static bool has_host_failed(const struct outcome *o)
{
	for (size_t i = 0; i < o->step_count; i++)
		if (str_eq(o->steps[i].state, "failed"))
			return true;
	return o->unverified || o->interrupted;
}

bool change_was_limited(const struct proposal_row *row)
{
	return strs_has(&row->outcome.results.values, "limited");
}

/* True if the change has failed before any container had its new image. */
static bool is_untried(const struct proposal_row *failed)
{
	const struct strs *results = &failed->outcome.results.values;

	return failed->binding.target_count == 1 &&
	       (strs_has(results, "untried") || change_was_limited(failed));
}

/* A recovery installs its backup program on the way, and fails for reasons of its own. */
static bool is_recovery(const struct proposal_row *failed)
{
	CLEANUP(doc_freep) struct doc *source = json_parse(failed->source);
	const struct doc *steps = doc_get(source, "steps");

	for (size_t i = 0; i < doc_len(steps); i++)
		if (str_eq(doc_get_str(doc_at(steps, i), "do", NULL), "recover"))
			return true;
	return false;
}

/* List the suspects of a failed change, or else all of its versions. Leave out those that have
 * worked on its hosts since. */
static void list_suspects(
	struct strs *out, struct server_core *core, const struct proposal_row *failed)
{
	CLEANUP(strs_finish) struct strs versions = {0}, cleared = {0};
	const struct snapshot *snap = core_snapshot(core, NULL);

	if (failed->outcome.suspects.n)
		strs_copy(&versions, &failed->outcome.suspects);
	else if (has_host_failed(&failed->outcome) && !is_untried(failed) && !is_recovery(failed))
		change_versions(&versions, &failed->binding);
	for (size_t i = 0; versions.n && snap && i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];
		CLEANUP(proposal_row_finish) struct proposal_row later = {0};
		struct err e;

		if (p->state == PROPOSAL_COMMITTED && p->moved_ms > failed->p.moved_ms &&
			strs_equal(&p->hosts, &failed->p.hosts) &&
			!store_get_proposal(core->store, p->id, &later, &e) &&
			!later.outcome.overruled && !later.outcome.suspects.n)
			change_versions(&cleared, &later.binding);
	}
	for (size_t i = 0; i < versions.n; i++)
		if (!strs_has(&cleared, versions.v[i]))
			strs_add(out, versions.v[i]);
}

struct doc *change_list_undone_updates(struct server_core *core)
{
	CLEANUP(strs_finish) struct strs failed = {0};
	struct doc *list = doc_new_list(), *entry;

	change_list_failed(&failed, core);
	for (size_t i = 0; i < failed.n; i++) {
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};
		CLEANUP(strs_finish) struct strs versions = {0};
		struct err e;

		if (!store_get_proposal(core->store, failed.v[i], &row, &e) && row.p.rolled_back &&
			row.p.hosts.n && proposer_is_updates(row.p.proposer))
			list_suspects(&versions, core, &row);
		if (!versions.n || !strchr(versions.v[0], '=')) /* an image has a digest instead */
			continue;
		if (versions.n > SUSPECTS_MAX)
			continue;
		doc_push(list, entry = doc_new_map());
		doc_set_str(entry, "id", row.p.id);
		doc_set_str(entry, "host", row.p.hosts.v[0]);
		doc_set_int(entry, "at", row.p.moved_ms / 1000);
		doc_set_strs(entry, "versions", &versions);
	}
	return list;
}

/* List "NAME=VERSION" for each installed package that the target's step replaces. */
static void list_upgrades(struct strs *out, const struct target *t)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, t->state ? t->state : "", '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};

		strs_split(&words, lines.v[i], ' ');
		if (words.n == 4 && str_eq(words.v[0], "simulation") && !str_eq(words.v[2], "-") &&
			!str_eq(words.v[3], "-"))
			strs_addf(out, "%s=%s", words.v[1], words.v[3]);
	}
}

/* The last change that has replaced a package. */
struct last_upgrade {
	const struct snap_proposal *by;
	bool is_same; /* true if it installed the version that is wanted now */
};

/* Note what change `p` has installed of the packages in `ours`, at the same index of `last`. */
static void note_upgrades(struct last_upgrade *last, const struct strs *ours,
	const struct snap_proposal *p, const struct strs *theirs)
{
	for (size_t k = 0; k < ours->n; k++) {
		size_t name = strcspn(ours->v[k], "=") + 1;

		if (last[k].by && last[k].by->moved_ms > p->moved_ms)
			continue;
		for (size_t i = 0; i < theirs->n; i++)
			if (!strncmp(theirs->v[i], ours->v[k], name))
				last[k] =
					(struct last_upgrade){p, str_eq(theirs->v[i], ours->v[k])};
	}
}

/* List the target's new versions that its host should have already: the last change of their
 * package has installed them. What came before that change says nothing. */
static void list_downgraded(struct strs *out, struct server_core *core, const struct target *t)
{
	CLEANUP(strs_finish) struct strs ours = {0};
	CLEANUP_FREE struct last_upgrade *last = NULL;
	const struct snapshot *snap;

	list_upgrades(&ours, t);
	last = xcalloc(ours.n + 1, sizeof *last);
	snap = ours.n ? core_snapshot(core, NULL) : NULL;
	for (size_t i = 0; snap && i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};
		CLEANUP(strs_finish) struct strs theirs = {0};
		struct err e;

		if (p->state != PROPOSAL_COMMITTED || !strs_has(&p->hosts, t->host) ||
			store_get_proposal(core->store, p->id, &row, &e))
			continue;
		for (size_t k = 0; k < row.binding.target_count; k++)
			if (str_eq(row.binding.targets[k].host, t->host))
				list_upgrades(&theirs, &row.binding.targets[k]);
		note_upgrades(last, &ours, p, &theirs);
	}
	for (size_t k = 0; k < ours.n; k++)
		if (last[k].is_same)
			strs_addf(out, "%.60s on %s after %s", ours.v[k], t->host, last[k].by->id);
}

/*
 * If a version is needed again where it was installed before, somebody has gone back by hand,
 * probably because it broke something that no check tests. Say so, or return NULL.
 */
static char *find_downgraded(struct server_core *core, const struct binding *b)
{
	CLEANUP(strs_finish) struct strs versions = {0};
	CLEANUP_FREE char *names = NULL;

	for (size_t i = 0; i < b->target_count; i++)
		list_downgraded(&versions, core, &b->targets[i]);
	if (!versions.n)
		return NULL;
	names = strs_join_first(&versions, DOWNGRADES_NAMED);
	return xasprintf(
		"somebody has DOWNGRADED %s; skip a bad version with p in :updates", names);
}

static char *find_failed(struct server_core *core, const struct binding *b, bool only_new)
{
	CLEANUP(strs_finish) struct strs ours = {0}, failed = {0};

	change_versions(&ours, b);
	if (ours.n)
		change_list_failed(&failed, core);
	for (size_t i = 0; i < failed.n; i++) {
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};
		CLEANUP(strs_finish) struct strs theirs = {0};
		CLEANUP_FREE char *hosts = NULL;
		struct err e;

		if (only_new && strs_has(&b->failed, failed.v[i]))
			continue;
		if (store_get_proposal(core->store, failed.v[i], &row, &e))
			return xstrdup(e.msg);
		list_suspects(&theirs, core, &row);
		hosts = strs_join(&row.p.hosts, ", ");
		for (size_t k = 0; k < ours.n; k++)
			if (strs_has(&theirs, ours.v[k]))
				return xasprintf(
					"%.40s was part of a change that has FAILED on %s (%s)",
					ours.v[k], hosts, row.p.id);
	}
	return NULL;
}

char *change_find_failed_version(struct server_core *core, const struct binding *b, bool only_new)
{
	CLEANUP_FREE char *failed = find_failed(core, b, only_new);
	CLEANUP_FREE char *downgraded = only_new ? NULL : find_downgraded(core, b);

	if (failed && downgraded)
		return xasprintf("%s; %s", failed, downgraded);
	return failed ? TAKE(failed) : TAKE(downgraded);
}
