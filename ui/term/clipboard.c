#include "config.h"

#include "ui/term/clipboard.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/hash.h"
#include "base/strs.h"

#define SCREEN_PIECE 76 /* maximum bytes per escape sequence sent through GNU screen */
#define TMUX_MS 20000

/* Have tmux set the clipboard, since by default tmux ignores OSC 52 sequences from programs. */
static bool give_to_tmux(const char *text)
{
	static const char *const argv[] = {"/usr/bin/env", "tmux", "load-buffer", "-w", "-", NULL};
	const struct child_spec spec = {.argv = argv,
		.env = (const char *const *)environ,
		.input = text,
		.input_len = strlen(text),
		.deadline_ms = TMUX_MS};
	CLEANUP(child_result_finish) struct child_result r = {0};
	struct err e;

	return child_run(&r, &spec, &e) == 0 && r.exit_status == 0;
}

void clipboard_set(struct buf *out, const char *text)
{
	const char *term = getenv("TERM") ? getenv("TERM") : "";
	bool in_screen = !str_empty(getenv("STY"));
	CLEANUP(buf_finish) struct buf osc = {0};

	if (!str_empty(getenv("TMUX")) && give_to_tmux(text))
		return;
	buf_adds(&osc, "\033]52;c;");
	base64_encode(&osc, text, strlen(text));
	buf_addc(&osc, '\a');
	/* Over SSH only TERM is known, and tmux may call itself screen. */
	if (in_screen || str_starts(term, "screen"))
		for (size_t at = 0; at < osc.len; at += SCREEN_PIECE)
			buf_addf(out, "\033P%.*s\033\\", SCREEN_PIECE, osc.data + at);
	else if (str_starts(term, "tmux"))
		buf_addf(out, "\033Ptmux;\033%s\033\\", osc.data);
	if (!in_screen)
		buf_adds(out, osc.data);
}
