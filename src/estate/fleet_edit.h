/*
 * Adds and changes hosts in the text of a fleet.yml. Comments and layout stay as they are.
 */
#ifndef OPSDECK_ESTATE_FLEET_EDIT_H
#define OPSDECK_ESTATE_FLEET_EDIT_H

#include <stddef.h>

#include "base/err.h"

struct buf;
struct doc;

/* Append the text with `changes` merged into its hosts: {HOST: {KEY: VALUE}}. Maps are merged, null
 * removes a key, and any other value replaces the old one. `name` is the file's name for messages.
 * ERR_INPUT if the new text would not read as the old one with exactly these changes. */
int fleet_edit(struct buf *out, const char *text, size_t n, const char *name,
	const struct doc *changes, struct err *e) WARN_UNUSED;

#endif
