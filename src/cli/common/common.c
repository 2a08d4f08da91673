#include "config.h"

#include "cli/common/common.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/safe.h"
#include "client/client.h"
#include "client/sign.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/known_names.h"
#include "model/displayed_state.h"
#include "cli/site/site.h"
#include "store/past.h"
#include "store/read.h"

const char *cmd_option(const struct cmd *c, const struct cmd_option *option)
{
	for (size_t i = 0; i < c->options.n; i++)
		if (c->options.v[i] == option)
			return c->values[i];
	return NULL;
}

const char *cmd_arg(const struct cmd *c, int index)
{
	return index < c->arg_count ? c->args[index] : NULL;
}

const char *cmd_host(const struct cmd *c)
{
	return str_eq(cmd_arg(c, 0), "*") ? NULL : cmd_arg(c, 0);
}

int cmd_find_paths(struct cmd *c, struct err *e)
{
	const struct paths_hints hints = {.repo = cmd_option(c, &opt_repo),
		.state = cmd_option(c, &opt_state),
		.socket = cmd_option(c, &opt_socket),
		.config = cmd_option(c, &opt_config)};

	if (cmd_option(c, &opt_sites)) {
		c->paths = (struct paths){
			.state = xstrdup(hints.state ? hints.state : SITE_MIRROR_DIR),
			.system = !hints.state};
		if (!file_is_dir(c->paths.state))
			return err_set(e, ERR_MISSING,
				"this bastion is not a site of a shared database: see `opsdeck "
				"help site join`");
		return 0;
	}
	return paths_find(&c->paths, &hints, e);
}

bool cmd_json(const struct cmd *c)
{
	return cmd_option(c, &opt_json);
}

void cmd_print_text(const struct cmd *c, const char *text)
{
	CLEANUP(doc_freep) struct doc *d = NULL;

	if (!cmd_json(c)) {
		out_file(text);
		return;
	}
	d = doc_new_map();
	doc_set_str(d, "text", text);
	out_json(d);
}

struct client_start cmd_start(const struct cmd *c)
{
	return (struct client_start){.program = c->self,
		.repo = c->paths.repo,
		.state = c->paths.state,
		.socket = c->paths.socket,
		.as_agent = c->row && c->row->as_agent,
		.linger = getenv("OPSDECK_LINGER")};
}

const char *cmd_clone(const struct cmd *c)
{
	return c->paths.system || c->paths.config ? NULL : c->paths.repo;
}

static int refuse_read_only(const struct cmd *c, struct err *e)
{
	if (cmd_option(c, &opt_read_only))
		return err_set(e, ERR_REFUSED,
			"this command needs the server: run it without --read-only");
	return 0;
}

int cmd_connect_running(const struct cmd *c, struct client **out, struct err *e)
{
	return refuse_read_only(c, e) ? -1 : client_open(out, c->paths.socket, e);
}

static void print_log_line(void *arg, const struct doc *line)
{
	const char *text = doc_get_str(line, "text", "");
	CLEANUP(buf_finish) struct buf one_line = {0};

	(void)arg;
	safe_text(&one_line, text, strlen(text), SAFE_TEXT);
	out_note("%s: %s", doc_get_str(line, "level", ""), buf_str(&one_line));
}

static void on_log_end(void *arg, const struct doc *result, const struct err *error)
{
	(void)arg;
	(void)result;
	if (error)
		out_note("cannot show the server's log: %s", error->msg);
}

int cmd_connect(struct cmd *c, struct client **out, struct err *e)
{
	const struct client_start how = cmd_start(c);

	if (refuse_read_only(c, e))
		return -1;
	if (!c->paths.system && c->paths.repo) {
		if (client_open_or_start(out, &how, e))
			return -1;
	} else if (client_open(out, c->paths.socket, e)) {
		return c->paths.system ? err_prefix(e, "opsdeck.service") : -1;
	}
	if (cmd_option(c, &opt_verbose) && !how.as_agent)
		client_send(*out, REQUEST_FOLLOW_LOG, NULL, print_log_line, on_log_end, NULL);
	return 0;
}

int cmd_call(struct cmd *c, int request, struct doc *args, struct doc **result, struct err *e)
{
	CLEANUP(client_closep) struct client *client = NULL;

	if (cmd_connect(c, &client, e)) {
		doc_free(args);
		return -1;
	}
	if (request_is(request, REQ_COMMITS))
		return sign_call(client, request, args, cmd_clone(c), NULL, NULL, result, e);
	return client_call(client, request, args, NULL, NULL, result, e);
}

int cmd_request(struct cmd *c, int request, struct doc *args, cmd_print_fn *print, struct err *e)
{
	CLEANUP(doc_freep) struct doc *result = NULL;

	if (cmd_call(c, request, args, &result, e))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else
		print(c, result);
	return 0;
}

int cmd_reader(struct cmd *c, struct reader **out, struct err *e)
{
	CLEANUP(client_closep) struct client *client = NULL;

	if (!reader_open(out, c->paths.state, e))
		return 0;
	/* Start a server, because only a server can upgrade the store's old format. */
	if (e->code == ERR_BUSY && c->paths.repo && !c->paths.system && !refuse_read_only(c, NULL))
		return cmd_connect(c, &client, e) ? -1 : reader_open(out, c->paths.state, e);
	if (e->code == ERR_MISSING)
		err_set(e, ERR_MISSING, "nothing has been checked yet: run `opsdeck sweep`");
	return -1;
}

int cmd_snapshot(struct cmd *c, struct snapshot **out, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;

	if (cmd_reader(c, &r, e))
		return -1;
	reader_map(r);
	if (reader_snapshot(r, out, e))
		return -1;
	summary_update(*out, clock_wall(clock_system()));
	return 0;
}

int cmd_check_names(struct cmd *c, const char *host, const char *check, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (!host && !check)
		return 0;
	return cmd_snapshot(c, &s, e) ? -1 : known_names(s, host, check, e);
}

int cmd_limit(const struct cmd *c, size_t *limit, struct err *e)
{
	const char *text = cmd_option(c, &opt_limit);
	long long n;

	if (!text)
		return 0;
	if (!str_int(text, 1, 1000000, &n))
		return err_set(
			e, ERR_INPUT, "--limit needs a number from 1 to 1000000, not %s", text);
	*limit = (size_t)n;
	return 0;
}
