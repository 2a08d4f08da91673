#include "config.h"

#include "ui/keymap/action.h"

#include <string.h>

const struct action_row action_table[DO_COUNT] = {
#define X(id, name_, keys_, contexts_, access_, handler, hint_, help_)                             \
	[DO_##id] = {.name = name_,                                                                \
		.keys = keys_,                                                                     \
		.contexts = contexts_,                                                             \
		.access = ACCESS_##access_,                                                        \
		.hint = hint_,                                                                     \
		.help = help_},
	ACTIONS(X)
#undef X
};

enum action_id action_parse_name(const char *name)
{
	for (int i = 0; i < DO_COUNT; i++) {
		if (strcmp(action_table[i].name, name) == 0)
			return (enum action_id)i;
	}
	return DO_COUNT;
}
