/*
 * Finds the files of a new reference that differ from the old one only through opsdeck: by the
 * server's lines in an authorized_keys, or by tokens that replace those of a lost key. The
 * enrolment adopts these, and leaves all other drift as it is.
 */
#ifndef OPSDECK_SERVER_REPO_OWN_CHANGES_H
#define OPSDECK_SERVER_REPO_OWN_CHANGES_H

struct judge_answer;
struct server_core;
struct strmap;
struct strs;

/*
 * For a check that compares files, add the files that opsdeck changed, and the MANIFEST: each path
 * below refs/HOST/ with its text, or with NULL to remove it. `key_lines` are the lines that the
 * enrolment writes.
 */
void own_changes_find(struct strmap *out, const struct server_core *core, const char *host,
	const char *check, const struct judge_answer *answer, const struct strs *key_lines);

#endif
