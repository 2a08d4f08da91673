#include "config.h"

#include "io/ssh/hostkey/known_cache.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "io/ssh/hostkey/known_hosts.h"

#define FILE_MAX ((size_t)16 << 20)

struct known_cache {
	char *path;
	const struct log *log;
	struct known_hosts *known;
	struct stat seen;
};

struct known_cache *known_cache_new(const char *path, const struct log *log)
{
	struct known_cache *c = xcalloc(1, sizeof *c);

	c->path = xstrdup(path);
	c->log = log;
	return c;
}

void known_cache_free(struct known_cache *c)
{
	if (!c)
		return;
	known_hosts_free(c->known);
	free(c->path);
	free(c);
}

static bool same_file(const struct stat *a, const struct stat *b)
{
	return a->st_dev == b->st_dev && a->st_ino == b->st_ino && a->st_size == b->st_size &&
	       a->st_mtim.tv_sec == b->st_mtim.tv_sec && a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

static int reload(struct known_cache *c, const struct stat *now, bool exists, struct err *e)
{
	struct known_hosts *known = known_hosts_new();
	CLEANUP(strs_finish) struct strs errors = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	if (exists && file_read(&text, c->path, FILE_MAX, e)) {
		known_hosts_free(known);
		return -1;
	}
	known_hosts_read(known, buf_str(&text), text.len, c->path, &errors);
	for (size_t i = 0; i < errors.n && i < 10; i++)
		log_line(c->log, LOG_LEVEL_WARN, "%s", errors.v[i]);
	known_hosts_free(c->known);
	c->known = known;
	c->seen = *now;
	return 0;
}

/* Return the parsed known_hosts file, reloading after a change. NULL if the file is unreadable. */
static const struct known_hosts *load_if_changed(struct known_cache *c, struct err *e)
{
	struct stat now = {0};
	bool exists = !stat(c->path, &now);

	if (!exists && errno != ENOENT) {
		err_sys(e, errno, "cannot read %s", c->path);
		return NULL;
	}
	if (c->known && same_file(&c->seen, &now))
		return c->known;
	return reload(c, &now, exists, e) ? NULL : c->known;
}

int known_cache_algorithms(
	struct strs *out, struct known_cache *c, const struct hop *at, struct err *e)
{
	const struct known_hosts *known = load_if_changed(c, e);
	struct known_source source;

	if (!known)
		return -1;
	known_hosts_algorithms(out, known, at->key_name, at->port);
	if (out->n)
		return 0;
	known_hosts_check(known, at->key_name, at->port, "", 0, &source);
	return err_set(e, ERR_REFUSED, "no host key is known for %s port %d%s: check it with",
		at->address, at->port, source.line ? " (host certificates are not supported)" : "");
}

int known_cache_verify(
	struct known_cache *c, const struct hop *at, const void *key, size_t n, struct err *e)
{
	const struct known_hosts *known = load_if_changed(c, e);
	CLEANUP(buf_finish) struct buf fingerprint = {0};
	struct known_source source;
	char type[64];

	if (!known)
		return -1;
	key_fingerprint(&fingerprint, key, n);
	key_type(type, sizeof type, key, n);
	switch (known_hosts_check(known, at->key_name, at->port, key, n, &source)) {
	case KNOWN_MATCH:
		return 0;
	case KNOWN_CHANGED:
		err_set(e, ERR_REFUSED,
			"THE HOST KEY CHANGED: the host offers %s %s, but %s:%d has another key. "
			"If the new one is right, run",
			type, buf_str(&fingerprint), source.name, source.line);
		known_add_remedy(e, at->name);
		return -1;
	case KNOWN_REVOKED:
		return err_set(e, ERR_REFUSED, "THE HOST KEY IS REVOKED by %s:%d: %s %s",
			source.name, source.line, type, buf_str(&fingerprint));
	case KNOWN_UNKNOWN:
	case KNOWN_VERDICT_COUNT:
		break;
	}
	err_set(e, ERR_REFUSED, "the host key %s %s is not known: check it with", type,
		buf_str(&fingerprint));
	known_add_remedy(e, at->name);
	return -1;
}

void known_add_remedy(struct err *e, const char *host)
{
	const struct err before = *e;

	err_set(e, before.code, "%s `opsdeck proposal review key:%s`", before.msg, host);
	e->untrusted_key = true;
}
