#include "config.h"

#include "client/sign.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/strs.h"
#include "base/codec/doc.h"

#define CONFIG_MS 10000
#define TRIES 5 /* maximum attempts to sign; a concurrent commit forces a new attempt */

static bool selects_config_file(const char *variable)
{
	return str_starts(variable, "GIT_CONFIG_GLOBAL=") ||
	       str_starts(variable, "GIT_CONFIG_SYSTEM=") ||
	       str_starts(variable, "GIT_CONFIG_NOSYSTEM=");
}

/* Copy the operator's environment, except GIT_* variables that could select another repository. */
static void git_env(struct strs *env)
{
	const char *tty = getenv("GPG_TTY") ? NULL : ttyname(STDIN_FILENO);

	for (char **v = environ; *v; v++)
		if (!str_starts(*v, "GIT_") || selects_config_file(*v))
			strs_add(env, *v);
	if (tty) /* lets gpg ask for a passphrase on the terminal */
		strs_addf(env, "GPG_TTY=%s", tty);
}

/* Run git, and return its exit status or -1. `out` receives the output, or is empty on failure. */
static int run_git(const struct strs *arguments, const struct strs *env, const struct buf *input,
	bool terminal, struct buf *out)
{
	CLEANUP(strs_finish) struct strs argv = {0}, all = {0};
	struct child_result r;
	int status = -1;

	strs_add(&argv, "/usr/bin/env");
	strs_add(&argv, "git");
	strs_copy(&argv, arguments);
	git_env(&all);
	for (size_t i = 0; env && i < env->n; i++)
		strs_add(&all, env->v[i]);
	if (!child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .env = (const char *const *)all.v,
			    .input = input ? input->data : NULL,
			    .input_len = input ? input->len : 0,
			    .terminal = terminal,
			    .deadline_ms = terminal ? 0 : CONFIG_MS},
		    NULL)) {
		status = r.exit_status;
		if (!status)
			buf_add(out, r.out.data, r.out.len);
		child_result_finish(&r);
	}
	return status;
}

static bool is_true(const char *value)
{
	return !value || !strcasecmp(value, "true") || !strcasecmp(value, "yes") ||
	       !strcasecmp(value, "on") || str_eq(value, "1");
}

static void read_setting(struct doc *git, const char *key, const char *value)
{
	if (str_eq(key, "user.name"))
		doc_set_str(git, "name", value);
	else if (str_eq(key, "user.email"))
		doc_set_str(git, "email", value);
	else if (str_eq(key, "commit.gpgsign"))
		doc_set_bool(git, "sign", is_true(value));
}

/* Read the effective git configuration of `repo`. next_setting iterates over the output. */
static void read_config(struct buf *out, const char *repo)
{
	CLEANUP(strs_finish) struct strs argv = {0};

	strs_add(&argv, "-C");
	strs_add(&argv, repo ? repo : "/");
	strs_add(&argv, "config");
	strs_add(&argv, "--list");
	strs_add(&argv, "--null");
	run_git(&argv, NULL, NULL, false, out);
}

/* Read the next "key\nvalue\0" of git's settings; later settings win. *value may be NULL. */
static bool next_setting(struct buf *config, size_t *at, char **key, char **value)
{
	if (*at >= config->len)
		return false;
	*key = config->data + *at;
	*at += strlen(*key) + 1;
	*value = strchr(*key, '\n');
	if (*value)
		*(*value)++ = '\0';
	return true;
}

void sign_add_identity(struct doc *args, const char *repo)
{
	struct doc *git = doc_new_map();
	CLEANUP(buf_finish) struct buf config = {0};
	size_t at = 0;
	char *key, *value;

	read_config(&config, repo);
	while (next_setting(&config, &at, &key, &value))
		read_setting(git, key, value);
	if (repo)
		doc_set_str(git, "repo", repo);
	doc_set(args, "git", git);
}

/* A temporary git repository for signing. It holds only the commit's parent and tree, so that no
 * setting or hook of the ops repo can run a program as the operator. */
struct scratch {
	char dir[32];
	struct strs key; /* git options that select the operator's signing key */
};

static void add_git_dir(struct strs *argv, const struct scratch *s)
{
	strs_addf(argv, "--git-dir=%s", s->dir);
}

static int put_object(
	const struct scratch *s, const char *type, const char *base64, char id[65], struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf bytes = {0}, out = {0};

	if (base64_decode(&bytes, base64, strlen(base64), e))
		return -1;
	add_git_dir(&argv, s);
	strs_add(&argv, "hash-object");
	strs_add(&argv, "-w");
	strs_add(&argv, "-t");
	strs_add(&argv, type);
	strs_add(&argv, "--stdin");
	if (run_git(&argv, NULL, &bytes, false, &out))
		return err_set(e, ERR_FAIL, "git cannot store the %s to sign", type);
	snprintf(id, 65, "%.*s", (int)strcspn(buf_str(&out), "\n"), buf_str(&out));
	return 0;
}

/* Give git the person and time of a header line: "author Max <max@example.net> 1780000000 +0000".
 */
static void add_person(struct strs *env, const char *commit, const char *header, const char *name)
{
	const char *line = strstr(commit, header), *mail, *end;

	if (!line || !(mail = strstr(line, " <")) || !(end = strstr(mail, "> ")))
		return;
	line += strlen(header);
	strs_addf(env, "GIT_%s_NAME=%.*s", name, (int)(mail - line), line);
	strs_addf(env, "GIT_%s_EMAIL=%.*s", name, (int)(end - mail - 2), mail + 2);
	strs_addf(env, "GIT_%s_DATE=@%.*s", name, (int)strcspn(end + 2, "\n"), end + 2);
}

static int commit_tree(
	const struct scratch *s, const struct doc *offer, struct buf *out, struct err *e)
{
	const char *commit = doc_get_str(offer, "commit", ""), *text = strstr(commit, "\n\n");
	const struct doc *parents = doc_get(offer, "parents");
	CLEANUP(strs_finish) struct strs argv = {0}, env = {0};
	CLEANUP(buf_finish) struct buf message = {0};
	char tree[65], parent[65];

	if (put_object(s, "tree", doc_get_str(offer, "tree", ""), tree, e))
		return -1;
	add_git_dir(&argv, s);
	strs_copy(&argv, &s->key);
	strs_add(&argv, "-c");
	strs_add(&argv, "i18n.commitEncoding=UTF-8");
	strs_add(&argv, "commit-tree");
	strs_add(&argv, "-S");
	strs_add(&argv, tree);
	for (size_t i = 0; i < doc_len(parents); i++) {
		if (put_object(s, "commit", doc_str(doc_at(parents, i)), parent, e))
			return -1;
		strs_add(&argv, "-p");
		strs_add(&argv, parent);
	}
	add_person(&env, commit, "\nauthor ", "AUTHOR");
	add_person(&env, commit, "\ncommitter ", "COMMITTER");
	buf_adds(&message, text ? text + 2 : "");
	if (run_git(&argv, &env, &message, true, out))
		return err_set(e, ERR_FAIL,
			"git did not sign the commit; try again with `opsdeck proposal retry`");
	return 0;
}

static int read_commit(
	const struct scratch *s, const struct buf *id, struct buf *out, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	int rc;

	add_git_dir(&argv, s);
	strs_add(&argv, "cat-file");
	strs_add(&argv, "commit");
	strs_addn(&argv, id->data, strcspn(buf_str(id), "\n"));
	rc = run_git(&argv, NULL, NULL, false, out);
	return rc ? err_set(e, ERR_FAIL, "git cannot read the signed commit") : 0;
}

static int sign_commit(
	const struct scratch *s, const struct doc *offer, struct buf *out, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf id = {0}, none = {0};

	strs_add(&argv, "init");
	strs_add(&argv, "-q");
	strs_add(&argv, "--bare");
	strs_add(&argv, "--template=");
	strs_add(&argv, "--object-format=sha1");
	strs_add(&argv, s->dir);
	if (run_git(&argv, NULL, NULL, false, &none))
		return err_set(e, ERR_FAIL, "cannot run git to sign the commit");
	return commit_tree(s, offer, &id, e) ? -1 : read_commit(s, &id, out, e);
}

/* Take the signing key and format from the operator's clone, but never a program to run. */
static void add_key(struct strs *options, const char *repo)
{
	CLEANUP(buf_finish) struct buf config = {0};
	size_t at = 0;
	char *key, *value;

	if (repo)
		read_config(&config, repo);
	while (next_setting(&config, &at, &key, &value)) {
		if (!value || (!str_eq(key, "user.signingkey") && !str_eq(key, "gpg.format")))
			continue;
		strs_add(options, "-c");
		strs_addf(options, "%s=%s", key, value);
	}
}

bool sign_is_configured(const char *repo)
{
	CLEANUP(doc_freep) struct doc *args = doc_new_map();

	sign_add_identity(args, repo);
	return doc_get_bool(doc_get(args, "git"), "sign", false);
}

bool sign_is_asked(const struct doc *answer)
{
	return doc_get(answer, "sign") || doc_get_bool(answer, "unsigned", false);
}

int sign_answer_to(enum request *request, struct doc *args, const struct doc *answer, struct err *e)
{
	const struct doc *offer = doc_get(answer, "sign");
	struct scratch s = {.dir = "/tmp/opsdeck-sign-XXXXXX"};
	CLEANUP(buf_finish) struct buf commit = {0};
	int rc;

	if (!offer) {
		*request = REQUEST_COMMIT;
		return 0;
	}
	if (!mkdtemp(s.dir))
		return err_sys(e, errno, "cannot create a directory in /tmp");
	add_key(&s.key, doc_get_str(doc_get(args, "git"), "repo", NULL));
	rc = sign_commit(&s, offer, &commit, e);
	if (!rc)
		doc_set(args, "signed", doc_new_base64(commit.data, commit.len));
	dir_remove(s.dir);
	strs_finish(&s.key);
	return rc;
}

int sign_call(struct client *c, enum request request, struct doc *args, const char *repo,
	client_progress_fn *progress, void *arg, struct doc **result, struct err *e)
{
	int rc = 0;

	sign_add_identity(args, repo);
	for (int i = 0; rc == 0; i++) {
		rc = client_call(c, request, doc_copy(args), progress, arg, result, e);
		if (rc || !sign_is_asked(*result))
			break;
		rc = i < TRIES ? sign_answer_to(&request, args, *result, e)
			       : err_set(e, ERR_CONFLICT,
					 "the branch kept changing while you were signing the "
					 "commit: try again");
		doc_free(TAKE(*result));
	}
	doc_free(args);
	return rc;
}
