/*
 * A step type, as steps/TYPE.yml describes it: what a proposal may say, and the script that the
 * runner uses on a host.
 */
#ifndef OPSDECK_MODEL_FLEET_STEP_TYPE_H
#define OPSDECK_MODEL_FLEET_STEP_TYPE_H

#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "model/fleet/step_fact.h"

/* Declares the valid values of a step's object (such as a path) or of a step's parameter. */
struct step_param {
	char *name;    /* the parameter's name, or a placeholder like "PATH" for a step's object */
	char *pattern; /* a POSIX extended regular expression that the whole value must match */
	char *help;
};

struct step_type {
	char *name;
	char *about;
	bool shipped;
	struct step_param object;
	struct step_param *params;
	size_t param_count, param_cap;
	struct strs verbs;
	struct strmap does; /* maps each action, such as "restart", to a description for users */
	char *default_verb; /* the action of a step that names none; NULL if there is no default */
	struct strs destructive; /* the step type's destructive actions */
	struct strs as_root;	 /* actions that can give root, whatever they act on */
	struct strs timer;	 /* actions that the host undoes unless a new login confirms them */
	struct strs verify;	 /* checks that must stay ok after a step of this type */
	struct step_facts facts; /* those that its script may print, with the shared ones */
	int64_t timeout_ms;
	bool has_undo;
	char *script; /* the shell code that the runner executes */
};

void step_type_finish(struct step_type *k);
/* True if the value fits the parameter's declaration, and is a word that the runner accepts:
 * printable ASCII without blanks and backslashes, no leading dash, and no ".", ".." or empty part
 * between slashes. */
bool step_param_accepts(const struct step_param *p, const char *value);
/* Fail unless `pattern` can be that of a parameter; see base/regex.h. */
int step_pattern_check(const char *pattern, struct err *e) WARN_UNUSED;
/* Append one line of help: "{unit: UNIT, do: restart|reload, host: HOST}". */
void step_type_usage(struct buf *out, const struct step_type *k);

#endif
