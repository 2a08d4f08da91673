#include "config.h"

#include "estate/sudo/sudoers.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "codec/doc.h"
#include "estate/check/argv.h"
#include "estate/runner/runner.h"
#include "estate/sudo/read.h"
#include "model/fleet/as_root.h"

#define RULE " ALL=(root) NOPASSWD: "
#define SETTINGS                                                                                   \
	" env_reset, !env_keep, !use_pty, "                                                        \
	"secure_path=\"/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin\""
#define CHECKSUM "# checksum "
#define CHECKSUM_DIGITS 16

static void add_word(struct buf *out, const char *word)
{
	for (; *word; word++) {
		if (strchr(",:=", *word))
			buf_addc(out, '\\');
		buf_addc(out, *word);
	}
}

static int check_argv(const struct strs *argv, struct err *e)
{
	if (!argv->n || !path_is_clean_absolute(argv->v[0]))
		return err_set(e, ERR_INPUT, "a sudo command must begin with an absolute path");
	for (size_t i = 0; i < argv->n; i++) {
		if (!sudo_word_ok(argv->v[i]))
			return err_set(e, ERR_INPUT,
				"the word \"%.64s\" cannot stand in an exact sudoers line (no "
				"blanks, globs, quotes or other specials): choose another command",
				argv->v[i]);
	}
	return 0;
}

int sudo_line(struct buf *out, const char *login, const struct strs *argv, struct err *e)
{
	if (check_argv(argv, e))
		return -1;
	buf_addf(out, "%s" RULE, login);
	for (size_t i = 0; i < argv->n; i++) {
		if (i)
			buf_addc(out, ' ');
		add_word(out, argv->v[i]);
	}
	if (argv->n == 1) /* a bare path would let any argument through */
		buf_adds(out, " \"\"");
	return 0;
}

/* Add the line unless it is there already, or is for root. Frees the argv. */
static int add_line(struct strs *out, const char *login, struct strs *argv, struct err *e)
{
	CLEANUP(buf_finish) struct buf b = {0};
	int rc = sudo_line(&b, login, argv, e);

	if (!rc && !str_eq(login, "root") && !strs_has(out, buf_str(&b)))
		strs_add(out, buf_str(&b));
	strs_finish(argv);
	*argv = (struct strs){0};
	return rc;
}

/* item is NULL for a command without `each`. */
static int add_command(struct strs *out, const struct check_command *cmd, const struct host *h,
	const char *item, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};

	if (!check_command_argv(&argv, cmd, h, item, e))
		return add_line(out, h->user[IDENTITY_READ], &argv, e);
	return -1;
}

int sudo_lines_for_check(
	struct strs *out, const struct check *c, const struct host *h, struct err *e)
{
	for (size_t i = 0; i < c->command_count; i++) {
		const struct check_command *cmd = &c->commands[i];
		CLEANUP(strs_finish) struct strs items = {0};

		if (!cmd->sudo || host_lacks(h, cmd->present))
			continue;
		if (cmd->each ? check_command_items(&items, cmd, h, e)
			      : add_command(out, cmd, h, NULL, e))
			return err_prefix(e, "check %s", c->name);
		for (size_t k = 0; k < items.n; k++)
			if (add_command(out, cmd, h, items.v[k], e))
				return err_prefix(e, "check %s", c->name);
	}
	return c->logs ? sudo_lines_for_check(out, c->logs, h, e) : 0;
}

/* Under the server's own account, any of the operator's programs could use these lines. */
static int runner_lines(struct strs *out, const struct host *h, struct err *e)
{
	for (enum identity id = 0; id < IDENTITY_COUNT; id++) {
		struct strs argv = {0};

		if (!host_has_runner(h) || host_is_own_account(h))
			break;
		strs_add(&argv, RUNNER);
		strs_add(&argv, runner_mode(id));
		if (add_line(out, h->user[id], &argv, e))
			return -1;
	}
	return 0;
}

static int all_lines(
	struct strs *out, const struct catalogue *c, const struct host *h, struct err *e)
{
	for (size_t i = 0; i < c->check_count; i++) {
		const struct check *one = &c->checks[i];

		if (!one->on_bastion && check_applies(one, h) &&
			sudo_lines_for_check(out, one, h, e))
			return -1;
	}
	return runner_lines(out, h, e);
}

static bool is_login_line(const char *line, const char *login)
{
	return str_starts(line, login) && line[strlen(login)] == ' ';
}

int sudo_lines_for_host(
	struct strs *out, const struct catalogue *c, const struct host *h, struct err *e)
{
	CLEANUP(strs_finish) struct strs all = {0};

	if (h->sudo != SUDO_LINES || !host_uses_sudo(h))
		return 0;
	if (all_lines(&all, c, h, e))
		return err_prefix(e, "host %s", h->name);
	for (int reads = 1; reads >= 0; reads--)
		for (size_t i = 0; i < all.n; i++)
			if (is_login_line(all.v[i], h->user[IDENTITY_READ]) == reads)
				strs_add(out, all.v[i]);
	return 0;
}

static bool has_login(const struct strs *lines, const char *login)
{
	for (size_t i = 0; i < lines->n; i++) {
		if (is_login_line(lines->v[i], login))
			return true;
	}
	return false;
}

/* Use only settings that both sudo and sudo-rs know. Whatever the host's defaults are, the caller
 * must not choose PATH or HOME, where root would look for programs. Turn use_pty off: a pty would
 * alter what the commands read and write through pipes. Any login but opsdeck's own may be a
 * person's, whose settings must stay as they are. */
static void render_defaults(struct buf *out, const struct strs *lines, const struct host *h)
{
	for (int i = 0; i < IDENTITY_COUNT; i++) {
		const char *login = h->user[i];

		if (i && str_eq(login, h->user[0]))
			continue;
		if (str_starts(login, "opsdeck-") && has_login(lines, login))
			buf_addf(out, "Defaults:%s" SETTINGS "\n", login);
	}
}

static void add_checksum(struct buf *out, const char *text, size_t n)
{
	char hex[SHA256_HEX];

	sha256_hex(hex, text, n);
	buf_addf(out, CHECKSUM "%.*s\n", CHECKSUM_DIGITS, hex);
}

static void render(struct buf *out, const struct strs *lines, const struct host *h)
{
	size_t start = out->len;
	bool did_read = false;

	buf_adds(out, "# " SUDOERS_FILE ": what opsdeck needs here, and nothing more.\n"
		      "# Do not edit it: `opsdeck host enrol` replaces it. The name sorts last on "
		      "purpose.\n");
	render_defaults(out, lines, h);
	for (size_t i = 0; i < lines->n; i++) {
		bool reads = is_login_line(lines->v[i], h->user[IDENTITY_READ]);

		buf_addf(out, "%s%s\n", !i || reads != did_read ? "\n" : "", lines->v[i]);
		did_read = reads;
	}
	add_checksum(out, out->data + start, out->len - start);
}

int sudoers_render(struct buf *out, const struct catalogue *c, const struct host *h, struct err *e)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	if (sudo_lines_for_host(&lines, c, h, e))
		return -1;
	if (lines.n)
		render(out, &lines, h);
	return 0;
}

bool sudoers_is_intact(const char *text, size_t n)
{
	CLEANUP(buf_finish) struct buf line = {0};
	size_t len = strlen(CHECKSUM) + CHECKSUM_DIGITS + 1;

	if (n < len)
		return false;
	add_checksum(&line, text, n - len);
	return !memcmp(line.data, text + n - len, len);
}

static bool is_harmless(const char *line, const struct strs *wanted)
{
	char *login = xstrndup(line, strcspn(line, " "));
	const struct doc *commands;
	struct doc *read;
	struct err e;
	bool ok = (has_login(wanted, login) || str_eq(login, "opsdeck-apply")) &&
		  str_starts(line + strlen(login), RULE "/");

	free(login);
	if (!ok || sudoers_read(&read, line, strlen(line), &e))
		return false;
	commands = doc_get(doc_at(read, 0), "commands");
	ok = doc_len(read) == 1 && doc_len(commands) == 1 &&
	     doc_get_str(doc_at(commands, 0), "args", NULL) &&
	     !doc_get_str(doc_at(commands, 0), "root", NULL);
	doc_free(read);
	return ok;
}

static void split_lines(struct strs *out, const char *text, size_t n)
{
	CLEANUP_FREE char *copy = xstrndup(text, n);

	strs_split(out, copy, '\n');
}

bool sudoers_is_older(
	size_t *surplus, const char *text, size_t n, const char *wanted, size_t wanted_n)
{
	CLEANUP(strs_finish) struct strs has = {0}, wants = {0};
	bool older = sudoers_is_intact(text, n) && !memchr(text, '\0', n);

	*surplus = 0;
	split_lines(&has, text, n);
	split_lines(&wants, wanted, wanted_n);
	strs_add(&wants, "Defaults:opsdeck-apply" SETTINGS);
	for (size_t i = 0; older && i < has.n; i++) {
		const char *line = has.v[i];

		if (strs_has(&wants, line))
			continue;
		older = !str_ends(line, "\\") && !strchr(line, '\r') &&
			(str_starts(line, "# ") || is_harmless(line, &wants));
		*surplus += *line != '#';
	}
	return older;
}

static void add_paths(struct strs *out, const struct check *c)
{
	for (size_t i = 0; c && i < c->command_count; i++) {
		const struct check_command *cmd = &c->commands[i];

		if (cmd->sudo && cmd->present && !strs_has(out, cmd->present))
			strs_add(out, cmd->present);
	}
}

void sudoers_paths(struct strs *out, const struct catalogue *c, const struct host *h)
{
	for (size_t i = 0; i < c->check_count; i++) {
		const struct check *one = &c->checks[i];

		if (one->on_bastion || (h && !check_is_chosen(one, h)))
			continue;
		add_paths(out, one);
		add_paths(out, one->logs);
	}
	strs_sort(out);
}

bool sudoers_drop_ins_last(const char *text)
{
	CLEANUP(doc_freep) struct doc *statements = NULL;
	const struct doc *last;
	const char *path;

	if (sudoers_read(&statements, text, strlen(text), NULL) || !doc_len(statements))
		return false;
	last = doc_at(statements, doc_len(statements) - 1);
	path = doc_get_str(last, "path", NULL);
	return doc_get_bool(last, "directory", false) &&
	       (str_eq(path, "/etc/sudoers.d") || str_eq(path, "sudoers.d"));
}
