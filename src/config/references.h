/* The references (refs/HOST/CHECK) of one commit, in memory, for comparison with the hosts. */
#ifndef OPSDECK_CONFIG_REFERENCES_H
#define OPSDECK_CONFIG_REFERENCES_H

#include <stddef.h>

/* A file of the reference. The path is relative to refs/HOST/: "ports", "sudoers/MANIFEST",
 * "sudoers/etc/sudoers.d/luna". */
struct reference_file {
	char *path;
	char *data;
	size_t len;
};
/* Free an array of reference files, which may be NULL. */
void reference_files_free(struct reference_file *files, size_t n);

/* Find a reference file by its path. The result is borrowed, or NULL. */
const struct reference_file *reference_files_find(
	const struct reference_file *files, size_t n, const char *path);

struct catalogue;
struct check;
struct host;
struct manifest;
struct proposal;
struct refs;
struct repo;
struct repo_entry;
struct strs;

/* Load the changed reference files (those below refs/) that repo_changes listed. A removed file has
 * no data. Neither has an oversized or non-regular file, which is also reported in `left_out`
 * ("refs/web1/x: why"). Free the result with refs_free. */
struct refs *refs_read(
	struct repo *repo, const struct repo_entry *entries, size_t n, struct strs *left_out);
/* Return `old` (may be NULL) with the changes that refs_read gave. Frees both arguments. */
struct refs *refs_merge(struct refs *old, struct refs *changes);
void refs_free(struct refs *r);

/* True if the path, below refs/HOST/, is CHECK, CHECK.watch or below CHECK/. */
bool reference_belongs(const char *below_host, const char *check);
/* Get the reference files of a host's check. Free the array, not its contents. r may be NULL. */
struct reference_file *refs_of(
	const struct refs *r, const char *host, const char *check, size_t *n);
/* Apply a proposal's edits to a check's reference files (from refs_of), borrowing data from `p`. */
void refs_overlay(struct reference_file **files, size_t *n, const struct proposal *p,
	const char *host, const char *check);

/* Find a reference file by its path below refs/. The result is borrowed, or NULL. r may be NULL. */
const struct reference_file *refs_find(const struct refs *r, const char *path);
/* True if the host has a reference for the check. */
bool refs_has(const struct refs *r, const char *host, const struct check *c);
/* Read the MANIFEST of one check of one host; false if the file is missing or damaged. The caller
 * finishes *out, which must be empty before. */
bool refs_manifest(struct manifest *out, const struct refs *r, const char *host, const char *check);

/* True if the check compares this absolute path on the host, or would notice a new file there. */
bool refs_cover(
	const struct refs *r, const struct host *h, const struct check *c, const char *path);
/* Return the reference of a host's file (only a hash, for a private file). Borrowed, or NULL. */
const struct reference_file *refs_of_file(
	const struct refs *r, const struct catalogue *c, const char *host, const char *path);

/* Iterate over all reference files. Their paths are relative to refs/. */
size_t refs_count(const struct refs *r);
const struct reference_file *refs_at(const struct refs *r, size_t i);

#endif
