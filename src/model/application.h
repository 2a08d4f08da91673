/*
 * An application is a Compose project, a container outside any project, or a unit that serves
 * something. Nobody declares one: it is derived from the items of a host's findings, by the values
 * below, whenever it is shown. It borrows everything from its snapshot.
 */
#ifndef OPSDECK_MODEL_APPLICATION_H
#define OPSDECK_MODEL_APPLICATION_H

#include "model/table.h"

#define TABLE_APPLICATIONS "apps"

/* The container or unit through which a site is reached. */
#define VALUE_PROXY "proxy"
/* The container that a failing service needs, and that is down. */
#define VALUE_NEEDED "needed"
/* The file on the host from which that container reads the site. With VALUE_LEFTOVER, the site's
 * application is gone, and the file has nothing else. */
#define VALUE_SITE_FILE "site_file"
#define VALUE_LEFTOVER "leftover"
/* An item that stands for a whole project has its directory, and its files with commas between. */
#define VALUE_DIRECTORY "whole"
#define VALUE_FILES "files"
/* The file with its variables, if it was started with --env-file. */
#define VALUE_ENV_FILE "env_file"

enum application_type { APPLICATION_PROJECT, APPLICATION_CONTAINER, APPLICATION_UNIT };

/* In the order in which parts are shown. Of equally bad parts, the first speaks for the whole. */
enum part_type {
	PART_SITE,
	PART_PORT,
	PART_PROJECT,
	PART_CONTAINER,
	PART_UNIT,
	PART_CERTIFICATE,
	PART_DATA,
	PART_UPDATE,
	PART_OTHER,
	/* These belong to other applications, and do not count for the state of this one. */
	PART_PROXY,  /* the container or unit in front of its sites */
	PART_ROUTED, /* a site for which it is the proxy */
	PART_TYPE_COUNT
};

#define PART_TWINS_MAX 3

struct application_part {
	enum part_type type;
	const struct finding *finding;
	const struct finding_item *item;
	const struct finding_item *twins[PART_TWINS_MAX]; /* the same container in other checks */
	size_t twin_count;
};

struct application {
	const struct snap_host *host;
	char *name; /* unique on its host */
	enum application_type type;
	char *moved_to;		     /* where the project runs now, if its host is down; or NULL */
	const struct finding *blind; /* a check that should have parts of it, but has failed */
	struct strs members;	     /* the names of its containers, or of its unit */
	struct application_part *parts;
	size_t part_count, part_cap;
};

struct applications {
	struct application *v;
	size_t n, cap;
};

/* Derive the applications of a host, which may be NULL. *out must be {0}. */
void applications_of(struct applications *out, const struct snapshot *s, const struct snap_host *h);
void applications_finish(struct applications *all);
/* These return NULL if there is no such application. */
const struct application *application_named(const struct applications *all, const char *name);
const struct application *application_with(
	const struct applications *all, const char *check, const char *item);

/* Its first part of this type, or NULL. */
const struct application_part *application_part(const struct application *a, enum part_type type);
/* Its worst problem. If it has none, the part that stands for all of its processes. */
const struct application_part *application_lead(const struct application *a);
/* It is a suggestion if the application works, but not all of its data is saved. */
enum finding_state application_state(const struct application *a);
/* True if the site fails for the lack of a container that it needs, and `p` is another one. */
bool part_only_suffers(const struct application_part *site, const struct application_part *p);
/* Name its worst problem, or else its unsaved data, or else what shows that it works. Caller frees.
 */
char *application_summary(const struct application *a);
/* The directory of a project, or NULL if there is none or it is unknown. Caller frees. */
char *application_directory(const struct application *a);
/* The file from which Compose takes the variables of the project in this directory. `a` is NULL for
 * a new project. Caller frees. */
char *application_env_file(const struct application *a, const char *directory);
/* Find a value in the part's item or its twins. `p` may be NULL. */
struct value part_value(const struct application_part *p, const char *name);

/* Like table_build, with a row for each application (application_table.c). A row's finding is that
 * of the lead, and its item is made up. Its hidden value VALUE_LEAD names the lead's item. */
#define VALUE_LEAD "lead"
void applications_table(struct table *t, const struct snapshot *s, const char *host);

#endif
