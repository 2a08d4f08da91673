#include "config.h"

#include "judge/parse/parse.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/codec/xml.h"
#include "base/codec/yaml.h"
#include "base/codec/redact/hide_values.h"
#include "config/runner/runner.h"
#include "config/sudo/read.h"
#include "config/gate/gate.h"
#include "judge/parse/readers.h"
#include "judge/parse/line.h"
#include "model/fleet/check.h"

#define WHY_MAX 300
#define EXIT_NOT_EXECUTABLE 126
#define EXIT_NOT_FOUND 127
#define NAGIOS_EXIT_MAX 3

void parsed_finish(struct parsed *p)
{
	doc_free(p->value);
	doc_free(p->raw);
	free(p->why);
	free(p->out);
	free(p->err);
	*p = (struct parsed){0};
}

/* True if the output has the contents of files, which may be private. */
static bool has_files(enum read_type type)
{
	return type == READ_TAR || type == READ_WATCH;
}

/* ---- commands that failed ---- */

/* Return the first line with text, ignoring sudo's warning that the host name does not resolve. */
static char *first_line(const char *text, const char *otherwise)
{
	while (*text) {
		size_t n = strcspn(text, "\n");

		while (n && isspace((unsigned char)*text)) {
			text++;
			n--;
		}
		if (n && !str_starts(text, "sudo: unable to resolve host"))
			return xstrndup(text, n < WHY_MAX ? n : WHY_MAX);
		text += n;
		text += *text == '\n';
	}
	return xstrdup(otherwise);
}

static void fail(struct parsed *out, enum parse_state state, char *why)
{
	out->state = state;
	free(out->why);
	out->why = why;
}

static bool exit_is_expected(const struct doc *command, const struct sample *s, enum read_type type)
{
	const struct doc *exits = doc_get(command, "exits");

	if (str_eq(doc_str(exits), "any") || (!exits && type == READ_EXIT))
		return true;
	if (!exits && type == READ_NAGIOS)
		return s->exit_status >= 0 && s->exit_status <= NAGIOS_EXIT_MAX;
	for (size_t i = 0; i < doc_len(exits); i++)
		if (doc_int(doc_at(exits, i)) == s->exit_status)
			return true;
	return !exits && s->exit_status == 0;
}

static bool handle_unfinished(struct parsed *out, const struct sample *s)
{
	switch (s->status) {
	case SAMPLE_RAN:
		return false;
	case SAMPLE_ABSENT:
		out->state = PARSE_ABSENT;
		return true;
	case SAMPLE_TIMEOUT:
		fail(out, PARSE_FAILED, xstrdup(s->note ? s->note : "ran into its time limit"));
		return true;
	case SAMPLE_CUT:
		fail(out, PARSE_FAILED, xstrdup(s->note ? s->note : "was cut off before its end"));
		return true;
	case SAMPLE_NOT_MADE:
	case SAMPLE_UNLISTED:
	case SAMPLE_STATUS_COUNT:
		break;
	}
	fail(out, s->note && str_starts(s->note, GATE_UNLISTED) ? PARSE_SUDO_MISSING : PARSE_FAILED,
		xstrdup(s->note ? s->note : "was not run"));
	return true;
}

/* Describe the failure of a BusyBox tool. Given an unknown option, the tool prints its usage and
 * exits with 1, which many checks would mistake for a missing file. A crafted file name can imitate
 * the usage text, so that text is never a reason to discard a command's output. */
static char *busybox_refusal(const char *err)
{
	CLEANUP_FREE char *message = first_line(err, "");

	return xasprintf("BusyBox cannot do this: %s",
		str_starts(message, "BusyBox v") ? "it lacks an option" : message);
}

/* sudo-rs has other words, and some of its versions call themselves "sudo". */
static bool sudo_has_refused(const char *err)
{
	const char *words = str_starts(err, "sudo: ") || str_starts(err, "sudo-rs: ")
				    ? strchr(err, ' ') + 1
				    : "";

	return str_starts(words, "a password is required") ||
	       str_starts(words, "interactive authentication is required") ||
	       (str_starts(words, "I'm sorry ") && strstr(words, "I'm afraid I can't do that"));
}

static bool handle_unusable(
	struct parsed *out, const struct doc *command, const struct sample *s, enum read_type type)
{
	/* Recognize sudo's refusal on hosts where the server calls sudo directly. */
	if ((type == READ_WATCH || doc_get_bool(command, "sudo", false)) && s->exit_status &&
		sudo_has_refused(out->err)) {
		fail(out, PARSE_SUDO_MISSING, first_line(out->err, ""));
	} else if (s->truncated) {
		fail(out, PARSE_FAILED,
			xasprintf("printed more than the limit of %zu bytes", s->out_len));
	} else if (s->exit_status == EXIT_NOT_FOUND && strstr(out->err, HELPER_PREFIX)) {
		fail(out, PARSE_SUDO_MISSING, xstrdup("a helper is missing: enrol the host again"));
	} else if (s->exit_status == EXIT_NOT_FOUND) {
		fail(out, PARSE_FAILED, first_line(out->err, "is not installed"));
	} else if (s->exit_status == EXIT_NOT_EXECUTABLE) {
		fail(out, PARSE_FAILED, first_line(out->err, "cannot be executed"));
	} else if (s->exit_status && !s->out_len && strstr(out->err, ") multi-call binary")) {
		fail(out, PARSE_FAILED, busybox_refusal(out->err));
	} else if (!exit_is_expected(command, s, type)) {
		CLEANUP_FREE char *message = first_line(out->err, "");

		if (!*message && !has_files(type)) {
			free(message);
			message = first_line(out->out, "");
		}
		fail(out, PARSE_FAILED,
			xasprintf("exit status %d%s%s", s->exit_status, *message ? ": " : "",
				message));
	} else {
		return false;
	}
	return true;
}

/* ---- reading ---- */

static struct doc *exit_value(const struct parsed *p, const struct sample *s)
{
	struct doc *d = doc_new_map();
	CLEANUP_FREE char *text = first_line(p->out, "");

	doc_set_int(d, "exit", s->exit_status);
	doc_set_str(d, "text", text);
	return d;
}

static bool is_empty(const char *s, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!isspace((unsigned char)s[i]))
			return false;
	return true;
}

static struct doc *empty_value(enum read_type type, const struct doc *options)
{
	bool map = type == READ_FIELDS && !doc_get_bool(options, "blocks", false);

	return map ? doc_new_map() : doc_new_list();
}

static int read_text(struct parsed *out, enum read_type type, const struct doc *options,
	const struct sample *s, struct err *e)
{
	switch (type) {
	case READ_FIELDS:
		return parse_fields(&out->value, out->out, out->out_len, options, e);
	case READ_TABLE:
		return parse_table(&out->value, out->out, out->out_len, options, e);
	case READ_LINES:
		return parse_lines(&out->value, out->out, out->out_len, e);
	case READ_JSON:
		return parse_json(&out->value, out->out, out->out_len, options, s->command, e);
	case READ_JSON_LINES:
		return parse_json_lines(
			&out->value, out->out, out->out_len, options, s->command, e);
	case READ_NAGIOS:
		return parse_nagios(&out->value, out->out, out->out_len, s->exit_status, e);
	case READ_EXIT:
		out->value = exit_value(out, s);
		return 0;
	case READ_DIG:
		return parse_dig(&out->value, out->out, out->out_len, e);
	case READ_HTTP:
		return parse_http(&out->value, out->out, out->out_len, out->err, out->err_len,
			s->exit_status, e);
	case READ_LOG:
		return parse_log(&out->value, out->out, out->out_len, s->at_ms, e);
	case READ_SECTIONS:
		return parse_sections(&out->value, out->out, out->out_len, options, e);
	case READ_XML:
		return xml_read(&out->value, out->out, out->out_len, s->command, e);
	case READ_YAML:
		return yaml_read_foreign(&out->value, out->out, out->out_len, s->command, e);
	case READ_OPENMETRICS:
		return parse_openmetrics(&out->value, out->out, out->out_len, options, e);
	case READ_SUDOERS:
		return sudoers_read(&out->value, out->out, out->out_len, e);
	case READ_TAR:
	case READ_WATCH:
	case READ_TYPE_COUNT:
		break;
	}
	return err_set(e, ERR_INPUT, "internal error: unknown output format");
}

/* True if empty output is valid. An HTTP endpoint, for example, may send only a status. */
static bool may_print_nothing(enum read_type type)
{
	return has_files(type) || type == READ_EXIT || type == READ_HTTP;
}

static void read_value(
	struct parsed *out, const struct doc *command, enum read_type type, const struct sample *s)
{
	const struct doc *options = parse_options(command);
	struct err e = {0};

	if (!may_print_nothing(type) && is_empty(out->out, out->out_len)) {
		if (doc_get_bool(options, "empty", false))
			out->value = empty_value(type, options);
		else
			fail(out, PARSE_FAILED, first_line(out->err, "printed nothing"));
		return;
	}
	if (!has_files(type) && read_text(out, type, options, s, &e)) {
		fail(out, PARSE_FAILED, xasprintf("cannot be read: %s", e.msg));
		out->too_large = e.code == ERR_LIMIT;
	}
}

static void redact_into(char **out, size_t *len, const struct redact *r, const char *s, size_t n)
{
	struct buf b = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	/* Skip a byte order mark; it would hide the first word. */
	if (n >= 3 && !memcmp(s, "\xEF\xBB\xBF", 3)) {
		s += 3;
		n -= 3;
	}
	redact_forged_tokens(&text, r, s ? s : "", s ? n : 0);
	redact_text(&b, r, buf_str(&text), text.len);
	*len = b.len;
	*out = buf_take(&b);
}

static bool has_aligned_columns(const struct doc *command, enum read_type type)
{
	return type == READ_TABLE &&
	       str_eq(doc_get_str(parse_options(command), "separator", ""), "columns");
}

/*
 * Redact a table cell. `line` is the cell's whole row, already redacted; if the cell's text was
 * removed there, the whole cell is treated as a secret. Caller frees.
 */
static char *redact_cell(const struct redact *redact, const char *raw, struct line line)
{
	struct buf token = {0};
	char *cell = redact_str(redact, raw);

	if (!*cell || memmem(line.s, line.n, cell, strlen(cell)))
		return cell;
	free(cell);
	redact_token(&token, redact, raw, strlen(raw));
	return buf_take(&token);
}

static struct line next_row(const char **s, size_t *n)
{
	struct line line;

	while (line_next(s, n, &line))
		if (line.n)
			return line;
	return (struct line){"", 0};
}

/* Parse an aligned table first and redact each cell afterwards: redaction would shift columns. */
static void read_aligned_columns(struct parsed *out, const struct doc *options,
	const struct redact *redact, const struct sample *s)
{
	const char *text = out->out;
	size_t left = out->out_len;
	struct line header = next_row(&text, &left);
	struct doc *rows;
	struct err e = {0};

	if (!redact || parse_table(&rows, s->out, s->out_len, options, &e))
		return;
	doc_free(out->value);
	out->value = doc_new_list();
	for (size_t i = 0; i < doc_len(rows); i++) {
		const struct doc *raw = doc_at(rows, i);
		struct line line = next_row(&text, &left);
		struct doc *row = doc_new_map();

		for (size_t k = 0; k < doc_len(raw); k++) {
			CLEANUP_FREE char *name = redact_cell(redact, doc_key(raw, k), header);
			CLEANUP_FREE char *cell =
				redact_cell(redact, doc_str(doc_value(raw, k)), line);

			doc_set_str(row, name, cell);
		}
		doc_push(out->value, row);
	}
	doc_free(rows);
}

/* Parse an archive or file listing first, then redact the text of each file. */
static void open_files(struct parsed *out, enum read_type type, const struct doc *options,
	const struct redact *redact, const struct sample *s)
{
	const char *bytes = s->out ? s->out : "";
	CLEANUP(buf_finish) struct buf text = {0};
	struct err e = {0};

	if (s->status == SAMPLE_RAN && !s->truncated && s->exit_status == 0 &&
		(type == READ_TAR ? parse_tar(&out->value, &out->raw, &text, bytes, s->out_len,
					    options, redact, &e)
				  : parse_watch(
					    &out->value, &out->raw, &text, bytes, s->out_len, &e)))
		fail(out, PARSE_FAILED, xasprintf("cannot be read: %s", e.msg));
	else if (out->value && doc_get(options, "only"))
		doc_set(out->value, "entries", parse_watch_entries(out->raw, options, redact));
	redact_into(&out->out, &out->out_len, redact, text.data, text.len);
}

static void open_sudoers(struct parsed *out, const struct redact *redact, const struct sample *s)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct err e = {0};

	if (parse_sudoers(&text, s->out ? s->out : "", s->out_len, &e))
		fail(out, PARSE_FAILED, xasprintf("cannot be read: %s", e.msg));
	redact_into(&out->out, &out->out_len, redact, text.data, text.len);
}

/*
 * Treat NUL as a line end, as cron does; otherwise a comment or secret could hide the text after
 * the NUL. Indent that text, so that it cannot pass for a separate line of output.
 */
static void open_lines(struct parsed *out, const struct redact *redact, const struct sample *s)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP_FREE char *known = NULL;
	size_t known_len;

	for (size_t i = 0; i < s->out_len; i++)
		if (s->out[i])
			buf_addc(&text, s->out[i]);
		else
			buf_adds(&text, "\n ");
	redact_into(&known, &known_len, redact, text.data, text.len);
	buf_reset(&text);
	hide_job_arguments(&text, redact, known, known_len);
	out->out_len = text.len;
	out->out = buf_take(&text);
}

/* Sudo logs whole command lines with their variables, which viewers and agents must not see.
 * Returns the length of the log line without the command and variables. */
static size_t length_without_sudo_command(struct line line)
{
	static const char *const marks[] = {
		" : (command continued)", " ; USER=", " ; ENV=", " ; COMMAND="};
	const char *tag_end = memmem(line.s, line.n, ": ", 2);

	if (!tag_end || !memmem(line.s, (size_t)(tag_end - line.s), " sudo", strlen(" sudo")))
		return line.n;
	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
		const char *mark = memmem(line.s, line.n, marks[i], strlen(marks[i]));

		if (mark)
			line.n = (size_t)(mark - line.s) + strlen(marks[i]);
	}
	return line.n;
}

static void open_log(struct parsed *out, const struct redact *redact, const struct sample *s)
{
	CLEANUP(buf_finish) struct buf text = {0};
	const char *rest = s->out;
	size_t left = s->out_len;
	struct line line;

	while (line_next(&rest, &left, &line)) {
		buf_add(&text, line.s, length_without_sudo_command(line));
		if (rest[-1] == '\n')
			buf_addc(&text, '\n');
	}
	redact_into(&out->out, &out->out_len, redact, text.data, text.len);
}

void parse_sample(struct parsed *out, const struct doc *command, const struct sample *s,
	const struct redact *redact)
{
	enum read_type type;

	*out = (struct parsed){0};
	if (!read_type_parse(parse_type(command), &type))
		type = READ_LINES;
	redact_into(&out->err, &out->err_len, redact, s->err, s->err_len);
	if (has_files(type))
		open_files(out, type, parse_options(command), redact, s);
	else if (type == READ_SUDOERS)
		open_sudoers(out, redact, s);
	else if (type == READ_LINES)
		open_lines(out, redact, s);
	else if (type == READ_LOG)
		open_log(out, redact, s);
	else
		redact_into(&out->out, &out->out_len, redact, s->out, s->out_len);
	if (out->state == PARSE_READ && !handle_unfinished(out, s) &&
		!handle_unusable(out, command, s, type))
		read_value(out, command, type, s);
	if (out->state == PARSE_READ && has_aligned_columns(command, type) &&
		secret_has_placeholder(out->out, out->out_len))
		read_aligned_columns(out, parse_options(command), redact, s);
	if (out->state != PARSE_READ) {
		doc_free(out->value);
		doc_free(out->raw);
		out->value = out->raw = NULL;
	}
}
