/* The table of all lists that the cockpit can show. */
#include "config.h"

#include "base/strs.h"
#include "ui/rows/rows.h"

/* Define a list for a table of the shipped checks, with aliases and a line of help. */
#define TABLE(name_, aliases_, title_, help_)                                                      \
	&(const struct rows_source)                                                                \
	{                                                                                          \
		.name = name_, .aliases = aliases_, .title = title_, .help = help_,                \
		.empty = "no host has a check for this table: see its tags and `without` in "      \
			 ":fleet.yml",                                                             \
		.rows = rows_of_table                                                              \
	}

const struct rows_source *const rows_sources[] = {&rows_fleet, &rows_drift, &rows_quorum,
	&rows_backups, &rows_containers, &rows_proposals, &rows_applications, &rows_tree,
	&rows_guests,
	TABLE("services", "svc", "Services", "sites and ports, and whether they answer"),
	TABLE("units", "systemd", "Units", "the services of systemd"),
	TABLE("jobs", "", "Jobs", "timers and cron jobs, and their results"),
	TABLE("certs", "certificates tls", "Certificates",
		"certificates, the next to expire first"),
	&rows_updates,
	TABLE("sudo", "boundary", "Sudo",
		"what sudo permits on each host, and what it has refused"),
	&(const struct rows_source){.name = TABLE_SUGGESTIONS,
		.aliases = "hardening",
		.title = "Suggestions",
		.help = "what could be safer, or is not watched; no alarms",
		.empty = "no check has a suggestion",
		.rows = rows_of_table},
	&rows_findings, &rows_checks, &rows_runbooks, &rows_notes, &rows_references, &rows_timeline,
	&rows_audit, &rows_enrol, &rows_auto, &rows_silences, NULL};

bool rows_is_named(const char *name, const char *aliases, const char *word)
{
	CLEANUP(strs_finish) struct strs all = {0};

	strs_split(&all, aliases, ' ');
	return str_eq(name, word) || strs_has(&all, word);
}

const struct rows_source *rows_source_find(const struct snapshot *s, const char *word)
{
	if (s->mirror && rows_is_named(rows_sites.name, rows_sites.aliases, word))
		return &rows_sites;
	/* A check of the ops repo may have a table of its own by that name. */
	if (rows_is_named(rows_applications.name, rows_applications.aliases, word) &&
		table_exists(s, word))
		return &rows_table;
	for (size_t i = 0; rows_sources[i]; i++) {
		if (rows_is_named(rows_sources[i]->name, rows_sources[i]->aliases, word))
			return rows_sources[i];
	}
	return table_exists(s, word) ? &rows_table : NULL;
}
