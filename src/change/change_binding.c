#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "change/change_int.h"
#include "change/waves.h"
#include "codec/doc.h"
#include "codec/json.h"
#include "codec/knownhosts.h"
#include "estate/intent.h"
#include "port/repo/repo.h"

#define KNOWN_HOSTS_MAX ((size_t)4 << 20)
#define SUDOERS_FILES_MAX 1000

static const char *const target_kinds[] = {
	[TARGET_NONE] = "none",
	[TARGET_ABSENT] = "absent",
	[TARGET_FILE] = "file",
	[TARGET_OTHER] = "other",
	[TARGET_PACKAGE] = "package",
};

static struct doc *targets_to_doc(const struct change *c, const struct target *targets)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < c->p.step_count; i++) {
		const struct target *t = &targets[i];
		struct doc *one = doc_new_map();

		doc_set_str(one, "kind", target_kinds[t->kind]);
		if (t->kind != TARGET_NONE) {
			doc_set_str(one, "host", t->host);
			doc_set_str(one, "path", t->path);
		}
		if (t->kind == TARGET_PACKAGE) {
			doc_set_str(one, "hash", t->hash);
			doc_set_str(one, "upgrade", t->upgrade);
		}
		if (t->kind == TARGET_FILE) {
			doc_set_str(one, "hash", t->hash);
			doc_set_int(one, "mode", t->mode);
			doc_set_int(one, "uid", t->uid);
			doc_set_int(one, "gid", t->gid);
			doc_set_str(one, "attrs", t->attrs);
			doc_set_bool(one, "from_folder", t->archive != NULL);
		}
		doc_push(list, one);
	}
	return list;
}

static int add_blob(struct doc *blobs, struct server_core *core, const char *path, struct err *e)
{
	char id[REPO_ID_HEX];

	if (repo_blob(core->repo, core->accepted, path, id, e))
		return -1;
	doc_set_str(blobs, path, id);
	return 0;
}

/* One hash over the names and blob ids of a host's sudoers reference. */
static int add_sudoers(struct doc *blobs, struct server_core *core, const char *host, struct err *e)
{
	CLEANUP_FREE char *under = xasprintf("refs/%s/sudoers", host);
	struct repo_entry *v = NULL;
	CLEANUP(buf_finish) struct buf all = {0};
	char hash[SHA256_HEX];
	size_t n = 0;
	int rc = repo_list(core->repo, core->accepted, under, SUDOERS_FILES_MAX, &v, &n, e);

	for (size_t i = 0; i < n; i++)
		buf_addf(&all, "%s %s\n", v[i].path, v[i].id);
	sha256_hex(hash, buf_str(&all), all.len);
	if (rc == 0)
		doc_set_str(blobs, under, hash);
	repo_entries_free(v, n);
	return rc;
}

static int add_branch(struct doc *blobs, struct server_core *core, struct err *e)
{
	struct repo_head head;

	if (repo_head(core->repo, &head, e))
		return -1;
	doc_set_str(blobs, "HEAD", head.ref);
	repo_head_finish(&head);
	return 0;
}

static int add_named(struct doc *blobs, struct server_core *core, const char *folder,
	const char *name, const char *end, struct err *e)
{
	CLEANUP_FREE char *path = xasprintf("%s/%s%s", folder, name, end);

	return add_blob(blobs, core, path, e);
}

/* The branch, and every file of the ops repo that the plan reads or writes, or was judged by. */
static int add_blobs(
	struct doc *blobs, struct server_core *core, const struct proposal *p, struct err *e)
{
	int rc = add_branch(blobs, core, e);

	if (rc == 0)
		rc = add_blob(blobs, core, "policy.yml", e);
	for (size_t i = 0; rc == 0 && i < p->verify_count; i++)
		if (p->verify[i].kind == VERIFY_CHECK)
			rc = add_named(blobs, core, "checks", p->verify[i].check, "/check.yml", e);

	for (size_t i = 0; rc == 0 && i < p->step_count; i++) {
		const struct step *s = &p->steps[i];

		if (s->kind == STEP_REFERENCE)
			rc = add_blob(blobs, core, s->path, e);
		else if (s->from_reference)
			rc = add_blob(blobs, core, s->from_reference, e);
	}
	for (size_t i = 0; rc == 0 && i < p->hosts.n; i++)
		rc = add_sudoers(blobs, core, p->hosts.v[i], e);
	if (rc == 0 && p->runbook)
		rc = add_named(blobs, core, "runbooks", p->runbook, ".md", e);
	return rc;
}

/* For each host, hash its trusted keys, address and login, and those of its jump hosts. */
static int add_hostkeys(
	struct doc *keys, struct server_core *core, const struct proposal *p, struct err *e)
{
	CLEANUP(known_hosts_freep) struct known_hosts *known = known_hosts_new();
	CLEANUP(buf_finish) struct buf text = {0}, lines = {0};
	char hash[SHA256_HEX];
	int rc = 0;

	if (file_exists(core->paths.known_hosts))
		rc = file_read(&text, core->paths.known_hosts, KNOWN_HOSTS_MAX, e);
	if (rc == 0)
		known_hosts_read(known, buf_str(&text), text.len, "known_hosts", NULL);
	for (size_t i = 0; rc == 0 && i < p->hosts.n; i++) {
		const struct host *h = fleet_host(core->intent->fleet, p->hosts.v[i]);

		if (!h) {
			rc = err_set(
				e, ERR_CONFLICT, "%s is no longer in the fleet", p->hosts.v[i]);
			break;
		}
		buf_reset(&lines);
		buf_addf(&lines, "%s %s %d %s\n", transport_kind_name(h->transport),
			h->address ? h->address : "", h->port, h->user[IDENTITY_APPLY]);
		if (p->personal && h->personal)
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
		doc_set_str(keys, h->name, hash);
	}
	return rc;
}

int binding_make(struct doc **out, struct server_core *core, const struct change *c,
	const struct target *targets, struct err *e)
{
	struct doc *binding = doc_new_map(), *blobs = doc_new_map(), *keys = doc_new_map();

	doc_set(binding, "targets", targets_to_doc(c, targets));
	if (c->programs)
		doc_set(binding, "programs", doc_copy(c->programs));
	doc_set(binding, "blobs", blobs);
	doc_set(binding, "hostkeys", keys);
	doc_set(binding, "waves", waves_make(&c->p, core->intent->fleet, core->intent->catalogue));
	if (add_blobs(blobs, core, &c->p, e) || add_hostkeys(keys, core, &c->p, e)) {
		doc_free(binding);
		return -1;
	}
	*out = binding;
	return 0;
}

static int compare_maps(
	const struct doc *bound, const struct doc *now, const char *what, struct err *e)
{
	for (size_t i = 0; i < doc_len(bound); i++)
		if (!doc_equal(doc_value(bound, i), doc_get(now, doc_key(bound, i))))
			return err_set(e, ERR_CONFLICT, "%s %s", doc_key(bound, i), what);
	if (doc_len(bound) != doc_len(now))
		return err_set(e, ERR_CONFLICT, "the change involves more than was reviewed");
	return 0;
}

static void target_from_doc(struct target *t, const struct doc *d)
{
	const char *kind = doc_get_str(d, "kind", "none");

	*t = (struct target){
		.host = xstrdup(doc_get_str(d, "host", "")),
		.path = xstrdup(doc_get_str(d, "path", "")),
		.mode = (unsigned)doc_get_int(d, "mode", 0),
		.uid = (long)doc_get_int(d, "uid", -1),
		.gid = (long)doc_get_int(d, "gid", -1),
		.upgrade = xstrdup(doc_get_str(d, "upgrade", NULL)),
		.attrs = xstrdup(doc_get_str(d, "attrs", NULL)),
		/* change_run.c keeps the archive itself. */
		.archive = doc_get_bool(d, "from_folder", false) ? xstrdup("") : NULL,
	};
	for (size_t k = 0; k < sizeof target_kinds / sizeof *target_kinds; k++)
		if (str_eq(kind, target_kinds[k]))
			t->kind = (enum target_kind)k;
	snprintf(t->hash, sizeof t->hash, "%s", doc_get_str(d, "hash", ""));
}

int binding_compare_targets(
	const struct target *bound, const struct target *now, size_t n, struct err *e)
{
	char *why = NULL;

	for (size_t i = 0; i < n; i++)
		if (!target_same(&bound[i], &now[i], &why)) {
			err_set(e, ERR_CONFLICT, "%s:%s", bound[i].host, why);
			free(why);
			return -1;
		}
	return 0;
}

static int read_stored(
	struct doc **binding, struct target **targets, const struct change *c, struct err *e)
{
	const char *text = c->row.binding ? c->row.binding : "{}";
	const struct doc *list;

	if (json_read(binding, text, strlen(text), "the stored binding", e))
		return -1;
	list = doc_get(*binding, "targets");
	if (doc_len(list) != c->p.step_count) {
		doc_free(*binding);
		return err_set(e, ERR_CONFLICT, "the stored binding does not match the plan");
	}
	*targets = xcalloc(c->p.step_count + 1, sizeof **targets);
	for (size_t i = 0; i < c->p.step_count; i++)
		target_from_doc(&(*targets)[i], doc_at(list, i));
	return 0;
}

int binding_check_programs(const struct change *c, const struct doc *now, struct err *e)
{
	CLEANUP(doc_freep) struct doc *stored = change_json(c->row.binding);
	const struct doc *bound = doc_get(stored, "programs");
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < doc_len(now); i++)
		if (!doc_equal(doc_value(now, i), doc_get(bound, doc_key(now, i))))
			rc = err_set(e, ERR_CONFLICT, "%s is not the program that was reviewed",
				doc_key(now, i));
	return rc;
}

int binding_check(struct server_core *core, const struct change *c, const struct target *targets,
	struct err *e)
{
	struct doc *stored;
	CLEANUP(doc_freep) struct doc *now = NULL;
	struct target *bound;
	int rc;

	if (read_stored(&stored, &bound, c, e))
		return -1;
	rc = binding_compare_targets(bound, targets, c->p.step_count, e);
	if (rc == 0)
		rc = binding_make(&now, core, c, targets, e);
	if (rc == 0)
		rc = compare_maps(doc_get(stored, "blobs"), doc_get(now, "blobs"),
			"changed in git since the review", e);
	if (rc == 0)
		rc = compare_maps(doc_get(stored, "hostkeys"), doc_get(now, "hostkeys"),
			"has another host key, address or login than at the review", e);
	if (rc == 0 && !doc_equal(doc_get(stored, "waves"), doc_get(now, "waves")))
		rc = err_set(e, ERR_CONFLICT,
			"the hosts would be changed in other waves than were shown");
	targets_free(bound, c->p.step_count);
	doc_free(stored);
	return rc;
}

int binding_targets(struct target **out, const struct change *c, struct err *e)
{
	struct doc *binding;

	if (read_stored(&binding, out, c, e))
		return -1;
	doc_free(binding);
	return 0;
}
