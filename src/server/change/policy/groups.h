/* Merges the statements of a review that apply to several hosts or steps. */
#ifndef OPSDECK_SERVER_CHANGE_POLICY_GROUPS_H
#define OPSDECK_SERVER_CHANGE_POLICY_GROUPS_H

#include "base/strs.h"

/* Distinct texts in order of first use, each with the hosts or steps that it applies to. */
struct groups {
	struct strs texts, *names;
	size_t n, cap;
};

void groups_finish(struct groups *g);
/* Note that a text applies to this host or step. Both strings are copied. */
void groups_add(struct groups *g, const char *text, const char *name);

#endif
