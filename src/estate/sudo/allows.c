#include "config.h"

#include "estate/sudo/allows.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "codec/doc.h"
#include "estate/sudo/match.h"
#include "estate/sudo/read.h"

static const char *const verdicts[SUDOERS_VERDICT_COUNT] = {
	[SUDOERS_NONE] = "none",
	[SUDOERS_EXACT] = "exact",
	[SUDOERS_ROOT] = "root",
	[SUDOERS_DENIED] = "denied",
	[SUDOERS_UNSURE] = "unsure",
};

const char *sudoers_verdict_name(enum sudoers_verdict v)
{
	return verdicts[v];
}

void sudoers_add_text(struct strs *texts, struct buf *text)
{
	if (memchr(buf_str(text), '\0', text->len)) {
		buf_reset(text);
		buf_adds(text, "a NUL\n");
	}
	strs_take(texts, buf_take(text));
}

/* ---- all files, in the order in which sudo reads them ---- */

struct files {
	struct doc **docs; /* the statements of each file; NULL if it cannot be read */
	size_t count;
	const struct doc **all; /* all statements; borrowed from docs */
	size_t *file_of;	/* for each of them */
	size_t n, cap, file_cap;
};

static bool is_kind(const struct doc *d, const char *kind)
{
	return str_eq(doc_get_str(d, "kind", ""), kind);
}

static bool includes_drop_ins(const struct doc *d)
{
	const char *path = doc_get_str(d, "path", "");

	return is_kind(d, "include") && doc_get_bool(d, "directory", false) &&
	       (str_eq(path, "/etc/sudoers.d") || str_eq(path, "sudoers.d"));
}

static void add_statement(struct files *f, const struct doc *d, size_t file)
{
	size_t n = f->n;

	*ARR_ADD(f->all, f->n, f->cap) = d;
	*ARR_ADD(f->file_of, n, f->file_cap) = file;
}

static void add_file(struct files *f, size_t file, size_t main_file)
{
	const struct doc *d = f->docs[file];

	for (size_t i = 0; i < doc_len(d); i++) {
		if (!includes_drop_ins(doc_at(d, i))) {
			add_statement(f, doc_at(d, i), file);
			continue;
		}
		for (size_t k = 0; file == main_file && k < f->count; k++)
			if (k != main_file)
				add_file(f, k, main_file);
		main_file = f->count; /* include them once */
	}
}

/* Return false if a file cannot be read, for example because of a NUL. */
static bool load_files(struct files *f, const struct sudoers_question *q)
{
	size_t main_file;

	*f = (struct files){.count = q->texts->n};
	f->docs = xcalloc(f->count + 1, sizeof *f->docs);
	for (size_t i = 0; i < f->count; i++)
		if (sudoers_read(&f->docs[i], q->texts->v[i], strlen(q->texts->v[i]), NULL))
			return false;
	for (main_file = 0; q->names && main_file < f->count; main_file++)
		if (str_ends(q->names->v[main_file], "sudoers"))
			break;
	if (q->names && main_file < f->count)
		add_file(f, main_file, main_file);
	else
		for (size_t i = 0; i < f->count; i++)
			add_file(f, i, f->count);
	return true;
}

static void free_files(struct files *f)
{
	for (size_t i = 0; i < f->count; i++)
		doc_free(f->docs[i]);
	free(f->docs);
	free(f->all);
	free(f->file_of);
}

/* ---- Defaults ---- */

struct sudo_setting {
	enum match on;	   /* MATCH_YES, MATCH_NONE or MATCH_MAYBE */
	size_t at;	   /* the statement that decided */
	const char *value; /* or NULL */
};

static enum match match_scope(const struct match_env *env, const struct doc *d)
{
	const char *scope = doc_get_str(d, "scope", "");
	const struct doc *members = doc_get(d, "members");
	const char *why = NULL;
	enum match found = MATCH_NONE;

	switch (*scope) {
	case ':':
		return match_users(env, members);
	case '@':
		return match_hosts(env, members);
	case '>':
		for (size_t i = 0; found == MATCH_NONE && i < doc_len(members); i++)
			found = match_runas(env, doc_str(doc_at(members, i)));
		return found;
	case '!':
		for (size_t i = 0; found == MATCH_NONE && i < doc_len(members); i++) {
			struct doc *command = doc_new_map();

			doc_set_str(command, "command", doc_str(doc_at(members, i)));
			found = match_command(env, command, &why);
			doc_free(command);
		}
		return found;
	default:
		return MATCH_YES;
	}
}

static void read_setting(
	struct sudo_setting *out, const struct match_env *env, size_t at, const char *name)
{
	const struct doc *settings = doc_get(env->statements[at], "settings");
	enum match scope = MATCH_NONE;

	for (size_t i = 0; i < doc_len(settings); i++) {
		const struct doc *s = doc_at(settings, i);
		enum match on = str_eq(doc_get_str(s, "op", ""), "!") ? MATCH_NONE : MATCH_YES;

		if (!str_eq(doc_get_str(s, "name", ""), name))
			continue;
		if (scope == MATCH_NONE)
			scope = match_scope(env, env->statements[at]);
		if (scope != MATCH_YES && scope != MATCH_MAYBE)
			return;
		*out = (struct sudo_setting){
			.on = scope == MATCH_YES || on == out->on ? on : MATCH_MAYBE,
			.at = at,
			.value = doc_get_str(s, "value", NULL)};
	}
}

/* sudo reads the lines for all, for hosts and for users first, then those for the user to run as,
 * then those for commands. */
static struct sudo_setting setting_of(const struct match_env *env, const char *name, bool on)
{
	static const char *const passes[] = {":@", ">", "!"};
	struct sudo_setting out = {.on = on ? MATCH_YES : MATCH_NONE};

	for (size_t pass = 0; pass < 3; pass++)
		for (size_t i = 0; i < env->statement_count; i++) {
			const char *scope = doc_get_str(env->statements[i], "scope", "");

			if (is_kind(env->statements[i], "defaults") &&
				(*scope ? strchr(passes[pass], *scope) != NULL : pass == 0))
				read_setting(&out, env, i, name);
		}
	return out;
}

/* ---- rules ---- */

/* What one command of a rule means for ours. */
struct rule_outcome {
	enum sudoers_verdict verdict; /* NONE if the rule does not concern us */
	bool sure;
	const char *why;
};

/* "20991231235959Z": MATCH_YES if that is later than now. */
static enum match is_later(const char *text, int64_t now_ms)
{
	char rfc[] = "YYYY-MM-DDTHH:MM:SSZ";
	static const size_t at[] = {0, 1, 2, 3, 5, 6, 8, 9, 11, 12, 14, 15, 17, 18};
	int64_t then;

	if (strlen(text) != 15 || strspn(text, "0123456789") != 14 || text[14] != 'Z')
		return MATCH_MAYBE;
	for (size_t i = 0; i < sizeof at / sizeof *at; i++)
		rfc[at[i]] = text[i];
	if (!time_parse(rfc, &then))
		return MATCH_MAYBE;
	return then > now_ms ? MATCH_YES : MATCH_NONE;
}

static enum match match_time(const struct doc *options, int64_t now_ms)
{
	const char *after = doc_get_str(options, "NOTAFTER", NULL);
	const char *before = doc_get_str(options, "NOTBEFORE", NULL);
	enum match ends = after ? is_later(after, now_ms) : MATCH_YES;
	enum match begins = before ? is_later(before, now_ms) : MATCH_NONE;

	if (ends == MATCH_NONE || begins == MATCH_YES)
		return MATCH_NONE;
	return ends == MATCH_MAYBE || begins == MATCH_MAYBE ? MATCH_MAYBE : MATCH_YES;
}

/* NOPASSWD and PASSWD override `Defaults !authenticate`. */
static enum match needs_password(const struct match_env *env, const struct doc *command)
{
	const struct doc *tags = doc_get(command, "tags");

	for (size_t i = 0; i < doc_len(tags); i++)
		if (str_ends(doc_str(doc_at(tags, i)), "PASSWD"))
			return doc_get_bool(command, "nopasswd", false) ? MATCH_NONE : MATCH_YES;
	return setting_of(env, "authenticate", true).on;
}

/* With SETENV the login can make the program load a library of its own. */
static bool may_set_environment(const struct match_env *env, const struct doc *command)
{
	const struct doc *tags = doc_get(command, "tags");

	for (size_t i = doc_len(tags); i-- > 0;)
		if (str_ends(doc_str(doc_at(tags, i)), "SETENV"))
			return str_eq(doc_str(doc_at(tags, i)), "SETENV");
	return setting_of(env, "setenv", false).on == MATCH_YES;
}

static struct rule_outcome judge_command(
	const struct match_env *env, const struct doc *command, enum match who, int64_t now_ms)
{
	const struct doc *options = doc_get(command, "options");
	const char *wide = NULL;
	enum match runas = match_runas(env, doc_get_str(command, "runas", NULL));
	enum match when = match_time(options, now_ms);
	enum match m = match_command(env, command, &wide);
	enum match password;
	struct rule_outcome out = {.sure = true, .why = "a line forbids it"};

	if (m == MATCH_NONE || runas == MATCH_NONE || runas == MATCH_DENY || when == MATCH_NONE)
		return out;
	out.sure = who == MATCH_YES && m != MATCH_MAYBE && runas == MATCH_YES &&
		   when == MATCH_YES && !doc_get(options, "CHROOT");
	out.verdict = SUDOERS_DENIED;
	if (m == MATCH_DENY)
		return out;
	password = needs_password(env, command);
	out.why = "it asks for a password";
	if (password == MATCH_YES)
		return out;
	out.sure = out.sure && password == MATCH_NONE;
	if (!wide && may_set_environment(env, command))
		wide = "it lets the login set the environment";
	out.verdict = wide ? SUDOERS_ROOT : SUDOERS_EXACT;
	out.why = wide;
	return out;
}

/* ---- the answer ---- */

static bool is_allowed(enum sudoers_verdict v)
{
	return v == SUDOERS_EXACT || v == SUDOERS_ROOT;
}

static void settle(
	struct sudoers_answer *a, const struct rule_outcome *o, const struct files *f, size_t at)
{
	/* Whether or not the line applies, the answer stays. */
	if (o->verdict == SUDOERS_NONE || (!o->sure && a->verdict != SUDOERS_UNSURE &&
						  is_allowed(o->verdict) == is_allowed(a->verdict)))
		return;
	*a = (struct sudoers_answer){.verdict = o->sure ? o->verdict : SUDOERS_UNSURE,
		.file = f->file_of[at],
		.line = (int)doc_get_int(f->all[at], "line", 0),
		.why = o->sure ? o->why : "only the host knows whether the line applies"};
}

static void judge_statement(struct sudoers_answer *a, const struct match_env *env,
	const struct files *f, size_t at, int64_t now_ms)
{
	const struct doc *d = f->all[at], *commands = doc_get(d, "commands");
	enum match user, host;

	if (is_kind(d, "unknown") || is_kind(d, "include")) {
		*a = (struct sudoers_answer){.verdict = SUDOERS_UNSURE,
			.file = f->file_of[at],
			.line = (int)doc_get_int(d, "line", 0),
			.why = is_kind(d, "include") ? "the file that it includes is not in git"
						     : "the line is not understood"};
		return;
	}
	if (!is_kind(d, "rule"))
		return;
	user = match_users(env, doc_get(d, "users"));
	host = match_hosts(env, doc_get(d, "hosts"));
	if (user == MATCH_NONE || user == MATCH_DENY || host == MATCH_NONE || host == MATCH_DENY)
		return;
	for (size_t i = 0; i < doc_len(commands); i++) {
		struct rule_outcome o = judge_command(
			env, doc_at(commands, i), user == MATCH_YES ? host : user, now_ms);

		settle(a, &o, f, at);
	}
}

/* Settings that spoil the answer whatever the rules say. */
static void judge_settings(
	struct sudoers_answer *a, const struct match_env *env, const struct files *f)
{
	struct sudo_setting tty = setting_of(env, "requiretty", false);
	struct sudo_setting runas = setting_of(env, "runas_default", false);
	const struct sudo_setting *bad = tty.on != MATCH_NONE ? &tty : &runas;

	if (tty.on == MATCH_NONE && (runas.on == MATCH_NONE || str_eq(runas.value, "root")))
		return;
	*a = (struct sudoers_answer){
		.verdict = bad->on == MATCH_YES ? SUDOERS_DENIED : SUDOERS_UNSURE,
		.file = f->file_of[bad->at],
		.line = (int)doc_get_int(f->all[bad->at], "line", 0),
		.why = bad == &tty ? "sudo wants a terminal" : "sudo does not run it as root"};
}

struct sudoers_answer sudoers_allows(const struct sudoers_question *q)
{
	struct sudoers_answer a = {.verdict = SUDOERS_NONE};
	struct files f;
	struct match_env env;

	if (!load_files(&f, q)) {
		a = (struct sudoers_answer){
			.verdict = SUDOERS_UNSURE, .line = 1, .why = "a file cannot be read"};
	} else if (q->argv->n) {
		env = (struct match_env){.statements = f.all,
			.statement_count = f.n,
			.user = q->user,
			.argv = q->argv};
		for (size_t i = 0; i < f.n; i++)
			judge_statement(&a, &env, &f, i, q->now_ms);
		judge_settings(&a, &env, &f);
	}
	free_files(&f);
	return a;
}

bool sudoers_drop_ins_last(const char *text)
{
	struct doc *statements;
	const struct doc *last;
	bool ok;

	if (sudoers_read(&statements, text, strlen(text), NULL))
		return false;
	last = doc_len(statements) ? doc_at(statements, doc_len(statements) - 1) : NULL;
	ok = last && includes_drop_ins(last);
	doc_free(statements);
	return ok;
}
