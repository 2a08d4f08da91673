/*
 * The sections of a host's page. Each function appends to a list whose input is about that host.
 * `most` limits the rows of a section, and is at least 2. `recent` was filled from rows_recent.
 */
#ifndef OPSDECK_UI_ROWS_HOST_H
#define OPSDECK_UI_ROWS_HOST_H

#include "ui/rows/rows.h"

/* Add a row whose key and name are `label`, and which opens `to`. Takes `text`. */
struct row *rows_add_link(struct list *l, const char *label, char *text, struct subject to);
void rows_host_problems(struct list *l, const struct snap_host *h, const struct list *recent);
/* Add the node that the host runs on, and what goes down with the host. */
void rows_host_relations(struct list *l, const struct snap_host *h, size_t most);
/* Add the host's services, containers, backups and updates. */
void rows_host_tables(struct list *l, const struct snap_host *h, size_t most);
void rows_host_recent(struct list *l, const struct list *recent, size_t most);
/* Add a row that stands for what a section leaves out, and opens the host's timeline. */
void rows_add_timeline_link(struct list *l, const char *key, const char *host, const char *label);

#endif
