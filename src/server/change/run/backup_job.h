/* How the reference of Proxmox's jobs.cfg follows a step that adds a guest to a backup job. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_BACKUP_JOB_H
#define OPSDECK_SERVER_CHANGE_RUN_BACKUP_JOB_H

#define JOBS_FILE "/etc/pve/jobs.cfg"

/* Apply a step's result to the text: "JOB KEY OLD_LIST [NEW_LIST]", or "excluded GUEST JOB:KEY..."
 * for a copy that these jobs leave out (see host/guests/jobs.pl). Return NULL if either is NULL, or
 * if a job had drifted. The caller frees the new text. */
char *backup_job_patch(const char *text, const char *result);

#endif
