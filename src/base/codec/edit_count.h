/*
 * Decides whether the lines of two long texts can be aligned quickly. That depends on the number of
 * edits, not on the length.
 */
#ifndef OPSDECK_BASE_CODEC_EDIT_COUNT_H
#define OPSDECK_BASE_CODEC_EDIT_COUNT_H

#include <stddef.h>

struct buf;

/*
 * False if the texts have over 500,000 lines together, or need over about 10,000 edits; fewer if
 * they are very repetitive. Lines that only one text has do not count as edits. If true, append
 * both texts with a number in place of each line. These have the same diff as the originals, and
 * their author cannot choose lines whose hashes collide.
 */
bool edits_are_few(struct buf *old_ids, struct buf *new_ids, const char *old_text, size_t old_len,
	const char *new_text, size_t new_len);

#endif
