/*
 * Runs a program on a pseudo-terminal, and collects what it writes.
 */
#ifndef OPSDECK_TESTS_SCREENS_PTY_RUN_H
#define OPSDECK_TESTS_SCREENS_PTY_RUN_H

#include <sys/types.h>
#include <termios.h>

#include "base/buf.h"

struct run {
	pid_t pid;
	int fd;
	int keep; /* the slave side, to read its modes at the end */
	struct termios before;
	struct buf out;
};

extern int failures; /* counted by expect */

/* Start the program on a new terminal of this size. */
void run_start(struct run *r, const char *const *argv, int w, int h);
/* Read until nothing came for `quiet` ms, or for `most` ms in all. */
void drain(struct run *r, int quiet, int most);
bool said(const struct run *r, const char *text);
/* Read until `text` has come, however busy the machine is. False if it never does. */
bool await(struct run *r, const char *text);
void type(struct run *r, const char *keys, size_t n);
/* True if it ends on its own. */
bool ended(struct run *r, int *status);
void finish(struct run *r);
void expect(bool good, const char *what, const char *name);
/* True if the terminal has the modes that it had at the start. */
bool same_modes(const struct run *r);
void leaves_clean(struct run *r, const char *name, bool xterm);

#endif
