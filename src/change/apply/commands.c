#include "config.h"

#include "change/apply/commands.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "estate/sudo/wrapper.h"

#define ACT_TIMEOUT_MS 30000

void acts_finish(struct acts *a)
{
	for (size_t i = 0; i < a->n; i++) {
		strs_finish(&a->v[i].argv);
		free(a->v[i].title);
		free(a->v[i].pins);
	}
	free(a->v);
	*a = (struct acts){0};
}

static struct act *add(struct acts *a, const struct apply_env *s, enum act_kind kind,
	const struct step *step, size_t index)
{
	struct act *act = ARR_ADD(a->v, a->n, a->cap);

	act->kind = kind;
	act->step = index;
	act->host = fleet_host(s->fleet, step->host);
	act->path = step->path;
	act->identity = IDENTITY_APPLY;
	act->sudo = target_needs_sudo(act->host, IDENTITY_APPLY, step->path, s->root);
	act->timeout_ms = step->timeout_ms > 0 ? step->timeout_ms : ACT_TIMEOUT_MS;
	return act;
}

/* The command is exactly the one in the sudoers line that `opsdeck host sudoers` prints. */
static struct act *add_managed(struct acts *a, const struct apply_env *s, enum act_kind kind,
	size_t i, enum managed_act what)
{
	const struct step *step = &s->plan->steps[i];
	struct act *act = add(a, s, kind, step, i);
	char *path = target_argv_path(act->host, step->path);
	struct managed m = {.path = path,
		.owner = step->owner,
		.group = step->group,
		.mode = step->mode,
		.secret = step->secret};

	act->identity = managed_identity(&m, what);
	act->sudo = target_needs_sudo(act->host, act->identity, step->path, s->root);
	act->in_scratch_dir = host_in_scratch_dir(act->host, step->path);
	managed_argv(&act->argv, &m, what);
	free(path);
	return act;
}

/* In a scratch directory without root, files belong to the server's user whatever the plan says. */
static bool ignores_owner(const struct act *act, const struct step *step, bool root)
{
	return act->host->transport == TRANSPORT_LOCAL && !root &&
	       host_in_scratch_dir(act->host, step->path);
}

/* Without root, install cannot set the owner. */
static void remove_owner_options(struct strs *argv)
{
	size_t to = 0;

	for (size_t i = 0; i < argv->n; i++) {
		if ((str_eq(argv->v[i], "-o") || str_eq(argv->v[i], "-g")) && i + 1 < argv->n) {
			free(argv->v[i++]);
			free(argv->v[i]);
		} else {
			argv->v[to++] = argv->v[i];
		}
	}
	argv->n = to;
	argv->v[to] = NULL;
}

static void add_file_step(struct acts *a, const struct apply_env *s, size_t i)
{
	const struct step *step = &s->plan->steps[i];
	const struct target *was = &s->targets[i];
	const char *content = step->content ? step->content : "";
	struct act *act = add_managed(a, s, ACT_STAGE, i, MANAGED_PUT);
	char sum[SHA256_HEX];

	if (ignores_owner(act, step, s->root))
		remove_owner_options(&act->argv);
	act->input = content;
	act->input_len = step->content_len;
	act->title = xasprintf("upload the new %s", step->path);
	act = add_managed(a, s, ACT_STAGE_HASH, i, MANAGED_SUM_NEW);
	sha256_hex(sum, content, step->content_len);
	target_hash(act->hash, &s->redact, step->path, sum);
	act->title = xstrdup("check the upload");
	if (was->attrs) {
		act = add_managed(a, s, ACT_ATTRIBUTES, i, MANAGED_ATTRS);
		act->title = xasprintf("take over the ACL and attributes of %s", step->path);
	}
	if (was->kind == TARGET_FILE) {
		act = add_managed(a, s, ACT_KEEP, i, MANAGED_KEEP);
		act->title = xasprintf("keep the old %s", step->path);
	}
	act = add_managed(a, s, ACT_MOVE, i, MANAGED_SWAP);
	act->title = xasprintf("put the new %s in place", step->path);
	if (was->kind == TARGET_FILE) {
		act = add_managed(a, s, ACT_KEPT_HASH, i, MANAGED_SUM_WAS);
		memcpy(act->hash, was->hash, sizeof act->hash);
		act->title = xstrdup("check that the old file was the reviewed one");
	}
	act = add_managed(a, s, ACT_READ_BACK, i, MANAGED_READ);
	act->title = xasprintf("read back %s", step->path);
}

static struct act *add_titled(struct acts *a, const struct apply_env *s, size_t i,
	enum act_kind kind, enum managed_act what, const char *verb)
{
	struct act *act = add_managed(a, s, kind, i, what);

	act->title = xasprintf("%s %s", verb, s->plan->steps[i].path);
	return act;
}

static void add_removal(struct acts *a, const struct apply_env *s, size_t i)
{
	const struct target *was = &s->targets[i];
	struct act *act;

	if (was->archive) {
		act = add_titled(a, s, i, ACT_TAKE, MANAGED_TAKE, "remove");
		act->input = path_base(was->path);
		act->input_len = strlen(act->input) + 1; /* --null */
	} else {
		add_titled(a, s, i, ACT_KEEP, MANAGED_KEEP, "keep the old");
		add_titled(a, s, i, ACT_REMOVE, MANAGED_RM, "remove");
		act = add_titled(
			a, s, i, ACT_KEPT_HASH, MANAGED_SUM_WAS, "check that it was the reviewed");
		memcpy(act->hash, was->hash, sizeof act->hash);
	}
	add_titled(a, s, i, ACT_READ_BACK, MANAGED_READ, "look for");
}

static void add_command_step(
	struct acts *a, const struct apply_env *s, const struct step *step, size_t i)
{
	struct act *act;
	char *line;

	if (step->kind == STEP_SERVICE) {
		act = add(a, s, ACT_SERVICE, step, i);
		service_argv(&act->argv, step->argv.v[0], step->argv.v[1]);
		act->title = xasprintf("%s %s", step->argv.v[1], step->argv.v[0]);
		return;
	}
	act = add(a, s, ACT_COMMAND, step, i);
	strs_copy(&act->argv, &step->argv);
	act->expect_exit = step->expect_exit;
	line = strs_join(&step->argv, " ");
	act->title = xasprintf("run %s", line);
	free(line);
}

static struct act *add_upgrade(struct acts *a, const struct apply_env *s, size_t i,
	enum upgrade_phase phase, bool back, const char *verb)
{
	const struct step *step = &s->plan->steps[i];
	struct act *act = add(a, s, ACT_UPGRADE, step, i);

	act->upgrade = (struct upgrade){
		.plan = s->plan, .targets = s->targets, .step = i, .phase = phase, .back = back};
	act->title = xasprintf("%s %s", verb, step->argv.v[0]);
	if (phase != UPGRADE_PROBE) {
		act->input = act->pins = upgrade_pins(&act->upgrade);
		act->input_len = strlen(act->pins);
	}
	return act;
}

static void add_package_step(struct acts *a, const struct apply_env *s, size_t i)
{
	add_upgrade(a, s, i, UPGRADE_SIMULATE, false, "simulate the upgrade of");
	add_upgrade(a, s, i, UPGRADE_INSTALL, false, "upgrade");
}

/* Probe first: if apt failed because of the lock, it would fail again. */
static void add_package_rollback(struct acts *a, const struct apply_env *s, size_t i)
{
	add_upgrade(a, s, i, UPGRADE_PROBE, true, "look for the old version of");
	add_upgrade(a, s, i, UPGRADE_SIMULATE, true, "simulate the downgrade of")->when =
		ACT_AFTER_NO;
	add_upgrade(a, s, i, UPGRADE_INSTALL, true, "downgrade")->when = ACT_AFTER_OK;
}

void acts_for_step(struct acts *a, const struct apply_env *s, size_t i)
{
	const struct step *step = &s->plan->steps[i];

	if (step->kind == STEP_FILE && step->remove)
		add_removal(a, s, i);
	else if (step->kind == STEP_FILE)
		add_file_step(a, s, i);
	else if (step->kind == STEP_PACKAGE)
		add_package_step(a, s, i);
	else if (step->kind != STEP_REFERENCE)
		add_command_step(a, s, step, i);
}

static void add_give_back(
	struct acts *a, const struct apply_env *s, size_t i, const char *archive, size_t n)
{
	struct act *act = add_titled(a, s, i, ACT_GIVE_BACK, MANAGED_GIVE_BACK, "restore");

	act->input = archive;
	act->input_len = n;
}

/* Whatever the command said: tar also removes a file that changes while it is read, and complains.
 * So look whether it is gone. A file that somebody else put there stays, and that is an error. */
static void restore_taken(
	struct acts *a, const struct apply_env *s, size_t i, const char *archive, size_t n)
{
	add_titled(a, s, i, ACT_PROBE_OLD, MANAGED_READ, "look for the old content in");
	add_give_back(a, s, i, archive, n);
	a->v[a->n - 1].when = ACT_AFTER_NO;
}

static bool holds_file(const struct apply_env *s, size_t i, const struct buf *taken)
{
	const struct step *step = &s->plan->steps[i];
	struct target t;
	struct err e;
	bool holds;

	if (!taken->len || target_parse_taken(&t, &s->redact, fleet_host(s->fleet, step->host),
				   step->path, taken->data, taken->len, &e))
		return false;
	holds = t.kind == TARGET_FILE;
	target_release(&t);
	return holds;
}

void acts_roll_back_step(
	struct acts *a, const struct apply_env *s, size_t i, const struct progress *p)
{
	const struct target *was = &s->targets[i];

	if (s->plan->steps[i].kind == STEP_PACKAGE && p->moved)
		add_package_rollback(a, s, i);
	if (s->plan->steps[i].kind != STEP_FILE)
		return;
	if (was->archive) {
		if (holds_file(s, i, &p->taken))
			restore_taken(a, s, i, p->taken.data, p->taken.len);
		else
			restore_taken(a, s, i, was->archive, was->archive_len);
		return;
	}
	if (p->moved && p->kept)
		add_titled(a, s, i, ACT_ROLLBACK_MOVE, MANAGED_ROLLBACK, "restore the old");
	else if (p->moved)
		add_titled(a, s, i, ACT_ROLLBACK_REMOVE, MANAGED_RM, "remove the new");
	else if (p->kept)
		add_titled(a, s, i, ACT_CLEAN, MANAGED_RM_WAS, "remove the kept copy of");
	add_titled(a, s, i, ACT_CLEAN, MANAGED_RM_NEW, "remove the upload of");
}

void acts_resolve_step(struct acts *a, const struct apply_env *s, size_t i, bool rollback)
{
	struct act *act;

	if (s->plan->steps[i].kind == STEP_PACKAGE && rollback)
		add_package_rollback(a, s, i);
	if (s->plan->steps[i].kind != STEP_FILE)
		return;
	if (s->targets[i].archive) {
		if (rollback)
			restore_taken(a, s, i, s->targets[i].archive, s->targets[i].archive_len);
		return;
	}
	if (rollback && s->targets[i].kind == TARGET_FILE) {
		add_titled(a, s, i, ACT_PROBE_OLD, MANAGED_READ, "look for the old content in");
		/* .NAME.was is a link to the same file then, and mv refuses to move it there. */
		act = add_titled(a, s, i, ACT_CLEAN, MANAGED_RM_WAS, "remove the kept copy of");
		act->when = ACT_AFTER_OK;
		act = add_titled(
			a, s, i, ACT_KEPT_HASH, MANAGED_SUM_WAS, "look for the kept copy of");
		memcpy(act->hash, s->targets[i].hash, SHA256_HEX);
		act->when = ACT_AFTER_NO;
		act = add_titled(a, s, i, ACT_ROLLBACK_MOVE, MANAGED_ROLLBACK, "restore the old");
		act->when = ACT_AFTER_OK;
	} else if (rollback) {
		add_titled(a, s, i, ACT_PROBE_NEW, MANAGED_READ, "look for the new content in");
		act = add_titled(a, s, i, ACT_ROLLBACK_REMOVE, MANAGED_RM, "remove the new");
		act->when = ACT_AFTER_OK;
	} else {
		add_titled(a, s, i, ACT_CLEAN, MANAGED_RM_WAS, "remove the kept copy of");
	}
	add_titled(a, s, i, ACT_CLEAN, MANAGED_RM_NEW, "remove the upload of");
}

static bool was_spared(const struct proposal *plan, const struct progress *steps, const char *host)
{
	bool has_steps = false, begun = false;

	for (size_t i = 0; i < plan->step_count; i++)
		if (str_eq(plan->steps[i].host, host)) {
			has_steps = true;
			begun = begun || steps[i].begun;
		}
	return has_steps && !begun;
}

void acts_rollback(struct acts *a, const struct apply_env *s, const struct progress *steps)
{
	for (size_t i = 0; i < s->plan->step_count; i++)
		if (steps[i].begun && proposal_rollback_repeats(s->plan, &s->plan->steps[i])) {
			add_command_step(a, s, &s->plan->steps[i], i);
			a->v[a->n - 1].rollback = true;
		}
	for (size_t i = 0; i < s->plan->rollback_count; i++) {
		const struct step *step = &s->plan->rollback[i];

		if (was_spared(s->plan, steps, step->host))
			continue;
		if (step->kind != STEP_COMMAND && step->kind != STEP_SERVICE)
			continue;
		add_command_step(a, s, step, i);
		a->v[a->n - 1].rollback = true;
	}
}

void acts_clean_step(struct acts *a, const struct apply_env *s, size_t i)
{
	if (s->plan->steps[i].kind == STEP_FILE && s->targets[i].kind == TARGET_FILE &&
		!s->targets[i].archive)
		add_titled(a, s, i, ACT_CLEAN, MANAGED_RM_WAS, "remove the kept copy of");
}

bool act_is_probe(const struct act *a)
{
	return a->kind == ACT_PROBE_OLD || a->kind == ACT_PROBE_NEW ||
	       (a->kind == ACT_UPGRADE && a->upgrade.phase == UPGRADE_PROBE);
}

/*
 * A file was read through sudo just before its first act. From then on, sudo's refusal of another
 * command must not leave the file half replaced, nor prevent the rollback.
 */
static unsigned sudo_flags(const struct act *a)
{
	return (a->kind == ACT_COMMAND ? SUDO_FOREIGN : 0u) |
	       (a->path || a->rollback ? SUDO_FINISH : 0u);
}

void act_script(struct buf *out, const struct act *a)
{
	if (a->kind == ACT_UPGRADE) {
		upgrade_script(out, &a->upgrade, a->sudo ? a->host : NULL);
		return;
	}
	if (a->kind == ACT_READ_BACK || act_is_probe(a)) {
		target_read_script(out, a->host, a->identity, a->path, a->sudo, SUDO_FINISH);
		return;
	}
	buf_adds(out, "export LC_ALL=C TZ=UTC; ");
	if (a->in_scratch_dir)
		target_enter_script(out, a->path);
	/* install opens /dev/stdin, which fails for a socket: cat turns it into a pipe. */
	if (a->kind == ACT_STAGE)
		buf_adds(out, "cat | ");
	if (a->sudo)
		sudo_wrapper_command(out, a->host, a->identity, &a->argv, sudo_flags(a));
	else
		shell_quote_argv(out, &a->argv);
}

bool act_changes(const struct act *a)
{
	switch (a->kind) {
	case ACT_STAGE_HASH:
	case ACT_KEPT_HASH:
	case ACT_READ_BACK:
	case ACT_PROBE_OLD:
	case ACT_PROBE_NEW:
		return false;
	case ACT_UPGRADE:
		return a->upgrade.phase == UPGRADE_INSTALL;
	case ACT_STAGE:
	case ACT_ATTRIBUTES:
	case ACT_KEEP:
	case ACT_MOVE:
	case ACT_REMOVE:
	case ACT_TAKE:
	case ACT_GIVE_BACK:
	case ACT_COMMAND:
	case ACT_SERVICE:
	case ACT_ROLLBACK_MOVE:
	case ACT_ROLLBACK_REMOVE:
	case ACT_CLEAN:
	case ACT_KIND_COUNT:
		break;
	}
	return true;
}

static enum act_verdict judge_hash(
	const struct act *a, const struct apply_env *s, const char *out, size_t out_len, char **why)
{
	char hash[SHA256_HEX] = "";

	if (out_len > 64 && (out[64] == ' ' || out[64] == '\n'))
		target_hash(hash, &s->redact, a->path, out);
	if (str_eq(hash, a->hash))
		return ACT_OK;
	if (a->kind == ACT_STAGE_HASH) {
		*why = xasprintf("%s: the upload differs from the approved content", a->path);
		return ACT_FAILED;
	}
	*why = xasprintf("%s: the replaced file was not the reviewed one", a->path);
	return ACT_OUTDATED;
}

/* Only root and numbers can be checked here. Other names were resolved by install, on the host. */
static bool owner_fits(const char *name, long id)
{
	long long n;

	if (str_eq(name, "root"))
		return id == 0;
	return !str_int(name, 0, 0xffffffffLL, &n) || n == id;
}

static enum act_verdict judge_read_back(const struct act *a, const struct apply_env *s,
	int exit_status, const char *out, size_t out_len, const char *errtext, char **why)
{
	const struct step *step = &s->plan->steps[a->step];
	const struct target *was = &s->targets[a->step];
	struct target now;
	struct err e = {0};
	char sum[SHA256_HEX], hash[SHA256_HEX];
	enum act_verdict v = ACT_FAILED;

	if (target_parse(&now, NULL, &s->redact, a->host, step->path, true, exit_status, out,
		    out_len, errtext, &e)) {
		*why = xstrdup(e.msg);
		return ACT_FAILED;
	}
	sha256_hex(sum, step->content ? step->content : "", step->content_len);
	target_hash(hash, &s->redact, step->path, sum);
	if (step->remove && now.kind == TARGET_ABSENT)
		v = ACT_OK;
	else if (step->remove)
		*why = xasprintf("%s is still there after the change", step->path);
	else if (now.kind != TARGET_FILE)
		*why = xasprintf("%s is not a plain file after the change", step->path);
	else if (!str_eq(now.hash, hash))
		*why = xasprintf("%s has other content than the plan after the change", step->path);
	else if (now.mode != (step->mode & 07777u))
		*why = xasprintf("%s has mode %04o, not %04o", step->path, now.mode, step->mode);
	else if (!ignores_owner(a, step, s->root) &&
		 (!owner_fits(step->owner, now.uid) || !owner_fits(step->group, now.gid)))
		*why = xasprintf("%s belongs to %ld:%ld, not %s:%s", step->path, now.uid, now.gid,
			step->owner, step->group);
	else if (was->kind == TARGET_FILE && !str_eq(was->attrs, now.attrs))
		*why = xasprintf("%s lost its ACL or an extended attribute", step->path);
	else
		v = ACT_OK;
	target_release(&now);
	return v;
}

static enum act_verdict judge_old(const struct act *a, const struct apply_env *s, int exit_status,
	const char *out, size_t out_len, const char *errtext, char **why)
{
	const struct target *was = &s->targets[a->step];
	struct target now;
	struct err e = {0};
	bool same;

	if (target_parse(&now, NULL, &s->redact, a->host, was->path, true, exit_status, out,
		    out_len, errtext, &e)) {
		*why = xstrdup(e.msg);
		return ACT_FAILED;
	}
	same = target_same(was, &now, why);
	target_release(&now);
	return same ? ACT_OK : ACT_FAILED;
}

static enum act_verdict judge_taken(
	const struct act *a, const struct apply_env *s, const char *out, size_t out_len, char **why)
{
	const struct target *was = &s->targets[a->step];
	struct target taken;
	struct err e = {0};
	bool same;

	if (target_parse_taken(&taken, &s->redact, a->host, was->path, out, out_len, &e)) {
		*why = xstrdup(e.msg);
		return ACT_OUTDATED;
	}
	same = target_same(was, &taken, why);
	target_release(&taken);
	return same ? ACT_OK : ACT_OUTDATED;
}

static enum act_verdict judge_upgrade(
	const struct act *a, int exit_status, const char *out, const char *errtext, char **why)
{
	struct err e = {0};

	if (upgrade_judge(&a->upgrade, exit_status, out, errtext, &e) == 0)
		return ACT_OK;
	*why = xstrdup(e.msg);
	return e.code == ERR_CONFLICT ? ACT_OUTDATED : ACT_FAILED;
}

enum act_verdict act_judge(const struct act *a, const struct apply_env *s, int exit_status,
	const char *out, size_t out_len, const char *errtext, char **why)
{
	int width;

	*why = NULL;
	if (a->kind == ACT_UPGRADE)
		return judge_upgrade(a, exit_status, out, errtext, why);
	if (a->kind == ACT_PROBE_OLD)
		return judge_old(a, s, exit_status, out, out_len, errtext, why);
	if (a->kind == ACT_READ_BACK || a->kind == ACT_PROBE_NEW)
		return judge_read_back(a, s, exit_status, out, out_len, errtext, why);
	if (exit_status == a->expect_exit) {
		if (a->kind == ACT_STAGE_HASH || a->kind == ACT_KEPT_HASH)
			return judge_hash(a, s, out, out_len, why);
		if (a->kind == ACT_TAKE)
			return judge_taken(a, s, out, out_len, why);
		return ACT_OK;
	}
	/* sudo says this first, whatever comes of the command. */
	if (str_starts(errtext, "sudo: unable to resolve host ") && strchr(errtext, '\n'))
		errtext = strchr(errtext, '\n') + 1;
	if (!*errtext)
		errtext = out;
	width = (int)strcspn(errtext, "\n");
	*why = xasprintf("%s: exit status %d%s%.*s%s", a->title, exit_status, width ? ": " : "",
		width > 240 ? 240 : width, errtext,
		a->sudo && str_starts(errtext, "sudo: ") ? " (see `opsdeck host sudoers`)" : "");
	return ACT_FAILED;
}
