/*
 * Adds and changes hosts in the text of a fleet.yml. Comments and layout stay as they are.
 */
#ifndef OPSDECK_CONFIG_FLEET_EDIT_H
#define OPSDECK_CONFIG_FLEET_EDIT_H

#include <stddef.h>

#include "base/err.h"

struct buf;
struct doc;

/* Append fleet.yml's text with `changes` merged into the hosts: {HOST: {KEY: VALUE}}. Maps are
 * merged, null removes a key, and any other value replaces the old one. `name` is the file's name
 * for messages. ERR_INPUT if the new text would differ from the old by anything but these
 * changes. */
int fleet_edit(struct buf *out, const char *text, size_t n, const char *name,
	const struct doc *changes, struct err *e) WARN_UNUSED;
/*
 * Append a YAML file of the ops repo with a host renamed, wherever `hosts`, `behind`, `jump` or a
 * group names it. With a NULL `to`, remove the host, and the rules and exceptions that name no
 * other host, group or tag. ERR_INPUT if the file's layout requires editing by hand.
 */
int fleet_edit_rename(struct buf *out, const char *text, size_t n, const char *name,
	const char *from, const char *to, struct err *e) WARN_UNUSED;
/* Replace the fleet.yml in `dir`. ERR_CONFLICT if the file's text is no longer `before`. */
int fleet_edit_save(const char *dir, const struct buf *before, const struct buf *after,
	struct err *e) WARN_UNUSED;

#endif
