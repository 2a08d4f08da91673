/*
 * The program's log on stderr. An agent may be allowed to read the bastion's journal, so do not log
 * the arguments of requests, or the input and output of commands. As a second defence, each line is
 * redacted, and its control characters are escaped.
 */
#ifndef OPSDECK_BASE_LOG_H
#define OPSDECK_BASE_LOG_H

enum log_level { LOG_LEVEL_ERROR, LOG_LEVEL_WARN, LOG_LEVEL_INFO, LOG_LEVEL_DEBUG };

/* The names of the levels, in order, and then NULL. */
extern const char *const log_level_names[];

struct log {
	int fd;
	enum log_level level; /* the most verbose level that is logged */
	/* An optional callback that gets every line, whatever its level. */
	void (*copy)(void *arg, enum log_level level, const char *text);
	void *arg;
};

/* Write "opsdeck: warn: text", or "<4>text" for the systemd journal. Does nothing if l is NULL. */
void log_line(const struct log *l, enum log_level level, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));

#endif
