/* Fills in the step templates of a check for the selected row, or for the marked rows. */
#ifndef OPSDECK_UI_CHANGE_ROW_STEPS_H
#define OPSDECK_UI_CHANGE_ROW_STEPS_H

#include "ui/app/handler.h"

struct doc;

/* Return the steps for each host of each row; NULL unless all of them allow it. Caller frees. */
struct doc *row_steps_fill(const struct call *c, const struct doc *pattern, const char *check);
/* Return one step with a list of hosts if the steps differ only in their host, or else a copy of
 * them. Caller frees. */
struct doc *row_steps_merge(const struct doc *steps);
/* True if the finding has the row's item too, as the checks compose and containers have. */
bool row_steps_share_item(struct app *a, const struct finding *f, const struct subject *s);

#endif
