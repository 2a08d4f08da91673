#include "config.h"

#include "change/ticked.h"

#include <stdlib.h>

#include "codec/doc.h"
#include "core/core.h"
#include "estate/runbook.h"
#include "store/read.h"

int ticked_check(
	struct server_core *core, const char *runbook, const struct doc *ticked, struct err *e)
{
	CLEANUP(runbook_finish) struct runbook book = {0};
	size_t found = 0;
	char *text;
	int rc;

	if (!ticked)
		return 0;
	if (!runbook || doc_kind(ticked) != DOC_LIST)
		return err_set(e, ERR_INPUT, "`ticked` must list steps of the change's runbook");
	if (reader_doc(core->reader, "runbook", runbook, &text, e))
		return -1;
	rc = runbook_read(&book, text, e);
	for (size_t i = 0; i < book.entry_count && found < doc_len(ticked); i++)
		found += book.entries[i].step &&
			 str_eq(book.entries[i].step, doc_str(doc_at(ticked, found)));
	if (rc == 0 && found < doc_len(ticked))
		rc = err_set(e, ERR_CONFLICT,
			"a ticked step is not in the runbook %s: read it again", runbook);
	free(text);
	return rc;
}
