/*
 * The operator and the agent of the demo. They have no accounts, so each has a socket, and whoever
 * connects to that socket is that person. This module plays their past actions as ordinary client
 * requests.
 */
#ifndef OPSDECK_CLI_DEMO_PEOPLE_H
#define OPSDECK_CLI_DEMO_PEOPLE_H

#include "model/permissions.h"
#include "base/err.h"

struct doc;
struct server;
struct strs;

struct person {
	const char *name;
	enum role role;
	struct server *server;
	int listener;
	struct loop_io *io;
	struct client *client;

	/* The outcome of the last request. */
	bool answered;
	struct doc *result; /* the server's answer, or NULL if the request failed */
	struct err error;
};

/* Listen on NAME.sock and connect to it. Call person_finish whatever the result, and before the
 * server is freed. */
int person_init(struct person *p, struct server *s, const char *name, enum role role,
	struct err *e) WARN_UNUSED;
void person_finish(struct person *p);

/*
 * Each function below runs the demo's server until the answer arrives, and fails with the server's
 * error, or with ERR_UNREACHABLE if the server has stopped. `e` must not be NULL.
 */
int person_sweep(struct person *p, const struct strs *hosts, struct err *e) WARN_UNUSED;
int person_adopt(struct person *p, const char *why, struct err *e) WARN_UNUSED;
int person_propose(struct person *p, const struct doc *proposal, struct err *e) WARN_UNUSED;
int person_approve(struct person *p, const char *id, const char *why, struct err *e) WARN_UNUSED;
int person_reject(struct person *p, const char *id, const char *why, struct err *e) WARN_UNUSED;

#endif
