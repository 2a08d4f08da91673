#include "config.h"

#include "ui/keymap/key.h"

#include <stdio.h>
#include <string.h>

#include "base/safe.h"

static const struct {
	int32_t key;
	const char *name;
} specials[] = {
#define X(id, name) {KEYCODE_##id, name},
	KEY_SPECIALS(X)
#undef X
};

/* Letters of other layouts, and the keys of a US keyboard in the same places. */
static const struct {
	const char *letters, *keys;
} layouts[] = {
	{"йцукенгшщзхъфывапролджэячсмитьбюіїєў", "qwertyuiop[]asdfghjkl;'zxcvbnm,.s]'o"},
	{"ЙЦУКЕНГШЩЗХЪФЫВАПРОЛДЖЭЯЧСМИТЬБЮІЇЄЎ", "QWERTYUIOP{}ASDFGHJKL:\"ZXCVBNM<>S}\"O"},
	{"ςερτυθιοπασδφγηξκλζχψωβνμ", "wertyuiopasdfghjklzxcvbnm"},
	{"ΕΡΤΥΘΙΟΠΑΣΔΦΓΗΞΚΛΖΧΨΩΒΝΜ", "ERTYUIOPASDFGHJKLZXCVBNM"},
};

static bool special_parse(const char *word, size_t n, int32_t *key)
{
	for (size_t i = 0; i < sizeof specials / sizeof *specials; i++) {
		if (strlen(specials[i].name) == n && memcmp(specials[i].name, word, n) == 0) {
			*key = specials[i].key;
			return true;
		}
	}
	return false;
}

bool key_parse(const char *word, size_t n, int32_t *key)
{
	int32_t mods = 0;

	for (;;) {
		if (n > 5 && memcmp(word, "ctrl-", 5) == 0) {
			mods |= KEY_MOD_CTRL;
			word += 5;
			n -= 5;
		} else if (n > 4 && memcmp(word, "alt-", 4) == 0) {
			mods |= KEY_MOD_ALT;
			word += 4;
			n -= 4;
		} else {
			break;
		}
	}
	if (!n)
		return false;
	if (!special_parse(word, n, key) &&
		(safe_decode(word, n, key) != n || safe_width(*key) == 0 || *key == ' '))
		return false;
	*key |= mods;
	return true;
}

void key_name(char out[KEY_NAME_MAX], int32_t key)
{
	int32_t bare = key & ~(KEY_MOD_CTRL | KEY_MOD_ALT);
	int n = snprintf(out, KEY_NAME_MAX, "%s%s", key & KEY_MOD_CTRL ? "ctrl-" : "",
		key & KEY_MOD_ALT ? "alt-" : "");

	for (size_t i = 0; i < sizeof specials / sizeof *specials; i++) {
		if (specials[i].key == bare) {
			snprintf(out + n, KEY_NAME_MAX - (size_t)n, "%s", specials[i].name);
			return;
		}
	}
	n += (int)safe_encode(out + n, bare);
	out[n] = '\0';
}

int32_t key_latin(int32_t key)
{
	int32_t mods = key & (KEY_MOD_CTRL | KEY_MOD_ALT), cp = key & ~mods;
	char letter[5] = "";

	if (cp < 0x80 || cp >= 0x800) /* Greek and Cyrillic letters take two bytes in UTF-8 */
		return key;
	safe_encode(letter, cp);
	for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++) {
		const char *at = strstr(layouts[i].letters, letter);

		if (at)
			return layouts[i].keys[(at - layouts[i].letters) / 2] | mods;
	}
	return key;
}
