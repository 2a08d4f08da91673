/*
 * Lets the new host of a recovery log in to the storages that are enrolled. That host makes the
 * keys; see steps/backup_storage.sh.
 */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_ADMIT_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_ADMIT_H

#include "server/change/propose/propose.h"

/* A repository on an enrolled host. */
struct storage {
	const char *program; /* a constant */
	char *secret;	     /* the secret that opens it, which also names the key */
	char *host, *account;
	char *path; /* with /~ for the account's home */
};

struct storages {
	struct storage *v;
	size_t n, cap;
};

/* Add the repository if SSH reaches it at the name or address of a host that has a runner. */
void storages_add(struct storages *list, const struct fleet *f, const char *program,
	const char *location, const char *secret);
void storages_finish(struct storages *list);
/*
 * Put the steps admit and dismiss around those of a recovery, and pass the proposal to `fn`, now or
 * later. A storage that is down is left out. Takes `proposal` and the members of *list.
 */
void admit_recovery(struct server_core *core, struct doc *proposal, struct storages *list,
	const char *name, adopt_fn *fn, void *arg);

#endif
