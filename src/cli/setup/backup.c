#include "config.h"

#include "cli/setup/backup.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "server/state/serve_file.h"
#include "cli/console/out.h"
#include "model/finding/channel.h"
#include "store/read.h"

#define NAMED_MAX ((size_t)8 << 20) /* maximum size of a file that serve.yml names */

static const char pack_script[] =
#include "cli/setup/backup.sh.inc"
	;

static const char find_remote_script[] =
#include "cli/setup/find_remote.sh.inc"
	;

void backup_named_files(struct strmap *out, const struct serve_file *f)
{
	for (size_t i = 0; i < f->config.channel_count; i++) {
		const struct notify_channel *c = &f->config.channels[i];
		CLEANUP_FREE char *name = xasprintf("named/channel-%s", c->name);

		if (c->secret)
			strmap_set(out, name, c->secret);
	}
	if (f->config.heartbeat)
		strmap_set(out, "named/heartbeat", f->config.heartbeat);
	if (f->known_hosts)
		strmap_set(out, "named/known_hosts", f->known_hosts);
}

/* Create a private temporary directory in `parent`. *out is NULL after a failure. */
static int make_private_dir(char **out, const char *parent, struct err *e)
{
	CLEANUP_FREE char *path = path_join(parent, "backup.XXXXXX");

	*out = NULL;
	if (!mkdtemp(path))
		return err_sys(e, errno, "%s", parent);
	*out = TAKE(path);
	return 0;
}

static int list_settings(struct strmap *out, const struct backup_place *from, struct err *e)
{
	CLEANUP_FREE char *beside = path_join(from->state, "serve.yml");
	const char *path = from->config ? from->config : beside;
	CLEANUP(serve_file_finish) struct serve_file file = {0};

	if (!from->config && !file_exists(path))
		return 0;
	if (serve_file_load(&file, path, e))
		return -1;
	strmap_set(out, from->system ? BACKUP_UNIT_SETTINGS : "state/serve.yml", path);
	if (from->system && file_exists(UNIT_SSH_CONFIG))
		strmap_set(out, "etc/ssh_config", UNIT_SSH_CONFIG);
	backup_named_files(out, &file);
	return 0;
}

/* Copy the store before the ops repo, so that the backup has every commit that the store names. */
static int write_archive(const char *dir, const struct backup_place *from, struct err *e)
{
	CLEANUP_FREE char *state = path_join(dir, "state"),
			  *mark = path_join(state, STATE_BACKUP_MARK);
	CLEANUP(strmap_finish) struct strmap files = {0};
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf script = {0};
	char now[TIME_RFC3339];
	int status;

	time_format(now, clock_wall(clock_system()));
	if (list_settings(&files, from, e) || dir_make(state, 0700, e) ||
		store_back_up(from->state, state, e) || file_write(mark, now, strlen(now), 0600, e))
		return -1;
	shell_assign(&script, "find_remote", find_remote_script);
	buf_adds(&script, pack_script);
	strs_split(&argv, "/bin/sh -c", ' ');
	strs_add(&argv, script.data);
	strs_add(&argv, "opsdeck");
	strs_add(&argv, dir);
	strs_add(&argv, from->state);
	strs_add(&argv, from->repo);
	for (size_t i = 0; i < files.keys.n; i++) {
		strs_add(&argv, files.keys.v[i]);
		strs_add(&argv, files.values.v[i]);
	}
	status = child_foreground((const char *const *)argv.v, e);
	return status > 0 ? err_set(e, ERR_FAIL, "the backup is incomplete: do not use it")
			  : status;
}

int backup_write(const struct backup_place *from, struct err *e)
{
	CLEANUP_FREE char *dir = NULL;
	int rc;

	if (!store_exists(from->state) || !from->repo)
		return err_set(
			e, ERR_MISSING, "there is nothing to back up: no server has run here");
	umask(077);
	if (make_private_dir(&dir, from->state, e))
		return -1;
	rc = write_archive(dir, from, e);
	dir_remove(dir);
	return rc;
}

/* Run a script with two arguments. On failure, the first line of stderr is the error message. */
static int run_script(const char *script, const char *first, const char *second, struct err *e)
{
	const char *const argv[] = {"/bin/sh", "-ec", script, "sh", first, second, NULL};
	CLEANUP(child_result_finish) struct child_result r = {0};
	const char *error;

	if (child_run(&r, &(struct child_spec){.argv = argv}, e))
		return -1;
	error = buf_str(&r.err) + strspn(buf_str(&r.err), "\n");
	return r.exit_status ? err_set(e, ERR_FAIL, "%.*s", (int)strcspn(error, "\n"), error) : 0;
}

int backup_unpack(char **dir, const char *file, struct err *e)
{
	static const char script[] =
#include "cli/setup/backup_unpack.sh.inc"
		;
	const char *tmp = getenv("TMPDIR");
	CLEANUP_FREE char *state = NULL;
	struct err why;

	if (make_private_dir(dir, str_empty(tmp) ? "/var/tmp" : tmp, e))
		return -1;
	if (access(file, R_OK))
		return err_sys(e, errno, "%s", file);
	state = path_join(*dir, "state");
	if (!run_script(script, *dir, file, &why) && !store_verify(state, &why))
		return 0;
	if (why.code == ERR_CONFLICT)
		return err_set(e, why.code, "%s: %s", file, why.msg);
	return err_set(e, ERR_INPUT,
		"%s is not a whole backup made by `opsdeck server backup`: %.200s", file, why.msg);
}

static int restore_named(const char *dir, struct err *e)
{
	CLEANUP_FREE char *settings = path_join(dir, "state/serve.yml");
	CLEANUP(serve_file_finish) struct serve_file file = {0};
	CLEANUP(strmap_finish) struct strmap files = {0};

	if (file_exists(settings) && serve_file_load(&file, settings, e))
		return -1;
	backup_named_files(&files, &file);
	for (size_t i = 0; i < files.keys.n; i++) {
		const char *to = files.values.v[i];
		CLEANUP_FREE char *from = path_join(dir, files.keys.v[i]),
				  *directory = path_dir(to);
		CLEANUP(buf_finish) struct buf text = {0};

		if (file_exists(to) || !file_exists(from))
			continue;
		if (file_read(&text, from, NAMED_MAX, e) || dir_make(directory, 0700, e) ||
			file_write(to, buf_str(&text), text.len, 0600, e))
			return -1;
		out_printf("restored %s\n", to);
	}
	return 0;
}

int backup_restore_own(const char *dir, const struct backup_place *to, struct err *e)
{
	static const char fetch[] =
#include "cli/setup/restore_repo.sh.inc"
		;
	static const char copy[] =
#include "cli/setup/restore_state.sh.inc"
		;

	if (store_exists(to->state))
		return err_set(e, ERR_CONFLICT,
			"this ops repo has a store (the server's database) already: to replace it, "
			"run `opsdeck server stop; mv %s %s.old` first",
			to->state, to->state);
	if (run_script(fetch, dir, to->repo, e))
		return err_prefix(e, "%s does not match the backup", to->repo);
	return restore_named(dir, e) ? -1 : run_script(copy, dir, to->state, e);
}
