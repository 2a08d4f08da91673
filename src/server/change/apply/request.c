#include "config.h"

#include "server/change/apply/request.h"

#include <string.h>

#include "base/mem.h"
#include "config/gate/gate.h"
#include "config/runner/files.h"

#define OUT_MAX ((size_t)16 << 20)
#define ERR_MAX ((size_t)64 << 10)
#define REFUSED_STATUS 3
#define TOO_SLOW_STATUS 124
#define OWN_RUNNER "/bin/sh \"$copy/opsdeck-host\" -C \"$copy\" "
#define GREETING "opsdeck-host " RUNNER_VERSION "\n"

/* Return a script that calls the runner under the server's own account. Caller frees. */
static char *own_script(const struct apply_env *env, const struct runner_request *r)
{
	CLEANUP_FREE char *directory = runner_own_dir(env->state, r->host);
	struct buf script = {0};
	struct err e;

	if (runner_copy(directory, env->catalogue, r->host, &e)) {
		shell_assign(&script, "error", e.msg);
		buf_adds(&script, "echo \"$error\" >&2; exit 1\n");
	}
	shell_assign(&script, "copy", directory);
	if (r->permit)
		buf_addf(&script, OWN_RUNNER "permit %s 600 %s </dev/null || exit\n", r->permit,
			r->host->name);
	buf_addf(&script, OWN_RUNNER "%s", r->identity == IDENTITY_READ ? "look" : "apply");
	return buf_take(&script);
}

struct transport_run *runner_send(const struct apply_env *env, const struct runner_request *r,
	transport_done_fn *fn, void *arg)
{
	struct transport *t = env->transports[r->host->transport];
	CLEANUP_FREE char *input = xasprintf(RUNNER_VERSION " %s", r->text);
	/* Log only the request's first word: the rest can hold the job's nonce, and secrets. */
	CLEANUP_FREE char *purpose =
		xasprintf("runner %.*s", (int)strcspn(r->text, " \n"), r->text);
	CLEANUP_FREE char *script =
		host_is_own_account(r->host) ? own_script(env, r) : gate_script(r->identity);

	return t->ops->start(t,
		&(struct transport_spec){.host = r->host,
			.identity = r->identity,
			.purpose = purpose,
			.new_login = r->new_login,
			.aside = r->aside,
			.script = script,
			.to_gate = true,
			.input = input,
			.input_len = r->in_socket ? 0 : strlen(input),
			.in_socket = r->in_socket,
			.out_socket = r->out_socket,
			.out_max = OUT_MAX,
			.err_max = ERR_MAX,
			.deadline_ms = r->host->deadline_ms + r->wait_ms,
			.waits_its_turn = r->waits_its_turn},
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
	const char *message = last_line(buf_str(&r->err));
	int width = (int)strcspn(message, "\n");

	if (r->exit_status == REFUSED_STATUS && str_starts(message, RUNNER_REFUSED))
		return err_set(e, ERR_INPUT, "%.*s", width - (int)strlen(RUNNER_REFUSED),
			message + strlen(RUNNER_REFUSED));
	if (!greeted && (r->exit_status == GATE_MISSING_STATUS ||
				r->exit_status == TRANSPORT_REFUSED_STATUS))
		return err_set(e, ERR_MISSING, "%.*s: run `opsdeck host enrol %s`",
			width > 300 ? 300 : width, message, h->name);
	if (greeted && r->exit_status == TOO_SLOW_STATUS)
		return err_set(e, ERR_FAIL,
			"the host took too long to look at this: try again when it is less busy");
	if (r->exit_status || !greeted)
		return err_set(e, ERR_FAIL,
			"opsdeck's runner on the host failed with exit status %d%s%.*s",
			r->exit_status, width ? ": " : "", width, message);
	return 0;
}

int runner_answer(
	struct strs *lines, const struct host *h, const struct transport_result *r, struct err *e)
{
	/* Skip whatever a login shell has printed before the runner's greeting. */
	const char *greeting = strstr(buf_str(&r->out), GREETING);

	if (!r->ended) {
		*e = r->error;
		if (e->code == ERR_INPUT || e->code == ERR_MISSING)
			e->code = ERR_UNREACHABLE;
		return -1;
	}
	if (r->out.overflow)
		return err_set(e, ERR_LIMIT, "opsdeck's runner on the host printed too much");
	if (greeting)
		strs_split(lines, greeting + strlen(GREETING), '\n');
	if (!judge_exit(h, r, greeting, e))
		return 0;
	redact_err(&redact_keyless, e);
	return -1;
}

void runner_word_refusal(
	struct err *e, const struct transport_result *r, const struct step_facts *declared)
{
	const char *last = last_line(buf_str(&r->err));
	CLEANUP_FREE char *line = xstrndup(last, strcspn(last, "\n")), *text = NULL;

	if (e->code != ERR_INPUT || !str_starts(line, RUNNER_REFUSED))
		return;
	text = step_facts_word_refusal(declared, line + strlen(RUNNER_REFUSED));
	err_set(e, ERR_INPUT, "%s", text);
	redact_err(&redact_keyless, e);
}
