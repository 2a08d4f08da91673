/* The rows of the review of a set (condense.h), and their columns in the cockpit and on a console.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_SET_ROW_H
#define OPSDECK_CONFIG_PROPOSAL_SET_ROW_H

#include "model/proposal/review.h"

/* In the order in which rows are shown. */
enum set_row_type {
	SET_ROW_SECURITY,
	SET_ROW_PACKAGE,
	SET_ROW_LISTS,
	SET_ROW_IMAGE,
	SET_ROW_REBOOT,
	SET_ROW_PROPOSAL,
	SET_ROW_MAJOR,
};

struct set_row {
	enum set_row_type type;
	struct strs names; /* packages that change alike, one image, or a proposal's id */
	struct strs from;  /* the old versions, which may differ between the hosts */
	char *to;	   /* the new version; without `from`, what the row does */
	bool left_out;
	struct strs ids, hosts;
	char *remark;		    /* may be NULL */
	const struct review *whole; /* a review that must be shown below the row; or NULL */
};

struct set_rows {
	struct set_row *v;
	size_t n, cap;
};

void set_rows_finish(struct set_rows *rows);
/* Return the row of this update, after adding the proposal and the host to it. `from` may be NULL.
 * The pointer is valid until the next call. */
struct set_row *set_rows_add(struct set_rows *rows, const struct set_row *like, const char *name,
	const char *from, const char *id, const char *host);
/* True if the proposal that was added last, `id`, is in any row. */
bool set_rows_have(const struct set_rows *rows, const char *id);
/* Merge the packages that have the same versions on the same hosts, and sort the rows. */
void set_rows_close(struct set_rows *rows);
bool set_row_has_packages(const struct set_row *r);
/* Return what people call the row: its first package, or an image without its registry. Borrowed.
 */
const char *set_row_name(const struct set_row *r);

enum set_cell { SET_CELL_NAME, SET_CELL_CHANGE, SET_CELL_TYPE, SET_CELL_HOSTS, SET_CELL_COUNT };

struct set_layout {
	size_t widths[SET_CELL_COUNT];
	bool ascii;
	bool narrow;	/* true if the type and the hosts go into the row's second line */
	bool unlimited; /* true to name all hosts, instead of counting those that do not fit */
};

/* Choose the columns for rows of `width` cells; 0 means no limit. */
struct set_layout set_rows_layout(const struct set_rows *rows, size_t width, bool ascii);
/* Append the cells of a row, padded to their columns, and then its further lines. No cell is cut,
 * so the caller must wrap the row. */
void set_row_cells(struct strs *out, const struct set_row *r, const struct set_layout *layout);

#endif
