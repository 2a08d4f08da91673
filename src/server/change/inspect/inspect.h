/*
 * Let an agent read from a host what the host's boundary allows. For anything else, the agent must
 * ask an operator (question.h). This module queries the runners, and decides which parts of the
 * answers may be shown.
 */
#ifndef OPSDECK_SERVER_CHANGE_INSPECT_INSPECT_H
#define OPSDECK_SERVER_CHANGE_INSPECT_INSPECT_H

#include "server/state/core.h"

struct inspect_topic;

/* The pointers need to stay valid only until inspect_start returns. */
struct inspect_spec {
	const struct strs *hosts;
	const struct inspect_topic *topic; /* what to inspect; NULL to run the command `argv` */
	const char *object;	 /* the file, unit or other name to inspect; may be NULL */
	const char *match;	 /* keep only output lines that contain this text; or NULL */
	const struct strs *argv; /* a command to run under an unprivileged account */
	bool for_release; /* true to allow private files, as an operator reads the answer first */
};

/* `answers` is [{hosts, text or problem, omitted, is_private, lacks_line}], with one entry for the
 * hosts whose answers are equal. Texts come from the hosts, with secrets replaced. The callee frees
 * `answers`. */
typedef void inspected_fn(void *arg, struct doc *answers);

/* Start inspecting hosts; `fn` gets their answers later. ERR_BUSY if too many inspections run. */
int inspect_start(struct server_core *core, const struct inspect_spec *spec, inspected_fn *fn,
	void *arg, struct err *e) WARN_UNUSED;
/* Append the hosts that the request's argument `host` names: hosts or groups, separated by commas.
 * ERR_MISSING for an unknown name, ERR_LIMIT for more than `max` hosts. */
int inspect_hosts(struct strs *out, const struct req *r, size_t max, struct err *e) WARN_UNUSED;
/* Fail with ERR_INPUT unless the file or other name (may be NULL) suits this type of inspection. */
int inspect_check_object(
	const struct inspect_topic *topic, const char *object, struct err *e) WARN_UNUSED;

#endif
