#include "config.h"

#include "config/runner/files.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/runner/boundary.h"
#include "config/runner/runner.h"
#include "model/fleet/as_root.h"

#define FILE_MAX ((size_t)1 << 20)

static const char runner[] = "#!/bin/sh\n"
#include "host/is_trusted.sh.inc"
#include "host/no_links.sh.inc"
#include "host/runner/settings.sh.inc"
#include "host/drop_root.sh.inc"
#include "host/runner/helpers.sh.inc"
#include "host/runner/boundary.sh.inc"
#include "host/runner/phases.sh.inc"
#include "host/runner/step_functions.sh.inc"
#include "host/runner/obey.sh.inc"
#include "host/runner/view.sh.inc"
#include "host/runner/saved_data.sh.inc"
#include "host/runner/expiry.sh.inc"
#include "host/runner/preview.sh.inc"
#include "host/runner/watched.sh.inc"
#include "host/runner/system.sh.inc"
#include "host/runner/job.sh.inc"
#include "host/runner/worker.sh.inc"
#include "host/runner/timer.sh.inc"
#include "host/runner/apply.sh.inc"
#include "host/runner/main.sh.inc"
	;

static const char opsdeck_query[] = "#!/bin/sh\n"
#include "host/is_trusted.sh.inc"
#include "host/opsdeck-query.sh.inc"
	;

static const char opsdeck_dumps[] = "#!/bin/sh\n"
#include "host/backup_cache.sh.inc"
#include "host/dump_names.sh.inc"
#include "host/is_trusted.sh.inc"
#include "host/opsdeck-dumps.sh.inc"
	;

static const char opsdeck_git[] = "#!/bin/sh\n"
#include "checks/git-behind/compare.sh.inc"
	;

static const char opsdeck_checkout[] = "#!/bin/sh\n"
#include "host/opsdeck-checkout.sh.inc"
	;

static const char opsdeck_as[] = "#!/bin/sh\n"
#include "host/drop_root.sh.inc"
#include "host/as_account.sh.inc"
#include "host/opsdeck-as.sh.inc"
	;

static const char opsdeck_backup[] = "#!/bin/sh\n"
#include "host/backup_browse.sh.inc"
#include "host/backup_cache.sh.inc"
#include "host/backup_locate.sh.inc"
#include "host/backup_sizes.sh.inc"
#include "host/is_trusted.sh.inc"
#include "host/opsdeck-backup.sh.inc"
	;

static const char opsdeck_backup_test[] = "#!/bin/sh\n"
#include "host/drop_root.sh.inc"
#include "host/as_account.sh.inc"
#include "host/opsdeck-backup-test.sh.inc"
	;

static const char opsdeck_pbs_test[] = "#!/bin/sh\n"
#include "host/opsdeck-pbs-test.sh.inc"
	;

static const char opsdeck_guests[] =
#include "host/guests/common.pl.inc"
#include "host/without_rights.pl.inc"
#include "host/guests/records.pl.inc"
#include "host/guests/main.pl.inc"
	;

static const char opsdeck_guest_restore[] =
#include "host/images/common.pl.inc"
#include "host/drill/common.pl.inc"
#include "host/guests/records.pl.inc"
#include "host/guests/backups.pl.inc"
#include "host/guests/jobs.pl.inc"
#include "host/guests/copies.pl.inc"
#include "host/guests/restore.pl.inc"
	;

static const char unprivileged_guests[] =
#include "host/unprivileged/guests.pl.inc"
	;

static const char opsdeck_pvesh[] =
#include "host/opsdeck-pvesh.pl.inc"
#include "host/guests/records.pl.inc"
	;

static const char backup_test_functions[] =
#include "host/backup_test.sh.inc"
	;

static const char opsdeck_restore[] = "#!/bin/sh\n"
#include "host/drop_root.sh.inc"
#include "host/as_account.sh.inc"
#include "host/opsdeck-restore.sh.inc"
	;

static const char backup_restore_functions[] =
#include "host/backup_restore.sh.inc"
	;

static const char borg_read[] =
#include "host/borg_read.py.inc"
	;

static const char opsdeck_jobs[] =
#include "host/jobs/common.pl.inc"
#include "host/without_rights.pl.inc"
#include "host/jobs/cron_log.pl.inc"
#include "host/jobs/cron.pl.inc"
#include "host/jobs/timers.pl.inc"
#include "host/jobs/main.pl.inc"
	;

static const char unprivileged_jobs[] =
#include "host/unprivileged/jobs/common.pl.inc"
#include "host/unprivileged/jobs/command.pl.inc"
#include "host/unprivileged/jobs/schedule.pl.inc"
#include "host/unprivileged/jobs/backups.pl.inc"
#include "host/unprivileged/jobs/history.pl.inc"
#include "host/unprivileged/jobs/records.pl.inc"
	;

static const char opsdeck_coverage[] =
#include "host/coverage/common.pl.inc"
#include "host/coverage/disks.pl.inc"
#include "host/coverage/data.pl.inc"
#include "host/coverage/databases.pl.inc"
#include "host/coverage/snapshots.pl.inc"
#include "host/coverage/contents.pl.inc"
#include "host/coverage/places.pl.inc"
#include "host/coverage/files.pl.inc"
#include "host/coverage/main.pl.inc"
	;

static const char opsdeck_images[] =
#include "host/images/common.pl.inc"
#include "host/without_rights.pl.inc"
#include "host/images/access.pl.inc"
#include "host/images/others.pl.inc"
#include "host/images/projects.pl.inc"
#include "host/images/tag_files.pl.inc"
#include "host/images/services.pl.inc"
#include "host/images/layer.pl.inc"
#include "host/images/dependents.pl.inc"
#include "host/images/drift.pl.inc"
#include "host/images/commits.pl.inc"
#include "host/images/main.pl.inc"
	;

static const char unprivileged_images[] =
#include "host/unprivileged/images/common.pl.inc"
#include "host/unprivileged/images/tags.pl.inc"
#include "host/unprivileged/images/registry.pl.inc"
#include "host/unprivileged/images/candidates.pl.inc"
#include "host/unprivileged/images/settings.pl.inc"
#include "host/unprivileged/images/places.pl.inc"
#include "host/unprivileged/images/rights.pl.inc"
	;

static const char opsdeck_drill[] =
#include "host/images/common.pl.inc"
#include "host/without_rights.pl.inc"
#include "host/images/projects.pl.inc"
#include "host/drill/common.pl.inc"
#include "host/guests/records.pl.inc"
#include "host/guests/backups.pl.inc"
#include "host/guests/jobs.pl.inc"
#include "host/guests/copies.pl.inc"
#include "host/guests/drill_files.pl.inc"
#include "host/guests/drill_services.pl.inc"
#include "host/guests/drill.pl.inc"
#include "host/drill/definition.pl.inc"
#include "host/drill/isolation.pl.inc"
#include "host/drill/sources.pl.inc"
#include "host/drill/restore.pl.inc"
#include "host/drill/containers.pl.inc"
#include "host/drill/tables.pl.inc"
#include "host/drill/dumps.pl.inc"
#include "host/drill/logins.pl.inc"
#include "host/drill/roles.pl.inc"
#include "host/drill/sqlite.pl.inc"
#include "host/drill/drill.pl.inc"
#include "host/drill/rehearsal.pl.inc"
#include "host/drill/schedule.pl.inc"
#include "host/drill/main.pl.inc"
	;

static const char opsdeck_recover[] =
#include "host/images/common.pl.inc"
#include "host/without_rights.pl.inc"
#include "host/drill/common.pl.inc"
#include "host/drill/sources.pl.inc"
#include "host/drill/tables.pl.inc"
#include "host/drill/dumps.pl.inc"
#include "host/drill/logins.pl.inc"
#include "host/drill/roles.pl.inc"
#include "host/recover/project.pl.inc"
#include "host/recover/places.pl.inc"
#include "host/recover/databases.pl.inc"
#include "host/recover/frames.pl.inc"
#include "host/recover/main.pl.inc"
	;

static const char unprivileged_drill[] =
#include "checks/services/probe.pl.inc"
#include "checks/services/sockets.pl.inc"
#include "checks/services/sites.pl.inc"
#include "checks/services/containers.pl.inc"
#include "checks/services/pages.pl.inc"
#include "host/unprivileged/drill.pl.inc"
	;

static const char opsdeck_proxy[] =
#include "host/proxy/common.pl.inc"
#include "host/without_rights.pl.inc"
#include "host/proxy/main.pl.inc"
	;

static const char unprivileged_proxy[] =
#include "checks/services/probe.pl.inc"
#include "checks/services/sockets.pl.inc"
#include "checks/services/sites.pl.inc"
#include "checks/services/flat_settings.pl.inc"
#include "checks/services/traefik.pl.inc"
#include "host/unprivileged/proxy.pl.inc"
	;

static const char kept_functions[] =
#include "host/kept.sh.inc"
	;

static const char watch_functions[] =
#include "host/watch.sh.inc"
	;

static const char inspect_functions[] =
#include "host/inspect.sh.inc"
	;

static const char watch_alone[] =
#include "host/no_links.sh.inc"
#include "host/watch_alone.sh.inc"
	;

static const char exec_functions[] =
#include "host/exec.sh.inc"
	;

char *runner_own_dir(const char *state, const struct host *h)
{
	return xasprintf("%s/runner/%s", state, h->name);
}

char *runner_watch_alone(void)
{
	return xasprintf("%s%swatch_arguments \"$@\"\n", watch_alone, watch_functions);
}

static void add_shared_files(struct strmap *out, const struct catalogue *c)
{
	strmap_set(out, "risks.txt", risk_table);
	strmap_set(out, path_base(RUNNER), runner);
	strmap_set(out, "watch.sh", watch_functions);
	strmap_set(out, "inspect.sh", inspect_functions);
	strmap_set(out, "exec.sh", exec_functions);
	for (size_t i = 0; i < c->type_count; i++) {
		CLEANUP_FREE char *path = path_join("steps", c->types[i].name);

		strmap_set(out, path, c->types[i].script);
	}
}

void runner_helpers(struct strmap *out)
{
	strmap_set(out, "opsdeck-dumps", opsdeck_dumps);
	strmap_set(out, "opsdeck-git", opsdeck_git);
	strmap_set(out, "opsdeck-checkout", opsdeck_checkout);
	strmap_set(out, "opsdeck-query", opsdeck_query);
	strmap_set(out, "kept.sh", kept_functions);
	strmap_set(out, path_base(RUN_AS), opsdeck_as);
	strmap_set(out, "opsdeck-backup", opsdeck_backup);
	strmap_set(out, "opsdeck-backup-test", opsdeck_backup_test);
	strmap_set(out, "opsdeck-guests", opsdeck_guests);
	strmap_set(out, "opsdeck-guest-restore", opsdeck_guest_restore);
	strmap_set(out, "unprivileged-guests.pl", unprivileged_guests);
	strmap_set(out, "opsdeck-pvesh", opsdeck_pvesh);
	strmap_set(out, "opsdeck-pbs-test", opsdeck_pbs_test);
	strmap_set(out, "backup_test.sh", backup_test_functions);
	strmap_set(out, "opsdeck-restore", opsdeck_restore);
	strmap_set(out, "backup_restore.sh", backup_restore_functions);
	strmap_set(out, "borg_read.py", borg_read);
	strmap_set(out, "opsdeck-jobs", opsdeck_jobs);
	strmap_set(out, "unprivileged-jobs.pl", unprivileged_jobs);
	strmap_set(out, "opsdeck-coverage", opsdeck_coverage);
	strmap_set(out, "opsdeck-images", opsdeck_images);
	strmap_set(out, "unprivileged-images.pl", unprivileged_images);
	strmap_set(out, "opsdeck-drill", opsdeck_drill);
	strmap_set(out, "unprivileged-drill.pl", unprivileged_drill);
	strmap_set(out, "opsdeck-recover", opsdeck_recover);
	strmap_set(out, "opsdeck-proxy", opsdeck_proxy);
	strmap_set(out, "unprivileged-proxy.pl", unprivileged_proxy);
}

static void add_host_files(struct strmap *out, const struct host *h)
{
	CLEANUP_FREE char *name = xasprintf("%s\n", h->name), *boundary = boundary_text(h);

	strmap_set(out, "name", name);
	strmap_set(out, path_base(RUNNER_BOUNDARY), boundary);
}

void runner_files(struct strmap *out, const struct catalogue *c, const struct host *h)
{
	add_shared_files(out, c);
	add_host_files(out, h);
}

/* Write a file unless it is up to date. An existing file is overwritten only with `replace`. */
static int copy_file(
	const char *directory, const char *name, const char *text, bool replace, struct err *e)
{
	CLEANUP_FREE char *path = path_join(directory, name);
	CLEANUP(buf_finish) struct buf old = {0};

	if (!file_read(&old, path, FILE_MAX, NULL) && (!replace || str_eq(buf_str(&old), text)))
		return 0;
	return file_write(path, text, strlen(text), 0600, e);
}

int runner_copy(
	const char *directory, const struct catalogue *c, const struct host *h, struct err *e)
{
	static const char *const directories[] = {"steps", "var/copies", "var/jobs", "var/new",
		"var/permits", "var/sealed", "var/waiting"};
	CLEANUP(strmap_finish) struct strmap files = {0};
	char key[2 * RANDOM_HEX_MAX + 1];

	for (size_t i = 0; i < sizeof directories / sizeof *directories; i++) {
		CLEANUP_FREE char *path = path_join(directory, directories[i]);

		if (dir_make(path, 0700, e))
			return -1;
	}
	runner_files(&files, c, h);
	for (size_t i = 0; i < files.keys.n; i++)
		if (copy_file(directory, files.keys.v[i], files.values.v[i], true, e))
			return -1;
	random_hex(key, RANDOM_HEX_MAX);
	return copy_file(directory, "var/key", key, false, e);
}
