/*
 * What each list contains, and what its rows say: turns the store into rows. To add a list, write a
 * constant and add it to sources.c; the list then also works as a ":" command.
 *
 * A table needs no constant: any view that a check names is a list (rows_table).
 *
 * Read on in fleet.c (hosts), rows.c (findings and drift), table.c (items; updates.c,
 * backups.c and quorum.c condense theirs), store.c (proposals,
 * documents, requests), timeline.c and visit.h (what is new since the last visit).
 */
#ifndef OPSDECK_UI_ROWS_ROWS_H
#define OPSDECK_UI_ROWS_ROWS_H

#include "model/fleet/check.h"
#include "model/snapshot.h"
#include "ui/list/list.h"

struct rows_source {
	const char *name;    /* the list's name at the ":" prompt */
	const char *aliases; /* other names of the list, separated by blanks */
	const char *title;
	const char *empty; /* message for an empty list */
	const char *help;
	void (*rows)(struct list *l, const struct rows_source *source, const struct rows_input *in);
	/* Write the summary shown beside the list's title. If this callback is NULL, l->summary or
	 * else the number of rows is shown. */
	void (*summary)(const struct rows_source *source, const struct rows_input *in, char *out,
		size_t size);
	enum pane pane;		    /* the home page pane whose checks the list shows */
	const char *good;	    /* the pane's summary if all rows are ok */
	enum subject_type document; /* the type of document that the list shows, if any */
	bool at_site;		    /* true if the list is unavailable in the view of all sites */
};

extern const struct rows_source rows_fleet, rows_drift, rows_quorum, rows_backups, rows_containers,
	rows_proposals, rows_findings, rows_tree, rows_guests, rows_updates, rows_checks,
	rows_runbooks, rows_notes, rows_references, rows_timeline, rows_audit, rows_enrol,
	rows_auto, rows_silences, rows_applications;
/* The page of the application subject.name on subject.host. */
extern const struct rows_source rows_application;

/* The generic list for any table that checks declare; the subject's name selects the table. */
extern const struct rows_source rows_table;
/* What has happened to one host, the newest first. Only changes of state have a sign. */
extern const struct rows_source rows_recent;
/* True if a row of rows_recent is from the hour before the finding's problem can have begun. */
bool rows_is_just_before(const struct row *r, const struct finding *f);
/* The list of sites, which exists only in the view of all sites. */
extern const struct rows_source rows_sites;
#define ROWS_AT_SITE "shown only in a site's own cockpit: see :sites"
#define ROWS_SITE_PROPOSALS "old proposals may be missing: each site's own cockpit has all"
/* True if a site may have more proposals than it shares. */
bool rows_lack_site_proposals(const struct snapshot *s);

/* All lists, NULL-terminated. The home page's lists come first. */
#define HOME_PANES 6
extern const struct rows_source *const rows_sources[];
/* Find a list by name or alias, or else rows_table if the word names a table; NULL if neither. */
const struct rows_source *rows_source_find(const struct snapshot *s, const char *word);
bool rows_is_named(const char *name, const char *aliases, const char *word);

/* Refill a list, keeping its cursor and filter. */
void rows_fill(struct list *l, const struct rows_source *source, const struct rows_input *in);
/* Fill the list with the rows of the table named source->name. */
void rows_of_table(struct list *l, const struct rows_source *source, const struct rows_input *in);
/* Count the list's rows that are not ok, for its title. */
void rows_summarize(struct list *l, const struct rows_source *source, const struct rows_input *in);
/* Reduce the table of backups to what is worth keeping. Return how much of it is in no backup. */
size_t rows_digest_backups(struct list *l);
/* Add a row for a finding or item, with its text built on demand. Valid until the list changes. */
struct row *rows_refer(struct list *l, const struct finding *f, const struct finding_item *item,
	size_t name_cells, row_describe_fn *describe);
void rows_describe_finding(struct row *r, const struct rows_input *in);
/* The same for an update, whose row also names its proposal. */
void rows_describe_update(struct row *r, const struct rows_input *in);
/* The state whose sign an item gets. An update that is still to be installed is no problem, but
 * green would say that all is done. */
enum finding_state rows_item_state(const struct finding_item *item);
/* The check's metric "NAME" or "NAME ITEM" with the highest value; or NULL. */
const struct metric *rows_metric(
	const struct snapshot *s, const struct snap_host *h, const char *check, const char *name);
/* The proposal that waits for approval and concerns this finding, if the finding is not ok; or
 * NULL. */
const struct snap_proposal *rows_remedy(const struct snapshot *s, const struct finding *f);
/* If a waiting proposal concerns the finding, show the proposal's ID in the row. */
void rows_show_remedy(struct row *r, const struct finding *f, const struct rows_input *in);
/* Add the row of an outage, which opens the list of the hosts that are down. The result is valid
 * until the list changes. */
struct row *rows_add_outage(struct list *l, const struct finding *o, const struct rows_input *in);
/* Append the hosts that have the same drift as `f`, including f's host, in fleet order. */
void rows_same_drift(struct strs *hosts, const struct snapshot *s, const struct finding *f);
/* Append the names of the stored documents of a type; for a finding, the reference files. */
void rows_documents(struct strs *out, enum subject_type type, const struct rows_input *in);
/* The label of the row that groups findings with this condition; NULL if they are not grouped. */
const char *rows_condition(enum finding_condition c);
/* If the selected item advises enrolling a host, return the host name, else NULL. Caller frees. */
char *rows_enrol_item(const struct snapshot *s, const struct subject *about);
/* Count the hosts that the enrol action on a row covers; add their names to `out` unless NULL. */
size_t rows_enrol_hosts(struct strs *out, const struct snapshot *s, const struct subject *about);

/* The finding state whose colour and symbol represent a proposal's state. */
enum finding_state rows_proposal_severity(enum proposal_state s);
/* Describe a proposal as "P-4 waiting", with its note if it has one. Caller frees. */
char *rows_proposal_brief(const struct snap_proposal *p);
/* Return the length of a commit message's body (may be NULL) without opsdeck's trailers. */
size_t rows_reason_length(const char *body);

/* Dim the row of a silenced finding, and show the silence's author and reason. */
void rows_show_silence(struct row *r, const struct finding *f, const struct rows_input *in);
/* "silenced by max until 2027-03-18 08:00: REASON", in local time. Caller frees. */
char *rows_silence_text(const struct silence *s);

void rows_add_stopped_rules(struct list *l, const struct rows_input *in);

#endif
