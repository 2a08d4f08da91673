/*
 * Edit and deploy: put a file of a host into an editor, and propose it together with the steps that
 * make it take effect. The review replaces this page, which stays only to show a refusal.
 */
#include "config.h"

#include <ctype.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/codec/yaml.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/fleet/host.h"
#include "ui/app/connection.h"
#include "ui/app/lend_terminal.h"
#include "ui/change/application.h"
#include "ui/change/change.h"
#include "ui/change/draft.h"
#include "ui/command/command.h"
#include "ui/widget/text.h"

#define SECRET_BEGIN "[secret:"

struct deploy_page {
	struct doc *proposal;
	struct doc *file;    /* the step of the proposal that writes the file */
	const char *project; /* the directory, if a compose step applies the file; or NULL */
	char *env;	     /* the env file of that project; or NULL */
	struct draft draft;
	const char *hints;  /* the lines with which a new file begins; or NULL */
	char *lacks;	    /* why the file's text was not shown, as the server calls it; or NULL */
	size_t names_tried; /* of the other names that a project's file can have */
	char *refusal;
	char *doubted; /* the last text that was no YAML to us; or NULL */
	struct text text;
};

static void refuse(struct deploy_page *p, const char *why)
{
	free(p->refusal);
	p->refusal = p->draft.keep
			     ? xasprintf("%s\n\nPress e to edit it again. Your text is kept in %s",
				       why, p->draft.file)
			     : xstrdup(why);
}

/* Name the lines of the draft that look like passwords, or return NULL. Caller frees. */
static char *explain_passwords(struct deploy_page *p)
{
	CLEANUP(strs_finish) struct strs lines = {0}, numbers = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP_FREE char *list = NULL;
	struct err e;

	if (!draft_read(&text, &p->draft, &e))
		strs_split(&lines, buf_str(&text), '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (!strstr(p->draft.base, lines.v[i]) &&
			secret_scan("", lines.v[i], strlen(lines.v[i]), &e))
			strs_addf(&numbers, "%zu", i + 1);
	list = strs_join(&numbers, ", ");
	return !numbers.n
		       ? NULL
		       : xasprintf("A password must not go into the ops repo. See line%s %s.\n"
				   "Write [secret:NAME] in its place, and the host generates one. "
				   "The same name gives the same password.",
				 numbers.n > 1 ? "s" : "", list);
}

static void on_proposed(
	struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct deploy_page *p = state;
	const char *id = error ? error->existing : doc_get_str(result, "id", "");

	if (error && !*id) {
		CLEANUP_FREE char *passwords =
			error->code == ERR_REFUSED ? explain_passwords(p) : NULL;

		refuse(p, passwords ? passwords : error->msg);
		return;
	}
	p->draft.keep = false;
	change_show_proposed(a, p, id, false);
}

/* The variable that stands for a secret: OPSDECK_WIKI_DB for wiki-db. The prefix keeps it from
 * replacing one of the user's. Caller frees. */
static char *variable_for(const char *secret)
{
	char *name = xasprintf("OPSDECK_%s", secret);

	for (char *c = name; *c; c++)
		*c = *c == '-' ? '_' : (char)toupper((unsigned char)*c);
	return name;
}

/*
 * Add a step that generates each [secret:NAME] of the text, unless the host has it. A file with a
 * secret is private, and cannot be edited again. So a Compose file gets a variable of .env instead.
 * Return the content of the file. Caller frees.
 */
static char *add_secrets(struct doc *proposal, const struct deploy_page *p, const char *text)
{
	const char *host = doc_get_str(p->file, "host", "");
	const char *env = p->env;
	CLEANUP(buf_finish) struct buf content = {0}, lines = {0};
	CLEANUP(strs_finish) struct strs names = {0};

	for (const char *at; (at = strstr(text, SECRET_BEGIN));) {
		const char *start = at + strlen(SECRET_BEGIN), *end = start + strcspn(start, "]\n");
		CLEANUP_FREE char *name = xstrndup(start, (size_t)(end - start));
		CLEANUP_FREE char *variable = variable_for(name);

		end += *end == ']';
		buf_add(&content, text, (size_t)((env ? at : end) - text));
		if (env)
			buf_addf(&content, "${%s}", variable);
		text = end;
		if (strs_has(&names, name))
			continue;
		strs_add(&names, name);
		application_step(proposal, host, "secret", name, "generate");
		buf_addf(&lines, "%s=" SECRET_BEGIN "%s]\n", variable, name);
	}
	if (env && lines.len) {
		struct doc *step = application_step(proposal, host, "file", env, "set");

		doc_set_str(step, "content", buf_str(&lines));
		if (doc_get(p->file, "owner"))
			doc_set(step, "owner", doc_copy(doc_get(p->file, "owner")));
	}
	buf_adds(&content, text);
	return buf_take(&content);
}

/* Build the request that proposes the text. Caller frees. */
static struct doc *request_for(const struct deploy_page *p, const char *text)
{
	struct doc *args = doc_new_map(), *proposal = doc_copy(p->proposal),
		   *steps = doc_new_list();
	const struct doc *given = doc_get(p->proposal, "steps");

	doc_set(args, "proposal", proposal);
	doc_set(proposal, "steps", steps);
	for (size_t i = 0; i < doc_len(given); i++) {
		struct doc *step = doc_copy(doc_at(given, i));
		CLEANUP_FREE char *content =
			doc_at(given, i) == p->file ? add_secrets(proposal, p, text) : NULL;

		if (content)
			doc_set_str(step, "content", content);
		doc_push(steps, step);
	}
	return args;
}

/* Return the text without the lines of the hints, wherever they are now. Caller frees. */
static char *without_hints(const struct deploy_page *p, const char *text)
{
	CLEANUP(strs_finish) struct strs hints = {0}, lines = {0}, kept = {0};

	strs_split(&hints, p->hints ? p->hints : "", '\n');
	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (!*lines.v[i] || !strs_has(&hints, lines.v[i]))
			strs_add(&kept, lines.v[i]);
	return strs_join(&kept, "\n");
}

/*
 * Compose finds a syntax error only after the approval. Its parser may accept more than this
 * reader, so a text that has failed once passes the next time.
 */
static int check_syntax(struct deploy_page *p, const char *content, struct err *e)
{
	CLEANUP_FREE char *text = xstrdup(content);
	CLEANUP(doc_freep) struct doc *parsed = NULL;
	const char *name = path_base(p->draft.path);

	if (fnmatch("*.y*ml", name, 0) || str_eq(content, p->doubted))
		return 0;
	for (char *at = text; (at = strstr(at, "[secret"));)
		memset(at, 'x', strcspn(at, "]\n") + (at[strcspn(at, "]\n")] == ']'));
	if (!yaml_read_foreign(&parsed, text, strlen(text), name, e))
		return 0;
	str_set(&p->doubted, content);
	return -1;
}

static void send_text(struct app *a, struct deploy_page *p, const char *content)
{
	CLEANUP_FREE char *why = NULL, *own = NULL;
	struct err e;

	if (check_syntax(p, content, &e)) {
		why = xasprintf(
			"%s\nIf that is no error, press e and leave the editor without a change.",
			e.msg);
		refuse(p, why);
		return;
	}
	free(TAKE(p->refusal));
	own = without_hints(p, content);
	app_request(a, REQUEST_PROPOSE, request_for(p, own), NULL, on_proposed);
}

static void run_editor(struct app *a, struct deploy_page *p)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	struct err e;
	int status;

	draft_editor(&argv, &p->draft);
	status = app_run(a, "edit", &argv, 1);
	if (draft_read(&text, &p->draft, &e) ||
		text_check_utf8(buf_str(&text), text.len, p->draft.path, &e)) {
		refuse(p, e.msg);
	} else if (!p->draft.keep) {
		if (status >= 0)
			app_info(a, "nothing was changed");
		app_back(a);
	} else if (status) {
		refuse(p, "The editor failed.");
	} else {
		send_text(a, p, buf_str(&text));
	}
}

static void begin(struct app *a, struct deploy_page *p, const char *text)
{
	struct err e;

	if (draft_init_file(&p->draft, doc_get_str(p->file, "file", ""), text, &e))
		refuse(p, e.msg);
	else
		run_editor(a, p);
}

/* A project that was retired still has its file. Propose to start it as it is. */
static void bring_back(struct app *a, const struct deploy_page *p)
{
	const char *host = doc_get_str(p->file, "host", "");
	struct doc *proposal = application_proposal(
		xasprintf("bring back %.100s on %s, with the files that it has",
			path_base(p->project), host),
		COMPOSE_CHECK);

	application_step(proposal, host, "compose", p->project, "up");
	app_back(a);
	change_propose(a, proposal);
}

/* The exit statuses of look_at_project.sh. */
enum place { PLACE_PROJECT = 10, PLACE_TAKEN, PLACE_NO_PARENT };

/*
 * The host does not tell the server what a closed directory has, so look with the operator's own
 * login. Return true if the project is new. The review cannot bind that, so its directory must be.
 */
static bool is_new_project(struct app *a, struct deploy_page *p)
{
	static const char script[] =
#include "client/look_at_project.sh.inc"
		;
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP_FREE char *why = NULL, *parent = path_dir(p->project);
	int place;

	strs_split(&argv, "sh -c", ' ');
	strs_add(&argv, script);
	strs_add(&argv, "sh");
	strs_add(&argv, p->project);
	place = command_run_on_host(a, "add", doc_get_str(p->file, "host", ""), &argv, INT_MAX);
	if (place == PLACE_PROJECT) {
		bring_back(a, p);
		return false;
	}
	if (place == PLACE_TAKEN)
		why = xasprintf(
			"%s exists, and opsdeck may not look into it.\n\n"
			"Choose another name, or put a compose.yaml there and add it again.",
			p->project);
	else if (place == PLACE_NO_PARENT)
		why = xasprintf("%s does not exist. Make it, or choose another directory.", parent);
	if (why)
		refuse(p, why);
	else
		doc_set_str((struct doc *)doc_at(doc_get(p->proposal, "steps"), 0), "new", "yes");
	return !why;
}

static void explain_lack(struct deploy_page *p)
{
	const char *path = doc_get_str(p->file, "file", "");
	CLEANUP_FREE char *why =
		str_eq(p->lacks, "file") ? xasprintf("%s does not exist.", path)
		: str_eq(p->lacks, "read")
			? xasprintf("opsdeck may not read %s.\n\nPress e to propose that it may. "
				    "Approve that, come back here, and press e again.",
				  path)
			: xasprintf("%s is private.\n\nPress e to see its text, with the secrets "
				    "hidden. If you adopt that, the ops repo and the agent get it. "
				    "Then press e again, to edit it.",
				  path);

	refuse(p, why);
}

static void propose_reading(struct app *a, const char *host, const char *path)
{
	CLEANUP_FREE char *line = xasprintf("read %s", path);
	struct doc *proposal = application_proposal(
		xasprintf("let opsdeck read %.100s on %s", path_base(path), host), WATCH_CHECK);

	application_step(proposal, host, "boundary", line, NULL);
	change_propose(a, proposal);
}

/* Explain what the editor lacks. If the operator has read that already, ask for it. */
static void handle_lack(struct app *a, struct deploy_page *p, const char *lacks)
{
	const char *host = doc_get_str(p->file, "host", ""),
		   *path = doc_get_str(p->file, "file", "");
	bool is_explained = str_eq(p->lacks, lacks);

	str_set(&p->lacks, lacks);
	explain_lack(p);
	if (is_explained && str_eq(lacks, "read"))
		propose_reading(a, host, path);
	else if (is_explained && str_eq(lacks, "release"))
		app_open(a, &page_adopt,
			&(struct subject){.type = SUBJECT_REFERENCE,
				.hosts = host,
				.check = WATCH_CHECK,
				.item = path});
}

/* The host refuses to show a file whose directory is missing; see parent-missing in steps/. */
static bool lacks_directory(const struct deploy_page *p, const struct err *error)
{
	CLEANUP_FREE char *missing = xasprintf("the directory %s is missing", p->project);

	return strstr(error->msg, missing);
}

static void on_text(struct app *a, void *state, const struct doc *result, const struct err *error);

/* A new compose.yaml would hide a file of another name. Ask for the next, if there is one. */
static bool try_other_name(struct app *a, struct deploy_page *p)
{
	static const char *const names[] = {
		"compose.yml", "docker-compose.yaml", "docker-compose.yml"};
	CLEANUP_FREE char *path = NULL;
	struct doc *file;

	if (p->names_tried == sizeof names / sizeof *names)
		return false;
	path = path_join(p->project, names[p->names_tried++]);
	doc_set_str(file = doc_copy(p->file), "file", path);
	app_request(a, REQUEST_READ_FILE, file, NULL, on_text);
	return true;
}

static void on_text(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct deploy_page *p = state;
	const char *lacks = error ? NULL : doc_get_str(result, "lacks", NULL);

	if (app_top(a)->state != p) {
		refuse(p, "You have left this page: try again.");
	} else if (error && p->hints && lacks_directory(p, error)) {
		begin(a, p, p->hints);
	} else if (error) {
		refuse(p, error->msg);
	} else if (p->hints && doc_get_bool(result, "exists", true)) {
		bring_back(a, p);
	} else if (p->hints) {
		if (!p->names_tried && str_eq(lacks, "read") && !is_new_project(a, p))
			return;
		if (!try_other_name(a, p))
			begin(a, p, p->hints);
	} else if (lacks) {
		handle_lack(a, p, lacks);
	} else {
		free(TAKE(p->lacks));
		/* This ties the step to what the editor shows, so that it cannot undo a later edit.
		 */
		doc_set_str(p->file, "edited", doc_get_str(result, "edited", ""));
		begin(a, p, doc_get_str(result, "content", ""));
	}
}

static void close_page(void *state)
{
	struct deploy_page *p = state;

	doc_free(p->proposal);
	free(p->refusal);
	free(p->doubted);
	free(p->lacks);
	free(p->env);
	draft_finish(&p->draft);
	text_finish(&p->text);
}

static void draw_page(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct deploy_page *p = state;
	CLEANUP(strs_finish) struct strs lines = {0};

	(void)a;
	text_clear(&p->text);
	p->text.wrap = text_wrap_in(at);
	strs_split(&lines, p->refusal ? p->refusal : "asking the host ...", '\n');
	for (size_t i = 0; i < lines.n; i++)
		text_column(&p->text, 1, p->refusal ? AS_TEXT : AS_DIM, lines.v[i]);
	text_draw_framed(&p->text, d, at,
		&(struct frame){.title = doc_get_str(p->proposal, "title", ""),
			.right = p->refusal ? "not proposed" : "",
			.focus = true});
}

static bool can_edit_again(const struct call *c)
{
	const struct deploy_page *p = c->state;

	return p->refusal && (p->draft.keep || p->lacks);
}

static void edit_again(const struct call *c)
{
	struct deploy_page *p = c->state;

	if (!can_edit_again(c))
		return;
	if (p->lacks) {
		free(TAKE(p->refusal));
		app_request(c->app, REQUEST_READ_FILE, doc_copy(p->file), NULL, on_text);
	} else {
		run_editor(c->app, p);
	}
}

static const struct page_action actions[] = {
	{DO_EDIT, edit_again, can_edit_again},
	{0},
};

const struct page_class page_deploy = {
	.name = "deploy",
	.contexts = IN_TEXT,
	.actions = actions,
	.size = sizeof(struct deploy_page),
	.close = close_page,
	.draw = draw_page,
};

/* Caller frees. */
static char *find_env_file(const struct snapshot *s, const struct deploy_page *p)
{
	CLEANUP(applications_finish) struct applications all = {0};

	applications_of(&all, s, snapshot_host(s, doc_get_str(p->file, "host", "")));
	for (size_t i = 0; i < all.n; i++) {
		CLEANUP_FREE char *directory = application_directory(&all.v[i]);

		if (str_eq(directory, p->project))
			return application_env_file(&all.v[i], directory);
	}
	return application_env_file(NULL, p->project);
}

void deploy_open(struct app *a, struct doc *proposal, const char *text)
{
	struct deploy_page *p = app_open(a, &page_deploy, NULL);
	const struct doc *steps = doc_get(proposal, "steps");

	p->proposal = proposal;
	p->hints = text;
	text_init(&p->text, &a->now, 0);
	for (size_t i = 0; i < doc_len(steps); i++) {
		if (doc_get(doc_at(steps, i), "file"))
			p->file = (struct doc *)doc_at(steps, i);
		p->project = doc_get_str(doc_at(steps, i), "compose", p->project);
	}
	if (p->project)
		p->env = find_env_file(a->snap, p);
	app_request(a, REQUEST_READ_FILE, doc_copy(p->file), NULL, on_text);
}
