#include "config.h"

#include "cli/import/hosts.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/safe.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "config/fleet/fleet.h"

#define SSH_PORT 22
#define NOTE_MAX 160

static void host_finish_one(struct import_host *h)
{
	free(h->name);
	free(h->address);
	free(h->user);
	strs_finish(&h->tags);
	strs_finish(&h->notes);
}

void import_hosts_finish(struct import_hosts *f)
{
	for (size_t i = 0; i < f->n; i++)
		host_finish_one(&f->v[i]);
	free(f->v);
	strs_finish(&f->left_out);
	*f = (struct import_hosts){0};
}

static size_t index_of(const struct import_hosts *f, const char *name)
{
	size_t i = 0;

	while (i < f->n && !str_eq(f->v[i].name, name))
		i++;
	return i;
}

bool import_host_drop(struct import_hosts *f, const char *name)
{
	size_t at = index_of(f, name);

	if (at == f->n)
		return false;
	host_finish_one(&f->v[at]);
	for (f->n--; at < f->n; at++)
		f->v[at] = f->v[at + 1];
	return true;
}

char *import_name(const char *s)
{
	char *out = xstrdup(s);

	for (char *p = out; *p; p++)
		*p = (char)tolower((unsigned char)*p);
	return out;
}

static char *bare_address(const char *s)
{
	size_t n = strlen(s);

	return n > 2 && s[0] == '[' && s[n - 1] == ']' ? xstrndup(s + 1, n - 2) : xstrdup(s);
}

static void take_user(struct import_host *h, const char *user)
{
	if (str_empty(user))
		return;
	if (load_is_login(user))
		h->user = xstrdup(user);
	else
		strs_addf(&h->notes, "the login \"%.64s\" is not imported", user);
}

/* Explain why fleet.yml cannot have the host, or return NULL. Caller frees. */
static char *skip_reason(const struct import_hosts *f, const struct import_entry *entry,
	const char *name, const char *address, long long *port)
{
	if (!name_is_valid(name))
		return xasprintf("\"%.64s\" cannot be a host's name: use " NAME_WANT, entry->name);
	if (index_of(f, name) < f->n)
		return xasprintf("%.64s appears twice", name);
	if (!fleet_is_address(address))
		return xasprintf("%s: \"%.80s\" is not a name or address", name, address);
	if (fleet_address_fault(address))
		return xasprintf(
			"%s: the address %.80s %s", name, address, fleet_address_fault(address));
	if (entry->port && !str_int(entry->port, 1, 65535, port))
		return xasprintf("%s: \"%.40s\" is not a port", name, entry->port);
	return NULL;
}

struct import_host *import_host_add(struct import_hosts *f, const struct import_entry *entry)
{
	char *name = import_name(entry->name);
	char *address = bare_address(entry->address ? entry->address : entry->name);
	long long port = SSH_PORT;
	char *why = skip_reason(f, entry, name, address, &port);
	struct import_host *h;

	if (why) {
		strs_addf(&f->left_out, "%s: %s", entry->place, why);
		free(why);
		free(name);
		free(address);
		return NULL;
	}
	h = ARR_ADD(f->v, f->n, f->cap);
	*h = (struct import_host){.name = name, .address = address, .port = (int)port};
	take_user(h, entry->user);
	return h;
}

/* Write a comment, as one line of ASCII. */
static void put_note(struct buf *out, const char *note, size_t indent)
{
	CLEANUP(buf_finish) struct buf line = {.max = NOTE_MAX};

	safe_text(&line, note, strlen(note), SAFE_ASCII);
	buf_addf(out, "%*s# %s\n", (int)indent, "", buf_str(&line));
}

struct doc *import_host_entry(const struct import_host *h)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "address", h->address);
	if (h->port != SSH_PORT)
		doc_set_int(d, "port", h->port);
	for (int i = 0; h->user && i < IDENTITY_COUNT; i++)
		doc_set_str(d, identity_name((enum identity)i), h->user);
	if (h->tags.n)
		doc_set_strs(d, "labels", &h->tags);
	if (h->not_enrolled)
		doc_set_bool(d, "enrolled", false);
	return d;
}

void import_hosts_write(struct buf *out, const struct import_hosts *f, size_t indent)
{
	for (size_t i = 0; i < f->n; i++) {
		const struct import_host *h = &f->v[i];
		CLEANUP(doc_freep) struct doc *entry = import_host_entry(h);

		buf_addf(out, "%*s", (int)indent, "");
		yaml_write_word(out, h->name);
		buf_adds(out, ":\n");
		for (size_t k = 0; k < h->notes.n; k++)
			put_note(out, h->notes.v[k], indent + 2);
		for (size_t k = 0; k < doc_len(entry); k++) {
			buf_addf(out, "%*s%s: ", (int)indent + 2, "", doc_key(entry, k));
			yaml_write_flow(out, doc_value(entry, k));
			buf_addc(out, '\n');
		}
	}
}
