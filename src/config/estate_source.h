/* Where the files of an ops repo are read from: a directory, or a commit. */
#ifndef OPSDECK_CONFIG_ESTATE_SOURCE_H
#define OPSDECK_CONFIG_ESTATE_SOURCE_H

#include "base/buf.h"
#include "base/err.h"
#include "base/strs.h"

struct estate;

/* Append a file's bytes. The path is relative to the ops repo. ERR_MISSING if there is none. */
typedef int estate_read_fn(void *arg, const char *path, struct buf *out, struct err *e);
/* Add the names in a directory. A missing directory is empty. */
typedef int estate_list_fn(void *arg, const char *path, struct strs *names, struct err *e);

struct estate_source {
	estate_read_fn *read;
	estate_list_fn *list;
	void *arg;
	const char *datadir; /* directory of the shipped checks; or NULL */
	/* An earlier configuration whose checks and step types can be reused; or NULL. */
	const struct estate *like;
	bool skip_params; /* true not to test the params in fleet.yml against the checks */
};

#endif
