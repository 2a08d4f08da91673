/*
 * A rehearsal tries a major update on the copy that a drill has restored. The server names the
 * updates that wait, the host confirms and tries them (src/host/drill/rehearsal.pl), and the check
 * drills has the verdicts. All three call an update by the same text: "IMAGE@DIGEST,...", with the
 * present name of each image and its new digest.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPROVAL_REHEARSALS_H
#define OPSDECK_SERVER_CHANGE_APPROVAL_REHEARSALS_H

struct buf;
struct change;
struct review;
struct server_core;

/* Append a line "DIRECTORY UPDATE" for each major update that is proposed or queued for a host. */
void rehearsals_list_wanted(struct buf *out, struct server_core *core, const char *host);

/* Add the rehearsals of a change to its review. Only a failure counts for the review's hash, and
 * c->row.binding.failed notes that the approver has seen it. */
void rehearsals_describe(struct review *risks, struct server_core *core, struct change *c);

/* Say which rehearsal has failed since the review, or return NULL. The caller frees the text. */
char *rehearsals_find_failure(struct server_core *core, const struct change *c);

/* Say which rehearsal a change waits for, or return NULL. It waits for at most half of its
 * maintenance window. The caller frees the text. */
char *rehearsals_explain_wait(struct server_core *core, const struct change *c);

#endif
