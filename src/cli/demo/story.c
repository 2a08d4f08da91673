#include "config.h"

#include "cli/demo/story.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/yaml.h"
#include "cli/demo/clock.h"
#include "cli/demo/commands.h"
#include "cli/demo/directory.h"
#include "cli/demo/people.h"
#include "cli/demo/world.h"
#include "config/estate.h"
#include "config/finding_json.h"
#include "io/transport.h"
#include "server/socket/socket.h"
#include "server/server.h"
#include "store/write.h"

#define POLL_MS 250 /* how often to read the clock, which a script may move */
#define AGE_MS 60000
#define FINISH_MS 120000

struct story {
	const struct story_spec *spec;
	const struct clock *clock;
	struct server *server;
	struct server_core *core;
	struct world world;
	struct person mira, wren;
	struct loop_io *line; /* watches the cockpit's socket; NULL once that is closed */
	int64_t now_ms;	      /* simulated time at which the demo's cockpit opens */
	bool present;
};

static void jump_to(struct story *s, int64_t at_ms)
{
	demo_clock_skip(s->clock, at_ms - clock_wall(s->clock));
}

static int age_all(struct story *s, struct err *e)
{
	const struct fleet *fleet = s->core->estate->fleet;

	for (size_t i = 0; i < fleet->host_count; i++)
		if (world_age(&s->world, fleet->hosts[i].name, e))
			return -1;
	return 0;
}

/* Put each demo host in `scenes` into the given state, and sweep those hosts (all, if empty). */
static int sweep(struct story *s, const struct doc *scenes, struct err *e)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (!doc_len(scenes) && age_all(s, e))
		return -1;
	for (size_t i = 0; i < doc_len(scenes); i++) {
		const char *host = doc_key(scenes, i), *scene = doc_str(doc_value(scenes, i));

		strs_add(&hosts, host);
		if (world_age(&s->world, host, e) ||
			(scene && world_show(&s->world, host, scene, e)))
			return -1;
	}
	return person_sweep(&s->mira, &hosts, e);
}

static int play_event(struct story *s, const struct doc *event, struct err *e)
{
	const char *why = doc_get_str(event, "why", "");

	if (doc_get(event, "adopt"))
		return person_adopt(&s->mira, why, e);
	if (doc_get(event, "propose"))
		return person_propose(&s->wren, doc_get(event, "propose"), e);
	if (doc_get(event, "approve"))
		return person_approve(&s->mira, doc_get_str(event, "approve", ""), why, e);
	if (doc_get(event, "reject"))
		return person_reject(&s->mira, doc_get_str(event, "reject", ""), why, e);
	return sweep(s, doc_get(event, "sweep"), e);
}

/* Advance the story to at_ms: jump over past time, or wait. Return false if the demo ends first. */
static bool advance_to(struct story *s, int64_t at_ms)
{
	if (!s->present && at_ms > s->now_ms) {
		s->present = true;
		jump_to(s, s->now_ms);
		if (!s->spec->stopped)
			demo_clock_run(s->spec->clock);
		send(s->spec->line, "", 1, MSG_NOSIGNAL);
	}
	if (!s->present)
		jump_to(s, at_ms);
	while (s->line && clock_wall(s->clock) < at_ms)
		if (!server_step(s->server, POLL_MS))
			return false;
	return s->line;
}

static int play_events(struct story *s, const struct doc *events, struct err *e)
{
	for (size_t i = 0; i < doc_len(events); i++) {
		const struct doc *event = doc_at(events, i);
		int64_t at_ms = time_from_doc(event, "at");

		if (s->spec->recording && at_ms <= s->now_ms)
			continue;
		if (!advance_to(s, at_ms))
			return 0;
		/* Ignore errors once the cockpit is open: the user may have cancelled the sweep. */
		if (play_event(s, event, e) && !s->present)
			return err_prefix(e, "demo/story.yml:%d", doc_line(event));
	}
	while (advance_to(s, clock_wall(s->clock) + AGE_MS))
		if (age_all(s, e))
			return -1;
	return 0;
}

static void on_line_closed(void *arg, int fd, short revents)
{
	struct story *s = arg;

	(void)fd;
	(void)revents;
	loop_io_del(s->line);
	s->line = NULL;
}

/* Let running requests finish: an interrupted review would leave temporary files in /tmp. */
static void finish_requests(struct story *s)
{
	int64_t end = clock_mono(s->clock) + FINISH_MS;

	while ((s->core->holds || socket_is_busy(s->core->socket)) && clock_mono(s->clock) < end &&
		server_step(s->server, POLL_MS))
		;
}

static int start_server(struct story *s, struct err *e)
{
	CLEANUP_FREE char *repo = path_join(s->spec->directory, DIR_REPO);
	CLEANUP_FREE char *state = path_join(s->spec->directory, DIR_STATE),
			  *socket = path_join(state, "sock");
	struct transport **replay;

	s->server = server_new(&(struct serve_spec){.repo = repo,
				       .state = state,
				       .socket = socket,
				       .clock = s->clock,
				       .on_demand = true},
		e);
	if (!s->server)
		return -1;
	umask(022); /* give demo hosts' files normal modes; their parent directory is private */
	s->core = server_core_of(s->server);
	s->line = loop_io_add(s->core->loop, s->spec->line, POLLIN, on_line_closed, s);
	replay = &s->core->transports[TRANSPORT_REPLAY];
	(*replay)->ops->free(*replay);
	*replay = commands_transport_new(s->core->loop, &s->world);
	return s->core->estate ? 0 : err_set(e, ERR_INPUT, "demo/ops is not a valid ops repo");
}

/* Write the time of the operator's last visit, in the cockpit's format (ui/rows/visit.h). */
static int write_visit(int64_t at_ms, struct err *e)
{
	CLEANUP_FREE char *text = xasprintf("%lld\n%lld\n", (long long)at_ms, (long long)INT64_MAX);

	return file_write(DIR_VISIT, text, strlen(text), 0600, e);
}

static int begin_at_first_event(struct story *s, const struct doc *story, struct err *e)
{
	jump_to(s, time_from_doc(doc_at(doc_get(story, "events"), 0), "at"));
	if (dir_make_repo(s->spec->data, clock_wall(s->clock), e) ||
		write_visit(time_from_doc(story, "last_visit"), e) || start_server(s, e) ||
		store_reserve_proposal_ids(
			s->core->store, doc_get_int(story, "earlier_proposals", 0), e))
		return -1;
	return world_create(&s->world, s->core->estate, e);
}

static int begin_at_present(struct story *s, struct err *e)
{
	jump_to(s, s->now_ms);
	if (dir_unpack(s->spec->recording, e) || world_load(&s->world, e))
		return -1;
	return start_server(s, e);
}

static int run_story(struct story *s, const struct doc *story, struct err *e)
{
	const struct doc *events = doc_get(story, "events");

	s->now_ms = time_from_doc(story, "now");
	if (dir_fill(s->spec->data, doc_get(s->world.data, "checks"), e) ||
		(s->spec->recording ? begin_at_present(s, e) : begin_at_first_event(s, story, e)) ||
		person_init(&s->mira, s->server, DIR_OPERATOR, ROLE_OPERATOR, e) ||
		person_init(&s->wren, s->server, DIR_AGENT, ROLE_AGENT, e) ||
		play_events(s, events, e))
		return -1;
	finish_requests(s);
	return 0;
}

/* Parse a YAML file of the demo. Returns NULL on error. Caller frees. */
static struct doc *read_data(const char *data, const char *name, struct err *e)
{
	CLEANUP_FREE char *path = path_join(data, name);
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *d = NULL;

	if (file_read(&text, path, BUF_MAX_DEFAULT, e) ||
		yaml_read_foreign(&d, buf_str(&text), text.len, path, e))
		d = NULL;
	return d;
}

int story_play(const struct story_spec *spec, struct err *e)
{
	const struct clock *clock = demo_clock_face(spec->clock);
	CLEANUP(doc_freep) struct doc *hosts = read_data(spec->data, "demo/hosts.yml", e);
	CLEANUP(doc_freep)
	struct doc *story = hosts ? read_data(spec->data, "demo/story.yml", e) : NULL;
	struct story s = {.spec = spec, .clock = clock, .world = {.data = hosts, .clock = clock}};
	int rc = story ? run_story(&s, story, e) : -1;

	person_finish(&s.mira);
	person_finish(&s.wren);
	server_free(s.server);
	if (!rc && spec->record_to)
		rc = world_save(&s.world, e) ? -1 : dir_pack(spec->record_to, e);
	world_finish(&s.world);
	return rc;
}
