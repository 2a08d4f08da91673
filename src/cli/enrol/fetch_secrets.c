#include "config.h"

#include "cli/enrol/fetch_secrets.h"

#include <string.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/yaml.h"
#include "cli/console/console.h"
#include "config/proposal/job.h"
#include "config/proposal/review.h"

#define SETTINGS_MAX ((size_t)1 << 20)
#define VALUE_MAX ((size_t)64 << 10)
#define TYPED_MAX 4096 /* a terminal cuts off longer lines */

/* Look up the command for a secret. `argv` stays empty if the approver can type the value. */
static int read_command(struct strs *argv, const char *name, struct err *e)
{
	CLEANUP_FREE char *path = user_config_path("secrets.yml");
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(doc_freep) struct doc *top = NULL;
	char *program;

	if (path && file_exists(path) &&
		(file_read(&text, path, SETTINGS_MAX, e) ||
			yaml_read(&top, buf_str(&text), text.len, path, e)))
		return -1;
	if (!doc_get(top, name) && console_is_terminal())
		return 0;
	if (!doc_strs(argv, doc_get(top, name)) || !argv->n)
		return err_set(e, ERR_INPUT,
			"%s has no command for the secret %s; add a line like this one: %s: [pass, "
			"show, NAME]",
			path ? path : "secrets.yml", name, name);
	program = *argv->v[0] == '/' ? xstrdup(argv->v[0]) : tool_find(argv->v[0]);
	if (!program)
		return err_set(e, ERR_INPUT, "%s: %.100s is not installed", path, argv->v[0]);
	free(argv->v[0]);
	argv->v[0] = program;
	return 0;
}

/* Name the repository that the review has given for the secret, if any. Caller frees. */
static char *question_for(const char *name, const struct review *v)
{
	for (size_t i = 0; i < v->line_count; i++) {
		const struct strmap *fields = &v->lines[i].fields;

		if (str_eq(v->lines[i].code, "password-of") &&
			str_eq(strmap_get(fields, "secret"), name) &&
			strmap_get(fields, "repository"))
			return xasprintf("Password of the repository %.200s:",
				strmap_get(fields, "repository"));
	}
	return xasprintf("Value of the secret %s (one line):", name);
}

static int ask_for_secret(
	struct doc *secrets, const char *name, const struct review *v, struct err *e)
{
	CLEANUP_FREE char *question = question_for(name, v);
	char line[TYPED_MAX];
	bool given =
		console_ask_secret(question, line, sizeof line) && file_is_text(line, strlen(line));

	if (given)
		doc_set(secrets, name, doc_new_strn(line, strcspn(line, "\n")));
	explicit_bzero(line, sizeof line);
	if (given)
		return 0;
	return err_set(e, ERR_INPUT,
		"the secret %s needs a value: type one, or add a command to secrets.yml", name);
}

/* Run the command that prints a secret. Strip the final newline, unless there are several lines. */
static int fetch_one(struct doc *secrets, const char *name, const struct review *v, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(child_result_finish) struct child_result r = {0};
	const char *value;
	size_t n;

	if (read_command(&argv, name, e))
		return -1;
	if (!argv.n)
		return ask_for_secret(secrets, name, v, e);
	if (child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .env = (const char *const *)environ,
			    .out_max = VALUE_MAX,
			    .terminal = true},
		    e))
		return -1;
	value = buf_str(&r.out);
	n = r.out.len - (r.out.len && strchr(value, '\n') == value + r.out.len - 1);
	if (r.exit_status)
		return err_set(e, ERR_FAIL, "the command for the secret %s ended with status %d",
			name, r.exit_status);
	if (!n || r.out.overflow || !file_is_text(value, n))
		return err_set(e, ERR_FAIL,
			"the command for the secret %s must print a text of at most %zu KiB", name,
			VALUE_MAX >> 10);
	doc_set(secrets, name, doc_new_strn(value, n));
	return 0;
}

int fetch_secrets(struct doc *args, const struct doc *answer, struct err *e)
{
	CLEANUP(review_finish) struct review review = {0};
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP(doc_freep) struct doc *secrets = doc_new_map();

	if (doc_get(args, "secrets") || !doc_strs(&names, doc_get(answer, "fetch")) ||
		!str_eq(doc_get_str(answer, "review_hash", ""),
			doc_get_str(args, "review_hash", NULL)))
		return err_set(e, ERR_REFUSED,
			"the server asks for secrets for another review than the one that you "
			"approved: do not trust this server");
	if (review_from_answer(&review, answer, e))
		return -1;
	for (size_t i = 0; i < names.n; i++) {
		if (!name_is_valid(names.v[i]) || !job_review_fetches(&review, names.v[i]))
			return err_set(e, ERR_REFUSED,
				"the server asks for a secret that the review did not show: do not "
				"trust this server");
		if (fetch_one(secrets, names.v[i], &review, e))
			return -1;
	}
	doc_set(args, "secrets", TAKE(secrets));
	return 0;
}
