#include "config.h"

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "config/estate.h"
#include "cli/init/init.h"
#include "io/ssh/hostkey/known_hosts.h"

#define FILE_MAX ((size_t)8 << 20)

static int load_known_hosts(struct known_hosts **out, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {.max = FILE_MAX};
	CLEANUP(strs_finish) struct strs complaints = {0};

	if (file_read(&text, path, FILE_MAX, e))
		return -1;
	*out = known_hosts_new();
	known_hosts_read(*out, buf_str(&text), text.len, path, &complaints);
	for (size_t i = 0; i < complaints.n; i++)
		out_note("left out: %s", complaints.v[i]);
	return 0;
}

/*
 * Import a machine's host keys into opsdeck's known_hosts (`own`), unless that file has a key for
 * the machine, and append the new lines to `out`. Return true if any were copied.
 */
static bool copy_keys(struct buf *out, struct known_hosts *own, const struct known_hosts *from,
	const char *address, const char *key_name, int port)
{
	CLEANUP(strs_finish) struct strs known = {0};
	size_t before = out->len;

	known_hosts_algorithms(&known, own, key_name, port);
	if (!known.n)
		known_hosts_export_as(out, from, address, port, key_name, port);
	known_hosts_read(own, buf_str(out) + before, out->len - before, "known_hosts", NULL);
	return out->len > before;
}

/* Collect the known_hosts lines for hosts that opsdeck's own known_hosts lacks. */
static size_t collect_keys(struct buf *out, const struct fleet *fleet,
	const struct known_hosts *from, const struct buf *ours)
{
	CLEANUP(known_hosts_freep) struct known_hosts *own = known_hosts_new();
	size_t hosts = 0;

	known_hosts_read(own, buf_str(ours), ours->len, "known_hosts", NULL);
	for (size_t i = 0; i < fleet->host_count; i++) {
		const struct host *h = &fleet->hosts[i];

		if (h->transport != TRANSPORT_SSH)
			continue;
		for (size_t k = 0; k < h->hop_count; k++)
			hosts += copy_keys(out, own, from, h->hops[k].address, h->hops[k].key_name,
				h->hops[k].port);
		hosts += copy_keys(out, own, from, h->address, host_key_name(h), h->port);
	}
	return hosts;
}

int init_take_keys(
	const char *repo, const char *file, const char *state, bool assume_yes, struct err *e)
{
	CLEANUP(buf_finish) struct buf ours = {.max = FILE_MAX}, lines = {.max = FILE_MAX};
	CLEANUP_FREE char *path = path_join(state, "known_hosts"), *question = NULL;
	CLEANUP(known_hosts_freep) struct known_hosts *from = NULL;
	CLEANUP(estate_freep) struct estate *in = NULL;
	size_t hosts;

	if (estate_load_dir(&in, repo, estate_datadir(), NULL, e) ||
		load_known_hosts(&from, file, e) || dir_make(state, 0750, e) ||
		(file_exists(path) && file_read(&ours, path, FILE_MAX, e)))
		return -1;
	hosts = collect_keys(&lines, in->fleet, from, &ours);
	if (!hosts) {
		out_printf("there are no host keys to import\n");
		return 0;
	}
	out_text(buf_str(&lines), lines.len);
	question = xasprintf("keys of %zu hosts; type yes to trust them:", hosts);
	if (!assume_yes && console_confirm(question, "no host keys were imported", e))
		return -1;
	buf_add(&ours, lines.data, lines.len);
	return file_write(path, ours.data, ours.len, 0600, e);
}
