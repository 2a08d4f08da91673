#include "config.h"

#include "ui/app/pty.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pty.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/safe.h"
#include "client/sign.h"
#include "ui/app/keyboard.h"
#include "ui/app/lend_terminal.h"
#include "ui/keymap/key.h"
#include "ui/widget/text.h"

#define OUTPUT_MAX ((size_t)256 << 10) /* bytes that are kept; the older half is then dropped */
#define SCREEN_MARGIN 6		       /* rows of the header, the footer and the frame */
#define PANEL_ROWS_MAX 10
#define INTERRUPT "\003"

struct pty {
	struct app *app;
	struct pty_spec spec;
	char *title;
	pid_t pid; /* 0 once the process has ended */
	int status;
	int master, pidfd;
	struct loop_io *output_io, *exit_io;
	struct buf output;
	bool after_return; /* true if the last byte was a carriage return */
	bool fills_page;   /* true if the dialog fills the page, and owns the process */
	struct pty_page *page;
};

struct pty_page {
	struct pty *pty;
	struct text text;
	bool is_fresh; /* true if the text has all output */
};

static const struct page_class page_pty;

/* ---- the output ---- */

static void drop_last_character(struct buf *b)
{
	while (b->len && b->data[b->len - 1] != '\n' && (b->data[--b->len] & 0xc0) == 0x80)
		;
}

/* Add a byte. Of all control characters, only those that edit the last line have their effect. */
static void add_output(struct pty *p, char c)
{
	struct buf *b = &p->output;

	while (p->after_return && c != '\n' && c != '\r' && b->len && b->data[b->len - 1] != '\n')
		b->len--;
	p->after_return = c == '\r';
	if (c == '\b')
		drop_last_character(b);
	else if (c && c != '\r' && c != '\a')
		buf_addc(b, c == '\t' ? ' ' : c);
	if (b->len > OUTPUT_MAX) {
		b->len -= OUTPUT_MAX / 2;
		memmove(b->data, b->data + OUTPUT_MAX / 2, b->len);
	}
	if (b->data)
		b->data[b->len] = '\0';
}

/* Read what the process has printed. Return false if there is nothing more for now. */
static bool read_output(struct pty *p)
{
	char chunk[4096];
	ssize_t n = read(p->master, chunk, sizeof chunk);

	if (n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR))
		loop_io_del(TAKE(p->output_io));
	for (ssize_t i = 0; i < n; i++)
		add_output(p, chunk[i]);
	if (p->page)
		p->page->is_fresh = false;
	app_dirty(p->app);
	return n > 0;
}

static void show(struct pty *p)
{
	p->page = app_open(p->app, &page_pty, nullptr);
	p->page->pty = p;
	text_init(&p->page->text, &p->app->now, 0);
}

static void on_output(void *arg, int, short)
{
	struct pty *p = arg;

	if (read_output(p) && !p->page && !str_blank(buf_str(&p->output)))
		show(p);
}

/* ---- the process ---- */

static void reap(struct pty *p)
{
	waitpid(p->pid, &p->status, 0);
	p->pid = 0;
	loop_io_del(TAKE(p->exit_io));
}

static void on_ended(void *arg, int, short)
{
	struct pty *p = arg;

	for (size_t n = 0; n < OUTPUT_MAX && p->output_io && read_output(p); n += BUFSIZ)
		;
	reap(p);
	app_dirty(p->app);
	if (p->spec.ended)
		p->spec.ended(p->spec.arg);
}

static struct winsize size_of(const struct app *a)
{
	return (struct winsize){
		.ws_row = (unsigned short)(a->now.h > SCREEN_MARGIN ? a->now.h - SCREEN_MARGIN : 1),
		.ws_col = (unsigned short)(text_wrap_in((struct rect){.w = a->now.w}) - 1)};
}

[[noreturn]] static void run_child(const struct pty_spec *spec)
{
	struct termios modes;
	sigset_t none;

	sigemptyset(&none);
	for (int i = 1; i < SIGRTMIN; i++)
		signal(i, i == SIGTSTP ? SIG_IGN : SIG_DFL);
	sigprocmask(SIG_SETMASK, &none, nullptr);
	if (!tcgetattr(STDIN_FILENO, &modes)) {
		modes.c_iflag |= IUTF8;
		tcsetattr(STDIN_FILENO, TCSANOW, &modes);
	}
	if (spec->channel >= 0 && dup2(spec->channel, PTY_CHANNEL_FD) < 0)
		_exit(EXIT_FAILURE);
	closefrom(PTY_CHANNEL_FD + (spec->channel >= 0));
	setenv("TERM", "dumb", 1);
	_exit(spec->main(spec->arg));
}

static void destroy(struct pty *p)
{
	if (p->pid) {
		kill(-p->pid, SIGHUP);
		kill(p->pid, SIGKILL);
		reap(p);
	}
	loop_io_del(p->output_io);
	close(p->master);
	close(p->pidfd);
	buf_finish(&p->output);
	free(p->title);
	free(p);
}

int pty_start(struct pty **out, struct app *a, const struct pty_spec *spec, struct err *e)
{
	struct winsize size = size_of(a);
	struct pty *p;
	int master;
	pid_t pid;

	fflush(nullptr);
	pid = forkpty(&master, nullptr, nullptr, &size);
	if (pid < 0)
		return err_set(e, ERR_FAIL, "cannot open a terminal: %s", strerror(errno));
	if (pid == 0)
		run_child(spec);
	fcntl(master, F_SETFD, FD_CLOEXEC);
	fcntl(master, F_SETFL, O_NONBLOCK);
	*out = p = xcalloc(1, sizeof *p);
	*p = (struct pty){.app = a,
		.spec = *spec,
		.title = xstrdup(spec->title),
		.pid = pid,
		.master = master,
		.pidfd = pidfd_open(pid, 0),
		.output_io = loop_io_add(a->loop, master, POLLIN, on_output, p)};
	if (p->pidfd < 0) {
		err_set(e, ERR_FAIL, "cannot watch a process: %s", strerror(errno));
		destroy(TAKE(*out));
		return -1;
	}
	p->exit_io = loop_io_add(a->loop, p->pidfd, POLLIN, on_ended, p);
	return 0;
}

/* The rest of a password that is being typed must not reach the page below as commands. */
static void close_dialog(struct pty *p)
{
	if (!p->page)
		return;
	app_close(p->app, p->page);
	if (!p->app->quit)
		keyboard_discard(p->app->keyboard);
}

void pty_hide(struct pty *p)
{
	while (p->output_io && read_output(p))
		;
	buf_reset(&p->output);
	close_dialog(p);
}

void pty_free(struct pty *p)
{
	if (!p)
		return;
	close_dialog(p);
	destroy(p);
}

static void type_text(const struct pty *p, const char *text, size_t n)
{
	if (p->pid && write(p->master, text, n) < 0)
		app_error(p->app, "%s takes no input", p->title);
}

/* ---- the dialog ---- */

static void close_pty(void *state)
{
	struct pty_page *page = state;

	text_finish(&page->text);
	page->pty->page = nullptr;
	if (page->pty->fills_page)
		destroy(page->pty);
}

static void build_text(struct pty_page *page, int wrap)
{
	const char *all = buf_str(&page->pty->output), *newline = strrchr(all, '\n');
	const char *question = newline ? newline + 1 : all;
	struct text *t = &page->text;

	if (page->is_fresh && t->wrap == wrap)
		return;
	page->is_fresh = true;
	text_clear(t);
	t->wrap = wrap;
	for (all += strspn(all, "\n"); all < question; all += strcspn(all, "\n") + 1) {
		text_to(t, t->indent = 1);
		text_addn(t, AS_TEXT, all, strcspn(all, "\n"));
		text_break(t);
	}
	text_to(t, t->indent = 1);
	text_words(t, AS_STRONG, question);
	t->top = t->line_count;
}

static void draw_pty(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct pty_page *page = state;
	struct text *t = &page->text;
	struct open_page *below = app_top(a);
	struct rect panel = at;

	build_text(page, text_wrap_in(at));
	while (below->state != state)
		below--;
	if (!page->pty->fills_page && at.h > PANEL_ROWS_MAX + 4) {
		below--;
		panel = rect_cut_bottom(&at,
			2 + (t->line_count < PANEL_ROWS_MAX ? (int)t->line_count : PANEL_ROWS_MAX));
		below->class->draw(a, below->state, d, at);
	}
	text_draw_framed(t, d, panel, &(struct frame){.title = page->pty->title, .focus = true});
	d->c->cursor_x = -1;
	if (page->pty->pid && t->top + (size_t)t->height >= t->line_count)
		canvas_cursor(
			d->c, panel.x + 1 + t->column, panel.y + (int)(t->line_count - t->top));
}

static void key(struct app *a, void *state, int32_t k)
{
	struct pty_page *page = state;
	char bytes[4];

	if (k == KEYCODE_PAGE_UP || k == KEYCODE_PAGE_DOWN)
		text_scroll(
			&page->text, (k == KEYCODE_PAGE_UP ? -1L : 1L) * text_page(&page->text));
	else if (k == KEYCODE_UP || k == KEYCODE_DOWN)
		text_scroll(&page->text, k == KEYCODE_UP ? -1 : 1);
	else if (k == KEYCODE_ENTER && !page->pty->pid)
		app_close(a, state);
	else if (k == KEYCODE_ENTER || k == KEYCODE_SPACE || k == KEYCODE_BACKSPACE)
		type_text(page->pty,
			k == KEYCODE_ENTER   ? "\n"
			: k == KEYCODE_SPACE ? " "
					     : "\177",
			1);
	else if (k == (KEY_MOD_CTRL | 'c') || k == (KEY_MOD_CTRL | 'u') ||
		 k == (KEY_MOD_CTRL | 'w'))
		type_text(page->pty, &(char){(char)(k & 0x1f)}, 1);
	else if (k > ' ' && k < KEYCODE_FIRST)
		type_text(page->pty, bytes, safe_encode(bytes, k));
}

/* Paste one line, such as a password. Only a typed Enter sends it. */
static void paste(struct app *, void *state, const char *text, size_t n)
{
	size_t line = 0;

	while (line < n && (unsigned char)text[line] >= ' ')
		line++;
	type_text(((struct pty_page *)state)->pty, text, line);
}

static void leave(const struct call *c)
{
	struct pty_page *page = c->state;

	if (page->pty->pid)
		type_text(page->pty, INTERRUPT, 1);
	else
		app_close(c->app, page);
}

static const struct page_action actions[] = {
	{DO_LEAVE, leave, nullptr},
	{},
};

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, ((const struct pty_page *)state)->pty->title);
}

static void status(struct app *a, void *state, struct buf *out)
{
	const struct pty *p = ((const struct pty_page *)state)->pty;

	/* After Esc, only the command knows how far it has come. */
	if (!p->pid && WIFSIGNALED(p->status) && WTERMSIG(p->status) == SIGINT)
		buf_adds(out, "press Enter to go back");
	else if (!p->pid)
		buf_addf(out, "%s; press Enter to go back", p->status ? "it has stopped" : "done");
	else if (keyboard_is_discarding(a->keyboard))
		buf_adds(out, KEYBOARD_DISCARDING);
	else if (p->output.len && p->output.data[p->output.len - 1] != '\n')
		buf_adds(out, "type the answer, and press Enter");
	else
		buf_adds(out, "working ...");
}

static const char *hint(void *state, enum action_id, const char *usual)
{
	return ((const struct pty_page *)state)->pty->pid ? usual : "back";
}

static const struct page_class page_pty = {
	.name = "dialog",
	.contexts = IN_DIALOG,
	.actions = actions,
	.takes_all_keys = true,
	.size = sizeof(struct pty_page),
	.close = close_pty,
	.draw = draw_pty,
	.key = key,
	.paste = paste,
	.crumb = crumb,
	.status = status,
	.hint = hint,
};

/* ---- opsdeck's own commands ---- */

static int exec_command(void *arg)
{
	const struct strs *argv = arg;

	execv(argv->v[0], argv->v);
	perror(argv->v[0]);
	return EXIT_FAILURE;
}

void pty_run_opsdeck(struct app *a, const char *title, const struct strs *args)
{
	const char *refusal = app_may_not_run(a);
	CLEANUP(strs_finish) struct strs argv = {};
	struct pty *p;
	struct err e;

	if (refusal || !a->spec->command || a->snap->mirror) {
		app_error(a, "%s: %s", title,
			refusal ? refusal : "do that in the cockpit of their own bastion");
		return;
	}
	strs_copy(&argv, a->spec->command);
	strs_copy(&argv, args);
	/* gpg draws its own screen to ask for a passphrase. */
	if (a->term->fd >= 0 &&
		sign_is_configured(a->spec->start ? a->spec->start->repo : nullptr)) {
		app_run(a, title, &argv, 0);
	} else if (pty_start(&p, a, &(struct pty_spec){title, exec_command, nullptr, &argv, -1},
			   &e)) {
		app_error(a, "%s: %s", title, e.msg);
	} else {
		p->fills_page = true;
		show(p);
	}
}
