/*
 * A step type, as steps/TYPE.yml describes it: what a proposal may say, and the script that the
 * runner uses on a host.
 */
#ifndef OPSDECK_MODEL_FLEET_STEP_TYPE_H
#define OPSDECK_MODEL_FLEET_STEP_TYPE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/strs.h"

/* The type of a step's object, or of one of its params. */
struct step_param {
	char *name;    /* the parameter's name, or a placeholder like "PATH" for a step's object */
	char *pattern; /* a POSIX extended regular expression for the whole value */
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
	struct strmap does;	 /* verb -> phrase that describes the step to users */
	char *default_verb;	 /* NULL if a step must name its verb */
	struct strs destructive; /* the step type's destructive actions */
	struct strs as_root;	 /* actions that can give root, whatever they act on */
	struct strs timer;	 /* actions that the host undoes unless a new login confirms them */
	struct strs verify;	 /* checks that must stay ok after a step of this type */
	int64_t timeout_ms;	 /* default timeout of a step */
	bool has_undo;
	char *script; /* the shell code that the runner executes */
};

void step_type_finish(struct step_type *k);
/* True if the value has the type, and is a word that the runner accepts: printable ASCII without
 * blanks and backslashes, no leading dash, and no ".", ".." or empty part between slashes. */
bool step_param_accepts(const struct step_param *p, const char *value);
/* Append one line of help: "{unit: UNIT, do: restart|reload, host: HOST}". */
void step_type_usage(struct buf *out, const struct step_type *k);

#endif
