/* Merges statements that apply to several things, such as the hosts or steps of a review. */
#ifndef OPSDECK_BASE_GROUPS_H
#define OPSDECK_BASE_GROUPS_H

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
