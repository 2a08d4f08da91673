#include "config.h"

#include "config/gate/install.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/runner/files.h"
#include "config/sudo/sudoers.h"

static const char functions[] =
#include "host/install.sh.inc"
#include "host/is_trusted.sh.inc"
	;

static const char gate[] =
#include "host/drop_root.sh.inc"
#include "host/entries.sh.inc"
#include "host/never.sh.inc"
#include "host/opsdeck-gate.sh.inc"
	;

static const char gate_login[] =
#include "host/gate-login.sh.inc"
	;

bool gate_is_in_home(const struct host *h)
{
	return h->sudo == SUDO_NONE && !str_eq(h->user[IDENTITY_READ], "root");
}

static const char *gate_directory(const struct host *h)
{
	return gate_is_in_home(h) ? GATE_HOME_DIR : RUNNER_DIR;
}

bool gate_has_runner(const struct host *h)
{
	return host_has_runner(h) && !host_is_own_account(h);
}

void gate_files(struct strmap *out, const struct catalogue *c, const struct host *h)
{
	const char *directory = gate_directory(h);
	CLEANUP_FREE char *list = gate_list(c, h, false), *root_list = gate_list(c, h, true);
	CLEANUP_FREE char *program = xasprintf("#!/bin/sh\nlib=%s\n%s", directory, gate);
	CLEANUP_FREE char *login = xasprintf("#!/bin/sh\nlib=%s\n%s", directory, gate_login);

	if (!gate_is_in_home(h))
		runner_helpers(out);
	if (gate_has_runner(h))
		runner_files(out, c, h);
	strmap_set(out, path_base(GATE_LIST), list);
	strmap_set(out, path_base(GATE_ROOT_LIST), root_list);
	strmap_set(out, path_base(GATE), program);
	strmap_set(out, "gate-read", login);
	strmap_set(out, "gate-apply", login);
}

static void put_files(struct buf *out, const struct strmap *files)
{
	for (size_t i = 0; i < files->keys.n; i++) {
		buf_addf(out, "put_file %s %s ",
			str_starts(files->values.v[i], "#!") ? "755" : "644", files->keys.v[i]);
		shell_quote(out, files->values.v[i]);
		buf_addc(out, '\n');
	}
}

/* Install the sudoers rules last, so that they never name a missing file. */
static void admit_logins(struct buf *out, const struct host *h, const struct strs *installed)
{
	CLEANUP_FREE char *sudoers = sudoers_text(h), *shared = sudoers_of_bastion(true, true);
	CLEANUP(strs_finish) struct strs logins = {0}, kept = {0};

	strs_copy(&kept, installed);
	for (int id = 0; id < IDENTITY_COUNT; id++) {
		strs_add(&logins, h->user[id]);
		strs_addf(&kept, "login.%s", h->user[id]);
	}
	shell_assign(out, "shared_rules", shared);
	buf_adds(out, *sudoers ? "put_sudoers " : "rm -f ");
	shell_quote(out, *sudoers ? sudoers : SUDOERS_FILE);
	buf_adds(out, "\nadmit_logins ");
	shell_quote_argv(out, &logins);
	buf_adds(out, "\nkeep_only ");
	shell_quote_argv(out, &kept);
}

void gate_installer(struct buf *out, const struct catalogue *c, const struct host *h)
{
	CLEANUP(strmap_finish) struct strmap files = {0};
	char test[SHA256_HEX];

	buf_addf(out, "(\nlib=%s\n%s\n", gate_directory(h), functions);
	if (gate_is_in_home(h))
		buf_adds(out, "make_home_directory\n");
	else
		buf_adds(out,
			"make_root_directory \"$lib\"\nmake_check_account\nremember_cluster\n");
	if (gate_has_runner(h))
		buf_adds(out, "prepare_runner " RUNNER_TOOLS "\n");
	gate_files(&files, c, h);
	put_files(out, &files);
	sha256_hex(test, GATE_TEST_ENTRY, strlen(GATE_TEST_ENTRY));
	buf_addf(out, "test_gate %s\n", test);
	if (!gate_is_in_home(h))
		admit_logins(out, h, &files.keys);
	buf_adds(out, "\n) </dev/null\n");
}
