/*
 * The transport to the machine opsdeck runs on: runs /bin/sh -c SCRIPT as a child process with a
 * clean environment.
 */
#ifndef OPSDECK_IO_LOCAL_H
#define OPSDECK_IO_LOCAL_H

#include "io/transport.h"

struct loop;

struct local_config {
	struct loop *loop;
	const struct log *log; /* where to log commands; may be NULL */
	/* Local scripts run as this account (through sudo), so that they cannot read the server's
	 * keys. Requests to the gate are exempt. Borrowed; NULL means our own account. */
	const char *account;
	/* If not NULL, every script is refused with this error message. Borrowed. */
	const char *refusal;
};

struct transport *local_transport_new(const struct local_config *config);

#endif
