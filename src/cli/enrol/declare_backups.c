/*
 * Asks the operator which backup repositories and dump directories a host has. Detection only
 * suggests them, and any account on the host can cause a suggestion, so nothing is declared without
 * an answer.
 *
 * Each check reads the declared env file again, because a copy of a password would go stale.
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

static const struct field budget_field = {
	"test_gb", "Gigabytes a day, or 0 for no test", NONE, "none", check_gigabytes};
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
			out_printf("  Name a file that has only the password, or the env file or\n"
				   "  script with its NAME=value line. If in doubt, give both.\n");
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

/*
 * Return how much the check backup-test should read from a repository, and say so. Reading can cost
 * money, so this never comes from a host's suggestion, and the operator must agree to it.
 */
static double offer_budget(const struct enrol_host *h, const char *name, const struct doc *old)
{
	CLEANUP(doc_freep) struct doc *params = check_host_params(h->host);
	const struct doc *minutes = doc_get(params, "backup_test_minutes");
	const struct doc *known = doc_get(old, budget_field.key);
	double gigabytes = known ? doc_real(known) : *name == '/' ? LOCAL_TEST_GB : REMOTE_TEST_GB;

	out_printf("  A daily test of %s may read %g GB, for up to %g minutes.%s\n", name,
		gigabytes, minutes ? doc_real(minutes) : TEST_MINUTES,
		*name == '/' ? "" : "\n  Remote storage may charge for that.");
	return gigabytes;
}

static void set_budget(struct doc *declared, const char *name, const char *gigabytes)
{
	struct doc *entry = doc_copy(doc_get(declared, name));

	doc_set(entry, budget_field.key, json_parse(gigabytes));
	doc_set(declared, name, entry);
}

/* Ask one question about a suggestion that is complete. */
static void offer_suggestion(
	struct doc *declared, const struct doc *draft, const struct enrol_host *h)
{
	const char *name = doc_get_str(draft, "name", ""), *answer;
	CLEANUP_FREE char *gigabytes = NULL;

	for (const struct field *f = fields; f < fields + FIELD_COUNT; f++) {
		CLEANUP_FREE char *value = value_of(draft, f);

		if (doc_get(draft, f->key))
			out_printf("  %s: %s\n", f->label, value);
	}
	gigabytes = xasprintf("%g", offer_budget(h, name, doc_get(declared, name)));
	answer = ask_whether_to_declare();
	if (str_eq(answer, "yes")) {
		declare_repository(declared, draft);
		set_budget(declared, name, gigabytes);
	} else if (str_eq(answer, "edit")) {
		ask_entry(declared, draft, fields);
	}
}

static void complete_suggestion(struct doc *declared, const struct doc *draft)
{
	const char *untrusted = doc_get_str(draft, "untrusted", NULL);

	if (untrusted)
		out_printf("  %.200s was not read: another account can change it.\n", untrusted);
	out_printf("  Root's files do not state all of this literally, so look it up in the job.\n"
		   "  With the answer none, these backups are not watched.\n");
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
static bool ask_further(struct doc *declared, const char *host, const char *program)
{
	CLEANUP(doc_freep) struct doc *entry = doc_new_map();
	const char *name, *answer;

	for (size_t i = 0; i < doc_len(declared); i++)
		if (is_complete(doc_value(declared, i)))
			out_printf("Declared: %s\n", doc_key(declared, i));
	out_printf("Name a %s repository of %s to add, change or remove, or press Enter.\n",
		program, host);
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

/* Add a local repository to the check backup-presence, to detect a lost repository sooner. */
static void watch_presence(struct enrol_host *h, const char *name, const struct doc *entry)
{
	CLEANUP(doc_freep) struct doc *watched = enrol_read_list(h, "backup_repos");
	CLEANUP(doc_freep) struct doc *restic = enrol_read_list(h, "restic_repos");
	CLEANUP(doc_freep) struct doc *borg = enrol_read_list(h, "borg_repos");
	CLEANUP(doc_freep) struct doc *new = doc_new_map();

	if (*name != '/' || strs_has(&h->host->without, "backup-presence"))
		return;
	/* It may have been declared for both programs by mistake. */
	if (doc_type(entry) == DOC_NULL && (doc_get(restic, name) || doc_get(borg, name)))
		return;
	doc_set_str(new, "name", name);
	doc_set_str(new, "user", doc_get_str(entry, "user", "root"));
	doc_set(watched, name, doc_copy(doc_type(entry) == DOC_NULL ? entry : new));
	enrol_write_list(h, "backup_repos", watched, "backup-presence");
}

/* Ask for the budget of each repository that has none yet. */
static void ask_budgets(struct doc *declared, const struct doc *before, const struct enrol_host *h)
{
	for (size_t i = 0; i < doc_len(declared); i++) {
		CLEANUP(doc_freep) struct doc *entry = doc_copy(doc_value(declared, i));
		CLEANUP_FREE char *name = xstrdup(doc_key(declared, i)), *offer = NULL;

		if (!is_complete(entry) || doc_get(entry, budget_field.key))
			continue;
		offer = xasprintf("%g", offer_budget(h, name, doc_get(before, name)));
		doc_set_str(entry, budget_field.key, offer);
		if (!ask_field(entry, &budget_field))
			return;
		set_budget(declared, name, doc_get_str(entry, budget_field.key, "0"));
	}
}

static bool is_settled(const struct doc *declared)
{
	for (size_t i = 0; i < doc_len(declared); i++)
		if (!is_complete(doc_value(declared, i)))
			return false;
	return doc_len(declared);
}

/*
 * Prompt for each suggested or incomplete backup repository. Return true if a job may have more of
 * them than it suggests.
 */
static bool ask_repositories(struct doc *declared, const struct enrol_host *h, const char *program)
{
	const struct doc *drafts = doc_get(h->repositories, program);
	CLEANUP(strs_finish) struct strs asked = {0};
	/* If the host already declares backup repositories, skip suggestions without a name. */
	bool only_named = is_settled(declared), may_have_more = false;

	for (size_t i = 0; i < doc_len(drafts) && i < SUGGESTIONS_MAX; i++) {
		const struct doc *draft = doc_at(drafts, i);
		const char *name = doc_get_str(draft, "name", NULL);
		size_t count = doc_len(declared);

		if (!is_worth_asking(declared, draft) ||
			(name ? strs_has(&asked, name) : only_named))
			continue;
		out_printf("\n%s: a job in %.200s %s %s.\n", h->name, doc_get_str(draft, "job", ""),
			name ? "uses" : "may use", program);
		if (is_complete(draft) && doc_get(draft, "user")) {
			offer_suggestion(declared, draft, h);
			strs_add(&asked, name);
		} else {
			complete_suggestion(declared, draft);
			may_have_more = may_have_more || (!name && doc_len(declared) > count);
		}
	}
	for (size_t i = 0; i < doc_len(declared); i++) {
		CLEANUP(doc_freep) struct doc *draft = doc_new_map();

		if (is_complete(doc_value(declared, i)))
			continue;
		out_printf("\n%s: fleet.yml does not say where this repository's password is.\n",
			h->name);
		doc_set_str(draft, "name", doc_key(declared, i));
		ask_entry(declared, draft, fields);
	}
	return may_have_more;
}

static bool can_ask(const struct enrol *en, const struct enrol_host *h)
{
	return !en->options->assume_yes && console_is_terminal() && !h->implied;
}

/* Enrolling one host again is the way to change its backups, or to add those that no job shows. */
static bool is_enrolled_again(const struct enrol *en, const struct enrol_host *h)
{
	return en->options->host_count == 1 && h->host->has_found;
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
 * Offer the dump directories that a host suggests. If it is enrolled again and has some sign of
 * dumps, which may be a suggestion without a name, ask for further ones.
 */
static void declare_directories(
	const struct enrol *en, struct enrol_host *h, const struct doc *drafts)
{
	CLEANUP(doc_freep) struct doc *declared = enrol_read_list(h, "dump_dirs");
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
	if (ask && is_enrolled_again(en, h) && (doc_len(drafts) || doc_len(declared)))
		while (ask_further_directory(declared, h->name))
			continue;
	enrol_write_list(h, "dump_dirs", declared, "dumps");
}

void enrol_declare_repositories(const struct enrol *en, struct enrol_host *h)
{
	for (size_t i = 0; i < doc_len(h->repositories); i++) {
		const char *program = doc_key(h->repositories, i);
		CLEANUP_FREE char *param = xasprintf("%s_repos", program);
		CLEANUP(doc_freep)
		struct doc *before = enrol_read_list(h, param), *declared = doc_copy(before);

		if (str_eq(program, "dumps")) {
			declare_directories(en, h, doc_value(h->repositories, i));
			continue;
		}
		if (should_ask(en, h, program, declared) &&
			(ask_repositories(declared, h, program) || is_enrolled_again(en, h)))
			while (ask_further(declared, h->name, program))
				continue;
		if (can_ask(en, h) && !en->options->keep_sudo)
			ask_budgets(declared, before, h);
		enrol_write_list(h, param, declared, program);
		for (size_t k = 0; k < doc_len(declared); k++)
			if (k >= doc_len(before) ||
				!doc_equal(doc_value(before, k), doc_value(declared, k)))
				watch_presence(h, doc_key(declared, k), doc_value(declared, k));
		if (!doc_len(declared) && !doc_len(doc_value(h->repositories, i)))
			strs_addf(&h->notes, "no job seems to use %s%s", program,
				is_enrolled_again(en, h)
					? ""
					: "; if one does, enrol that host again, alone");
		else if (!doc_len(declared))
			strs_addf(&h->gaps,
				"%s: no repository is declared; `opsdeck host enrol HOST` asks for "
				"them, unless you give --yes",
				program);
	}
}

bool enrol_has_repositories(const struct enrol_host *h)
{
	CLEANUP(doc_freep) struct doc *restic = enrol_read_list(h, "restic_repos");
	CLEANUP(doc_freep) struct doc *borg = enrol_read_list(h, "borg_repos");

	return doc_len(restic) || doc_len(borg);
}
