#include "config.h"

#include <inttypes.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/file.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "cli/console/out.h"
#include "server/notify/deliver/payload.h"
#include "server/notify/deliver/secret_file.h"
#include "io/http.h"

#define SENDMAIL "/usr/sbin/sendmail"
#define SENDMAIL_MS 25000 /* sendmail's timeout; below the server's notification timeout */
#define SENDMAIL_OUTPUT_MAX 4096

/* In this file, ERR_UNREACHABLE means that a later try may work. */

static int check_answer(const struct http_answer *a, const char *path, struct err *e)
{
	if (a->status / 100 == 2)
		return 0;
	if (a->status != 408 && a->status != 429 && a->status < 500)
		return err_set(e, ERR_REFUSED,
			"HTTP %ld: check %s, because the notification service refused the message",
			a->status, path);
	if (a->retry_after_s)
		out_printf("retry-after: %" PRId64 "\n", a->retry_after_s);
	return err_set(e, ERR_UNREACHABLE, "HTTP %ld", a->status);
}

static int send_payload(struct http_answer *out, const struct payload_spec *spec, struct err *e)
{
	CLEANUP(http_request_finish) struct http_request request = {0};

	payload_http(&request, spec);
	return http_post(out, &request, e);
}

static int post_http(
	enum channel_type type, const char *path, const struct doc *message, struct err *e)
{
	CLEANUP(endpoint_finish) struct endpoint to = {0};
	struct payload_spec spec = {
		.type = type, .to = &to, .message = message, .now_ms = clock_wall(clock_system())};
	struct http_answer answer;

	if (endpoint_read(&to, path, e) || send_payload(&answer, &spec, e))
		return -1;
	/* Resend a rejected message without details: firewalls block text like "/etc/passwd". */
	if (answer.status == 400 || answer.status == 403 || answer.status == 413) {
		spec.brief = true;
		if (send_payload(&answer, &spec, e))
			return -1;
	}
	return check_answer(&answer, path, e);
}

static int ping(const char *path, struct err *e)
{
	struct http_request request = {0};
	struct http_answer answer;
	CLEANUP(endpoint_finish) struct endpoint to = {0};
	int rc;

	if (endpoint_read(&to, path, e))
		return -1;
	request.url = to.url;
	if (to.token)
		strs_addf(&request.headers, "Authorization: Bearer %s", to.token);
	rc = http_post(&answer, &request, e);
	strs_finish(&request.headers);
	return rc ? -1 : check_answer(&answer, path, e);
}

/* True if sendmail may succeed later. Network failures cause several different exit codes. */
static bool is_temporary(const struct child_result *r)
{
	int status = r->exit_status;

	return r->timed_out || status > 128 || status == EX_TEMPFAIL || status == EX_NOHOST ||
	       status == EX_UNAVAILABLE || status == EX_OSERR || status == EX_IOERR;
}

static int run_sendmail(const char *text, const char *from, struct err *e)
{
	const char *const argv[] = {SENDMAIL, "-i", "-t", from ? "-f" : NULL, from, NULL};
	const struct child_spec spec = {.argv = argv,
		.env = (const char *const *)environ,
		.input = text,
		.input_len = strlen(text),
		.out_max = SENDMAIL_OUTPUT_MAX,
		.err_max = SENDMAIL_OUTPUT_MAX,
		.deadline_ms = SENDMAIL_MS};
	CLEANUP(child_result_finish) struct child_result r = {0};

	if (!file_exists(SENDMAIL))
		return err_set(
			e, ERR_MISSING, "there is no " SENDMAIL ": install msmtp-mta or postfix");
	if (child_run(&r, &spec, e))
		return -1;
	if (r.exit_status || r.timed_out)
		return err_set(e, is_temporary(&r) ? ERR_UNREACHABLE : ERR_FAIL,
			"sendmail exited with %d: %.*s", r.exit_status,
			(int)strcspn(buf_str(&r.err), "\n"), buf_str(&r.err));
	return 0;
}

static int post_mail(
	const char *recipients, const char *from, const struct doc *message, struct err *e)
{
	bool valid = *recipients && (!from || mail_address_is_valid(from));
	CLEANUP(strs_finish) struct strs to = {0};
	CLEANUP_FREE char *text = NULL;

	strs_split(&to, recipients, ',');
	for (size_t i = 0; i < to.n; i++)
		valid = valid && mail_address_is_valid(to.v[i]);
	text = valid ? payload_mail(message, &to, from) : NULL;
	return text ? run_sendmail(text, from, e)
		    : err_set(e, ERR_INPUT,
			      "write mail addresses plainly, like max@example.org,root");
}

static int post(const struct cmd *c, struct err *e)
{
	const char *target = c->args[1], *from = c->arg_count > 2 ? c->args[2] : NULL;
	enum channel_type type = 0;
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(doc_freep) struct doc *message = NULL;

	while (type < CHANNEL_PROGRAM && !str_eq(channel_types[type], c->args[0]))
		type++;
	if (from && type != CHANNEL_MAIL)
		return err_set(e, ERR_INPUT, "the argument FROM is allowed only for mail");
	if (strstr(target, "://"))
		return err_set(e, ERR_INPUT,
			"put the URL into a file of mode 0600, and give the file's path");
	if (str_eq(c->args[0], "ping"))
		return ping(target, e);
	if (type == CHANNEL_PROGRAM)
		return err_set(e, ERR_INPUT,
			"TYPE must be discord, ntfy, gotify, slack, json, mail or ping");
	if (file_read_stdin(&text, BUF_MAX_DEFAULT, e) ||
		json_read(&message, buf_str(&text), text.len, "standard input", e))
		return -1;
	if (str_empty(doc_get_str(message, "title", NULL)))
		return err_set(e, ERR_INPUT, "the message on standard input needs a title");
	return type == CHANNEL_MAIL ? post_mail(target, from, message, e)
				    : post_http(type, target, message, e);
}

static int run_post(struct cmd *c, struct err *e)
{
	if (!post(c, e))
		return 0;
	if (e->code != ERR_UNREACHABLE)
		return -1;
	out_error("%s", e->msg);
	return EX_TEMPFAIL;
}

const struct cmd_row cmd_post = {
	.name = "post",
	.args = "TYPE TARGET [FROM]",
	.help = "deliver the message on standard input, as a channel does",
	.description =
		"The server runs this for its channels. TARGET is the secret file, or for the type "
		"mail the recipients. The exit status is 75 if a later try may work.",
	.example = "opsdeck post ntfy /etc/opsdeck/ntfy",
	.group = GROUP_HIDDEN,
	.run = run_post,
};
