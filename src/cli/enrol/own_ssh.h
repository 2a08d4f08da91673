/*
 * Reaches machines as the operator does: with the installed ssh, and the operator's ssh_config and
 * keys. Each machine, jump hosts too, gets a configuration that accepts only that machine's trusted
 * host keys and keeps one connection open.
 */
#ifndef OPSDECK_CLI_ENROL_OWN_SSH_H
#define OPSDECK_CLI_ENROL_OWN_SSH_H

#include <stddef.h>

#include "base/buf.h"
#include "base/err.h"
#include "base/strs.h"
#include "model/fleet/hop.h"

struct own_ssh;

struct machine {
	struct hop at;	     /* name, address and port for ssh; the caller must set at.key_name */
	struct machine *via; /* the machine's jump host, or NULL */
	size_t depth;	     /* number of jump hosts before this machine */
	char *settings;	     /* what `ssh -G` printed */
	char *files;	     /* path prefix of the machine's temporary files */
	struct buf keys;     /* trusted host keys, as known_hosts lines for KEYS_ALIAS */
	struct err error;    /* why the machine is not trusted or not reachable */
	struct machine *next;
};

/* Prepare to run ssh as the operator. `file` is an ssh_config for -F, or NULL. Connections and
 * temporary files are removed however the program ends. On failure *out is NULL. `e` is
 * required. */
int own_ssh_new(struct own_ssh **out, const char *file, struct err *e) WARN_UNUSED;
void own_ssh_free(struct own_ssh *s);

/* Return a host name as spelt on a Host line of ssh_config, or NULL if no such line exists. */
const char *own_ssh_alias(const struct own_ssh *s, const char *name);
/* Like own_ssh_alias, but also try former names whose Host line still resolves to `address`. */
const char *own_ssh_alias_at(const struct own_ssh *s, const char *name, const struct strs *formerly,
	const char *address);
/* Ask ssh how it reaches to->name. A user, a port and `via` override ssh_config. Connects to
 * nothing. The result belongs to `s`; NULL with an error. */
struct machine *own_ssh_find(
	struct own_ssh *s, const struct hop *to, struct machine *via, struct err *e);
/* Return the head of the list of known machines. Borrowed; NULL if the list is empty. */
struct machine *own_ssh_machines(const struct own_ssh *s);

/* Append the keys that the user's known_hosts files have for the machine. */
void own_ssh_known_keys(struct buf *out, const struct machine *m);
/* Make ssh trust only the host keys in m->keys. Fails if known_hosts cannot be written. */
int own_ssh_trust(const struct machine *m, struct err *e) WARN_UNUSED;
/* Append the key that ssh received when it ran with OWN_SSH_FETCH. */
void own_ssh_fetched_key(struct buf *out, const struct machine *m);
/* Append those lines of an ssh_config that the machine needs and fleet.yml cannot express. */
void own_ssh_extras(struct buf *out, struct own_ssh *s, const struct machine *m);

enum own_ssh_mode {
	OWN_SSH_BATCH,
	OWN_SSH_ASK,   /* ssh may ask for a password or passphrase */
	OWN_SSH_FETCH, /* only fetch the host key */
};

/*
 * Build the command that runs a POSIX script on a machine, or locally if `m` is NULL. Anything sent
 * after `input` becomes the script's standard input.
 */
void own_ssh_command(struct strs *argv, struct buf *input, const struct machine *m,
	enum own_ssh_mode mode, const char *script);
/* Set an error to the last line that a command printed, and return -1. */
int own_ssh_error(struct err *e, enum err_code code, const char *printed);

#endif
