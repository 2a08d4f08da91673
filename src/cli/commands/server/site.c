/* The commands for sites: add and remove for the database, join, leave and run for a bastion. */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/common/common.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/setup/join.h"
#include "cli/site/database.h"
#include "cli/site/site.h"

#define ADMIN_DEFAULT "dbname=opsdeck"
#define PASSWORD_MAX 512

static const struct cmd_option opt_admin = {
	.name = "database",
	.arg = "SETTINGS",
	.help = "how libpq connects (default: " ADMIN_DEFAULT ")",
};
static const struct cmd_option opt_reader = {
	.name = "reader",
	.arg = "LOGIN",
	.help = "also let this login read the sites, as for Grafana",
};
static const struct cmd_option opt_new_password = {
	.name = "new-password",
	.help = "replace the passwords of the named sites and reader",
};
static const struct cmd_option opt_password_stdin = {
	.name = "password-stdin",
	.help = "read the password from standard input",
};
static const struct cmd_option opt_database = {
	.name = "database",
	.arg = "SETTINGS",
	.help = "how libpq connects (default: service=" SITE_SERVICE ")",
};
static const struct cmd_option opt_mirror = {
	.name = "mirror",
	.arg = "DIR",
	.help = "directory of the mirror (default: " SITE_MIRROR_DIR ")",
};
static const struct cmd_option opt_status = {
	.name = "status",
	.arg = "FILE",
	.help = "status file to write (default: " SITE_STATUS_FILE ")",
};

static const char *option_or(
	const struct cmd *c, const struct cmd_option *option, const char *otherwise)
{
	return cmd_option(c, option) ? cmd_option(c, option) : otherwise;
}

/* Add advice to a connection error: without --database, sudo was probably forgotten. Returns -1. */
static int add_connection_hint(const struct cmd *c, struct err *e)
{
	if (e->code != ERR_UNREACHABLE || cmd_option(c, &opt_admin))
		return -1;
	return err_prefix(e, "cannot reach the database; start PostgreSQL, and use `sudo -u "
			     "postgres` or --database");
}

static void print_password(const struct strmap *passwords, const char *login)
{
	if (strmap_get(passwords, login))
		out_printf("  password: %s\n", strmap_get(passwords, login));
	else
		out_printf("  password: as before; --new-password makes a new one\n");
}

static int run_add(struct cmd *c, struct err *e)
{
	const struct strs sites = {.v = c->args, .n = (size_t)c->arg_count};
	const struct database_add add = {.conninfo = option_or(c, &opt_admin, ADMIN_DEFAULT),
		.sites = &sites,
		.reader = cmd_option(c, &opt_reader),
		.new_passwords = cmd_option(c, &opt_new_password)};
	CLEANUP(strmap_finish) struct strmap passwords = {0};
	CLEANUP_FREE char *settings = NULL;

	if (database_add(&add, &settings, &passwords, e))
		return add_connection_hint(c, e);
	out_printf(
		"The database is ready (%s). Below, ADDRESS stands for its machine.\n", settings);
	for (size_t i = 0; i < sites.n; i++) {
		CLEANUP_FREE char *login = xasprintf(SITE_LOGIN_PREFIX "%s", sites.v[i]);

		out_printf("\nOn the bastion of %s:\n"
			   "  sudo opsdeck site join 'host=ADDRESS %s user=%s'\n",
			sites.v[i], settings, login);
		print_password(&passwords, login);
	}
	if (add.reader) {
		out_printf(
			"\n%s may read the views findings, transitions and metrics:\n", add.reader);
		print_password(&passwords, add.reader);
	}
	return 0;
}

const struct cmd_row cmd_site_add = {
	.name = "site add",
	.args = "SITE...",
	.help = "set up a database that several bastions share",
	.description =
		"Run it as an administrator of PostgreSQL 15 or later. It creates what is missing "
		"of the database, and a login for each SITE. Sites that are named together may "
		"read each other. It prints each new password once.",
	.example = "sudo -u postgres opsdeck site add home vps",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_admin, &opt_reader, &opt_new_password),
	.run = run_add,
};

static int run_remove(struct cmd *c, struct err *e)
{
	if (database_remove(option_or(c, &opt_admin, ADMIN_DEFAULT), cmd_arg(c, 0), e))
		return add_connection_hint(c, e);
	out_printf("%s is removed; its history stays in the database.\n"
		   "If its bastion still runs, run `sudo opsdeck site leave` there.\n",
		cmd_arg(c, 0));
	return 0;
}

const struct cmd_row cmd_site_remove = {
	.name = "site remove",
	.args = "SITE",
	.help = "take a site out of the database",
	.description = "Run it as an administrator of PostgreSQL. The site loses its login, and "
		       "the others no longer show it or report it as missing. Its transitions and "
		       "metrics stay.",
	.example = "sudo -u postgres opsdeck site remove vps",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_admin),
	.run = run_remove,
};

static int run_join(struct cmd *c, struct err *e)
{
	CLEANUP(buf_finish) struct buf password = {0};
	char typed[PASSWORD_MAX];

	if (cmd_option(c, &opt_password_stdin)) {
		if (file_read_stdin(&password, PASSWORD_MAX, e))
			return -1;
	} else if (console_ask_secret(
			   "Password of the site (Enter for none):", typed, sizeof typed)) {
		buf_adds(&password, typed);
	}
	if (password.len)
		password.data[strcspn(password.data, "\r\n")] = '\0';
	return setup_join(cmd_arg(c, 0), str_empty(password.data) ? NULL : password.data,
		cmd_option(c, &opt_yes), e);
}

const struct cmd_row cmd_site_join = {
	.name = "site join",
	.args = "SETTINGS",
	.help = "make this bastion a site",
	.description =
		"Run it with sudo. SETTINGS is a connection string or URI of libpq, with the login "
		"that `opsdeck site add` has made. It asks for the password, tries it, and starts "
		"opsdeck-site.service. Run it again to change the settings.",
	.example = "sudo opsdeck site join postgresql://opsdeck_home@db1/opsdeck",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_password_stdin, &opt_yes),
	.run = run_join,
};

static int run_leave(struct cmd *c, struct err *e)
{
	return setup_leave(cmd_option(c, &opt_yes), e);
}

const struct cmd_row cmd_site_leave = {
	.name = "site leave",
	.args = "",
	.help = "disconnect this bastion from the shared database",
	.description = "Run it with sudo. It removes what `opsdeck site join` has made. The server "
		       "and its store stay as they are.",
	.example = "sudo opsdeck site leave",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_yes),
	.run = run_leave,
};

static int run_publisher(struct cmd *c, struct err *e)
{
	return site_run(&(struct site_spec){.conninfo = option_or(
						    c, &opt_database, "service=" SITE_SERVICE),
				.state = c->paths.state,
				.mirror = option_or(c, &opt_mirror, SITE_MIRROR_DIR),
				.status = option_or(c, &opt_status, SITE_STATUS_FILE)},
		e);
}

const struct cmd_row cmd_site_run = {
	.name = "site run",
	.args = "",
	.help = "run the publisher of a site in the foreground",
	.description = "This is for the systemd unit. Every second, it sends the changes in the "
		       "store to the database, and copies those of all sites into the mirror.",
	.example = "opsdeck site run --config /etc/opsdeck/serve.yml",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_database, &opt_mirror, &opt_status),
	.needs_paths = true,
	.run = run_publisher,
};
