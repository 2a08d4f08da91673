#include "config.h"

#include "ui/keymap/keyin.h"

#include <stdlib.h>
#include <string.h>

#include "base/safe.h"
#include "base/strs.h"
#include "ui/keymap/key.h"

#define ESC 0x1b
#define ESC_QUIET_MS 25
#define SEQUENCE_QUIET_MS 500
#define PASTE_QUIET_MS 5000

/* The keys' escape sequences after ESC [ or ESC O, for xterm, rxvt and the Linux console. */
static const struct {
	const char *tail;
	int32_t key;
} sequences[] = {{"A", KEYCODE_UP}, {"B", KEYCODE_DOWN}, {"C", KEYCODE_RIGHT}, {"D", KEYCODE_LEFT},
	{"H", KEYCODE_HOME}, {"F", KEYCODE_END}, {"Z", KEYCODE_SHIFT_TAB}, {"M", KEYCODE_ENTER},
	{"1~", KEYCODE_HOME}, {"7~", KEYCODE_HOME}, {"4~", KEYCODE_END}, {"8~", KEYCODE_END},
	{"2~", KEYCODE_INSERT}, {"3~", KEYCODE_DELETE}, {"5~", KEYCODE_PAGE_UP},
	{"6~", KEYCODE_PAGE_DOWN}};

void keyin_reset(struct keyin *k)
{
	buf_finish(&k->paste);
	*k = (struct keyin){0};
}

static void send_key(const struct keyin_handlers *to, int32_t key)
{
	if (key != KEYCODE_NONE)
		to->key(to->arg, key);
}

static int32_t plain_key(int32_t cp)
{
	switch (cp) {
	case '\r':
	case '\n':
		return KEYCODE_ENTER;
	case '\t':
		return KEYCODE_TAB;
	case ' ':
		return KEYCODE_SPACE;
	case 0x08:
	case 0x7f:
		return KEYCODE_BACKSPACE;
	case ESC:
		return KEYCODE_ESC;
	case 0:
		return KEY_MOD_CTRL | KEYCODE_SPACE;
	default:
		break;
	}
	if (cp > 0 && cp < 0x1b)
		return KEY_MOD_CTRL | ('a' + cp - 1);
	return cp >= 0x20 && safe_width(cp) ? cp : KEYCODE_NONE;
}

/* Return the key for an escape sequence, ignoring modifiers such as the "1;5" in ESC [ 1;5C. */
static int32_t sequence_key(const unsigned char *seq, size_t len)
{
	char tail[8] = {0};
	size_t n = 0;

	for (size_t i = 2; i < len && n < sizeof tail - 1; i++) {
		if (seq[i] == ';') { /* drop modifiers: "1;5C" becomes "C", "3;5~" "3~" */
			while (i + 1 < len && seq[i + 1] >= '0' && seq[i + 1] <= ';')
				i++;
			if (n == 1 && tail[0] == '1' && i + 1 < len && seq[i + 1] != '~')
				n = 0;
			continue;
		}
		tail[n++] = (char)seq[i];
	}
	tail[n] = '\0';
	for (size_t i = 0; i < sizeof sequences / sizeof *sequences; i++) {
		if (strcmp(sequences[i].tail, tail) == 0)
			return sequences[i].key;
	}
	return KEYCODE_NONE;
}

/* Decode a mouse report in xterm's mode 1006: ESC [ < BUTTON ; X ; Y M. */
static void mouse_done(const unsigned char *seq, size_t len, const struct keyin_handlers *to)
{
	enum { LEFT = 0, WHEEL_UP = 64, WHEEL_DOWN = 65 };
	int v[3] = {0}, n = 0;

	for (size_t i = 3; i + 1 < len; i++) {
		if (seq[i] == ';' && n < 2)
			n++;
		else if (seq[i] >= '0' && seq[i] <= '9' && v[n] < 10000)
			v[n] = v[n] * 10 + seq[i] - '0';
		else
			return;
	}
	if (v[0] == LEFT && n == 2)
		to->click(to->arg, v[1] - 1, v[2] - 1);
	else if (v[0] == WHEEL_UP || v[0] == WHEEL_DOWN)
		send_key(to, v[0] == WHEEL_UP ? KEYCODE_UP : KEYCODE_DOWN);
}

static void sequence_done(struct keyin *k, const struct keyin_handlers *to)
{
	size_t len = k->len;

	k->len = 0;
	if (k->skip) {
		k->skip = false;
		return;
	}
	if (len == 6 && memcmp(k->seq, "\033[200~", 6) == 0) {
		k->pasting = true;
		buf_reset(&k->paste);
		k->paste.max = KEYIN_PASTE_MAX;
		return;
	}
	if (to->click && k->seq[2] == '<' && k->seq[len - 1] == 'M')
		mouse_done(k->seq, len, to);
	else
		send_key(to, sequence_key(k->seq, len));
}

static void paste_byte(struct keyin *k, unsigned char byte, const struct keyin_handlers *to)
{
	static const char end[] = "\033[201~";
	size_t n = sizeof end - 1;

	buf_addc(&k->paste, (char)byte);
	k->seq[k->len++] = byte; /* detect the end of a paste even if its buffer is full */
	if (k->len > n) {
		memmove(k->seq, k->seq + 1, n);
		k->len = n;
	}
	if (k->len < n || memcmp(k->seq, end, n) != 0)
		return;
	k->pasting = false;
	k->len = 0;
	if (!k->paste.overflow)
		k->paste.len -= n;
	to->paste(to->arg, buf_str(&k->paste), k->paste.len);
	buf_reset(&k->paste);
}

static void sequence_byte(struct keyin *k, unsigned char byte, const struct keyin_handlers *to)
{
	bool linux_function = k->len == 3 && k->seq[2] == '['; /* Linux console F1 to F5 */

	if (byte == ESC) { /* a new escape sequence interrupts the unfinished one */
		k->skip = false;
		k->seq[0] = ESC;
		k->len = 1;
		return;
	}
	if (k->len < sizeof k->seq)
		k->seq[k->len++] = byte;
	else
		k->skip = true;
	if (k->seq[1] == '[' && byte == '[' && k->len == 3)
		return;
	if (linux_function) {
		k->len = 0;
		return;
	}
	if (k->seq[1] == 'O' ? byte >= 0x40 || byte < 0x20 : byte >= 0x40 && byte < 0x7f)
		sequence_done(k, to);
}

static void esc_byte(struct keyin *k, unsigned char byte, const struct keyin_handlers *to)
{
	int32_t key;

	switch (byte) {
	case '[':
	case 'O':
		k->seq[k->len++] = byte;
		return;
	case ']':
	case 'P':
	case '_':
	case '^':
		k->len = 0;
		k->seq[1] = byte;
		k->string = true;
		k->string_esc = false;
		memset(k->answer, 0, sizeof k->answer);
		k->answer_len = 0;
		return;
	case ESC:
		send_key(to, KEYCODE_ESC);
		return;
	default:
		break;
	}
	k->len = 0;
	if (byte >= 0x80) { /* ESC followed by a UTF-8 character */
		k->seq[k->len++] = byte;
		send_key(to, KEYCODE_ESC);
		return;
	}
	key = plain_key(byte);
	if (key != KEYCODE_NONE)
		send_key(to, KEY_MOD_ALT | key);
}

/* Parse the background colour report: "11;rgb:R/G/B", with one to four hex digits each. */
static void string_done(const char *s, const struct keyin_handlers *to)
{
	static const double luma[3] = {0.299, 0.587, 0.114}; /* brightness weights (ITU-R BT.601) */
	double brightness = 0;

	if (!to->background || !(str_starts(s, "11;rgb:") || str_starts(s, "11;rgba:")))
		return;
	s = strchr(s, ':');
	for (int i = 0; i < 3; i++) {
		size_t digits = *s == (i ? '/' : ':') ? strspn(++s, "0123456789abcdefABCDEF") : 0;

		if (digits < 1 || digits > 4)
			return;
		brightness += luma[i] * (double)strtoul(s, NULL, 16) / ((1 << 4 * digits) - 1);
		s += digits;
	}
	to->background(to->arg, brightness > 0.5);
}

static void string_byte(struct keyin *k, unsigned char byte, const struct keyin_handlers *to)
{
	k->string = byte != 0x07 && !(k->string_esc && byte == '\\');
	k->string_esc = byte == ESC;
	k->seq[1] = 0;
	if (!k->string)
		string_done(k->answer, to);
	else if (k->answer_len + 1 < sizeof k->answer)
		k->answer[k->answer_len++] = (char)byte;
}

static void text_byte(struct keyin *k, unsigned char byte, const struct keyin_handlers *to)
{
	static const struct {
		unsigned char mask, lead;
		size_t len;
	} leads[] = {{0xe0, 0xc0, 2}, {0xf0, 0xe0, 3}, {0xf8, 0xf0, 4}};
	int32_t cp;

	if (byte < 0x80 || (k->len && (byte & 0xc0) != 0x80)) {
		k->len = 0;
		if (byte < 0x80) {
			send_key(to, plain_key(byte));
			return;
		}
	}
	k->seq[k->len++] = byte;
	for (size_t i = 0; i < sizeof leads / sizeof *leads; i++) {
		if ((k->seq[0] & leads[i].mask) != leads[i].lead)
			continue;
		if (k->len < leads[i].len)
			return;
		safe_decode((const char *)k->seq, k->len, &cp);
		if (cp >= 0)
			send_key(to, plain_key(cp));
	}
	k->len = 0;
}

void keyin_bytes(struct keyin *k, const void *bytes, size_t n, const struct keyin_handlers *to)
{
	const unsigned char *p = bytes;

	for (size_t i = 0; i < n; i++) {
		if (k->pasting) {
			paste_byte(k, p[i], to);
		} else if (k->string) {
			string_byte(k, p[i], to);
		} else if (k->len >= 2 && k->seq[0] == ESC) {
			sequence_byte(k, p[i], to);
		} else if (k->len == 1 && k->seq[0] == ESC) {
			esc_byte(k, p[i], to);
		} else if (p[i] == ESC) {
			k->seq[0] = ESC;
			k->len = 1;
		} else {
			text_byte(k, p[i], to);
		}
	}
}

int keyin_wait_ms(const struct keyin *k)
{
	if (k->pasting)
		return PASTE_QUIET_MS;
	if (k->string || k->len > 1)
		return SEQUENCE_QUIET_MS;
	return k->len ? ESC_QUIET_MS : 0;
}

void keyin_timeout(struct keyin *k, const struct keyin_handlers *to)
{
	bool lone = k->len == 1 && k->seq[0] == ESC;
	/* An escape sequence that stops after two bytes was really an Alt key. */
	int32_t typed =
		k->string || (!k->pasting && k->len == 2 && k->seq[0] == ESC) ? k->seq[1] : 0;

	keyin_reset(k);
	if (typed)
		send_key(to, KEY_MOD_ALT | typed);
	else if (lone)
		send_key(to, KEYCODE_ESC);
}
