#include "config.h"

#include "base/clock.h"
#include "base/mem.h"
#include "base/strs.h"
#include "client/client.h"
#include "cli/cmd.h"
#include "cli/common/script_isolation.h"
#include "cli/demo/clock.h"
#include "cli/demo/demo.h"
#include "cli/enrol/permit.h"
#include "ui/get.h"
#include "ui/settings.h"
#include "ui/ui.h"

/* "80x24" */
static int read_size(struct ui_spec *spec, const char *text, struct err *e)
{
	struct strs parts = {0};
	long long width = 0, height = 0;
	bool good;

	strs_split(&parts, text, 'x');
	good = parts.n == 2 && str_int(parts.v[0], 1, 1000, &width) &&
	       str_int(parts.v[1], 1, 1000, &height);
	strs_finish(&parts);
	if (!good)
		return err_set(e, ERR_INPUT, "--size needs COLSxROWS such as 80x24, not %s", text);
	spec->width = (int)width;
	spec->height = (int)height;
	return 0;
}

static void own_command(struct strs *out, const struct cmd *c)
{
	static const struct cmd_option *const place[] = {
		&opt_repo, &opt_state, &opt_socket, &opt_config};

	strs_add(out, c->self);
	for (size_t i = 0; i < sizeof place / sizeof *place; i++)
		if (cmd_option(c, place[i]))
			strs_addf(out, "--%s=%s", place[i]->name, cmd_option(c, place[i]));
}

/* One file for each user and store, which may belong to somebody else. Heap. */
static char *visit_path(const struct paths *place)
{
	CLEANUP_FREE char *own = paths_state(place->state);

	return xasprintf("%s.visit", own);
}

static int show_demo(struct ui_spec *spec, const struct cmd *c, struct err *e)
{
	const struct demo *demo = c->demo;
	CLEANUP(strs_finish) struct strs command = {0};

	strs_add(&command, c->self);
	strs_addf(&command, "--state=%s", demo->state);
	strs_addf(&command, "--socket=%s", demo->socket);
	spec->state = demo->state;
	spec->socket = demo->socket;
	spec->visit = demo->visit;
	spec->start = NULL;
	spec->command = &command;
	spec->permit_answer = NULL;
	spec->host = "bastion";
	spec->demo_clock = demo_clock_face(demo->clock);
	spec->skip = demo_clock_skip;
	return ui_main(spec, e);
}

static int cockpit(struct cmd *c, struct err *e)
{
	const char *size = cmd_option(c, &opt_size), *now = cmd_option(c, &opt_now);
	const struct client_start start = cmd_start(c);
	CLEANUP(strs_finish) struct strs command = {0};
	struct ui_spec spec = {.state = c->paths.state,
		.socket = c->paths.socket,
		.start = c->paths.system || !c->paths.socket ? NULL : &start,
		.command = &command,
		.permit_answer = permit_answer,
		.permit_session_for_set = permit_session_for_set,
		.permit_session_free = permit_session_free,
		.read_only = cmd_option(c, &opt_read_only),
		.theme = cmd_option(c, &opt_theme),
		.open = cmd_option(c, &opt_open),
		.script = cmd_option(c, &opt_script)};
	CLEANUP_FREE char *visit = NULL;

	if (size && read_size(&spec, size, e))
		return -1;
	if (now && !time_parse(now, &spec.now_ms))
		return err_set(e, ERR_INPUT, "--now needs a time such as 2026-11-22T01:00:00Z");
	if (spec.script && !spec.width)
		return err_set(e, ERR_INPUT, "--script needs --size");
	if (spec.open && !spec.socket)
		return err_set(e, ERR_INPUT, "choose either --open or --sites");
	if (c->demo)
		return show_demo(&spec, c, e);
	if (spec.script && spec.socket && script_check_isolation(&c->paths, e))
		return -1;
	own_command(&command, c);
	spec.visit = visit = spec.script ? NULL : visit_path(&c->paths);
	return ui_main(&spec, e);
}

int main(int argc, char **argv)
{
	return cmd_main(argc, argv,
		&(struct cmd_ui){
			.cockpit = cockpit, .check_settings = settings_check, .get = ui_get});
}
