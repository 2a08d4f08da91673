#include "config.h"

#include "cli/console/console.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/proposal/fold_review.h"
#include "config/proposal/review.h"

bool console_is_terminal(void)
{
	return isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
}

/* Return how many rows a line of text takes on a terminal of this width. */
static size_t rows_of(const char *line, size_t n, size_t width)
{
	CLEANUP_FREE char *text = xstrndup(line, n);
	size_t cells = safe_cells(text);

	return cells ? (cells + width - 1) / width : 1;
}

/* Return how many bytes of the text fit into `height` rows, but at least one line. */
static size_t screenful(const char *s, size_t n, size_t width, size_t height)
{
	size_t at = 0, rows = 0;

	while (at < n) {
		const char *nl = memchr(s + at, '\n', n - at);
		size_t end = nl ? (size_t)(nl - s) : n;

		rows += rows_of(s + at, end - at, width);
		if (at && rows > height)
			break;
		at = end + (nl != NULL);
	}
	return at;
}

static bool page_text(const char *s, size_t n, const char *colours, bool offer_rest)
{
	struct winsize size = {0};
	CLEANUP(buf_finish) struct buf safe = {.max = (size_t)-1};
	size_t at = 0, line = 0;
	bool stopped = false, rest = false;

	if (!console_is_terminal() || ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) || size.ws_row < 3 ||
		!size.ws_col) {
		out_lines(s, n, colours);
		return true;
	}
	safe_lines(&safe, s, n, SAFE_TEXT);
	while (!stopped && at < safe.len) {
		size_t len = rest ? safe.len - at
				  : screenful(safe.data + at, safe.len - at, size.ws_col,
					    size.ws_row - 2U);

		line += out_lines(safe.data + at, len, colours ? colours + line : NULL);
		at += len;
		if (at < safe.len) {
			CLEANUP_FREE char *question = xasprintf(
				"-- %zu%%; enter: go on, %sq: stop reading --", at * 100 / safe.len,
				offer_rest ? "a: print the rest, " : "");
			CLEANUP_FREE char *answer = console_ask(question);

			rest = offer_rest && str_eq(answer, "a");
			stopped = !rest && (!answer || *answer);
		}
	}
	return !stopped;
}

bool console_page(const char *s, size_t n)
{
	return page_text(s, n, NULL, true);
}

/* Ask for a line, and return NULL after `timeout_ms`, unless that is 0. */
static char *ask(const char *question, int timeout_ms)
{
	char *line = NULL;
	size_t cap = 0;
	ssize_t n;

	/* Discard typed-ahead input, which must not count as the answer. */
	tcflush(STDIN_FILENO, TCIFLUSH);
	out_printf("%s ", question);
	fflush(stdout);
	if (timeout_ms &&
		poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, timeout_ms) < 1) {
		tcflush(STDIN_FILENO, TCIFLUSH);
		out_printf("\n");
		return NULL;
	}
	n = getline(&line, &cap, stdin);
	if (n < 0) {
		free(line);
		return NULL;
	}
	while (n > 0 && (line[n - 1] == '\n' || line[n - 1] == '\r'))
		line[--n] = '\0';
	return line;
}

char *console_ask(const char *question)
{
	return ask(question, 0);
}

/* True if the answer is the word. If it is only its beginning, or "yes", ask once more. */
static bool is_confirmed(const char *answer, const char *word)
{
	CLEANUP_FREE char *question = xasprintf("To go on, type \"%s\" in full:", word);

	if (str_empty(answer) || (!str_starts(word, answer) && !str_starts("yes", answer)))
		return false;
	return str_eq(answer, word) || console_ask_word_within(question, word, 0);
}

bool console_ask_word_within(const char *question, const char *word, int seconds)
{
	CLEANUP_FREE char *line = ask(question, seconds * 1000);

	return str_eq(line, word);
}

bool console_ask_word(const char *question, const char *word)
{
	CLEANUP_FREE char *answer = console_ask(question);

	return is_confirmed(answer, word);
}

int console_confirm(const char *question, const char *refusal, struct err *e)
{
	if (!console_is_terminal())
		return err_set(e, ERR_INPUT,
			"there is no terminal to ask for confirmation: review the changes, then "
			"use --yes");
	return console_ask_word(question, "yes") ? 0 : err_set(e, ERR_REFUSED, "%s", refusal);
}

int console_agree(const char *summary, const char *details, const char *word, const char *action,
	bool assume_yes, struct err *e)
{
	CLEANUP_FREE char *question =
		xasprintf("Type %s to %s, or d for the details:", word, action);

	if (assume_yes || !console_is_terminal()) {
		out_text(details, strlen(details));
		out_printf("%s", summary);
		return assume_yes ? 0 : console_confirm(question, "", e);
	}
	out_printf("%s\n", summary);
	for (;;) {
		CLEANUP_FREE char *answer = console_ask(question);

		if (!str_eq(answer, "d"))
			return is_confirmed(answer, word)
				       ? 0
				       : err_set(e, ERR_REFUSED, "nothing was changed");
		console_page(details, strlen(details));
	}
}

bool console_ask_secret(const char *question, char *out, size_t size)
{
	struct termios was, quiet;
	ssize_t n;

	if (!console_is_terminal() || tcgetattr(STDIN_FILENO, &was))
		return false;
	/* Make ^C end the input line, so that we can turn echo back on before exiting. */
	quiet = was;
	quiet.c_lflag &= ~(tcflag_t)(ECHO | ISIG);
	quiet.c_cc[VEOL] = was.c_cc[VINTR];
	if (tcsetattr(STDIN_FILENO, TCSAFLUSH, &quiet))
		return false;
	out_printf("%s ", question);
	fflush(stdout);
	n = read(STDIN_FILENO, out, size - 1);
	tcsetattr(STDIN_FILENO, TCSAFLUSH, &was);
	out_printf("\n");
	if (n > 0 && (cc_t)out[n - 1] == was.c_cc[VINTR])
		raise(SIGINT);
	out[n > 1 && out[n - 1] == '\n' ? n : 0] = '\0';
	return *out;
}

bool console_page_review(const struct buf *text, const struct buf *colours)
{
	return page_text(buf_str(text), text->len, buf_str(colours), false);
}

int console_review(const struct doc *answer, bool unfolded, bool *read, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0}, colours = {0};
	CLEANUP(review_finish) struct review whole = {0}, v = {0};
	/* Fold a proposal's details as the cockpit does. */
	bool details = unfolded || !console_is_terminal() || !doc_get(answer, "plan");

	if (review_from_answer(&whole, answer, e))
		return -1;
	review_choose_details(&v, &whole, details);
	out_format_review(&text, &colours, &v, unfolded);
	*read = console_page_review(&text, &colours);
	if (!console_is_terminal())
		out_printf("\nreview-hash %s\n", doc_get_str(answer, "review_hash", ""));
	return 0;
}
