/*
 * Which key runs which action: the defaults of the action table, changed by keys.yml.
 *
 * Read on in action.h (that table), key.h (the names of keys) and keyin.h (from bytes to keys).
 */
#ifndef OPSDECK_UI_KEYMAP_KEYMAP_H
#define OPSDECK_UI_KEYMAP_KEYMAP_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "ui/keymap/action.h"

#define KEYMAP_KEYS_MAX 6 /* maximum number of keys per action */

#define KEYMAP_OWN_MAX 32 /* maximum number of user commands, and of aliases */
#define KEYMAP_NAME_SIZE 24

/* A program that the user has bound to a key. */
struct own_command {
	char name[KEYMAP_NAME_SIZE];
	int32_t key;
	bool pause;	  /* true to wait for Enter even if the program succeeds */
	char words[1024]; /* the command's argv; each word ends with a NUL */
	size_t size;
};

/* A word that stands for a line at the ":" prompt. */
struct alias {
	char name[KEYMAP_NAME_SIZE], line[256];
};

struct keymap {
	int32_t keys[DO_COUNT][KEYMAP_KEYS_MAX]; /* the keys of each action; unused slots are 0 */
	struct own_command commands[KEYMAP_OWN_MAX];
	struct alias aliases[KEYMAP_OWN_MAX];
	size_t command_count, alias_count;
	bool mouse;
};

void keymap_defaults(struct keymap *m);
/* Apply keys.yml: `action: key` or `action: [key, key]`; `[]` removes all keys. The file may also
 * have `commands`, `aliases` and `mouse`. On an error the map stays unchanged. */
int keymap_read(
	struct keymap *m, const char *text, size_t n, const char *name, struct err *e) WARN_UNUSED;
/* Append a sentence for each key that two actions use in the same context. */
void keymap_conflicts(const struct keymap *m, struct strs *out);
/* The action of a key in these contexts, or DO_COUNT. Letters of other alphabets work like the
 * Latin ones on the same keys. */
enum action_id keymap_find(const struct keymap *m, int32_t key, unsigned contexts);
/* The first key of an action, or 0. */
int32_t keymap_first(const struct keymap *m, enum action_id a);
/* Write the name of the action's first key, or "". */
void keymap_key(const struct keymap *m, enum action_id a, char *out, size_t size);
/* Write all keys of an action, separated by blanks. */
void keymap_keys(const struct keymap *m, enum action_id a, char *out, size_t size);
/* The user's command for a key; NULL if there is none, or an action has that key. */
const struct own_command *keymap_command(const struct keymap *m, int32_t key);
void own_command_argv(struct strs *out, const struct own_command *c);

#endif
