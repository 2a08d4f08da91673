/*
 * Turns a check's command into the argv that runs on one host. In argv, "{name}" stands for a
 * parameter of the host or its declared default (params.h). With `each: PARAM` the command runs
 * for each item of that list, and "{each}" and "{each.key}" stand for the item.
 */
#ifndef OPSDECK_CONFIG_CHECK_ARGV_H
#define OPSDECK_CONFIG_CHECK_ARGV_H

#include "base/err.h"
#include "config/load.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

#define CHECK_EACH_MAX 64  /* maximum length of a list that a check's command loops over */
#define CHECK_ITEM_MAX 200 /* maximum length of an item's name */

/* Add the name of each item that the command runs for, in the order of fleet.yml. ERR_INPUT if the
 * parameter is not a list of words or of maps with a name. */
int check_command_items(struct strs *out, const struct check_command *cmd, const struct host *h,
	struct err *e) WARN_UNUSED;
/* Find an element of a list parameter by name. The result is borrowed, or NULL. */
const struct doc *check_each_item(const struct doc *list, const char *name);

/* Build a check command's argv for a host. `item` is the element that the command runs for, or
 * NULL. ERR_MISSING if the host lacks a param; ERR_INPUT if a value for sudo has special
 * characters. */
int check_command_argv(struct strs *out, const struct check_command *cmd, const struct host *h,
	const char *item, struct err *e) WARN_UNUSED;

/* Return the host's params, a map. Caller frees. */
struct doc *check_host_params(const struct host *h);

/* Collect the parameter names in an argument. "{name|fallback}" also goes into `with_fallback`. */
void check_argv_params(struct strs *names, struct strs *with_fallback, const char *word);

/* Validate the placeholders in one argument of a command in check.yml. */
int check_argv_word(
	const struct load *l, const struct doc *at, const char *what, const char *word) WARN_UNUSED;

#endif
