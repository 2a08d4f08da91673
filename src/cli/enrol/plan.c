#include "config.h"

#include "base/codec/yaml.h"
#include "cli/enrol/enrol.h"
#include "cli/enrol/steps.h"
#include "config/check/argv.h"
#include "config/fleet/fleet.h"
#include "config/fleet/settings.h"
#include "config/sudo/sudoers.h"
#include "cli/import/choose_checks.h"
#include "cli/setup/accounts.h"

#define HISTORY_MAX 10000 /* maximum commits to search */
#define FLEET_MAX ((size_t)8 << 20)

/*
 * Report discovered items that a list param lacks. The operator may have removed them on purpose.
 */
static void note_unlisted(struct enrol_host *h, const char *check, const struct doc *answers)
{
	CLEANUP(doc_freep) struct doc *set = check_host_params(h->host);

	for (size_t i = 0; i < doc_len(answers); i++) {
		const struct doc *found = doc_value(answers, i),
				 *list = doc_get(set, doc_key(answers, i));

		for (size_t k = 0; doc_type(list) == DOC_LIST && k < doc_len(found); k++) {
			const char *name =
				doc_get_str(doc_at(found, k), "name", doc_str(doc_at(found, k)));

			if (name && !check_each_item(list, name))
				strs_addf(&h->gaps, "%s: to require %.200s, add it to the param %s",
					check, name, doc_key(answers, i));
		}
	}
}

static void note_gaps(struct enrol_host *h, const struct catalogue *all, const struct scan_plan *p)
{
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++)
		if (c->detect_script && check_is_chosen(c, h->host))
			note_unlisted(h, c->name, doc_get(h->found_params, c->name));
	for (const struct scan_tag *t = p->tags; t && t < p->tags + p->tag_count; t++)
		if (t->verdict == SCAN_NEEDS && t->why && !strs_has(&h->explained, t->checks.v[0]))
			strs_addf(&h->gaps, "%s: %s", t->checks.v[0], t->why);
		else if (t->verdict == SCAN_REMOVED)
			strs_addf(&h->gaps,
				"the tag %s fits, but was removed from fleet.yml and stays out",
				t->tag);
	for (size_t i = 0; i < p->gap_count; i++) {
		const struct scan_gap *g = &p->gaps[i];
		const char *more = g->why ? g->why : g->about;

		if (strs_has(&h->explained, g->check))
			continue;
		strs_addf(&h->gaps, "%s: the param %s is not set%s%s", g->check, g->param,
			more ? ": " : "", more ? more : "");
		if (!g->why)
			strs_add(&h->explained, g->check);
	}
}

/* Record each host's tags and watched paths in an old commit. Hosts absent from the commit are
 * added to `done`. */
static void add_former_tags(const struct enrol *en, const char *commit, struct strs *done)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct enrol_host *h;
	struct fleet *fleet;
	struct err e;

	if (!repo_read(en->clone.repo, commit, "fleet.yml", FLEET_MAX, &text, &e) &&
		!fleet_read(&fleet, buf_str(&text), text.len, "fleet.yml", &e)) {
		for (size_t i = 0; (h = enrol_next(en, &i));) {
			const struct host *then = fleet_host(fleet, h->name);

			if (strs_has(done, h->name))
				continue;
			if (!then) {
				strs_add(done, h->name);
				continue;
			}
			host_check_tags(&h->former_tags, then);
			for (size_t k = 0; k < then->watch.n; k++)
				strs_add_once(&h->former_watch, then->watch.v[k]);
		}
		fleet_free(fleet);
	}
}

static int find_former_tags(const struct enrol *en, struct err *e)
{
	CLEANUP(strs_finish) struct strs versions = {0}, done = {0};
	struct repo_commit *log;
	size_t n;

	if (repo_log(en->clone.repo, en->clone.head.tip, HISTORY_MAX, &log, &n, e))
		return -1;
	for (size_t i = 0; i < n && done.n < en->host_count; i++) {
		char id[REPO_ID_HEX];

		if (repo_blob(en->clone.repo, log[i].id, "fleet.yml", id, NULL) ||
			strs_has(&versions, id))
			continue;
		strs_add(&versions, id);
		add_former_tags(en, log[i].id, &done);
	}
	repo_commits_free(log, n);
	return 0;
}

static void plan_checks(const struct enrol *en, struct enrol_host *h)
{
	CLEANUP(doc_freep) struct doc *answer = doc_new_map();
	CLEANUP(strs_finish) struct strs tags = {0}, off = {0};
	struct scan_plan p;

	doc_set_strs(answer, "paths", &h->found_paths);
	doc_set_strs(answer, "off", &h->found_off);
	doc_set(answer, "checks", doc_copy(h->found_params));
	scan_plan_make(&p, en->clone.accepted->catalogue, h->host, answer, &h->former_tags);
	host_check_tags(&tags, h->host);
	strs_copy(&tags, &p.add_tags);
	if (p.add_tags.n)
		doc_set_strs(h->changes, "tags", &tags);
	strs_copy(&off, &h->host->without);
	strs_copy(&off, &p.add_without);
	if (p.add_without.n)
		settings_set_without(h->changes, h->host, &off);
	if (doc_len(p.add_params))
		doc_set(h->changes, "params", doc_copy(p.add_params));
	note_gaps(h, en->clone.accepted->catalogue, &p);
	scan_plan_finish(&p);
}

/* ---- logins and sudo ---- */

/* Decide whether to use sudo. Hosts not named on the command line keep `sudo: none`. */
static bool plan_sudo(const struct enrol *en, struct enrol_host *h)
{
	bool none = h->host->sudo == SUDO_NONE;

	if (en->options->no_sudo && !(h->implied && h->host->has_found))
		none = true;
	else if (!h->implied && !en->options->all && !en->options->keep_sudo)
		none = false;
	if (none && h->host->has_found && host_uses_sudo(h->host))
		strs_add(&h->notes, SUDOERS_FILE " is no longer used: remove it there");
	if (!none && !strs_has(&h->has, "sudo") && !str_eq(h->login, "root")) {
		strs_add(&h->notes, "has no sudo: enrolled for monitoring only");
		none = true;
	}
	if (!none && h->host->sudo == SUDO_NONE)
		strs_add(&h->notes, "will use sudo, although it has `sudo: none`: to keep that, "
				    "enrol it with --no-sudo");
	if (!none && h->machine && strs_has(&h->has, "runner") && !h->host->has_found)
		strs_add(&h->notes, "has opsdeck's files already: if another bastion watches it, "
				    "that one will be locked out");
	if (h->host->sudo != (none ? SUDO_NONE : SUDO_LINES))
		doc_set_str(h->changes, "sudo", none ? "none" : NULL);
	return !none;
}

static bool can_have_accounts(struct enrol_host *h)
{
	bool is_barred = strs_has(&h->barred, SETUP_READ) || strs_has(&h->barred, SETUP_APPLY);

	if (!str_eq(h->login, "root")) {
		if (is_barred && h->machine)
			strs_add(&h->notes,
				"sshd may refuse opsdeck: first add " SETUP_READ " and " SETUP_APPLY
				" to AllowUsers or AllowGroups there, and reload sshd");
		return true;
	}
	if (!strs_has(&h->has, "sudo") || !strs_has(&h->has, "useradd"))
		return false;
	if (!is_barred)
		return true;
	strs_add(&h->notes, "the server logs in as root, because sshd's AllowUsers or AllowGroups "
			    "lacks " SETUP_READ " or " SETUP_APPLY);
	return false;
}

static void check_jump_account(const struct enrol *en, struct enrol_host *h)
{
	CLEANUP(strmap_finish) struct strmap lines = {0};

	enrol_key_lines(&lines, en, h);
	if (strmap_get(&lines, "jump") && strs_has(&h->barred, JUMP_ACCOUNT))
		err_set(&h->error, ERR_REFUSED,
			"sshd on this jump host does not admit opsdeck's account for forwarding: "
			"add " JUMP_ACCOUNT " to sshd's AllowUsers or AllowGroups there");
}

/*
 * Choose the server's logins on a host. Keep existing opsdeck accounts. Otherwise create the
 * accounts, if the server has its own keys and sudo works, or else use the operator's login. `top`
 * is the parsed fleet.yml.
 */
static void plan_logins(
	const struct enrol *en, struct enrol_host *h, bool sudo, const struct doc *top)
{
	static const char *const accounts[IDENTITY_COUNT] = {SETUP_READ, SETUP_APPLY};
	char *const *user = h->host->user;
	bool named = !str_eq(user[IDENTITY_READ], user[IDENTITY_APPLY]) &&
		     !str_eq(user[IDENTITY_READ], h->login);
	/* On a new host, accounts with opsdeck's default names belong to another server. */
	bool chosen = doc_get(top, "identities") || doc_get(doc_get(top, "hosts"), h->name);
	bool make = doc_len(en->server_keys) && sudo && can_have_accounts(h);

	/*
	 * Save the operator's login in fleet.yml for the next enrolment. On a shared server, skip a
	 * login that comes from ssh_config, because that login would be wrong for other operators.
	 */
	if (!h->host->personal && !str_eq(h->login, en->me) &&
		(!doc_len(en->server_keys) ||
			!own_ssh_alias_at(en->ssh, h->name, &h->host->formerly, h->host->address)))
		doc_set_str(h->changes, "personal", h->login);
	if (!h->machine || (named && (make || (chosen && strs_has(&h->has, "accounts")))))
		return;
	for (int i = 0; i < IDENTITY_COUNT; i++)
		doc_set_str(
			h->changes, identity_name((enum identity)i), make ? accounts[i] : h->login);
}

/* Record in `found` which paths of the host's checks exist. Call this after choosing the checks. */
static void plan_found(const struct enrol *en, struct enrol_host *h)
{
	struct doc *found = doc_new_list();
	CLEANUP(strs_finish) struct strs paths = {0};

	sudoers_paths(&paths, en->clone.accepted->catalogue, h->host);
	for (size_t i = 0; i < paths.n; i++)
		if (strs_has(&h->found_paths, paths.v[i]))
			doc_push_str(found, paths.v[i]);
	doc_set(h->changes, "found", found);
}

static void plan_cron_log(const struct enrol *en, struct enrol_host *h)
{
	const struct check *jobs = catalogue_check(en->clone.accepted->catalogue, "jobs");

	h->logs_cron = jobs && check_is_chosen(jobs, h->host) && h->host->sudo != SUDO_NONE &&
		       strs_has(&h->has, "quiet-cron");
	if (h->logs_cron)
		strs_add(&h->notes, "cron is restarted with -L 15, to log the results of its jobs");
}

int enrol_plan(struct enrol *en, struct err *e)
{
	struct enrol_host *h;
	CLEANUP(doc_freep) struct doc *top = NULL;

	if (find_former_tags(en, e) ||
		yaml_read(&top, buf_str(&en->work_text), en->work_text.len, "fleet.yml", e))
		return -1;
	for (size_t i = 0; (h = enrol_next(en, &i));) {
		const struct doc *watch = doc_get(doc_get(doc_get(top, "hosts"), h->name), "watch");
		bool sudo, has_watch = watch;

		h->changes = doc_copy(h->route);
		sudo = plan_sudo(en, h);
		enrol_survey(en, h, sudo);
		if (h->error.code)
			continue;
		plan_logins(en, h, sudo, top);
		plan_checks(en, h);
		enrol_declare_repositories(en, h);
		if (sudo)
			enrol_plan_boundary(en, h);
		if (!has_watch)
			enrol_plan_watch(en, h);
		enrol_watch_new_projects(en, h, watch);
		enrol_watch_mounted(en, h, !has_watch && !h->host->has_found);
	}
	if (enrol_make_fleet(en, e))
		return -1;
	for (size_t i = 0; (h = enrol_next(en, &i));) {
		plan_found(en, h);
		plan_cron_log(en, h);
		check_jump_account(en, h);
	}
	return enrol_make_fleet(en, e);
}
