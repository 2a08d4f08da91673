/* All lists, and their names. */
#include "config.h"

#include "base/strs.h"
#include "ui/rows/rows.h"

const struct rows_source *const rows_sources[] = {&rows_fleet, &rows_drift, &rows_quorum,
	&rows_backups, &rows_containers, &rows_proposals, &rows_findings, &rows_services,
	&rows_certs, &rows_updates, &rows_boundary, &rows_checks, &rows_runbooks, &rows_notes,
	&rows_references, &rows_log, &rows_audit, &rows_history, &rows_changes, &rows_enrol,
	&rows_auto, &rows_silences, NULL};

bool rows_is_named(const char *name, const char *aliases, const char *word)
{
	CLEANUP(strs_finish) struct strs all = {0};

	strs_split(&all, aliases, ' ');
	return str_eq(name, word) || strs_has(&all, word);
}

const struct rows_source *rows_source_find(const char *word)
{
	for (size_t i = 0; rows_sources[i]; i++) {
		if (rows_is_named(rows_sources[i]->name, rows_sources[i]->aliases, word))
			return rows_sources[i];
	}
	return NULL;
}
