#include "config.h"

#include "server/change/propose/admit.h"

#include <string.h>
#include <strings.h>

#include "base/codec/doc.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "server/change/propose/projects.h"
#include "server/state/snapshot.h"

constexpr int SSH_PORT = 22;

/* ---- which host has a repository ---- */

/* Split a location into "[ACCOUNT@]HOST[:PORT]" and a path. False unless SSH reaches it. */
static bool split_location(
	char **login, const char **path, const char *program, const char *location)
{
	bool is_restic = str_eq(program, "restic");
	const char *scheme = is_restic ? "sftp://" : "ssh://", *end;

	if (str_starts(location, scheme)) {
		location += strlen(scheme);
		end = strchr(location, '/');
		/* restic wants a second slash before an absolute path, and borg "/./" before a
		 * relative one. */
		*path = end && (is_restic || str_starts(end, "/./") || end[1] == '~') ? end + 1
										      : end;
	} else if (is_restic ? str_starts(location, "sftp:")
			     : *location != '/' && !strstr(location, "://")) {
		location += is_restic ? strlen("sftp:") : 0;
		end = strchr(location, ':');
		*path = end ? end + 1 : nullptr;
	} else {
		return false;
	}
	*login = end ? xstrndup(location, (size_t)(end - location)) : nullptr;
	return end;
}

/* Return the object of the steps, or NULL for a path that it cannot name. Caller frees. */
static char *object_of(const char *path)
{
	char *object;
	size_t n;

	if (str_starts(path, "./") || str_starts(path, "~/"))
		path += 2;
	else if (*path == '~')
		return nullptr;
	object = xasprintf("%s%s", *path == '/' ? "" : "/~/", str_eq(path, ".") ? "" : path);
	for (n = strlen(object); n > 1 && object[n - 1] == '/'; n--)
		object[n - 1] = '\0';
	if (n == 1 || !path_is_clean_absolute(object))
		free(TAKE(object));
	return object;
}

/* Another port may be that of a container. */
static const struct host *find_host(const struct fleet *f, const struct hop *at)
{
	int port = at->port ? at->port : SSH_PORT;

	for (const struct host *h = f->hosts; h < f->hosts + f->host_count; h++)
		if ((!strcasecmp(h->name, at->name) || !strcasecmp(h->address, at->name)) &&
			port == (h->port ? h->port : SSH_PORT) && host_has_runner(h) &&
			!host_is_own_account(h))
			return h;
	return nullptr;
}

void storages_add(struct storages *list, const struct fleet *f, const char *program,
	const char *location, const char *secret)
{
	CLEANUP(hop_finish) struct hop at = {};
	CLEANUP_FREE char *login = nullptr, *object = nullptr;
	const struct host *h;
	const char *path;

	if (!split_location(&login, &path, program, location) || !hop_parse(&at, login))
		return;
	h = find_host(f, &at);
	object = object_of(path);
	if (h && object)
		*ARR_ADD(list->v, list->n, list->cap) = (struct storage){
			.program = program,
			.secret = xstrdup(secret),
			.host = xstrdup(h->name),
			.account = xstrdup(at.user ? at.user : "root"),
			.path = TAKE(object),
		};
}

void storages_finish(struct storages *list)
{
	for (struct storage *s = list->v; s && s < list->v + list->n; s++) {
		free(s->secret);
		free(s->host);
		free(s->account);
		free(s->path);
	}
	free(list->v);
	*list = (struct storages){};
}

/* ---- the steps ---- */

struct admission {
	struct server_core *core;
	struct doc *proposal;
	struct storages storages;
	struct change c; /* with only the first step `recover`, to ask the new host */
	adopt_fn *fn;
	void *arg;
};

static void end_admission(struct admission *x, const struct err *error)
{
	x->fn(x->arg, error ? nullptr : x->proposal, error);
	change_finish(&x->c);
	storages_finish(&x->storages);
	doc_free(x->proposal);
	free(x);
}

static struct doc *first_recover_step(const struct doc *proposal)
{
	const struct doc *steps = doc_get(proposal, "steps");
	size_t i = 0;

	while (!str_eq(doc_get_str(doc_at(steps, i), "do", "recover"), "recover"))
		i++;
	return (struct doc *)(uintptr_t)doc_at(steps, i);
}

/* Add a step for each storage that has a key in the new host's state, and list these keys. */
static void add_steps(struct admission *x, struct strs *keys, const struct target *t, bool admits)
{
	struct err ignored;
	const struct snapshot *snap = core_snapshot(x->core, &ignored);

	for (const struct storage *s = x->storages.v; s < x->storages.v + x->storages.n; s++) {
		CLEANUP_FREE char *name = xasprintf("public %s", s->secret);
		CLEANUP_FREE char *key = target_value(t, name);
		const struct snap_host *h = snap ? snapshot_host(snap, s->host) : nullptr;
		struct doc *step;

		if (!key || (h && h->down))
			continue;
		step = projects_step(
			x->proposal, TYPE_BACKUP, s->path, admits ? "admit" : "dismiss", s->host);
		doc_set_str(step, "account", s->account);
		if (admits)
			doc_set_str(step, "program", s->program);
		doc_set_str(step, "public", key);
		strs_add_once(keys, key);
	}
}

/* The steps return to the storage, so it is not verified and kept before the others have run. */
static void on_targets(void *arg, struct target *targets, const struct err *error)
{
	struct admission *x = arg;
	struct server_core *core = x->core;
	CLEANUP(doc_freep) struct doc *steps = doc_copy(doc_get(x->proposal, "steps"));
	CLEANUP(strs_finish) struct strs keys = {};

	if (!error) {
		struct doc *all = doc_new_list();

		doc_set(x->proposal, "steps", all);
		add_steps(x, &keys, targets, true);
		for (size_t i = 0; i < doc_len(steps); i++)
			doc_push(all, doc_copy(doc_at(steps, i)));
		add_steps(x, &keys, targets, false);
		projects_set_list(first_recover_step(x->proposal), "public", &keys);
	}
	targets_free(targets, x->c.p.step_count);
	end_admission(x, error);
	core_return(core);
}

void admit_recovery(struct server_core *core, struct doc *proposal, struct storages *list,
	const char *name, adopt_fn *fn, void *arg)
{
	struct admission *x = xmalloc(sizeof *x);
	CLEANUP(doc_freep) struct doc *question = doc_copy(proposal);
	struct doc *steps = doc_new_list();
	struct apply_env env;
	struct err e = {};

	*x = (struct admission){
		.core = core, .proposal = proposal, .storages = *list, .fn = fn, .arg = arg};
	*list = (struct storages){};
	doc_push(steps, doc_copy(first_recover_step(proposal)));
	doc_set(question, "steps", steps);
	if (!x->storages.n) {
		end_admission(x, nullptr);
	} else if (proposal_from_doc(&x->c.p, question, name, core->estate->catalogue, &e)) {
		end_admission(x, &e);
	} else {
		env = change_env(core, &x->c);
		core_borrow(core);
		targets_read_start(&env, on_targets, x);
	}
}
