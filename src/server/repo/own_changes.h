/*
 * Finds drift that opsdeck itself has caused: the server's keys in an authorized_keys file, or
 * placeholders for secrets that changed because the redaction key was lost. The enrolment adopts
 * only this drift, and hides the values that a reference has in the clear (exposed.h).
 */
#ifndef OPSDECK_SERVER_REPO_OWN_CHANGES_H
#define OPSDECK_SERVER_REPO_OWN_CHANGES_H

struct judge_answer;
struct server_core;
struct strmap;
struct strs;

/*
 * Map the path (below refs/HOST/) of each file that opsdeck itself changed, and of the MANIFEST, to
 * the new text, or to NULL for a removed file. `key_lines` are the authorized_keys lines that the
 * enrolment writes, and `new_watch` the files that it has begun to watch.
 */
void own_changes_find(struct strmap *out, const struct server_core *core, const char *host,
	const char *check, const struct judge_answer *answer, const struct strs *key_lines,
	const struct strs *new_watch);
/*
 * Return the reference of the check `logins` with the entry "ACCOUNT ADDRESS" of the operator who
 * enrols the host; NULL if the entry is NULL or malformed, or `answer` is that of another check.
 * Caller frees.
 */
char *own_changes_add_login(const struct server_core *core, const char *host,
	const struct judge_answer *answer, const char *entry);

#endif
