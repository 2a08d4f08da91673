#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/fields.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/apply/waves.h"
#include "server/change/state/state.h"
#include "base/codec/doc.h"
#include "config/estate.h"
#include "config/runner/boundary.h"
#include "server/repo/docs.h"
#include "io/git/repo.h"
#include "io/ssh/hostkey/known_hosts.h"

#define KNOWN_HOSTS_MAX ((size_t)4 << 20)

/* Copy the targets of a plan's steps, keeping only what an approval and its commit depend on. */
static struct target *copy_targets(const struct target *targets, size_t n)
{
	struct target *copy = xcalloc(n + 1, sizeof *copy);

	for (size_t i = 0; i < n; i++) {
		copy[i] = (struct target){.host = xstrdup(targets[i].host),
			.object = xstrdup(targets[i].object),
			.state = xstrdup(targets[i].state),
			.fill = xstrdup(targets[i].fill),
			.changed = xstrdup(targets[i].changed),
			.removed = xstrdup(targets[i].removed),
			.text = xstrdup(targets[i].text),
			.undoable = targets[i].undoable,
			.lost = targets[i].lost,
			.access = targets[i].access,
			.revertible = targets[i].revertible,
			.revert = xstrdup(targets[i].revert)};
		strmap_copy(&copy[i].old_hashes, &targets[i].old_hashes);
		strmap_copy(&copy[i].new_texts, &targets[i].new_texts);
	}
	return copy;
}

static int add_blob(struct strmap *blobs, struct server_core *core, const char *path, struct err *e)
{
	char id[REPO_ID_HEX];

	if (repo_blob(core->repo, core->accepted, path, id, e))
		return -1;
	strmap_set(blobs, path, id);
	return 0;
}

static int add_named(struct strmap *blobs, struct server_core *core, const char *directory,
	const char *name, const char *end, struct err *e)
{
	CLEANUP_FREE char *path = xasprintf("%s/%s%s", directory, name, end);

	return add_blob(blobs, core, path, e);
}

/* Add a hash of the host's boundary, including the settings that come from fleet.yml. */
static void add_boundary(struct strmap *blobs, const struct host *h)
{
	CLEANUP_FREE char *path = NULL, *text = NULL;
	char hash[SHA256_HEX];

	if (!h)
		return;
	path = xasprintf(BOUNDARY_DIR "%s", h->name);
	text = boundary_text(h);
	sha256_hex(hash, text, strlen(text));
	strmap_set(blobs, path, hash);
}

static bool is_as_edited(const char *blob, const struct step *s)
{
	return str_eq(str_empty(blob) ? EDITED_NONE : blob, s->edited);
}

/* Add the branch name, and the git blob id of every file that the plan or its verdict uses. */
static int add_blobs(
	struct strmap *blobs, struct server_core *core, const struct proposal *p, struct err *e)
{
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	CLEANUP_FREE char *runbook = NULL;

	if (repo_head(core->repo, &head, e) || add_blob(blobs, core, "policy.yml", e))
		return -1;
	strmap_set(blobs, "HEAD", head.ref);
	for (size_t i = 0; i < p->verify_count; i++)
		if (p->verify[i].type == VERIFY_CHECK &&
			add_named(blobs, core, "checks", p->verify[i].check, "/check.yml", e))
			return -1;
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];
		const char *path = step_is(s, TYPE_REFERENCE) ? s->object : s->from_reference;

		if ((path && add_blob(blobs, core, path, e)) ||
			(s->host && add_named(blobs, core, "steps", s->type, ".yml", e)) ||
			(s->host && add_named(blobs, core, "steps", s->type, ".sh", e)))
			return -1;
		if (!s->host && s->edited && !is_as_edited(strmap_get(blobs, path), s))
			return err_set(e, ERR_CONFLICT,
				"%.300s has changed since this was proposed: propose it again",
				path);
	}
	for (size_t i = 0; i < p->hosts.n; i++)
		add_boundary(blobs, fleet_host(core->estate->fleet, p->hosts.v[i]));
	runbook = p->runbook ? opsrepo_runbook_path(core, p->runbook) : NULL;
	return runbook ? add_blob(blobs, core, runbook, e) : 0;
}

/* Hash the trusted keys, address and login of each host, and of the jump hosts on the route. */
static int add_hostkeys(
	struct strmap *keys, struct server_core *core, const struct proposal *p, struct err *e)
{
	CLEANUP(known_hosts_freep) struct known_hosts *known = known_hosts_new();
	CLEANUP(buf_finish) struct buf text = {0}, lines = {0};
	char hash[SHA256_HEX];

	if (file_exists(core->paths.known_hosts) &&
		file_read(&text, core->paths.known_hosts, KNOWN_HOSTS_MAX, e))
		return -1;
	known_hosts_read(known, buf_str(&text), text.len, "known_hosts", NULL);
	for (size_t i = 0; i < p->hosts.n; i++) {
		const struct host *h = fleet_host(core->estate->fleet, p->hosts.v[i]);

		if (!h)
			return err_set(
				e, ERR_CONFLICT, "%s is no longer in the fleet", p->hosts.v[i]);
		buf_reset(&lines);
		buf_addf(&lines, "%s %s %d %s\n", transport_type_name(h->transport),
			h->address ? h->address : "", h->port, h->user[IDENTITY_APPLY]);
		if (h->personal)
			buf_addf(&lines, "personal %s\n", h->personal);
		if (h->transport == TRANSPORT_SSH)
			known_hosts_export(&lines, known, host_key_name(h), h->port);
		for (size_t k = 0; k < h->hop_count; k++) {
			const struct hop *hop = &h->hops[k];

			buf_addf(&lines, "jump %s %d %s\n", hop->address, hop->port,
				hop->user ? hop->user : "");
			known_hosts_export(&lines, known, hop->key_name, hop->port);
		}
		sha256_hex(hash, buf_str(&lines), lines.len);
		strmap_set(keys, h->name, hash);
	}
	return 0;
}

int binding_make(struct binding *out, struct server_core *core, const struct change *c,
	const struct target *targets, struct err *e)
{
	*out = (struct binding){.targets = copy_targets(targets, c->p.step_count),
		.target_count = c->p.step_count,
		.target_cap = c->p.step_count};
	strmap_from_doc(&out->programs, c->programs);
	waves_make(&out->waves, &c->p, core->estate->fleet, core->estate->catalogue);
	change_list_failed(&out->failed, core);
	if (add_blobs(&out->blobs, core, &c->p, e))
		return -1;
	return add_hostkeys(&out->hostkeys, core, &c->p, e);
}

#define BLOB_DIFFERS "changed in git since the review"
#define HOSTKEY_DIFFERS "has another host key, address or login than at the review"

/* Fail unless `all` has every pair of `some`. */
static int check_contained(
	const struct strmap *some, const struct strmap *all, const char *what, struct err *e)
{
	for (size_t i = 0; i < some->keys.n; i++)
		if (!str_eq(some->values.v[i], strmap_get(all, some->keys.v[i])))
			return err_set(e, ERR_CONFLICT, "%s %s", some->keys.v[i], what);
	return 0;
}

static int compare_maps(
	const struct strmap *bound, const struct strmap *now, const char *what, struct err *e)
{
	if (check_contained(bound, now, what, e))
		return -1;
	if (bound->keys.n != now->keys.n)
		return err_set(e, ERR_CONFLICT, "the change involves more than was reviewed");
	return 0;
}

static int compare_waves(const struct waves *bound, const struct waves *now, struct err *e)
{
	CLEANUP_FREE char *was = waves_text(bound), *is = waves_text(now);

	if (!str_eq(was, is))
		return err_set(e, ERR_CONFLICT,
			"the hosts would be changed in a different order than the review showed");
	return 0;
}

int binding_compare_targets(
	const struct target *bound, const struct target *now, size_t n, struct err *e)
{
	for (size_t i = 0; i < n; i++) {
		CLEANUP_FREE char *why = target_difference(&bound[i], &now[i]);

		if (why)
			return err_set(
				e, ERR_CONFLICT, "%s:%s: %s", now[i].host, now[i].object, why);
	}
	return 0;
}

int binding_check_programs(const struct change *c, const struct doc *now, struct err *e)
{
	const struct strmap *bound = &c->row.binding.programs;

	for (size_t i = 0; i < doc_len(now); i++)
		if (!str_eq(doc_str(doc_value(now, i)), strmap_get(bound, doc_key(now, i))))
			return err_set(e, ERR_CONFLICT, "%s is not the program that was reviewed",
				doc_key(now, i));
	return 0;
}

int binding_check(struct server_core *core, const struct change *c, const struct target *targets,
	struct err *e)
{
	const struct binding *bound = &c->row.binding;
	CLEANUP(binding_finish) struct binding now = {0};

	if (binding_make(&now, core, c, targets, e) ||
		compare_maps(&bound->blobs, &now.blobs, BLOB_DIFFERS, e) ||
		compare_maps(&bound->hostkeys, &now.hostkeys, HOSTKEY_DIFFERS, e) ||
		binding_compare_targets(bound->targets, targets, bound->target_count, e))
		return -1;
	return compare_waves(&bound->waves, &now.waves, e);
}

/* True if nothing but the risk to converted data keeps the old packages from coming back. */
static bool may_convert(const struct target *t)
{
	return target_has(t, "migrates") && !t->lost;
}

bool binding_offers_rollback(const struct server_core *core, const struct change *c)
{
	const struct binding *bound = &c->row.binding;
	CLEANUP(binding_finish)
	struct binding allowed = {.targets = copy_targets(bound->targets, bound->target_count),
		.target_count = bound->target_count};
	bool converts = false;

	for (size_t i = 0; i < bound->target_count; i++)
		converts = converts || may_convert(&bound->targets[i]);
	if (!converts || bound->target_count != c->p.step_count)
		return false;
	binding_allow_rollback(&allowed);
	return !regression_needs_operator(&c->p, allowed.targets, core->estate->catalogue);
}

void binding_allow_rollback(struct binding *b)
{
	for (size_t i = 0; i < b->target_count; i++)
		b->targets[i].undoable |= may_convert(&b->targets[i]);
}

int binding_check_part(const struct binding *whole, const struct binding *part, struct err *e)
{
	const struct target *all = whole->targets, *some = part->targets;
	CLEANUP(strs_finish) struct strs approved = {0}, lines = {0};

	if (!whole->target_count || part->target_count != 1 || !target_has(some, "simulation"))
		return err_set(e, ERR_CONFLICT, "it is not only an update of packages");
	strs_split(&approved, all->state, '\n');
	strs_split(&lines, some->state, '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (str_starts(lines.v[i], "simulation ") && !strs_has(&approved, lines.v[i]))
			return err_set(e, ERR_CONFLICT, "nobody has approved %.200s",
				lines.v[i] + strlen("simulation "));
	if ((all->undoable && !some->undoable) || (some->lost && !all->lost))
		return err_set(e, ERR_CONFLICT, "it could no longer be rolled back");
	if (check_contained(&part->blobs, &whole->blobs, BLOB_DIFFERS, e))
		return -1;
	return check_contained(&part->hostkeys, &whole->hostkeys, HOSTKEY_DIFFERS, e);
}

int binding_check_size(const struct change *c, struct err *e)
{
	if (c->row.binding.target_count != c->p.step_count)
		return err_set(e, ERR_CONFLICT,
			"the stored review does not match the steps of the plan: review it again");
	return 0;
}
