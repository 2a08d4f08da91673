/* A dummy terminal for scripts and tests. It has a size, and discards all output. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "ui/term/term.h"

struct memory {
	struct terminal term; /* must be the first member, because pointers to it are cast */
	int w, h;
};

static void size(struct terminal *t, int *w, int *h)
{
	*w = ((struct memory *)t)->w;
	*h = ((struct memory *)t)->h;
}

static void set_theme(struct terminal *t, const struct theme *theme)
{
	(void)t;
	(void)theme;
}

static void run(struct terminal *t, int x, int y, const struct cell *cells, int n)
{
	(void)t;
	(void)x;
	(void)y;
	(void)cells;
	(void)n;
}

static void flush(struct terminal *t, int x, int y)
{
	run(t, x, y, NULL, 0);
}

static void nothing(struct terminal *t)
{
	(void)t;
}

static void end(struct terminal *t)
{
	free(t);
}

static const struct term_ops memory_ops = {
	.size = size,
	.theme = set_theme,
	.run = run,
	.flush = flush,
	.redraw = nothing,
	.drain = nothing,
	.suspend = nothing,
	.resume = nothing,
	.free = end,
};

struct terminal *term_memory_new(int w, int h)
{
	struct memory *m = xcalloc(1, sizeof *m);

	m->term = (struct terminal){.ops = &memory_ops, .fd = -1, .background = BACKGROUND_DARK};
	term_memory_resize(&m->term, w, h);
	return &m->term;
}

void term_memory_resize(struct terminal *t, int w, int h)
{
	((struct memory *)t)->w = w;
	((struct memory *)t)->h = h;
}
