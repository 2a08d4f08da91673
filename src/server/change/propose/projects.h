/* What the short proposals `move` and `recover` share: which projects they mean, and where to. */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_PROJECTS_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_PROJECTS_H

#include "server/change/propose/propose.h"

struct projects {
	const struct host *from, *to; /* `to` is `from` if the step names none */
	struct doc *known;	      /* the last facts of the check compose on `from`; or NULL */
	struct strs directories;
};

/*
 * Read {KEY: NAME, host: FROM, to: TO}. NAME is a project's name or directory, a list of them, or
 * "all". `more` has the step's further keys. Always finish *out, which must be {}.
 */
int projects_read(struct projects *out, struct server_core *core, const struct doc *step,
	const char *key, const char *const *more, const struct load *l) WARN_UNUSED;
void projects_finish(struct projects *p);
/* The entry of the project in the facts, or NULL. */
const struct doc *projects_find(const struct projects *p, const char *directory);
/* The facts of a host's last result, even if the host is down; or NULL. Caller frees. */
struct doc *projects_facts(struct server_core *core, const char *host, const char *check);

/* Return a proposal without steps. It has the step's own title and reason, or else these. */
struct doc *projects_proposal(const struct doc *step, const char *title, const char *runbook);
/* Append {TYPE: DIRECTORY, do: VERB, host: HOST} to its steps, and return that. */
struct doc *projects_step(struct doc *proposal, const char *type, const char *directory,
	const char *verb, const char *host);
/* Set a param to a list, unless that is empty. */
void projects_set_list(struct doc *step, const char *param, const struct strs *items);

#endif
