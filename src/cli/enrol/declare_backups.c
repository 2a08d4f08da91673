/*
 * Asks the operator which backup repositories and dump directories a host has. Detection only
 * suggests them, and any account on the host can cause a suggestion, so nothing is declared without
 * an answer.
 *
 * The repository is not derived from a backup script's text, which would be unreliable. Each check
 * reads the declared env file again, because a copy of a password would go stale.
 */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/codec/json.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/enrol.h"
#include "cli/enrol/steps.h"
#include "config/check/argv.h"

#define NONE "-"
#define PLAIN "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./:@+-"
#define SUGGESTIONS_MAX 16 /* maximum repositories suggested per backup program and host */
#define LOCAL_TEST_GB 20
#define REMOTE_TEST_GB 1
#define TEST_MINUTES 60 /* the default of backup_test_minutes in the check backup-test */

static const char introduction[] =
	"opsdeck opens only the repositories that you declare.\n"
	"Each needs an account, and a file on the host that has its password: a password\n"
	"file, or an env file or script, of which only NAME=value lines are read. If a\n"
	"script takes its password from another file, name that file.\n";

/* Each validator below returns advice if the typed value is unusable, and otherwise NULL. */

static const char *check_location(const char *value)
{
	const char *url = strstr(value, "://"), *at = url ? strrchr(url, '@') : NULL;

	if (at && (strstr(value, "http") || memchr(url + 1, ':', (size_t)(at - url))))
		return "Leave out the login and password. They are taken from the env file.";
	if (*value != '/' && (*value == '-' || value[strcspn(value, ":/")] != ':'))
		return "Give an absolute path, or a URL such as sftp:nas:/backup.";
	if (value[strspn(value, PLAIN)] || strlen(value) > CHECK_ITEM_MAX)
		return "Write _ for each blank or special character. The exact location is taken "
		       "from the env file.";
	return NULL;
}

static const char *check_account(const char *value)
{
	if (*value == '-' || value[strspn(value, PLAIN)] || strpbrk(value, "/:"))
		return "Give the name of an account on the host.";
	return NULL;
}

static const char *check_file(const char *value)
{
	if (str_eq(value, NONE) || (path_is_clean_absolute(value) && !value[strspn(value, PLAIN)]))
		return NULL;
	return "Give an absolute path without blanks or special characters, or none.";
}

static const char *check_directory(const char *value)
{
	if (*value == '/' && !check_file(value) && strlen(value) <= CHECK_ITEM_MAX)
		return NULL;
	return "Give an absolute path without blanks or special characters.";
}

static const char *check_hours(const char *value)
{
	size_t digits = strspn(value, "0123456789");

	if (str_eq(value, NONE) || (!value[digits] && digits <= 5 && *value != '0'))
		return NULL;
	return "Give a number, such as 170 for a weekly backup, or auto.";
}

static const char *check_gigabytes(const char *value)
{
	CLEANUP(doc_freep) struct doc *number = json_parse(value);

	if (number && !value[strspn(value, "0123456789.")] && strlen(value) <= 6)
		return NULL;
	return "Give a number, such as 5 or 0.5.";
}

static const struct field {
	const char *key, *label, *fallback;
	const char *unset; /* the word that the operator types to leave the field unset */
	const char *(*check)(const char *value);
} fields[] = {
	{"name", "Repository", NONE, "none", check_location},
	{"user", "Account", "root", "none", check_account},
	{"password_file", "Password file", NONE, "none", check_file},
	{"env_file", "Env file or script", NONE, "none", check_file},
	{"hours", "Hours until a backup is late", NONE, "auto", check_hours},
};
#define FIELD_COUNT (sizeof fields / sizeof *fields)

static const struct field directory_field = {"name", "Directory", NONE, "none", check_directory};

/* Return a field of a backup repository's entry as text, or the default. Caller frees. */
static char *value_of(const struct doc *entry, const struct field *f)
{
	int64_t number = doc_int(doc_get(entry, f->key));

	return number ? xasprintf("%lld", (long long)number)
		      : xstrdup(doc_get_str(entry, f->key, f->fallback));
}

/*
 * Prompt for one field of a backup repository, with the field's current value as the default.
 * Return false at the end of the input, or if the operator names no repository.
 */
static bool ask_field(struct doc *entry, const struct field *f)
{
	CLEANUP_FREE char *present = value_of(entry, f);
	CLEANUP_FREE char *question =
		xasprintf("  %s [%s]:", f->label, str_eq(present, NONE) ? f->unset : present);

	for (;;) {
		CLEANUP_FREE char *answer = console_ask(question);
		const char *value = str_empty(answer) ? present : answer;

		if (str_eq(value, f->unset))
			value = NONE;
		if (!answer || (str_eq(f->key, "name") && str_eq(value, NONE)))
			return false;
		if (!f->check(value)) {
			doc_set_str(entry, f->key, value);
			return true;
		}
		out_printf("  %s\n", f->check(value));
	}
}

/* True if a repository entry has a name and a password source, which may be "none". */
static bool is_complete(const struct doc *entry)
{
	return doc_get(entry, "name") &&
	       (doc_get(entry, "env_file") || doc_get(entry, "password_file"));
}

/*
 * Add a backup repository to the map `declared`, under its name. Omit the fields that the operator
 * left unset; without a password source, record that there is none.
 */
static void declare_repository(struct doc *declared, const struct doc *entry)
{
	struct doc *new = doc_new_map();

	for (const struct field *f = fields; f < fields + FIELD_COUNT; f++) {
		CLEANUP_FREE char *value = value_of(entry, f);

		if (str_eq(value, NONE))
			continue;
		if (f->check == check_hours)
			doc_set_int(new, f->key, strtol(value, NULL, 10));
		else
			doc_set_str(new, f->key, value);
	}
	if (!is_complete(new))
		doc_set_str(new, "password_file", NONE);
	doc_set(declared, doc_get_str(entry, "name", ""), new);
}

/* Ask until the operator types one of `words`, and return that word. NULL at end of input. */
static const char *ask_choice(const char *question, const char *const *words)
{
	for (;;) {
		CLEANUP_FREE char *answer = console_ask(question);

		if (!answer)
			return NULL;
		for (size_t i = 0; words[i]; i++)
			if (str_eq(answer, words[i]))
				return words[i];
		out_printf("  Type one of these words in full.\n");
	}
}

/* Return "yes", "no", "edit", or NULL at end of input. */
static const char *ask_whether_to_declare(void)
{
	return ask_choice("Watch and test these backups? Type yes, no or edit:",
		(const char *const[]){"yes", "no", "edit", NULL});
}

/* Prompt for the fields from `first` on, and declare the backup repository if a name is given. */
static void ask_entry(struct doc *declared, const struct doc *draft, const struct field *first)
{
	CLEANUP(doc_freep) struct doc *entry = doc_copy(draft);
	const char *author = doc_get_str(draft, "user", "root");

	for (const struct field *f = first; f < fields + FIELD_COUNT; f++) {
		const struct doc *old = doc_get(declared, doc_get_str(entry, "name", ""));
		bool same_account = str_eq(author, doc_get_str(entry, "user", NULL));

		/*
		 * Do not offer values from one unprivileged account as defaults for another
		 * account.
		 */
		if (!same_account && !str_eq(author, "root"))
			doc_set_str(entry, f->key, NONE);
		if (doc_get(old, f->key))
			doc_set(entry, f->key, doc_copy(doc_get(old, f->key)));
		if (str_eq(f->key, "password_file"))
			out_printf("  Two files can give the password: one that has only it, or\n"
				   "  the job's env file or script. If in doubt, give both.\n");
		if (!ask_field(entry, f))
			return;
	}
	declare_repository(declared, entry);
}

/* True if the suggestion is valid, and is not about a repository that is declared already. */
static bool is_worth_asking(const struct doc *declared, const struct doc *draft)
{
	const char *name = doc_get_str(draft, "name", NULL);
	const char *env_file = doc_get_str(draft, "env_file", NULL);
	const struct doc *old = name ? doc_get(declared, name) : NULL;

	for (const struct field *f = fields; f < fields + FIELD_COUNT; f++) {
		CLEANUP_FREE char *value = value_of(draft, f);

		if (doc_get(draft, f->key) && (str_empty(value) || f->check(value)))
			return false;
	}
	for (size_t i = 0; !name && env_file && i < doc_len(declared); i++)
		if (str_eq(doc_get_str(doc_value(declared, i), "env_file", NULL), env_file))
			return false;
	/* A backup job found under one account must not redefine another account's repository. */
	return !old || (!is_complete(old) && str_eq(doc_get_str(old, "user", "root"),
						     doc_get_str(draft, "user", NULL)));
}

static void offer_suggestion(struct doc *declared, const struct doc *draft, const char *program)
{
	const char *job = doc_get_str(draft, "job", ""), *answer;

	if (!is_complete(draft) || !doc_get(draft, "user")) {
		out_printf("A job in %.200s may make backups", job);
		if (!doc_get(draft, "name") && !str_eq(doc_get_str(draft, "env_file", job), job))
			out_printf(" with %s", doc_get_str(draft, "env_file", ""));
		out_printf(".\nIf it uses %s, look up its repository there; opsdeck reads no\n"
			   "scripts. With the answer none, these backups are not watched.\n",
			program);
		ask_entry(declared, draft, fields);
		return;
	}
	out_printf("A job in %.200s suggests:\n", job);
	for (const struct field *f = fields; f < fields + FIELD_COUNT; f++) {
		CLEANUP_FREE char *value = value_of(draft, f);

		if (doc_get(draft, f->key))
			out_printf("  %s: %s\n", f->label, value);
	}
	answer = ask_whether_to_declare();
	if (str_eq(answer, "yes"))
		declare_repository(declared, draft);
	else if (str_eq(answer, "edit"))
		ask_entry(declared, draft, fields);
}

/* Return "change", "remove", or NULL at end of input. A new name needs no question. */
static const char *ask_change_or_remove(const struct doc *declared, const char *name)
{
	if (doc_type(doc_get(declared, name)) == DOC_NULL)
		return "change";
	return ask_choice("  It is declared already. Type change or remove:",
		(const char *const[]){"change", "remove", NULL});
}

/* Let the operator add, change or remove a backup repository. False if no name is entered. */
static bool ask_further(struct doc *declared, const char *program)
{
	CLEANUP(doc_freep) struct doc *entry = doc_new_map();
	const char *name, *answer;

	for (size_t i = 0; i < doc_len(declared); i++)
		if (is_complete(doc_value(declared, i)))
			out_printf("Declared: %s\n", doc_key(declared, i));
	out_printf(
		"Press Enter if that is all, or name a %s repository to add, change or remove.\n",
		program);
	if (!ask_field(entry, fields))
		return false;
	name = doc_get_str(entry, "name", "");
	answer = ask_change_or_remove(declared, name);
	if (str_eq(answer, "remove"))
		doc_set(declared, name, doc_new_null());
	else if (answer)
		ask_entry(declared, entry, fields + 1);
	return true;
}

/* Return a host's list param, including pending edits, as a map from names to entries. */
static struct doc *read_list(const struct enrol_host *h, const char *param)
{
	CLEANUP(doc_freep) struct doc *params = check_host_params(h->host);
	const struct doc *changed = doc_get(doc_get(h->changes, "params"), param);
	const struct doc *list = changed ? changed : doc_get(params, param);
	struct doc *entries = doc_new_map();

	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *entry = doc_at(list, i);
		const char *name = doc_get_str(entry, "name", doc_str(entry));

		if (name)
			doc_set(entries, name, doc_copy(entry));
	}
	return entries;
}

static void set_tag(struct enrol_host *h, const char *tag, bool wanted)
{
	CLEANUP(strs_finish) struct strs old = {0}, new = {0};

	if (doc_get(h->changes, "tags"))
		doc_strs(&old, doc_get(h->changes, "tags"));
	else
		host_check_tags(&old, h->host);
	if (strs_has(&old, tag) == wanted)
		return;
	for (size_t i = 0; i < old.n; i++)
		if (!str_eq(old.v[i], tag))
			strs_add(&new, old.v[i]);
	if (wanted)
		strs_add(&new, tag);
	doc_set_strs(h->changes, "tags", &new);
}

/*
 * Plan to store the non-null `entries` as a list param of the host in fleet.yml. Also add `tag` to
 * the host, or remove the tag if the list is empty. Does nothing if the list is unchanged.
 */
static void write_list(
	struct enrol_host *h, const char *param, const struct doc *entries, const char *tag)
{
	CLEANUP(doc_freep) struct doc *before = read_list(h, param);
	CLEANUP(doc_freep) struct doc *list = doc_new_list();
	struct doc *params;

	for (size_t i = 0; i < doc_len(entries); i++)
		if (doc_type(doc_value(entries, i)) != DOC_NULL)
			doc_push(list, doc_copy(doc_value(entries, i)));
	if (doc_equal(before, entries) || (!doc_len(before) && !doc_len(list)))
		return;
	params = doc_get(h->changes, "params") ? doc_copy(doc_get(h->changes, "params"))
					       : doc_new_map();
	doc_set(params, param, doc_len(list) ? doc_copy(list) : doc_new_null());
	doc_set(h->changes, "params", params);
	set_tag(h, tag, doc_len(list));
}

/* Add a local repository to the check backup-presence, to detect a lost repository sooner. */
static void watch_presence(struct enrol_host *h, const char *name, const struct doc *entry)
{
	CLEANUP(doc_freep) struct doc *watched = read_list(h, "backup_repos");
	CLEANUP(doc_freep) struct doc *restic = read_list(h, "restic_repos");
	CLEANUP(doc_freep) struct doc *borg = read_list(h, "borg_repos");
	CLEANUP(doc_freep) struct doc *new = doc_new_map();

	if (*name != '/' || strs_has(&h->host->without, "backup-presence"))
		return;
	/* It may have been declared for both programs by mistake. */
	if (doc_type(entry) == DOC_NULL && (doc_get(restic, name) || doc_get(borg, name)))
		return;
	doc_set_str(new, "name", name);
	doc_set_str(new, "user", doc_get_str(entry, "user", "root"));
	doc_set(watched, name, doc_copy(doc_type(entry) == DOC_NULL ? entry : new));
	write_list(h, "backup_repos", watched, "backup-presence");
}

/*
 * Ask how much the check backup-test may read from each repository that has no budget yet. Reading
 * can cost money, so a budget comes only from this answer, and never from a host's suggestion.
 */
static void ask_budgets(struct doc *declared, const struct doc *before, const struct enrol_host *h)
{
	static const struct field budget = {
		"test_gb", "Gigabytes a day, or 0 for no test", NONE, "none", check_gigabytes};
	CLEANUP(doc_freep) struct doc *params = check_host_params(h->host);
	const struct doc *minutes = doc_get(params, "backup_test_minutes");

	for (size_t i = 0; i < doc_len(declared); i++) {
		CLEANUP(doc_freep) struct doc *entry = doc_copy(doc_value(declared, i));
		CLEANUP_FREE char *name = xstrdup(doc_key(declared, i));
		const struct doc *old = doc_get(doc_get(before, name), budget.key);
		double gigabytes = *name == '/' ? LOCAL_TEST_GB : REMOTE_TEST_GB;
		CLEANUP_FREE char *offer = xasprintf("%g", old ? doc_real(old) : gigabytes);

		if (!is_complete(entry) || doc_get(entry, budget.key))
			continue;
		out_printf("%s can test %s for up to %g minutes a day. How much may it read?%s\n",
			h->name, name, minutes ? doc_real(minutes) : TEST_MINUTES,
			*name == '/' ? "" : "\nRemote storage may charge for that.");
		doc_set_str(entry, budget.key, offer);
		if (!ask_field(entry, &budget))
			return;
		doc_set(entry, budget.key, json_parse(doc_get_str(entry, budget.key, "0")));
		doc_set(declared, name, TAKE(entry));
	}
}

static bool is_settled(const struct doc *declared)
{
	for (size_t i = 0; i < doc_len(declared); i++)
		if (!is_complete(doc_value(declared, i)))
			return false;
	return doc_len(declared);
}

/* Prompt for each suggested or incomplete backup repository, and then for further ones. */
static void ask_repositories(struct doc *declared, const struct doc *drafts, const char *program)
{
	/* If the host already declares backup repositories, skip suggestions without a name. */
	bool only_named = is_settled(declared);

	for (size_t i = 0; i < doc_len(drafts) && i < SUGGESTIONS_MAX; i++)
		if (is_worth_asking(declared, doc_at(drafts, i)) &&
			(!only_named || doc_get(doc_at(drafts, i), "name")))
			offer_suggestion(declared, doc_at(drafts, i), program);
	for (size_t i = 0; i < doc_len(declared); i++) {
		CLEANUP(doc_freep) struct doc *draft = doc_new_map();

		if (is_complete(doc_value(declared, i)))
			continue;
		out_printf("fleet.yml does not say where this repository's password is.\n");
		doc_set_str(draft, "name", doc_key(declared, i));
		ask_entry(declared, draft, fields);
	}
	while (ask_further(declared, program))
		continue;
}

static bool can_ask(const struct enrol *en, const struct enrol_host *h)
{
	return !en->options->assume_yes && console_is_terminal() && !h->implied;
}

/* Decide whether to ask about backups. `enrol --all` skips hosts whose entries are complete. */
static bool should_ask(const struct enrol *en, const struct enrol_host *h, const char *program,
	const struct doc *declared)
{
	if (!can_ask(en, h))
		return false;
	if (en->options->host_count == 1)
		return !en->options->keep_sudo;
	return doc_len(declared) ? !is_settled(declared) : !strs_has(&h->former_tags, program);
}

/* Ask whether to declare a suggested dump directory, and under which account. */
static void offer_directory(struct doc *declared, const char *name, const char *user)
{
	CLEANUP(doc_freep) struct doc *entry = doc_new_map();
	const char *answer;

	doc_set_str(entry, "name", name);
	doc_set_str(entry, "user", user);
	out_printf("  The account %s would read each new one to its end.\n", user);
	answer = ask_whether_to_declare();
	if (str_eq(answer, "yes") ||
		(str_eq(answer, "edit") && ask_field(entry, &directory_field) &&
			ask_field(entry, &fields[1])))
		doc_set(declared, doc_get_str(entry, "name", ""), doc_copy(entry));
}

/* Let the operator add, change or remove a dump directory. False if no name is entered. */
static bool ask_further_directory(struct doc *declared, const char *host)
{
	CLEANUP(doc_freep) struct doc *entry = doc_new_map();
	const char *name, *answer;

	out_printf("Name a dump directory of %s to add, change or remove, or press Enter.\n", host);
	if (!ask_field(entry, &directory_field))
		return false;
	name = doc_get_str(entry, "name", "");
	answer = ask_change_or_remove(declared, name);
	if (str_eq(answer, "remove")) {
		doc_set(declared, name, doc_new_null());
	} else if (answer) {
		const struct doc *old = doc_get(declared, name);
		CLEANUP(doc_freep) struct doc *new = doc_copy(doc_get(old, "name") ? old : entry);

		if (ask_field(new, &fields[1]))
			doc_set(declared, name, TAKE(new));
	}
	return true;
}

/*
 * Offer the dump directories that a host suggests. If it is enrolled alone and has some sign of
 * dumps, which may be a suggestion without a name, ask for further ones.
 */
static void declare_directories(
	const struct enrol *en, struct enrol_host *h, const struct doc *drafts)
{
	CLEANUP(doc_freep) struct doc *declared = read_list(h, "dump_dirs");
	bool ask = should_ask(en, h, "dumps", NULL) &&
		   (en->options->host_count == 1 || !doc_len(declared));

	for (size_t i = 0; i < doc_len(drafts) && i < SUGGESTIONS_MAX; i++) {
		const char *name = doc_get_str(doc_at(drafts, i), "name", "");
		const char *user = doc_get_str(doc_at(drafts, i), "user", NONE);

		if (check_directory(name) || !*user || check_account(user) ||
			doc_get(declared, name))
			continue;
		if (ask) {
			out_printf("\n%s has dumps or archives in %s.\n", h->name, name);
			offer_directory(declared, name, user);
		} else {
			strs_addf(&h->gaps,
				"dumps: %s is not declared; `opsdeck host enrol HOST` asks for it, "
				"unless you give --yes",
				name);
		}
	}
	if (ask && en->options->host_count == 1 && (doc_len(drafts) || doc_len(declared)))
		while (ask_further_directory(declared, h->name))
			continue;
	write_list(h, "dump_dirs", declared, "dumps");
}

void enrol_declare_repositories(const struct enrol *en, struct enrol_host *h)
{
	for (size_t i = 0; i < doc_len(h->repositories); i++) {
		const char *program = doc_key(h->repositories, i);
		CLEANUP_FREE char *param = xasprintf("%s_repos", program);
		CLEANUP(doc_freep)
		struct doc *before = read_list(h, param), *declared = doc_copy(before);

		if (str_eq(program, "dumps")) {
			declare_directories(en, h, doc_value(h->repositories, i));
			continue;
		}
		if (should_ask(en, h, program, declared)) {
			out_printf("\n%s has %s. %s", h->name, program, introduction);
			ask_repositories(declared, doc_value(h->repositories, i), program);
		}
		if (can_ask(en, h) && !en->options->keep_sudo)
			ask_budgets(declared, before, h);
		write_list(h, param, declared, program);
		for (size_t k = 0; k < doc_len(declared); k++)
			if (k >= doc_len(before) ||
				!doc_equal(doc_value(before, k), doc_value(declared, k)))
				watch_presence(h, doc_key(declared, k), doc_value(declared, k));
		if (!doc_len(declared))
			strs_addf(&h->gaps,
				"%s: no repository is declared; `opsdeck host enrol HOST` asks for "
				"them, unless you give --yes",
				program);
	}
}

bool enrol_has_repositories(const struct enrol_host *h)
{
	CLEANUP(doc_freep) struct doc *restic = read_list(h, "restic_repos");
	CLEANUP(doc_freep) struct doc *borg = read_list(h, "borg_repos");

	return doc_len(restic) || doc_len(borg);
}
