/* Lists and texts as plain text, CSV or JSON. No control character from a host gets through. */
#ifndef OPSDECK_UI_LIST_EXPORT_H
#define OPSDECK_UI_LIST_EXPORT_H

#include "ui/list/list.h"
#include "ui/widget/text.h"

enum export_format { EXPORT_TEXT, EXPORT_CSV, EXPORT_JSON };

/* Append the marked rows. Without marks, append every row if `all`, else the selected row. Returns
 * the number of rows. */
size_t export_list(struct buf *out, const struct list *l, enum export_format format, bool all);
/* Append the lines from `first` to before `end`, unwrapped, and return their number. */
size_t export_text(struct buf *out, const struct text *t, size_t first, size_t end);

#endif
