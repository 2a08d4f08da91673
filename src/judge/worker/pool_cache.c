#include "config.h"

#include "judge/worker/pool_cache.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"

#define BUCKETS 4096

struct cache_entry {
	struct cache_entry *next;
	char *host, *check;
	char key[SHA256_HEX];
	int64_t valid_until_ms;
};

struct pool_cache {
	struct cache_entry *buckets[BUCKETS];
};

struct pool_cache *pool_cache_new(void)
{
	return xcalloc(1, sizeof(struct pool_cache));
}

static void entry_free(struct cache_entry *e)
{
	free(e->host);
	free(e->check);
	free(e);
}

void pool_cache_free(struct pool_cache *c)
{
	if (!c)
		return;
	for (size_t i = 0; i < BUCKETS; i++)
		while (c->buckets[i]) {
			struct cache_entry *e = c->buckets[i];

			c->buckets[i] = e->next;
			entry_free(e);
		}
	free(c);
}

/* FNV-1a of the host's name, so all checks of a host share a bucket. */
static size_t bucket_of(const char *host)
{
	uint32_t h = 2166136261u;

	for (; *host; host++)
		h = (h ^ (unsigned char)*host) * 16777619u;
	return h % BUCKETS;
}

static struct cache_entry *find_entry(
	const struct pool_cache *c, const char *host, const char *check)
{
	for (struct cache_entry *e = c->buckets[bucket_of(host)]; e; e = e->next)
		if (str_eq(e->host, host) && str_eq(e->check, check))
			return e;
	return NULL;
}

/* Write the length before the contents, so that different fields cannot produce the same text. */
static void add_field(struct buf *b, const char *p, size_t n)
{
	buf_addf(b, "%zu:", p ? n : 0);
	if (p)
		buf_add(b, p, n);
}

static void add_str(struct buf *b, const char *s)
{
	add_field(b, s, s ? strlen(s) : 0);
}

void pool_cache_key(char out[SHA256_HEX], const struct judge_request *r, const char *body_hash)
{
	/* Lift the buffer's size limit: a hash of truncated input would miss changes. */
	CLEANUP(buf_finish) struct buf b = {.max = SIZE_MAX / 2};

	add_str(&b, body_hash);
	add_str(&b, r->release);
	add_str(&b, r->params);
	add_str(&b, r->previous);
	for (size_t i = 0; i < r->ref_count; i++) {
		add_str(&b, r->refs[i].path);
		add_field(&b, r->refs[i].data, r->refs[i].len);
	}
	for (size_t i = 0; i < r->sample_count; i++) {
		const struct sample *s = &r->samples[i];

		if (!str_eq(s->check, r->check))
			continue;
		add_str(&b, s->command);
		add_str(&b, s->item);
		add_str(&b, s->note);
		buf_addf(&b, "%d %d %d;", (int)s->status, s->exit_status, s->truncated);
		add_field(&b, s->out, s->out_len);
		add_field(&b, s->err, s->err_len);
	}
	sha256_hex(out, buf_str(&b), b.len);
}

bool pool_cache_is_valid(const struct pool_cache *c, const char *host, const char *check,
	const char *key, int64_t now_ms)
{
	const struct cache_entry *e = find_entry(c, host, check);

	return e && str_eq(e->key, key) && (!e->valid_until_ms || now_ms < e->valid_until_ms);
}

void pool_cache_put(struct pool_cache *c, const char *host, const char *check, const char *key,
	int64_t valid_until_ms)
{
	struct cache_entry *e = find_entry(c, host, check);

	if (!e) {
		size_t at = bucket_of(host);

		e = xcalloc(1, sizeof *e);
		e->host = xstrdup(host);
		e->check = xstrdup(check);
		e->next = c->buckets[at];
		c->buckets[at] = e;
	}
	memcpy(e->key, key, SHA256_HEX);
	e->valid_until_ms = valid_until_ms;
}

void pool_cache_forget(struct pool_cache *c, const char *host, const char *check)
{
	for (struct cache_entry **at = &c->buckets[bucket_of(host)]; *at; at = &(*at)->next) {
		struct cache_entry *e = *at;

		if (str_eq(e->host, host) && str_eq(e->check, check)) {
			*at = e->next;
			entry_free(e);
			return;
		}
	}
}
