/*
 * What an agent learns about a host, beyond its findings. It can inspect what the boundary opens to
 * it. Anything else is a question (question.h), which an operator answers. This asks the runners,
 * and decides which part of their answers may be shown.
 */
#ifndef OPSDECK_SERVER_CHANGE_INSPECT_INSPECT_H
#define OPSDECK_SERVER_CHANGE_INSPECT_INSPECT_H

#include "server/state/core.h"

struct inspect_topic;

/* All borrowed until inspect_start returns. */
struct inspect_spec {
	const struct strs *hosts;
	const struct inspect_topic *topic; /* or NULL for a command */
	const char *object;		   /* may be NULL */
	const char *match;		   /* keep only the lines that contain this; or NULL */
	const struct strs *argv;	   /* to run under an account without rights */
	bool for_release; /* an operator reads it first, so it may be the text of a private file */
};

/* `answers` is [{hosts, text or problem, omitted, is_private, lacks_line}], with one entry for the
 * hosts whose answers are equal. Texts come from the hosts, with secrets replaced. The callee frees
 * it. */
typedef void inspected_fn(void *arg, struct doc *answers);

/* Call `fn` once, from the loop. ERR_BUSY if too many are under way; `fn` is then not called. */
int inspect_start(struct server_core *core, const struct inspect_spec *spec, inspected_fn *fn,
	void *arg, struct err *e) WARN_UNUSED;
/* Append the hosts that the request's argument `host` names: hosts or groups, separated by commas.
 * ERR_MISSING for an unknown name, ERR_LIMIT if they are more than `max`. */
int inspect_hosts(struct strs *out, const struct req *r, size_t max, struct err *e) WARN_UNUSED;
/* ERR_INPUT unless the topic takes this object, which may be NULL. */
int inspect_check_object(
	const struct inspect_topic *topic, const char *object, struct err *e) WARN_UNUSED;

#endif
