/*
 * src/config/fleet/ defines the format of fleet.yml, and edits it (edit.h). These functions parse
 * the file into a struct fleet; each error gives file, line, column and what to do. Read validate.h
 * next, which validates a fleet against the available checks.
 */
#ifndef OPSDECK_CONFIG_FLEET_FLEET_H
#define OPSDECK_CONFIG_FLEET_FLEET_H

#include <stddef.h>

#include "base/err.h"
#include "model/fleet/host.h"

struct doc;

/* Parse a fleet.yml, called `name` in messages. Caller frees with fleet_free. After an error
 * (ERR_INPUT) *out is NULL. */
int fleet_read(struct fleet **out, const char *text, size_t n, const char *name,
	struct err *e) WARN_UNUSED;
/* Like fleet_read, for YAML that is already parsed. */
int fleet_from_doc(
	struct fleet **out, const struct doc *top, const char *name, struct err *e) WARN_UNUSED;

/* True for a host name or an IP address. */
bool fleet_is_address(const char *s);
/* Say why such an address cannot be what was meant, as in "has a port"; or return NULL. */
const char *fleet_address_fault(const char *s);

/* The login that a person uses on the host, borrowed; NULL if ssh should choose. */
char *fleet_personal_login(const struct host *h);

#endif
