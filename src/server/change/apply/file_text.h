/* Redacts the present text of a step's file, and compares it with the new one. */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_FILE_TEXT_H
#define OPSDECK_SERVER_CHANGE_APPLY_FILE_TEXT_H

#include "server/change/apply/file_diffs.h"

/* All pointers are borrowed until fn is called. */
struct file_text {
	const struct apply_env *env;
	size_t step;
	struct target *target;
	struct host_file file;
	bool is_whole;	   /* false if the host has sent only the beginning of the text */
	size_t answer_len; /* the size of the host's answer, with its other texts */
	void (*fn)(void *arg, size_t step, const struct err *e);
	void *arg;
};

/* Set the target's content, text, changed, removed and fill, and call fn once, possibly before
 * returning. Takes `text`. */
void file_text_read(const struct file_text *f, struct buf *text);

#endif
