#include "config.h"

#include "cli/demo/world.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/estate.h"
#include "config/sudo/sudoers.h"

#define DAY_MS 86400000
#define STORY_BEGINS_MS INT64_C(1794268800000) /* the demo's events begin on 10 November 2026 */
#define SUDOERS "/etc/sudoers"
#define TEMPLATES "hosts/templates.json"

char *world_path(const char *host, const char *path)
{
	return xasprintf("hosts/%s/root%s", host, path);
}

static int write_unsynced(const char *path, const char *text, mode_t mode, struct err *e)
{
	int fd, rc = 0;

	unlink(path);
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
	if (fd < 0 || write(fd, text, strlen(text)) != (ssize_t)strlen(text))
		rc = err_sys(e, errno, "%s", path);
	if (fd >= 0)
		close(fd);
	return rc;
}

/* ---- samples that depend on the time ---- */

/* Return a simulated daily cycle from 0 to 1, whose level and phase differ by host and metric. */
static double wave(const char *host, const char *figure, double swing, int64_t now_ms)
{
	CLEANUP_FREE char *name = xasprintf("%s %s", host, figure);
	unsigned char hash[32];

	sha256(hash, name, strlen(name));
	return 0.2 + hash[0] / 512.0 +
	       swing * sin(2 * M_PI * (double)(now_ms % DAY_MS) / DAY_MS + hash[1]);
}

static void add_disk(struct buf *out, double share)
{
	const double kib = 60 << 20;

	buf_addf(out, "%.0f %.0f %.0f %.0f%%", kib, kib * share, kib * (1 - share), 100 * share);
}

/* Return a demo host's uptime in seconds. Hosts boot up to 80 days before the first event. */
static double uptime(const char *host, int64_t now_ms)
{
	return floor((double)(now_ms - STORY_BEGINS_MS) / 1000 +
		     (wave(host, "boot", 0, 0) - 0.2) * 160 * 86400);
}

static void add_value(struct buf *out, const char *name, const char *host, int64_t now_ms)
{
	double up = uptime(host, now_ms), busy = wave(host, "load", 0, 0) / 4, mib;
	char day[TIME_RFC3339];
	int64_t ms;

	if (str_eq(name, "load")) {
		buf_addf(out, "%.2f", wave(host, name, 0.15, now_ms));
	} else if (str_eq(name, "memory")) {
		buf_addf(out, "%.0f", (8 << 20) * wave(host, name, 0.05, now_ms));
	} else if (str_eq(name, "disk")) {
		/* Keep most simulated disks at a constant usage, like real ones. */
		add_disk(out, wave(host, name, wave(host, name, 0, 0) > 0.52 ? 0.02 : 0, now_ms));
	} else if (str_starts(name, "full ") && time_parse(name + 5, &ms)) {
		add_disk(out, fmin(1, 1 - 0.009 * (double)(ms - now_ms) / DAY_MS));
	} else if (str_eq(name, "uptime")) {
		buf_addf(out, "%.0f", up);
	} else if (str_eq(name, "ticks")) {
		buf_addf(out, "%.0f 0 0 %.0f 0 0 0 0", 400 * up * busy, 400 * up * (1 - busy));
	} else if (str_starts(name, "usage ")) {
		mib = strtod(name + 6, NULL);
		buf_addf(out, "%.0f %.0f", up * mib * 40,
			mib * (1 << 20) * (0.9 + wave(host, name, 0.2, now_ms) / 4));
	} else if (str_starts(name, "daily ") && duration_parse(name + 6, &ms)) {
		time_format(day, now_ms - (now_ms - ms) % DAY_MS);
		buf_add(out, day, strlen(day) - 1);
	} else if (str_eq(name, "midnight")) {
		buf_addf(out, "%lld", (long long)(now_ms - now_ms % DAY_MS) / 1000);
	} else if (str_eq(name, "host")) {
		buf_adds(out, host);
	}
}

static void add_sample(struct buf *out, const char *text, const char *host, int64_t now_ms)
{
	const char *start, *end;

	for (; (start = strstr(text, "${")) && (end = strchr(start, '}')); text = end + 1) {
		CLEANUP_FREE char *name = xstrndup(start + 2, (size_t)(end - start - 2));
		CLEANUP_FREE char *line = xstrndup(end + 1, strcspn(end + 1, "\n"));

		buf_add(out, text, (size_t)(start - text));
		add_value(out, name, host, now_ms);
		if (!str_starts(name, "repeat "))
			continue;
		for (long day = strtol(name + 7, NULL, 10); day > 0; day--) {
			add_sample(out, line + strspn(line, " "), host, now_ms - day * DAY_MS);
			buf_adds(out, day > 1 ? "\n" : "");
		}
		end += strlen(line);
	}
	buf_adds(out, text);
}

static int put_sample(
	const struct world *w, const char *host, const char *path, const char *text, struct err *e)
{
	CLEANUP(buf_finish) struct buf out = {0};

	add_sample(&out, text, host, clock_wall(w->clock));
	return write_unsynced(path, buf_str(&out), 0600, e);
}

int world_age(const struct world *w, const char *host, struct err *e)
{
	CLEANUP_FREE char *directory = xasprintf("hosts/%s/", host);

	for (size_t i = 0; i < doc_len(w->templates); i++) {
		const char *path = doc_key(w->templates, i);
		const char *text = doc_str(doc_value(w->templates, i));

		if (text && str_starts(path, directory) && put_sample(w, host, path, text, e))
			return -1;
	}
	return 0;
}

/* Record the sample of the check sudoers again, after the host's files have changed. */
static int record_sudoers(const char *host, struct err *e)
{
	CLEANUP_FREE char *etc = world_path(host, "/etc"),
			  *to = xasprintf("hosts/%s/sudoers.tree.out", host);
	const char *argv[] = {"/usr/bin/tar", "--owner=root:0", "--group=root:0", "--numeric-owner",
		"-cf", to, "-C", etc, "sudoers", "sudoers.d", NULL};
	CLEANUP(child_result_finish) struct child_result r = {0};

	if (child_run(&r, &(struct child_spec){.argv = argv}, e))
		return -1;
	return r.exit_status ? err_set(e, ERR_FAIL, "%s", buf_str(&r.err)) : 0;
}

static int set_file(const char *host, const char *name, const char *text, struct err *e)
{
	CLEANUP_FREE char *path = world_path(host, name), *dir = path_dir(path);

	if (dir_make(dir, 0755, e))
		return -1;
	return write_unsynced(path, text, str_starts(name, SUDOERS) ? 0440 : 0644, e);
}

int world_set_file(const char *host, const char *name, const char *text, struct err *e)
{
	CLEANUP_FREE char *path = world_path(host, name);

	if (!text)
		unlink(path);
	else if (set_file(host, name, text, e))
		return -1;
	return str_starts(name, SUDOERS) ? record_sudoers(host, e) : 0;
}

static int set_sample(
	struct world *w, const char *host, const char *name, const char *text, struct err *e)
{
	CLEANUP_FREE char *path = xasprintf("hosts/%s/%s", host, name);
	int rc = 0;

	doc_set_str(w->templates, path, text && strstr(text, "${") ? text : NULL);
	if (text)
		rc = put_sample(w, host, path, text, e);
	else
		unlink(path);
	return rc;
}

static const struct doc *scene_named(const struct world *w, const char *name)
{
	return doc_get(doc_get(w->data, "scenes"), name);
}

/* Write the files and command outputs that make up a demo host's state. `scene` may be NULL. */
static int write_scene(struct world *w, const char *host, const struct doc *scene, struct err *e)
{
	bool sudoers = false;

	for (size_t i = 0; i < doc_len(scene); i++) {
		const char *name = doc_key(scene, i), *text = doc_str(doc_value(scene, i));

		if (*name == '/' ? set_file(host, name, text ? text : "", e)
				 : set_sample(w, host, name, text, e))
			return -1;
		sudoers |= str_starts(name, SUDOERS);
	}
	return sudoers ? record_sudoers(host, e) : 0;
}

int world_show(struct world *w, const char *host, const char *scene, struct err *e)
{
	if (!scene_named(w, scene))
		return err_set(e, ERR_INPUT, "demo/hosts.yml has no scene \"%s\"", scene);
	return write_scene(w, host, scene_named(w, scene), e);
}

static bool file_has(const char *host, const char *name, const char *part)
{
	CLEANUP_FREE char *path = world_path(host, name);
	CLEANUP(buf_finish) struct buf text = {0};

	return !file_read(&text, path, BUF_MAX_DEFAULT, NULL) && strstr(buf_str(&text), part);
}

int world_restart(struct world *w, const char *host, const char *unit, struct err *e)
{
	const struct doc *cases = doc_get(doc_get(w->data, "units"), unit);

	for (size_t i = 0; i < doc_len(cases); i++) {
		const struct doc *c = doc_at(cases, i);
		const char *file = doc_get_str(c, "if", NULL);

		if (!file || file_has(host, file, doc_get_str(c, "has", "")))
			return world_show(w, host, doc_get_str(c, "scene", ""), e);
	}
	return 0;
}

/* Append a line of the check image-updates as it is once its image has become `image`. */
static void add_updated(struct buf *out, struct doc *line, const char *image)
{
	const char *tag = strrchr(image, ':') ? strrchr(image, ':') + 1 : "latest";
	struct doc *answer = doc_new_map();

	doc_set_str(answer, "version", tag);
	doc_set(line, "answer", answer);
	doc_set_str(line, "image", image);
	doc_set_str(line, "tag", tag);
	json_write(out, line);
}

static int replace_image(struct world *w, const char *host, const char *sample, const char *from,
	const char *to, struct err *e)
{
	CLEANUP_FREE char *path = xasprintf("hosts/%s/%s", host, sample);
	CLEANUP(buf_finish) struct buf old = {0}, new = {0};
	CLEANUP(strs_finish) struct strs lines = {0};

	if (file_read(&old, path, BUF_MAX_DEFAULT, NULL))
		return 0;
	strs_split(&lines, buf_str(&old), '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(doc_freep) struct doc *json = NULL;
		const char *line = lines.v[i], *at = strstr(line, from);

		if (!at)
			buf_adds(&new, line);
		else if (!json_read(&json, line, strlen(line), path, NULL) &&
			 doc_get(json, "answer"))
			add_updated(&new, json, to);
		else
			buf_addf(&new, "%.*s%s%s", (int)(at - line), line, to, at + strlen(from));
		buf_adds(&new, *line ? "\n" : "");
	}
	return set_sample(w, host, sample, buf_str(&new), e);
}

int world_replace_image(
	struct world *w, const char *host, const char *from, const char *to, struct err *e)
{
	static const char *const samples[] = {
		"compose.members.out", "containers.docker.out", "image-updates.images.out"};
	CLEANUP_FREE char *old = xstrndup(from, strcspn(from, "@"));
	CLEANUP_FREE char *new = xstrndup(to, strcspn(to, "@"));

	for (size_t i = 0; i < sizeof samples / sizeof *samples; i++)
		if (replace_image(w, host, samples[i], old, new, e))
			return -1;
	return 0;
}

/* If a demo host has no samples for a check's commands, mark the commands as not installed. */
static int mark_absent(const struct host *h, const struct check *c, struct err *e)
{
	for (size_t i = 0; i < c->command_count; i++) {
		CLEANUP_FREE char *out =
			xasprintf("hosts/%s/%s.%s.out", h->name, c->name, c->commands[i].name);
		CLEANUP_FREE char *status = xasprintf("%.*s.rc", (int)strlen(out) - 4, out);

		if (!file_exists(out) && write_unsynced(status, "absent", 0600, e))
			return -1;
	}
	return 0;
}

static int create_host(
	struct world *w, const struct catalogue *c, const struct host *h, struct err *e)
{
	CLEANUP_FREE char *lines = sudoers_text(h);

	if (set_file(h->name, SUDOERS_FILE, lines, e))
		return -1;
	for (size_t i = 0; i <= h->tags.n; i++)
		if (write_scene(
			    w, h->name, scene_named(w, i < h->tags.n ? h->tags.v[i] : h->name), e))
			return -1;
	for (size_t i = 0; i < c->check_count; i++)
		if (check_applies(&c->checks[i], h) && mark_absent(h, &c->checks[i], e))
			return -1;
	return 0;
}

int world_create(struct world *w, const struct estate *in, struct err *e)
{
	w->templates = doc_new_map();
	for (size_t i = 0; i < in->fleet->host_count; i++)
		if (create_host(w, in->catalogue, &in->fleet->hosts[i], e))
			return -1;
	return 0;
}

int world_save(const struct world *w, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {};

	json_write(&text, w->templates);
	return write_unsynced(TEMPLATES, buf_str(&text), 0600, e);
}

int world_load(struct world *w, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {};

	if (file_read(&text, TEMPLATES, BUF_MAX_DEFAULT, e))
		return -1;
	return json_read(&w->templates, text.data, text.len, TEMPLATES, e);
}

void world_finish(struct world *w)
{
	doc_free(w->templates);
}
