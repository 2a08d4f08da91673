#include "config.h"

#include "io/ssh/openssh/openssh.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/safe.h"

#define OUTPUT_MAX ((size_t)2 << 20) /* limit on ssh's output, which may include a 1 MB banner */
#define GREETING_TAG "kex_exchange_identification()"
#define LINE_SHOWN 250 /* maximum bytes to show of each line of ssh's stderr */

/* Mandatory ssh options. ssh uses an option's first value, so included files cannot override. */
static const char forced[] =
#include "io/ssh/openssh/ssh_config.txt.inc"
	/* Log the server's banner, or what a busy sshd sends instead. */
	"LogVerbose *:" GREETING_TAG ":*\n";

/* Quote a value for ssh_config. Set `tokens` if the option expands "%". */
static void add_quoted(struct buf *out, const char *text, bool tokens)
{
	buf_addc(out, '"');
	for (; *text; text++) {
		if (*text == '"' || *text == '\\')
			buf_addc(out, '\\');
		else if (*text == '%' && tokens)
			buf_addc(out, '%');
		buf_addc(out, *text);
	}
	buf_addc(out, '"');
}

void openssh_add_path(struct strs *args, const char *option, const char *path)
{
	struct buf word = {0};

	buf_addf(&word, "-o%s=", option);
	add_quoted(&word, path, true);
	strs_take(args, buf_take(&word));
}

void openssh_add_target(struct strs *args, const struct openssh *o, const struct hop *at)
{
	if (at->key_name)
		openssh_add_path(args, "HostName", at->address);
	if (at->port)
		strs_addf(args, "-p%d", at->port);
	if (!str_empty(at->user))
		strs_addf(args, "-l%s", at->user);
	strs_add(args, "--");
	strs_add(args, config_watch_alias(&o->settings, at));
}

unsigned openssh_config_version(struct openssh *o)
{
	config_watch_update(&o->settings, o->user_config);
	return o->settings.version;
}

static void empty_dir(const struct openssh *o)
{
	CLEANUP(strs_finish) struct strs names = {0};

	if (!dir_list(&names, o->directory, NULL))
		for (size_t i = 0; i < names.n; i++)
			unlinkat(o->dir_fd, names.v[i], 0);
}

/* Keep the directory private: whoever can open a control socket can run commands on a host. */
static int open_dir(struct openssh *o, struct err *e)
{
	if (dir_make(o->directory, 0700, e))
		return -1;
	o->dir_fd = open(o->directory, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (o->dir_fd < 0)
		return err_sys(e, errno, "cannot open %s", o->directory);
	if (!fchmod(o->dir_fd, 0700))
		return 0;
	err_sys(e, errno, "cannot make %s private", o->directory);
	close(o->dir_fd);
	return -1;
}

static int write_config(const struct openssh *o, struct err *e)
{
	CLEANUP_FREE char *path = path_join(o->directory, "config");
	CLEANUP(buf_finish) struct buf text = {0};

	buf_addf(&text, "%sUserKnownHostsFile ", forced);
	add_quoted(&text, o->known_hosts, true);
	if (o->user_config) {
		buf_adds(&text, "\nInclude ");
		add_quoted(&text, o->user_config, false);
	}
	buf_adds(&text, "\nMatch all\nInclude " SETTINGS_SYSTEM "\n");
	return file_write(path, text.data, text.len, 0600, e);
}

static int prepare_directory(struct openssh *o, struct err *e)
{
	char *program = o->directory ? tool_find("ssh") : NULL;

	if (!program)
		return err_set(e, ERR_MISSING,
			"this host needs the program ssh: install OpenSSH's client");
	if (!open_dir(o, e)) {
		empty_dir(o); /* remove sockets left by a killed server */
		if (!write_config(o, e)) {
			o->program = program;
			return 0;
		}
		close(o->dir_fd);
	}
	free(program);
	return -1;
}

void openssh_finish(struct openssh *o)
{
	if (o->program) {
		empty_dir(o);
		close(o->dir_fd);
		rmdir(o->directory);
	}
	config_watch_finish(&o->settings);
	free(o->program);
	free(o->directory);
	free(o->user_config);
	free(o->known_hosts);
}

/* Pass on most of our environment: Kerberos or a ProxyCommand may need any variable. */
static void make_environment(struct strs *env, const char *agent)
{
	for (char **v = environ; *v; v++)
		if (!str_starts(*v, "SSH_A") && !str_starts(*v, "SHELL=") &&
			!str_starts(*v, "DISPLAY=") && !str_starts(*v, "WAYLAND_DISPLAY="))
			strs_add(env, *v);
	strs_add(env, "SHELL=/bin/sh");
	strs_add(env, "SSH_ASKPASS_REQUIRE=never");
	if (!str_empty(agent))
		strs_addf(env, "SSH_AUTH_SOCK=%s", agent);
}

int openssh_start(struct child **out, struct openssh *o, const struct strs *args, const char *agent,
	child_done_fn *fn, void *arg, struct err *e)
{
	struct child_spec spec = {
		.dir = o->directory, .out_max = OUTPUT_MAX, .err_max = OUTPUT_MAX, .tied = true};
	CLEANUP(strs_finish) struct strs argv = {0}, env = {0};

	if (!o->program && prepare_directory(o, e))
		return -1;
	strs_add(&argv, o->program);
	strs_add(&argv, "-Fconfig");
	strs_copy(&argv, args);
	make_environment(&env, agent);
	spec.argv = (const char *const *)argv.v;
	spec.env = (const char *const *)env.v;
	return child_start(out, o->loop, &spec, fn, arg, e);
}

const char *openssh_after_greeting(const char *output)
{
	for (const char *at; (at = strstr(output, GREETING_TAG));)
		output = strchrnul(at, '\n');
	return output;
}

void openssh_explain(const struct child_result *r, struct err *e)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	strs_split(&lines, buf_str(&r->err), '\n');
	/* Show the last three lines, since the cause often precedes the final message. */
	for (size_t i = lines.n > 4 ? lines.n - 4 : 0; i < lines.n; i++) {
		const char *line = lines.v[i] + (str_starts(lines.v[i], "ssh: ") ? 5 : 0);
		size_t n = strcspn(line, "\r");

		if (strstr(line, GREETING_TAG))
			continue;
		if (n && text.len)
			buf_adds(&text, "; ");
		safe_text(&text, line, n < LINE_SHOWN ? n : LINE_SHOWN, SAFE_TEXT);
	}
	if (text.len)
		err_set(e, ERR_UNREACHABLE, "ssh: %s", text.data);
	else
		err_set(e, ERR_UNREACHABLE, "ssh ended with status %d", r->exit_status);
}
