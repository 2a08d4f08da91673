#include "config.h"

#include "server/notify/deliver/delivery.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sysexits.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/event/loop.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/codec/redact/redact.h"
#include "server/state/core.h"
#include "model/finding/channel.h"
#include "server/notify/deliver/secret_file.h"

#define DEADLINE_MS 30000
#define OUTPUT_MAX 8192
#define RETRY_AFTER_MAX_S 3600
#define TOKEN_MIN 8
#define TOKEN_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"

struct delivery {
	struct server_core *core;
	struct child *child;
	char *channel;
	int64_t started_ms;	  /* monotonic time when the delivery began */
	struct loop_timer *timer; /* timer that reports a failure to start the program */
	struct buf secret;	  /* a custom program's secret, to be hidden in error messages */
	struct delivery_result result;
	struct err error;
	delivery_fn *fn;
	void *arg;
};

void delivery_cancel(struct delivery *d)
{
	if (!d)
		return;
	if (d->child)
		child_kill(d->child);
	loop_timer_del(d->timer);
	buf_finish(&d->secret);
	free(d->result.config_hash);
	free(d->channel);
	free(d);
}

static void report_result(void *arg)
{
	struct delivery *d = arg;

	d->child = NULL;
	d->timer = NULL;
	if (d->result.end != DELIVERY_DONE)
		d->result.error = d->error.msg;
	log_line(d->core->log, LOG_LEVEL_DEBUG, "channel %s, %lld ms: %s", d->channel,
		(long long)(clock_mono(d->core->clock) - d->started_ms),
		d->result.error ? d->result.error : "delivered");
	d->fn(d->arg, &d->result);
	delivery_cancel(d);
}

/* Append the first line of a text, hiding URLs and any token from the channel's secret file. */
static void hide_secrets(struct buf *out, const char *s, const struct buf *secret)
{
	while (*s && *s != '\n') {
		bool url = str_starts(s, "://");
		size_t n = url ? strcspn(s, " \n") : strspn(s, TOKEN_CHARS);

		n = n ? n : 1;
		if (url || (n >= TOKEN_MIN && memmem(buf_str(secret), secret->len, s, n)))
			buf_adds(out, url ? "://[hidden]" : "[hidden]");
		else
			buf_add(out, s, n);
		s += n;
	}
}

static void set_error(struct delivery *d, const struct child_result *r)
{
	static const char own[] = PACKAGE_NAME ": ";
	const struct redact redact = core_redact(d->core);
	const char *text = buf_str(&r->err);
	CLEANUP(buf_finish) struct buf line = {0}, safe = {0};

	hide_secrets(&line, text + (str_starts(text, own) ? strlen(own) : 0), &d->secret);
	safe_text(&safe, buf_str(&line), line.len, SAFE_TEXT);
	if (r->timed_out)
		err_set(&d->error, ERR_TIMEOUT, "the channel's program gave no result after %d s",
			DEADLINE_MS / 1000);
	else if (safe.len)
		err_set(&d->error, ERR_FAIL, "%s", buf_str(&safe));
	else
		err_set(&d->error, ERR_FAIL, "the channel's program exited with %d",
			r->exit_status);
	redact_err(&redact, &d->error);
}

static int64_t read_retry_after(const char *output)
{
	static const char key[] = "retry-after:";
	const char *found = strcasestr(output, key);
	double seconds = found ? strtod(found + strlen(key), NULL) : 0;

	return seconds > 0 ? (int64_t)ceil(fmin(seconds, RETRY_AFTER_MAX_S)) * 1000 : 0;
}

static void on_child(void *arg, struct child_result *r)
{
	struct delivery *d = arg;

	/* A program that was killed has not rejected the message, so try again later. */
	if (r->timed_out || r->exit_status == EX_TEMPFAIL || r->exit_status > 128) {
		d->result.end = DELIVERY_LATER;
		d->result.retry_after_ms = read_retry_after(buf_str(&r->out));
	} else if (r->exit_status) {
		d->result.end = DELIVERY_REFUSED;
	}
	set_error(d, r);
	report_result(d);
}

static void make_argv(struct strs *argv, const struct notify_channel *c, const char *self)
{
	if (c->type == CHANNEL_PROGRAM) {
		strs_copy(argv, &c->run);
		return;
	}
	strs_add(argv, self);
	strs_add(argv, "post");
	strs_add(argv, channel_types[c->type]);
	strs_take(argv, c->type == CHANNEL_MAIL ? strs_join(&c->to, ",") : xstrdup(c->secret));
	if (c->from)
		strs_add(argv, c->from);
}

static void make_env(struct strs *env, const struct notify_channel *c)
{
	static const char *const kept[] = {"HOME", "USER", "LOGNAME", "XDG_CONFIG_HOME",
		"http_proxy", "https_proxy", "no_proxy"};

	strs_add(env, "LC_ALL=C.UTF-8");
	strs_add(env, "PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
		strs_add_env(env, kept[i]);
	if (c->secret)
		strs_addf(env, "OPSDECK_SECRET_FILE=%s", c->secret);
}

struct delivery *delivery_start(struct server_core *core, const struct notify_channel *c,
	const char *json, delivery_fn *fn, void *arg)
{
	struct delivery *d = xcalloc(1, sizeof *d);
	bool foreign = c->type == CHANNEL_PROGRAM;
	CLEANUP(strs_finish) struct strs argv = {0}, env = {0};
	struct child_spec spec = {.input = json,
		.input_len = strlen(json),
		.out_max = OUTPUT_MAX,
		.err_max = OUTPUT_MAX,
		.deadline_ms = DEADLINE_MS};

	*d = (struct delivery){.core = core, .fn = fn, .arg = arg};
	d->channel = xstrdup(c->name ? c->name : "heartbeat");
	d->started_ms = clock_mono(core->clock);
	d->result.config_hash = delivery_config_hash(c);
	make_argv(&argv, c, core->paths.self);
	make_env(&env, c);
	spec.argv = (const char *const *)argv.v;
	spec.env = (const char *const *)env.v;
	if (foreign && c->secret && secret_file_read(&d->secret, c->secret, &d->error))
		d->result.end = DELIVERY_REFUSED;
	else if (child_start(&d->child, core->loop, &spec, on_child, d, &d->error))
		d->result.end =
			foreign && d->error.code == ERR_MISSING ? DELIVERY_REFUSED : DELIVERY_LATER;
	if (d->result.end != DELIVERY_DONE)
		d->timer = loop_timer_add(core->loop, 0, report_result, d);
	return d;
}

static void add_file_version(struct buf *out, const char *path)
{
	struct stat st;

	if (path && !stat(path, &st))
		buf_addf(out, " %ju %jo %jd %jd.%ld", (uintmax_t)st.st_ino, (uintmax_t)st.st_mode,
			(intmax_t)st.st_size, (intmax_t)st.st_ctim.tv_sec, st.st_ctim.tv_nsec);
}

char *delivery_config_hash(const struct notify_channel *c)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	char hash[SHA256_HEX];

	make_argv(&argv, c, PACKAGE_STRING);
	shell_quote_argv(&text, &argv);
	add_file_version(&text, c->secret);
	add_file_version(&text, c->run.n ? c->run.v[0] : NULL);
	sha256_hex(hash, buf_str(&text), text.len);
	return xstrdup(hash);
}
