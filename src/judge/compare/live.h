/*
 * The files of a host, read from a tar archive or a listing, and sorted by path: the live side of a
 * comparison with a tree reference.
 */
#ifndef OPSDECK_JUDGE_COMPARE_LIVE_H
#define OPSDECK_JUDGE_COMPARE_LIVE_H

#include "config/manifest.h"

struct compare_input;
struct doc;

struct live {
	struct manifest entries;
	const struct doc **raw; /* same index as entries; borrowed */
};

/* Return the baseline's root directory. "{name}" is replaced by that parameter of the host; NULL if
 * the host does not have it. */
const char *live_root(const struct compare_input *in);

/* `raw` is the unredacted result of parse_tar() or parse_watch(); it must outlive *live. */
void live_read(struct live *live, const struct doc *raw, const char *root);
void live_finish(struct live *live);

#endif
