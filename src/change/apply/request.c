#include "config.h"

#include "change/apply/request.h"

#include <string.h>

#include "base/mem.h"
#include "estate/runner/runner.h"
#include "estate/sudo/wrapper.h"

#define OUT_MAX ((size_t)16 << 20)
#define ERR_MAX ((size_t)64 << 10)
#define REFUSED_STATUS 3
#define GREETING "opsdeck-host " RUNNER_VERSION "\n"

/* `arguments` are words without specials. */
static void add_call(struct buf *script, const struct apply_env *env,
	const struct runner_request *r, const char *arguments)
{
	CLEANUP_FREE char *folder = runner_own_folder(env->state, r->host);
	CLEANUP(strs_finish) struct strs argv = {0};

	if (host_is_own_account(r->host)) {
		strs_add(&argv, "/bin/sh");
		strs_addf(&argv, "%s/opsdeck-host", folder);
		strs_add(&argv, "-C");
		strs_add(&argv, folder);
		strs_split(&argv, arguments, ' ');
		shell_quote_argv(script, &argv);
		return;
	}
	strs_add(&argv, RUNNER);
	strs_split(&argv, arguments, ' ');
	sudo_wrapper_call(script, &argv, "", r->finishes ? SUDO_FINISH : 0u);
}

struct transport_run *runner_send(const struct apply_env *env, const struct runner_request *r,
	transport_done_fn *fn, void *arg)
{
	struct transport *t = env->transports[r->host->transport];
	CLEANUP_FREE char *input = xasprintf(RUNNER_VERSION " %s", r->text);
	CLEANUP(buf_finish) struct buf script = {0};

	if (r->before)
		buf_addf(&script, "(\n%s) </dev/null\n", r->before);
	if (!host_is_own_account(r->host))
		sudo_wrapper_define(&script, r->host->sudo, r->host->name);
	if (r->permit) {
		CLEANUP_FREE char *permit = xasprintf("permit %s 600 %s", r->permit, r->host->name);

		add_call(&script, env, r, permit);
		buf_adds(&script, " </dev/null || exit\n");
	}
	add_call(&script, env, r, runner_mode(r->identity));
	return t->ops->start(t,
		&(struct transport_spec){.host = r->host,
			.identity = r->identity,
			.new_login = r->new_login,
			.aside = r->aside,
			.script = buf_str(&script),
			.input = input,
			.input_len = strlen(input),
			.out_max = OUT_MAX,
			.err_max = ERR_MAX,
			.deadline_ms = r->host->deadline_ms + r->wait_ms},
		fn, arg);
}

static const char *last_line(const char *text)
{
	const char *last = "";

	for (; *(text += strspn(text, "\r\n")); text += strcspn(text, "\n"))
		last = text;
	return last;
}

static int judge_exit(
	const struct host *h, const struct transport_result *r, bool greeted, struct err *e)
{
	const char *said = last_line(buf_str(&r->err));
	int width = (int)strcspn(said, "\n");

	if (r->exit_status == REFUSED_STATUS && str_starts(said, RUNNER_REFUSED))
		return err_set(e, ERR_INPUT, "%.*s", width - (int)strlen(RUNNER_REFUSED),
			said + strlen(RUNNER_REFUSED));
	if (!greeted && sudo_not_called(said))
		return err_set(e, ERR_MISSING, "%.*s", width, said);
	if (!greeted && (r->exit_status == 127 || sudo_refused(buf_str(&r->err))))
		return err_set(e, ERR_MISSING, "%.*s: run `opsdeck host enrol %s`",
			width > 300 ? 300 : width, said, h->name);
	if (r->exit_status || !greeted)
		return err_set(e, ERR_FAIL, "the runner failed with exit status %d%s%.*s",
			r->exit_status, width ? ": " : "", width, said);
	return 0;
}

int runner_answer(
	struct strs *lines, const struct host *h, const struct transport_result *r, struct err *e)
{
	/* A login shell may print something first. */
	const char *greeting = strstr(buf_str(&r->out), GREETING);

	if (!r->ended) {
		*e = r->error;
		if (e->code == ERR_INPUT || e->code == ERR_MISSING)
			e->code = ERR_UNREACHABLE;
		return -1;
	}
	if (r->out.overflow)
		return err_set(e, ERR_LIMIT, "the runner printed too much");
	if (greeting)
		strs_split(lines, greeting + strlen(GREETING), '\n');
	if (!judge_exit(h, r, greeting, e))
		return 0;
	redact_err(&redact_keyless, e);
	return -1;
}

void host_ask(const struct apply_env *env, const struct host *host, struct buf *script,
	transport_done_fn *fn, void *arg)
{
	struct transport *t = env->transports[host->transport];

	t->ops->start(t,
		&(struct transport_spec){.host = host,
			.identity = IDENTITY_READ,
			.script = buf_str(script),
			.out_max = (size_t)1 << 20,
			.err_max = ERR_MAX,
			.deadline_ms = host->deadline_ms},
		fn, arg);
	buf_finish(script);
}
