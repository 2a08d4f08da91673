/*
 * Runs the demo's server through the events of demo/story.yml, which describes its own format.
 */
#ifndef OPSDECK_CLI_DEMO_STORY_H
#define OPSDECK_CLI_DEMO_STORY_H

#include "base/err.h"

struct demo_clock;

struct story_spec {
	const char *directory; /* absolute path of the demo's working directory */
	const char *data;      /* opsdeck's data directory, which has demo/ */
	const char *recording; /* the archive of the past, or NULL to play its events */
	const char *record_to; /* where to write such an archive at the end, or NULL */
	struct demo_clock *clock;
	bool stopped; /* true to keep the demo's clock stopped after replaying past events */
	int line;     /* socket that gets one byte when past events are replayed */
};

/* Serve until the other end of spec->line is closed. Fails if the demo's data cannot be read, the
 * server cannot start, or an event cannot be played. */
int story_play(const struct story_spec *spec, struct err *e) WARN_UNUSED;

#endif
