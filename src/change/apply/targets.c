#include "config.h"

#include "change/apply/targets.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "change/apply/path_safety.h"
#include "change/apply/upgrade.h"
#include "codec/tar.h"
#include "estate/sudo/wrapper.h"
#include "port/transport.h"

#define OUT_MAX ((size_t)1 << 20)
#define ENTER_STATUS 9
#define ENTER_REFUSAL "the folder is missing, or reached through a link: use the real path"

bool target_needs_sudo(const struct host *h, enum identity id, const char *path, bool root)
{
	if (h->transport == TRANSPORT_LOCAL)
		return !root && !(path && host_in_scratch_dir(h, path));
	return !str_eq(h->user[id], "root");
}

/* `owner`, `others`: the permissions that let them in. */
static bool lets_in(long uid, long owner_uid, unsigned mode, unsigned owner, unsigned others)
{
	return mode & (uid == owner_uid ? owner : others);
}

bool target_readable_by(const struct target *t, long uid)
{
	bool readable =
		lets_in(uid, t->uid, t->mode, S_IRUSR, S_IROTH) && (uid == t->uid || !t->attrs);
	CLEANUP_FREE char *path = xstrdup(t->path);

	for (char *slash = strrchr(path, '/'); readable && slash > path;
		slash = strrchr(path, '/')) {
		struct stat st;

		*slash = '\0';
		readable = stat(path, &st) == 0 &&
			   lets_in(uid, st.st_uid, st.st_mode, S_IXUSR, S_IXOTH);
	}
	return readable || uid == 0;
}

void target_enter_script(struct buf *script, const char *path)
{
	static const char enter[] =
#include "change/apply/targets_enter.sh.inc"
		;
	CLEANUP_FREE char *dir = path_dir(path);

	shell_assign(script, "folder", dir);
	shell_assign(script, "refusal", ENTER_REFUSAL);
	buf_addf(script, "refusal_status=%d\n%s", ENTER_STATUS, enter);
}

/* True if opsdeck may only remove the path, as any file of its folder. */
static bool in_managed_folder(const struct host *h, const char *path)
{
	return !host_in_scratch_dir(h, path) && !host_managed(h, path) &&
	       host_managed_folder(h, path);
}

char *target_argv_path(const struct host *h, const char *path)
{
	if (host_in_scratch_dir(h, path))
		return xasprintf("./%s", path_base(path));
	return xstrdup(in_managed_folder(h, path) ? host_managed_folder(h, path)->path : path);
}

void target_read_script(struct buf *script, const struct host *h, enum identity id,
	const char *path, bool sudo, unsigned sudo_flags)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP_FREE char *name = target_argv_path(h, path);
	struct managed m = {.path = name};

	buf_adds(script, "export LC_ALL=C TZ=UTC; ");
	if (host_in_scratch_dir(h, path))
		target_enter_script(script, path);
	managed_argv(&argv, &m, MANAGED_READ);
	if (sudo)
		sudo_wrapper_command(script, h, id, &argv, sudo_flags);
	else
		shell_quote_argv(script, &argv);
}

static char *attributes(const struct tar_entry *entry)
{
	CLEANUP(buf_finish) struct buf b = {0};

	if (entry->acl)
		buf_addf(&b, "ACL %s\n", entry->acl);
	for (size_t i = 0; i < entry->xattrs->n; i++)
		buf_addf(&b, "attribute %s\n", entry->xattrs->v[i]);
	if (b.len)
		return buf_take(&b);
	return NULL;
}

void target_hash(
	char out[SHA256_HEX], const struct redact *redact, const char *path, const char *sum)
{
	char key[SHA256_HEX];

	hmac_sha256_hex(key, redact->key, redact->key_len, path, strlen(path));
	hmac_sha256_hex(out, key, SHA256_HEX - 1, sum, SHA256_HEX - 1);
}

static void read_file(
	struct target *t, const struct redact *redact, const struct tar_entry *entry, bool secret)
{
	char sum[SHA256_HEX];

	t->mode = entry->mode & 07777;
	t->uid = (long)entry->uid;
	t->gid = (long)entry->gid;
	if (entry->type != TAR_FILE) {
		t->kind = TARGET_OTHER;
		t->what = entry->link
				  ? xasprintf("%s to %s", tar_type_name(entry->type), entry->link)
				  : xstrdup(tar_type_name(entry->type));
		return;
	}
	t->kind = TARGET_FILE;
	t->attrs = attributes(entry);
	sha256_hex(sum, entry->data, entry->size);
	target_hash(t->hash, redact, t->path, sum);
	if (!secret) {
		t->content = xmemdup(entry->data, entry->size);
		t->content_len = entry->size;
	}
}

/* In a scratch directory "." is the folder of the file, else the root. */
static int read_folder(struct folders *folders, const struct target *t,
	const struct tar_entry *entry, bool in_scratch_dir, struct err *e)
{
	CLEANUP_FREE char *path = !str_eq(entry->path, ".") ? xasprintf("/%s", entry->path)
				  : in_scratch_dir	    ? path_dir(t->path)
							    : xstrdup("/");
	struct folder *f;
	int rc = 0;

	if (entry->type == TAR_SYMLINK) {
		rc = err_set(e, ERR_CONFLICT,
			"%s: the folder is reached through a link (%s leads to %.200s): use the "
			"real path",
			t->path, path, entry->link);
	} else if (folders) {
		f = ARR_ADD(folders->v, folders->n, folders->cap);
		*f = (struct folder){.path = xstrdup(path),
			.mode = entry->mode,
			.uid = (long)entry->uid,
			.gid = (long)entry->gid,
			.acl = xstrdup(entry->acl)};
	}
	return rc;
}

/* Keep the entry as an archive of its own. */
static void keep_archive(struct target *t, const struct tar_entry *entry)
{
	static const char end[1024];
	struct buf b = {.max = (size_t)-1};

	buf_add(&b, entry->raw, entry->raw_len);
	buf_add(&b, end, sizeof end);
	t->archive_len = b.len;
	t->archive = buf_take(&b);
}

static int read_archive(struct target *t, struct folders *folders, const struct redact *redact,
	const struct host *h, bool secret, const char *out, size_t out_len, struct err *e)
{
	bool in_scratch_dir = host_in_scratch_dir(h, t->path), all = in_managed_folder(h, t->path);
	CLEANUP_FREE char *name = in_scratch_dir || all ? xasprintf("./%s", path_base(t->path))
							: xstrdup(t->path + 1);
	CLEANUP(tar_finish) struct tar tar = {0};
	struct tar_entry entry;
	size_t seen = 0;
	int rc;

	tar_init(&tar, out, out_len);
	for (; (rc = tar_next(&tar, &entry, e)) > 0; seen++) {
		if (str_eq(entry.path, name)) {
			read_file(t, redact, &entry, secret);
			if (all)
				keep_archive(t, &entry);
		} else if (all &&
			   (str_starts(entry.path, "./") || (seen && str_eq(entry.path, ".")))) {
			continue; /* other files of the managed folder, and the folder again */
		} else if ((rc = read_folder(folders, t, &entry, in_scratch_dir, e))) {
			break;
		}
	}
	return rc;
}

int target_parse_taken(struct target *t, const struct redact *redact, const struct host *host,
	const char *path, const char *out, size_t out_len, struct err *e)
{
	CLEANUP(tar_finish) struct tar tar = {0};
	struct tar_entry entry;
	int rc;

	*t = (struct target){
		.kind = TARGET_ABSENT, .host = xstrdup(host->name), .path = xstrdup(path)};
	tar_init(&tar, out, out_len);
	rc = tar_next(&tar, &entry, e);
	if (rc > 0 && str_eq(entry.path, path_base(path)))
		read_file(t, redact, &entry, true);
	if (rc < 0)
		target_release(t);
	return rc < 0 ? -1 : 0;
}

/* tar also complains when a folder above the file, or another file of a managed folder, changes
 * while it is read. In folders like /etc that can happen at any time. */
static bool is_other_change(const char *line, const char *path)
{
	CLEANUP_FREE char *own = xasprintf("/%s: ", path_base(path)),
			  *top = xasprintf("tar: %s: ", path + 1);
	bool other = !strstr(line, own) && !str_starts(line, top);

	return other && (str_ends(line, ": file changed as we read it") ||
				str_ends(line, ": File removed before we read it"));
}

/* The first line of errtext that says that the file could not be read, or NULL. A missing file is
 * no error. */
static const char *real_error(const char *errtext, const char *path)
{
	static const char *const harmless[] = {": Cannot stat: No such file or directory",
		"tar: Exiting with failure status due to previous errors",
		"sudo: unable to resolve host "};

	while (*errtext) {
		size_t n = strcspn(errtext, "\n");
		CLEANUP_FREE char *line = xstrndup(errtext, n);
		bool known = !n || is_other_change(line, path);

		for (size_t i = 0; i < sizeof harmless / sizeof *harmless; i++)
			known = known || strstr(line, harmless[i]);
		if (!known)
			return errtext;
		errtext += n + (errtext[n] == '\n');
	}
	return NULL;
}

static int check_exit(
	const char *path, bool in_scratch_dir, int exit_status, const char *errtext, struct err *e)
{
	const char *why = real_error(errtext, path);
	int len;

	if (exit_status == 0 || (exit_status <= 2 && !why && strstr(errtext, "tar: ")))
		return 0;
	why = why ? why : errtext;
	len = (int)strcspn(why, "\n");
	if (in_scratch_dir && exit_status == ENTER_STATUS)
		return err_set(e, ERR_CONFLICT, "%s: " ENTER_REFUSAL, path);
	if (exit_status == 127 || strstr(errtext, "BusyBox v"))
		return err_set(e, ERR_FAIL,
			"cannot read %s: %.*s (changing files needs GNU tar and coreutils in "
			"/usr/bin)",
			path, len > 200 ? 200 : len, why);
	if (sudo_refused(why))
		return err_set(e, ERR_REFUSED, "cannot read %s: %.*s%s", path,
			len > 200 ? 200 : len, why,
			sudo_not_called(why) ? "" : " (run `opsdeck host enrol`)");
	return err_set(e, ERR_FAIL, "cannot read %s: %.*s", path, len > 200 ? 200 : len, why);
}

int target_parse(struct target *t, struct folders *folders, const struct redact *redact,
	const struct host *host, const char *path, bool secret, int exit_status, const char *out,
	size_t out_len, const char *errtext, struct err *e)
{
	bool in_scratch_dir = host_in_scratch_dir(host, path);

	*t = (struct target){
		.kind = TARGET_ABSENT, .host = xstrdup(host->name), .path = xstrdup(path)};
	if (check_exit(path, in_scratch_dir, exit_status, errtext, e) == 0 &&
		read_archive(t, folders, redact, host, secret, out, out_len, e) == 0)
		return 0;
	target_release(t);
	return -1;
}

/* ---- all targets of a plan ---- */

/* One after the other: a plan has few. */
struct targets_read {
	struct apply_env env;
	targets_done_fn *fn;
	void *arg;
	struct target *targets;
	struct folders folders; /* above the present target */
	size_t next;
};

void targets_free(struct target *t, size_t n)
{
	for (size_t i = 0; t && i < n; i++)
		target_release(&t[i]);
	free(t);
}

static void end_read(struct targets_read *r, const struct err *e)
{
	if (e)
		targets_free(r->targets, r->env.plan->step_count);
	folders_finish(&r->folders);
	r->fn(r->arg, e ? NULL : r->targets, e);
	free(r);
}

static void fail_read(struct targets_read *r, struct err *e)
{
	err_prefix(e, "%s", r->env.plan->steps[r->next].host);
	end_read(r, e);
}

static void read_next(void *arg);

static const struct host *host_now(const struct targets_read *r)
{
	return fleet_host(r->env.fleet, r->env.plan->steps[r->next].host);
}

void target_ask(const struct apply_env *env, const struct host *host, enum identity id,
	struct buf *script, transport_done_fn *fn, void *arg)
{
	struct transport *t = env->transports[host->transport];

	t->ops->start(t,
		&(struct transport_spec){
			.host = host,
			.identity = id,
			.script = buf_str(script),
			.out_max = OUT_MAX,
			.err_max = OUT_MAX / 16,
			.deadline_ms = host->deadline_ms > 0 ? host->deadline_ms : 30000,
		},
		fn, arg);
	buf_finish(script);
}

static void send(
	struct targets_read *r, enum identity id, struct buf *script, transport_done_fn *fn)
{
	target_ask(&r->env, host_now(r), id, script, fn, r);
}

/* `accounts` may be NULL. */
static void check_folders(struct targets_read *r, const char *accounts)
{
	const struct step *step = &r->env.plan->steps[r->next];
	struct target *t = &r->targets[r->next];
	bool local = host_now(r)->transport == TRANSPORT_LOCAL;
	char uid[24];
	const struct folders_who who = {.owner = step->remove ? uid : step->owner,
		.file_uid = t->kind == TARGET_FILE ? t->uid : -1,
		.accounts = accounts,
		.own_uid = local ? (long)geteuid() : 0};
	struct err e = {0};

	snprintf(uid, sizeof uid, "%ld", t->uid);
	if (folders_check(&r->folders, step->path, &who, &t->by_owner, &e)) {
		fail_read(r, &e);
		return;
	}
	folders_finish(&r->folders);
	r->next++;
	loop_timer_add(r->env.loop, 0, read_next, r);
}

static void on_accounts(void *arg, struct transport_result *res)
{
	struct targets_read *r = arg;
	struct err e = res->error;

	if (res->ended)
		check_folders(r, buf_str(&res->out));
	else
		fail_read(r, &e);
}

static void on_read(void *arg, struct transport_result *res)
{
	struct targets_read *r = arg;
	const struct step *step = &r->env.plan->steps[r->next];
	struct buf script = {0};
	struct err e = {0};

	if (!res->ended)
		e = res->error;
	else if (res->out.overflow)
		err_set(&e, ERR_LIMIT, "%s: too large for a change", step->path);
	else if (!target_parse(&r->targets[r->next], &r->folders, &r->env.redact, host_now(r),
			 step->path, step->secret, res->exit_status, buf_str(&res->out),
			 res->out.len, buf_str(&res->err), &e)) {
		if (folders_need_accounts(&r->folders)) {
			folders_accounts_script(&script, &r->folders);
			send(r, IDENTITY_READ, &script, on_accounts);
		} else {
			check_folders(r, NULL);
		}
		return;
	}
	redact_err(&redact_keyless, &e);
	fail_read(r, &e);
}

static void on_simulated(void *arg, struct transport_result *res)
{
	struct targets_read *r = arg;
	struct err e = {0};

	if (!res->ended)
		e = res->error;
	else if (res->out.overflow)
		err_set(&e, ERR_LIMIT, "apt printed too much");
	else if (!upgrade_review_parse(&r->targets[r->next], &r->env.plan->steps[r->next],
			 res->exit_status, buf_str(&res->out), buf_str(&res->err), &e)) {
		r->next++;
		loop_timer_add(r->env.loop, 0, read_next, r);
		return;
	}
	redact_err(&redact_keyless, &e);
	fail_read(r, &e);
}

static void read_next(void *arg)
{
	struct targets_read *r = arg;
	const struct proposal *plan = r->env.plan;
	const struct step *step;
	const struct host *host;
	struct buf script = {0};
	enum identity id;
	struct err e = {0};

	while (r->next < plan->step_count && plan->steps[r->next].kind != STEP_FILE &&
		plan->steps[r->next].kind != STEP_PACKAGE)
		r->next++;
	if (r->next >= plan->step_count) {
		end_read(r, NULL);
		return;
	}
	step = &plan->steps[r->next];
	host = host_now(r);
	if (!host || !r->env.transports[host->transport]) {
		err_set(&e, ERR_MISSING, "%s",
			host ? "its transport is not built in" : "no such host in fleet.yml");
		fail_read(r, &e);
		return;
	}
	if (step->kind == STEP_PACKAGE) {
		upgrade_review_script(&script, step,
			target_needs_sudo(host, IDENTITY_READ, NULL, r->env.root) ? host : NULL);
		send(r, IDENTITY_READ, &script, on_simulated);
		return;
	}
	id = step->secret ? IDENTITY_APPLY : IDENTITY_READ;
	target_read_script(&script, host, id, step->path,
		target_needs_sudo(host, id, step->path, r->env.root), 0);
	send(r, id, &script, on_read);
}

void targets_read_start(const struct apply_env *env, targets_done_fn *fn, void *arg)
{
	struct targets_read *r = xcalloc(1, sizeof *r);

	*r = (struct targets_read){.env = *env, .fn = fn, .arg = arg};
	r->targets = xcalloc(env->plan->step_count + 1, sizeof *r->targets);
	loop_timer_add(env->loop, 0, read_next, r);
}
