/*
 * src/config/fleet/ decides what fleet.yml may say, and how it is edited (edit.h). This reads it
 * into a struct fleet. Each error is reported with file, line, column and what to do. Knows no
 * files, no git and no checks: read fit.h next, which holds a fleet against the checks.
 */
#ifndef OPSDECK_CONFIG_FLEET_FLEET_H
#define OPSDECK_CONFIG_FLEET_FLEET_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "model/fleet/host.h"

struct doc;

/* `name` is the file's name for messages. Caller frees with fleet_free. After an error (ERR_INPUT)
 * *out is NULL. */
int fleet_read(struct fleet **out, const char *text, size_t n, const char *name,
	struct err *e) WARN_UNUSED;
/* The same for a file that is parsed already. */
int fleet_from_doc(
	struct fleet **out, const struct doc *top, const char *name, struct err *e) WARN_UNUSED;

/* True for a host name or an IP address. */
bool fleet_is_address(const char *s);

/* The login that a person uses on the host, borrowed; NULL if ssh should choose. */
char *fleet_personal_login(const struct host *h);

#endif
