/*
 * Reads, checks and writes known_hosts, as described in sshd(8). Certificates (@cert-authority)
 * never match.
 */
#ifndef OPSDECK_IO_SSH_HOSTKEY_KNOWN_HOSTS_H
#define OPSDECK_IO_SSH_HOSTKEY_KNOWN_HOSTS_H

#include <stddef.h>

#include "base/cleanup.h"
#include "base/strs.h"

struct buf;
struct known_hosts;

enum known_verdict {
	KNOWN_MATCH,   /* known_hosts lists the host with the offered key */
	KNOWN_CHANGED, /* known_hosts lists the host, but only with other keys */
	KNOWN_UNKNOWN, /* known_hosts has no entry for the host */
	KNOWN_REVOKED, /* known_hosts marks the offered key as @revoked */
	KNOWN_VERDICT_COUNT
};

/* File name (borrowed) and number of the matching known_hosts line. No match: a NULL name. */
struct known_source {
	const char *name;
	int line; /* line number, counted from 1 */
};

struct known_hosts *known_hosts_new(void);
void known_hosts_free(struct known_hosts *k);
DEFINE_CLEANUP(struct known_hosts, known_hosts_free)

/* Parse a known_hosts file. Skip invalid lines and report them in `complaints` (may be NULL) as
 * "NAME:LINE: why". */
void known_hosts_read(struct known_hosts *k, const char *text, size_t n, const char *name,
	struct strs *complaints);

/* Judge the key that a host offered (wire format, RFC 4253 6.6). For KNOWN_UNKNOWN, `source` is the
 * host's @cert-authority line, if any. */
enum known_verdict known_hosts_check(const struct known_hosts *k, const char *host, int port,
	const void *key, size_t n, struct known_source *source);

/* Append the host key algorithms to negotiate, best first: those of the host's known keys that are
 * not revoked. */
void known_hosts_algorithms(
	struct strs *out, const struct known_hosts *k, const char *host, int port);

/* Write the host's keys as lines for another known_hosts file, under exactly this name. Revoked
 * keys are marked @revoked. Return the number of keys. */
size_t known_hosts_export(struct buf *out, const struct known_hosts *k, const char *host, int port);
/* Like known_hosts_export, but write the lines for another name and port. */
size_t known_hosts_export_as(struct buf *out, const struct known_hosts *k, const char *host,
	int port, const char *new_host, int new_port);
/* Return the first exported line that is not marked @revoked, or NULL. */
const char *known_hosts_skip_revoked(const char *lines);

/* Write a name as known_hosts has it: lower case, "[host]:port" unless the port is 22. */
void known_hosts_name(struct buf *out, const char *host, int port);
/* Write "[host]:2222 ssh-ed25519 AAAA...\n", or "host ssh-..." for port 22. */
void known_hosts_line(struct buf *out, const char *host, int port, const void *key, size_t n);

/* Write "SHA256:..." as ssh-keygen -l does. */
void key_fingerprint(struct buf *out, const void *key, size_t n);
/* Copy the key's type ("ssh-ed25519") to `type`, cut at size; "" if the key is damaged. */
void key_type(char *type, size_t size, const void *key, size_t n);

/* Server and clients exchange host keys as known_hosts lines with this dummy name and port. */
#define KEYS_ALIAS "host"
#define KEYS_PORT 22

#endif
