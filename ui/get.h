/* Produces any list of the cockpit for the command line, without a screen. */
#ifndef OPSDECK_UI_GET_H
#define OPSDECK_UI_GET_H

#include <stdlib.h>

#include "base/buf.h"
#include "base/err.h"
#include "base/strs.h"
#include "ui/list/export.h"

struct get_spec {
	const struct snapshot *snap;
	struct reader *reader;
	int64_t now_ms;
	const char *view;
	const char *host; /* the only host to show, or NULL */
	const char *name; /* the application whose page to show: [HOST/]NAME, or a site; or NULL */
	bool names_findings;	   /* true to add to a page the check and item of each row */
	const char *sort, *filter; /* sort column and filter pattern; each may be NULL */
	bool reverse;
	enum export_format format;
};

struct get_result {
	struct buf text;   /* the output, if the format is CSV or JSON */
	struct strs heads; /* for EXPORT_TEXT: the headings of the non-empty columns */
	struct strs cells; /* for EXPORT_TEXT: the cells, row by row, not yet sanitized */
	char *cut;	   /* what the list leaves out, and how to get that; or NULL */
};

static inline void get_result_finish(struct get_result *r)
{
	buf_finish(&r->text);
	strs_finish(&r->heads);
	strs_finish(&r->cells);
	free(r->cut);
}

/* Build a list for `opsdeck get`. ERR_INPUT for an unknown view, application or column, or a bad
 * filter. The caller finishes *out. */
int ui_get(struct get_result *out, const struct get_spec *spec, struct err *e) WARN_UNUSED;

#endif
