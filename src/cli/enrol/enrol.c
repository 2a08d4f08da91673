#include "config.h"

#include "cli/enrol/enrol.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/mem.h"
#include "client/client.h"
#include "client/sign.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/steps.h"
#include "config/proposal/review.h"

static bool any_left(const struct enrol *en)
{
	return enrol_next(en, &(size_t){0});
}

static int survey_hosts(struct enrol *en, struct err *e)
{
	if (enrol_choose(en, e))
		return -1;
	out_printf("Looking at %zu host%s with your own ssh%s. Nothing changes before you agree.\n",
		en->host_count, en->host_count == 1 ? "" : "s",
		en->options->no_sudo ? "" : " and sudo");
	fflush(stdout);
	return enrol_log_in(en, e) || enrol_plan(en, e) ? -1 : enrol_check_commit(en, e);
}

/* Show the difference to the accepted file, so that edits by hand are seen too. */
static bool show_fleet(struct buf *out, const struct enrol *en)
{
	CLEANUP(strmap_finish) struct strmap files = {0};

	strmap_set(&files, "fleet.yml", buf_str(&en->new_text));
	return clone_diff(out, &en->clone, &files);
}

static int confirm_plan(struct enrol *en, struct err *e)
{
	CLEANUP(buf_finish) struct buf details = {.max = (size_t)-1}, summary = {.max = (size_t)-1};
	bool edits = show_fleet(&details, en), installs = enrol_show_install(&details, en);

	enrol_summarize_plan(&summary, en);
	return console_agree(buf_str(&summary), buf_str(&details), "yes", "make the changes",
		en->options->assume_yes || !(edits || installs), e);
}

static char last_words[512];

static void on_interrupt(int number)
{
	[[maybe_unused]] ssize_t written = write(STDOUT_FILENO, last_words, strlen(last_words));

	signal(number, SIG_DFL);
	raise(number);
}

/* From now on, Ctrl-C says which hosts are enrolled, and `rest`. With NULL it is silent again. */
static void explain_interrupt(const struct enrol *en, const char *rest)
{
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP_FREE char *list = NULL;
	const struct enrol_host *h;

	if (signal(SIGINT, SIG_IGN) == SIG_IGN)
		return;
	for (size_t i = 0; (h = enrol_next(en, &i));)
		strs_add(&names, h->name);
	list = strs_join_first(&names, 3);
	snprintf(last_words, sizeof last_words, "\n%.300s %s enrolled. %s\n", list,
		names.n == 1 ? "is" : "are", rest ? rest : "");
	signal(SIGINT, rest && names.n ? on_interrupt : SIG_DFL);
}

static int sweep_hosts(const struct enrol *en, struct err *e)
{
	return client_call(
		en->clone.client, REQUEST_SWEEP, enrol_affected(en), NULL, NULL, NULL, e);
}

static void set_key_lines(struct doc *args, const struct enrol *en)
{
	CLEANUP(strs_finish) struct strs all = {0};
	const struct enrol_host *h;

	enrol_root_lines(&all, en);
	for (size_t i = 0; (h = enrol_next(en, &i));) {
		CLEANUP(strmap_finish) struct strmap lines = {0};

		enrol_key_lines(&lines, en, h);
		strs_copy(&all, &lines.values);
	}
	doc_set_strs(args, "keys", &all);
}

static void set_logins(struct doc *args, const struct enrol *en)
{
	struct doc *logins = doc_new_map();
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));) {
		CLEANUP_FREE char *entry =
			h->origin ? xasprintf("%s %s", h->login, h->origin) : NULL;

		if (entry)
			doc_set_str(logins, h->name, entry);
	}
	doc_set(args, "logins", logins);
}

static void set_new_watch(struct doc *args, const struct enrol *en)
{
	struct doc *paths = doc_new_map();
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		doc_set_strs(paths, h->name, &h->new_watch);
	doc_set(args, "new_watch", paths);
}

/* Warn about non-public files whose contents go into git because the boundary allows reading. */
static void add_closed_files(struct buf *out, const struct enrol *en, const char *details)
{
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		for (size_t k = 0; h->boundary && k < h->host->watch.n; k++) {
			const char *path = h->host->watch.v[k];
			CLEANUP_FREE char *line = xasprintf("read %s", path);

			if (strstr(h->boundary, line) && strstr(details, path) &&
				!strstr(path, "authorized_keys"))
				buf_addf(out,
					"  not public on %s, so check it for secrets first: %s\n",
					h->name, path);
		}
}

static int summarize_adoption(struct buf *out, const struct doc *answer, struct err *e)
{
	CLEANUP(review_finish) struct review v = {0};
	int64_t n = doc_get_int(answer, "files", 0);

	if (review_from_answer(&v, answer, e))
		return -1;
	buf_addf(out,
		"\nWhat the hosts have now becomes their references: %lld file%s of accounts,\n"
		"ports, services, jobs and settings. They go into git, with the secrets hidden\n"
		"that opsdeck recognises. From then on, any difference is drift.\n",
		(long long)n, n == 1 ? "" : "s");
	for (size_t i = 0; i < v.line_count; i++)
		if (v.lines[i].type == REVIEW_WARN)
			buf_addf(out, "  left out: %s\n", v.lines[i].text);
	return 0;
}

/* Adopt only missing references, newly watched files, opsdeck's own SSH keys and the operator's
 * login: enrolling again must not hide drift. */
static int adopt_references(struct enrol *en, struct err *e)
{
	CLEANUP(doc_freep) struct doc *review = NULL, *result = NULL;
	CLEANUP(buf_finish) struct buf text = {0}, summary = {0};
	struct doc *args = enrol_affected(en);

	doc_set_bool(args, "missing", true);
	set_key_lines(args, en);
	set_logins(args, en);
	set_new_watch(args, en);
	if (client_call(en->clone.client, REQUEST_REVIEW_ADOPT, args, NULL, NULL, &review, e))
		return err_prefix(e, "the hosts are enrolled, but you must enrol them again to "
				     "adopt their references");
	if (!doc_get_int(review, "files", 0))
		return 0;
	if (out_add_review(&text, review, e) || summarize_adoption(&summary, review, e))
		return -1;
	add_closed_files(&summary, en, buf_str(&text));
	if (console_agree(buf_str(&summary), buf_str(&text), "adopt", "commit them",
		    en->options->assume_yes, NULL)) {
		out_printf("Nothing was adopted. `opsdeck drift adopt` can take single hosts and "
			   "checks.\n");
		return 0;
	}
	args = doc_new_map();
	doc_set_str(args, "review_hash", doc_get_str(review, "review_hash", ""));
	doc_set_str(args, "reason",
		"Written by `opsdeck host enrol`: the state in which the hosts were found.");
	if (sign_call(
		    en->clone.client, REQUEST_ADOPT, args, en->clone.dir, NULL, NULL, &result, e) ||
		clone_pull(&en->clone, e))
		return -1;
	explain_interrupt(en, "You need not wait for the checks.");
	return sweep_hosts(en, e);
}

static int apply_plan(struct enrol *en, struct err *e)
{
	if (confirm_plan(en, e))
		return -1;
	out_printf("Installing ...\n");
	fflush(stdout);
	enrol_install(en);
	if (!any_left(en))
		return 0;
	/*
	 * Give the server the host keys of existing hosts only after the commit. Otherwise the
	 * server would try its old login, which the host would log as an attack.
	 */
	if (enrol_make_fleet(en, e) || enrol_give_keys(en, true, e) || enrol_commit(en, e) ||
		enrol_give_keys(en, false, e))
		return -1;
	explain_interrupt(en, "To adopt missing references, enrol again.");
	out_printf("fleet.yml is accepted at %.12s. Checking the hosts ...\n", en->clone.head.tip);
	fflush(stdout);
	if (enrol_settle_logins(en, e))
		return -1;
	if (!any_left(en))
		return 0;
	return sweep_hosts(en, e) ? -1 : adopt_references(en, e);
}

int enrol_run(struct doc **report, struct client *client, const struct enrol_options *options,
	struct err *e)
{
	CLEANUP(enrol_finish) struct enrol en = {0};
	bool failed;

	*report = NULL;
	if (enrol_init(&en, client, options, e))
		return -1;
	if (en.clone.accepted && en.clone.accepted->old_names.check)
		out_note(
			"sites and other services are not watched yet, because the ops repo has an "
			"older format: run `opsdeck repo upgrade`, and then enrol the hosts again");
	failed = survey_hosts(&en, e) || (any_left(&en) && apply_plan(&en, e));
	explain_interrupt(&en, NULL);
	return failed ? -1 : enrol_report(report, &en, e);
}
