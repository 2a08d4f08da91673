#include "config.h"

#include "model/fleet/check.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/names.h"
#include "model/fleet/host.h"

static const char *const read_types[READ_TYPE_COUNT] = {
	[READ_FIELDS] = "fields",
	[READ_TABLE] = "table",
	[READ_LINES] = "lines",
	[READ_JSON] = "json",
	[READ_JSON_LINES] = "json-lines",
	[READ_NAGIOS] = "nagios",
	[READ_TAR] = "tar",
	[READ_EXIT] = "exit",
	[READ_DIG] = "dig",
	[READ_HTTP] = "http",
	[READ_LOG] = "log",
	[READ_SECTIONS] = "sections",
	[READ_XML] = "xml",
	[READ_YAML] = "yaml",
	[READ_OPENMETRICS] = "openmetrics",
	[READ_SUDOERS] = "sudoers",
	[READ_WATCH] = "watch",
};
NAMES_DEFINE(read_type, read_types)

static const char *const panes[PANE_COUNT] = {
	[PANE_NONE] = "none",
	[PANE_QUORUM] = "quorum",
	[PANE_BACKUPS] = "backups",
	[PANE_CONTAINERS] = "containers",
	[PANE_DRIFT] = "drift",
};
NAMES_DEFINE(pane, panes)

static void command_finish(struct check_command *c)
{
	free(c->name);
	strs_finish(&c->argv);
	free(c->present);
	free(c->each);
	free(c->script);
	strs_finish(&c->input);
}

void check_finish(struct check *c)
{
	free(c->name);
	free(c->title);
	free(c->about);
	free(c->runbook);
	free(c->system);
	free(c->upstream);
	strs_finish(&c->tags);
	strs_finish(&c->groups);
	strmap_finish(&c->follows);
	for (size_t i = 0; i < c->command_count; i++)
		command_finish(&c->commands[i]);
	free(c->commands);
	strs_finish(&c->logs);
	free(c->watch_only);
	free(c->verifies);
	free(c->view);
	columns_finish(&c->columns);
	free(c->steps);
	free(c->body);
	free(c->params);
	strs_finish(&c->detect_paths);
	strs_finish(&c->detect_units);
	free(c->detect_script);
	free(c->source);
	free(c->digest);
	*c = (struct check){0};
}

void catalogue_free(struct catalogue *c)
{
	if (!c || c->sharers--)
		return;
	for (size_t i = 0; i < c->check_count; i++)
		check_finish(&c->checks[i]);
	free(c->checks);
	for (size_t i = 0; i < c->type_count; i++)
		step_type_finish(&c->types[i]);
	strmap_finish(&c->libraries);
	step_facts_finish(&c->shared_facts);
	free(c->types);
	free(c);
}

const struct step_type *catalogue_type(const struct catalogue *c, const char *name)
{
	for (size_t i = 0; c && i < c->type_count; i++)
		if (str_eq(c->types[i].name, name))
			return &c->types[i];
	return NULL;
}

const struct check *catalogue_check(const struct catalogue *c, const char *name)
{
	for (size_t i = 0; c && name && i < c->check_count; i++)
		if (str_eq(c->checks[i].name, name))
			return &c->checks[i];
	return NULL;
}

const struct check_command *check_find_command(const struct check *c, const char *name)
{
	for (size_t i = 0; i < c->command_count; i++) {
		if (str_eq(c->commands[i].name, name))
			return &c->commands[i];
	}
	return NULL;
}

bool check_is_for(const struct check *c, const struct host *h)
{
	if (c->watches && !h->watch.n)
		return false;
	for (size_t i = 0; i < c->tags.n; i++)
		if (host_has_check_tag(h, c->tags.v[i]))
			return true;
	return c->everywhere || strs_overlap(&c->groups, &h->groups);
}

bool check_is_chosen(const struct check *c, const struct host *h)
{
	return !strs_has(&h->without, c->name) && check_is_for(c, h);
}

/* True if the command runs once per item of a list parameter, and the host sets that list. */
static bool has_list(const struct check_command *cmd, const struct host *h)
{
	CLEANUP_FREE char *key = cmd->each ? xasprintf("\"%s\":", cmd->each) : NULL;

	return key && h->params && strstr(h->params, key);
}

/* True if a required command needs root, or if all commands do. */
static bool needs_root(const struct check *c, const struct host *h)
{
	bool with = false, without = false, listed = false;

	for (size_t i = 0; i < c->command_count; i++) {
		const struct check_command *cmd = &c->commands[i];

		/* If the host configures any of the check's lists, ignore commands that loop over a
		 * list that the host does not configure. */
		listed |= has_list(cmd, h);
		if (listed && cmd->each && !has_list(cmd, h))
			continue;
		if (cmd->sudo && !cmd->optional && !host_lacks(h, cmd->present))
			return true;
		with |= cmd->sudo;
		without |= !cmd->sudo;
	}
	return with && !without;
}

bool check_applies(const struct check *c, const struct host *h)
{
	return check_is_chosen(c, h) && !h->not_enrolled &&
	       (h->sudo != SUDO_NONE || c->on_bastion || str_eq(h->user[IDENTITY_READ], "root") ||
		       !needs_root(c, h));
}

int64_t check_every_ms(const struct check *c, const struct host *h)
{
	for (size_t i = h->interval_count; i--;)
		if (str_eq(h->intervals[i].check, c->name))
			return h->intervals[i].ms;
	return c->every_ms;
}
