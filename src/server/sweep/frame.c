#include "config.h"

#include "server/sweep/frame.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/hash.h"
#include "base/safe.h"
#include "config/gate/gate.h"
#include "io/transport.h"

#define CAP_DEFAULT ((size_t)64 << 10)
#define NOISE_MAX 4096
#define NOISE_SHOWN 160
#define MARK_MAX 96   /* maximum bytes of a separator between outputs, without the random part */
#define OVERHEAD 8192 /* bytes allowed for login output before the first command */
#define PID_MAX 4194304
#define UPTIME_MAX_DIGITS 12
#define AGE_MAX_MS 600000 /* maximum time by which a command's output is backdated */

/*
 * Markers that the script writes between the commands' output, on stdout and (without UPTIME) on
 * stderr. UPTIME is read from /proc/uptime and gives durations.
 *   "\nBOUNDARY s [UPTIME]\n"               the script started
 *   "\nBOUNDARY e INDEX STATUS [UPTIME]\n"  a command ended
 *   "\nBOUNDARY a INDEX - [UPTIME]\n"       a command was skipped
 *   "\nBOUNDARY h INDEX PID [UPTIME]\n"     a command was skipped: an earlier run still hangs
 *   "\nBOUNDARY u INDEX - [UPTIME]\n"       the gate does not list the command
 * The leading newline belongs to the marker, so output without a final newline is preserved.
 */
struct result {
	char *check, *command, *item;
	struct buf out[FRAME_STREAM_COUNT];
	int64_t limit_ms; /* the command's time limit; 0 = none */
	int64_t uptime_ms;
	enum sample_status status;
	int exit_status;
	size_t hung_pid;
	bool unlisted;
};

struct stream {
	struct buf noise;
	bool began;
	size_t at; /* index of the command whose output is being read */
};

struct frame {
	struct result *results;
	size_t count;
	struct stream streams[FRAME_STREAM_COUNT];
	struct buf text;
	struct buf noise;
	char needle[FRAME_BOUNDARY + 1]; /* prefix of the lines that separate commands' outputs */
	int64_t begin_uptime_ms, last_uptime_ms;
};

/* ---- writing ---- */

static const char prologue[] =
#include "host/entries.sh.inc"
#include "host/never.sh.inc"
#include "host/without_gate.sh.inc"
	;

/* Add a command to the request. The command's stdin is escaped as one line, for printf's %b. */
static void write_command(struct buf *out, const struct frame_command *c, enum frame_form form)
{
	CLEANUP(buf_finish) struct buf input = {0};
	char name[SHA256_HEX];

	for (const char *p = c->input; p && *p; p++) {
		if (*p == '\n' || *p == '\\')
			buf_addc(&input, '\\');
		buf_addc(&input, *p == '\n' ? 'n' : *p);
	}
	if (form == FRAME_NAMES) {
		sha256_hex(name, c->entry, strlen(c->entry));
		buf_addf(out, "%s%s%s\n", name, c->input ? " " : "", buf_str(&input));
		return;
	}
	if (c->input)
		shell_assign(out, "offered_input", buf_str(&input));
	buf_addf(out, "%s\n", c->entry);
}

struct frame *frame_new(const struct frame_command *commands, size_t n, enum frame_form form,
	enum sudo_mode sudo, const char boundary[FRAME_BOUNDARY])
{
	static const char *const modes[] = {
		[SUDO_LINES] = "lines", [SUDO_ALL] = "all", [SUDO_NONE] = "none"};
	struct frame *f = xcalloc(1, sizeof *f);

	f->results = xcalloc(n ? n : 1, sizeof *f->results);
	f->count = n;
	f->needle[0] = '\n';
	memcpy(f->needle + 1, boundary, FRAME_BOUNDARY);
	f->begin_uptime_ms = f->last_uptime_ms = -1;
	if (form == FRAME_NAMES)
		buf_addf(&f->text, RUNNER_VERSION " run %s\n", boundary);
	else
		buf_addf(&f->text, "marker=%s sudo=%s lib=%s\n%smark s\n", boundary, modes[sudo],
			form == FRAME_SCRIPT ? "" : RUNNER_DIR, prologue);
	for (size_t i = 0; i < n; i++) {
		const struct frame_command *c = &commands[i];
		struct result *r = &f->results[i];

		*r = (struct result){.check = xstrdup(c->check),
			.command = xstrdup(c->command),
			.item = xstrdup(c->item),
			.uptime_ms = -1,
			.limit_ms = (c->timeout_ms + 999) / 1000 * 1000,
			.status = SAMPLE_NOT_MADE};
		buf_init(&r->out[FRAME_OUT], c->cap ? c->cap : CAP_DEFAULT);
		buf_init(&r->out[FRAME_ERR], FRAME_ERR_CAP);
		write_command(&f->text, c, form);
	}
	buf_adds(&f->text, form == FRAME_NAMES ? "end\n" : "exit 0\n");
	for (int s = 0; s < FRAME_STREAM_COUNT; s++)
		buf_init(&f->streams[s].noise, NOISE_MAX);
	return f;
}

void frame_free(struct frame *f)
{
	if (!f)
		return;
	for (size_t i = 0; i < f->count; i++) {
		free(f->results[i].check);
		free(f->results[i].command);
		free(f->results[i].item);
		for (int s = 0; s < FRAME_STREAM_COUNT; s++)
			buf_finish(&f->results[i].out[s]);
	}
	for (int s = 0; s < FRAME_STREAM_COUNT; s++)
		buf_finish(&f->streams[s].noise);
	free(f->results);
	buf_finish(&f->text);
	buf_finish(&f->noise);
	free(f);
}

const char *frame_text(const struct frame *f)
{
	return buf_str(&f->text);
}

size_t frame_stream_max(const struct frame *f, enum frame_stream s)
{
	size_t sum = OVERHEAD;

	for (size_t i = 0; i < f->count; i++)
		sum += f->results[i].out[s].max + sizeof f->needle + MARK_MAX;
	return sum;
}

/* ---- reading ---- */

static void keep_output(struct frame *f, enum frame_stream s, const char *p, size_t n)
{
	struct stream *st = &f->streams[s];

	if (!st->began)
		buf_add(&st->noise, p, n);
	else if (st->at < f->count)
		buf_add(&f->results[st->at].out[s], p, n);
}

/* Parse an uptime such as "12345.67" into milliseconds; -1 if malformed. */
static int64_t read_uptime(const char *p, const char *end)
{
	int64_t ms = 0;
	int digits = 0, decimals = -1;

	for (; p < end; p++) {
		if (*p == '.' && decimals < 0) {
			decimals = 0;
			continue;
		}
		if (*p < '0' || *p > '9' || ++digits > UPTIME_MAX_DIGITS || decimals == 3)
			return -1;
		ms = ms * 10 + (*p - '0');
		decimals += decimals >= 0;
	}
	for (int i = decimals < 0 ? 0 : decimals; i < 3; i++)
		ms *= 10;
	return digits ? ms : -1;
}

/* Parse a decimal number up to `max`, and skip one following blank. */
static bool read_number(const char **p, const char *end, size_t max, size_t *out)
{
	const char *start = *p;
	size_t v = 0;

	for (; *p < end && **p >= '0' && **p <= '9'; (*p)++) {
		v = v * 10 + (size_t)(**p - '0');
		if (v > max)
			return false;
	}
	if (*p == start)
		return false;
	if (*p < end && *(*p)++ != ' ')
		return false;
	*out = v;
	return true;
}

static bool mark_begin(struct frame *f, struct stream *st, const char *p, const char *end)
{
	if (st->began)
		return false;
	st->began = true;
	if (st == &f->streams[FRAME_OUT])
		f->begin_uptime_ms = f->last_uptime_ms = read_uptime(p, end);
	return true;
}

static bool mark_end(struct frame *f, struct stream *st, char type, const char *p, const char *end)
{
	struct result *r;
	size_t index, status = 0;

	if (!st->began || st->at >= f->count)
		return false;
	if (!read_number(&p, end, f->count, &index) || index != st->at)
		return false;
	if (type == 'a' || type == 'u') {
		if (p >= end || *p++ != '-' || (p < end && *p++ != ' '))
			return false;
	} else if (!read_number(&p, end, type == 'h' ? PID_MAX : 255, &status)) {
		return false;
	}
	r = &f->results[st->at++];
	if (st != &f->streams[FRAME_OUT])
		return true;
	if (type == 'h') {
		r->status = SAMPLE_TIMEOUT;
		r->hung_pid = status;
	} else if (type == 'u') {
		r->unlisted = true;
	} else {
		r->status = type == 'a' ? SAMPLE_ABSENT : SAMPLE_RAN;
		r->exit_status = (int)status;
	}
	r->uptime_ms = read_uptime(p, end);
	if (r->uptime_ms >= 0)
		f->last_uptime_ms = r->uptime_ms;
	return true;
}

/* Parse the rest of a separator between commands' outputs. Return false for ordinary output. */
static bool read_mark(struct frame *f, struct stream *st, const char *p, const char *end)
{
	char type;

	if (end - p < 2 || *p != ' ')
		return false;
	type = p[1];
	p += 2;
	if (p < end && *p++ != ' ')
		return false;
	if (type == 's')
		return mark_begin(f, st, p, end);
	return (type == 'e' || type == 'a' || type == 'h' || type == 'u') &&
	       mark_end(f, st, type, p, end);
}

void frame_feed(struct frame *f, enum frame_stream s, const char *p, size_t n)
{
	const char *end = p + n, *found;

	/* Search for the marker lines that separate the outputs of the commands. */
	while ((found = memmem(p, (size_t)(end - p), f->needle, FRAME_BOUNDARY))) {
		const char *rest = found + FRAME_BOUNDARY;
		size_t left = (size_t)(end - rest);
		const char *eol = memchr(rest, '\n', left < MARK_MAX ? left : MARK_MAX);

		keep_output(f, s, p, (size_t)(found - p));
		if (eol && read_mark(f, &f->streams[s], rest, eol)) {
			p = eol + 1;
		} else {
			keep_output(f, s, found, FRAME_BOUNDARY);
			p = rest;
		}
	}
	keep_output(f, s, p, (size_t)(end - p));
}

bool frame_began(const struct frame *f)
{
	return f->streams[FRAME_OUT].began;
}

bool frame_complete(const struct frame *f)
{
	return frame_began(f) && f->streams[FRAME_OUT].at == f->count;
}

const char *frame_noise(struct frame *f)
{
	buf_reset(&f->noise);
	for (int s = FRAME_STREAM_COUNT - 1; s >= 0; s--)
		buf_add(&f->noise, buf_str(&f->streams[s].noise), f->streams[s].noise.len);
	return buf_str(&f->noise);
}

/* ---- samples ---- */

static void time_sample(struct sample *out, const struct frame *f, size_t i, int64_t now_ms)
{
	const struct result *r = &f->results[i];
	int64_t before = i ? f->results[i - 1].uptime_ms : f->begin_uptime_ms;
	int64_t ago = f->last_uptime_ms - r->uptime_ms;

	out->at_ms = now_ms;
	if (r->uptime_ms < 0)
		return;
	if (ago > 0)
		out->at_ms -= ago < AGE_MAX_MS ? ago : AGE_MAX_MS;
	if (before >= 0 && r->uptime_ms > before)
		out->duration_ms = r->uptime_ms - before;
}

/* timeout(1) exits with 124, or with 137 if it had to kill the command; BusyBox's timeout exits
 * with 143. A command may also exit like that by itself, so compare the duration too. */
static bool timed_out(const struct result *r, const struct sample *s)
{
	if (!r->limit_ms ||
		(r->exit_status != 124 && r->exit_status != 137 && r->exit_status != 143))
		return false;
	return r->uptime_ms < 0 || s->duration_ms >= r->limit_ms - 50;
}

static void take_sample(
	struct sample *out, struct frame *f, size_t i, int64_t now_ms, const char *why)
{
	struct result *r = &f->results[i];
	bool begun = frame_began(f) && i == f->streams[FRAME_OUT].at;

	*out = (struct sample){.check = r->check, .command = r->command, .item = r->item};
	r->check = r->command = r->item = NULL;
	out->status = begun ? SAMPLE_CUT : r->status;
	out->exit_status = r->exit_status;
	out->truncated = r->out[FRAME_OUT].overflow || r->out[FRAME_ERR].overflow;
	out->out_len = r->out[FRAME_OUT].len;
	out->err_len = r->out[FRAME_ERR].len;
	out->out = buf_take(&r->out[FRAME_OUT]);
	out->err = buf_take(&r->out[FRAME_ERR]);
	time_sample(out, f, i, now_ms);
	if (out->status == SAMPLE_RAN && timed_out(r, out))
		out->status = SAMPLE_TIMEOUT;
	if (out->status == SAMPLE_CUT || out->status == SAMPLE_NOT_MADE)
		out->note = xstrdup(r->unlisted ? GATE_UNLISTED : why);
	if (r->hung_pid)
		out->note = xasprintf(
			"an earlier run is past its time limit and still hangs (process %zu)",
			r->hung_pid);
}

struct sample *frame_take(struct frame *f, int64_t now_ms, const char *why, size_t *count)
{
	struct sample *samples = xcalloc(f->count ? f->count : 1, sizeof *samples);

	for (size_t i = 0; i < f->count; i++)
		take_sample(&samples[i], f, i, now_ms, why);
	*count = f->count;
	return samples;
}

/* Quote the first line of output, where a login without a usable shell usually gives the reason. */
void frame_explain_no_start(struct err *e, const char *host, struct frame *f, int exit_status)
{
	const char *noise = frame_noise(f);
	CLEANUP(buf_finish) struct buf line = {0};

	noise += strspn(noise, " \t\r\n");
	buf_init(&line, NOISE_SHOWN);
	safe_text(&line, noise, strcspn(noise, "\r\n"), SAFE_TEXT);
	err_set(e, ERR_REFUSED,
		"logged in, but %s (exit status %d%s%s): run `opsdeck host enrol %s`",
		exit_status == TRANSPORT_REFUSED_STATUS ? "sudo refuses the login"
							: "the checks cannot start",
		exit_status, line.len ? ": " : "", buf_str(&line), host);
}
