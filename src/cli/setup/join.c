#include "config.h"

#include "cli/setup/join.h"

#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "server/state/serve_file.h"
#include "cli/console/out.h"
#include "cli/setup/run.h"
#include "cli/site/database.h"
#include "cli/site/site.h"
#include "store/read.h"

#define STATUS_POLLS 1200 /* number of polls (two minutes) while a site's publisher starts */
#define STATUS_POLL_MS 100
#define CHECK "sites"

/*
 * Format a pg_service.conf entry; see "The Connection Service File" in PostgreSQL's manual. Unless
 * the settings decide otherwise, add channel binding to it and to `login`. The server must then
 * prove that it knows the password, which a man in the middle cannot.
 */
static int format_service(struct buf *out, struct pg_login *login, struct err *e)
{
	CLEANUP(strmap_finish) struct strmap settings = {0};

	if (pg_parse(&settings, login->conninfo, e))
		return err_prefix(e, "give settings such as 'host=db dbname=opsdeck user=LOGIN'");
	if (login->password)
		strmap_set(&settings, "password", login->password);
	if (pg_is_unverified(&settings)) {
		login->channel_binding = "require";
		strmap_set(&settings, "channel_binding", login->channel_binding);
	}
	buf_adds(out, "# Written by `opsdeck site join`.\n[" SITE_SERVICE "]\n");
	for (size_t i = 0; i < settings.keys.n; i++) {
		if (str_eq(settings.keys.v[i], "service") || strchr(settings.values.v[i], '\n'))
			return err_set(e, ERR_INPUT,
				"a PostgreSQL service file cannot hold this value of %s",
				settings.keys.v[i]);
		buf_addf(out, "%s=%s\n", settings.keys.v[i], settings.values.v[i]);
	}
	return 0;
}

/* Wait until the site's publishing service reports that it works under its own account. */
static int wait_for_publisher(struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(doc_freep) struct doc *status = NULL;

	for (int i = 0; i < STATUS_POLLS && !file_exists(SITE_STATUS_FILE); i++)
		poll(NULL, 0, STATUS_POLL_MS);
	if (file_read(&text, SITE_STATUS_FILE, BUF_MAX_DEFAULT, e) ||
		json_read(&status, buf_str(&text), text.len, SITE_STATUS_FILE, e))
		return err_set(e, ERR_FAIL,
			"the service that publishes this site does not start; see `journalctl "
			"-u " SETUP_SITE_UNIT "`");
	if (doc_get_str(status, "error", NULL))
		return err_set(e, ERR_FAIL,
			"the service that publishes this site runs, but reports: %s; it keeps "
			"trying",
			doc_get_str(status, "error", NULL));
	return 0;
}

/* Return the host that runs the check `sites`, or NULL. Caller frees. */
static char *watching_host(void)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;
	CLEANUP(serve_file_finish) struct serve_file file = {0};

	if (serve_file_load(&file, SERVE_FILE_SYSTEM, NULL) || !file.state ||
		reader_open(&reader, file.state, NULL) || reader_snapshot(reader, &snap, NULL))
		return NULL;
	for (size_t i = 0; i < snap->finding_count; i++)
		if (str_eq(snap->findings[i].check, CHECK))
			return xstrdup(snap->findings[i].host);
	return NULL;
}

static int check_root(struct err *e)
{
	return geteuid() ? err_set(e, ERR_REFUSED,
				   "this command changes a systemd unit: run it with sudo")
			 : 0;
}

int setup_join(const char *conninfo, const char *password, bool assume_yes, struct err *e)
{
	CLEANUP(setup_steps_finish) struct setup_steps steps = {0};
	CLEANUP(buf_finish) struct buf service = {0};
	CLEANUP(pg_closep) struct pg *pg = NULL;
	CLEANUP_FREE char *name = NULL, *what = NULL, *host = NULL;
	struct pg_login login = {.conninfo = conninfo, .password = password};

	if (check_root(e) || format_service(&service, &login, e))
		return -1;
	if (!setup_has_systemd() || !file_exists(SERVE_FILE_SYSTEM))
		return err_set(e, ERR_MISSING,
			"a site needs a server under systemd: run `sudo opsdeck setup` first");
	if (database_connect(&pg, &name, &login, e))
		return -1;
	if (!file_exists(SITE_SERVICE_FILE) && database_check_unused(pg, e))
		return -1;
	what = xasprintf(
		"Findings, history, metrics and titles of proposals go to the database, as "
		"the site %s.\n",
		name);
	setup_steps_site(&steps, buf_str(&service));
	if (setup_steps_offer(&steps, what, assume_yes, e) || wait_for_publisher(e))
		return -1;
	out_printf("This bastion is the site %s. `opsdeck --sites` shows all sites.\n", name);
	out_printf("Its new account and unit will show as drift: adopt them.\n");
	host = watching_host();
	if (!host)
		out_printf("! You will not get an alarm when another site stops. Run `opsdeck repo "
			   "edit`, and give "
			   "this bastion the tag " CHECK ".\n");
	return 0;
}

int setup_leave(bool assume_yes, struct err *e)
{
	CLEANUP(setup_steps_finish) struct setup_steps steps = {0};
	CLEANUP_FREE char *host = NULL;

	if (check_root(e))
		return -1;
	setup_steps_site(&steps, NULL);
	if (setup_steps_offer(&steps,
		    "The other sites raise an alarm, unless you have run `opsdeck site remove`.\n",
		    assume_yes, e))
		return -1;
	out_printf("This bastion is %s a site.\n", steps.n ? "no longer" : "not");
	host = watching_host();
	if (host)
		out_printf("! Run `opsdeck repo edit`, and take the tag " CHECK " off %s.\n", host);
	return 0;
}
