/*
 * How a subcommand talks to the person who runs it. This directory decides when a question can be
 * asked, what counts as having read a text, and what counts as a yes. Input typed before a question
 * is discarded, and the default is no. To print, see out.h. Nothing here knows the command line.
 */
#ifndef OPSDECK_CLI_CONSOLE_CONSOLE_H
#define OPSDECK_CLI_CONSOLE_CONSOLE_H

#include <stddef.h>

#include "base/err.h"

struct buf;
struct doc;

/* True if standard input and output are both terminals. */
bool console_is_terminal(void);
/*
 * Show a long text page by page; the user can stop, or print the rest. Return true if the whole
 * text was shown, which an approval requires. Without a terminal, do not page.
 */
bool console_page(const char *s, size_t n);
/* Page the result of out_format_review. Return true if all of it was shown. */
bool console_page_review(const struct buf *text, const struct buf *colours);
/* Page the review in an answer of the server, and print its hash for a script. *read says whether
 * the whole review was shown. Fails as review_from_answer. */
int console_review(const struct doc *answer, bool unfolded, bool *read, struct err *e) WARN_UNUSED;
/* Read a line, without its newline. NULL at end of input. Caller frees. */
char *console_ask(const char *question);
/* True only if the user types exactly `word`. */
bool console_ask_word(const char *question, const char *word);
/* As console_ask_word, but false if the user has not answered after that many seconds. */
bool console_ask_word_within(const char *question, const char *word, int seconds);
/* Return 0 if the user types "yes". Otherwise fail with ERR_REFUSED and the message `refusal`, or
 * with ERR_INPUT if there is no terminal. */
int console_confirm(const char *question, const char *refusal, struct err *e) WARN_UNUSED;
/* Print the summary, and ask for `word`; the answer d shows the details first. Return 0 if `word`
 * is typed, and otherwise fail as console_confirm does. With `assume_yes`, or without a terminal,
 * print the details and the summary, and ask nothing. */
int console_agree(const char *summary, const char *details, const char *word, const char *action,
	bool assume_yes, struct err *e) WARN_UNUSED;
/* Read a line without showing it, and keep its newline. False if it is empty or does not fit. No
 * other copy is made; the caller wipes `out`. */
bool console_ask_secret(const char *question, char *out, size_t size);

#endif
