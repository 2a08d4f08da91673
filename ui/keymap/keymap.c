#include "config.h"

#include "ui/keymap/keymap.h"

#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/codec/doc.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "ui/keymap/key.h"

static bool add_key(int32_t *keys, int32_t key)
{
	for (size_t i = 0; i < KEYMAP_KEYS_MAX; i++) {
		if (keys[i])
			continue;
		keys[i] = key;
		return true;
	}
	return false;
}

static void add_words(int32_t *keys, const char *words)
{
	while (*words) {
		size_t n = strcspn(words, " ");
		int32_t key;

		if (key_parse(words, n, &key))
			add_key(keys, key);
		words += n;
		words += strspn(words, " ");
	}
}

void keymap_defaults(struct keymap *m)
{
	memset(m, 0, sizeof *m);
	for (int i = 0; i < DO_COUNT; i++)
		add_words(m->keys[i], action_table[i].keys);
}

static int read_key(int32_t *keys, const struct doc *d, const char *name, struct err *e)
{
	const char *word = doc_str(d);
	int32_t key;

	if (!word || !key_parse(word, strlen(word), &key))
		return doc_err(e, name, d,
			"not a key name; write it like \"x\", \"ctrl-x\", \"enter\" or "
			"\"page-up\"");
	if (!add_key(keys, key))
		return doc_err(e, name, d, "an action can have at most %d keys", KEYMAP_KEYS_MAX);
	return 0;
}

static int read_action(
	struct keymap *m, const struct doc *map, size_t i, const char *name, struct err *e)
{
	const struct doc *v = doc_value(map, i);
	enum action_id a = action_parse_name(doc_key(map, i));

	if (a == DO_COUNT)
		return doc_err(e, name, v,
			"no action is called \"%s\": remove or rename this entry; "
			"NEWS lists the replaced actions",
			doc_key(map, i));
	memset(m->keys[a], 0, sizeof m->keys[a]);
	if (doc_type(v) != DOC_LIST)
		return read_key(m->keys[a], v, name, e);
	for (size_t k = 0; k < doc_len(v); k++) {
		if (read_key(m->keys[a], doc_at(v, k), name, e) < 0)
			return -1;
	}
	return 0;
}

static int read_command(struct own_command *c, const struct doc *d, const struct load *l)
{
	static const char *const known[] = {"key", "run", "pause", NULL};
	const struct doc *run = doc_get(d, "run");
	int32_t keys[KEYMAP_KEYS_MAX] = {0};

	c->pause = true;
	c->size = 0;
	if (doc_only_keys(d, l->name, "a command", known, l->e) ||
		load_bool(l, d, "a command", "pause", &c->pause))
		return -1;
	if (!doc_get(d, "key") || doc_type(run) != DOC_LIST || !doc_len(run))
		return load_err(l, d, "write a command like {key: T, run: [htop, -t]}");
	if (read_key(keys, doc_get(d, "key"), l->name, l->e))
		return -1;
	c->key = keys[0];
	for (size_t i = 0; i < doc_len(run); i++) {
		const char *word = doc_str(doc_at(run, i));

		if (!word)
			return load_err(
				l, doc_at(run, i), "each argument in `run` must be text: quote it");
		if (c->size + strlen(word) >= sizeof c->words)
			return load_err(l, run, "this command is too long: put it into a script");
		memcpy(c->words + c->size, word, strlen(word) + 1);
		c->size += strlen(word) + 1;
	}
	return 0;
}

static int read_alias(struct alias *a, const struct doc *d, const struct load *l)
{
	if (str_empty(doc_str(d)) || doc_str_len(d) >= sizeof a->line)
		return load_err(l, d, "write an alias as a short line like \"fleet /-t web\"");
	snprintf(a->line, sizeof a->line, "%s", doc_str(d));
	return 0;
}

static int read_own(struct keymap *m, bool commands, const struct doc *d, const struct load *l)
{
	if ((doc_type(d) != DOC_MAP && doc_type(d) != DOC_NULL) || doc_len(d) > KEYMAP_OWN_MAX)
		return load_err(l, d,
			"`commands` and `aliases` each must be a map of at most %d names",
			KEYMAP_OWN_MAX);
	for (size_t i = 0; i < doc_len(d); i++) {
		const char *name = doc_key(d, i);

		if (!name_is_valid(name) || strlen(name) >= KEYMAP_NAME_SIZE)
			return doc_key_err(l->e, l->name, d, i,
				"the name of a command or alias has at most %d lower-case letters, "
				"digits and dashes",
				KEYMAP_NAME_SIZE - 1);
		memcpy(commands ? m->commands[i].name : m->aliases[i].name, name, strlen(name) + 1);
		if (commands ? read_command(&m->commands[i], doc_value(d, i), l)
			     : read_alias(&m->aliases[i], doc_value(d, i), l))
			return -1;
	}
	*(commands ? &m->command_count : &m->alias_count) = doc_len(d);
	return 0;
}

static int read_entry(struct keymap *m, const struct doc *map, size_t i, const struct load *l)
{
	const char *key = doc_key(map, i);

	if (str_eq(key, "commands") || str_eq(key, "aliases"))
		return read_own(m, str_eq(key, "commands"), doc_value(map, i), l);
	if (str_eq(key, "mouse"))
		return load_bool(l, map, "keys.yml", key, &m->mouse);
	return read_action(m, map, i, l->name, l->e);
}

int keymap_read(struct keymap *m, const char *text, size_t n, const char *name, struct err *e)
{
	struct keymap now = *m;
	CLEANUP(doc_freep) struct doc *d = NULL;

	if (yaml_read(&d, text, n, name, e) < 0)
		return -1;
	if (doc_type(d) != DOC_MAP && doc_type(d) != DOC_NULL)
		return doc_err(e, name, d, "the key bindings must be a map of actions to keys");
	for (size_t i = 0; i < doc_len(d); i++)
		if (read_entry(&now, d, i, &(struct load){.name = name, .e = e}))
			return -1;
	*m = now;
	return 0;
}

static bool has_key(const int32_t *keys, int32_t key)
{
	for (size_t i = 0; i < KEYMAP_KEYS_MAX && keys[i]; i++) {
		if (keys[i] == key)
			return true;
	}
	return false;
}

/* True if two actions can be available at the same time; IN_ANY is everywhere but in dialogs. */
static bool contexts_overlap(unsigned a, unsigned b)
{
	const unsigned dialogs = IN_DIALOG | IN_APPROVE;
	const unsigned lists = IN_LIST | IN_HOME | IN_FINDING | IN_PROPOSAL | IN_ENROL | IN_COMMIT;
	/* The keys of a set are meant to take the place of those of its text. */
	const unsigned texts = ~(dialogs | IN_LIST | IN_HOME | IN_ENROL | IN_SET);

	if ((a & IN_ANY) && (b & ~dialogs))
		return true;
	if ((b & IN_ANY) && (a & ~dialogs))
		return true;
	if (((a & (IN_LIST | IN_HOME)) && (b & lists)) ||
		((b & (IN_LIST | IN_HOME)) && (a & lists)))
		return true;
	if (((a & IN_TEXT) && (b & texts)) || ((b & IN_TEXT) && (a & texts)))
		return true;
	return (a & b) != 0 || ((a & dialogs) && (b & dialogs));
}

static enum action_id find_action(const struct keymap *m, int32_t key, unsigned contexts)
{
	for (int a = 0; a < DO_COUNT; a++) {
		if ((action_table[a].contexts & contexts) && has_key(m->keys[a], key))
			return (enum action_id)a;
	}
	return DO_COUNT;
}

static enum action_id action_outside_dialogs(const struct keymap *m, int32_t key)
{
	return find_action(m, key, ~(unsigned)(IN_DIALOG | IN_APPROVE));
}

const struct own_command *keymap_command(const struct keymap *m, int32_t key)
{
	for (size_t i = 0; i < m->command_count; i++)
		if (m->commands[i].key == key && action_outside_dialogs(m, key) == DO_COUNT)
			return &m->commands[i];
	return key_latin(key) != key ? keymap_command(m, key_latin(key)) : NULL;
}

void own_command_argv(struct strs *out, const struct own_command *c)
{
	for (size_t at = 0; at < c->size; at += strlen(c->words + at) + 1)
		strs_add(out, c->words + at);
}

static void add_conflict(struct strs *out, int32_t key, const char *winner, const char *loser)
{
	char word[KEY_NAME_MAX];

	key_name(word, key);
	strs_addf(out, "key %s is bound to both %s and %s; %s wins", word, winner, loser, winner);
}

void keymap_conflicts(const struct keymap *m, struct strs *out)
{
	for (int a = 0; a < DO_COUNT; a++) {
		for (int b = a + 1; b < DO_COUNT; b++) {
			if (!contexts_overlap(action_table[a].contexts, action_table[b].contexts))
				continue;
			for (size_t i = 0; i < KEYMAP_KEYS_MAX && m->keys[a][i]; i++)
				if (has_key(m->keys[b], m->keys[a][i]))
					add_conflict(out, m->keys[a][i], action_table[a].name,
						action_table[b].name);
		}
	}
	for (size_t i = 0; i < m->command_count; i++) {
		const struct own_command *c = &m->commands[i], *winner = keymap_command(m, c->key);
		enum action_id a = action_outside_dialogs(m, c->key);

		if (winner != c)
			add_conflict(out, c->key,
				a != DO_COUNT ? action_table[a].name : winner->name, c->name);
	}
}

enum action_id keymap_find(const struct keymap *m, int32_t key, unsigned contexts)
{
	enum action_id a = find_action(m, key, contexts);

	if (a == DO_COUNT && key_latin(key) != key)
		a = find_action(m, key_latin(key), contexts);
	return a;
}

/* True if an earlier action has the same key in the same context, and so takes precedence. */
static bool is_shadowed(const struct keymap *m, enum action_id a, int32_t key)
{
	for (enum action_id b = 0; b < a; b++)
		if (has_key(m->keys[b], key) &&
			contexts_overlap(action_table[a].contexts, action_table[b].contexts))
			return true;
	return false;
}

int32_t keymap_first(const struct keymap *m, enum action_id a)
{
	for (size_t i = 0; i < KEYMAP_KEYS_MAX && m->keys[a][i]; i++)
		if (!is_shadowed(m, a, m->keys[a][i]))
			return m->keys[a][i];
	return 0;
}

void keymap_key(const struct keymap *m, enum action_id a, char *out, size_t size)
{
	int32_t key = keymap_first(m, a);
	char word[KEY_NAME_MAX] = "";

	if (key)
		key_name(word, key);
	snprintf(out, size, "%s", key == KEYCODE_ENTER ? "⏎" : word);
}

void keymap_keys(const struct keymap *m, enum action_id a, char *out, size_t size)
{
	size_t n = 0;

	out[0] = '\0';
	for (size_t i = 0; i < KEYMAP_KEYS_MAX && m->keys[a][i]; i++) {
		char word[KEY_NAME_MAX];
		int wrote;

		if (is_shadowed(m, a, m->keys[a][i]))
			continue;
		key_name(word, m->keys[a][i]);
		wrote = snprintf(out + n, size - n, "%s%s", n ? " " : "", word);
		if (wrote < 0 || (size_t)wrote >= size - n)
			return;
		n += (size_t)wrote;
	}
}
