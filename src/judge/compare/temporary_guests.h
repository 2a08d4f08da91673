/*
 * A guest that exists only during a drill or a restore is excluded from Proxmox's backup jobs for
 * that time, and a comment in jobs.cfg says so (host/guests/jobs.pl). That is no drift.
 */
#ifndef OPSDECK_JUDGE_COMPARE_TEMPORARY_GUESTS_H
#define OPSDECK_JUDGE_COMPARE_TEMPORARY_GUESTS_H

/* Return the text of jobs.cfg as it will be when those guests are gone. The caller frees it. */
char *jobs_without_temporary_guests(const char *text);

#endif
