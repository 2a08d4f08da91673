#include "config.h"

#include "base/log.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/codec/redact/redact.h"
#include "base/mem.h"
#include "base/safe.h"

#define LINE_MAX_BYTES 4096

const char *const log_level_names[] = {"error", "warn", "info", "debug", NULL};

/* Syslog priorities for the journal's line prefix; see sd-daemon(3). */
static const int priorities[] = {
	[LOG_LEVEL_ERROR] = 3,
	[LOG_LEVEL_WARN] = 4,
	[LOG_LEVEL_INFO] = 6,
	[LOG_LEVEL_DEBUG] = 7,
};

static void write_line(int fd, enum log_level level, const char *text)
{
	CLEANUP(buf_finish) struct buf line = {.max = LINE_MAX_BYTES};

	if (getenv("JOURNAL_STREAM"))
		buf_addf(&line, "<%d>", priorities[level]);
	else
		buf_addf(&line, "opsdeck: %s: ", log_level_names[level]);
	safe_text(&line, text, strlen(text), SAFE_TEXT);
	line.max++;
	buf_addc(&line, '\n');
	/* Use a single write, so that processes do not mix their log lines. Ignore errors. */
	if (write(fd, line.data, line.len) < 0)
		line.len = 0;
}

void log_line(const struct log *l, enum log_level level, const char *fmt, ...)
{
	CLEANUP_FREE char *raw = NULL, *text = NULL;
	va_list ap;

	if (!l || (level > l->level && !l->copy))
		return;
	va_start(ap, fmt);
	raw = xvasprintf(fmt, ap);
	va_end(ap);
	text = redact_str(&redact_keyless, raw);
	if (level <= l->level)
		write_line(l->fd, level, text);
	if (l->copy)
		l->copy(l->arg, level, text);
}
