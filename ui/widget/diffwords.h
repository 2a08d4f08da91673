/*
 * Compares two versions of one line, word by word.
 */
#ifndef OPSDECK_UI_WIDGET_DIFFWORDS_H
#define OPSDECK_UI_WIDGET_DIFFWORDS_H

/* The length of the common prefix and suffix, as a percentage of the longer line. */
int diffwords_likeness(const char *a, const char *b);
/* Return a flag for each byte of `line`: true in the words that `other` lacks. NULL if the lines
 * have too little in common for that to help. The caller frees the array. */
bool *diffwords_mark(const char *line, const char *other);

#endif
