/* `opsdeck doctor`. src/server/doctor.c has the tests of the ops repo and the hosts. */
#include "config.h"

#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "base/codec/doc.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/common/common.h"
#include "cli/console/out.h"
#include "client/client.h"
#include "io/git/repo.h"

#define SERVER_WAIT_S 45 /* timeout in seconds; allows for the server's startup */

static const struct cmd_option opt_channel = {
	.name = "channel",
	.arg = "[NAME]",
	.help = "test only the channels, or only this one",
};

struct diagnosis {
	struct cmd *cmd;
	struct client *client;
	struct doc *tests;
	const struct doc *first_failure;
};

/* Print and record a test result, a map as handle_doctor returns. Takes ownership of `test`. */
static void add_test(struct diagnosis *d, struct doc *test)
{
	const char *state = doc_get_str(test, "state", "");
	bool failed = str_eq(state, "failed");

	doc_push(d->tests, test);
	if (failed && !d->first_failure)
		d->first_failure = test;
	if (cmd_json(d->cmd))
		return;
	out_printf("%-6s %-15s", failed ? "FAILED" : state, doc_get_str(test, "name", ""));
	out_last(doc_get_str(test, "text", ""));
	fflush(stdout);
}

static void add_result(
	struct diagnosis *d, const char *name, const char *state, const char *text, const char *fix)
{
	struct doc *test = doc_new_map();

	doc_set_str(test, "name", name);
	doc_set_str(test, "state", state);
	doc_set_str(test, "text", text);
	doc_set_str(test, "fix", fix);
	add_test(d, test);
}

static void on_server_hangs(int signo)
{
	static const char text[] =
		"opsdeck: the server hangs: end the process `opsdeck server run` "
		"with kill -KILL, and it will be started again\n";
	ssize_t ignored = write(STDERR_FILENO, text, sizeof text - 1);

	(void)signo;
	(void)ignored;
	_exit(1);
}

static void test_server(struct diagnosis *d)
{
	bool is_unit = d->cmd->paths.system;
	CLEANUP(doc_freep) struct doc *info = NULL;
	const char *fix = NULL;
	struct err e;

	signal(SIGALRM, on_server_hangs);
	alarm(SERVER_WAIT_S);
	if (cmd_connect(d->cmd, &d->client, &e) ||
		client_call(d->client, REQUEST_INFO, NULL, NULL, NULL, &info, &e)) {
		if (is_unit && e.code == ERR_UNREACHABLE)
			fix = "Run `sudo systemctl start opsdeck`.\n"
			      "If the unit stops again, `sudo journalctl -u opsdeck` says why.";
		add_result(d, "server", "failed", e.msg, fix);
	} else if (!str_eq(doc_get_str(info, "version", NULL), PACKAGE_VERSION)) {
		fix = is_unit ? "Run `sudo systemctl restart opsdeck`."
			      : "Run `opsdeck server stop`.";
		add_result(d, "server", "failed", "it runs another version of opsdeck", fix);
	} else if (!cmd_option(d->cmd, &opt_channel)) {
		add_result(d, "server", "ok",
			doc_get_bool(info, "on_demand", false) ? "it runs on demand"
							       : "it runs permanently",
			NULL);
	}
	alarm(0);
}

/* Add the last commit of the operator's clone, if there is one. The server may not have it yet. */
static void add_clone_tip(struct doc *args, const struct paths *paths)
{
	CLEANUP_FREE char *worktree = paths_worktree(paths);
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	struct repo *repo;
	struct err ignored;

	if (!paths->system || !worktree || repo_open(&repo, worktree, &ignored))
		return;
	if (!repo_head(repo, &head, &ignored) && *head.tip)
		doc_set_str(args, "commit", head.tip);
	repo_close(repo);
}

static int test_repo_and_hosts(struct diagnosis *d, struct err *e)
{
	CLEANUP(doc_freep) struct doc *answer = NULL;
	struct doc *args = doc_new_map();
	const struct doc *tests;

	doc_set_str(args, "host", cmd_host(d->cmd));
	add_clone_tip(args, &d->cmd->paths);
	if (client_call(d->client, REQUEST_DOCTOR, args, NULL, NULL, &answer, e))
		return -1;
	tests = doc_get(answer, "tests");
	for (size_t i = 0; i < doc_len(tests); i++)
		add_test(d, doc_copy(doc_at(tests, i)));
	return 0;
}

static int test_channels(struct diagnosis *d, struct err *e)
{
	const char *only = cmd_option(d->cmd, &opt_channel);
	CLEANUP(doc_freep) struct doc *answer = NULL;
	struct doc *args = doc_new_map();
	const struct doc *channels;

	if (!str_empty(only))
		doc_set_str(args, "id", only);
	if (client_call(d->client, REQUEST_NOTIFY_TEST, args, NULL, NULL, &answer, e)) {
		if (only || e->code != ERR_MISSING)
			return -1;
		add_result(d, "channels", "note", e->msg, NULL);
	}
	channels = doc_get(answer, "channels");
	for (size_t i = 0; i < doc_len(channels); i++) {
		const struct doc *channel = doc_at(channels, i);
		const char *error = doc_get_str(channel, "error", NULL);
		CLEANUP_FREE char *name = xasprintf("channel %s", doc_get_str(channel, "name", ""));

		if (error)
			add_result(d, name, "failed", error,
				"Check the service, the channel's entry in serve.yml, and its "
				"secret file.\n"
				"`opsdeck server info` shows the path of serve.yml.");
		else
			add_result(d, name, "ok", "a test message was delivered", NULL);
	}
	return 0;
}

static int run_doctor(struct cmd *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *result = doc_new_map();
	CLEANUP(client_closep) struct client *client = NULL;
	struct diagnosis d = {.cmd = c, .tests = doc_new_list()};

	doc_set(result, "tests", d.tests);
	if (c->arg_count && cmd_option(c, &opt_channel))
		return err_set(e, ERR_INPUT, "give either a host or --channel=NAME");
	test_server(&d);
	client = d.client;
	if (!d.first_failure) {
		if (!cmd_option(c, &opt_channel) && test_repo_and_hosts(&d, e))
			return -1;
		if (!c->arg_count && test_channels(&d, e))
			return -1;
	}
	if (cmd_json(c))
		out_json(result);
	else if (d.first_failure)
		out_printf("\nTo fix %s:\n%s\n", doc_get_str(d.first_failure, "name", ""),
			doc_get_str(d.first_failure, "fix", "Follow its message above."));
	return d.first_failure ? err_exit_status(ERR_FAIL) : 0;
}

const struct cmd_row cmd_doctor = {
	.name = "doctor",
	.args = "[HOST]",
	.help = "test the server, logins and channels, and say what to fix",
	.description = "It tests the server and the ops repo. Then the server logs in to each host "
		       "with each key, "
		       "tries sudo, and compares the installed gate, runner and boundary with its "
		       "own. Without HOST, every channel "
		       "also gets a test message; a failed channel that passes gets its waiting "
		       "messages. As HOST, '*' stands for every host. "
		       "The exit status is 1 if a test failed. Only operators may use it.",
	.example = "opsdeck doctor -v web1",
	.group = GROUP_START,
	.options = OPTIONS(&opt_json, &opt_channel),
	.needs_paths = true,
	.run = run_doctor,
};
