#include "config.h"

#include "server/state/host_keys.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "server/state/core.h"
#include "io/ssh/hostkey/known_hosts.h"

#define FILE_MAX ((size_t)8 << 20)

struct known_hosts *host_keys_load(const struct server_core *core)
{
	const char *path = core->paths.known_hosts;
	struct known_hosts *known = known_hosts_new();
	CLEANUP(buf_finish) struct buf text = {.max = FILE_MAX};

	if (!file_read(&text, path, FILE_MAX, NULL))
		known_hosts_read(known, buf_str(&text), text.len, path, NULL);
	return known;
}

/* Rewrite the file without the lines that begin with `drop` (may be NULL), and append `lines`. */
static int rewrite_known_hosts(const char *path, const char *drop, const char *lines, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {.max = FILE_MAX}, out = {.max = FILE_MAX};

	if (file_exists(path) && file_read(&text, path, FILE_MAX, e))
		return -1;
	for (const char *at = buf_str(&text); *at;) {
		size_t n = strcspn(at, "\n");

		if (!drop || !str_starts(at, drop))
			buf_addf(&out, "%.*s\n", (int)n, at);
		at += n + (at[n] == '\n');
	}
	buf_adds(&out, lines);
	if (out.overflow)
		return err_set(
			e, ERR_LIMIT, "cannot add the host key: %s would become too large", path);
	return file_write(path, buf_str(&out), out.len, 0600, e);
}

int host_keys_add(const struct server_core *core, const char *lines, struct err *e)
{
	return rewrite_known_hosts(core->paths.known_hosts, NULL, lines, e);
}

int host_keys_replace(const struct server_core *core, const char *name, int port, const char *lines,
	struct err *e)
{
	CLEANUP(buf_finish) struct buf start = {0};

	known_hosts_name(&start, name, port);
	buf_addc(&start, ' ');
	return rewrite_known_hosts(core->paths.known_hosts, start.data, lines, e);
}

static bool has_moved(const struct host *was, const struct host *is)
{
	return was && was->transport == TRANSPORT_SSH && is->transport == TRANSPORT_SSH &&
	       (was->port != is->port || !str_eq(host_key_name(was), host_key_name(is)));
}

int host_keys_follow(
	struct server_core *core, const struct fleet *was, const struct fleet *is, struct err *e)
{
	CLEANUP(known_hosts_freep) struct known_hosts *known = NULL;
	CLEANUP(buf_finish) struct buf lines = {0};

	for (const struct host *h = is->hosts; h && h < is->hosts + is->host_count; h++) {
		const struct host *old = fleet_host(was, h->name);
		CLEANUP(buf_finish) struct buf there = {0};

		if (!has_moved(old, h))
			continue;
		known = known ? known : host_keys_load(core);
		known_hosts_export(&there, known, host_key_name(h), h->port);
		if (!known_hosts_skip_revoked(buf_str(&there)))
			known_hosts_export_as(&lines, known, host_key_name(old), old->port,
				host_key_name(h), h->port);
	}
	return lines.len ? host_keys_add(core, lines.data, e) : 0;
}
