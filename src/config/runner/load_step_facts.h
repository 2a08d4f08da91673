/* Read the key `facts` of a step type; see FACTS in opsdeck-step(5). */
#ifndef OPSDECK_CONFIG_RUNNER_LOAD_STEP_FACTS_H
#define OPSDECK_CONFIG_RUNNER_LOAD_STEP_FACTS_H

#include "config/load.h"
#include "model/fleet/step_fact.h"

/* Add the declarations in a map of levels to `out`. `levels` may be NULL. */
int load_step_facts(
	const struct load *l, const struct doc *levels, struct step_facts *out) WARN_UNUSED;

#endif
