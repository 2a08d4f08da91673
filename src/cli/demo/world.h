/*
 * The demo's hosts. Each is a directory of samples and files, which the scenes of demo/hosts.yml
 * fill; that file describes its own format.
 *
 * These fail if a scene does not exist, or a host's files cannot be made. What was written so far
 * stays.
 */
#ifndef OPSDECK_CLI_DEMO_WORLD_H
#define OPSDECK_CLI_DEMO_WORLD_H

#include "base/err.h"

struct clock;
struct doc;
struct estate;

struct world {
	const struct doc *data; /* the parsed demo/hosts.yml */
	const struct clock *clock;
	struct doc *templates; /* templates of time-dependent samples, by path */
};

/* Create the directories of all hosts, each with the scenes that are named after it or its tags. */
int world_create(struct world *w, const struct estate *in, struct err *e) WARN_UNUSED;
void world_finish(struct world *w);

/* Write the samples and files of a scene into a host's directory. */
int world_show(struct world *w, const char *host, const char *scene, struct err *e) WARN_UNUSED;
/* Show the scene that follows when this unit is restarted or reloaded, if there is one. */
int world_restart(struct world *w, const char *host, const char *unit, struct err *e) WARN_UNUSED;
/* Bring the figures and dates in a host's samples up to the present time. */
int world_age(const struct world *w, const char *host, struct err *e) WARN_UNUSED;
/* Write a host's file with this absolute path, or with NULL remove it. */
int world_set_file(const char *host, const char *name, const char *text, struct err *e) WARN_UNUSED;

/* Where a host's file with this absolute path is. Caller frees. */
char *world_path(const char *host, const char *path);

#endif
