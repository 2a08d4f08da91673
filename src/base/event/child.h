/*
 * Runs a program with input, captured output and a deadline. The child inherits only fds 0 to 2 and
 * the given environment; it has default signals and its own process group. No shell is involved.
 */
#ifndef OPSDECK_BASE_EVENT_CHILD_H
#define OPSDECK_BASE_EVENT_CHILD_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/buf.h"
#include "base/err.h"

struct loop;
struct child;
struct strs;

struct child_spec {
	const char *const *argv; /* argv[0] is an absolute path; borrowed for the call */
	const char *const *env; /* the environment; NULL = only LC_ALL=C, TZ=UTC and a basic PATH */
	const char *dir;	/* the child's working directory; NULL to inherit ours */
	const void *input;	/* data for stdin; copied */
	size_t input_len;
	const int *in_fd, *out_fd; /* if set, the child gets this as its stdin or stdout */
	size_t out_max, err_max;   /* bytes to keep of stdout and stderr; 0 = BUF_MAX_DEFAULT */
	size_t flood_max;    /* bytes of output after which the child is killed; 0 = no limit */
	int64_t deadline_ms; /* timeout before SIGTERM (SIGKILL follows in 2 s); 0 = none */
	bool terminal; /* true to share our process group and stderr, so the child can prompt */
	/*
	 * Tie the child to us: it gets SIGTERM if we die, has no terminal, and its process group is
	 * killed when it exits. Requires `env`. A failed exec gives exit status 127.
	 */
	bool tied;
	/* Instead of `argv` and `env`, for a tied child: run this function in a copy of our
	 * process. It returns the exit status. */
	int (*call)(void *arg);
	void *call_arg;
};

struct child_result {
	struct buf out, err;
	int exit_status; /* the child's exit code, or 128 + the signal that killed it */
	bool timed_out;
	bool flooded; /* true if the child was killed for writing too much output */
};

/* Called when the child has exited and its output was read. Use buf_take to keep the output.
 * Background processes of the child go on running, except after a deadline. If the child became
 * another user (sudo), SIGKILL fails, and the callback runs 1 s later anyway. */
typedef void child_done_fn(void *arg, struct child_result *r);

/* Start the program; the loop calls fn exactly once, unless child_kill is called before. *out is
 * freed when fn returns. On failure fn is never called and *out is not set. */
int child_start(struct child **out, struct loop *l, const struct child_spec *spec,
	child_done_fn *fn, void *arg, struct err *e) WARN_UNUSED;
/* Return what the running child has printed to stderr so far. Borrowed. */
const char *child_errors(const struct child *c);
/* Kill the process group and free c without calling fn. */
void child_kill(struct child *c);

/* Run the program to its end. Free the result with child_result_finish. Fails only if the program
 * cannot be started; the result is then empty. */
int child_run(struct child_result *r, const struct child_spec *spec, struct err *e) WARN_UNUSED;
void child_result_finish(struct child_result *r);

/*
 * Run a program with our environment, stdin, stdout and stderr, and wait for it. Returns its exit
 * status, 128 + the signal that ended it, or -1 if it cannot be started.
 */
int child_foreground(const char *const *argv, struct err *e) WARN_UNUSED;

/*
 * Start a program with open pipes to its stdin and stdout (for the worker); stderr is shared. Our
 * ends are non-blocking. The caller closes both fds and reaps the process. On failure nothing stays
 * open.
 */
int child_pipe(pid_t *pid, int *to, int *from, const char *const *argv, const char *const *env,
	struct err *e) WARN_UNUSED;

/* Append the command that opens the user's editor. The paths of files may follow. */
void editor_argv(struct strs *argv);
/* Find a program in the absolute directories of $PATH, or return NULL. Caller frees. */
char *tool_find(const char *name);
/* Return the absolute path of the running program; caller frees. */
char *self_path(void);

#endif
