/*
 * Asks questions on the terminal. Input typed before the question is discarded; the default is no.
 */
#ifndef OPSDECK_CMD_ASK_H
#define OPSDECK_CMD_ASK_H

#include <stdbool.h>
#include <stddef.h>

/* True if standard input and output are both terminals. */
bool ask_possible(void);
/* Print a long text screen by screen, and let the user stop. Return true if all of it was shown:
 * only then may it be approved. Without a terminal, print it at once. */
bool ask_read(const char *s, size_t n);
/* The same for dozens of screens: the user may also have the rest printed at once. */
bool ask_skim(const char *s, size_t n);
/* Read a line, without its newline. Heap, or NULL at end of input. */
char *ask_line(const char *question);
/* True only if the user types exactly `word`. */
bool ask_word(const char *question, const char *word);
/* Read a line without showing it, and keep its newline. False if it is empty or does not fit. No
 * other copy is made; the caller wipes `out`. */
bool ask_secret(const char *question, char *out, size_t size);

#endif
