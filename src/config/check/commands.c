#include "config.h"

#include "config/check/commands.h"

#include <stdio.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/check/argv.h"
#include "config/runner/runner.h"

const char *const check_keys_command[] = {"argv", "script", "sudo", "present", "each", "read",
	"exits", "optional", "timeout", "cap", "from", "input", "in_window", NULL};

#define KEYS(...) ((const char *const[]){"type", __VA_ARGS__, NULL})

static const char *const *const read_keys[READ_TYPE_COUNT] = {
	[READ_FIELDS] = KEYS("separator", "blocks", "empty"),
	[READ_TABLE] = KEYS("columns", "header", "separator", "empty"),
	[READ_LINES] = KEYS("public", "empty"),
	[READ_JSON] = KEYS("noise", "empty"),
	[READ_JSON_LINES] = KEYS("noise", "empty"),
	[READ_NAGIOS] = KEYS(NULL),
	[READ_TAR] = KEYS("yaml"),
	[READ_EXIT] = KEYS(NULL),
	[READ_DIG] = KEYS("empty"),
	[READ_HTTP] = KEYS(NULL),
	[READ_LOG] = KEYS("empty"),
	[READ_SECTIONS] = KEYS("start", "end", "empty"),
	[READ_XML] = KEYS(NULL),
	[READ_YAML] = KEYS("empty"),
	[READ_OPENMETRICS] = KEYS("names", "empty"),
	[READ_SUDOERS] = KEYS("empty"),
	[READ_WATCH] = KEYS("only", "yaml"),
};

const char *const *check_keys_read(enum read_type k)
{
	return read_keys[k];
}

#define SCRIPT_MAX ((size_t)100 * 1024)
#define COMMANDS_MAX 16
#define CAP_DEFAULT ((size_t)256 * 1024)
#define CAP_MAX ((size_t)8 << 20)

static bool is_file_name(const char *s)
{
	return name_is_valid(s) && !str_eq(s, "check.yml");
}

static int read_argv(const struct check_reader *r, const struct doc *d, const char *what,
	struct check_command *cmd)
{
	const struct doc *argv = doc_get(d, "argv");

	if (load_argv(&r->l, d, what, "argv", &cmd->argv))
		return -1;
	for (size_t i = 0; i < cmd->argv.n; i++) {
		if (check_argv_word(&r->l, doc_at(argv, i), what, cmd->argv.v[i]))
			return -1;
	}
	return 0;
}

int check_read_script(struct check_reader *r, const struct doc *d, const char *what, char **out)
{
	struct load_text script = {.key = "script",
		.required = true,
		.max = 64,
		.ok = is_file_name,
		.want = "the name of a file beside check.yml"};
	CLEANUP(buf_finish) struct buf bytes = {.max = SCRIPT_MAX};
	CLEANUP(strs_finish) struct strs files = {0};

	if (load_texts(&r->l, d, what, &script, true, &files))
		return -1;
	for (size_t i = 0; i < files.n; i++) {
		CLEANUP(buf_finish) struct buf part = {.max = SCRIPT_MAX};

		if (!r->file || r->file(r->arg, files.v[i], &part, NULL))
			return load_err(&r->l, doc_get(d, "script"), "%s: there is no file %s",
				what, files.v[i]);
		buf_add(&bytes, buf_str(&part), part.len);
		if (part.overflow || bytes.overflow || !part.len || strlen(part.data) != part.len)
			return load_err(&r->l, doc_get(d, "script"),
				"%s: %s must be a text of 1 to %zu bytes", what, files.v[i],
				SCRIPT_MAX);
	}
	buf_add(&r->hashed, bytes.data, bytes.len);
	*out = buf_take(&bytes);
	return 0;
}

static int read_script(
	struct check_reader *r, const struct doc *d, const char *what, struct check_command *cmd)
{
	static const struct load_text word = {.key = "argv", .max = 4096};

	if (load_texts(&r->l, d, what, &word, false, &cmd->argv))
		return -1;
	if (cmd->sudo)
		return load_err(&r->l, doc_get(d, "sudo"),
			"%s: a bundled script cannot run with sudo", what);
	return check_read_script(r, d, what, &cmd->script);
}

/* Read the key `read`: either the name of an output format, or a map with its options. */
static int read_type(
	const struct check_reader *r, const struct doc *d, const char *what, enum read_type *out)
{
	const struct doc *read = doc_get(d, "read");
	const char *words[READ_TYPE_COUNT + 1] = {0};
	bool has_options = doc_type(read) == DOC_MAP;
	int type = -1;

	for (int i = 0; i < READ_TYPE_COUNT; i++)
		words[i] = read_type_name((enum read_type)i);
	if (has_options ? load_choice(&r->l, read, "read", "type", words, &type)
			: load_choice(&r->l, d, what, "read", words, &type))
		return -1;
	if (type < 0)
		return load_err(&r->l, d,
			"%s has no read type: say how to read its output, like \"read: lines\"",
			what);
	*out = (enum read_type)type;
	return has_options ? doc_only_keys(read, r->l.name, "read", check_keys_read(*out), r->l.e)
			   : 0;
}

static int read_watch(struct check_reader *r, const struct doc *d, const char *what)
{
	static const char *const keys[] = {"read", "timeout", "cap", NULL};
	static const struct load_text only = {.key = "only", .max = 200, .want = "a shell pattern"};
	const struct doc *read = doc_get(d, "read");

	if (r->c->watches || r->c->watch_only)
		return load_err(
			&r->l, read, "only one command of a check can read the watched files");
	if (doc_type(read) == DOC_MAP && load_text(&r->l, read, what, &only, &r->c->watch_only))
		return -1;
	r->c->watches = !r->c->watch_only;
	return doc_only_keys(d, r->l.name, what, keys, r->l.e);
}

int check_read_place(const struct load *l, const struct doc *d, const char *what, bool *on_bastion)
{
	static const char *const places[] = {"host", "bastion", NULL};
	int place = *on_bastion;

	if (load_choice(l, d, what, "from", places, &place))
		return -1;
	*on_bastion = place == 1;
	return 0;
}

/* This program only looks for its input among the updates that the host has found by itself. */
static bool names_rehearsals(const struct doc *d, const struct check_command *cmd)
{
	return cmd->input.n == 1 && str_eq(cmd->input.v[0], CHECK_INPUT_MAJORS) &&
	       !doc_get(d, "script") &&
	       str_eq(doc_str(doc_at(doc_get(d, "argv"), 0)), RUNNER_DIR "/opsdeck-drill");
}

/* Read where a command runs, and what it gets on its standard input. */
static int read_input(
	struct check_reader *r, const struct doc *d, const char *what, struct check_command *cmd)
{
	if (check_read_place(&r->l, d, what, &cmd->on_bastion) ||
		load_names(&r->l, d, what, "input", false, &cmd->input))
		return -1;
	if (r->c->on_bastion && doc_get(d, "from"))
		return load_err(&r->l, d,
			"%s: remove `from`, since the whole check runs on the bastion", what);
	cmd->on_bastion |= r->c->on_bastion;
	if (names_rehearsals(d, cmd))
		return 0;
	/* The thief of a read key can choose the input, and so can a hostile host. */
	if (cmd->sudo && cmd->input.n)
		return load_err(&r->l, d, "%s: a command with sudo cannot have `input`", what);
	for (size_t i = 0; i < cmd->input.n; i++) {
		const struct check_command *source = check_find_command(r->c, cmd->input.v[i]);

		if (!str_eq(cmd->input.v[i], CHECK_INPUT_REFERENCE) &&
			!str_eq(cmd->input.v[i], CHECK_INPUT_PEERS) &&
			(!source || source->on_bastion || !cmd->on_bastion))
			return load_err(&r->l, doc_get(d, "input"),
				"%s: `input` can name only the reference, peers and, for a "
				"command on the bastion, earlier commands on the host",
				what);
	}
	return 0;
}

static int read_command(struct check_reader *r, const char *name, const struct doc *d)
{
	const struct load *l = &r->l;
	struct load_text present = {.key = "present",
		.max = 1024,
		.ok = path_is_clean_absolute,
		.want = "a clean absolute path"};
	struct check_command *cmd;
	char what[96];

	snprintf(what, sizeof what, "command %.64s", name);
	if (doc_only_keys(d, l->name, what, check_keys_command, l->e))
		return -1;
	cmd = ARR_ADD(r->c->commands, r->c->command_count, r->c->command_cap);
	cmd->name = xstrdup(name);
	cmd->params = r->c->params;
	cmd->timeout_ms = 10 * 1000;
	cmd->cap = CAP_DEFAULT;
	if (load_bool(l, d, what, "sudo", &cmd->sudo) ||
		load_bool(l, d, what, "optional", &cmd->optional) ||
		load_bool(l, d, what, "in_window", &cmd->in_window) ||
		load_name(l, d, what, "each", false, &cmd->each) ||
		load_text(l, d, what, &present, &cmd->present) ||
		load_duration(l, d, what, "timeout", 1, 600, &cmd->timeout_ms) ||
		load_bytes(l, d, what, "cap", CAP_MAX, &cmd->cap) ||
		read_type(r, d, what, &cmd->read) || read_input(r, d, what, cmd))
		return -1;
	if (cmd->read == READ_WATCH)
		return read_watch(r, d, what);
	return doc_get(d, "script") ? read_script(r, d, what, cmd) : read_argv(r, d, what, cmd);
}

int check_read_commands(struct check_reader *r, const struct doc *top)
{
	const struct doc *d = doc_get(top, "commands");

	if (r->c->builtin) {
		if (d)
			return load_err(&r->l, d, "a builtin check has no commands: remove them");
		return 0;
	}
	if (doc_type(d) != DOC_MAP || !doc_len(d) || doc_len(d) > COMMANDS_MAX)
		return load_err(&r->l, load_place(top, "commands"),
			"commands must be a map of 1 to %d named commands", COMMANDS_MAX);
	for (size_t i = 0; i < doc_len(d); i++) {
		if (load_key(&r->l, d, i, "a command's name") ||
			read_command(r, doc_key(d, i), doc_value(d, i)))
			return -1;
	}
	return 0;
}
