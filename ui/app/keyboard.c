#include "config.h"

#include "ui/app/keyboard.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/mem.h"

#define QUIET_MS 150 /* silence after which typed-ahead input is no longer discarded */

struct keyboard {
	struct terminal *term;
	struct loop *loop;
	struct keyboard_handlers to;
	struct keyin keyin;
	struct loop_io *io;
	struct loop_timer *key_timer;
	struct loop_timer *discard_timer; /* input is discarded while this timer is set */
};

static void discard_done(void *arg)
{
	struct keyboard *k = arg;

	k->discard_timer = NULL;
	k->to.quiet(k->to.input.arg);
}

void keyboard_discard(struct keyboard *k)
{
	if (k->term->fd < 0) /* a scripted terminal has no typeahead to discard */
		return;
	k->term->ops->drain(k->term);
	keyin_reset(&k->keyin);
	loop_timer_del(k->discard_timer);
	k->discard_timer = loop_timer_add(k->loop, QUIET_MS, discard_done, k);
}

bool keyboard_is_discarding(const struct keyboard *k)
{
	return k->discard_timer;
}

static void on_key(void *arg, int32_t key)
{
	struct keyboard *k = arg;

	if (k->discard_timer)
		keyboard_discard(k);
	else
		k->to.input.key(k->to.input.arg, key);
}

static void on_paste(void *arg, const char *text, size_t n)
{
	struct keyboard *k = arg;

	if (k->discard_timer)
		keyboard_discard(k);
	else
		k->to.input.paste(k->to.input.arg, text, n);
}

static void on_click(void *arg, int x, int y)
{
	struct keyboard *k = arg;

	k->to.input.click(k->to.input.arg, x, y);
}

static void on_background(void *arg, bool light)
{
	struct keyboard *k = arg;

	k->to.input.background(k->to.input.arg, light);
}

static struct keyin_handlers handlers(struct keyboard *k)
{
	return (struct keyin_handlers){.key = on_key,
		.paste = on_paste,
		.click = k->term->mouse ? on_click : NULL,
		.background = on_background,
		.arg = k};
}

static void key_timeout(void *arg)
{
	struct keyboard *k = arg;
	struct keyin_handlers to = handlers(k);

	k->key_timer = NULL;
	keyin_timeout(&k->keyin, &to);
}

static void on_input(void *arg, int fd, short revents)
{
	struct keyboard *k = arg;
	struct keyin_handlers to = handlers(k);
	char bytes[4096];
	ssize_t n = read(fd, bytes, sizeof bytes);
	int wait;

	if (n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR) ||
		(n < 0 && (revents & (POLLHUP | POLLERR)))) {
		k->to.closed(k->to.input.arg);
		return;
	}
	if (n > 0)
		keyin_bytes(&k->keyin, bytes, (size_t)n, &to);
	loop_timer_del(k->key_timer);
	k->key_timer = NULL;
	wait = keyin_wait_ms(&k->keyin);
	if (wait)
		k->key_timer = loop_timer_add(k->loop, wait, key_timeout, k);
}

struct keyboard *keyboard_new(
	struct terminal *term, struct loop *loop, const struct keyboard_handlers *to)
{
	struct keyboard *k = xcalloc(1, sizeof *k);

	k->term = term;
	k->loop = loop;
	k->to = *to;
	if (term->fd >= 0)
		k->io = loop_io_add(loop, term->fd, POLLIN, on_input, k);
	return k;
}

void keyboard_free(struct keyboard *k)
{
	loop_timer_del(k->key_timer);
	loop_timer_del(k->discard_timer);
	loop_io_del(k->io);
	keyin_reset(&k->keyin);
	free(k);
}
