#include "config.h"

#include "cli/setup/roles.h"

#include <stdlib.h>
#include <string.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/yaml.h"

#define FILE_MAX ((size_t)256 << 10)

static const char first_text[] =
#include "cli/setup/serve.yml.txt.inc"
	;

static const struct {
	enum role role;
	const char *key;
} types[] = {{ROLE_OPERATOR, "operators"}, {ROLE_VIEWER, "viewers"}, {ROLE_AGENT, "agents"}};

#define TYPE_COUNT (sizeof types / sizeof *types)

void setup_roles_finish(struct setup_roles *r)
{
	serve_file_finish(&r->file);
	free(r->text);
	free(r->new_secret);
	free(r->old_secret);
	strs_finish(&r->secrets_from);
	strs_finish(&r->secrets_to);
	strs_finish(&r->left_out);
	*r = (struct setup_roles){0};
}

static void write_roles(struct buf *out, const struct strs roles[ROLE_COUNT])
{
	const char *sep = "";

	buf_adds(out, "roles: {");
	for (size_t i = 0; i < TYPE_COUNT; i++) {
		const struct strs *names = &roles[types[i].role];

		if (!names->n)
			continue;
		buf_addf(out, "%s%s: [", sep, types[i].key);
		for (size_t k = 0; k < names->n; k++) {
			buf_adds(out, k ? ", " : "");
			yaml_write_word(out, names->v[k]);
		}
		buf_addc(out, ']');
		sep = ", ";
	}
	buf_adds(out, "}\n");
}

static const char *next_line(const char *s)
{
	const char *end = strchr(s, '\n');

	return end ? end + 1 : s + strlen(s);
}

/* Return serve.yml's text with the key `roles` replaced or appended. Caller frees. */
static char *replace_roles(const char *text, const struct strs roles[ROLE_COUNT])
{
	const char *from = text, *to;
	struct buf out = {0};

	while (*from && !str_starts(from, "roles:"))
		from = next_line(from);
	to = next_line(from);
	while (*to == ' ' || *to == '\t')
		to = next_line(to);
	buf_add(&out, text, (size_t)(from - text));
	if (out.len && out.data[out.len - 1] != '\n')
		buf_addc(&out, '\n');
	write_roles(&out, roles);
	buf_adds(&out, to);
	return buf_take(&out);
}

static bool add_names(struct strs *to, const struct strs *names)
{
	size_t before = to->n;

	strs_merge(to, names);
	return to->n > before;
}

static int check_roles(const struct strs roles[ROLE_COUNT], const char *path, struct err *e)
{
	for (size_t i = 0; i < TYPE_COUNT; i++)
		for (size_t k = 0; k < i; k++)
			for (size_t n = 0; n < roles[types[i].role].n; n++)
				if (strs_has(&roles[types[k].role], roles[types[i].role].v[n]))
					return err_set(e, ERR_INPUT,
						"%s would be in both %s and %s: everybody has one "
						"role; edit %s to change it",
						roles[types[i].role].v[n], types[k].key,
						types[i].key, path);
	if (!roles[ROLE_OPERATOR].n)
		return err_set(e, ERR_INPUT,
			"there is no operator to approve changes: name one with --operator");
	return 0;
}

static int check_file(const struct setup_roles *r, const char *path, struct err *e)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-";
	const struct serve_file *f = &r->file;

	if (!f->repo || !f->state || !f->socket)
		return err_set(e, ERR_INPUT, "%s must set the keys repo, state and socket", path);
	if (f->repo[strspn(f->repo, plain)]) /* the repo's path goes into sudoers unquoted */
		return err_set(e, ERR_INPUT,
			"%s: the path of the repo may contain only letters, digits and . _ -",
			path);
	if (check_roles(f->config.roles, path, e))
		return -1;
	if (!roles_agent_separated(f->config.roles, false, 0))
		return err_set(e, ERR_INPUT,
			"an agent is root, an operator too, or in a group such as sudo or docker, "
			"and could approve its own changes: give it an account of its own without "
			"such groups");
	return 0;
}

/* Write the roles into serve.yml's text, and parse the result to catch an edit gone wrong. */
static int change_text(struct setup_roles *r, const char *path, struct err *e)
{
	struct serve_file again;
	bool same = true;

	char *text = replace_roles(r->text, r->file.config.roles);

	free(r->text);
	r->text = text;
	if (serve_file_read(&again, text, strlen(text), path, e))
		return -1;
	for (int i = 0; i < ROLE_COUNT; i++)
		same = same && strs_equal(&again.config.roles[i], &r->file.config.roles[i]);
	serve_file_finish(&again);
	return same ? 0
		    : err_set(e, ERR_INPUT,
			      "cannot edit the roles in %s: write them on one line there", path);
}

static int read_or_begin(struct setup_roles *out, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {.max = FILE_MAX};

	if (!file_exists(path)) {
		out->text = xstrdup(first_text);
		return serve_file_read(&out->file, first_text, strlen(first_text), path, e);
	}
	if (serve_file_load(&out->file, path, e) || file_read(&text, path, FILE_MAX, e))
		return -1;
	out->text = buf_take(&text);
	return 0;
}

/* Add users to the roles, with `caller` as the default operator. Return true if any are new. */
static bool add_roles(
	struct strs roles[ROLE_COUNT], const struct strs add[ROLE_COUNT], const char *caller)
{
	bool changed = false;

	for (int i = 0; i < ROLE_COUNT; i++)
		changed = add_names(&roles[i], &add[i]) || changed;
	if (roles[ROLE_OPERATOR].n || str_empty(caller))
		return changed;
	strs_add(&roles[ROLE_OPERATOR], caller);
	return true;
}

int setup_roles_read(struct setup_roles *out, const char *path, const struct strs add[ROLE_COUNT],
	const char *caller, struct err *e)
{
	*out = (struct setup_roles){0};
	if (read_or_begin(out, path, e) ||
		(add_roles(out->file.config.roles, add, caller) && change_text(out, path, e)) ||
		check_file(out, path, e)) {
		setup_roles_finish(out);
		return -1;
	}
	return 0;
}

/* ---- the settings of a server that ran on demand ---- */

/* Record that setup must copy a secret file, and return the path of the copy. */
static struct doc *move_secret(
	struct setup_roles *r, const char *from, const char *name, const char *ending)
{
	strs_add(&r->secrets_from, from);
	strs_addf(&r->secrets_to, "/etc/opsdeck/%s.%s", name, ending);
	return doc_new_str(r->secrets_to.v[r->secrets_to.n - 1]);
}

static struct doc *move_channels(struct setup_roles *r, const struct doc *old)
{
	struct doc *all = doc_new_map();

	for (size_t i = 0; i < doc_len(old); i++) {
		struct doc *channel = doc_copy(doc_value(old, i));
		const char *name = doc_key(old, i), *secret = doc_get_str(channel, "secret", NULL);

		if (secret)
			doc_set(channel, "secret", move_secret(r, secret, name, "secret"));
		doc_set(all, name, channel);
	}
	return all;
}

static void add_settings(
	struct buf *text, struct setup_roles *r, const struct doc *old, const struct doc *now)
{
	CLEANUP(doc_freep) struct doc *taken = doc_new_map();

	for (size_t i = 0; i < doc_len(old); i++) {
		const char *key = doc_key(old, i);
		const struct doc *value = doc_value(old, i);
		bool unset = !doc_get(now, key);

		if (unset && str_eq(key, "channels"))
			doc_set(taken, key, move_channels(r, value));
		else if (unset && str_eq(key, "heartbeat"))
			doc_set(taken, key, move_secret(r, doc_str(value), key, "url"));
		else
			strs_add(&r->left_out, key);
	}
	if (doc_len(taken)) {
		buf_adds(text, str_ends(buf_str(text), "\n") ? "" : "\n");
		yaml_write(text, taken);
	}
}

int setup_roles_take_over(struct setup_roles *r, const char *old_text, const char *old_path,
	bool deploy, struct err *e)
{
	static const char keys[] = "\nkeys: {";
	const char *at = deploy && !r->file.config.deploy ? strstr(r->text, keys) : NULL;
	CLEANUP(doc_freep) struct doc *old = NULL;
	CLEANUP(doc_freep) struct doc *now = NULL;
	struct serve_file valid;
	struct buf text = {0};

	if (serve_file_read(&valid, old_text, strlen(old_text), old_path, e))
		return -1;
	serve_file_finish(&valid);
	if (yaml_read(&old, old_text, strlen(old_text), old_path, e) ||
		yaml_read(&now, r->text, strlen(r->text), "serve.yml", e))
		return -1;
	if (at)
		buf_addf(&text, "%.*s%sdeploy: " SETUP_DEPLOY_KEY ", ", (int)(at - r->text),
			r->text, keys);
	buf_adds(&text, at ? at + strlen(keys) : r->text);
	add_settings(&text, r, old, now);
	free(r->text);
	r->text = buf_take(&text);
	serve_file_finish(&r->file);
	return serve_file_read(&r->file, r->text, strlen(r->text), "the new serve.yml", e);
}
