/* Turn a choice about an application into the steps of a proposal. */
#include "config.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/private_files.h"
#include "base/file.h"
#include "base/mem.h"
#include "model/finding/cause.h"
#include "model/fleet/host.h"
#include "store/read.h"
#include "ui/app/menu.h"
#include "ui/app/selection.h"
#include "ui/change/application.h"
#include "ui/change/change.h"

#define SMALL "abcdefghijklmnopqrstuvwxyz"
#define DIGITS "0123456789"
#define NAME_CHARACTERS SMALL "ABCDEFGHIJKLMNOPQRSTUVWXYZ_" DIGITS /* of a variable */

const struct application *application_of_call(struct applications *all, const struct call *c)
{
	const struct subject *s = &c->subject, *page = &app_top(c->app)->about;
	const struct subject *named = s->type == SUBJECT_APPLICATION	  ? s
				      : page->type == SUBJECT_APPLICATION ? page
									  : NULL;
	const struct application *found;

	if (app_has_marks(c->app) || !s->item)
		return NULL;
	applications_of(all, c->app->snap, snapshot_host(c->app->snap, s->host));
	found = named == s ? NULL : application_with(all, s->check, s->item);
	return found || !named ? found : application_named(all, named->name);
}

static char *text_of(const struct application_part *p, const char *name)
{
	struct value v = part_value(p, name);

	return v.len ? xstrndup(v.text, v.len) : NULL;
}

/* Add a step for each container whose state allows it. */
static void add_to_containers(struct doc *proposal, const struct application *a, const char *verb)
{
	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++)
		if (p->type == PART_CONTAINER && !value_has_word(part_value(p, VALUE_UNFIT), verb))
			application_step(proposal, a->host->name, "container", p->item->name, verb);
}

/* ---- the proposals ---- */

static struct doc *for_containers(const struct application *a, const char *verb)
{
	struct doc *proposal = application_proposal(
		xasprintf("%s %.100s on %s", verb, a->name, a->host->name), "containers");

	add_to_containers(proposal, a, verb);
	return proposal;
}

static struct doc *retirement(const struct application *a, const char *directory)
{
	static const char *const runbooks[] = {[APPLICATION_PROJECT] = COMPOSE_CHECK,
		[APPLICATION_CONTAINER] = "containers",
		[APPLICATION_UNIT] = "units"};
	const char *host = a->host->name;
	struct doc *proposal = application_proposal(
		xasprintf("retire %.100s on %s", a->name, host), runbooks[a->type]);

	if (directory) {
		application_step(proposal, host, "compose", directory, "down");
	} else if (a->type == APPLICATION_UNIT) {
		application_step(proposal, host, "unit", a->name, "stop");
		application_step(proposal, host, "unit", a->name, "disable");
	} else {
		add_to_containers(proposal, a, "stop");
	}
	return proposal;
}

static void list_compose_files(struct strs *out, const struct application *a)
{
	CLEANUP_FREE char *list = text_of(application_part(a, PART_PROJECT), VALUE_FILES);

	strs_split(out, list ? list : "", ',');
}

/* Compose applies its own files. Any other file is read by a container when that starts. */
static struct doc *deployment(const struct application *a, const char *directory, const char *path)
{
	CLEANUP(strs_finish) struct strs files = {0};
	struct doc *proposal =
		application_proposal(xasprintf("edit %.60s and deploy %.60s on %s", path_base(path),
					     a->name, a->host->name),
			COMPOSE_CHECK);

	list_compose_files(&files, a);
	application_step(proposal, a->host->name, "file", path, NULL);
	if (strs_has(&files, path) || !fnmatch("*compose*.y*ml", path_base(path), 0))
		application_step(proposal, a->host->name, "compose", directory, "up");
	else
		add_to_containers(proposal, a, "restart");
	return proposal;
}

/* Let the sites in this file leave the reference, or change there, if they do not work anyway. */
static void announce_sites(struct doc *proposal, const struct application *a, const char *path)
{
	CLEANUP(strs_finish) struct strs names = {0};
	struct doc *entry, *list;

	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++) {
		CLEANUP_FREE char *own = p->type == PART_SITE ? text_of(p, VALUE_SITE_FILE) : NULL;

		if (str_eq(own, path) && p->item->state == FINDING_SUGGESTION)
			strs_add(&names, p->item->name);
	}
	if (!names.n)
		return;
	doc_set(proposal, "verify", list = doc_new_list());
	doc_push(list, entry = doc_new_map());
	doc_set_str(entry, "check", SERVICES_CHECK);
	doc_set_str(entry, "host", a->host->name);
	doc_set_strs(entry, "announce", &names);
}

/* True if the site's application is retired, and so is one in another file of the same proxy. That
 * nginx cannot be restarted until both sites are gone. */
static bool has_other_leftover(const struct application_part *site)
{
	CLEANUP_FREE char *path = text_of(site, VALUE_SITE_FILE),
			  *proxy = text_of(site, VALUE_PROXY);
	const struct finding *f = site->finding;

	for (size_t i = 0; site->item->state == FINDING_SUGGESTION && i < f->item_count; i++) {
		const struct application_part other = {.item = &f->items[i]};
		CLEANUP_FREE char *own = text_of(&other, VALUE_SITE_FILE);

		if (other.item->state == FINDING_SUGGESTION && own && !str_eq(own, path) &&
			value_has_word(part_value(&other, VALUE_PROXY), proxy))
			return true;
	}
	return false;
}

/* A site without a backend on its host belongs to its proxy. Caller frees. */
static char *proxy_of(const struct application_part *site)
{
	return text_of(site, part_value(site, VALUE_PROXY).len ? VALUE_PROXY : VALUE_OWNERS);
}

static bool is_unit(const char *proxy)
{
	return str_ends(proxy, ".service");
}

/* Write or remove the file of a site, and have its proxy read that. */
static struct doc *site_change(
	const struct application *a, const struct application_part *site, bool removes)
{
	CLEANUP_FREE char *path = text_of(site, VALUE_SITE_FILE), *proxy = proxy_of(site);
	const char *host = a->host->name;
	struct doc *proposal =
		application_proposal(xasprintf("%s the site %.100s on %s",
					     removes ? "remove" : "edit", site->item->name, host),
			SERVICES_CHECK);

	application_step(proposal, host, "file", path, removes ? "remove" : NULL);
	if (is_unit(proxy))
		application_step(proposal, host, "unit", proxy, "reload");
	else if (!has_other_leftover(site))
		application_step(proposal, host, "container", proxy, "restart");
	announce_sites(proposal, a, path);
	return proposal;
}

static bool has_site_file(const struct application_part *p)
{
	CLEANUP_FREE char *proxy = p->type == PART_SITE ? proxy_of(p) : NULL;

	return proxy && part_value(p, VALUE_SITE_FILE).len;
}

/* The selected site if its file is known, or else the application's first such site; or NULL. */
static const struct application_part *site_with_file(
	const struct application *a, const struct call *c)
{
	const struct application_part *found = NULL;

	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++)
		if (has_site_file(p) && (!found || str_eq(p->item->name, c->subject.item)))
			found = p;
	return found;
}

/* True if the text has the name as a whole word, and after it one of the characters of `after`. */
static bool has_word(const char *text, const char *name, const char *after)
{
	for (const char *at = text; (at = strstr(at, name)); at++) {
		char next = at[strlen(name)];

		if ((at == text || !strchr(NAME_CHARACTERS, at[-1])) && next && strchr(after, next))
			return true;
	}
	return false;
}

/* False if the references of the Compose files show that no container would get the variable. */
static bool may_take_effect(struct app *a, const struct doc *choice, const char *name)
{
	const struct doc *files = doc_get(choice, "files");
	CLEANUP_FREE char *plain = xasprintf("$%s", name), *braced = xasprintf("${%s", name);
	CLEANUP(buf_finish) struct buf all = {0};

	for (size_t i = 0; i < doc_len(files); i++) {
		CLEANUP_FREE char *text = NULL, *path = xasprintf("%s/" WATCH_CHECK "%s",
							doc_get_str(choice, "host", ""),
							doc_str(doc_at(files, i)));

		if (!a->reader || reader_doc(a->reader, "reference", path, &text, NULL) || !text ||
			!strstr(text, "services") || has_word(text, "include", ":") ||
			has_word(text, "extends", ":"))
			return true;
		buf_addf(&all, "%s\n", text);
	}
	if (!all.len || str_starts(name, "COMPOSE_") || strstr(all.data, plain) ||
		strstr(all.data, braced) || has_word(all.data, name, "\n\r,]\"'"))
		return true;
	/* A value in the Compose file wins over that of an env file. */
	return strstr(all.data, "env_file") && !has_word(all.data, name, "=:");
}

/* A name without a value stands for a password, which only the host gets to know. */
static void set_variable(struct app *a, const struct doc *choice, const char *typed)
{
	const char *host = doc_get_str(choice, "host", "");
	const char *directory = doc_get_str(choice, "directory", "");
	int n = (int)strspn(typed += strspn(typed, " "), NAME_CHARACTERS);
	const char *rest = typed + n + strspn(typed + n, " ");
	const char *path = doc_get_str(choice, "file", "");
	CLEANUP_FREE char *line = NULL, *name = xstrndup(typed, (size_t)n);
	CLEANUP_FREE char *secret = xasprintf("%.24s-%.*s", path_base(directory), n, typed);
	struct doc *proposal;

	if (!n || (*rest && *rest != '=')) {
		app_error(a, "type NAME=VALUE, or only NAME for a password; nothing was proposed");
		return;
	}
	if (!may_take_effect(a, choice, name)) {
		app_error(a, "%s is not read from %s: press e, and set it in the Compose file",
			name, path_base(path));
		return;
	}
	proposal =
		application_proposal(xasprintf("set %.*s and deploy %.60s on %s", n < 60 ? n : 60,
					     typed, doc_get_str(choice, "variable", ""), host),
			COMPOSE_CHECK);
	for (char *c = secret; *c; c++)
		*c = *c >= 'A' && *c <= 'Z' ? (char)(*c - 'A' + 'a')
		     : strchr(SMALL "_", *c) || (c > secret && strchr(DIGITS "-", *c)) ? *c
										       : 'x';
	line = *rest ? xasprintf("%.*s=%s\n", n, typed, rest + 1 + strspn(rest + 1, " "))
		     : xasprintf("%.*s='[secret:%s]'\n", n, typed, secret);
	if (!*rest)
		application_step(proposal, host, "secret", secret, "fetch");
	doc_set_str(application_step(proposal, host, "file", path, "set"), "content", line);
	application_step(proposal, host, "compose", directory, "up");
	change_propose(a, proposal);
}

/* ---- the menu ---- */

/* Takes `value`. */
static void offer(
	struct app *a, const char *keys, const char *label, const char *help, struct doc *value)
{
	CLEANUP(buf_finish) struct buf json = {0};

	json_write(&json, value);
	if (!doc_get(value, "steps") || doc_len(doc_get(value, "steps")))
		menu_add(a, keys, label, help, buf_str(&json));
	doc_free(value);
}

static struct doc *variable_choice(const struct application *a, const char *directory)
{
	CLEANUP_FREE char *path = application_env_file(a, directory);
	CLEANUP(strs_finish) struct strs files = {0};
	struct doc *choice = doc_new_map();

	doc_set_str(choice, "variable", a->name);
	doc_set_str(choice, "host", a->host->name);
	doc_set_str(choice, "directory", directory);
	doc_set_str(choice, "file", path);
	list_compose_files(&files, a);
	doc_set_strs(choice, "files", &files);
	return choice;
}

static void offer_edits(struct app *app, const struct application *a, const char *directory)
{
	CLEANUP_FREE char *env = application_env_file(a, directory);
	CLEANUP_FREE char *of_variable =
		xasprintf("set one in %s, and deploy that", path_base(env));
	CLEANUP(strs_finish) struct strs files = {0};

	list_compose_files(&files, a);
	for (size_t i = 0; i < files.n; i++) {
		CLEANUP_FREE char *help = xasprintf("%s, and deploy it", files.v[i]);
		struct doc *choice = doc_new_map();

		doc_set(choice, "deploy", deployment(a, directory, files.v[i]));
		offer(app, "e123456789", "edit", help, choice);
	}
	offer(app, "v", "variable", of_variable, variable_choice(a, directory));
}

static void offer_site(
	struct app *app, const struct application *a, const struct application_part *site)
{
	CLEANUP_FREE char *path = text_of(site, VALUE_SITE_FILE), *proxy = proxy_of(site);
	const char *then = is_unit(proxy) ? ", and reload" : ", and restart";
	CLEANUP_FREE char *help = xasprintf("%s%s", path, has_other_leftover(site) ? "" : then);
	struct doc *choice = doc_new_map();

	if (part_value(site, VALUE_LEFTOVER).len)
		offer(app, "d", "remove site", help, site_change(a, site, true));
	doc_set(choice, "deploy", site_change(a, site, false));
	offer(app, "w", "edit site", help, choice);
}

static void offer_restore(struct app *app, const struct finding *f)
{
	CLEANUP_FREE char *help = xasprintf("all drifted files of %s from the ops repo", f->host);
	struct doc *step = doc_new_map();

	doc_set_str(step, "restore", f->check);
	doc_set_str(step, "host", f->host);
	offer(app, "r", "restore", help, step);
}

/* The row of a drill has the step of its check. That step takes no directory with a blank. */
static void offer_drill(const struct call *c, const struct application *a, const char *directory)
{
	const char *host = a->host->name;
	bool is_on = snapshot_finding(c->app->snap, host, DRILLS_CHECK);
	CLEANUP_FREE char *help = is_on ? xasprintf("%s now: start a copy from its backup", a->name)
					: xasprintf("the projects of %s, once a month", host);
	struct doc *proposal;

	if (!snapshot_check(c->app->snap, DRILLS_CHECK) || str_eq(c->subject.check, DRILLS_CHECK) ||
		(is_on && strchr(directory, ' ')))
		return;
	proposal = application_proposal(is_on ? xasprintf("drill %.100s on %s", a->name, host)
					      : xasprintf("turn on drills on %s", host),
		DRILLS_CHECK);
	if (is_on)
		application_step(proposal, host, "drill", directory, "run");
	else
		application_step(proposal, host, "check", DRILLS_CHECK, "enable");
	offer(c->app, "n", "drill", help, proposal);
}

void application_offer(const struct call *c)
{
	CLEANUP(applications_finish) struct applications all = {0};
	const struct application *a = application_of_call(&all, c);
	const struct application_part *whole = a ? application_part(a, PART_PROJECT) : NULL;
	CLEANUP_FREE char *directory = a ? application_directory(a) : NULL;
	CLEANUP_FREE char *each = NULL, *retire = NULL;

	if (directory && a->host->down)
		application_offer_move(c->app, a, directory);
	if (!a || a->host->down)
		return;
	if (call_has_drift(c) && causes_have_file(c->finding->causes, c->subject.item))
		offer_restore(c->app, c->finding);
	each = xasprintf("all containers of %s", a->name);
	if (whole && whole->finding == c->finding && str_eq(whole->item->name, c->subject.item)) {
		offer(c->app, "r", "restart", each, for_containers(a, "restart"));
		offer(c->app, "s", "stop", each, for_containers(a, "stop"));
	}
	if (directory)
		offer_edits(c->app, a, directory);
	if (site_with_file(a, c))
		offer_site(c->app, a, site_with_file(a, c));
	if (directory) {
		offer_drill(c, a, directory);
		application_offer_move(c->app, a, directory);
	}
	retire = xasprintf("%s: stop it for good; its files and data stay", a->name);
	offer(c->app, "x", "retire", retire, retirement(a, directory));
}

static void on_choice(struct app *a, const char *value, const char *typed)
{
	application_choose(a, value, typed);
}

bool application_choose(struct app *a, const char *value, const char *typed)
{
	CLEANUP(doc_freep) struct doc *choice = json_parse(value);
	CLEANUP_FREE char *title =
		xasprintf("Set a variable in %s", doc_get_str(choice, "file", ""));

	if (doc_get(choice, "deploy"))
		deploy_open(a, doc_copy(doc_get(choice, "deploy")), NULL);
	else if (!doc_get(choice, "variable"))
		return application_choose_host(a, choice);
	else if (typed)
		set_variable(a, choice, typed);
	else
		menu_ask(a, title, "NAME=VALUE, or only NAME for a password:", value, on_choice);
	return true;
}

bool application_is_shown(const struct call *c)
{
	return c->subject.type == SUBJECT_APPLICATION ||
	       app_top(c->app)->about.type == SUBJECT_APPLICATION;
}

bool application_has_limits(const struct call *c)
{
	CLEANUP(applications_finish) struct applications all = {0};
	const struct application *a = application_is_shown(c) ? application_of_call(&all, c) : NULL;

	for (size_t i = 0; a && i < a->part_count; i++)
		if (a->parts[i].finding == c->finding &&
			str_eq(a->parts[i].item->name, c->subject.item))
			return a->parts[i].type > PART_UNIT && a->parts[i].type < PART_PROXY;
	return true;
}

bool application_can_edit(const struct call *c)
{
	CLEANUP(applications_finish) struct applications all = {0};
	const struct application *a = application_is_shown(c) ? application_of_call(&all, c) : NULL;

	return a && (application_part(a, PART_PROJECT) || site_with_file(a, c));
}

static void edit_file(const struct call *c, const struct application *a)
{
	CLEANUP_FREE char *directory = application_directory(a);
	CLEANUP(doc_freep) struct doc *choice = variable_choice(a, directory);
	CLEANUP(buf_finish) struct buf json = {0};
	CLEANUP(strs_finish) struct strs files = {0};

	if (str_eq(c->subject.check, WATCH_CHECK))
		strs_add(&files, c->subject.item);
	else
		list_compose_files(&files, a);
	if (files.n != 1) {
		menu_begin(c->app, "Edit", on_choice);
		offer_edits(c->app, a, directory);
	} else if (file_is_secret(NULL, files.v[0])) {
		doc_set_str(choice, "file", files.v[0]);
		json_write(&json, choice);
		application_choose(c->app, buf_str(&json), NULL);
	} else {
		deploy_open(c->app, deployment(a, directory, files.v[0]), NULL);
	}
}

static void edit(const struct call *c)
{
	CLEANUP(applications_finish) struct applications all = {0};
	const struct application *a = application_can_edit(c) ? application_of_call(&all, c) : NULL;

	if (!a)
		change_edit(c);
	else if (application_part(a, PART_PROJECT))
		edit_file(c, a);
	else
		deploy_open(c->app, site_change(a, site_with_file(a, c), false), NULL);
}

static bool can_edit(const struct call *c)
{
	return application_can_edit(c) || change_can_edit(c) ||
	       app_top(c->app)->class == &page_deploy;
}

const struct handler do_edit = {.run = edit, .offered = can_edit};
