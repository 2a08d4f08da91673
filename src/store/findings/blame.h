/* Finds the change that may have led to a new problem. Only the store uses this. */
#ifndef OPSDECK_STORE_FINDINGS_BLAME_H
#define OPSDECK_STORE_FINDINGS_BLAME_H

#include "base/err.h"
#include "model/finding/cause.h"

struct doc;
struct store;

struct new_problem {
	int64_t at_ms;
	int64_t row;	   /* id of the current finding */
	int64_t first_row; /* id of the pending finding that showed the problem first, or 0 */
	enum blame blame;
	const struct doc *owners; /* a list with "HOST OWNER/" for each new cause */
};

/* Note in the finding the latest recent change that could have led to the problem, or none. */
int blame_recent_change(struct store *s, const struct new_problem *p, struct err *e) WARN_UNUSED;

#endif
