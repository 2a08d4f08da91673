/*
 * The demo's hosts. Each is a directory of samples and files, filled from the scenes (named host
 * states) in demo/hosts.yml, which describes its own format. The functions below fail if a scene
 * does not exist or a file cannot be written. Files written before a failure stay.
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

/* Create each demo host's directory from the entries in demo/hosts.yml that match name or tags. */
int world_create(struct world *w, const struct estate *in, struct err *e) WARN_UNUSED;
/* Keep the templates in hosts/, or read them from there in place of world_create. */
int world_save(const struct world *w, struct err *e) WARN_UNUSED;
int world_load(struct world *w, struct err *e) WARN_UNUSED;
void world_finish(struct world *w);

/* Put a demo host into the state that demo/hosts.yml defines under the name `scene`. */
int world_show(struct world *w, const char *host, const char *scene, struct err *e) WARN_UNUSED;
/* Simulate a unit's restart or reload on a demo host, with the effect given in demo/hosts.yml. */
int world_restart(struct world *w, const char *host, const char *unit, struct err *e) WARN_UNUSED;
/* Let a demo host run the image `to` in place of `from`. Each is NAME:TAG[@DIGEST]. */
int world_replace_image(struct world *w, const char *host, const char *from, const char *to,
	struct err *e) WARN_UNUSED;
/* Bring the figures and dates in a host's samples up to the present time. */
int world_age(const struct world *w, const char *host, struct err *e) WARN_UNUSED;
/* Write a file on a demo host, or remove the file if `text` is NULL. `name` is absolute. */
int world_set_file(const char *host, const char *name, const char *text, struct err *e) WARN_UNUSED;

/* Map an absolute path on a demo host to the local file that simulates it. Caller frees. */
char *world_path(const char *host, const char *path);

#endif
