#include "config.h"

#include "ui/app/watch_store.h"

#include <poll.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "base/mem.h"
#include "store/read.h"

#define LARGE_FLEET 100 /* with this many hosts or more, the store is read in batches */
#define FIRST_HOSTS 40	/* number of hosts loaded before the first screen is drawn */
#define NEXT_HOSTS 500	/* number of hosts per batch loaded after the first screen */

struct watch {
	int fd; /* inotify on the store's directory, or -1 */
	struct loop_io *io;
	struct loop_timer *timer; /* timer for a delayed reload */
	struct err problem;	  /* why the store could not be opened */
};

static void open_reader(struct app *a)
{
	struct err e;

	if (a->reader)
		return;
	if (reader_open(&a->reader, a->spec->state, &e) < 0) {
		a->reader = NULL;
		a->watch->problem = e;
		if (e.code != ERR_MISSING && e.code != ERR_BUSY)
			app_error(a, "%s", e.msg);
	}
}

/* Return how many hosts to load now. A reload takes all at once, or rows would briefly vanish. */
static size_t hosts_to_read(const struct app *a)
{
	if (a->spec->script)
		return SIZE_MAX;
	if (!a->snap->host_count)
		return FIRST_HOSTS;
	return a->snap->hosts_pending ? NEXT_HOSTS : SIZE_MAX;
}

static int read_next(struct app *a, struct err *e)
{
	if (reader_update(a->reader, &a->snap, hosts_to_read(a), e) != 0)
		return -1;
	if (a->snap->hosts_pending && a->snap->host_count <= LARGE_FLEET)
		return reader_update(a->reader, &a->snap, SIZE_MAX, e);
	return 0;
}

/* Bring the snapshot up to date; false if the store cannot be read. */
static bool update_snapshot(struct app *a, int64_t announced)
{
	struct err e;

	if (read_next(a, &e) == 0 && a->snap->seq >= announced)
		return true;
	/* The store is unreadable or out of date, so it was probably recreated: reopen it. */
	reader_close(TAKE(a->reader));
	open_reader(a);
	if (!a->reader)
		return false;
	if (read_next(a, &e) == 0)
		return true;
	app_error(a, "cannot read the store: %s", e.msg);
	return false;
}

static void on_reload_due(void *arg);

static void reload(struct app *a)
{
	int64_t announced;

	open_reader(a);
	if (!a->reader || (a->paused_ms && !a->snap->hosts_pending))
		return;
	announced = reader_seq(a->reader); /* read early, so as not to miss a concurrent write */
	if (a->snap->seq && announced == a->snap->seq && !a->snap->hosts_pending)
		return;
	if (update_snapshot(a, announced) && a->snap->hosts_pending) {
		loop_timer_del(a->watch->timer);
		a->watch->timer = loop_timer_add(a->loop, 1, on_reload_due, a);
	}
	visit_update(&a->visit, a->reader, a->snap);
	app_refresh(a);
}

static void on_reload_due(void *arg)
{
	struct app *a = arg;

	a->watch->timer = NULL;
	reload(a);
}

/*
 * A sweep commits once for each host, and each reload sorts all rows again. So delay the reload in
 * a large fleet: by a second at 10,000 hosts.
 */
void watch_reload_soon(struct app *a)
{
	if (a->snap->host_count < LARGE_FLEET)
		reload(a);
	else if (!a->watch->timer)
		a->watch->timer = loop_timer_add(
			a->loop, (int64_t)a->snap->host_count / 10, on_reload_due, a);
}

void watch_pause(struct app *a, bool on)
{
	/* Reload from a timer, because the caller may still be using the snapshot. */
	if (a->paused_ms && !a->watch->timer)
		a->watch->timer = loop_timer_add(a->loop, 0, on_reload_due, a);
	a->paused_ms = on ? app_now(a) : 0;
}

/* Reload after a write to store.seq, which follows every commit; ignore other files. */
static void on_dir_change(void *arg, int fd, short revents)
{
	struct app *a = arg;
	char bytes[4096] __attribute__((aligned(__alignof__(struct inotify_event))));
	bool committed = false;
	ssize_t n;

	(void)revents;
	while ((n = read(fd, bytes, sizeof bytes)) > 0) {
		for (ssize_t at = 0; at + (ssize_t)sizeof(struct inotify_event) <= n;) {
			const struct inotify_event *ev = (const void *)(bytes + at);

			committed |= (ev->len && strcmp(ev->name, "store.seq") == 0);
			at += (ssize_t)(sizeof *ev + ev->len);
		}
	}
	if (committed)
		watch_reload_soon(a);
}

static void watch_dir(struct app *a)
{
	a->watch->fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	if (a->watch->fd < 0)
		return;
	if (inotify_add_watch(a->watch->fd, a->spec->state,
		    IN_MODIFY | IN_CLOSE_WRITE | IN_MOVED_TO | IN_CREATE) < 0) {
		close(a->watch->fd);
		a->watch->fd = -1;
		return;
	}
	a->watch->io = loop_io_add(a->loop, a->watch->fd, POLLIN, on_dir_change, a);
}

void watch_resume(struct app *a)
{
	if (a->watch->fd < 0)
		watch_dir(a);
	reload(a);
}

void watch_init(struct app *a)
{
	a->watch = xcalloc(1, sizeof *a->watch);
	a->watch->fd = -1;
	watch_resume(a);
}

void watch_finish(struct app *a)
{
	CLEANUP_FREE struct watch *w = TAKE(a->watch);

	loop_timer_del(w->timer);
	loop_io_del(w->io);
	if (w->fd >= 0)
		close(w->fd);
	reader_close(TAKE(a->reader));
}

bool watch_is_active(const struct app *a)
{
	return a->watch->fd >= 0;
}

const char *watch_problem(const struct app *a)
{
	return a->watch->problem.msg;
}

static void toggle_pause(const struct call *c)
{
	watch_pause(c->app, !c->app->paused_ms);
}

const struct handler do_pause = {.run = toggle_pause};
