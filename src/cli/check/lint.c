#include "config.h"

#include "cli/check/lint.h"

#include <stdarg.h>
#include <string.h>

#include "cli/check/directory.h"
#include "cli/check/sample_files.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/check/argv.h"
#include "config/check/params.h"
#include "config/estate.h"
#include "config/runner/runner.h"
#include "config/gate/gate.h"
#include "judge/worker/oneshot.h"

#define FILE_MAX ((size_t)1 << 20)

struct lint {
	const struct check_lint_spec *spec;
	FILE *out;
	struct check check;
	struct doc *body; /* the parsed check.yml */
	bool faulty;
};

static void __attribute__((format(printf, 2, 3))) report_fault(struct lint *l, const char *fmt, ...)
{
	CLEANUP(buf_finish) struct buf text = {0};
	va_list ap;

	va_start(ap, fmt);
	buf_vaddf(&text, fmt, ap);
	va_end(ap);
	fprintf(l->out, "%s: %s\n", l->check.name, buf_str(&text));
	l->faulty = true;
}

static const char *const headings[] = {"## What it means", "## How bad", "## Look first", "## Fix",
	"## Verify", "## Roll back", "## Stop and wake somebody"};

/* Require the standard runbook headings in order, so that a hurried reader knows where to look. */
static void lint_headings(struct lint *l, const char *text)
{
	const size_t count = sizeof headings / sizeof *headings;
	CLEANUP(strs_finish) struct strs lines = {0};
	size_t next = 0;

	strs_split(&lines, text, '\n');
	if (!lines.n || !str_starts(lines.v[0], "# "))
		report_fault(l, "the runbook must begin with a title (# ...)");
	for (size_t i = 0; i < lines.n; i++) {
		if (!str_starts(lines.v[i], "## "))
			continue;
		if (next < count && str_eq(lines.v[i], headings[next]))
			next++;
		else if (next < count)
			report_fault(l, "the runbook has \"%s\" where \"%s\" should be", lines.v[i],
				headings[next]);
		else
			report_fault(
				l, "the runbook has \"%s\" after its last heading", lines.v[i]);
	}
	if (next < count)
		report_fault(l, "the runbook has no \"%s\"", headings[next]);
}

static void lint_runbook(struct lint *l)
{
	CLEANUP_FREE char *path = xasprintf("%s/%s.md", l->spec->runbooks, l->check.runbook);
	CLEANUP(buf_finish) struct buf text = {0};

	if (file_read(&text, path, FILE_MAX, NULL))
		report_fault(l, "there is no runbook %s", path);
	else
		lint_headings(l, buf_str(&text));
}

/* True for a sudo command that only lists rights, such as "sudo -l" or "sudo -n -l -U max". */
static bool only_lists_rights(const struct strs *argv)
{
	bool lists = false;

	if (!str_eq(path_base(argv->v[0]), "sudo"))
		return false;
	for (size_t i = 1; i < argv->n; i++) {
		const char *word = argv->v[i];

		if (str_eq(word, "-l") || str_eq(word, "-ll"))
			lists = true;
		else if (str_eq(word, "-U") && i + 1 < argv->n)
			i++;
		else if (!str_eq(word, "-n"))
			return false;
	}
	return lists;
}

/* Return the program that does the work: the first word, or the program that opsdeck-as runs. */
static const char *tool_of(const struct strs *argv)
{
	return path_base(argv->v[argv->n > 2 && str_eq(argv->v[0], RUN_AS) ? 2 : 0]);
}

static void lint_tool(struct lint *l, const struct check_command *cmd)
{
	static const char *const pagers[] = {
		"less", "more", "most", "pg", "man", "watch", "top", NULL};
	static const char *const runners[] = {"sh", "bash", "dash", "zsh", "ksh", "fish", "csh",
		"eval", "xargs", "sudo", "su", "doas", "runuser", "opsdeck-as", "nohup", "script",
		"ssh", NULL};
	const char *tool = tool_of(&cmd->argv);

	if (str_eq(tool, "setpriv"))
		report_fault(l, "command %s: setpriv leaves root's descriptors open: use " RUN_AS,
			cmd->name);
	if (str_eq(cmd->argv.v[0], RUN_AS) && !cmd->sudo)
		report_fault(l, "command %s: opsdeck-as needs sudo: true", cmd->name);
	if (str_in(tool, pagers))
		report_fault(
			l, "command %s: %s waits for somebody to press a key", cmd->name, tool);
	if (str_in(tool, runners) && !only_lists_rights(&cmd->argv))
		report_fault(l,
			"command %s: %s can run any command: call the tool itself, or use a script "
			"beside check.yml",
			cmd->name, tool);
}

static void lint_words(struct lint *l, const struct check_command *cmd)
{
	static const char *const operators[] = {
		"|", "||", "&&", ";", ">", ">>", "<", "2>&1", "&", NULL};
	static const char *const pager[] = {"--pager", "--paginate", NULL};

	for (size_t i = 1; i < cmd->argv.n; i++) {
		const char *word = cmd->argv.v[i];

		if (str_in(word, operators) || strstr(word, "$(") || strchr(word, '`'))
			report_fault(l,
				"command %s: \"%s\" needs a shell, but commands run without one",
				cmd->name, word);
		if (str_in(word, pager))
			report_fault(l, "command %s: %s starts a pager", cmd->name, word);
	}
}

static void lint_commands(struct lint *l)
{
	int64_t total_ms = 0;

	for (size_t i = 0; i < l->check.command_count; i++) {
		const struct check_command *cmd = &l->check.commands[i];

		if (!cmd->script && cmd->argv.n)
			lint_tool(l, cmd);
		lint_words(l, cmd);
		total_ms += cmd->timeout_ms;
	}
	if (total_ms > l->check.every_ms)
		report_fault(l,
			"the check's commands may take %lld s together, but it runs every %lld s: "
			"lower their timeouts, or raise `every`",
			(long long)total_ms / 1000, (long long)l->check.every_ms / 1000);
}

/*
 * Add to `used` the params that a command's argument mentions. `each` is the list param that the
 * command iterates over, or NULL.
 */
static void word_params(struct lint *l, struct strs *used, const char *word, const char *each)
{
	const struct doc *list = each ? doc_get(doc_get(l->body, "params"), each) : NULL;
	CLEANUP(strs_finish) struct strs names = {0}, with_fallback = {0};

	check_argv_params(&names, &with_fallback, word);
	for (size_t i = 0; i < names.n; i++) {
		const char *name = names.v[i];

		if (params_is_builtin(name) || str_eq(name, "each") || str_eq(name, "each.name"))
			continue;
		if (strs_has(&with_fallback, name))
			report_fault(l, "move the default of {%s} to its declaration under params",
				name);
		if (!str_starts(name, "each."))
			strs_add(used, name);
		else if (!doc_get(doc_get(list, "keys"), name + strlen("each.")))
			report_fault(l, "{%s} is not declared under the keys of its list", name);
	}
}

static void command_params(struct lint *l, struct strs *used, const struct check *c)
{
	for (size_t i = 0; i < c->command_count; i++) {
		const struct check_command *cmd = &c->commands[i];

		if (cmd->each)
			strs_add(used, cmd->each);
		for (size_t k = 0; k < cmd->argv.n; k++)
			word_params(l, used, cmd->argv.v[k], cmd->each);
	}
}

/* Add to `used` each param name that follows the prefix `before` in the check's JSON. */
static void program_params(struct lint *l, struct strs *used, const char *before)
{
	const char *s = l->check.body;
	char *name;

	while ((name = params_next_use(&s, before))) {
		if (doc_get(doc_get(doc_get(l->body, "params"), name), "default") &&
			str_starts(s, " //"))
			report_fault(l, "the param %s has a default: remove the // after it", name);
		strs_take(used, name);
	}
}

static void lint_params(struct lint *l)
{
	const struct doc *declared = doc_get(l->body, "params");
	CLEANUP(strs_finish) struct strs used = {0};

	command_params(l, &used, &l->check);
	word_params(l, &used, doc_get_str(doc_get(l->body, "baseline"), "root", ""), NULL);
	program_params(l, &used, "$params.");
	program_params(l, &used, "$params[\\\"");
	program_params(l, &used, "$params; \\\"");
	for (size_t i = 0; i < doc_len(declared); i++)
		if (!strs_has(&used, doc_key(declared, i)))
			report_fault(
				l, "the param %s is declared but not used", doc_key(declared, i));
	strs_sort(&used);
	for (size_t i = 0; i < used.n; i++)
		if (!doc_get(declared, used.v[i]) && (!i || !str_eq(used.v[i - 1], used.v[i])))
			report_fault(
				l, "the param %s is used but not declared under params", used.v[i]);
}

/* ---- root's commands on the hosts of the ops repo ---- */

static void lint_host(struct lint *l, const struct host *h)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	struct err e;

	if (gate_check_entries(&lines, &l->check, h, true, &e))
		report_fault(l, "host %s: %s", h->name, e.msg);
}

static void lint_sudo(struct lint *l)
{
	struct estate *in = NULL;
	struct err e = {0};

	if (!l->spec->repo)
		return;
	if (estate_load_dir(&in, l->spec->repo, l->spec->datadir, NULL, &e)) {
		report_fault(l, "the ops repo cannot be read: %s", e.msg);
		return;
	}
	for (size_t i = 0; i < in->fleet->host_count; i++) {
		const struct host *h = &in->fleet->hosts[i];

		if (check_applies(&l->check, h) && !l->check.on_bastion)
			lint_host(l, h);
	}
	estate_free(in);
}

static void lint_programs(struct lint *l)
{
	struct judge_worker *worker;
	struct err e = {0};

	if (judge_worker_new(&worker, &l->check, &e))
		report_fault(l, "%s", e.msg);
	judge_worker_free(worker);
}

static void lint_metrics(struct lint *l)
{
	const struct doc *metrics = doc_get(l->body, "metrics");

	for (size_t i = 0; i < doc_len(metrics); i++)
		if (!doc_get(doc_at(metrics, i), "unit"))
			report_fault(l, "metric %s has no unit",
				doc_get_str(doc_at(metrics, i), "name", "?"));
}

/* Collect the states that a check's samples expect. */
static void expected_states(struct lint *l, struct strs *states)
{
	CLEANUP(sample_files_finish)
	struct sample_files files = sample_files_read(l->spec->dir, l->check.name);

	for (size_t i = 0; i < files.n; i++) {
		if (files.v[i].error)
			report_fault(l, "%s", files.v[i].error);
		strs_add(states, doc_get_str(doc_get(files.v[i].yaml, "expected"), "state", ""));
	}
}

static void lint_samples(struct lint *l)
{
	const struct doc *rules = doc_get(l->body, "rules");
	CLEANUP(strs_finish) struct strs wanted = {0}, states = {0};

	strs_add(&wanted, "ok");
	strs_add(&wanted, "unknown");
	if (l->check.baseline != BASELINE_NONE)
		strs_add(&wanted, "drift");
	for (size_t i = 0; i < doc_len(rules); i++) {
		const char *state = doc_get_str(doc_at(rules, i), "state", "");

		strs_add_once(&wanted, state);
	}
	expected_states(l, &states);
	for (size_t i = 0; i < wanted.n; i++)
		if (!strs_has(&states, wanted.v[i]))
			report_fault(l, "no sample has the state %s", wanted.v[i]);
}

static void lint_one(struct lint *l)
{
	if (!l->check.system)
		report_fault(
			l, "the key `system` is missing: name the software that the check watches");
	lint_runbook(l);
	if (l->check.builtin)
		return;
	lint_programs(l);
	lint_commands(l);
	lint_params(l);
	lint_metrics(l);
	lint_samples(l);
	lint_sudo(l);
}

static int lint_check(const struct check_lint_spec *spec, const char *name, FILE *out)
{
	struct lint l = {.spec = spec, .out = out};
	struct err e = {0};
	int status = 2;

	if (check_dir_read(&l.check, spec->dir, name, &e) ||
		json_read(&l.body, l.check.body, strlen(l.check.body), "check.yml", &e)) {
		fprintf(out, "%s: %s\n", name, e.msg);
	} else {
		lint_one(&l);
		status = l.faulty;
	}
	doc_free(l.body);
	check_finish(&l.check);
	return status;
}

int check_lint_main(const struct strs *names, const struct check_lint_spec *spec, FILE *out)
{
	CLEANUP(strs_finish) struct strs all = {0};
	struct err e = {0};
	int status = 0;

	if (check_dir_names(&all, spec->dir, names, &e)) {
		fprintf(out, "%s\n", e.msg);
		return 2;
	}
	for (size_t i = 0; i < all.n; i++) {
		int one = lint_check(spec, all.v[i], out);

		status = one > status ? one : status;
	}
	if (!status)
		fprintf(out, "%zu %s: no fault\n", all.n, all.n == 1 ? "check" : "checks");
	return status;
}
