/*
 * A list of changed files that may be too long for one message. The server hands it out page by
 * page; only who has read all pages can compute the hash that an approval of them must name.
 */
#ifndef OPSDECK_CODEC_PAGES_H
#define OPSDECK_CODEC_PAGES_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "base/hash.h"

struct buf;
struct diff;
struct doc;

/* ---- the server's side ---- */

struct pages;

/* Takes `head`, a map with what belongs to the list as a whole. */
struct pages *pages_new(struct doc *head);
void pages_free(struct pages *p);
/* Add a file: `about` is a map with its path and status (taken), `d` its changes (borrowed). A long
 * diff is continued on the next pages, a very long line on the next lines. */
void pages_add(struct pages *p, struct doc *about, const struct diff *d);
/* Call this after the last file, and before the functions below. */
void pages_end(struct pages *p);
/* The page that follows after the pages with this hash; "" gives the first. ERR_CONFLICT if there
 * is none: the list has been rebuilt since. */
int pages_after(
	struct doc **out, const struct pages *p, const char *hash, struct err *e) WARN_UNUSED;
/* The hash of all pages. */
const char *pages_shown(const struct pages *p);

/* ---- the reader's side ---- */

/* The pages read so far. Begin with {0}. */
struct paging {
	struct doc *all;	/* the head, with `paths` of all pages */
	struct doc *paths;	/* in `all` */
	char shown[SHA256_HEX]; /* hash of the pages: ask for the page after it */
};

/* Add the page of an answer {page, ...}; `all` takes over what else is in the answer. *more says
 * whether another one follows; after the last one, `all` holds `shown`. */
int paging_add(struct paging *p, const struct doc *answer, bool *more, struct err *e) WARN_UNUSED;
void paging_finish(struct paging *p);
/* Append "the same on web2, web3" if an entry of `paths` stands for other hosts too. */
void paging_also(struct buf *out, const struct doc *path);

#endif
