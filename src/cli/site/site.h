/*
 * src/cli/site/ shows several bastions on one screen. A site is a bastion with its own ops repo,
 * keys and store. A site's publisher, a process with a viewer's rights, copies the store's changes
 * to a PostgreSQL database (publish.h), and the changes of all sites from there into a mirror
 * (pull.h). The server knows nothing of the database, so nothing in the database can cause a
 * change.
 *
 * Read schema.sql next.
 */
#ifndef OPSDECK_CLI_SITE_SITE_H
#define OPSDECK_CLI_SITE_SITE_H

#include "base/err.h"

/* The files and directories of opsdeck-site.service. */
#define SITE_SERVICE_FILE "/etc/opsdeck/pg_service.conf"
#define SITE_SERVICE "opsdeck" /* the section name in pg_service.conf */
#define SITE_MIRROR_DIR "/var/lib/opsdeck-site"
#define SITE_STATUS_DIR "/run/opsdeck-site"
#define SITE_STATUS_FILE SITE_STATUS_DIR "/status.json"

/* The publisher's settings. All strings are borrowed. */
struct site_spec {
	const char *conninfo;
	const char *state; /* directory of the server's store */
	const char *mirror;
	const char *status; /* the status file, which the check `sites` reads */
};

/* Run the publisher until it is killed, which is safe at any moment. The publisher retries after
 * every error of the database or the store, and fails only if it cannot open the mirror. */
int site_run(const struct site_spec *spec, struct err *e) WARN_UNUSED;

#endif
