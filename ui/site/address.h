/*
 * The address of a page, as `opsdeck --open` takes it: home, host/HOST, proposal/ID, or
 * TYPE/HOST/CHECK[/ITEM]. An address names a thing, never an action.
 *
 * The parts come from a database and pass through the shell of another machine. So all bytes but
 * letters, digits and . _ - are percent-encoded (RFC 3986), and an address always begins with a
 * letter.
 */
#ifndef OPSDECK_UI_SITE_ADDRESS_H
#define OPSDECK_UI_SITE_ADDRESS_H

#include "base/err.h"
#include "ui/list/subject.h"

enum address_type {
	ADDRESS_HOME,
	ADDRESS_HOST,
	ADDRESS_PROPOSAL,
	ADDRESS_FINDING, /* this and all later address types refer to a finding */
	ADDRESS_DIFF,
	ADDRESS_GRAPH,
	ADDRESS_RAW,
	ADDRESS_RUNBOOK,
	ADDRESS_TYPE_COUNT
};

/*
 * Format a page's address, without any SITE/ prefix. `about` must have the names that the address
 * type needs. Caller frees.
 */
char *address_format(enum address_type type, const struct subject *about);
/* Parse an address; ERR_INPUT if it is invalid. The caller always finishes *about. */
int address_parse(enum address_type *type, struct subject *about, const char *text,
	struct err *e) WARN_UNUSED;

#endif
