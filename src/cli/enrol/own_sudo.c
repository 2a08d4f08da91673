#include "config.h"

#include "cli/enrol/own_sudo.h"

#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/mem.h"
#include "cli/console/console.h"
#include "cli/enrol/own_ssh.h"

#define PROMPT "<opsdeck:password>"
#define STARTED "<opsdeck:started>"
#define DEADLINE_MS 120000 /* time to wait for the host's response */
#define OUTPUT_MAX ((size_t)1 << 20)
#define ARGUMENT_MAX ((size_t)32 << 10) /* longest script in argv; Linux allows 128 KiB */

struct dialogue {
	struct own_sudo *shared;
	const char *name;
	int to, from;
	int64_t end_ms;
	struct buf output; /* output since the last password prompt */
	int prompts;
	char *script; /* a script too long for argv; sent on stdin once the shell has started */
};

static bool is_ready(const struct dialogue *d, int fd, short events)
{
	int64_t left = d->end_ms - clock_mono(clock_system());

	return left > 0 && poll(&(struct pollfd){.fd = fd, .events = events}, 1, (int)left) > 0;
}

/* Write to the command's stdin. Errors are ignored here, since the command then fails too. */
static void send_text(struct dialogue *d, const char *text)
{
	void (*was)(int) = signal(SIGPIPE, SIG_IGN);

	d->end_ms = clock_mono(clock_system()) + DEADLINE_MS;
	for (ssize_t n = 0; n >= 0 && *(text += n) && is_ready(d, d->to, POLLOUT);)
		n = write(d->to, text, strlen(text));
	signal(SIGPIPE, was);
}

/* Return a host's own sudo password. If there is none, create it (`make`) or return NULL. */
static struct own_password *own_password(struct own_sudo *s, const char *host, bool make)
{
	struct own_password *p = s->others;

	while (p && !str_eq(p->host, host))
		p = p->next;
	if (!p && make) {
		p = xcalloc(1, sizeof *p);
		*p = (struct own_password){.next = s->others, .host = xstrdup(host)};
		s->others = p;
	}
	return p;
}

/*
 * Replace a refused password by one that was typed for another host, if the operator agrees, or
 * else wipe it. sudo allows three attempts, and the last one is left to the operator.
 */
static void replace_password(const struct dialogue *d, struct own_password *own)
{
	explicit_bzero(own->text, PASSWORD_MAX);
	own->asked = own->shared = false;
	for (struct own_password *p = own->next; p && d->shared->may_share && d->prompts == 2;
		p = p->next) {
		CLEANUP_FREE char *question = xasprintf("%s refused that. Offer what you typed for "
							"%s to all hosts that refuse? [y/N]",
			d->name, p->host);

		if (!p->asked && *p->text)
			p->shared = console_ask_word(question, "y");
		p->asked = true;
		if (p->shared) {
			memcpy(own->text, p->text, PASSWORD_MAX);
			own->asked = true;
			return;
		}
	}
}

/*
 * In a set, return whether a host gets the shared password, and ask for that if there is none yet.
 * A host can join a set by offering an update, so the question names them all.
 */
static bool shares_password(struct own_sudo *s, const char *name)
{
	CLEANUP_FREE char *host = xstrndup(name, strcspn(name, " "));
	CLEANUP_FREE char *all = strs_join(s->hosts, ", ");
	CLEANUP_FREE char *question = s->hosts->n == 1
					      ? xasprintf("sudo password (for %s only):", name)
					      : xasprintf("These hosts can get the password: %s.\n"
							  "sudo password (for %s first; or Enter "
							  "to be asked for each host):",
							all, name);

	if (s->ask_each || !strs_has(s->hosts, host) || own_password(s, name, false))
		return false;
	s->ask_each = !*s->password && !console_ask_secret(question, s->password, PASSWORD_MAX);
	s->may_share &= !s->ask_each;
	return !s->ask_each;
}

/* Answer sudo's prompt: try the password shared by all hosts, then ask for this host's password. */
static int answer_prompt(struct dialogue *d, struct err *e)
{
	bool first = !d->prompts++, given;
	CLEANUP_FREE char *question = NULL;
	struct own_password *own;
	char *password;

	if (d->shared->withhold)
		return err_set(
			e, ERR_REFUSED, "sudo wants a password, but %s", d->shared->withhold);
	prctl(PR_SET_DUMPABLE, 0); /* hide the password from core dumps and ptrace */
	own = own_password(d->shared, d->name,
		!first || (d->shared->hosts && !shares_password(d->shared, d->name)));
	password = own ? own->text : d->shared->password;
	question = first ? xasprintf("sudo password (for %s%s):", d->name,
				   own ? " only" : ", and offered once to each further host")
			 : xasprintf("%s refused that. sudo password for this host only:", d->name);
	if (!first && !d->shared->worked) /* the shared password may have been mistyped */
		explicit_bzero(d->shared->password, PASSWORD_MAX);
	if (!first)
		replace_password(d, own);
	given = *password || console_ask_secret(question, password, PASSWORD_MAX);
	send_text(d, password);
	buf_reset(&d->output);
	return given ? 0 : err_set(e, ERR_REFUSED, "sudo wants a password: type it on a terminal");
}

static int handle_prompts(struct dialogue *d, bool as_root, struct err *e)
{
	while (!d->output.overflow && is_ready(d, d->from, POLLIN)) {
		char chunk[4096];
		ssize_t n = read(d->from, chunk, sizeof chunk);
		bool in_sudo;

		if (n <= 0)
			return 0;
		buf_add(&d->output, chunk, (size_t)n);
		if (d->script && strstr(buf_str(&d->output), STARTED)) {
			send_text(d, d->script);
			free(TAKE(d->script));
			close(d->to);
			d->to = -1;
		}
		in_sudo = as_root && !strstr(buf_str(&d->output), STARTED);
		if (in_sudo && strstr(buf_str(&d->output), PROMPT) && answer_prompt(d, e)) {
			d->shared->refused = true;
			return -1;
		}
	}
	own_ssh_error(e, ERR_TIMEOUT, buf_str(&d->output));
	return err_prefix(e, "the command did not finish");
}

/* Build the shell command that runs `script`, or if that is NULL, a script read from stdin. */
static void write_call(struct buf *out, const struct own_sudo *s, const char *script, bool as_root)
{
	CLEANUP_FREE char *inner =
		script ? xasprintf("exec </dev/null; echo '" STARTED "'\n%s", script)
		       : xstrdup("echo '" STARTED "'; eval \"$(cat)\" </dev/null");

	buf_adds(out, "exec ");
	if (as_root)
		buf_addf(out, "sudo %s-S -p '" PROMPT "' -- ", s->forget_tickets ? "-k " : "");
	buf_adds(out, "/bin/sh -c ");
	shell_quote(out, inner);
	buf_adds(out, " 2>&1");
}

static int check_exit(const struct dialogue *d, int status, struct err *e)
{
	const char *output = buf_str(&d->output), *started = strstr(output, STARTED "\n");

	if (started && d->prompts == 1 && !own_password(d->shared, d->name, false))
		d->shared->worked = true;
	if (started)
		return status ? own_ssh_error(e, ERR_FAIL, started + strlen(STARTED)) : 0;
	d->shared->refused = strstr(output, " is not allowed to ") ||
			     strstr(output, " is not in the sudoers") ||
			     strstr(output, "I'm afraid I can't do that"); /* sudo-rs */
	if (d->shared->refused)
		return err_set(e, ERR_REFUSED, "sudo does not allow you a root shell on this host");
	return own_ssh_error(e, ERR_REFUSED, output);
}

static void forget_others(struct own_sudo *s)
{
	while (s->others) {
		struct own_password *p = s->others;

		s->others = p->next;
		free(p->host);
		explicit_bzero(p, sizeof *p);
		free(p);
	}
}

int own_sudo_run(struct own_sudo *s, const struct machine *m, const char *name, const char *script,
	bool as_root, struct buf *output, struct err *e)
{
	struct dialogue d = {.shared = s, .name = name, .output.max = OUTPUT_MAX};
	CLEANUP(buf_finish) struct buf call = {0}, input = {0};
	CLEANUP(strs_finish) struct strs argv = {0};
	bool is_long = strlen(script) > ARGUMENT_MAX;
	int rc, status = -1;
	pid_t pid;

	s->refused = false;
	if (m ? str_eq(m->at.user, "root") : !geteuid())
		as_root = false;
	write_call(&call, s, is_long ? NULL : script, as_root);
	/* Keep what the host and ssh print on stderr away from the terminal. */
	strs_split(&argv, "/bin/sh\n-c\nexec \"$@\" 2>&1\nsh", '\n');
	own_ssh_command(&argv, &input, m, OWN_SSH_BATCH, buf_str(&call));
	if (child_pipe(&pid, &d.to, &d.from, (const char *const *)argv.v,
		    (const char *const *)environ, e))
		return -1;
	/* Wrap the script in braces, so that the shell runs no part of a truncated script. */
	d.script = is_long ? xasprintf("{\n%s\n}\n", script) : NULL;
	send_text(&d, buf_str(&input));
	rc = handle_prompts(&d, as_root, e);
	free(d.script);
	if (d.to >= 0)
		close(d.to);
	close(d.from);
	if (rc)
		kill(pid, SIGKILL);
	waitpid(pid, &status, 0);
	rc = rc ? -1 : check_exit(&d, status, e);
	if (output)
		buf_adds(output, buf_str(&d.output));
	buf_finish(&d.output);
	if (!s->remember)
		forget_others(s);
	return rc;
}

void own_sudo_finish(struct own_sudo *s)
{
	forget_others(s);
	explicit_bzero(s, sizeof *s);
}
