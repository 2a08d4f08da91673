/*
 * Besides proposals, new commits in the ops repo, host keys and outdated enrolments wait for an
 * operator's decision. They are listed and reviewed like proposals, under special ids.
 */
#ifndef OPSDECK_MODEL_PENDING_DECISIONS_H
#define OPSDECK_MODEL_PENDING_DECISIONS_H

#include "model/snapshot.h"

#define PENDING_SCHEDULED "scheduled for " /* in a note, before the period of a window */
#define PENDING_UPDATES "updates"	   /* all routine updates, which are one decision */
/* This ends the note of an approved change that has become outdated. */
#define NOTE_REVIEW_AGAIN ": review it again"
/* This begins the note of an approved update that was stopped, and then withdrawn. */
#define NOTE_NOT_RUN "it did not run: "
/* The note of a failed update begins with this if the failure points to certain packages. */
#define NOTE_SUSPECT "probably caused by "
#define PENDING_COMMITS "commits"
#define PENDING_HOSTS "hosts" /* all hosts whose enrolment is out of date, as after an upgrade */
#define PENDING_KEY "key:"    /* id prefix for a host key that awaits approval: "key:web1" */

/* Return a pointer to HOST in the id "key:HOST", or NULL for any other id. */
const char *pending_key_host(const char *id);
/* True if the id is "commits", "hosts" or "key:HOST". */
bool pending_is_id(const char *id);
/* These cannot be rejected. Return static advice on what to do instead. */
const char *pending_how_to_reject(const char *id);
/* Map those of these ids that wait to titles. A multi-site mirror has none. */
void pending_list(struct strmap *out, const struct snapshot *s);
/* True for a routine update that waits for its approval, and so is part of PENDING_UPDATES. */
bool pending_is_update(const struct snap_proposal *p);
/* Return a title such as "12 routine updates on 6 hosts", or NULL if none wait. Caller frees. */
char *pending_updates_title(const struct snapshot *s);
/* Count the proposals that wait for a person. All routine updates count as one. */
size_t pending_count_proposals(const struct snapshot *s);
/* Name the oldest change that git lacks, with the cause, or return NULL. Caller frees. */
char *pending_missing_commit(const struct snapshot *s);

#endif
